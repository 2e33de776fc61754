using System.Globalization;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>
/// Parts of what was said in a run, as the language writes them: a liar puts one in the place of another. Whether the result is a
/// record is for its format to say.
/// </summary>
/// <param name="principals">Everybody.</param>
/// <param name="preimages">What digests stand for; null if the program has none.</param>
/// <param name="cases">The ENUMs with fields, by the name of each case.</param>
internal sealed class Phrases(
    IReadOnlyList<Principal> principals,
    Preimages? preimages,
    IReadOnlyDictionary<string, CaseLies> cases
)
{
    private const int MostOfAKind = 64;
    private const int ShortestExchanged = 3;
    private const string Name = "name";
    private const string Number = "number";
    private const string Hash = "#";

    private readonly HashSet<string> people = [.. principals.Select(p => p.Name)];
    private readonly Dictionary<string, List<string>> known = new(StringComparer.Ordinal);
    private int added;

    /// <summary>Remembers the parts of a text.</summary>
    internal void Add(string text)
    {
        foreach (var (start, length, kind) in Parts(text))
        {
            if (!known.TryGetValue(kind, out var ofKind))
            {
                known[kind] = ofKind = [];
            }

            var phrase = text.Substring(start, length);
            if (ofKind.Contains(phrase))
            {
                continue;
            }

            if (ofKind.Count < MostOfAKind)
            {
                ofKind.Add(phrase);
            }
            else
            {
                ofKind[added++ % MostOfAKind] = phrase;
            }
        }
    }

    /// <summary>Remembers a lie if there are digests, so that the liar can later name a record that it has made up.</summary>
    internal void AddOwn(string text)
    {
        if (preimages is not null)
        {
            Add(text);
        }
    }

    /// <summary>The text with another phrase in the place of one of its parts.</summary>
    internal string Alter(string text, Dice dice, double extremes)
    {
        var parts = Parts(text);
        if (dice.Next(2) == 0 && parts.FindAll(p => p.Kind == Number) is { Count: > 0 } numbers)
        {
            // Stamps, terms and places in a log are what protocols are careful with.
            parts = numbers;
        }

        var (start, length, kind) = dice.Of(parts);
        var before = text.Substring(start, length);
        return string.Concat(text.AsSpan(0, start), Other(before, kind, dice, extremes), text.AsSpan(start + length));
    }

    /// <summary>A phrase of the text and one of its kind, to be said in its place; null where that would say nothing.</summary>
    internal (string Before, string After)? Exchange(string text, Dice dice)
    {
        var (start, length, kind) = dice.Of(Parts(text));
        var before = text.Substring(start, length);
        return length < ShortestExchanged || kind == Number ? null
            : Other(before, kind, dice, 0) is var after && after != before ? (before, after)
            : null;
    }

    private string Other(string before, string kind, Dice dice, double extremes)
    {
        if (kind == Number)
        {
            return OtherNumber(before, dice, extremes);
        }

        if (kind == Hash)
        {
            return OtherDigest(before, dice, extremes);
        }

        if (before is "TRUE" or "FALSE")
        {
            return before == "TRUE" ? "FALSE" : "TRUE";
        }

        // The cases of one type do not begin alike. Half of the time, a case with fields stays what it is.
        if (cases.TryGetValue(kind == Name ? before : kind, out var sum) && (kind == Name || dice.Next(2) == 0))
        {
            return dice.Next(2) == 0 && known.TryGetValue(dice.Of(sum.Labels), out var heard)
                ? dice.Of(heard)
                : sum.Invent(dice) ?? before;
        }

        if (people.Contains(before))
        {
            return dice.Of(principals).Name;
        }

        if (kind == Name && before != "NIL" && dice.Next(2) == 0)
        {
            // A value that perhaps nobody has said: calls have such names.
            return string.Create(CultureInfo.InvariantCulture, $"x{dice.Next(8):x16}");
        }

        if (before == "NIL" && known.TryGetValue("SOME", out var some))
        {
            return dice.Of(some);
        }

        if (kind == "SOME" && dice.Next(3) == 0)
        {
            return "NIL";
        }

        return kind.EndsWith('{') && dice.Next(2) == 0
            ? Shorter(before, dice)
            : dice.Of(known.GetValueOrDefault(kind) ?? [before]);
    }

    // Junk, a digest that it has seen, or that of a value like the one named: one that it knows, or one that it makes up.
    private string OtherDigest(string before, Dice dice, double extremes)
    {
        var choice = dice.Next(5);
        if (choice == 0)
        {
            return string.Create(CultureInfo.InvariantCulture, $"{IDigest.Prefix}{dice.Next(4):x64})");
        }

        if (choice <= 2 || preimages?.TextOf(before) is not { } named || Parts(named) is not [.., var whole])
        {
            return dice.Of(known.GetValueOrDefault(Hash) ?? [before]);
        }

        var other =
            choice == 3 ? dice.Of(known.GetValueOrDefault(whole.Kind) ?? [named]) : Alter(named, dice, extremes);
        return $"DIGEST({other})";
    }

    private string OtherNumber(string before, Dice dice, double extremes)
    {
        if (dice.Chance(extremes))
        {
            var end = dice.Next(2) == 0 ? long.MaxValue : long.MinValue;
            return (end == long.MaxValue ? end - dice.Next(3) : end + dice.Next(3)).ToString(
                CultureInfo.InvariantCulture
            );
        }

        var number = long.Parse(before, CultureInfo.InvariantCulture);
        return dice.Next(4) switch
        {
            0 => unchecked(number + 1).ToString(CultureInfo.InvariantCulture),
            1 => unchecked(number - 1).ToString(CultureInfo.InvariantCulture),
            2 => dice.Next(3).ToString(CultureInfo.InvariantCulture),
            _ => dice.Of(known.GetValueOrDefault(Number) ?? [before]),
        };
    }

    // A collection without one of its members.
    private static string Shorter(string text, Dice dice)
    {
        var open = text.IndexOf('{', StringComparison.Ordinal) + 1;
        var members = Members(text, open, text.Length - 1);
        if (members.Count == 0)
        {
            return text;
        }

        members.RemoveAt(dice.Next(members.Count));
        return text[..open] + string.Join(", ", members) + "}";
    }

    private static List<string> Members(string text, int start, int end)
    {
        var members = new List<string>();
        var depth = 0;
        var first = start;
        for (var i = start; i < end; i++)
        {
            depth += Depth(text[i]);
            if (depth == 0 && text[i] == ',')
            {
                members.Add(text[first..i].Trim());
                first = i + 1;
            }
        }

        if (end > first && !string.IsNullOrWhiteSpace(text[first..end]))
        {
            members.Add(text[first..end].Trim());
        }

        return members;
    }

    private static int Depth(char c) =>
        c is '(' or '{' or '[' ? 1
        : c is ')' or '}' or ']' ? -1
        : 0;

    // Every value in the text, with what it begins with: values of one type begin alike.
    private static List<(int Start, int Length, string Kind)> Parts(string text)
    {
        var parts = new List<(int, int, string)>();
        var open = new Stack<(int Start, string Kind)>();
        for (var i = 0; i < text.Length; i++)
        {
            var start = i;
            if (text.AsSpan(i).StartsWith(IDigest.Prefix) && text.IndexOf(')', i) is var close and >= 0)
            {
                parts.Add((start, close + 1 - start, Hash));
                i = close;
                continue;
            }

            while (i < text.Length && (char.IsLetterOrDigit(text[i]) || text[i] is '_' or '\'' or '-'))
            {
                i++;
            }

            var word = text[start..i];
            var next = i < text.Length ? text[i] : ' ';
            if (next is '(' or '{')
            {
                open.Push((start, next == '{' ? word + "{" : word));
            }
            else if (word.Length > 0)
            {
                parts.Add((start, word.Length, word[0] is '-' or (>= '0' and <= '9') ? Number : Name));
            }

            if (next is ')' or '}' && open.TryPop(out var opened))
            {
                parts.Add((opened.Start, i + 1 - opened.Start, opened.Kind));
            }
        }

        return parts;
    }
}
