using Mommie.Api;
using Xunit;
using static Mommie.Cli.Tests.Verdicts.Verification;

namespace Mommie.Cli.Tests.Verdicts;

public sealed class ProgramVerdictTests
{
    [Theory]
    [InlineData("ok", "o\u200Bk", true)]
    [InlineData("a b", "a\u00A0b", true)]
    [InlineData("caf\u00E9", "cafe", false)]
    public void Strings_that_differ_invisibly_get_a_warning(string plain, string other, bool alike)
    {
        var warnings = Verify($"PROGRAM P FUNCTION Bool same() = \"{other}\" == \"{plain}\";")
            .Diagnostics.Where(d => d.Code == "MOM1039");
        string[] expected = alike ? [$"\"{plain}\""] : [];
        Assert.Equal(expected, warnings.Select(d => d.Fixes[0].Text));
    }

    // A search from each FUNCTION would take minutes.
    [Fact]
    public void Only_the_members_of_a_cycle_in_a_long_chain_of_calls_are_recursive()
    {
        var chain = Enumerable.Range(0, 20_000).Select(i => $"FUNCTION Int g{i + 1}() = g{i}();\n");
        var watch = System.Diagnostics.Stopwatch.StartNew();
        var report = Verify(
            $"PROGRAM P FUNCTION Int g0() = g2() + h(); FUNCTION Int h() = k(); FUNCTION Int k() = k();\n{string.Concat(chain)}"
        );
        Assert.Equal(["g0", "k", "g1", "g2"], report.Diagnostics.Select(d => d.Message.Split('\'')[1]));
        Assert.InRange(watch.Elapsed.TotalSeconds, 0, 60);
    }

    [Theory]
    [InlineData("CRASH AT MOST -1", "")]
    [InlineData("BYZANTINE AT MOST f - 1", "")]
    [InlineData("CRASH", "INPUT go AT MOST f - 1;")]
    public void A_negative_bound_is_an_error_in_a_model(string faults, string item)
    {
        var report = Verify(
            $$"""
            PROGRAM P ROLE Peer N; CONST Int f;
            FAULTS { N {{faults}}; }
            NODE Peer IN N { INPUT go(); ON go() }
            INVARIANT Trivial : TRUE
            MODEL m { N = { a }; f = 0; {{item}} }
            """
        );
        Assert.Equal(Verdict.Error, report.Verdict);
        Assert.Contains("AT MOST is -1", Assert.Single(report.Diagnostics, d => d.Code == "MOM4003").Message);
    }

    [Fact]
    public void A_hash_chain_is_checked_with_and_without_collisions()
    {
        var text = File.ReadAllText(Repository.PathOf("tests", "cases", "semantics", "Hashes.mommie"));
        Assert.Equal(Verdict.Ok, Verify(text).Verdict);
        var injective =
            text + "INVARIANT Injective : FORALL a IN W, b IN W : a.length == 2 && b.length == 3 => a.head != b.head";
        Assert.Equal(Verdict.Refuted, Verify(injective).Verdict);
        Assert.Equal(Verdict.Ok, Verify(injective.Replace("MOST 3;", "MOST 3; EXTERN FREE;")).Verdict);
    }

    [Theory]
    [InlineData("{ x | x IN a, x IN b }", "{ x | x IN a, (x IN b) }")]
    [InlineData("DOMAIN(MAP{ x: k | x IN a, k IN a UNION b })", "DOMAIN(MAP{ x: k | x IN a, (k IN a UNION b) })")]
    public void A_generator_of_a_declared_name_is_fixed_into_a_condition(string written, string meant)
    {
        const string head = "PROGRAM P FUNCTION SET<Int> pick(SET<Int> a, SET<Int> b, Int k) = ";
        var error = Assert.Single(Verify($"{head}{written};").Diagnostics);
        Assert.Equal($"{head}{meant};", Apply($"{head}{written};", Assert.Single(error.Fixes)));
    }
}
