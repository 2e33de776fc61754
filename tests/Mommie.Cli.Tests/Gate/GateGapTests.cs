using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>The gate has the gaps of <c>verify</c>, also if it skips a MODEL or reads an earlier manifest.</summary>
public sealed class GateGapTests : IDisposable
{
    private const string Alarm = "EXPECT UNFIRED Bulb.Alarm;";

    private readonly LampProject lamp = new();

    public void Dispose() => lamp.Dispose();

    private void AddAlarm() =>
        lamp.Edit("  TRANSITION Burn", "  TRANSITION Alarm WHERE level == 9 @@{ burnt <- TRUE; @@}\n  TRANSITION Burn");

    private string Paste(string report)
    {
        var line = Regex.Match(report, "add this line to the program: (.*;)").Groups[1].Value;
        lamp.Append(line);
        return line;
    }

    [Fact]
    public void A_gap_fails_until_its_line_is_pasted_and_then_only_the_strict_gate()
    {
        AddAlarm();
        Assert.Equal(Alarm, Paste(lamp.Refused("--hashes")));
        lamp.Green("--update", "--hashes");
        lamp.Green();
        Assert.Contains("error MOM4019", lamp.Red("--strict"));
        lamp.DeleteLine(Alarm);
        Assert.Contains("error MOM4019", lamp.Red());
    }

    [Fact]
    public void A_program_that_checks_nothing_is_red()
    {
        File.WriteAllText(
            lamp.Program,
            LampProject.Text[..LampProject.Text.IndexOf("INVARIANT", StringComparison.Ordinal)]
        );
        lamp.Red("--update");
        Assert.Contains("error MOM8005", lamp.Red());
    }

    [Fact]
    public void What_only_a_long_MODEL_exercises_is_no_gap()
    {
        lamp.Append("INVARIANT Hot : FORALL b IN B : b.burnt => b.level == 2");
        lamp.RecordAsLong();
        lamp.Green();
        lamp.Green("--strict");
        Assert.Contains("long, not searched", lamp.Green("--update"));
    }

    [Theory]
    [InlineData("", Alarm)]
    [InlineData("INVARIANT Hot : FORALL b IN B : b.level == 7 => b.burnt", "EXPECT VACUOUS Hot;")]
    public void A_gap_of_the_program_counts_although_a_MODEL_is_skipped(string claim, string line)
    {
        if (claim == "")
            AddAlarm();
        lamp.Append($"{claim}\n{line}");
        lamp.RecordAsLong();
        lamp.Green();
        lamp.Red("--strict");
        lamp.DeleteLine(line);
        lamp.Refused();
        Assert.Equal(line, Paste(lamp.Red()));
        lamp.Green();
    }

    [Theory]
    [InlineData("searched", "CHECK Dim, Natural, Stays, Lit, Cold;", "EXPECT UNCHECKED Hot;")]
    [InlineData("long", "CHECK Dim, Natural, Stays, Lit, Cold;", "EXPECT UNCHECKED Hot;")]
    [InlineData("walked", "CHECK Dim, Natural, Stays, Lit, Cold;", "EXPECT UNCHECKED Hot;")]
    [InlineData("searched", "", "EXPECT VACUOUS Hot;")]
    [InlineData("long", "", "EXPECT VACUOUS Hot;")]
    [InlineData("walked", "", "EXPECT VACUOUS Hot;")]
    public void A_violated_MODEL_decides_no_other_claim(string manner, string check, string line)
    {
        lamp.Append("INVARIANT Cold : FORALL b IN B : !b.burnt");
        lamp.Append($"INVARIANT Hot : FORALL b IN B : b.level == 2 => b.level > 0\n{line}");
        lamp.Edit("AT MOST 1;", $"AT MOST 1; {check}");
        LampProject.Follow(lamp.Refused("--hashes"));
        if (manner == "long")
            lamp.MarkLong();
        if (manner == "walked")
            lamp.EditLarge(_ =>
                JsonNode.Parse("""{"name":"large","verdict":"violated","violated":"Cold","walks":50}""")!
            );
        lamp.Green("--update");
        lamp.DeleteLine(line);
        Assert.Equal(line, Paste(lamp.Red()));
        lamp.Green();
    }

    [Fact]
    public void A_gap_of_a_skipped_MODEL_must_stay_stated()
    {
        File.WriteAllText(
            lamp.Program,
            """
            PROGRAM Lamp
            ROLE Switch S;
            ROLE Bulb B;
            FAULTS { S BYZANTINE AT MOST 1; }
            RECORD Level { Int value; }
            NODE Switch IN S { TRANSITION Press @@{ PUBLISH [ME, B, NOONE] Level(1); @@} }
            NODE Bulb IN B {
              VAR Int level <- 0;
              TRANSITION Set WHEN [s S == 1, ME, NOONE] Level l @@{ level <- l.value; @@}
            }
            INVARIANT Dim : FORALL b IN B : b.level <= 1
            MODEL small { S = { s1 }; B = { b1 }; INT 0 .. 1; }
            MODEL large { S = { s1, s2 }; B = { b1 }; INT 0 .. 1; LIES Level l {{ WHERE l.value > 7; }} }

            """
        );
        var line = Paste(lamp.Refused("--hashes"));
        lamp.RecordAsLong();
        lamp.Green();
        lamp.DeleteLine(line);
        Assert.Equal(line, Paste(lamp.Red()));
        lamp.Green();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void The_gaps_of_an_earlier_manifest_count_as_stated_until_the_program_changes(int version)
    {
        AddAlarm();
        lamp.Append(Alarm);
        lamp.Green(version == 3 ? ["--update", "--hashes"] : ["--update"]);
        lamp.DeleteLine(Alarm);
        EarlierManifest.Rewrite(lamp.Manifest, version);
        lamp.Green();
        lamp.Green("--update");
        lamp.Append("// A remark.");
        lamp.Green();

        lamp.Edit("b.level >= 0", "b.level >= -1");
        Assert.Equal(Alarm, Paste(lamp.Refused()));
        lamp.Green("--update");
        Assert.DoesNotContain("inherited", File.ReadAllText(lamp.Manifest));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void An_earlier_manifest_excuses_no_new_gap(int version)
    {
        lamp.Green(version == 3 ? ["--update", "--hashes"] : ["--update"]);
        EarlierManifest.Rewrite(lamp.Manifest, version);
        lamp.Edit("WHERE level == 2", "WHERE level == 9");
        Assert.Contains("EXPECT UNFIRED Bulb.Burn;", lamp.Red());
        lamp.Refused();
    }

    // Writing the default bound changes no TLA+, so the manifest is that of the program without it.
    [Fact]
    public void A_violation_of_the_wider_search_is_red_under_an_earlier_manifest()
    {
        lamp.Edit("WHERE level == 2", "WHERE level == 1");
        lamp.Edit("b.level <= 2", "b.level <= 1");
        lamp.Edit("AT MOST 2", "AT MOST 1");
        lamp.Green("--update", "--hashes");
        EarlierManifest.Rewrite(lamp.Manifest, version: 3);
        lamp.Edit("INPUT turn AT MOST 1;", "");
        var report = lamp.Red();
        Assert.Contains("expected holds, found violated", report);
        Assert.DoesNotContain("MOM8105", report);
        lamp.Refused();
    }
}
