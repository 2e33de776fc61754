using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Cli.Running;
using Mommie.Cli.Running.Loads;
using Mommie.Cli.Simulating;
using Mommie.Runtime.Hosting;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie simulate PROGRAM --deployment FILE</c>: the nodes of a deployment in one thread, as seeds decide.</summary>
internal static class SimulateCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var plan = new PlanArguments();
        var seed = new Option<long>("--seed")
        {
            Description = "The seed of the first run; each further run has the next one",
            HelpName = "N",
            DefaultValueFactory = _ => 1,
        };
        var steps = new Option<long>("--steps")
        {
            Description = "End after this many steps: turns of nodes, in all runs together",
            HelpName = "N",
            DefaultValueFactory = _ => 100_000,
        };
        steps.Validators.Add(result =>
        {
            if (result.Tokens.Count == 1 && long.TryParse(result.Tokens[0].Value, out var n) && n < 1)
                result.AddError($"--steps expects a number from 1 on, found {n}");
        });
        var calls = new Option<string?>("--calls")
        {
            Description = "Half of the runs make the calls in this file (default: PROGRAM.calls beside the program)",
            HelpName = "FILE",
        };
        var checks = new Option<string[]>("--check")
        {
            Description = "Look at this INVARIANT alone (repeatable; default: all)",
            HelpName = "NAME",
            DefaultValueFactory = _ => [],
        };
        var noInvariants = new Option<bool>("--no-invariants")
        {
            Description = "Look only at whether statements mean under the deployment what they mean in the program",
        };
        checks.Validators.Add(result =>
        {
            if (result.Tokens.Count > 0 && result.GetResult(noInvariants) is not null)
                result.AddError("--check and --no-invariants exclude each other");
        });
        var trace = new Option<string?>("--trace")
        {
            Description = "Write the run that goes wrong, made short, for trace and replay",
            HelpName = "FILE",
        };
        var logMode = new Option<LogMode?>("--log-mode")
        {
            Description =
                "group: nodes keep logs, fail and start again from them; none: they keep none (default: group in one run of four)",
            HelpName = "MODE",
        };
        var command = new Command(
            "simulate",
            "Run the nodes of a deployment in one thread, with time, faults and liars that a seed decides"
        )
        {
            program,
        };
        plan.AddTo(command, withAddresses: false);
        command.Add(seed);
        command.Add(steps);
        command.Add(calls);
        command.Add(checks);
        command.Add(noInvariants);
        command.Add(logMode);
        command.Add(trace);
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
                        new(
                            parse.GetValue(seed),
                            parse.GetValue(steps),
                            parse.GetValue(calls),
                            parse.GetValue(noInvariants) ? null : parse.GetRequiredValue(checks),
                            parse.GetValue(trace),
                            parse.GetValue(logMode)
                        )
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
        SimulationOptions options
    )
    {
        session.ExpectOutput();
        if (options.Trace is { } target)
            Input.Files.ExpectWritable(target);
        using var progress = new ProgressLine(session.Terminal);
        var calls = CallSheet.Find(session.Files, options.Calls, program);
        var simulating = new SimulationRunner(session, progress);
        var loaded = simulating.Load(program);
        preparation.Plan.Simulated = true;
        preparation.Plan.Members = SimulationRunner.Members(loaded, calls, preparation.Plan.Members);
        var prepared = Preparation.Prepare(program, deployment, preparation, progress, session.Terminal.Interrupted);
        if (prepared.Plan is not { } plan)
        {
            progress.Hide();
            renderer.Diagnostics(prepared.Diagnostics, prepared.Code);
            return prepared.Code;
        }

        var (report, trace) = simulating.Run(loaded, plan, calls, options, program);
        progress.Hide();
        renderer.Simulation(report with { Diagnostics = [.. prepared.Diagnostics, .. report.Diagnostics] });
        if (options.Trace is { } path && trace is not null)
            TraceOutput.Write(session, renderer, path, trace);
        return report.Code;
    }
}
