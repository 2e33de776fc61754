using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Replicas;

/// <summary>The digests of a replica's recent answers, for callers that do not trust the host through which they call.</summary>
internal sealed class AnswerBoard
{
    private const int Capacity = 4096;

    private readonly Lock gate = new();
    private readonly Dictionary<(Guid, Guid), TaskCompletionSource<byte[]>> answers = [];
    private readonly Queue<(Guid, Guid)> byAge = new();

    /// <summary>Called after an envelope's answer is durable.</summary>
    public void Add(byte[] envelope, byte[] answer)
    {
        lock (gate)
        {
            if (!EntryOf(envelope).TrySetResult(answer))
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

    private TaskCompletionSource<byte[]> EntryOf(ReadOnlySpan<byte> envelope)
    {
        var key = KeyOf(envelope);
        if (!answers.TryGetValue(key, out var entry))
        {
            answers[key] = entry = new(Tasks.Asynchronous);
            byAge.Enqueue(key);
        }

        if (byAge.Count > Capacity && answers.Remove(byAge.Dequeue(), out var oldest))
        {
            oldest.TrySetCanceled();
        }

        return entry;
    }
}
