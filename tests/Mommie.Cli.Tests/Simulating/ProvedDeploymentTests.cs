using Mommie.Cli.Tests.Executable;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>The simulator finds nothing wrong with these proved deployments.</summary>
[Integration]
public sealed class ProvedDeploymentTests
{
    private const string Program = """
        PROGRAM Alarm
        ROLE Sensor S;
        ROLE Guard G;
        ROLE Chief C SUBSET OF G;
        ASSUME COUNT(S) == 1 && COUNT(G) == 2 && COUNT(C) == 1;
        RECORD Ping { }
        RECORD Ring { }
        NODE Sensor IN S {
          INPUT trip();
          TRANSITION Trip ON trip() @@{ PUBLISH [ME, G, NOONE] Ping(); FOREACH (c IN C) { PUBLISH [ME, c, AUDITORS] Ring(); } @@}
        }
        NODE Guard IN G {
          VAR Bool awake <- FALSE;
          TRANSITION Wake WHEN [s S == 1, ME, NOONE] Ring @@{ awake <- TRUE; @@}
        }
        """;

    [Theory]
    [Long]
    // Anybody can send Ring to a guard that is no chief, whose INTAKE test drops it.
    [InlineData("NOONE", "[Channels] S <-> C : TLS; [Authentication] Ring: S -> G : Plain; S -> G : HMAC-SHA256;")]
    // The verifier is the only auditor, and needs no evidence.
    [InlineData("C", "[Authentication] S -> G : HMAC-SHA256; [Non-repudiation] S -> G : Plain;")]
    public void Is_simulated_without_a_violation(string auditors, string deployment)
    {
        using var scratch = new Scratch();
        var outcome = Tool.Run([
            "simulate",
            scratch.Write("Alarm.mommie", Program.Replace("AUDITORS", auditors)),
            "--deployment",
            scratch.Write("alarm.deploy", deployment),
            "--no-invariants",
            "--steps",
            "2000",
        ]);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
    }
}
