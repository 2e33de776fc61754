using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes;

/// <summary>What the code generated from a program says of it: everything that a host needs that knows only names and texts.</summary>
public abstract class NodeProgram
{
    /// <summary>The <see cref="CodeVersion"/> that this runtime runs. The generator has the same number.</summary>
    internal const int SupportedCodeVersion = 1;

    /// <summary>The version of the interface between generated code and the runtime. Hosts refuse any but their own.</summary>
    public virtual int CodeVersion => 0;

    /// <summary>The name of the PROGRAM.</summary>
    public abstract string Name { get; }

    /// <summary>A hash of the program's text without comments and layout, in hexadecimal: nodes talk only where it agrees.</summary>
    public abstract string Hash { get; }

    /// <summary>The names of the record types; a type's number is its index.</summary>
    public abstract IReadOnlyList<string> RecordTypes { get; }

    /// <summary>The roles whose principals run a NODE, by the name of the role's type, with their ports.</summary>
    public abstract IReadOnlyList<NodeRole> Roles { get; }

    /// <summary>The opaque types, each with the constants whose values are of it.</summary>
    public virtual IReadOnlyList<(string Name, IReadOnlyList<string> Constants)> OpaqueTypes => [];

    /// <summary>
    /// The record types, variables and transitions for which <c>mommie generate --explain</c> finds no bound, as
    /// <c>Role.Name</c>.
    /// </summary>
    public virtual IReadOnlyList<string> MayGrow => [];

    /// <summary>
    /// The record types that the members of each role's set may cite or relay. What they show of each issuer has a quota of its
    /// own.
    /// </summary>
    public virtual IReadOnlyList<(string Set, string RecordType)> CitedTypes => [];

    /// <summary>The DURATIONs that a DEADLINE is set to. A host must give them exactly the values of the deployment.</summary>
    public virtual IReadOnlyList<string> DeadlineDurations => [];

    /// <summary>
    /// The roles that a RESTART clause without AT MOST covers. Their nodes flush only for STABLE variables, except for the members
    /// of <see cref="ExemptSets"/>.
    /// </summary>
    public virtual IReadOnlyList<string> RestartingRoles => [];

    /// <summary>The sets of the roles whose restarts another clause bounds. Their members stay fully durable.</summary>
    public virtual IReadOnlyList<string> ExemptSets => [];

    /// <summary>
    /// Principals and constants as a MODEL, so that the reference semantics can look at a run: opaque types have the values that
    /// constants name, and one more.
    /// </summary>
    /// <param name="name">The name of the MODEL.</param>
    /// <param name="setting">The principals and constants.</param>
    /// <returns>The MODEL, as the language writes it.</returns>
    public string Model(string name, NodeSetting setting)
    {
        ArgumentNullException.ThrowIfNull(setting);
        var sets = setting.Members.Select(m => $"{m.Key} = {{ {string.Join(", ", m.Value)} }};");
        var constants = setting.Constants.Select(c => $"{c.Key} = {c.Value};");
        var named = NamedValues.In(this, setting);
        var carriers = OpaqueTypes.Select(t =>
            $"{t.Name} = {{ {string.Join(", ", t.Constants.Select(c => setting.Constants[c]).Concat(named[t.Name]).Append("any" + t.Name).Distinct())} }};"
        );
        string[] restarts = RestartingRoles.Count > 0 ? [$"RESTARTS AT MOST {int.MaxValue};"] : [];
        return $"MODEL {name} {{ {string.Join(" ", sets.Concat(carriers).Concat(constants).Concat(restarts))} }}";
    }

