using Mommie.Api;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>One small program for each kind of fault that generated nodes or assertions once had.</summary>
public sealed class RegressionTests
{
    private static readonly Dictionary<string, string> Transitions = new()
    {
        ["a KNOWN inside an indexed KNOWN"] =
            "TRANSITION Go WHERE KNOWN [_, ME, NOONE] Vote {{ n == 1; WHERE KNOWN [_, ME, NOONE] Vote(2); }} @@{ last <- 1; @@}",
        ["ISSUER in a nested slot"] =
            "TRANSITION Go WHEN [p P == 1, ME, NOONE] Vote v {{ WHERE KNOWN [ISSUER, ME, NOONE] Paid; }} @@{ last <- v.n; @@}",
        ["a quorum inside a quorum's size"] = """
            TRANSITION Go WHERE KNOWN [P >= (IF KNOWN [P >= 3 - outer.n, ME, NOONE] Paid inner THEN 1 ELSE 9), ME, NOONE] Vote outer
            @@{ last <- 1; @@}
            """,
        ["two thresholds on one bound"] = """
            TRANSITION A WHEN [_, ME, NOONE] Vote v WHERE 1 < last + (IF v == v THEN 0 ELSE 1) @@{ @@}
            TRANSITION B WHEN [_, ME, NOONE] Paid w WHERE 1 < last + (IF w == w THEN 0 ELSE 1) @@{ @@}
            """,
        ["a quorum's own set in a KNOWN"] =
            "TRANSITION Go WHERE KNOWN [q P >= 1, ME, NOONE] Vote {{ n == COUNT(q); }} @@{ last <- 1; @@}",
        ["sets of tuples in a comparison"] =
            "TRANSITION Go WHERE { (x, last) | x IN {1} } == { (1, 0) } @@{ last <- 1; @@}",
        ["maps of tuples in a comparison"] =
            "TRANSITION Go WHERE MAP{ x: (x, last) | x IN {1} } != MAP{ y: (last, y) | y IN {1} } @@{ last <- 1; @@}",
        ["FOR over an empty literal"] = "TRANSITION Go FOR Peer p IN {} @@{ last <- 1; @@}",
        ["SUM of sequences and maps"] = """
            TRANSITION Go WHEN [P >= 2, ME, NOONE] Vote {{ n == *votes; }} WHERE SUM(votes) > SUM(MAP{}) + SUM(SEQ{})
            @@{ last <- SUM(SEQ{ 9223372036854775807, SUM(votes), -9223372036854775807 }); @@}
            """,
        ["a name without values in a CITING"] =
            "TRANSITION Go @@{ PUBLISH [ME, P, NOONE] Done() CITING FORALL x IN {} : [_, ME, P] Vote {{ WHERE x => x; }}; @@}",
        ["a name without values in expressions"] = """
            TRANSITION Go WHERE (FORALL x IN {} : !x) && { (IF y THEN 1 ELSE 2) | y IN {} } != {1} && MAP{ z: !z | z IN {} } != MAP{TRUE: TRUE}
            @@{ FOREACH (w IN {}) { IF (w) { last <- 2; } } last <- IF last < 9 THEN 1 ELSE LET c = (CHOOSE u IN {} : !u) : IF c THEN 3 ELSE 4; @@}
            """,
        ["a KNOWN after the body's own PUBLISH"] =
            "TRANSITION Go @@{ PUBLISH [ME, P, NOONE] Done(); IF (KNOWN [ME, ME, NOONE] Done) { last <- 1; } @@}",
        ["a KNOWN inside a CITING"] = """
            TRANSITION Go WHEN [_, ME, NOONE] Paid
            @@{ PUBLISH [ME, P, NOONE] Done() CITING [_, ME, P] Vote {{ WHERE KNOWN [_, ME, NOONE] Paid; }}; @@}
            """,
        ["a pattern's WHERE without an issuer name"] =
            "TRANSITION Go WHEN [_, ME, NOONE] Vote v {{ WHERE v.n > 1; }} @@{ last <- v.n; @@}",
        ["a delay whose factor grows"] = "TRANSITION Go WHERE last < 4 EVERY d * (last + 1) @@{ last <- last + 1; @@}",
        ["a CITING of an empty quorum"] =
            "TRANSITION Go @@{ PUBLISH [ME, P, NOONE] Done() CITING [P >= last, ME, P] Vote; @@}",
        ["a quorum's WHERE"] =
            "TRANSITION Go WHEN [P >= 1, ME, NOONE] Vote v {{ WHERE v.n > 1; }} @@{ last <- v.n; @@}",
    };

    private static readonly Lazy<Dictionary<string, (Modelled Model, Built Built)>> Programs = new(() =>
    {
        var models = Transitions.Values.Select((text, i) => Modelled.Of(Text($"R{i}", text)).Single()).ToList();
        return Transitions.Keys.Zip(models.Zip(Batch.Build(models))).ToDictionary();
    });

