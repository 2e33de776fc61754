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
    private long received;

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

            // A query takes as long as it takes, provided that the host answers other requests meanwhile.
            for (
                var heard = -1L;
                request == Request.Query && heard != Volatile.Read(ref received) && !answer.Task.IsCompleted;

            )
            {
                heard = Volatile.Read(ref received);
                await Signal.WaitAsync(answer.Task, SilenceTime, cancellation);
            }

            return await answer.Task.Within(request == Request.Query ? default : SilenceTime, cancellation).NoContext();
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
                Interlocked.Increment(ref received);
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
