using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>Decides whether the order in which a hashed collection yields its items can affect a result.</summary>
internal static class HashOrder
{
    private static readonly HashSet<string> HashCollections = Syntax.Names(
        "Dictionary HashSet ConcurrentDictionary ConcurrentBag ImmutableDictionary ImmutableHashSet FrozenDictionary FrozenSet"
    );

    private static readonly HashSet<string> OrderPreserving = Syntax.Names(
        "Where Select SelectMany OfType Cast Distinct Concat Union Except Intersect AsEnumerable ToList ToArray"
    );

    private static readonly HashSet<string> OrderIndependent = Syntax.Names(
        "Count LongCount Any All Contains Min Max Sum Average Single SingleOrDefault Order OrderDescending RemoveRange",
        "ToHashSet ToDictionary ToFrozenSet ToFrozenDictionary ToImmutableHashSet ToImmutableDictionary ToImmutableSortedSet",
        "ToImmutableSortedDictionary UnionWith IntersectWith ExceptWith SymmetricExceptWith SetEquals Overlaps IsSubsetOf",
        "IsSupersetOf IsProperSubsetOf IsProperSupersetOf"
    );

    private static readonly HashSet<string> Sorting = Syntax.Names("OrderBy OrderByDescending ThenBy ThenByDescending");

    /// <summary>Whether an operation yields a hashed collection whose order is then used.</summary>
    public static bool IsUsed(IOperation operation) =>
        IsHashed(operation.Type) && operation is not IConversionOperation && IsEnumeratedInOrder(operation);

    /// <summary>Whether a collection forgets the order in which it was filled.</summary>
    public static bool IsUnordered(ITypeSymbol? type) =>
        type is not null && (IsHashed(type) || type.Name.Contains("Sorted") || type.Name == "PagedDictionary");

    // The keys and values of a Dictionary are nested types.
    private static bool IsHashed(ITypeSymbol? type) =>
        type is INamedTypeSymbol { Name: not "Enumerator" } named
        && HashCollections.Contains((named.ContainingType ?? named).Name)
        && named.ContainingNamespace.ToDisplayString().StartsWith("System.Collections", StringComparison.Ordinal);

    private static bool IsEnumeratedInOrder(IOperation source, bool isQuery = false) =>
        source.Parent switch
        {
            IConversionOperation or ITranslatedQueryOperation => IsEnumeratedInOrder(source.Parent, isQuery),
            IForEachLoopOperation loop => loop.Collection == source && !CommutingLoop.Is(loop),
            IPropertyReferenceOperation { Property.Name: "Keys" or "Values" } part when !IsHashed(part.Type) =>
                IsEnumeratedInOrder(part),
            IPropertyReferenceOperation { Property.Name: "Count" or "Length" } => false,
            IArgumentOperation
            {
                Parameter.Type.Name: "IEnumerable" or "IOrderedEnumerable",
                Parent: IInvocationOperation call
            } => IsOrderUsed(call),
            IArgumentOperation
            {
                Parameter.Type.Name: "IEnumerable",
                Parent: IObjectCreationOperation { Type: { } type }
            } => !IsUnordered(type),
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation variable } when isQuery =>
                IsUsedThrough(variable),

            // A spread, for which this version of the compiler's API has no interface.
            { Syntax: var syntax } spread when syntax.GetType().Name == "SpreadElementSyntax" => !IsUnordered(
                spread.Parent?.Type
            ),
            _ => isQuery,
        };

    // A list may also be sorted in place before anything else reads it.
    private static bool IsUsedThrough(IVariableDeclaratorOperation variable) =>
        Syntax.UsesOf(variable.Symbol, variable).ToList() is var uses
        && uses.FirstOrDefault()?.Parent is not IInvocationOperation { TargetMethod.Name: "Sort" }
        && uses.Exists(use => IsEnumeratedInOrder(use, isQuery: true));

    // A sort is stable, so items with equal keys stay in hash order.
    private static bool IsOrderUsed(IInvocationOperation call) =>
        call.TargetMethod.Name switch
        {
            var name when OrderPreserving.Contains(name) => !IsHashed(call.Type)
                && IsEnumeratedInOrder(call, isQuery: true),
            var name when Sorting.Contains(name) => !HasUniqueKey(call) && IsEnumeratedInOrder(call, isQuery: true),
            "First" or "FirstOrDefault" => !IsLookup(ResultOfLambda(call)),
            "MinBy" or "MaxBy" => !HasUniqueKey(call),
            var name => !OrderIndependent.Contains(name) && call.TargetMethod.DeclaringSyntaxReferences.IsEmpty,
        };

    private static bool HasUniqueKey(IInvocationOperation sort) => ResultOfLambda(sort) is { } key && IsUnique(key);

    // At most one item has a given unique key.
    private static bool IsLookup(IOperation? predicate) =>
        predicate
            is IBinaryOperation
            {
                OperatorKind: BinaryOperatorKind.Equals,
                LeftOperand: var key,
                RightOperand: var wanted
            }
        && IsUnique(key)
        && !wanted.DescendantsAndSelf().Any(IsItem);

    private static bool IsItem(IOperation operation) =>
        operation
            is IParameterReferenceOperation
            {
                Parameter.ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.AnonymousFunction }
            };

    private static IOperation? ResultOfLambda(IInvocationOperation query) =>
        query.Arguments.Length > 1
        && query.Arguments[1].Value.DescendantsAndSelf().OfType<IAnonymousFunctionOperation>().FirstOrDefault()
            is { Body.Operations.Length: 1 } lambda
            ? (lambda.Body.Operations[0] as IReturnOperation)?.ReturnedValue
            : null;

    // No declaration says that a member is unique, so this goes by its name.
    private static bool IsUnique(IOperation key) =>
        key switch
        {
            IConversionOperation conversion => IsUnique(conversion.Operand),
            ITupleOperation tuple => tuple.Elements.Any(IsUnique),
            IParameterReferenceOperation => IsItem(key),
            IMemberReferenceOperation { Instance: { } item, Member: var member } => (
                member.Name is "Key" or "Id" || member.Name == $"{member.ContainingType.Name}Id"
            ) && (IsUnique(item) || item is IPropertyReferenceOperation { Property.Name: "Value" }),
            _ => false,
        };
}
