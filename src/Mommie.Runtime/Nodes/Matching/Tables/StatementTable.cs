using System.ComponentModel;
using Mommie.Runtime.Nodes.Snapshots;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;
using Mommie.Runtime.Wire.Kinds;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The statements of one record type that a node holds, and how it publishes its own.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class StatementTable
{
    private protected StatementTable(NodeCore core, Type recordType)
    {
        RecordType = recordType;
        Changes = new(core);
    }

    /// <summary>Changes with every statement that comes.</summary>
    public Waits Changes { get; }

    internal Type RecordType { get; }

    /// <summary>Null unless the records recur inside others.</summary>
    internal InternedRecords? Interned { get; private protected init; }

    internal abstract int Count { get; }

    internal abstract IEnumerable<Statement> Statements { get; }

    /// <summary>Everything that a snapshot holds of the table.</summary>
    internal abstract IEnumerable<IHeldStatement> Entries { get; }

    internal abstract Intake Take(WireStatement statement, bool cited, Principal payer);

    /// <summary>Decodes a statement of a snapshot, for <see cref="Reinsert"/>; null if its record is refused.</summary>
    internal abstract IHeldStatement? Load(WireStatement statement, Principal? payer, bool isRetired);

    /// <summary>Gives a statement the record that a loaded node would have.</summary>
    internal abstract void Normalise(IHeldStatement statement, Normaliser normaliser);

    /// <summary>Empties the table, its groups and its indices, without retiring anything.</summary>
    internal abstract void Clear();

    /// <summary>Adds a statement that the node has held before, whatever the quota.</summary>
    internal abstract void Reinsert(IHeldStatement statement);

    internal abstract void DropFormat1Filters();

    internal abstract WireStatement Make(Publication publication);

    internal abstract void TakeOwn(WireStatement statement, IRecord record);

    /// <summary>Carries out a RETIRE of one of the table's statements.</summary>
    internal abstract void Remove(MatchElement statement);

    internal abstract WireStatement? Find(Statement statement);

    internal abstract ReadOnlyMemory<byte> Field(ReadOnlyMemory<byte> record, int field);
}

