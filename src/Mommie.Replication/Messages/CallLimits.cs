using Mommie.Runtime.Hosting;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Messages;

/// <summary>The sizes that follow from <see cref="HostLimits.CallBytes"/>.</summary>
internal static class CallLimits
{
    // For the headers of a batch, its envelope, and the protocol's call that carries it.
    private const int OverheadBytes = 256;

    private const int LargestBatch = 256 << 10;

    // A batch is one page, whatever the limit says.
    private const int LargestEnvelope = Page.MaxLength - OverheadBytes;

    /// <summary>The largest payload that a caller sends.</summary>
    public static int PayloadBytes(HostLimits limits) => Math.Min(limits.CallBytes, LargestEnvelope) - OverheadBytes;

    /// <summary>Leaves room for the deadlines that an envelope adds to the smallest calls.</summary>
    public static int BatchBytes(HostLimits limits) => Math.Min(LargestBatch, PayloadBytes(limits) / 3);

    /// <summary>
    /// The largest request that a host reads. A low limit must not shut out the operator's proposals, or the batches of small
    /// calls that a caller packs without knowing the plan of the current epoch.
    /// </summary>
    public static int EnvelopeBytes(HostLimits limits) =>
        Math.Clamp(limits.CallBytes, 3 * LargestBatch + OverheadBytes, LargestEnvelope);
}
