using System.Buffers;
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
    // Begins the first page in format 4, where format 3 has a count.
    private const long Mark = -4;

    // The entry of horizons for the last rewind of the time. No credential has this name.
    private const string RewindKey = "";

    private readonly Dictionary<(string Caller, Guid Id), Place> sessions = [];
    private readonly Pool all = new();
    private readonly Dictionary<string, Pool> byCaller = [];

    // The value of Executed when the most recently used of all evicted sessions was last used. In format 4 it counts only idle
    // sessions, and a credential whose own have displaced each other has a later horizon for itself.
    private long horizon;
    private readonly SortedDictionary<string, long> horizons = new(StringComparer.Ordinal);

    // These three are part of the format: replicas must evict alike. In format 4, the first two apply to each credential.
    public static int MaxSessions => (int)Simulated.Limit("sessions", 4096, 1);

    public static long MaxAnswerBytes => Simulated.Limit("answers", 32 << 20, 4 << 10);

    public static long IdleMilliseconds => Simulated.Limit("idleness", 10 * 60 * 1000, 6000);

    /// <summary>How many envelopes have been executed, in all epochs.</summary>
    public long Executed { get; private set; }

    public int Count => sessions.Count;

    public ServiceClock Clock { get; private init; } = new();

    public CallerRegistry Callers { get; set; } = CallerRegistry.Empty;

    public SessionRules Rules => Clock.Rules;

    public static SessionTable Restore(IReadOnlyList<Page> pages)
    {
        var cursor = new ByteCursor(pages[0].Bytes);
        var first = cursor.ReadInt64();
        var rules = first == Mark ? SessionRules.Strict : default;
        var table = new SessionTable
        {
            Executed = rules.HasMarkedSnapshot ? cursor.ReadInt64() : first,
            horizon = cursor.ReadInt64(),
            Clock = ServiceClock.Read(ref cursor, rules),
        };
        if (rules.HasMarkedSnapshot)
        {
            cursor.ReadNumbers(table.horizons);
        }

        table.Callers = CallerRegistry.Read(ref cursor, rules);
        foreach (var page in pages.Skip(1))
        {
            table.Add(Session.Read(page));
        }

        return table;
    }

    /// <param name="oldCallers">The credentials that callers of format 3 may hold.</param>
    public void BecomeStrict(IEnumerable<Caller> oldCallers) =>
        (Clock.Rules, Callers) = (SessionRules.Strict, Callers.WithOld(oldCallers).Pruned());

    /// <summary>Takes the credentials and lanes of an epoch that opens.</summary>
    public void HandOver(Configuration configuration)
    {
        Callers = Callers.HandOver(configuration, Rules);
        Clock.HandOver(configuration);
    }

    /// <summary>
    /// Ends the deadlines of all envelopes that have been made so far, as they may follow a time that was ahead. It counts as an
    /// execution, so only later receipts give an <see cref="Envelope.Since"/> that is high enough.
    /// </summary>
    public void ExpireDeadlines() => horizons[RewindKey] = ++Executed;

    /// <summary>Counts an execution that has no envelope, after which the service is no longer new.</summary>
    public void SkipNumber() => Executed++;

    /// <summary>Whether a call of an envelope has missed its deadline. A caller that still waits sends it again.</summary>
    public bool IsLate(Call call, Envelope envelope) =>
        call.Deadline < Clock.Now
        || (
            call.Deadline != long.MaxValue
            && horizons.TryGetValue(RewindKey, out var rewound)
            && envelope.Since < rewound
        );

    /// <summary>Executes an authenticated envelope at most once. One without calls only asks for a receipt.</summary>
    public Answer Execute(Envelope envelope, Func<List<Answer>> run)
    {
        if (envelope.Calls.Count == 0)
        {
            return Answer.Ok(new Receipt(Executed, Clock.Now, []).Encode());
        }

        var known = sessions.GetValueOrDefault((envelope.Caller, envelope.Session))?.Session;
        if (known is null ? envelope.Since < HorizonOf(envelope.Caller) : envelope.Sequence <= known.Sequence)
        {
            return known is { Receipt.IsEmpty: false } && known.Sequence == envelope.Sequence
                ? Answer.Ok(known.Receipt)
                : new(AnswerStatus.Expired, default);
        }

        var answers = run();
        var receipt = new Receipt(++Executed, Clock.Now, answers).Encode();
        if (known is not null)
        {
            Remove(known);
        }

        Add(new(envelope.Caller, envelope.Session, envelope.Sequence, Executed, Clock.Elapsed, receipt));
        EvictIdle();
        MakeRoom(Rules.EvictsPerCaller ? byCaller[envelope.Caller] : all);
        return Answer.Ok(receipt);
    }

    public IReadOnlyList<Page> Snapshot()
    {
        var header = new ArrayBufferWriter<byte>();
        if (Rules.HasMarkedSnapshot)
        {
            header.WriteInt64(Mark);
        }

        header.WriteInt64(Executed);
        header.WriteInt64(horizon);
        Clock.WriteTo(header);
        if (Rules.HasMarkedSnapshot)
        {
            header.WriteNumbers(horizons);
        }

        Callers.WriteTo(header, Rules);
        return [new(header.WrittenSpan.ToArray()), .. all.ByAge.Select(place => place.Session.Page)];
    }

    private long HorizonOf(string caller) => Math.Max(horizon, horizons.GetValueOrDefault(caller));

    private void Add(Session session)
    {
        var own = byCaller.TryGetValue(session.Caller, out var pool) ? pool : byCaller[session.Caller] = new();
        var place = sessions[(session.Caller, session.Id)] = new(session, own);
        (place.InAll, place.InOwn) = (all.ByAge.AddLast(place), own.ByAge.AddLast(place));
        Charge(place, session.Receipt.Length);
    }

    private void Remove(Session session)
    {
        sessions.Remove((session.Caller, session.Id), out var place);
        all.ByAge.Remove(place!.InAll!);
        place.Own.ByAge.Remove(place.InOwn!);
        Charge(place, -session.Receipt.Length);
    }

    private void Charge(Place place, long bytes)
    {
        all.AnswerBytes += bytes;
        place.Own.AnswerBytes += bytes;
    }

    private void EvictIdle()
    {
        while (
            all.ByAge.First?.Value is { Session: var oldest, Own: var own }
            && Clock.Elapsed - oldest.Time > IdleMilliseconds
        )
        {
            horizon = oldest.LastUse;
            Remove(oldest);

            // The common horizon has now passed all that this credential has lost.
            if (own.ByAge.Count == 0)
            {
                byCaller.Remove(oldest.Caller);
                horizons.Remove(oldest.Caller);
            }
        }
    }

    // Large answers go before their sessions, so that a few callers cannot end the sessions of all others.
    private void MakeRoom(Pool pool)
    {
        while (pool.ByAge.Count > MaxSessions && pool.ByAge.First!.Value.Session is var oldest)
        {
            if (Rules.EvictsPerCaller)
            {
                horizons[oldest.Caller] = oldest.LastUse;
            }
            else
            {
                horizon = oldest.LastUse;
            }

            Remove(oldest);
        }

        for (var node = pool.ByAge.First; node is not null && pool.AnswerBytes > MaxAnswerBytes; node = node.Next)
        {
            if (node.Value.Session is var large && large.Receipt.Length > MaxAnswerBytes / MaxSessions / 2)
            {
                Charge(node.Value, -large.Receipt.Length);
                node.Value.Session = new(large.Caller, large.Id, large.Sequence, large.LastUse, large.Time, default);
            }
        }
    }

    /// <summary>Sessions that compete for room: all, or those of one credential.</summary>
    private sealed class Pool
    {
        public LinkedList<Place> ByAge { get; } = [];

        public long AnswerBytes { get; set; }
    }

    private sealed class Place(Session session, Pool own)
    {
        public Session Session { get; set; } = session;

        public Pool Own => own;

        public LinkedListNode<Place>? InAll { get; set; }

        public LinkedListNode<Place>? InOwn { get; set; }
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
            buffer.WriteText(Caller);
            buffer.Write(Id.ToByteArray());
            buffer.WriteInt64(Sequence);
            buffer.WriteInt64(LastUse);
            buffer.WriteInt64(Time);
            buffer.WriteBlock(Receipt.Span);
            return new(buffer.WrittenMemory);
        }
    }
}
