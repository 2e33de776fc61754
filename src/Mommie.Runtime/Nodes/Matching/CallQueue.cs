using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The calls of one INPUT that wait. The first one is offered to transitions; the others stand behind it.</summary>
/// <param name="core">The node.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class CallQueue(NodeCore core)
{
    private readonly LinkedList<PendingCall> waiting = new();
    private Action? drop;

    /// <summary>Called when a call has become the first one.</summary>
    public Action<PendingCall>? Opened { get; set; }

    /// <summary>The first call, where there is one.</summary>
    public IReadOnlyList<PendingCall> First => waiting.First is { } first ? [first.Value] : [];

    internal IEnumerable<NodeCall> Waiting => waiting.Select(c => c.Call);

    internal void Add(NodeCall call)
    {
        Append(call);
        if (waiting.Count == 1)
        {
            Reopen();
        }
    }

    /// <summary>Adds a call without offering it.</summary>
    internal void Append(NodeCall call) => waiting.AddLast(new PendingCall(this, call));

    internal void Clear() => waiting.Clear();

    /// <summary>Offers the first call, which has no matches at present.</summary>
    internal void Reopen()
    {
        if (waiting.First?.Value is { } first)
        {
            first.ChargedJoins = default;
            Opened?.Invoke(first);
        }
    }

    // Hosts recognise a call by reference, so the NodeCall stays.
    internal void Normalise(Func<NodeCall, IReadOnlyList<object>> normalise)
    {
        foreach (var call in waiting)
        {
            call.Arguments = normalise(call.Call);
        }
    }

    /// <summary>The first call goes; the next one is offered.</summary>
    internal void Drop()
    {
        var first = waiting.First!;
        first.Value.IsTaken = true;
        core.JoinQuotas.Refund(first.Value);
        waiting.RemoveFirst();
        Reopen();
    }

    internal void Take()
    {
        core.TakesCall = true;
        core.Then(drop ??= Drop);
    }
}

/// <summary>A call that waits for a transition.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PendingCall : MatchElement
{
    private readonly CallQueue queue;

    internal PendingCall(CallQueue queue, NodeCall call)
    {
        this.queue = queue;
        Call = call;
        Arguments = call.Arguments;
    }

    /// <summary>Whether a transition has taken it, or it was taken back.</summary>
    public bool IsTaken
    {
        get => IsGone;
        internal set => IsGone = value;
    }

    internal NodeCall Call { get; }

    internal IReadOnlyList<object> Arguments { get; set; }

    /// <summary>An argument.</summary>
    /// <typeparam name="T">Its type.</typeparam>
    /// <param name="number">Its number, from 0.</param>
    /// <returns>The argument.</returns>
    public T Argument<T>(int number) => (T)Arguments[number];

    /// <summary>The firing takes the call.</summary>
    public void Take() => queue.Take();
}
