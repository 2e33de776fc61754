using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>Finds a change to a value that was read from a <c>PagedDictionary</c>, and is not stored again.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class ChangedCopies : DiagnosticAnalyzer
{
    /// <summary>The code, as in the catalogue of diagnostics.</summary>
    public const string Code = "MOM5112";

    private static readonly DiagnosticDescriptor Rule = new(
        Code,
        "A change to a copy is lost",
        "'{0}' is a copy of a PagedDictionary's value, so this change is lost: change it in a variable, and assign that to the dictionary",
        "Mommie",
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A PagedDictionary holds encoded values, and each read decodes a new object."
    );

    private static readonly HashSet<string> Mutators = Syntax.Names(
        "Add AddRange TryAdd Insert InsertRange Remove RemoveAt RemoveAll RemoveRange RemoveWhere Clear Enqueue Dequeue TryDequeue",
        "Push Pop TryPop AddFirst AddLast RemoveFirst RemoveLast UnionWith ExceptWith IntersectWith Append AppendLine"
    );

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = ImmutableArray.Create(Rule);

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(start =>
        {
            if (start.Compilation.GetTypeByMetadataName("Mommie.Replication.PagedDictionary`2") is not null)
            {
                start.RegisterOperationAction(
                    Check,
                    OperationKind.SimpleAssignment,
                    OperationKind.CompoundAssignment,
                    OperationKind.CoalesceAssignment,
                    OperationKind.Increment,
                    OperationKind.Decrement,
                    OperationKind.Invocation
                );
            }
        });
    }

    private static void Check(OperationAnalysisContext context)
    {
        var operation = context.Operation;
        if (
            RootOf(TargetOf(operation)) is { } copy
            && (IsRead(copy) || (copy is ILocalReferenceOperation local && HoldsRead(local) && !IsPassedOn(local)))
            && (
                operation is not IInvocationOperation call
                || Mutates(call)
                || (IsDiscarded(call, copy) && BodyOf(call).Any(ChangesThis))
            )
        )
        {
            context.ReportDiagnostic(Diagnostic.Create(Rule, operation.Syntax.GetLocation(), copy.Syntax));
        }
    }

    // The object that an operation may change.
    private static IOperation? TargetOf(IOperation operation) =>
        operation switch
        {
            IAssignmentOperation assignment => WholeOf(assignment.Target),
            IIncrementOrDecrementOperation step => WholeOf(step.Target),
            IInvocationOperation call => call.Instance,
            _ => null,
        };

    private static bool Mutates(IInvocationOperation call) =>
        Mutators.Contains(call.TargetMethod.Name)
        && call.TargetMethod.ContainingType is { IsReferenceType: true, ContainingNamespace.Name: "Generic" or "Text" };

    // A method may return its own object, as in d[k] = d[k].Deposit(5).
    private static bool IsDiscarded(IInvocationOperation call, IOperation copy) =>
        copy is ILocalReferenceOperation
        || call.Parent is IExpressionStatementOperation
        || call.Type is not { IsReferenceType: true };

    private static IEnumerable<IOperation> BodyOf(IInvocationOperation call) =>
        from reference in call.TargetMethod.OriginalDefinition.DeclaringSyntaxReferences
        let compilation = call.SemanticModel!.Compilation
        where compilation.ContainsSyntaxTree(reference.SyntaxTree)
#pragma warning disable RS1030 // Only the few methods that are called on a dictionary's value get here.
        let body = compilation.GetSemanticModel(reference.SyntaxTree).GetOperation(reference.GetSyntax())
