namespace Mommie.Nodes.Tests.Quorums;

/// <summary>Random guards for <see cref="Guard.Program"/>. They nest freely, and are undefined for some quorums.</summary>
internal sealed class RandomGuards(int seed)
{
    private readonly Random random = new(seed);
    private readonly List<string> principals = ["ME", "leader"];
    private readonly List<string> numbers = ["0", "1", "2", "k"];
    private int names;

    internal string Next() =>
        random.Next(4) > 0
            ? $"WHERE {Condition(3)}"
            : Binding(numbers, Numbers(1), (x, set) => $"FOR Int {x} IN {set} WHERE {Condition(2)}");

    private string Condition(int depth) =>
        depth <= 0
            ? OneOf(Comparison(0), () => $"({Of(principals)} IN q)")
            : OneOf(
                Comparison(depth),
                Comparison(depth),
                () => $"({Condition(depth - 1)} {Of(["&&", "||", "=>", "==", "!="])} {Condition(depth - 1)})",
                () => $"(!{Condition(depth - 1)})",
                () => Binding(principals, Issuers(depth - 1), Quantifier(depth)),
                () => Binding(numbers, Numbers(depth - 1), Quantifier(depth)),
                () =>
                    Binding(numbers, Number(depth - 1), (x, value) => $"(LET {x} = {value} : {Condition(depth - 1)})"),
                () => $"({Issuers(depth - 1)} {Of(["SUBSETEQ", "==", "!="])} {Issuers(depth - 1)})",
                () => $"({Numbers(depth - 1)} {Of(["SUBSETEQ", "=="])} {Numbers(depth - 1)})",
                () => $"({Number(depth - 1)} IN {Numbers(depth - 1)})",
                () => $"isLow(a, {Of(principals)})"
            );

    private Func<string> Comparison(int depth) =>
        () => $"({Number(depth)} {Of(["<", "<=", "==", "!=", ">=", ">"])} {Number(depth - 1)})";

    private Func<string, string, string> Quantifier(int depth) =>
        (x, set) => $"({Of(["FORALL", "EXISTS"])} {x} IN {set} : {Condition(depth - 1)})";

    private string Number(int depth) =>
        depth <= 0
            ? OneOf(() => Of(numbers), () => numbers[^1], () => $"{Of(["a", "b"])}[{principals[^1]}]")
            : OneOf(
                () => $"{Of(["MAX", "MIN", "COUNT"])}({Numbers(depth - 1)})",
                () => $"COUNT({Issuers(depth - 1)})",
                () => $"({Number(depth - 1)} {Of(["+", "-", "*", "/"])} {Number(depth - 2)})",
                () => $"(IF {Condition(depth - 2)} THEN {Number(depth - 1)} ELSE {Number(depth - 2)})",
                () =>
                    Binding(principals, Issuers(depth - 1), (i, set) =>
                        $"SUM(MAP{{ {i} : {Number(0)} | {i} IN {set} }})"
                    ),
                () => Binding(numbers, Numbers(depth - 1), (x, set) => $"(CHOOSE {x} IN {set} : {Condition(0)})"),
                () => Of(["highest(b)", "GET(a, leader, 1)"]),
                () => Number(0)
            );

    private string Numbers(int depth) =>
        OneOf(
            () => Binding(principals, Issuers(depth), (i, set) => $"{{ {Number(0)} | {i} IN {set} }}"),
            () => Binding(principals, "q", (i, set) => $"{{ {Number(depth)} | {i} IN {set}, {Condition(depth - 1)} }}"),
            () =>
                depth <= 0
                    ? "(0 .. 1)"
                    : $"({Numbers(depth - 1)} {Of(["UNION", "INTERSECT", "MINUS"])} {{ {Number(0)} }})"
        );

    private string Issuers(int depth) =>
        depth <= 0
            ? Of(["q", "q", "DOMAIN(b)", "{ ME, leader }"])
            : OneOf(
                () => "q",
                () =>
                    Binding(principals, Issuers(depth - 1), (i, set) =>
                        $"{{ {i} | {i} IN {set}, {Condition(depth - 1)} }}"
                    ),
                () => $"({Issuers(depth - 1)} {Of(["UNION", "INTERSECT", "MINUS"])} {Issuers(depth - 1)})"
            );

    private string Binding(List<string> scope, string source, Func<string, string, string> body)
    {
        scope.Add($"v{names++}");
        var text = body(scope[^1], source);
        scope.RemoveAt(scope.Count - 1);
        return text;
    }

    private string OneOf(params Func<string>[] forms) => forms[random.Next(forms.Length)]();

    private string Of(List<string> texts) => texts[random.Next(texts.Count)];
}
