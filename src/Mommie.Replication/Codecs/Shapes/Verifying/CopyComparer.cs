using System.Collections;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// Compares the parts of a value and its copy that no bytes describe. Both have been written with equal bytes, so their stored objects
/// correspond exactly if they have the same offset.
/// </summary>
internal sealed class CopyComparer
{
    private const int ViewDepth = 4;

    private readonly Dictionary<object, long> originals;
    private readonly ObjectComparer fields;
    private readonly HashSet<object> hidden = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<object, List<(int Start, int End, bool IsWritable)>> windows = new(
        ReferenceEqualityComparer.Instance
    );

    public CopyComparer(Dictionary<object, long> originals, Dictionary<object, long> copies)
    {
        this.originals = originals;
        fields = new(freezesQueries: false, (a, b) =>
            originals.TryGetValue(a, out var offset) ? copies.GetValueOrDefault(b, -1) == offset : null
        );
    }

    /// <summary>Compares field by field, down to the stored objects.</summary>
    public bool AreAlike(object? original, object? copy) => fields.AreAlike(original, copy);

    public bool IsStored(object original) => originals.ContainsKey(original);

    /// <summary>Whether an object that is hidden inside a stored one is reached in no other way, since its copy will not be.</summary>
    public bool IsExclusive(object part) => !IsStored(part) && hidden.Add(part);

    /// <summary>Whether nothing else in the value can change a window on an array, or see it change.</summary>
    public bool IsExclusive<T>(ArraySegment<T> window, bool isWritable)
    {
        if (window.Count == 0)
        {
            return true;
        }

        var (start, end) = (window.Offset, window.Offset + window.Count);
        var others = windows.TryGetValue(window.Array!, out var known) ? known : windows[window.Array!] = [];
        var isExclusive =
            !originals.ContainsKey(window.Array!)
            && !others.Exists(other => (isWritable || other.IsWritable) && other.Start < end && start < other.End);
        others.Add((start, end, isWritable));
        return isExclusive;
    }

    /// <summary>Whether a view reads a stored collection, whose later changes its copy would not show.</summary>
    public bool ShowsStoredCollection(object view, int depth = 0) =>
        depth < ViewDepth
        && StoredMember
            .AllFieldsOf(view.GetType())
            .Where(field => !field.FieldType.IsPrimitive && !field.FieldType.IsPointer)
            .Select(field => field.GetValue(view))
            .Any(part =>
                part is IEnumerable and not string
                && (originals.ContainsKey(part) || ShowsStoredCollection(part, depth + 1))
            );
}
