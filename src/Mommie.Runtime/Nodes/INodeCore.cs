using System.Text;

namespace Mommie.Runtime.Nodes;

/// <summary>
/// The protocol of one node: statements, calls and time go in, effects come out through <see cref="INodeHost"/>. It does no
/// I/O, starts no thread and reads no clock, and is called by one thread at a time.
/// </summary>
/// <remarks>
/// What goes in only changes what is held; <see cref="Run"/> fires transitions. A host calls it after each batch of input,
/// and again while it returns true. <see cref="Parse"/> and <see cref="Example"/> read nothing of the node's state: any
/// thread may call them at any time.
/// </remarks>
public interface INodeCore
{
    /// <summary>The node.</summary>
    Principal Me { get; }

    /// <summary>The type of its role, such as <c>Replica</c>.</summary>
    string Role { get; }

    /// <summary>When the next delay of a transition is over; none where nothing waits for one.</summary>
    TimeSpan? NextDeadline { get; }

    /// <summary>What the host must keep up to date if the NODE has a DEADLINE; otherwise null.</summary>
    IDeadlineClock? DeadlineClock => null;

    /// <summary>Calls that no transition has taken yet, in their order.</summary>
    IReadOnlyList<NodeCall> WaitingCalls { get; }

    /// <summary>What happened so far.</summary>
    NodeCounters Counters { get; }

    /// <summary>Whether <see cref="SaveSnapshot"/> works for this node and its application.</summary>
    bool CanSnapshot => SnapshotObstacle is null;

    /// <summary>Why the node takes no snapshots, and what to do about it; null if it does.</summary>
    string? SnapshotObstacle => "its core was not generated from a program";

    /// <summary>The statements held, in arrival order, with the node's own publications that it may still RETIRE.</summary>
    IEnumerable<WireStatement> HeldStatements => [];

    /// <summary>The held statements of other issuers, each with the principal that has sent or cited it.</summary>
    internal IEnumerable<(WireStatement Statement, Principal Payer)> Received =>
        HeldStatements.Where(held => held.Issuer != Me).Select(held => (held, held.Issuer));

    /// <summary>Null unless the node may RESTART without a bound and its application can be emptied.</summary>
    internal IRestartable? Restartable => null;

    /// <summary>The name of the LINK on which the node sends or receives a record type; null if there is none.</summary>
    internal string? LinkOf(int recordType) => null;

    /// <summary>Saves the state of the node and of its application, then does what <see cref="Rebuild"/> does.</summary>
    /// <returns>The snapshot.</returns>
    /// <exception cref="InvalidOperationException">The node takes no snapshots, or <see cref="Run"/> has more to do.</exception>
    /// <exception cref="SnapshotException">A value cannot be written, or the application threw. The node is unchanged.</exception>
    byte[] SaveSnapshot() => throw new InvalidOperationException(SnapshotObstacle);

    /// <summary>
    /// Puts the node into the form that a loaded snapshot has. This may change the order of later firings, so a replay calls
    /// it wherever the original run saved a snapshot.
    /// </summary>
    /// <exception cref="InvalidOperationException">The node takes no snapshots, or <see cref="Run"/> has more to do.</exception>
    void Rebuild() => throw new InvalidOperationException(SnapshotObstacle);

    /// <summary>Continues from a snapshot, in place of <see cref="Start"/>. It has no effect on the host.</summary>
    /// <param name="snapshot">What <see cref="SaveSnapshot"/> returned.</param>
    /// <returns>The node's time when it was saved. Deadlines stay on that clock.</returns>
    /// <exception cref="SnapshotException">The snapshot is damaged, too new or another node's. Discard the core.</exception>
    TimeSpan LoadSnapshot(ReadOnlySpan<byte> snapshot) =>
        throw new SnapshotException($"{Me} cannot load a snapshot, because {SnapshotObstacle}");

    /// <summary>Gives the variables their initial values and lets INIT run with the next <see cref="Run"/>.</summary>
    /// <param name="now">The time, from any fixed start.</param>
    void Start(TimeSpan now);

    /// <summary>Takes in a statement whose token was checked.</summary>
    /// <param name="statement">The statement.</param>
    /// <param name="cited">Whether it came as evidence cited by another statement.</param>
    /// <returns>What became of it.</returns>
    Intake Deliver(WireStatement statement, bool cited);

    /// <summary>Takes in a cited statement, and charges it to the quota for what that citer shows of its issuer.</summary>
    /// <param name="statement">The statement, whose token was checked.</param>
    /// <param name="citer">The issuer of the citing statement.</param>
    /// <returns>What became of it.</returns>
    Intake DeliverCited(WireStatement statement, Principal citer) => Deliver(statement, cited: true);

    /// <summary>Takes in a statement of a message that its issuer has not sent itself.</summary>
    /// <param name="statement">The statement, whose token was checked.</param>
    /// <param name="cited">Whether the message cites it.</param>
    /// <param name="issuer">The issuer of the message.</param>
    /// <param name="sender">Who is charged for it; see <see cref="Matching.Ledger.AccountOf"/>.</param>
    internal Intake DeliverForwarded(WireStatement statement, bool cited, Principal issuer, Principal sender) =>
        cited ? DeliverCited(statement, issuer) : Deliver(statement, cited: false);

