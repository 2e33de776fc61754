using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Rules for the source of Mommie.Replication that the compiler cannot check.</summary>
public sealed partial class LayerTests
{
    // From the bottom. The files at the top level come first.
    private static readonly string[] Folders =
    [
        "",
        "Codecs",
        "State",
        "Messages",
        "Epochs",
        "Sessions",
        "Handovers",
        "Execution",
        "Generated",
        "Protocols",
        "Network",
        "Directories",
        "Clients",
        "Replicas",
        "Converting",
        "Hosting",
        "Operating",
        "Migrating",
    ];

    private static readonly Lazy<List<Source>> Sources = new(() => [.. Read()]);

    [Fact]
    public void Imports_go_down_only()
    {
        // A public type keeps its namespace wherever it lives, and so needs no import.
        var homes = Sources
            .Value.SelectMany(file => PublicType().Matches(file.Code), (file, type) => (type.Groups[1].Value, file))
            .Where(type => type.file.Folder != "Generated")
            .DistinctBy(type => type.Value)
            .ToDictionary(type => type.Value, type => type.file.Folder);
        var upward =
            from file in Sources.Value
            where file.Folder != "Generated"
            from word in Word().Matches(file.Code).DistinctBy(word => word.Value)
            let folder = word.Groups[1].Success ? word.Groups[1].Value : homes.GetValueOrDefault(word.Value)
            where Array.IndexOf(Folders, folder) > Array.IndexOf(Folders, file.Folder)
            select $"{file.Name} uses {word.Value}";
        Assert.Empty(Sources.Value.Select(file => file.Folder).Except(Folders));
        Assert.Empty(upward);
    }

    [Fact]
    public void The_replicated_state_does_no_input_or_output() =>
        Assert.Empty(Find(InputOrOutput(), file => file.Folder is "Sessions" or "Handovers" or "Execution"));

    // These would take a simulation off its thread, its clock or its seed.
    [Fact]
    public void Time_randomness_and_threads_come_through_the_platform()
    {
        string[] realOnly = ["Network/SocketListener.cs", "WarmUp.cs"];
        Assert.Empty(
            Find(Escape(), file => file.Folder is not ("Codecs" or "Generated") && !realOnly.Contains(file.Name))
        );
    }

    private static List<string> Find(Regex pattern, Func<Source, bool> isChecked) =>
        [.. Sources.Value.Where(isChecked).SelectMany(file => pattern.Matches(file.Code), (f, m) => $"{f.Name}: {m}")];

    private static IEnumerable<Source> Read()
    {
        var root = Path.Combine(Repository.Root, "src", "Mommie.Replication");
        return from path in Directory.GetFiles(root, "*.cs", SearchOption.AllDirectories)
            let parts = Path.GetRelativePath(root, path).Split(Path.DirectorySeparatorChar)
            where parts[0] is not ("bin" or "obj")
            select new Source(
                string.Join('/', parts),
                parts.Length > 1 ? parts[0] : "",
                CommentOrText().Replace(File.ReadAllText(path), "")
            );
    }

    [GeneratedRegex("""//.*|"(?:[^"\\\n]|\\.)*"(?!u8)""")]
    private static partial Regex CommentOrText();

    [GeneratedRegex(@"^public (?:\w+ )*?(?:class|record|enum|interface) (\w+)", RegexOptions.Multiline)]
    private static partial Regex PublicType();

    [GeneratedRegex(@"(?<![\w.])(?:Mommie\.Replication\.(\w+)|[A-Z]\w+)")]
    private static partial Regex Word();

    [GeneratedRegex(@"\b(?:File|Directory|Disk)\.[A-Z]|\bSocket\b|\bawait\b|\bServiceJson\.(?:Load|Save)")]
    private static partial Regex InputOrOutput();

    [GeneratedRegex(
        @"ConfigureAwait|RunContinuationsAsync|\bTask\.(?:Run|Delay|Factory|WhenEach)|ContinueWith|\bThread(?:Pool)?\b|CancelAfter"
            + @"|CancelAsync\(\)|ReadExactlyAsync|TickCount|Stopwatch|\.UtcNow|\bRandom(?:NumberGenerator)?\.|Guid\.NewGuid\(\)|\bTimer\b"
    )]
    private static partial Regex Escape();

    private sealed record Source(string Name, string Folder, string Code);
}
