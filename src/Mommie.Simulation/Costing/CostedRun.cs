using System.Globalization;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation.Costing;

/// <summary>A program under a plan.</summary>
/// <param name="Program">The generated program.</param>
/// <param name="Plan">The deployment.</param>
/// <param name="NewApplication">Makes one node's application; null for the stub.</param>
internal sealed record CostedSystem(NodeProgram Program, Plan Plan, Func<object?> NewApplication);

/// <summary>
/// A fault-free run of a workload in which work takes the virtual time that it costs. Processes are laid out as by
/// <c>mommie run</c>. Equal prices give equal results.
/// </summary>
internal sealed class CostedRun : IDisposable
{
    private static readonly TimeSpan AcknowledgementTime = TimeSpan.FromMilliseconds(50);

    private readonly Dictionary<string, MeteredNode> nodes = [];
    private readonly VirtualMachine machine;
    private readonly Plan plan;
    private readonly CancellationToken cancel;
    private readonly TimeSpan patience;

    private CostedRun(Plan plan, Prices prices, CancellationToken cancel)
    {
        (this.plan, this.cancel, machine) = (plan, cancel, new(prices));
        // A program may idle for its longest DURATION, and then try something else.
        var longest = TimeSpan.FromMicroseconds(plan.Timeouts.Values.DefaultIfEmpty().Max());
        patience = (3 * longest) + DrainTime + TimeSpan.FromSeconds(5);
    }

    private TimeSpan Now => machine.Scheduler.Now;

    // Late stages and acknowledgements are part of what a call costs.
    private TimeSpan DrainTime =>
        AcknowledgementTime
        + TimeSpan.FromMicroseconds(plan.Dissemination?.Max(line => line.Stages.Sum(stage => stage.Time)) ?? 0);

    /// <summary>Simulates a workload.</summary>
    /// <exception cref="WorkloadException">It does not complete.</exception>
    internal static Estimate Run(CostedSystem system, Workload workload, Prices prices, CancellationToken cancel)
    {
        using var run = new CostedRun(system.Plan, prices, cancel);
        run.Start(system, workload.Load?.Role);
        var scripted = run.Play(workload.Script);
        if (workload.Load is not { } load)
        {
            return scripted;
        }

        // The first calls may wait for an election.
        var clients = system.Plan.Principals.Where(p => p.Role == load.Role).Select(p => run.nodes[p.Name]).ToList();
        run.Load(clients, load with { Requests = clients.Count }, 0);
        return run.Load(clients, load, clients.Count);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var node in nodes.Values)
        {
            node.Dispose();
        }
    }

    private void Start(CostedSystem system, string? clientRole)
    {
        var keys = KeySet.Simulate(plan);
        var shared = new VirtualProcess(machine);
        foreach (var principal in plan.Principals)
        {
            var isClient = clientRole is not null && principal.Role == clientRole;
            var node = new MeteredNode(system, keys, principal, isClient ? shared : new(machine));
            nodes[principal.Name] = node;
            node.Node.Start();
        }

        var all = nodes.Values.ToList();
        for (var i = 0; i < all.Count; i++)
        {
            for (var j = i + 1; j < all.Count; j++)
            {
                MeteredNode.Connect(all[i], all[j]);
            }
        }

        // Handshakes are no part of any call.
        all.ForEach(node => node.Charge(machine.Prices, new()));
    }

    private Estimate Play(IReadOnlyList<ScriptStep> script)
    {
        machine.Usage = new();
        var outputs = nodes.Keys.ToDictionary(name => name, _ => 0);
        foreach (var (name, node) in nodes)
        {
            node.Node.Output = _ => outputs[name]++;
        }

        foreach (var step in script)
        {
            var node = nodes.GetValueOrDefault(step.Principal)
                ?? throw new WorkloadException($"there is no principal {step.Principal}", isBadCall: true);
            if (step.Action == ScriptAction.Call)
            {
                Call(node, Parse(node, step.Text));
            }
            else if (step.Action == ScriptAction.Drop)
            {
                Drain();
                node.Node.Drop(step.Text);
            }
            else
            {
                Await(
                    () => outputs[step.Principal] > 0,
                    $"the expected OUTPUT {step.Text} never occurred at {step.Principal}"
                );
                outputs[step.Principal]--;
            }
        }

        var calls = Math.Max(script.Count(step => step.Action == ScriptAction.Call), 1);
        var elapsed = Now;
        Drain();
        return new(machine.Usage, calls, Math.Max(elapsed.TotalMicroseconds, 1) / calls, 1);
    }

    private Estimate Load(List<MeteredNode> clients, ClientLoad load, int firstNumber)
    {
        machine.Usage = new();
        var (made, answered, waited) = (0, 0, TimeSpan.Zero);
        foreach (var client in clients)
        {
            Next(client);
        }

        while (answered < load.Requests)
        {
            var before = answered;
            Await(() => answered > before, "some calls were never answered");
        }

        Drain();
        return new(machine.Usage, answered, Math.Max(waited.TotalMicroseconds, 1) / answered, clients.Count);

        void Next(MeteredNode client)
        {
            client.Node.Output = null;
            if (made == load.Requests)
            {
                return;
            }

            var (number, since) = (firstNumber + ++made, Now);
            var text = load.Call?.Replace("#", number.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
            Call(client, text is null ? client.Node.Example(load.Input, number) : Parse(client, text));
            client.Node.Output = _ =>
            {
                client.Node.Output = null;
                answered++;
                waited += Now - since;
                // Not from within the node's turn.
                machine.Scheduler.After(TimeSpan.Zero, () => Next(client));
            };
        }
    }

    private static NodeCall Parse(MeteredNode node, string text) =>
        node.Node.Parse(text, out var error) ?? throw new WorkloadException($"{text}: {error}", isBadCall: true);

    private static void Call(MeteredNode node, NodeCall call)
    {
        if (node.Node.Call(call) is { } refusal)
        {
            throw new WorkloadException(refusal, isBadCall: true);
        }
    }

    private void Drain()
    {
        var isOver = false;
        machine.Scheduler.After(DrainTime, () => isOver = true);
        Await(() => isOver, "");
        ExpectNoFailure();
    }

    private void Await(Func<bool> condition, string otherwise)
    {
        var deadline = Now + patience;
        while (!condition())
        {
            cancel.ThrowIfCancellationRequested();
            if (!machine.Scheduler.Next() || Now > deadline)
            {
                ExpectNoFailure();
                throw new WorkloadException(otherwise);
            }
        }
    }

    private void ExpectNoFailure()
    {
        if (nodes.Values.Select(node => node.Failure).FirstOrDefault(failure => failure is not null) is { } failure)
        {
            throw new WorkloadException(failure);
        }
    }
}
