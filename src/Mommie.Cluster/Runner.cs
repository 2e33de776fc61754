using Mommie.Api;
using Mommie.Cluster.Faults;
using Mommie.Cluster.Loads;
using Mommie.Cluster.Measuring;
using Mommie.Cluster.Processes;
using Mommie.Cluster.Programs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Tooling.Input;

namespace Mommie.Cluster;

/// <summary>Runs a deployment as local processes, drives it with calls and faults, and reports the result.</summary>
/// <param name="context">Files, environment, progress and cancellation.</param>
/// <param name="options">The load and the faults.</param>
/// <param name="user">Sees OUTPUTs and types into the shell.</param>
/// <param name="nodeHost">The executable assembly that calls <see cref="NodeProcess.Run"/> if given <see cref="NodeProcess.Word"/>.</param>
internal sealed class Runner(RunContext context, RunOptions options, Dialogue user, string nodeHost)
{
    // A node tries a lost connection again at the latest after 3 s.
    private static readonly TimeSpan ReconnectTime = TimeSpan.FromSeconds(4);

    /// <summary>Compiles the program, proves the deployment and runs it.</summary>
    /// <param name="program">The program.</param>
    /// <param name="deployment">The deployment.</param>
    /// <param name="preparation">How the plan is made.</param>
    /// <param name="scratch">A directory that the caller removes afterwards.</param>
    /// <returns>The result of planning, and a report if there was a plan to run.</returns>
    /// <exception cref="InputException">The input has errors, or a node does not start.</exception>
    internal (Prepared Prepared, RunReport? Report) Run(
        SourceText program,
        SourceText deployment,
        PreparationOptions preparation,
        string scratch
    )
    {
        var (assembly, loaded) = Work.Until(context.Cancel, () =>
            ProgramLoader.Load(program, options.Application, context.Variable, scratch)
        );
        var casting = Casting.Of(loaded, options, CallSheet.Find(context.Files, options.Calls, program));
        preparation.Plan.Members = casting.Members(preparation.Plan.Members, options.Clients);
        var prepared = Preparation.Prepare(program, deployment, preparation, context.Progress, context.Cancel);
        if (prepared.Plan is not { } plan)
            return (prepared, null);
        user.Note(GrowthSummary.Of(loaded.Program, program.Path));
        var report = RunAsync(plan, casting, assembly, scratch).GetAwaiter().GetResult();
        if (!context.Cancel.IsCancellationRequested)
            report = report with { Advice = Optimizing.BatchingAdvice.Of(plan, report) };
        return (prepared, report with { Diagnostics = [.. prepared.Diagnostics, .. report.Diagnostics] });
    }

    private async Task<RunReport> RunAsync(Plan plan, Casting casting, string assembly, string scratch)
    {
        CheckFaults(plan, casting);
        var start = new StartOrder(
            assembly,
            options.Application is not null,
            "",
            [],
            plan.Verdict != "proved",
            options.Log
        )
        {
            Traces = options.Traces is { } traces ? Path.GetFullPath(traces) : null,
            LogMode = options.LogMode,
            IssuerBytes = options.IssuerBytes,
            Mechanisms = options.Mechanisms is { } path ? Path.GetFullPath(path) : null,
        };
        context.Progress.Show($"starting {plan.Principals.Count} nodes");
        var outputs = new OutputQueues(user.Say);
        var isHeard = options.Shell || casting.Calls is not null;
        await using var cluster = await StartAsync(plan, casting, start, isHeard ? outputs.Add : null, scratch);
        var player = new Player(cluster, outputs);
        using var faults = new FaultSchedule(cluster, options.Faults, context.Cancel);
        using var monitor = new Measuring.Monitor(cluster);
        var results = new RunResults(plan, options, cluster);
        if (options.Shell)
        {
            await BeginAsync();
            context.Progress.Show("");
            await ShellAsync(cluster, player);
        }

        if (casting.Calls is { } calls)
        {
            if (!casting.HasLoad)
                await BeginAsync();
            context.Progress.Show("running the scripted calls");
            await PlayAsync(player, calls, results);
        }

        if (casting.HasLoad && results.Failed is null)
        {
            // A program may do nothing for as long as its longest DURATION, and then try something else.
            var longest = PlanTime.FromMicroseconds(plan.Timeouts.Values.DefaultIfEmpty(0).Max());
            results.Load = await new Load(cluster, BeginAsync, () => faults.IsBroken, context.Progress.Show).RunAsync(
                casting.Clients!.Inputs[0].Name,
                options.Call,
                options.Requests
                    ?? (
                        options.Time is not null ? long.MaxValue
                        : options.Traces is null ? 1000
                        : 100
                    ),
                options.Time,
                (2 * longest) + (options.Faults.Any(f => f.For is not null) ? ReconnectTime : TimeSpan.FromSeconds(1)),
                context.Cancel
            );
        }

        await faults.EndAsync();
        results.Faults = faults.Records;
        results.Observed = await monitor.EndAsync();
        context.Progress.Show("waiting for the nodes to become idle");
        var rest = new Rest(cluster);
        await rest.LookAsync();
        // Programs that elect for ever never come to rest. That matters where something is to be compared, or was to be answered.
        var needsRest = casting.HasLoad || options.Compare.Count > 0 || rest.States.Any(s => s.Application is not null);
        var isAtRest =
            !needsRest
            || await rest.WaitAsync(Rest.Short, Loads.Load.Patience, context.Cancel, SteadyStateOf(plan, results));
        var isInterrupted = context.Cancel.IsCancellationRequested;
        var states =
            isAtRest && results.Differ(rest.States) ? await cluster.StatesAsync(withTrails: true) : rest.States;
        var report = results.Report(states, isAtRest, isInterrupted);
        return isInterrupted ? report : report with { Footprints = await cluster.FootprintsAsync() };

        async Task BeginAsync()
        {
            await monitor.BeginAsync();
            faults.Begin();
        }
    }

