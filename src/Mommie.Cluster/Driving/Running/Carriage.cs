using Mommie.Api;

namespace Mommie.Cluster.Driving;

/// <summary>How a connection between two nodes carries a message. A restart of either node breaks it.</summary>
/// <param name="Lanes">The message stays behind the connection's earlier ones that share one of these.</param>
/// <param name="MayLose">Whether it may be lost while the connection stands.</param>
/// <param name="MayRepeat">Whether it may be delivered again, until a later one of its lanes is.</param>
internal sealed record Carriage(IReadOnlyList<string> Lanes, bool MayLose, bool MayRepeat)
{
    /// <summary>Once and in order, as by TCP.</summary>
    internal static Carriage Fifo { get; } = new([""], MayLose: false, MayRepeat: false);

    /// <summary>What the program's LINKs promise for a message. Null if none of its records has a LINK.</summary>
    internal static Carriage? Of(DrivenModel model, Message message)
    {
        var records = message.Statements.Select(s => Protocol.Text(s, "record")!).Where(model.IsLinked).ToList();
        var isRemote = message.From != message.To;
        return records.Count == 0
            ? null
            : new(
                [.. records.Select(model.OrderedLink).OfType<string>()],
                MayLose: isRemote && model.LinksLose,
                // The copy of a batch would bring its first record after its last.
                MayRepeat: isRemote && model.LinksDuplicate && records.Count == 1
            );
    }
}
