using Mommie.Cli.Tests.Deploying;
using Xunit;

namespace Mommie.Cli.Tests.Executable;

/// <summary>The tool as a process with a heap of 512 MiB, as in a container.</summary>
[Integration]
public sealed class MemoryLimitTests
{
    private const string Wide = """
        PROGRAM Wide
        ROLE Peer P;
        NODE Peer IN P {
          VAR SET<Int> held <- {};
          INPUT put(Int a, Int b);
          TRANSITION Put ON put(a, b) @@{ held <- (a .. b) UNION { a * b }; @@}
        }
        INVARIANT Small : FORALL p IN P : COUNT(p.held) <= 2000
        MODEL m { P = { p1 }; INT 0 .. 999; }
        """;

    [Theory]
    [Long]
    [InlineData("--memory=32M", "the memory limit of 32 MiB was reached")]
    [LongData("--workers=1", "the memory limit of 256 MiB was reached")]
    [LongData("--memory=4G", "the process ran out of memory")]
    public void A_state_whose_successors_fill_the_heap_leaves_the_MODEL_undecided(string option, string reason)
    {
        ExpectUndecided(Wide, reason, option);
    }

    [Fact]
    [Long]
    public void So_does_a_scenario()
    {
        var text = Wide + "\nSCENARIO never IN m { ...; EXPECT COUNT(p1.held) > 2000; }";
        ExpectUndecided(text, "never in MODEL m is undecided (the memory limit of 32 MiB was reached)", "--memory=32M");
    }

    [Fact]
    [Long]
    public void A_search_with_a_checkpoint_finishes_its_state_and_is_saved()
    {
        // The successors of the initial state need more than the limit and its margin, but fit into the heap.
        var text = Wide.Replace("0 .. 999", "0 .. 349", StringComparison.Ordinal);
        using var scratch = new Scratch();
        var checkpoint = scratch.PathOf("checkpoint");
        ExpectUndecided(text, "the memory limit of 1 MiB", "--model=m", "--memory=1M", $"--checkpoint={checkpoint}");
        Assert.True(File.Exists(checkpoint));
    }

    [Fact]
    public void A_search_that_outgrows_its_limit_is_stopped_however_fast_it_is()
    {
        // The first states fit into the limit, and all 12,321 do not. The whole search can take less than half a second.
        const string Counters = """
            PROGRAM Counters
            ROLE Peer P;
            NODE Peer IN P {
              VAR Int sent <- 0;
              VAR Int received <- 0;
              INPUT send();
              INPUT receive();
              TRANSITION Send ON send() @@{ sent <- sent + 1; @@}
              TRANSITION Receive ON receive() @@{ received <- received + 1; @@}
            }
            INVARIANT Natural : FORALL p IN P : p.sent + p.received >= 0
            MODEL m { P = { p1 }; INPUT send AT MOST 110; INPUT receive AT MOST 110; }
            """;
        ExpectUndecided(Counters, "the memory limit of 1 MiB was reached", "--model=m", "--workers=1", "--memory=1M");
    }

    private static void ExpectUndecided(string program, string reason, params string[] options)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "There is no env.");
        using var scratch = new Scratch();
        var (code, output) = ExternalCommand.Run(
            scratch.Root,
            "env",
            [
                "DOTNET_GCHeapHardLimit=0x20000000",
                "dotnet",
                ToolAssembly.Location,
                "verify",
                scratch.Write("Wide.mommie", program),
                .. options,
            ]
        );
        Assert.Contains(reason, output, StringComparison.Ordinal);
        Assert.DoesNotContain("MOM8005", output, StringComparison.Ordinal);
        Assert.Equal((int)ExitCode.Undecided, code);
    }
}
