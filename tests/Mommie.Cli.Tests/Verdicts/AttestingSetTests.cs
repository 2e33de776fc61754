using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

public sealed class AttestingSetTests
{
    private const string Orders = """
        PROGRAM Orders
        ROLE Client C;
        ROLE Replica R;
        CONST Int f;
        ASSUME f >= 1 && COUNT(R) == 3 * f + 1;
        FAULTS { C BYZANTINE; R BYZANTINE AT MOST f; }
        RECORD Order { }
        NODE Client IN C { INIT @@{ PUBLISH [ME, R, ANYONE] Order(); @@} }
        NODE Replica IN R {
          VAR Bool seen <- FALSE;
          TRANSITION Take WHEN [_, ME, ANYONE] Order @@{ seen <- TRUE; @@}
        }
        """;

    [Theory]
    [InlineData(
        "C <-> R : HMAC-SHA256; R <-> R : HMAC-SHA256; [Non-repudiation] C -> * : MATRIX(R, f);",
        @"r\d has not attested"
    )]
    [InlineData("C -> R : MATRIX(R, f);", "R must attest it")]
    public void An_attack_names_the_set_or_one_of_its_members(string lines, string expected)
    {
        using var scratch = new Scratch();
        var deployment = scratch.Write("d.deploy", $"DEPLOYMENT d FOR Orders [Authentication] {lines}");
        var output = Tool.Run(
            "verify",
            scratch.Write("Orders.mommie", Orders),
            "--deployment",
            deployment,
            "--format",
            "json"
        ).Output;
        Assert.Matches(expected, output);
        Assert.DoesNotMatch(@"[ ""]s (has not|must|cannot|->)", output);
    }
}