/// <summary>The statements of one record type that a node holds.</summary>
/// <typeparam name="TRecord">The emitted type of the records.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class StatementTable<TRecord> : StatementTable, ICollectable
    where TRecord : class, IRecord
{
    // A longer record is not kept in memory after its statement has gone.
    private const int LongestRemembered = 1024;

    private readonly StatementSet<TRecord> statements = new();
    private readonly ArrivalOrder<Held<TRecord>> ordered = new();

    // The node's own publications of which it is neither verifier nor auditor. Only RETIRE sees them.
    private readonly Dictionary<StatementKey, Held<TRecord>> invisible = [];
    private readonly RetireIndices<TRecord> retireIndices;
    private readonly Dictionary<int, object> indices = [];
    private readonly Dictionary<int, Func<Said<TRecord>, bool>> filters = [];
    private readonly NodeCore core;
    private readonly int number;
    private readonly Format<TRecord> format;
    private readonly Envelopes envelopes;
    private IIndex<Held<TRecord>>[] followers = [];
    private Func<Said<TRecord>, bool>? isDead;
    private bool keepsOwn;
    private bool isGrouped;

    // The rest of a quorum often arrives just after its first statements were retired.
    private (WireStatement Statement, TRecord Record)? lastDecoded;

    /// <summary>Makes an empty table.</summary>
    /// <param name="core">The node.</param>
    /// <param name="number">The number of the record type.</param>
    /// <param name="format">How its records are written.</param>
    public StatementTable(NodeCore core, int number, Format<TRecord> format)
        : base(core, typeof(TRecord))
    {
        this.core = core;
        this.number = number;
        this.format = format;
        envelopes = new(core);
        Interned = format is InternedFormat<TRecord> ? new(core.Principals.Count) : null;
        retireIndices = new(core, Unretired);
        core.Chunks?.Register(number, format, core.Principals);
    }

    /// <summary>Called when a statement has come.</summary>
    public Action<Held<TRecord>>? Arrived { get; set; }

    /// <summary>Whether the program looks at the type also to see that something was not said: then nothing is forgotten.</summary>
    public bool KeepsRetired { get; init; }

    /// <summary>Whether no pattern of the node asks for the type: statements are published, and not kept.</summary>
    public bool IsWriteOnly { get; init; }

    /// <summary>Whether a RETIRE may match the node's own publications of which it is neither verifier nor auditor.</summary>
    public bool RetiresOwn { get; init; }

    /// <summary>
    /// Whether the records contain no SET or MAP, whose order depends on how they were built. A record that the node has computed
    /// then also stands for the same bytes from others.
    /// </summary>
    public bool SharesOwnRecords { get; init; }

    /// <summary>
    /// Whether some PUBLISH of the program can have said it to the node: nothing else is taken in. It does not read the record.
    /// </summary>
    public Func<Said<TRecord>, bool>? CanBeSaid { get; init; }

    /// <summary>Every statement held, in arrival order; in the order of its hash table for the replay of an old log.</summary>
    public IReadOnlyCollection<Held<TRecord>> All =>
        (core.ReplaysFormat2 ? statements.InDictionaryOrder : null) ?? ordered;

    int ICollectable.Count => statements.Count;

    internal override int Count => statements.Count + invisible.Count;

    internal override IEnumerable<IHeldStatement> Entries => ordered.Concat(invisible.Values);

    internal override IEnumerable<Statement> Statements => All.Select(StatementOf);

    /// <summary>Lets the node drop statements, and refuse them when they arrive.</summary>
    /// <param name="isDead">Whether no trigger, KNOWN or citation can ever use a statement again.</param>
    /// <param name="keepsOwn">Whether the node's own must stay for a RETIRE, which ends their delivery.</param>
    public void CollectWhen(Func<Said<TRecord>, bool> isDead, bool keepsOwn)
    {
        (this.isDead, this.keepsOwn) = (isDead, keepsOwn);
        core.Collector.Register(this);
    }

    void ICollectable.Sweep()
    {
        var dead = default(Bucket<Held<TRecord>>);
        foreach (var slot in ordered.Slots)
        {
            if (slot.Element is { } held && !AwaitsRetire(held) && IsDead(held))
            {
                dead.Add(held);
            }
        }

        foreach (var held in dead)
        {
            Remove(held);
            Evict(held);
            if (held.Issuer != core.Me)
            {
                core.Release(held.Wire);
            }
        }
    }

    /// <summary>Groups the statements by a part of their records.</summary>
    /// <typeparam name="TPart">The part.</typeparam>
    /// <param name="part">The part of a record.</param>
    /// <returns>The groups.</returns>
    public GroupTable<TRecord, TPart> GroupBy<TPart>(Func<TRecord, TPart> part)
        where TPart : notnull
    {
        var groups = new GroupTable<TRecord, TPart>(core, part, isFirst: !isGrouped);
        isGrouped = true;
        Follow(groups);
        return groups;
    }

    /// <summary>Statements by a value that a pattern asks for.</summary>
    /// <typeparam name="TKey">The type of the value.</typeparam>
    /// <param name="key">The value of a statement.</param>
    /// <returns>The index.</returns>
    public Index<Held<TRecord>, TKey> IndexBy<TKey>(Func<Held<TRecord>, TKey> key)
        where TKey : notnull
    {
        var index = new Index<Held<TRecord>, TKey>(core, key);
        Follow(index);
        return index;
    }

    /// <summary>The statements that say one value in a field; -1 is the whole record.</summary>
    /// <typeparam name="TKey">The type of the field.</typeparam>
    /// <param name="field">The number of the field.</param>
    /// <param name="read">Reads the field.</param>
    /// <param name="value">The value.</param>
    /// <returns>The statements.</returns>
    internal Bucket<Held<TRecord>> With<TKey>(int field, Func<TRecord, TKey> read, TKey value)
        where TKey : notnull
    {
        if (!indices.TryGetValue(field, out var index))
        {
            indices[field] = index = IndexByField(read);
        }

        return ((Index<Held<TRecord>, TKey>)index).Find(value);
    }

    /// <summary>A PUBLISH of a body.</summary>
    /// <param name="verifiers">Who is intended to verify it.</param>
    /// <param name="auditors">Who else can verify it.</param>
    /// <param name="record">What is said.</param>
    /// <param name="citing">What the node holds and sends along.</param>
    public void Publish(
        ValueSet<Principal> verifiers,
        Auditors auditors,
        TRecord record,
        IReadOnlyList<WireStatement> citing
    ) => core.Publish(this, Make(verifiers, auditors, record), record, citing);

    internal override ReadOnlyMemory<byte> Field(ReadOnlyMemory<byte> record, int field)
    {
        var before = new WireReader(record.Span, core.Principals);
        var with = before;
        return format.TrySkip(ref before, field) && format.TrySkip(ref with, field + 1)
            ? record[before.Position..with.Position]
            : default;
    }

    /// <summary>The statements held that satisfy a CITING pattern.</summary>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <returns>The statements as they travel.</returns>
    public IEnumerable<WireStatement> Cited(Func<Said<TRecord>, bool> condition) =>
        All.Where(s => core.Satisfies(condition, s)).Select(s => s.Wire);

    /// <summary>The statements held that satisfy a CITING pattern, looked for among those that say one value.</summary>
    /// <typeparam name="TKey">The type of the field.</typeparam>
    /// <param name="field">The number of the field; -1 for the whole record.</param>
    /// <param name="read">Reads the field.</param>
    /// <param name="value">The value.</param>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <returns>The statements as they travel.</returns>
    public IEnumerable<WireStatement> CitedWith<TKey>(
        int field,
        Func<TRecord, TKey> read,
        TKey value,
        Func<Said<TRecord>, bool> condition
    )
        where TKey : notnull
    {
        var cited = default(Bucket<WireStatement>);
        foreach (var held in With(field, read, value))
        {
            if (core.Satisfies(condition, held))
            {
                cited.Add(held.Wire);
            }
        }

        return cited.ToArray();
    }

    /// <summary>A RETIRE of a body: the statements that satisfy its pattern leave the node when the firing ends.</summary>
    /// <param name="site">The number of the RETIRE.</param>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <param name="isLasting">Whether the pattern reads no state: under <see cref="NodeCore.ReplaysFormat1"/> it then filters arrivals.</param>
    public void Retire(int site, Func<Said<TRecord>, bool> condition, bool isLasting)
    {
        if (core.ReplaysFormat2)
        {
            RetireAsFormat2(site, condition, isLasting);
            return;
        }

        foreach (var slot in ordered.Slots)
        {
            if (slot.Element is { IsRetired: false } held)
            {
                RetireIf(condition, held);
            }
        }

        foreach (var (_, held) in invisible)
        {
            RetireIf(condition, held);
        }
    }

    /// <summary>A RETIRE whose pattern fixes the issuer.</summary>
    /// <param name="issuer">The issuer.</param>
    /// <param name="site">As for <see cref="Retire"/>.</param>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <param name="isLasting">As for <see cref="Retire"/>.</param>
    public void RetireOf(Principal issuer, int site, Func<Said<TRecord>, bool> condition, bool isLasting)
    {
        if (core.ReplaysFormat2)
        {
            RetireAsFormat2(site, condition, isLasting);
        }
        else
        {
            RetireAmong(retireIndices.Find(issuer), condition);
        }
    }

    /// <summary>A RETIRE whose pattern fixes a field, and perhaps the issuer.</summary>
    /// <typeparam name="TKey">The type of the field.</typeparam>
    /// <param name="issuer">The issuer; null if it is not fixed.</param>
    /// <param name="field">The number of the field; -1 for the whole record.</param>
    /// <param name="read">Reads the field.</param>
    /// <param name="value">The value.</param>
    /// <param name="site">As for <see cref="Retire"/>.</param>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <param name="isLasting">As for <see cref="Retire"/>.</param>
    public void RetireWith<TKey>(
        Principal? issuer,
        int field,
        Func<TRecord, TKey> read,
        TKey value,
        int site,
        Func<Said<TRecord>, bool> condition,
        bool isLasting
    )
        where TKey : notnull
    {
        if (core.ReplaysFormat2)
        {
            RetireAsFormat2(site, condition, isLasting);
        }
        else
        {
            RetireAmong(retireIndices.Find(issuer, field, read, value), condition);
        }
    }

    internal override void DropFormat1Filters() => filters.Clear();

    internal override Intake Take(WireStatement statement, bool cited, Principal payer)
    {
        var entry = statements.EntryOf(statement);
        if (statements.Find(statement, entry) is { } known)
        {
            if (cited && known.IsRetired)
            {
                core.Witness?.Held(core.Me, StatementOf(known));
                Revive(known);
                return Intake.Held;
            }

            return Intake.Known;
        }

        if (IsWriteOnly)
        {
            return Intake.NotNeeded;
        }

        var shared = SharedRecord(statement, entry);
        if ((shared ?? Decode(statement, isStored: false)) is not { } record)
        {
            return Intake.Malformed;
        }

        var held = new Held<TRecord>(statement, record, envelopes.Of(statement, payer));
        if (!IsAddressedProperly(held) || (!cited && filters.Count > 0 && IsFiltered(held)))
        {
            return Intake.NotNeeded;
        }

        var isDeadOnArrival = IsDead(held);
        if (isDeadOnArrival && core.Collector.Collects)
        {
            // A host retires what is not needed. That would end the delivery of an own statement that a peer has cited.
            return held.Issuer == core.Me ? Intake.Known : Intake.NotNeeded;
        }

        if (!core.Budgets.HasRoom(held.Envelope.Quota!, statement))
        {
            return Intake.OverBudget;
        }

        core.Witness?.Held(core.Me, StatementOf(held));
        if (shared is null && IsSmall(statement))
        {
            lastDecoded = (statement, record);
            Interned?.Remember(statement, record, statements.Count);
        }

        Add(held, entry, wakes: !isDeadOnArrival);
        return Intake.Held;
    }

    internal override WireStatement Make(Publication publication) =>
        Make(publication.Verifiers, publication.Auditors, (TRecord)publication.Record);

    internal override void TakeOwn(WireStatement statement, IRecord record)
    {
        if (Interned is not null && IsSmall(statement))
        {
            Interned.Remember(statement, record, statements.Count);
        }

        if (IsWriteOnly)
        {
            return;
        }

        var entry = statements.EntryOf(statement);
        if (statements.Find(statement, entry) is { } known)
        {
            if (known.IsRetired && !core.ReplaysFormat2)
            {
                Revive(known);
            }

            return;
        }

        var held = new Held<TRecord>(statement, (TRecord)record, envelopes.Of(statement, null)) { IsComputed = true };
        if (!held.Envelope.IsVisible)
        {
            AddInvisible(held);
            return;
        }

        if (!held.Envelope.IsForMe)
        {
            core.Witness?.Held(core.Me, StatementOf(held));
        }

        Add(held, entry, wakes: !IsDead(held));
    }

    internal override IHeldStatement? Load(WireStatement statement, Principal? payer, bool isRetired) =>
        Decode(statement, isStored: true) is { } record
            ? new Held<TRecord>(statement, record, envelopes.Of(statement, payer)) { IsRetired = isRetired }
            : null;

    internal override void Normalise(IHeldStatement statement, Normaliser normaliser)
    {
        if (statement is Held<TRecord> { IsComputed: true } held)
        {
            (held.Record, held.IsComputed) = (normaliser.Normalise(format, held.Record), false);
        }
    }

    internal override void Clear()
    {
        statements.Clear();
        ordered.Clear();
        invisible.Clear();
        retireIndices.Clear();
        Array.ForEach(followers, follower => follower.Clear());
    }

    internal override void Reinsert(IHeldStatement statement)
    {
        var held = (Held<TRecord>)statement;
        held.ChargedJoins = default;
        if (held.Envelope.IsVisible)
        {
            Add(held, statements.EntryOf(held.Wire), wakes: true);
        }
        else
        {
            AddInvisible(held);
        }
    }

    internal override WireStatement? Find(Statement statement)
    {
        var wire = Make(new Publication(statement.Verifiers, statement.Auditors, statement.Record), statement.Issuer);
        return statements.Find(wire, statements.EntryOf(wire)) is null ? null : wire;
    }

    internal override void Remove(MatchElement statement) => Remove((Held<TRecord>)statement);

    private static Statement StatementOf(Held<TRecord> held) =>
        new(held.Issuer, held.Wire.Verifiers, held.Wire.Auditors, held.Record);

    private static bool IsSmall(WireStatement statement) =>
        statement.Record.Length <= LongestRemembered && !ChunkStore.MayContainRoot(statement.Record.Span);

    // The issuers of a quorum send the same bytes: those are decoded once, and held as one record.
    private TRecord? SharedRecord(WireStatement statement, int entry)
    {
        for (var held = statements.FirstOf(entry); held is not null; held = held.Sibling)
        {
            if (SharesOwnRecords || !held.IsComputed)
            {
                return held.Record;
            }
        }

        return
            lastDecoded is var (last, record) && last.RecordHash == statement.RecordHash && last.HasRecordOf(statement)
            ? record
            : null;
    }

    // Null if the bytes are malformed. `isStored`: they come from the node's own snapshot.
    private TRecord? Decode(WireStatement statement, bool isStored)
    {
        var reader = new WireReader(statement.Record.Span, core.Principals) { IsStored = isStored, Interned = core };
        return format.TryRead(ref reader, out var record) && reader.Rest.IsEmpty ? record : null;
    }

    private bool IsAddressedProperly(Held<TRecord> held)
    {
        var envelope = held.Envelope;
        if (envelope.IsVisible && !envelope.CanBeSaid)
        {
            envelope.CanBeSaid = CanBeSaid is null || core.Satisfies(CanBeSaid, held);
        }

        return envelope.CanBeSaid;
    }

    private WireStatement Make(Publication publication, Principal issuer) =>
        new(
            issuer,
            publication.Verifiers,
            publication.Auditors,
            number,
            core.Encode(format, (TRecord)publication.Record)
        );

    private WireStatement Make(ValueSet<Principal> verifiers, Auditors auditors, TRecord record) =>
        new(
            core.Me,
            verifiers.Count == 1 ? verifiers.MemberAt(0).Singleton : verifiers,
            auditors,
            number,
            core.Encode(format, record)
        );

    private Index<Held<TRecord>, TKey> IndexByField<TKey>(Func<TRecord, TKey> read)
        where TKey : notnull => IndexBy(said => read(said.Record));

    private void Follow(IIndex<Held<TRecord>> follower)
    {
        followers = [.. followers, follower];
        foreach (var statement in All)
        {
            follower.Add(statement);
        }
    }

    // A dead statement wakes no match, so that the firing order does not depend on whether it is still held.
    private void Add(Held<TRecord> held, int entry, bool wakes)
    {
        core.Collector.NoteHeld(held.Wire);
        held.Group = statements.FirstOf(entry)?.Group;
        statements.Add(held, entry, mayChain: !core.ReplaysFormat2);
        ordered.Add(held);
        held.Arrival = core.NextArrival();
        Charge(held, Budgets.Cost(held.Length));
        if (!held.IsRetired)
        {
            retireIndices.Add(held);
        }

        // A match that is tried at once may build an index, which then has the statement already.
        foreach (var follower in followers)
        {
            follower.Add(held);
        }

        if (wakes)
        {
            Changes.Changed();
        }

        Arrived?.Invoke(held);
    }

    private void Revive(Held<TRecord> held)
    {
        held.IsRetired = false;
        retireIndices.Add(held);
        Arrived?.Invoke(held);
    }

    private bool IsDead(Held<TRecord> held) => isDead is not null && core.Collector.IsDead(isDead, held.Said);

    private bool AwaitsRetire(Held<TRecord> held) => keepsOwn && held.Issuer == core.Me && !held.IsRetired;

    private void AddInvisible(Held<TRecord> held)
    {
        if (RetiresOwn && invisible.TryAdd(held.Wire, held))
        {
            held.Arrival = core.NextArrival();
            retireIndices.Add(held);
        }
    }

    private void Charge(Held<TRecord> held, long bytes)
    {
        if (held.Envelope.Quota is { } quota)
        {
            core.Budgets.Charge(quota, bytes);
        }
    }

    private IEnumerable<Held<TRecord>> Unretired() => ordered.Where(s => !s.IsRetired).Concat(invisible.Values);

    private void RetireAsFormat2(int site, Func<Said<TRecord>, bool> condition, bool isLasting)
    {
        foreach (var held in All.Where(s => !s.IsRetired))
        {
            RetireIf(condition, held);
        }

        if (isLasting && core.ReplaysFormat1)
        {
            core.Then(() => filters[site] = condition);
        }
    }

    private void RetireAmong(Bucket<Held<TRecord>> candidates, Func<Said<TRecord>, bool> condition)
    {
        foreach (var held in candidates)
        {
            RetireIf(condition, held);
        }
    }

    private void RetireIf(Func<Said<TRecord>, bool> condition, Held<TRecord> held)
    {
        if (core.Satisfies(condition, held))
        {
            core.Retire(this, held, held.Wire);
        }
    }

    private void Remove(Held<TRecord> statement)
    {
        // Two RETIREs of one body may match the same statement.
        if (statement.IsRetired)
        {
            return;
        }

        statement.IsRetired = true;
        retireIndices.Remove(statement);
        core.JoinQuotas.Refund(statement);
        if (!statement.Envelope.IsVisible)
        {
            invisible.Remove(statement.Wire);
        }
        else if (!KeepsRetired)
        {
            Evict(statement);
        }
    }

    private void Evict(Held<TRecord> statement)
    {
        if (statements.Remove(statement))
        {
            ordered.Remove(statement);
            core.WaitLists.NoteRetired(statement.Length, statement.MayContainRoot);
            Charge(statement, -Budgets.Cost(statement.Length));
            foreach (var follower in followers)
            {
                follower.Remove(statement);
            }
        }
    }

    private bool IsFiltered(Held<TRecord> held)
    {
        foreach (var (_, filter) in filters)
        {
            if (core.Satisfies(filter, held))
            {
                return true;
            }
        }

        return false;
    }
}
