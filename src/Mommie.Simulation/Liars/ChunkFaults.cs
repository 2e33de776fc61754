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
        foreach (var (kind, content) in output.TakeFrames())
        {
            var fault = kind is FrameKind.Chunk or FrameKind.Value && content.Length > 0 ? NextFault() : Fault.None;
            if (fault == Fault.Corrupt)
            {
                content[dice.Next(content.Length)] ^= 1;
            }

            if (fault != Fault.Withhold)
            {
                output.Append(new(kind, fault == Fault.Deny ? [] : content));
            }
        }
    }

    private Fault NextFault() =>
        withholdsAll ? Fault.Withhold
        : dice.Chance(share) && faultsLeft-- > 0 ? Fault.Withhold + dice.Next(3)
        : Fault.None;
}