    /// <summary>A call from the application; it waits, in order, for a transition that takes it.</summary>
    /// <param name="call">The call; <see cref="Parse"/> makes one from text, <see cref="Example"/> one for a load.</param>
    void Call(NodeCall call);

    /// <summary>Reads a call as the language writes it: <c>submit(a)</c> or <c>submit a</c>.</summary>
    /// <param name="text">The text.</param>
    /// <param name="error">What is wrong with it.</param>
    /// <returns>The call; null where the text is none.</returns>
    NodeCall? Parse(string text, out string? error);

    /// <summary>Writes a call as bytes, so that a later start of the node can make it again.</summary>
    /// <param name="call">The call.</param>
    /// <returns>The bytes.</returns>
    ReadOnlyMemory<byte> Encode(NodeCall call) => Encoding.UTF8.GetBytes(call.ToString());

    /// <summary>Reads what <see cref="Encode"/> wrote.</summary>
    /// <param name="bytes">The bytes.</param>
    /// <returns>The call; null where they are none.</returns>
    NodeCall? Decode(ReadOnlySpan<byte> bytes) => Parse(Encoding.UTF8.GetString(bytes), out _);

    /// <summary>Writes an OUTPUT as bytes, for the snapshot of a host that has not delivered it yet.</summary>
    /// <param name="output">The OUTPUT.</param>
    /// <returns>The bytes.</returns>
    /// <exception cref="InvalidOperationException">The node takes no snapshots.</exception>
    ReadOnlyMemory<byte> EncodeOutput(NodeCall output) => throw new InvalidOperationException(SnapshotObstacle);

    /// <summary>Reads what <see cref="EncodeOutput"/> wrote.</summary>
    /// <param name="bytes">The bytes.</param>
    /// <returns>The OUTPUT; null if they are none.</returns>
    NodeCall? DecodeOutput(ReadOnlySpan<byte> bytes) => null;

    /// <summary>A call for a load: its arguments differ with the number as far as their types allow.</summary>
    /// <param name="input">The INPUT.</param>
    /// <param name="number">Any number.</param>
    /// <returns>The call.</returns>
    NodeCall Example(string input, long number);

    /// <summary>Takes back the first waiting call of an input.</summary>
    /// <param name="input">The input.</param>
    /// <returns>Whether one waited.</returns>
    bool Drop(string input);

    /// <summary>Tells the time: delays that are over let their transitions fire.</summary>
    /// <param name="now">The time, never less than before.</param>
    void Advance(TimeSpan now);

    /// <summary>Fires what is enabled, one after the other, 10,000 firings at most.</summary>
    /// <returns>Whether more is left to fire.</returns>
    /// <exception cref="NodeStoppedException">An ASSERT failed or the application threw: the node must not go on.</exception>
    bool Run();

    /// <summary>The variables of the node as they are now, as the language writes them.</summary>
    /// <returns>Name and value, in the order of the program.</returns>
    IReadOnlyList<(string Name, string Value)> Variables();

    /// <summary>The value of a variable.</summary>
    /// <param name="variable">Its name.</param>
    /// <returns>The value; null where there is none.</returns>
    object? Value(string variable) => null;

    /// <summary>A field of a record as it is written.</summary>
    /// <param name="statement">A statement with the record.</param>
    /// <param name="field">The place of the field, from 0.</param>
    /// <returns>Its part of the record's bytes; empty where the node does not know the type.</returns>
    ReadOnlyMemory<byte> Field(WireStatement statement, int field) => default;

    /// <summary>The state of the application, to be compared between nodes; null where there is nothing to compare.</summary>
    /// <returns>The state as the language writes it, or a digest of it.</returns>
    string? ApplicationState();
}

/// <summary>What became of a statement that was delivered.</summary>
public enum Intake
{
    /// <summary>The node holds it now.</summary>
    Held,

    /// <summary>The node held it already.</summary>
    Known,

    /// <summary>No pattern of the node can match it, or no PUBLISH can have said it: it is not kept.</summary>
    NotNeeded,

    /// <summary>Its record is no canonical value of its type.</summary>
    Malformed,

    /// <summary>The quota that it would be charged to is full.</summary>
    OverBudget,

    /// <summary>It is not kept, but counts towards an UNTIL, so a replay needs it.</summary>
    Counted,
}

/// <summary>What happened at a node so far.</summary>
/// <param name="Firings">How many transitions fired.</param>
/// <param name="Undone">How many firings were undone because of an evaluation error that a statement of others led to.</param>
/// <param name="Errors">How many choices were not enabled because a condition had no value.</param>
/// <param name="Held">How many statements the node holds.</param>
public readonly record struct NodeCounters(long Firings, long Undone, long Errors, long Held)
{
    /// <summary>How often a join was dropped for lack of quota, or a quorum had more choices than were tried: an enabled instance may rest.</summary>
    public long Cuts { get; init; }

    /// <summary>The latest of the firings that <see cref="Undone"/> counts; null if there is none.</summary>
    public UndoneFiring? LastUndone { get; init; }
}

/// <summary>The node must stop: an ASSERT failed, or the application threw.</summary>
public sealed class NodeStoppedException : Exception
{
    /// <summary>Says why.</summary>
    /// <param name="message">The reason, with the place in the program.</param>
    /// <param name="cause">What was thrown.</param>
    public NodeStoppedException(string message, Exception? cause = null)
        : base(message, cause) { }
}
