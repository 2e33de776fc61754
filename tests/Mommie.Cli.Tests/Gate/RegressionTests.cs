using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.Gate;

public sealed class RegressionTests : IDisposable
{
    private const string Deployment = "DEPLOYMENT lan FOR Reports\n[Authentication]\n  W <-> M : HMAC-SHA256;\n";

    private readonly Scratch scratch = new();
    private readonly string program;
    private readonly string deployment;

    public RegressionTests()
    {
        Directory.CreateDirectory(scratch.PathOf("repository", ".git"));
        program = scratch.Write("repository/Reports.mommie", Programs.Reports(Programs.Truthful, Programs.OneWorker));
        deployment = scratch.Write("repository/lan.deploy", Deployment);
    }

    public void Dispose() => scratch.Dispose();

    private static void Edit(string path, string old, string replacement) =>
        File.WriteAllText(path, File.ReadAllText(path).Replace(old, replacement, StringComparison.Ordinal));

    private Outcome Gate(params string[] options) => Tool.Run(["gate", scratch.PathOf("repository"), .. options]);

    private void Update() => Assert.Equal(ExitCode.Ok, Gate("--update").Code);

    private JsonNode FirstResult() => JsonNode.Parse(Gate("--format", "sarif").Output)!["runs"]![0]!["results"]![0]!;

    [Fact]
    public void A_new_manifest_at_the_top_of_a_repository_keeps_its_proofs_inside()
    {
        Update();
        Assert.Equal([scratch.PathOf("repository")], Directory.GetFileSystemEntries(scratch.Root));
        Directory.Move(scratch.PathOf("repository"), scratch.PathOf("clone"));
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.PathOf("clone")).Code);
    }

    [Fact]
    [Integration]
    public void A_new_manifest_takes_no_directory_that_has_other_files()
    {
        var notes = scratch.Write("repository/proofs/repository/notes.txt", "mine");
        foreach (var folder in (string[])["a/same", "b/same"])
        {
            scratch.Write($"repository/{folder}/Reports.mommie", File.ReadAllText(program));
            scratch.Write($"repository/{folder}/{folder[0]}.deploy", Deployment);
        }

        Update();
        Assert.True(File.Exists(notes));
        Assert.Equal(ExitCode.Ok, Gate().Code);
    }

    [Fact]
    public void A_violated_model_is_shown_with_its_run()
    {
        Update();
        Edit(program, "done <- TRUE; ", "");
        var outcome = Gate();
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Matches(@"(?s)expected holds, found violated.*the run, 2 steps.*m1: Note", outcome.Output);
        Assert.DoesNotContain("gate --update", outcome.Output);
        Assert.Equal(2, FirstResult()["codeFlows"]![0]!["threadFlows"]![0]!["locations"]!.AsArray().Count);
    }

    [Fact]
    public void A_refuted_deployment_is_shown_with_its_attack()
    {
        Update();
        Edit(deployment, "HMAC-SHA256", "Plain");
        var outcome = Gate();
        Assert.Matches(@"(?s)expected proved, found refuted.*attack:\s+1\. ", outcome.Output);
        Assert.DoesNotContain("gate --update", outcome.Output);
        Assert.NotNull(FirstResult()["codeFlows"]);
    }

    [Fact]
    [Long]
    public void A_lost_proof_is_shown_with_its_counterexample()
    {
        Edit(program, Programs.OneWorker, "");
        Gate("--update");
        var path = scratch.PathOf("repository", "manifest.json");
        var manifest = JsonNode.Parse(File.ReadAllText(path))!;
        manifest["programs"]![0]!["proved"] = new JsonArray("Truthful");
        File.WriteAllText(path, manifest.ToJsonString());
        Update();
        Edit(program, "done <- TRUE; ", "");
        Assert.Matches(@"(?s)MOM8114.*fix: `mommie prove.*counterexample to induction", Gate().Output);
        Assert.NotNull(FirstResult()["codeFlows"]);
    }

    [Fact]
    public void An_update_names_each_changed_verdict()
    {
        Update();
        Edit(program, "done <- TRUE; ", "");
        Edit(deployment, "HMAC-SHA256", "Plain");
        var output = Gate("--update", "--accept", "Reports.mommie:one", "--accept", "lan.deploy").Output;
        Assert.Contains("MODEL one: holds, now violated (Truthful)", output);
        Assert.Contains("lan.deploy: proved, now refuted", output);
        Assert.Contains("2 verdicts changed", output);
        Assert.DoesNotContain("changed", Gate("--update").Output);
        File.Delete(deployment);
        Assert.Contains("lan.deploy: refuted, now gone", Gate("--update").Output);
    }

    [Fact]
    public void A_refuted_deployment_is_not_said_to_preserve_anything()
    {
        Assert.Contains("deployments preserve", Tool.Run("verify", program, "--no-models", "--no-advice").Output);
        Edit(deployment, "HMAC-SHA256", "Plain");
        Assert.DoesNotContain("preserve", Tool.Run("verify", program, "--no-models", "--no-advice").Output);
    }
}
