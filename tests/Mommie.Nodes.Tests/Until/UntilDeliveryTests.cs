using Mommie.Runtime.Hosting.Connections;
using Mommie.Testing;
using Xunit;
using static Mommie.Nodes.Tests.Until.UntilPrograms;

namespace Mommie.Nodes.Tests.Until;

/// <summary>What whole nodes send when a [Dissemination] line ends with UNTIL.</summary>
public sealed class UntilDeliveryTests
{
    private const string Unicast = "[Authentication] W <-> S : HMAC-SHA256;\n";
    private const string Stopping = Unicast + "[Dissemination] W -> S : UNTIL;";

    [Theory]
    [LongData("hmac", 21)]
    [InlineData("preferred", 17)]
    public void Preferred_quorums_spare_the_fifth_server(string deployment, int messages)
    {
        using var cluster = new UntilCluster(Masking, Spec($"Register/{deployment}.deploy"));
        cluster.Call("w1", "write(a)");
        cluster.Call("d1", "read()");
        Assert.Equal((1, messages), (cluster.Outputs("d1"), cluster.Messages()));
    }

    [Fact]
    [Integration]
    public void A_silent_preferred_server_costs_a_timeout_and_a_dead_one_nothing()
    {
        using var cluster = new UntilCluster(Masking, Spec("Register/preferred.deploy"));
        cluster.Peers.Tamper = frame => frame.From == "s1" && frame.Kind == FrameKind.Statement ? null : frame;
        cluster.Call("w1", "write(a)");
        cluster.Call("d1", "read()", milliseconds: 400);
        Assert.Equal(0, cluster.Outputs("d1"));
        cluster.Peers.Run(200);
        Assert.Equal(1, cluster.Outputs("d1"));

        cluster.Stop("s1");
        cluster.Call("w1", "write(b)", milliseconds: 10);
        cluster.Call("d1", "read()", milliseconds: 10);
        Assert.Equal(["got(a)", "got(b)"], cluster.Peers.Outputs.Select(output => output.Call.ToString()));
    }

    [Theory]
    [LongData("audited", 11)]
    [InlineData("preferred", 10)]
    public void A_cited_request_need_not_be_sent_to_every_replica(string deployment, int messages)
    {
        using var cluster = new UntilCluster(Repaired, Spec($"PrimaryBackup/{deployment}.deploy"));
        cluster.Call("c1", "submit(a)");
        Assert.Equal(messages, cluster.Messages());
        cluster.Stop("r2");
        cluster.Call("c1", "submit(b)");
        Assert.Equal(2, cluster.Outputs("c1"));
    }

    [Fact]
    [Long]
    public void A_client_behind_a_relay_sends_one_message_while_a_backup_is_down()
    {
        using var cluster = new UntilCluster(Repaired, Spec("PrimaryBackup/forwarded.deploy"), absent: "r4");
        cluster.Call("c1", "submit(a)");
        cluster.Start("r4");
        cluster.Stop("r3");
        cluster.Call("c1", "submit(b)");
        Assert.Equal((2, 2), (cluster.Outputs("c1"), cluster.Messages(from: "c1")));
    }

    // Without UNTIL the client turns to a verifier that is down, or whose notice is late.
    [Theory]
    [InlineData("", 4)]
    [InlineData(" UNTIL;", 1)]
    public void With_a_relay_a_client_sends_one_message_per_call(string until, int messages)
    {
        using var cluster = new UntilCluster(PrimaryBackup, Spec("PrimaryBackup/relay.deploy") + until, absent: "r4");
        cluster.Peers.Tamper = frame => frame.Kind == FrameKind.Accepted ? null : frame;
        for (var call = 1; call <= 3; call++)
        {
            cluster.Call("c1", "submit(a)");
            Assert.Equal((call, call * messages), (cluster.Outputs("c1"), cluster.Messages(from: "c1")));
        }
    }

