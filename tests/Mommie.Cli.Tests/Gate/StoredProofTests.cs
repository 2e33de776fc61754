using System.Text;
using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>The gate rechecks the invariants that a manifest lists as proved.</summary>
[Integration]
public sealed class StoredProofTests : IDisposable
{
    private readonly Scratch scratch = new();

    public StoredProofTests()
    {
        scratch.Write(
            "specs/Reports/Reports.mommie",
            Programs.Reports(Programs.Truthful, Programs.Single, Programs.OneWorker)
        );
        Assert.Equal(ExitCode.Ok, Gate("--update").Code);
    }

    private string Program => scratch.PathOf("specs", "Reports", "Reports.mommie");

    private string Manifest => scratch.PathOf("specs", "Reports", "manifest.json");

    private string Lemmas => scratch.PathOf("proofs", "Reports", "Reports", "invariants.lemmas");

    private string Script => Path.ChangeExtension(Lemmas, ".smt2");

    public void Dispose() => scratch.Dispose();

    private Outcome Gate(params string[] options) => Tool.Run(["gate", scratch.PathOf("specs"), .. options]);

    private void List(params string[] invariants)
    {
        var manifest = JsonNode.Parse(File.ReadAllText(Manifest))!;
        manifest["programs"]![0]!["proved"] = new JsonArray([.. invariants.Select(name => (JsonNode)name)]);
        File.WriteAllText(Manifest, manifest.ToJsonString());
    }

    private void OptIn()
    {
        List("Truthful");
        Green(Gate("--update"));
    }

    private static void Green(Outcome outcome) =>
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);

    private static void Red(Outcome outcome, string finding)
    {
        Assert.Contains($"error {finding}", outcome.Output);
        Assert.Equal(ExitCode.Refuted, outcome.Code);
    }

    [Fact]
    public void A_listed_property_is_rechecked_and_its_script_depends_on_its_formula()
    {
        const string Noted = "PROPERTY Noted : FORALL w IN W, m IN M : w.done LEADSTO w IN m.finished";
        File.AppendAllText(Program, $"\n{Noted}\n");
        List("Truthful", "Noted");
        Green(Gate("--update"));
        var outcome = Gate();
        Green(outcome);
        Assert.Contains("  PROPERTY Noted: proved, ", outcome.Output);
        Assert.Contains("    needs finitely many calls of finish", outcome.Output);
        Assert.Contains("1 invariant proof, 1 liveness proof", outcome.Output);
        Assert.Contains("; ==== PROPERTY Noted", File.ReadAllText(Script));

        var text = File.ReadAllText(Program);
        File.WriteAllText(Program, text.Replace("LEADSTO w IN m.finished", "LEADSTO m.finished != {}"));
        Red(Gate(), "MOM8105");
        File.WriteAllText(Program, text.Replace("w.done LEADSTO", "TRUE LEADSTO"));
        Red(Gate(), "MOM8114: the stored lemmas no longer prove Noted");
    }

    [Fact]
    public void A_listed_invariant_is_rechecked_from_its_lemmas_and_never_inferred()
    {
        Assert.DoesNotContain("proved", File.ReadAllText(Manifest));
        List("Truthful");
        Red(Gate(), "MOM8106");
        Green(Gate("--update"));
        var outcome = Gate();
        Green(outcome);
        Assert.Contains("  INVARIANT Truthful: proved, ", outcome.Output);
        Assert.DoesNotContain("wrote ", Gate("--update").Output);

        File.AppendAllText(Script, "(assert false)\n");
        Red(Gate(), "MOM8105");
        File.WriteAllText(Lemmas, "");
        Red(Gate(), "MOM8114: the stored lemmas no longer prove Truthful");
    }

    [Fact]
    [Long]
    public void A_bug_that_no_MODEL_shows_fails_the_gate_and_an_update_keeps_the_files()
    {
        OptIn();
        var lemmas = File.ReadAllText(Lemmas);
        File.WriteAllText(Program, File.ReadAllText(Program).Replace("finished UNION { w }", "W"));
        Red(Gate(), "MOM8114");
        Red(Gate("--update"), "MOM8103: the manifest lists Truthful as proved, but it is refuted");
        Assert.Equal(lemmas, File.ReadAllText(Lemmas));
        Assert.Contains("\"Truthful\"", File.ReadAllText(Manifest));
    }

    [Fact]
    [Long]
    public void An_update_repairs_damaged_files_and_removes_unlisted_ones()
    {
        OptIn();
        foreach (
            var damage in new Action[] { () => File.Delete(Lemmas), () => File.WriteAllText(Lemmas, "((\u0001 :") }
        )
        {
            damage();
            Assert.Equal(ExitCode.Refuted, Gate().Code);
            Green(Gate("--update"));
            Green(Gate());
        }

        List("Gone");
        Red(Gate(), "MOM8016");
        List();
        Red(Gate(), "MOM8107");
        Green(Gate("--update"));
        Assert.False(File.Exists(Lemmas) || File.Exists(Script));
    }

    [Fact]
    [Long]
    public void Encodings_line_ends_and_comments_do_not_affect_a_stored_proof()
    {
        OptIn();
        File.AppendAllText(Program, "// a comment\n");
        foreach (
            var (encoding, lineEnd) in new[]
            {
                (Encoding.UTF8, "\r\n"),
                (Encoding.Unicode, "\r\n"),
                (Encoding.UTF32, "\r"),
            }
        )
        {
            foreach (var file in new[] { Lemmas, Script })
                File.WriteAllText(file, File.ReadAllText(file).ReplaceLineEndings(lineEnd), encoding);
            Green(Gate());
        }
    }
}
