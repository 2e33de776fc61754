using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>What <c>simulate</c> and <c>run</c> report about calls that get no answer.</summary>
[Integration]
public sealed class UnansweredCallTests
{
    private const string Pong = "PUBLISH [ME, c, NOONE] Pong(p.n);";
    private const string Undefined = "PUBLISH [ME, c, NOONE] Pong(prices[p.n]);";

    [Theory]
    [Long]
    [InlineData("", Pong, false)]
    [InlineData("AFTER pause", Pong, false)]
    [InlineData("WHERE p.n == 1", Pong, true)]
    public void Simulate_counts_answers_and_warns_of_stalled_runs(string guard, string body, bool stalls)
    {
        var run = Run("simulate", guard, body, "--steps", "2000", "--format", "json");
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        long Count(string name) => json.RootElement.GetProperty(name).GetInt64();
        Assert.InRange(Count("answered"), 1, Count("calls") - Count("stalledRuns"));
        Assert.Equal(stalls, Count("stalledRuns") > 0);
        Assert.Equal(stalls, run.Output.Contains("MOM6025"));
    }

    [Theory]
    [Long]
    [InlineData("")]
    [InlineData("AFTER pause")]
    public void Without_faults_every_call_is_answered(string guard)
    {
        var run = Run("simulate", guard, Pong, "--no-faults", "--runs", "20");
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Matches(@"20 runs .* 0 restarts\r?\n(\d+) of \1 calls answered", run.Output);
    }

    [Fact]
    public void Without_faults_a_stalled_run_ends_with_a_warning()
    {
        var output = Run("simulate", "WHERE p.n == 1", Pong, "--no-faults", "--runs", "20").Output;
        Assert.Contains("20 runs with seeds", output);
        Assert.Contains("MOM6025", output);
    }

    [Fact]
    [Long]
    public void Simulate_names_an_undone_firing()
    {
        var output = Run("simulate", "", Undefined, "--steps", "200").Output;
        Assert.Matches(@"\(6,.*error MOM6021: Serve at .*1 is not a key", output);
        Assert.Matches(@"\n0 of \d+ calls? answered", output);
    }

    [Fact]
    [Long]
    public void Run_names_an_undone_firing_in_its_report()
    {
        using var scratch = new Scratch();
        // With something to compare, the run waits for the nodes to come to rest.
        var run = Run("run", "", Undefined, "--compare", "prices", "--calls", scratch.Write("one.calls", "c1 ping\n"));
        Assert.Matches("MOM6024.*Serve at line 6: 1 is not a key", run.Output);
        Assert.Contains("nothing was compared, since no two live members of a role have prices", run.Output);
    }

    [Fact]
    public void A_statement_published_again_with_more_evidence_violates_nothing()
    {
        const string body = "PUBLISH [ME, C, NOONE] Pong(0) CITING [_, _, C] Ping;";
        var run = Run("simulate", "", body, "--steps", "2000");
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
    }

    private static Outcome Run(string command, string guard, string body, params string[] options)
    {
        using var scratch = new Scratch();
        var program = $$"""
            PROGRAM Shop
            ROLE Client C; ROLE Server S; DURATION pause;
            RECORD Ping { Int n; } RECORD Pong { Int n; }
            NODE Server IN S {
              VAR MAP<Int, Int> prices <- MAP{};
              TRANSITION Serve WHEN [c C == 1, ME, C] Ping p {{guard}} @@{ {{body}} @@}
            }
            NODE Client IN C {
              VAR Int count <- 0;
              INPUT ping(); OUTPUT pong();
              TRANSITION Send ON ping() @@{ count <- count + 1; PUBLISH [ME, S, C] Ping(count); @@}
              TRANSITION Take WHEN [s S == 1, ME, NOONE] Pong p @@{ EMIT pong(); @@}
            }
            INVARIANT Counts : FORALL c IN C : c.count >= 0
            """;
        const string deployment = """
            DEPLOYMENT shop FOR Shop
            [Authentication] C -> S : ED25519; S -> C : HMAC-SHA256;
            [Non-repudiation] C -> C : ED25519;
            [Timeouts] pause = 5s;
            """;
        return Tool.Run([
            command,
            scratch.Write("Shop.mommie", program),
            "--deployment",
            scratch.Write("shop.deploy", deployment),
            .. options,
        ]);
    }
}
