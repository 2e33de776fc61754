using System.ComponentModel;
using Mommie.Runtime.Nodes.Links;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Kinds;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The statements of one record type that a node holds.</summary>
/// <typeparam name="TRecord">The emitted type of the records.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial class StatementTable<TRecord> : StatementTable, ICollectable
    where TRecord : class, IRecord
{
    // A longer record is not kept in memory after its statement has gone.
    private const int LongestRemembered = 1024;
    private const int MaxBlanks = 64;

    private readonly ArrivalOrder ordered = new();

    // The node's own publications of which it is neither verifier nor auditor. Only RETIRE sees them.
    private readonly Dictionary<StatementKey, Held<TRecord>> invisible = [];
    private readonly RetireIndices<TRecord> retireIndices;
    private readonly Dictionary<int, object> indices = [];
    private readonly NodeCore core;
    private readonly int number;
    private readonly Format<TRecord> format;
    private StatementSet<TRecord> statements = new();
    private Envelopes envelopes = new();
    private Fifo<Held<TRecord>> blanks = new();
    private IIndex<Held<TRecord>>[] followers = [];
    private Dictionary<int, Func<Said<TRecord>, bool>>? filters;
    private Func<Said<TRecord>, bool>? isDead;
    private bool keepsOwn;
    private int indexCount;

    // The rest of a quorum often arrives just after its first statements were retired.
    private WireStatement? lastStatement;
    private TRecord? lastRecord;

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
        Interned = format is InternedFormat<TRecord> ? new(core.Principals.Count) : null;
        Link = format is MessageFormat<TRecord> message ? core.EndOf(message.Link, message.IsOrdered) : null;
        retireIndices = new(core, Unretired);
        core.Chunks?.Register(number, format, core.Principals);
    }

    /// <summary>Called when a statement has come.</summary>
    public Action<Held<TRecord>>? Arrived { get; set; }

    /// <summary>Whether the program looks at the type also to see that something was not said: then nothing is forgotten.</summary>
    public bool KeepsRetired { get; init; }

    /// <summary>Whether no pattern of the node names the type alone: its statements are kept only for a view.</summary>
    public bool IsWriteOnly { get; init; }

    /// <summary>Whether the type is the carrier of a relay. No node reads those, and each keeps its own to retire them.</summary>
    public bool KeepsOnlyOwn { get; init; }

    /// <summary>Whether a RELAY or GOSSIP forwards the type.</summary>
    public bool IsRelayed { get; init; }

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
    public IReadOnlyCollection<Held<TRecord>> All
    {
        get
        {
            ExpandTallies();
            return (core.Rules.KeepsArrivalOrder ? null : statements.InDictionaryOrder) ?? ordered.As<Held<TRecord>>();
        }
    }

    int ICollectable.Count => ordered.Count;

    internal override bool IsOfRelayedType => IsRelayed;

    internal override int Count => IsView ? 0 : ordered.Count + invisible.Count;

    internal override IEnumerable<IHeldStatement> Entries => IsView ? [] : InArrivalOrder().Concat(invisible.Values);

    internal override IEnumerable<Statement> Statements => All.Select(held => StatementOf(held.Said));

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
    ) => core.Publish(Make(verifiers, auditors, record), record, citing);

    internal override ReadOnlyMemory<byte> Field(ReadOnlyMemory<byte> record, int field)
    {
        var before = new WireReader(record.Span, core.Principals);
        var with = before;
        return format.TrySkip(ref before, field) && format.TrySkip(ref with, field + 1)
            ? record[before.Position..with.Position]
            : default;
    }

    internal override WireStatement Make(Publication publication) =>
        Make(publication.Verifiers, publication.Auditors, (TRecord)publication.Record);

    private static Statement StatementOf(Said<TRecord> said) =>
        new(said.Issuer, said.Verifiers, said.Auditors, said.Record);

    private IReadOnlyCollection<Held<TRecord>> InArrivalOrder()
    {
        ExpandTallies();
        return ordered.As<Held<TRecord>>();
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
}
