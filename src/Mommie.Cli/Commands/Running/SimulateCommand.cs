using System.CommandLine;
using System.CommandLine.Parsing;
using Mommie.Api;
using Mommie.Cli.Options;
using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Cluster.Simulating;
using Mommie.Runtime.Hosting;
using Mommie.Simulation;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie simulate PROGRAM --deployment FILE</c>: the nodes of a deployment in one thread, as seeds decide.</summary>
internal static class SimulateCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var plan = new PlanArguments();
        plan.Members.Description =
            "Role sizes (default: the largest of any MODEL, and at least two if every ASSUME allows)";
        var seed = new Option<long>("--seed")
        {
            Description = "Seed of the first run; later runs use consecutive seeds",
            HelpName = "N",
            DefaultValueFactory = _ => 1,
        };
        var steps = new Option<long>("--steps")
        {
            Description = "Stop after this many node steps, summed over all runs; runs get as many more to settle",
            HelpName = "N",
            DefaultValueFactory = _ => 100_000,
        };
        steps.Validators.Add(ExpectPositive);
        var runs = new Option<long?>("--runs")
        {
            Description = "Stop after this many runs, if --steps are not used up first",
            HelpName = "N",
        };
        runs.Validators.Add(ExpectPositive);
        var calls = new Option<string?>("--calls")
        {
            Description = "Use the calls in this file in half of the runs (default: PROGRAM.calls next to the program)",
            HelpName = "FILE",
        };
        var checks = new Option<string[]>("--check")
        {
            Description = "Check only this INVARIANT (repeatable; default: all)",
            HelpName = "NAME",
            DefaultValueFactory = _ => [],
        };
        var noInvariants = new Option<bool>("--no-invariants")
        {
            Description = "Skip INVARIANTs; check only that the deployment preserves the meaning of statements",
        };
        checks.Validators.Add(result =>
        {
            if (result.Tokens.Count > 0 && result.GetResult(noInvariants) is not null)
                result.AddError("--check and --no-invariants exclude each other");
        });
        var trace = new Option<string?>("--trace")
        {
            Description = "Write the shrunk failing run to this file, for `trace` and `replay`",
            HelpName = "FILE",
        };
        var logMode = new Option<LogMode?>("--log-mode")
        {
            Description =
                "group: nodes crash and recover from a write-ahead log; none: no log (default: group in one run out of four)",
            HelpName = "MODE",
        };
        var noFaults = new Option<bool>("--no-faults")
        {
            Description = "Inject no faults, and let each run last until its calls are answered",
        };
        logMode.Validators.Add(result =>
        {
            if (result.GetResult(noFaults) is { Implicit: false })
                result.AddError("--log-mode and --no-faults exclude each other");
        });
        noInvariants.Validators.Add(result =>
        {
            if (!result.Implicit && result.GetResult(noFaults) is { Implicit: false })
                result.AddError(
                    "--no-invariants cannot be combined with --no-faults: the first checks only for attacks, and the second disables attacks"
                );
        });
        var budgets = new BudgetOption(Budgets.Usual);
        var command = new Command(
            "simulate",
            "Simulate a deployment deterministically, with faults and Byzantine nodes"
        )
        {
            program,
            session.Verbose,
        };
        plan.AddTo(command, withAddresses: false);
        command.Add(seed);
        command.Add(steps);
        command.Add(runs);
        command.Add(calls);
        command.Add(checks);
        command.Add(noInvariants);
        command.Add(noFaults);
        command.Add(logMode);
        command.Add(budgets);
        command.Add(trace);
        command.SetAction(parse =>
            session.Run(parse, renderer =>
                Run(
                    session,
                    renderer,
                    session.Files.ReadProgram(parse.GetRequiredValue(program)),
                    session.Files.Read(parse.GetRequiredValue(plan.Deployment)),
                    plan.Read(parse),
                    new(
                        parse.GetValue(seed),
                        parse.GetValue(steps),
                        parse.GetValue(calls),
                        parse.GetValue(noInvariants) ? null : parse.GetRequiredValue(checks),
                        parse.GetValue(trace),
                        parse.GetValue(logMode),
                        parse.GetValue(runs),
                        parse.GetValue(noFaults),
                        budgets.Read(parse)
                    )
                    {
                        HasChosenLength =
                            parse.GetResult(steps) is { Implicit: false } || parse.GetValue(runs) is not null,
                    }
                )
            )
        );
        return command;
    }

    private static void ExpectPositive(OptionResult result)
    {
        if (result.Tokens.Count == 1 && long.TryParse(result.Tokens[0].Value, out var n) && n < 1)
            result.AddError($"{result.Option.Name} expects a number of at least 1, found {n}");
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
            Files.ExpectWritable(target);
        using var progress = new ProgressLine(session.Terminal);
        progress.Show("compiling the program");
        var runner = new SimulationRunner(session.RunContext(progress));
        var (prepared, report, trace) = runner.Run(program, deployment, preparation, options);
        progress.Hide();
        if (report is null)
        {
            renderer.Diagnostics(prepared.Diagnostics, prepared.Code);
            return prepared.Code;
        }

        renderer.Simulation(report);
        if (options.Trace is { } path && trace is not null)
            TraceOutput.Write(session, renderer, path, trace);
        return report.Code;
    }
}
