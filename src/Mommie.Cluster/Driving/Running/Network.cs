using System.Text.Json;

namespace Mommie.Cluster.Driving;

/// <summary>Identifies a message within a run.</summary>
/// <param name="From">Its sender.</param>
/// <param name="To">Its receiver.</param>
/// <param name="Move">The number of the move in which it was sent; 0 for the start.</param>
/// <param name="Index">How many messages that move had sent to the same receiver before.</param>
internal readonly record struct MessageId(string From, string To, int Move, int Index);

/// <summary>A message that a node has sent.</summary>
internal sealed class Message(MessageId id, JsonElement body, IReadOnlyList<JsonElement> statements)
{
    internal MessageId Id { get; } = id;

    internal string From => Id.From;

    internal string To => Id.To;

    /// <summary>The implementation's own message.</summary>
    internal JsonElement Body { get; } = body;

    /// <summary>What it stands for, as objects with a <c>record</c>.</summary>
    internal IReadOnlyList<JsonElement> Statements { get; } = statements;

    /// <summary>Its name in schedules: its first record, or else the <c>type</c> of its body.</summary>
    internal string Kind { get; } =
        statements.Count > 0 ? Protocol.Text(statements[0], "record")! : Protocol.Text(body, "type") ?? "message";
}

/// <summary>
/// The messages of a run. Any may be delivered at any time, never, or several times, unless it keeps its order. Those that do are
/// delivered once each and in the order of their link, as by TCP, and are lost only when either end restarts.
/// </summary>
/// <param name="keepsOrder">Whether a message keeps its order on its link.</param>
internal sealed class Network(Func<Message, bool> keepsOrder)
{
    private readonly Dictionary<MessageId, Message> unordered = [];
    private readonly List<Message> undelivered = [];
    private readonly SortedDictionary<string, Queue<Message>> queues = new(StringComparer.Ordinal);

    /// <summary>The messages that are neither delivered nor lost, and that no other one must precede, oldest first.</summary>
    internal List<Message> Ready() =>
        queues.Count == 0
            ? [.. undelivered]
            : [.. undelivered.Concat(queues.Values.SelectMany(queue => queue.Take(1))).OrderBy(m => m.Id.Move)];

    /// <summary>Whether the message may be lost or duplicated.</summary>
    internal bool IsUnordered(Message message) => unordered.ContainsKey(message.Id);

    /// <summary>The message, if it can be delivered now, perhaps for a second time.</summary>
    internal Message? Find(MessageId id) =>
        unordered.GetValueOrDefault(id)
        ?? (queues.GetValueOrDefault(Link(id))?.TryPeek(out var head) == true && head!.Id == id ? head : null);

    internal void Add(Message message)
    {
        if (keepsOrder(message))
        {
            queues.TryAdd(Link(message.Id), new());
            queues[Link(message.Id)].Enqueue(message);
            return;
        }

        unordered.Add(message.Id, message);
        undelivered.Add(message);
    }

    /// <summary>Takes a message that can be delivered out of <see cref="Ready"/>.</summary>
    internal void Remove(Message message)
    {
        if (IsUnordered(message))
            undelivered.Remove(message);
        else
            queues[Link(message.Id)].Dequeue();
    }

    /// <summary>Puts a delivered message that does not keep its order back into <see cref="Ready"/>.</summary>
    internal void Duplicate(Message message) => undelivered.Add(message);

    /// <summary>Breaks the connections of a node that restarts.</summary>
    internal void Disconnect(string node)
    {
        foreach (var queue in queues.Values)
            if (queue.TryPeek(out var head) && (head.From == node || head.To == node))
                queue.Clear();
    }

    private static string Link(MessageId id) => $"{id.From} {id.To}";
}
