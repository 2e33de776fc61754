using System.Collections.Concurrent;
using Mommie.Api;
using Mommie.Cluster;
using Mommie.Nodes.Tests.Chunks;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Simulation;
using Xunit;

namespace Mommie.Nodes.Tests.Until;

/// <summary>The nodes of a proved deployment in virtual time, each with a write-ahead log in memory.</summary>
internal sealed class UntilCluster : IDisposable
{
    private static readonly ConcurrentDictionary<(string, string), Plan> Plans = [];

    private readonly string program;
    private readonly Dictionary<string, SimulatedDisk> disks = [];
    private readonly HashSet<string> running = [];

    /// <param name="program">One of <see cref="UntilPrograms"/>.</param>
    /// <param name="deployment">Its text.</param>
    /// <param name="absent">The nodes that do not start yet.</param>
    internal UntilCluster(string program, string deployment, params string[] absent)
    {
        this.program = program;
        Peers = new(PlanOf(deployment), UntilPrograms.Of(program).Program);
        foreach (var name in Peers.Plan.Principals.Select(p => p.Name).Except(absent))
            Start(name);
    }

    internal VirtualPeers Peers { get; }

    /// <summary>Starts a node from its log, links it with the others, and lets two seconds pass.</summary>
    internal void Start(string name)
    {
        var isFirst = disks.TryAdd(name, new(name, new(0)));
        Assert.True(
            StatementLog.Open(disks[name], new("", "", "", name), isFirst, out var log, out var error, Run, Run),
            error
        );
        Peers.Start(name, log: log);
        foreach (var other in running.Where(other => Identity.Speaks(Peers.Plan, new(name), new(other))))
            Peers.Connect(name, other);
        running.Add(name);
        Peers.Run(2_000);
    }

    /// <summary>Ends a node; an orderly stop replaces its log with a snapshot.</summary>
    internal void Stop(string name, bool isOrderly = false)
    {
        running.Remove(name);
        if (isOrderly)
            Assert.True(Peers[name].StopAsync().GetAwaiter().GetResult());
        else
            Peers[name].Stop();
        Peers.Run(10);
    }

    /// <summary>Gives the nodes that start from now on the settings of another deployment, as <c>keys --update</c> does.</summary>
    internal void Revise(string deployment)
    {
        Assert.Empty(PlanRevisions.Conflicts(Peers.Plan, PlanOf(deployment)));
        Peers.Plan = PlanRevisions.Revise(Peers.Plan, PlanOf(deployment), PlanRevisions.NumberOf(Peers.Plan) + 1);
    }

    internal void Call(string name, string call, int milliseconds = 2_000)
    {
        Peers.Call(name, call);
        Peers.Run(milliseconds);
    }

    /// <summary>The distinct OUTPUTs of a node so far: a crash may repeat one.</summary>
    internal int Outputs(string name) =>
        Peers.Outputs.Where(output => output.Node == name).DistinctBy(output => output.Call.ToString()).Count();

    /// <summary>The messages that have arrived, counted as <c>mommie run</c> counts them.</summary>
    internal int Messages(string? from = null) =>
        Peers.Frames.Count(frame => FrameBuffer.IsMessage(frame.Kind) && (from ?? frame.From) == frame.From);

    public void Dispose() => Peers.Dispose();

    private static Task Run(Action action)
    {
        action();
        return Task.CompletedTask;
    }

    private Plan PlanOf(string deployment) => Plans.GetOrAdd((program, deployment), _ => Prove(deployment));

    private Plan Prove(string deployment)
    {
        var members = UntilPrograms
            .Of(program)
            .Setting.Members.ToDictionary(role => role.Key, role => role.Value.Count);
        var prepared = Preparation.Prepare(
            new("test.mommie", program),
            new("test.deploy", deployment),
            new()
            {
                Plan = new() { Members = members },
                FirstAddress = null,
            },
            new Progress<Progress>(),
            CancellationToken.None
        );
        Assert.True(prepared.Plan is not null, string.Join('\n', prepared.Diagnostics.Select(d => d.Message)));
        return prepared.Plan;
    }
}
