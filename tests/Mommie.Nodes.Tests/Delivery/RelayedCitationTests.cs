using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Modules.Tokens.Lines;
using Mommie.Runtime.Modules.Tokens.Texts;
using Mommie.Runtime.Wire;
using Mommie.Simulation;
using Xunit;
using Frame = Mommie.Nodes.Tests.Chunks.Frame;

namespace Mommie.Nodes.Tests.Delivery;

/// <summary>No relay and no acknowledgement ends the delivery of a statement before its citations have arrived.</summary>
public sealed class RelayedCitationTests
{
    private const string Signed = "[Authentication] * <-> * : ED25519; [Dissemination] K -> J : ";

    [Theory]
    [InlineData("OPTIMISTIC(j1) 1s;")]
    [InlineData("PULL(j1) 1s;")]
    public void A_relay_that_strips_the_citations_only_delays_them(string stages)
    {
        using var court = new Court(Signed + stages);
        court.Peers.Tamper = frame => Relayed(frame, message => Strip(court, message));
        court.Call("a", "write 1");
        court.Call("k", "file 1 1");
        Assert.Contains(court.Peers.Frames, frame => frame is { From: "j2", Kind: FrameKind.Accepted });
        Assert.Equal([1], court.Drafts("j2"));
    }

    [Theory]
    [InlineData("OPTIMISTIC(j1) 1s;")]
    [InlineData("PULL(j1) 1s;")]
    [InlineData("FLOOD 1s;")]
    public void A_carrier_that_is_published_again_brings_its_new_citations_by_its_stages(string stages)
    {
        using var court = new Court(Signed + stages);
        court.Call("a", "write 2");
        court.Call("k", "file 1 1");
        court.Call("k", "file 2 2");
        Assert.Equal([1, 2], court.Drafts("j2"));
        Assert.DoesNotContain(court.Peers.Frames, frame => frame is { From: "k", Kind: FrameKind.Statement });
    }

    [Fact]
    public void A_stale_message_does_not_pass_for_the_new_one()
    {
        using var court = new Court(Signed + "OPTIMISTIC(j1) 1s;");
        byte[]? first = null;
        court.Peers.Tamper = frame => Relayed(frame, message => first ??= message);
        court.Call("a", "write 2");
        court.Call("k", "file 1 1");
        court.Call("k", "file 2 2");
        Assert.Equal([1, 2], court.Drafts("j2"));
    }

    [Fact]
    public void An_acknowledgement_from_before_a_RETIRE_does_not_count_after_it()
    {
        using var court = new Court(Signed + "OPTIMISTIC(j1) 1s;");
        court.Call("a", "write 1");
        court.Call("k", "file 1 1");
        var stale = court.Peers.Frames.First(frame => frame is { From: "j2", Kind: FrameKind.Accepted });
        court.Peers.Tamper = frame => frame is { From: "j2", Kind: FrameKind.Accepted } ? stale : frame;
        court.Call("k", "file 1 1");
        Assert.Single(court.Peers.Frames, frame => frame is { From: "k", To: "j2", Kind: FrameKind.Statement });
    }

    [Fact]
    public void A_message_whose_id_a_relay_has_dropped_is_sent_again_directly()
    {
        using var court = new Court(Signed + "OPTIMISTIC(j1) 1s;");
        court.Peers.Tamper = frame => Rewrite(frame, envelopes => envelopes.FindAll(e => e.Receivers.Length > 0));
        court.Call("a", "write 1");
        court.Call("k", "file 1 1");
        Assert.Equal([1], court.Drafts("j2"));
        Assert.Single(court.Peers.Frames, f => f is { From: "k", To: "j2", Kind: FrameKind.Statement });
    }

    [Theory]
    [InlineData("A -> K, J : GROUP-HMAC-SHA256; A -> K, S : GROUP-HMAC-SHA256;")]
    [InlineData("A -> J : ED25519; A -> S : TTP(z);")]
    public void An_auditor_passes_on_the_evidence_for_the_next_one(string lines)
    {
        using var court = new Court("[Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] " + lines);
        court.Call("a", "write 1");
        court.Call("k", "file 1 1");
        court.Call("j1", "refer");
        Assert.Equal([1], court.Drafts("s"));
    }

    [Theory]
    [InlineData("OPTIMISTIC(j1) 1s;", false)]
    [InlineData("OPTIMISTIC(j1) 1s;", true)]
    [InlineData("PULL(j1) 1s;", false)]
    [InlineData("FLOOD 1s;", false)]
    public void No_node_forwards_a_message_in_its_own_name(string stages, bool isBatch)
    {
        using var court = new Court(Signed + stages);
        var principals = court.Peers.Plan.Principals.Select(p => new Runtime.Principal(p.Name)).ToList();
        var (j1, j2) = (principals.IndexOf(new("j1")), principals.IndexOf(new("j2")));
        var single = new SingleMessage(
            new(principals[j1], [principals[j2]], Runtime.Auditors.NoOne, 0, new byte[] { 7 }),
            [0, 0]
        ).Write(new(new(principals), recordTypes: 3));
        var forgery = isBatch
            ? [Sealer.Batch, .. BitConverter.GetBytes(single.Length - 1), .. single[1..], 0, 0]
            : single;
        court.Peers.Tamper = frame =>
            frame.To == "j1" ? Rewrite(frame, envelopes => [new([j2], forgery), .. envelopes], sender: "k") : frame;

        court.Call("a", "write 1");
        court.Call("k", "file 1 1");
        var carriers = court.Peers.Frames.Where(frame => frame.Content.AsSpan().IndexOf(forgery) >= 0);
        Assert.Equal(["k"], carriers.Select(frame => frame.From));
        Assert.Equal([1], court.Drafts("j2"));
    }

    private static Frame Relayed(Frame frame, Func<byte[], byte[]> change) =>
        Rewrite(frame, all =>
            all.ConvertAll(e => e.Receivers.Length == 0 ? e : e with { Message = change(e.Message) })
        );

    private static Frame Rewrite(Frame frame, Func<List<Envelope>, List<Envelope>> change, string sender = "j1")
    {
        if (
            (frame.From, frame.Kind) != (sender, FrameKind.Envelopes)
            || Envelopes.Read(frame.Content) is not var (passing, all)
        )
            return frame;
        var output = new FrameBuffer();
        Envelopes.Write(output, passing, change(all));
        return frame with { Content = output.TakeFrames()[0].Content };
    }

    private static byte[] Strip(Court court, byte[] message)
    {
        var plan = court.Peers.Plan;
        var principals = new PrincipalTable(plan.Principals.Select(p => new Runtime.Principal(p.Name)));
        var codec = new StatementCodec(principals, recordTypes: 3);
        return SingleMessage.Read(codec, new LineTable(plan, principals, []).Schemes, message)!.Write(codec);
    }
}
