using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Cluster.Loads;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie run PROGRAM --deployment FILE</c>: the nodes of a proved deployment as processes of this machine.</summary>
internal static class RunCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var plan = new PlanArguments();
        var run = new RunArguments();
        var command = new Command("run", "Prove a deployment and run it as a local cluster, with load and faults")
        {
            program,
        };
        plan.AddTo(command, withAddresses: false);
        run.AddTo(command);
        command.SetAction(parse =>
            session.Run(parse, renderer =>
                Run(
                    session,
                    renderer,
                    session.Files.ReadProgram(parse.GetRequiredValue(program)),
                    session.Files.Read(parse.GetRequiredValue(plan.Deployment)),
                    plan.Read(parse),
                    run.Read(parse)
                )
            )
        );
        return command;
    }

    private static ExitCode Run(
        Session session,
        IRenderer renderer,
        SourceText program,
        SourceText deployment,
        PreparationOptions preparation,
        RunOptions options
    )
    {
        session.ExpectOutput();
        Files.ExpectWritable(options.Html);
        Files.ExpectWritableDirectory(options.Traces);
        using var progress = new ProgressLine(session.Terminal);
        progress.Show("compiling the program");
        using var scratch = new ScratchDirectory("run");
        var terminal = session.Terminal;
        var runner = new Runner(
            session.RunContext(progress),
            options with
            {
                Mechanisms = preparation.Mechanisms,
            },
            new Dialogue(terminal.Input, terminal.ShowsProgress ? terminal.Error : TextWriter.Null, Say, Note),
            typeof(Program).Assembly.Location
        );
        var (prepared, report) = runner.Run(program, deployment, preparation, scratch.Path);
        progress.Hide();
        if (report is null)
        {
            renderer.Diagnostics(prepared.Diagnostics, prepared.Code);
            return prepared.Code;
        }

        renderer.Run(report);
        if (options.Html is { } page)
            TraceOutput.Write(session, renderer, page, RunPage.Of(report));
        if (options.Traces is { } traces)
            renderer.Line($"wrote the trace of each node into {traces}");
        return report.Code;

        void Note(string text)
        {
            progress.Hide();
            terminal.Error.WriteLine(text);
        }

        // Nodes speak at any time.
        void Say(string text)
        {
            lock (session)
            {
                progress.Hide();
                renderer.Line(text);
                session.Terminal.Output.Flush();
            }
        }
    }
}
