using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Tooling.Input;

namespace Mommie.Cli;

/// <summary>
/// What every verb has in common: the terminal, the format of results, and what becomes of bad input and of failures.
/// </summary>
internal sealed class Session(Terminal terminal)
{
    // A check may have to finish a solver's query or plan a MODEL first, which takes many seconds on a busy machine.
    private static readonly TimeSpan ReportGrace = TimeSpan.FromMinutes(1);

    private IRenderer? current;

    /// <summary>The terminal that the command talks to.</summary>
    internal Terminal Terminal { get; } = terminal;

    /// <summary>Reads and writes files with diagnostics instead of exceptions that nobody understands.</summary>
    internal Files Files { get; } = new(terminal.Input);

    /// <summary><c>--format</c>, which every verb takes.</summary>
    internal Option<string> Format { get; } = FormatOption();

    /// <summary><c>--verbose</c>, for the verbs that print counterexamples.</summary>
    internal Option<bool> Verbose { get; } =
        new("--verbose")
        {
            Description =
                "Print counterexamples in full; verify also prints a section per MODEL and deployment, with every bound",
        };

    /// <summary><c>--list-imports</c>, for the verbs that a build runs.</summary>
    internal Option<string?> ImportList { get; } =
        new("--list-imports")
        {
            Description = "On success, write the SHA-256 and path of each imported file here, for incremental builds",
            HelpName = "FILE",
        };

    /// <summary>Runs the work of a verb.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="work">Computes, renders, and says how it ended.</param>
    /// <returns>The exit code of the process.</returns>
    internal int Run(ParseResult parse, Func<IRenderer, ExitCode> work)
    {
        var renderer = current = Renderers.Of(
            parse.GetValue(Format) ?? "text",
            Terminal,
            Files,
            parse.GetValue(Verbose)
        );
        // Machine-readable output must stay parseable under 2>&1.
        Terminal.LogsProgress &= renderer.ForPeople;
        var code = ExitCode.Internal;
        try
        {
            try
            {
                var list = parse.GetValue(ImportList);
                Files.ExpectWritable(list);
                code = work(renderer);
                if (list is not null && code == ExitCode.Ok)
                    Files.Write(list, Files.ImportList());
            }
            catch (InputException bad)
            {
                code = ExitCode.Input;
                // A trace that cannot be written after the report: two JSON objects would be none.
                var free = renderer.IsComplete ? Renderers.Of("text", Terminal.WithErrorsAsOutput(), Files) : renderer;
                free.Diagnostics(bad.Diagnostics, code);
            }
            catch (ShardException incomplete)
            {
                code = ExitCode.Input;
                renderer.Diagnostics(incomplete.Diagnostics, code);
            }
            catch (OperationCanceledException) when (Terminal.Interrupted.IsCancellationRequested)
            {
                code = ExitCode.Undecided;
                renderer.Diagnostics([Interruption.Warning()], code);
            }

            Terminal.Output.Flush();
        }
        catch (OutputException lost)
        {
            code = ExitCode.Input;
            ReportLostOutput(lost);
        }
        catch (Exception failure)
        {
            code = ExitCode.Internal;
            ReportFailure(failure);
        }

        return (int)code;
    }

    /// <summary>
    /// Computes something that does not ask by itself whether it is still wanted, and gives it up when the user does.
    /// </summary>
    /// <param name="work">Computes; it neither prints nor writes files, because it may go on after it was given up.</param>
    /// <exception cref="OperationCanceledException">The user wants no more of it.</exception>
    internal T Compute<T>(Func<T> work) => Work.Until(Terminal.Interrupted, work);

    /// <summary>The context in which a library runs or simulates a deployment for this session.</summary>
    internal RunContext RunContext(IProgressDisplay progress) =>
        new(Files, Terminal.Variable, progress, Terminal.Interrupted);

    /// <summary>Refuses work whose results could be printed nowhere, before it begins.</summary>
    internal void ExpectOutput()
    {
        if (!Terminal.HasOutput)
            throw new OutputException("it is closed");
    }

    /// <summary>
    /// <see cref="ExpectOutput"/> for a check, whose report is worth waiting for after a signal. If the check has to be abandoned
    /// all the same, a machine-readable format still gets its document.
    /// </summary>
    internal void ExpectReport()
    {
        ExpectOutput();
        Terminal.Watchdog.Grace = ReportGrace;
        Terminal.Watchdog.BeforeExit = () =>
        {
            if (current is { ForPeople: false, IsComplete: false } renderer)
                renderer.Diagnostics([Interruption.Warning()], ExitCode.Undecided);
            Terminal.Output.Flush();
        };
    }

    /// <summary>One line that says that output is lost.</summary>
    internal void ReportLostOutput(OutputException lost) =>
        Terminal.Error.WriteLine($"mommie: error MOM8004: standard output cannot be written: {lost.Message}");

    /// <summary>One line about a failure of the tool itself, and how to report it.</summary>
    internal void ReportFailure(Exception failure)
    {
        var message = failure.Message.ReplaceLineEndings(" ");
        Terminal.Error.WriteLine(
            $"mommie: error MOM9001: internal error: {failure.GetType().Name}: {message} "
                + "(please report this with the command and its input; MOMMIE_STACKTRACE=1 shows where it happened)"
        );
        if (!string.IsNullOrEmpty(Terminal.Variable("MOMMIE_STACKTRACE")))
            Terminal.Error.WriteLine(failure.ToString());
    }

    private static Option<string> FormatOption()
    {
        var option = new Option<string>("--format")
        {
            Description = "Output format",
            DefaultValueFactory = _ => "text",
            HelpName = "text|json|sarif|msbuild",
            Recursive = true,
        };
        option.AcceptOnlyFromAmong("text", "json", "sarif", "msbuild");
        return option;
    }
}
