/// Functions of a view, as memoised functions of an encoded state.
module internal Mommie.Checking.Liveness.Memoised

open Mommie.Core.Semantics.View
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.ReadSequences
open Mommie.Checking.Memoisation.Memo
open Mommie.Checking.Memoisation.TrackedView

/// A function's result, and what it read.
[<Sealed; AllowNullLiteral>]
type Evaluated<'r>(value: 'r, reads: Sequence) =
    member _.Value: 'r = value
    member _.Reads: Sequence = reads

/// `evaluate` must depend only on what it reads through its view. Functions that share a `log` must not call each other.
[<Sealed>]
type Memoised<'r>(store: Store, log: ReadLog, evaluate: View -> 'r) =
    let memo = Memo<Evaluated<'r>>(store.Interners, NewReads())

    /// The groups that it has read so far, as bits.
    member _.Groups: uint64 = memo.Groups

    member _.Evaluations: int = memo.Evaluations

    /// Raises what `evaluate` raises.
    member _.At(vector: int[]) : Evaluated<'r> =
        match memo.Find vector with
        | null ->
            log.Clear()
            let value = evaluate (Tracked(store, log, vector))
            let found = Evaluated(value, store.Sequences.Of log.Asked)
            memo.Add(vector, found.Reads, found)
            found
        | known -> known
