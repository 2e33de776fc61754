using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary>The runs of violations written as trace files and as pages.</summary>
internal static class TraceOutput
{
    /// <summary>Refuses a place where no trace can be written, before a search begins; null where none was asked for.</summary>
    internal static void ExpectWritable(string? target)
    {
        if (target is not null && IsFile(target))
            Files.ExpectWritable(target);
        else
            Files.ExpectWritableDirectory(target);
    }

    /// <summary>Writes a trace file for each violation: into one file, or one a MODEL below a directory.</summary>
    internal static void Write(Session session, IRenderer renderer, VerifyReport report, string target)
    {
        var file = IsFile(target);
        var violated = Violated(report);

        // A single file is for the counterexample, if there is one.
        if (!file || violated.Count == 0)
            violated.AddRange(Passing(report));
        if (file && violated.Count > 1)
            throw new InputException(
                "MOM8004",
                target,
                $"the traces of {violated.Count} {(Violated(report).Count > 0 ? "MODELs" : Kept(report).Any() ? "runs" : "REACHABLEs")} cannot be written to a single file",
                "Name a directory, or one MODEL with --model."
            );
        foreach (var (model, violation) in violated)
            Write(
                session,
                renderer,
                file ? target : Path.Combine(target, $"{report.ProgramName}-{model}.jsonl"),
                violation.Recorded
            );
    }

    /// <summary>Writes a page for each violation, counterexample to induction and refuted deployment below a directory.</summary>
    internal static void WritePages(
        Session session,
        IRenderer renderer,
        VerifyReport report,
        SourceText source,
        string directory,
        bool whole
    )
    {
        foreach (var (model, violation) in Violated(report).Concat(Passing(report)))
            WriteRun(model, violation);
        foreach (var claim in report.Induction?.Claims ?? [])
        {
            var name = claim.Invariant ?? "no-errors";
            if (claim.Run is { IsFromModelCheck: false, Violation.Recorded.Length: > 0 } run)
                WriteRun($"{name}.run", run.Violation);
            if (InductionPage.Of(report.ProgramName, claim, source) is { } page)
                Write(session, renderer, PathOf($"{name}.induction"), page);
        }

        // Deployments from several directories may have one name.
        foreach (var same in report.Deployments.GroupBy(d => Path.GetFileName(d.File), StringComparer.Ordinal))
        foreach (var (i, deployment) in same.Index())
            if (AttackPage.Of(report.ProgramName, deployment, whole) is { } page)
                Write(
                    session,
                    renderer,
                    Path.Combine(directory, $"{report.ProgramName}-{same.Key}{(i == 0 ? "" : $"-{i + 1}")}.html"),
                    page
                );

        string PathOf(string name) => Path.Combine(directory, $"{report.ProgramName}-{name}.html");

        void WriteRun(string name, Violation violation)
        {
            var trace = Traces.Read(new SourceText(PathOf(name), violation.Recorded));
            Write(session, renderer, PathOf(name), PageOf(session, trace, source));
        }
    }

    /// <summary>The page of a run. <paramref name="source"/> is its program, or null if that is not at hand.</summary>
    internal static string PageOf(Session session, TraceReport trace, SourceText? source) =>
        session.Compute(() => TracePage.Of(Traces.View(trace, source), source));

    /// <summary>Writes one file, and says so to people.</summary>
    internal static void Write(Session session, IRenderer renderer, string path, string text)
    {
        if (session.Files.Write(path, text))
            renderer.Line($"wrote {path}");
    }

    private static bool IsFile(string target) => target.EndsWith(".jsonl", StringComparison.Ordinal);

    private static IEnumerable<(string Name, Violation Run)> Passing(VerifyReport report) =>
        Witnesses(report).Concat(Kept(report));

    private static IEnumerable<(string Name, Violation Run)> Kept(VerifyReport report) =>
        from model in report.Models
        from kept in (model.Simulation?.Kept ?? []).Index()
        select ($"{model.Name}-walk-{kept.Index + 1}", kept.Item);

    private static IEnumerable<(string Name, Violation Run)> Witnesses(VerifyReport report) =>
        from model in report.Models
        from reached in model.Reachable
        let run = reached.Witness ?? reached.Prefix
        where run is not null
        select ($"{model.Name}-{(reached.IsScenario ? "scenario-" : "")}{reached.Name}", run);

    // Violations whose runs are known.
    private static List<(string Model, Violation Violation)> Violated(VerifyReport report) =>
        report.Models.Where(m => m.Violated is { Recorded.Length: > 0 }).Select(m => (m.Name, m.Violated!)).ToList();
}
