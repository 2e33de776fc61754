using System.Globalization;
using System.Text;

namespace Mommie.Replication.Tests;

/// <summary>Where a generated machine keeps its values, and who makes them.</summary>
[Flags]
internal enum MachineForm
{
    /// <summary>In the lists of a small state.</summary>
    Small = 1,

    /// <summary>As values of a <c>PagedDictionary</c>.</summary>
    Paged = 2,

    /// <summary>As its keys.</summary>
    Keys = 4,

    /// <summary><c>Apply</c> makes them.</summary>
    Applied = 8,

    /// <summary>Callers send them, and get them back in results.</summary>
    Sent = 16,

    Values = Small | Paged | Applied | Sent,
    Any = Values | Keys,
}

/// <summary>A generated state machine, with its caller, in the namespace <paramref name="Name"/>.</summary>
internal sealed record GeneratedMachine(
    string Name,
    MachineForm Form,
    bool StartsFromStatic,
    TypeTemplate[] Templates,
    string AssemblyAttributes,
    string Source
)
{
    public IEnumerable<string> Features =>
        Templates.Select(template => template.Feature).Concat(StartsFromStatic ? ["static initial state"] : []);

    /// <summary>Whether <c>Apply</c> behaves alike in both builds, so that they may run side by side.</summary>
    public bool CanMixBuilds => Form.HasFlag(MachineForm.Sent) || !Templates.Any(template => template.Varies);

    /// <summary>Whether its keys hold a static object with a delegate, which format 4 refuses, as release 0.5.0 does.</summary>
    public bool HasDelegateInKey => Form.HasFlag(MachineForm.Keys) && Features.Contains("enumeration with code");

    public override string ToString() => $"{Name} ({Form}: {string.Join(", ", Features)})";
}

/// <summary>
/// Writes random state machines as C# source. Each keeps values of nested types. A command adds a new value, adds an old one again,
/// or changes one, and the answer shows the whole state through the program's own code.
/// </summary>
/// <param name="seed">Selects the machines.</param>
/// <param name="appliesFixes">Whether each template gets its <see cref="TypeTemplate.Fix"/>.</param>
internal sealed class RandomMachines(int seed, bool appliesFixes = false)
{
    // The model is one process that plays all others, so it needs a stand-in for each one's static objects.
    private const string Prelude = """
        static class World
        {
        #if NEXT
            public const int Build = 2;
        #else
            public const int Build = 1;
        #endif
            public static readonly string Process = Environment.GetEnvironmentVariable("PROCESS_NAME");
            private static System.Collections.Hashtable standIns = new();
            private static string process;
            private static int build;
            public static bool IsModel => process != null;
            public static void Model(string maker, int number) => (process, build) = (maker, number);
            public static T PerProcess<T>(T own, Func<string, T> make) => IsModel ? (T)(standIns[(make, process)] ??= make(process)) : own;
            public static T PerBuild<T>(T own, Func<int, T> make) => IsModel ? (T)(standIns[(make, build)] ??= make(build)) : own;
        }

        """;

    private const string Usings = """
        using System.Collections.Concurrent;
        using System.Collections.Frozen;
        using System.Collections.Immutable;
        using System.Collections.ObjectModel;
        using System.Text.Json;
        using System.Text.Json.Nodes;
        using System.Text.Json.Serialization;
        using Google.Protobuf;
        using Google.Protobuf.Collections;
        using Mommie.Replication;
        using Mommie.Runtime.Wire;
        using NodaTime;
        using Known = Google.Protobuf.WellKnownTypes;

        """;

    private static readonly MachineForm[] Stores = [MachineForm.Small, MachineForm.Paged, MachineForm.Keys];
    private static readonly MachineForm[] Makers = [MachineForm.Applied, MachineForm.Sent];

    private readonly Random random = new(seed);
    private readonly StringBuilder attributes = new();
    private readonly StringBuilder types = new();
    private readonly StringBuilder helpers = new();
    private readonly List<TypeTemplate> used = [];
    private MachineForm form;
    private int nextType;
    private int nextMachine;

