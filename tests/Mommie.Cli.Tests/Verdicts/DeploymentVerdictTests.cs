using Mommie.Api;
using Xunit;
using static Mommie.Cli.Tests.Verdicts.Verification;

namespace Mommie.Cli.Tests.Verdicts;

public sealed class DeploymentVerdictTests
{
    private static string Zones(string declarations) =>
        $$"""
            PROGRAM Zones
            ROLE Host H;
            ROLE Gateway G SUBSET OF H;
            ROLE Store D SUBSET OF H;
            CONST Int f;
            FAULTS { G BYZANTINE AT MOST f; }
            {{declarations}}
            RECORD Ping { }
            NODE Host IN H { INPUT go(); ON go() @@{ PUBLISH [ME, H, NOONE] Ping(); @@} WHEN [p H == 1, ME, NOONE] Ping }
            """;

    private static string GroupKey(int faults) =>
        $"[Constants] f = {faults};\n[Authentication] D <-> D : GROUP-HMAC-SHA256; H <-> H : HMAC-SHA256;";

    [Theory]
    [Long]
    [InlineData("")]
    [InlineData("ASSUME COUNT(H) == 4;")]
    [InlineData("ASSUME COUNT(H) == 5 && COUNT(G) == 4 && COUNT(D) == 4;")]
    public void A_member_of_two_subset_roles_holds_the_group_key(string assumption) =>
        Assert.Equal(Verdict.Refuted, Verify(Zones(assumption), GroupKey(1)).Verdict);

    [Fact]
    [Integration]
    public void Roles_that_are_assumed_disjoint_give_no_attack() =>
        Assert.Contains(
            Verify(Zones("ASSUME G INTERSECT D == {};"), GroupKey(1)).Verdict,
            new[] { Verdict.Ok, Verdict.Undecided }
        );

    [Fact]
    public void A_negative_bound_on_faults_proves_nothing()
    {
        var report = Verify(Zones(""), GroupKey(-1));
        Assert.Equal(Verdict.Error, report.Verdict);
        Assert.Contains(report.Diagnostics, d => d.Code == "MOM3028");
    }

    [Fact]
    public void Primes_are_allowed_in_every_name()
    {
        const string program = """
            PROGRAM Primes
            ROLE User' U';
            ROLE Host' H';
            CONST Host' main';
            CONST Int f';
            FAULTS { U' BYZANTINE AT MOST f'; }
            RECORD Ping' { }
            NODE User' IN U' { INPUT go'(); ON go'() @@{ PUBLISH [ME, main', NOONE] Ping'(); @@} }
            NODE Host' IN H' { WHEN [u' U' == 1, ME, NOONE] Ping' }
            """;
        const string deployment = """
            [Principals] notary' : TRUSTED; relay' : TRUSTED;
            [Authentication] U' -> H' : TTP(notary'); U' -> notary' : RSA;
            notary' -> H' : TTP(relay'); notary' -> relay' : RSA; relay' -> H' : RSA;
            """;
        Assert.Equal(Verdict.Ok, Verify(program, deployment).Verdict);
    }
}
