using System.Text.RegularExpressions;
using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>Compares the wider search with MODELs that write the wider bounds.</summary>
public sealed partial class WiderBoundCampaignTests
{
    [GeneratedRegex(@"\b(INT |INPUT \w+ AT MOST |RESTARTS AT MOST )((?!FOR)[^;])*;")]
    private static partial Regex WrittenBound();

    [GeneratedRegex(@"(?ms)^NODE .*?(?=^(INVARIANT|PROPERTY|REACHABLE|SCENARIO|MODEL) )")]
    private static partial Regex Nodes();

    /// <summary>The oracle writes the wider bounds from the text alone, whether or not a check seems to read them.</summary>
    [Fact]
    [Integration]
    [Campaign(Campaigns.Commands)]
    public void No_default_holds_is_violated_with_its_bounds_written_one_step_wider()
    {
        var (held, widened) = (0, 0);
        foreach (var seed in Seeds.Draw(16))
        {
            var text = seed % 4 == 0 ? Testing.Random.Programs.generate(seed) : Accounts(new(seed));
            Seeded.Check(seed, () => Judge(WrittenBound().Replace(text, "")));
        }

        TestContext.Current.SendDiagnosticMessage($"{held} MODELs held, and {widened} were violated one step wider");
        if (Seeds.AreFixed)
            Assert.True(held > 0 && widened > 0, $"{held} held, and {widened} were violated one step wider");

        void Judge(string text)
        {
            var source = new SourceText("T.mommie", text);
            var report = Search(source, new VerifyOptions { MaxStates = 3_000 });
            foreach (var model in report.Models)
            {
                if (model is { Widened.Length: > 0, Violated: { } violation })
                {
                    widened++;
                    var trace = new SourceText("T.jsonl", violation.Recorded);
                    var problems = Traces.Replay(source, trace).Diagnostics;
                    Assert.False(problems.Any(d => d.Code.StartsWith("MOM410")), $"the trace is refused:\n{text}");
                    Assert.Equal(ModelVerdict.Violated, Written(source, model.Name, model.Widened).Verdict);
                    Seeds.Judged();
                }
                else if (
                    (model.Verdict == ModelVerdict.Holds || model.HasGap)
                    && report.Gaps.All(gap => gap.Model != model.Name || gap.Line.StartsWith("EXPECT"))
                )
                {
                    var wider = Written(source, model.Name, WiderItems(text));
                    Assert.True(wider.Violated is null, $"{wider.Violated?.Message} with {WiderItems(text)}\n{text}");
                    if (wider.Verdict == ModelVerdict.Holds || wider.HasGap)
                    {
                        held++;
                        Seeds.Judged();
                    }
                }
            }
        }
    }

    // The usual generator's claims seldom depend on a bound. These compare counters and sums with nearby numbers.
    private static string Accounts(Random random)
    {
        string Any(params string[] choices) => choices[random.Next(choices.Length)];
        string Number() => Any("0", "1", "2", "3", "7", "20");
        string Guard(string n) =>
            Any("TRUE", $"{n} > 0", $"{n} <= a", $"{n} != {Number()}", $"b < {Number()}", $"{n} == {Number()}");
        string Update(string n) =>
            Any($"a <- a + {n};", $"a <- a - {n};", $"a <- {n};", "b <- b + 1;", $"b <- MAX(b, {n});");
        string Claim() => $"s.{Any("a", "b", "starts")} {Any("!=", "<=", "!=", ">= -1 +")} {Number()}";
        var amount = Any("n", "1");
        return $$"""
            PROGRAM Accounts
            ROLE Client C;
            ROLE Server S;
            FAULTS { {{Any("C BYZANTINE AT MOST 1;", "C CRASH AT MOST 1;")}} {{Any("S RESTART;", "")}} }
            RECORD Op { Int n; }
            NODE Client IN C {
              INPUT ask({{(amount == "n" ? "Int n" : "")}});
              TRANSITION Ask ON ask({{(amount == "n" ? "n" : "")}}) @@{ PUBLISH [ME, S, NOONE] Op({{amount}}); @@}
            }
            NODE Server IN S {
              {{Any("STABLE", "")}} VAR Int a <- {{Number()}};
              STABLE VAR Int b <- 0;
              STABLE VAR Int starts <- 0;
              INPUT poke();
              INIT @@{ starts <- starts + 1; @@}
              TRANSITION Poke ON poke() WHERE {{Guard("a")}} @@{ {{Update("1")}} @@}
              TRANSITION Serve WHEN [c C == 1, ME, NOONE] Op o WHERE {{Guard("o.n")}} @@{ {{Update("o.n")}} @@}
            }
            INVARIANT Claim : FORALL s IN S : {{Claim()}} || {{Claim()}}
            MODEL m { C = { c1 }; S = { s1 }; }
            """;
    }

    private static string WiderItems(string text)
    {
        var integers = Regex
            .Matches(Nodes().Match(text).Value, @"(?<![\w.-])\d{1,9}\b")
            .SelectMany(m => Enumerable.Range(int.Parse(m.Value) - 1, 3))
            .Union([-1, 0, 1, 2]);
        var inputs = Regex.Matches(text, @"INPUT (\w+)\(").Select(m => $"INPUT {m.Groups[1]} AT MOST 2;").Distinct();
        return $"INT {{ {string.Join(", ", integers)} }}; RESTARTS AT MOST 2; {string.Join(" ", inputs)}";
    }

    private static ModelReport Written(SourceText source, string model, string items)
    {
        var options = new VerifyOptions
        {
            Models = [model],
            Set = [SourceText.OfSet(items)],
            MaxStates = 20_000,
        };
        var report = Search(source, options);
        Assert.True(report.Models.Count == 1, string.Join("\n", report.Diagnostics.Select(d => d.Message)));
        return report.Models[0];
    }

    private static VerifyReport Search(SourceText source, VerifyOptions options)
    {
        (options.Workers, options.Advice, options.TimeLimit) = (1, false, TimeSpan.FromSeconds(20));
        return Verifier.Verify(
            source,
            [],
            options,
            new Progress<Api.Progress>(),
            TestContext.Current.CancellationToken
        );
    }
}
