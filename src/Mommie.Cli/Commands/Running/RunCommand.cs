using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Input;
using Mommie.Cli.Rendering;
using Mommie.Cli.Running;
using Mommie.Cli.Running.Loads;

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
        var command = new Command("run", "Prove a deployment, run its nodes on this machine, and call them")
        {
            program,
        };
        plan.AddTo(command, withAddresses: false);
        run.AddTo(command);
        command.SetAction(parse =>
            session.Run(
                parse,
                renderer =>
                    Run(
                        session,
                        renderer,
                        session.Files.Read(parse.GetRequiredValue(program)),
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
        var scratch = Directory.CreateTempSubdirectory("mommie-run-").FullName;
        try
        {
            var own = options with { Mechanisms = preparation.Mechanisms };
            var runner = new Runner(session, own, progress, Say);
            var (assembly, loaded) = session.Compute(() => runner.Load(program, scratch));
            var casting = Casting.Of(loaded, options, CallSheet.Find(session.Files, options.Calls, program));
            preparation.Plan.Members = casting.Members(preparation.Plan.Members, options.Clients);
            var prepared = Preparation.Prepare(
                program,
                deployment,
                preparation,
                progress,
                session.Terminal.Interrupted
            );
            progress.Hide();
            if (prepared.Plan is not { } plan)
            {
                renderer.Diagnostics(prepared.Diagnostics, prepared.Code);
                return prepared.Code;
            }

            var report = runner.RunAsync(plan, casting, assembly, scratch).GetAwaiter().GetResult();
            progress.Hide();
            report = report with { Diagnostics = [.. prepared.Diagnostics, .. report.Diagnostics] };
            renderer.Run(report);
            if (options.Html is { } page)
                TraceOutput.Write(session, renderer, page, RunPage.Of(report));
            if (options.Traces is { } traces)
                renderer.Line($"wrote the trace of each node into {traces}");
            return report.Code;
        }
        finally
        {
            Remove(scratch);
        }

        // A compiler that was given up may still write there.
        static void Remove(string scratch)
        {
            try
            {
                Directory.Delete(scratch, recursive: true);
            }
            catch (IOException)
            {
                Thread.Sleep(200);
                Directory.Delete(scratch, recursive: true);
            }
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
