using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>What a restart or a duplicate keeps and loses. Each row differs from its neighbour in one rule.</summary>
public sealed class RestartTests
{
    private const string Voter = """
        PROGRAM Voter
        ROLE Peer P;
        FAULTS { CLAUSES }
        NODE Peer IN P {
          KIND VAR Bool voted <- FALSE;
          GHOST VAR Int votes <- 0;
          TRANSITION Vote WHERE !voted @@{ voted <- TRUE; votes <- votes + 1; @@}
        }
        INVARIANT Claim : CLAIM
        MODEL m { P = { a, b }; ITEM }
        """;

    private const string Once = "FORALL p IN P : p.votes <= 1";
    private const string OneOnce = "EXISTS p IN P : p.votes <= 1";

    private const string Sender = """
        PROGRAM Sender
        ROLE Client C;
        ROLE Server S;
        DURATION retry;
        RECORD Request { }
        NODE Client IN C {
          STABLE VAR Bool sent <- FALSE;
          TRANSITION Send WHERE !sent @@{ sent <- TRUE; PUBLISH [ME, S, NOONE] Request(); @@}
          CLIENT
        }
        NODE Server IN S {
          VAR Int served <- 0;
          TRANSITION Serve WHEN [c C == 1, ME, NOONE] Request r
          @@{ served <- served + 1; RETIRE [_, ME, NOONE] Request; @@}
        }

        """;

    private const string Resend = "INIT @@{ IF (sent) { PUBLISH [ME, S, NOONE] Request(); } @@}";
    private const string Retry = "TRANSITION Retry WHERE sent AFTER retry @@{ PUBLISH [ME, S, NOONE] Request(); @@}";

    [Theory]
    [InlineData("P RESTART;", "", "", Once, false)]
    [InlineData("P RESTART;", "STABLE", "", Once, true)]
    [InlineData("P RESTART;", "", "RESTARTS AT MOST 0;", Once, true)]
    [InlineData("P AMNESIA;", "STABLE", "", Once, false)]
    [InlineData("P RESTART;", "", "RESTARTS AT MOST 1;", OneOnce, true)]
    [InlineData("P RESTART;", "", "RESTARTS AT MOST 2;", OneOnce, false)]
    [InlineData("P RESTART AT MOST 1;", "", "RESTARTS AT MOST 2;", OneOnce, true)]
    [InlineData("P RESTART; P AMNESIA AT MOST 1;", "STABLE", "RESTARTS AT MOST 2;", OneOnce, true)]
    [InlineData("P RESTART;", "", "", "CORRECT(P) == P", true)]
    public void A_restart_resets_volatile_variables_but_no_ghost(
        string clauses,
        string kind,
        string item,
        string claim,
        bool holds
    )
    {
        var model = Verification.Verify(VoterWith(clauses, kind, item, claim)).Models[0];
        Assert.Equal(holds ? ModelVerdict.Holds : ModelVerdict.Violated, model.Verdict);
        if (model.Violated is { } run)
            Assert.True(Replays(VoterWith(clauses, kind, item, claim), run));
    }

    [Theory]
    [InlineData("STABLE", 0)]
    [InlineData("", 1)]
    public void Prove_takes_restarts_into_account(string kind, int exitCode) =>
        Assert.Equal(
            exitCode,
            (int)
                Tool.RunWith(
                    VoterWith("P RESTART;", kind, "", "FORALL p IN P : p.votes == IF p.voted THEN 1 ELSE 0"),
                    "prove",
                    "-"
                ).Code
        );

    [Theory]
    [InlineData("", "", true)]
    [InlineData("C RESTART;", "", false)]
    [InlineData("C RESTART;", Resend, true)]
    [InlineData("S RESTART;", "", true)]
    public void A_restart_ends_its_nodes_promises_and_renews_those_to_it(string clause, string client, bool holds)
    {
        var program =
            SenderWith(client)
            + $$"""
                FAULTS { {{clause}} }
                PROPERTY Served : FORALL s IN S : EVENTUALLY ALWAYS s.served > 0
                MODEL m { C = { c1 }; S = { s1 }; }
                """;
        var model = Verification.Verify(program).Models[0];
        Assert.Equal(holds ? ModelVerdict.Holds : ModelVerdict.Violated, model.Verdict);
        if (model.Violated is { } run)
        {
            Assert.Contains("after c1's restart", run.Diagnostic.Message, StringComparison.Ordinal);
            Assert.True(Replays(program, run));
        }
    }

    [Theory]
    [InlineData("", "INVARIANT I : FORALL s IN S : s.served <= 1", ModelVerdict.Holds)]
    [InlineData("DUPLICATES AT MOST 1;", "INVARIANT I : FORALL s IN S : s.served <= 1", ModelVerdict.Violated)]
    [InlineData("DUPLICATES AT MOST 1;", "INVARIANT I : FORALL s IN S : s.served <= 2", ModelVerdict.Holds)]
    [InlineData(
        "DUPLICATES AT MOST 1;",
        "PROPERTY I : FORALL s IN S : EVENTUALLY s.served == 2",
        ModelVerdict.Violated
    )]
    public void A_duplicate_is_counted_never_due_and_may_use_a_retired_statement(
        string item,
        string claim,
        ModelVerdict verdict
    )
    {
        var program = $"{SenderWith("")}{claim}\nMODEL m {{ C = {{ c1 }}; S = {{ s1 }}; {item} }}";
        Assert.Equal(verdict, Verification.Verify(program).Models[0].Verdict);
    }

