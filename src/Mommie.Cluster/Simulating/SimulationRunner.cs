using Mommie.Api;
using Mommie.Cluster.Loads;
using Mommie.Cluster.Programs;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Simulation;
using Mommie.Tooling.Input;

namespace Mommie.Cluster.Simulating;

/// <summary>What <c>mommie simulate</c> is asked to do with a deployment.</summary>
/// <param name="Seed">The seed of the first run.</param>
/// <param name="Steps">How many steps all runs have together.</param>
/// <param name="Calls">The file of calls; null for the one beside the program, if there is one.</param>
/// <param name="Checks">The INVARIANTs to look at; none for all; null for none.</param>
/// <param name="Trace">Where the run that goes wrong is written; null where it is not.</param>
/// <param name="LogMode">Whether nodes keep logs and start again; null where the seed says.</param>
/// <param name="Runs">The most runs to make; null if only the steps limit them.</param>
/// <param name="IsFaultless">Whether runs have no faults, and last until their calls are answered.</param>
/// <param name="Budgets">The amount of each budget.</param>
internal sealed record SimulationOptions(
    long Seed,
    long Steps,
    string? Calls,
    IReadOnlyList<string>? Checks,
    string? Trace,
    LogMode? LogMode,
    long? Runs,
    bool IsFaultless,
    IReadOnlyDictionary<string, long> Budgets
)
{
    /// <summary>Whether the user has chosen the steps or the runs, and so accepts that they may be too few to include every kind of run.</summary>
    internal bool HasChosenLength { get; init; }
}

/// <summary>From a program and its plan to simulated runs and a report.</summary>
internal sealed class SimulationRunner(RunContext context)
{
    // The simulator runs on another thread, which is abandoned if a step outlasts an interrupt.
    private volatile SimulationResult reached = new();

    /// <summary>Compiles the program, proves the deployment and simulates it.</summary>
    /// <returns>The result of planning, a report if there was a plan, and the trace of the failing run if there was one.</returns>
    /// <exception cref="InputException">The input has errors.</exception>
    internal (Prepared Prepared, SimulationReport? Report, string? Trace) Run(
        SourceText program,
        SourceText deployment,
        PreparationOptions preparation,
        SimulationOptions options
    )
    {
        var calls = CallSheet.Find(context.Files, options.Calls, program);
        var loaded = Load(program);
        preparation.Plan.Simulated = true;
        preparation.Plan.EnlargesRoles = true;
        preparation.Plan.Members = Members(calls, preparation.Plan.Members);
        var prepared = Preparation.Prepare(program, deployment, preparation, context.Progress, context.Cancel);
        if (prepared.Plan is not { } plan)
            return (prepared, null, null);
        var (report, trace) = RunPlan(loaded, plan, calls, options, program);
        return (prepared, report with { Diagnostics = [.. prepared.Diagnostics, .. report.Diagnostics] }, trace);
    }

    /// <summary>Compiles the program with its INVARIANTs.</summary>
    /// <exception cref="InputException">The program has errors.</exception>
    private NodeProgram Load(SourceText source) => Work.Until(context.Cancel, () =>
        {
            var generated = NodeGenerator.GenerateSimulated(source);
            if (generated.Files.Count == 0)
                throw new InputException(generated.Diagnostics);
            var scratch = Directory.CreateTempSubdirectory("mommie-simulate-").FullName;
            try
            {
                var name = Verifier.ProgramName(source)!;
                var path = ProgramCompiler.Compile(
                    name,
                    generated.Files,
                    context.Variable,
                    scratch,
                    typeof(Judge).Assembly
                );
                return LoadedProgram.Load(path, false).Program;
            }
            finally
            {
                Directory.Delete(scratch, recursive: true);
            }
        });

    /// <summary>The sizes that the command line gives, or else the file of calls.</summary>
    private static Dictionary<string, int> Members(CallSheet? calls, IReadOnlyDictionary<string, int> asked)
    {
        var members = new Dictionary<string, int>(calls?.Members ?? new Dictionary<string, int>());
        foreach (var (set, count) in asked)
            members[set] = count;
        return members;
    }

    // Where others have to be called, too, nobody waits for an answer.
    private static NodeRole? Clients(NodeProgram program) =>
        program.Roles.Count(r => r.Inputs.Count > 0) == 1 ? Casting.ClientsOf(program) : null;

    /// <summary>Simulates runs until one goes wrong or there were enough steps.</summary>
    /// <returns>The report, and the trace of the run that went wrong.</returns>
    private (SimulationReport Report, string? Trace) RunPlan(
        NodeProgram program,
        Plan plan,
        CallSheet? calls,
        SimulationOptions options,
        SourceText source
    )
    {
        var callers = new Callers(
            calls is null ? Clients(program)?.Name : null,
            [
                .. (calls?.Steps ?? [])
                    .Where(s => s.Step.Verb == StepVerb.Call)
                    .Select(s => (s.Step.Principal, s.Step.Text)),
            ]
        )
        {
            Awaiting = Awaiting(program, calls),
        };
        var system = SystemOf(program, plan, callers, options);
        var (result, trace) = Simulate(system, options, source);
        var isInterrupted = context.Cancel.IsCancellationRequested;
        var report = new SimulationReport
        {
            Program = program.Name,
            Deployment = plan.Deployment,
            Proof = plan.Verdict,
            Seed = options.Seed,
            Result = result,
            Members = [.. plan.Roles.Select(role => (role.Set, role.Members.Count))],
            Checked = system.Checked,
            NotChecked = system.NotChecked,
            LeftOut = result.Failure is null ? [.. SimulationShortfalls.Of(system, result)] : [],
            Trace = trace is null
                ? null
                : Traces.Retell(Traces.Read(new SourceText(options.Trace ?? "", trace)), source),
            Diagnostics =
            [
                .. system.NotChecked.Select(name => NotChecked(source, name, system.HasGivenUp(name))),
                .. SimulationWarnings.Of(source, result),
                .. SimulationShortfalls.Warnings(source, system, result),
                .. result.Failure is { } failure ? [Found(source, failure)] : Array.Empty<Diagnostic>(),
                .. isInterrupted ? [Interruption.Warning()] : Array.Empty<Diagnostic>(),
            ],
            Doubt = isInterrupted ? "interrupted" : Doubt(system, result, options),
        };
        return (report, trace);
    }

