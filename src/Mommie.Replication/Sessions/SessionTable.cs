using System.Buffers;
using System.Collections.Immutable;
using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Sessions;

/// <summary>
/// The replicated credentials, time, and last answer of each session. Sessions need no registration: an unknown one is new
/// unless its envelope could have been executed before the latest eviction.
/// </summary>
internal sealed class SessionTable
{
    // These are part of the format: replicas must evict alike.
    public static int MaxSessions => (int)Simulated.Limit("sessions", 4096, 2);

    public static long MaxAnswerBytes => Simulated.Limit("answers", 32 << 20, 4 << 10);

    public static long IdleMilliseconds => Simulated.Limit("idleness", 10 * 60 * 1000, 6000);

    private static int SmallAnswerBytes => (int)(MaxAnswerBytes / MaxSessions / 2);

    private readonly Dictionary<(string Caller, Guid Id), LinkedListNode<Session>> sessions = [];
    private readonly LinkedList<Session> byAge = [];
    private long answerBytes;

    // The value of Executed when the most recently used of all evicted sessions was last used.
    private long horizon;

    /// <summary>How many envelopes have been executed, in all epochs.</summary>
    public long Executed { get; private set; }

    public int Count => sessions.Count;

    public ServiceClock Clock { get; private init; } = new();

    /// <summary>The public keys of all credentials but the operator's.</summary>
    public ImmutableSortedDictionary<string, byte[]> Callers { get; private set; } =
        ImmutableSortedDictionary.Create<string, byte[]>(StringComparer.Ordinal);

    public static SessionTable Restore(IReadOnlyList<Page> pages)
    {
        var cursor = new ByteCursor(pages[0].Bytes);
        var table = new SessionTable
        {
            Executed = cursor.ReadInt64(),
            horizon = cursor.ReadInt64(),
            Clock = ServiceClock.Read(ref cursor),
        };
        while (!cursor.IsAtEnd)
        {
            table.Admit([new(cursor.ReadText(), cursor.ReadBlock().ToArray())]);
        }

        foreach (var page in pages.Skip(1))
        {
            table.Add(Session.Read(page));
        }

        return table;
    }

    /// <summary>Adds, replaces and revokes credentials.</summary>
    public void Admit(IEnumerable<Caller> callers)
    {
        foreach (var (name, key) in callers)
        {
            Callers = key is null ? Callers.Remove(name) : Callers.SetItem(name, key);
        }
    }

    /// <summary>Executes an authenticated envelope at most once. One without calls only asks for a receipt.</summary>
    public Answer Execute(Envelope envelope, Func<List<Answer>> run)
    {
        if (envelope.Calls.Count == 0)
        {
            return Answer.Ok(new Receipt(Executed, Clock.Now, []).Encode());
        }

        var known = sessions.GetValueOrDefault((envelope.Caller, envelope.Session));
        if (known is null ? envelope.Since < horizon : envelope.Sequence <= known.Value.Sequence)
        {
            return known?.Value is { Receipt.IsEmpty: false } last && last.Sequence == envelope.Sequence
                ? Answer.Ok(last.Receipt)
                : new(AnswerStatus.Expired, default);
        }

        var answers = run();
        var receipt = new Receipt(++Executed, Clock.Now, answers).Encode();
        if (known is not null)
        {
            Remove(known);
        }

        Add(new(envelope.Caller, envelope.Session, envelope.Sequence, Executed, Clock.Now, receipt));
        Evict();
        return Answer.Ok(receipt);
    }

    public IReadOnlyList<Page> Snapshot()
    {
        var header = new ArrayBufferWriter<byte>();
        header.WriteInt64(Executed);
        header.WriteInt64(horizon);
        Clock.WriteTo(header);
        foreach (var (name, key) in Callers)
        {
            header.WriteBlock(Encoding.UTF8.GetBytes(name));
            header.WriteBlock(key);
        }

        return [new(header.WrittenSpan.ToArray()), .. byAge.Select(session => session.Page)];
    }

    private void Add(Session session)
    {
        sessions[(session.Caller, session.Id)] = byAge.AddLast(session);
        answerBytes += session.Receipt.Length;
    }

    private void Remove(LinkedListNode<Session> node)
    {
        sessions.Remove((node.Value.Caller, node.Value.Id));
        byAge.Remove(node);
        answerBytes -= node.Value.Receipt.Length;
    }

    // Large answers go before their sessions, so that a few callers cannot end the sessions of all others.
    private void Evict()
    {
        while (byAge.First is { } oldest && (Count > MaxSessions || Clock.Now - oldest.Value.Time > IdleMilliseconds))
        {
            horizon = oldest.Value.LastUse;
            Remove(oldest);
        }

        for (var node = byAge.First; node is not null && answerBytes > MaxAnswerBytes; node = node.Next)
        {
            if (node.Value is var large && large.Receipt.Length > SmallAnswerBytes)
            {
                answerBytes -= large.Receipt.Length;
                node.Value = new(large.Caller, large.Id, large.Sequence, large.LastUse, large.Time, default);
            }
        }
    }

    private sealed record Session(
        string Caller,
        Guid Id,
        long Sequence,
        long LastUse,
        long Time,
        ReadOnlyMemory<byte> Receipt
    )
    {
        private Page? page;

        public Page Page => page ??= Encode();

        public static Session Read(Page page)
        {
            var cursor = new ByteCursor(page.Bytes);
            var (caller, id) = (cursor.ReadText(), cursor.ReadGuid());
            return new(caller, id, cursor.ReadInt64(), cursor.ReadInt64(), cursor.ReadInt64(), cursor.ReadBlock())
            {
                page = page,
            };
        }

        private Page Encode()
        {
            var buffer = new ArrayBufferWriter<byte>(Caller.Length + 48 + Receipt.Length);
            buffer.WriteBlock(Encoding.UTF8.GetBytes(Caller));
            buffer.Write(Id.ToByteArray());
            buffer.WriteInt64(Sequence);
            buffer.WriteInt64(LastUse);
            buffer.WriteInt64(Time);
            buffer.WriteBlock(Receipt.Span);
            return new(buffer.WrittenMemory);
        }
    }
}