    /// <summary>Makes a node.</summary>
    /// <param name="setting">The constants and principals.</param>
    /// <param name="me">The node.</param>
    /// <param name="application">
    /// The EXTERN functions, with the formats of opaque types (<c>IPbftExterns</c> and <c>IPbftFormats</c>); null for the
    /// stand-in that the program was generated with. Without any EXTERN, it may be just an <see cref="ISnapshotable"/>.
    /// </param>
    /// <param name="host">What carries out the node's effects.</param>
    /// <returns>The node, not started.</returns>
    /// <exception cref="SettingException">A constant is missing, or its text is no value of its type.</exception>
    /// <exception cref="InvalidOperationException">An ASSUME of the program does not hold.</exception>
    public abstract INodeCore Create(NodeSetting setting, Principal me, object? application, INodeHost host);
}

/// <summary>A role whose principals run a NODE.</summary>
/// <param name="Name">The name of the role's type: <c>Replica</c>.</param>
/// <param name="Set">The name of its set: <c>R</c>.</param>
/// <param name="Inputs">What its application may call.</param>
/// <param name="Outputs">What it notifies its application of.</param>
public sealed record NodeRole(string Name, string Set, IReadOnlyList<NodePort> Inputs, IReadOnlyList<NodePort> Outputs);

/// <summary>What a program leaves to its deployment.</summary>
public sealed class NodeSetting
{
    private readonly Lazy<Outsiders?> outsiders;
    private readonly Action<ExternCall>? answered;

    /// <summary>Makes a setting, which an object initialiser completes.</summary>
    public NodeSetting() => outsiders = new(() => Outsiders.Of(this));

    /// <summary>All principals of the system; the number of one is its index. It is the same at every node.</summary>
    public required IReadOnlyList<Principal> Principals { get; init; }

    /// <summary>By the name of the role's set (<c>R</c>): its members, in the order of ORDER.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyList<Principal>> Members { get; init; }

    /// <summary>By name: the value of each constant as the language writes it.</summary>
    public required IReadOnlyDictionary<string, string> Constants { get; init; }

    /// <summary>By name: each DURATION.</summary>
    public required IReadOnlyDictionary<string, TimeSpan> Durations { get; init; }

    /// <summary>Set by tests whose virtual time never stops: <see cref="INodeCore.Advance"/> then moves the DEADLINEs too.</summary>
    internal bool DeadlinesFollowTimers { get; init; }

    /// <summary>The set of all principals.</summary>
    public ValueSet<Principal> Everybody => Principals.ToValueSet();

    /// <summary>
    /// How hand-written bodies are held against the program: each run, unless told otherwise, so that a body that nobody wrote
    /// stops its node instead of doing nothing.
    /// </summary>
    public Assertions Assertions { get; init; } = Assertions.On();

    /// <summary>
    /// Takes each answer of the application, for a trace; null where nobody wants them. If the deployment has a TRUSTED party,
    /// the getter adds a check that no answer contains it.
    /// </summary>
    public Action<ExternCall>? Answered
    {
        get => Outsiders is null ? answered : CheckAnswer + answered;
        init => answered = value;
    }

    /// <summary>Called for each firing that is undone; it must not call the core.</summary>
    public Action<UndoneFiring>? Undone { get; init; }

    /// <summary>How many bytes of statements a node keeps of one issuer before it refuses new ones.</summary>
    public long BudgetPerIssuer { get; init; } = 64L << 20;

    /// <summary>
    /// Whether a pattern over several types matches companions that each PUBLISH sends, as in release 0.5.0, rather than the
    /// statements themselves. All nodes must agree on it, and so must a node's log and snapshots.
    /// </summary>
    public bool SendsCompanions { get; init; }

    /// <summary>Null unless the deployment has a TRUSTED party.</summary>
    internal Outsiders? Outsiders => outsiders.Value;

    /// <summary>Who may cite what; null if no host has said so.</summary>
    internal IReadOnlyList<CitingRight>? CitingRights { get; init; }

    /// <summary>The node's chunks; null if the deployment chunks no TYPE.</summary>
    internal ChunkStore? Chunks { get; init; }

