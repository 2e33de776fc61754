namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Names of types, without assemblies or versions.</summary>
internal static class TypeNames
{
    /// <summary>The name in messages, such as <c>List&lt;Order&gt;</c>.</summary>
    public static string Short(Type type) => Of(type, t => t.Name);

    /// <summary>The stored name of a subclass. An application's types have their namespaces.</summary>
    public static string Stored(Type type) => Of(type, t => ApplicationTypes.IsFramework(t) ? t.Name : t.FullName!);

    private static string Of(Type type, Func<Type, string> name)
    {
        if (type.IsArray)
        {
            return $"{Of(type.GetElementType()!, name)}[{new string(',', type.GetArrayRank() - 1)}]";
        }

        if (!type.IsConstructedGenericType)
        {
            return name(type);
        }

        var definition = name(type.GetGenericTypeDefinition());
        var arity = definition.LastIndexOf('`');
        var arguments = string.Join(',', type.GenericTypeArguments.Select(argument => Of(argument, name)));
        return $"{(arity > definition.LastIndexOf('+') ? definition[..arity] : definition)}<{arguments}>";
    }
}
