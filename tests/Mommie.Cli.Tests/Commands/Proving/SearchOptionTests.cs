using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

public sealed class SearchOptionTests
{
    private static string Holding => Programs.Counter(Programs.Holding);
    private static string Failing => Programs.Counter(Programs.Failing);

    private static JsonElement Model(string program, params string[] options)
    {
        var outcome = Tool.RunWith(program, ["verify", "-", "--format", "json", .. options]);
        using var json = JsonDocument.Parse(outcome.Output);
        return json.RootElement.GetProperty("models")[0].Clone();
    }

    [Fact]
    public void Walks_without_a_violation_end_with_3_and_are_told()
    {
        var outcome = Tool.RunWith(Holding, "verify", "-", "--simulate", "70", "--seed", "5", "--depth", "9");
        Assert.Equal((ExitCode.Undecided, ""), (outcome.Code, outcome.Error));
        Assert.Contains("simulated (small)  70 of 70 random walks, seed 5, depth 9\n", outcome.Output);
        Assert.Contains(
            "walks (small)      70 ended in a final state, 0 went outside BOUND, 0 cut short at the depth\n",
            outcome.Output
        );
        Assert.Matches(@"steps \(small\)      Node.Add 2\d\d\n", outcome.Output);
        Assert.Contains(
            "no violation in 70 random walks, the longest of 4 steps, through 9 distinct states",
            outcome.Output
        );
        Assert.DoesNotContain("holds", outcome.Output);
        Assert.EndsWith("Counter: undecided\n", outcome.Output);
    }

    [Fact]
    public void A_time_limits_the_walks()
    {
        var walks = Model(Holding, "--simulate", "200ms").GetProperty("simulation");
        Assert.Equal(walks.GetProperty("made").GetInt64(), walks.GetProperty("walks").GetInt64());
    }

    [Fact]
    public void A_time_also_limits_the_walks_of_a_property()
    {
        var program =
            Holding + "\nPROPERTY Stays : FORALL n IN N : ALWAYS n.count >= 0\nMODEL live { N = { a }; CHECK Stays; }";
        Assert.Equal(
            "undecided",
            Model(program, "--model", "live", "--simulate", "200ms").GetProperty("verdict").GetString()
        );
    }

    [Fact]
    public void A_property_that_cannot_be_walked_is_not_said_to_pass()
    {
        const string Program = """
            PROGRAM Silent
            ROLE Node N;
            FAULTS { N BYZANTINE AT MOST 1; }
            RECORD Go { }
            NODE Node IN N { VAR Int x <- 0; TRANSITION Hear WHEN [N >= 1, ME, NOONE] Go @@{ x <- 1; @@} }
            PROPERTY Seven : FORALL n IN CORRECT(N) : ALWAYS n.x == 7
            MODEL small { N = { a, b }; LIES AT MOST 0; }
            """;
        Assert.Contains("no random walk checked it", Tool.RunWith(Program, "verify", "-", "--simulate", "9").Output);
    }

    [Fact]
    public void A_walk_whose_draws_miss_has_not_reached_a_final_state()
    {
        const string Program = """
            PROGRAM Rare
            ROLE Node N;
            ROLE Leader L;
            FAULTS { N BYZANTINE AT MOST 2; }
            RECORD Report { Int x; }
            NODE Leader IN L {
              VAR Int total <- 0;
              TRANSITION Collect WHEN [q N >= 2, ME, NOONE] Report r {{ x == *xs; }} WHERE SUM(xs) == 399 @@{ total <- 1; @@}
            }
            INVARIANT Fine : FORALL l IN L : l.total == 0
            MODEL m { N = { a, b }; L = { l1 }; FAULTY = { a, b }; INT 0 .. 200; }
            """;
        var walks = Model(Program, "--simulate", "2").GetProperty("simulation");
        Assert.Equal((0, 2), (walks.GetProperty("ended").GetInt32(), walks.GetProperty("undrawn").GetInt32()));
    }

