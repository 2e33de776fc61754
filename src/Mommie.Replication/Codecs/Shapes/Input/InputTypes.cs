namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Which classes a command may select for a variable.</summary>
internal static class InputTypes
{
    /// <summary>A list of derived types is the application's allowlist, also for the items of a covariant collection.</summary>
    public static bool Allow(ShapeSet shapes, Type declared, Type actual)
    {
        if (actual == declared)
        {
            return true;
        }

        if (ListedFor(declared) is { Count: > 0 } listed)
        {
            return listed.Contains(actual);
        }

        return ItemsOf(declared) is not [var item]
            || ItemsOf(actual).Contains(item)
            || ListedFor(item) is not { Count: > 0 } allowed
            || ItemsOf(actual)
                .TrueForAll(other => allowed.Contains(other) && !ApplicationTypes.Subtypes(other, shapes).Any());
    }

    private static List<Type> ListedFor(Type type) => ApplicationTypes.Listed(type).ConvertAll(entry => entry.Type);

    private static List<Type> ItemsOf(Type type) =>
        [
            .. type.GetInterfaces()
                .Append(type)
                .Where(face => face.IsGenericType && face.GetGenericTypeDefinition() == typeof(IEnumerable<>))
                .Select(face => face.GenericTypeArguments[0]),
        ];
}
