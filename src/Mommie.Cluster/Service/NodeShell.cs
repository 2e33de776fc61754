using System.Collections.Concurrent;
using System.Diagnostics;
using System.Threading.Channels;
using Mommie.Cluster.Loads;
using Mommie.Cluster.Processes;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;

namespace Mommie.Cluster.Service;

/// <summary>A person or a program calls one node: lines as in a file of calls come in, and OUTPUTs go out.</summary>
internal sealed class NodeShell : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan WaitTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LeaveTime = TimeSpan.FromSeconds(10);

    // Text takes more room than the serialised call.
    private static readonly int LongestLine = 4 * new HostLimits().CallBytes;

    // OUTPUTs that nobody expects are forgotten at some time.
    private readonly Channel<Shown> outputs = Channel.CreateBounded<Shown>(
        new BoundedChannelOptions(10_000) { FullMode = BoundedChannelFullMode.DropOldest }
    );

    private readonly ConcurrentQueue<(NodeCall Call, long Made)> recent = new();
    private readonly NodeHost node;
    private readonly OutputFeed feed;
    private readonly LineWriter answers;
    private readonly CancellationToken over;
    private volatile PeriodicTimer? ticks;

    /// <summary>Listens to a node.</summary>
    /// <param name="node">The node.</param>
    /// <param name="feed">Its OUTPUTs.</param>
    /// <param name="write">Writes and flushes OUTPUTs and complaints.</param>
    /// <param name="over">Ends all waiting.</param>
    internal NodeShell(NodeHost node, OutputFeed feed, Func<string, ValueTask> write, CancellationToken over)
    {
        (this.node, this.feed, answers, this.over) = (node, feed, new(write, over), over);
        feed.Add(this);
    }

    /// <summary>Whether this caller has made a call.</summary>
    internal bool HasCalled => ticks is not null;

    /// <summary>Carries out lines until there are no more, or one says <c>quit</c>; then waits for what they have begun.</summary>
    /// <param name="input">The lines.</param>
    /// <returns>Whether every OUTPUT came that was expected.</returns>
    internal async Task<bool> RunAsync(Stream input)
    {
        var met = true;
        using var text = new StreamReader(input, leaveOpen: true);
        var lines = new LineReader(text, LongestLine);
        while (await lines.ReadAsync(over) is { } line && line.Trim() != "quit")
        {
            if (line.Length > LongestLine)
            {
                answers.Say($"the line is refused: the limit is {LongestLine} characters. Split it into smaller calls");
                continue;
            }

            var step = Step.Read(line, out var error);
            if (step is not null)
                error = await CarryOutAsync(step).WaitAsync(over);
            if (error is not null)
                answers.Say(error);
            met &= error is null || step?.Verb != StepVerb.Expect;
        }

        await FinishAsync().WaitAsync(over);
        return met;
    }

    /// <summary>Shows the caller an OUTPUT.</summary>
    /// <param name="output">The OUTPUT.</param>
    /// <param name="mayBeForeign">Whether it may answer another caller: an <c>expect</c> that it does not fit skips it.</param>
    /// <param name="unread">How many OUTPUTs the feed keeps.</param>
    /// <param name="written">Called once it is written.</param>
    internal void Show(OutputMessage output, bool mayBeForeign, int unread, Action written)
    {
        answers.Say($"{node.Self} {Player.Text(output)}", written, unread);
        outputs.Writer.TryWrite(new(output, mayBeForeign));
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        feed.Remove(this);
        ticks?.Dispose();
        return answers.DisposeAsync();
    }

    private async Task<string?> CarryOutAsync(Step step)
    {
        if (step.Principal != node.Self.Name)
            return $"this node is {node.Self}, so it cannot act as {step.Principal}";
        switch (step.Verb)
        {
            case StepVerb.Call:
                return node.Parse(step.Text, out var error) is { } call ? await CallAsync(call) : error;
            case StepVerb.Drop:
                return await node.DropAsync(step.Text) ? null : $"no call of {step.Text} is pending at {node.Self}";
            default:
                return await ExpectAsync(step.Text);
        }
    }

    private async Task<string?> CallAsync(NodeCall call)
    {
        if (ticks is null)
            _ = TellWaitingAsync(ticks = new(WaitTime / 4));
        try
        {
            await node.CallAsync(call, over);
            recent.Enqueue((call, Stopwatch.GetTimestamp()));
            return null;
        }
        catch (CallRefusedException e)
        {
            return e.Message;
        }
    }

    private async Task<string?> ExpectAsync(string expected)
    {
        var clock = Stopwatch.StartNew();
        while (await Player.NextAsync(outputs.Reader, Load.Patience - clock.Elapsed, over) is { } next)
        {
            if (Player.Fits(expected, next.Output))
                return null;
            if (!next.MayBeForeign)
                return $"expected {expected}, found {Player.Text(next.Output)}";
        }

        return $"expected {expected}, but nothing came within {Load.Patience.TotalSeconds:0} s";
    }

    // A call that no transition takes keeps later ones of its INPUT waiting. The node is asked once for all calls of a tick.
    private async Task TellWaitingAsync(PeriodicTimer timer)
    {
        while (await timer.WaitForNextTickAsync(over) && !node.Completion.IsCompleted)
        {
            HashSet<NodeCall>? waiting = null;
            while (recent.TryPeek(out var next) && Stopwatch.GetElapsedTime(next.Made) >= WaitTime)
            {
                recent.TryDequeue(out _);
                waiting ??= [.. (await node.BacklogAsync()).WaitingCalls];
                if (waiting.Contains(next.Call))
                    answers.Say($"{node.Self} {next.Call} waits");
            }
        }
    }

    // What was called is to be taken, and what was said to arrive.
    private async Task FinishAsync()
    {
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < LeaveTime && !node.Completion.IsCompleted)
        {
            var status = await node.BacklogAsync();
            if (status.WaitingCalls.Count == 0 && !status.IsSending)
                return;
            await Task.Delay(Pause, over);
        }
    }

    private sealed record Shown(OutputMessage Output, bool MayBeForeign);
}
