/// Diagnostics of MOM32xx: proving invariants for every size.
module internal Mommie.Core.Text.ProvingEntries

open Mommie.Core.Text
open Mommie.Core.Text.CatalogueEntry

/// In the order of their codes.
let entries: CatalogueEntry list =
    [
        entry
            "MOM3201"
            "no inductive proof found"
            "A step leads from a state that satisfies all proved lemmas to one that violates the claim. No run to a \
             violation was found, so that state is probably unreachable. Write an INVARIANT that excludes it."
            "mommie prove --no-infer Program.mommie"
            "proving.md, Reading a counterexample"
        entry
            "MOM3202"
            "construct is approximated"
            "The prover replaced this construct with an arbitrary value. That is sound, but the counterexample to \
             induction may rely on a value that the construct cannot have. Restate the claim or the transition \
             without it, or check the invariant in a MODEL."
            "INVARIANT Ordered : FORALL r IN R : SLICE(r.log, 0, 1) == SLICE(r.copy, 0, 1)"
            "proving.md"
        entry
            "MOM3203"
            "proof attempt did not finish"
            "The time limit expired, or the solver failed or gave up (exit code 3). Raise the limit, select one \
             invariant with `--invariant`, or write a lemma."
            "mommie prove --time-limit 1ms Program.mommie"
            "proving.md"
        entry
            "MOM3204"
            "contradictory assumptions"
            "No role sizes and constants satisfy all ASSUME and FAULTS clauses. Any proof would be vacuous, so the \
             claim is undecided."
            "ASSUME COUNT(R) > 3 * f; ASSUME COUNT(R) < f;"
            "proving.md"
        entry
            "MOM3205"
            "transition can never fire"
            "The proved lemmas imply that this transition is disabled in every reachable state, at every size. The \
             invariants may hold for the wrong reason."
            "TRANSITION Commit WHEN [R >= 2, ME, NOONE] Vote v WHERE v.yes @@{ @@}   (nobody votes yes)"
            "proving.md"
        entry
            "MOM3206"
            "Byzantine value reaches arithmetic"
            "Proofs assume that no integer overflows, but a Byzantine node can choose an operand of this operation. \
             Integers have 64 bits and overflow is an evaluation error, so one statement may stop an honest node. \
             Bound the value in a WHERE or an IF, or require it from a quorum that includes an honest node."
            "WHEN [c C == 1, ME, NOONE] Request q @@{ next <- q.stamp + 1; @@}   (C is BYZANTINE)"
            "proving.md, Overflow"
    ]
