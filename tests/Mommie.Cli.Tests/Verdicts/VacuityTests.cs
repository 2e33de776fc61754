using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

public sealed class VacuityTests
{
    // The door opens on request, and never jams.
    private static string Door(string formula, string models = "MODEL m { D = { d1, d2 }; }") =>
        $$"""
            PROGRAM Doors
            ROLE Door D;
            FAULTS { D CRASH AT MOST 1; }
            NODE Door IN D {
              VAR Bool open <- FALSE;
              VAR Bool jammed <- FALSE;
              VAR SET<Int> alarms <- {};
              INPUT push();
              TRANSITION Push ON push() @@{ open <- TRUE; @@}
            }
            PROPERTY P FAIR push : {{formula}}
            {{models}}
            """;

    private static string Bids(string lies, string faulty = "b1") =>
        $$"""
            PROGRAM Auction
            ROLE Bidder B;
            ROLE House H;
            FAULTS { B BYZANTINE AT MOST 1; }
            RECORD Lot { Int number; }
            RECORD Bid { Int low; Int high; SET<Bidder> backers; Lot lot; }
            RECORD Leave { }
            NODE Bidder IN B {
              INIT @@{ PUBLISH [ME, H, NOONE] Bid(0, 0, {}, Lot(0)); PUBLISH [ME, H, NOONE] Leave(); @@}
            }
            NODE House IN H {
              VAR Bool busy <- FALSE;
              TRANSITION Take WHEN [b B == 1, ME, NOONE] Bid x @@{ busy <- TRUE; @@}
              TRANSITION Part WHEN [b B == 1, ME, NOONE] Leave x @@{ busy <- TRUE; @@}
            }
            INVARIANT Any : FORALL h IN H : h.busy || !h.busy
            MODEL m { B = { b1, b2 }; H = { h1 }; FAULTY = { {{faulty}} }; {{lies}} }
            """;

    private static Outcome Strict(string program) => Tool.RunWith(program, "verify", "-", "--strict");

    private static void AssertVacuous(string program, string code, string text)
    {
        var outcome = Tool.RunWith(program, "verify", "-");
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.Contains(text, Assert.Single(outcome.Output.Split('\n'), line => line.Contains($"warning {code}")));
    }

