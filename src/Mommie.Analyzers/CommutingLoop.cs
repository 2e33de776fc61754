using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>
/// Recognises a loop whose iterations commute: it adds up exact numbers, keeps an extreme, fills or empties an unordered collection,
/// changes its own item, or looks for any match. Whatever one iteration changes, no other reads.
/// </summary>
internal sealed class CommutingLoop
{
    private static readonly HashSet<string> Lookups = Syntax.Names(
        "Contains ContainsKey TryGetValue GetValueOrDefault Equals CompareTo"
    );

    private readonly IForEachLoopOperation loop;
    private readonly List<IOperation> reads = [];
    private readonly List<(ISymbol Target, string Kind)> changes = [];
    private readonly HashSet<object?> exits = [];
    private bool changesItem;

    private CommutingLoop(IForEachLoopOperation loop) => this.loop = loop;

    public static bool Is(IForEachLoopOperation loop) => new CommutingLoop(loop).Commutes();

    private static bool IsExact(ITypeSymbol? type) =>
        type?.SpecialType is >= SpecialType.System_SByte and <= SpecialType.System_Decimal
        || type?.Name is "TimeSpan" or "BigInteger";

    private static ISymbol? SymbolOf(IOperation? operation) =>
        operation switch
        {
            ILocalReferenceOperation use => use.Local,
            IParameterReferenceOperation use => use.Parameter,
            IPropertyReferenceOperation { Property.IsIndexer: true } use => SymbolOf(use.Instance),
            IMemberReferenceOperation use => use.Member,
            _ => null,
        };

    // The application's own methods, and those of mutable objects, may change something.
    private static bool HasEffect(IOperation operation) =>
        operation switch
        {
            IAssignmentOperation { Parent: IObjectOrCollectionInitializerOperation } => false,
            IAssignmentOperation or IIncrementOrDecrementOperation or IThrowOperation => true,
            IInvocationOperation { TargetMethod: var method } call => !Lookups.Contains(method.Name)
                && !(
                    PlainTypes.IsFramework(method.ContainingType)
                    && call.Instance?.Type
                        is null
                            or { IsValueType: true }
                            or { SpecialType: SpecialType.System_String }
                ),
            _ => false,
        };

    private static bool AreAlike(IOperation one, IOperation other) =>
        one.Syntax.IsEquivalentTo(other.Syntax, topLevel: false);

    private static ISimpleAssignmentOperation? SoleAssignment(IOperation statement) =>
        statement is IBlockOperation { Operations.Length: 1 } block
            ? SoleAssignment(block.Operations[0])
            : (statement as IExpressionStatementOperation)?.Operation as ISimpleAssignmentOperation;

    // As in: if (value > best) best = value.
    private static bool KeepsExtreme(IBinaryOperation order, ISimpleAssignmentOperation best) =>
        order.OperatorKind is BinaryOperatorKind.GreaterThan or BinaryOperatorKind.LessThan
        && AreAlike(order.LeftOperand, best.Value)
        && AreAlike(order.RightOperand, best.Target);

    // It does not tell which item has caused it.
    private bool IsSameForAll(IThrowOperation failure) =>
        !failure
            .Descendants()
            .OfType<ILocalReferenceOperation>()
            .Any(use => loop.Syntax.Span.Contains(use.Local.Locations[0].SourceSpan));

    private bool Commutes()
    {
        if (!Accepts(loop.Body))
        {
            return false;
        }

        var targets = changes.ToLookup(change => change.Target, change => change.Kind, SymbolEqualityComparer.Default);
        return targets.All(kinds => kinds.Distinct().Count() == 1)
            && (exits.Count == 0 || (exits.Count == 1 && changes.Count == 0 && !changesItem))
            && !reads
                .SelectMany(read => read.DescendantsAndSelf())
                .Any(read =>
                    HasEffect(read) || (SymbolOf(read) is { } symbol && targets.Contains(symbol) && !IsOwnEntry(read))
                );
    }

