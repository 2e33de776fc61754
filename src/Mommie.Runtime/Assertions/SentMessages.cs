namespace Mommie.Runtime;

/// <summary>Compares what two bodies append to the queues of their links.</summary>
internal static class SentMessages
{
    /// <summary>The first queue that gets other messages from the two, with those messages; null if there is none.</summary>
    internal static (string Queue, string Expected, string Actual, string? Detail)? FirstDifference(
        IEnumerable<Statement> expected,
        IEnumerable<Statement> actual
    )
    {
        var (wanted, sent) = (ByQueue(expected), ByQueue(actual));
        foreach (var queue in wanted.Concat(sent).Select(messages => messages.Key))
        {
            var isSame = queue.IsOrdered
                ? wanted[queue].SequenceEqual(sent[queue])
                : wanted[queue].Count() == sent[queue].Count()
                    && wanted[queue].All(m => wanted[queue].Count(m.Equals) == sent[queue].Count(m.Equals));
            if (!isSame)
            {
                var detail = queue.IsOrdered
                    ? Runtime.FirstDifference.Describe("messages", wanted[queue].ToValueSeq(), sent[queue].ToValueSeq())
                    : null;
                return ($"{queue.Link} to {queue.Verifier}", Text(wanted[queue]), Text(sent[queue]), detail);
            }
        }

        return null;
    }

    private static ILookup<(string Link, bool IsOrdered, Principal Verifier), IMessage> ByQueue(
        IEnumerable<Statement> statements
    ) =>
        statements
            .Where(statement => statement.Record is IMessage)
            .SelectMany(s => s.Verifiers.Select(verifier => (Verifier: verifier, Message: (IMessage)s.Record)))
            .ToLookup(s => (s.Message.LinkName, s.Message.IsLinkOrdered, s.Verifier), s => s.Message);

    private static string Text(IEnumerable<IMessage> messages) =>
        messages.Any() ? ReportText.Join(", ", messages.Select(ReportText.Of)) : "nothing sent";
}
