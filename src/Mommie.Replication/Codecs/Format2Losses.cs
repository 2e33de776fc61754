using System.Text;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>Finds what service formats 2 and 3 lose of a value, by asking format 4, so that the operator can be warned.</summary>
internal static class Format2Losses
{
    /// <summary>The member that differs in a copy; null if none does.</summary>
    /// <param name="value">The value.</param>
    /// <param name="stored">Its bytes in format 2.</param>
    /// <param name="copy">What they are decoded to.</param>
    /// <param name="usage">What it is.</param>
    public static string? Find<T>(T value, byte[] stored, T copy, Usage usage)
    {
        var owner = TypeNames.Short(typeof(T));
        var comparable = usage == Usage.State ? usage : Usage.Value;
        var exact = VerifyingJson<T>.Encode(value, comparable);

        // The copy of a static object is that object, so only its bytes show that its contents were not stored.
        if (
            stored.AsSpan().IndexOf("\"$static\""u8) is >= 0 and var named
            && exact.AsSpan().IndexOf("\"$static\""u8) < 0
        )
        {
            return $"the contents of a static object in {MemberBefore(stored, named) ?? owner}";
        }

        var same = exact.AsSpan().CommonPrefixLength(VerifyingJson<T>.Encode(copy, comparable));
        return same == exact.Length ? null
            : MemberBefore(exact, same) is { } member ? $"{member} in {owner}"
            : owner;
    }

    private static string? MemberBefore(ReadOnlySpan<byte> json, int offset)
    {
        for (var rest = json[..offset]; rest.LastIndexOf("\":"u8) is >= 0 and var end; rest = rest[..end])
        {
            if (rest[(rest[..end].LastIndexOf((byte)'"') + 1)..end] is [not (byte)'$', ..] name)
            {
                return Encoding.UTF8.GetString(name);
            }
        }

        return null;
    }
}
