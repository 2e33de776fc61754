using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Hosting.Tests.Durability;

/// <summary>Work that reaches a node before it has recovered from its write-ahead log.</summary>
public sealed class EarlyWorkTests : IAsyncDisposable
{
    private readonly Cluster cluster = new(replicas: 1);
    private readonly DirectoryInfo scratch = Directory.CreateTempSubdirectory("mommie-early-");

    public EarlyWorkTests() => cluster.MakeKeys(Keys, "HMAC-SHA256", PlanKeys.Pair, secure: false);

    private string Keys => Path.Combine(scratch.FullName, "keys");

    [Fact]
    public async Task A_call_before_the_start_is_logged_after_the_recovered_ones()
    {
        for (var life = 1; life <= 3; life++)
        {
            await using var node = Client();
            await node.CallAsync(EchoProgram.AskFor(life), TestContext.Current.CancellationToken);
            await PassTurnAsync(node);
            await node.StartAsync();
            await PassTurnAsync(node);

            // The replica is down, so the first call stays unanswered and the others wait behind it.
            var waiting = (await node.StatusAsync()).WaitingCalls.Select(call => (long)call.Arguments[0]);
            Assert.Equal(Enumerable.Range(2, life - 1).Select(number => (long)number), waiting);
            Assert.False(node.Completion.IsCompleted);
        }
    }

    [Fact]
    public async Task Posted_work_runs_only_after_recovery()
    {
        await using var node = Client();
        var ran = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        node.Post(ran.SetResult);
        await PassTurnAsync(node);
        Assert.False(ran.Task.IsCompleted);

        await node.StartAsync();
        await ran.Task.Soon();
    }

    public async ValueTask DisposeAsync()
    {
        await cluster.DisposeAsync();
        scratch.Delete(recursive: true);
    }

    // The first request may be served in the batch of earlier work. The second follows the turn that ends that batch.
    private static async Task PassTurnAsync(NodeHost node)
    {
        await node.LeaderAsync();
        await node.LeaderAsync();
    }

    private NodeHost Client() => new(cluster.SetupFrom(Keys, cluster.Clients[0], LogMode.Group));
}
