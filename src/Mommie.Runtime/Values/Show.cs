using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace Mommie.Runtime;

/// <summary>Values as the language writes them, for messages and traces. Equal values have equal texts.</summary>
public static class Show
{
    /// <summary>
    /// The text of a value: <c>TRUE</c>, <c>42</c>, <c>Request(c1, 1, put)</c>, <c>{a, b}</c>, <c>SEQ{a}</c>,
    /// <c>MAP{k: v}</c>, <c>SOME(x)</c>, <c>(1, 2)</c>. Members of sets and maps stand in the order of their texts.
    /// A value of a type of the host's own is printed by its <c>ToString</c>.
    /// </summary>
    /// <param name="value">The value.</param>
    /// <returns>Its text, on one line where the host's own texts are.</returns>
    public static string Text(object? value) => Written(value, Text, static own => own.ToString() ?? "");

    /// <summary>The same, with another text for values of the host's own types, and no quotation mark inside a string.</summary>
    internal static string Named(object? value, Func<object, string> own)
    {
        return Part(value);

        string Part(object? part) => Written(part is string s ? s.Replace('"', '\uFF02') : part, Part, own);
    }

    internal static string Written(object? value, Func<object?, string> part, Func<object, string> own)
    {
        var text = new StringBuilder();
        Write(text, value, part, own);
        return text.ToString();
    }

    private static void Write(StringBuilder text, object? value, Func<object?, string> part, Func<object, string> own)
    {
        switch (value)
        {
            case null:
                text.Append("(undefined)");
                break;
            case bool b:
                text.Append(b ? "TRUE" : "FALSE");
                break;
            case string s:
                text.Append('"').Append(s).Append('"');
                break;
            case Enum e:
                text.Append(e);
                break;
            case IDigest:
                text.Append(value);
                break;
            case IOption option:
                WriteOption(text, option, part);
                break;
            case IRecord record:
                text.Append(record.RecordName);
                WriteList(text, "(", record.FieldValues.Select(part), ")");
                break;
            case ICase { FieldValues: [] } bare:
                text.Append(bare.Label);
                break;
            case ICase variant:
                text.Append(variant.Label);
                WriteList(text, "(", variant.FieldValues.Select(part), ")");
                break;
            case IValueMap map:
                WriteList(
                    text,
                    "MAP{",
                    map.Boxed.Select(e => part(e.Key) + ": " + part(e.Value)).Order(StringComparer.Ordinal),
                    "}"
                );
                break;
            case IValueCollection collection:
                WriteCollection(text, collection, part);
                break;
            case ITuple tuple:
                WriteList(text, "(", Enumerable.Range(0, tuple.Length).Select(i => part(tuple[i])), ")");
                break;
            case IFormattable number:
                text.Append(number.ToString(null, CultureInfo.InvariantCulture));
                break;
            default:
                text.Append(own(value));
                break;
        }
    }

    private static void WriteOption(StringBuilder text, IOption option, Func<object?, string> part)
    {
        if (option.IsSome)
        {
            text.Append("SOME(").Append(part(option.Boxed)).Append(')');
        }
        else
        {
            text.Append("NIL");
        }
    }

    private static void WriteCollection(StringBuilder text, IValueCollection collection, Func<object?, string> part)
    {
        var isSequence = collection.IsSequence;
        var items = collection.Boxed.ToList();

        // Numbers in their own order: {2, 10}, not {10, 2}.
        var texts =
            isSequence ? items.Select(part)
            : items.All(i => i is long) ? items.Order().Select(part)
            : items.Select(part).Order(StringComparer.Ordinal);
        WriteList(text, isSequence ? "SEQ{" : "{", texts, "}");
    }

    private static void WriteList(StringBuilder text, string open, IEnumerable<string> items, string close) =>
        text.Append(open).AppendJoin(", ", items).Append(close);
}
