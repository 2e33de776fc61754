/// Turns a violating walk of `Swarm` into the checker's result: a shortened run, as a trace.
module internal Mommie.Checking.Witness

open System
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Successors
open Mommie.Checking.Runs
open Mommie.Checking.Search
open Mommie.Checking.Search.Invariants
open Mommie.Checking.Search.Request
open Mommie.Checking.StateConditions

/// What is wrong at the end of a run.
[<RequireQualifiedAccess>]
type Ending =
    /// the invariant is false or undefined
    | Invariant of Property
    /// the move fails
    | Step of move: StepId * failure: Failure

/// A first state, and each step with the state after it.
type private Path = State * (StepId * State) list

/// The matches and lies that shortening may try. It lists all successors of a move, which a walk does not.
let private maxEffort = 3_000_000L

/// The checker's shortening, which works on encoded states. None if it takes too long.
let private shorten (started: Started) (ending: Ending) ((first, steps): Path) : (Path * Ending) option =
    let store = Store(Layout started.World)

    let shared =
        SharedSuccessors(store, (Machine started).Moves, (fun _ -> false), Int32.MaxValue, [])

    let generator = SuccessorGenerator(shared, started)
    let invariants, bounds, repeated = sizes started None

    let evaluator =
        InvariantEvaluator(SharedConditions(store, invariants, bounds, repeated), started, None)

    let after (vector: int[]) (step: Shorten.Taken) : int[] =
        let next = Array.copy vector
        generator.Apply(generator.Change(vector, step.Way), next) |> ignore
        next

    let encode (vector: int[]) (id: StepId, state: State) : Shorten.Taken * int[] =
        let move = Array.IndexOf(shared.Moves, id)
        let target = store.Encode state

        generator.Ways(move, vector)
        |> Seq.filter _.Failure.IsNone
        |> Seq.map (Shorten.listed move)
        |> Seq.find (fun step -> after vector step = target),
        target

    let decode (vector: int[]) (step: Shorten.Taken) : (StepId * State) * int[] =
        let next = after vector step
        (shared.Moves[step.Move], store.Decode next), next

    started.World.Left <- maxEffort

    try
        try
            let origin = store.Encode first
            let taken, last = List.mapFold encode origin steps

            let kind =
                match ending with
                | Ending.Invariant _ -> FaultKind.Inside
                | Ending.Step(move, failure) -> FaultKind.Step(move, failure)

            let failing =
                match ending with
                | Ending.Invariant _ -> None
                | Ending.Step(id, _) ->
                    let move = Array.IndexOf(shared.Moves, id)

                    generator.Ways(move, last)
                    |> Array.tryFind _.Failure.IsSome
                    |> Option.map (Shorten.listed move)

            let shorter =
                Shorten.shorten
                    (Mover.Mover(Mover.wholeListings shared, started))
                    evaluator
                    origin
                    {
                        Steps = taken
                        Kind = kind
                        Failing = failing
                        Vector = last
                        Path = []
                    }

            let path = first, fst (List.mapFold decode origin shorter.Steps)

            match shorter.Kind with
            | FaultKind.Step(move, failure) -> Some(path, Ending.Step(move, failure))
            | _ -> Some(path, ending)
        with
        | Interrupted
        | TooLarge _ -> None
    finally
        started.World.Left <- Int64.MaxValue

/// The trace step of the first outcome of the move that is wanted.
let private describe
    (machine: Machine)
    (number: int)
    (before: State)
    (move: StepId)
    (isWanted: State -> Failure option -> bool)
    : Trace.Step =
    let found = ref None

    let visit (id: StepId) (next: View) (failure: Failure option) =
        let after =
            match next with
            | :? Plain as plain -> plain.Values
            | _ -> [||]

        if isWanted after failure then
            found.Value <- Some(TraceBuilder.step machine.World number id machine.Details before after)
            raise Enough

    try
        machine.Move(move, Plain before, ViewVisit visit)
    with Enough ->
        ()

    found.Value
    |> Option.defaultWith (fun () -> invalidOp "internal error: a step of a random walk cannot be repeated")

let private result (started: Started) ((first, steps): Path, ending: Ending) : Result.ModelResult =
    let machine = Machine(started, Tracing = true)

    let described, last =
        (first, List.indexed steps)
        ||> List.mapFold (fun before (index, (move, state)) ->
            let reaches (after: State) (failure: Failure option) =
                failure.IsNone && fingerprint after = fingerprint state

            describe machine (index + 1) before move reaches, state)

    let fault, failing, failure =
        match ending with
        | Ending.Step(move, failure) when (StepClaims.at started.World.Plan.Invariants failure.Span).IsSome ->
            Explore.Fault.Step(move, failure), [], failure
        | Ending.Step(move, failure) ->
            let fails _ (other: Failure option) =
                other |> Option.exists (fun f -> f.Message = failure.Message)

            Explore.Fault.Step(move, failure), [ describe machine (steps.Length + 1) last move fails ], failure
        | Ending.Invariant property ->
            let undefined =
                match condition started (context started) property.Formula (Plain last) with
                | Truth.NoValue failure -> Some failure
                | Truth.True
                | Truth.False -> None

            Explore.Fault.Invariant(0, last, undefined), [], noSuccessor ErrorKind.Misplaced property.Span ""

    let chosen, variables = TraceBuilder.start started.World first

    let trace: Trace.Trace =
        {
            Start = chosen
            Initial = variables
            Steps = described @ failing
            Cycle = None
        }

    Checker.ofRun started fault (trace, last, failure)

/// The results for the shortened run, if there is one, and for the walk itself; each is computed on demand.
let results (walked: Plan.Plan) (run: Swarm.Run) (ending: Ending) : Result.ModelResult seq =
    let invariants =
        match ending with
        | Ending.Invariant property -> [ property ]
        | Ending.Step(_, failure) -> Option.toList (StepClaims.at walked.Program.Properties failure.Span)

    match start { walked with Invariants = invariants } with
    | Error _ -> invalidOp "internal error: a MODEL that started once does not start again"
    | Ok started ->
        let path = Swarm.unwind run

        seq {
            yield! Option.toList (shorten started ending path)
            path, ending
        }
        |> Seq.map (result started)
