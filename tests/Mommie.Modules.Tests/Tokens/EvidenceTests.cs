using Mommie.Runtime;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Xunit;
using static Mommie.Modules.Tests.Tokens.Deployments;

namespace Mommie.Modules.Tests.Tokens;

/// <summary>Evidence convinces an auditor exactly where the plan says so.</summary>
public sealed class EvidenceTests
{
    [Fact]
    public void An_auditor_refuses_evidence_that_would_not_convince_the_next_one()
    {
        var deployment = Of(
            [Line(Everybody, Everybody, "HMAC-SHA256")],
            [Line("c", "r2", "ED25519"), Line("c", "r3", "ECDSA-P256")]
        );
        var whole = deployment.Sealed(Said("c", "r1", Set("r2 r3")), "r2");

        // The message ends with two tokens, each behind its scheme, and the number of citations.
        const int Token = 2 + 64;
        byte[] stripped =
        [
            .. whole[..^(2 + (2 * Token) + 4)],
            1,
            0,
            .. whole[^((2 * Token) + 4)..^(Token + 4)],
            0,
            0,
            0,
            0,
        ];
        Assert.Equal("its evidence for another auditor is missing", deployment.Open("r2", stripped).Refusal);
        Assert.Null(deployment.Open("r2", whole).Refusal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_relay_on_a_channel_cannot_add_citations_to_the_message_of_another(bool isBatch)
    {
        var deployment = Of([Line(Everybody, Everybody, "ED25519")]);
        var carrier = Said("c", "r1", Auditors.NoOne);
        var (one, other) = (Said("c", "r3", Set("r1"), "one"), Said("c", "r3", Set("r1"), "two"));
        byte[] Sealed(WireStatement cited) =>
            isBatch ? deployment.SealedTogether([carrier], "r1", cited) : deployment.Sealed(carrier, "r1", cited);

        // The token over the whole follows a batch, and precedes the citations of a single message.
        var (genuine, changed) = (Sealed(one), Sealed(other));
        var cut = isBatch ? 0 : deployment.Sealed(carrier, "r1").Length + 2 + 64;
        byte[] spliced = isBatch ? [.. changed[..^(2 + 2 + 64)], 0, 0] : [.. genuine[..cut], .. changed[cut..]];
        Assert.Null(deployment.Open("r1", genuine, channel: "r2").Refusal);
        Assert.Null(deployment.Open("r1", spliced, channel: "c").Refusal);
        Assert.Equal("its citations are not authenticated", deployment.Open("r1", spliced, channel: "r2").Refusal);
    }

    [Fact]
    public void An_issuer_cites_to_its_verifier_under_Plain()
    {
        var deployment = Of([Line(Everybody, Everybody, "Plain")]);
        var own = Said("c", "r1", Set("r1"));
        var (refusal, opened) = deployment.Open(
            "r1",
            deployment.Sealed(Said("c", "r1", Auditors.NoOne), "r1", own),
            "c"
        );
        Assert.Null(refusal);
        Assert.Contains(new(own, true), opened);
    }

    [Fact]
    public void A_statement_that_only_its_issuer_verifies_is_signed_for_its_auditors()
    {
        var deployment = Of([Line(Everybody, Everybody, "ED25519")]);
        var own = Said("c", "c", Set("r1 r2"));
        Assert.Contains(
            new(own, true),
            deployment.Open("r1", deployment.Sealed(Said("c", "r1", Auditors.NoOne), "r1", own)).Opened
        );
        Assert.Contains(
            new(own, true),
            deployment.Open("r2", deployment.Sealed(Said("r1", "r2", Auditors.NoOne), "r2", own)).Opened
        );
    }

    private static readonly PlanLine Codes = Line(Everybody, Everybody, "HMAC-SHA256");

    // The first line of [Authentication], that of [Non-repudiation], who audits a request to r1 and r2, and whether r3 or d, to
    // whom r1 cites it, is convinced.
    [Theory]
    [InlineData("HMAC-SHA256", "c -> r1 r2 r3 : ED25519", "r3", "r3", true)]
    [InlineData("HMAC-SHA256", "c -> r1 r2 r3 : RSA", "r1 r2 r3", "r3", true)]
    [InlineData("HMAC-SHA256", "c -> r3 : GROUP-HMAC-SHA256", "r3", "r3", false)] // r1 cannot check it: refused before it is cited
    [InlineData("HMAC-SHA256", "c -> r1 r2 r3 : GROUP-HMAC-SHA256", "r3", "r3", true)]
    [InlineData("HMAC-SHA256", "c -> r1 r2 r3 : ED25519", "r3 d", "d", false)]
    [InlineData("HMAC-SHA256", "c -> r1 r2 r3 : ED25519", "r1", "r3", false)]
    [InlineData("HMAC-SHA256", "c -> r1 r2 r3 : HMAC-SHA256", "r3", "r3", false)]
    [InlineData("HMAC-SHA256", "r1 -> r3 : ED25519", "r3", "r3", false)]
    [InlineData("HMAC-SHA256", "", "r3", "r3", false)]
    [InlineData("ED25519", "", "r3", "r3", true)]
    [InlineData("ED25519", "", "ANYONE", "d", true)]
    [InlineData("Plain", "", "r3", "r3", false)]
    [InlineData("Plain", "c -> r3 : ECDSA-P256", "r3", "r3", true)]
    [InlineData("HMAC-SHA256", "c -> * : ED25519", "ANYONE", "d", true)]
    [InlineData("HMAC-SHA256", "c -> r1 r2 r3 : ED25519", "ANYONE", "r3", true)]
    [InlineData("HMAC-SHA256", "c -> r1 r2 r3 : ED25519", "ANYONE", "d", false)]
    [InlineData("HMAC-SHA256", "c -> * : ED25519", "", "d", false)]
    public void What_is_cited_convinces(
        string authentication,
        string evidence,
        string auditors,
        string receiver,
        bool convinces
    )
    {
        var deployment = Of([Line("c", "r1 r2", authentication), Codes], evidence == "" ? [] : [Parse(evidence)]);
        var request = Said("c", "r1 r2", auditors == "ANYONE" ? Auditors.Anyone : Set(auditors));
        var channel = authentication == "Plain" ? "c" : null;
        var accepted = deployment.Open("r1", deployment.Sealed(request, "r1"), channel).Refusal is null;

        var order = Said("r1", receiver, Auditors.NoOne, "an order");
        var (refusal, opened) = deployment.Open(receiver, deployment.Sealed(order, receiver, request, request));
        Assert.Null(refusal);
        Assert.Equal(convinces ? [new(request, true), new(order, false)] : [new OpenedStatement(order, false)], opened);
        Assert.True(accepted || !convinces);
    }

    [Fact]
    public void A_verifier_checks_the_evidence_before_it_accepts_the_statement_as_auditable()
    {
        var deployment = Of([Codes], [Line("c", "r1 r2 r3", "ED25519")]);
        var request = Said("c", "r1", Set("r3"));
        var message = deployment.Sealed(request, "r1");
        Assert.Null(deployment.Open("r1", message).Refusal);

        // A client that makes good codes and bad evidence, or none.
        var wrong = (byte[])message.Clone();
        wrong[^5] ^= 1;
        Assert.Equal("its evidence is invalid", deployment.Open("r1", wrong).Refusal);
        var unaware = deployment.With(p => p with { NonRepudiation = [] });
        Assert.Equal("its evidence is missing", deployment.Open("r1", unaware.Sealed(request, "r1")).Refusal);
    }

    [Fact]
    public void A_node_that_is_only_an_auditor_accepts_by_evidence_alone()
    {
        var deployment = Of([Codes], [Line("c", "r1 r2 r3", "ED25519")]);
        var request = Said("c", "r1", Set("r3"));
        var (refusal, opened) = deployment.Open("r3", deployment.Sealed(request, "r1"));
        Assert.Null(refusal);
        Assert.Equal(new(request, false), Assert.Single(opened));
        Assert.NotNull(deployment.Open("r2", deployment.Sealed(request, "r1")).Refusal);
        Assert.NotNull(deployment.Open("r3", deployment.Sealed(Said("c", "r1", Set("r2")), "r1")).Refusal);
    }

    [Fact]
    public void Evidence_for_some_auditors_does_not_stand_for_others()
    {
        var lines = new[] { Line("c", "r3", "ED25519"), Line("c", "d", "ECDSA-P256") };
        var deployment = Of([Codes], lines);
        var request = Said("c", "r1", Set("r3 d"));
        var partly = deployment.With(p => p with { NonRepudiation = [Line("c", "r3 d", "ED25519"), lines[1]] });
        Assert.Equal("its evidence is missing", deployment.Open("r1", partly.Sealed(request, "r1")).Refusal);
        Assert.Null(deployment.Open("r1", deployment.Sealed(request, "r1")).Refusal);
    }

    [Fact]
    public void A_signature_is_made_once_and_checked_once()
    {
        var deployment = Of([Codes], [Line(Everybody, Everybody, "RSA")]);
        var request = Said("c", "r1 r2", Set("r1 r2 r3"));
        var first = deployment.Sealed(request, "r1");
        var second = deployment.Sealed(request, "r2");
        Assert.Equal(first[^260..], second[^260..]);
        Assert.Null(deployment.Open("r1", first).Refusal);
        Assert.Null(deployment.Open("r2", second).Refusal);

        // r2 holds what r1 cites, and has checked it: its order's own signature is the only new one.
        var order = Said("r1", "r2", Set("r2 r3"), "an order");
        Assert.Null(deployment.Open("r2", deployment.Sealed(order, "r2", request)).Refusal);
        Assert.Equal(2, deployment["r2"].SignatureChecks);
    }

    [Fact]
    public void Evidence_that_was_forgotten_does_not_travel()
    {
        var deployment = Of([Codes], [Line("c", Everybody, "ED25519")]);
        var request = Said("c", "r1 r2", Set("r2 r3"));
        var order = Said("r1", "r3", Auditors.NoOne, "an order");
        Assert.Null(deployment.Open("r1", deployment.Sealed(request, "r1")).Refusal);
        Assert.Equal(2, deployment.Open("r3", deployment.Sealed(order, "r3", request)).Opened.Count);
        Assert.Equal(1, deployment["r1"].EvidenceCount);
        deployment["r1"].Forget(request);
        Assert.Equal(0, deployment["r1"].EvidenceCount);
        Assert.Single(deployment.Open("r3", deployment.Sealed(order, "r3", request)).Opened);
    }

    [Fact]
    public void An_issuer_has_room_for_so_much_evidence_and_takes_none_from_others()
    {
        var deployment = Of([Codes], [Line(Everybody, Everybody, "ED25519")]);
        using var small = new Notary(deployment.Plan, RecordTypes, "r1", deployment.Keys.Of("r1"), 700);
        var opened = new List<OpenedStatement>();
        var refusals = Enumerable
            .Range(0, 4)
            .Select(i => small.Open(deployment.Sealed(Said("c", "r1", Set("r2"), $"{i}"), "r1"), null, opened))
            .ToList();
        Assert.Equal([true, true, true, false], refusals.Select(r => r is null));
        Assert.Null(small.Open(deployment.Sealed(Said("r2", "r1", Set("r3")), "r1"), null, opened));

        small.Forget(Said("c", "r1", Set("r2"), "1"));
        Assert.Null(small.Open(deployment.Sealed(Said("c", "r1", Set("r2"), "3"), "r1"), null, opened));
    }

    [Fact]
    public void Cited_evidence_is_charged_to_the_citer()
    {
        var deployment = Of([Codes], [Line(Everybody, Everybody, "ED25519")]);
        using var small = new Notary(deployment.Plan, RecordTypes, "r2", deployment.Keys.Of("r2"), 700);
        var requests = Enumerable.Range(0, 5).Select(i => Said("c", "r1", Set("r2"), $"{i}")).ToArray();
        Assert.All(requests, r => Assert.Null(deployment.Open("r1", deployment.Sealed(r, "r1")).Refusal));
        var order = Said("r1", "r2", Set(""), "an order");
        bool Accepts(byte[] message) => small.Open(message, null, []) is null;

        Assert.Equal([true, true, true, false], requests[..4].Select(r => Accepts(deployment.Sealed(order, "r2", r))));
        Assert.True(Accepts(deployment.Sealed(Said("c", "r2", Set("r3")), "r2")));
        small.Forget(requests[0]);
        Assert.True(Accepts(deployment.Sealed(order, "r2", requests[4])));
    }

    [Fact]
    public void Nobody_but_the_sender_makes_a_node_check_what_a_message_cites()
    {
        var deployment = Of([Codes], [Line(Everybody, Everybody, "ED25519")]);
        var requests = Enumerable.Range(10, 40).Select(i => Said("c", "r1", Set("r2"), $"request {i}")).ToArray();
        Assert.All(requests, r => Assert.Null(deployment.Open("r1", deployment.Sealed(r, "r1")).Refusal));
        var order = Said("r1", "r2", Set("r3"), "an order");
        var alone = deployment.Sealed(order, "r2");
        var citing = deployment.Sealed(order, "r2", requests);

        // All parts are genuine, and one statement less is cited than the sender said.
        var size = (citing.Length - alone.Length - 34) / 40;
        byte[] spliced = [.. citing[..(alone.Length - 4)], 39, .. citing[(alone.Length - 3)..^size]];
        Assert.Equal("its citations are not authenticated", deployment.Open("r2", spliced).Refusal);
        Assert.InRange(deployment["r2"].SignatureChecks, 0, Notary.MostSignaturesOfStrangers);
        Assert.Equal(41, deployment.Open("r2", citing).Opened.Count);
    }

    [Fact]
    public void An_issuer_is_not_sent_its_own_statements_and_believes_none_that_others_show_it()
    {
        var deployment = Of([Codes], [Line(Everybody, Everybody, "ED25519")]);
        var request = Said("c", "r1", Auditors.Anyone);
        Assert.Null(deployment.Open("r1", deployment.Sealed(request, "r1")).Refusal);
        var reply = Said("r1", "c", Auditors.NoOne, "a reply");
        Assert.Single(deployment.Open("c", deployment.Sealed(reply, "c", request)).Opened);
        Assert.NotNull(deployment.Open("c", deployment.Sealed(request, "r1")).Refusal);
    }

    [Fact]
    public void A_node_cites_its_own_statements()
    {
        var deployment = Of([Codes], [Line(Everybody, Everybody, "ED25519")]);
        var first = Said("r1", "r2", Set("r3"), "a prepare");
        var second = Said("r1", "r3", Auditors.NoOne, "a commit");
        Assert.Equal(
            [new(first, true), new(second, false)],
            deployment.Open("r3", deployment.Sealed(second, "r3", first, second)).Opened
        );
    }

    private static PlanLine Parse(string line)
    {
        var parts = line.Split([" -> ", " : "], StringSplitOptions.None);
        return parts[1] == "*"
            ? Line(parts[0], "", parts[2]) with
            {
                Anyone = true,
            }
            : Line(parts[0], parts[1], parts[2]);
    }
}
