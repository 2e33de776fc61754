using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Durability;

namespace Mommie.Runtime.Hosting.Connections.Security;

/// <summary>What each end sends after the hellos.</summary>
/// <param name="MessageBytes">The largest message that the sender accepts.</param>
/// <param name="Share">Its ephemeral public key.</param>
/// <param name="Watermark">The receiver's last watermark, as the sender stored it; empty if it has none.</param>
internal sealed record Offer(int MessageBytes, byte[] Share, byte[] Watermark)
{
    private const int FixedSize = sizeof(int) + KeyExchange.ShareSize;

    /// <summary>Parses an offer.</summary>
    /// <exception cref="HandshakeException">It is malformed.</exception>
    public static Offer Read(byte[] bytes) =>
        bytes.Length is FixedSize or FixedSize + RollbackGuard.WatermarkSize
            ? new(BinaryPrimitives.ReadInt32LittleEndian(bytes), bytes[sizeof(int)..FixedSize], bytes[FixedSize..])
            : throw new HandshakeException("the key exchange is malformed");

    /// <summary>Serialises the offer.</summary>
    public byte[] ToBytes()
    {
        byte[] bytes = [0, 0, 0, 0, .. Share, .. Watermark];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, MessageBytes);
        return bytes;
    }
}

/// <summary>What a handshake has agreed.</summary>
/// <param name="Own">The offer of this end.</param>
/// <param name="Peer">The offer of the other end.</param>
/// <param name="Keys">The MAC keys; null over TLS, which authenticates the stream itself.</param>
internal sealed record Session(Offer Own, Offer Peer, SessionKeys? Keys);
