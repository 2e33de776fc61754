using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Loops;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>
/// Delays the receipts of a message that waits for content, and those behind it on its link, since receipts are in order. Most
/// waits are short, and a refusal would cause a needless retransmission.
/// </summary>
internal sealed class DelayedReceipts(ILoop loop, Action<Link, Refusal?> send)
{
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<Link, Queue<Receipt>> queues = [];
    private readonly Dictionary<object, (Link Link, List<Receipt> Receipts)> open = [];

    /// <summary>Adds the receipt for the next statement of a link.</summary>
    /// <param name="link">The link.</param>
    /// <param name="refusal">The verdict so far.</param>
    /// <param name="waiting">The statement's message, if that waits.</param>
    public void Add(Link link, Refusal? refusal, WaitingMessage? waiting)
    {
        if (waiting is null && (queues.Count == 0 || !queues.ContainsKey(link)))
        {
            send(link, refusal);
            return;
        }

        var receipt = new Receipt { Refusal = refusal, IsOpen = waiting is not null };
        (queues.TryGetValue(link, out var queue) ? queue : queues[link] = new()).Enqueue(receipt);
        if (waiting?.Key is { } key)
        {
            if (open.TryAdd(key, (link, [])))
            {
                loop.After(MaxDelay, () => Close(key, []));
            }

            open[key].Receipts.Add(receipt);
        }

        // The sender waits for this refusal before it sends the statement in full.
        Send(link, evenIfOpen: refusal == Refusal.NotWhole);
    }

    /// <summary>A message waits no more.</summary>
    /// <param name="message">The message.</param>
    /// <param name="verdicts">What has become of its statements, as far as that is known.</param>
    public void Close(WaitingMessage message, IReadOnlyList<Refusal?> verdicts) => Close(message.Key, verdicts);

    private void Close(object key, IReadOnlyList<Refusal?> verdicts)
    {
        if (open.Remove(key, out var entry))
        {
            foreach (var (i, receipt) in entry.Receipts.Index())
            {
                receipt.Refusal = i < verdicts.Count && receipt.Refusal is not null ? verdicts[i] : receipt.Refusal;
                receipt.IsOpen = false;
            }

            Send(entry.Link, evenIfOpen: false);
        }
    }

    private void Send(Link link, bool evenIfOpen)
    {
        var queue = queues.GetValueOrDefault(link);
        while (queue?.Count > 0 && (evenIfOpen || !queue.Peek().IsOpen))
        {
            send(link, queue.Dequeue().Refusal);
        }

        if (queue?.Count == 0)
        {
            queues.Remove(link);
        }
    }

    private sealed class Receipt
    {
        public Refusal? Refusal { get; set; }

        public bool IsOpen { get; set; }
    }
}
