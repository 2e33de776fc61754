using Mommie.Api;
using Mommie.Cluster;
using Mommie.Nodes.Tests.Campaign;
using Mommie.Nodes.Tests.Chunks;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Simulation;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Delivery;

/// <summary>
/// Nodes in virtual time that pass on evidence: an author's Drafts go to a clerk, who cites them to the judges, who cite them to
/// the senate. Each node has a write-ahead log and caches of four entries.
/// </summary>
internal sealed class Court : IDisposable
{
    private const string Text = """
        PROGRAM Court
        ROLE Author A; ROLE Clerk K; ROLE Judge J; ROLE Senate S; ROLE Witness W;
        RECORD Draft { Int n; }
        RECORD Appeal { }
        RECORD Referral { }
        NODE Author IN A {
          INPUT write(Int count);
          INPUT plead();
          INPUT offer(Int n);
          INPUT remind(Int n);
          TRANSITION Offer ON offer(k) @@{ PUBLISH [ME, K, A UNION K UNION J] Draft(k); @@}
          TRANSITION Remind ON remind(k) @@{ PUBLISH [ME, K, NOONE] Referral() CITING [ME, _, K] Draft(k); @@}
          TRANSITION Write ON write(count) @@{ FOREACH (n IN 1 .. count) { PUBLISH [ME, K, J UNION S] Draft(n); } @@}
          TRANSITION Prepare ON plead() @@{ PUBLISH [ME, K UNION { ME }, J UNION S] Draft(0); @@}
          TRANSITION Plead WHEN [ME, ME, J] Draft(0)
          @@{ PUBLISH [ME, J, NOONE] Appeal() CITING [ME, _, J] Draft(0); RETIRE [ME, _, _] Draft; @@}
        }
        NODE Clerk IN K {
          INPUT file(Int first, Int last);
          INPUT dispose(Int n);
          INPUT amend(Int first, Int last);
          INPUT discard();
          INPUT add(Int n);
          INPUT probe();
          OUTPUT holds(Int n);
          TRANSITION Dispose ON dispose(k) @@{
            RETIRE [_, _, _] Draft {{ n == k; }};
            PUBLISH [ME, J, NOONE] Appeal() CITING [_, _, J] Draft(k);
          @@}
          TRANSITION Amend ON amend(first, last) @@{
            PUBLISH [ME, J, NOONE] Appeal() CITING [_, _, J] Draft(first);
            RETIRE [_, _, _] Draft;
            PUBLISH [ME, J, NOONE] Appeal() CITING FORALL i IN first .. last : [_, _, J] Draft(i);
          @@}
          TRANSITION Discard ON discard() @@{ RETIRE [_, _, _] Draft; @@}
          TRANSITION Add ON add(k) @@{ PUBLISH [ME, J, NOONE] Appeal() CITING [_, _, J] Draft(k); @@}
          TRANSITION Reminded WHEN [_, ME, NOONE] Referral r @@{ @@}
          TRANSITION Probe ON probe() WHERE !KNOWN [_, _, NOONE] Draft @@{ @@}
          TRANSITION Hold WHEN [_, ME, J] Draft d @@{ EMIT holds(d.n); @@}
          TRANSITION File ON file(first, last) @@{
            RETIRE [ME, _, _] Appeal;
            PUBLISH [ME, J, NOONE] Appeal() CITING FORALL i IN first .. last : [_, _, J] Draft(i);
          @@}
        }
        NODE Judge IN J {
          INPUT refer();
          OUTPUT saw(Int n);
          TRANSITION See WHEN [_, _, NOONE] Draft d @@{ EMIT saw(d.n); @@}
          TRANSITION Hear WHEN [_, ME, NOONE] Appeal a @@{ @@}
          TRANSITION Refer ON refer() @@{ PUBLISH [ME, S, NOONE] Referral() CITING [_, _, S] Draft; @@}
        }
        NODE Senate IN S {
          OUTPUT saw(Int n);
          TRANSITION See WHEN [_, _, NOONE] Draft d @@{ EMIT saw(d.n); @@}
        }
        NODE Witness IN W { }
        """;

    private const string Principals = """
        [Principals] a : Author; k : Clerk; j1 : Judge; j2 : Judge; s : Senate; z : TRUSTED; y : TRUSTED;
          w1 : Witness; w2 : Witness; w3 : Witness; w4 : Witness;
        """;

    private static readonly Lazy<NodeProgram> Program = new(() => Batch.BuildSimulated([("Court", Text)])[0].Program!);

    private readonly Dictionary<string, SimulatedDisk> disks = [];
    private readonly HashSet<string> running = [];

    /// <param name="sections">The deployment, without its principals.</param>
    internal Court(string sections)
    {
        Peers = new(PlanOf(sections), Program.Value, new HostLimits { CacheEntries = 4, KeptBytes = 1024 });
        foreach (var principal in Peers.Plan.Principals)
            Start(principal.Name);
    }

    internal VirtualPeers Peers { get; }

    /// <summary>The plan of a deployment, without asking the solver.</summary>
    internal static Plan PlanOf(string sections)
    {
        var tree = Core.Syntax.Parser.parseDeployment("test.deploy", Principals + sections).Item1!.Value;
        var plan = Planner.OfProved(
            new("test.deploy", ""),
            Programs.typed(Text).ResultValue,
            Program.Value.Hash,
            tree,
            new()
        );
        return Preparation.HashedPlan(plan.ResultValue, []);
    }

    /// <summary>Starts a node from its log, and links it with the others.</summary>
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
        Peers.Run(100);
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

    internal void Call(string name, string call, int milliseconds = 30_000)
    {
        Peers.Call(name, call);
        Peers.Run(milliseconds);
    }

    /// <summary>The numbers of the Drafts that a node has got.</summary>
    internal long[] Drafts(string name) => [.. Peers.Notes(name).Distinct().Order()];

    public void Dispose() => Peers.Dispose();

    private static Task Run(Action action)
    {
        action();
        return Task.CompletedTask;
    }
}
