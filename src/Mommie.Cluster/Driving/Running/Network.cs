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

    /// <summary>The JSON of its first record's value, if it has one.</summary>
    internal string Value =>
        Statements is [var first, ..] && Protocol.Field(first, "value") is { } value ? value.GetRawText() : "";
}

/// <summary>
/// The messages of a run. Any may be delivered at any time, never, or several times, unless a connection carries it.
/// </summary>
/// <param name="carriageOf">How a connection carries a message, if one does.</param>
internal sealed class Network(Func<Message, Carriage?> carriageOf)
{
    private readonly Dictionary<MessageId, Message> unordered = [];
    private readonly List<Message> undelivered = [];
    private readonly Dictionary<MessageId, Carriage> carriages = [];
    private readonly SortedDictionary<string, Connection> connections = new(StringComparer.Ordinal);

    /// <summary>The messages that are neither delivered nor lost, and that no other one must precede, oldest first.</summary>
    internal List<Message> Ready() =>
        connections.Count == 0
            ? [.. undelivered]
            : [.. undelivered.Concat(connections.Values.SelectMany(Heads)).OrderBy(m => m.Id.Move)];

    internal bool MayLose(Message message) => carriages.GetValueOrDefault(message.Id)?.MayLose ?? true;

    internal bool MayRepeat(Message message) => carriages.GetValueOrDefault(message.Id)?.MayRepeat ?? true;

    /// <summary>The message, if it can be delivered now, perhaps for a second time, or by losing those before it.</summary>
    internal Message? Find(MessageId id) =>
        connections.GetValueOrDefault(Ends(id)) is { } connection && carriages.TryGetValue(id, out var carriage)
            ? (carriage.MayLose ? connection.InFlight : Heads(connection))
                .Concat(connection.Repeatable)
                .FirstOrDefault(m => m.Id == id)
            : unordered.GetValueOrDefault(id);

    internal void Add(Message message)
    {
        if (carriageOf(message) is { } carriage)
        {
            carriages.Add(message.Id, carriage);
            connections.TryAdd(Ends(message.Id), new(message.From, message.To, [], []));
            connections[Ends(message.Id)].InFlight.Add(message);
            return;
        }

        unordered.Add(message.Id, message);
        undelivered.Add(message);
    }

    /// <summary>Takes a message that can be delivered out of <see cref="Ready"/>. Those that it overtakes are lost.</summary>
    internal void Remove(Message message)
    {
        if (!carriages.TryGetValue(message.Id, out var carriage))
        {
            undelivered.Remove(message);
            return;
        }

        bool IsPassed(Message other) =>
            other == message
            || (
                Position(other).CompareTo(Position(message)) < 0
                && carriages[other.Id].Lanes.Any(carriage.Lanes.Contains)
            );
        var connection = connections[Ends(message.Id)];
        connection.InFlight.RemoveAll(IsPassed);
        connection.Repeatable.RemoveAll(IsPassed);
        if (carriage.MayRepeat)
            connection.Repeatable.Add(message);
    }

    /// <summary>Puts the message that was just delivered back into <see cref="Ready"/>.</summary>
    internal void Duplicate(Message message)
    {
        if (carriages.ContainsKey(message.Id))
            connections[Ends(message.Id)].InFlight.Insert(0, message);
        else
            undelivered.Add(message);
    }

    /// <summary>Breaks the connections of a node that restarts.</summary>
    internal void Disconnect(string node)
    {
        foreach (var connection in connections.Values.Where(c => c.From == node || c.To == node))
        {
            connection.InFlight.Clear();
            connection.Repeatable.Clear();
        }
    }

    private static string Ends(MessageId id) => $"{id.From} {id.To}";

    private static (int Move, int Index) Position(Message message) => (message.Id.Move, message.Id.Index);

    private IEnumerable<Message> Heads(Connection connection)
    {
        var occupied = new HashSet<string>();
        foreach (var message in connection.InFlight)
        {
            var lanes = carriages[message.Id].Lanes;
            if (!occupied.Overlaps(lanes))
                yield return message;
            occupied.UnionWith(lanes);
        }
    }

    private sealed record Connection(string From, string To, List<Message> InFlight, List<Message> Repeatable);
}
