using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>Finds static objects that the codec stores by name, although their contents depend on the process.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class VaryingConstants : DiagnosticAnalyzer
{
    /// <summary>The code, as in the catalogue of diagnostics.</summary>
    public const string Code = "MOM5110";

    private static readonly DiagnosticDescriptor Rule = new(
        Code,
        "A constant may differ between processes",
        "{0} is stored and sent by name, but its initialiser {1}, so each process may see other contents: "
            + "mark it [StoredByName(false)] to send the contents, or [StoredByName] if they are the same everywhere",
        "Mommie",
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A process that reads the name of a constant substitutes its own object.",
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
        if (StoredTypes.Collect(context) is not { } stored)
        {
            return;
        }

        var machine = context.Compilation.GetTypeByMetadataName("Mommie.Replication.IStateMachine`2");
        var client = context.Compilation.GetTypeByMetadataName("Mommie.Replication.ReplicatedClient`2");
        var (inputs, clients) = (new ProcessInputs(), new ConcurrentBag<INamedTypeSymbol>());
        context.RegisterOperationBlockAction(inputs.Add);
        context.RegisterOperationAction(
            call =>
            {
                if (
                    ((IInvocationOperation)call.Operation).TargetMethod.ContainingType is var type
                    && StoredTypes.Is(type, client)
                )
                {
                    clients.Add(type);
                }
            },
            OperationKind.Invocation
        );
        context.RegisterCompilationEndAction(end =>
        {
            var machines = stored
                .Declared.SelectMany(type => type.AllInterfaces)
                .Where(face => StoredTypes.Is(face, machine));
            Report(end, ConstantsOf(stored, machines.Concat(clients).SelectMany(type => type.TypeArguments)), inputs);
        });
    }

    private static void Report(CompilationAnalysisContext context, IEnumerable<ISymbol> constants, ProcessInputs inputs)
    {
        foreach (var constant in constants.Distinct(SymbolEqualityComparer.Default))
        {
            if (inputs.Of(constant) is { } input)
            {
                context.ReportDiagnostic(
                    Diagnostic.Create(
                        Rule,
                        constant.Locations[0],
                        $"{constant.ContainingType.Name}.{constant.Name}",
                        input
                    )
                );
            }
        }
    }

    private static IEnumerable<ISymbol> ConstantsOf(StoredTypes stored, IEnumerable<ITypeSymbol> sent) =>
        from root in stored.Roots.Concat(
            sent.Distinct<ITypeSymbol>(SymbolEqualityComparer.Default)
                .Select(type => new TypeUse(type, type.Name, Location.None, isState: false))
        )
        from use in stored.Reach(root, PlainTypes.HasConverter)
        let lineage = PlainTypes.Bases(use.Type).ToList()
        from field in lineage.SelectMany(owner => owner.GetMembers().OfType<IFieldSymbol>())
        let member = field.AssociatedSymbol ?? field
        where
            field is { IsStatic: true, IsReadOnly: true }
            && lineage.Contains(field.Type, SymbolEqualityComparer.Default)
            && !new[] { member, field, field.ContainingType }.Any(IsMarked)
            && HasConstants(stored, use)
        select member.OriginalDefinition;

    private static bool IsMarked(ISymbol symbol) =>
        symbol
            .GetAttributes()
            .Any(attribute =>
                attribute.AttributeClass?.ToDisplayString() == "Mommie.Replication.StoredByNameAttribute"
            );

    // The codec's rule, as far as declarations show it.
    private static bool HasConstants(StoredTypes stored, TypeUse use) =>
        use.Type
            is INamedTypeSymbol
            {
                TypeKind: TypeKind.Class,
                IsAbstract: false,
                DeclaringSyntaxReferences.IsEmpty: false
            } type
        && !PlainTypes.HasConverter(type)
        && !IsMutable(type)
        && !PlainTypes
            .Bases(type)
            .SelectMany(owner => owner.GetMembers(nameof(Equals)))
            .Any(method => method.IsOverride)
        && (
            type.InstanceConstructors.All(constructor => constructor.DeclaredAccessibility != Accessibility.Public)
            || !stored.Reach(use, PlainTypes.HasConverter).Any(part => IsMutable(part.Type))
        );

    private static bool IsMutable(ITypeSymbol type) =>
        type is IArrayTypeSymbol
        || (
            type.TypeKind == TypeKind.Class
            && (
                type.ContainingNamespace.ToDisplayString()
                    is "System.Collections.Generic"
                        or "System.Collections.Concurrent"
                || PlainTypes.StoredFields(type).Any(field => !field.IsReadOnly)
            )
        );
}
