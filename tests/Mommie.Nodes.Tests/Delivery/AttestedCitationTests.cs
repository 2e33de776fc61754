using System.Runtime.CompilerServices;
using Mommie.Runtime.Hosting.Connections;
using Xunit;

namespace Mommie.Nodes.Tests.Delivery;

/// <summary>Attested statements arrive although every node, the parties included, remembers only four attestations.</summary>
public sealed class AttestedCitationTests
{
    private const string Macs = "[Authentication] * <-> * : HMAC-SHA256;";
    private const string Party = Macs + "[Non-repudiation] A -> * : TTP(z);";

    public static TheoryData<string> Deployments =>
        [
            Party,
            Macs + "[Non-repudiation] A -> * : MATRIX(W, 1);",
            "[Authentication] z -> K, J : TTP(y); * <-> * : HMAC-SHA256; [Non-repudiation] A -> * : TTP(z);",
            "[Authentication] A -> z : TTP(y); * <-> * : HMAC-SHA256; [Non-repudiation] A -> * : TTP(z);",
            "[Authentication] z <-> * : HMAC-SHA256; * -> * : TTP(z);",
            Party + "[Batching] * -> * : 4 / 5ms; [Dissemination] * -> * : FLOOD;",
        ];

    [Theory]
    [MemberData(nameof(Deployments))]
    public void Old_statements_are_cited_twice_over_without_their_issuer(string deployment)
    {
        using var court = new Court(deployment);
        court.Call("a", "write 20");
        court.Stop("a");
        court.Call("k", "file 1 10", 60_000);
        court.Call("j1", "refer", 60_000);
        Assert.All(["j1", "j2", "s"], name => Assert.Equal([1, 2, 3, 4, 5, 6, 7, 8, 9, 10], court.Drafts(name)));
        Assert.All(["k", "j1"], name => Assert.Equal(0, court.Peers[name].Status().Owed));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Tickets_survive_restarts(bool fromSnapshots)
    {
        using var court = new Court(Party);
        court.Call("a", "write 20");
        Restart(court, fromSnapshots, "k", "z");
        court.Call("k", "file 1 1");
        Restart(court, fromSnapshots, "j1", "z");
        court.Call("j1", "refer");
        Assert.Equal([1], court.Drafts("s"));
    }

    [Fact]
    public void The_tickets_of_a_message_that_had_to_wait_survive_a_crash()
    {
        using var court = new Court(
            "[Authentication] A -> K : TTP(y); * <-> * : HMAC-SHA256; [Non-repudiation] A -> * : TTP(z);"
        );
        court.Stop("y");
        court.Call("a", "write 20");
        court.Start("y");
        court.Peers.Run(60_000);
        Assert.Equal(20, court.Drafts("k").Length);

        court.Stop("a");
        Restart(court, isOrderly: false, "k");
        court.Call("k", "file 1 20", 60_000);
        Assert.Equal(20, court.Drafts("j1").Length);
    }

    [Fact]
    public void A_party_that_cites_attests_again_after_two_snapshots()
    {
        using var court = new Court(Macs + "[Non-repudiation] A -> * : TTP(k);");
        court.Call("a", "write 20");
        Restart(court, isOrderly: true, "k", "k");
        court.Call("k", "file 1 1");
        Assert.Equal([1], court.Drafts("j1"));
    }

    [Fact]
    public void A_cited_statement_is_attested_although_its_issuer_has_retired_it()
    {
        using var court = new Court(Party);
        court.Stop("z");
        court.Call("a", "plead");
        court.Start("z");
        court.Peers.Run(30_000);
        Assert.Equal([0], court.Drafts("j1"));
    }

    [Fact]
    public void Nobody_has_to_ask_if_the_party_is_connected()
    {
        using var court = new Court(Party);
        court.Call("a", "plead", 100);
        Assert.Equal([0], court.Drafts("j1"));
        court.Call("a", "write 2");
        Assert.DoesNotContain(court.Peers.Frames, frame => frame.Kind == FrameKind.Missing);
        Assert.Equal(2, court.Peers.Frames.Count(frame => frame is { From: "a", To: "k", Kind: FrameKind.Statement }));
    }

    [Fact]
    public void An_auditor_that_was_given_up_gets_the_attestations_that_were_not_retained_for_it()
    {
        using var court = new Court(Party);
        court.Stop("j2");
        court.Call("a", "write 1");
        court.Call("a", "write 20");
        court.Start("j2");
        court.Call("k", "file 2 2");
        Assert.Equal([2], court.Drafts("j2"));
    }

    [Fact]
    public void An_attestation_that_its_receiver_can_never_accept_does_not_stay_owed()
    {
        // w1 attests Drafts for z, and tells k too. k would need y's word for that, and has no such line from y.
        using var court = new Court(
            """
            [Authentication] A -> z : TTP(w1); w1 -> K : TTP(y); Appeal: y -> K : HMAC-SHA256; w1 -> y, z : HMAC-SHA256;
            A, K, J, S, z -> * : HMAC-SHA256; [Non-repudiation] A -> * : TTP(z);
            """
        );
        court.Call("a", "write 3");
        Assert.Equal([1, 2, 3], court.Drafts("k"));
        Assert.Equal(0, court.Peers["w1"].Status().Owed);
    }

    [Fact]
    [Integration]
    public void A_chain_delivers_after_a_long_absence_of_its_last_party()
    {
        using var court = new Court(
            "[Authentication] z -> K, J : TTP(y); * <-> * : HMAC-SHA256; [Non-repudiation] A -> * : TTP(z);"
        );
        court.Stop("y");
        court.Call("a", "write 20", 120_000);
        Restart(court, isOrderly: false, "k");
        court.Start("y");
        court.Peers.Run(120_000);
        Assert.Equal(20, court.Drafts("k").Length);
    }

    [Fact]
    public void A_statement_that_stays_unattested_does_not_starve_the_rest_of_its_batch()
    {
        // Only the Drafts of `write` name the senate, and so wait for z.
        using var court = new Court(
            Macs + "[Non-repudiation] A -> S : TTP(z); A -> * : ED25519; [Batching] A -> K : 1000 / 10s;"
        );
        court.Stop("z");
        court.Peers.Call("a", "write 100");
        court.Call("a", "offer 500", 15_000);
        Assert.Equal([500], court.Drafts("k"));
        Assert.Single(court.Peers.Frames, frame => frame.Kind == FrameKind.Batch);
    }

    [Fact]
    public void A_deferred_publication_is_freed_once_it_is_retired()
    {
        using var court = new Court(Party);
        court.Stop("z");
        court.Call("a", "write 1", 100);
        var publication = PendingPublication(court, "a", "k");
        while (court.Peers["a"].Outboxes.Any(outbox => outbox.Unacknowledged > 0))
            court.Peers.Run(1);

        // This retires the Draft while it waits for its retransmission.
        court.Call("a", "plead");
        court.Start("z");
        court.Peers.Run(30_000);
        GC.Collect();
        Assert.False(publication.IsAlive);
    }

    [Fact]
    public void An_issuer_without_a_log_sends_its_own_attestation_at_once()
    {
        using var court = new Court(Macs + "[Non-repudiation] A -> * : TTP(a);");
        court.Stop("a");
        court.Peers.Start("a");
        court.Peers.Connect("a", "k");
        court.Peers.Run(10);
        court.Call("a", "write 1", 10);
        Assert.Equal([1], court.Drafts("k"));
    }

    [Fact]
    public void A_party_attests_nothing_for_a_forged_ticket()
    {
        using var court = new Court(Party);
        court.Call("a", "write 20");
        court.Peers.Tamper = frame =>
            frame.Kind == FrameKind.Redemption
                ? frame with
                {
                    Content = [(byte)~frame.Content[0], .. frame.Content[1..]],
                }
                : frame;
        court.Call("k", "file 1 1");
        Assert.Contains(court.Peers.Frames, frame => frame.Kind == FrameKind.Redemption);
        Assert.Empty(court.Drafts("j1"));
    }

    [Fact]
    public void An_issuer_vouches_for_no_statement_that_a_receiver_makes_up()
    {
        using var court = new Court(Party);
        court.Stop("z");
        court.Peers.Tamper = frame =>
            frame.Kind == FrameKind.Missing ? frame with { Content = [.. frame.Content[..^1], 0x7E] } : frame;
        court.Call("a", "plead");
        court.Start("z");
        court.Peers.Run(30_000);
        Assert.Contains(court.Peers.Frames, frame => frame is { To: "a", Kind: FrameKind.Missing });
        Assert.DoesNotContain(court.Peers.Frames, frame => frame.Kind == FrameKind.Reminder);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference PendingPublication(Court court, string issuer, string verifier) =>
        new(court.Peers[issuer].Outboxes.Single(outbox => outbox.Verifier.Name == verifier).All.Single());

    private static void Restart(Court court, bool isOrderly, params string[] names)
    {
        foreach (var name in names)
        {
            court.Stop(name, isOrderly);
            court.Start(name);
        }
    }
}
