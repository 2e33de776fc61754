using System.Security.Cryptography;
using Mommie.Runtime.Modules.Platform;
using NSec.Cryptography;

namespace Mommie.Runtime.Hosting.Connections.Security;

/// <summary>The MAC keys of one connection, as one end uses them.</summary>
internal sealed record SessionKeys(byte[] Send, byte[] Receive);

/// <summary>One end of an ephemeral X25519 key exchange. The handshake's proofs authenticate the public keys.</summary>
internal sealed class KeyExchange : IDisposable
{
    /// <summary>The length of a public key.</summary>
    public const int ShareSize = 32;

    private readonly Key key = Key.Import(
        KeyAgreementAlgorithm.X25519,
        Entropy.Bytes(ShareSize),
        KeyBlobFormat.RawPrivateKey
    );

    /// <summary>The public key of this end.</summary>
    public byte[] Share => key.PublicKey.Export(KeyBlobFormat.RawPublicKey);

    /// <summary>Derives a key for each direction, bound to the hash of the handshake's transcript.</summary>
    /// <exception cref="HandshakeException">The peer's share is a point of low order.</exception>
    public SessionKeys Derive(byte[] peerShare, byte[] transcript, bool isConnecting)
    {
        const int Size = SHA256.HashSizeInBytes;
        var peer = PublicKey.Import(KeyAgreementAlgorithm.X25519, peerShare, KeyBlobFormat.RawPublicKey);
        using var secret = KeyAgreementAlgorithm.X25519.Agree(key, peer)
            ?? throw new HandshakeException("the key share is invalid");
        var keys = KeyDerivationAlgorithm.HkdfSha256.DeriveBytes(secret, transcript, "mommie segments"u8, 2 * Size);
        return isConnecting ? new(keys[..Size], keys[Size..]) : new(keys[Size..], keys[..Size]);
    }

    /// <inheritdoc/>
    public void Dispose() => key.Dispose();
}
