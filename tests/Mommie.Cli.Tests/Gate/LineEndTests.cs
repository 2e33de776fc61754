using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>The gate in a clone whose files git has checked out with CR LF.</summary>
public sealed class LineEndTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [Integration]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void It_is_green_and_an_update_changes_nothing(bool keepsHashes, bool hasProofFile)
    {
        CheckOut(keepsHashes, hasProofFile);
        var before = Texts();
        var check = Tool.Run("gate", scratch.Root);
        Assert.True(check.Code == ExitCode.Ok, check.Output);
        Assert.DoesNotContain("wrote", Tool.Run("gate", scratch.Root, "--update").Output);
        Assert.Equal(before, Texts());
    }

    [Fact]
    public void A_change_is_noticed_and_recorded_with_the_same_line_ends()
    {
        CheckOut(keepsHashes: false, hasProofFile: false);
        var program = scratch.PathOf("Counter", "Counter.mommie");
        File.WriteAllText(program, File.ReadAllText(program).Replace("AT MOST 2", "AT MOST 1"));
        Assert.Contains("MOM8105", Tool.Run("gate", scratch.Root).Output);
        Assert.Contains("wrote", Tool.Run("gate", scratch.Root, "--update").Output);
        Assert.All(Texts().Values, text => Assert.DoesNotMatch(@"(?<!\r)\n|\r\r", text));
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.Root).Code);
    }

    private void CheckOut(bool keepsHashes, bool hasProofFile)
    {
        const string Claim = "/// Never\n/// negative.\nINVARIANT Natural : FORALL n IN N :\n  n.count >= 0";
        scratch.Write("Counter/Counter.mommie", Programs.Counter(Claim));
        scratch.Write("Counter/lan.deploy", Programs.Proved);
        if (hasProofFile)
            scratch.Write("Counter/Counter.proof", "PROOF OF Counter\nLEMMA Natural\n");
        string[] update = keepsHashes
            ? ["gate", scratch.Root, "--update", "--hashes"]
            : ["gate", scratch.Root, "--update"];
        Tool.Run(update);
        var manifest = scratch.PathOf("Counter", "manifest.json");
        const string Entry = "\"file\": \"Counter.mommie\",";
        File.WriteAllText(manifest, File.ReadAllText(manifest).Replace(Entry, Entry + "\"proved\": [\"Natural\"],"));
        Assert.Contains("INVARIANT Natural: proved", Tool.Run(update).Output);
        foreach (var (path, text) in Texts())
            File.WriteAllText(path, text.ReplaceLineEndings("\r\n"));
    }

    private Dictionary<string, string> Texts() =>
        Directory.GetFiles(scratch.Root, "*", SearchOption.AllDirectories).ToDictionary(path => path, File.ReadAllText);
}
