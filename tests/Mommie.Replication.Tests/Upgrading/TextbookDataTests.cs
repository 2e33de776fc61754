using System.Diagnostics;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The procedure of samples/KeyValueStore.Textbook/README.md.</summary>
[Long]
public sealed class TextbookDataTests
{
    [Fact]
    public async Task The_textbook_sample_opens_what_the_previous_releases_store_wrote()
    {
        // More than the 128 requests between checkpoints, so that the replicas have one, and a log after it.
        const int Values = 150;
        await using var store = new RunningStore { Assembly = await PreviousRelease.StoreAsync() };
        await store.MakeTextbookKeysAsync();
        await store.StartAsync();
        for (var i = 0; i < Values; i++)
        {
            await store.Http.WriteAsync($"key{i}", $"value{i}");
        }

        await store.KillAllAsync();
        await Tool.RunAsync(2, "dotnet", [Tool.PathOf("KeyValueStore.dll"), "start", "--keys", store.Keys]);

        string[] node =
        [
            "node",
            "--application",
            Tool.PathOf("KeyValueStore.Textbook.dll"),
            "--keys",
            store.Keys,
            "--self",
        ];
        var replicas = Enumerable.Range(1, 4).Select(i => Tool.Start("mommie.dll", [.. node, $"r{i}"])).ToList();
        using var client = Process.Start(
            new ProcessStartInfo("dotnet", [Tool.PathOf("mommie.dll"), .. node, "c1", "--shell"])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        try
        {
            for (var i = 0; i < Values; i++)
            {
                await client.StandardInput.WriteLineAsync($"c1 submit \"get key{i}\"");
                await AwaitLineAsync(client, $"Text = value{i} ");
            }
        }
        finally
        {
            foreach (var process in replicas.Append(client))
            {
                process.Kill();
                await process.WaitForExitAsync(CancellationToken.None);
            }

            replicas.ForEach(replica => replica.Dispose());
        }
    }

    // The client first repeats the answers that it had not confirmed.
    private static async Task AwaitLineAsync(Process client, string expected)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        string? line;
        do
        {
            line = await client.StandardOutput.ReadLineAsync(patience.Token);
            Assert.NotNull(line);
            Assert.DoesNotContain("Missing", line);
        } while (!line.Contains(expected, StringComparison.Ordinal));
    }
}
