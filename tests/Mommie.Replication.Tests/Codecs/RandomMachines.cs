using System.Globalization;
using System.Text;

namespace KeyValueStore.Tests;

/// <summary>
/// Writes random state machines as C# source. Each has a few lists of nested types. A command adds a new value, adds an old one again,
/// or changes one, and the answer shows the whole state through the program's own code.
/// </summary>
internal sealed class RandomMachines(int seed)
{
    private const string Usings = """
        using System;
        using System.Collections.Concurrent;
        using System.Collections.Generic;
        using System.Collections.Immutable;
        using System.Collections.ObjectModel;
        using System.Linq;
        using System.Text.Json.Nodes;
        using System.Text.Json.Serialization;
        using Mommie.Replication;
        using Mommie.Runtime.Wire;

        """;

    private readonly Random random = new(seed);
    private readonly StringBuilder types = new();
    private readonly StringBuilder helpers = new();
    private readonly SortedSet<string> features = [];
    private int next;

    /// <summary>The source of the machines <c>M0.Machine</c> and so on, and the features of each.</summary>
    public (string Source, List<string[]> Features) Generate(int count)
    {
        var (source, all) = (new StringBuilder(Usings), new List<string[]>());
        for (var i = 0; i < count; i++)
        {
            types.Clear();
            helpers.Clear();
            features.Clear();
            var slots = Enumerable.Range(0, random.Next(1, 3)).Select(_ => NewType(random.Next(1, 4))).ToList();
            var machine = random.Next(5) == 0 ? PagedMachine(slots[0]) : SmallMachine(slots);
            source.Append(
                CultureInfo.InvariantCulture,
                $"namespace M{i} {{\n{types}static class H {{\n{helpers}}}\n{machine}}}\n"
            );
            all.Add([.. features]);
        }

        return (source.ToString(), all);
    }

    private Generated NewType(int depth)
    {
        var choices = depth == 0 ? TypeTemplate.Leaves : TypeTemplate.Containers;
        var template =
            random.Next(60) == 0 ? random.GetItems(TypeTemplate.Unstorable, 1)[0] : random.GetItems(choices, 1)[0];
        var inner = template.HasInner ? NewType(Math.Max(0, depth - 1)) : new("int", -1);
        var id = next++;
        string Fill(string text) =>
            text.Replace("$I", inner.Name)
                .Replace("$Make", $"H.Make{inner.Id}")
                .Replace("$Show", $"H.Show{inner.Id}")
                .Replace("$Touch", $"H.Touch{inner.Id}")
                .Replace("#", $"{id}");

        var name = Fill(template.Name);
        features.Add(template.Feature);
        types.AppendLine(Fill(template.Declarations));
        helpers.AppendLine(
            CultureInfo.InvariantCulture,
            $$"""
            public static {{name}} Make{{id}}(int n) => {{Fill(template.Make)}};
            public static string Show{{id}}({{name}} v) => {{Fill(template.Show)}};
            public static {{name}} Touch{{id}}({{name}} v, int n) { {{Fill(template.Touch)}} }
            """
        );
        return new(name, id);
    }

    private string SmallMachine(List<Generated> slots)
    {
        var isStatic = random.Next(6) == 0;
        features.Add(isStatic ? "static initial state" : "small form");
        string Each(Func<Generated, string> line) => string.Join('\n', slots.Select(line));
        return $$"""
            sealed class Root
            {
                public static readonly Root Initial = new();
                {{Each(s => $"public List<{s.Name}> S{s.Id} {{ get; }} = [];")}}
            }
            sealed class Machine() : StateMachine<Root, int, string>({{(isStatic ? "Root.Initial" : "new()")}})
            {
                public override string Apply(int n)
                {
                    var answer = "";
                    {{Each(s => $$"""
                        {
                            var list = State.S{{s.Id}};
                            var old = list.Count == 0 ? H.Make{{s.Id}}(n) : list[n / 3 % list.Count];
                            list.Add(n % 3 == 0 ? H.Make{{s.Id}}(n / 3) : n % 3 == 1 ? old : H.Touch{{s.Id}}(old, n / 3));
                            answer += string.Join(";", list.Select(H.Show{{s.Id}}));
                        }
                        """)}}
                    return answer;
                }
            }
            """;
    }

    private string PagedMachine(Generated slot)
    {
        features.Add("paged form");
        return $$"""
            sealed class Machine : IStateMachine<int, string>
            {
                private readonly PagedDictionary<int, {{slot.Name}}> all = new();
                public string Apply(int n)
                {
                    all[n % 4] = all.TryGetValue(n / 4 % 4, out var old) ? H.Touch{{slot.Id}}(old, n) : H.Make{{slot.Id}}(n);
                    return string.Join(";", all.Values.Select(H.Show{{slot.Id}}));
                }
                public IReadOnlyList<Page> Snapshot() => all.Snapshot();
                public void Restore(IReadOnlyList<Page> pages) => all.Restore(pages);
            }
            """;
    }

    private sealed record Generated(string Name, int Id);
}
