using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>Which principals a deployment may rely on, and where a program may mention them.</summary>
public sealed class TrustedPartyTests
{
    private const string Attested = """
        [Principals]
        v1 : Vault; h1 : Host;
        [Authentication]
        * <-> * : HMAC-SHA256;
        [Non-repudiation]
        U -> * : TTP(PARTY);
        [Constants]

        """;

    [Theory]
    [InlineData("H RESTART; V RESTART AT MOST 0;", "v1", "", true)]
    [InlineData("H RESTART; V RESTART AT MOST 0;", "h1", "", false)]
    [InlineData("H RESTART; V RESTART AT MOST 0;", "keeper", "keeper = v1;", true)]
    [InlineData("H RESTART; V RESTART AT MOST 0;", "keeper", "", false)]
    [InlineData("H RESTART; V RESTART AT MOST 1;", "v1", "", false)]
    [InlineData("H RESTART; V RESTART AT MOST k;", "v1", "k = 0;", true)]
    [InlineData("H RESTART; V RESTART AT MOST k;", "v1", "k = 1;", false)]
    [InlineData("H RESTART; V RESTART AT MOST k;", "v1", "", false)]
    [InlineData("H RESTART AT MOST 0; V RESTART;", "v1", "", true)]
    [InlineData("H AMNESIA; V RESTART AT MOST 0;", "v1", "", true)]
    [InlineData("H AMNESIA; V AMNESIA AT MOST 0;", "v1", "", true)]
    [InlineData("H RESTART; V AMNESIA AT MOST 0;", "v1", "", false)]
    public void A_party_may_attest_if_a_bound_of_zero_keeps_it_from_restarting(
        string faults,
        string party,
        string constants,
        bool isProved
    )
    {
        var program = $$"""
            PROGRAM Deposits
            ROLE User U;
            ROLE Host H;
            ROLE Vault V SUBSET OF H;
            CONST Int k;
            CONST Host keeper;
            FAULTS { {{faults}} }
            RECORD Deposit { }
            NODE User IN U { INIT @@{ PUBLISH [ME, H, H] Deposit(); @@} }
            NODE Host IN H { STABLE VAR Bool paid <- FALSE; WHEN [_, ME, H] Deposit d @@{ paid <- TRUE; @@} }
            """;
        var deployment = Attested.Replace("PARTY", party, StringComparison.Ordinal) + constants;
        AssertVerdict(Verification.Verify(program, deployment, models: false), isProved, "MOM3032");
    }

    [Theory]
    [InlineData("R UNION { log }", "", "z", true)]
    [InlineData("audience()", "", "z", true)]
    [InlineData("R UNION { pair.2 }", "", "z", true)]
    [InlineData("R", "INVARIANT I : log IN R", "r1", true)]
    [InlineData("R", "INVARIANT I : log IN R", "z", false)]
    [InlineData("R", "INVARIANT I : pair.2 IN R", "z", false)]
    [InlineData("audience()", "INVARIANT I : audience() == R", "z", false)]
    [InlineData("IF log IN R THEN R ELSE { ME }", "", "z", false)]
    [InlineData("R MINUS { log }", "", "z", false)]
    public void A_constant_may_name_a_trusted_party_only_to_address_it(
        string verifiers,
        string property,
        string principal,
        bool isProved
    )
    {
        var program = $$"""
            PROGRAM Logged
            ROLE Replica R;
            CONST PRINCIPAL log;
            CONST (Int, PRINCIPAL) pair;
            RECORD Entry { }
            FUNCTION SET<PRINCIPAL> audience() = R UNION { log };
            NODE Replica IN R { INIT @@{ PUBLISH [ME, {{verifiers}}, NOONE] Entry(); PUBLISH [ME, R, NOONE] Entry(); @@} }
            {{property}}
            """;
        var deployment = $"""
            [Principals]
            r1 : Replica; z : TRUSTED;
            [Constants]
            log = {principal}; pair = (1, log);
            [Authentication]
            * <-> * : ED25519;
            """;
        AssertVerdict(Verification.Verify(program, deployment, models: false), isProved, "MOM3040");
    }

    private static void AssertVerdict(VerifyReport report, bool isProved, string code)
    {
        var codes = report.Diagnostics.Select(d => d.Code);
        Assert.Equal(
            (isProved, !isProved),
            (report.Deployments.Any(d => d.Verdict == ProofVerdict.Proved), codes.Contains(code))
        );
    }
}
