using System.Runtime.InteropServices;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Nodes.Snapshots;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Links;

/// <summary>
/// A node's end of a LINK (docs/adr/0095-links.md). It numbers what the node sends to each verifier, and decides which of the
/// messages that the node holds may be taken. Below it, a message is an ordinary statement with one verifier.
/// </summary>
/// <remarks>
/// The counters change only in firings, so the replay of a write-ahead log gives each message the number that it had. A snapshot
/// stores them as a variable.
/// </remarks>
internal sealed class LinkEnd(NodeCore core, string name, bool isOrdered) : VariablePart("LINK " + name)
{
    // What an interval of used numbers costs its issuer. A Byzantine one could otherwise leave any number of gaps.
    private const int IntervalCost = 64;

    private readonly Dictionary<Principal, long> sent = [];
    private readonly Dictionary<Principal, UsedNumbers> used = [];

    private readonly Dictionary<(Principal Issuer, long Number), IHeldMessage> held = [];

    /// <summary>The first type of the LINK, which names it.</summary>
    internal string Link { get; } = name;

    /// <summary>The statements for the verifiers of a PUBLISH.</summary>
    internal IEnumerable<WireStatement> Number(WireStatement published)
    {
        foreach (var verifier in published.Verifiers)
        {
            var number = CollectionsMarshal.GetValueRefOrAddDefault(sent, verifier, out _)++;
            var bytes = SequenceNumber.With(published.Record.Span, number);
            yield return new(published.Issuer, verifier.Singleton, Auditors.NoOne, published.RecordType, bytes);
        }
    }

    /// <summary>Whether the node has consumed or holds a message with this one's number. That filters retransmissions.</summary>
    internal bool HasSeen(Principal issuer, ReadOnlySpan<byte> message)
    {
        var number = SequenceNumber.Of(message);
        return UsedBy(issuer).Contains(number) || held.ContainsKey((issuer, number));
    }

    /// <summary>Whether it is the oldest that the node has not consumed. A full quota must not keep that one out.</summary>
    internal bool IsOldest(Principal issuer, ReadOnlySpan<byte> message) =>
        SequenceNumber.Of(message) == UsedBy(issuer).Next;

    internal void Hold(Principal issuer, ReadOnlySpan<byte> bytes, IHeldMessage message) =>
        held.Add((issuer, SequenceNumber.Of(bytes)), message);

    /// <summary>Whether a held message may be taken now.</summary>
    internal bool IsHead(Principal issuer, ReadOnlySpan<byte> message) => !isOrdered || IsOldest(issuer, message);

    internal void Consume(Principal issuer, ReadOnlySpan<byte> message)
    {
        var (number, numbers) = (SequenceNumber.Of(message), UsedBy(issuer));
        var before = numbers.Intervals.Count;
        held.Remove((issuer, number));
        numbers.Add(number, number);
        Charge(issuer, numbers.Intervals.Count - before);
        if (isOrdered)
        {
            held.GetValueOrDefault((issuer, numbers.Next))?.Offer();
        }
    }

    /// <summary>Forgets the messages held, after the node has emptied its tables and its quotas.</summary>
    internal void Reset()
    {
        held.Clear();
        foreach (var (issuer, numbers) in used)
        {
            Charge(issuer, numbers.Intervals.Count);
        }
    }

    internal override void Write(WireWriter writer)
    {
        foreach (var peer in core.Setting.Principals)
        {
            var numbers = used.GetValueOrDefault(peer) ?? new();
            writer.WriteInteger(sent.GetValueOrDefault(peer));
            writer.WriteInteger(numbers.Next);
            writer.WriteInteger(numbers.Intervals.Count);
            foreach (var (first, last) in numbers.Intervals)
            {
                writer.WriteInteger(first);
                writer.WriteInteger(last);
            }
        }
    }

    internal override bool TryLoad(ref WireReader reader)
    {
        foreach (var peer in core.Setting.Principals)
        {
            if (
                !reader.TryReadInteger(out var count)
                || !reader.TryReadInteger(out var next)
                || !reader.TryReadInteger(out var intervals)
            )
            {
                return false;
            }

            var numbers = used[peer] = new();
            sent[peer] = count;
            numbers.Add(0, next - 1);
            for (; intervals > 0; intervals--)
            {
                if (!reader.TryReadInteger(out var first) || !reader.TryReadInteger(out var last))
                {
                    return false;
                }

                numbers.Add(first, last);
            }
        }

        return true;
    }

    internal override void Normalise(Normaliser normaliser) { }

    // Only the restart step captures variables, and the generator refuses a link at a node that may take it.
    internal override Action Capture() => throw new NotSupportedException($"{Name} cannot restart");

    private UsedNumbers UsedBy(Principal issuer) =>
        CollectionsMarshal.GetValueRefOrAddDefault(used, issuer, out _) ??= new();

    private void Charge(Principal issuer, int intervals)
    {
        if (intervals != 0 && issuer != core.Me)
        {
            var quota = core.Budgets.Of(Account.Of(issuer, Link), core.Ledger);
            core.Budgets.Charge(quota, (long)intervals * IntervalCost);
        }
    }
}
