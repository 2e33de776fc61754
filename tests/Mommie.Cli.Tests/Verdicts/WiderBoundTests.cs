using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A bound that nobody wrote decides nothing.</summary>
public sealed class WiderBoundTests
{
    // The cell restarts with its total, and counts its starts.
    private static string Cell(string claim, string items = "", string guard = "TRUE") =>
        $$"""
            PROGRAM Cell
            ROLE Cell C;
            FAULTS { C RESTART; }
            NODE Cell IN C {
              STABLE VAR Int total <- 0;
              STABLE VAR Int calls <- 0;
              STABLE VAR Int starts <- 0;
              INPUT add(Int n);
              INIT @@{ starts <- starts + 1; @@}
              TRANSITION Add ON add(n) WHERE {{guard}} @@{ total <- total + n; calls <- calls + 1; @@}
            }
            INVARIANT Claim : FORALL c IN C : {{claim}}
            MODEL m { C = { c1 }; {{items}} }
            """;

    private const string AllWritten = "INPUT add AT MOST 1; RESTARTS AT MOST 1; INT 0 .. 1;";

    private static Outcome Verify(string program, params string[] options) =>
        Tool.RunWith(program, ["verify", "-", .. options]);

    [Theory]
    [InlineData("c.calls < 2", "INPUT add AT MOST 2;")]
    [InlineData("c.starts < 3", "RESTARTS AT MOST 2;")]
    [InlineData("c.total >= 0", "INT -1 .. 1;")]
    [InlineData("c.calls > 1 || c.total != 77", "INT { 0, 1, 77 };")]
    [InlineData("c.calls > 1 || c.total != -77", "INT { -77, 0, 1 };")]
    [InlineData("c.calls < 2 || c.starts < 3 || c.total >= 0", "INPUT add AT MOST 2; RESTARTS AT MOST 2; INT -1 .. 1;")]
    public void A_violation_one_step_wider_names_the_bounds_that_it_needs(string claim, string needed)
    {
        var report = Verification.Verify(Cell(claim));

        Assert.Equal(Verdict.Refuted, report.Verdict);
        Assert.Equal(needed, report.Models[0].Widened);
        Assert.Contains(report.Diagnostics, d => d.Code == "MOM4062" && d.Message.EndsWith(needed));
        Assert.Equal(Verdict.Ok, Verification.Verify(Cell(claim, AllWritten)).Verdict);
    }

    // The second call sends two messages.
    [Theory]
    [InlineData("LINK AT MOST 1;", "LINK AT MOST", true)]
    [InlineData("BOUND calls <= 1;", "BOUND", false)]
    public void A_limit_that_cuts_only_the_wider_search_is_listed(string item, string name, bool limitsQueues)
    {
        var program = $$"""
            PROGRAM Burst
            ROLE Peer P;
            RECORD Tick { }
            LINK Tick;
            NODE Peer IN P {
              VAR Int calls <- 0;
              VAR Int ticks <- 0;
              INPUT go();
              TRANSITION Go ON go()
              @@{ calls <- calls + 1; PUBLISH [ME, P, NOONE] Tick(); IF (calls == 2) { PUBLISH [ME, P, NOONE] Tick(); } @@}
              TRANSITION Take WHEN [_, ME, NOONE] Tick @@{ ticks <- ticks + 1; @@}
            }
            INVARIANT Few : FORALL p IN P : p.ticks <= p.calls
            MODEL m { P = { p1 }; {{item}} }
            """;

        var model = Verification.Verify(program).Models[0];

        Assert.Contains(model.Restrictions, line => line.StartsWith($"{name} cut off", StringComparison.Ordinal));
        Assert.Equal(limitsQueues, model.Restrictions.Contains("a run ends when a queue is longer than 1"));
        Assert.Equal(limitsQueues, model.Limits.Any(limit => limit.Widen == "LINK AT MOST n;"));
    }

    [Fact]
    public void The_integers_inside_a_constant_are_the_programs_own()
    {
        const string Program = """
            PROGRAM Ports
            ROLE Filter F;
            CONST SET<Int> closed;
            NODE Filter IN F {
              VAR Int calls <- 0;
              VAR Bool leaked <- FALSE;
              INPUT connect(Int port);
              TRANSITION Pass ON connect(port) @@{ calls <- calls + 1; IF (calls == 2) { leaked <- port IN closed; } @@}
            }
            INVARIANT Tight : FORALL f IN F : !f.leaked
            MODEL m { F = { f1 }; closed = { 443 }; }
            """;

        Assert.Equal("INPUT connect AT MOST 2; INT { 0, 1, 443 };", Verification.Verify(Program).Models[0].Widened);
    }

    [Fact]
    public void A_long_run_of_integers_is_shown_as_a_range_that_can_be_pasted()
    {
        static string Ports(string items) =>
            $$"""
                PROGRAM Ports
                ROLE Filter F;
                CONST SET<Int> open;
                NODE Filter IN F {
                  VAR Int last <- 0;
                  INPUT connect(Int port);
                  TRANSITION Pass ON connect(port) WHERE port IN open @@{ last <- port; @@}
                }
                INVARIANT Tight : FORALL f IN F : f.last >= 0
                MODEL m { F = { f1 }; open = 1 .. 50; {{items}} }
                """;
        const string Item = "INT (-1 .. 51) UNION { -100000, 100000 }";

        Assert.Contains(Item, Verify(Ports("")).Output);
        Assert.Equal(51, Verification.Verify(Ports(Item + "; INPUT connect AT MOST 1;")).Models[0].DistinctStates);
    }

