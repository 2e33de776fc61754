using System.Buffers.Binary;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Hosting.Tests.Echo;

/// <summary>
/// What a generator would make of a small program: a client asks all replicas, each answers with twice the number, and a
/// majority of equal answers is what the client is notified of.
/// </summary>
internal sealed class EchoProgram : NodeProgram
{
    public const int Request = 0;
    public const int Reply = 1;

    private static readonly NodePort Ask = new("ask", ["number"]);
    private static readonly NodePort Answer = new("answer", ["number"]);

    public override int CodeVersion => SupportedCodeVersion;

    public override string Name => "Echo";

    public override string Hash => "e5c0";

    public override IReadOnlyList<string> RecordTypes => ["Request", "Reply"];

    public override IReadOnlyList<NodeRole> Roles => [new("Client", "C", [Ask], [Answer]), new("Replica", "R", [], [])];

    /// <summary>What the last node was made with.</summary>
    public NodeSetting? Setting { get; private set; }

    public bool TakesSnapshots { get; init; }

    public static NodeCall AskFor(long number) => new("ask", [number]);

    public override INodeCore Create(NodeSetting setting, Principal me, object? application, INodeHost host)
    {
        Setting = setting;
        return setting.Members["C"].Contains(me)
            ? new ClientCore(me, ValueSet.Create<Principal>([.. setting.Members["R"]]), host)
            {
                TakesSnapshots = TakesSnapshots,
            }
            : new ReplicaCore(me, application as Action<long>, host) { TakesSnapshots = TakesSnapshots };
    }

    public static WireStatement Statement(Principal issuer, ValueSet<Principal> verifiers, int type, long number)
    {
        var record = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(record, number);
        return new(issuer, verifiers, Auditors.NoOne, type, record);
    }

    public static long NumberOf(WireStatement statement) =>
        BinaryPrimitives.ReadInt64LittleEndian(statement.Record.Span);
}
