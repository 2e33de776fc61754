/// What has to be refuted before a conjecture is proved, and what each refutation may assume.
module internal Mommie.Induction.Obligations

open Mommie.Core.Semantics.Lowering
open Mommie.Proof.Ground
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Context
open Mommie.Induction.TransitionSystem

/// Something that may hold throughout every run. Anyone may propose one.
[<RequireQualifiedAccess>]
type Conjecture =
    /// an INVARIANT, a lemma or corollary of the proof file, or `GhostTypes`
    | Written of name: string
    | Loop of label: string
    | NoErrors
    /// a closed formula that was inferred or stored
    | Derived of Term
    /// likewise: no values of the variables satisfy the formula
    | Never of Var list * Term

/// Something that a refutation would like to assume.
[<RequireQualifiedAccess>]
type Hypothesis =
    /// the conjecture holds in the state before the step
    | Holds of Conjecture
    /// one of the step's `LoopFacts`
    | LoopFact of index: int

/// One way in which a conjecture could first fail.
[<Sealed>]
type Duty =
    /// with `Constants` in place of its parameters
    member Step: Step
    member Constants: (Var * Term) list
    /// the constants that stand for the conjecture's outermost variables
    member Names: (Var * Term) list
    /// if the failure is within the step: the condition that fails
    member Obligation: Obligation option
    /// of a loop invariant: its check, and the conjunct that fails
    member Check: (LoopCheck * Term) option
    /// the first of the step's `LoopFacts`, which it may assume
    member LoopFacts: (string * Term) list
    /// The failure, as a formula about the state before the step.
    member Formula: Term
    /// The same, with the definitions of the names that the other formulas use.
    member FormulaWith: others: Term list -> Term

/// The obligations of one program. Safe to use from several threads.
[<Sealed>]
type Theory =
    /// Translates the program. One that the prover refuses has no conjectures.
    new: lowered: Lowered<ForProver> -> Theory
    member System: TransitionSystem
    member Sorts: Sort list
    member Signature: Signature
    /// the transitions, with constants for their parameters
    member Steps: Step list
    /// Whether the operator's meaning is fixed by the program, whatever it is applied to.
    member Interprets: op: Op -> bool
    /// The conjecture with this name in a report.
    member Named: title: string -> Conjecture
    /// Whether the conjecture is proved from others about the same state, and not by induction.
    member IsCorollary: conjecture: Conjecture -> bool
    /// All its duties, in groups of one step. None if it means nothing in this program.
    member DutiesOf: conjecture: Conjecture -> (Step * Lazy<Duty list>) list option
    /// The hypothesis as a formula, with the conjecture that makes it true. None if the duty must not assume it.
    member Grant: duty: Duty * hypothesis: Hypothesis -> (Term * Conjecture) option
