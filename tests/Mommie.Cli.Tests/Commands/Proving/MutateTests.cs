using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

public sealed class MutateTests
{
    /// <summary>The README's election, repaired.</summary>
    private const string Election = """
        PROGRAM Election
        ROLE Candidate C;
        ROLE Voter V;
        ASSUME COUNT(V) == 4;
        FAULTS { V BYZANTINE AT MOST 1; }
        RECORD Vote { Candidate choice; }
        NODE Voter IN V {
          VAR Bool voted <- FALSE;
          INPUT vote(Candidate c);
          TRANSITION Cast ON vote(c) WHERE !voted
          @@{ voted <- TRUE; PUBLISH [ME, c, NOONE] Vote(c); @@}
        }
        NODE Candidate IN C {
          VAR Bool leader <- FALSE;
          TRANSITION Win WHEN [V >= 3, ME, NOONE] Vote(ME)
          @@{ leader <- TRUE; @@}
        }
        INVARIANT OneLeader : FORALL a IN C, b IN C : a.leader && b.leader => a == b
        MODEL small { C = { c1, c2 }; V = { v1, v2, v3, v4 }; }
        """;

    /// <summary>Has a site of each kind, and several things that must not be changed.</summary>
    private const string Store = """
        PROGRAM Store
        ROLE Peer P;
        CONST Peer BOSS;
        FAULTS { P RESTART AT MOST 1; }
        RECORD Put { Int n; Int tag; }
        FUNCTION Bool claimed(Int n) = n >= 0 && n < 9;
        FUNCTION Bool small(Int n) = (n + 1) <= (2);
        NODE Peer IN P {
          STABLE VAR Int top <- 0;
          GHOST VAR Int most <- 0;
          VAR MAP<Int, Int> seen <- MAP{ 0: 0 };
          INIT @@{ IF (ME == BOSS) { PUBLISH [ME, P, NOONE] Put(1, 0); PUBLISH [ME, P, NOONE] Put(2, 1); } @@}
          TRANSITION Take
          WHEN [BOSS, ME, NOONE] Put p {{ tag == 0; /* only these; */ }}
          WHERE (p.n > top || FALSE) && claimed(p.n) && small(p.n)
          @@{
            top <- p.n
              + seen[p.tag];
            IF (top > 0) { most <- MAX({ most, top }); }
            ASSERT top < 5;
          @@}
        }
        INVARIANT Kept : FORALL p IN P : p.top == p.most && claimed(p.top)
        MODEL two { P = { p1, p2 }; BOSS = p1; }
        """;

    [Fact]
    public void The_bug_of_the_README_is_planted_and_caught()
    {
        var lowered = Mutants(Election).Single(m => m.Kind == "smaller-quorum");
        Assert.Equal(("caught", "OneLeader", "small"), (lowered.Result, lowered.Reason, lowered.Model));
        Assert.Equal("  TRANSITION Win WHEN [V >= 2, ME, NOONE] Vote(ME)", Assert.Single(lowered.After));
    }

    [Fact]
    [Integration]
    public void With_one_candidate_it_survives_and_the_prover_gives_a_MODEL_that_catches_it()
    {
        var alone = Election.Replace("{ c1, c2 }", "{ c1 }");
        var lowered = Assert.Single(
            Mutants(alone, "--only", "Candidate.Win.smaller-quorum", "--prove", "--proof-time", "10min")
        );
        Assert.Equal(("survived", "OneLeader"), (lowered.Result, lowered.Proof!.Refutes));
        Assert.Equal(
            "caught",
            Assert.Single(Mutants(alone + "\n" + lowered.Proof.ModelText, "--only", lowered.Name)).Result
        );
    }