    [Fact]
    public void A_property_says_how_many_walks_it_got() =>
        Assert.Contains(
            "it was only checked on 9 random walks",
            Tool.RunWith(
                Holding + "\nPROPERTY Stays : FORALL n IN N : ALWAYS n.count >= 0",
                "verify",
                "-",
                "--simulate",
                "9"
            ).Output
        );

    [Fact]
    public void A_condition_that_outlasts_a_wider_bound_is_shown() =>
        Assert.Contains(
            "BOUND n1.count <= 1; BOUND count <= 4;",
            Tool.RunWith(
                Programs.Counter(Programs.Holding, "BOUND n1.count <= 1;"),
                "verify",
                "-",
                "--set",
                "BOUND count <= 4"
            ).Output
        );

    [Fact]
    public void A_miss_names_the_branches_that_were_reached_but_never_taken()
    {
        const string Program = """
            PROGRAM Ways
            ROLE Node N;
            NODE Node IN N {
              VAR Int count <- 0;
              INPUT add(Int n);
              TRANSITION Add ON add(n)
              @@{
                IF (n == 0) { count <- 1; }
                IF (n == 7) { IF (count == 0) { count <- 2; } }
                FOREACH (k IN 5 .. n) { count <- k; }
              @@}
            }
            INVARIANT Small : FORALL n IN N : n.count < 2
            MODEL small { N = { a, b }; }
            """;
        var untaken = Model(Program, "--simulate", "200").GetProperty("simulation").GetProperty("neverTaken");
        Assert.Equal(
            ["the branch for TRUE 9", "the body of this FOREACH 10"],
            untaken.EnumerateArray().Select(branch => $"{branch.GetProperty("branch")} {branch.GetProperty("line")}")
        );
        Assert.Matches(
            @"never taken \(small\) +the branch for TRUE in Node.Add, at .*\(9,\d+\)",
            Tool.RunWith(Program, "verify", "-", "--simulate", "200").Output
        );
    }

    [Fact]
    public void Kept_walks_replay_and_differ()
    {
        using var scratch = new Scratch();
        var program = Repository.PathOf("specs", "Bracha", "Bracha.mommie");
        string[] keep = ["--keep", "3", "--trace", scratch.Root, "--html", scratch.Root];
        Assert.Equal(
            ExitCode.Undecided,
            Tool.Run(["verify", program, "--no-advice", "--simulate", "200", .. keep]).Code
        );
        var traces = Directory.GetFiles(scratch.Root, "Bracha-any-walk-*.jsonl");
        Assert.Equal(3, traces.Select(File.ReadAllText).Distinct().Count());
        Assert.Equal(3, Directory.GetFiles(scratch.Root, "*-walk-*.html").Length);
        Assert.All(traces, trace =>
            Assert.Matches(@"\d+ steps of MODEL any, all valid", Tool.Run("replay", program, trace).Output)
        );
        Assert.Contains(
            "--keep requires --trace or --html",
            Tool.Run("verify", program, "--simulate", "9", "--keep", "1").Error
        );
    }

    [Fact]
    public void Json_says_what_was_walked()
    {
        var model = Model(Holding, "--simulate", "3", "--seed", "5", "--depth", "2");
        Assert.Equal("undecided", model.GetProperty("verdict").GetString());
        Assert.Equal("simulation", model.GetProperty("search").GetString());
        Assert.Equal(
            """{"walks":3,"made":3,"seed":5,"depth":2,"ended":0,"undrawn":0,"outsideBound":0,"cutShort":3,"brief":0,"uncounted":false,"found":null,"neverTaken":[]}""",
            JsonSerializer.Serialize(model.GetProperty("simulation"))
        );
        Assert.Equal(6, model.GetProperty("coverage")[0].GetProperty("fired").GetInt32());
        var searched = Model(Holding);
        Assert.Equal("breadth-first", searched.GetProperty("search").GetString());
        Assert.Equal(JsonValueKind.Null, searched.GetProperty("simulation").ValueKind);
    }

