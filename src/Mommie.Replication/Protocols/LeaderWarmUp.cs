using Mommie.Replication.Execution;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>
/// Takes throwaway cores through an election, calls, a leadership transfer and a snapshot, in memory. A follower would otherwise
/// JIT-compile the leader's code while calls wait for it, which takes longer than the transfer itself.
/// </summary>
internal sealed class LeaderWarmUp : INodeHost, IReplicatedState
{
    private const int Rounds = 2;
    private const int MaxTicks = 200;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);
    private static readonly PagedValue Value = new([new Page(new byte[1])]);

    private readonly ServiceProtocol protocol;
    private readonly IReadOnlyList<string> replicas;
    private readonly Dictionary<string, INodeCore> cores = [];
    private readonly Queue<(Principal To, WireStatement Statement, bool IsCited)> inFlight = new();
    private readonly INodeCore client;
    private int answered;
    private int ticks;

    private LeaderWarmUp(ServiceProtocol protocol)
    {
        var plan = protocol.DefaultPlan();
        (this.protocol, replicas) = (protocol, ServiceProtocol.Replicas(plan));
        var caller = ServiceProtocol.Clients(plan)[0];
        foreach (var name in replicas.Append(caller))
        {
            cores[name] = new NodeSetup
            {
                Plan = plan,
                Program = protocol.Program,
                Self = new(name),
                Notary = null!,
                Application = protocol.Application(this, null),
            }.CreateCore(this);
            cores[name].Start(TimeSpan.Zero);
        }

        client = cores[caller];
    }

    /// <summary>Runs in the background, once per process, if the program can transfer its leadership.</summary>
    public static void Start(ServiceProtocol protocol)
    {
        if (protocol.Transfer is not null)
        {
            WarmUp.OnceInMemory(protocol, () => Run(protocol));
        }
    }

    /// <returns>The leader after each answered call.</returns>
    public static IReadOnlyList<string> Run(ServiceProtocol protocol) =>
        [.. Enumerable.Range(0, Rounds).Select(new LeaderWarmUp(protocol).CallAndTransfer).OfType<string>()];

    void INodeHost.Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        foreach (var to in statement.Verifiers.Where(v => v != statement.Issuer && cores.ContainsKey(v.Name)))
        {
            foreach (var cited in citing.Where(c => c.Issuer != to))
            {
                inFlight.Enqueue((to, cited, true));
            }

            inFlight.Enqueue((to, statement, false));
        }
    }

    void INodeHost.Emit(NodeCall output) => answered += output.Port == "done" ? 1 : 0;

    void INodeHost.Retire(WireStatement statement) { }

    PagedValue IReplicatedState.Execute(string client, PagedValue op) => op;

    PagedValue IReplicatedState.Snapshot() => Value;

    void IReplicatedState.Restore(PagedValue snapshot) { }

    private string? CallAndTransfer(int round)
    {
        client.Call(protocol.Submit(Value));
        while (answered <= round && ticks < MaxTicks)
        {
            ticks++;
            Settle();
        }

        if (answered <= round || protocol.LeaderOf(cores[replicas[0]], replicas) is not { } leader)
        {
            return null;
        }

        foreach (var call in new[] { protocol.Read, protocol.Checkpoint, protocol.Transfer }.OfType<NodeCall>())
        {
            cores[leader].Call(call);
            ticks++;
            Settle();
        }

        cores[leader].SaveSnapshot();
        client.SaveSnapshot();
        return leader;
    }

    // One core at a time sees the new time, so that timers do not expire together.
    private void Settle()
    {
        foreach (var core in cores.Values)
        {
            core.Advance(Tick * ticks);
            while (core.Run()) { }

            while (inFlight.TryDequeue(out var next))
            {
                var to = cores[next.To.Name];
                to.Deliver(next.Statement, next.IsCited);
                while (to.Run()) { }
            }
        }
    }
}
