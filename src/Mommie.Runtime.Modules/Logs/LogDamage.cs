namespace Mommie.Runtime.Modules.Logs;

/// <summary>Tells the torn end of a log, which nobody relied on, from damage.</summary>
internal static class LogDamage
{
    /// <summary>What helps where a log cannot be relied on.</summary>
    public const string Mend =
        "the node has lost state that its peers rely on. Make new keys for all principals, or continue without this node";

    public const string MissingChunk = "That directory belongs to the log: copy and restore them together";

    private const int PartSize = 1 << 20;

    /// <summary>Looks for the mark of a group behind one that is not whole: it is written after that one was flushed.</summary>
    /// <param name="storage">The log.</param>
    /// <param name="end">Where what is whole ends.</param>
    /// <param name="mark">The log's mark.</param>
    /// <exception cref="LogException">There is one.</exception>
    public static void Examine(ILogStorage storage, long end, ReadOnlySpan<byte> mark)
    {
        // The next group begins with a mark itself.
        var part = new byte[Math.Clamp(storage.Length - end, 0, PartSize)];
        for (var at = end + 1; at < storage.Length; at += PartSize - mark.Length)
        {
            var count = storage.Read(at, part);
            var found = part.AsSpan(0, count).IndexOf(mark);
            if (found >= 0)
            {
                throw new LogException(
                    $"{storage.Name} is damaged between byte {end} and byte {at + found}, and valid entries follow: {Mend}"
                );
            }
        }
    }
}
