namespace Mommie.Runtime;

/// <summary>The messages that a node has received on its links, and has not taken.</summary>
/// <remarks>
/// A firing's bindings need not say which message it took: two issuers may have sent the same record. To guess could cause a
/// false report later, so every possibility is kept, as the set of the listed messages that are gone in it. If those
/// become too many, a <see cref="MessageMatching"/> takes over, which still counts the messages.
/// </remarks>
internal sealed class LinkQueues
{
    private const int MaxPossibilities = 256;

    private readonly Dictionary<(string Link, Principal Issuer), LinkedList<Statement>> queues = [];
    private IReadOnlyList<ValueSet<LinkedListNode<Statement>>> possibilities =
    [
        [],
    ];

    private MessageMatching? matching;

    /// <summary>Whether there were too many possibilities.</summary>
    internal bool IgnoresOrder => matching is not null;

    internal void Enqueue(Statement message)
    {
        var key = (((IMessage)message.Record).LinkName, message.Issuer);
        queues.TryAdd(key, []);
        queues[key].AddLast(message);
    }

    /// <summary>What takes a message that matches; null if there is no such message.</summary>
    /// <param name="matches">The pattern.</param>
    /// <param name="mayOvertake">Whether the message need not be the head of its queue.</param>
    internal Action? Taking(Func<Statement, bool> matches, bool mayOvertake)
    {
        if (matching is not null)
        {
            return matching.Find(Listed(matches));
        }

        var next = (
            from gone in possibilities
            from queue in queues.Values
            from message in Heads(queue, gone, mayOvertake).Where(m => matches(m.Value)).DistinctBy(m => m.Value)
            select gone.Add(message)
        )
            .Distinct()
            .Take(MaxPossibilities + 1)
            .ToList();
        return next.Count == 0 ? null : () => Continue(next);
    }

    /// <summary>The head of the queue in which a message that matches is waiting, if there is one.</summary>
    internal Statement? HeadBefore(Func<Statement, bool> matches) =>
        (IgnoresOrder ? [] : queues)
            .Values.Select(queue => Heads(queue, possibilities[0], mayOvertake: true).Select(m => m.Value))
            .FirstOrDefault(waiting => waiting.Any(matches))
            ?.First();

    private LinkedListNode<Statement>[] Listed(Func<Statement, bool> matches) =>
        [.. queues.Values.SelectMany(queue => Heads(queue, [], mayOvertake: true)).Where(m => matches(m.Value))];

    private void Continue(List<ValueSet<LinkedListNode<Statement>>> next)
    {
        if (next.Count > MaxPossibilities)
        {
            // The list is cut off, so each message that is gone may as well have been any other of its type.
            matching = new();
            foreach (var gone in next[0])
            {
                matching.Find(Listed(other => other.Record.GetType() == gone.Value.Record.GetType()))?.Invoke();
            }

            return;
        }

        var certain = next.Aggregate((a, b) => a.Intersect(b));
        foreach (var message in certain)
        {
            message.List!.Remove(message);
        }

        possibilities = [.. next.Select(gone => gone.Minus(certain))];
    }

    private static IEnumerable<LinkedListNode<Statement>> Heads(
        LinkedList<Statement> queue,
        ValueSet<LinkedListNode<Statement>> gone,
        bool mayOvertake
    )
    {
        for (var message = queue.First; message is not null; message = message.Next)
        {
            if (!gone.Contains(message))
            {
                yield return message;
                if (!mayOvertake && ((IMessage)message.Value.Record).IsLinkOrdered)
                {
                    yield break;
                }
            }
        }
    }
}
