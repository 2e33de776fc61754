namespace Mommie.Runtime;

/// <summary>The messages that a node has received on its links, and has not taken.</summary>
/// <remarks>
/// A firing's bindings need not say which message it took: two issuers may have sent the same record. To guess could cause a
/// false report later, so every possibility is kept, as the set of the listed messages that are gone in it.
/// </remarks>
internal sealed class LinkQueues
{
    private const int MaxPossibilities = 256;

    private readonly Dictionary<(string Link, Principal Issuer), LinkedList<Statement>> queues = [];
    private IReadOnlyList<ValueSet<LinkedListNode<Statement>>> possibilities =
    [
        [],
    ];

    /// <summary>Whether there were too many possibilities. Messages are not checked from then on.</summary>
    internal bool HasGivenUp { get; private set; }

    internal void Enqueue(Statement message)
    {
        if (!HasGivenUp)
        {
            var key = (((IMessage)message.Record).LinkName, message.Issuer);
            queues.TryAdd(key, []);
            queues[key].AddLast(message);
        }
    }

    /// <summary>The possibilities after taking a message that matches; none if there is no such message.</summary>
    /// <param name="matches">The pattern.</param>
    /// <param name="mayOvertake">Whether the message need not be the head of its queue.</param>
    internal List<ValueSet<LinkedListNode<Statement>>> After(Func<Statement, bool> matches, bool mayOvertake) =>
        [
            .. (
                from gone in possibilities
                from queue in queues.Values
                from message in Heads(queue, gone, mayOvertake).Where(m => matches(m.Value)).DistinctBy(m => m.Value)
                select gone.Add(message)
            )
                .Distinct()
                .Take(MaxPossibilities + 1),
        ];

    /// <summary>Goes on with a result of <see cref="After"/> that is not empty.</summary>
    internal void Continue(List<ValueSet<LinkedListNode<Statement>>> next)
    {
        if (next.Count > MaxPossibilities)
        {
            HasGivenUp = true;
            queues.Clear();
            return;
        }

        var certain = next.Aggregate((a, b) => a.Intersect(b));
        foreach (var message in certain)
        {
            message.List!.Remove(message);
        }

        possibilities = [.. next.Select(gone => gone.Minus(certain))];
    }

    /// <summary>The head of the queue in which a message that matches is waiting, if there is one.</summary>
    internal Statement? HeadBefore(Func<Statement, bool> matches) =>
        queues
            .Values.Select(queue => Heads(queue, possibilities[0], mayOvertake: true).Select(m => m.Value))
            .FirstOrDefault(waiting => waiting.Any(matches))
            ?.First();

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
