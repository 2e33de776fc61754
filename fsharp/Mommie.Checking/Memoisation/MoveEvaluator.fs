/// Runs a move of the reference machine on an encoded state, recording its outcomes and its reads.
///
/// Parts of the evaluation have memos of their own (`Context.IMemoiser`). A hit replays the part's reads and outcomes, so the move's memo sees
/// what it would have seen without them.
module internal Mommie.Checking.Memoisation.MoveEvaluator

open System.Collections.Concurrent
open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.ReadSequences
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Memo
open Mommie.Checking.Memoisation.Outcome

/// What a part of a move returned, and the outcomes that it produced.
[<AllowNullLiteral; Sealed>]
type PartResult(value: Value, outcomes: Outcome[]) =
    member _.Value: Value = value
    member _.Outcomes: Outcome[] = outcomes

/// The memos of one move's parts, by key. Shared by all threads.
type PartMemos = ConcurrentDictionary<Value, Memo<PartResult>>

let private outcome (id: StepId) (next: View) (failure: Failure option) : Outcome =
    let places, statements, answers =
        match next with
        | :? Tracked as t -> t.Places.ToArray(), t.Statements.ToArray(), t.Answers.ToArray()
        | _ -> [||], [||], [||]

    {
        Id = id
        Places = places
        Statements = statements
        Answers = answers
        Failure = failure
    }

/// Evaluates moves. One per thread.
[<Sealed>]
type MoveEvaluator(store: Store, alike: Alike, started: Started) =
    let machine = Machine started
    do machine.Context.Watch()
    let stepClaims = StepCheck.claimsOf started
    let reads = ReadLog()
    let partReads = ReadLog()
    let unwatched = NewReads()

    let evaluatePart
        (memo: Memo<PartResult>)
        (vector: int[])
        (outcomes: List<Outcome>)
        (evaluate: unit -> Value)
        : Value =
        let first = outcomes.Count
        partReads.Clear()
        reads.Copy <- ValueSome partReads

        let value =
            try
                evaluate ()
            finally
                reads.Copy <- ValueNone

        for i in first .. outcomes.Count - 1 do
            outcomes[i] <- alike.Of outcomes[i]

        let produced = outcomes.GetRange(first, outcomes.Count - first).ToArray()
        memo.Add(vector, store.Sequences.Of partReads.Asked, PartResult(value, produced))
        value

    /// The outcomes of a move, and what they depend on. `look` sees each with its position, counted from 1, and may raise an exception.
    member _.Evaluate
        (move: StepId, parts: PartMemos, vector: int[], look: int -> Outcome -> unit)
        : struct (Outcome[] * Sequence) =
        let outcomes = List<Outcome>()

        let produce (found: Outcome) : unit =
            outcomes.Add found
            look outcomes.Count found

        let replay (known: PartResult) (asked: Sequence) : Value =
            Array.iter reads.Note asked.Questions
            Array.iter produce known.Outcomes
            known.Value

        let memoiser =
            { new Context.IMemoiser with
                member _.Memoised(key, evaluate) =
                    let memo = parts.GetOrAdd(key, (fun _ -> Memo(store.Interners, unwatched)))

                    match memo.Recall vector with
                    | struct (null, _) -> evaluatePart memo vector outcomes evaluate
                    | struct (known, asked) -> replay known asked
            }

        reads.Clear()
        machine.Context.Memoiser <- ValueSome memoiser

        let state = Tracked(store, reads, vector)

        // A step that breaks a claim has a failing outcome, before the one that `--continue` follows. What the claim reads enters the
        // memo's key, like the move's own reads.
        let visit (id: StepId) (next: View) (failure: Failure option) : unit =
            if failure.IsNone && not stepClaims.IsEmpty then
                StepCheck.judge stepClaims (id, state, next)
                |> Option.iter (Some >> outcome id null >> produce)

            produce (outcome id next failure)

        machine.Move(move, state, ViewVisit visit)

        struct (outcomes.ToArray(), store.Sequences.Of reads.Asked)
