namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Finds the instance of a generic subclass that a stored name spells, such as <c>Shop.Created&lt;List&lt;Int32&gt;&gt;</c>.</summary>
internal sealed class GenericNames(ShapeSet shapes)
{
    private const int MaxDepth = 16;

    private static readonly Type[] Listed =
    [
        typeof(object),
        typeof(Nullable<>),
        typeof(KeyValuePair<,>),
        .. Scalars.Types,
        .. CollectionShapes.Definitions,
        .. Enumerable
            .Range(1, 8)
            .SelectMany(n => (string[])[$"System.ValueTuple`{n}", $"System.Tuple`{n}"])
            .Select(name => Type.GetType(name)!),
    ];

    private ILookup<(string Name, int Arity), Type>? known;

    private ILookup<(string Name, int Arity), Type> Known =>
        known ??= Listed
            .Concat(ApplicationTypes.VisibleTo(shapes))
            .Distinct()
            .ToLookup(type => (TypeNames.StoredDefinition(type), type.GetGenericArguments().Length));

    /// <summary>Null if the name is not that of an instance of one of the definitions.</summary>
    /// <param name="name">The name.</param>
    /// <param name="definitions">The generic subclasses.</param>
    /// <param name="isInput">Whether only scalars may be type arguments, since a caller must not have any other class made.</param>
    public Type? Parse(string name, IReadOnlyCollection<Type> definitions, bool isInput)
    {
        var rest = name.AsSpan();
        try
        {
            return definitions.Count > 0 && Next(ref rest, 0, definitions, isInput) is { } type && rest.IsEmpty
                ? type
                : null;
        }
        catch (Exception e) when (e is ArgumentException or TypeLoadException)
        {
            // A constraint does not hold.
            return null;
        }
    }

    private Type? Next(ref ReadOnlySpan<char> rest, int depth, IReadOnlyCollection<Type> definitions, bool isInput)
    {
        var length = rest.IndexOfAny("<>,[") is >= 0 and var end ? end : rest.Length;
        var (name, arguments) = (rest[..length].ToString(), new List<Type>());
        rest = rest[length..];
        while (rest.StartsWith(arguments.Count == 0 ? '<' : ','))
        {
            rest = rest[1..];
            if (
                depth >= (isInput ? 1 : MaxDepth)
                || Next(ref rest, depth + 1, definitions, isInput) is not { } argument
            )
            {
                return null;
            }

            arguments.Add(argument);
        }

        var candidates = Known[(name, arguments.Count)]
            .Where(one => depth == 0 ? definitions.Contains(one) : !isInput || Scalars.Contains(one));
        if (candidates.ToList() is not [var found] || (arguments.Count > 0 && !rest.StartsWith('>')))
        {
            return null;
        }

        rest = rest[Math.Min(arguments.Count, 1)..];
        var type = arguments.Count == 0 ? found : found.MakeGenericType([.. arguments]);
        for (var rank = 0; rest.StartsWith("[]") && rank < (isInput ? 1 : MaxDepth); rank++)
        {
            type = type.MakeArrayType();
            rest = rest[2..];
        }

        return type;
    }
}
