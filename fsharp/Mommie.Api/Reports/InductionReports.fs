namespace Mommie.Api

open System.Collections.Generic

/// A lemma of an inductive proof.
type LemmaReport =
    {
        /// An INVARIANT's name, or `L1`, `L2`, ...; unique among the proofs of one program.
        Name: string
        /// As a MOMMIE formula, on one line.
        Text: string
        /// Whether it is an INVARIANT of the program.
        IsWritten: bool
        /// How it was derived; empty if written.
        Template: string
        /// The transition that suggested it; empty if written.
        From: string
        /// The names of the lemmas that its induction steps use.
        RestsOn: IReadOnlyList<string>
    }

/// A step from a state that satisfies the lemmas to one that violates a claim. The first state may be unreachable.
type InductionCounterexample =
    {
        /// `Role.Name`; null if the initial state violates the claim.
        Transition: string | null
        Span: SourceSpan
        /// Role sizes, constants and Byzantine principals.
        Instance: IReadOnlyList<string>
        /// The relevant facts before the step.
        Before: IReadOnlyList<string>
        /// The node that takes the step.
        Node: string | null
        Bindings: IReadOnlyList<NamedValue>
        /// Statements that the step takes from Byzantine issuers.
        Lies: IReadOnlyList<string>
        Changes: IReadOnlyList<string>
        /// What is false after the step.
        Violated: string
        /// Unproved formulas that exclude the state before the step. No run that was tried violates them, but they may be false.
        Suggestions: IReadOnlyList<string>
    }

/// A run that refutes a claim.
type RefutingRun =
    {
        Model: string
        /// The text of a synthesised MODEL; null if the program declares it.
        ModelText: string | null
        Violation: Violation
        /// Whether the same report has this run under its MODEL.
        IsFromModelCheck: bool
    }

/// The verdict on an INVARIANT, or on the absence of errors, for every size.
type ClaimReport =
    {
        /// The INVARIANT; null for the claim that no step has an evaluation error or a failed ASSERT.
        Invariant: string | null
        Span: SourceSpan
        Verdict: ProofVerdict
        Seconds: float
        /// The lemmas of the proof, without the claim itself.
        Lemmas: IReadOnlyList<LemmaReport>
        /// The names of the lemmas that the claim's own induction steps use.
        RestsOn: IReadOnlyList<string>
        /// The ASSUMEs, FAULTS clauses and standing assumptions that the proof uses.
        Needs: IReadOnlyList<string>
        /// The other solvers that accepted the proof.
        ConfirmedBy: IReadOnlyList<string>
        /// Why it is undecided; null otherwise.
        Obstacle: Diagnostic | null
        /// Constructs that the failed attempt replaced by arbitrary values.
        Approximations: IReadOnlyList<Diagnostic>
        Counterexample: InductionCounterexample | null
        Run: RefutingRun | null
    }

/// What the prover found out about a program.
type InductionReport =
    {
        Invariants: IReadOnlyList<ClaimReport>
        /// Null if the claim was neither attempted nor refuted.
        NoErrors: ClaimReport | null
        /// The program's temporal PROPERTYs, which the prover does not attempt.
        Temporal: IReadOnlyList<string>
        /// Name and version.
        Solver: string
        /// The solver that is asked to confirm proofs.
        SecondSolver: string
        HasSecondSolver: bool
        /// The script and the lemmas of all proofs; empty if nothing was proved or the work was interrupted.
        Certificate: IReadOnlyList<EmittedFile>
    }

    /// The invariants, then the absence of errors.
    member report.Claims: IReadOnlyList<ClaimReport> =
        [|
            yield! report.Invariants
            yield! Option.toList (Option.ofObj report.NoErrors)
        |]
