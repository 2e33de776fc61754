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

/// What a successor, which is null if the step fails, has written to its tracked view.
let outcome (id: StepId) (next: View) (failure: Failure option) : Outcome =
    let struct (places, updates), statements =
        match next with
        | :? Tracked as t -> t.Writes, t.Statements.ToArray()
        | _ -> struct ([||], [||]), [||]

    {
        Id = id
        Places = places
        Statements = statements
        Updates = updates
        Failure = failure
    }

/// Whether the move uses queues only by taking a head and appending. A crash or a restart empties or truncates them.
let onlyUpdatesQueues (move: StepId) : bool =
    move.Kind.IsTransition || move.Kind.IsInit || move.Kind.IsLoss

/// The matches and lies that a cheap listing may try.
let private cheapAllowance: int = 100

/// Evaluates moves. One per thread.
[<Sealed>]
type MoveEvaluator(store: Store, alike: Alike, started: Started, listing: Listing) =
    let machine = Machine started

    do
        match listing with
        | Listing.Whole -> machine.Context.Watch()
        | Listing.Cheap omitsLies ->
            machine.Context.Extent <- Thinning.Extent.Cheap
            machine.Context.OmitsLies <- omitsLies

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

    /// The outcomes of a move, unless a cheap listing gives up, and what they depend on. `look` sees each with its position, counted from 1, and may raise an exception.
    member _.Evaluate
        (move: StepId, parts: PartMemos, vector: int[], look: int -> Outcome -> unit)
        : struct (Outcome[] voption * Sequence) =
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

        // Whether a cheap listing gives up must not depend on what the memos of parts happen to have.
        machine.Context.Memoiser <- if listing.IsWhole then ValueSome memoiser else ValueNone
        machine.Context.Allowance <- cheapAllowance

        let actor =
            if started.World.LinkQueues.Length > 0 && onlyUpdatesQueues move then
                started.World.Instances[move.Instance].Principal
            else
                absent

        let state = Tracked(store, reads, vector, actor)

        // A step that breaks a claim has a failing outcome, before the one that `--continue` follows. What the claim reads enters the
        // memo's key, like the move's own reads.
        let visit (id: StepId) (next: View) (failure: Failure option) : unit =
            if failure.IsNone && not stepClaims.IsEmpty then
                StepCheck.judge stepClaims (id, state, next)
                |> Option.iter (Some >> outcome id null >> produce)

            produce (outcome id next failure)

        let all =
            try
                machine.Move(move, state, ViewVisit visit)
                ValueSome(outcomes.ToArray())
            with Thinning.TooManyException ->
                ValueNone

        struct (all, store.Sequences.Of reads.Asked)
