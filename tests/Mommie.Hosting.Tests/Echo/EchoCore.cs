using System.Text.Json;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Hosting.Tests.Echo;

/// <summary>What both nodes of the program share: statements are held, and looked at one after the other.</summary>
internal abstract class EchoCore(Principal me, string role, int type, INodeHost host) : INodeCore
{
    private readonly Queue<WireStatement> arrived = new();
    private long firings;

    public Principal Me => me;

    public string Role => role;

    public TimeSpan? NextDeadline => null;

    public virtual IReadOnlyList<NodeCall> WaitingCalls => [];

    public NodeCounters Counters => new(firings, 0, 0, arrived.Count);

    public bool TakesSnapshots { get; init; }

    public string? SnapshotObstacle => TakesSnapshots ? null : "this test wants none";

    protected INodeHost Host => host;

    public void Start(TimeSpan now) { }

    public byte[] SaveSnapshot() => JsonSerializer.SerializeToUtf8Bytes(Save() with { Firings = firings });

    public void Rebuild() { }

    public TimeSpan LoadSnapshot(ReadOnlySpan<byte> snapshot)
    {
        try
        {
            var state = JsonSerializer.Deserialize<EchoState>(snapshot)!;
            firings = state.Firings;
            Load(state);
            return TimeSpan.Zero;
        }
        catch (Exception e)
        {
            throw new SnapshotException(e.Message);
        }
    }

    public ReadOnlyMemory<byte> EncodeOutput(NodeCall output) => BitConverter.GetBytes((long)output.Arguments[0]);

    public NodeCall? DecodeOutput(ReadOnlySpan<byte> bytes) =>
        bytes.Length == sizeof(long) ? new("answer", [BitConverter.ToInt64(bytes)]) : null;

    public Intake Deliver(WireStatement statement, bool cited)
    {
        if (statement.Record.Length != sizeof(long))
        {
            return Intake.Malformed;
        }

        if (statement.RecordType != type)
        {
            return Intake.NotNeeded;
        }

        arrived.Enqueue(statement);
        return Intake.Held;
    }

    public virtual void Call(NodeCall call) => throw new NodeStoppedException($"{me} has no input {call.Port}");

    public NodeCall? Parse(string text, out string? error)
    {
        var call = long.TryParse(text.AsSpan().TrimStart("ask (").TrimEnd(')'), out var number)
            ? EchoProgram.AskFor(number)
            : null;
        error = call is null ? "a call is expected: ask 1" : null;
        return call;
    }

    public NodeCall Example(string input, long number) => new(input, [number]);

    public virtual bool Drop(string input) => false;

    public ReadOnlyMemory<byte> Field(WireStatement statement, int field) => statement.Record;

    public void Advance(TimeSpan now) { }

    public virtual bool Run()
    {
        for (var fired = 0; fired < 10_000 && arrived.TryDequeue(out var statement); fired++)
        {
            firings++;
            Take(statement);
        }

        return arrived.Count > 0;
    }

    public abstract IReadOnlyList<(string Name, string Value)> Variables();

    public string? ApplicationState() => null;

    protected abstract void Take(WireStatement statement);

    protected abstract EchoState Save();

    protected abstract void Load(EchoState state);
}

/// <summary>The snapshot of either node.</summary>
internal sealed record EchoState(long? Number, long[] Calls, Dictionary<string, long> ByPrincipal)
{
    public long Firings { get; init; }
}

internal sealed class ClientCore(Principal me, ValueSet<Principal> replicas, INodeHost host)
    : EchoCore(me, "Client", EchoProgram.Reply, host)
{
    private readonly Queue<NodeCall> calls = new();
    private readonly HashSet<(Principal Issuer, long Number)> replies = [];
    private WireStatement? open;

    public override IReadOnlyList<NodeCall> WaitingCalls => [.. calls];

    public override void Call(NodeCall call) => calls.Enqueue(call);

    public override bool Drop(string input) => calls.TryDequeue(out _);

    public override bool Run()
    {
        var more = base.Run();
        if (open is null && calls.TryDequeue(out var call))
        {
            open = EchoProgram.Statement(Me, replicas, EchoProgram.Request, (long)call.Arguments[0]);
            Host.Publish(open, []);
        }

        return more;
    }

    public override IReadOnlyList<(string Name, string Value)> Variables() =>
        [("open", open is null ? "NIL" : EchoProgram.NumberOf(open).ToString())];

    protected override EchoState Save() =>
        new(
            open is null ? null : EchoProgram.NumberOf(open),
            [.. calls.Select(c => (long)c.Arguments[0])],
            replies.ToDictionary(r => r.Issuer.Name, r => r.Number)
        );

    protected override void Load(EchoState state)
    {
        open = state.Number is { } number ? EchoProgram.Statement(Me, replicas, EchoProgram.Request, number) : null;
        Array.ForEach(state.Calls, call => calls.Enqueue(EchoProgram.AskFor(call)));
        replies.UnionWith(state.ByPrincipal.Select(r => (new Principal(r.Key), r.Value)));
    }

    protected override void Take(WireStatement statement)
    {
        var number = EchoProgram.NumberOf(statement);
        if (open is null || number != 2 * EchoProgram.NumberOf(open) || !replies.Add((statement.Issuer, number)))
        {
            return;
        }

        if (replies.Count > replicas.Count / 2)
        {
            Host.Emit(new("answer", [number]));
            Host.Retire(open);
            replies.Clear();
            open = null;
        }
    }
}

internal sealed class ReplicaCore(Principal me, Action<long>? application, INodeHost host)
    : EchoCore(me, "Replica", EchoProgram.Request, host)
{
    private readonly Dictionary<Principal, WireStatement> answers = [];
    private long served;

    public override IReadOnlyList<(string Name, string Value)> Variables() => [("served", served.ToString())];

    protected override EchoState Save() =>
        new(served, [], answers.ToDictionary(a => a.Key.Name, a => EchoProgram.NumberOf(a.Value)));

    protected override void Load(EchoState state)
    {
        served = state.Number!.Value;
        foreach (var (client, number) in state.ByPrincipal)
        {
            answers[new(client)] = EchoProgram.Statement(Me, [new(client)], EchoProgram.Reply, number);
        }
    }

    protected override void Take(WireStatement statement)
    {
        served++;
        var number = EchoProgram.NumberOf(statement);
        try
        {
            application?.Invoke(number);
        }
        catch (Exception e)
        {
            throw new NodeStoppedException("the application threw", e);
        }

        // A client asks again only when it needs the last answer no more.
        if (answers.TryGetValue(statement.Issuer, out var last))
        {
            Host.Retire(last);
        }

        var answer = EchoProgram.Statement(Me, [statement.Issuer], EchoProgram.Reply, 2 * number);
        answers[statement.Issuer] = answer;
        Host.Publish(answer, []);
    }
}
