using Mommie.Cli.Tests.Sharding;
using Xunit;

namespace Mommie.Cli.Tests.Shortfalls;

/// <summary>However a MODEL is searched, it warns of a trigger that waits for an integer which no lie has.</summary>
public sealed class WantedIntegerTests
{
    private const string Guard = "b.chain == 7";

    // It holds with any integers, or the wider search would report a violation instead.
    private const string Claim = "INVARIANT Clean : FORALL f IN F : f.fooled || !f.fooled";

    private const string Chained = $$"""
        PROGRAM Chained
        ROLE Leader L;
        ROLE Follower F;
        FAULTS { L BYZANTINE AT MOST 1; }
        RECORD Block { Int chain; }
        RECORD Ping { Int n; }
        FUNCTION Bool isOurs(Int chain) = chain == 7;
        NODE Follower IN F {
          VAR Bool fooled <- FALSE;
          FUNCTION Bool valid(Block block) = !fooled && isOurs(block.chain);
          TRANSITION Take WHEN [_, ME, NOONE] Block b WHERE {{Guard}} @@{ fooled <- TRUE; @@}
        }
        {{Claim}}
        MODEL m { L = { l1, l2 }; F = { f1 }; }
        """;

    [Theory]
    [InlineData(Guard, "valid(b)")]
    [InlineData(Claim, "PROPERTY Clean : FORALL f IN F : ALWAYS (f.fooled || !f.fooled)")]
    [InlineData(
        "  TRANSITION Take",
        "  TRANSITION Other WHEN [_, ME, NOONE] Ping p WHERE p.n == 1 @@{ fooled <- FALSE; @@}\n  TRANSITION Take"
    )]
    public void It_warns_through_a_function_for_a_property_and_beside_a_trigger_that_lies_pass(
        string part,
        string other
    )
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Chained.mommie", Chained.Replace(part, other));
        Assert.Contains("MOM4034", Tool.Run("verify", program).Output);
    }

    [Fact]
    public void Writing_the_integers_of_the_fix_decides_the_model()
    {
        var outcome = Tool.RunWith(Chained, "verify", "-");
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.Contains("fix: Write INT { 0, 1, 7 }; in the MODEL.", outcome.Output);

        var written = Chained.Replace("F = { f1 };", "F = { f1 }; INT { 0, 1, 7 };");
        Assert.Equal(ExitCode.Ok, Tool.RunWith(written, "verify", "-").Code);
    }

    [Fact]
    public void A_merge_of_shards_warns()
    {
        using var scratch = new Scratch();
        Assert.Contains("MOM4034", Sharded.Run(2, "verify", scratch.Write("Chained.mommie", Chained)).Output);
    }
}
