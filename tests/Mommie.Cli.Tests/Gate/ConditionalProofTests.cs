using System.Text.Json.Nodes;
using Mommie.Cli.Tests.Commands.Proving;
using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>The gate keeps proofs under the assumptions that a manifest lists.</summary>
[Integration]
public sealed class ConditionalProofTests : IDisposable
{
    private readonly Scratch scratch = new();

    public ConditionalProofTests()
    {
        Write(AssumeTests.Counter);
        Green("--update", "--hashes", "--accept", "Counter/Counter.mommie:bug");
    }

    private string Manifest => scratch.PathOf("specs", "Counter", "manifest.json");

    public void Dispose() => scratch.Dispose();

    private void Write(string program) => scratch.Write("specs/Counter/Counter.mommie", program);

    private void Deploy(string sections) =>
        scratch.Write(
            "specs/Counter/lan.deploy",
            $"DEPLOYMENT lan FOR Counter\n{sections}\n[Authentication]\nP <-> P : HMAC-SHA256;\n"
        );

    private void Edit(Action<JsonNode> edit)
    {
        var manifest = JsonNode.Parse(File.ReadAllText(Manifest))!;
        edit(manifest["programs"]![0]!);
        File.WriteAllText(Manifest, manifest.ToJsonString());
    }

    private void Assume(params string[] conditions) =>
        Edit(entry =>
        {
            entry["proved"] = new JsonArray("Small");
            entry["assume"] = new JsonArray([.. conditions.Select(text => (JsonNode)text)]);
        });

    private string Gate(ExitCode expected, params string[] options)
    {
        var outcome = Tool.Run(["gate", scratch.PathOf("specs"), .. options]);
        Assert.True(outcome.Code == expected, outcome.Output + outcome.Error);
        return outcome.Output + outcome.Error;
    }

    private string Green(params string[] options) => Gate(ExitCode.Ok, options);

    private string Red(params string[] options) => Gate(ExitCode.Refuted, options);

    [Fact]
    public void The_assumption_is_part_of_the_stored_proof()
    {
        Assume("fix");
        Green("--update");
        var output = Green();
        Assert.Contains("INVARIANT Small: proved, given `fix`", output);
        Assert.Contains("1 conditional proof", output);
        Assert.DoesNotContain("wrote", Green("--update"));

        Assume("fix", "f == 0");
        Assert.Contains("MOM8105", Red());
        Assume();
        Assert.Contains("Small is listed as proved, but MODEL bug violates it", Red());
    }

    [Theory]
    [InlineData("fix && !fix", "MOM3204")]
    [InlineData("fix && f * f == 1000000", "MOM3204")]
    [InlineData("fixx", "MOM2")]
    public void A_bad_assumption_is_an_error_of_the_manifest(string condition, string code)
    {
        Assume(condition);
        Assert.Contains($"manifest.json: error {code}", Red("--update"));
    }

    [Theory]
    [InlineData("fix", "[Constants]\nfix = TRUE;", null)]
    [InlineData("fix", "[Constants]\nfix = FALSE;", "which this deployment contradicts")]
    [InlineData("fix", "", "Add `fix = TRUE;` under [Constants]")]
    [InlineData("fix && COUNT(P) > f", "[Constants]\nfix = TRUE; f = 1;\n[Principals]\na : Peer; b : Peer;", null)]
    [InlineData(
        "fix && COUNT(P) > f",
        "[Constants]\nfix = TRUE; f = 2;\n[Principals]\na : Peer; b : Peer;",
        "Name enough"
    )]
    [InlineData("fix && COUNT(P) < 2", "[Constants]\nfix = TRUE;\n[Principals]\na : Peer; b : Peer;", "contradicts")]
    public void A_deployment_must_imply_the_assumption(string condition, string sections, string? complaint)
    {
        Assume(condition);
        Deploy(sections);
        if (complaint is null)
        {
            Green("--update");
            return;
        }

        var before = File.ReadAllText(Manifest);
        var output = Red("--update");
        Assert.Contains("error MOM8116", output);
        Assert.Contains(complaint, output);
        Assert.Equal(before, File.ReadAllText(Manifest));
    }

    [Fact]
    public void An_edit_of_a_recorded_deployment_that_breaks_the_assumption_is_red()
    {
        Assume("fix");
        Deploy("[Constants]\nfix = TRUE;");
        Green("--update");
        Deploy("[Constants]\nfix = FALSE;");
        Assert.Contains("lan.deploy(3,1,3,13): error MOM8116", Red());
    }

    [Fact]
    public void A_conditional_proof_does_not_stand_in_for_a_MODEL()
    {
        Write(
            AssumeTests.Counter.Replace("f = 0;", "f = 0; CHECK Small;", StringComparison.Ordinal)
                + "INVARIANT Natural : FORALL p IN P : p.n >= 0\n"
        );
        Edit(entry => entry["proved"] = new JsonArray("Natural"));
        Green("--update");
        Edit(entry => entry["assume"] = new JsonArray("fix"));
        Assert.Contains("EXPECT UNCHECKED Natural;", Red("--update"));
    }

    [Fact]
    public void A_long_variant_is_searched_again_after_an_edit_of_its_original()
    {
        Edit(entry => entry["models"]![1]!["long"] = true);
        Assert.Contains("MODEL fixed: long, not searched", Green("--update"));
        Write(AssumeTests.Counter.Replace("{ p1 }", "{ p1, p2 }", StringComparison.Ordinal));
        Red();
        Assert.Contains("MODEL fixed: holds", Green("--update"));
    }
}
