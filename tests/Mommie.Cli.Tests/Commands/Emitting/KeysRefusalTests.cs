using Xunit;

namespace Mommie.Cli.Tests.Commands.Emitting;

/// <summary><c>keys</c> makes no new keys for a program whose own MODEL is refuted.</summary>
public sealed class KeysRefusalTests : IDisposable
{
    private const string False = "INVARIANT Few : FORALL s IN S : s.sold <= 1";
    private const string True = "INVARIANT Few : FORALL s IN S : s.sold <= COUNT(C)";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData(False, "`EXPECT VIOLATED Few IN two;`")]
    [InlineData(False + "\nEXPECT VIOLATED Few IN one;", "MODEL two is refuted")]
    [InlineData("PROPERTY Sells : FORALL s IN S : EVENTUALLY s.sold == 3", "MODEL one is refuted")]
    [InlineData("REACHABLE Many : EXISTS s IN S : s.sold == 3", "MODEL one is refuted")]
    public void A_refuted_model_is_refused(string claims, string says)
    {
        var outcome = Keys(claims);
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Contains(says, outcome.Output);
        Assert.False(Directory.Exists(scratch.PathOf("keys")));
    }

    [Theory]
    [InlineData(True)]
    [InlineData(False + "\nEXPECT VIOLATED Few IN two;")]
    [InlineData(False, "--allow-unproved")]
    public void A_model_that_holds_or_is_meant_to_fail_is_not(string claims, params string[] options) =>
        Assert.Equal(ExitCode.Ok, Keys(claims, options).Code);

    [Fact]
    public void An_update_searches_nothing()
    {
        Assert.Equal(ExitCode.Ok, Keys(True).Code);
        Assert.Equal(ExitCode.Ok, Keys(False, "--update").Code);
    }

    private Outcome Keys(string claims, params string[] options)
    {
        var program = $$"""
            PROGRAM Shop
            ROLE Client C;
            ROLE Seller S;
            RECORD Order { }
            NODE Client IN C { INIT @@{ PUBLISH [ME, S, NOONE] Order(); @@} }
            NODE Seller IN S {
              VAR Int sold <- 0;
              TRANSITION Sell WHEN [c C == 1, ME, NOONE] Order @@{ sold <- sold + 1; @@}
            }
            {{claims}}
            MODEL one { C = { c1 }; S = { s1 }; }
            MODEL two { C = { c1, c2 }; S = { s1 }; }
            """;
        return Tool.Run([
            "keys",
            scratch.Write("Shop.mommie", program),
            "--deployment",
            scratch.Write("shop.deploy", "DEPLOYMENT shop FOR Shop\n[Authentication] C -> S : HMAC-SHA256;\n"),
            "-o",
            scratch.PathOf("keys"),
            .. options,
        ]);
    }
}
