using System.Collections;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>A store that holds its values encoded, so that the application only ever has copies.</summary>
internal interface ICopySource
{
    byte[] Encode(object value);

    /// <summary>The same bytes, which are only read at once, and so may be the value's own.</summary>
    ReadOnlySpan<byte> View(object value);

    object Decode(ReadOnlyMemory<byte> bytes);
}

/// <summary>Finds a change that a command has made to the copy of a stored value, and that would therefore be lost (ADR 0115).</summary>
/// <remarks>Its verdict decides an answer, so it looks only at what all replicas share: the command's accesses, and the state.</remarks>
internal sealed class CopyWatch
{
    private const int KeptAccesses = 256;

    private List<Access> accesses = [];

    // By key, the index of the next write. By object, the index of the read that made it.
    private Dictionary<Access, int> nextWrites = [];
    private Dictionary<object, int> origins = new(ReferenceEqualityComparer.Instance);

    /// <summary>Notes a mutable value that was decoded from these bytes.</summary>
    public void Read(ICopySource source, ReadOnlyMemory<byte> key, object value, byte[] bytes)
    {
        origins[value] = accesses.Count;
        accesses.Add(new(source, key, value, bytes, IsWrite: false));
    }

    /// <summary>Notes a key that was looked up without reading its value.</summary>
    public void Sought(ICopySource source, ReadOnlyMemory<byte> key) =>
        accesses.Add(new(source, key, null, default, IsWrite: false));

    /// <summary>Notes an assignment, or with null a removal.</summary>
    public void Wrote(ICopySource source, ReadOnlyMemory<byte> key, object? value, ReadOnlyMemory<byte> bytes) =>
        accesses.Add(new(source, key, value, bytes, IsWrite: true));

    /// <summary>Notes that all of a store's contents were replaced.</summary>
    public void Replaced(ICopySource source) =>
        accesses.AddRange([
            .. accesses
                .Where(one => one.Source == source)
                .Distinct()
                .Select(one => one with { Value = null, IsWrite = true }),
        ]);

    public void Clear()
    {
        if (accesses.Count > KeptAccesses)
        {
            (accesses, nextWrites, origins) = ([], [], new(ReferenceEqualityComparer.Instance));
        }
        else if (accesses.Count > 0)
        {
            accesses.Clear();
            nextWrites.Clear();
            origins.Clear();
        }
    }

    /// <summary>
    /// A change to a copy is harmless if the changed objects are stored afterwards, in any value or in the rest of the state. So it is
    /// if its key gets a new value, which is probably made from it. Another copy of the same entry is not, and overwrites the change.
    /// </summary>
    /// <param name="snapshot">Takes a snapshot of the state machine.</param>
    /// <exception cref="UnsupportedValueException">Some change is not harmless.</exception>
    public void RequireStored(Func<object> snapshot)
    {
        // A lone access is the usual case, and has no rival.
        if (accesses.Count > 1 || (accesses is [{ Value: not null, IsWrite: false } only] && !HasItsBytes(only)))
        {
            Examine(snapshot);
        }
    }

    private static bool HasItsBytes(Access access)
    {
        try
        {
            return access.Bytes.Span.SequenceEqual(access.Source.View(access.Value!));
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            return false;
        }
    }

    private void Examine(Func<object> snapshot)
    {
        HashSet<object>? stored = null;
        HashSet<Access>? sought = null;
        var (surveyed, hasState) = (accesses.Count, false);
        for (var i = accesses.Count - 1; i >= 0; i--)
        {
            var access = accesses[i];
            Access? next = nextWrites.TryGetValue(access, out var at) ? accesses[at] : null;
            if (access.IsWrite)
            {
                nextWrites[access] = i;
            }

            var rival =
                next?.Value is { } other
                && other != access.Value
                && origins.TryGetValue(other, out var read)
                && accesses[read].Equals(access)
                    ? read
                    : -1;
            if (access.Value is null || (next is not null && rival < 0))
            {
                continue;
            }

            // Two copies were changed side by side, as in a transfer from an account to itself.
            if (
                access.IsWrite
                && rival >= 0
                && rival < i
                && Differ(access, accesses[rival])
                && Differ(next!.Value, accesses[rival])
            )
            {
                throw Loss(
                    access,
                    "changed two copies of one",
                    "so the second overwrites the first: read the entry once, or handle equal keys apart"
                );
            }

            if (HasItsBytes(access) || OriginalIfChanged(access) is not { } original)
            {
                continue;
            }

            // An object that is assigned blindly is as likely a buffer that goes on being used, as the entry that the command works on.
            sought ??= [.. accesses.Where(one => !one.IsWrite)];
            if (access.IsWrite && !sought.Contains(access) && !origins.ContainsKey(access.Value))
            {
                continue;
            }

            stored ??= new(ReferenceEqualityComparer.Instance);
            for (; surveyed > i + 1; surveyed--)
            {
                stored.UnionWith(
                    accesses[surveyed - 1] is { IsWrite: true, Value: { } later } ? [later, .. PartsOf(later)] : []
                );
            }

            if (!hasState && IsLost(access.Value, original, stored))
            {
                stored.UnionWith(PartsIn(snapshot));
                hasState = true;
            }

            if (IsLost(access.Value, original, stored))
            {
                throw Loss(
                    access,
                    "changed a copy of a",
                    "so the change would be lost: assign the value after the change, as in `values[key] = value`"
                );
            }
        }
    }

