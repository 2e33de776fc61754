using System.Runtime.CompilerServices;

namespace Mommie.Runtime;

/// <summary>Finds the first field, index, key or member in which two values differ.</summary>
internal static class FirstDifference
{
    private const string Absent = "nothing";

    /// <summary>Such as <c>log[7].term: expected 2, actual 3</c>; null if the values have no parts that show it.</summary>
    /// <param name="name">What the values are called.</param>
    /// <param name="expected">The value of the body spec.</param>
    /// <param name="actual">The body's.</param>
    internal static string? Describe(string name, object? expected, object? actual) =>
        (expected, actual) switch
        {
            (IRecord a, IRecord b) when a.GetType() == b.GetType() => InFields(
                $"{name}.",
                a.FieldNames,
                a.FieldValues,
                b.FieldValues
            ),
            (ICase a, ICase b) when a.GetType() == b.GetType() => InFields(
                $"{name}.",
                a.FieldNames,
                a.FieldValues,
                b.FieldValues
            ),
            (IOption { IsSome: true } a, IOption { IsSome: true } b) => Describe($"VALUE({name})", a.Boxed, b.Boxed),
            (ITuple a, ITuple b) => InFields($"{name}.", [], Items(a), Items(b)),
            (IValueMap a, IValueMap b) => InMaps(name, a, b),
            (IValueCollection { IsSequence: true } a, IValueCollection b) => InSequences(
                name,
                [.. a.Boxed],
                [.. b.Boxed]
            ),
            (IValueCollection a, IValueCollection b) => InSets(name, a, b),
            _ => null,
        };

    /// <summary>The same for two lists of fields or arguments. Those without a name are numbered from 1.</summary>
    internal static string? InFields(
        string prefix,
        IReadOnlyList<string> fields,
        IReadOnlyList<object?> expected,
        IReadOnlyList<object?> actual
    ) =>
        Differing(expected, actual) is [var first, ..]
            ? At(prefix + NameOf(fields, first), expected[first], actual[first])
            : null;

    /// <summary>The fields in which two records of one type differ.</summary>
    internal static List<string> Fields(IRecord expected, IRecord actual) =>
        Differing(expected.FieldValues, actual.FieldValues).ConvertAll(i => NameOf(expected.FieldNames, i));

    private static string NameOf(IReadOnlyList<string> fields, int index) =>
        index < fields.Count ? fields[index] : $"{index + 1}";

    private static List<int> Differing(IReadOnlyList<object?> expected, IReadOnlyList<object?> actual) =>
        [.. Enumerable.Range(0, Math.Min(expected.Count, actual.Count)).Where(i => !Equals(expected[i], actual[i]))];

    private static object?[] Items(ITuple tuple) => [.. Enumerable.Range(0, tuple.Length).Select(i => tuple[i])];

    private static string? At(string path, object? expected, object? actual) =>
        Describe(path, expected, actual) ?? Texts(path, ReportText.Of(expected), ReportText.Of(actual));

    private static string? Texts(string path, string expected, string actual) =>
        expected == actual ? null : $"{path}: expected {expected}, actual {actual}";

    private static string? InSequences(string name, List<object?> expected, List<object?> actual)
    {
        if (Differing(expected, actual) is [var first, ..])
        {
            return At($"{name}[{first}]", expected[first], actual[first]);
        }

        var end = Math.Min(expected.Count, actual.Count);
        return Texts($"{name}[{end}]", TextAt(expected), TextAt(actual));

        string TextAt(List<object?> items) => end < items.Count ? ReportText.Of(items[end]) : Absent;
    }

    private static string? InMaps(string name, IValueMap expected, IValueMap actual)
    {
        var (wanted, found) = (Entries(expected), Entries(actual));
        var key = wanted
            .Keys.Concat(found.Keys)
            .FirstOrDefault(k => !Equals(wanted.GetValueOrDefault(k), found.GetValueOrDefault(k)));
        if (key is null)
        {
            return null;
        }

        var path = $"{name}[{ReportText.Of(key)}]";
        return !found.TryGetValue(key, out var other) ? Texts(path, ReportText.Of(wanted[key]), Absent)
            : !wanted.TryGetValue(key, out var value) ? Texts(path, Absent, ReportText.Of(other))
            : At(path, value, other);

        static Dictionary<object, object?> Entries(IValueMap map) => map.Boxed.ToDictionary(e => e.Key!, e => e.Value);
    }

    private static string? InSets(string name, IValueCollection expected, IValueCollection actual) =>
        expected.Boxed.Except(actual.Boxed).FirstOrDefault() is { } missing ? $"{name} lacks {ReportText.Of(missing)}"
        : actual.Boxed.Except(expected.Boxed).FirstOrDefault() is { } extra ? $"{name} also has {ReportText.Of(extra)}"
        : null;
}
