using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Mommie.Runtime.Modules.Tokens;

/// <summary>SHA-256 on hot paths. OpenSSL is faster per block, but a call into it costs more than libsodium's first few blocks.</summary>
internal static class ShortHash
{
    private const int MaxShortBytes = 247;

    /// <summary>The first eight bytes of the hash, in little-endian order.</summary>
    public static ulong Prefix(ReadOnlySpan<byte> text)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        if (text.Length <= MaxShortBytes)
        {
            NSec.Cryptography.HashAlgorithm.Sha256.Hash(text, hash);
        }
        else
        {
            SHA256.HashData(text, hash);
        }

        return BinaryPrimitives.ReadUInt64LittleEndian(hash);
    }
}
