using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

[Integration]
public sealed class StuckProofTests : IDisposable
{
    private const string Sums = """
        PROGRAM Sums
        ROLE Peer P;
        ROLE Laptop L SUBSET OF P;
        FAULTS { L RESTART; }
        RECORD Batch { SEQ<Int> items; }
        NODE Peer IN P {
          STABLE VAR Int total <- 0;
          VAR Int copy <- 0;
          VAR Bool pinged <- FALSE;
          INPUT send(SEQ<Int> items);
          INPUT ping();
          TRANSITION Send ON send(items) @@{ PUBLISH [ME, P, NOONE] Batch(items); @@}
          TRANSITION Ping ON ping() @@{ pinged <- TRUE; @@}
          TRANSITION Add WHEN [_, ME, NOONE] Batch b @@{
            FOREACH (x IN b.items) { total <- total + x; copy <- copy + x; }
          @@}
        }
        """;

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private static void Expect(ExitCode code, string pattern, Outcome outcome)
    {
        Assert.Matches(pattern, outcome.Output + outcome.Error);
        Assert.Equal(code, outcome.Code);
    }

    private Outcome Prove(string program, string proof, params string[] options)
    {
        var name = program.Split(' ', '\n')[1];
        scratch.Write($"{name}.proof", $"PROOF OF {name}\n{proof}\n");
        return Tool.Run(["prove", scratch.Write($"{name}.mommie", program), "--no-cache", .. options]);
    }

    [Theory]
    [InlineData("total == OLD(total) + 1", "`total == OLD\\(total\\) \\+ 1` on entry to the loop")]
    [InlineData("total >= OLD(total)", "`total >= OLD\\(total\\)` after an iteration")]
    public void The_open_conjunct_of_a_loop_invariant_is_named(string conjunct, string message) =>
        Expect(
            ExitCode.Undecided,
            $"Peer.Add does not establish {message}",
            Prove(
                Sums,
                $"NODE Peer {{ LOOP Add.x AT j : j >= 0 && {conjunct} && j <= LEN(b.items) }}",
                "--lemma",
                "Add.x"
            )
        );

    [Fact]
    public void A_counterexample_shows_the_elements_that_the_step_uses() =>
        Expect(
            ExitCode.Undecided,
            @"sequence1\[\d\] == -1",
            Prove(Sums, "NODE Peer { LOOP Add.x AT j : total >= OLD(total) }", "--lemma", "Add.x")
        );

    [Theory]
    [InlineData("Same", "Ping", 0, "Peer.Ping +no obligation +the step changes nothing")]
    [InlineData("Add.x", "Ping", 0, "no obligation +the step does not run this loop")]
    [InlineData("(no errors)", "initially", 0, "no obligation +nothing can fail")]
    [InlineData("Same", "RESTART", 3, "Peer.RESTART_Laptop +a model remains")]
    [InlineData("Same", "RESTART_Laptop", 3, "Peer.RESTART_Laptop +a model remains")]
    [InlineData("Same", "Laptop.Add", 2, "there is no step 'Laptop.Add'")]
    [InlineData("Close", "Add", 2, "Close is a COROLLARY")]
    public void Every_selection_of_a_step_gets_an_answer(string lemma, string step, int code, string pattern) =>
        Expect(
            (ExitCode)code,
            pattern,
            Prove(
                Sums,
                """
                NODE Peer { LOOP Add.x AT j : total == copy }
                LEMMA Same : FORALL p IN P : p.total == p.copy
                COROLLARY Close : FORALL p IN P : p.total <= p.copy
                """,
                "--lemma",
                lemma,
                "--step",
                step
            )
        );

    [Fact]
    [Long]
    public void A_search_that_gave_up_does_not_deny_the_claim()
    {
        const string Lemmas = """
            GHOST VAR SEQ<Int> stairs <- SEQ{};
            LEMMA Rising : FORALL i IN 1 .. LEN(stairs) - 1 : stairs[i] > stairs[i - 1]
            COROLLARY High : FORALL k IN 60 .. LEN(stairs) - 1 : stairs[k] > stairs[k - 60]
            COROLLARY Short : LEN(stairs) < 2
            """;
        Expect(ExitCode.Undecided, "High is undecided: the prover gave up", Prove(Sums, Lemmas, "--lemma", "High"));
        Expect(ExitCode.Undecided, "Short is undecided: it does not follow", Prove(Sums, Lemmas, "--lemma", "Short"));
    }

    [Theory]
    [Long]
    [InlineData("")]
    [InlineData("COROLLARY Truthful")]
    [InlineData("LEMMA Truthful\nCOROLLARY Weaker : FORALL m IN M, w IN W : !w.done => !(w IN m.finished)")]
    public void A_proof_file_keeps_what_inference_proves_without_it(string proof)
    {
        var program = Programs.Reports(Programs.Truthful);
        Expect(ExitCode.Ok, "Truthful +proved for every size +1 derived", Prove(program, proof));
        // The lemma is now in Reports.uses.
        Expect(ExitCode.Ok, "Truthful +proved for every size +1 derived", Prove(program, proof, "--no-infer"));
    }

    [Theory]
    [Long]
    [InlineData("", "Small +proved")]
    [InlineData("LEMMA Small", "Small +waiting for Low")]
    public void Only_a_listed_invariant_waits_for_an_open_lemma(string entry, string verdict)
    {
        const string Program = """
            PROGRAM Reports
            ROLE Peer P;
            NODE Peer IN P {
              VAR Int stride <- 1; VAR Int a <- 0; VAR Int b <- 0;
              TRANSITION Up FOR Int k IN { a } WHERE a < 2 @@{ a <- a + stride; stride <- 2 - stride; @@}
              TRANSITION Copy FOR Int k IN { a } @@{ b <- a; @@}
            }
            INVARIANT Small : FORALL p IN P : p.b <= 2
            """;
        Expect(
            ExitCode.Undecided,
            verdict,
            Prove(Program, $"LEMMA Low : FORALL p IN P : p.a <= 2\n{entry}", "--invariant", "Small")
        );
    }

    [Fact]
    public void A_proof_file_keeps_what_is_inductive_without_it() =>
        Expect(
            ExitCode.Ok,
            "ReportsAreTrue +proved",
            Prove(Programs.Reports(Programs.ReportsAreTrue), "COROLLARY ReportsAreTrue", "--no-infer")
        );

    [Fact]
    [Long]
    public void A_claim_that_waits_for_an_inferred_one_is_proved() =>
        Expect(
            ExitCode.Ok,
            "Weaker +proved",
            Prove(
                Programs.Reports(Programs.Truthful),
                "LEMMA Truthful\nCOROLLARY Weaker : FORALL m IN M, w IN W : !w.done => !(w IN m.finished)",
                "--invariant",
                "Weaker"
            )
        );
}
