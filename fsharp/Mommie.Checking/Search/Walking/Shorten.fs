/// A run that leads to a fault, made shorter: steps are left out for as long as what remains still leads to one.
module internal Mommie.Checking.Search.Shorten

open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Step
open Mommie.Checking
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Search.Invariants
open Mommie.Checking.Search.Request
open Mommie.Checking.Search.Looking
open Mommie.Checking.Search.Mover

/// At most so many steps are taken in trying.
let private patience = 100_000

/// A step that was drawn is drawn again this many times, in search of one like it.
let private redraws: int = 4

/// One step of a run: a move, by index, and the way of taking it.
[<Struct>]
type Taken =
    {
        Move: int
        Way: Outcome
        /// what gave that way, if the move was not listed; in any case, whether lies were omitted
        Draw: Draw
        IsDrawn: bool
    }

/// A step of a whole listing.
let listed (move: int) (way: Outcome) : Taken =
    {
        Move = move
        Way = way
        Draw = { Seed = 0L; OmitsLies = true }
        IsDrawn = false
    }

/// The ways in which a step's move can be taken in another state.
let private again (mover: Mover) (vector: int[]) (step: Taken) : Taken seq =
    let generator = mover.Listing step.Draw.OmitsLies

    if obj.ReferenceEquals(generator.Move(step.Move, vector), unlisted) then
        Seq.init redraws (fun i ->
            { step.Draw with
                Seed = step.Draw.Seed + int64 i
            })
        |> Seq.map (fun draw ->
            mover.Draw(step.Move, vector, draw)
            |> Option.map (fun way ->
                { step with
                    Way = way
                    Draw = draw
                    IsDrawn = true
                }))
        |> Seq.takeWhile Option.isSome
        |> Seq.choose id
        |> Seq.cache
    else
        generator.Ways(step.Move, vector)
        |> Seq.map (fun way -> { step with Way = way; IsDrawn = false })

/// A run to a fault.
type Run =
    {
        Steps: Taken list
        Kind: FaultKind
        /// the step that fails, if one does
        Failing: Taken option
        /// the state in which it ends
        Vector: int[]
        /// the fingerprints of its states
        Path: uint64 list
    }

/// Whether two ways of taking the same move do the same.
let private same (a: Outcome) (b: Outcome) =
    let alike (x: struct (int * Value)[]) (y: struct (int * Value)[]) =
        x.Length = y.Length
        && Array.forall2 (fun (struct (p, v)) (struct (q, w)) -> p = q && Value.Same(v, w)) x y

    obj.ReferenceEquals(a, b)
    || (alike a.Places b.Places
        && alike a.Statements b.Statements
        && a.Updates = b.Updates)

/// The same of what is published alone: what a node remembers differs where it has done less.
let private saysTheSame (a: Outcome) (b: Outcome) =
    a.Statements.Length = b.Statements.Length
    && Array.forall2 (fun (struct (p, v)) (struct (q, w)) -> p = q && Value.Same(v, w)) a.Statements b.Statements

/// The run through those of the steps that can be taken and stay within BOUND, up to the first fault; none where there is no fault.
let private follow
    (mover: Mover)
    (evaluator: InvariantEvaluator)
    (start: int[])
    (failing: Taken option)
    (steps: Taken list)
    : Run option =
    let store = mover.Listings.Honest.Store
    let generator = mover.Listing true
    let vector = Array.copy start
    let mutable sum = store.Sum vector
    let path = List<uint64>([ fingerprintOf sum ])
    let taken = List<Taken>()

    let fails () : (FaultKind * Taken option) option =
        failing
        |> Option.bind (again mover vector >> Seq.tryFind _.Way.Failure.IsSome)
        |> Option.map (fun step -> FaultKind.Step(step.Way.Id, step.Way.Failure.Value), Some step)

    let mutable rest = steps
    let mutable found = None

    let conclude looked =
        match looked with
        | Looked.Wrong kind -> found <- Some(kind, None)
        | Looked.Fine -> found <- fails ()
        // A walk does not go on from there.
        | Looked.Beyond -> rest <- []

    conclude (look evaluator vector System.UInt64.MaxValue)

    while found.IsNone && not rest.IsEmpty do
        let step = rest.Head
        rest <- rest.Tail
        let ways = again mover vector step |> Seq.filter _.Way.Failure.IsNone

        match
            ways
            |> Seq.tryFind (_.Way >> same step.Way)
            |> Option.orElseWith (fun () -> ways |> Seq.tryFind (_.Way >> saysTheSame step.Way))
        with
        | Some next ->
            let change = generator.Change(vector, next.Way)

            if not change.IsEmpty then
                let before = Array.copy vector
                let delta = generator.Apply(change, vector)

                match look evaluator vector change.Bits with
                | Looked.Beyond -> System.Array.Copy(before, vector, vector.Length)
                | looked ->
                    sum <- sum + delta
                    taken.Add next
                    path.Add(fingerprintOf sum)
                    conclude looked
        | None -> ()

    found
    |> Option.map (fun (kind, last) ->
        {
            Steps = List.ofSeq taken
            Kind = kind
            Failing = last
            Vector = vector
            Path = List.ofSeq path
        })

/// A run to a fault that starts in `start`, of no more steps than `run`. What comes of it follows from the run alone.
let shorten (mover: Mover) (evaluator: InvariantEvaluator) (start: int[]) (run: Run) : Run =
    let mutable best = run
    let mutable tried = 0

    // Takes out pieces of the size, front to back; whether it did.
    let pass size =
        let mutable at = 0
        let mutable any = false

        while at < best.Steps.Length && tried < patience do
            let without =
                List.truncate at best.Steps
                @ (best.Steps |> List.skip (min best.Steps.Length (at + size)))

            tried <- tried + 1 + List.sumBy (fun step -> if step.IsDrawn then 20 else 1) without

            match follow mover evaluator start best.Failing without with
            | Some shorter when shorter.Steps.Length < best.Steps.Length ->
                best <- shorter
                any <- true
            | _ -> at <- at + size

        any

    let mutable size = max 1 (run.Steps.Length / 2)
    let mutable going = true

    while going && tried < patience do
        let any = pass size

        if size > 1 then
            size <- size / 2
        elif not any then
            going <- false

    best