    private bool IsSent => form.HasFlag(MachineForm.Sent);

    public static string SourceOf(List<GeneratedMachine> machines) =>
        string.Concat([
            Usings,
            .. machines.Select(one => one.AssemblyAttributes),
            Prelude,
            .. machines.Select(one => one.Source),
        ]);

    public List<GeneratedMachine> Generate(int count) => [.. Enumerable.Range(0, count).Select(_ => NewMachine())];

    /// <summary>The smallest machine for each template, in each of its forms.</summary>
    public List<GeneratedMachine> Each(IEnumerable<TypeTemplate> templates) =>
        [
            .. from template in templates
            from store in Stores
            from maker in Makers
            where template.Forms.HasFlag(store | maker)
            select Write(store | maker, startsFromStatic: false, () => [Declare(template, 0)]),
        ];

    private GeneratedMachine NewMachine()
    {
        var maker = Pick(Makers);
        return random.Next(10) switch
        {
            0 => Write(MachineForm.Keys | maker, false, () => [NewType(random.Next(2))]),
            < 4 => Write(MachineForm.Paged | maker, false, () => [NewType(random.Next(1, 4))]),
            _ => Write(MachineForm.Small | maker, random.Next(6) == 0, () =>
                [.. Enumerable.Range(0, random.Next(1, 3)).Select(_ => NewType(random.Next(1, 4)))]
            ),
        };
    }

