using System.Diagnostics;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>The native executable does what the tool with a JIT does.</summary>
public sealed partial class NativeTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("Core")]
    [InlineData("Checking")]
    [InlineData("Proof")]
    [InlineData("Emitting")]
    [InlineData("Induction")]
    [InlineData("Logs")]
    [InlineData("Api")]
    public void The_core_formats_nothing_with_printf_which_needs_a_JIT(string project)
    {
        using var file = new PEReader(File.OpenRead(Path.Combine(AppContext.BaseDirectory, $"Mommie.{project}.dll")));
        var metadata = file.GetMetadataReader();

        Assert.DoesNotContain(
            metadata.TypeReferences.Select(type => metadata.GetString(metadata.GetTypeReference(type).Name)),
            name => name.StartsWith("PrintfFormat", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_build_is_named_by_its_sources_and_not_by_installed_packages()
    {
        string Name() =>
            Run(
                "",
                "bash",
                "-c",
                ". \"$0\"; fingerprint . 2>/dev/null",
                Repository.PathOf("scripts", "fingerprint.sh")
            ).Output;

        scratch.Write(".config/tool/package.json", "{}");
        var before = Name();

        scratch.Write(".config/tool/node_modules/peer/index.js", "");
        Assert.Equal(before, Name());

        scratch.Write("src/Main.cs", "");
        Assert.NotEqual(before, Name());
    }

    [Fact, Long]
    public void Its_commands_print_and_write_the_same()
    {
        Assert.Equal(0, Run("", Repository.PathOf("scripts", "build-tool.sh")).Code);
        var name = Run("", "bash", "-c", ". \"$0/scripts/fingerprint.sh\"; fingerprint \"$0\"", Repository.PathOf());
        var tool = Repository.PathOf("artifacts", "mommie", name.Output.Trim());
        var backup = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackupByzantine.mommie");
        var attack = Repository.PathOf("specs", "PrimaryBackup", "refuted", "plain.deploy");
        var mutex = Repository.PathOf("specs", "LamportMutex", "LamportMutex.mommie");
        var paxos = Repository.PathOf("specs", "Paxos", "PaxosForgetful.mommie");

        string[][] commands =
        [
            ["verify", backup, "--deployment", attack, "--html", "out", "--proofs", "out/proofs"],
            ["verify", paxos, "--verbose", "--html", "out", "--trace", "out"],
            ["verify", mutex, "--model", "two", "--format", "sarif"],
            ["verify", mutex, "--model", "two", "--checkpoint", "saved"],
            ["verify", mutex, "--model", "two", "--shard", "1/2"],
            ["prove", mutex, "--workers", "1"],
            ["mutate", mutex, "--model", "two"],
            ["gate", Repository.PathOf("specs", "PrimaryBackup")],
            ["emit-tla", mutex, "-o", "out"],
            ["emit-asserts", mutex, "-o", "out"],
            ["generate", mutex, "-o", "out"],
            ["explain", "MOM4060"],
            ["new", "Größe"],
            ["--help"],
        ];
        foreach (var (index, command) in commands.Index())
        {
            var expected = Run($"jit{index}", Path.Combine(tool, "mommie-jit"), command);
            var actual = Run($"native{index}", Path.Combine(tool, "mommie"), command);
            Assert.Equal(expected.Output, actual.Output);
            Assert.Equal(expected.Code, actual.Code);
            Assert.True(expected.Code is 0 or 1 or 3 || command[0] == "new", expected.Output);
        }
    }

    // Which lemmas a proof uses depends on the order in which its workers finish.
    [GeneratedRegex(@" *\b\d+(\.\d+| m?s\b| lemmas?\b)")]
    private static partial Regex Varying { get; }

    /// <summary>The exit code, and the standard output without what varies, followed by the files in <c>out</c>.</summary>
    private (int Code, string Output) Run(string folder, string program, params string[] arguments)
    {
        var directory = Directory.CreateDirectory(Path.Combine(scratch.Root, folder, "out"));
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = directory.Parent!.FullName,
            RedirectStandardOutput = true,
            Environment = { ["XDG_CACHE_HOME"] = Path.Combine(scratch.Root, folder, "cache") },
        };
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        var files = directory.GetFiles("*", SearchOption.AllDirectories).Select(file => file.FullName).Order();
        return (
            process.ExitCode,
            (folder == "" ? output : Varying.Replace(output, "")) + string.Concat(files.Select(File.ReadAllText))
        );
    }
}
