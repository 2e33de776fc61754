using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Mommie.Analyzers;

/// <summary>Names the members of a state, or of a dictionary's keys and values, that are not plain data, or that replicas verify by reading them back.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class VerifiedValues : DiagnosticAnalyzer
{
    /// <summary>The code, as in the catalogue of diagnostics.</summary>
    public const string Code = "MOM5109";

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

    private static readonly DiagnosticDescriptor NotPlain = new(
        "MOM5111",
        "A stored member is not plain data",
        "{0} {1}. If a service has already stored such values, leave the type as it is, and add [assembly: PlainData(typeof({2}))].",
        "Mommie",
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "On a running service, change a member only with a new application version.",
        customTags: WellKnownDiagnosticTags.CompilationEnd
    );

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
        ImmutableArray.Create(Rule, NotPlain);

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(Begin);
    }

    private static void Begin(CompilationStartAnalysisContext context)
    {
        if (StoredTypes.Collect(context) is { } stored)
        {
            context.RegisterCompilationEndAction(end => Report(end, stored));
        }
    }

    private static void Report(CompilationAnalysisContext context, StoredTypes stored)
    {
        var reported = new HashSet<Location>();
        var members = new PlainDataMembers(stored, new(context.Compilation));
        foreach (var (use, objection, owner) in members.Find().Where(one => reported.Add(one.Use.Location)))
        {
            context.ReportDiagnostic(Diagnostic.Create(NotPlain, use.Location, use.Name, objection, owner));
        }

        ReportVerified(context, stored, reported);
    }

    private static void ReportVerified(
        CompilationAnalysisContext context,
        StoredTypes stored,
        HashSet<Location> reported
    )
    {
        var uses = stored
            .Roots.OrderBy(root => !root.IsState)
            .SelectMany(root => stored.Reach(root, type => PlainTypes.Objection(type, root.IsState) is not null));
        foreach (var use in uses)
        {
            if (PlainTypes.Objection(use.Type, use.IsState) is var (reason, fix) && reported.Add(use.Location))
            {
                var extent = use.IsState ? "the whole state after each batch" : "each such value";
                OptInErrors.Report(context, Rule, use.Location, use.Name, reason, extent, fix);
            }
        }
    }
}
