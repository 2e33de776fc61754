using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Gate;
using Mommie.Tooling.Input;
using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>A manifest that keeps hashes guards what one that keeps text does, and ignores comments.</summary>
[Integration]
public sealed class HashTests : IDisposable
{
    private readonly Scratch scratch = new();
    private readonly string program;
    private readonly string deployment;

    public HashTests()
    {
        program = scratch.Write("specs/Counter/Counter.mommie", Programs.Counter(Programs.Holding));
        deployment = scratch.Write("specs/Counter/lan.deploy", Programs.Proved);
    }

    private string Manifest => scratch.PathOf("specs", "Counter", "manifest.json");

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void Switching_removes_the_text_and_emit_writes_the_same_again()
    {
        Green("--update");
        Assert.DoesNotContain("hashes", File.ReadAllText(Manifest));
        var text = Generated("specs", "proofs");
        Assert.Contains("lan.smt2", text.Keys);

        Green("--update", "--hashes");
        Assert.Empty(Generated("specs", "proofs"));
        Assert.DoesNotContain("wrote ", Green("--update"));
        Green("--emit", scratch.PathOf("out"));
        Assert.Equal(text, Generated("out"));

        EditManifest(manifest => manifest.AsObject().Remove("hashes"));
        Red("MOM8106");
        Green("--update");
        Assert.Equal(text, Generated("specs", "proofs"));
    }

    [Fact]
    public void Comments_and_blank_lines_change_no_hash_and_leave_examples_valid()
    {
        Green("--update", "--hashes");
        EditManifest(manifest => manifest["programs"]![0]!["keep"] = new JsonArray("*"));
        Green("--update");
        var before = File.ReadAllText(Manifest);

        File.WriteAllText(program, Commented(File.ReadAllText(program)));
        File.WriteAllText(deployment, File.ReadAllText(deployment).Replace("\n", " // a remark\n\n"));
        var script = scratch.PathOf("proofs", "Counter", "Counter", "lan.smt2");
        File.WriteAllText(script, File.ReadAllText(script).ReplaceLineEndings("\r\n"));
        Green();
        Green("--update");
        Assert.Equal(before, File.ReadAllText(Manifest));
    }

    [Theory]
    [Long]
    [InlineData("Pbft/Pbft")]
    [InlineData("PrimaryBackup/PrimaryBackup")]
    public void The_canonical_modules_are_the_emitted_ones_without_comments(string name)
    {
        var path = Repository.PathOf("specs", name + ".mommie");
        var source = new Files(Stream.Null).ReadProgram(path);
        var canonical = TlaEmitter.EmitCanonical(source).Files;
        Assert.Equal(TlaEmitter.Emit(source, []).Files.Select(f => f.Name), canonical.Select(f => f.Name));
        Assert.Equal(canonical, TlaEmitter.EmitCanonical(new SourceText(path, Commented(source.Text))).Files);
    }

    [Fact]
    public void A_changed_module_or_obligation_names_the_program_and_the_output()
    {
        Green("--update", "--hashes");
        var original = File.ReadAllText(program);
        // The verdict, the state count and the obligations stay the same.
        Edit(program, "n.count <= 2", "n.count <= 3");
        Assert.Matches(@"Counter\.mommie.*MOM8105.*hashes: Counter\.tla\b", Red("MOM8105"));

        File.WriteAllText(program, original);
        Edit(deployment, "HMAC-SHA256", "HMAC-SHA512");
        Assert.Matches(@"Counter\.mommie.*MOM8105.*hashes: lan\.smt2\b", Red("MOM8105"));

        File.WriteAllText(deployment, Programs.Refuted);
        Red("MOM8103");
    }

    [Fact]
    public void A_deleted_hash_is_a_finding_unless_an_older_release_wrote_the_manifest()
    {
        Green("--update", "--hashes");
        EditManifest(manifest => manifest["programs"]![0]!["hashes"]!.AsObject().Remove("Counter.tla"));
        Assert.Contains("Counter.tla (new)", Red("MOM8105"));
        EditManifest(manifest => manifest["semantics"] = 1);
        Assert.Contains("MOM8113", Green());
    }