    private static string? Doubt(SimulatedSystem system, SimulationResult result, SimulationOptions options) =>
        options.Checks is not null && system.Checked.Count == 0 ? "no INVARIANT was checked"
        : options.Checks is null && result.Attacked == 0 ? "no attack was attempted; increase --steps"
        : result.Cuts is [var cut, ..] ? $"a node gave up on {cut.Transition}"
        : result.FailedTriggers is [var failed, ..] ? $"the trigger of {failed.Error.Transition} was undefined"
        : result.Firings == 0 ? "no transition fired"
        : system.NotChecked is { Count: > 0 } skipped
            ? $"{Words.List(skipped)} went unchecked; to accept that, add {string.Join(' ', system.Checked.Select(name => $"--check {name}"))}"
        : SimulationShortfalls.IsUnjudged(system, result) && (result.Settling > 0 || !options.HasChosenLength)
            ? "no run was judged for delivery"
        : null;

    // The simulator stops between two steps and reports what it has. If a step does not end, the earlier runs are reported.
    private (SimulationResult Result, string? Trace) Simulate(
        SimulatedSystem system,
        SimulationOptions options,
        SourceText source
    )
    {
        try
        {
            return Work.Finishing(context.Cancel, () =>
            {
                var result = RunSeeds(system, options, source);
                return (result, result.Failure?.Trace(source.Path, source.WholeText));
            });
        }
        catch (OperationCanceledException) when (context.Cancel.IsCancellationRequested)
        {
            return (reached, null);
        }
    }

    private SimulationResult RunSeeds(SimulatedSystem system, SimulationOptions options, SourceText source)
    {
        try
        {
            return Simulator.Run(
                system,
                options.Seed,
                options.Steps,
                made => context.Progress.Show($"{Words.Number(made)} of {Words.Number(options.Steps)} steps"),
                context.Cancel
            );
        }
        catch (NodeStoppedException e)
        {
            throw new InputException(
                "MOM6006",
                source.Path,
                e.Message,
                "Change that initial value, or the deployment's constants."
            );
        }
    }

    // If several INPUTs are called at random, or a file scripts a one-shot protocol, a call without an OUTPUT is normal.
    private static List<string> Awaiting(NodeProgram program, CallSheet? calls) =>
        Clients(program) is { } clients && (calls is null || clients.Inputs.Count == 1) ? [clients.Name]
        : calls is null ? [.. program.Roles.Where(r => r.Inputs.Count == 1).Select(r => r.Name)]
        : [];

    private SimulatedSystem SystemOf(NodeProgram program, Plan plan, Callers callers, SimulationOptions options)
    {
        try
        {
            return new(program, plan, callers, options.Checks)
            {
                LogMode = options.LogMode,
                MostRuns = options.Runs ?? long.MaxValue,
                IsFaultless = options.IsFaultless,
                VariesSchedules = !options.IsFaultless,
                Amounts = options.Budgets,
                StopsAtErrors = true,
                Reached = result => reached = result,
            };
        }
        catch (SettingException e)
        {
            throw new InputException("MOM8001", "", e.Message, "--check takes the names of the program's INVARIANTs.");
        }
    }

    private static Diagnostic NotChecked(SourceText source, string name, bool hasGivenUp) =>
        Diagnostic.Create(
            "MOM6020",
            Severity.Warning,
            SourceSpan.WholeFile(source.Path),
            hasGivenUp
                ? $"INVARIANT {name} is not checked in every run: too many calls were open at once"
                : $"INVARIANT {name} is not checked: it cannot be compiled to C#, or is about steps and reads a DEADLINE",
            "Check it with `mommie verify`."
        );

    private static Diagnostic Found(SourceText source, FailingRun failure)
    {
        var line = failure.Violation.Line;
        var span =
            line == 0 ? SourceSpan.WholeFile(source.Path) : ProgramLines.SpanOf(source, failure.Violation.File, line);
        var where = $"step {failure.Step} of the run with seed {failure.Seed}";
        var (code, joint, mend) = failure.Violation.Kind switch
        {
            "deployment" => (
                "MOM6022",
                ":",
                ". `mommie verify` names the deployment's faulty line, and proposes a fix."
            ),
            "duty" => (
                "MOM6023",
                ":",
                ". This is a bug in MOMMIE's runtime: report it with the program, deployment and seed."
            ),
            _ => ("MOM6021", " in", "; --trace FILE writes a shortened trace."),
        };
        return Diagnostic.Create(
            code,
            Severity.Error,
            span,
            $"{failure.Violation.Message}{joint} {where}",
            $"--seed {failure.Seed} reproduces the run{mend}"
        );
    }
}
