using System.Collections.Concurrent;
using System.Reflection;
using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Cluster.Programs;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Links;
using Mommie.Runtime.Wire;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>A program as `mommie generate` writes it, compiled and loaded.</summary>
internal sealed class Generated
{
    private static readonly ConcurrentDictionary<string, Lazy<(Modelled, Generated)>> Specs = new();

    // By source text: the cases of a theory often share a program.
    private static readonly ConcurrentDictionary<string, Lazy<string>> Assemblies = new();

    private readonly object formats;
    private readonly Type standInType;
    private readonly WireWriter writer;

    internal Generated(NodeProgram program, NodeSetting setting)
    {
        Program = program;
        Setting = setting;
        writer = new(new(setting.Principals));
        var types = program
            .GetType()
            .Assembly.GetTypes()
            .Where(t => t.Namespace == program.GetType().Namespace)
            .ToList();
        standInType = types.Single(t => t.IsSubclassOf(typeof(StandIn)));
        var standIn = Activator.CreateInstance(standInType)!;
        var made = types.Single(t => t.Name == program.Name + "Formats").GetConstructors().Single();
        formats = made.Invoke(made.GetParameters().Length == 1 ? [setting] : [setting, standIn]);
    }

    internal NodeProgram Program { get; }

    internal NodeSetting Setting { get; }

    /// <param name="text">The program.</param>
    /// <param name="members">By role set: its members, <c>N=n1 n2;C=c1</c>.</param>
    /// <param name="constants"><c>f=1;PRIMARY=r1</c>.</param>
    /// <param name="durations">The DURATIONs: each is a second.</param>
    /// <param name="bodies">C# beside the generated one, with the bodies of <paramref name="byHand"/>.</param>
    /// <param name="byHand">Transitions whose bodies are hand-written.</param>
    internal static Generated Of(
        string text,
        string members,
        string constants = "",
        string durations = "d",
        string? bodies = null,
        params string[] byHand
    )
    {
        var files = bodies is null
            ? Emitted(text)
            :
            [
                .. NodeGenerator.Generate(new SourceText("test.mommie", text), null, byHand).Files,
                new EmittedFile("Bodies.cs", bodies),
            ];
        return OfFiles(files, members, constants, durations);
    }

    /// <summary>The same for C# that was generated earlier.</summary>
    internal static Generated OfFiles(
        IReadOnlyList<EmittedFile> files,
        string members,
        string constants,
        string durations
    )
    {
        var program = LoadedProgram.Load(Compiled(files), hasApplication: false).Program;
        var roles = Pairs(members).ToDictionary(p => p.Key, IReadOnlyList<Principal> (p) => Names(p.Value));
        return new(
            program,
            new()
            {
                Principals = [.. roles.Values.SelectMany(m => m).Distinct()],
                Members = roles,
                Constants = Pairs(constants).ToDictionary(),
                Durations = durations.Split(' ').ToDictionary(d => d, _ => TimeSpan.FromSeconds(1)),
                DeadlinesFollowTimers = true,
            }
        );
    }

    /// <summary>The programs of specs/ that have a MODEL.</summary>
    internal static IEnumerable<string> SpecPaths =>
        SpecCorpus.All.Where(path => Regex.IsMatch(ProgramFile.text(path), "^MODEL ", RegexOptions.Multiline));

    /// <summary>A program of specs/ with its first MODEL.</summary>
    internal static (Modelled Model, Generated Program) OfSpec(string path) =>
        Specs.GetOrAdd(path, _ => new(() => Alone(ProgramFile.text(path)))).Value;

    /// <summary>Judges the program of each seed. They are compiled in batches, and one that fails is shrunk.</summary>
    internal static void Each(int count, Func<int, string> textOf, Action<Modelled, Generated> check)
    {
        foreach (var seeds in Seeds.Draw(count, first: 0).Chunk(Seeded.BatchSize))
        {
            var models = seeds.Select(seed => Modelled.Of(textOf(seed)).Single()).ToList();
            IReadOnlyList<Generated>? programs = null;
            if (Record.Exception(() => programs = All(models)) is { } failure)
            {
                foreach (var seed in seeds)
                    Seeded.CheckProgram(seed, textOf(seed), text => Alone(text));
                throw failure;
            }

            foreach (var (seed, model, program) in seeds.Zip(models, programs!))
            {
                Seeded.Check(seed, () => check(model, program), found => Seeded.Shrunk(model.Text, found, CheckAlone));
                Seeds.Judged();
            }
        }

        void CheckAlone(string text)
        {
            var (model, program) = Alone(text);
            check(model, program);
        }
    }

    /// <summary>Many programs, compiled together.</summary>
    /// <param name="models">The programs.</param>
    /// <param name="mutate">Changes each generated file.</param>
    internal static IReadOnlyList<Generated> All(IReadOnlyList<Modelled> models, Func<string, string>? mutate = null)
    {
        // Each gets a name, and with it a namespace, of its own.
        var files = models.SelectMany(
            (m, i) =>
                Emitted(Regex.Replace(m.Text, @"^PROGRAM (\w+)", $"PROGRAM $1_{i}", RegexOptions.Multiline))
                    .Select(f => new EmittedFile($"{i}/{f.Name}", mutate?.Invoke(f.Text) ?? f.Text))
        );
        var types = Assembly.LoadFrom(Compiled([.. files])).GetTypes();
        var programs = types
            .Where(t => t.IsSubclassOf(typeof(NodeProgram)))
            .Select(t => (NodeProgram)Activator.CreateInstance(t)!)
            .ToDictionary(p => int.Parse(p.Name[(p.Name.LastIndexOf('_') + 1)..]));
        return [.. models.Select((m, i) => new Generated(programs[i], m.Setting))];
    }

