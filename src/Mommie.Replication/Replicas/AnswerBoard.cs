using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Replicas;

/// <summary>What callers may ask a host about recent envelopes: the digests of their answers, or their <see cref="Messages.Prose"/>.</summary>
internal sealed class AnswerBoard
{
    private const int Capacity = 4096;
    private const long MaxBytes = 32 << 20;

    private readonly Lock gate = new();
    private readonly Dictionary<(Guid, Guid), TaskCompletionSource<byte[]>> answers = [];
    private readonly Queue<(Guid, Guid)> byAge = new();
    private long bytes;

    /// <summary>Called after an envelope's answer is durable.</summary>
    public void Add(byte[] envelope, byte[] answer)
    {
        lock (gate)
        {
            var entry = EntryOf(envelope);
            bytes += answer.Length - SizeOf(entry);
            if (!entry.TrySetResult(answer))
            {
                (answers[KeyOf(envelope)] = new()).SetResult(answer);
            }

            Added?.Invoke();
        }
    }

    /// <summary>Called on the event loop after each answer.</summary>
    public Action? Added { get; set; }

    /// <summary>The latest answer to an envelope. It is cancelled once newer envelopes have displaced it.</summary>
    public Task<byte[]> WaitAsync(ReadOnlySpan<byte> envelope)
    {
        lock (gate)
        {
            return EntryOf(envelope).Task;
        }
    }

    private static (Guid, Guid) KeyOf(ReadOnlySpan<byte> digest) => (new(digest[..16]), new(digest[16..]));

    private static int SizeOf(TaskCompletionSource<byte[]> entry) =>
        entry.Task.IsCompletedSuccessfully ? entry.Task.Result.Length : 0;

    private TaskCompletionSource<byte[]> EntryOf(ReadOnlySpan<byte> envelope)
    {
        var key = KeyOf(envelope);
        if (!answers.TryGetValue(key, out var entry))
        {
            answers[key] = entry = new(Tasks.Asynchronous);
            byAge.Enqueue(key);
        }

        while (
            (byAge.Count > Capacity || bytes > MaxBytes)
            && byAge.Peek() != key
            && answers.Remove(byAge.Dequeue(), out var oldest)
        )
        {
            bytes -= SizeOf(oldest);
            oldest.TrySetCanceled();
        }

        return entry;
    }
}