    public static TheoryData<string> Names => [.. Transitions.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Nodes_and_assertions_agree(string name)
    {
        var (model, built) = Programs.Value[name];
        Assert.Null(built.Refusal);
        Assert.Null(Oracles.Compare(model, built, _ => { }));
    }

    [Theory]
    [InlineData("TRANSITION Go WHEN [q P >= 1, ME, q] Vote @@{ @@}")]
    [InlineData("TRANSITION Go @@{ RETIRE [q P >= 1, ME, NOONE] Vote {{ n == COUNT(q); }}; @@}")]
    public void An_issuer_set_that_is_needed_before_it_is_chosen_is_refused(string transition) =>
        Assert.Contains(NodeGenerator.GenerateWhole(new("test.mommie", Text("Early", transition))).Diagnostics, d =>
            d.Code == "MOM2309"
        );

    [Fact]
    public void A_match_of_UNLESS_restarts_the_delay_although_a_variable_enables_it_again()
    {
        var node = Single(
            """
            TRANSITION Late UNLESS [_, ME, NOONE] Vote {{ n == last + 1; }} WITHIN d @@{ EMIT late(); @@}
            TRANSITION Next ON next() @@{ last <- last + 1; @@}
            """
        );
        node.At(0.5).Hear("p2", "Vote(1)");
        node.At(0.7).Call("next()");
        Assert.Empty(node.At(1.2).Outputs);
        Assert.Equal(["late()"], node.At(1.8).Outputs);
    }

    [Fact(Timeout = 120_000)]
    [Integration]
    public Task A_body_with_many_equal_EXTERN_calls_replays_quickly() =>
        Task.Run(
            () =>
            {
                var body =
                    "TRANSITION Go @@{ FOREACH (i IN 1 .. 60) { Bool b <- toss(); IF (b) { last <- last + 1; } } @@}";
                var text = Text("Tosses", body, init: "").Replace("DURATION d;", "EXTERN Bool toss();");
                var model = Modelled.Of(text).Single();
                Assert.Null(Oracles.Compare(model, Batch.Build([model])[0], _ => { }));
            },
            TestContext.Current.CancellationToken
        );

    [Fact]
    public void An_example_call_may_hold_an_opaque_value_in_a_tuple()
    {
        var transition =
            "INPUT put((Token, (Int, Token)) pair); TRANSITION Go ON put(p) WHERE p == p @@{ last <- 1; @@}";
        var text = Text("Pairs", transition, init: "")
            .Replace("DURATION d;", "TYPE Token;")
            .Replace("MODEL m {", "MODEL m { Token = { t1 }; INT 0 .. 1;");
        var model = Modelled.Of(text).Single();
        Assert.Null(Oracles.Compare(model, Batch.Build([model])[0], _ => { }));
    }

    [Theory]
    [InlineData("given")]
    [InlineData("hash()")]
    [InlineData("result")]
    public void A_run_replays_after_restoring_what_no_READS_returned(string value)
    {
        const string Externs = """
            TYPE Image; EXTERN Image apply(); EXTERN PURE Image hash(); EXTERN READS Image save(); EXTERN RESTORES load(Image i);
            """;
        var transition = $$"""
            VAR Image kept <- hash();
            INPUT put(Image image);
            TRANSITION Go ON put(given) @@{ Image result <- apply(); load({{value}}); kept <- save(); @@}
            """;
        var model = Modelled.Of(Text("Loads", transition, init: "").Replace("DURATION d;", Externs)).Single();
        Assert.Null(Oracles.Compare(model, Batch.Build([model])[0], _ => { }));
    }

    [Fact]
    [Long]
    public void A_trace_with_a_large_set_replays()
    {
        var text = Text("Large", "TRANSITION Go @@{ many <- 1 .. 200000; @@}", init: "");
        var model = Modelled.Of(text.Replace("INPUT next();", "VAR SET<Int> many <- {};")).Single();
        var run = new Schedule(new(Batch.Build([model])[0].Program!, model.Setting), model, 0);
        Assert.False(Schedule.IsRefused(run.Run(0).Replay()));
    }

    [Fact]
    public void A_node_names_the_line_of_an_undefined_initial_value()
    {
        var text = Text("Undefined", "", init: "").Replace("last <- 0", "last <- 1 / (COUNT(P) - 2)");
        var program = Generated.Of(text, "P=p1 p2");
        var stop = Assert.Throws<Runtime.Nodes.NodeStoppedException>(() => new SingleNode(program, "p1"));
        Assert.Equal("an initial value of p1 is undefined (line 8): division by zero", stop.Message);
    }

    [Fact]
    public void A_type_that_only_a_delay_reads_is_kept()
    {
        var node = Single(
            "TRANSITION Late ON next() AFTER d * (IF KNOWN [_, ME, NOONE] Vote THEN 3 ELSE 1) @@{ EMIT late(); @@}"
        );
        node.Hear("p2", "Vote(1)");
        Assert.Empty(node.Call("next()").At(2).Outputs);
        Assert.Equal(["late()"], node.At(3).Outputs);
    }

    [Fact]
    public void A_type_that_only_a_CITING_reads_is_kept()
    {
        var node = Single(
            "TRANSITION Go ON next() @@{ PUBLISH [ME, P, NOONE] Done() CITING [_, ME, P] Done {{ WHERE KNOWN [_, ME, NOONE] Vote; }}; @@}"
        );
        Assert.Equal(Runtime.Nodes.Intake.Held, node.Hear("p2", "Vote(1)"));
    }

    private static SingleNode Single(string transitions) =>
        new(Generated.Of(Text("Single", transitions, init: ""), "P=p1 p2"), "p1");

    // Every peer votes twice, and only the first one pays.
    private static string Text(string name, string transitions, string init = "vote();") =>
        $$"""
            PROGRAM {{name}}
            ROLE Peer P;
            DURATION d;
            RECORD Vote { Int n; }
            RECORD Paid { Int n; }
            RECORD Done { }
            NODE Peer IN P {
              VAR Int last <- 0;
              INPUT next();
              INPUT again();
              OUTPUT late();
              PROCEDURE vote() @@{
                PUBLISH [ME, P, P] Vote(1);
                PUBLISH [ME, P, P] Vote(2);
                IF (ME == ORDER(P)[0]) { PUBLISH [ME, P, NOONE] Paid(1); }
              @@}
              INIT @@{ {{init}} @@}
              TRANSITION Again ON again() @@{ vote(); @@}
              {{transitions}}
            }
            MODEL m { P = { p1, p2 }; }
            """;
}
