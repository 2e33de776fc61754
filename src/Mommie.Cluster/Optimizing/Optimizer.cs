using System.Net.Sockets;
using Mommie.Api;
using Mommie.Cluster.Loads;
using Mommie.Cluster.Programs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Simulation.Costing;
using Mommie.Tooling.Input;

namespace Mommie.Cluster.Optimizing;

/// <summary>What <c>mommie optimize</c> is asked to do.</summary>
/// <param name="Program">The program.</param>
/// <param name="Deployment">The deployment, which may contain <c>?</c>.</param>
/// <param name="Output">The file that the result is for.</param>
/// <param name="Objective">What is minimised.</param>
/// <param name="Preparation">Members, timeouts, solver and custom mechanisms.</param>
/// <param name="Workload">The calls, as for <c>run</c>.</param>
internal sealed record OptimizationTask(
    SourceText Program,
    SourceText Deployment,
    string Output,
    Objective Objective,
    PreparationOptions Preparation,
    RunOptions Workload
)
{
    /// <summary>The executable that node processes run; null unless the best candidates are to be measured.</summary>
    internal string? NodeHost { get; init; }

    /// <summary>Prices to use instead of measured ones, which makes the result reproducible.</summary>
    internal Prices? Prices { get; init; }
}

/// <summary>Decides what a deployment leaves open, by proving and simulating candidates.</summary>
/// <param name="context">Files, environment, progress and cancellation.</param>
/// <param name="task">What to optimize.</param>
/// <param name="scratch">A directory that the caller removes afterwards.</param>
internal sealed class Optimizer(RunContext context, OptimizationTask task, string scratch)
{
    private const double CalibrationMicroseconds = 2e6;

    /// <summary>Searches, and proves the result as <c>run</c> would.</summary>
    /// <returns>A report, or else why there is no deployment.</returns>
    /// <exception cref="InputException">The input has errors.</exception>
    internal (OptimizationReport? Report, IReadOnlyList<Diagnostic> Diagnostics, ExitCode Code) Run()
    {
        context.Progress.Show("compiling the program");
        var (_, loaded) = Work.Until(context.Cancel, () =>
            ProgramLoader.Load(task.Program, task.Workload.Application, context.Variable, scratch)
        );
        AssemblyContext.LoadMechanisms(task.Preparation.Mechanisms);
        var casting = Cast(loaded);
        var options = task.Preparation.Plan;
        options.Members = casting.Members(options.Members, task.Workload.Clients);
        int? clients = casting.HasLoad ? options.Members[casting.Clients!.Set] : null;
        context.Progress.Show("proving a first deployment");
        var found = DeploymentSpaces.Open(task.Program, task.Deployment, options, clients ?? 1, context.Cancel);
        using var space = found.Space;
        if (space is null)
            return (null, found.Diagnostics, CodeOf(found));
        try
        {
            var report = Optimize(
                space,
                new Simulations(loaded, WorkloadOf(casting, clients), context.Cancel),
                clients
            );
            return (report with { Diagnostics = [.. found.Diagnostics, .. report.Diagnostics] }, [], report.Code);
        }
        catch (WorkloadException e)
        {
            var (code, exit) = e.IsBadCall ? ("MOM6009", ExitCode.Input) : ("MOM6008", ExitCode.Refuted);
            var mend =
                "`mommie run` with the same options shows what the nodes do; --call and --calls set the workload.";
            var message = $"cannot estimate the cost of the workload: {e.Message}";
            return (null, [Diagnostic.Create(code, Severity.Error, SourceSpan.WholeFile(""), message, mend)], exit);
        }
    }

    private static ExitCode CodeOf(SpaceReport found) =>
        found.Diagnostics.Any(d => d.Severity == Severity.Error && d.Code != "MOM3140") ? ExitCode.Input
        : found.IsRefuted ? ExitCode.Refuted
        : ExitCode.Undecided;

    private Casting Cast(LoadedProgram loaded)
    {
        var calls = CallSheet.Find(context.Files, task.Workload.Calls, task.Program);
        if (calls is null && Casting.ClientsOf(loaded.Program) is null)
            throw new InputException(
                "MOM6009",
                "",
                $"{loaded.Program.Name} has no workload to optimize for: it needs exactly one client role, with an INPUT and an OUTPUT",
                "Write a calls file and pass it with --calls."
            );
        var casting = Casting.Of(loaded, task.Workload, calls);
        if (task.NodeHost is not null && !casting.HasLoad)
            throw new InputException(
                "MOM6009",
                "",
                $"--measure needs a generated load, but the workload is the calls file {calls!.File}",
                "Add --clients if the program has a client role, or leave out --measure."
            );
        return casting;
    }

    private Workload WorkloadOf(Casting casting, int? clients)
    {
        // Enough rounds that the first and the last, whose batches are atypical, matter little.
        var requests = clients is { } count ? Math.Max(Math.Clamp(12 * count, 256, 2048), 3 * count) : 0;
        var load = casting.Clients is { } role
            ? new ClientLoad(role.Name, role.Inputs[0].Name, task.Workload.Call, requests)
            : null;
        return new([.. (casting.Calls?.Steps ?? []).Select(line => ScriptStepOf(line.Step))], load);
    }

