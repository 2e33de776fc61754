using System.Buffers;
using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Connections;

namespace Mommie.Simulation;

/// <summary>How a Byzantine node serves content: correctly, or by withholding, denying or corrupting some of it.</summary>
internal sealed class ChunkFaults(Dice dice)
{
    private readonly double share = dice.Next(3) switch
    {
        0 => 0,
        1 => 1,
        _ => dice.Share(),
    };
    private readonly Fault fault = (Fault)dice.Next(3);

    private enum Fault
    {
        Withhold,
        Deny,
        Corrupt,
    }

    /// <summary>Rewrites the frames that are about to leave the node.</summary>
    internal void Apply(FrameBuffer output)
    {
        Span<byte> rest = output.Written.ToArray();
        output.Undo(0);
        while (!rest.IsEmpty)
        {
            var frame = rest.Slice(FrameBuffer.LengthSize, BinaryPrimitives.ReadInt32LittleEndian(rest));
            rest = rest[(FrameBuffer.LengthSize + frame.Length)..];
            var kind = (FrameKind)frame[0];
            var isFaulty = kind is FrameKind.Chunk or FrameKind.Value && frame.Length > 1 && dice.Chance(share);
            if (isFaulty && fault == Fault.Corrupt)
            {
                frame[dice.Next(1, frame.Length)] ^= 1;
            }

            if (!isFaulty || fault != Fault.Withhold)
            {
                var start = output.Begin(kind);
                output.Write(isFaulty && fault == Fault.Deny ? [] : frame[1..]);
                output.End(start);
            }
        }
    }
}