    private bool Accepts(IOperation? statement) =>
        statement switch
        {
            null or IBranchOperation { BranchKind: BranchKind.Continue } => true,
            IBlockOperation block => block.Operations.All(Accepts),
            IConditionalOperation { Condition: IBinaryOperation order, WhenFalse: null } test
                when SoleAssignment(test.WhenTrue) is { } best && KeepsExtreme(order, best) => Changes(
                best.Target,
                $"{order.OperatorKind}"
            ) && Reads(best.Value),
            IThrowOperation failure => IsSameForAll(failure) && Exits(failure),
            IConditionalOperation test => Reads(test.Condition) && Accepts(test.WhenTrue) && Accepts(test.WhenFalse),
            IVariableDeclarationGroupOperation declaration => Reads(declaration),
            IReturnOperation { Kind: OperationKind.Return, ReturnedValue.ConstantValue: { HasValue: true } result } =>
                Exits(result.Value),
            IExpressionStatementOperation { Operation: var effect } => AcceptsEffect(effect),
            _ => false,
        };

    private bool AcceptsEffect(IOperation effect) =>
        effect switch
        {
            IAssignmentOperation assignment when IsOfItem(assignment.Target) => ChangesItem(assignment.Value),
            ISimpleAssignmentOperation
            {
                Value: IInvocationOperation
                {
                    TargetMethod: { ContainingType.Name: nameof(Math), Name: "Max" or "Min" }
                } call
            } best when call.Arguments.FirstOrDefault(one => AreAlike(one.Value, best.Target)) is { } self => Changes(
                best.Target,
                call.TargetMethod.Name
            ) && call.Arguments.Remove(self).All(Reads),
            IIncrementOrDecrementOperation step => IsOfItem(step.Target) ? ChangesItem(step.Target) : Sums(step.Target),
            ICompoundAssignmentOperation { OperatorKind: BinaryOperatorKind.Add or BinaryOperatorKind.Subtract } sum =>
                Sums(sum.Target) && Reads(sum.Value),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation entry } store when IsOwnEntry(entry) =>
                Changes(entry, "entry") && Reads(store.Value),
            ISimpleAssignmentOperation
            {
                Target: ILocalReferenceOperation flag,
                Value.ConstantValue: { HasValue: true } value
            } => Changes(flag, $"= {value.Value}"),
            IInvocationOperation { TargetMethod.Name: "Add" or "Remove", Instance: { } collection } call
                when HashOrder.IsUnordered(collection.Type) => Changes(
                collection,
                call.Arguments.Length > 0 && IsOwnKey(call.Arguments[0].Value) ? "entry" : call.TargetMethod.Name
            ) && call.Arguments.All(Reads),
            _ => false,
        };

    private bool Reads(IOperation operation)
    {
        reads.Add(operation);
        return true;
    }

    private bool Exits(object? result)
    {
        exits.Add(result);
        return true;
    }

    private bool ChangesItem(IOperation value) => (changesItem = true) && Reads(value);

    private bool Sums(IOperation target) => IsExact(target.Type) && Changes(target, "sum");

    private bool Changes(IOperation target, string kind)
    {
        if (SymbolOf(target) is not { } symbol)
        {
            return false;
        }

        changes.Add((symbol, kind));
        return target is not IPropertyReferenceOperation entry || entry.Arguments.All(Reads);
    }

    private bool IsVariable(IOperation? operation) =>
        operation is ILocalReferenceOperation use && loop.Locals.Contains(use.Local, SymbolEqualityComparer.Default);

    // A member of the item itself. What that member refers to may be shared with other items.
    private bool IsOfItem(IOperation target) =>
        target is IMemberReferenceOperation { Instance: var item }
        && (
            IsVariable(item)
            || (item is IPropertyReferenceOperation { Property.Name: "Value" } part && IsVariable(part.Instance))
        );

    // The key of the item, which no other iteration has.
    private bool IsOwnKey(IOperation key) =>
        key switch
        {
            IPropertyReferenceOperation { Property.Name: "Key" } part => IsVariable(part.Instance),
            ILocalReferenceOperation use => SymbolEqualityComparer.Default.Equals(
                use.Local,
                loop.Locals.FirstOrDefault()
            ),
            _ => false,
        };

    // The entry under that key, or the collection on the way to it.
    private bool IsOwnEntry(IOperation operation) =>
        operation is IPropertyReferenceOperation { Property.IsIndexer: true } entry
            ? HashOrder.IsUnordered(entry.Instance?.Type) && IsOwnKey(entry.Arguments[0].Value)
            : operation.Parent is IPropertyReferenceOperation { Property.IsIndexer: true } outer && IsOwnEntry(outer);
}