    [Fact]
    public void An_example_is_guarded_and_a_mistyped_one_is_reported()
    {
        Green("--update", "--hashes");
        EditManifest(manifest => manifest["programs"]![0]!["keep"] = new JsonArray("Counter.tla"));
        Red("MOM8106");
        Green("--update");
        Assert.Equal(["Counter.tla"], Generated("specs", "proofs").Keys);

        Edit(scratch.PathOf("specs", "Counter", "Counter.tla"), "<= 2", "<= 3");
        Red("MOM8105");
        Green("--update");
        EditManifest(manifest => manifest["programs"]![0]!["keep"]!.AsArray().Add("Countre.tla"));
        Assert.Contains("Countre.tla", Red("MOM8106"));
        EditManifest(manifest => manifest["programs"]![0]!["keep"] = new JsonArray("Countre.tla"));
        Assert.Equal(ExitCode.Refuted, Gate("--update").Code);
        Assert.Equal(["Counter.tla"], Generated("specs", "proofs").Keys);
    }

    [Fact]
    public void A_proved_invariant_cannot_be_dropped_or_weakened_unnoticed()
    {
        File.Delete(program);
        File.Delete(deployment);
        var reports = scratch.Write("specs/Counter/Reports.mommie", Programs.Reports(Programs.Truthful));
        Assert.Contains("error MOM4013", Gate("--update", "--hashes").Output);
        EditManifest(manifest => manifest["programs"]![0]!["proved"] = new JsonArray("Truthful"));
        Green("--update");
        Assert.Equal(["invariants.lemmas"], Generated("specs", "proofs").Keys);

        File.WriteAllText(reports, Commented(File.ReadAllText(reports)));
        Green("--emit", scratch.PathOf("out"));
        Assert.Contains("(check-sat)", Generated("out")["invariants.smt2"]);

        var own = scratch.Write("proofs/Counter/Reports/invariants.smt2", "; hand-written");
        EditManifest(manifest => manifest["programs"]![0]!["keep"] = new JsonArray("*.smt2"));
        Assert.Contains("MOM8004", Gate("--update").Output);
        Assert.Equal("; hand-written", File.ReadAllText(own));
        File.Delete(own);
        EditManifest(manifest => manifest["programs"]![0]!.AsObject().Remove("keep"));

        EditManifest(manifest => manifest["semantics"] = 1);
        var original = File.ReadAllText(reports);
        Edit(reports, "INVARIANT Truthful :", "INVARIANT Truthful : TRUE ||");
        Assert.Contains("invariants.smt2", Red("MOM8105"));

        File.WriteAllText(reports, original);
        EditManifest(manifest => manifest["programs"]![0]!.AsObject().Remove("proved"));
        Assert.Contains("invariants.smt2 (no longer generated)", Red("MOM8105"));
    }

    [Fact]
    public void A_new_manifest_follows_the_others_and_a_renamed_program_keeps_its_marks()
    {
        Green("--update", "--hashes");
        EditManifest(manifest => manifest["programs"]![0]!["models"]![0]!["long"] = true);
        File.Move(program, scratch.PathOf("specs", "Counter", "Renamed.mommie"));
        scratch.Write("specs/Other/Counter.mommie", Programs.Counter(Programs.Holding));
        Green("--update");
        Assert.Empty(Generated("specs", "proofs"));
        Assert.Contains("\"long\": true", File.ReadAllText(Manifest));
    }

    [Fact]
    public void Emit_spares_the_users_files_and_hashes_needs_update()
    {
        Assert.Contains("needs --update", Gate("--hashes").Error);
        Green("--update", "--hashes");
        var own = scratch.Write("out/Counter/Counter/Counter.tla", "hand-written");
        Assert.Equal(ExitCode.Refuted, Gate("--emit", scratch.PathOf("out")).Code);
        Assert.Equal("hand-written", File.ReadAllText(own));
    }

    [Fact]
    public void Emit_never_refreshes_committed_text()
    {
        Green("--update");
        Edit(program, "n.count <= 2", "n.count <= 3");
        Assert.Contains(
            "MOM8004",
            Tool.Run("gate", scratch.PathOf("specs", "Counter"), "--emit", scratch.PathOf("specs")).Output
        );
        Red("MOM8105");

        Green("--update", "--hashes");
        Assert.Contains("MOM8004", Gate("--emit", scratch.PathOf("proofs")).Output);
        Green("--emit", scratch.PathOf("out"));
        Green("--emit", scratch.PathOf("out"));
    }

