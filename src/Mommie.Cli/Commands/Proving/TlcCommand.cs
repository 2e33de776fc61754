using System.CommandLine;
using System.CommandLine.Parsing;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie tlc PROGRAM</c>: TLC on the emitted TLA+, told in the program's terms.</summary>
internal static class TlcCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var extra = new Argument<string[]>("TLC")
        {
            Description = "Options passed through to TLC, after --",
            HelpName = "-- TLC OPTIONS",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var models = Arguments.Models("Check only this MODEL (repeatable)");
        var workers = new Option<long>("--workers")
        {
            Description = "Number of TLC worker threads (0: one per processor)",
            HelpName = "N",
        };
        Arguments.AtLeast(workers, 0);
        var goOn = new Option<bool>("--continue")
        {
            Description = "Continue after a MODEL's first violation and count all its states",
        };
        var jar = new Option<string?>("--tla2tools")
        {
            Description = "Path to tla2tools.jar (default: MOMMIE_TLA2TOOLS, then ~/.mommie/tla2tools.jar)",
            HelpName = "JAR",
        };
        var simulate = Number(
            "--simulate",
            "Take N random walks instead of searching exhaustively; can find violations but cannot rule them out",
            "N",
            1
        );
        var depth = Number("--depth", "With --simulate: maximum states per walk (default: 100)", "D", 1);
        var seed = new Option<long?>("--seed")
        {
            Description = "With --simulate: the random seed (default: chosen by TLC and shown in the report)",
            HelpName = "S",
        };
        var distributed = Number(
            "--distributed",
            "Run distributed TLC with a server and N local workers (0: remote workers only)",
            "N",
            0
        );
        var host = new Option<string?>("--host")
        {
            Description = "With --distributed: the server address that remote workers connect to",
            HelpName = "HOST",
        };
        var port = Number(
            "--port",
            "With --distributed: the server's port (default: 10997 with --host, otherwise a free one)",
            "PORT",
            1
        );
        var checkpoint = Arguments.Duration(
            "--checkpoint",
            "Write a checkpoint to the --states directory at this interval, in whole minutes",
            "min",
            mayBeZero: false
        );
        var states = new Option<string?>("--states") { Description = "Directory for checkpoints", HelpName = "DIR" };
        var recover = new Option<string?>("--recover")
        {
            Description = "Resume the search from the checkpoint in this directory",
            HelpName = "DIR",
        };
        var export = new Option<string?>("--export")
        {
            Description = "Instead of running TLC, export a standalone script that runs it and checks its results",
            HelpName = "DIR",
        };
        var traces = Arguments.TraceOutput();
        var command = new Command("tlc", "Model-check a program's generated TLA+ with TLC")
        {
            program,
            extra,
            models,
            workers,
            goOn,
            simulate,
            depth,
            seed,
            distributed,
            host,
            port,
            checkpoint,
            states,
            recover,
            export,
            traces,
            jar,
            session.Verbose,
        };
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                // A mistyped option must not reach TLC as a word of its own.
                var words = parse.GetValue(extra) ?? [];
                var separated = parse.Tokens.SkipWhile(t => t.Type != TokenType.DoubleDash).Skip(1).Count();
                if (words.Length > separated)
                    throw new InputException(
                        "MOM8001",
                        "",
                        $"Unrecognized command or argument '{words[0]}'",
                        "Put options for TLC itself after `--`."
                    );
                Agree(
                    parse,
                    new Options(
                        words,
                        models,
                        workers,
                        goOn,
                        simulate,
                        depth,
                        seed,
                        distributed,
                        host,
                        port,
                        checkpoint,
                        states,
                        recover,
                        export,
                        traces
                    )
                );
                var source = session.Files.ReadProgram(parse.GetRequiredValue(program));
                if (parse.GetValue(export) is { } target)
                    return Export(session, renderer, source, parse.GetRequiredValue(models), target);
                session.ExpectReport();
                TraceOutput.ExpectWritable(parse.GetValue(traces));
                Files.ExpectWritableDirectory(parse.GetValue(recover) ?? parse.GetValue(states));
                var options = new TlcOptions
                {
                    Models = parse.GetRequiredValue(models),
                    Workers = (int)Math.Min(parse.GetValue(workers), 1024),
                    ContinueAfterViolation = parse.GetValue(goOn),
                    Simulate = parse.GetValue(simulate) ?? 0,
                    Depth = parse.GetValue(depth) ?? 0,
                    Seed = parse.GetValue(seed),
                    Distributed = (int)Math.Min(parse.GetValue(distributed) ?? -1, 1024),
                    Host = parse.GetValue(host) ?? "",
                    Port = (int)Math.Min(parse.GetValue(port) ?? 0, 65535),
                    Checkpoint = (int)Math.Min(parse.GetValue(checkpoint) ?? 0, 10_000),
                    States = parse.GetValue(recover) ?? parse.GetValue(states) ?? "",
                    Recover = parse.GetValue(recover) is not null,
                    Jar = parse.GetValue(jar) ?? "",
                    Extra = words,
                };
                if (renderer.ForPeople)
                    Warn(session, options);
                VerifyReport report;
                using (var progress = new ProgressLine(session.Terminal))
                {
                    progress.Show("running TLC");
                    report = TlcRunner.Run(source, options, progress, session.Terminal.Interrupted);
                }

                renderer.Verification(report, verbose: true);
                if (parse.GetValue(traces) is { } runs)
                    TraceOutput.Write(session, renderer, report, runs);
                return ExitCodes.Of(report.Verdict);
            }));
        return command;
    }

    // The report comes too late for a warning about open ports.
    private static void Warn(Session session, TlcOptions options)
    {
        foreach (var warning in TlcRunner.Warnings(options))
            session.Terminal.Error.WriteLine($"mommie: warning {warning.Code}: {warning.Message}");
    }

    private static Option<long?> Number(string name, string description, string word, long least)
    {
        var option = new Option<long?>(name) { Description = description, HelpName = word };
        option.Validators.Add(result =>
        {
            if (result.Tokens.Count == 1 && long.TryParse(result.Tokens[0].Value, out var n) && n < least)
                result.AddError($"{name} expects a number of at least {least}, found {n}");
        });
        return option;
    }

    /// <summary>The options that can contradict one another.</summary>
    private sealed record Options(
        string[] Words,
        Option Models,
        Option Workers,
        Option GoOn,
        Option Simulate,
        Option Depth,
        Option Seed,
        Option Distributed,
        Option Host,
        Option Port,
        Option Checkpoint,
        Option States,
        Option Recover,
        Option Export,
        Option Traces
    );

    /// <summary>Refuses options that do not go together.</summary>
    private static void Agree(ParseResult parse, Options o)
    {
        bool Given(Option option) => parse.GetResult(option) is { Implicit: false };
        void Refuse(string message, string mend) => throw new InputException("MOM8001", "", message, mend);
        void Needs(Option option, params Option[] others)
        {
            if (Given(option) && !others.Any(Given))
                Refuse($"{option.Name} requires {string.Join(" or ", others.Select(x => x.Name))}", "Leave it out.");
        }
        void Alone(Option option, params Option[] others)
        {
            if (Given(option) && others.FirstOrDefault(Given) is { } other)
                Refuse($"{option.Name} cannot be combined with {other.Name}", "Leave out one of them.");
        }

        foreach (var refusal in TlcRunner.Refusals(o.Words))
            Refuse(refusal.Message, refusal.Mend ?? "");
        Needs(o.Depth, o.Simulate);
        Needs(o.Seed, o.Simulate);
        Needs(o.Host, o.Distributed);
        Needs(o.Port, o.Distributed);
        Needs(o.States, o.Checkpoint);
        Alone(o.Export, o.Workers, o.GoOn, o.Simulate, o.Distributed, o.Checkpoint, o.Recover, o.Traces);
        Alone(o.Simulate, o.GoOn, o.Distributed, o.Checkpoint, o.Recover);
        Alone(o.Distributed, o.Workers, o.GoOn, o.Checkpoint, o.Recover);
        Alone(o.States, o.Recover);
        if (Given(o.Checkpoint))
        {
            if (!Given(o.States) && !Given(o.Recover))
                Refuse("--checkpoint needs a directory", "Name one with --states.");
        }
        if ((Given(o.Checkpoint) || Given(o.Recover)) && parse.GetResult(o.Models) is not { Tokens.Count: 1 })
            Refuse(
                "a checkpoint saves the search of a single MODEL, so exactly one must be selected",
                "Name the MODEL with --model."
            );
    }

    private static ExitCode Export(
        Session session,
        IRenderer renderer,
        SourceText source,
        IReadOnlyList<string> models,
        string directory
    )
    {
        Files.ExpectWritableDirectory(directory);
        var exported = TlcRunner.Export(source, models, session.Terminal.Interrupted);
        session.Terminal.Interrupted.ThrowIfCancellationRequested();
        var code = Emission.Write(session, renderer, exported, directory);
        if (code == ExitCode.Ok)
            Files.MakeExecutable(Path.Combine(directory, "check.sh"));
        return code;
    }
}