    /// <summary>A node with a stand-in that names its results by the calls that led to them, as traces do.</summary>
    internal INodeCore Create(Principal me, IReadOnlyList<string> reads, INodeHost host)
    {
        var standIn = NewStandIn();
        standIn.TellCalls(reads);
        return Program.Create(Setting, me, standIn, host);
    }

    /// <summary>A stand-in that records its calls in the notes.</summary>
    internal StandIn NewStandIn(CallNotes notes)
    {
        var standIn = NewStandIn();
        standIn.TellCalls(notes);
        return standIn;
    }

    /// <summary>The generated class with the role sets and constants.</summary>
    internal object Constants => formats.GetType().GetProperty("Constants")!.GetValue(formats)!;

    /// <summary>A generated type, by its name.</summary>
    internal Type TypeNamed(string name) =>
        standInType.Assembly.GetType($"{standInType.Namespace}.{name}", throwOnError: true)!;

    /// <summary>The statement with its record decoded.</summary>
    internal Statement Decode(WireStatement wire) =>
        new(
            wire.Issuer,
            wire.Verifiers,
            wire.Auditors,
            (IRecord)
                BytesOf(Program.RecordTypes[wire.RecordType])
                    .Read(wire.Record[..^(IsMessage(wire) ? SequenceNumber.Size : 0)])
        );

    /// <summary>Whether its type is on a LINK.</summary>
    internal bool IsMessage(WireStatement wire) => BytesOf(Program.RecordTypes[wire.RecordType]).IsMessage;

    private static (Modelled, Generated) Alone(string text)
    {
        var model = Modelled.Of(text).First();
        return (model, All([model])[0]);
    }

    private StandIn NewStandIn()
    {
        var standIn = (StandIn)Activator.CreateInstance(standInType)!;
        standInType.GetMethod("Use")!.Invoke(standIn, [Constants]);
        return standIn;
    }

    private static IReadOnlyList<EmittedFile> Emitted(string text)
    {
        var emitted = NodeGenerator.GenerateWhole(new SourceText("test.mommie", text));
        Assert.Empty(emitted.Diagnostics.Where(d => d.Severity == Severity.Error).Select(d => d.Message));
        return emitted.Files;
    }

    internal static string Compiled(IReadOnlyList<EmittedFile> files)
    {
        var text = string.Concat(files.Select(file => file.Text));
        return Assemblies.GetOrAdd(text, _ => new(() => Compile(files))).Value;
    }

    private static string Compile(IReadOnlyList<EmittedFile> files)
    {
        // The assembly is loaded from there.
        var scratch = Directory.CreateTempSubdirectory("mommie-test-").FullName;
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(scratch, recursive: true);
        return ProgramCompiler.Compile(
            "Generated" + Guid.NewGuid().ToString("N"),
            files,
            name => name == "XDG_CACHE_HOME" ? scratch : null,
            scratch
        );
    }

    /// <summary>A statement that anybody may have made: what a liar says, with its own keys.</summary>
    internal WireStatement Say(string issuer, string verifiers, string record, string auditors = "") =>
        TrySay(issuer, verifiers, record, auditors) ?? throw new ArgumentException($"there is no record {record}");

    /// <summary>The same; null where the text is no record of the program.</summary>
    internal WireStatement? TrySay(
        string issuer,
        string verifiers,
        string record,
        string auditors = "",
        Func<long>? number = null
    )
    {
        var name = record[..record.IndexOf('(')];
        return BytesOf(name).TryParse(record) is { } bytes
            ? new(
                new(issuer),
                Names(verifiers).ToValueSet(),
                Names(auditors).ToValueSet(),
                Program.RecordTypes.ToList().IndexOf(name),
                BytesOf(name).IsMessage
                    ? SequenceNumber.With([.. bytes, .. new byte[SequenceNumber.Size]], number?.Invoke() ?? 0)
                    : bytes
            )
            : null;
    }

    /// <summary>How the records of a type are written.</summary>
    internal RecordBytes BytesOf(string name)
    {
        // A name that C# reserves for a member, such as Finalize, gets an underscore.
        var format = formats.GetType().GetProperty(name) ?? formats.GetType().GetProperty(name + "_")!;
        return RecordBytes.Of(format.GetValue(formats)!, writer);
    }

    private static List<Principal> Names(string text) =>
        [.. text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(n => new Principal(n))];

    private static IEnumerable<KeyValuePair<string, string>> Pairs(string text) =>
        text.Split(';', StringSplitOptions.RemoveEmptyEntries)
            .Select(p => KeyValuePair.Create(p[..p.IndexOf('=')].Trim(), p[(p.IndexOf('=') + 1)..].Trim()));
}
