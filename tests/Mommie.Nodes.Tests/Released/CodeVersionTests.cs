using Mommie.Api;
using Mommie.Nodes.Tests.Chunks;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Released;

public sealed class CodeVersionTests : IDisposable
{
    private readonly string root = Directory.CreateTempSubdirectory("mommie-test-").FullName;

    public void Dispose() => Directory.Delete(root, recursive: true);

    [Fact]
    public void An_assembly_with_another_version_is_not_loaded()
    {
        var files = NodeGenerator
            .Generate(new SourceText("test.mommie", "PROGRAM Old ROLE Peer P; NODE Peer IN P { }"), null, [])
            .Files.Select(f => new EmittedFile(f.Name, f.Text.Replace("CodeVersion => ", "CodeVersion => 1 + ")));
        var refusal = Assert.Throws<SettingException>(() => Generated.OfFiles([.. files], "P=a", "", ""));
        Assert.Contains("generate it again", refusal.Message);
    }

    [Fact]
    public void Code_without_a_version_is_refused_before_it_writes_to_the_directory()
    {
        var keys = Path.Combine(root, "keys");
        Assert.Null(KeyDirectories.Create(Mirror.PlanFor(new Dictionary<string, int> { ["a"] = 1 }), keys));
        var before = Contents(keys);

        var refusal = Assert.Throws<SettingException>(() =>
            NodeSetup.Open(new Unversioned(), new() { Directory = keys, Self = "a" })
        );
        Assert.Contains("generate it again", refusal.Message);
        Assert.Equal(before, Contents(keys));
    }

    private static List<(string Path, long Length)> Contents(string directory) =>
        [
            .. Directory
                .GetFiles(directory, "*", SearchOption.AllDirectories)
                .Select(path => (path, new FileInfo(path).Length))
                .Where(file => file.Length > 0)
                .Order(),
        ];

    private sealed class Unversioned : NodeProgram
    {
        public override string Name => Mirror.Program.Name;

        public override string Hash => Mirror.Program.Hash;

        public override IReadOnlyList<string> RecordTypes => Mirror.Program.RecordTypes;

        public override IReadOnlyList<NodeRole> Roles => Mirror.Program.Roles;

        public override INodeCore Create(
            NodeSetting setting,
            Runtime.Principal me,
            object? application,
            INodeHost host
        ) => throw new InvalidOperationException("it must not run");
    }
}
