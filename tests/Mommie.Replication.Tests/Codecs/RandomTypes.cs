using System.Text;

namespace Mommie.Replication.Tests;

/// <summary>Writes random C# types, each with an expression that makes a value of it from a <c>History h</c>.</summary>
internal sealed class RandomTypes(int seed)
{
    // A reversed history inserts the same items in the opposite order.
    private const string Prelude = """
        using System; using System.Collections.Concurrent; using System.Collections.Frozen; using System.Collections.Generic;
        using System.Collections.Immutable; using System.Linq; using System.Numerics;
        public enum Colour : byte { Red, Green, Blue }
        public sealed class Descending<T> : IComparer<T> { public int Compare(T a, T b) => Comparer<T>.Default.Compare(b, a); }
        public sealed class History(int seed, bool isReversed)
        {
            readonly Random random = new(seed);
            public int Next(int n) => random.Next(n);
            public string Text() => string.Concat(Many(() => "aB$\"\\é\0\ud83d\ude00 z"[Next(11)]));
            public List<T> Many<T>(Func<T> make) => [.. Enumerable.Range(0, Next(5)).Select(_ => make())];
            public List<T> Inserted<T>(IEnumerable<T> items) => isReversed ? [.. items.ToList().AsEnumerable().Reverse()] : [.. items];
            public List<T> Keys<T>(Func<T> make) => Inserted(Distinct(make));
            public List<KeyValuePair<K, V>> Entries<K, V>(Func<K> key, Func<V> value) =>
                Inserted(Distinct(key).Select(k => KeyValuePair.Create(k, value())));
            List<T> Distinct<T>(Func<T> make) => [.. Many(make).DistinctBy(k => k is string s ? s.ToUpperInvariant() : (object)k)];
        }

        """;

    private static readonly Sample[] Keys =
    [
        new("int", "h.Next(200) - 100"),
        new("long", "long.MinValue + h.Next(9)"),
        new("string", "h.Text()"),
        new("string", "h.Text()"),
        new("Colour", "(Colour)h.Next(4)"),
        new("BigInteger", "BigInteger.Pow(-7, h.Next(60))"),
        new("Guid", "new Guid(h.Next(99), 0, 0, new byte[8])"),
        new("DateTime", "new DateTime(2026, 3, 1, 0, 30, 0, (DateTimeKind)h.Next(3)).AddTicks(h.Next(999))"),
        new("(int, char)", "(h.Next(9), (char)(0xd7fe + h.Next(5)))"),
    ];

    private static readonly Sample[] Scalars =
    [
        .. Keys,
        new("bool", "h.Next(2) == 0"),
        new("double", "new[] { double.NaN, -0.0, 0.1, double.NegativeInfinity, 5e-324 }[h.Next(5)]"),
        new("decimal", "new decimal(h.Next(999), 0, 0, false, (byte)h.Next(5))"),
        new("DateTimeOffset", "new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.FromHours(h.Next(12)))"),
        new("TimeSpan?", "h.Next(2) == 0 ? null : TimeSpan.FromTicks(h.Next(9999))"),
        new("byte[]", "h.Many(() => (byte)h.Next(256)).ToArray()"),
    ];

    private readonly Random random = new(seed);
    private readonly StringBuilder declarations = new(Prelude);
    private int names;

    /// <summary>A source file whose class <c>Samples</c> has a method <c>MakeN(History)</c> for each N below the count.</summary>
    public string Source(int count)
    {
        var methods = Enumerable
            .Range(0, count)
            .Select(i => (i, Any(3)))
            .Select(m => $"public static {m.Item2.Type} Make{m.i}(History h) => {m.Item2.Value};")
            .ToList();
        return $"{declarations}\npublic static class Samples {{\n{string.Join('\n', methods)}\n}}";
    }

