using System.Text.Json;
using Mommie.Api;
using Mommie.Seeding;
using Mommie.Simulation;
using Mommie.Tests;
using Xunit;

namespace Mommie.Cli.Tests.Shortfalls;

/// <summary>On an input with a known fault, with any budget near zero, the report shows the fault or names that budget.</summary>
public sealed class BudgetTests
{
    /// <summary>No line authenticates a Note, so none ever arrives.</summary>
    private const string Beats = """
        PROGRAM Beats
        ROLE Peer P;
        DURATION interval;
        RECORD Beat { Int n; }
        RECORD Note { }
        NODE Peer IN P {
          VAR Int round <- 0;
          VAR Bool noted <- FALSE;
          INIT @@{ PUBLISH [ME, P MINUS { ME }, NOONE] Note(); @@}
          TRANSITION Tick EVERY interval
          @@{ RETIRE [ME, _, _] Beat; round <- round + 1; PUBLISH [ME, P MINUS { ME }, NOONE] Beat(round); @@}
          TRANSITION Read WHEN [_, ME, NOONE] Note @@{ noted <- TRUE; @@}
        }
        INVARIANT Counts : FORALL p IN P : p.round >= 0
        """;

    private const string BeatsDeployment = """
        DEPLOYMENT beats FOR Beats
        [Timeouts]
          interval = 10ms;
        [Authentication]
          Beat: P -> P : HMAC-SHA256;
        """;

    private const string StaleReads = """
        PROGRAM Stale
        ROLE Client C;
        NODE Client IN C {
          INPUT read();
          OUTPUT got(Int x);
          TRANSITION Read ON read() @@{ EMIT got(7); @@}
        }
        FUNCTION (Int, Int) get(Int state) = (state, state);
        INVARIANT Atomic : LINEARIZABLE read TO got BY get FROM 0
        """;

    /// <summary>The same claim, in a form that is not recognised as one about pairs.</summary>
    private static readonly string Counted = ElectionLogs.Program.Replace(
        "FORALL a IN P, b IN P : a.leads && b.leads && a.term == b.term => a == b",
        "FORALL a IN P : COUNT({ b | b IN P, b.leads, b.term == a.term }) <= 1"
    );

    public static TheoryData<string> OfReplay => [.. new ReplayOptions().Budgets.Keys, "max-states"];

    public static TheoryData<string> OfSimulate => [.. Budgets.Usual.Keys, "steps"];

    [Fact]
    [Campaign(Campaigns.Soundness)]
    public void Two_leaders_are_found_from_one_file_and_from_five() =>
        Seeded.Each(
            3,
            seed =>
            {
                using var scratch = new Scratch();
                var (program, logs) = (scratch.Write("Terms.mommie", ElectionLogs.Program), new ElectionLogs(seed));
                foreach (var isSplit in (bool[])[false, true])
                    Assert.Contains(
                        "MOM4108",
                        Tool.Run("replay", program, logs.Write(scratch, isSplit), "--invariants").Output
                    );
            },
            first: 6
        );

    [Theory]
    [Integration]
    [MemberData(nameof(OfReplay))]
    public void Replay_shows_two_leaders_or_names_the_budget(string budget)
    {
        using var scratch = new Scratch();
        var logs = new ElectionLogs(seed: 1).Write(scratch, isSplit: true);
        foreach (var program in (string[])[ElectionLogs.Program, Counted])
            Expect("MOM4108", budget, ["replay", scratch.Write("Terms.mommie", program), logs, "--invariants"]);
    }

    [Fact]
    public void A_claim_about_pairs_is_decided_in_every_order_and_another_says_what_it_left_out()
    {
        using var scratch = new Scratch();
        var logs = new ElectionLogs(seed: 1, isFaulty: false).Write(scratch, isSplit: true);
        Outcome Replay(string program) =>
            Tool.Run("replay", scratch.Write("Terms.mommie", program), logs, "--invariants", "--budget", "cuts=0");

        var (pairs, counted) = (Replay(ElectionLogs.Program), Replay(Counted));
        Assert.Equal((ExitCode.Ok, ExitCode.Undecided), (pairs.Code, counted.Code));
        Assert.DoesNotContain("left out", pairs.Output);
        Assert.Matches("left out: the orders of three or more nodes' events .*; try --budget cuts=10", counted.Output);
    }

    [Fact]
    [Integration]
    public void A_heartbeat_does_not_hide_a_statement_that_never_arrives()
    {
        using var scratch = new Scratch();
        Assert.Contains("COVER is violated", Tool.Run(SimulateBeats(scratch)).Output);
        Assert.Contains("warning MOM6028", Tool.Run([.. SimulateBeats(scratch), "--steps", "100"]).Output);
    }

