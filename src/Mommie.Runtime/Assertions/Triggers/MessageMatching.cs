using Message = System.Collections.Generic.LinkedListNode<Mommie.Runtime.Statement>;

namespace Mommie.Runtime;

/// <summary>
/// Gives each firing a message of its own among those that it may have taken: a bipartite matching, which ignores their order. Unlike the
/// set of all such assignments, it does not grow exponentially.
/// </summary>
internal sealed class MessageMatching
{
    // By taken message: all those that its firing may have taken.
    private readonly Dictionary<Message, Message[]> choices = [];

    /// <summary>What gives a further firing one of its candidates, by an augmenting path; null if earlier firings need them all.</summary>
    internal Action? Find(Message[] candidates)
    {
        // By message: the taken one whose firing could move to it, or null for the new firing.
        var movers = candidates.ToDictionary(message => message, Message? (_) => null);
        var waiting = new Queue<Message>(candidates);
        while (waiting.TryDequeue(out var message))
        {
            if (!choices.TryGetValue(message, out var others))
                return () => Shift(message);
            foreach (var other in others.Where(other => movers.TryAdd(other, message)))
                waiting.Enqueue(other);
        }

        return null;

        void Shift(Message free)
        {
            for (var message = free; message is not null; message = movers[message])
                choices[message] = movers[message] is { } left ? choices[left] : candidates;
        }
    }
}
