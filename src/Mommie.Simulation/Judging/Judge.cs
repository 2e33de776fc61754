using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Simulation;

/// <summary>
/// Sees all nodes of a run, and tells whether the INVARIANTs of their program hold. The class generated from the program
/// derives from it.
/// </summary>
public abstract class Judge
{
    private readonly Pool published = new();
    private readonly Dictionary<Principal, object> nodes = [];
    private readonly List<Invariant> invariants = [];
    private readonly List<FaultRule> faults = [];
    private readonly List<RecordText> records = [];
    private readonly Dictionary<string, CaseLies> cases = new(StringComparer.Ordinal);
    private readonly List<Func<WireStatement, Principal, bool>> intakeTests = [];
    private readonly List<Action<Action<ExternCall>>> digesters = [];
    private readonly List<Func<IRecord, IRecord?>> views = [];
    private StandIn? application;
    private HashSet<Principal> liars = [];
    private HashSet<Principal> crashing = [];
    private NodeFiring? step;

    /// <summary>Makes the judge of a run.</summary>
    /// <param name="setting">The principals and constants.</param>
    protected Judge(NodeSetting setting)
    {
        ArgumentNullException.ThrowIfNull(setting);
        Principals = new(setting.Principals);
    }

    /// <summary>What honest nodes have published.</summary>
    protected IKnowledge Published => published;

    /// <summary>What they had published before the step that is being judged.</summary>
    protected IKnowledge PublishedBefore => published.Earlier;

    /// <summary><c>RESTARTING</c></summary>
    protected bool IsRestarting { get; private set; }

    /// <summary>Makes the application of a node.</summary>
    /// <param name="notes">Keeps which calls led to its results.</param>
    /// <returns>The program's stand-in.</returns>
    public abstract StandIn NewApplication(CallNotes notes);

    internal IReadOnlyList<Invariant> Invariants => invariants;

    internal IReadOnlyList<FaultRule> Faults => faults;

    /// <summary>How the records of each type are written, by the number of the type.</summary>
    internal IReadOnlyList<RecordText> Records => records;

    /// <summary>The ENUMs with fields, by the name of each case.</summary>
    internal IReadOnlyDictionary<string, CaseLies> Cases => cases;

    internal PrincipalTable Principals { get; }

    /// <summary>Whether the receiver's INTAKE test admits the statement. Attestations have no such test.</summary>
    internal bool PassesIntake(WireStatement statement, Principal receiver) =>
        statement.RecordType >= intakeTests.Count || intakeTests[statement.RecordType](statement, receiver);

    /// <summary>The values behind the digests of the run; null if the program has no digests.</summary>
    internal Preimages? Preimages { get; private set; }

    /// <summary>Reads and adds to the preimages that the nodes of a run share.</summary>
    internal void Share(Preimages shared)
    {
        Preimages = digesters.Count == 0 ? null : shared;
        digesters.ForEach(watch => watch(shared.Add));
    }

    /// <summary>Says who fails in the run.</summary>
    internal void Begin(IEnumerable<Principal> lying, IEnumerable<Principal> stopping) =>
        (liars, crashing) = ([.. lying], [.. stopping]);

    /// <summary>From now on it is noted what INVARIANTs ask the application, too.</summary>
    internal void TellCalls(CallNotes notes) => application?.TellCalls(notes);

    /// <summary>Shows an honest node.</summary>
    internal void Add(INodeCore node) => nodes[node.Me] = node;

    /// <summary>A node has taken a step, whose statements are added next.</summary>
    internal void Stepped(NodeFiring taken, bool isRestart)
    {
        (step, IsRestarting) = (taken, isRestart);
        published.Latest.Clear();
    }

    /// <summary>Whether that step is a restart that the claim must be true of, whatever it changes.</summary>
    internal bool IsWatchedRestart(Invariant claim) => IsRestarting && claim.WatchesRestarts;

