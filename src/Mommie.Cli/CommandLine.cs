using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using Mommie.Api;
using Mommie.Cli.Commands;
using Mommie.Cli.Rendering;

namespace Mommie.Cli;

/// <summary>From the words of a command line to an exit code.</summary>
internal static class CommandLine
{
    private const string Summary = """
        MOMMIE model-checks distributed algorithms, proves their deployments and runs them.

        Exit codes: 0 proved or holds, 1 refuted, 2 invalid command line or input,
        3 undecided, 70 internal error.
        """;

    // In the order of the help text.
    private static readonly Verb[] Verbs =
    [
        new("Check", "verify", VerifyCommand.Build),
        new("Check", "prove", ProveCommand.Build),
        new("Check", "mutate", MutateCommand.Build),
        new("Check", "gate", GateCommand.Build),
        new("Check", "tlc", Jit.IsPresent ? TlcCommand.Build : LeftToJit),
        new("Check", "simulate", Jit.IsPresent ? SimulateCommand.Build : LeftToJit),
        new("Check", "explore", Jit.IsPresent ? ExploreCommand.Build : LeftToJit),
        new("Check", "trace", TraceCommand.Build),
        new("Check", "replay", ReplayCommand.Build),
        new("Check", "drive", Jit.IsPresent ? DriveCommand.Build : LeftToJit),
        new("Check", "mechanisms", Jit.IsPresent ? MechanismsCommand.Build : LeftToJit),
        new("Generate", "new", Jit.IsPresent ? NewCommand.Build : LeftToJit),
        new("Generate", "emit-tla", EmitTlaCommand.Build),
        new("Generate", "emit-asserts", EmitAssertsCommand.Build),
        new("Generate", "generate", GenerateCommand.Build),
        new("Generate", "keys", Jit.IsPresent ? KeysCommand.Build : LeftToJit),
        new("Generate", "emit-deploy", Jit.IsPresent ? EmitDeployCommand.Build : LeftToJit),
        new("Run", "optimize", Jit.IsPresent ? OptimizeCommand.Build : LeftToJit),
        new("Run", "run", Jit.IsPresent ? RunCommand.Build : LeftToJit),
        new("Run", "node", Jit.IsPresent ? NodeCommand.Build : LeftToJit),
        new("Run", "status", Jit.IsPresent ? StatusCommand.Build : LeftToJit),
        new("Run", "backup", Jit.IsPresent ? BackupCommand.Build : LeftToJit),
        new("Run", "upgrade", Jit.IsPresent ? UpgradeCommand.Build : LeftToJit),
        new("Run", "migrate", Jit.IsPresent ? MigrateCommand.Build : LeftToJit),
        new("Run", "reconfigure", Jit.IsPresent ? ReconfigureCommand.Build : LeftToJit),
        new("Run", "transfer", Jit.IsPresent ? TransferCommand.Build : LeftToJit),
        new("Run", "card", Jit.IsPresent ? CardCommand.Build : LeftToJit),
        new("Run", "skip", Jit.IsPresent ? SkipCommand.Build : LeftToJit),
        new("Tools", "fmt", FmtCommand.Build),
        new("Tools", "imports", ImportsCommand.Build),
        new("Tools", "explain", ExplainCommand.Build),
        new("Tools", "help", Jit.IsPresent ? HelpCommand.Build : LeftToJit),
        new("Tools", "doctor", Jit.IsPresent ? DoctorCommand.Build : LeftToJit),
        new("Tools", "bench", Jit.IsPresent ? BenchCommand.Build : LeftToJit),
        new("Tools", "lsp", Jit.IsPresent ? LspCommand.Build : LeftToJit),
    ];

