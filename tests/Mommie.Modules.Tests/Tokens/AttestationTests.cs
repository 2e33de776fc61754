using Mommie.Runtime;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Modules.Tokens.Attesting;
using Mommie.Runtime.Nodes;
using Xunit;
using static Mommie.Modules.Tests.Tokens.Deployments;

namespace Mommie.Modules.Tests.Tokens;

/// <summary>Statements that convince because others say that they were said.</summary>
public sealed class AttestationTests
{
    private static readonly PlanLine Codes = Line(Everybody, Everybody, "HMAC-SHA256");

    private static PlanLine By(string from, string to, string attesters, int liars) =>
        Line(from, to, "HMAC-SHA256") with
        {
            Mechanisms = [new($"BY({attesters})", PlanKeys.Attested, attesters.Split(' '), liars)],
        };

    [Fact]
    public void A_statement_is_believed_when_its_party_has_attested_it()
    {
        var deployment = Of([Codes], [By("c", "r1 r2", "d", 0)]);
        var request = Said("c", "r1", Set("r2"));
        Assert.Equal([new Principal("d")], deployment["c"].Attestations!.PartiesOf(request));

        var (refusal, _) = deployment.Open("r1", deployment.Sealed(request, "r1"));
        Assert.NotNull(refusal);
        var awaited = deployment["r1"].Attestations!.Awaited;
        Assert.NotNull(awaited);

        // The party itself is none of those whom the statement is for.
        Assert.Null(deployment["d"].Open(deployment.Sealed(request, "d"), null, new List<OpenedStatement>()));
        var attestation = Assert.Single(deployment["d"].Attestations!.TakeOwed());
        Assert.Equal(Set("r1 r2"), attestation.Verifiers);
        Tell(deployment, attestation, "r1");
        Assert.Equal([awaited], deployment["r1"].Attestations!.TakeComplete());
        Assert.Null(deployment.Open("r1", deployment.Sealed(request, "r1")).Refusal);

        // What r1 cites convinces r2 only when the party has told r2, too.
        var order = Said("r1", "r2", Auditors.NoOne, "an order");
        Assert.NotNull(deployment.Open("r2", deployment.Sealed(order, "r2", request)).Refusal);
        Tell(deployment, attestation, "r2");
        var (_, opened) = deployment.Open("r2", deployment.Sealed(order, "r2", request));
        Assert.Equal([new(request, true), new(order, false)], opened);
    }

    [Theory]
    [InlineData("r1", false)] // the receiver's own word, and that of one that may lie
    [InlineData("r1 r2", true)]
    public void So_many_have_to_attest_as_there_are_without_the_liars(string others, bool isBelieved)
    {
        var deployment = Of([Codes], [By("c", "r1 r2 r3 d", "r1 r2 r3 d", 1)]);
        var request = Said("c", "r1 r2 r3 d", Set("r1 r2 r3 d"));
        foreach (var other in others.Split(' '))
        {
            Assert.NotNull(deployment.Open(other, deployment.Sealed(request, other)).Refusal);
            Tell(deployment, Assert.Single(deployment[other].Attestations!.TakeOwed()), "d");
        }

        Assert.Equal(isBelieved, deployment.Open("d", deployment.Sealed(request, "d")).Refusal is null);
    }

    [Fact]
    public void More_than_can_lie_make_others_attest()
    {
        var deployment = Of([Codes], [By("c", "r1 r2 r3 d", "r1 r2 r3 d", 1)]);
        var request = Said("c", "r1 r2 r3 d", Set("r1 r2 r3 d"));
        foreach (var (other, owed) in (ValueTuple<string, int>[])[("r1", 0), ("r2", 1)])
        {
            _ = deployment.Open(other, deployment.Sealed(request, other));
            Tell(deployment, Assert.Single(deployment[other].Attestations!.TakeOwed()), "d");
            Assert.Equal(owed, deployment["d"].Attestations!.TakeOwed().Count);
        }
    }

    [Fact]
    public void Who_is_no_party_attests_in_vain()
    {
        var deployment = Of([Codes], [By("c", "r1 r2", "d", 0)]);
        var request = Said("c", "r1", Set("r2"));
        var text = deployment["c"].TextOf(request).ToArray();
        Tell(deployment, new(new("r3"), Set("r1"), Auditors.NoOne, RecordTypes.Count, text), "r1");
        Assert.NotNull(deployment.Open("r1", deployment.Sealed(request, "r1")).Refusal);
    }

