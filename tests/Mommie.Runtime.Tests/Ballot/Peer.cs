namespace Mommie.Runtime.Tests.Ballot;

/// <summary>Existing code at p1, which does whatever a test says and reports that.</summary>
internal sealed class Peer
{
    internal Peer(params string[] deviations)
    {
        Knowledge = History;
        Assertions = Assertions.Report(Reports.Add).Allow(deviations);
    }

    internal static Principal P1 { get; } = new("p1");

    internal static Principal P2 { get; } = new("p2");

    internal static Principal P3 { get; } = new("p3");

    internal static ValueSet<Principal> All { get; } = [P1, P2, P3];

    internal NodeHistory History { get; } = new(P1);

    internal IKnowledge? Knowledge { get; init; }

    internal Assertions Assertions { get; init; }

    internal List<BodyAssertionException> Reports { get; } = [];

    internal PeerState State { get; set; } =
        new()
        {
            Round = 0,
            Leads = false,
            Log = [],
            Table = [],
            Commit = 0,
        };

    /// <summary>The one difference since this was last asked.</summary>
    internal Difference TakeDifference()
    {
        var found = Xunit.Assert.Single(Xunit.Assert.Single(Reports).Differences);
        Reports.Clear();
        return found;
    }

    /// <summary>Begins a firing that ends in the given state.</summary>
    internal PeerRecorder Step(PeerState after)
    {
        var seen = new PeerRecorder(P1, new() { P = All }, State, Knowledge);
        seen.SetAfter(State = after);
        return seen;
    }

    internal void Stand(long stride = 1, long height = 0)
    {
        var seen = Step(State with { Round = State.Round + stride });
        seen.Publish(All, Auditors.NoOne, new Ask(State.Round, height));
        seen.Publish(P1, All, new Aye(State.Round));
        seen.EmitStood(State.Round, height);
        PeerStand.Check(Assertions, seen);
    }

    internal void Agree(Ask ask, bool loopsBack = false)
    {
        History.Receive(P2, ask);
        var seen = Step(State);
        seen.Publish(P2, All, new Promise(ask.Round));
        if (loopsBack)
            History.Receive(new(P1, [P2], All, new Promise(ask.Round)));
        PeerAgree.Check(Assertions, seen, P2, ask);
    }

    internal void Win(long round) => PeerWin.Check(Assertions, Step(State with { Leads = true }), new(round));

    internal void Append(Value value, Value? stored = null)
    {
        var store = new Store(new(State.Log.Size, value));
        History.Receive(P2, store);
        var log = State.Log.Append(stored is null ? store.Entry : store.Entry with { Value = stored });
        PeerAppend.Check(
            Assertions,
            Step(State with { Log = log, Table = State.Table.Set(State.Log.Size, value) }),
            store
        );
    }

    internal void Take(long number) => PeerTake.Check(Assertions, Step(State with { Commit = number }), new(number));
}

/// <summary>A value that counts how often the present thread compares or hashes one.</summary>
internal sealed record Counted(long Number) : Value
{
    [field: ThreadStatic]
    internal static long Uses { get; private set; }

    public bool Equals(Counted? other) => ++Uses > 0 && Number == other?.Number;

    public override int GetHashCode() => ++Uses > 0 ? Number.GetHashCode() : 0;

    public override string ToString() => $"v{Number}";
}