    // ADR 0023: r4 misses the first request, executes in order, and is needed for the second once r3 has crashed.
    [Theory]
    [InlineData("", 2)]
    [InlineData(" UNTIL;", 1)]
    public void A_backup_that_missed_a_request_stalls_the_next_one_only_under_UNTIL(string until, int answers)
    {
        using var cluster = new UntilCluster(PrimaryBackup, Spec("PrimaryBackup/relay.deploy") + until, absent: "r4");
        cluster.Call("c1", "submit(a)");
        cluster.Start("r4");
        cluster.Stop("r3");
        cluster.Call("c1", "submit(b)", milliseconds: 30_000);
        Assert.Equal(answers, cluster.Outputs("c1"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Open_and_ended_promises_survive_a_restart(bool fromSnapshot)
    {
        using var cluster = new UntilCluster(Notes, Stopping, "s3", "s4");
        cluster.Call("w1", "write(1)");
        cluster.Stop("s2");
        cluster.Call("w1", "write(2)");
        cluster.Stop("w1", fromSnapshot);
        cluster.Start("w1");
        Assert.Equal(fromSnapshot, cluster.Peers["w1"].Counters.SnapshotBytes > 0);

        // s1 does not answer again, so its vote must have been recovered.
        cluster.Start("s2");
        cluster.Start("s3");
        cluster.Start("s4");
        Assert.Equal((2, 0), (cluster.Outputs("s2"), cluster.Outputs("s3")));
        Assert.Equal(0, cluster.Peers["w1"].Status().Owed);
    }

    [Theory]
    [InlineData("insist(1)", "write(1)")]
    [InlineData("write(1)", "insist(1)")]
    public void A_statement_that_is_also_published_without_UNTIL_reaches_everyone(string first, string second)
    {
        using var cluster = new UntilCluster(Notes, Stopping, "s2", "s3", "s4");
        cluster.Call("w1", first);
        cluster.Stop("w1", isOrderly: true);
        cluster.Start("w1");
        cluster.Call("w1", second);
        cluster.Start("s2");
        cluster.Start("s3");
        Assert.Equal(1, cluster.Outputs("s3"));
    }

    [Theory]
    [InlineData("W -> s3 : UNTIL;")]
    [LongData("W -> s4 : PULL 10s; W -> S : UNTIL;")]
    [LongData("W -> s3 : PULL 1s; UNTIL;")]
    public void Only_the_verifiers_of_the_line_are_skipped(string lines)
    {
        var deployment =
            $"[Principals] s1 : Server; s2 : Server; s3 : Server; s4 : Server;\n{Unicast}[Dissemination] {lines}";
        using var cluster = new UntilCluster(Notes, deployment, "s3", "s4");
        cluster.Call("w1", "write(1)");
        cluster.Stop("w1", isOrderly: true);
        cluster.Start("w1");
        cluster.Start("s3");
        cluster.Start("s4");
        Assert.Equal((0, 1), (cluster.Outputs("s3"), cluster.Outputs("s4")));

        cluster.Call("w1", "insist(1)");
        Assert.Equal(1, cluster.Outputs("s3"));
    }

    [Fact]
    [Long]
    public void A_verifier_that_also_attests_is_never_skipped()
    {
        var deployment = Spec("PrimaryBackup/matrix.deploy") + "[Dissemination] C -> R : UNTIL;";
        using var cluster = new UntilCluster(Repaired, deployment, absent: "r4");
        cluster.Call("c1", "submit(a)");
        Assert.Equal(1, cluster.Outputs("c1"));
        cluster.Start("r4");
        Assert.Contains(cluster.Peers.Frames, frame => frame is { From: "c1", To: "r4", Kind: FrameKind.Statement });
    }

    [Theory]
    [InlineData(Stopping, Unicast, false, 2)]
    [InlineData(Stopping, Unicast, true, 2)]
    [InlineData(Unicast, Stopping, false, 1)]
    [InlineData(Unicast, Stopping, true, 1)]
    public void A_revision_turns_UNTIL_on_or_off(string before, string after, bool fromSnapshot, int delivered)
    {
        using var cluster = new UntilCluster(Notes, before, "s2", "s3", "s4");
        cluster.Call("w1", "write(1)");
        cluster.Stop("w1", fromSnapshot);
        cluster.Revise(after);
        cluster.Start("w1");
        cluster.Start("s2");
        cluster.Call("w1", "write(2)");
        cluster.Start("s3");
        Assert.Equal(delivered, cluster.Outputs("s3"));
    }

    [Fact]
    public void A_plan_mentions_UNTIL_only_if_it_is_asked_for()
    {
        using var plain = new UntilCluster(PrimaryBackup, Spec("PrimaryBackup/relay.deploy"));
        using var stopping = new UntilCluster(PrimaryBackup, Spec("PrimaryBackup/relay.deploy") + " UNTIL;");
        Assert.DoesNotContain("until", Text(plain), StringComparison.OrdinalIgnoreCase);
        Assert.Contains("\"until\": true", Text(stopping));
        Assert.Null(((Runtime.Nodes.NodeCore)plain.Peers["c1"].Core).Promises);

        static string Text(UntilCluster cluster) =>
            System.Text.Encoding.UTF8.GetString(Runtime.Modules.Plans.PlanText.Write(cluster.Peers.Plan));
    }
}