    [Fact]
    public void Switching_to_text_spares_a_script_that_the_user_wrote()
    {
        Green("--update", "--hashes");
        var own = scratch.Write("proofs/Counter/Counter/lan.smt2", "hand-written");
        EditManifest(manifest => manifest.AsObject().Remove("hashes"));
        Assert.Contains("MOM8004", Gate("--update").Output);
        Assert.Equal("hand-written", File.ReadAllText(own));
    }

    [Fact]
    public void A_script_that_is_no_longer_kept_is_removed_unless_it_was_edited()
    {
        Green("--update", "--hashes");
        EditManifest(manifest => manifest["programs"]![0]!["keep"] = new JsonArray("lan.smt2", "obligations.json"));
        Green("--update");
        File.AppendAllText(scratch.PathOf("proofs", "Counter", "Counter", "lan.smt2"), "; a note\n");
        EditManifest(manifest => manifest["programs"]![0]!.AsObject().Remove("keep"));
        Assert.Contains("MOM8107", Gate("--update").Output);
        Assert.Equal(["lan.smt2"], Generated("proofs").Keys);
    }

    [Fact]
    public void Manifests_under_two_directories_do_not_share_their_proofs()
    {
        Green("--update", "--hashes");
        scratch.Write("more/Counter/Counter.mommie", Programs.Counter(Programs.Holding));
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.PathOf("more"), "--update", "--hashes").Code);
        Assert.Contains("proofs/Counter-2", File.ReadAllText(scratch.PathOf("more", "Counter", "manifest.json")));

        var lemmas = scratch.Write("proofs/Counter/Counter/invariants.lemmas", "; MOMMIE lemmas, format 1.\n");
        Gate("--update");
        Assert.True(File.Exists(lemmas));
    }

    [Theory]
    [InlineData("VAR Bool done <- FALSE;", "!done @@{ done <- TRUE;", "p.done")]
    [InlineData("DEADLINE done;", "PASSED(done) @@{ done <- wait;", "TRUE")]
    public void A_stable_member_after_a_pattern_is_hashed_as_stable(string member, string firing, string claim)
    {
        var source = $$$"""
            PROGRAM Votes
            ROLE Peer P;
            FAULTS { P RESTART; }
            DURATION wait;
            RECORD Vote { }
            NODE Peer IN P {
              TRANSITION Hear WHEN [_, ME, _] Vote
              STABLE {{{member}}}
              TRANSITION Finish WHERE {{{firing}}} PUBLISH [ME, P, NOONE] Vote(); @@}
            }
            INVARIANT Durable : FORALL p IN P : PUBLISHED [p, _, _] Vote => {{{claim}}}
            MODEL one { P = { p1 }; RESTARTS AT MOST 1; }
            """;
        static string Module(string text) =>
            TlaEmitter.EmitCanonical(new SourceText("Votes.mommie", text)).Files[0].Text;
        static string WithoutComments(string module) => Regex.Replace(module, @"\\\*.*", "");

        Assert.NotEqual(
            WithoutComments(Module(source)),
            WithoutComments(Module(source.Replace("Vote\n  STABLE", "Vote STABLE")))
        );
    }

    [Fact]
    public void An_assumption_of_an_obligation_that_shares_its_script_is_hashed()
    {
        File.Delete(program);
        scratch.Write(
            "specs/Counter/Two.mommie",
            """
            PROGRAM Two
            ROLE Author A;
            ROLE Store S;
            RECORD X { }
            RECORD Y { }
            NODE Author IN A {
              INPUT go();
              TRANSITION Go ON go() @@{ PUBLISH [ME, S, NOONE] X(); PUBLISH [ME, S, NOONE] Y(); @@}
            }
            NODE Store IN S {
              VAR Int last <- 0;
              TRANSITION HearX WHEN [a A == 1, ME, NOONE] X x @@{ last <- 1; @@}
              TRANSITION HearY WHEN [a A == 1, ME, NOONE] Y y @@{ last <- 2; @@}
            }
            """
        );
        File.WriteAllText(
            deployment,
            """
            MECHANISM MINE(hash) {
              KEY k(issuer, verifier) HELD BY issuer, verifier;
              TOKEN MADE WITH k CHECKED WITH k COVERS (program, deployment, epoch, issuer, V, A, type, content);
              CLASS "Namespace.Type";
            }
            MECHANISM M1 = MINE(SHA-256);
            MECHANISM M2 = MINE(SHA-256);
            DEPLOYMENT lan FOR Two
            [Authentication]
              X: A -> S : M1;
              Y: A -> S : M2;
            """
        );
        Green("--update", "--hashes");
        Edit(deployment, "M2 = MINE(SHA-256)", "M2 = MINE(SHA-1)");
        Assert.Contains("lan.smt2", Red("MOM8105"));
    }

    [Fact]
    public void A_doc_comment_does_not_change_what_a_proof_file_stands_for()
    {
        static string Lemmas(string comment) =>
            InvariantCertificate.LemmasOf(new SourceText("P.proof", $"PROOF OF P\n{comment}LEMMA Trivial : TRUE\n"));

        Assert.Equal(Lemmas(""), Lemmas("/// Documented.\n// A remark.\n"));
    }

    [Theory]
    [InlineData("A == Assert(x, \"m (P.mommie:10)\")\n       = TRUE", true)]
    [InlineData("\\* A comment.\r\nA == Assert(x, \"m (P.mommie:8)\") = TRUE", true)]
    [InlineData("A == Assert(x, \"m (P.mommie:8)\")\n       = TRUE", false)]
    [InlineData("A == Assert(x, \"m (P.mommie:10)\") = /\\ TRUE", false)]
    [InlineData("A == Assert(y, \"m (P.mommie:10)\") = TRUE", false)]
    public void Only_a_wider_line_number_excuses_another_layout_of_a_copy(string committed, bool isEquivalent) =>
        Assert.Equal(
            isEquivalent,
            KeptCopy.IsEquivalent("P.tla", committed, "A == Assert(x, \"m (P.mommie:9)\") = TRUE")
        );

    [Fact]
    public void A_line_number_in_a_comment_can_move_a_line_break_too() =>
        Assert.True(KeptCopy.IsEquivalent("P.tla", "A == x  \\* P.mommie:9", "A ==  \\* P.mommie:10\n  x"));

    // Enough lines that line numbers gain a digit, and each kind of comment.
    private static string Commented(string source) =>
        new string('\n', 1000)
        + source
            .Replace("\n", "\n\n/* block */ // line\n")
            .Replace("  TRANSITION ", "  /// Documented.\n  TRANSITION ")
            .Replace("\nINVARIANT ", "\n/// Documented.\nINVARIANT ")
            .Replace("\nMODEL ", "\n/// Documented.\nMODEL ");

    private static void Edit(string path, string old, string replacement)
    {
        var text = File.ReadAllText(path);
        Assert.Contains(old, text);
        File.WriteAllText(path, text.Replace(old, replacement));
    }

    private void EditManifest(Action<JsonNode> edit)
    {
        var manifest = JsonNode.Parse(File.ReadAllText(Manifest))!;
        edit(manifest);
        File.WriteAllText(Manifest, manifest.ToJsonString());
    }

    private Dictionary<string, string> Generated(params string[] folders) =>
        folders
            .Select(folder => scratch.PathOf(folder))
            .Where(Directory.Exists)
            .SelectMany(folder => Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
            .Where(file =>
                Path.GetExtension(file) is not (".mommie" or ".deploy" or ".emitted")
                && !file.EndsWith("manifest.json", StringComparison.Ordinal)
            )
            .ToDictionary(file => Path.GetFileName(file), File.ReadAllText);

    private Outcome Gate(params string[] options) => Tool.Run(["gate", scratch.PathOf("specs"), .. options]);

    private string Green(params string[] options)
    {
        var outcome = Gate(options);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
        return outcome.Output;
    }

    private string Red(string code)
    {
        var outcome = Gate("--format", "msbuild");
        Assert.Contains($"error {code}", outcome.Output);
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        return outcome.Output;
    }
}
