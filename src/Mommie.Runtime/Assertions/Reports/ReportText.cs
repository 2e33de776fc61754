namespace Mommie.Runtime;

/// <summary>Values as reports show them: long ones are abbreviated, and derived records have the program's own names.</summary>
internal static class ReportText
{
    private const int MaxItems = 12;
    private const int MaxLength = 400;

    internal static string Of(object? value) => Cut(Whole(value));

    /// <summary>A text without its middle, if it is long.</summary>
    internal static string Cut(string text) =>
        text.Length <= MaxLength ? text : $"{text[..(MaxLength / 2)]} ... {text[^(MaxLength / 2)..]}";

    /// <summary>A list of texts without its middle, if it is long.</summary>
    internal static string Join(string separator, IEnumerable<string> texts) => Join(separator, [.. texts], t => t);

    private static string Join<T>(string separator, IReadOnlyList<T> items, Func<T, string> text) =>
        string.Join(
            separator,
            items.Count <= MaxItems
                ? items.Select(text)
                : [.. items.Take(3).Select(text), $"... {items.Count - 5} more ...", .. items.TakeLast(2).Select(text)]
        );

    private static string Whole(object? value) =>
        value switch
        {
            Statement s => $"[{s.Issuer}, {Whole(s.Verifiers)}, {s.Auditors}] {Whole(s.Record)}",
            IRecord { PartOf: { } type } part =>
                $"{type} {{ {string.Join(", ", part.FieldNames.Zip(part.FieldValues, (f, v) => $"{f} = {Whole(v)}"))} }}",
            IValueMap map when map.Boxed.Skip(MaxItems).Any() =>
                $"MAP{{{Join(", ", [.. map.Boxed], entry => $"{Whole(entry.Key)}: {Whole(entry.Value)}")}}}",
            IValueCollection items when items.Boxed.Skip(MaxItems).Any() =>
                $"{(items.IsSequence ? "SEQ" : "")}{{{Join(", ", [.. items.Boxed], Whole)}}}",
            _ => Show.Written(value, Whole, static own => own.ToString() ?? ""),
        };
}
