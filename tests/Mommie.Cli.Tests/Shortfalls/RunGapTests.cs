using System.Text.Json;
using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Shortfalls;

/// <summary>What <c>replay</c> and <c>drive</c> leave unchecked is undecided, until the map has the lines that they print.</summary>
public sealed class RunGapTests : IDisposable
{
    private const string Program = """
        PROGRAM Tally
        ROLE Peer P;
        RECORD Note { Int n; }
        NODE Peer IN P {
          VAR Int sum <- 0;
          VAR Int other <- 0;
          INPUT add(Int n);
          TRANSITION Add ON add(n) @@{ sum <- sum + n; PUBLISH [ME, P MINUS { ME }, NOONE] Note(sum); @@}
        }
        INVARIANT Small : FORALL p IN P : p.sum < 10
        MODEL two { P = { p1, p2 }; }
        """;

    private const string Header = """{"format":"mommie-trace","version":1,"plain":true,"nodes":["p1","p2"]}""" + "\n";
    private const string Idle =
        """{"node":"p1","total":0,"a":0,"b":0}""" + "\n" + """{"node":"p2","total":0,"a":0,"b":0}""" + "\n";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void Invariants_are_checked_unless_an_option_turns_that_off()
    {
        var log = scratch.Write("run.ndjson", Header + Add(12));
        Assert.Contains("error MOM4108: Small", Replay(log).Output);
        Assert.Equal(ExitCode.Refuted, Replay(log).Code);
        Assert.Equal(ExitCode.Refuted, Replay(log, "--invariants").Code);
        Assert.Equal(ExitCode.Ok, Replay(log, "--no-invariants").Code);
    }

    [Fact]
    public void Stating_a_claim_does_not_excuse_its_violation()
    {
        var map = scratch.Write("map.toml", "[unchecked]\n'claim Small' = 'no log'");
        Assert.Equal(ExitCode.Refuted, Replay(scratch.Write("run.ndjson", Header + Add(12)), "--map", map).Code);
    }

    [Fact]
    public void A_counterexample_replays_and_is_called_one()
    {
        var program = scratch.Write("Tally.mommie", Program.Replace("< 10", "< 1"));
        Tool.Run("verify", program, "--trace", scratch.PathOf("bug.jsonl"));
        var outcome = Tool.Run("replay", program, scratch.PathOf("bug.jsonl"));
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Contains("it is a counterexample", outcome.Output);
    }

    [Fact]
    public void A_claim_that_reads_a_node_without_a_log_is_a_gap()
    {
        var log = scratch.Write("run.ndjson", Header.Replace(",\"p2\"", "") + Add(1));
        ExpectGap("claim Small", null, map => Replay([log, .. map]));
    }

