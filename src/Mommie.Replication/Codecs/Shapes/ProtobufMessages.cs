using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The two parts of a generated Google.Protobuf message that its fields do not describe, for format 5.</summary>
internal static class ProtobufMessages
{
    /// <summary>The shape of a map field, which keeps its order of insertion; null for any other type.</summary>
    public static Shape? FindMap(ShapeSet shapes, Type type) =>
        shapes.IsPortable && TypeNames.DefinitionOf(type).FullName == "Google.Protobuf.Collections.MapField`2"
            ? (Shape)
                typeof(ProtobufMessages)
                    .GetMethod(nameof(Map), BindingFlags.Static | BindingFlags.NonPublic)!
                    .MakeGenericMethod([type, .. type.GenericTypeArguments])
                    .Invoke(null, [shapes])!
            : null;

    /// <summary>The shape of a oneof, an <c>object</c> that holds the value of one of its message's properties; null for any other member.</summary>
    public static Shape? FindOneof(ShapeSet shapes, StoredMember member) =>
        shapes.IsPortable
        && member.Type == typeof(object)
        && member.Field?.DeclaringType is { } owner
        && owner.GetInterface("Google.Protobuf.IMessage") is not null
            ? new SharedReferenceShape<object>(
                shapes,
                [
                    .. owner
                        .GetProperties()
                        .Where(one => one.CanWrite)
                        .Select(one => one.PropertyType)
                        .Where(type => !ApplicationTypes.IsFramework(type)),
                ]
            )
            : null;

    private static CollectionShape<TMap, KeyValuePair<TKey, TValue>> Map<TMap, TKey, TValue>(ShapeSet shapes)
        where TMap : IDictionary<TKey, TValue>
        where TKey : notnull =>
        new(new EntryList<TKey, TValue>(shapes, isUnordered: false))
        {
            Fill = (map, entries) => entries.ForEach(entry => map.Add(entry)),
            HidesHashTable = true,
        };
}
