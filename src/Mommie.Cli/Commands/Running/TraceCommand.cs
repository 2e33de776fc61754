using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie trace FILE</c>: the run in a trace file, as text or as a page.</summary>
internal static class TraceCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var file = TraceFiles();
        var html = new Option<string?>("--html")
        {
            Description = "Write the trace to this file as an HTML page",
            HelpName = "OUT",
        };
        var command = new Command("trace", "Show a trace step by step") { file, html, session.Verbose };
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                Files.ExpectWritable(parse.GetValue(html));
                var paths = LogPaths.Of(parse.GetRequiredValue(file));
                var trace = Read(session, paths.Logs);
                var source = Source(session, trace);
                if (parse.GetValue(html) is { } page)
                    TraceOutput.Write(session, renderer, page, TraceOutput.PageOf(session, trace, source));
                else
                    renderer.Trace(session.Compute(() => Traces.Retell(trace, source)));
                foreach (var line in LeftOut.Lines(paths.LeftOut))
                    renderer.Line(Words.Printable(line));
                return ExitCode.Ok;
            }));
        return command;
    }

    /// <summary>The trace files to work on.</summary>
    internal static Argument<string[]> TraceFiles() =>
        Arguments.NoOption(
            new Argument<string[]>("FILE")
            {
                Description =
                    "The trace file; - reads standard input. Traces of several nodes, or a directory of them, are merged",
                HelpName = "FILE",
                Arity = ArgumentArity.OneOrMore,
            }
        );

    // What is wrong with the files ends the command.
    private static TraceReport Read(Session session, IEnumerable<string> paths)
    {
        var texts = paths.Select(session.Files.ReadLog).ToList();
        var trace = session.Compute(() => Traces.ReadMerged(texts));
        return trace.Diagnostics.Count > 0 ? throw new InputException(trace.Diagnostics) : trace;
    }

    // The program's text where it is still there and still the same: a page then shows its lines.
    private static SourceText? Source(Session session, TraceReport trace)
    {
        if (trace.ProgramFile.Length == 0 || trace.ProgramFile == "-")
            return null;
        try
        {
            var program = File.Exists(trace.ProgramFile) ? session.Files.ReadProgram(trace.ProgramFile) : null;
            return program is not null && Traces.IsOf(trace, program) ? program : null;
        }
        catch (InputException)
        {
            // The page does without.
            return null;
        }
    }
}
