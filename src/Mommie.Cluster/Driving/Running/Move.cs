namespace Mommie.Cluster.Driving;

/// <summary>What the environment can do to a node. A message that is lost or cut off is one that no move delivers.</summary>
internal enum MoveKind
{
    Deliver,
    Tick,
    Timeout,
    Call,
    Restart,
}

/// <summary>One step of a schedule, and one event of its log.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Node">To whom.</param>
/// <param name="Name">The kind of the message, the timer or the INPUT.</param>
/// <param name="Arguments">Those of a call, as a JSON object.</param>
/// <param name="Message">The message of a delivery.</param>
internal sealed record Move(
    MoveKind Kind,
    string Node,
    string Name = "",
    string Arguments = "",
    MessageId Message = default
)
{
    /// <summary>The value of the statement that a delivery has carried, once the move is made. It decides nothing.</summary>
    internal string Value { get; init; } = "";

    internal static Move Delivering(Message message) =>
        new(MoveKind.Deliver, message.To, message.Kind, Message: message.Id);

    /// <summary>The move as a phrase for people.</summary>
    internal string Text =>
        Kind switch
        {
            MoveKind.Deliver =>
                $"{Node} receives {Name}{(Value is "" or "{}" ? "" : $" {Words.Short(Value)}")} from {Message.From}, sent {(Message.Move == 0 ? "at the start" : $"in move {Message.Move}")}",
            MoveKind.Tick => $"{Node} ticks",
            MoveKind.Timeout => $"{Node} times out: {Name}",
            MoveKind.Call => $"{Node} is called: {Name}{(Arguments == "{}" ? "" : $" {Arguments}")}",
            _ => $"{Node} restarts",
        };
}
