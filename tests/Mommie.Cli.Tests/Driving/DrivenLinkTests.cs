using System.Text.Json.Nodes;
using Mommie.Cluster.Driving;
using Xunit;
using static Mommie.Cli.Tests.Driving.FakeNode;

namespace Mommie.Cli.Tests.Driving;

/// <summary>How <c>drive</c> carries the messages of a LINK.</summary>
public sealed class DrivenLinkTests
{
    // Each timeout sends a number and an equal Beat. The numbers start anew after a restart.
    private const string Stream = """
        PROGRAM Stream
        ROLE Node N;
        DURATION wait;
        RECORD Item { Int n; }
        RECORD Beat { }
        LINKS
        NODE Node IN N {
          VAR Int sent <- 0;
          VAR Int taken <- 0;
          TRANSITION Send EVERY wait
          @@{ sent <- sent + 1; PUBLISH [ME, N MINUS { ME }, NOONE] Item(sent); PUBLISH [ME, N MINUS { ME }, NOONE] Beat(); @@}
          TRANSITION Take WHEN [_, ME, NOONE] Item @@{ taken <- taken + 1; @@}
          TRANSITION Hear WHEN [_, ME, NOONE] Beat @@{ taken <- taken + 1; @@}
        }
        MODEL two { N = { a, b }; LINK AT MOST 2; BUDGETS }
        """;

    private static readonly DriveOptions Options = new() { Runs = 20, Moves = 80 };

    [Theory]
    [InlineData("LINK Item, Beat;", "", "")]
    [InlineData("LINK Item; LINK Beat;", "", "overtaken")]
    [InlineData("LINK Item UNORDERED; LINK Beat;", "", "gap overtaken reordered")]
    [InlineData("LINK Item, Beat;", "LOSSES AT MOST 1;", "gap overtaken")]
    [InlineData("LINK Item, Beat;", "LOSSES AT MOST 0; DUPLICATES AT MOST 1;", "overtaken repeated")]
    [InlineData("LINK Item, Beat; FAULTS { N RESTART; }", "", "gap overtaken reordered repeated")]
    public void A_link_has_only_the_faults_of_the_program_and_its_MODEL(string links, string budgets, string expected)
    {
        var seen = new SortedSet<string>(StringComparer.Ordinal);
        var report = Drive(Stream.Replace("LINKS", links).Replace("BUDGETS", budgets), () => Node(seen), Options);
        Assert.Empty(report.Diagnostics.Select(d => d.Message));
        Assert.Equal(expected, string.Join(' ', seen));
    }

    [Fact]
    public void A_failure_that_needs_a_loss_is_repeated_and_shrunk()
    {
        var program = Stream.Replace("LINKS", "LINK Item; LINK Beat;").Replace("BUDGETS", "LOSSES AT MOST 1;");
        var report = Drive(program, () => Node([], countsGaps: true), Options);
        Assert.Equal(["MOM4102"], report.Diagnostics.Select(d => d.Code));
        Assert.Equal(3, report.Shown!.Run.Schedule.Moves.Count);
    }

    private static Func<JsonNode, IEnumerable<byte[]>> Node(SortedSet<string> seen, bool countsGaps = false)
    {
        var (sent, taken, last, beats) = (0, 0, 0, 0);
        return Step;

        IEnumerable<byte[]> Step(JsonNode line)
        {
            var other = $"{line["dest"]}" == "a" ? "b" : "a";
            switch (TypeOf(line))
            {
                case "timeout":
                    yield return Line($"{{'dest':'{other}','body':{{'type':'Item','n':{++sent}}}}}");
                    yield return Line($"{{'dest':'{other}','body':{{'type':'Beat'}}}}");
                    break;
                case "Item":
                    var n = (int)line["body"]!["n"]!;
                    if (n != last + 1)
                        seen.Add(
                            n > last ? "gap"
                            : n == last ? "repeated"
                            : "reordered"
                        );
                    if (beats != n - 1)
                        seen.Add("overtaken");
                    taken += countsGaps && n > last + 1 ? 2 : 1;
                    last = n;
                    break;
                case "Beat":
                    (taken, beats) = (taken + 1, beats + 1);
                    break;
            }

            yield return Done($",'state':{{'sent':{sent},'taken':{taken}}},'timers':['wait']");
        }
    }
}
