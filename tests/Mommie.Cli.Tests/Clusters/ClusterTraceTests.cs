using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>The traces that the processes of a run write are merged, and held against the program.</summary>
[Collection("runs")]
[Integration]
public sealed class ClusterTraceTests : IDisposable
{
    private static readonly string Program = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");

    // One run serves all tests. One replica starts again from its log in it, and another one is killed meanwhile.
    private static readonly Lazy<Dictionary<string, string>> Written = new(() =>
    {
        using var scratch = new Scratch();
        var traces = scratch.PathOf("traces");
        var deployment = Repository.PathOf("specs", "PrimaryBackup", "lan.deploy");
        var run = Tool.Run(
            "run",
            Program,
            "--deployment",
            deployment,
            "--clients",
            "2",
            "--trace",
            traces,
            "--restart",
            "r2@50ms",
            "--kill",
            "r4@60ms"
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("r2 was restarted", run.Output);
        return Directory.GetFiles(traces).ToDictionary(f => Path.GetFileNameWithoutExtension(f), File.ReadAllText);
    });

    private readonly Scratch scratch = new();
    private readonly Dictionary<string, string> traces = new(Written.Value);

    public void Dispose() => scratch.Dispose();

    [Fact]
    [Long]
    public void All_traces_are_one_run_of_the_program()
    {
        var said = Replay(ExitCode.Ok);
        Assert.Contains("6 traces merged", said);
        Assert.DoesNotContain("trusts the statements", said);
        Assert.DoesNotContain("MOM4103", said);
        var shown = Tool.Run(["trace", .. Files()]);
        Assert.Equal(ExitCode.Ok, shown.Code);
        Assert.Contains("r3: Execute", shown.Output);
    }

    [Fact]
    [Long]
    public void Who_has_no_trace_is_believed_and_the_report_says_so()
    {
        traces.Remove("r1");
        Assert.Contains("trusts the statements of other nodes", Replay(ExitCode.Ok));
    }

    [Fact]
    public void A_statement_that_its_issuer_never_published_is_refused_in_the_file_of_who_took_it()
    {
        var line = Change("Request(c1, 2,", "Request(c1, 7777,");
        Assert.Contains($"r3.jsonl({line},1,{line},1): error MOM4102", Replay(ExitCode.Refuted));
    }

    [Fact]
    public void A_firing_that_does_something_else_is_refused_at_its_line()
    {
        var line = Change("\"after\":{\"text\":\"1\"}", "\"after\":{\"text\":\"5\"}");
        Assert.Contains($"r3.jsonl({line},", Replay(ExitCode.Refuted));
    }

    [Fact]
    public void A_last_line_that_was_torn_is_left_out_with_a_warning()
    {
        traces["r3"] += "{\"step\":9999,\"kind\":\"deli";
        Assert.Contains("MOM4106", Replay(ExitCode.Ok));
    }

    [Theory]
    [InlineData("\"epoch\":\"", "\"epoch\":\"0", "different keys")]
    [InlineData("\"programHash\":\"", "\"programHash\":\"0", "a different program")]
    [InlineData("f = 1;", "f = 0;", "principals or constants differ")]
    [InlineData("\"nodes\":[\"r3\"]", "\"nodes\":[\"r2\"]", "record node r2")]
    public void Traces_that_are_not_of_one_run_are_not_merged(string text, string other, string reason)
    {
        traces["r3"] = traces["r3"].Replace(text, other);
        Assert.Contains(reason, Replay(ExitCode.Input));
    }

    // Changes the first line of r3 that has a text; returns its number.
    private int Change(string text, string other)
    {
        var lines = traces["r3"].Split('\n');
        var at = Array.FindIndex(lines, line => line.Contains(text));
        lines[at] = lines[at].Replace(text, other);
        traces["r3"] = string.Join('\n', lines);
        return at + 1;
    }

    private IEnumerable<string> Files() => traces.Select(t => scratch.Write(t.Key + ".jsonl", t.Value));

    private string Replay(ExitCode expected)
    {
        var replay = Tool.Run(["replay", Program, .. Files()]);
        Assert.True(replay.Code == expected, replay.Output + replay.Error);
        return replay.Output + replay.Error;
    }
}
