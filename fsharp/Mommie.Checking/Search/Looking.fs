/// What the conditions of a MODEL say of one state.
module internal Mommie.Checking.Search.Looking

open Mommie.Checking
open Mommie.Checking.Search.Invariants
open Mommie.Checking.Search.Request

/// What they say.
[<RequireQualifiedAccess>]
type Looked =
    | Fine
    /// outside BOUND, and all invariants are true
    | Beyond
    | Wrong of FaultKind

/// Looks at a state, of whose predecessor all conditions were true; the groups that changed, as bits.
let look (evaluator: InvariantEvaluator) (vector: int[]) (changed: uint64) : Looked =
    match
        (if evaluator.Bounded then
             evaluator.Within(vector, changed)
         else
             StateConditions.Truth.True)
    with
    | StateConditions.Truth.True when evaluator.AllHold(vector, changed) -> Looked.Fine
    | StateConditions.Truth.True -> Looked.Wrong FaultKind.Inside
    | StateConditions.Truth.False when evaluator.AllHold(vector, changed) -> Looked.Beyond
    | StateConditions.Truth.False -> Looked.Wrong FaultKind.Outside
    | StateConditions.Truth.NoValue failure -> Looked.Wrong(FaultKind.Bound failure)
