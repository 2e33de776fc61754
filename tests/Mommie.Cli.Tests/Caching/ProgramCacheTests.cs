using Mommie.Cluster.Programs;
using Xunit;

namespace Mommie.Cli.Tests.Caching;

/// <summary>The cache of compiled programs.</summary>
[Integration]
public sealed class ProgramCacheTests
{
    [Fact]
    public void A_damaged_entry_is_recompiled_and_an_intact_one_is_reused()
    {
        using var scratch = new Scratch();
        var terminal = new Terminal { Variable = _ => scratch.PathOf("cache") };
        var entry = Compile();
        var intact = File.ReadAllBytes(entry);
        byte[][] damaged =
        [
            [],
            intact[..1000],
            [.. intact[..1000], (byte)(intact[1000] ^ 1), .. intact[1001..]],
        ];
        foreach (var bytes in damaged)
        {
            File.WriteAllBytes(entry, bytes);
            Assert.Equal(intact, File.ReadAllBytes(Compile()));
        }

        File.SetLastWriteTimeUtc(entry, DateTime.UnixEpoch);
        Assert.Equal(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(Compile()));

        string Compile() =>
            ProgramCompiler.Compile("Tiny", [new("Tiny.cs", "class Tiny;")], terminal.Variable, scratch.Root);
    }
}