    private static bool Differ(Access one, Access other) => !one.Bytes.Span.SequenceEqual(other.Bytes.Span);

    private static UnsupportedValueException Loss(Access access, string what, string consequence) =>
        new($"it {what} {TypeNames.Short(access.Value!.GetType())} from a PagedDictionary, {consequence}");

    // Stored bytes may be those of an earlier encoding, and so differ from those of an unchanged copy.
    private static object? OriginalIfChanged(Access access)
    {
        var present = (byte[]?)HeldObjects.ValueOf(() => access.Source.Encode(access.Value!));
        return
            HeldObjects.ValueOf(() => access.Source.Decode(access.Bytes)) is { } original
            && HeldObjects.ValueOf(() => access.Source.Encode(original)) is byte[] unchanged
            && (present is null || !unchanged.AsSpan().SequenceEqual(present))
            ? original
            : null;
    }

    // The copy is known to have changed. Only stored objects in it can explain that.
    private static bool IsLost(object copy, object original, HashSet<object> stored) =>
        !stored.Contains(copy)
        && HeldObjects.ValueOf(() =>
            SurveyOf(copy).Objects.Exists(stored.Contains)
            && !DiffersOutside(copy, original, new(stored, stored.Comparer))
        )
            is not true;

    private static bool DiffersOutside(object? copy, object? original, HashSet<object> excused)
    {
        if (copy is null || original is null || excused.Contains(copy))
        {
            return copy is null ? original is not null : !excused.Contains(copy);
        }

        if (
            SurveyOf(copy) is var (bytes, objects)
            && (copy.GetType() != original.GetType() || !objects.Exists(excused.Contains))
        )
        {
            return copy.GetType() != original.GetType() || !bytes.AsSpan().SequenceEqual(SurveyOf(original).Bytes);
        }

        // This also ends a cycle.
        excused.Add(copy);
        var (parts, others) = (copy, original) switch
        {
            (IDictionary map, IDictionary other) => (
                [map.Count, .. map.Values.Cast<object?>()],
                [other.Count, .. map.Keys.Cast<object>().Select(key => other.Contains(key) ? other[key] : null)]
            ),
            (IEnumerable items, IEnumerable other) => (items.Cast<object?>().ToList(), other.Cast<object?>().ToList()),
            _ => (FieldsOf(copy), FieldsOf(original)),
        };
        return parts.Count != others.Count
            || parts.Zip(others).Any(pair => DiffersOutside(pair.First, pair.Second, excused));
    }

    private static List<object?> FieldsOf(object value) =>
        [
            .. StoredMember
                .Of(value.GetType())
                .Where(member => !member.IsIgnored)
                .Select(member => member.Field!.GetValue(value)),
        ];

    private static (byte[] Bytes, List<object> Objects) SurveyOf(object value)
    {
        var shapes = ShapesOf(value);
        return ValueWriter.Survey(shapes, shapes.OfVariable(value.GetType()), value);
    }

    // An application's own codec is taken to store what the built-in one would.
    private static List<object> PartsOf(object value) =>
        HeldObjects.ValueOf(() =>
            SurveyOf(value).Objects.FindAll(one => ShapesOf(value).OfInstance(one.GetType()).IsMutable)
        ) as List<object>
        ?? [];

    private static ShapeSet ShapesOf(object value) =>
        ShapeSet.For(value.GetType(), ServiceFormat.Portable, CodecContext.Current!.Version);

    // What cannot be encoded stores nothing.
    private static HashSet<object> PartsIn(Func<object> encode)
    {
        var context = CodecContext.Current!;
        var parts = context.Encoded = new(ReferenceEqualityComparer.Instance);
        try
        {
            HeldObjects.ValueOf(encode);
            return parts;
        }
        finally
        {
            context.Encoded = null;
        }
    }

    /// <summary>Two accesses are equal if they have the same key in the same store.</summary>
    private readonly record struct Access(
        ICopySource Source,
        ReadOnlyMemory<byte> Key,
        object? Value,
        ReadOnlyMemory<byte> Bytes,
        bool IsWrite
    )
    {
        public bool Equals(Access other) => Source == other.Source && Key.Span.SequenceEqual(other.Key.Span);

        public override int GetHashCode()
        {
            var hash = new HashCode();
            hash.AddBytes(Key.Span);
            return hash.ToHashCode();
        }
    }
}