    [Fact]
    public void A_party_is_believed_by_the_word_of_another()
    {
        // d tells r3 what c said; r1 knows it from r3 alone.
        var deployment = Of([By("d", "r1", "r3", 0), Codes], [By("c", "r1", "d", 0)]);
        var request = Said("c", "r1", Set("r1"));
        Assert.Null(deployment["d"].Open(deployment.Sealed(request, "d"), null, new List<OpenedStatement>()));
        var first = Assert.Single(deployment["d"].Attestations!.TakeOwed());
        Assert.Equal([new Principal("r3")], deployment["d"].Attestations!.PartiesOf(first));
        Assert.Null(deployment["r3"].Open(deployment.Sealed(first, "r3"), null, new List<OpenedStatement>()));
        Assert.NotNull(deployment.Open("r1", deployment.Sealed(request, "r1")).Refusal);
        Tell(deployment, Assert.Single(deployment["r3"].Attestations!.TakeOwed()), "r1");
        Assert.Null(deployment.Open("r1", deployment.Sealed(request, "r1")).Refusal);
    }

    [Fact]
    public void A_line_to_somebody_else_does_not_vouch_for_a_party()
    {
        // r3 makes up an attestation of d, and names r2 beside r1, because r2 believes d by r3's word.
        var deployment = Of([By("d", "r2", "r3", 0), Codes], [By("c", "r1", "d", 0)]);
        var request = Said("c", "r1", Set("r1"));
        var invented = AttestationOf(deployment, request, "d", "r1 r2");
        Tell(deployment, AttestationOf(deployment, invented, "r3", "r1"), "r1");
        Assert.NotNull(deployment.Open("r1", deployment.Sealed(request, "r1")).Refusal);
    }

    [Fact]
    public void An_auditor_waits_for_no_attestation_that_it_can_do_without()
    {
        var deployment = Of([Line("c", "r1", "ED25519"), By("c", "r2", "d", 0), Codes]);
        Assert.Null(deployment.Open("r3", deployment.Sealed(Said("c", "r1 r2", Set("r3")), "r3")).Refusal);
    }

    [Fact]
    public void A_trusted_party_needs_no_evidence_for_a_statement_that_anyone_may_audit()
    {
        var deployment = Of(
                [By("c", "r1", "d", 0), Codes],
                [Line("c", "r1 r2 r3", "ED25519"), Line("c", "d", "ECDSA-P256")]
            )
            .With(WithTrustedOnlooker);
        var request = Said("c", "r1", Auditors.Anyone);

        Assert.Null(deployment["d"].Open(deployment.Sealed(request, "d"), null, new List<OpenedStatement>()));
        Tell(deployment, Assert.Single(deployment["d"].Attestations!.TakeOwed()), "r1");
        Assert.Null(deployment.Open("r1", deployment.Sealed(request, "r1")).Refusal);
    }

    [Fact]
    public void Nor_does_it_wait_for_the_attestation_of_such_a_citation()
    {
        var deployment = Of([Codes], [By("c", Everybody, "r3", 0)]).With(WithTrustedOnlooker);
        var licence = Said("c", "r1", Auditors.Anyone);
        var order = Said("c", "r1 d", Auditors.NoOne, "an order");

        Assert.Null(deployment.Open("d", deployment.Sealed(order, "d", licence)).Refusal);
        Assert.NotNull(
            deployment.Open("r2", deployment.Sealed(Said("c", "r2", Auditors.NoOne), "r2", licence)).Refusal
        );
    }

    [Fact]
    public void A_party_takes_nobody_s_word_for_what_it_has_attested_itself()
    {
        // The line from d to everybody also matches d as the receiver.
        var deployment = Of([By("d", "c d", "r3", 0), Codes], [By("c", "r2", "d", 0)]);
        var forged = Said("c", "r1", Set("r2"));
        var invented = AttestationOf(deployment, forged, "d", "c d");
        Tell(deployment, AttestationOf(deployment, invented, "r3", "d"), "d");

        deployment["d"].Attestations!.Repeat(deployment["c"].TextOf(forged).ToArray(), new byte[TicketKey.TicketSize]);
        Assert.Empty(deployment["d"].Attestations!.TakeOwed());
    }