    /// <summary>The numbers of the record types whose delivery by this node ends at UNTIL; null if there are none.</summary>
    internal IReadOnlySet<int>? UntilTypes { get; init; }

    /// <summary>Set only while the constants are parsed for the opaque values in them.</summary>
    internal NamedValues? NamedValues { get; init; }

    /// <summary>The format of a TYPE under this deployment, which may replace large values by their Merkle roots.</summary>
    /// <typeparam name="T">The emitted type.</typeparam>
    /// <param name="type">The name of the TYPE.</param>
    /// <param name="format">The application's format.</param>
    /// <returns>The format for statements and snapshots.</returns>
    public Format<T> FormatOf<T>(string type, Format<T> format)
        where T : class => NamedValues?.Watch(type, format) ?? Chunks?.FormatOf(type, format) ?? format;

    /// <summary>What computes the digests of a RECORD or TYPE under this deployment.</summary>
    /// <typeparam name="T">The emitted type.</typeparam>
    /// <param name="type">Its name in the program.</param>
    /// <param name="format">Gives its format, which may not exist yet.</param>
    /// <returns>A digester with caches of its own.</returns>
    public Digester<T> DigesterOf<T>(string type, Func<Format<T>> format)
        where T : class
    {
        var principals = new PrincipalTable(Principals);
        return new(type, value => WireDigests.Hash(type, format(), principals, value)) { Format = format };
    }

    /// <summary>For generated code: reports a node's digests to the trace or simulation that wants its EXTERN calls.</summary>
    /// <typeparam name="T">The RECORD or TYPE.</typeparam>
    /// <param name="digester">The node's digester.</param>
    /// <param name="application">Its application.</param>
    [System.ComponentModel.EditorBrowsable(System.ComponentModel.EditorBrowsableState.Never)]
    public void Trace<T>(Digester<T> digester, object? application)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(digester);
        if (answered is not null)
        {
            digester.Watch(answered);
        }

        if (application is StandIn { Notes: { } notes })
        {
            digester.Watch(notes.Preimages.Add);
        }
    }

    /// <summary>The members of a role.</summary>
    /// <param name="set">The name of the role's set.</param>
    /// <returns>Its members, in the order of ORDER.</returns>
    /// <exception cref="SettingException">The deployment does not name the set.</exception>
    public ValueSet<Principal> SetOf(string set) =>
        Members.TryGetValue(set, out var members)
            ? members.ToValueSet()
            : throw new SettingException($"the deployment does not list the members of {set}");

    /// <summary>The value of a constant.</summary>
    /// <typeparam name="T">Its type.</typeparam>
    /// <param name="name">Its name.</param>
    /// <param name="format">How values of the type are written.</param>
    /// <returns>The value.</returns>
    /// <exception cref="SettingException">There is none, or its text is no value of the type.</exception>
    public T Constant<T>(string name, Format<T> format)
        where T : notnull
    {
        var value = Addressee(name, format);
        Outsiders?.Admit(value);
        return value;
    }

    /// <summary>
    /// The value of a constant that only supplies verifiers or auditors. Unlike <see cref="Constant"/>, it does not make a
    /// TRUSTED party a value of PRINCIPAL.
    /// </summary>
    /// <inheritdoc cref="Constant"/>
    public T Addressee<T>(string name, Format<T> format)
        where T : notnull
    {
        if (!Constants.TryGetValue(name, out var text))
        {
            throw new SettingException($"the deployment does not set the constant {name}");
        }

        return format.TryParseWhole(text, out var value, out var error)
            ? value
            : throw new SettingException($"the constant {name} cannot be `{text}`: {error}");
    }

    private void CheckAnswer(ExternCall call) => Outsiders!.Require(call.Result, call.Name);
}

/// <summary>A deployment does not fit the program.</summary>
public sealed class SettingException : Exception
{
    /// <summary>Says why.</summary>
    /// <param name="message">The reason.</param>
    public SettingException(string message)
        : base(message) { }
}
