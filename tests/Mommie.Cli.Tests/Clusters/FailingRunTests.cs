using System.Text.Json;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>What must hold while something fails. scripts/benchmarks/bench-failover.py measures what a failure costs.</summary>
[Collection("alone")]
[Long]
public sealed partial class FailingRunTests
{
    [Theory]
    [InlineData("--stop", "r4@300ms+1s")]
    [InlineData("--kill", "r4@300ms")]
    [InlineData("--stop", "r1@300ms+2s")]
    [InlineData("--kill", "r1@300ms")]
    [InlineData("--partition", "r4/r1,r2,r3@300ms+1s")]
    [InlineData("--partition", "r1,r2/r3,r4@300ms+1s")]
    public void Nothing_that_a_client_was_told_is_lost(string option, string fault)
    {
        using var json = Run("--seconds", "3", option, fault);
        var report = json.RootElement;
        Assert.Equal(report.GetProperty("requests").GetInt64(), report.GetProperty("answered").GetInt64());
        var happened = Assert.Single(report.GetProperty("faults").EnumerateArray());
        Assert.InRange(happened.GetProperty("from").GetDouble(), 0.25, double.MaxValue);

        var principals = report
            .GetProperty("principals")
            .EnumerateArray()
            .Where(p => p.TryGetProperty("variables", out _))
            .ToLookup(p => p.GetProperty("role").GetString(), p => p.GetProperty("variables"));
        // One replica that has failed may be behind.
        var most = principals["Replica"].GroupBy(r => r.GetProperty("answers").GetString()!).MaxBy(g => g.Count())!;
        Assert.True(most.Count() >= 3, report.ToString());
        foreach (var client in principals["Client"])
        {
            var told = Told().Matches(client.GetProperty("accepted").GetString()!);
            Assert.Equal(client.GetProperty("stamp").GetString(), told.Count.ToString());
            var last = told.MaxBy(m => int.Parse(m.Groups["stamp"].Value))!;
            // A result follows from all calls before it: who has given the last one has given them all.
            Assert.Contains($"{last.Groups["client"].Value}: {last.Groups["result"].Value}", most.Key);
        }
    }

    // On a busy machine the view may change again, since a replica accuses others that are only slow.
    [Theory]
    [InlineData("--stop", "r1@1s+6s")]
    [InlineData("--kill", "r1@1s")]
    [InlineData("--partition", "r1/r2,r3,r4@1s+6s")]
    public void Without_its_primary_PBFT_changes_the_view_and_answers_every_call(string option, string fault)
    {
        using var json = Run("--seconds", "8", option, fault);
        var report = json.RootElement;
        Assert.Equal(report.GetProperty("requests").GetInt64(), report.GetProperty("answered").GetInt64());
        var successor = report
            .GetProperty("principals")
            .EnumerateArray()
            .Single(p => p.GetProperty("name").GetString() == "r2");
        Assert.NotEqual("0", successor.GetProperty("variables").GetProperty("view").GetString());
    }

    private static JsonDocument Run(params string[] options)
    {
        var run = Tool.Run([
            "run",
            Repository.PathOf("specs", "Pbft", "Pbft.mommie"),
            "--deployment",
            Repository.PathOf("specs", "Pbft", "mixed.deploy"),
            "--timeout",
            "requestTimeout=2s,newViewTimeout=1s",
            "--format",
            "json",
            .. options,
        ]);
        // A replica that is behind leaves a run undecided, and takes no answer back.
        Assert.True(run.Code is ExitCode.Ok or ExitCode.Undecided, run.Output + run.Error);
        return JsonDocument.Parse(run.Output);
    }

    [GeneratedRegex(@"\(Request\((?<client>\w+), (?<stamp>\d+), \w+\), (?<result>\w+)\)")]
    private static partial Regex Told();
}
