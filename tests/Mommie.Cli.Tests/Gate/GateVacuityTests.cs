using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.Gate;

public sealed class GateVacuityTests : IDisposable
{
    private readonly Scratch scratch = new();

    private string Specs => scratch.PathOf("specs");

    private string Manifest => scratch.PathOf("specs", "Lamp", "manifest.json");

    public void Dispose() => scratch.Dispose();

    private Outcome Gate(params string[] options) => Tool.Run(["gate", Specs, .. options]);

    // The state count is the same for every threshold.
    private void Record(int threshold)
    {
        scratch.Write(
            "specs/Lamp/Lamp.mommie",
            $$"""
            PROGRAM Lamp
            ROLE Bulb B;
            NODE Bulb IN B {
              VAR Int level <- 0;
              TRANSITION Light WHERE level == 0 @@{ level <- 1; @@}
            }
            PROPERTY Stays : FORALL b IN B : (EVENTUALLY b.level == {{threshold}}) => (EVENTUALLY ALWAYS b.level > 0)
            MODEL m { B = { b1 }; }
            {{(threshold == 1 ? "" : "EXPECT VACUOUS Stays;")}}
            """
        );
        Assert.Equal(ExitCode.Ok, Gate("--update").Code);
    }

    [Fact]
    public void A_scenario_without_a_match_fails_the_gate_although_its_MODEL_is_only_walked()
    {
        var program = scratch.Write(
            "specs/Lamp/Lamp.mommie",
            """
            PROGRAM Lamp
            ROLE Bulb B;
            NODE Bulb IN B { VAR Bool lit <- FALSE; TRANSITION Light @@{ lit <- TRUE; @@} }
            INVARIANT Dark : FORALL b IN B : !b.lit
            MODEL m { B = { b1 }; }
            """
        );
        Gate("--update", "--accept", "Lamp/Lamp.mommie:m");
        File.AppendAllText(program, "\nSCENARIO failing IN m { b1.Light; EXPECT !b1.lit; }");
        var manifest = JsonNode.Parse(File.ReadAllText(Manifest))!;
        manifest["programs"]![0]!["models"] = JsonNode.Parse(
            """[{ "name": "m", "verdict": "violated", "violated": "Dark", "walks": 10 }]"""
        );
        File.WriteAllText(Manifest, manifest.ToJsonString());
        var outcome = Gate();
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Contains("error MOM4029", outcome.Output);
    }

    [Theory]
    [InlineData(1, 2, "has become vacuous")]
    [InlineData(2, 1, "is no longer vacuous")]
    public void A_change_of_vacuity_fails_the_gate(int before, int after, string message)
    {
        Record(before);
        var manifest = File.ReadAllText(Manifest);
        Record(after);
        File.WriteAllText(Manifest, manifest);
        var outcome = Gate();
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Contains($"error MOM8115: MODEL m: `Stays: EVENTUALLY b.level == 2` {message}", outcome.Output);
    }

    [Fact]
    public void Recorded_vacuity_fails_only_the_strict_gate()
    {
        Record(1);
        Assert.Equal(ExitCode.Ok, Gate("--strict").Code);
        Record(2);
        Assert.Equal(ExitCode.Ok, Gate().Code);
        var strict = Gate("--strict");
        Assert.Equal(ExitCode.Refuted, strict.Code);
        Assert.Contains("error MOM4016", strict.Output);
    }

    [Fact]
    public void A_recorded_violation_hides_no_dead_transition_from_the_strict_gate()
    {
        scratch.Write(
            "specs/Lamp/Lamp.mommie",
            """
            PROGRAM Lamp
            ROLE Bulb B;
            NODE Bulb IN B {
              VAR Int level <- 0;
              TRANSITION Light WHERE level == 0 @@{ level <- 1; @@}
              TRANSITION Brighten WHERE level == 1 @@{ level <- 2; @@}
              TRANSITION Burst WHERE level == 9 @@{ level <- 0; @@}
            }
            INVARIANT Dark : FORALL b IN B : b.level == 0
            MODEL m { B = { b1 }; }
            """
        );
        Gate("--update", "--accept", "Lamp/Lamp.mommie:m");
        Assert.Equal(ExitCode.Ok, Gate().Code);
        var findings = Gate("--strict").Output.Split('\n');
        Assert.Contains("Bulb.Burst", Assert.Single(findings, line => line.Contains("error MOM4019")));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_manifest_from_before_vacuity_was_recorded_stays_green(int version)
    {
        Record(2);
        var manifest = JsonNode.Parse(File.ReadAllText(Manifest))!.AsObject();
        Assert.True(manifest["programs"]![0]!["models"]![0]!.AsObject().Remove("vacuous"));
        File.WriteAllText(Manifest, manifest.ToJsonString());
        EarlierManifest.Rewrite(Manifest, version);

        var outcome = Gate();
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Contains("MOM8113", outcome.Output);
        Assert.Equal(ExitCode.Refuted, Gate("--strict").Code);
    }
}
