using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Cli.Tests.Rendering;

/// <summary>What a report says of a false invariant is parsed again, and evaluated in the last state of its run.</summary>
public sealed partial class StoryCampaignTests
{
    [Fact]
    [Integration]
    [Campaign(Campaigns.Commands)]
    public void Every_line_under_the_headline_is_true()
    {
        const int Count = 20;
        var truths = new List<string>();
        foreach (var seed in Seeds.Draw(Count))
            Seeded.CheckProgram(seed, WithClaim(Testing.Random.Programs.generate(seed), new(seed)), Judge);

        var rarer = Math.Min(truths.Count(truth => truth == "TRUE"), truths.Count(truth => truth == "FALSE"));
        if (Seeds.AreFixed)
            Assert.InRange(rarer, Count / 20, Count);

        void Judge(string text)
        {
            var source = new SourceText("T.mommie", text);
            if (Refute(source) is not { Code: "MOM4008" } violation)
                return;
            truths.AddRange(Check(source, violation));
            Seeds.Judged();
        }
    }

    [GeneratedRegex(@"^`(.*)` is (true|false)$")]
    private static partial Regex Cause();

    [GeneratedRegex(@"^(\w+) = (.*)$")]
    private static partial Regex Binding();

    // Replaces what the program checks by a random formula over two nodes of its first role.
    private static string WithClaim(string text, Random random)
    {
        if (Testing.Random.Programs.typed(text) is not { IsOk: true, ResultValue: var program })
            return text;
        var node = program.Nodes.Head;
        var nodes = $"HONEST({program.Roles.First(role => role.Name == node.Role).Set})";
        var variables = node
            .Variables.Select(v => v.Name)
            .Where(name => Regex.IsMatch(text, $@"VAR .* {Regex.Escape(name)} <-"))
            .ToArray();
        var rest = Regex.Replace(text, @"\bCHECK [^;]*;|^(PROPERTY|REACHABLE) .*$", "", RegexOptions.Multiline);
        return variables.Length == 0
            ? rest
            : $"{rest}\nINVARIANT Drawn : FORALL one IN {nodes}, two IN {nodes} : {Formula(3, "two")}\n";

        string Formula(int depth, string other)
        {
            var (x, inner) = (variables[random.Next(variables.Length)], $"other{depth}");
            return (depth == 0 ? 0 : random.Next(1, 8)) switch
            {
                0 => $"(one.{x} == {other}.{x})",
                1 or 2 => $"!{Formula(depth - 1, other)}",
                3 => $"({Formula(depth - 1, other)} && {Formula(depth - 1, other)})",
                4 => $"({Formula(depth - 1, other)} || {Formula(depth - 1, other)})",
                5 => $"({Formula(depth - 1, other)} => {Formula(depth - 1, other)})",
                6 => $"(EXISTS {inner} IN {nodes} : {Formula(depth - 1, inner)})",
                _ => $"(FORALL {inner} IN {nodes} : {Formula(depth - 1, inner)})",
            };
        }
    }

    private static Violation? Refute(SourceText source)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        deadline.CancelAfter(TimeSpan.FromSeconds(20));
        var options = new VerifyOptions
        {
            MaxStates = 300,
            Workers = 1,
            Advice = false,
        };
        var report = Verifier.Verify(source, [], options, new Progress<Api.Progress>(), deadline.Token);
        return report.Models.Select(model => model.Violated).FirstOrDefault(v => v is not null);
    }

    // The truth value of the cause; nothing if its values cannot be written as expressions, as the results of EXTERNs cannot.
    private static List<string> Check(SourceText source, Violation violation)
    {
        var story = violation.Story.Value;
        Assert.Matches(
            $@"^{violation.Property} is violated in MODEL \w+ after {story.Steps.Count - 1} steps?$",
            story.Headline
        );
        var trace = new SourceText("T.jsonl", violation.Recorded);
        var (run, problems) = Exploration.Open(source, "", "", trace, TestContext.Current.CancellationToken);
        Assert.False(problems.Any(p => p.Message.Contains("has no such run")), "the trace is refused");
        if (run is null)
            return [];

        var values = story.Cause.Where(line => line.Name == "with").Select(line => line.Value).ToList();
        var scope = string.Concat(
            values
                .Select(v => Binding().Match(v))
                .Where(m => m.Success)
                .Select(m => $"FORALL {m.Groups[1]} IN {{ {m.Groups[2]} }} : ")
        );
        var equations = values
            .Where(v => !Binding().IsMatch(v))
            .Concat(story.State.Where(s => s.Name.EndsWith('=')).Select(s => $"{s.Name} {s.Value}"));
        foreach (var sides in equations.Select(equation => equation.Split(" = ", 2)))
            Assert.False(
                Evaluate($"({sides[0]}) == ({sides[1]})") == "FALSE",
                $"false value: {string.Join(" = ", sides)}"
            );

        var cause = Cause().Match(story.Cause.Single(line => line.Name == "cause").Value);
        if (Evaluate(cause.Groups[1].Value) is not { } truth)
            return [];
        Assert.True(
            truth.Equals(cause.Groups[2].Value, StringComparison.OrdinalIgnoreCase),
            $"false cause: {cause} with {string.Join(", ", values)}"
        );
        return [truth];

        string? Evaluate(string condition) => run.Evaluate($"{scope}({condition})").Lines.SingleOrDefault();
    }
}
