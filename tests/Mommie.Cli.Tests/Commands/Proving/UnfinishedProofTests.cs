using Mommie.Api;
using Mommie.Tooling.Input;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

/// <summary>What an undecided or interrupted proof reports, and which files it leaves.</summary>
[Integration]
public sealed class UnfinishedProofTests : IDisposable
{
    private const string Easy = "INVARIANT Easy : FORALL p IN N : p.seen >= 0";
    private const string Fine = "INVARIANT Fine : FORALL p IN N : !p.bad";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    /// <summary><c>Boom</c> fires only in runs that are too long to be found, so claims about it stay undecided.</summary>
    private static string Ticks(string boom, params string[] claims) =>
        $$"""
            PROGRAM Ticks
            ROLE Node N;
            RECORD Tick { Int n; }
            NODE Node IN N {
              VAR Int c <- 0;
              VAR Int seen <- 0;
              VAR Bool bad <- FALSE;
              INPUT go();
              TRANSITION Go ON go() @@{ c <- c + 1; PUBLISH [ME, N, NOONE] Tick(c); @@}
              TRANSITION Hear WHEN [_, ME, NOONE] Tick t WHERE t.n > seen @@{ seen <- t.n; @@}
              TRANSITION Boom WHERE seen >= 100000 @@{ {{boom}} @@}
            }
            {{string.Join('\n', claims)}}
            """;

    /// <summary>Interrupts the proof at the first progress line for which <paramref name="stops"/> is true.</summary>
    private InductionReport Prove(string program, ProveOptions options, Func<string, bool> stops)
    {
        using var interrupt = new CancellationTokenSource();
        var progress = new Statuses(status =>
        {
            if (stops(status))
                interrupt.Cancel();
        });
        options.Workers = 1;
        var source = new Files(Stream.Null).ReadProgram(scratch.Write("Program.mommie", program));
        return Verifier.Prove(source, options, progress, interrupt.Token).Induction!;
    }

    private static bool ReliesOnLemma(string status) =>
        status.Contains(" lemmas, ", StringComparison.Ordinal)
        && !status.Contains(": 0 lemmas", StringComparison.Ordinal);

    private static string ProofFile(InductionReport report) =>
        Assert.Single(report.Certificate, file => file.Name.EndsWith(".proof", StringComparison.Ordinal)).Text;

    private Outcome WriteProofs(string program, params string[] options) =>
        Tool.Run(["prove", scratch.Write("Program.mommie", program), "--proofs", scratch.PathOf("out"), .. options]);

    [Fact]
    public void An_interrupt_keeps_the_finished_proofs()
    {
        var report = Prove(Ticks("ASSERT FALSE;", Easy), new(), status =>
            status.Contains("proved Easy", StringComparison.Ordinal)
        );
        Assert.Equal(ProofVerdict.Proved, report.Invariants[0].Verdict);
        Assert.Equal("MOM8009", report.NoErrors?.Obstacle?.Code);
    }

    [Fact]
    public void The_proof_file_has_the_lemmas_for_the_absence_of_errors()
    {
        var report = Prove(Ticks("ASSERT FALSE;", Easy), new(), status =>
            status.StartsWith("proving the absence", StringComparison.Ordinal) && ReliesOnLemma(status)
        );
        Assert.NotEmpty(report.NoErrors!.Conjectures);
        Assert.All(report.NoErrors.Conjectures, lemma => Assert.Contains($"LEMMA {lemma.Name} :", ProofFile(report)));
    }

    [Fact]
    public void The_proof_file_lists_the_unfinished_goal() =>
        Assert.EndsWith("\nLEMMA Fine\n", ProofFile(Prove(Ticks("bad <- TRUE;", Fine), new(), ReliesOnLemma)));

