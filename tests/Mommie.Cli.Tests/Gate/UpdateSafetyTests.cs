using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary><c>gate --update</c> loses nothing that a person wrote, and writes no manifest that the gate cannot read.</summary>
[Integration]
public sealed class UpdateSafetyTests : IDisposable
{
    private const string Deployment = "DEPLOYMENT lan FOR Reports\n[Authentication]\n  W <-> M : HMAC-SHA256;\n";

    private readonly Scratch scratch = new();
    private readonly string program;

    public UpdateSafetyTests()
    {
        Directory.CreateDirectory(scratch.PathOf(".git"));
        program = AddProgram("specs");
    }

    private string Manifest => scratch.PathOf("specs", "kv", "manifest.json");

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("specs/kv/Refinement.tla")]
    [InlineData("specs/kv/setup.cfg")]
    [InlineData("specs/kv/Reports.tla")]
    public void A_hand_written_file_beside_the_program_is_reported_and_kept(string name)
    {
        var own = scratch.Write(name, "mine");
        var outcome = Gate("--update");
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Contains(own, outcome.Output);
        Assert.Equal("mine", File.ReadAllText(own));
    }

    [Theory]
    [InlineData("../../proofs/kv", "proofs/kv/Reports/by-hand.smt2")]
    [InlineData("../../proofs", "proofs/paper/Safety.lean")]
    [InlineData("..", "specs/notes/design.txt")]
    public void A_hand_written_file_among_the_proofs_is_kept(string proofs, string name)
    {
        Update();
        EditManifest(manifest => manifest["proofs"] = proofs);
        var own = scratch.Write(name, "; mine\n");
        Assert.Equal(ExitCode.Refuted, Gate("--update").Code);
        Assert.True(File.Exists(own) && File.Exists(program));
    }

    [Theory]
    [InlineData("specs/kv/Reports.tla", "specs/kv/Refined.tla")]
    [InlineData("proofs/kv/Reports/lan.smt2", "proofs/kv/Reports/edited.smt2")]
    public void A_copy_of_a_generated_file_is_kept(string original, string copy)
    {
        Update();
        File.Copy(scratch.PathOf(original), scratch.PathOf(copy));
        Assert.Equal(ExitCode.Refuted, Gate("--update").Code);
        Assert.True(File.Exists(scratch.PathOf(copy)));
    }

    [Fact]
    public void A_renamed_file_keeps_its_proofs()
    {
        Prove();
        File.Move(program, scratch.PathOf("specs", "kv", "Renamed.mommie"));
        Update();
        Assert.Contains("INVARIANT Truthful: proved", Gate().Output);
    }

    [Fact]
    public void A_hand_written_file_with_the_name_of_a_new_proof_is_kept()
    {
        Update();
        var own = scratch.Write("proofs/kv/Reports/invariants.smt2", "; mine");
        EditManifest(manifest => manifest["programs"]![0]!["proved"] = new JsonArray("Truthful"));
        Assert.Equal(ExitCode.Refuted, Gate("--update").Code);
        Assert.Equal("; mine", File.ReadAllText(own));
    }

    [Fact]
    public void An_edited_copy_with_the_name_of_a_new_model_is_kept()
    {
        Update();
        var own = scratch.Write(
            "specs/kv/MCReports_big.cfg",
            File.ReadAllText(scratch.PathOf("specs", "kv", "MCReports_one.cfg"))
        );
        File.AppendAllText(program, Programs.OneWorker.Replace("MODEL one", "MODEL big", StringComparison.Ordinal));
        Assert.Equal(ExitCode.Refuted, Gate("--update").Code);
        Assert.Contains("MODEL one", File.ReadAllText(own));
    }

    [Fact]
    public void An_entry_with_a_path_is_not_dropped()
    {
        Prove();
        EditManifest(manifest => manifest["programs"]![0]!["file"] = "./Reports.mommie");
        var before = Contents();
        Assert.Equal(ExitCode.Refuted, Gate("--update").Code);
        Assert.Equal(before, Contents());
    }

    [Fact]
    public void Inferred_lemmas_do_not_replace_a_proof_file()
    {
        var own = scratch.Write("out/Reports/Reports.proof", "// mine");
        Assert.Equal(ExitCode.Ok, Tool.Run("prove", program, "--proofs", scratch.PathOf("out")).Code);
        Assert.Equal("// mine", File.ReadAllText(own));
        Assert.True(File.Exists($"{own}.new"));
    }

    [Fact]
    public void Nothing_is_deleted_through_a_symbolic_link()
    {
        Update();
        var copy = scratch.Write(
            "kept/lan.smt2",
            File.ReadAllText(scratch.PathOf("proofs", "kv", "Reports", "lan.smt2"))
        );
        Directory.CreateSymbolicLink(scratch.PathOf("proofs", "kv", "Reports", "link"), scratch.PathOf("kept"));
        Gate("--update");
        Assert.True(File.Exists(copy));
    }

    [Fact]
    public void Two_directories_do_not_share_their_proofs()
    {
        Update();
        AddProgram("examples");
        File.Delete(scratch.PathOf("examples", "kv", "lan.deploy"));
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.PathOf("examples"), "--update").Code);
        Assert.Equal(ExitCode.Ok, Gate().Code);
    }

    [Theory]
    [InlineData("Reports.mommie", "done <- TRUE", "done <- TRU")]
    [InlineData("Reports.mommie", "PROGRAM", "PROGRA")]
    [InlineData("lan.deploy", "SHA256", "SHA265")]
    public void An_error_changes_no_file(string name, string right, string wrong)
    {
        Update();
        var path = scratch.PathOf("specs", "kv", name);
        File.WriteAllText(path, File.ReadAllText(path).Replace(right, wrong, StringComparison.Ordinal));
        var before = Contents();
        Assert.NotEqual(ExitCode.Ok, Gate("--update").Code);
        Assert.Equal(before, Contents());
    }

    [Fact]
    public void A_proof_file_with_an_error_does_not_cost_the_lemmas()
    {
        Prove();
        scratch.Write("specs/kv/Reports.proof", "PROOF FOR Reports\nLEMMA Wrong: 1;\n");
        var before = Contents();
        Assert.Equal(ExitCode.Refuted, Gate("--update").Code);
        Assert.Equal(before, Contents());
    }

    [Fact]
    public void A_deleted_list_of_proofs_fails_under_an_older_semantics()
    {
        Prove();
        EditManifest(manifest =>
        {
            manifest["semantics"] = 8;
            manifest["programs"]![0]!.AsObject().Remove("proved");
        });
        Assert.Equal(ExitCode.Refuted, Gate().Code);
    }

    [Fact]
    public void The_manifest_of_a_deleted_program_is_removed()
    {
        AddProgram("specs/other");
        Update();
        File.Delete(program);
        File.Delete(scratch.PathOf("specs", "kv", "lan.deploy"));
        Assert.Equal(ExitCode.Refuted, Gate("--update").Code);
        Assert.True(File.Exists(Manifest));
        Assert.Contains("now gone", Gate("--update", "--accept", "kv/Reports.mommie").Output);
        Assert.Equal(ExitCode.Ok, Gate().Code);
    }

    [Fact]
    public void An_update_checks_the_entries_that_are_walked()
    {
        Update();
        EditManifest(manifest =>
            manifest["programs"]![0]!["models"]![0] = JsonNode.Parse(
                """{ "name": "one", "verdict": "violated", "violated": "Truthful", "walks": 5 }"""
            )
        );
        Assert.Contains("edit the MODEL's entry", Gate("--update").Output);
    }

    private string AddProgram(string folder)
    {
        scratch.Write($"{folder}/kv/lan.deploy", Deployment);
        return scratch.Write($"{folder}/kv/Reports.mommie", Programs.Reports(Programs.Truthful, Programs.OneWorker));
    }

    private Outcome Gate(params string[] options) => Tool.Run(["gate", scratch.PathOf("specs"), .. options]);

    private void Update() => Assert.Equal(ExitCode.Ok, Gate("--update").Code);

    private void Prove()
    {
        Update();
        EditManifest(manifest => manifest["programs"]![0]!["proved"] = new JsonArray("Truthful"));
        Update();
    }

    private void EditManifest(Action<JsonNode> edit)
    {
        var manifest = JsonNode.Parse(File.ReadAllText(Manifest))!;
        edit(manifest);
        File.WriteAllText(Manifest, manifest.ToJsonString());
    }

    private SortedDictionary<string, string> Contents() =>
        new(
            Directory
                .GetFiles(scratch.Root, "*", SearchOption.AllDirectories)
                .ToDictionary(file => file, File.ReadAllText),
            StringComparer.Ordinal
        );
}
