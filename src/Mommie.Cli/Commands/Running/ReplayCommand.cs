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
        file.Arity = ArgumentArity.ZeroOrMore;
        var parts = new Option<string[]>("--parts")
        {
            Description =
                "The parts of one rotated log, oldest first, if their names do not tell the order; repeatable",
            HelpName = "FILE,FILE",
        };
        var invariants = new Option<bool>("--invariants")
        {
            Description = "Evaluate the program's INVARIANTs (default: for real nodes' runs that record no violation)",
        };
        var noInvariants = new Option<bool>("--no-invariants")
        {
            Description = "Check only that the program allows each step",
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
        var model = new Option<string?>("--model")
        {
            Description = "The MODEL with the principals and constants of plain logs, which then need no header",
            HelpName = "NAME",
        };
        var map = new Option<string?>("--map")
        {
            Description = "Translate the application's own logs by the rules in this file, which may also state gaps",
            HelpName = "FILE",
        };
        var translated = new Option<bool>("--translated")
        {
            Description = "Print the plain log that --map makes, instead of validating it",
        };
        var allow = new AllowOption();
        var budgets = new BudgetOption(new ReplayOptions().Budgets);
        var command = new Command("replay", "Validate a trace or an implementation's logs against a program")
        {
            program,
            file,
            invariants,
            noInvariants,
            html,
            maxStates,
            budgets,
            model,
            map,
            allow,
            translated,
            parts,
        };
        command.Validators.Add(result =>
        {
            bool IsGiven(Option option) => result.GetResult(option) is { Implicit: false };
            if (result.GetResult(file) is not { Tokens.Count: > 0 } && !IsGiven(parts))
                result.AddError("FILE is missing");
            else if (IsGiven(translated) && !IsGiven(map))
                result.AddError("--translated needs --map");
            else if (IsGiven(translated) && (IsGiven(invariants) || IsGiven(html)))
                result.AddError("--translated validates nothing, so it takes neither --invariants nor --html");
            else if (IsGiven(invariants) && IsGiven(noInvariants))
                result.AddError("--invariants and --no-invariants exclude each other");
        });
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                var page = parse.GetValue(html);
                Files.ExpectWritable(page);
                var source = session.Files.ReadProgram(parse.GetRequiredValue(program));
                var mapText = parse.GetValue(map) is { } path ? session.Files.Read(path) : null;
                var (stated, rules) = UncheckedSection.Read(mapText);
                var paths = LogPaths
                    .Of(parse.GetValue(file) ?? [], rules is not null)
                    .WithParts(parse.GetValue(parts) ?? []);
                var options = new ReplayOptions
                {
                    Model = parse.GetValue(model),
                    IsMapped = rules is not null,
                    ChecksInvariants = !parse.GetValue(noInvariants),
                    ExemptsCounterexamples = !parse.GetValue(invariants),
                    StatedGaps = stated.Keys,
                    Allowed = allow.Read(parse, session, source),
                    MaxStates = parse.GetValue(maxStates),
                    Budgets = budgets.Read(parse),
                    StepsShown = page is null ? 0 : MostStepsDrawn,
                };
                var request = new Request(
                    source,
                    rules,
                    paths,
                    options,
                    stated,
                    [.. paths.Gaps([source.Path, mapText?.Path, page])]
                );
                return parse.GetValue(translated)
                    ? PrintTranslation(session, request)
                    : Validate(session, renderer, request, page);
            }));
        return command;
    }

    private static ExitCode PrintTranslation(Session session, Request request)
    {
        using var logs = new OpenLogs(session);
        IReadOnlyList<Diagnostic> warnings;
        using (var progress = new ReplayProgress(session.Terminal))
        {
            var (found, gaps) = Open(logs, request, progress);
            warnings = [.. found, .. gaps.Where(gap => !request.Stated.Has(gap)).Select(gap => gap.Warning)];
        }

        foreach (var line in logs.Events())
            session.Terminal.Output.WriteLine(line.Any(char.IsControl) ? Words.Printable(line) : line);
        if (warnings.Count > 0)
            Renderers
                .Of("text", session.Terminal.WithErrorsAsOutput(), session.Files)
                .Diagnostics(warnings, ExitCode.Ok);
        return ExitCode.Ok;
    }

    private static ExitCode Validate(Session session, IRenderer renderer, Request request, string? page)
    {
        ReplaySummary summary;
        var progress = new ReplayProgress(session.Terminal);
        try
        {
            using (progress)
                summary = Replay(session, request, progress);
        }
        catch (OperationCanceledException) when (session.Terminal.Interrupted.IsCancellationRequested)
        {
            summary = new(Traces.Interrupted, request.Paths.Logs, progress.Unit == "events")
            {
                Diagnostics = [progress.Interrupted],
            };
        }

        renderer.Replay(summary);
        if (page is not null && summary.Report.Run is { } run)
        {
            TraceOutput.Write(session, renderer, page, TraceOutput.PageOf(session, run, request.Program));
            if (summary.Report.StepsOmitted > 0)
                renderer.Line($"the page leaves out the first {Words.Count(summary.Report.StepsOmitted, "step")}");
        }

        return summary.Code;
    }

    /// <summary>Opens the files, and translates them if there is a map.</summary>
    private static (IReadOnlyList<Diagnostic> Warnings, IReadOnlyList<RunGap> Gaps) Open(
        OpenLogs logs,
        Request request,
        ReplayProgress progress
    )
    {
        request.Options.Progress = progress.Show;
        request.Options.OnValid = progress.OnValid;
        logs.Open(request.Paths);
        return request.Map is null ? ([], []) : logs.Translate(request.Program, request.Map, request.Options);
    }

    private static ReplaySummary Replay(Session session, Request request, ReplayProgress progress)
    {
        var (program, _, paths, options, stated, skipped) = request;
        using var files = new OpenLogs(session);
        var (warnings, missed) = Open(files, request, progress);
        var logs = files.Logs;
        var isPlain = options.IsMapped || options.Model is not null || session.Compute(() => logs.Any(Traces.IsPlain));
        if (options.Model is not null && logs.FirstOrDefault(Traces.IsTagged) is { } tagged)
            throw new InputException(
                "MOM4104",
                tagged.LogPath,
                "--model is for plain logs, but this is a trace, which names its own MODEL",
                "Leave the option out."
            );

        if (options.Allowed.Count > 0 && !isPlain)
            throw new InputException(
                "MOM4104",
                paths.Logs[0],
                "--allow is for plain logs, but this is a trace",
                "Leave the option out."
            );

        progress.Unit = isPlain ? "events" : "steps";
        var traces = isPlain ? [] : paths.Logs.Select(session.Files.ReadLog).ToList();
        var report = Work.Finishing(session.Terminal.Interrupted, () =>
            isPlain ? Traces.ReplayLogs(program, logs, options) : Traces.ReplayMerged(program, traces, options)
        );
        var isInterrupted = session.Terminal.Interrupted.IsCancellationRequested;
        var open = skipped.Concat(missed).Where(gap => !stated.Has(gap)).Select(gap => gap.Warning).ToList();
        RunGap[] gaps = [.. skipped, .. missed, .. isInterrupted ? [] : report.Gaps];
        return new(report, paths.Logs, isPlain)
        {
            Code =
                report.Verdict == Verdict.Ok && (open.Count > 0 || isInterrupted)
                    ? ExitCode.Undecided
                    : ExitCodes.Of(report.Verdict),
            AsksForInvariants = !options.ExemptsCounterexamples,
            Gaps = gaps,
            Stated = stated,
            Diagnostics =
            [
                .. warnings,
                .. open,
                .. report.Diagnostics,
                .. isInterrupted ? [Interruption.Warning()]
                : report.Accepted ? stated.Stale(gaps, IsForOthers)
                : [],
            ],
        };

        bool IsForOthers(string key) =>
            key.Split(' ')[0] switch
            {
                "message" => true,
                "claim" or "orders" => !options.ChecksInvariants,
                _ => false,
            };
    }

    private sealed record Request(
        SourceText Program,
        SourceText? Map,
        LogPaths Paths,
        ReplayOptions Options,
        UncheckedSection Stated,
        IReadOnlyList<RunGap> SkippedFiles
    );
}