#pragma warning restore RS1030
        from operation in body?.Descendants() ?? []
        select operation;

    private static bool ChangesThis(IOperation operation) =>
        (operation is not IInvocationOperation call || Mutates(call))
        && RootOf(TargetOf(operation))
            is IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance };

    private static IOperation? RootOf(IOperation? part) =>
        part is not null && WholeOf(part) is { } whole ? RootOf(whole) : part;

    // The object of which an expression names a member or an item. A dictionary's own indexer stores what it is given.
    private static IOperation? WholeOf(IOperation part) =>
        part switch
        {
            IMemberReferenceOperation member => IsDictionary(member.Instance) ? null : member.Instance,
            IArrayElementReferenceOperation item => item.ArrayReference,
            IConversionOperation conversion => conversion.Operand,
            IConditionalAccessInstanceOperation => ReceiverOf(part),
            _ => null,
        };

    private static IOperation? ReceiverOf(IOperation inner) =>
        inner.Parent switch
        {
            null => null,
            IConditionalAccessOperation access when access.WhenNotNull == inner => access.Operation,
            var outer => ReceiverOf(outer),
        };

    private static bool IsDictionary(IOperation? operation) =>
        operation is IConversionOperation conversion
            ? IsDictionary(conversion.Operand)
            : operation?.Type?.Name == "PagedDictionary";

    private static bool IsRead(IOperation? operation) =>
        operation switch
        {
            IPropertyReferenceOperation { Property.IsIndexer: true } entry => IsDictionary(entry.Instance),
            IInvocationOperation { TargetMethod.Name: "GetValueOrDefault" } call => IsDictionary(
                call.Arguments.FirstOrDefault()?.Value
            ),
            IConversionOperation conversion => IsRead(conversion.Operand),
            ICoalesceOperation choice => IsRead(choice.Value),
            _ => false,
        };

    private static bool HoldsRead(ILocalReferenceOperation use) =>
        IsRead(Syntax.InitialValueOf(use))
        || Syntax
            .BodyAround(use)
            .Any(source =>
                source switch
                {
                    IInvocationOperation { TargetMethod.Name: "TryGetValue" } call => IsDictionary(call.Instance)
                        && call.Arguments[1].Value
                            is IDeclarationExpressionOperation { Expression: ILocalReferenceOperation found }
                        && SymbolEqualityComparer.Default.Equals(found.Local, use.Local),
                    IForEachLoopOperation loop => loop.Locals.Contains(use.Local, SymbolEqualityComparer.Default)
                        && IsEnumeration(loop.Collection),
                    _ => false,
                }
            );

    private static bool IsEnumeration(IOperation source) =>
        source switch
        {
            IConversionOperation conversion => IsEnumeration(conversion.Operand),
            IPropertyReferenceOperation { Property.Name: "Values" } values => IsDictionary(values.Instance),
            IInvocationOperation { TargetMethod.Name: "Where" or "ToList" or "ToArray", Arguments.Length: > 0 } query =>
                IsEnumeration(query.Arguments[0].Value),
            _ => IsDictionary(source),
        };

    // Whether the object, or something made from it, may yet be stored.
    private static bool IsPassedOn(ILocalReferenceOperation local) => Syntax.UsesOf(local.Local, local).Any(Escapes);

    private static bool Escapes(IOperation value) =>
        value.Parent switch
        {
            IMemberReferenceOperation or IArrayElementReferenceOperation or IConversionOperation => Escapes(
                value.Parent
            ),
            IInvocationOperation call when call.Instance == value => call.Parent is not IExpressionStatementOperation
                && Escapes(call),
            IAssignmentOperation assignment when assignment.Target == value => false,
            IIncrementOrDecrementOperation
            or IBinaryOperation { Type.SpecialType: SpecialType.System_Boolean }
            or IIsPatternOperation => false,
            _ => value.Type is { IsValueType: false, SpecialType: not SpecialType.System_String }
                || value is ILocalReferenceOperation
                || IsStored(value),
        };

    private static bool IsStored(IOperation value) =>
        value.Parent switch
        {
            null => false,
            IAssignmentOperation assignment => assignment.Value == value,
            IVariableInitializerOperation => true,
            var outer => IsStored(outer),
        };
}
