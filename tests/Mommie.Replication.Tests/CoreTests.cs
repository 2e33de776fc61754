using System.Runtime.CompilerServices;
using KeyValueStore.Protocol;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;
using Xunit;

namespace KeyValueStore.Tests;

/// <summary>What generated cores let go of.</summary>
public sealed class CoreTests : INodeHost
{
    private static readonly Principal[] Clients = [.. Enumerable.Range(1, 100).Select(i => new Principal($"c{i}"))];
    private static readonly Principal[] Replicas = [new("r1"), new("r2"), new("r3"), new("r4")];
    private static readonly TimeSpan Timeout = TimeSpan.FromHours(1);

    private readonly PbftFormats formats = new(
        new()
        {
            Principals = [.. Clients, .. Replicas],
            Members = new Dictionary<string, IReadOnlyList<Principal>> { ["C"] = Clients, ["R"] = Replicas },
            Constants = new Dictionary<string, string>
            {
                ["f"] = "1",
                ["period"] = "8",
                ["window"] = "16",
            },
            Durations = new Dictionary<string, TimeSpan> { ["requestTimeout"] = Timeout, ["newViewTimeout"] = Timeout },
        },
        new Store()
    );

    [Fact]
    public void The_next_deadline_is_that_of_the_oldest_request_that_is_not_executed()
    {
        var random = new Random(1);
        var core = new ReplicaCore(formats, Replicas[1], new Store(), this);
        var writer = new WireWriter(new(formats.Setting.Principals));
        var since = Clients.ToDictionary(client => client, _ => (TimeSpan?)TimeSpan.Zero);
        core.Start(TimeSpan.Zero);
        foreach (var client in Clients)
        {
            var record = writer.CopyOf(formats.Request, new Request(client, 1, new Get("a")));
            core.Deliver(new(client, formats.Constants.R, formats.Constants.R, 0, record), cited: false);
        }

        core.Run();
        for (var now = TimeSpan.Zero; now < Timeout; now += TimeSpan.FromSeconds(1))
        {
            // One entry of `last` changes, or several do, in either direction.
            core.Advance(now);
            foreach (var client in random.GetItems(Clients, random.Next(1, 3)).Distinct())
            {
                var isExecuted = random.Next(50) > 0;
                core.Last = core.Last.Set(client, isExecuted ? 1 : 0);
                since[client] = isExecuted ? null : since[client] ?? now;
            }

            core.Run();
            Assert.Equal(since.Values.Min() + Timeout, core.NextDeadline);
        }
    }

    [Fact]
    public void A_call_is_not_kept_after_it_was_taken()
    {
        var core = new ClientCore(formats, Clients[0], new Store(), this);
        core.Start(TimeSpan.Zero);
        var first = Submit(core);
        Submit(core);
        GC.Collect();
        Assert.False(first.IsAlive);
        Assert.Equal(2, core.Stamp);
    }

    void INodeHost.Publish(WireStatement statement, IReadOnlyList<WireStatement> citing) { }

    void INodeHost.Emit(NodeCall output) { }

    void INodeHost.Retire(WireStatement statement) { }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference Submit(ClientCore core)
    {
        var call = new NodeCall("submit", [new Get("a")]);
        core.Call(call);
        core.Run();
        return new(call);
    }
}
