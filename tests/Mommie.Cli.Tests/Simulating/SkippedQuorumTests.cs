using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>What <c>keys</c> and <c>simulate</c> say of a guard for which there are too many quorums.</summary>
public sealed class SkippedQuorumTests : IDisposable
{
    private const string Pruned = "MAX({ bids[i] | i IN q }) > 1";
    private const string Unpruned = "SUM(bids) % 2 == 1";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    // 8 of 15 issuers make 6,435 quorums; 8 of 16 make 12,870; at least 8 of 15 make 16,384.
    [Theory]
    [InlineData("==", Unpruned, 15, false)]
    [InlineData("==", Unpruned, 16, true)]
    [InlineData(">=", Unpruned, 15, true)]
    [InlineData("==", Pruned, 16, false)]
    public void Keys_refuses_a_node_that_may_skip_quorums(string size, string guard, int bidders, bool skips)
    {
        var run = Run("keys", size, guard, bidders, "-o", scratch.PathOf("keys"));
        Assert.Equal(skips ? ExitCode.Undecided : ExitCode.Ok, run.Code);
        Assert.Equal(skips, run.Output.Contains("error MOM6026", StringComparison.Ordinal));
        Assert.Equal(!skips, Directory.Exists(scratch.PathOf("keys")));
    }

    [Theory]
    [InlineData("--allow-unproved")]
    [InlineData("--update")]
    public void An_override_or_an_update_only_warns(string option)
    {
        string[] output = ["-o", scratch.PathOf("keys")];
        if (option == "--update")
            Run("keys", "==", Unpruned, 16, [.. output, "--allow-unproved"]);
        var run = Run("keys", "==", Unpruned, 16, [.. output, option]);
        Assert.Equal(ExitCode.Ok, run.Code);
        Assert.Contains("warning MOM6026", run.Output);
    }

    [Theory]
    [Long]
    [InlineData(Unpruned, true)]
    [InlineData(Pruned, false)]
    public void Simulate_names_the_transition_whose_quorums_were_skipped(string guard, bool warns)
    {
        var run = Run("simulate", "==", guard, 16, "--steps", "400", "--no-invariants", "--log-mode", "none");
        Assert.True(run.Code == (warns ? ExitCode.Undecided : ExitCode.Ok), run.Output + run.Error);
        Assert.Equal(
            warns,
            run.Output.Contains("a1 skipped candidate quorums of Close at line 7", StringComparison.Ordinal)
        );
    }

    private Outcome Run(string command, string size, string guard, int bidders, params string[] options)
    {
        var program = $$$"""
            PROGRAM Auction
            ROLE Auctioneer A; ROLE Bidder B;
            RECORD Bid { Int amount; }
            NODE Bidder IN B { INIT @@{ PUBLISH [ME, A, NOONE] Bid(0); @@} }
            NODE Auctioneer IN A {
              VAR Bool closed <- FALSE;
              TRANSITION Close WHEN [q B {{{size}}} 8, ME, NOONE] Bid {{ amount == *bids; }} WHERE {{{guard}}} @@{ closed <- TRUE; @@}
            }
            """;
        return Tool.Run([
            command,
            scratch.Write("Auction.mommie", program),
            "--deployment",
            scratch.Write("auction.deploy", "DEPLOYMENT auction FOR Auction\n[Authentication] B -> A : HMAC-SHA256;\n"),
            "--members",
            "A=1",
            "--members",
            $"B={bidders}",
            .. options,
        ]);
    }
}
