using System.Text.Json;
using Mommie.Api;
using Mommie.Testing;
using Xunit;
using static Mommie.Cli.Tests.Verdicts.Verification;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>What <c>verify</c> says about a [Dissemination] line that ends with UNTIL.</summary>
public sealed class UntilVerdictTests
{
    private const string Lines = "[Authentication] C <-> S : HMAC-SHA256;\n[Dissemination]\n";
    private const string Deployment = Lines + "C -> S : UNTIL;\n";

    [Theory]
    [LongData("C = {c1};", 1)]
    [LongData("C = {c1}; INPUT ask AT MOST 1 + 1;", 2)]
    [InlineData("C = {c1, c2};", 2)]
    [InlineData("C = {c1, c2}; INPUT ask AT MOST 0 FOR {c2};", 1)]
    public void It_warns_unless_a_PROPERTY_is_checked_with_a_second_call(string calls, int total)
    {
        var report = Verify(Echo(calls), Deployment);
        var line = report.Deployments.Single().Until.Single();
        var check = line.Checks.Single();
        Assert.Equal(Verdict.Ok, report.Verdict);
        Assert.Equal(("Answered", "m", ModelVerdict.Holds), (check.Property, check.Model, check.Verdict));
        Assert.Equal(total, check.Calls.Single().Value);
        Assert.Equal(total > 1, line.CoversSecondCall);
        Assert.Equal(total > 1 ? ["MOM3030"] : ["MOM3030", "MOM3031"], CodesOf(report));
    }

    [Fact]
    [Integration]
    public void A_MODEL_that_fails_covers_nothing()
    {
        var program = Echo("C = {c1}; INPUT ask AT MOST 2;", property: "c.asked == 2 LEADSTO c.answered == 3");
        Assert.Equal(["MOM3030", "MOM3031"], CodesOf(Verify(program, Deployment)));
        Assert.Contains(
            "PROPERTY Answered in MODEL m (2 calls of ask, not checked in this run)",
            Verify(program, Deployment, models: false).Diagnostics.Single(d => d.Code == "MOM3030").Message
        );
    }

    [Theory]
    [Integration]
    [InlineData("S -> C : UNTIL;", "", "no PUBLISH that this line matches has an UNTIL")]
    [InlineData("C -> S : UNTIL;", "WHERE !KNOWN [_, ME, _] Answer {{ n == 0; }};", "further statements could falsify")]
    public void It_warns_if_UNTIL_has_no_effect(string line, string condition, string reason)
    {
        var report = Verify(Echo("C = {c1};", condition), Lines + line, models: false);
        Assert.Equal(["MOM3029"], CodesOf(report));
        var warning = report.Diagnostics.Single(d => d.Code == "MOM3029");
        Assert.Contains(reason, warning.Message);
        Assert.Equal((3, 10), (warning.Span.StartLine, warning.Span.StartColumn));
    }

    [Fact]
    public void The_JSON_report_lists_what_the_line_relies_on()
    {
        using var scratch = new Scratch();
        var (program, deployment) = (
            scratch.Write("P.mommie", Echo("C = {c1};")),
            scratch.Write("p.deploy", Deployment)
        );
        var output = Tool.Run("verify", program, "--deployment", deployment, "--format", "json", "--no-advice").Output;
        var expected = """
            [{ "line": 3, "lineText": "C -> S : UNTIL", "records": ["Ask"], "coversSecondCall": false,
               "checks": [{ "property": "Answered", "model": "m", "verdict": "holds", "calls": { "ask": 1 } }] }]
            """;
        var actual = JsonElement.Parse(output).GetProperty("deployments")[0].GetProperty("until");
        Assert.True(JsonElement.DeepEquals(JsonElement.Parse(expected), actual), actual.ToString());
    }

    [Fact]
    public void The_formatter_keeps_UNTIL_last()
    {
        using var scratch = new Scratch();
        var path = scratch.Write("p.deploy", "[Dissemination] C->S:FLOOD 5ms UNTIL S->C:UNTIL");
        Tool.Run("fmt", path);
        Assert.Equal("[Dissemination]\n  C -> S : FLOOD 5ms; UNTIL;\n  S -> C : UNTIL;\n", File.ReadAllText(path));
    }

    private static string[] CodesOf(VerifyReport report) =>
        [.. report.Diagnostics.Select(d => d.Code).Where(code => code is "MOM3029" or "MOM3030" or "MOM3031").Order()];

    private static string Echo(
        string calls,
        string condition = "",
        string property = "c.asked == 1 LEADSTO c.answered > 0"
    ) =>
        $$$"""
            PROGRAM Echo
            ROLE Client C;
            ROLE Server S;
            RECORD Ask { Int n; }
            RECORD Answer { Int n; }
            NODE Client IN C {
              VAR Int asked <- 0;
              VAR Int answered <- 0;
              INPUT ask();
              ON ask() @@{
                asked <- asked + 1;
                PUBLISH [ME, S, NOONE] Ask(asked) UNTIL [_, ME, _] Answer {{ n == asked; {{{condition}}} }};
              @@}
              WHEN [_, ME, NOONE] Answer a @@{ answered <- answered + 1; @@}
            }
            NODE Server IN S { WHEN [c C == 1, ME, NOONE] Ask a @@{ PUBLISH [ME, c, NOONE] Answer(a.n); @@} }
            PROPERTY Answered : FORALL c IN C : {{{property}}}
            MODEL m { S = {s1}; {{{calls}}} }
            """;
}
