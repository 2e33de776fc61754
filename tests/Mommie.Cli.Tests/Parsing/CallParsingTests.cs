using System.Text;
using Mommie.Cluster.Loads;
using Mommie.Runtime.Wire;
using Mommie.Tooling.Input;
using Xunit;

namespace Mommie.Cli.Tests.Parsing;

/// <summary>Files of calls, whose lines are also those of the shells.</summary>
public sealed class CallParsingTests
{
    private static readonly string[] Values =
    [
        "a",
        "-17",
        "é",
        "dir//file",
        "\"http://shop/a\"",
        "\"a // (b\"",
        "\"\"",
        "f(x, //y)",
    ];
    private static readonly string[] Comments = ["", "", " //", "\t//note", " // a \"remark (", "// attached"];

    [Theory]
    [InlineData("s1 say dir//file", "say dir//file")]
    [InlineData("s1 say dir//", "say dir//")]
    [InlineData("s1 say dir// // note", "say dir//")]
    [InlineData("s1 say \"http://shop/a\"//note", "say \"http://shop/a\"")]
    [InlineData("s1 say(//host)//note", "say(//host)")]
    [InlineData("s1 say 0// note", "say 0")]
    public void Slashes_in_a_value_are_not_a_comment(string line, string call) =>
        Assert.Equal(call, Step.Read(line, out _)!.Text);

    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public void Generated_files_are_read_exactly_and_mutated_ones_never_crash() =>
        Fuzzer.Run(random =>
        {
            var arguments = random.GetItems(Values, random.Next(4));
            var call = random.Pick($"say({string.Join(", ", arguments)})", $"say {string.Join(' ', arguments)}".Trim());
            string[] lines =
            [
                "",
                random.Pick("members C=2, R=3", "members\tC = 2 R=3"),
                $"s1 {call}",
                $" expect\ts1 {call}",
                "drop s1 say",
            ];
            var text = string.Concat(lines.Select(l => l + random.Pick(Comments) + random.Pick("\n", "\r\n", "\r")));
            var bytes = random.Pick(Encoding.UTF8.GetBytes(text), Encoding.Unicode.GetBytes('\ufeff' + text));

            var sheet = Read(bytes);
            Assert.Equal((2, 3), (sheet.Members["C"], sheet.Members["R"]));
            Assert.Equal(
                [
                    (3, new Step(StepVerb.Call, "s1", call)),
                    (4, new Step(StepVerb.Expect, "s1", call)),
                    (5, new Step(StepVerb.Drop, "s1", "say")),
                ],
                sheet.Steps
            );
            Assert.Equal(arguments, Step.Split(call).Arguments);
            Assert.Equal(arguments.Select(a => a.Trim('"')), AsNodesRead(call));
            return IsAccepted(random.Mutate(bytes));
        });

    private static bool IsAccepted(byte[] bytes)
    {
        try
        {
            var lines = default(string[]);
            foreach (var (line, step) in Read(bytes).Steps)
            {
                lines ??= TextForm.Read(bytes).Text.Split('\n');
                string[] parts =
                [
                    step.Principal,
                    step.Text,
                    .. Step.Split(step.Text).Arguments,
                    .. AsNodesRead(step.Text),
                ];
                Assert.All(parts, part => Assert.Contains(part, lines[line - 1], StringComparison.Ordinal));
            }

            return true;
        }
        catch (InputException refusal)
        {
            Assert.NotEmpty(refusal.Diagnostics);
            return false;
        }
    }

    private static List<string> AsNodesRead(string call)
    {
        var reader = new ValueText(call);
        var values = new List<string>();
        reader.TryReadWord("an INPUT", out _);
        reader.OpenCall();
        while ((values.Count == 0 || reader.TryNextArgument()) && reader.TryReadOpaque(out var value))
            values.Add(value.ToString());
        return values;
    }

    private static CallSheet Read(byte[] bytes) => CallSheet.Read(new Files(new MemoryStream(bytes)).Read("-"));
}
