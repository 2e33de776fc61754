using System.Collections.Concurrent;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>A connection to a host over TLS.</summary>
internal sealed class TlsConnection : HostConnection
{
    private const int MaxAnswerBytes = 8 << 20;

    private static readonly TimeSpan SilenceTime = 2 * AnswerTime;

    private readonly FrameStream frames;
    private readonly ConcurrentDictionary<int, TaskCompletionSource<Answer>> pending = new();
    private volatile bool isClosed;
    private int lastId;
    private long silentSince;

    public TlsConnection(Stream stream, string pin)
        : base(pin)
    {
        frames = new(stream);
        Closed = ReadAsync();
    }

    public override Task Closed { get; }

    public override async Task<Answer> AskAsync(
        Request request,
        ReadOnlyMemory<byte> payload,
        CancellationToken cancellation
    )
    {
        var (id, now) = (Interlocked.Increment(ref lastId), Clock.Milliseconds);
        var answer = pending[id] = new(Tasks.Asynchronous);
        try
        {
            var since = Interlocked.CompareExchange(ref silentSince, now, 0);
            if (isClosed || (since != 0 && now - since > SilenceTime.TotalMilliseconds))
            {
                throw new TimeoutException("the host does not answer");
            }

            await frames
                .WriteAsync(id, (byte)request, payload, cancellation)
                .Within(SilenceTime, cancellation)
                .NoContext();
            return await answer.Task.Within(SilenceTime, cancellation).NoContext();
        }
        catch (TimeoutException)
        {
            Dispose();
            throw;
        }
        finally
        {
            pending.TryRemove(id, out _);
        }
    }

    public override void Dispose() => frames.Dispose();

    private async Task ReadAsync()
    {
        try
        {
            while (true)
            {
                var frame = await frames.ReadAsync(() => MaxAnswerBytes, CancellationToken.None).NoContext();
                Volatile.Write(ref silentSince, 0);
                pending.GetValueOrDefault(frame.Id)?.TrySetResult(new((AnswerStatus)frame.Code, frame.Payload));
            }
        }
        catch (Exception e) when (FrameStream.IsLoss(e))
        {
            isClosed = true;
            Dispose();
            foreach (var answer in pending.Values)
            {
                answer.TrySetCanceled();
            }
        }
    }
}
