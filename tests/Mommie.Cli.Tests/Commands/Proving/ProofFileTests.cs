using System.Text.Json.Nodes;
using Mommie.Cli.Tests.LanguageServer;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

public sealed class ProofFileTests : IDisposable
{
    private const string Reported = "LEMMA Reported : FORALL [w, _, _] Done : w.done\n";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private static void Expect(ExitCode code, string pattern, Outcome outcome)
    {
        Assert.Matches(pattern, outcome.Output + outcome.Error);
        Assert.Equal(code, outcome.Code);
    }

    private string Save(string items)
    {
        scratch.Write("specs/Reports/Reports.proof", "PROOF OF Reports\n" + items);
        return scratch.Write("specs/Reports/Reports.mommie", Programs.Reports(Programs.Truthful, Programs.OneWorker));
    }

    [Fact]
    public void A_proof_file_is_found_and_the_lemmas_that_it_used_are_recorded()
    {
        var program = Save(Reported + "LEMMA Truthful\n");
        Expect(ExitCode.Ok, "Truthful +proved for every size +1 written", Tool.Run("prove", program, "--no-cache"));
        Assert.Contains(
            "Truthful AT Manager.Note USING Reported",
            File.ReadAllText(Path.ChangeExtension(program, ".uses"))
        );
        Expect(
            ExitCode.Ok,
            "Truthful +Manager.Note +holds +Reported",
            Tool.Run("prove", program, "--no-cache", "--lemma", "Truthful", "--step", "Note")
        );
    }

    [Fact]
    [Long]
    public void A_false_lemma_is_refuted_by_verify_and_by_prove()
    {
        var program = Save("LEMMA Idle : FORALL w IN W : !w.done\n");
        Assert.Equal(ExitCode.Ok, Tool.Run("verify", program).Code);
        Expect(ExitCode.Refuted, "Idle is violated", Tool.Run("verify", program, "--lemmas"));
        Expect(ExitCode.Refuted, "Idle +refuted", Tool.Run("prove", program, "--no-cache", "--time-limit", "20s"));
    }

    [Fact]
    [Integration]
    public void Inferred_lemmas_are_written_as_a_proof_file_that_proves_the_program()
    {
        var program = scratch.Write("Reports.mommie", Programs.Reports(Programs.Truthful));
        Assert.Equal(ExitCode.Ok, Tool.Run("prove", program, "--proofs", scratch.Root).Code);
        File.Copy(scratch.PathOf("Reports", "Reports.proof"), scratch.PathOf("Reports.proof"));
        Expect(ExitCode.Ok, "Truthful +proved for every size +1 written", Tool.Run("prove", program, "--no-cache"));
    }

    [Fact]
    [Long]
    public void Inferred_lemmas_about_a_pattern_over_several_types_can_be_adopted()
    {
        const string Text = """
            PROGRAM Either
            ROLE Peer P;
            RECORD Vote { Int r; Bool yes; }
            RECORD Skip { Int r; }
            NODE Peer IN P {
              VAR Int round <- 0;
              VAR Int seen <- 0;
              INPUT vote();
              TRANSITION Cast ON vote() @@{ round <- round + 1; PUBLISH [ME, P, P] Vote(round, TRUE); PUBLISH [ME, P, P] Skip(round + 1); @@}
              TRANSITION See WHEN [P >= 2, _, P] (Vote | Skip) m WHERE m.r > seen @@{ seen <- m.r; @@}
            }
            INVARIANT Reached : FORALL p IN P : p.seen == 0 || EXISTS q IN P : q.round + 1 >= p.seen
            """;
        var program = scratch.Write("Either.mommie", Text);
        Assert.Equal(ExitCode.Ok, Tool.Run("prove", program, "--proofs", scratch.Root).Code);
        var proof = File.ReadAllText(scratch.PathOf("Either", "Either.proof"));
        Assert.DoesNotContain("not expressible", proof);
        scratch.Write(
            "Either.proof",
            proof
                + "LEMMA Counts : FORALL p IN P : p.round >= 0\n"
                + "LEMMA Kinds : FORALL [p, _, _] Skip_or_Vote m : m.kind == is_Skip => m.r > 1\n"
                + "LEMMA Both : FORALL [p, _, _] (Vote | Skip) m : m.r > 0\n"
        );
        Expect(ExitCode.Ok, @"Reached +proved for every size +\d+ written", Tool.Run("prove", program, "--no-cache"));
    }

    [Fact]
    public void A_counterexample_to_induction_shows_the_records_of_the_program()
    {
        const string Text = """
            PROGRAM Either
            ROLE Peer P;
            RECORD Aye { Int view; }
            RECORD Nay { Int view; }
            NODE Peer IN P {
              VAR Int view <- 0;
              INPUT say();
              TRANSITION Say ON say() @@{ PUBLISH [ME, P, NOONE] Aye(1); PUBLISH [ME, P, NOONE] Nay(1); @@}
              TRANSITION Follow WHEN [_, ME, NOONE] (Aye | Nay) m @@{ view <- m.view; @@}
            }
            INVARIANT Small : FORALL p IN P : p.view < 3
            """;
        var outcome = Tool.Run("prove", scratch.Write("Either.mommie", Text), "--no-infer", "--no-cache");
        Expect(ExitCode.Undecided, @"Follow\(m = (Aye|Nay) \{ view = ", outcome);
        Assert.DoesNotContain("_or_", outcome.Output + outcome.Error);
    }

    [Fact]
    [Integration]
    public void The_gate_rechecks_a_proof_file()
    {
        Save(Reported);
        string[] gate = ["gate", scratch.PathOf("specs")];
        Assert.Equal(ExitCode.Ok, Tool.Run([.. gate, "--update"]).Code);
        var path = scratch.PathOf("specs", "Reports", "manifest.json");
        var manifest = JsonNode.Parse(File.ReadAllText(path))!;
        manifest["programs"]![0]!["proved"] = new JsonArray("Truthful");
        File.WriteAllText(path, manifest.ToJsonString());
        Assert.Equal(ExitCode.Ok, Tool.Run([.. gate, "--update"]).Code);
        Expect(ExitCode.Ok, "INVARIANT Truthful: proved", Tool.Run(gate));
        Save("");
        Expect(ExitCode.Refuted, "MOM8114: the proof file no longer proves Truthful", Tool.Run(gate));
    }

    [Fact]
    public async Task The_editor_checks_a_proof_file_against_its_program_and_proves_with_it()
    {
        await using var editor = await Editor.StartAsync();
        const string Program = "file:///nowhere/Reports.mommie";
        const string Proof = "file:///nowhere/Reports.proof";
        await editor.OpenAsync(Program, Programs.Reports(Programs.Truthful));
        await editor.OpenAsync(Proof, "PROOF OF Reports\n" + Reported + "COROLLARY Untold\n");
        Assert.Equal(["MOM2704"], (await editor.DiagnosticsAsync(Proof, 1)).Select(d => (string?)d!["code"]));

        var lens = (await editor.AskAboutAsync("textDocument/codeLens", Program))![0]!["command"]!;
        await editor.OpenAsync(Proof, "PROOF OF Other\n");
        Assert.Contains(
            "a proof of Other",
            (string?)await editor.AskAsync("workspace/executeCommand", lens.DeepClone())
        );
    }
}
