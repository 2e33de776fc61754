using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

public sealed class OutputClaimTests : IDisposable
{
    private const string Once = "INVARIANT Once : FORALL r IN R : LEN(ORDER(r.deliver)) <= 1";
    private const string Sent =
        "INVARIANT Sent : FORALL r IN R : FORALL d IN r.deliver : PUBLISHED [d.1, _, _] Note(d.2)";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private string Save(string claims, string body = "EMIT deliver(s, m.n);") =>
        scratch.Write(
            "Notes.mommie",
            $$"""
            PROGRAM Notes
            ROLE Sender S;
            ROLE Receiver R;
            RECORD Note { Int n; }
            NODE Sender IN S {
              INPUT send(Int n);
              TRANSITION Send ON send(n) @@{ PUBLISH [ME, R, NOONE] Note(n); @@}
            }
            NODE Receiver IN R {
              OUTPUT deliver(Sender from, Int n);
              TRANSITION Deliver WHEN [s S == 1, ME, NOONE] Note m @@{ {{body}} @@}
            }
            MODEL two { S = { s1 }; R = { r1 }; INPUT send AT MOST 2; }
            {{claims}}
            """
        );

    private static void Expect(ExitCode code, string pattern, Outcome outcome)
    {
        Assert.Matches(pattern, outcome.Output + outcome.Error);
        Assert.Equal(code, outcome.Code);
    }

    [Theory]
    [Long]
    [InlineData("verify", "holds in MODEL two")]
    [InlineData("prove", "Sent +proved for every size")]
    public void A_claim_sees_what_is_emitted(string command, string verdict)
    {
        Expect(ExitCode.Ok, verdict, Tool.Run(command, Save(Sent)));
        Expect(ExitCode.Refuted, "Sent is violated", Tool.Run(command, Save(Sent, "EMIT deliver(s, m.n + 1);")));
    }

    [Fact]
    public void The_order_has_every_emission() =>
        Expect(ExitCode.Refuted, @"ORDER\(r.deliver\) = SEQ\{\(s1, \d\), \(s1, \d\)\}", Tool.Run("verify", Save(Once)));

    [Fact]
    public void A_temporal_property_sees_what_is_emitted()
    {
        const string Arrives =
            "PROPERTY Arrives : FORALL s IN S, r IN R : PUBLISHED [s, _, _] Note(1) LEADSTO (s, 1) IN r.deliver";
        Expect(ExitCode.Ok, "holds", Tool.Run("verify", Save(Arrives)));
        Expect(ExitCode.Refuted, "Arrives is violated", Tool.Run("verify", Save(Arrives, "EMIT deliver(s, 0);")));
    }

    [Fact]
    public void The_simulator_judges_what_real_nodes_emit()
    {
        var deployment = scratch.Write(
            "lan.deploy",
            "DEPLOYMENT lan FOR Notes\n[Principals]\n  s1 : Sender;\n  r1 : Receiver;\n[Authentication]\n  S <-> R : HMAC-SHA256;\n"
        );
        var program = Save($"{Sent}\n{Once}");
        var trace = scratch.PathOf("run.jsonl");
        Expect(ExitCode.Refuted, "Once", Tool.Run("simulate", program, "--deployment", deployment, "--trace", trace));
        Assert.Contains("all valid", Tool.Run("replay", program, trace).Output);
    }

    [Fact]
    public void An_output_that_a_loop_over_a_set_emits_has_no_order()
    {
        const string Loop = "FOREACH (t IN S) { EMIT deliver(t, m.n); }";
        Expect(ExitCode.Input, "MOM2111: this OUTPUT has no defined order", Tool.Run("verify", Save(Once, Loop)));
        Expect(ExitCode.Ok, "holds", Tool.Run("verify", Save(Sent, Loop)));
    }

    [Fact]
    public void A_claim_about_outputs_changes_neither_the_hash_nor_the_generated_nodes()
    {
        string Generated(string claims, string folder)
        {
            Assert.Equal(ExitCode.Ok, Tool.Run("generate", Save(claims), "-o", scratch.PathOf(folder)).Code);
            return string.Concat(Directory.GetFiles(scratch.PathOf(folder)).Order().Select(File.ReadAllText));
        }

        var plain = Generated("", "plain");
        Assert.Matches(new Regex("[0-9a-f]{64}"), plain);
        Assert.Equal(plain, Generated($"{Sent}\n{Once}", "claimed"));
    }
}
