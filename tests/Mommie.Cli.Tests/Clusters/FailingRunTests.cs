using System.Text.Json;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>
/// What must hold while something fails. The quick tier checks that nothing is lost. The long tier also measures
/// throughput, which needs an idle machine.
/// </summary>
[Collection("alone")]
public sealed partial class FailingRunTests
{
    // That of mixed.deploy. A shorter one can expire while the first request is JIT-compiled, which deposes r1 early.
    private const int DeployedTimeout = 2000;

    // On a busy machine a replica accuses others that are only slow, and may then be behind at the end.
    private static readonly double RequestTimeout = TestTier.Size(DeployedTimeout, 500);

    [Theory]
    [InlineData("--stop", "r4@300ms+1s")]
    [InlineData("--kill", "r4@300ms")]
    [InlineData("--stop", "r1@300ms+2s")]
    [InlineData("--kill", "r1@300ms")]
    [InlineData("--partition", "r4/r1,r2,r3@300ms+1s")]
    [InlineData("--partition", "r1,r2/r3,r4@300ms+1s")]
    public void Nothing_that_a_client_was_told_is_lost(string option, string fault)
    {
        TestTier.Sample(fault, "r1,r2/r3,r4@300ms+1s");
        // A replica that is behind leaves a run undecided, and takes no answer back.
        using var json = Run(ExitCode.Undecided, RequestTimeout, "--seconds", "3", option, fault);
        var report = json.RootElement;
        Assert.Equal(report.GetProperty("requests").GetInt64(), report.GetProperty("answered").GetInt64());
        var happened = Assert.Single(report.GetProperty("faults").EnumerateArray());
        Assert.InRange(happened.GetProperty("from").GetDouble(), 0.25, 3);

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

    [Theory]
    [InlineData("--stop", "r4@5s+10s")]
    [InlineData("--kill", "r4@5s")]
    [InlineData("--partition", "r4/r1,r2,r3@5s+10s")]
    public void A_backup_that_fails_slows_nobody(string option, string fault)
    {
        TestTier.SkipUnlessLong("measures a cluster for 16 seconds");
        using var json = Run(ExitCode.Ok, DeployedTimeout, "--seconds", "16", option, fault);
        var report = json.RootElement;
        Assert.True(report.GetProperty("longestGap").GetDouble() < 500, report.ToString());
        var (before, during) = (Throughput(report, 1, 5), Throughput(report, 5.5, 15));
        Assert.True(during > 0.9 * before, $"{before:0} calls a second before, {during:0} while it had failed");
    }

    [Theory]
    [InlineData("--stop", "r1@5s+10s")]
    [InlineData("--kill", "r1@5s")]
    [InlineData("--partition", "r1/r2,r3,r4@5s+10s")]
    public void Without_its_primary_PBFT_goes_on_after_one_timeout_and_one_view_change(string option, string fault)
    {
        TestTier.SkipUnlessLong("measures a cluster for 16 seconds");
        using var json = Run(ExitCode.Ok, DeployedTimeout, "--seconds", "16", option, fault);
        var report = json.RootElement;
        var successor = report
            .GetProperty("principals")
            .EnumerateArray()
            .Single(p => p.GetProperty("name").GetString() == "r2");
        Assert.Equal("1", successor.GetProperty("variables").GetProperty("view").GetString());
        Assert.InRange(report.GetProperty("longestGap").GetDouble(), DeployedTimeout, DeployedTimeout + 1500);
    }

    private static JsonDocument Run(ExitCode worst, double requestTimeout, params string[] options)
    {
        var run = Tool.Run([
            "run",
            Repository.PathOf("specs", "Pbft", "Pbft.mommie"),
            "--deployment",
            Repository.PathOf("specs", "Pbft", "mixed.deploy"),
            "--timeout",
            $"requestTimeout={requestTimeout}ms,newViewTimeout=1s",
            "--format",
            "json",
            .. options,
        ]);
        Assert.True(run.Code == ExitCode.Ok || run.Code == worst, run.Output + run.Error);
        return JsonDocument.Parse(run.Output);
    }

    private static double Throughput(JsonElement report, double from, double to)
    {
        var during = report
            .GetProperty("timeline")
            .EnumerateArray()
            .Where(i => i.GetProperty("start").GetDouble() >= from && i.GetProperty("start").GetDouble() < to)
            .ToList();
        return during.Sum(i => i.GetProperty("answers").GetInt64())
            / during.Sum(i => i.GetProperty("seconds").GetDouble());
    }

    [GeneratedRegex(@"\(Request\((?<client>\w+), (?<stamp>\d+), \w+\), (?<result>\w+)\)")]
    private static partial Regex Told();
}
