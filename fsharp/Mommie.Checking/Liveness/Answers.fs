/// What the search for a temporal property gives.
module internal Mommie.Checking.Liveness.Answers

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result

/// What is known of a temporal property.
type Answer =
    {
        Verdict: Verdict
        Violation: Violation option
        /// the states of the violating run, if the search found one
        Run: State list
        /// a search that stopped early: its machine, and some of its states after an initial one
        Unfinished: (Started * State list) option
        /// states of its machine, over all placements of faults
        States: int64
        /// what was restricted, and how it was checked, as sentences
        Bounds: string list
        /// those of them that restrict nothing
        Remarks: string list
        /// what the property asks about and never comes up
        Unmet: Unmet list
        /// if it holds: the integers that its triggers asked of lies
        Lies: LieLog.Note list
        /// whether a random walk found the violation
        ByWalk: bool
        /// if it holds: how often each transition fired, by role and name
        Fired: Map<string * string, int64>
        /// if it is undecided for another reason than its size: what to do
        Fix: string option
    }

/// An answer with nothing but a verdict, a violation, a state count and bounds.
let answer (verdict: Verdict) (violation: Violation option) (states: int64) (bounds: string list) : Answer =
    {
        Verdict = verdict
        Violation = violation
        Run = []
        Unfinished = None
        States = states
        Bounds = bounds
        Remarks = []
        Unmet = []
        Lies = []
        ByWalk = false
        Fired = Map.empty
        Fix = None
    }

/// The answer where a fair run is found: it says nothing where what is not counted here might have been owed.
let violated (live: Liveness) (v: Violation) (states: int64) (how: string list) : Answer =
    match live.Unheeded with
    | [] -> answer Verdict.Violated (Some v) states how
    | missing ->
        let guarantees = String.concat "; " missing

        answer
            (Verdict.Undecided(
                $"a run violates {live.Property.Name}, but may be unfair, because the checker ignores these guarantees of delivery: {guarantees}"
            ))
            None
            states
            how