    [Fact]
    public void A_refuted_invariant_is_not_relied_on()
    {
        // Products are approximated, so Small is the likeliest lemma to exclude the step that breaks Fine.
        const string Program = """
            PROGRAM Squares
            ROLE Node N;
            NODE Node IN N {
              VAR Int c <- 0;
              VAR Int square <- 0;
              VAR Bool open <- FALSE;
              TRANSITION Open @@{ open <- TRUE; @@}
              TRANSITION Square WHERE open @@{ square <- c * c; @@}
            }
            INVARIANT Fine : FORALL p IN N : p.square != 2
            INVARIANT Small : FORALL p IN N : !p.open
            """;
        var report = Prove(Program, new() { TimeLimit = TimeSpan.FromSeconds(10) }, ReliesOnLemma);
        Assert.Equal(ProofVerdict.Refuted, report.Invariants[1].Verdict);
        Assert.DoesNotContain(report.Invariants[0].Conjectures, lemma => lemma.Name == "Small");
        Assert.DoesNotContain(report.Certificate, file => file.Text.Contains("LEMMA Small", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("INVARIANT L1 : FORALL m IN M : FORALL w IN m.finished : w.done")]
    [InlineData("ENUM Vowel { a, e, i }\n" + Programs.Truthful)]
    public void Generated_names_differ_from_those_of_the_program(string declarations)
    {
        var proof = ProofFile(Prove(Programs.Reports(declarations), new(), _ => false));
        Assert.Matches(@"\nLEMMA L\d : FORALL ", proof);
        Assert.Equal(2, proof.Split("\nLEMMA ").Length - 1);
    }

    [Fact]
    public void A_lemma_that_cannot_be_stated_has_the_reason()
    {
        // The RECORD takes the name by which a proof file would refer to the transition's firings.
        const string Program = """
            PROGRAM Once
            ROLE Node N;
            RECORD Count { }
            NODE Node IN N {
              VAR Int n <- 0;
              TRANSITION Count @@{ n <- n + 1; @@}
            }
            INVARIANT Small : FORALL p IN N : p.n <= 1
            """;
        Assert.Matches(@"// not expressible \(.*Count.*\): LEMMA L", ProofFile(Prove(Program, new(), _ => false)));
    }

    [Fact]
    public void The_absence_of_errors_alone_writes_nothing()
    {
        var outcome = WriteProofs(Programs.Reports(Programs.Truthful), "--no-infer", "--time-limit", "5s");
        Assert.Matches(@"\n\(no errors\) +proved", outcome.Output);
        Assert.Contains("\nwrote nothing to ", outcome.Output);
        Assert.False(Directory.Exists(scratch.PathOf("out", "Reports")));
    }

    [Fact]
    public void An_undecided_run_keeps_files_that_prove_more()
    {
        var program = Programs.Reports(
            Programs.Truthful,
            "INVARIANT Plain : FORALL m IN M : FORALL w IN m.finished : w IN W"
        );
        string[] files =
        [
            scratch.PathOf("out", "Reports", "invariants.smt2"),
            scratch.PathOf("out", "Reports", "invariants.lemmas"),
        ];
        Assert.Equal(ExitCode.Ok, WriteProofs(program).Code);
        var complete = files.Select(File.ReadAllText).ToList();

        var outcome = WriteProofs(program, "--no-infer", "--time-limit", "5s");
        Assert.Matches(@"\nTruthful +undecided.*\nPlain +proved", outcome.Output);
        Assert.Equal(complete, files.Select(File.ReadAllText));
        Assert.Contains($"\nkept {files[0]}", outcome.Output);
    }

    [Fact]
    public void No_edited_proof_file_is_replaced()
    {
        var path = scratch.PathOf("out", "Reports", "Reports.proof");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, "// mine");
        File.WriteAllText(path + ".new", "// mine too");

        Assert.Contains($"wrote {path}.new2\n", WriteProofs(Programs.Reports(Programs.Truthful)).Output);
        Assert.Equal(("// mine", "// mine too"), (File.ReadAllText(path), File.ReadAllText(path + ".new")));
    }

    [Fact]
    public void Further_attempts_get_only_the_time_that_is_left_and_are_then_not_noted_as_failed()
    {
        var limit = TimeSpan.FromSeconds(2);
        var isSpent = false;
        bool Delay(string status)
        {
            if (status.StartsWith("without the proof file", StringComparison.Ordinal))
                Thread.Sleep(limit / 10);
            else if (
                status.StartsWith("proving ", StringComparison.Ordinal) && !Interlocked.Exchange(ref isSpent, true)
            )
                Thread.Sleep(limit);
            return false;
        }

        var options = new ProveOptions
        {
            Invariants = ["Truthful"],
            Proof = new Files(Stream.Null).ReadProgram(scratch.Write("Reports.proof", "PROOF OF Reports\n")),
            TimeLimit = limit,
        };
        var report = Prove(Programs.Reports(Programs.Truthful), options, Delay);
        Assert.Equal(ProofVerdict.Undecided, report.Invariants[0].Verdict);
        Assert.DoesNotContain("unproved ", report.Cache);
    }
}
