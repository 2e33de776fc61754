using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie replay PROGRAM FILE...</c>: validates a trace, or the logs of several nodes, against the program.</summary>
internal static class ReplayCommand
{
    /// <summary>The most steps on a page, which shows the state after each.</summary>
    internal const int MostStepsDrawn = 500;

    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var file = TraceCommand.TraceFiles();
        var invariants = new Option<bool>("--invariants")
        {
            Description = "Also evaluate the program's INVARIANTs along a run of real nodes",
        };
        var html = new Option<string?>("--html")
        {
            Description = "Draw the run as an HTML page, up to the first invalid step or violation",
            HelpName = "OUT",
        };
        var maxStates = new Option<int>("--max-states")
        {
            Description = "The most states to try for one event of a plain log, before the result is undecided",
            HelpName = "N",
            DefaultValueFactory = _ => new ReplayOptions().MaxStates,
        };
        maxStates.Validators.Add(result =>
        {
            if (result.Tokens is [var given] && !(int.TryParse(given.Value, out var most) && most > 0))
                result.AddError($"--max-states takes a positive whole number, not '{given.Value}'");
        });
        var budgets = new BudgetOption(new ReplayOptions().Budgets);
        var command = new Command("replay", "Validate a trace or an implementation's logs against a program")
        {
            program,
            file,
            invariants,
            html,
            maxStates,
            budgets,
        };
        command.SetAction(parse =>
            session.Run(
                parse,
                renderer =>
                {
                    var page = parse.GetValue(html);
                    Files.ExpectWritable(page);
                    var source = session.Files.ReadProgram(parse.GetRequiredValue(program));
                    var paths = LogPaths.Of(parse.GetRequiredValue(file));
                    var options = new ReplayOptions
                    {
                        ChecksInvariants = parse.GetValue(invariants),
                        MaxStates = parse.GetValue(maxStates),
                        Budgets = budgets.Read(parse),
                        StepsShown = page is null ? 0 : MostStepsDrawn,
                    };
                    var (report, isPlain) = Replay(session, source, paths.Logs, options);
                    var summary = new ReplaySummary(
                        report,
                        paths.Logs,
                        isPlain,
                        options.ChecksInvariants,
                        [.. paths.LeftOut, .. report.LeftOut]
                    );
                    renderer.Replay(summary);
                    if (page is not null && report.Run is { } run)
                    {
                        TraceOutput.Write(session, renderer, page, TraceOutput.PageOf(session, run, source));
                        if (report.StepsOmitted > 0)
                            renderer.Line($"the page leaves out the first {Words.Count(report.StepsOmitted, "step")}");
                    }

                    return summary.Code;
                }
            )
        );
        return command;
    }

    private static (ReplayReport Report, bool IsPlain) Replay(
        Session session,
        SourceText program,
        IReadOnlyList<string> paths,
        ReplayOptions options
    )
    {
        using var progress = new ProgressLine(session.Terminal);
        var logs = new List<LogStream>();
        try
        {
            foreach (var path in paths)
                logs.Add(new(path, session.Files.OpenUtf8(path, session.Terminal.Interrupted)));
            var isPlain = logs.Exists(Traces.IsPlain);
            var traces = isPlain ? [] : paths.Select(session.Files.ReadLog).ToList();
            options.Progress = (doing, count, total) =>
            {
                session.Terminal.Interrupted.ThrowIfCancellationRequested();
                progress.Show(Status(doing, count, total, isPlain ? "events" : "steps"));
            };
            var report = session.Compute(() =>
                isPlain ? Traces.ReplayLogs(program, logs, options) : Traces.ReplayMerged(program, traces, options)
            );
            return (report, isPlain);
        }
        finally
        {
            logs.ForEach(log => log.Content.Dispose());
        }
    }

    private static string Status(string doing, int count, int total, string unit) =>
        total == 0
            ? $"{doing}, line {Words.Number(count)}"
            : $"{Words.Number(count)} of {Words.Number(total)} {unit}{(doing.Length == 0 ? "" : $": {doing}")}";
}
