using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Mommie.Runtime.Modules.Tokens.Texts;

namespace Mommie.Runtime.Modules.Tokens.Batches;

/// <summary>Checks tokens of statements; one that stands for a whole batch is checked once.</summary>
internal sealed class RootCheck(NotaryParts parts)
{
    private const int Remembered = 1 << 10;

    private readonly HashSet<(int Scheme, int Issuer, UInt128, UInt128)> good = [];
    private readonly PathHasher paths = new();

    // The root and token that were checked last, and their hash.
    private readonly ByteWriter signed = new();
    private (UInt128, UInt128) signedDigest;

    /// <summary>Checks a token of a statement.</summary>
    /// <param name="scheme">The number of its scheme, which is not attested.</param>
    /// <param name="text">The statement.</param>
    /// <param name="token">The token, with the path to the root of its batch before it where it is one over a batch.</param>
    /// <returns>Whether it is good.</returns>
    public bool IsGood(int scheme, in StatementText text, ReadOnlySpan<byte> token)
    {
        var issuer = text.Issuer;
        var pathLength = token.Length - parts.Lines.Schemes[scheme].Mechanism.TokenSize;
        if (pathLength == 0)
        {
            return parts.Authenticator.Check(scheme, TokenKind.Statement, issuer, text.Whole, token);
        }

        var root = paths.Root(text.Whole, token[..pathLength]);
        var key = KeyOf(scheme, issuer, root, token[pathLength..]);
        if (good.Contains(key))
        {
            return true;
        }

        if (!parts.Authenticator.Check(scheme, TokenKind.Root, issuer, root, token[pathLength..]))
        {
            return false;
        }

        if (good.Count == Math.Min(Remembered, parts.CacheEntries))
        {
            good.Clear();
        }

        return good.Add(key);
    }

    private (int Scheme, int Issuer, UInt128, UInt128) KeyOf(
        int scheme,
        int issuer,
        ReadOnlySpan<byte> root,
        ReadOnlySpan<byte> token
    )
    {
        if (!signed.Written.StartsWith(root) || !signed.Written[root.Length..].SequenceEqual(token))
        {
            signed.Clear();
            signed.Bytes(root);
            signed.Bytes(token);
            Span<UInt128> digest = stackalloc UInt128[2];
            SHA256.HashData(signed.Written, MemoryMarshal.AsBytes(digest));
            signedDigest = (digest[0], digest[1]);
        }

        return (scheme, issuer, signedDigest.Item1, signedDigest.Item2);
    }
}
