using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>Finds what would make replicas diverge in a state machine's <c>Apply</c>, and in the project's code that it calls.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class NondeterministicApply : DiagnosticAnalyzer
{
    /// <summary>The code, as in the catalogue of diagnostics.</summary>
    public const string Code = "MOM5107";

    private static readonly DiagnosticDescriptor Rule = new(
        Code,
        "A state machine is not deterministic",
        "{0}.Apply {1}, so its replicas may diverge: {2}",
        "Mommie",
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Every replica executes each command, and executes it again when it recovers.",
        customTags: WellKnownDiagnosticTags.CompilationEnd
    );

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = ImmutableArray.Create(Rule);

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(Begin);
    }

    private static void Begin(CompilationStartAnalysisContext context)
    {
        if (context.Compilation.GetTypeByMetadataName("Mommie.Replication.IStateMachine`2") is not { } machine)
        {
            return;
        }

        var steps = new ConcurrentBag<Step>();
        context.RegisterOperationBlockAction(block =>
        {
            foreach (
                var step in Calls
                    .Callers(block.OwningSymbol)
                    .SelectMany(caller => StepsOf(caller, block.OperationBlocks))
            )
            {
                steps.Add(step);
            }
        });
        context.RegisterCompilationEndAction(end =>
            Report(
                end,
                steps.ToLookup(step => step.Caller, SymbolEqualityComparer.Default),
                machine.GetMembers("Apply")[0]
            )
        );
    }

    private static IEnumerable<Step> StepsOf(ISymbol caller, ImmutableArray<IOperation> blocks) =>
        from operation in blocks.SelectMany(block => block.DescendantsAndSelf())
        let callee = Calls.CalleeOf(operation)
        let hazard = Hazard.Of(operation)
        where callee is not null || hazard is not null
        select new Step(caller, callee?.OriginalDefinition, hazard, operation.Syntax.GetLocation());

    private static void Report(CompilationAnalysisContext context, ILookup<ISymbol, Step> steps, ISymbol apply)
    {
        var methods = steps.Select(group => group.Key).OfType<IMethodSymbol>().ToList();
        var overriders = methods
            .SelectMany(method => Overridden(method).Select(overridden => (overridden, method)))
            .ToLookup(pair => pair.overridden, pair => pair.method, SymbolEqualityComparer.Default);
        var reached = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        var reported = new HashSet<Location>();
        foreach (var root in overriders[apply].OrderBy(method => method.ToDisplayString(), StringComparer.Ordinal))
        {
            var pending = new Stack<ISymbol>([root]);
            while (pending.Count > 0)
            {
                var method = pending.Pop();
                foreach (var step in reached.Add(method) ? steps[method] : [])
                {
                    if (step.Hazard is { } hazard && reported.Add(step.Location))
                    {
                        context.ReportDiagnostic(
                            Diagnostic.Create(Rule, step.Location, root.ContainingType.Name, hazard.Does, hazard.Fix)
                        );
                    }

                    // A call of the framework's own virtual methods, such as ToString, could reach any class.
                    if (step.Callee is { DeclaringSyntaxReferences.IsEmpty: false } or { IsImplicitlyDeclared: true })
                    {
                        overriders[step.Callee].Append(step.Callee).ToList().ForEach(pending.Push);
                    }
                }
            }
        }
    }

    // The base methods and interface methods for which a call may run this one.
    private static IEnumerable<ISymbol> Overridden(IMethodSymbol method)
    {
        var declared = method
            .ContainingType.AllInterfaces.SelectMany(face => face.GetMembers())
            .OfType<IMethodSymbol>();
        for (var current = method; current is not null; current = current.OverriddenMethod)
        {
            yield return current.OriginalDefinition;
            foreach (
                var member in declared.Where(m =>
                    SymbolEqualityComparer.Default.Equals(
                        method.ContainingType.FindImplementationForInterfaceMember(m),
                        current
                    )
                )
            )
            {
                yield return member.OriginalDefinition;
            }
        }
    }

    private sealed class Step(ISymbol caller, IMethodSymbol? callee, Hazard? hazard, Location location)
    {
        public ISymbol Caller => caller;

        public IMethodSymbol? Callee => callee;

        public Hazard? Hazard => hazard;

        public Location Location => location;
    }
}
