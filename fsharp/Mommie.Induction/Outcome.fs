/// What the prover is asked, and what it answers.
module Mommie.Induction.Outcome

open System
open System.Threading
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Checking.Sample

/// Something to prove of every reachable state.
[<RequireQualifiedAccess>]
type Claim =
    /// the INVARIANT is defined and true
    | Invariant of name: string
    /// no step has an evaluation error or a failed ASSERT; overflow is assumed not to occur
    | NoErrors

/// Where lemmas may come from. Written INVARIANTs can always serve as lemmas, once they are proved.
[<RequireQualifiedAccess>]
type Lemmas =
    | WrittenOnly
    /// only the lemmas of an earlier proof, as `Result.StoredLemmas` gave them; they are checked, not trusted
    | Stored of text: string
    /// Inference, guided by reachable states. The function is called at most once, and may return none.
    | Inferred of samples: (unit -> Sample list)

/// How far the prover has got.
type Progress =
    {
        Claim: Claim
        /// lemmas that the current attempt relies on
        Lemmas: int
        Queries: int
    }

/// A task for the prover.
type Request =
    {
        Claims: Claim list
        Lemmas: Lemmas
        /// for all claims together; the final check of finished proofs may take longer
        TimeLimit: TimeSpan
        Workers: int
        Cancel: CancellationToken
        /// called often, from any thread
        Report: Progress -> unit
    }

/// A lemma of a proof, including the claim itself.
type Lemma =
    {
        /// the INVARIANT's name, or `L1`, `L2`, ...
        Name: string
        /// as a MOMMIE formula, on one line
        Text: string
        IsWritten: bool
        /// `provenance` or `search`; empty if written
        Template: string
        /// the transition whose counterexample to induction suggested it; empty if written
        From: string
        /// the names of the lemmas that its induction steps use
        RestsOn: string list
    }

/// An ASSUME, a FAULTS clause or a standing assumption that a proof uses.
type Premise = { Text: string; Span: Span option }

/// One `check-sat-assuming` of a script.
type Question = { Guard: string; IsSatisfiable: bool }

/// The final check of one proof, in quantifier-free SMT-LIB 2.
type Script =
    {
        /// declarations and assertions, for `ISolver.Open`
        Body: string
        Questions: Question list
    }

/// The proof of one claim.
type Proof =
    {
        /// the claim first, unless it is `NoErrors`
        Lemmas: Lemma list
        Needs: Premise list
        /// already answered by the prover's solver
        Script: Script
        /// transitions, as `Role.Name`, that the lemmas show can never fire
        ImpossibleSteps: string list
    }

/// An unproved formula that excludes the first state of a counterexample.
[<RequireQualifiedAccess>]
type Suggestion =
    /// the prover has not looked for a run that violates it
    | Invariant of name: string
    /// it holds in every sampled state
    | Lemma of text: string

/// How many suggestions a report shows.
let mostSuggestions: int = 3

/// A step from a state that satisfies the lemmas to one that violates a claim. The first state may be unreachable.
type Counterexample =
    {
        /// `Role.Name`; None if the initial state is at fault
        Transition: string option
        Span: Span
        /// role sizes and constants, such as `COUNT(R) = 4`, `f = 1`, `r1 is Byzantine`
        Instance: string list
        /// the facts that matter, such as `r2.view == 3` and `r2 has published Prepare(3, value1)`
        Before: string list
        /// the node that fires
        Node: string option
        /// the names that the trigger binds, with their values
        Bindings: (string * string) list
        /// statements that the step takes from Byzantine issuers
        Lies: string list
        Changes: string list
        /// what is false afterwards, with the values of its quantified names
        Violated: string
        /// the INVARIANTs first
        Suggestions: Suggestion list
    }

/// A construct that the translation replaced by an arbitrary value.
type Approximation = { Construct: string; Span: Span }

/// Why there is no proof.
[<RequireQualifiedAccess>]
type Obstacle =
    | NotInductive
    | OutOfTime
    | Interrupted
    /// the ASSUMEs and FAULTS admit no instance, so any proof would be vacuous
    | Contradictory
    | SolverFailed of reason: string

/// A claim that was not proved.
type Failure =
    {
        Obstacle: Obstacle
        Counterexample: Counterexample option
        /// those in the claim and in the counterexample's transition
        Approximations: Approximation list
    }

/// The answer for one claim. The prover never refutes: only a run does.
[<RequireQualifiedAccess>]
type Verdict =
    | Proved of Proof
    | Undecided of Failure

/// A limit on integers that proofs assume is never exceeded.
[<RequireQualifiedAccess>]
type Limit =
    | Overflow
    /// `a .. b` has at most a million members
    | RangeSize

/// An operation that a Byzantine node may be able to push beyond a limit.
type Hazard =
    {
        Limit: Limit
        Operation: Tree.Expr
        /// the operand that depends on a Byzantine statement
        Operand: Tree.Expr
        /// otherwise it lacks a lower bound
        LacksUpperBound: bool
        /// the pattern that accepts that statement
        Source: Tree.Pattern
    }

/// The answer to a request.
type Result =
    {
        /// in the order of the request, with the time spent on each
        Verdicts: (Claim * Verdict * TimeSpan) list
        /// the derived lemmas of all proofs, for `Lemmas.Stored`
        StoredLemmas: string
        /// of the whole program, whatever the claims
        Hazards: Hazard list
    }
