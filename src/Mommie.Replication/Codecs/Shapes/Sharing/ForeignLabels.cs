using System.Runtime.CompilerServices;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// The labels of objects that stand in for another process's static ones. A state is written with them again, so a replica that lacks
/// such an object has the pages of one that has it.
/// </summary>
internal static class ForeignLabels
{
    private static ConditionalWeakTable<object, HeldObject>? labels;

    public static HeldObject? Of(object value) =>
        labels is not null && labels.TryGetValue(value, out var label) ? label : null;

    public static void Add(HeldObject label) =>
        LazyInitializer.EnsureInitialized(ref labels).TryAdd(label.Value, label);

    /// <summary>Labels the objects inside a copy as they are labelled inside the static field's own value.</summary>
    public static void AddParts(ShapeSet shapes, string field, object copy)
    {
        foreach (var part in HeldObjects.In(shapes, field, copy.GetType(), copy).Where(part => !part.IsDirect))
        {
            Add(part);
        }
    }
}