    [Fact]
    public void Its_trace_opens_in_replay_and_explore_together_with_what_was_set()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Cell.mommie", Cell("COUNT(C) < 2 || c.calls < 2"));
        var trace = scratch.PathOf("run.jsonl");

        Assert.Equal(ExitCode.Refuted, Tool.Run("verify", program, "--set", "C = 2", "--trace", trace).Code);

        Assert.Contains("INPUT add AT MOST 2;", File.ReadLines(trace).First());
        Assert.DoesNotMatch("MOM410", Tool.Run("replay", program, trace).Output);
        Assert.Equal(
            "FALSE",
            Tool.RunWith("eval Claim", "explore", program, "--trace", trace).Output.Trim().Split('\n')[^1]
        );
    }

    [Fact]
    public void More_integers_do_not_shorten_the_sequences()
    {
        // Each payment is checked against the balance before its batch.
        const string Program = """
            PROGRAM Batches
            ROLE Teller T;
            RECORD Payment { Int payee; Int amount; }
            NODE Teller IN T {
              VAR Int balance <- 10;
              INPUT submit(SEQ<Payment> batch);
              TRANSITION Pay ON submit(batch) WHERE FORALL i IN DOMAIN(batch) : batch[i].amount IN 1 .. balance
              @@{ FOREACH (p IN batch) { balance <- balance - p.amount; } @@}
            }
            INVARIANT Solvent : FORALL t IN T : t.balance >= 0
            MODEL m { T = { t1 }; }
            """;

        var violation = Verification.Verify(Program).Models[0].Violated;

        Assert.NotNull(violation);
        var replay = Traces.Replay(new("P.mommie", Program), new("run.jsonl", violation.Recorded));
        Assert.DoesNotContain(replay.Diagnostics, d => d.Code.StartsWith("MOM410"));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("INT 0 .. 1;", false)]
    public void Drive_calls_with_the_same_integers(string items, bool isWider)
    {
        var (model, _) = DrivenModel.Read(new("P.mommie", Cell("TRUE", items, guard: "n <= 10")), null, null);
        var random = new Random(1);

        var calls = Enumerable.Range(0, 200).Select(_ => model!.Arguments("c1", "add", random.Next));

        Assert.Equal(isWider, calls.Contains("{\"n\":11}"));
    }

    [Fact]
    public void A_property_is_searched_wider_too()
    {
        var program = Cell("TRUE") + "\nPROPERTY Settles : FORALL c IN C : EVENTUALLY ALWAYS c.calls < 2";

        var model = Verification.Verify(program).Models[0];

        Assert.Equal(("Settles", "INPUT add AT MOST 2;"), (model.Violated?.Property, model.Widened));
    }

    [Theory]
    [InlineData("40", "INT 0 .. 1;")]
    [InlineData("0", AllWritten)]
    public void If_the_search_runs_out_the_printed_items_decide_the_model(string budget, string items)
    {
        string[] options = ["--budget", $"wider={budget}"];
        const string Claim = "c.total != 1000 || c.calls > 0 && c.starts > 0";

        var outcome = Verify(Cell(Claim), options);

        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.Matches("m +undecided: a bound is not written", outcome.Output);
        Assert.Contains($"add this line to MODEL m: {items}\n", outcome.Output);
        Assert.Equal(ExitCode.Ok, Verify(Cell(Claim, items), options).Code);
    }

    [Fact]
    public void A_violation_is_found_even_if_the_whole_search_runs_out() =>
        Assert.Equal(ExitCode.Refuted, Verify(Cell("c.total >= 0"), "--budget", "wider=0").Code);

    [Fact]
    public void A_model_that_outgrows_every_wider_search_says_so_while_it_is_searched()
    {
        var lines = new List<string>();
        var program = Cell("c.total + c.calls >= 0", "INT 0 .. 60; INPUT add AT MOST 9;");
        var options = new VerifyOptions { Budgets = new Dictionary<string, long> { ["wider"] = 1 } };

        Verifier.Verify(
            new SourceText("P.mommie", program),
            [],
            options,
            new ProgressCollector(lines),
            CancellationToken.None
        );

        Assert.Contains("MODEL m, invariants (cannot hold until it writes RESTARTS AT MOST 1;)", lines);
    }

    [Fact]
    public void A_correct_program_prints_its_table_one_line_of_bounds_and_its_verdict()
    {
        var program = Cell("c.total >= 0 && c.starts >= 0", "INT 0 .. 1;");

        Assert.Equal(
            ["", "bounds (m)  INPUT add AT MOST 2; RESTARTS AT MOST 2", "", "Cell: ok", ""],
            Verify(program).Output.Split('\n')[2..]
        );
        Assert.Contains("inputs use integers 0 .. 1", Verify(program, "--verbose").Output);
        Assert.DoesNotContain("bound", Verify(Cell("c.calls == 0")).Output);
    }
}
