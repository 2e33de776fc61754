using System.Text.Json.Nodes;
using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>An update records a loss only if the command names it, and a verdict only for the text that has it.</summary>
public sealed class AcceptanceTests : IDisposable
{
    private const string Large = "Lamp/Lamp.mommie:large";

    private readonly LampProject lamp = new();

    public void Dispose() => lamp.Dispose();

    private void Break() => lamp.Edit("b.level <= 2", "!b.burnt");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_violation_is_recorded_only_by_the_command_that_the_refusal_prints(bool hasHeld)
    {
        if (hasHeld)
            lamp.Green("--update", "--hashes");
        Break();
        var refusal = lamp.Refused("--hashes");
        Assert.Matches($@"(?s)MODEL large: .*violated \(Dim\).*--update --hashes --accept {Large}`.*the run", refusal);
        lamp.Red();
        LampProject.Follow(refusal);
        lamp.Green();
        lamp.Green("--update");
    }

    [Fact]
    public void An_update_refuses_a_deployment_for_a_misspelt_program()
    {
        lamp.Add("Lamp/lan.deploy", "DEPLOYMENT lan FOR Lmap\n");
        var outcome = Tool.Run("gate", Path.GetDirectoryName(lamp.Program)!, "--update");
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Matches("lan.deploy.*MOM8007: this deployment is for Lmap", outcome.Output + outcome.Error);
        Assert.False(File.Exists(lamp.Manifest));
    }

    [Fact]
    public void A_name_accepts_nothing_else()
    {
        lamp.Add("Other lamp/Lamp.mommie", LampProject.Text.Replace("b.level <= 2", "!b.burnt"));
        Break();
        lamp.Refused("--accept", "large", "--accept", "Lamp/Lamp.mommie", "--accept", "Lamp/Lamp.mommie:small");
        var refusal = lamp.Red("--update", "--accept", Large);
        Assert.Contains("--update --accept 'Other lamp/Lamp.mommie:large'`", refusal);
        LampProject.Follow(refusal);
        Assert.Contains($"--accept {Large} names nothing", lamp.Green("--update", "--accept", Large));
        Assert.Contains("needs --update", Tool.Run("gate", "--accept", Large).Error);
    }

    [Fact]
    public void An_accepted_violation_outlasts_an_edit_only_if_the_program_states_it()
    {
        Break();
        lamp.Green("--update", "--hashes", "--accept", Large);
        lamp.Edit("b.level >= 0", "b.level >= -1");
        Assert.Contains("lacks `EXPECT VIOLATED Dim IN large;`", lamp.Refused());
        lamp.Append("EXPECT VIOLATED Dim IN large;");
        lamp.Green("--update");
        lamp.Green();
    }

    [Theory]
    [InlineData("INVARIANT Natural")]
    [InlineData("PROPERTY Stays")]
    [InlineData("REACHABLE Lit")]
    [InlineData("SCENARIO evening")]
    public void A_deleted_claim_is_named_by_the_gate_and_by_the_update(string claim)
    {
        lamp.Green("--update", "--hashes");
        Assert.Contains(claim, File.ReadAllText(lamp.Manifest));
        lamp.DeleteLine(claim);
        var report = lamp.Red();
        Assert.Contains($"{claim} is no longer checked", report);
        Assert.Contains($"{claim} is no longer checked", lamp.Refused());
        LampProject.Follow(report);
        Assert.DoesNotContain(claim, File.ReadAllText(lamp.Manifest));
        lamp.Green();
    }

    [Theory]
    [InlineData(
        "AT MOST 2;",
        "AT MOST 2; CHECK Natural, Stays, Lit;",
        "INVARIANT Dim is no longer checked in MODEL large"
    )]
    [InlineData("MODEL large", "MODEL big", "MODEL large: holds, now gone")]
    public void A_weaker_check_must_be_accepted(string old, string replacement, string message)
    {
        lamp.Green("--update", "--hashes");
        lamp.Edit(old, replacement);
        var refusal = lamp.Refused();
        Assert.Contains(message, refusal);
        LampProject.Follow(refusal);
    }

    [Fact]
    public void An_edited_REACHABLE_needs_an_update()
    {
        lamp.Green("--update", "--hashes");
        lamp.Edit("EXISTS b IN B : b.level == 1", "EXISTS b IN B : b.level == 0");
        Assert.Contains("has changed since the manifest recorded", lamp.Red());
        lamp.Green("--update");
        lamp.Green();
    }

    [Theory]
    [InlineData("b.level <= 2", "b.level <= 1")]
    [InlineData("AT MOST 2", "AT MOST 3")]
    public void An_edited_long_MODEL_keeps_no_verdict(string old, string replacement)
    {
        lamp.RecordAsLong();
        lamp.Edit(old, replacement);
        Assert.Contains("MODEL large: undecided", lamp.Red());
        Assert.Contains("MODEL large: holds, now violated (Dim)", lamp.Refused());
    }

    [Fact]
    public void A_long_MODEL_is_not_searched_for_an_edit_of_another()
    {
        lamp.RecordAsLong();
        lamp.Edit("MODEL small { B = { b1 };", "// Two.\nMODEL small { B = { b1, b2 };");
        lamp.Edit("EXPECT b1.level == 1", "EXPECT b1.level > 0");
        Assert.Contains("MODEL large: long, not searched", lamp.Green("--update"));
        lamp.Green();
    }

    [Fact]
    public void A_long_MODEL_whose_SCENARIO_has_no_run_is_not_recorded()
    {
        lamp.RecordAsLong();
        lamp.Append("SCENARIO never IN large { b1.turn(); EXPECT b1.level == 7; }");
        Assert.Contains("MOM4029", lamp.Refused());
    }

    [Fact]
    public void The_violation_of_a_walked_MODEL_belongs_to_its_hash_too()
    {
        lamp.Edit("WHERE level == 2", "WHERE level == 1");
        lamp.Edit("b.level <= 2", "b.level <= 1");
        lamp.Green("--update", "--hashes", "--accept", Large);
        lamp.EditLarge(_ =>
            JsonNode.Parse("""{ "name": "large", "verdict": "violated", "violated": "Dim", "walks": 50 }""")!
        );
        lamp.Green();
        lamp.Green("--update");
        lamp.Edit("AT MOST 2", "AT MOST 3");
        Assert.Contains("still violated (Dim)", lamp.Refused());
        lamp.Edit("AT MOST 3", "AT MOST 1");
        Assert.Contains("found no violation", lamp.Refused("--accept", Large));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void An_earlier_manifest_keeps_the_verdict_of_a_long_MODEL_only_if_its_modules_are_unchanged(int version)
    {
        lamp.Green(version == 3 ? ["--update", "--hashes"] : ["--update"]);
        lamp.MarkLong();
        EarlierManifest.Rewrite(lamp.Manifest, version);
        Break();
        Assert.Contains("MODEL large: holds, now violated (Dim)", lamp.Refused());
        File.WriteAllText(lamp.Program, "// A remark.\n" + LampProject.Text);
        Assert.Contains("MODEL large: long, not searched", lamp.Green("--update"));
        lamp.Green();
    }

    // Users' gates would turn red, and their updates would search every long MODEL.
    [Fact]
    public void No_release_changes_the_hash_of_a_MODEL() =>
        Assert.Equal(
            "0740c977fc1f7ac375913a7490bf81a323fe126b8b96f8133aa59dd176416ed7",
            Inventory.Of(new SourceText("Lamp.mommie", LampProject.Text)).Models[0].Hash
        );
}
