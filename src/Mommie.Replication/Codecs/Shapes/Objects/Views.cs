using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// Finds where a member that is not stored shows one that is, as in <c>All = songs.AsReadOnly()</c>. The constructor makes such a view of
/// an object that the stored one then replaces.
/// </summary>
internal static class Views
{
    private const int MaxObjects = 64;

    /// <summary>The fields that refer to an object, starting from some of its owner's.</summary>
    public static List<(object Holder, FieldInfo Field)> Of(object shown, object owner, IEnumerable<FieldInfo> unstored)
    {
        var found = new List<(object, FieldInfo)>();
        var seen = new HashSet<object>(ReferenceEqualityComparer.Instance) { owner };
        var pending = new Queue<(object Holder, FieldInfo Field)>(unstored.Select(field => (owner, field)));
        while (pending.TryDequeue(out var slot))
        {
            var value = slot.Field.FieldType is { IsValueType: false, IsPointer: false }
                ? slot.Field.GetValue(slot.Holder)
                : null;
            if (ReferenceEquals(value, shown))
            {
                found.Add(slot);
            }
            else if (
                value is not (null or string or MemberInfo or ValueType)
                && seen.Count < MaxObjects
                && seen.Add(value)
            )
            {
                foreach (var field in StoredMember.AllFieldsOf(value.GetType()))
                {
                    pending.Enqueue((value, field));
                }
            }
        }

        return found;
    }
}