    /// <summary>Whether that step has added a statement of one of these record types.</summary>
    internal bool HasPublished(IReadOnlyList<string> recordTypes) =>
        published.Latest.Any(statement => recordTypes.Contains(statement.Record.RecordName));

    /// <summary>Casts an argument or an abstract state of a LINEARIZABLE back to its type.</summary>
    /// <typeparam name="T">That type.</typeparam>
    /// <param name="value">The value.</param>
    /// <returns>The same value.</returns>
    protected static T Unbox<T>(object value) => (T)value;

    /// <summary><c>OLD(p.x)</c></summary>
    /// <typeparam name="T">The variable's type.</typeparam>
    /// <param name="principal">The node.</param>
    /// <param name="variable">The variable.</param>
    /// <param name="now">Its present value.</param>
    /// <returns>Its value before the step that is being judged.</returns>
    protected T Old<T>(Principal principal, string variable, T now) =>
        step?.Node == principal ? (T)step.Before.First(v => v.Name == variable).Value : now;

    /// <summary>An honest node has published something.</summary>
    internal void Add(Statement statement)
    {
        published.Add(statement);
        foreach (var view in views)
        {
            if (view(statement.Record) is { } seen)
            {
                published.Add(statement with { Record = seen });
            }
        }
    }

    /// <summary>The node of an honest principal.</summary>
    /// <typeparam name="TNode">What its variables are read through.</typeparam>
    /// <param name="principal">The principal.</param>
    /// <returns>The node.</returns>
    /// <exception cref="SpecificationException">It lies, or runs no such node: it has no variables.</exception>
    protected TNode At<TNode>(Principal principal)
        where TNode : class =>
        nodes.GetValueOrDefault(principal) as TNode
        ?? throw new SpecificationException($"{principal} is Byzantine, and has no variables");

    /// <summary><c>HONEST(p)</c></summary>
    /// <param name="principal">The principal.</param>
    /// <returns>Whether it does not lie.</returns>
    protected bool IsHonest(Principal principal) => !liars.Contains(principal);

    /// <summary><c>HONEST(S)</c></summary>
    /// <param name="principals">Principals.</param>
    /// <returns>Those that do not lie.</returns>
    protected ValueSet<Principal> Honest(ValueSet<Principal> principals) =>
        liars.Count == 0 ? principals : principals.Where(IsHonest).ToValueSet();

    /// <summary><c>CORRECT(p)</c></summary>
    /// <param name="principal">The principal.</param>
    /// <returns>Whether it neither lies nor stops in this run.</returns>
    protected bool IsCorrect(Principal principal) => IsHonest(principal) && !crashing.Contains(principal);

    /// <summary><c>CORRECT(S)</c></summary>
    /// <param name="principals">Principals.</param>
    /// <returns>Those that neither lie nor stop in this run.</returns>
    protected ValueSet<Principal> Correct(ValueSet<Principal> principals) => principals.Where(IsCorrect).ToValueSet();

    /// <summary>An INVARIANT of the program.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="line">Its line.</param>
    /// <param name="holds">Whether it holds now; null where it could not be translated.</param>
    /// <param name="variables">The variables that it reads, as <c>Replica.log</c>.</param>
    /// <param name="records">The record types of the statements that it reads.</param>
    protected void Checks(
        string name,
        int line,
        Func<bool>? holds,
        IReadOnlyList<string> variables,
        IReadOnlyList<string> records
    ) => invariants.Add(new(name, new(line, null), holds, variables, records));

    /// <summary>An INVARIANT of an imported file.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="line">Its line.</param>
    /// <param name="file">Its file, relative to the program's own.</param>
    /// <param name="holds">Whether it holds now; null where it could not be translated.</param>
    /// <param name="variables">The variables that it reads, as <c>Replica.log</c>.</param>
    /// <param name="records">The record types of the statements that it reads.</param>
    protected void Checks(
        string name,
        int line,
        string file,
        Func<bool>? holds,
        IReadOnlyList<string> variables,
        IReadOnlyList<string> records
    ) => invariants.Add(new(name, new(line, file), holds, variables, records));