    [Fact]
    [Integration]
    public void A_fault_past_the_longest_run_is_left_out_until_the_length_is_raised()
    {
        using var scratch = new Scratch();
        var late = Beats
            .Replace("TRANSITION Read WHEN [_, ME, NOONE] Note", "TRANSITION Read WHERE round > 150")
            .Replace("p.round >= 0", "!p.noted");
        string[] command =
        [
            .. SimulateBeats(scratch, late, members: 2),
            "--check",
            "Counts",
            "--steps",
            "5000",
            "--budget",
        ];

        var cut = Tool.Run([.. command, "length=64"]).Output;
        Assert.Contains("left out: Peer.Read, which never fired", cut);
        Assert.Contains("cut off after at most 64 steps; try --budget length=640", cut);
        Assert.Contains("left out: the checks of the deployment's promises", cut);
        Assert.Contains("INVARIANT Counts is false", Tool.Run([.. command, "length=200000"]).Output);
    }

    [Fact]
    [Integration]
    public void A_weighted_run_lets_a_slow_timer_overtake_a_quick_one()
    {
        using var scratch = new Scratch();
        var program = scratch.Write(
            "Race.mommie",
            """
            PROGRAM Race
            ROLE Node N;
            DURATION quick;
            DURATION slow;
            NODE Node IN N {
              VAR Bool first <- FALSE;
              VAR Bool late <- FALSE;
              TRANSITION Quick AFTER quick @@{ first <- TRUE; @@}
              TRANSITION Slow AFTER slow @@{ late <- !first; @@}
            }
            INVARIANT InOrder : FORALL n IN N : !n.late
            """
        );
        var deployment = scratch.Write("race.deploy", "[Timeouts]\n  quick = 200ms;\n  slow = 500ms;\n");
        var outcome = Tool.Run("simulate", program, "--deployment", deployment, "--allow-unproved", "--steps", "2000");
        Assert.True(outcome.Code == ExitCode.Refuted, outcome.Output + outcome.Error);
    }

    [Fact]
    [Integration]
    public void A_heartbeat_takes_no_run_from_the_rest_of_the_program()
    {
        using var scratch = new Scratch();
        JsonElement Report(string interval) =>
            JsonElement.Parse(
                Tool.Run([
                    .. SimulateBeats(scratch),
                    "--timeout",
                    $"interval={interval}",
                    "--check",
                    "Counts",
                    "--steps",
                    "2000",
                    "--format",
                    "json",
                ]).Output
            );

        var (beating, quiet) = (Report("10ms"), Report("48h"));
        var usual = quiet.GetProperty("runs").GetInt64();
        Assert.InRange(beating.GetProperty("runs").GetInt64(), 1, usual / 2);
        Assert.InRange(beating.GetProperty("runsWithoutFastTimers").GetInt64(), usual * 3 / 4, usual * 3 / 2);
        Assert.InRange(beating.GetProperty("weightedRuns").GetInt64(), 1, usual);
    }

    [Theory]
    [Long]
    [MemberData(nameof(OfSimulate))]
    public void Simulate_shows_the_fault_or_names_the_budget(string budget)
    {
        using var scratch = new Scratch();
        string[] steps = budget == "steps" ? [] : ["--steps", "5000"];
        Expect("MOM6022", budget, [.. SimulateBeats(scratch), .. steps]);
        var deployment = scratch.Write("alone.deploy", "DEPLOYMENT alone FOR Stale");
        Expect(
            "MOM6021",
            budget,
            [
                "simulate",
                scratch.Write("Stale.mommie", StaleReads),
                "--deployment",
                deployment,
                "--allow-unproved",
                .. steps,
            ]
        );
    }

    [Theory]
    [InlineData("pears=1")]
    [InlineData("pairs")]
    [InlineData("pairs=-1")]
    public void A_wrong_budget_is_refused_with_the_names(string budget)
    {
        var outcome = Tool.Run("replay", "P.mommie", "logs", "--budget", budget);
        Assert.Equal(2, (int)outcome.Code);
        Assert.Contains("the names are pairs, cuts", outcome.Output + outcome.Error);
    }

    private static string[] SimulateBeats(Scratch scratch, string program = Beats, int members = 4) =>
        [
            "simulate",
            scratch.Write("Beats.mommie", program),
            "--deployment",
            scratch.Write("beats.deploy", BeatsDeployment),
            "--members",
            $"P={members}",
            "--allow-unproved",
        ];

    private static void Expect(string fault, string budget, string[] command)
    {
        string[] shrunk = budget is "max-states" or "steps" ? [$"--{budget}", "1"] : ["--budget", $"{budget}=0"];
        var output = Tool.Run([.. command, .. shrunk, "--format", "json"]).Output;
        var report = JsonElement.Parse(output);
        bool Has(string list, string key, string value) =>
            report.GetProperty(list).EnumerateArray().Any(item => item.GetProperty(key).GetString() == value);

        Assert.True(Has("diagnostics", "code", fault) || Has("leftOut", "budget", budget), output);
    }
}
