using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>
/// What each end of a connection says first. Its bytes are the version of the wire format, then the fields in their
/// order, texts with their length in a byte before them.
/// </summary>
/// <param name="Program">The hash of the program.</param>
/// <param name="Deployment">The hash of the deployment.</param>
/// <param name="Epoch">The set of keys.</param>
/// <param name="Sender">Who it says that it is.</param>
/// <param name="Receiver">With whom it wants to speak.</param>
/// <param name="Incarnation">Differs after each start of the sender without its memory.</param>
/// <param name="Nonce">Random bytes, fresh for this connection.</param>
internal sealed record Hello(
    string Program,
    string Deployment,
    string Epoch,
    string Sender,
    string Receiver,
    Guid Incarnation,
    Guid Nonce
)
{
    /// <summary>The version of everything that goes over a connection, but for what the notary writes.</summary>
    public const byte WireVersion = 1;

    private const int NonceUuidVersion = 8;

    private static readonly UTF8Encoding Utf8 = new(false, throwOnInvalidBytes: true);

    private static ReadOnlySpan<byte> NoncePrefix => "MOM3"u8;

    private bool HasCurrentProtocol =>
        Nonce.Version == NonceUuidVersion && Nonce.ToByteArray(bigEndian: true).StartsWith(NoncePrefix);

    /// <summary>A fresh nonce, whose form identifies the connection protocol.</summary>
    public static Guid NewNonce()
    {
        var bytes = Entropy.Bytes(16);
        NoncePrefix.CopyTo(bytes);
        bytes[6] = (byte)((NonceUuidVersion << 4) | (bytes[6] & 0x0F));
        return new(bytes, bigEndian: true);
    }

    /// <summary>The hello as bytes.</summary>
    public byte[] ToBytes()
    {
        var bytes = new ArrayBufferWriter<byte>();
        bytes.Write([WireVersion]);
        foreach (var text in (string[])[Program, Deployment, Epoch, Sender, Receiver])
        {
            var encoded = Utf8.GetBytes(text);
            bytes.Write([checked((byte)encoded.Length)]);
            bytes.Write(encoded);
        }

        bytes.Write(Incarnation.ToByteArray());
        bytes.Write(Nonce.ToByteArray());
        return bytes.WrittenSpan.ToArray();
    }

    /// <summary>Reads a hello.</summary>
    /// <returns>Null where there is none; then the reason says why.</returns>
    public static Hello? Read(ReadOnlySpan<byte> bytes, out string reason)
    {
        reason = "malformed handshake message";
        if (bytes.IsEmpty)
        {
            return null;
        }

        if (bytes[0] != WireVersion)
        {
            reason = $"wire format mismatch: this node has version {WireVersion}, and the peer has {bytes[0]}";
            return null;
        }

        var rest = bytes[1..];
        var texts = new string[5];
        for (var i = 0; i < texts.Length; i++)
        {
            if (rest.IsEmpty || rest.Length < rest[0] + 1)
            {
                return null;
            }

            try
            {
                texts[i] = Utf8.GetString(rest.Slice(1, rest[0]));
            }
            catch (DecoderFallbackException)
            {
                return null;
            }

            rest = rest[(rest[0] + 1)..];
        }

        return rest.Length == 32
            ? new(texts[0], texts[1], texts[2], texts[3], texts[4], new(rest[..16]), new(rest[16..]))
            : null;
    }

    /// <summary>Why the two ends cannot talk; null where they can.</summary>
    public string? Difference(Hello other) =>
        !other.HasCurrentProtocol
            ? $"{other.Sender} runs a release before 0.5.0, whose connection protocol is not supported: upgrade it"
        : Program != other.Program ? "the program differs between the two nodes"
        : Epoch != other.Epoch ? "the epoch of the keys differs between the two nodes"
        : Deployment != other.Deployment ? "the deployment differs between the two nodes"
        : Sender != other.Receiver ? $"the connection was meant for {other.Receiver}, but reached {Sender}"
        : null;

    /// <summary>
    /// What an end proves its name over: all that both have said, so that nobody between them has changed any of it, and
    /// which end it is, so that a proof cannot be sent back.
    /// </summary>
    public static byte[] Challenge(ReadOnlySpan<byte> connecting, ReadOnlySpan<byte> accepting, bool toAccepting)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Span<byte> length = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(length, connecting.Length);
        hash.AppendData(toAccepting ? "mommie connecting"u8 : "mommie accepting"u8);
        hash.AppendData(length);
        hash.AppendData(connecting);
        hash.AppendData(accepting);
        return hash.GetHashAndReset();
    }
}