    [Fact]
    public void A_violation_on_a_walk_is_shown_as_that_of_a_search()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Counter.mommie", Failing);
        var file = scratch.PathOf("t.jsonl");
        var outcome = Tool.Run(
            "verify",
            program,
            "--simulate",
            "10",
            "--trace",
            file,
            "--html",
            scratch.PathOf("pages")
        );
        Assert.Equal((ExitCode.Refuted, ""), (outcome.Code, outcome.Error));
        Assert.Contains("Small is violated in MODEL small after 2 steps", outcome.Output);
        Assert.True(File.Exists(scratch.PathOf("pages", "Counter-small.html")));
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", program, file).Code);
        var model = Model(Failing, "--simulate", "10");
        Assert.Equal("violated", model.GetProperty("verdict").GetString());
        Assert.InRange(model.GetProperty("simulation").GetProperty("found").GetInt32(), 2, 3);
    }

    [Fact]
    public void The_seed_decides_and_the_threads_do_not()
    {
        // All but how long it took.
        string Run(params string[] options)
        {
            var all = Tool.RunWith(Failing, ["verify", "-", "--simulate", "200", .. options]).Output;
            return all[all.IndexOf("simulated (small)", StringComparison.Ordinal)..];
        }

        Assert.Equal(Run("--seed", "1", "--workers", "1"), Run("--seed", "1", "--workers", "3"));
        Assert.NotEqual(Run("--seed", "1"), Run("--seed", "2"));
    }

    [Fact]
    public void A_depth_first_search_has_the_verdict_and_the_count_of_the_other_one()
    {
        var broad = Model(Holding);
        var deep = Model(Holding, "--depth-first");
        Assert.Equal("depth-first", deep.GetProperty("search").GetString());
        foreach (var key in new[] { "verdict", "distinctStates", "generatedStates" })
            Assert.Equal(broad.GetProperty(key).ToString(), deep.GetProperty(key).ToString());
        var outcome = Tool.RunWith(Holding, "verify", "-", "--depth-first");
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Matches(@"searched \(small\) +depth-first\n", outcome.Output);
        Assert.Equal(ExitCode.Refuted, Tool.RunWith(Failing, "verify", "-", "--depth-first").Code);
    }

    [Fact]
    public void A_depth_that_cuts_leaves_the_model_undecided()
    {
        var outcome = Tool.RunWith(Holding, "verify", "-", "--depth-first", "--max-depth", "2");
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.Matches(@"searched \(small\) +depth-first, runs of 2 steps at most\n", outcome.Output);
        Assert.Contains("runs are longer than 2 steps", outcome.Output);
        Assert.Equal(ExitCode.Ok, Tool.RunWith(Holding, "verify", "-", "--depth-first", "--max-depth", "5").Code);
    }

    [Theory]
    [InlineData("--simulate", "0")]
    [InlineData("--simulate", "-4")]
    [InlineData("--simulate", "many")]
    [InlineData("--simulate", "4", "--seed", "-1")]
    [InlineData("--simulate", "4", "--depth", "0")]
    [InlineData("--simulate", "4", "--depth-first")]
    [InlineData("--simulate", "4", "--max-depth", "3")]
    [InlineData("--simulate", "4", "--max-states", "3")]
    [InlineData("--simulate", "4", "--model", "small", "--checkpoint", "c")]
    [InlineData("--simulate", "4", "--model", "small", "--resume", "c")]
    [InlineData("--depth-first", "--model", "small", "--checkpoint", "c")]
    [InlineData("--depth-first", "--model", "small", "--resume", "c")]
    [InlineData("--depth-first", "--max-depth", "0")]
    [InlineData("--seed", "4")]
    [InlineData("--depth", "4")]
    [InlineData("--max-depth", "4")]
    public void What_does_not_go_together_ends_with_2(params string[] options)
    {
        var outcome = Tool.RunWith(Holding, ["verify", "-", .. options]);
        Assert.Equal((ExitCode.Input, ""), (outcome.Code, outcome.Output));
        Assert.StartsWith("mommie: error MOM8001: ", outcome.Error);
    }
}
