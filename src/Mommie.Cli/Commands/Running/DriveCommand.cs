using System.CommandLine;
using System.Text;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Cluster.Driving;
using Mommie.Deploying;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie drive PROGRAM -- COMMAND</c>: tests an implementation in any language, with one process for each principal.</summary>
internal sealed class DriveCommand
{
    /// <summary>The schedule's file, beside the log.</summary>
    internal const string ScheduleName = "run.schedule";

    private const string UsualDirectory = "mommie-drive";
    private const long UsualStepMilliseconds = 10_000;

    private readonly Session session;
    private readonly DriveArguments search = new();
    private readonly AllowOption allow = new();
    private readonly Argument<string> program = Arguments.Program();
    private readonly Argument<string[]> words = Arguments.NoOption(
        new Argument<string[]>("COMMAND")
        {
            Description = "After --, the program that runs one node, and its arguments",
            Arity = ArgumentArity.OneOrMore,
        }
    );
    private readonly Option<string?> model = new("--model")
    {
        Description = "The MODEL with the principals and constants (default: the program's only one)",
        HelpName = "NAME",
    };
    private readonly Option<string?> setting = new("--setting")
    {
        Description = "The whole text of such a MODEL, if the program lacks it",
        HelpName = "TEXT",
    };
    private readonly Option<string?> map = new("--map")
    {
        Description = "Translate the nodes' messages and state by this file, which may also state gaps",
        HelpName = "FILE",
    };
    private readonly Option<bool> fifo = new("--fifo")
    {
        Description =
            "Deliver each node's messages to another once and in order, as TCP does; only a restart loses any",
    };
    private readonly Option<long?> stepTimeout = Arguments.Duration(
        "--step-timeout",
        $"How long a node may take to start or to answer a move (default: {UsualStepMilliseconds / 1000}s)",
        "ms",
        mayBeZero: false
    );
    private readonly Option<int?> maxStates = DriveArguments.Number(
        "--max-states",
        $"The most states to try for one event, before a run is undecided (default: {new ReplayOptions().MaxStates})",
        least: 1
    );
    private readonly Option<string?> schedule = new("--schedule")
    {
        Description = "Repeat the moves in this file, instead of searching",
        HelpName = "FILE",
    };
    private readonly Option<string?> output = new("--output", "-o")
    {
        Description =
            $"Write the last run's log and schedule here (default: {UsualDirectory}, and only if a run fails or is undecided)",
        HelpName = "DIR",
    };
    private readonly Option<string?> html = new("--html")
    {
        Description = "Draw the failing run, or else the last one, as an HTML page",
        HelpName = "OUT",
    };

    private DriveCommand(Session session) => this.session = session;

    /// <summary>The command.</summary>
    internal static Command Build(Session session) => new DriveCommand(session).Build();

    private static InputException Misuse(string message, string fix) => new("MOM8001", "", message, fix);

    private Command Build()
    {
        var command = new Command("drive", "Test an implementation in any language, with random schedules and faults")
        {
            program,
            words,
        };
        foreach (
            var option in (Option[])
                [model, setting, map, allow, fifo, .. search.All, stepTimeout, maxStates, schedule, output, html]
        )
            command.Add(option);
        schedule.Validators.Add(result =>
        {
            foreach (var option in search.All.Where(option => result.GetResult(option) is { Implicit: false }))
                result.AddError($"--schedule and {option.Name} exclude each other");
        });
        command.SetAction(parse => session.Run(parse, renderer => Run(parse, renderer)));
        return command;
    }

