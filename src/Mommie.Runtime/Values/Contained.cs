using System.Runtime.CompilerServices;

namespace Mommie.Runtime;

/// <summary>Searches a value of the language for principals, at any depth. Values of opaque types have none.</summary>
internal static class Contained
{
    /// <summary>The first of some principals that occurs in a value; null if none does.</summary>
    internal static Principal? FirstOf(ValueSet<Principal> wanted, object? value) =>
        value switch
        {
            Principal principal => wanted.Contains(principal) ? principal : null,
            IOption { IsSome: true } option => FirstOf(wanted, option.Boxed),
            IRecord record => FirstAmong(wanted, record.FieldValues),
            ICase variant => FirstAmong(wanted, variant.FieldValues),
            IValueMap map => FirstAmong(wanted, map.Boxed.Select(entry => (object?)entry)),
            IValueCollection collection => FirstAmong(wanted, collection.Boxed),
            ITuple tuple => FirstAmong(wanted, ItemsOf(tuple)),
            _ => null,
        };

    /// <summary>The same for several values.</summary>
    internal static Principal? FirstAmong(ValueSet<Principal> wanted, IEnumerable<object?> values)
    {
        foreach (var value in values)
        {
            if (FirstOf(wanted, value) is { } found)
            {
                return found;
            }
        }

        return null;
    }

    private static IEnumerable<object?> ItemsOf(ITuple tuple)
    {
        for (var i = 0; i < tuple.Length; i++)
        {
            yield return tuple[i];
        }
    }
}