    private T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];

    private Generated NewType(int depth, bool isInStatic = false)
    {
        var group = random.Next(60) switch
        {
            0 => TypeTemplate.Unstorable,
            _ when depth > 0 => TypeTemplate.Containers,
            < 5 => StaticTemplates.Exceptions,
            < 9 => LibraryTemplates.All,
            < 30 => StaticTemplates.Portable,
            _ => TypeTemplate.Leaves,
        };

        // The model has only one instance of a container's static object.
        var choices = Array.FindAll(group, one =>
            one.Forms.HasFlag(form) && one.CanNest && !(isInStatic && one.Varies)
        );
        return choices.Length == 0 ? NewType(depth, isInStatic) : Declare(Pick(choices), depth, isInStatic);
    }

    private Generated Declare(TypeTemplate template, int depth, bool isInStatic = false)
    {
        used.Add(template);
        isInStatic |= template.Declarations.Contains("$Make", StringComparison.Ordinal);
        var inner = template.HasInner ? NewType(Math.Max(0, depth - 1), isInStatic) : new("int", -1);
        var id = nextType++;
        string Fill(string text) =>
            text.Replace("$I", inner.Name)
                .Replace("$Make", $"H.Make{inner.Id}")
                .Replace("$Show", $"H.Show{inner.Id}")
                .Replace("$Touch", $"H.Touch{inner.Id}")
                .Replace("$Fix", appliesFixes ? template.Fix : "")
                .Replace("$Namespace", $"M{nextMachine}")
                .Replace("#", $"{id}")
                .Replace("$Next", "\n#if NEXT\n")
                .Replace("$Else", "\n#else\n")
                .Replace("$End", "\n#endif\n");

        if (appliesFixes && template.Fix?.StartsWith("[assembly:", StringComparison.Ordinal) == true)
        {
            attributes.AppendLine(Fill(template.Fix));
        }

        var name = Fill(template.Name);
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

    private GeneratedMachine Write(MachineForm chosen, bool startsFromStatic, Func<List<Generated>> declare)
    {
        attributes.Clear();
        types.Clear();
        helpers.Clear();
        used.Clear();
        form = chosen;
        var (slots, name) = (declare(), $"M{nextMachine++}");
        var machine = form.HasFlag(MachineForm.Small) ? SmallMachine(slots, startsFromStatic) : PagedMachine(slots[0]);
        var source = $"namespace {name} {{\n{types}static class H {{\n{helpers}}}\n{Caller(slots)}{machine}}}\n";
        return new(name, form, startsFromStatic, [.. used], attributes.ToString(), source);
    }

    private string Caller(List<Generated> slots)
    {
        string Each(Func<Generated, string> text) => IsSent ? string.Concat(slots.Select(text)) : "";
        return $$"""
            sealed class Message { public int N; public string Text; {{Each(s => $"public {s.Name} V{s.Id};")}} }
            static class Caller
            {
                public static Message Make(int n) =>
                    new() { N = n, {{Each(s =>
                $"V{s.Id} = n % 5 < 2 ? H.Make{s.Id}(n / 5) : H.Touch{s.Id}(H.Make{s.Id}(n / 5), n / 7),"
            )}} };
                public static string Show(Message result) => result.Text {{Each(s =>
                $"+ '|' + H.Show{s.Id}(result.V{s.Id})"
            )}};
            }
            """;
    }

    private string Fresh(Generated slot) => IsSent ? $"command.V{slot.Id}" : $"H.Make{slot.Id}(n / 3)";

    // A change may make further values, which must not depend on the replica.
    private string Changed(Generated slot) =>
        IsSent && used.Exists(template => template.Varies) ? "old" : $"H.Touch{slot.Id}(old, n / 3)";

    private string Return(Generated slot, string value) => IsSent ? $"result.V{slot.Id} = {value};" : "";

    private string SmallMachine(List<Generated> slots, bool startsFromStatic)
    {
        string Each(Func<Generated, string> line) => string.Join('\n', slots.Select(line));
        return $$"""
            sealed class Root
            {
                public static readonly Root Initial = new();
                {{Each(s => $"public List<{s.Name}> S{s.Id} {{ get; }} = [];")}}
            }
            sealed class Machine() : StateMachine<Root, Message, Message>({{(startsFromStatic ? "Root.Initial" : "new()")}})
            {
                public override Message Apply(Message command)
                {
                    var (n, result) = (command.N, new Message());
                    {{Each(s => $$"""
                        {
                            var list = State.S{{s.Id}};
                            var old = list.Count == 0 ? {{Fresh(s)}} : list[n / 4 % list.Count];
                            list.Add(n % 4 < 2 ? {{Fresh(s)}} : n % 4 == 2 ? old : {{Changed(s)}});
                            result.Text += string.Join(";", list.Select(H.Show{{s.Id}}));
                            {{Return(s, "old")}}
                        }
                        """)}}
                    return result;
                }
            }
            """;
    }

    private string PagedMachine(Generated slot)
    {
        var (entry, key, value, shown) = form.HasFlag(MachineForm.Keys)
            ? ($"{slot.Name}, int", Fresh(slot), "? old + 1 : 1", $"H.Show{slot.Id}(e.Key) + '=' + e.Value")
            : (
                $"int, {slot.Name}",
                "n % 5",
                $"&& n % 7 > 1 ? {Changed(slot)} : {Fresh(slot)}",
                $"e.Key + \"=\" + H.Show{slot.Id}(e.Value)"
            );
        return $$"""
            sealed class Machine : IStateMachine<Message, Message>
            {
                private readonly PagedDictionary<{{entry}}> paged = World.IsModel ? null : new();
                private readonly Dictionary<{{entry}}> model = World.IsModel ? new() : null;
                public Message Apply(Message command)
                {
                    var (n, result) = (command.N, new Message());
                    var all = (IReadOnlyDictionary<{{entry}}>)paged ?? model;
                    var key = {{key}};
                    var value = all.TryGetValue(key, out var old) {{value}};
                    if (World.IsModel) model[key] = value; else paged[key] = value;
                    var lines = new List<string>();
                    foreach (var e in all) lines.Add({{shown}});
                    result.Text = string.Join(";", lines.Order(StringComparer.Ordinal));
                    {{Return(slot, form.HasFlag(MachineForm.Keys) ? "key" : "value")}}
                    return result;
                }
                public IReadOnlyList<Page> Snapshot() => paged.Snapshot();
                public void Restore(IReadOnlyList<Page> pages) => paged.Restore(pages);
            }
            """;
    }

    private sealed record Generated(string Name, int Id);
}