    /// <summary>The root command.</summary>
    /// <param name="session">What the verbs have in common.</param>
    /// <param name="first">The first word of the command line: where it is a verb, the others are not built.</param>
    internal static RootCommand Root(Session session, string? first = null)
    {
        var root = new RootCommand(Summary) { session.Format };
        root.HelpName = "mommie";
        var asked = Verbs.Where(verb => verb.Name == first).ToList();
        foreach (var (_, _, build) in asked.Count > 0 ? asked : [.. Verbs])
            root.Add(build(session));
        var help = new GroupedHelp(name => Array.Find(Verbs, verb => verb.Name == name)!.Group);
        root.Options.OfType<HelpOption>().Single().Action = help;
        root.SetAction(parse =>
        {
            // No verb: help, but not success, or a script that lost its arguments would go on.
            help.Invoke(parse);
            return (int)ExitCode.Input;
        });
        return root;
    }

    /// <summary>Whether the word is the name of a command.</summary>
    internal static bool IsVerb(string word) => Array.Exists(Verbs, verb => verb.Name == word);

    private static Command LeftToJit(Session session) => throw Jit.TakeOver();

    // `@file` stands for the words in the file, unless a file has that name with its `@`, or none without it.
    private static bool Words(string file, out IReadOnlyList<string>? words, out string? error)
    {
        (words, error) = (null, null);
        return File.Exists(file)
            && !File.Exists("@" + file)
            && new ParserConfiguration().ResponseFileTokenReplacer is { } read
            && read(file, out words, out error);
    }

    /// <summary>Runs one command line; never throws.</summary>
    /// <param name="args">The words after the program's name.</param>
    /// <param name="terminal">The world outside.</param>
    internal static ExitCode Run(string[] args, Terminal terminal)
    {
        var session = new Session(terminal);
        try
        {
            var parse = Root(session, args.FirstOrDefault())
                .Parse(args, new ParserConfiguration { ResponseFileTokenReplacer = Words });
            var own = parse.Action == parse.CommandResult.Command.Action;
            var mistyped = own || parse.Action is ParseErrorAction ? Arguments.Mistyped(parse).ToList() : [];
            if (parse.Action is ParseErrorAction || mistyped.Count > 0)
                return Misunderstood(session, parse, mistyped);

            var code = parse.Invoke(
                new InvocationConfiguration
                {
                    Output = terminal.Output,
                    Error = terminal.Error,
                    EnableDefaultExceptionHandler = false,
                    ProcessTerminationTimeout = null,
                }
            );
            terminal.Output.Flush();
            return (ExitCode)code;
        }
        catch (OutputException lost)
        {
            session.ReportLostOutput(lost);
            return ExitCode.Input;
        }
        catch (Exception failure)
        {
            session.ReportFailure(failure);
            return ExitCode.Internal;
        }
    }

    private static ExitCode Misunderstood(Session session, ParseResult parse, IEnumerable<string> mistyped)
    {
        var path = string.Join(' ', PathOf(parse.CommandResult));
        var diagnostics = parse
            .Errors.Select(Complaints.Of)
            .Concat(mistyped)
            .Distinct()
            .Select(message =>
                Diagnostic.Create(
                    "MOM8001",
                    Severity.Error,
                    SourceSpan.WholeFile(""),
                    message,
                    $"Run `{path} --help` for usage."
                )
            )
            .ToList();

        // A format that was asked for and understood is honoured, so that a build does not choke on its own mistake.
        var format =
            parse.GetResult(session.Format) is { Errors: var errors } && !errors.Any()
                ? parse.GetValue(session.Format) ?? "text"
                : "text";
        var world = format == "text" ? session.Terminal.WithErrorsAsOutput() : session.Terminal;
        Renderers.Of(format, world, session.Files).Diagnostics(diagnostics, ExitCode.Input);
        world.Output.Flush();
        return ExitCode.Input;
    }

    private static IEnumerable<string> PathOf(System.CommandLine.Parsing.CommandResult result)
    {
        var names = new Stack<string>();
        for (var at = result; at is not null; at = at.Parent as System.CommandLine.Parsing.CommandResult)
            names.Push(at.Parent is null ? "mommie" : at.Command.Name);
        return names;
    }

    // A class, because generic code over a tuple is not precompiled and would delay every start.
    private sealed record Verb(string Group, string Name, Func<Session, Command> Build);
}
