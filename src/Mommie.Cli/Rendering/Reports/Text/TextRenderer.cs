using Mommie.Api;
using Mommie.Cli.Commands;
using Mommie.Cluster;
using Mommie.Cluster.Optimizing;
using Mommie.Cluster.Simulating;
using Mommie.Cluster.Status;
using Mommie.Gate;
using Mommie.Tooling.Health;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Rendering;

/// <summary>Text for people. <paramref name="fullRuns"/> says whether counterexamples have every detail.</summary>
internal sealed class TextRenderer(Terminal terminal, Files files, bool fullRuns) : IRenderer
{
    private readonly TextWriter output = terminal.Output;
    private readonly Style style = new(terminal.ColouredOutput);

    private DiagnosticText DiagnosticText => new(output, style, files);

    private VerificationText VerificationText => field ??= new(output, style, DiagnosticText, fullRuns);

    /// <inheritdoc/>
    public bool ForPeople => true;

    /// <inheritdoc/>
    public bool IsComplete => false;

    /// <inheritdoc/>
    public void Line(string text) => output.WriteLine(text);

    /// <inheritdoc/>
    public void Diagnostics(IReadOnlyList<Diagnostic> diagnostics, ExitCode code)
    {
        foreach (var diagnostic in diagnostics)
            DiagnosticText.Write(diagnostic);
    }

    /// <inheritdoc/>
    public void Mutation(MutationReport report, bool listsAll)
    {
        Diagnostics(report.Diagnostics, ExitCodes.Of(report.Verdict));
        new MutationText(output, style).Write(report, listsAll);
    }

    /// <inheritdoc/>
    public void Replay(ReplaySummary summary)
    {
        Diagnostics(summary.Diagnostics, summary.Code);
        foreach (var line in summary.Lines)
            Line(Words.Printable(line));
    }

    /// <inheritdoc/>
    public void Drive(DriveSummary summary)
    {
        Diagnostics(summary.Report.Diagnostics, summary.Report.Code);
        foreach (var line in summary.Lines)
            Line(Words.Printable(line));
    }

    /// <inheritdoc/>
    public void Verification(VerifyReport report, bool whole = false, bool verbose = false) =>
        VerificationText.Write(report, whole, verbose);

    /// <inheritdoc/>
    public void Trace(TraceReport trace)
    {
        output.WriteLine(style.Strong(Words.Model(trace.Model, trace.ModelChanges)) + $" of {trace.ProgramName}");
        if (trace.ModelChanges.Length > 0)
            output.WriteLine($"set: {Words.Printable(trace.ModelChanges)}");
        output.WriteLine();
        if (trace.Violation.Property.Length > 0)
            VerificationText.WriteViolation(trace.Violation);
        else
            VerificationText.WriteRun(trace.Violation, isBrief: false);
    }

    /// <inheritdoc/>
    public void Run(RunReport report)
    {
        foreach (var line in RunText.Lines(report, style))
            output.WriteLine(line);
        Diagnostics(report.Diagnostics, report.Code);
    }

    /// <inheritdoc/>
    public void Optimization(OptimizationReport report, string file)
    {
        Diagnostics(report.Diagnostics, report.Code);
        foreach (var line in OptimizationText.Lines(report, file, style))
            output.WriteLine(line);
    }

    /// <inheritdoc/>
    public void Simulation(SimulationReport report)
    {
        Diagnostics(report.Diagnostics, report.Code);
        if (report.Trace is { } trace)
            VerificationText.WriteCounterexample(trace.Violation);
        foreach (var line in SimulationText.Lines(report))
            output.WriteLine(line);
    }

    /// <inheritdoc/>
    public void Gate(GateReport report)
    {
        foreach (var line in report.Lines)
            output.WriteLine(line);
        foreach (var regression in report.Regressions)
            VerificationText.WriteRegression(regression);
        Diagnostics(report.OtherFindings, report.Code);
        var verdict = report.Code == ExitCode.Ok ? style.Good(report.Verdict) : style.Bad(report.Verdict);
        output.WriteLine($"gate: {verdict}: {report.Summary}");
    }