    [Theory]
    [InlineData(Retry, "", true)]
    [InlineData(Retry, "DUPLICATES AT MOST 1;", false)]
    [InlineData("", "", false)]
    public void A_retry_that_sends_nothing_is_reported(string client, string item, bool warns)
    {
        var program =
            $"{SenderWith(client)}INVARIANT I : FORALL s IN S : s.served <= 2\nMODEL m {{ C = {{ c1 }}; S = {{ s1 }}; {item} }}";
        Assert.Equal(warns, Verification.Verify(program).Diagnostics.Any(d => d.Code == "MOM4036"));
    }

    [Fact]
    public void A_result_from_before_a_restart_remains_a_possible_lie()
    {
        const string program = """
            PROGRAM Forgetful
            ROLE Server S; ROLE Client C; ROLE Rogue B;
            FAULTS { S RESTART; B BYZANTINE; }
            TYPE Result;
            EXTERN Result run();
            RECORD Gone { Result res; }
            RECORD Reply { Result res; }
            NODE Server IN S {
              STABLE VAR OPTION<Result> last <- NIL;
              INIT @@{ IF (last == NIL) { Result r <- run(); last <- SOME(r); } ELSE { Result r <- VALUE(last); PUBLISH [ME, C, NOONE] Gone(r); } @@}
            }
            NODE Client IN C {
              VAR Bool fooled <- FALSE;
              TRANSITION Take WHEN [S >= 1, ME, NOONE] Gone g ANDWHEN [B >= 1, ME, NOONE] Reply y {{ res == g.res; }}
              @@{ fooled <- TRUE; @@}
            }
            INVARIANT I : FORALL c IN C : !c.fooled
            MODEL m { S = { s1 }; C = { c1 }; B = { b1 }; EXTERN FREE; }
            """;
        Assert.Equal("I", Verification.Verify(program).Models[0].Violated?.Property);
    }

    [Fact]
    public void A_role_that_restarts_cannot_attest()
    {
        var program = SenderWith("") + "FAULTS { S RESTART; }";
        var report = Verification.Verify(
            program,
            "DEPLOYMENT d FOR Sender\n[Authentication]\nC -> S : MATRIX(S, 0);",
            models: false
        );
        Assert.Contains(report.Diagnostics, d => d.Code == "MOM3032");
    }

    [Theory]
    [Long]
    [InlineData("0", "", true)]
    [InlineData("k", "ASSUME k == 0;", true)]
    [InlineData("k", "ASSUME k == 1;", false)]
    [InlineData("1", "", false)]
    public void The_prover_knows_who_never_restarts(string bound, string assumption, bool isProved)
    {
        var program = $$"""
            PROGRAM Elders
            ROLE Peer P;
            ROLE Elder E SUBSET OF P;
            CONST Int k;
            {{assumption}}
            FAULTS { P RESTART; E RESTART AT MOST {{bound}}; }
            NODE Peer IN P {
              VAR Bool voted <- FALSE;
              STABLE VAR Bool hasVoted <- FALSE;
              TRANSITION Vote WHERE !voted @@{ voted <- TRUE; hasVoted <- TRUE; @@}
            }
            INVARIANT Remembers : FORALL e IN E : e.voted == e.hasVoted
            """;
        var options = new ProveOptions { Invariants = ["Remembers"], TimeLimit = TimeSpan.FromSeconds(60) };
        var report = Verifier.Prove(
            new("P.mommie", program),
            options,
            new Progress<Progress>(),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(
            isProved ? ProofVerdict.Proved : ProofVerdict.Refuted,
            report.Induction!.Invariants.Single().Verdict
        );
    }

    [Fact]
    public void The_new_words_remain_names()
    {
        const string program = """
            PROGRAM Names
            ROLE RESTART AMNESIA;
            CONST Int RESTARTS; CONST Int DUPLICATES; CONST Int START;
            FAULTS { AMNESIA CRASH; }
            RECORD EXPECT { }
            NODE RESTART IN AMNESIA {
              INIT @@{ PUBLISH [ME, ME, NOONE] EXPECT(); @@}
              WHEN [_, ME, NOONE] EXPECT STABLE
              VAR Int SCENARIO <- START;
            }
            INVARIANT I : FORALL p IN AMNESIA : p.SCENARIO == RESTARTS + DUPLICATES
            MODEL m { AMNESIA = { a }; RESTARTS = 1; DUPLICATES = 2; START = 3; }
            """;
        var report = Verification.Verify(program);
        Assert.Equal(Verdict.Ok, report.Verdict);
        Assert.DoesNotContain(report.Diagnostics, d => d.Code == "MOM2906");
    }

    /// <summary>Whether <c>replay</c> accepts the run.</summary>
    internal static bool Replays(string program, Violation run) =>
        Traces.ReplayMerged(new("P.mommie", program), [new SourceText("run.jsonl", run.Recorded)], new()).Accepted;

    private static string SenderWith(string client) => Sender.Replace("CLIENT", client, StringComparison.Ordinal);

    private static string VoterWith(string clauses, string kind, string item, string claim) =>
        Voter
            .Replace("CLAUSES", clauses, StringComparison.Ordinal)
            .Replace("KIND", kind, StringComparison.Ordinal)
            .Replace("ITEM", item, StringComparison.Ordinal)
            .Replace("CLAIM", claim, StringComparison.Ordinal);
}