    private ExitCode Run(ParseResult parse, IRenderer renderer)
    {
        if (OperatingSystem.IsWindows())
            throw Misuse("drive needs the process groups of Linux or macOS", "Run it under WSL.");
        session.ExpectOutput();
        var directory = parse.GetValue(output) ?? UsualDirectory;
        var page = parse.GetValue(html);
        Files.ExpectWritable(page);
        Files.ExpectWritableDirectory(directory);
        var source = session.Files.ReadProgram(parse.GetRequiredValue(program));
        var (stated, rules) = UncheckedSection.Read(parse.GetValue(map) is { } path ? session.Files.Read(path) : null);
        var subject = SubjectOf(parse, source, rules);
        var options = search.Read(parse) with
        {
            Schedule = parse.GetValue(schedule) is { } file
                ? Schedule.Read(session.Files.Read(file), subject.Model)
                : null,
            Stated = stated,
            Allowed = allow.Read(parse, session, source),
            LogPath = Path.Combine(directory, "run.ndjson"),
            MaxStates = parse.GetValue(maxStates) ?? new ReplayOptions().MaxStates,
            StepsShown = page is null ? 0 : ReplayCommand.MostStepsDrawn,
        };
        DriveReport report;
        using (var progress = new ProgressLine(session.Terminal))
            report = new Driver(source, subject, options, progress.Show, session.Terminal.Interrupted).Run();

        var summary = Save(parse, report, options.LogPath, Path.Combine(directory, ScheduleName));
        renderer.Drive(summary);
        if (summary.Log is { } log)
            renderer.Line($"wrote {log}");
        if (page is not null && report.Shown?.Replay?.Run is { } run)
            TraceOutput.Write(session, renderer, page, TraceOutput.PageOf(session, run, source));
        return report.Code;
    }

    private Subject SubjectOf(ParseResult parse, SourceText source, SourceText? rules)
    {
        var text = parse.GetValue(setting);
        var (driven, problems) = session.Compute(() => DrivenModel.Read(source, parse.GetValue(model), text));
        if (driven is null)
            throw new InputException(problems);
        if (driven.Nodes.Count == 0)
            throw Misuse($"no principal of MODEL {driven.Name} has a NODE", "Give a role with a NODE some members.");
        if (driven.Principals.Contains(Protocol.Driver))
            throw Misuse(
                $"the name {Protocol.Driver} stands for the driver itself",
                "Rename that principal in the MODEL."
            );
        var command = parse.GetRequiredValue(words);
        var timeout = TimeSpan.FromMilliseconds(
            Math.Min(parse.GetValue(stepTimeout) ?? UsualStepMilliseconds, int.MaxValue)
        );
        var isFifo = parse.GetValue(fifo);
        return new(
            driven,
            text,
            new(driven, rules is null ? null : MapOf(parse, source, driven, rules)),
            KeepsOrder: _ => isFifo,
            Start: () => new ProcessGroup(command, timeout, session.Terminal.Interrupted)
        );
    }

    private LogMap MapOf(ParseResult parse, SourceText source, DrivenModel driven, SourceText file)
    {
        var whole = parse.GetValue(setting) is { } text ? source.WithText($"{source.Text}\n{text}\n") : source;
        var read = session.Compute(() => LogMap.Read(whole, file, driven.Name));
        return read.Diagnostics.Count == 0 ? read : throw new InputException(read.Diagnostics);
    }

    /// <summary>Writes the log and the schedule of the run that is shown, if they are wanted.</summary>
    private DriveSummary Save(ParseResult parse, DriveReport report, string log, string moves)
    {
        if (report.Shown is not { Mishap: not { IsAtStart: true } } shown)
            return new(report, null, null, null);
        if (shown.Code == ExitCode.Ok && parse.GetValue(output) is null)
            return new(report, null, null, null);
        session.Files.Write(log, Encoding.UTF8.GetString(shown.Run.Log));
        // A schedule that is being repeated stays as it is, even if the run has stopped early.
        if (parse.GetValue(schedule) is { } repeated)
            return new(report, log, repeated, null);
        session.Files.Write(moves, shown.Run.Schedule.ToText());
        return new(report, log, moves, shown.Code == ExitCode.Ok ? null : RepeatCommand(parse, moves));
    }

    private string RepeatCommand(ParseResult parse, string moves)
    {
        var kept = new Option[] { model, setting, map, allow, fifo, stepTimeout, maxStates, output }.SelectMany(
            option =>
                parse.GetResult(option) is { Implicit: false } given
                    ? given.Tokens.Count == 0
                        ? [option.Name]
                        : given.Tokens.SelectMany(token => new[] { option.Name, token.Value })
                    : []
        );
        string[] command =
        [
            "mommie",
            "drive",
            parse.GetRequiredValue(program),
            .. kept,
            schedule.Name,
            moves,
            "--",
            .. parse.GetRequiredValue(words),
        ];
        return string.Join(' ', command.Select(Quoting.Shell));
    }
}
