using System.Globalization;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A comparer of <typeparamref name="TItem"/>: the name of a standard one, or an instance of an application's class.</summary>
internal sealed class ComparerShape<T, TItem>(ShapeSet shapes) : Shape<T?>
    where T : class
{
    private readonly Shape<T?> custom = (Shape<T?>)shapes.OfReference(typeof(T));

    // Comparer.Create wraps a delegate.
    public override bool NeedsVisit => true;

    public static T Default { get; } = Comparer<TItem>.Default as T ?? (EqualityComparer<TItem>.Default as T)!;

    public override void Write(ValueWriter writer, T? value)
    {
        if (value is null)
        {
            writer.Json.WriteNullValue();
        }
        else if ((value.Equals(Default) ? "Default" : ComparerNames.Of(value)) is { } name)
        {
            writer.Json.WriteStringValue(name);
        }
        else if (ApplicationTypes.IsFramework(value.GetType()))
        {
            throw writer.Refuse(
                "has a comparer that is made from a delegate",
                "use a StringComparer, or write the comparer as a class"
            );
        }
        else
        {
            writer.Verify(value, shapes.IsVerifying ? Audits.Comparer : null);
            custom.Write(writer, value);
        }
    }

    public override T? Read(ref Utf8JsonReader json, ValueReader reader) =>
        json.TokenType != JsonTokenType.String ? custom.Read(ref json, reader)
        : json.ValueTextEquals("Default"u8) ? Default
        : ComparerNames.Parse(json.GetString()!) as T ?? throw new JsonException("the comparer is unknown");
}

/// <summary>The stored names of the framework's comparers.</summary>
internal static class ComparerNames
{
    private static readonly Type[] Definitions =
    [
        typeof(IComparer<>),
        typeof(IEqualityComparer<>),
        typeof(Comparer<>),
        typeof(EqualityComparer<>),
    ];

    /// <summary>What a comparer of this type compares; null if it is no comparer type of the framework.</summary>
    public static Type? ComparedBy(Type type) =>
        type == typeof(StringComparer) ? typeof(string)
        : type.IsGenericType && Definitions.Contains(type.GetGenericTypeDefinition()) ? type.GenericTypeArguments[0]
        : null;

    /// <summary>Whether a command's set or dictionary may have a comparer: one that runs no code of the application, and is the same everywhere.</summary>
    public static bool IsForInput(object comparer) =>
        Of(comparer) is "Ordinal" or "OrdinalIgnoreCase" or "Culture::None" or "Culture::IgnoreCase";

    public static string? Of(object comparer) =>
        comparer switch
        {
            ReferenceEqualityComparer => "Reference",
            StringComparer text when StringComparer.IsWellKnownOrdinalComparer(text, out var ignoresCase) => ignoresCase
                ? "OrdinalIgnoreCase"
                : "Ordinal",
            StringComparer text
                when StringComparer.IsWellKnownCultureAwareComparer(text, out var info, out var options) =>
                $"Culture:{info.Name}:{options}",
            _ => null,
        };

    public static object? Parse(string name) =>
        name.Split(':') switch
        {
            ["Reference"] => ReferenceEqualityComparer.Instance,
            ["Ordinal"] => StringComparer.Ordinal,
            ["OrdinalIgnoreCase"] => StringComparer.OrdinalIgnoreCase,
            ["Culture", var culture, var options] => CompareInfo
                .GetCompareInfo(culture)
                .GetStringComparer(Enum.Parse<CompareOptions>(options)),
            _ => null,
        };
}