    [Fact]
    public void What_only_serves_an_ASSERT_is_not_changed()
    {
        const string Checked = """
            PROGRAM Checked
            ROLE Peer P;
            RECORD Ping { Int n; }
            NODE Peer IN P {
              VAR Bool heard <- FALSE;
              INPUT go();
              PROCEDURE check(Bool ok) @@{ ASSERT ok; @@}
              TRANSITION Go ON go() WHERE 0<=-1+1 @@{
                Bool fine <- COUNT(P) < 5;
                IF (COUNT(P) > 0) { check(fine && 1 < 2); }
                heard <- KNOWN [_, ME, NOONE] Ping {{ n == 1; }} || TRUE;
              @@}
            }
            INVARIANT Either : FORALL q IN P : q.heard || !q.heard
            MODEL one { P = { p }; }
            """;
        Assert.Equal(
            ["condition", "comparison", "assignment", "constraint"],
            Mutants(Checked).Where(m => m.Result != "skipped").Select(m => m.Kind)
        );
    }

    [Fact]
    public void Each_kind_is_planted_but_not_in_claims_or_ghosts() =>
        Assert.Equal(
            [
                "raises the fault bound `1` by one",
                "has < for <= in `(n + 1) <= (2)`",
                "drops STABLE",
                "drops the condition `ME == BOSS`",
                "accepts any issuer instead of `BOSS`",
                "drops the constraint `tag == 0;`",
                "drops the condition `p.n > top || FALSE`",
                "has >= for > in `p.n > top`",
                "drops the condition `claimed(p.n)`",
                "drops the condition `small(p.n)`",
                "drops the assignment `top <- p.n + seen[p.tag];`",
            ],
            Mutants(Store).Select(m => m.Description.Replace("`(p.n > top || FALSE)`", "`p.n > top || FALSE`"))
        );

    [Fact]
    public void Orders_and_the_arms_of_a_MATCH_get_bugs_too()
    {
        const string Ranked = """
            PROGRAM Ranked
            ROLE Peer P;
            ENUM State { Idle, Best(Int n) }
            NODE Peer IN P {
              VAR State state <- Idle;
              TRANSITION Pick WHERE (0, 2) > (0, 1) @@{
                MATCH state { Idle { state <- Best(GREATEST i IN 1 .. 2 BY 0, i); } ELSE { } }
              @@}
            }
            INVARIANT Two : FORALL p IN P : p.state != Best(1)
            REACHABLE Picked : EXISTS p IN P : p.state != Idle
            MODEL one { P = { a }; }
            """;
        Assert.Equal(
            [
                ("condition", "survived"),
                ("comparison", "survived"),
                ("tie-break", "caught"),
                ("assignment", "caught"),
                ("extreme", "caught"),
                ("tie-break", "evaluation error"),
            ],
            Mutants(Ranked).Select(m => (m.Kind, m.Result))
        );
    }

    [Theory]
    [InlineData(Election)]
    [InlineData(Store)]
    public void A_mutant_that_is_written_out_has_the_same_result_in_verify(string program) =>
        AssertAgreement(program, Mutants(program));

    [Theory]
    [Long]
    [InlineData("Paxos")]
    [InlineData("Bracha")]
    public void So_have_those_of_the_bundled_protocols(string name)
    {
        var program = File.ReadAllText(Repository.PathOf($"specs/{name}/{name}.mommie"));
        AssertAgreement(program, Mutants(program));
    }

    [Fact]
    public void An_evaluation_error_is_listed_apart()
    {
        var mutants = Mutants(Store.Replace(" && small(p.n)", ""));
        Assert.Equal("evaluation error", mutants.Single(m => m.Kind == "constraint").Result);
        Assert.Equal("Kept", mutants.Single(m => m.Kind == "stable").Reason);
    }

    [Fact]
    public void Names_do_not_depend_on_other_lines()
    {
        var edited = Store
            .Replace("  TRANSITION Take", "  TRANSITION Idle WHERE top > 7\n\n  // Now.\n  TRANSITION Take")
            .Replace("p.n > top", "p.n>top");
        Assert.Subset(Mutants(edited).Select(m => m.Name).ToHashSet(), Mutants(Store).Select(m => m.Name).ToHashSet());
    }

    [Fact]
    public void A_limit_makes_a_mutant_undecided_and_never_caught()
    {
        var (code, output) = Mutate(Election, "--max-states", "1", "--only", "Candidate.Win.larger-quorum");
        Assert.Equal(ExitCode.Undecided, code);
        Assert.Contains("undecided: Candidate.Win.larger-quorum", output);
    }