    /// <inheritdoc/>
    public void Explanations(IReadOnlyList<Explanation> explanations, IReadOnlyList<Concept> concepts)
    {
        if (explanations is [var only])
            Write(only);
        else if (explanations.Count == 0)
            Write(concepts);
        else
        {
            foreach (var explanation in explanations)
                output.WriteLine($"{style.Strong(explanation.Code)}  {explanation.Title}");
            foreach (var concept in concepts)
                output.WriteLine($"{style.Strong(concept.Term)}  {concept.Text}");
        }
    }

    /// <inheritdoc/>
    public void Mechanisms(MechanismTable table, ExitCode code)
    {
        Diagnostics(table.Diagnostics, code);
        var rows = new Table(
            "MECHANISM",
            "bound",
            "authentic",
            "audit-sound",
            "transferable",
            "relayable",
            "trusts",
            "cost"
        );
        foreach (var m in table.Mechanisms)
            rows.Add([m.Name, .. m.Properties.Select(p => p.Answer), m.Cost], 0, style.Strong);
        rows.Write(output, style);
        output.WriteLine(
            $"Each answer is proved or refuted by {table.Solver}; --format json gives the reasons, and --proofs DIR writes the solver queries."
        );
    }

    private void Write(Explanation explanation)
    {
        output.WriteLine($"{style.Strong(explanation.Code)}: {explanation.Title}");
        output.WriteLine();
        foreach (var line in Wrap(explanation.Text, 100))
            output.WriteLine(line);
        if (explanation.Example.Length > 0)
        {
            output.WriteLine();
            output.WriteLine("Example:");
            foreach (var line in explanation.Example.TrimEnd('\n').Split('\n'))
                output.WriteLine(line.Length == 0 ? "" : $"    {line}");
        }

        if (explanation.Section.Length > 0)
        {
            output.WriteLine();
            output.WriteLine($"More: docs/{explanation.Section}");
        }
    }

    private void Write(IReadOnlyList<Concept> concepts)
    {
        foreach (var concept in concepts)
        {
            if (concept != concepts[0])
                output.WriteLine();
            foreach (var line in Wrap($"{concept.Term}: {concept.Text}", 100))
                output.WriteLine(line);
            output.WriteLine($"More: docs/{concept.Section}");
        }
    }

    /// <inheritdoc/>
    public void Growth(
        string program,
        IReadOnlyList<GrowthFinding> findings,
        IReadOnlyList<MatchingPlan> plans,
        IReadOnlyList<Diagnostic> diagnostics
    )
    {
        Diagnostics(diagnostics, ExitCode.Ok);
        GrowthText.Write(output, style, program, findings);
        output.WriteLine();
        MatchingText.Write(output, style, program, plans);
    }

    /// <inheritdoc/>
    public void Status(StatusReport report, bool listsPeers)
    {
        foreach (var line in StatusText.Lines(report, listsPeers, style))
            output.WriteLine(line);
        Diagnostics(report.Diagnostics, report.Code);
    }

    /// <inheritdoc/>
    public void Service(ServiceStatus status)
    {
        foreach (var line in ServiceText.Lines(status, style))
            output.WriteLine(line);
        Diagnostics(status.Diagnostics, status.Code);
    }

    /// <inheritdoc/>
    public void Health(HealthReport report)
    {
        var width = report.Items.Max(item => item.Name.Length);
        foreach (var item in report.Items)
        {
            var mark =
                item.Found ? style.Good("ok     ")
                : item.Needed ? style.Bad("MISSING")
                : style.Doubtful("missing");
            output.WriteLine($"{mark} {item.Name.PadRight(width)}  {item.Detail}");
            if (item.Mend is not null)
                output.WriteLine($"        {"".PadRight(width)}  {item.Mend}");
        }

        output.WriteLine(
            report.Code == ExitCode.Ok ? style.Good("verify can run") : style.Bad("verify is missing a dependency")
        );
    }

    private static IEnumerable<string> Wrap(string text, int width)
    {
        foreach (var paragraph in text.Split('\n'))
        {
            var line = "";
            foreach (var word in paragraph.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                if (line.Length > 0 && line.Length + 1 + word.Length > width)
                {
                    yield return line;
                    line = "";
                }

                line = line.Length == 0 ? word : $"{line} {word}";
            }

            yield return line;
        }
    }
}
