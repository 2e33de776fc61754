using Xunit;

namespace Mommie.Nodes.Tests.Durability;

/// <summary>Logs and snapshots replay under the rule for TRUSTED parties that they were written with.</summary>
[Integration]
public sealed class StoredOutsiderTests : IDisposable
{
    private const string Program = """
        PROGRAM Referrals
        ROLE Client C;
        ROLE Server S;
        FAULTS { C BYZANTINE; }
        EXTERN Int note(Int n);
        RECORD Refer { PRINCIPAL who; Int n; }
        RECORD Cover { Int n; }
        NODE Client IN C {
          INPUT refer(PRINCIPAL who, Int n);
          TRANSITION Draft ON refer(who, n) @@{ PUBLISH [ME, ME, S] Refer(who, n); @@}
          TRANSITION Send WHEN [ME, ME, S] Refer r
          @@{ PUBLISH [ME, S, NOONE] Cover(r.n) CITING [ME, _, S] Refer(r.who, r.n); @@}
        }
        NODE Server IN S {
          VAR SET<(PRINCIPAL, Int)> referred <- {};
          VAR SET<Int> covered <- {};
          INPUT list();
          OUTPUT listed(SET<(PRINCIPAL, Int)> entries);
          TRANSITION Take WHEN [c C == 1, _, S] Refer r @@{ referred <- referred UNION { (r.who, r.n) }; @@}
          TRANSITION Note WHEN [c C == 1, ME, NOONE] Cover v @@{ covered <- covered UNION { v.n }; @@}
          TRANSITION List ON list() @@{ note(0); EMIT listed(referred); @@}
        }
        """;

    private const string Deployment = """
        [Principals]
        c1 : Client; s1 : Server; z : TRUSTED;
        [Authentication]
        * <-> * : ED25519;
        [Non-repudiation]
        * -> * : ED25519;
        """;

    private readonly StoredCluster cluster = new(Program, Deployment, Generated.Of(Program, "C=c1;S=s1").Program);

    public StoredOutsiderTests() => StartUnchecked("c1");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void What_was_accepted_stays_and_what_was_refused_stays_out(bool takesSnapshots)
    {
        StartUnchecked("s1");
        Refer("z, 1");
        Restart(takesSnapshots);
        Assert.Equal("{(z, 1)}", cluster.Value("s1", "referred"));

        // The message is logged for its carrier, and includes the refused citation.
        Refer("z, 2");
        Refer("c1, 3");
        for (var starts = 0; starts < 3; starts++)
        {
            Assert.Equal("{1, 2, 3}", cluster.Value("s1", "covered"));
            Assert.Equal("{(c1, 3), (z, 1)}", cluster.Value("s1", "referred"));
            cluster.Call("s1", "list()");
            Restart(takesSnapshots);
        }

        Assert.Equal("listed({(c1, 3), (z, 1)})", cluster.Peers.Outputs[^1].Call.ToString());
    }

    [Fact]
    public void Entries_behind_a_snapshot_are_still_refused()
    {
        cluster.Start("s1");
        Restart(takesSnapshots: true);
        Refer("z, 1");
        Refer("c1, 2");
        Restart(takesSnapshots: false);
        Assert.Equal(("{1, 2}", "{(c1, 2)}"), (cluster.Value("s1", "covered"), cluster.Value("s1", "referred")));
    }

    [Fact]
    public void A_logged_call_replays_and_a_new_one_is_refused()
    {
        cluster.Call("c1", "refer(z, 1)");
        var (firings, call) = (
            cluster.Peers["c1"].Core.Counters.Firings,
            cluster.Peers["c1"].Parse("refer(z, 2)", out _)!
        );
        var client = cluster.Start("c1");
        Assert.Equal(firings, client.Core.Counters.Firings);
        Assert.Contains("z is a TRUSTED party", client.Call(call));
    }

    public void Dispose() => cluster.Dispose();

    // With z in a set that the program does not know, a node checks nothing and logs no mark, as in earlier releases.
    private void StartUnchecked(string name)
    {
        cluster.Peers.Plan = cluster.Plan with { Roles = [.. cluster.Plan.Roles, new("Other", "O", ["z"])] };
        cluster.Start(name);
        cluster.Peers.Plan = cluster.Plan;
    }

    private void Refer(string arguments)
    {
        var link = cluster.Peers.Connect("c1", "s1");
        cluster.Call("c1", $"refer({arguments})");
        link.Close("the test is done with it");
        cluster.Peers.Run(100);
    }

    private void Restart(bool takesSnapshots)
    {
        if (takesSnapshots)
            cluster.Stop("s1");
        cluster.Start("s1");
    }
}
