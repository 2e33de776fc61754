/// The final check, and the only place that says *proved*.
module Mommie.Induction.Theorems

open Mommie.Proof.Solver
open Mommie.Induction.Claims
open Mommie.Induction.Obligations
open Mommie.Induction.Facts

/// A claim that holds in every run of every instance that satisfies the premises.
[<Sealed>]
type Theorem =
    member Claim: Claim
    member Premises: Premise list

/// The duties of one theory that have been refuted. Safe to use from several threads.
[<Sealed>]
type internal Ledger =
    /// `given` are about the same program without its proof file. `salt` is whatever else the cache depends on.
    new: theory: Theory * given: Theorem list * salt: string -> Ledger

    /// Has a new session of the solver refute each titled list of facts, and records their duties. The script first shows that
    /// `instance` is satisfiable. Nothing is recorded if there is an objection.
    member Check:
        solver: ISolver * instance: Fact list * refutations: (string * Fact list) list -> Script * string option

    /// The cache's key and entry for the duties, if all are refuted.
    member Remember: duties: Duty list -> (string * Cache.Entry) option

    /// Records duties that an earlier run has refuted, if the formulas that it assumed are among the hypotheses. Returns those.
    member Recall:
        cache: Map<string, Cache.Entry> * duties: Duty list * hypotheses: Hypothesis list -> Hypothesis list option

    /// The theorem, if all duties are refuted, of the claim and of every conjecture that one of those refutations assumes.
    member Conclude: claim: Claim -> Theorem option