    private static ScriptStep ScriptStepOf(Step step) =>
        new(
            step.Verb switch
            {
                StepVerb.Call => ScriptAction.Call,
                StepVerb.Drop => ScriptAction.Drop,
                _ => ScriptAction.Await,
            },
            step.Principal,
            step.Text
        );

    private OptimizationReport Optimize(DeploymentSpace space, Simulations simulations, int? clients)
    {
        var first = space.Try(space.Start).Plan!;
        var prices = task.Prices ?? Price(first, simulations);
        var tried = 0;
        var search = new Search(space.Choices, prices, task.Objective, Evaluate);
        var start = new Trial(space.Start, simulations.Run(first, prices), null);
        var reasons = new Reasons(space.Choices, search, task.Objective);
        var measured = new Dictionary<Trial, Figures>();
        Trial chosen;
        string? text;
        List<Diagnostic> diagnostics;
        try
        {
            chosen = search.From(start);
            if (task.NodeHost is not null)
            {
                var contest = new Contest(context, task, scratch);
                measured = contest.Run(Contest.Finalists(chosen, search, task.Objective), TextOf);
                chosen = contest.Winner(measured, chosen);
            }

            text = TextOf(chosen);
            diagnostics = Prove(text);
        }
        catch (OperationCanceledException) when (context.Cancel.IsCancellationRequested)
        {
            chosen = search.Trials.Where(search.IsEligible).MinBy(t => t.Figures!.For(task.Objective)) ?? start;
            (text, diagnostics) = (null, [Interruption.Warning()]);
        }

        var why = reasons.For(chosen);
        return new()
        {
            Program = first.Program,
            Objective = task.Objective,
            Clients = clients,
            Text = text,
            Decisions =
            [
                .. space
                    .Choices.Select(
                        (c, i) => (Line: new Change(c.Section, c.Subject, c.Candidates[chosen.Picks[i]].Value), why[i])
                    )
                    .Where(decision => text is not null && decision.Line.Value is not null),
            ],
            Alternatives =
            [
                .. search
                    .Trials.OrderBy(t => t != chosen)
                    .ThenBy(t => t.Figures?.For(task.Objective) ?? double.MaxValue)
                    .Select(t => new Alternative(
                        reasons.Changes(t, chosen),
                        t.Figures,
                        measured.GetValueOrDefault(t),
                        t.Obstacle ?? (LostOnThroughput(t) ? Alternative.TooSlow : null),
                        t == start
                    )),
            ],
            Mechanisms = [.. chosen.Estimate!.Usage.Tokens.Keys],
            Prices = prices,
            Diagnostics = diagnostics,
        };

        bool LostOnThroughput(Trial trial) =>
            !search.IsEligible(trial) && trial.Figures!.For(task.Objective) < chosen.Figures!.For(task.Objective);

        string TextOf(Trial trial) => space.Write(trial.Picks, reasons.For(trial));

        Trial Evaluate(IReadOnlyList<int> picks)
        {
            context.Progress.Show($"proving and simulating candidate {++tried}");
            var trial = space.Try(picks);
            // An interrupted proof must not count against its candidate.
            context.Cancel.ThrowIfCancellationRequested();
            try
            {
                return new(picks, trial.Plan is { } plan ? simulations.Run(plan, prices) : null, trial.Obstacle);
            }
            catch (WorkloadException e)
            {
                return new(picks, null, e.Message);
            }
        }
    }

    private Prices Price(ResolvedPlan first, Simulations simulations)
    {
        context.Progress.Show("measuring the costs of cryptography and messages on this machine");
        try
        {
            var prices = PriceProbe.Measure(Preparation.HashedPlan(first, []), context.Cancel);
            return PriceProbe.WithStep(prices, () => simulations.Run(first, prices), CalibrationMicroseconds);
        }
        catch (SocketException e)
        {
            throw new InputException(
                "MOM6006",
                "",
                $"cannot measure the cost of a message, because loopback TCP failed: {e.Message}",
                "Allow connections to 127.0.0.1."
            );
        }
    }

    // The search proves drafts. This proves the very text that is written, and returns its warnings.
    private List<Diagnostic> Prove(string text)
    {
        var result = new SourceText(task.Output, text);
        var prepared = Preparation.Prepare(task.Program, result, task.Preparation, context.Progress, context.Cancel);
        if (prepared.Plan is not { Verdict: "proved" })
            throw new InvalidOperationException(
                $"the chosen deployment is not proved: {string.Join("; ", prepared.Diagnostics.Select(d => d.Message))}"
            );
        return [.. prepared.Diagnostics.Where(d => d.Severity == Severity.Warning)];
    }

    private sealed class Simulations(LoadedProgram loaded, Workload workload, CancellationToken cancel)
    {
        internal Estimate Run(ResolvedPlan resolved, Prices prices)
        {
            var system = new CostedSystem(loaded.Program, Preparation.HashedPlan(resolved, []), loaded.NewApplication);
            try
            {
                return CostedRun.Run(system, workload, prices, cancel);
            }
            catch (SettingException e)
            {
                throw new WorkloadException(e.Message, isBadCall: true);
            }
        }
    }
}
