using System.Text.RegularExpressions;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Names of types, without assemblies or versions.</summary>
internal static partial class TypeNames
{
    /// <summary>The name in messages, such as <c>List&lt;Order&gt;</c>.</summary>
    public static string Short(Type type) => Of(type, t => t.Name);

    /// <summary>The stored name of a subclass. An application's types have their namespaces.</summary>
    public static string Stored(Type type) => Of(type, t => FileMark().Replace(Qualified(t), ""));

    /// <summary>The same in format 2, where that of a <c>file</c> type depends on the path of its source.</summary>
    public static string StoredInFormat2(Type type) => Of(type, Qualified);

    /// <summary>The part of a stored name before its type arguments.</summary>
    public static string StoredDefinition(Type type) => WithoutArity(FileMark().Replace(Qualified(type), ""));

    /// <summary>Whether only the compiler can name a type. It also gives such a name to a <c>file</c> type.</summary>
    public static bool IsGenerated(Type type) => type.Name.StartsWith('<') && !FileMark().IsMatch(type.Name);

    public static Type DefinitionOf(Type type) => type.IsGenericType ? type.GetGenericTypeDefinition() : type;

    private static string Qualified(Type type) => ApplicationTypes.IsFramework(type) ? type.Name : type.FullName!;

    private static string WithoutArity(string name) =>
        name.LastIndexOf('`') is var arity && arity > name.LastIndexOf('+') ? name[..arity] : name;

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

        var arguments = string.Join(',', type.GenericTypeArguments.Select(argument => Of(argument, name)));
        return $"{WithoutArity(name(type.GetGenericTypeDefinition()))}<{arguments}>";
    }

    [GeneratedRegex("<[^<>]*>F[0-9A-F]+__")]
    private static partial Regex FileMark();
}