    /// <summary>An INVARIANT with OLD or RESTARTING.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="line">Its line.</param>
    /// <param name="file">Its file, if the program imports that.</param>
    /// <param name="watchesRestarts">Whether it has RESTARTING.</param>
    /// <param name="holds">Whether it holds of the latest step; null where it could not be translated.</param>
    /// <param name="variables">The variables that it reads, as <c>Replica.log</c>.</param>
    /// <param name="records">The record types of the statements that it reads.</param>
    protected void ChecksSteps(
        string name,
        int line,
        string? file,
        bool watchesRestarts,
        Func<bool>? holds,
        IReadOnlyList<string> variables,
        IReadOnlyList<string> records
    ) =>
        invariants.Add(
            new(name, new(line, file), holds, variables, records)
            {
                IsAboutSteps = true,
                WatchesRestarts = watchesRestarts,
            }
        );

    /// <summary>A LINEARIZABLE, whose operations are declared next.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="line">Its line.</param>
    /// <param name="file">Its file, if the program imports that.</param>
    /// <param name="initial">Computes the first abstract state.</param>
    protected void Monitors(string name, int line, string? file, Func<object> initial)
    {
        var monitor = new HistoryMonitor(initial);
        invariants.Add(new(name, new(line, file), () => monitor.Objection is null, [], []) { Monitor = monitor });
    }

    /// <summary>An operation of the latest LINEARIZABLE. A key is the index of an argument, or -1.</summary>
    /// <param name="input">The INPUT that calls it.</param>
    /// <param name="transitions">The transitions that take those calls.</param>
    /// <param name="output">The OUTPUT that answers it.</param>
    /// <param name="next">The abstract state afterwards, given the one before and the call's arguments without the key.</param>
    /// <param name="results">The answer's arguments without the key, given the same.</param>
    protected void Operates(
        (string Role, string Name, int Arity, int Key) input,
        IReadOnlyList<string> transitions,
        (string Name, int Key) output,
        Func<object, IReadOnlyList<object>, object> next,
        Func<object, IReadOnlyList<object>, object[]> results
    ) => invariants[^1].Monitor!.Operations.Add(new(input, transitions, output, next, results));

    /// <summary>An UNKNOWN of the latest LINEARIZABLE.</summary>
    /// <param name="role">The role that emits it.</param>
    /// <param name="output">The OUTPUT.</param>
    /// <param name="key">The index of its key, or -1.</param>
    protected void Abandons(string role, string output, int key) =>
        invariants[^1].Monitor!.Dismissals.Add(new(role, output, key, IsRefusal: false));

    /// <summary>A REFUSED of the latest LINEARIZABLE.</summary>
    /// <param name="role">The role that emits it.</param>
    /// <param name="output">The OUTPUT.</param>
    /// <param name="key">The index of its key, or -1.</param>
    protected void Refuses(string role, string output, int key) =>
        invariants[^1].Monitor!.Dismissals.Add(new(role, output, key, IsRefusal: true));

    /// <summary>A BYZANTINE clause of FAULTS.</summary>
    /// <param name="principals">Who may lie.</param>
    /// <param name="atMost">How many of them.</param>
    protected void MayLie(ValueSet<Principal> principals, long atMost) => faults.Add(new(true, principals, atMost));

    /// <summary>A BYZANTINE clause of FAULTS with BY.</summary>
    /// <param name="principals">Who may lie.</param>
    /// <param name="atMost">Their total weight.</param>
    /// <param name="weights">The weight of each.</param>
    protected void MayLie(ValueSet<Principal> principals, long atMost, ValueMap<Principal, long> weights) =>
        faults.Add(new(true, principals, atMost, weights));