    [Fact]
    public void A_snapshot_has_the_tickets_that_a_later_message_may_rely_on()
    {
        var attestations = Of([Codes], [By("c", "r2", "d", 0)])["r1"].Attestations!;
        var ticket = new byte[TicketKey.TicketSize];
        attestations.Cache.AddTicket(4, "before its attestation", ticket);
        attestations.Cache.Pin("of a waiting message");
        attestations.Cache.RestoreTicket(4, "of a waiting message", ticket);

        Assert.Equal(
            ["before its attestation", "of a waiting message"],
            attestations.Tickets.Select(t => t.Name).Order()
        );
    }

    [Fact]
    public void A_cycle_of_lines_does_not_make_a_set_attest_without_end()
    {
        var deployment = Of([By(Everybody, "d", "r1 r2 r3", 0), Codes]);
        var pending = new Queue<WireStatement>([Said("c", "d", Auditors.NoOne)]);
        var count = 0;
        for (; count < 1_000 && pending.TryDequeue(out var statement); count++)
        {
            foreach (var party in deployment[statement.Issuer.Name].Attestations!.PartiesOf(statement))
            {
                deployment[party.Name]
                    .Open(deployment.Sealed(statement, party.Name), null, new List<OpenedStatement>());
                deployment[party.Name].Attestations!.TakeOwed().ToList().ForEach(pending.Enqueue);
            }
        }

        // The statement, three attestations, and two of each of those.
        Assert.Equal(1 + 3 + 6, count);
    }

    [Fact]
    public void An_attestation_is_no_evidence()
    {
        // Whoever holds the group key of d's line to r3 could have made this.
        var deployment = Of([Line("d r1", "r3", "GROUP-HMAC-SHA256"), Codes], [By("c", "r1", "d", 0)]);
        var text = deployment["c"].TextOf(Said("c", "r1", Set("r1"))).ToArray();
        var shown = new WireStatement(new("d"), Set("r3"), Auditors.Of(Set("r1")), RecordTypes.Count, text);
        Assert.NotNull(deployment.Open("r1", deployment.Sealed(shown, "r1")).Refusal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Replay_decides_again_only_what_an_earlier_release_has_logged(bool wasAccepted)
    {
        var deployment = Of([Codes], [By("c", "r1", "d", 0)]);
        deployment["r1"].Attestations!.RecallsOnlyAccepted = wasAccepted;
        var message = deployment.Sealed(Said("c", "r1", Set("r1")), "r1");
        Assert.Equal(wasAccepted, deployment["r1"].Recall(message, null, new List<OpenedStatement>()) is null);
    }

    [Fact]
    public void Attestations_of_attestations_without_end_are_no_message()
    {
        // Each says of the next that it was said: 100,000 of them, 12 bytes each.
        const int Count = 100_000;
        var message = new byte[1 + (12 * Count) + 6];
        message[0] = 1;
        for (var i = 0; i < Count; i++)
        {
            var text = message.AsSpan(1 + (12 * i));
            BitConverter.TryWriteBytes(text[2..], (ushort)RecordTypes.Count);
            BitConverter.TryWriteBytes(text[8..], 12 * (Count - i - 1));
        }

        Assert.NotNull(Of([Codes]).Open("r1", message).Refusal);
    }

    private static Plan WithTrustedOnlooker(Plan plan)
    {
        var changed = plan with
        {
            Principals = [.. plan.Principals.Select(p => p.Name == "d" ? p with { Role = null } : p)],
            Roles = [.. plan.Roles.Where(role => role.Name != "Onlooker")],
        };
        return changed with { DeploymentHash = PlanText.HashOf(changed) };
    }

    private static WireStatement AttestationOf(
        Deployments deployment,
        WireStatement statement,
        string party,
        string receivers
    ) =>
        new(
            new(party),
            Set(receivers),
            Auditors.NoOne,
            RecordTypes.Count,
            deployment[party].TextOf(statement).ToArray()
        );

    private static void Tell(Deployments deployment, WireStatement attestation, string receiver) =>
        Assert.Null(deployment.Open(receiver, deployment.Sealed(attestation, receiver)).Refusal);
}
