using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>The gate guards generated TLA+ both beside the manifest and in <c>tla/</c>.</summary>
public sealed class TlaLayoutTests : IDisposable
{
    private readonly Scratch scratch = new();

    public TlaLayoutTests() => scratch.Write("specs/Counter/Counter.mommie", Programs.Counter(Programs.Holding));

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData("tla")]
    public void Stale_missing_and_stray_files_are_reported_and_an_update_repairs_them(string folder)
    {
        Directory.CreateDirectory(PathOf(folder));
        Update();
        AssertFindings();

        var stale = PathOf(folder, "Counter.tla");
        var missing = PathOf(folder, "MCCounter_small.cfg");
        var stray = PathOf(folder, "Extra.tla");
        var strayBesideManifest = PathOf("", "Extra.cfg");
        var handWritten = PathOf(folder, "Counter_proof.tla");
        File.AppendAllText(stale, "\n");
        File.Delete(missing);
        File.WriteAllText(stray, "");
        File.WriteAllText(strayBesideManifest, "");
        File.WriteAllText(handWritten, "");
        AssertFindings(("MOM8105", stale), ("MOM8106", missing), ("MOM8107", stray), ("MOM8107", strayBesideManifest));

        Update();
        AssertFindings();
        Assert.True(File.Exists(missing));
        Assert.True(File.Exists(handWritten));
    }

    [Fact]
    public void An_update_moves_a_flat_layout_into_an_empty_tla_directory()
    {
        Update();
        var module = File.ReadAllText(PathOf("", "Counter.tla"));
        Directory.CreateDirectory(PathOf("tla"));
        AssertFindings();

        Update();
        AssertFindings();
        Assert.Equal(module, File.ReadAllText(PathOf("tla", "Counter.tla")));
        Assert.False(File.Exists(PathOf("", "Counter.tla")));
        Assert.Contains("\"tla/Counter.tla\"", File.ReadAllText(PathOf("", "manifest.json")), StringComparison.Ordinal);
    }

    [Fact]
    public void A_deleted_tla_directory_is_reported_and_written_again()
    {
        Directory.CreateDirectory(PathOf("tla"));
        Update();
        var files = Directory.GetFiles(PathOf("tla"));
        Assert.NotEmpty(files);
        Directory.Delete(PathOf("tla"), recursive: true);
        AssertFindings([.. files.Select(file => ("MOM8106", file))]);

        Update();
        Assert.All(files, file => Assert.True(File.Exists(file)));
    }

    [Fact]
    public void A_flat_layout_leaves_the_users_own_tla_directory_alone()
    {
        Update();
        var own = scratch.Write("specs/Counter/tla/Counter.tla", "hand-written");
        AssertFindings();

        Update();
        Assert.Equal("hand-written", File.ReadAllText(own));
        Assert.True(File.Exists(PathOf("", "Counter.tla")));
    }

    private string PathOf(string folder, string file = "") =>
        Path.Combine(scratch.PathOf("specs", "Counter"), folder, file);

    private void Update() => Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.PathOf("specs"), "--update").Code);

    private void AssertFindings(params (string Code, string File)[] expected)
    {
        var outcome = Tool.Run("gate", scratch.PathOf("specs"), "--format", "msbuild");
        var errors = outcome
            .Output.Split('\n')
            .Where(line => line.Contains(": error ", StringComparison.Ordinal))
            .ToList();
        Assert.True(errors.Count == expected.Length, outcome.Output);
        Assert.Equal(expected.Length == 0 ? ExitCode.Ok : ExitCode.Refuted, outcome.Code);
        foreach (var (code, file) in expected)
            Assert.Contains(errors, line =>
                line.StartsWith(file, StringComparison.Ordinal) && line.Contains(code, StringComparison.Ordinal)
            );
    }
}
