using System.CommandLine;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Cluster.Optimizing;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie optimize PROGRAM --deployment FILE -o FILE</c>: decides what a deployment leaves open.</summary>
internal static class OptimizeCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var (plan, run) = (new PlanArguments(), new RunArguments());
        var output = new Option<string>("--output", "-o")
        {
            Description = "The .deploy file to write; it may be the input",
            HelpName = "FILE",
            Required = true,
        };
        var objective = new Option<string>("--for")
        {
            Description = "What to minimise per request",
            HelpName = "cpu|bytes|latency",
            DefaultValueFactory = _ => "cpu",
        };
        objective.AcceptOnlyFromAmong("cpu", "bytes", "latency");
        var measure = new Option<bool>("--measure")
        {
            Description = "Run the best three candidates as local clusters and write the winner",
        };
        var command = new Command("optimize", "Choose the cheapest proved mechanisms, batching and routes for a load")
        {
            program,
            output,
            objective,
            measure,
        };
        plan.AddTo(command, withAddresses: false, withUnproved: false);
        run.AddWorkloadTo(command, measure);
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                var task = new OptimizationTask(
                    session.Files.ReadProgram(parse.GetRequiredValue(program)),
                    session.Files.Read(parse.GetRequiredValue(plan.Deployment)),
                    parse.GetRequiredValue(output),
                    Enum.Parse<Objective>(parse.GetRequiredValue(objective), ignoreCase: true),
                    plan.Read(parse),
                    run.ReadWorkload(parse)
                )
                {
                    NodeHost = parse.GetValue(measure) ? typeof(Program).Assembly.Location : null,
                };
                return Optimize(session, renderer, task);
            }));
        return command;
    }

    private static ExitCode Optimize(Session session, IRenderer renderer, OptimizationTask task)
    {
        var output = task.Output;
        // Other commands tell a deployment by its extension, and a slip must not overwrite the program.
        if (!output.EndsWith(".deploy", StringComparison.Ordinal))
            throw new InputException(
                "MOM8001",
                "",
                $"--output expects a .deploy file, found '{output}'",
                "Name one, such as -o fast.deploy."
            );
        session.ExpectReport();
        Files.ExpectWritable(output);
        using var progress = new ProgressLine(session.Terminal);
        using var scratch = new ScratchDirectory("optimize");
        var (report, diagnostics, code) = new Optimizer(session.RunContext(progress), task, scratch.Path).Run();
        progress.Hide();
        if (report is null)
        {
            renderer.Diagnostics(diagnostics, code);
            return code;
        }

        if (report.Text is { } text)
            session.Files.WriteLike(task.Deployment.Path, output, text);
        renderer.Optimization(report, output);
        return code;
    }
}
