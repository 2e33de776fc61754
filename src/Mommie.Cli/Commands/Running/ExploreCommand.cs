using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Exploring;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie explore PROGRAM</c>: steps through a run, by commands from a terminal or a pipe, or in a browser.</summary>
internal static class ExploreCommand
{
    private static readonly string[] Help =
    [
        "list             list the enabled steps",
        "3, r1.Timeout    take a step, by its number or name",
        "why [STEP|NODE]  say why steps are disabled, for example why r1.Timeout",
        "undo [NUMBER]    undo the last step, or so many",
        "eval EXPRESSION  evaluate it, for example NODE.variable or the name of an invariant",
        "state [NODE]     show the variables, of all nodes or one",
        "run              show the run so far",
        "scenario [NAME]  print the run as a SCENARIO",
        "start [NUMBER]   list the initial states, or begin again at one",
        "history          list the commands so far; the arrow keys recall them",
        "quit             end the session",
    ];

    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var model = new Option<string>("--model")
        {
            Description = "The MODEL, if there are several",
            HelpName = "NAME",
        };
        var scenario = new Option<string>("--scenario")
        {
            Description = "Begin after this SCENARIO's longest match",
            HelpName = "NAME",
        };
        var trace = new Option<string>("--trace") { Description = "Begin at the end of this trace", HelpName = "FILE" };
        var serve = new Option<bool>("--serve")
        {
            Description = "Explore in a browser: print the address of a local page, and serve it until Ctrl-C",
        };
        var command = new Command("explore", "Step through a run of a MODEL")
        {
            program,
            model,
            scenario,
            trace,
            serve,
        };
        command.Validators.Add(parsed =>
        {
            if (parsed.GetResult(scenario) is not null && parsed.GetResult(trace) is not null)
                parsed.AddError("--scenario and --trace exclude each other.");
        });
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                var path = parse.GetRequiredValue(program);
                if (parse.GetValue(serve))
                    ExpectRereadable(path);
                var source = session.Files.ReadProgram(path);
                var run = parse.GetValue(trace) is { } file ? session.Files.Read(file) : null;
                var (exploration, problems) = session.Compute(() =>
                    Exploration.Open(
                        source,
                        parse.GetValue(model) ?? "",
                        parse.GetValue(scenario) ?? "",
                        run,
                        session.Terminal.Interrupted
                    )
                );
                if (exploration is not null && parse.GetValue(serve))
                    return new PageSession(session, new WatchedRun(source, exploration)).Serve(renderer);
                if (exploration is not null)
                    return Converse(session, renderer, exploration, source.Path);
                renderer.Diagnostics(problems, ExitCodes.Of(Verdict.Error));
                return ExitCodes.Of(Verdict.Error);
            }));
        return command;
    }

    private static void ExpectRereadable(string program)
    {
        if (program == "-" || WholeFile.IsStream(program))
            throw new InputException(
                "MOM8002",
                program,
                "--serve reloads the program, so it cannot read it from a pipe",
                "Save the program in a file, and name that."
            );
    }

    private static ExitCode Converse(Session session, IRenderer renderer, Exploration exploration, string program)
    {
        var terminal = session.Terminal;
        using var input = new StreamReader(terminal.Input, leaveOpen: true);
        var history = new List<string>();
        var editor = terminal.ReadKey is { } readKey ? new LineEditor(readKey, terminal.Output, history) : null;
        if (terminal.IsInteractive)
        {
            Show(renderer, program, exploration.Run());
            renderer.Line("Type `help` for the commands.");
            Show(renderer, program, session.Compute(exploration.List));
        }

        while (Ask() is { } line and not ("quit" or "exit"))
        {
            if (line.Length == 0 || line.StartsWith("//", StringComparison.Ordinal))
                continue;
            var reply =
                line == "history" ? new([.. history], [], []) : session.Compute(() => Execute(exploration, line));
            history.Add(line);
            Show(renderer, program, reply);
            if (reply.Diagnostics.Count > 0 && !terminal.IsInteractive)
                return ExitCodes.Of(Verdict.Error);
        }

        return ExitCodes.Of(Verdict.Ok);

        string? Ask()
        {
            if (terminal.IsInteractive)
                terminal.Output.Write("> ");
            terminal.Output.Flush();
            return session
                .Compute(() => new[] { editor is null ? input.ReadLine() : editor.Read() })[0]
                ?.Trim()
                .TrimEnd(';');
        }
    }

    private static ExplorationReply Execute(Exploration exploration, string line) =>
        line.Split(' ', 2, StringSplitOptions.TrimEntries) switch
        {
            ["help"] => new(Help, [], []),
            ["list"] => exploration.List(),
            ["undo"] => exploration.Undo("1"),
            ["undo", var count] => exploration.Undo(count),
            ["why"] => exploration.Why(""),
            ["why", var which] => exploration.Why(which),
            ["eval", var expression] => exploration.Evaluate(expression),
            ["state"] => exploration.State(""),
            ["state", var node] => exploration.State(node),
            ["run"] => exploration.Run(),
            ["scenario"] => exploration.Scenario("explored"),
            ["scenario", var name] => exploration.Scenario(name),
            ["start"] => exploration.Start(""),
            ["start", var number] => exploration.Start(number),
            _ => exploration.Take(line),
        };

    private static void Show(IRenderer renderer, string program, ExplorationReply reply)
    {
        if (reply.Steps.Count > 0)
        {
            foreach (var line in TraceText.Lines(reply.Steps, -1, program, new Style(false)))
                renderer.Line(line);
        }

        foreach (var line in reply.Lines)
            renderer.Line(line);
        if (reply.Diagnostics.Count > 0)
            renderer.Diagnostics(reply.Diagnostics, ExitCodes.Of(Verdict.Error));
    }
}