    /// <summary>A CRASH clause of FAULTS.</summary>
    /// <param name="principals">Who may stop.</param>
    /// <param name="atMost">How many of them.</param>
    protected void MayCrash(ValueSet<Principal> principals, long atMost) => faults.Add(new(false, principals, atMost));

    /// <summary>A CRASH clause of FAULTS with BY.</summary>
    /// <param name="principals">Who may stop.</param>
    /// <param name="atMost">Their total weight.</param>
    /// <param name="weights">The weight of each.</param>
    protected void MayCrash(ValueSet<Principal> principals, long atMost, ValueMap<Principal, long> weights) =>
        faults.Add(new(false, principals, atMost, weights));

    /// <summary>Declares what computes the digests of a RECORD or TYPE, for INVARIANTs and for lies.</summary>
    /// <typeparam name="T">The RECORD or TYPE.</typeparam>
    /// <param name="digester">The digester.</param>
    protected void Follows<T>(Digester<T> digester)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(digester);
        digesters.Add(digester.Watch);
    }

    /// <summary><c>a EXTENDS b</c>. A digest that nobody has computed in this run is junk, and has no parents.</summary>
    /// <typeparam name="T">The RECORD.</typeparam>
    /// <param name="descendant">The digest <c>a</c>.</param>
    /// <param name="ancestor">The digest <c>b</c>.</param>
    /// <param name="parents">The digests of its own type that a record holds.</param>
    /// <returns>Whether <c>a</c> is <c>b</c>, or has a parent that extends it.</returns>
    protected bool Extends<T>(Digest<T> descendant, Digest<T> ancestor, Func<T, ValueSet<Digest<T>>> parents)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(parents);
        HashSet<Digest<T>> reached = [descendant];
        var waiting = new Queue<Digest<T>>(reached);
        while (!reached.Contains(ancestor) && waiting.TryDequeue(out var digest))
        {
            foreach (var parent in Preimages?.Of(digest) is { } named ? parents(named).Where(reached.Add) : [])
            {
                waiting.Enqueue(parent);
            }
        }

        return reached.Contains(ancestor);
    }

    /// <summary>A RECORD of the program, in the order of the program.</summary>
    /// <typeparam name="TRecord">Its type.</typeparam>
    /// <param name="format">How it is written.</param>
    /// <param name="canBeSaid">The INTAKE test of a statement at a receiver. It does not read the record.</param>
    protected void Says<TRecord>(Format<TRecord> format, Func<Said<TRecord>, Principal, bool> canBeSaid)
        where TRecord : class, IRecord
    {
        records.Add(RecordText.Of(format, Principals));
        intakeTests.Add(
            (s, receiver) =>
                Patterns.IsDefinedAndTrue(() => canBeSaid(new(s.Issuer, s.Verifiers, s.Auditors, null!), receiver))
        );
    }

    /// <summary>An ENUM with fields, of which a Byzantine node may send any case.</summary>
    /// <param name="labels">The names of its cases.</param>
    /// <param name="make">Makes a value from a sample.</param>
    protected void HasCases(IReadOnlyList<string> labels, Func<Sample, object> make)
    {
        ArgumentNullException.ThrowIfNull(labels);
        var lies = new CaseLies(labels, make);
        foreach (var label in labels)
        {
            cases[label] = lies;
        }
    }

    /// <summary>Lets a PUBLISHED over several types match the statements of one of them.</summary>
    /// <typeparam name="TOriginal">That type.</typeparam>
    /// <param name="project">What the pattern sees of a record.</param>
    protected void Views<TOriginal>(Func<TOriginal, IRecord> project)
        where TOriginal : class, IRecord =>
        views.Add(record => record is TOriginal original ? project(original) : null);

    /// <summary>The application that INVARIANTs ask.</summary>
    /// <param name="standIn">The program's stand-in.</param>
    protected void Asks(StandIn standIn) => application = standIn;
}