    // Without timers, endless firing is a livelock. With calls open, a timer may yet get them answered.
    private SteadyState? SteadyStateOf(Plan plan, RunResults results) =>
        plan.Timeouts.Count > 0 && results.Load?.Made == results.Load?.Answered
            ? new(
                options.Compare,
                results.Faults.Where(f => f.Ended is not null).SelectMany(f => f.Fault.Principals).ToHashSet()
            )
            {
                LongestTimeout = PlanTime.FromMicroseconds(plan.Timeouts.Values.Max()),
                FollowsLoad = results.Load is { Answered: > 0 },
            }
            : null;

    private async Task<LocalCluster> StartAsync(
        Plan plan,
        Casting casting,
        StartOrder start,
        Action<OutputMessage>? heard,
        string scratch
    )
    {
        try
        {
            return await LocalCluster.StartAsync(
                plan,
                casting,
                start,
                heard,
                options.Links,
                nodeHost,
                scratch,
                context.Cancel
            );
        }
        catch (SettingException e)
        {
            throw new InputException("MOM6006", "", e.Message, "Add --log to see the nodes' log messages.");
        }
    }

    private async Task ShellAsync(LocalCluster cluster, Player player)
    {
        try
        {
            await new Shell(cluster, player, user, context.Cancel).RunAsync();
        }
        catch (OperationCanceledException)
        {
            // Ctrl-C ends a shell as `quit` does.
        }
    }

    private async Task PlayAsync(Player player, CallSheet calls, RunResults results)
    {
        results.Expected = calls.Steps.Count(s => s.Step.Verb == StepVerb.Expect);
        var lines = context.Files.Read(calls.File).Text.Split('\n');
        foreach (var (line, step) in calls.Steps)
        {
            if (await player.CarryOutAsync(step, context.Cancel) is { } reason)
            {
                if (step.Verb != StepVerb.Expect)
                    throw new InputException([CallSheet.Error(calls.File, line, lines[line - 1], reason)]);
                results.Failed = CallSheet.Error(calls.File, line, lines[line - 1], reason, "MOM6008");
                return;
            }

            if (step.Verb == StepVerb.Expect)
                results.Met++;
        }
    }

    private void CheckFaults(Plan plan, Casting casting)
    {
        if (options.Faults.Any(f => f.Kind == FaultKind.Stop) && OperatingSystem.IsWindows())
            throw new InputException("MOM8001", "", "processes cannot be suspended on Windows", "Leave --stop out.");
        foreach (var fault in options.Faults)
        foreach (var name in fault.Principals)
        {
            var principal = plan.Principals.FirstOrDefault(p => p.Name == name);
            var isClient = principal is not null && casting.IsClient(principal);
            if (principal is not null && (!isClient || fault.Kind == FaultKind.Partition))
                continue;
            var names = plan
                .Principals.Where(p => !casting.IsClient(p) || fault.Kind == FaultKind.Partition)
                .Select(p => p.Name);
            var verb = fault.Kind switch
            {
                FaultKind.Kill => "kill",
                FaultKind.Restart => "restart",
                FaultKind.Stop => "stop",
                _ => "cut off",
            };
            throw new InputException(
                "MOM8001",
                "",
                isClient ? $"{name} shares a process with all clients" : $"there is no principal {name} to {verb}",
                $"--{fault.Kind.ToString().ToLowerInvariant()} takes {Words.List([.. names])}."
            );
        }
    }
}
