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
    private static readonly HashSet<string> Clocks = Syntax.Names(
        "System.DateTime.Now System.DateTime.UtcNow System.DateTime.Today System.DateTime.ToLocalTime System.DateTime.ToUniversalTime",
        "System.DateTimeOffset.Now System.DateTimeOffset.UtcNow System.DateTimeOffset.LocalDateTime System.DateTimeOffset.ToLocalTime",
        "System.Environment.TickCount System.Environment.TickCount64 System.TimeZoneInfo.Local System.Diagnostics.Stopwatch",
        "System.TimeProvider.GetUtcNow System.TimeProvider.GetLocalNow System.TimeProvider.GetTimestamp"
    );

    private static readonly HashSet<string> RandomNumbers = Syntax.Names(
        "System.Random.Shared System.Guid.NewGuid System.Guid.CreateVersion7 System.Security.Cryptography.RandomNumberGenerator",
        "System.String.GetHashCode System.Object.GetHashCode System.HashCode System.IO.Path.GetRandomFileName",
        "System.Linq.Enumerable.Shuffle"
    );

    private static readonly HashSet<string> InputOutput = Syntax.Names(
        "System.IO.File System.IO.FileInfo System.IO.FileStream System.IO.Directory System.IO.DirectoryInfo System.IO.Pipes",
        "System.Net.Http System.Net.Sockets System.Net.Dns System.Net.Mail.SmtpClient System.Data.Common System.Diagnostics.Process",
        "System.Console.Read System.Console.ReadLine System.Environment.GetEnvironmentVariable System.Environment.MachineName",
        "System.Environment.ProcessId System.Environment.ProcessorCount Mommie.Replication.ReplicatedClient"
    );

    private static readonly HashSet<string> StableHashes = Syntax.Names(
        "Guid DateTime DateTimeOffset DateOnly TimeOnly TimeSpan"
    );

    private static readonly HashSet<string> Comparing = Syntax.Names(
        "Equals Contains IndexOf LastIndexOf Remove Distinct SequenceEqual Except Intersect Union"
    );

    public string Does => does;

    public string Fix => fix;

    /// <summary>Null if the operation is deterministic, as far as its own symbol shows.</summary>
    public static Hazard? Of(IOperation operation) =>
        HashOrder.IsUsed(operation)
            ? new(
                $"enumerates '{operation.Syntax}' in hash order",
                "sort it by a key without ties, such as Key or Id, or use a sorted collection"
            )
        : HashedBy(operation) is { } hashed && !HasStableHash(hashed, 0)
            ? new(
                $"uses a random number (the hash code of a {hashed.Name})",
                "hash its bytes with a fixed function, such as SHA256"
            )
        : TakesLocalOffset(operation)
            ? new(
                $"reads the time zone, to give '{operation.Syntax}' an offset",
                "pass the offset, as in new DateTimeOffset(time, TimeSpan.Zero)"
            )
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

    // A string, a type and the framework's way to combine hash codes each have a seed of their own in every process.
    private static bool HasStableHash(ITypeSymbol? type, int depth) =>
        type switch
        {
            null or { TypeKind: TypeKind.Enum } => true,
            { SpecialType: >= SpecialType.System_Boolean and <= SpecialType.System_Double } => true,
            INamedTypeSymbol named when PlainTypes.IsFramework(named) => StableHashes.Contains(named.Name),
            { IsRecord: true, IsValueType: true } => depth < MaxDepth
                && PlainTypes.StoredFields(type).All(field => HasStableHash(field.Type, depth + 1)),
            _ => false,
        };

    // The application's own GetHashCode is followed like any other method.
    private static ITypeSymbol? HashedBy(IOperation operation) =>
        operation is IInvocationOperation { TargetMethod: { Name: nameof(GetHashCode) } method } call
        && (method.IsImplicitlyDeclared || method.DeclaringSyntaxReferences.IsEmpty)
        && (method.IsImplicitlyDeclared || PlainTypes.IsFramework(method.ContainingType))
            ? (call.Arguments.FirstOrDefault()?.Value ?? call.Instance)?.Type
            : null;

    // A DateTime that is not UTC gets the offset of the machine's time zone.
    private static bool TakesLocalOffset(IOperation operation) =>
        operation.Type?.Name == nameof(DateTimeOffset)
        && operation switch
        {
            IConversionOperation conversion => HasNoZone(conversion.Operand),
            IObjectCreationOperation { Arguments.Length: 1 } creation => HasNoZone(creation.Arguments[0].Value),
            _ => false,
        };

    // Only where the source shows it: a DateTime from a command or the state is usually UTC.
    private static bool HasNoZone(IOperation? time) =>
        time?.Type?.SpecialType == SpecialType.System_DateTime
        && time switch
        {
            IPropertyReferenceOperation { Instance.Type.Name: nameof(DateTimeOffset) } part => part.Property.Name
                != "UtcDateTime",
            IPropertyReferenceOperation { Property.Name: "Date" } day => HasNoZone(day.Instance),
            IInvocationOperation { Instance.Type.Name: "DateOnly" } call => call.Arguments.Length == 1,
            IInvocationOperation { TargetMethod.Name: not "ToUniversalTime" } call => HasNoZone(call.Instance),
            IBinaryOperation sum => HasNoZone(sum.LeftOperand),
            IObjectCreationOperation creation => !creation.Arguments.Any(one =>
                one.Value.Type?.Name == nameof(DateTimeKind)
            ),
            ILocalReferenceOperation use => Syntax.InitialValueOf(use) is { } value
                && value.Syntax.Span.End <= use.Syntax.SpanStart
                && HasNoZone(value),
            _ => false,
        };
}
