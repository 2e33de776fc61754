using Mommie.Replication.Hosting;
using Mommie.Replication.Messages;
using Xunit;
using HostAnswer = Mommie.Replication.Messages.Answer;

namespace Mommie.Replication.Tests;

/// <summary>A service in which no order is answered within a host's limit.</summary>
public sealed class SlowOrderTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMilliseconds(1);

    private readonly SlowOrders orders = new(Limit);
    private readonly List<TaskCompletionSource<HostAnswer>> running = [];
    private int copies;

    [Fact]
    public async Task Retries_share_one_order_and_get_its_answer()
    {
        for (var i = 0; i < 5; i++)
        {
            Assert.Equal(AnswerStatus.Retry, await SubmitAsync("c1", 1));
        }

        running.Single().SetResult(HostAnswer.Ok());
        Assert.Equal((AnswerStatus.Ok, 2), (await SubmitAsync("c1", 1), copies));
    }

    [Fact]
    public async Task Another_caller_or_envelope_does_not_get_that_answer()
    {
        await SubmitAsync("c1", 1);
        await SubmitAsync("c1", 1);
        running.Single().SetResult(HostAnswer.Ok());
        Assert.Equal(AnswerStatus.Retry, await SubmitAsync("c2", 1));
        Assert.Equal(AnswerStatus.Retry, await SubmitAsync("c1", 2));
    }

    [Fact]
    public async Task An_order_that_ended_with_its_connection_is_started_again()
    {
        await SubmitAsync("c1", 1);
        await SubmitAsync("c1", 1);
        running.Single().SetCanceled(TestContext.Current.CancellationToken);
        for (var i = 0; i < 3; i++)
        {
            Assert.Equal(AnswerStatus.Retry, await SubmitAsync("c1", 1));
        }

        Assert.Equal(2, running.Count);
    }

    private async Task<AnswerStatus> SubmitAsync(string caller, byte content)
    {
        var envelope = Enumerable.Repeat(content, 200).ToArray();
        return (await orders.OrderAsync(caller, envelope, Order, TestContext.Current.CancellationToken)).Status;
    }

    private Task<HostAnswer> Order(TimeSpan patience)
    {
        copies++;
        if (patience <= Limit)
        {
            return Task.FromResult(new HostAnswer(AnswerStatus.Retry, default));
        }

        running.Add(new());
        return running[^1].Task;
    }
}
