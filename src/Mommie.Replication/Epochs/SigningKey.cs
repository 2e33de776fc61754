using System.Text;
using Mommie.Runtime.Modules.Platform;
using NSec.Cryptography;

namespace Mommie.Replication.Epochs;

/// <summary>What a signature is for. The name is signed too, so that none serves another purpose.</summary>
internal enum Purpose
{
    Configuration,
    CardRequest,
    Fact,
    Call,
    Hello,

    /// <summary>A call that names its epoch, and so its service.</summary>
    EpochCall,
    Build,
}

/// <summary>An Ed25519 key of a replica, a caller or the operator. Thread-safe.</summary>
internal sealed class SigningKey
{
    public const int SignatureBytes = 64;

    private static readonly SignatureAlgorithm Algorithm = SignatureAlgorithm.Ed25519;

    // Its finaliser erases it.
    private readonly Key key;

    /// <exception cref="FormatException">The seed does not have 32 bytes.</exception>
    public SigningKey(byte[] seed)
    {
        key = Key.Import(Algorithm, seed, KeyBlobFormat.RawPrivateKey);
        Public = key.PublicKey.Export(KeyBlobFormat.RawPublicKey);
    }

    public byte[] Public { get; }

    public static byte[] NewSeed() => Entropy.Bytes(32);

    public static bool Verify(
        byte[]? publicKey,
        Purpose purpose,
        ReadOnlySpan<byte> text,
        ReadOnlySpan<byte> signature
    ) =>
        PublicKey.TryImport(Algorithm, publicKey, KeyBlobFormat.RawPublicKey, out var known)
        && Algorithm.Verify(known!, Message(purpose, text), signature);

    public byte[] Sign(Purpose purpose, ReadOnlySpan<byte> text) => Algorithm.Sign(key, Message(purpose, text));

    public bool Matches(byte[]? publicKey) => Public.AsSpan().SequenceEqual(publicKey);

    private static byte[] Message(Purpose purpose, ReadOnlySpan<byte> text) =>
        [.. Encoding.ASCII.GetBytes($"mommie {purpose}\0"), .. text];
}
