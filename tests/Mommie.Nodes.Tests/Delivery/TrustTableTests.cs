using Mommie.Runtime.Hosting.Connections.Security;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Nodes.Tests.Delivery;

/// <summary>The prover's table of trusted lines, as plans carry it.</summary>
public sealed class TrustTableTests
{
    private const string Grouped =
        "[Authentication] Draft: J -> K : GROUP-HMAC-SHA256, ED25519; A -> K : TTP(z); A -> W : MATRIX(W, 1); "
        + "K <-> J : RSA, HMAC-SHA512; * <-> z : HMAC-SHA256; [Non-repudiation] A -> * : ED25519, MATRIX(J, 0);";

    [Fact]
    public void Nodes_with_a_plan_of_an_earlier_release_trust_what_the_prover_covers()
    {
        var plan = Court.PlanOf(Grouped);
        Assert.Equal(plan.Trust!.Where(entry => entry.Mechanism is not null), TrustTable.Implied(plan));
    }

    [Fact]
    public void A_plan_with_only_pairwise_keys_and_signatures_stays_as_earlier_releases_read_it()
    {
        var plan = Court.PlanOf("[Authentication] A -> K : ED25519; K -> A : RSA; K -> J : HMAC-SHA256;");
        Assert.DoesNotContain("trust", System.Text.Encoding.UTF8.GetString(PlanText.Write(plan)));
        Assert.False(TrustTable.HasOutdatedProof(plan));
    }

    [Theory]
    [InlineData("A -> K : ED25519;", true)]
    [InlineData("A -> K : TTP(z); A, K <-> z : HMAC-SHA256;", true)]
    [InlineData("A -> K : ED25519; [Channels] A -> K : TLS;", false)]
    [InlineData("A -> K : TTP(z); A, K <-> z : HMAC-SHA256; [Channels] K -> A : TLS;", true)]
    public void A_pair_that_no_line_gives_a_key_gets_a_connection_key(string lines, bool hasKey)
    {
        var plan = Court.PlanOf("[Authentication] " + lines);
        Assert.True(PlanText.TryRead(PlanText.Write(plan), out var read, out var error), error);
        Assert.Equal(hasKey, PlannedKey.Of(read).ContainsKey("HMAC-SHA256.a.k"));
        Assert.Null(
            HandshakeKeys.FindMissing(
                plan with
                {
                    Principals = [.. plan.Principals.Select(p => p with { Address = "localhost:1" })],
                }
            )
        );
    }

    [Fact]
    public void A_stored_plan_is_outdated_until_a_revision_brings_the_table()
    {
        var proposed = Court.PlanOf(Grouped);
        var stored = proposed with { Trust = null };
        stored = stored with { DeploymentHash = PlanText.HashOf(stored) };
        Assert.True(TrustTable.HasOutdatedProof(stored));
        Assert.Empty(PlanRevisions.Conflicts(stored, proposed));
        Assert.False(PlanRevisions.HasSettingsOf(stored, proposed));

        Assert.True(
            PlanText.TryRead(PlanText.Write(PlanRevisions.Revise(stored, proposed, 1)), out var revised, out var error),
            error
        );
        Assert.True(PlanRevisions.IsIntact(revised));
        Assert.False(TrustTable.HasOutdatedProof(revised));
        Assert.Equal(PlannedKey.Of(stored).Keys, PlannedKey.Of(revised).Keys);
    }
}
