using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>Names the members of a state, or of a dictionary's keys and values, that replicas verify by reading them back.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class VerifiedValues : DiagnosticAnalyzer
{
    /// <summary>The code, as in the catalogue of diagnostics.</summary>
    public const string Code = "MOM5109";

    // A generic type can refer to ever larger instances of itself.
    private const int MaxTypes = 2_000;

    private static readonly DiagnosticDescriptor Rule = new(
        Code,
        "A stored value is not plain",
        "{0} {1}, so replicas verify {2} by reading it back: {3}",
        "Mommie",
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true,
        description: "A plain value is stored without a check. Any other is written, read back and compared before its command is answered.",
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
        if (context.Compilation.GetTypeByMetadataName("Mommie.Replication.StateMachine`3") is not { } machine)
        {
            return;
        }

        var dictionary = context.Compilation.GetTypeByMetadataName("Mommie.Replication.PagedDictionary`2");
        var (roots, declared) = (new ConcurrentBag<Root>(), new ConcurrentBag<INamedTypeSymbol>());
        context.RegisterSymbolAction(
            one =>
            {
                var type = (INamedTypeSymbol)one.Symbol;
                declared.Add(type);
                if (Is(type.BaseType, machine))
                {
                    roots.Add(
                        new(
                            type.BaseType!.TypeArguments[0],
                            $"The state of {type.Name}",
                            type.Locations[0],
                            isState: true
                        )
                    );
                }
            },
            SymbolKind.NamedType
        );
        context.RegisterOperationAction(
            one =>
            {
                if (
                    one.Operation is IObjectCreationOperation { Type: INamedTypeSymbol type } creation
                    && Is(type, dictionary)
                )
                {
                    foreach (
                        var codec in creation.Arguments.Where(argument =>
                            argument.Value.ConstantValue is { HasValue: true, Value: null }
                        )
                    )
                    {
                        var index = codec.Parameter!.Ordinal;
                        roots.Add(
                            new(
                                type.TypeArguments[index],
                                index == 0 ? "This dictionary's key" : "This dictionary's value",
                                creation.Syntax.GetLocation(),
                                isState: false
                            )
                        );
                    }
                }
            },
            OperationKind.ObjectCreation
        );
        context.RegisterCompilationEndAction(end => Report(end, roots, declared));
    }

    private static bool Is(INamedTypeSymbol? type, INamedTypeSymbol? definition) =>
        type is not null && SymbolEqualityComparer.Default.Equals(type.OriginalDefinition, definition);

    private static void Report(
        CompilationAnalysisContext context,
        IEnumerable<Root> roots,
        IReadOnlyCollection<INamedTypeSymbol> declared
    )
    {
        var reported = new HashSet<Location>();
        foreach (var root in roots.OrderBy(one => !one.IsState))
        {
            var seen = new HashSet<ITypeSymbol>(SymbolEqualityComparer.Default);
            var pending = new Stack<Root>([root]);
            while (pending.Count > 0 && seen.Count < MaxTypes)
            {
                var next = pending.Pop();
                if (PlainTypes.Objection(next.Type, root.IsState) is var (reason, fix))
                {
                    if (reported.Add(next.Location))
                    {
                        OptInErrors.Report(
                            context,
                            Rule,
                            next.Location,
                            next.Name,
                            reason,
                            root.IsState ? "the whole state after each batch" : "each such value",
                            fix
                        );
                    }
                }
                else if (seen.Add(next.Type))
                {
                    PartsOf(next, declared).ToList().ForEach(pending.Push);
                }
            }
        }
    }

    private static IEnumerable<Root> PartsOf(Root whole, IEnumerable<INamedTypeSymbol> declared)
    {
        if (whole.Type is IArrayTypeSymbol array)
        {
            return [whole.With(array.ElementType)];
        }

        if (whole.Type is not INamedTypeSymbol type || PlainTypes.IsFramework(type))
        {
            return (whole.Type as INamedTypeSymbol)?.TypeArguments.Select(whole.With) ?? [];
        }

        var members = PlainTypes
            .StoredFields(type)
            .Select(field => (field.Type, Symbol: field.AssociatedSymbol ?? field))
            .Where(member => !PlainTypes.HasConverter(member.Symbol))
            .Select(member => new Root(
                member.Type,
                $"{type.Name}.{member.Symbol.Name}",
                member.Symbol.Locations.FirstOrDefault(at => at.IsInSource) ?? whole.Location,
                whole.IsState
            ));
        var subclasses = declared.Where(other =>
            Is(other.BaseType, type.OriginalDefinition)
            || other.Interfaces.Any(face => Is(face, type.OriginalDefinition))
        );
        return members.Concat(subclasses.Select(whole.With));
    }

    private sealed class Root(ITypeSymbol type, string name, Location location, bool isState)
    {
        public ITypeSymbol Type => type;

        public string Name => name;

        public Location Location => location;

        public bool IsState => isState;

        public Root With(ITypeSymbol part) => new(part, name, location, isState);
    }
}
