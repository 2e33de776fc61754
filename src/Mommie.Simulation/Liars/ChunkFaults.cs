using System.Buffers;
using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Connections;

namespace Mommie.Simulation;

/// <summary>How a Byzantine node serves content: correctly, or by withholding, denying or corrupting some of it.</summary>
internal sealed class ChunkFaults(Dice dice)
{
    // Each corrupt chunk costs a connection. Without a limit, a run would spend its steps on reconnecting.
    private const int MaxFaults = 16;

    private readonly bool withholdsAll = dice.Next(8) == 0;
    private readonly double share = dice.Share();
    private int faultsLeft = dice.Next(2) == 0 ? 0 : dice.Next(MaxFaults);

    private enum Fault
    {
        None,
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
            var fault = kind is FrameKind.Chunk or FrameKind.Value && frame.Length > 1 ? NextFault() : Fault.None;
            if (fault == Fault.Corrupt)
            {
                frame[dice.Next(1, frame.Length)] ^= 1;
            }

            if (fault != Fault.Withhold)
            {
                var start = output.Begin(kind);
                output.Write(fault == Fault.Deny ? [] : frame[1..]);
                output.End(start);
            }
        }
    }

    private Fault NextFault() =>
        withholdsAll ? Fault.Withhold
        : dice.Chance(share) && faultsLeft-- > 0 ? Fault.Withhold + dice.Next(3)
        : Fault.None;
}