    [Fact]
    public void A_survivor_is_shown_as_a_diff_and_as_a_SARIF_result()
    {
        string[] only = ["--only", "Candidate.Win.assignment"];
        var (code, output) = Mutate(Election, only);
        Assert.Equal(ExitCode.Refuted, code);
        Assert.Contains("  - @@{ leader <- TRUE; @@}\n  + @@{  @@}\n", output);

        using var sarif = JsonDocument.Parse(Mutate(Election, [.. only, "--format", "sarif"]).Output);
        var result = Assert.Single(sarif.RootElement.GetProperty("runs")[0].GetProperty("results").EnumerateArray());
        Assert.Equal("MOM4110", result.GetProperty("ruleId").GetString());
        Assert.Equal(
            16,
            result
                .GetProperty("locations")[0]
                .GetProperty("physicalLocation")
                .GetProperty("region")
                .GetProperty("startLine")
                .GetInt32()
        );
    }

    [Fact]
    public void The_original_must_hold()
    {
        var (code, output) = Mutate(Election.Replace("V >= 3", "V >= 2"));
        Assert.Equal(ExitCode.Input, code);
        Assert.Contains("MOM4112: the program itself is refuted in MODEL small: OneLeader", output);
        Assert.Contains("MOM4113", Mutate(Election, "--only", "Nobody").Output);
    }

    [Fact]
    public void A_mutant_of_an_imported_file_is_written_as_one_program()
    {
        using var place = new Scratch();
        place.Write("Election.mommie", Election);
        var program = place.Write("Variant.mommie", "PROGRAM Variant\nIMPORT \"Election.mommie\";\n");
        var name = Mutants(Election).Single(m => m.Kind == "smaller-quorum").Name;
        Assert.Contains("Election.mommie(15): OneLeader", Tool.Run("mutate", program, "--only", name, "--all").Output);

        using var elsewhere = new Scratch();
        Assert.Equal(
            ExitCode.Refuted,
            Tool.Run("verify", elsewhere.Write("M.mommie", Tool.Run("mutate", program, "--write", name).Output)).Code
        );
    }

    private static void AssertAgreement(string program, List<Mutant> mutants)
    {
        Assert.Contains(mutants, m => m.Result == "caught");
        Assert.Contains(mutants, m => m.Result == "survived");
        foreach (var mutant in mutants)
        {
            using var place = new Scratch();
            var expected = mutant.Result switch
            {
                "survived" => ExitCode.Ok,
                "skipped" => ExitCode.Input,
                "undecided" => ExitCode.Undecided,
                _ => ExitCode.Refuted,
            };
            var outcome = Tool.Run("verify", place.Write("M.mommie", Mutate(program, "--write", mutant.Name).Output));
            // A gap catches no mutant.
            var hasGap = outcome.Code == ExitCode.Undecided && outcome.Output.Contains("add this line");
            var verdict = hasGap ? ExitCode.Ok : outcome.Code;
            Assert.Equal((mutant.Name, expected), (mutant.Name, verdict));
        }
    }

    private static List<Mutant> Mutants(string program, params string[] options)
    {
        using var report = JsonDocument.Parse(Mutate(program, [.. options, "--format", "json"]).Output);
        Assert.Empty(report.RootElement.GetProperty("diagnostics").EnumerateArray().Select(d => d.GetRawText()));
        return report.RootElement.GetProperty("mutants").Deserialize<List<Mutant>>(JsonSerializerOptions.Web)!;
    }

    private static (ExitCode Code, string Output) Mutate(string program, params string[] options)
    {
        using var place = new Scratch();
        var result = Tool.Run(["mutate", place.Write("P.mommie", program), .. options]);
        return (result.Code, result.Output);
    }

    private sealed record Proof(string Refutes, string ModelText);

    private sealed record Mutant(
        string Name,
        string Kind,
        string Description,
        string[] After,
        string Result,
        string Model,
        string Reason,
        Proof? Proof
    );
}
