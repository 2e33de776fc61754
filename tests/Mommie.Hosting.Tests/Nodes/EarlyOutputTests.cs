using System.Threading.Channels;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Hosting.Tests.Nodes;

/// <summary>OUTPUTs that a node emits before its application subscribes.</summary>
public sealed class EarlyOutputTests : IDisposable
{
    private readonly string keys = Directory.CreateTempSubdirectory("mommie-hosting-").FullName;

    public void Dispose() => Directory.Delete(keys, recursive: true);

    [Fact]
    public async Task The_first_handler_gets_the_earlier_outputs_in_order()
    {
        await using var cluster = new Cluster(replicas: 1);
        await cluster.StartReplicasAsync();
        var client = await cluster.StartAsync(cluster.Clients[0]);
        await AskUnheardAsync(client, 2);
        Assert.Equal([2, 4, 0], await HearAsync(client));
    }

    [Fact]
    [Integration]
    public async Task No_unread_output_is_dropped_and_calls_wait_for_a_handler()
    {
        const int Unread = Node.MaxUnconfirmed + 1;
        await using var cluster = new Cluster(replicas: 1);
        await cluster.StartReplicasAsync();
        var client = await cluster.StartAsync(cluster.Clients[0]);
        await AskUnheardAsync(client, Unread);
        await cluster.LoggedAsync("calls wait");

        // These take every slot, and keep it although they are answered.
        var calls = Unread + cluster.Limits.WaitingCalls;
        await AskUnheardAsync(client, calls, first: Unread + 1);
        var waiting = client.CallAsync(EchoProgram.AskFor(calls + 1), TestContext.Current.CancellationToken);
        await client.StatusAsync();
        Assert.False(waiting.IsCompleted);
        var heard = await HearAsync(client, pending: waiting);
        Assert.Equal([.. Enumerable.Range(1, calls + 1).Select(number => 2L * number), 0], heard);
    }

    [Fact]
    public async Task An_output_survives_restarts_until_a_handler_has_had_it()
    {
        await using var cluster = new Cluster(replicas: 1);
        cluster.MakeKeys(keys, "HMAC-SHA256", PlanKeys.Pair, secure: false);
        await cluster.StartAsync(cluster.SetupFrom(keys, cluster.Replicas[0]));
        var me = cluster.Clients[0];
        await AskUnheardAsync(await cluster.StartAsync(cluster.SetupFrom(keys, me, LogMode.Group)), 2);
        Assert.Equal([2, 4, 0], await HearAsync(await RestartAsync()));
        Assert.Equal([-2], await HearAsync(await RestartAsync(), last: -1));

        async Task<NodeHost> RestartAsync()
        {
            await cluster.StopAsync(me);
            return await cluster.StartAsync(cluster.SetupFrom(keys, me, LogMode.Group));
        }
    }

    private static async Task AskUnheardAsync(NodeHost client, int calls, int first = 1)
    {
        for (var number = first; number <= calls; number++)
        {
            await client.CallAsync(EchoProgram.AskFor(number));
        }

        await Cluster.UntilAsync(async () => (await client.StatusAsync()).Outputs == calls);
    }

    // Subscribes, and returns the answers up to that of one more call. Concurrent calls have no order, so that follows the pending one.
    private static async Task<List<long>> HearAsync(NodeHost client, long last = 0, Task? pending = null)
    {
        var answers = Channel.CreateUnbounded<long>();
        client.Output += output => answers.Writer.TryWrite((long)output.Arguments[0]);
        await (pending ?? Task.CompletedTask);
        await client.CallAsync(EchoProgram.AskFor(last));
        var heard = new List<long>();
        do
        {
            heard.Add(await answers.Reader.ReadAsync().AsTask().Soon());
        } while (heard[^1] != 2 * last);
        return heard;
    }
}
