using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Nodes;

namespace Mommie.Simulation;

/// <summary>A connection that a Byzantine node has opened in another's name. It acknowledges statements and discards them.</summary>
/// <param name="node">The honest node at the other end.</param>
/// <param name="loop">That node's loop.</param>
/// <param name="victim">Whom the node takes the connection for.</param>
/// <param name="acknowledges">Is told when a statement is lost.</param>
internal sealed class ImpostorLink(Node node, NodeLoop loop, Peer victim, Action acknowledges)
    : Link(loop, victim, node.Setup.Limits)
{
    private readonly NodeLoop loop = loop;
    private long received;

    /// <inheritdoc/>
    public override void Flush()
    {
        var count = Output.TakeFrames().Sum(StatementsIn);
        if (count > 0 && Closed is null)
        {
            var acknowledgement = new byte[sizeof(long)];
            BinaryPrimitives.WriteInt64LittleEndian(acknowledgement, received += count);
            loop.At(loop.Now, () => node.Receive(this, FrameKind.Acknowledgement, acknowledgement));
            acknowledges();
        }
    }

    /// <inheritdoc/>
    protected override void End() => loop.At(loop.Now, () => node.Disconnected(this));

    private static int StatementsIn(Frame frame) =>
        frame.Kind switch
        {
            FrameKind.Statement or FrameKind.Digests => 1,
            FrameKind.Batch => BinaryPrimitives.ReadUInt16LittleEndian(frame.Content),
            _ => 0,
        };
}