    [Theory]
    [InlineData("p2.txt")]
    [InlineData("it's \"old\"")]
    public void A_skipped_file_is_a_gap(string name)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows() && name.Contains('"'), "Windows has no such file name");
        scratch.Write("logs/p1.ndjson", Header + Add(1));
        scratch.Write($"logs/{name}", Add(12));
        ExpectGap($"file {name}", null, map => Replay([scratch.PathOf("logs"), .. map]));
    }

    [Theory]
    [InlineData("sum = 'total'\n[restart]\nWHERE = 'msg  == \"boot\"'", "", "rule restart where msg == \"boot\"")]
    [InlineData("sum = 'IF a == 0 THEN total ELSE totl'", """{"node":"p1","a":1}""", "field totl")]
    [InlineData("sum = 'a + b'", """{"node":"p1","a":1}""", "lines with a part of state sum")]
    public void What_a_rule_has_missed_is_a_gap(string rules, string line, string key)
    {
        var log = scratch.Write("run.log", Idle + line);
        ExpectGap(key, $"[state]\n{rules}\n", map => Replay([log, .. map]));
    }

    [Fact]
    public void Orders_beyond_a_budget_are_a_gap()
    {
        var log = scratch.Write(
            "run.ndjson",
            Header + Add(1) + Add(1).Replace("p1", "_").Replace("p2", "p1").Replace("_", "p2")
        );
        ExpectGap("orders of Small", null, map => Replay([log, "--budget", "pairs=0", .. map]));
    }

    [Theory]
    [InlineData("""{"dest":"p2","body":{"type":"Noted"}}""", null, "message Noted")]
    [InlineData("""{"dest":"p2","body":7}""", null, "message without a type")]
    [InlineData("", "[state]\nsum = 'total'\n", "rule state sum")]
    public void What_a_driven_run_leaves_unchecked_is_a_gap(string sent, string? rules, string key) =>
        ExpectGap(key, rules, map => Drive(sent, map));

    [Fact]
    public void A_message_that_is_said_to_have_no_record_is_no_gap() =>
        Assert.Equal(ExitCode.Ok, Drive("""{"dest":"p2","body":{"type":"ping"},"statement":null}""", []).Code);

    [Fact]
    public void A_line_without_a_gap_gets_a_warning_from_the_command_that_it_is_for()
    {
        var map = scratch.Write("map.toml", "[unchecked]\n'file old' = 'gone'\n'message ping' = 'gone'");
        var replayed = Replay(scratch.Write("run.ndjson", Header + Add(1)), "--map", map);
        var driven = Drive("", ["--map", map]);
        Assert.Equal((ExitCode.Ok, ExitCode.Ok), (replayed.Code, driven.Code));
        Assert.Matches(@"map.toml\(2,.*MOM4141.*file old", replayed.Output);
        Assert.Matches(@"map.toml\(3,.*MOM4141.*message ping", driven.Output);
        Assert.DoesNotContain("ping", replayed.Output);
        Assert.DoesNotContain("file old", driven.Output);
    }

    [Theory]
    [InlineData("null")]
    [InlineData("[27,91,48,109]")]
    [InlineData("7")]
    public void An_envelope_that_cannot_be_read_is_an_error(string message)
    {
        var log = $$"""{"MESSAGE":{{Add(1).Trim()}}}""" + "\n" + $$"""{"MESSAGE":{{message}}}""";
        var map = scratch.Write("map.toml", "[log]\nenvelope = 'MESSAGE'");
        var outcome = Replay(scratch.Write("run.log", log), "--map", map, "--no-invariants");
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Matches(@"run.log\(2,.*the envelope 'MESSAGE'", outcome.Output + outcome.Error);
    }

    [Fact]
    public void A_nested_event_is_noticed_among_hundreds_of_alternatives()
    {
        var choices = string.Join(", ", Enumerable.Range(10, 20).Select(n => $"\"k{n}\""));
        var map = $"[state]\nsum = 'total'\n[restart]\nWHERE = 'x IN {{ {choices} }} && y IN {{ {choices} }}'";
        var log = scratch.Write("run.log", Idle + """{"node":"p1","ctx":{"x":"k29","y":"k29"}}""");
        var outcome = Replay(log, "--map", scratch.Write("map.toml", map));
        Assert.Contains("it seems to have 'k29' as 'x'", outcome.Output + outcome.Error);
    }

    [Fact]
    public void An_interrupted_replay_prints_its_report()
    {
        string[] command =
        [
            "replay",
            scratch.Write("Tally.mommie", Program),
            scratch.Write("run.ndjson", Header + Add(1)),
        ];
        var outcome = Tool.RunIn(new() { Interrupted = new(canceled: true) }, [.. command, "--format", "json"]);
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.False(JsonElement.Parse(outcome.Output).GetProperty("valid").GetBoolean());
    }

    [Fact]
    public void An_interrupt_keeps_the_violation_of_an_earlier_claim()
    {
        var options = new ReplayOptions
        {
            ChecksInvariants = true,
            Progress = (doing, _, _) =>
                new CancellationToken(doing == "checking Signed").ThrowIfCancellationRequested(),
        };
        var report = Traces.ReplayLogs(
            new("Tally.mommie", Program + "\nINVARIANT Signed : FORALL p IN P : p.sum >= 0"),
            [new("run.ndjson", new MemoryStream(System.Text.Encoding.UTF8.GetBytes(Header + Add(12))))],
            options
        );
        Assert.Equal(["MOM4108", "MOM4109"], report.Diagnostics.Select(d => d.Code).Order());
    }

    private static string Add(int n) =>
        $$$"""{"node":"p1","called":{"name":"add","arguments":[{{{n}}}]},"sent":{"to":"p2","record":"Note","value":{"n":{{{n}}} }},"state":{"sum":{{{n}}} }}"""
        + "\n";

    private Outcome Replay(params string[] words) =>
        Tool.Run(["replay", scratch.Write("Tally.mommie", Program), .. words]);

    private Outcome Drive(string sent, string[] options)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "drive needs process groups");
        var node = $$$"""
            while read -r line; do echo '{{{sent}}}'; echo '{"dest":"mommie","body":{"type":"done","rejected":true,"state":{"other":0} }}'; done
            """;
        return Tool.Run([
            "drive",
            scratch.Write("Tally.mommie", Program),
            .. (string[])["--runs", "2", "--moves", "5", "-o", scratch.PathOf("out")],
            .. options,
            "--",
            "sh",
            scratch.Write("node.sh", node),
        ]);
    }

    /// <summary>The command is undecided for this one gap, and ok once the end of its report is pasted into the map.</summary>
    private void ExpectGap(string key, string? rules, Func<string[], Outcome> run)
    {
        string[] given = rules is null ? [] : ["--map", scratch.Write("map.toml", rules)];
        var open = run(given);
        Assert.True(open.Code == ExitCode.Undecided, open.Output + open.Error);
        var gaps = JsonElement.Parse(run([.. given, "--format", "json"]).Output).GetProperty("gaps");
        Assert.Equal([key], gaps.EnumerateArray().Select(gap => gap.GetProperty("key").GetString()));

        var pasted = open
            .Output.Split('\n')
            .SkipWhile(line => line.Trim() != "[unchecked]")
            .TakeWhile(line => line.StartsWith(' '));
        var stated = run(["--map", scratch.Write("map.toml", rules + string.Join('\n', pasted))]);
        Assert.True(stated.Code == ExitCode.Ok, stated.Output + stated.Error);
        Assert.Contains($"unchecked, as the map states: {key}", stated.Output);
        Assert.DoesNotContain("warning", stated.Output);
    }
}
