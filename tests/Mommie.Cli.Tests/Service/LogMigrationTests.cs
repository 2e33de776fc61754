using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Xunit;

namespace Mommie.Cli.Tests.Service;

/// <summary>A log of format 1 or 2 replays under the rules of its format, and continues in format 3.</summary>
[Integration]
public sealed class LogMigrationTests
{
    private const string WordOfS2 = "02003b010100000002000000010000000200000001";
    private const string Mac = "010000001304478a14582d2e021141dd41d2e419c553b9063d15287c13f5455de927862000000000";

    // Word(x), which the RETIRE filters in format 1. Such a message is logged if it shares a batch.
    private const string Filtered = $"{WordOfS2}78{Mac}0600";

    // Recorded from a format 1 node.
    private const string Format1 =
        "01ba8ece010600" // start
        + $"{WordOfS2}62{Mac}05f7ffc10806000785a7900d9e6f87a8" // Word(b) leads to said(b)
        + "030806666f726765740105c6ae8d0d060107efd6295a7b91616c"; // forget(s2)

    [Theory]
    [InlineData(Format1 + Filtered, false)]
    [InlineData(Format1 + Filtered, true)]
    [InlineData("0902" + Format1, true)]
    public async Task Old_entries_keep_their_rules_and_new_ones_do_not(string entries, bool isMigrationTorn)
    {
        await using var cluster = new RelayCluster();
        var path = cluster.Files.PathOf("keys", "s1", "log");
        Guid incarnation;
        using (var log = OpenLog(cluster))
        {
            Assert.Empty(log.Read());
            await log.WriteAsync(Convert.FromHexString(entries));
            incarnation = log.Incarnation;
        }

        if (isMigrationTorn)
        {
            using (var log = OpenLog(cluster))
            {
                Assert.Single(log.Read());
                await log.WriteAsync(Convert.FromHexString("0903"));
            }

            File.WriteAllBytes(path, File.ReadAllBytes(path)[..^9]);
        }

        await cluster.StartAsync("s2");
        using var peer = cluster.Connect("s2");
        foreach (var word in (string[])["c", "d"])
        {
            await peer.AskAsync($"s2 say {word}");
            var outcome = cluster.Shell("s1", $"expect s1 said {word}\n");
            Assert.Equal((ExitCode.Ok, $"s1 said({word})\n"), (outcome.Code, outcome.Output));
        }

        // An orderly stop leaves only a snapshot.
        using var migrated = OpenLog(cluster);
        Assert.Equal(incarnation, migrated.Incarnation);
        Assert.Equal("09030F", Convert.ToHexString(Assert.Single(migrated.Read()).Span[..3]));
    }

    private static IStatementLog OpenLog(RelayCluster cluster)
    {
        Assert.True(NodeDirectory.Open(cluster.Files.PathOf("keys"), "s1", out var directory, out var error), error);
        using (directory)
        {
            Assert.True(directory.OpenLog(out var log, out error), error);
            return log;
        }
    }
}
