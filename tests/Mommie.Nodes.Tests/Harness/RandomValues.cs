using Mommie.Runtime;
using Type = Mommie.Core.Model.Types.Type;

namespace Mommie.Nodes.Tests;

/// <summary>Values of any type of a program, as the language writes them, with small numbers.</summary>
internal sealed class RandomValues(Core.Model.Tree.Program program, Core.Model.Tree.Model model)
{
    // A record may hold its own type, or digests of it, in every field.
    private const int MaxDepth = 6;

    private int depth;

    /// <summary>A value of a record type.</summary>
    internal string Record(Random random, string name)
    {
        var fields = program.Records.Single(r => r.Name == name).Fields;
        depth++;
        var text = $"{name}({string.Join(", ", fields.Select(f => Of(random, f.Type)))})";
        depth--;
        return text;
    }

    private string Of(Random random, Type type)
    {
        switch (type)
        {
            case Type.TRole role:
                return Any(random, model.Principals.Single(p => p.Item1 == role.Item).Item2);
            case Type.TRecord record:
                return Record(random, record.Item);
            case Type.TEnum x:
                return Any(random, program.Enums.Single(e => e.Name == x.Item).Members);
            case Type.TSum sum:
                var chosen = sum.cases[random.Next(sum.cases.Length)];
                return chosen.Payload.IsEmpty ? chosen.Label : chosen.Label + Of(random, Type.NewTTuple(chosen.Types));
            case Type.TOpaque opaque:
                return Any(
                    random,
                    model.Carriers.Where(c => c.Item1 == opaque.Item).SelectMany(c => c.Item2).Append("z")
                );
            case Type.TSet set:
                return "{" + Some(random, _ => Of(random, set.Item)) + "}";
            case Type.TSeq seq:
                return "SEQ{" + Some(random, _ => Of(random, seq.Item)) + "}";
            case Type.TMap map:
                return "MAP{" + Some(random, _ => $"{Of(random, map.Item1)}: {Of(random, map.Item2)}") + "}";
            case Type.TOption option:
                return depth >= MaxDepth || random.Next(2) == 0 ? "NIL" : $"SOME({Of(random, option.Item)})";
            case Type.TDigest digest:
                return depth >= MaxDepth || random.Next(3) == 0
                    ? $"DIGEST(#{new string((char)('a' + random.Next(2)), 64)})"
                    : $"DIGEST({Of(random, digest.Item)})";
            case Type.TTuple tuple:
                return $"({string.Join(", ", tuple.Item.Select(t => Of(random, t)))})";
            default:
                return type.IsTBool ? (random.Next(2) == 0 ? "TRUE" : "FALSE")
                    : type.IsTInt ? random.Next(3).ToString()
                    : type.IsTString ? "\"s\""
                    : Any(random, model.Principals.SelectMany(p => p.Item2));
        }
    }

    private string Some(Random random, Func<int, string> make) =>
        string.Join(", ", Enumerable.Range(0, depth >= MaxDepth ? 0 : random.Next(3)).Select(make).Distinct());

    private static string Any(Random random, IEnumerable<string> values) =>
        values.ElementAt(random.Next(values.Count()));
}
