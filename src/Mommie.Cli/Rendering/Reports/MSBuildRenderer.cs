using Mommie.Api;
using Mommie.Cluster;
using Mommie.Cluster.Optimizing;
using Mommie.Cluster.Status;
using Mommie.Gate;
using Mommie.Tooling.Health;

namespace Mommie.Cli.Rendering;

/// <summary>One line per finding, in the form that MSBuild and editors turn into errors and warnings.</summary>
internal sealed class MSBuildRenderer(TextWriter output) : IRenderer
{
    /// <inheritdoc/>
    public bool ForPeople => false;

    /// <inheritdoc/>
    public bool IsComplete => false;

    /// <inheritdoc/>
    public void Diagnostics(IReadOnlyList<Diagnostic> diagnostics, ExitCode code)
    {
        foreach (var diagnostic in diagnostics)
            output.WriteLine(Line(diagnostic));
    }

    /// <inheritdoc/>
    public void Verification(VerifyReport report, bool whole = false, bool verbose = false)
    {
        foreach (var finding in LeftOut.WithFindings(report, verbose))
            output.WriteLine(Line(finding.Diagnostic));
    }

    /// <inheritdoc/>
    public void Trace(TraceReport trace)
    {
        foreach (var finding in Findings.Of(trace))
            output.WriteLine(Line(finding.Diagnostic));
    }

    /// <inheritdoc/>
    public void Run(RunReport report) => Diagnostics(report.Diagnostics, report.Code);

    /// <inheritdoc/>
    public void Optimization(OptimizationReport report, string file) => Diagnostics(report.Diagnostics, ExitCode.Ok);

    /// <inheritdoc/>
    public void Gate(GateReport report) => Diagnostics(report.Findings, report.Code);

    /// <inheritdoc/>
    public void Explanations(IReadOnlyList<Explanation> explanations, IReadOnlyList<Concept> concepts)
    {
        foreach (var explanation in explanations)
            output.WriteLine($"mommie: info {explanation.Code}: {explanation.Title}");
        foreach (var concept in concepts)
            output.WriteLine($"mommie: info : {concept.Term}: {concept.Text}");
    }

    /// <inheritdoc/>
    public void Mechanisms(MechanismTable table, ExitCode code)
    {
        foreach (var m in table.Mechanisms)
            output.WriteLine(
                $"mommie: info : {m.Name}: {string.Join("; ", m.Properties.Select(p => $"{p.Name} {p.Answer}"))}; {m.Cost}"
            );
        Diagnostics(table.Diagnostics, code);
    }

    /// <inheritdoc/>
    public void Growth(
        string program,
        IReadOnlyList<GrowthFinding> findings,
        IReadOnlyList<MatchingPlan> plans,
        IReadOnlyList<Diagnostic> diagnostics
    )
    {
        foreach (var f in findings)
            output.WriteLine(
                $"{Words.Place(f.Span)}: info : {f.Node}.{f.Name}: {$"{GrowthText.Verdict(f)}. {f.Fix}".TrimEnd()}"
            );
        foreach (var line in plans.SelectMany(MatchingText.ScanRemarks))
            output.WriteLine(line);
        Diagnostics(diagnostics, ExitCode.Ok);
    }

    /// <inheritdoc/>
    public void Status(StatusReport report, bool listsPeers) => Diagnostics(report.Diagnostics, report.Code);

    /// <inheritdoc/>
    public void Health(HealthReport report) => Diagnostics(report.Diagnostics, report.Code);

    /// <inheritdoc/>
    public void Line(string text) { }

    /// <summary><c>file(l,c,l2,c2): error CODE: message</c>, on one line whatever the message holds.</summary>
    /// <remarks>MSBuild knows errors and warnings; an <c>info</c> is a line of text to it, and a remark to editors.</remarks>
    internal static string Line(Diagnostic d) =>
        $"{Words.Place(d.Span)}: {Words.Of(d.Severity)} {d.Code}: {Words.Printable(Words.WithMend(d).ReplaceLineEndings(" "))}";
}
