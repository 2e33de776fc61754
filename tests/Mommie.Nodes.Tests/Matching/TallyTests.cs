using System.Runtime.CompilerServices;
using Mommie.Runtime.Nodes;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests.Matching;

/// <summary>A node that counts votes in issuer bitsets does exactly what one does that holds each statement by itself.</summary>
[Integration]
public sealed class TallyTests
{
    private const int Steps = 1_200;
    private const int Voters = 20;

    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Tallies
        ROLE Node N;
        RECORD Vote { Int n; Int tag; }
        RECORD Ballot { Int n; }
        RECORD Proof { Int n; }
        NODE Node IN N {
          VAR Int low <- 0;
          INPUT vote(Int n);
          INPUT swap(Int n);
          INPUT drop(Node who, Int n);
          INPUT advance();
          INPUT prove(Int n);
          INPUT scan(Int n);
          OUTPUT seen(Int what, Int n);
          TRANSITION Cast ON vote(n) @@{
            PUBLISH [ME, N, N] Vote(n, 0);
            PUBLISH [ME, N, NOONE] Ballot(n);
          @@}
          TRANSITION Swap ON swap(n) @@{
            RETIRE [_, ME, NOONE] Vote v {{ WHERE v.n + 0 == n; }};
            PUBLISH [ME, N, N] Vote(n, n % 2);
            RETIRE [_, ME, NOONE] Vote v {{ WHERE v.n + 0 == n; }};
          @@}
          TRANSITION Drop ON drop(who, n) @@{ RETIRE [_, ME, NOONE] Vote v {{ WHERE ISSUER == who && v.n <= n; }}; @@}
          TRANSITION Advance ON advance() @@{ low <- low + 1; @@}
          TRANSITION Prove ON prove(n) @@{ PUBLISH [ME, N, NOONE] Proof(n) CITING [N >= 1, _, N] Vote(n, 0); @@}
          TRANSITION Scan ON scan(n)
          WHERE KNOWN [N >= 2, ME, NOONE] Vote v {{ n == _; tag == *; WHERE v.n > n; }}
          @@{ EMIT seen(0, n); @@}
          TRANSITION Count WHEN [N MINUS { ME } >= 3, ME, N] Vote v {{ n == _; tag == *; }} @@{ EMIT seen(1, v.n); @@}
          TRANSITION Join
          WHEN [_, ME, NOONE] Ballot b
          ANDWHEN [q N == 2, ME, NOONE] Vote v {{ n == b.n; tag == *; WHERE ISSUER != ME; }}
          WHERE b.n < low + 4
          @@{ FOREACH (i IN q) { PUBLISH [ME, i, NOONE] Proof(b.n); } @@}
        }
        """,
        "N=" + string.Join(' ', Enumerable.Range(0, Voters).Select(i => $"n{i}"))
    );

    private static readonly string Everybody = string.Join(' ', Program.Setting.Principals);

    [Fact]
    [Campaign(Campaigns.Nodes)]
    public void Tallies_change_no_intake_firing_citation_retirement_charge_or_snapshot() =>
        Seeded.Each(8, Compare, first: 0);

    [Fact]
    public void A_group_does_not_keep_the_record_of_a_retired_first_vote()
    {
        var node = new SingleNode(Program, "n0");
        var bytes = HearFirstVote(node);
        node.Core.Deliver(Program.Say("n2", Everybody, "Vote(5, 1)", Everybody), cited: false);

        // The table remembers the record that it decoded last.
        node.Core.Deliver(Program.Say("n2", Everybody, "Vote(6, 1)", Everybody), cited: false);
        node.Call("drop(n1, 5)").Retired.Clear();
        GC.Collect();
        Assert.Equal(2, node.Core.FindTable(0)!.Count);
        Assert.False(bytes.IsAlive);
    }

    private static void Compare(int seed)
    {
        var (tallying, plain) = (new ObservedNode(Program, "n0"), new ObservedNode(Program, "n0"));
        plain.Core.HoldsOneByOne = true;
        foreach (var node in new[] { tallying, plain })
        {
            node.Core.Revise(Program.Setting.Durations, seed % 4 == 3 ? 4_000 : 1 << 20);
            node.Run();
        }

        var (random, tallied) = (new Random(seed), 0);
        for (var step = 0; step < Steps; step++)
        {
            var input = Input(random, from: step / 12, voters: seed % 2 == 0 ? 5 : Voters, cites: step / 100 % 6 == 1);
            Assert.Equal(input(plain.Core), input(tallying.Core));
            Assert.True(plain.Run() && tallying.Run());
            Assert.Equal(plain.Core.Drop("scan"), tallying.Core.Drop("scan"));
            Assert.Equal(plain.Core.Counters, tallying.Core.Counters);
            Assert.Equal(plain.Core.QuotaUsage().ToHashSet(), tallying.Core.QuotaUsage().ToHashSet());
            tallied += tallying.Core.FindTable(0)!.HasTallies ? 1 : 0;
        }

        Assert.Equal(plain.Transcript, tallying.Transcript);
        Assert.Equal(plain.Released, tallying.Released);
        Assert.Equal(plain.Core.SaveSnapshot(), tallying.Core.SaveSnapshot());
        Assert.True(tallied > 0 || !Seeds.AreFixed, "no vote was tallied");
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference HearFirstVote(SingleNode node)
    {
        var said = Program.Say("n1", Everybody, "Vote(5, 0)", Everybody);
        var bytes = said.Record.ToArray();
        node.Core.Deliver(new(said.Issuer, said.Verifiers, said.Auditors, said.RecordType, bytes), cited: false);
        Assert.True(node.Core.FindTable(0)!.HasTallies);
        return new(bytes);
    }

    private static Func<NodeCore, string> Input(Random random, int from, int voters, bool cites)
    {
        var (n, issuer, citer) = (from + random.Next(6), $"n{random.Next(1, voters)}", $"n{random.Next(1, voters)}");
        return random.Next(300) switch
        {
            < 20 => Call($"vote({n})"),
            < 26 => Call($"swap({n})"),
            < 46 => Call($"drop({issuer}, {n})"),
            < 66 => Call("advance()"),
            < 86 => Deliver($"Ballot({n})", ""),
            86 when cites => Call($"prove({n})"),
            87 => Call($"scan({n})"),
            88 => core => Convert.ToHexString(core.SaveSnapshot()),
            < 91 => Deliver($"Vote({n}, 1)", Everybody),
            < 93 => Deliver($"Vote({n}, 0)", ""),
            < 96 => core =>
                $"{core.DeliverCited(Program.Say(issuer, Everybody, $"Vote({n}, 0)", Everybody), new(citer))}",
            _ => Deliver($"Vote({n}, 0)", issuer == "n4" ? "n0" : Everybody),
        };

        Func<NodeCore, string> Deliver(string record, string auditors) =>
            core => $"{core.Deliver(Program.Say(issuer, Everybody, record, auditors), cited: false)}";

        static Func<NodeCore, string> Call(string call) =>
            core =>
            {
                core.Call(core.Parse(call, out _)!);
                return call;
            };
    }
}