    private static void AssertExercised(string program)
    {
        var outcome = Strict(program);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output);
        Assert.DoesNotMatch("MOM4016|MOM4021", outcome.Output);
    }

    [Theory]
    [InlineData("FORALL d IN D MINUS HONEST(D) : EVENTUALLY d.jammed", "the quantifier d IN")]
    [InlineData("FORALL d IN D : ALWAYS FORALL e IN D MINUS D : EVENTUALLY e.jammed", "the quantifier e IN")]
    [InlineData("!(EXISTS d IN D MINUS D : EVENTUALLY d.open)", "the quantifier d IN")]
    [InlineData("FORALL d IN D : d.open LEADSTO (FORALL a IN d.alarms : a < 0)", "the quantifier a IN d.alarms")]
    [InlineData("FORALL d IN D : (EVENTUALLY d.jammed) => (ALWAYS d.open)", "EVENTUALLY d.jammed is never true")]
    [InlineData("FORALL d IN CORRECT(D) : (ALWAYS !d.open) => (EVENTUALLY d.jammed)", "never true in a fair run")]
    [InlineData("FORALL d IN D : (EVENTUALLY d.open) => ((ALWAYS d.open) => (ALWAYS d.jammed))", "ALWAYS d.open is")]
    [InlineData("FORALL d IN D : d.open => (EVENTUALLY d.jammed)", "d.open is true in no initial state")]
    [InlineData("EXISTS d IN D : d.jammed LEADSTO d.open", "d.jammed is true in no state")]
    [InlineData("FORALL d IN D : (ALWAYS d.open) || (d.jammed LEADSTO d.open)", "d.jammed is true in no state")]
    [InlineData("FORALL d IN D : LET e = d : ALWAYS ((ALWAYS e.jammed) => e.open)", "ALWAYS e.jammed is")]
    [InlineData("FORALL d IN D : (d.jammed LEADSTO d.open) && (d.jammed LEADSTO !d.open)", "d.jammed")]
    public void A_vacuous_temporal_formula_is_reported(string formula, string text)
    {
        var outcome = Tool.RunWith(Door(formula), "verify", "-");
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.Contains(outcome.Output.Split('\n'), line => line.Contains("warning MOM4016") && line.Contains(text));
        Assert.Equal(ExitCode.Ok, Tool.RunWith($"{Door(formula)}\nEXPECT VACUOUS P;", "verify", "-").Code);
    }

    [Theory]
    [InlineData("FORALL d IN CORRECT(D) : EVENTUALLY d.open")]
    [InlineData("FORALL d IN D MINUS CORRECT(D) : ALWAYS !d.jammed")]
    [InlineData("FORALL d IN D : (ALWAYS !d.open) => (ALWAYS !d.jammed)")]
    [InlineData("FORALL d IN D : ALWAYS ((ALWAYS d.open) => !d.jammed)")]
    [InlineData("FORALL d IN CORRECT(D) : !d.open LEADSTO d.open")]
    public void One_fair_run_of_one_placement_is_enough(string formula) => AssertExercised(Door(formula));

    [Fact]
    public void Strict_accepts_what_another_model_exercises()
    {
        const string Models = "MODEL down { D = { d1 }; FAULTY = { d1 }; } MODEL up { D = { d1 }; }";
        var outcome = Strict(Door("FORALL d IN CORRECT(D) : EVENTUALLY d.open", Models));
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Contains("MOM4016: P holds in MODEL down", outcome.Output);
    }

    [Fact]
    public void A_search_that_stops_at_a_violation_calls_no_transition_unexercised()
    {
        const string Program = """
            PROGRAM Steps
            ROLE Node N;
            NODE Node IN N {
              VAR Int at <- 0;
              TRANSITION First WHERE at == 0 @@{ at <- 1; @@}
              TRANSITION Second WHERE at == 1 @@{ at <- 2; @@}
              TRANSITION Third WHERE at == 2 @@{ at <- 3; @@}
              TRANSITION Never WHERE at == 9 @@{ at <- 0; @@}
            }
            INVARIANT Still : FORALL n IN N : n.at != 1
            MODEL m { N = { n1 }; }
            """;
        var stopped = Strict(Program);
        Assert.Equal(ExitCode.Refuted, stopped.Code);
        Assert.DoesNotContain("MOM4019", stopped.Output);
        var json = Tool.RunWith(Program, "verify", "-", "--format", "json");
        Assert.Empty(JsonNode.Parse(json.Output)!["vacuous"]!.AsArray());

        var continued = Tool.RunWith(Program, "verify", "-", "--continue", "--format", "json");
        Assert.Equal("Node.Never", (string?)Assert.Single(JsonNode.Parse(continued.Output)!["vacuous"]!.AsArray()));
    }

    [Fact]
    public void Strict_refuses_a_part_that_models_miss_for_different_reasons()
    {
        const string Models = "MODEL down { D = { d1 }; FAULTY = { d1 }; } MODEL up { D = { d1 }; }";
        var outcome = Strict(Door("FORALL d IN CORRECT(D) : d.jammed LEADSTO d.open", Models));
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.Matches("MOM4016: P .* d.jammed", outcome.Output);
    }

    [Theory]
    [InlineData("LIES Bid x {{ high == 9; }}")]
    [InlineData("LIES Bid x {{ WHERE x.high > x.low + 1; }}")]
    [InlineData("LIES Bid x {{ WHERE COUNT(x.backers) > 2; }}")]
    [InlineData("LIES Bid x {{ WHERE x.lot.number < 0; }}")]
    public void Lies_that_admit_no_record_are_reported(string lies) =>
        AssertVacuous(Bids(lies), "MOM4021", "LIES admits no Bid");

    [Fact]
    public void Ruling_out_every_record_type_is_reported() =>
        Assert.Equal(
            ExitCode.Undecided,
            Strict(Bids("LIES Bid x {{ WHERE FALSE; }} LIES Leave x {{ WHERE FALSE; }}")).Code
        );

    [Theory]
    [InlineData("LIES Bid x {{ WHERE x.high > x.low; }}", "b1")]
    [InlineData("INT 0 .. 2; LIES Bid x {{ high == 2; }}", "b1")]
    [InlineData("LIES Bid x {{ WHERE FALSE; }}", "b1")]
    [InlineData("LIES Bid x {{ high == 9; }}", "")]
    public void Satisfiable_deliberate_and_unused_lies_are_not(string lies, string faulty) =>
        AssertExercised(Bids(lies, faulty));
}
