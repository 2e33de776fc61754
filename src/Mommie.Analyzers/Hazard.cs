using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>An operation whose result differs between replicas.</summary>
/// <param name="does">What it does, as a predicate.</param>
/// <param name="fix">What to do instead.</param>
internal sealed class Hazard(string does, string fix)
{
    // Records can be recursive.
    private const int MaxDepth = 3;

    // Members, types or namespaces.
    private static readonly HashSet<string> Clocks = Names(
        "System.DateTime.Now System.DateTime.UtcNow System.DateTime.Today System.DateTime.ToLocalTime System.DateTime.ToUniversalTime",
        "System.DateTimeOffset.Now System.DateTimeOffset.UtcNow System.DateTimeOffset.LocalDateTime System.DateTimeOffset.ToLocalTime",
        "System.Environment.TickCount System.Environment.TickCount64 System.TimeZoneInfo.Local System.Diagnostics.Stopwatch",
        "System.TimeProvider.GetUtcNow System.TimeProvider.GetLocalNow System.TimeProvider.GetTimestamp"
    );

    private static readonly HashSet<string> RandomNumbers = Names(
        "System.Random.Shared System.Guid.NewGuid System.Guid.CreateVersion7 System.Security.Cryptography.RandomNumberGenerator",
        "System.String.GetHashCode System.Object.GetHashCode System.HashCode System.IO.Path.GetRandomFileName"
    );

    private static readonly HashSet<string> InputOutput = Names(
        "System.IO.File System.IO.FileInfo System.IO.FileStream System.IO.Directory System.IO.DirectoryInfo System.IO.Pipes",
        "System.Net.Http System.Net.Sockets System.Net.Dns System.Net.Mail.SmtpClient System.Data.Common System.Diagnostics.Process",
        "System.Console.Read System.Console.ReadLine System.Environment.GetEnvironmentVariable System.Environment.MachineName",
        "System.Environment.ProcessId System.Environment.ProcessorCount Mommie.Replication.ReplicatedClient"
    );

    private static readonly HashSet<string> HashCollections = Names(
        "Dictionary HashSet ConcurrentDictionary ConcurrentBag ImmutableDictionary ImmutableHashSet FrozenDictionary FrozenSet"
    );

    private static readonly HashSet<string> OrderPreserving = Names(
        "Where Select SelectMany OfType Cast Distinct Concat Union Except Intersect AsEnumerable ToList ToArray"
    );

    private static readonly HashSet<string> OrderIndependent = Names(
        "Count LongCount Any All Contains Min Max Sum Average Single SingleOrDefault Order OrderBy OrderDescending OrderByDescending",
        "ToHashSet ToDictionary ToFrozenSet ToFrozenDictionary ToImmutableHashSet ToImmutableDictionary ToImmutableSortedSet",
        "ToImmutableSortedDictionary UnionWith IntersectWith ExceptWith SymmetricExceptWith SetEquals Overlaps IsSubsetOf",
        "IsSupersetOf IsProperSubsetOf IsProperSupersetOf"
    );

    private static readonly HashSet<string> Comparing = Names(
        "Equals Contains IndexOf LastIndexOf Remove Distinct SequenceEqual Except Intersect Union"
    );

    public string Does => does;

    public string Fix => fix;

    /// <summary>Null if the operation is deterministic, as far as its own symbol shows.</summary>
    public static Hazard? Of(IOperation operation) =>
        IsHashed(operation.Type) && operation is not IConversionOperation && IsEnumeratedInOrder(operation)
            ? new($"enumerates '{operation.Syntax}' in hash order", "sort it first, or use a sorted collection")
        : CollectionIn(ComparedBy(operation), 0) is { } member
            ? new(
                $"compares {member.ContainingType.Name}.{member.Name} by reference, which a restore does not keep",
                "compare an id, or write an Equals that compares the items"
            )
        : PrintedBy(operation) is { IsRecord: true } record
        && record.GetMembers("ToString").All(method => method.IsImplicitlyDeclared)
        && IsThrown(operation)
            ? new(
                $"throws a {record.Name} as text, which differs between builds once the record gains a member",
                "print the members that you need"
            )
        : OfInput(operation);

    /// <summary>Null unless the operation reads a clock or a random number, or does I/O.</summary>
    public static Hazard? OfInput(IOperation operation) =>
        operation switch
        {
            IObjectCreationOperation { Type.Name: "Random", Arguments.IsEmpty: true } => new(
                "creates an unseeded Random",
                "put a seed into the command"
            ),
            IObjectCreationOperation { Constructor: { } constructor } => Of(constructor),
            IInvocationOperation call => Of(call.TargetMethod),
            IMemberReferenceOperation reference => Of(reference.Member),
            _ => null,
        };

