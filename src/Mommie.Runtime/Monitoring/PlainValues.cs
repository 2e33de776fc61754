using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Mommie.Runtime.Monitoring;

/// <summary>Writes values as the JSON of a plain log (docs/implementations.md, Values). It is not thread-safe.</summary>
internal sealed partial class PlainValues
{
    private readonly MonitoredProgram program;
    private readonly Dictionary<Principal, string> principals = [];
    private readonly Dictionary<object, string> opaque = [];

    internal PlainValues(MonitoredProgram program)
    {
        this.program = program;
        var words = program.Files.SelectMany(file => file.Lines).SelectMany(line => NonWord.Split(line)).ToHashSet();
        foreach (var member in program.Roles.SelectMany(role => role.Members).Distinct())
        {
            // A MODEL needs an identifier that is neither a keyword nor one of the program's names.
            var name = NonWord.Replace(member.Name, "_");
            if (!UsualName.IsMatch(name) || words.Contains(name) && !char.IsAsciiDigit(name[^1]))
                name = "node_" + name;
            while (principals.ContainsValue(name))
                name += "_";
            principals[member] = name;
        }

        // The values of TYPEs in constants become members of the MODEL, and the log calls them by those names.
        List<(object Value, string Name)> named = [];
        string[] constants = [.. program.Constants.Select(c => $"{c.Name} = {Show.Named(c.Value, Literal)};")];
        var roles = program.Roles.Select(role => Item(role.Set, role.Members.Select(NameOf)));
        var types = program.Types.Select(type =>
            Item(
                type.Name,
                named.Where(v => type.Class.IsInstanceOfType(v.Value)).Select(v => v.Name).Append($"any_{type.Name}")
            )
        );
        Model = string.Join(' ', ["MODEL monitored_run {", .. roles, .. types, .. constants, "}"]);

        static string Item(string set, IEnumerable<string> members) => $"{set} = {{ {string.Join(", ", members)} }};";

        string Literal(object own)
        {
            if (own is Principal principal)
                return NameOf(principal);
            var name = $"constant_{named.Count + 1}";
            if (opaque.TryAdd(own, Quoted(name)))
                named.Add((own, name));
            return named.Find(v => v.Value.Equals(own)).Name;
        }
    }

    /// <summary>The MODEL with this run's principals and constants.</summary>
    internal string Model { get; }

    [GeneratedRegex("[^A-Za-z0-9_]")]
    private static partial Regex NonWord { get; }

    [GeneratedRegex("^[A-Za-z].*[a-z0-9]|^[a-z]")]
    private static partial Regex UsualName { get; }

    internal static string Quoted(string text) => $"\"{JsonEncodedText.Encode(text)}\"";

    internal static string Array(IEnumerable<string> items) => $"[{string.Join(',', items)}]";

    internal static string Object(IEnumerable<(string Name, string Json)> fields) =>
        $"{{{string.Join(',', fields.Select(field => $"{Quoted(field.Name)}:{field.Json}"))}}}";

    /// <summary>The elements of a sequence, or the entries of a map from integers in ascending order. Null for any other value.</summary>
    internal static object?[]? InOrder(object value) =>
        value switch
        {
            IValueMap map when map.Boxed.All(entry => entry.Key is long) =>
            [
                .. map.Boxed.OrderBy(entry => (long)entry.Key!).Select(entry => (object?)entry),
            ],
            IValueCollection items when value.GetType().GetGenericTypeDefinition() == typeof(ValueSeq<>) =>
            [
                .. items.Boxed,
            ],
            _ => null,
        };

    internal string Json(object? value) =>
        value switch
        {
            null => throw new ArgumentException("a value is null; for an OPTION without one, use default"),
            bool truth => truth ? "true" : "false",
            long number => number.ToString(CultureInfo.InvariantCulture),
            string text => Quoted(text),
            Principal principal => Quoted(NameOf(principal)),
            Enum member => Quoted(
                program.Parts[member.GetType()][Convert.ToInt32(member, CultureInfo.InvariantCulture)]
            ),
            IDigest => Quoted($"{value}"[IDigest.Prefix.Length..^1]),
            IOption { IsSome: false } => "null",
            IOption { Boxed: IOption inner } => Array([Json(inner)]),
            IOption option => Json(option.Boxed),
            IRecord record => Object(program.Parts[record.GetType()].Zip(record.FieldValues.Select(Json))),
            ICase { FieldValues: [] } bare => Quoted(bare.Label),
            ICase variant => Object([
                (variant.Label, Object(variant.FieldNames.Zip(variant.FieldValues.Select(Json)))),
            ]),
            IValueMap map => Array(map.Boxed.Select(entry => Json(entry))),
            IValueCollection items => Array(items.Boxed.Select(Json)),
            ITuple tuple => Array(Enumerable.Range(0, tuple.Length).Select(i => Json(tuple[i]))),
            _ => Opaque(value),
        };

    private string NameOf(Principal principal) =>
        principals.GetValueOrDefault(principal)
        ?? throw new ArgumentException($"{principal} is in no role of the monitor's constants");

    /// <summary>Values of a TYPE are equal if Equals says so, and their texts may not tell. So each gets a number.</summary>
    private string Opaque(object value)
    {
        if (!opaque.TryGetValue(value, out var json))
            opaque[value] = json = Quoted($"#{opaque.Count + 1} {value}");
        return json;
    }
}