    private T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];

    private Sample Any(int depth) =>
        (depth == 0 ? 0 : random.Next(100)) switch
        {
            < 10 => Pick(Scalars),
            < 45 => Declared(Any(depth - 1), Any(depth - 1)),
            < 65 => Sequence(Any(depth - 1)),
            < 78 => Set(Pick(Keys)),
            < 95 => Map(Pick(Keys), Any(depth - 1)),
            < 99 => Queue(Any(depth - 1)),
            _ => new("Func<int>", "new Func<int>(h.Next(9).GetHashCode)"),
        };

    private Sample Declared(Sample a, Sample b)
    {
        var (n, arguments) = ($"T{names++}", $"({a.Value}, {b.Value})");
        var parameters = $"({a.Type} a, {b.Type} b)";
        var (text, value) = Pick(
            ($"public record {n}{parameters};", $"new {n}{arguments}"),
            ($"public readonly record struct {n}{parameters};", $"new {n}{arguments}"),
            (
                $"public class {n} {{ public {a.Type} A {{ get; private set; }} internal {b.Type} B; public {n} Set{parameters} {{ (A, B) = (a, b); return this; }} }}",
                $"new {n}().Set{arguments}"
            ),
            (
                $"public sealed class {n}{parameters} {{ private readonly {a.Type} _x = a; public object Y() => (_x, b); }}",
                $"new {n}{arguments}"
            ),
            (
                $"public class {n} {{ public List<{a.Type}> Items {{ get; }} = []; public {b.Type} B {{ get; init; }} }}",
                $"new {n} {{ Items = {{ {a.Value}, {a.Value} }}, B = {b.Value} }}"
            ),
            (
                $"public abstract record {n}({a.Type} a); record {n}A({a.Type} a) : {n}(a); sealed record {n}B{parameters} : {n}A(a);",
                $"h.Next(2) == 0 ? new {n}A({a.Value}) : new {n}B{arguments}"
            ),
            (
                $"public interface {n}; struct {n}A({a.Type} a) : {n} {{ public {a.Type} A = a; }} class {n}B({b.Type} b) : {n} {{ protected {b.Type} B = b; }}",
                $"h.Next(3) == 0 ? null : h.Next(2) == 0 ? ({n})new {n}A({a.Value}) : new {n}B({b.Value})"
            )
        );
        declarations.AppendLine(text);
        return new(n, value);
    }

    private Sample Sequence(Sample item)
    {
        var (t, items) = ($"<{item.Type}>", $"h.Many<{item.Type}>(() => {item.Value})");
        var mutable = Pick("List", "Stack", "Queue", "LinkedList", "ConcurrentQueue", "ConcurrentStack");
        var immutable = Pick("ImmutableArray", "ImmutableList", "ImmutableStack", "ImmutableQueue");
        return Pick(
            new Sample($"{item.Type}[]", $"{items}.ToArray()"),
            new(Pick(mutable, "IEnumerable", "IReadOnlyCollection") + t, $"new {mutable}{t}({items})"),
            new(Pick(immutable, "IEnumerable") + t, $"{immutable}.CreateRange({items})"),
            new(
                Pick("IList", "IReadOnlyList") + t,
                items + Pick("", ".ToArray()", ".AsReadOnly()", ".ToImmutableList()")
            )
        );
    }

    private Sample Set(Sample key)
    {
        var (t, items) = ($"<{key.Type}>", $"h.Keys<{key.Type}>(() => {key.Value})");
        return Pick(
            new Sample(
                Pick("HashSet", "ISet", "IReadOnlySet", "ICollection") + t,
                $"new HashSet{t}({items}, {Equality(key)})"
            ),
            new(Pick("SortedSet", "ISet") + t, $"new SortedSet{t}({items}, {Order(key)})"),
            new(Pick("ImmutableHashSet", "IImmutableSet") + t, $"{items}.ToImmutableHashSet({Equality(key)})"),
            new(Pick("ImmutableSortedSet", "IImmutableSet") + t, $"{items}.ToImmutableSortedSet({Order(key)})"),
            new(Pick("FrozenSet", "IReadOnlySet") + t, $"{items}.ToFrozenSet({Equality(key)})")
        );
    }

    private Sample Map(Sample key, Sample value)
    {
        var t = $"<{key.Type}, {value.Type}>";
        var entries = $"h.Entries{t}(() => {key.Value}, () => {value.Value})";
        var (hashed, sorted) = (Pick("Dictionary", "ConcurrentDictionary"), Pick("SortedDictionary", "SortedList"));
        return Pick(
            new Sample(
                Pick(hashed, "IDictionary", "IReadOnlyDictionary") + t,
                $"new {hashed}{t}({entries}, {Equality(key)})"
            ),
            new(Pick(sorted, "IDictionary") + t, $"new {sorted}{t}({entries}.ToDictionary(), {Order(key)})"),
            new(
                Pick("ImmutableDictionary", "IImmutableDictionary") + t,
                $"{entries}.ToImmutableDictionary({Equality(key)})"
            ),
            new(
                Pick("ImmutableSortedDictionary", "IReadOnlyDictionary") + t,
                $"{entries}.ToImmutableSortedDictionary({Order(key)})"
            )
        );
    }

    private Sample Queue(Sample item)
    {
        var priority = Keys[0];
        var entries =
            $"h.Entries<int, {item.Type}>(() => {priority.Value}, () => {item.Value}).Select(e => (e.Value, e.Key))";
        return new(
            $"PriorityQueue<{item.Type}, int>",
            $"new PriorityQueue<{item.Type}, int>({entries}, {Order(priority)})"
        );
    }

    private string Equality(Sample key) =>
        key.Type == "string"
            ? Pick("StringComparer.Ordinal", "StringComparer.OrdinalIgnoreCase", "EqualityComparer<string>.Default")
            : $"EqualityComparer<{key.Type}>.Default";

    private string Order(Sample key) =>
        key.Type == "string" && random.Next(2) == 0
            ? Pick("StringComparer.Ordinal", "StringComparer.InvariantCultureIgnoreCase")
            : Pick($"Comparer<{key.Type}>.Default", $"new Descending<{key.Type}>()");

    private sealed record Sample(string Type, string Expression)
    {
        public string Value => $"(({Type})({Expression}))";
    }
}