    private static Hazard? Of(ISymbol member)
    {
        if (member.ContainingType is not { } type)
        {
            return null;
        }

        var space = type.ContainingNamespace?.ToDisplayString() ?? "";
        string[] names = [$"{space}.{type.Name}.{member.Name}", $"{space}.{type.Name}", space];
        var shown = member is IMethodSymbol { MethodKind: MethodKind.Constructor }
            ? type.Name
            : $"{type.Name}.{member.Name}";
        return names.Any(Clocks.Contains)
                ? new($"reads the clock or time zone ({shown})", "put the time into the command")
            : names.Any(RandomNumbers.Contains) ? new($"uses a random number ({shown})", "put it into the command")
            : names.Any(InputOutput.Contains) ? new($"does I/O ({shown})", "do that in the caller")
            : null;
    }

    private static ITypeSymbol? ComparedBy(IOperation operation) =>
        operation switch
        {
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Equals or BinaryOperatorKind.NotEquals } test
                when !test.LeftOperand.ConstantValue.HasValue && !test.RightOperand.ConstantValue.HasValue =>
                test.LeftOperand.Type,
            IInvocationOperation { TargetMethod: var method }
                when Comparing.Contains(method.Name)
                    && (method.IsImplicitlyDeclared || method.DeclaringSyntaxReferences.IsEmpty)
                    && (method.IsGenericMethod || !method.Parameters.IsEmpty) => method.TypeArguments.FirstOrDefault()
                ?? method.Parameters[0].Type,
            _ => null,
        };

    private static ITypeSymbol? PrintedBy(IOperation operation) =>
        operation switch
        {
            IInterpolationOperation hole => hole.Expression.Type,
            IInvocationOperation { TargetMethod.Name: "ToString", Instance: { } instance } => instance.Type,
            IConversionOperation { Parent: IBinaryOperation { Type.SpecialType: SpecialType.System_String } } part =>
                part.Operand.Type,
            _ => null,
        };

    private static bool IsThrown(IOperation? operation) =>
        operation is not null && (operation is IThrowOperation || IsThrown(operation.Parent));

    // The codec stores an immutable collection as a value, but a record's generated Equals compares it by reference.
    private static IPropertySymbol? CollectionIn(ITypeSymbol? type, int depth) =>
        type is not { IsRecord: true }
        || depth > MaxDepth
        || !type.GetMembers("Equals").All(method => method.IsImplicitlyDeclared)
            ? null
            : type.GetMembers()
                .OfType<IFieldSymbol>()
                .Select(one => one is { IsStatic: false, AssociatedSymbol: IPropertySymbol property } ? property : null)
                .Select(property =>
                    property?.Type.ContainingNamespace?.ToDisplayString() == "System.Collections.Immutable"
                        ? property
                        : CollectionIn(property?.Type, depth + 1)
                )
                .FirstOrDefault(property => property is not null);

    private static HashSet<string> Names(params string[] lines) => [.. lines.SelectMany(line => line.Split(' '))];

    // The keys and values of a Dictionary are nested types.
    private static bool IsHashed(ITypeSymbol? type) =>
        type is INamedTypeSymbol { Name: not "Enumerator" } named
        && HashCollections.Contains((named.ContainingType ?? named).Name)
        && named.ContainingNamespace.ToDisplayString().StartsWith("System.Collections", StringComparison.Ordinal);

    private static bool IsEnumeratedInOrder(IOperation source, bool isQuery = false) =>
        source.Parent switch
        {
            IConversionOperation conversion => IsEnumeratedInOrder(conversion, isQuery),
            IForEachLoopOperation loop => loop.Collection == source,
            IPropertyReferenceOperation { Property.Name: "Keys" or "Values" } part when !IsHashed(part.Type) =>
                IsEnumeratedInOrder(part),
            IArgumentOperation { Parameter.Type.Name: "IEnumerable", Parent: IInvocationOperation call } => IsOrderUsed(
                call
            ),
            IArgumentOperation
            {
                Parameter.Type.Name: "IEnumerable",
                Parent: IObjectCreationOperation { Type: { } type }
            } => !IsUnordered(type),

            // A spread, for which this version of the compiler's API has no interface.
            { Syntax: var syntax } spread when syntax.GetType().Name == "SpreadElementSyntax" => spread.Parent?.Type
                is not { } type
                || !IsUnordered(type),
            _ => isQuery,
        };

    private static bool IsUnordered(ITypeSymbol type) => IsHashed(type) || type.Name.Contains("Sorted");

    private static bool IsOrderUsed(IInvocationOperation call) =>
        OrderPreserving.Contains(call.TargetMethod.Name)
            ? !IsHashed(call.Type) && IsEnumeratedInOrder(call, isQuery: true)
            : !OrderIndependent.Contains(call.TargetMethod.Name) && call.TargetMethod.DeclaringSyntaxReferences.IsEmpty;
}
