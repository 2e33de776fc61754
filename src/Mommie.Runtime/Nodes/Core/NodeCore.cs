using System.ComponentModel;
using Mommie.Runtime.Nodes.Links;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Nodes.Promises;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes;

/// <summary>What generated nodes are made of: the order in which transitions fire, and what a firing does.</summary>
/// <remarks>
/// Matches are tried in the order in which what enables them came, and those of one statement in the order of the program,
/// so that the same calls, statements and times give the same run.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract partial class NodeCore : INodeCore, INode, IKnowledge, IInternedRecords
{
    /// <summary>How many choices of issuers and records are tried for one quorum before the others are left out.</summary>
    public const int MaxChoices = 10_000;

    private readonly Dictionary<Type, StatementTable> tables = [];
    private readonly SortedDictionary<string, LinkEnd> links = new(StringComparer.Ordinal);
    private readonly WireWriter writer;
    private IReadOnlyDictionary<string, TimeSpan> durations;
    private (string? Name, TimeSpan Length) lastDuration;
    private long arrivals;
    private long errors;
    private bool isInitialised;

    /// <summary>Makes a node.</summary>
    /// <param name="me">The node.</param>
    /// <param name="setting">The constants and principals.</param>
    /// <param name="host">What carries out the node's effects.</param>
    protected NodeCore(Principal me, NodeSetting setting, INodeHost host)
    {
        ArgumentNullException.ThrowIfNull(setting);
        Me = me;
        Promises = setting.UntilTypes is null ? null : new(this, host);
        effects = new(this, Promises ?? host);
        Readers = new(this);
        Ledger = setting.CitingRights is { } rights ? Ledger.Of(this, rights, setting.Members) : RelayedLedger;
        Budgets = new(setting.BudgetPerIssuer);
        JoinQuotas = new(Budgets, () => Ledger);
        Collector = new(this);
        Setting = setting;
        Outsiders = setting.Outsiders;
        durations = setting.Durations;
        Principals = new(setting.Principals);
        writer = new(Principals) { Interned = this };
    }

    /// <inheritdoc/>
    public Principal Me { get; }

    /// <inheritdoc/>
    public abstract string Role { get; }

    /// <summary>The node's own view of the pool: itself.</summary>
    public IKnowledge Knowledge => this;

    /// <inheritdoc/>
    public NodeCounters Counters =>
        new(firings, undone, errors, tables.Values.Sum(t => (long)t.Count)) { Cuts = cuts, LastUndone = lastUndone };

    /// <summary>How hand-written bodies are held against the program.</summary>
    public Assertions Assertions => Setting.Assertions;

    /// <summary>Who sees each firing.</summary>
    public INodeWitness? Witness { get; set; }

    /// <summary>
    /// The host sets those of an older format while it replays such a write-ahead log, whose fingerprints depend on them. The
    /// filters that a RETIRE has left under format 1 end with that format.
    /// </summary>
    internal ReplayRules Rules
    {
        get;
        set
        {
            field = value;
            if (!value.RetireFiltersArrivals)
            {
                foreach (var table in tables.Values)
                {
                    table.DropFormat1Filters();
                }
            }
        }
    } = ReplayRules.Current;

    /// <summary>Set by tests, to compare with a node that has neither tallies nor dormant matches.</summary>
    internal bool HoldsOneByOne { get; set; }

    internal NodeSetting Setting { get; }

    /// <inheritdoc cref="NodeSetting.Outsiders"/>
    internal Outsiders? Outsiders { get; }

    internal ChunkStore? Chunks => Setting.Chunks;

    /// <summary>Null unless the deployment ends some delivery of this node at UNTIL.</summary>
    internal PromiseTracker? Promises { get; }

    internal Ledger Ledger { get; private set; }

    /// <inheritdoc cref="Ledger.OfRelayed"/>
    internal Ledger RelayedLedger => Ledger.OfRelayed(this, type => TableOf(type)?.IsOfRelayedType == true);

    internal Budgets Budgets { get; }

    internal JoinQuotas JoinQuotas { get; }

    internal Collector Collector { get; }

    internal bool IsInitialised => isInitialised;

    internal TimeSpan Now { get; private set; }

    internal PrincipalTable Principals { get; }

    /// <inheritdoc/>
    public void Start(TimeSpan now)
    {
        Now = now;
        Continuity?.Forget();
        try
        {
            Initialise();
        }
        catch (Exception e) when (HasNoValue(e))
        {
            throw new NodeStoppedException($"an initial value of {Me} is undefined ({SourceLine}): {e.Message}", e);
        }
    }

    /// <inheritdoc/>
    public Intake Deliver(WireStatement statement, bool cited)
    {
        ArgumentNullException.ThrowIfNull(statement);
        return Take(statement, cited, statement.Issuer);
    }

    /// <inheritdoc/>
    public Intake DeliverCited(WireStatement statement, Principal citer)
    {
        ArgumentNullException.ThrowIfNull(statement);
        return Take(statement, cited: true, Rules.ChargesJoinsAndCiters ? citer : statement.Issuer);
    }

    Intake INodeCore.DeliverForwarded(WireStatement statement, bool cited, Principal issuer, Principal sender) =>
        Take(statement, cited, sender);

    /// <summary>Changes the ledger, and moves the statements held to the accounts that it names.</summary>
    /// <remarks>A snapshot stores senders, not accounts. A node that loads it must arrive at the same balances.</remarks>
    internal void Use(Ledger ledger)
    {
        JoinQuotas.Recharge(-1);
        Ledger = ledger;
        JoinQuotas.Recharge(1);
        foreach (var table in tables.Values)
        {
            table.Recharge();
        }
    }

    /// <summary>Whether the INTAKE test ignores a statement's other verifiers, as it did in the log that is being replayed.</summary>
    internal bool TestsOnlyItself { get; set; }

    /// <summary>Is told of a statement that fails the INTAKE test only because of its other verifiers.</summary>
    internal Action? DroppedForOthers { get; set; }

    /// <summary>Changes the timeouts and the quota. Armed timers keep their deadlines, and held statements stay.</summary>
    /// <param name="durations">Each DURATION, by name.</param>
    /// <param name="budgetPerIssuer">The quota, as <see cref="NodeSetting.BudgetPerIssuer"/>.</param>
    public void Revise(IReadOnlyDictionary<string, TimeSpan> durations, long budgetPerIssuer) =>
        (this.durations, lastDuration, Budgets.Limit) = (durations, default, budgetPerIssuer);

    /// <summary>How much of its quota each principal uses.</summary>
    /// <returns>A copy of the charges, in bytes; principals without any are left out.</returns>
    public IReadOnlyDictionary<Principal, long> QuotaUsage() =>
        Budgets.Charges.Where(charge => charge.Value > 0).ToDictionary();

    /// <inheritdoc/>
    public IReadOnlyList<(string Name, string Value)> Variables() =>
        [.. Values().Select(v => (v.Name, Show.Text(v.Value)))];

    /// <inheritdoc/>
    public object? Value(string variable) => Values().FirstOrDefault(v => v.Name == variable).Value;

    /// <inheritdoc/>
    public ReadOnlyMemory<byte> Field(WireStatement statement, int field)
    {
        ArgumentNullException.ThrowIfNull(statement);
        return TableOf(statement.RecordType)?.Field(statement.Record, field) ?? default;
    }

    /// <inheritdoc/>
    public abstract string? ApplicationState();

    /// <inheritdoc/>
    public IEnumerable<Statement> Statements(Type recordType) =>
        tables.TryGetValue(recordType, out var table) ? table.Statements : [];

    string? INodeCore.LinkOf(int recordType) => TableOf(recordType)?.Link?.Link;

    object? IInternedRecords.FindAtStart(int recordType, ReadOnlySpan<byte> bytes, out int length)
    {
        length = 0;
        return TableOf(recordType)?.Interned?.FindAtStart(bytes, out length);
    }

    ReadOnlySpan<byte> IInternedRecords.EncodingOf(int recordType, object record) =>
        TableOf(recordType)?.Interned is { } interned ? interned.EncodingOf(record) : default;

    internal bool Satisfies<TRecord>(Func<Said<TRecord>, bool> condition, Held<TRecord> held)
        where TRecord : class, IRecord => Satisfies(condition, held.Said);

    /// <summary>A value that may be missing, as a condition on one statement: then it is not satisfied.</summary>
    internal bool Satisfies<TRecord>(Func<Said<TRecord>, bool> condition, Said<TRecord> said)
        where TRecord : IRecord
    {
        try
        {
            return condition(said);
        }
        catch (Exception e) when (IsMissing(e))
        {
            return false;
        }
    }

    internal static bool HasNoValue(Exception e) => e is SpecificationException or ArithmeticException;

    /// <summary>Whether an exception says that a condition has no value; it is counted.</summary>
    internal bool IsMissing(Exception exception)
    {
        if (HasNoValue(exception))
        {
            errors++;
            triggerError ??= Witness is null ? null : exception;
            return true;
        }

        return false;
    }

    internal bool TryValue<T, TValue>(Func<T, TValue> read, T from, out TValue value)
    {
        try
        {
            value = read(from);
            return true;
        }
        catch (Exception e) when (IsMissing(e))
        {
            value = default!;
            return false;
        }
    }

    internal StatementTable<TRecord>? Table<TRecord>()
        where TRecord : class, IRecord =>
        tables.TryGetValue(typeof(TRecord), out var table) ? (StatementTable<TRecord>)table : null;

    internal LinkEnd EndOf(string link, bool isOrdered) =>
        links.TryGetValue(link, out var end) ? end : links[link] = new(this, link, isOrdered);

    internal void Release(WireStatement statement) => effects.Release(statement);

    internal long NextArrival() => arrivals++;

    internal ReadOnlyMemory<byte> Encode<TRecord>(Format<TRecord> format, TRecord record)
        where TRecord : class
    {
        writer.Reset();
        format.Write(writer, record);
        return writer.ToArray();
    }

    /// <summary>The table of a record type by its number; null where the node neither asks for it nor publishes it.</summary>
    /// <param name="recordType">The number.</param>
    /// <returns>The table.</returns>
    protected abstract StatementTable? TableOf(int recordType);

    /// <summary>Gives the variables their initial values.</summary>
    protected abstract void Initialise();

    /// <summary>The body of INIT, and the matches that need no statement.</summary>
    protected abstract void Begin();

    /// <summary>The variables of the node.</summary>
    /// <returns>Name and value, in the order of the program.</returns>
    protected abstract IReadOnlyList<(string Name, object Value)> Values();

    /// <summary>Registers a table.</summary>
    /// <typeparam name="TRecord">The type of the records.</typeparam>
    /// <param name="table">The table.</param>
    /// <returns>The table.</returns>
    protected StatementTable<TRecord> Hold<TRecord>(StatementTable<TRecord> table)
        where TRecord : class, IRecord
    {
        ArgumentNullException.ThrowIfNull(table);
        tables.Add(typeof(TRecord), table);
        return table;
    }

    /// <summary>A DURATION of the program.</summary>
    /// <param name="name">Its name.</param>
    /// <returns>The time that the deployment gives it.</returns>
    public TimeSpan Duration(string name)
    {
        if (name is null || !ReferenceEquals(name, lastDuration.Name))
        {
            lastDuration = durations.TryGetValue(name!, out var duration)
                ? (name, duration)
                : throw new SettingException($"the deployment does not set DURATION {name}");
        }

        return lastDuration.Length;
    }

    private Intake Take(WireStatement statement, bool cited, Principal sender)
    {
        var intake = TableOf(statement.RecordType)?.Take(statement, cited, sender) ?? Intake.NotNeeded;
        return Promises?.Observe(statement, intake) ?? intake;
    }
}
