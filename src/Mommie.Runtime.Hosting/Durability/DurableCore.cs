using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// A core that remembers. The same calls, statements and times lead a core to the same state: so they are what its log
/// holds, and a later start plays them again.
/// </summary>
internal sealed class DurableCore : INodeCore
{
    private readonly NodeSetup setup;
    private readonly IStatementLog log;
    private readonly INodeCore core;
    private readonly GroupCommit commit;
    private readonly Outbound outbound;
    private TimeSpan past;
    private TimeSpan time;
    private TimeSpan noted;
    private bool isTouched = true;
    private bool isWaiting;

    /// <summary>Makes a core with a log.</summary>
    /// <param name="setup">What the node is made of.</param>
    /// <param name="log">The log.</param>
    /// <param name="node">What carries out the effects of the core.</param>
    /// <param name="written">Told after each flush, on the event loop; with the reason where it failed.</param>
    public DurableCore(NodeSetup setup, IStatementLog log, INodeHost node, Action<Exception?> written)
    {
        (this.setup, this.log) = (setup, log);
        commit = new(log, written);
        outbound = new(node, commit);
        core = setup.CreateCore(outbound);
    }

    /// <summary>Takes what verifiers had acknowledged before an earlier end of the node.</summary>
    public required Action<DeliveryMark> Delivered { private get; init; }

    /// <summary>Takes again a message that the node had taken, with the principal that an authenticated channel had named.</summary>
    public required Action<Principal?, byte[]> Recalled { private get; init; }

    /// <inheritdoc/>
    public Principal Me => core.Me;

    /// <inheritdoc/>
    public string Role => core.Role;

    /// <inheritdoc/>
    public TimeSpan? NextDeadline => core.NextDeadline - past;

    /// <inheritdoc/>
    public IReadOnlyList<NodeCall> WaitingCalls => core.WaitingCalls;

    /// <inheritdoc/>
    public NodeCounters Counters => core.Counters;

    /// <inheritdoc cref="Outbound.IsRetiring"/>
    public bool IsRetiring => outbound.IsRetiring;

    /// <summary>
    /// Starts the node, or lets it go on where its log ends. Its time stands still between two starts, and until
    /// <see cref="GoOn"/>.
    /// </summary>
    /// <exception cref="LogException">It cannot go on from its log.</exception>
    public void Start(TimeSpan now)
    {
        var recovery = new Recovery(core, outbound, Recalled, Delivered);
        recovery.Play(log);
        outbound.GoLive();
        if (recovery.Time is { } last)
        {
            time = noted = last;
            past = last - now;
            isWaiting = true;
            HostLog.Recalled(setup.Logger, Me, log.Length);
        }
        else
        {
            time = noted = now;
            commit.Entries.Start(now);
            commit.Hurry();
            core.Start(now);
        }
    }

    /// <summary>
    /// Others can reach the node again. Until then no delay ends at it: it would take its own absence for a failure of theirs.
    /// </summary>
    public void GoOn() => isWaiting = false;

    /// <summary>Notes a message of which the node has kept something.</summary>
    /// <param name="channel">Who an authenticated channel says that it came from; null where there is none.</param>
    /// <param name="message">The message.</param>
    public void Took(Principal? channel, ReadOnlySpan<byte> message)
    {
        isTouched = true;
        commit.Entries.Message(channel, message);
    }

    /// <summary>Notes what verifiers have acknowledged. Nothing waits for that.</summary>
    public void Note(IEnumerable<DeliveryMark> marks)
    {
        foreach (var mark in marks)
        {
            commit.Entries.Delivered(mark);
        }
    }

    /// <summary>Does something when all that the node has taken in so far is on disk.</summary>
    public void Then(Action effect) => commit.Then(effect);

    /// <inheritdoc cref="Outbound.LetGo"/>
    public void LetGo(WireStatement statement) => outbound.LetGo(statement);

    /// <inheritdoc cref="GroupCommit.Later"/>
    public void Later(Action effect) => commit.Later(effect);

    /// <inheritdoc cref="GroupCommit.Hurry"/>
    public void Hurry() => commit.Hurry();

    /// <inheritdoc cref="GroupCommit.Write"/>
    public bool Write() => commit.Write();

    /// <summary>Nothing leaves the node any more.</summary>
    public void Close() => commit.Close();

    /// <inheritdoc/>
    public Intake Deliver(WireStatement statement, bool cited) => core.Deliver(statement, cited);

    /// <inheritdoc/>
    public void Call(NodeCall call)
    {
        ReadOnlyMemory<byte> bytes;
        try
        {
            bytes = core.Encode(call);
        }
        catch (SpecificationException e)
        {
            // No statement could say it either.
            HostLog.CallRefused(setup.Logger, Me, call.Port, e.Message);
            return;
        }

        isTouched = true;
        commit.Entries.Call(bytes.Span);
        commit.Hurry();
        core.Call(call);
    }

    /// <inheritdoc/>
    public bool Drop(string input)
    {
        if (!core.Drop(input))
        {
            return false;
        }

        isTouched = true;
        commit.Entries.Drop(input);
        commit.Hurry();
        return true;
    }

    /// <inheritdoc/>
    public void Advance(TimeSpan now)
    {
        if (isWaiting)
        {
            past = time - now;
        }

        time = now + past;
        if (core.NextDeadline <= time)
        {
            isTouched = true;
            NoteTime();
        }

        core.Advance(time);
    }

    /// <inheritdoc/>
    public bool Run()
    {
        // Where nothing came and no delay is over, there is nothing to fire.
        if (isTouched)
        {
            NoteTime();
            commit.Entries.Run(outbound.TakeTold());
        }

        isTouched = core.Run();
        if (outbound.Fingerprint.Take() is { } effects)
        {
            commit.Entries.Effects(effects);
        }

        return isTouched;
    }

    /// <inheritdoc/>
    public NodeCall? Parse(string text, out string? error) => core.Parse(text, out error);

    /// <inheritdoc/>
    public NodeCall Example(string input, long number) => core.Example(input, number);

    /// <inheritdoc/>
    public IReadOnlyList<(string Name, string Value)> Variables() => core.Variables();

    /// <inheritdoc/>
    public object? Value(string variable) => core.Value(variable);

    /// <inheritdoc/>
    public ReadOnlyMemory<byte> Field(WireStatement statement, int field) => core.Field(statement, field);

    /// <inheritdoc/>
    public string? ApplicationState() => core.ApplicationState();

    private void NoteTime()
    {
        if (time != noted)
        {
            commit.Entries.Time(time - noted);
            noted = time;
        }
    }
}
