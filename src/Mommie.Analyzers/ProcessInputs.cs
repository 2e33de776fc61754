using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>Traces a static member's value back to an input that differs between processes, through calls, statics and locals.</summary>
internal sealed class ProcessInputs
{
    private static readonly string[] Settings =
    [
        "System.Environment.",
        "System.AppContext.",
        "System.Configuration.",
        "System.Globalization.CultureInfo.Current",
        "System.Runtime.InteropServices.RuntimeInformation.",
        "Microsoft.Extensions.Configuration.",
    ];

    // The code that computes each method's or variable's value.
    private readonly ConcurrentDictionary<ISymbol, ConcurrentQueue<IOperation>> definitions = new(
        SymbolEqualityComparer.Default
    );

    public void Add(OperationBlockAnalysisContext context)
    {
        var owner = context.OwningSymbol;
        foreach (var block in context.OperationBlocks.Where(_ => !PlainTypes.IsIgnored(owner)))
        {
            foreach (var symbol in owner.IsStatic ? [owner] : Calls.Callers(owner))
            {
                Define(symbol, block);
            }

            foreach (var operation in block.Descendants())
            {
                if (operation is IAssignmentOperation assignment && VariableOf(assignment.Target) is { } target)
                {
                    Define(target, assignment.Value);
                }
                else if (operation is IVariableDeclaratorOperation { Initializer: { } value } declarator)
                {
                    Define(declarator.Symbol, value);
                }
            }
        }
    }

    /// <summary>Describes the nearest input of a member, such as "reads Environment.UserName"; null if it has none.</summary>
    public string? Of(ISymbol member)
    {
        var seen = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        for (var level = new List<ISymbol> { member }; level.Count > 0; )
        {
            var operations = level
                .Where(symbol => seen.Add(symbol) && definitions.ContainsKey(symbol))
                .SelectMany(symbol => definitions[symbol])
                .SelectMany(Evaluated)
                .ToList();
            if (operations.Select(Describe).OfType<string>().FirstOrDefault() is { } input)
            {
                return input;
            }

            level =
            [
                .. operations
                    .SelectMany(use => new[] { Calls.CalleeOf(use)?.OriginalDefinition, VariableOf(use) })
                    .OfType<ISymbol>(),
            ];
        }

        return null;
    }

    private static ISymbol? VariableOf(IOperation operation) =>
        operation switch
        {
            ILocalReferenceOperation use => use.Local,
            IMemberReferenceOperation { Member.IsStatic: true } use => use.Member.OriginalDefinition,
            _ => null,
        };

    private static IEnumerable<IOperation> Evaluated(IOperation root)
    {
        for (var pending = new Stack<IOperation>([root]); pending.Count > 0; )
        {
            if (pending.Pop() is var operation && AffectsValue(operation))
            {
                yield return operation;
                operation.ChildOperations.ToList().ForEach(pending.Push);
            }
        }
    }

    // The framework runs a delegate that it is given, as Select and Lazy do. A constant usually just keeps one.
    private static bool AffectsValue(IOperation operation) =>
        operation switch
        {
            { ConstantValue.HasValue: true } or IThrowOperation => false,
            IDelegateCreationOperation => operation.Parent is IArgumentOperation { Parameter.ContainingType: { } type }
                && PlainTypes.IsFramework(type),
            IAssignmentOperation { Target: IMemberReferenceOperation target } => !PlainTypes.IsIgnored(target.Member),
            _ => true,
        };

    private static string? Describe(IOperation operation) =>
        ((operation as IMemberReferenceOperation)?.Member ?? Calls.CalleeOf(operation))
            is { Name: not "NewLine", ContainingType: { } type } member
        && Settings.Any(prefix => $"{type}.{member.Name}".StartsWith(prefix, StringComparison.Ordinal))
            ? $"reads {type.Name}.{member.Name}"
            : Hazard.OfInput(operation)?.Does;

    private void Define(ISymbol symbol, IOperation code) => definitions.GetOrAdd(symbol, _ => new()).Enqueue(code);
}
