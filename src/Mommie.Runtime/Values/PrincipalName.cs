using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Mommie.Runtime;

/// <summary>The interned name of a principal, so that principals are compared by reference and hashed once.</summary>
/// <remarks>
/// A stranger can choose the name in a handshake, so the table is bounded. It never shrinks: a name that it refuses once it
/// always refuses, and such names are compared by their text.
/// </remarks>
internal sealed class PrincipalName
{
    internal const int MaxInternedLength = 128;
    private const int MaxInterned = 1 << 16;

    private static readonly ConcurrentDictionary<string, PrincipalName> Interned = new(StringComparer.Ordinal);
    private static readonly Lock Interning = new();
    private static int count;

    private PrincipalName(string text, int? ordinal)
    {
        (Text, IsInterned) = (text, ordinal.HasValue);
        var hash = 2166136261;
        foreach (var letter in text)
        {
            hash = unchecked((hash ^ letter) * 16777619);
        }

        Hash = unchecked((int)hash);
        Ordinal = ordinal ?? Hash;
    }

    internal string Text { get; }

    internal bool IsInterned { get; }

    internal int Hash { get; }

    /// <summary>How many names were interned before it; the hash of one that is not interned.</summary>
    internal int Ordinal { get; }

    /// <summary>The set of this principal alone, once it has been asked for.</summary>
    internal ValueSet<Principal>? Singleton { get; set; }

    internal static PrincipalName? Of(string? text) =>
        text is null ? null
        : Interned.TryGetValue(text, out var known) ? known
        : Intern(text);

    [MethodImpl(MethodImplOptions.NoInlining)]
    internal bool HasTextOf(PrincipalName? other) => Text == other?.Text;

    private static PrincipalName Intern(string text)
    {
        lock (Interning)
        {
            if (Interned.TryGetValue(text, out var known))
            {
                return known;
            }

            if (text.Length > MaxInternedLength || count == MaxInterned)
            {
                return new(text, ordinal: null);
            }

            return Interned[text] = new(text, count++);
        }
    }
}
