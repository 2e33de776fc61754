using Mommie.Api;
using Mommie.Cli.Commands;
using Mommie.Cluster;
using Mommie.Cluster.Optimizing;
using Mommie.Cluster.Simulating;
using Mommie.Cluster.Status;
using Mommie.Gate;
using Mommie.Tooling.Health;
using static Mommie.Tooling.JsonText;

namespace Mommie.Cli.Rendering;

/// <summary>One JSON object per command. Numbers are numbers, and absent things are null or empty.</summary>
internal sealed class JsonRenderer(TextWriter output) : IRenderer
{
    /// <inheritdoc/>
    public bool ForPeople => false;

    /// <inheritdoc/>
    public bool IsComplete { get; private set; }

    /// <inheritdoc/>
    public void Line(string text) { }

    /// <inheritdoc/>
    public void Diagnostics(IReadOnlyList<Diagnostic> diagnostics, ExitCode code) =>
        Write(Verdict(code), Listed(diagnostics));

    /// <inheritdoc/>
    public void Mutation(MutationReport report, bool listsAll) =>
        Write(
            Verdict(ExitCodes.Of(report.Verdict)),
            Listed(report.Diagnostics),
            new
            {
                report.ProgramName,
                report.Models,
                Mutants = report.Mutants.Select(Of),
                LeftOut = report.LeftOut.Select(CommonJson.Of),
            }
        );

    /// <inheritdoc/>
    public void Replay(ReplaySummary summary) =>
        Write(Verdict(summary.Code), Listed(summary.Diagnostics), summary.Json);

    /// <inheritdoc/>
    public void Drive(DriveSummary summary) =>
        Write(Verdict(summary.Report.Code), Listed(summary.Report.Diagnostics), summary.Json);

    /// <inheritdoc/>
    public void Explanations(IReadOnlyList<Explanation> explanations, IReadOnlyList<Concept> concepts) =>
        Write(
            new
            {
                Explanations = explanations.Select(e => new
                {
                    e.Code,
                    e.Title,
                    Explanation = e.Text,
                    e.Example,
                    e.Section,
                }),
                Concepts = concepts.Select(c => new
                {
                    c.Term,
                    Explanation = c.Text,
                    c.Section,
                }),
            }
        );

    /// <inheritdoc/>
    public void Mechanisms(MechanismTable table, ExitCode code)
    {
        var mechanisms = table.Mechanisms.Select(m =>
            Merge(
                new { m.Name, m.BuiltIn },
                m.Properties.ToDictionary(p => p.Name, object? (p) => new { p.Answer, p.Because }),
                new { m.Cost }
            )
        );
        Write(Verdict(code), Listed(table.Diagnostics), new { mechanisms, table.Solver });
    }

    /// <summary>The list of what was asked about mechanisms, beside the files with the questions.</summary>
    internal static object Proofs(MechanismTable table) =>
        new
        {
            table.Solver,
            Questions = from mechanism in table.Mechanisms
            from property in mechanism.Properties
            from proof in property.Proofs
            select new
            {
                Mechanism = mechanism.Name,
                Property = property.Name,
                property.Answer,
                proof.Code,
                proof.Claim,
                Verdict = Words.Of(proof.Verdict),
                File = proof.File.Name,
            },
        };

    /// <inheritdoc/>
    public void Growth(
        string program,
        IReadOnlyList<GrowthFinding> findings,
        IReadOnlyList<MatchingPlan> plans,
        IReadOnlyList<Diagnostic> diagnostics
    ) =>
        Write(
            Verdict(ExitCode.Ok),
            Listed(diagnostics),
            new { Growth = findings.Select(Of), Matching = plans.Select(Of) }
        );

    /// <inheritdoc/>
    public void Status(StatusReport report, bool listsPeers) =>
        Write(Verdict(report.Code), StatusDocument.Of(report), Listed(report.Diagnostics));

    /// <inheritdoc/>
    public void Service(ServiceStatus status) =>
        Write(
            Verdict(status.Code),
            new { Nodes = Array.Empty<object>(), Service = ServiceDocument.Of(status) },
            Listed(status.Diagnostics)
        );

    /// <inheritdoc/>
    public void Health(HealthReport report) =>
        Write(
            Verdict(report.Code),
            new
            {
                Items = report.Items.Select(i => new
                {
                    i.Name,
                    i.Found,
                    i.Needed,
                    i.Detail,
                    i.Mend,
                }),
            }
        );

    /// <inheritdoc/>
    public void Trace(TraceReport trace) =>
        Write(
            new
            {
                Program = trace.ProgramFile,
                Name = trace.ProgramName,
                trace.Model,
            },
            CommonJson.Changes(trace.ModelChanges),
            new { Violated = CommonJson.Of(trace.Violation) }
        );

    /// <inheritdoc/>
    public void Run(RunReport report) => Write(Verdict(report.Code), RunJson.Of(report), Listed(report.Diagnostics));

    /// <inheritdoc/>
    public void Optimization(OptimizationReport report, string file) =>
        Write(Verdict(report.Code), OptimizationJson.Of(report, file), Listed(report.Diagnostics));

    /// <inheritdoc/>
    public void Simulation(SimulationReport report) =>
        Write(
            Verdict(report.Code),
            SimulationJson.Of(report),
            report.Trace is { } trace ? new { Violated = CommonJson.Of(trace.Violation) } : null,
            Listed(report.Diagnostics)
        );

    /// <inheritdoc/>
    public void Gate(GateReport report) => Write(new { report.Verdict, report.Summary }, Listed(report.Findings));

    /// <inheritdoc/>
    public void Verification(VerifyReport report, bool whole = false, bool verbose = false) =>
        Write(VerificationJson.Of(report));

    private static object Of(MutantReport m) =>
        Merge(
            new
            {
                m.Name,
                m.Kind,
                m.Description,
            },
            CommonJson.Span(m.Span),
            new
            {
                m.Before,
                m.After,
                Result = MutationText.Of(m.Result),
                m.Model,
                m.Reason,
                Proof = m.Proof is { } p
                    ? new
                    {
                        Verdict = Words.Of(p.Verdict),
                        p.Refutes,
                        p.Model,
                        p.ModelText,
                    }
                    : null,
            }
        );

    private static object Of(GrowthFinding f) =>
        Merge(
            new
            {
                f.Node,
                f.Kind,
                f.Name,
            },
            CommonJson.Span(f.Span),
            new
            {
                Bounded = f.IsBounded,
                f.Reason,
                Mend = f.Fix,
            }
        );

    private static object Of(MatchingPlan plan) =>
        Merge(new { plan.Node, plan.Transition }, CommonJson.Span(plan.Span), new { Steps = plan.Steps.Select(Of) });

    private static object Of(MatchingStep s) =>
        Merge(
            new { s.Kind },
            CommonJson.Span(s.Span),
            new
            {
                s.Source,
                s.Method,
                s.Extent,
                Mend = s.Fix,
            }
        );

    private static object Listed(IEnumerable<Diagnostic> diagnostics) =>
        new { Diagnostics = diagnostics.Select(CommonJson.Of) };

    private static object Verdict(ExitCode code) =>
        new
        {
            Verdict = code switch
            {
                ExitCode.Ok => "ok",
                ExitCode.Refuted => "refuted",
                ExitCode.Undecided => "undecided",
                _ => "error",
            },
        };

    private void Write(params IEnumerable<object?> parts)
    {
        IsComplete = true;
        output.Write(JsonText.Of(Merge(parts)));
    }
}
