/// What visiting a state comes to, whatever the order in which states are visited: its conditions are looked at, and its successors found.
module internal Mommie.Checking.Search.Worker

open System
open System.Collections.Generic
open System.Runtime.ExceptionServices
open System.Threading
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Reductions
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Memoisation.Successors
open Mommie.Checking.Memoisation.Projection
open Mommie.Checking.Reductions.Closure
open Mommie.Checking.Reductions.Commutation
open Mommie.Checking.Reductions.Deferral
open Mommie.Checking.Search.Invariants
open Mommie.Checking.Search.Visited
open Mommie.Checking.Search.Request
open Mommie.Checking.Search.Looking

/// Ends a look at successors: one of them is wrong.
exception private Seen of Outcome

/// A successor whose place in the visited set is on its way from memory.
[<Struct; NoEquality; NoComparison>]
type private Approached =
    {
        Fingerprint: uint64
        ParentSum: uint64
        /// the offset of the parent's vector
        ParentAt: int
        Change: Change
    }

/// About this many are fetched at once.
let private mostApproached: int = 48

let sampleSize: int = 100

/// Some of the states seen: those with the least fingerprints, whoever finds them.
[<Sealed>]
type Sample() =
    let most = sampleSize
    let kept = SortedList<uint64, int[]>()
    let mutable last = UInt64.MaxValue

    member _.Add(fingerprint: uint64, vector: int[]) =
        if fingerprint < last then
            kept[fingerprint] <- Array.copy vector

            if kept.Count > most then
                kept.RemoveAt most

            if kept.Count = most then
                last <- kept.Keys[most - 1]

    member _.States: (uint64 * int[]) seq =
        kept |> Seq.map (fun pair -> pair.Key, pair.Value)

    /// Those of all threads.
    static member Of(samples: Sample seq) : int[] list =
        samples
        |> Seq.collect _.States
        |> Seq.sortBy fst
        |> Seq.truncate sampleSize
        |> Seq.map snd
        |> List.ofSeq

/// What all threads of a search share.
[<Sealed>]
type Common(request: Request) =
    let world = request.Started.World
    let store = Store(Layout(world, Encoding.IdleQueues.find request.Started))
    let invariants, bounds, repeated = sizes request.Started request.Choice
    let mutable uncovered = false
    let mutable blamed: Set<Deferrable.Name> = Set.empty
    let gate = obj ()

    let shared =
        SharedSuccessors(
            store,
            (Machine request.Started).Moves,
            isLate world request.Late,
            request.AtOnce,
            request.Dead
        )

    let mutable counted = 0L

    [<VolatileField>]
    let mutable stopped: string option = None

    let mutable torn = false
    let mutable pausing = false

    let symmetry =
        if request.Symmetric then
            Symmetry.Symmetry.Of(store, request.Started, request.Placements)
        else
            Symmetry.Symmetry.Nothing store

    member val Interrupt = Result.interrupt request.Cancel

    member _.Request = request

    /// What of the invariants comes up.
    member val Exercise = Exercise.Exercise(world.Program, world.Plan.Invariants)

    /// Whether some state within BOUND is past the script of the MODEL's START, or there is none.
    member val Completed = world.StageAt < 0 with get, set

    member _.Symmetry = symmetry
    member _.Store = store
    member val Moves = shared

    /// What is put off, where anything is.
    member val Closures =
        (if request.Late.IsEmpty then
             None
         else
             Some(SharedClosures(store, shared, request.Late)))

    /// Transitions that cannot be put off. A level is finished all the same, so that they do not depend on the threads.
    member _.Blamed = Volatile.Read(&blamed)

    member _.Blame(names: Set<Deferrable.Name>) =
        lock gate (fun () -> Volatile.Write(&blamed, Set.union blamed names))

    member val Conditions = SharedConditions(store, invariants, bounds, repeated)
    member val Visited = Visited request.Workers

    /// Statements retired tell states apart while exploring, but do not count.
    member val Counted =
        (if world.Counted < world.Size then
             Some(Visited request.Workers)
         else
             None)

    /// Counts states towards the limit, where there is one: each thread counts for itself otherwise. How many there are.
    member _.Count(more: int64) = Interlocked.Add(&counted, more)

    /// Why the search ends before everything is explored. Each thread finishes the state that it is at.
    member _.Stopped = stopped

    member _.Stop(reason: string) =
        if stopped.IsNone then
            stopped <- Some reason

    /// Whether the placements of faults that were skipped are not covered by those that were searched.
    member _.Uncovered
        with get () = Volatile.Read(&uncovered)
        and set (v: bool) = Volatile.Write(&uncovered, v)

    /// Whether some state was not finished: the search cannot be gone on with.
    member _.Torn
        with get () = Volatile.Read(&torn)
        and set (v: bool) = Volatile.Write(&torn, v)

    /// Drops what can be evaluated again.
    member this.Forget() =
        this.Moves.Forget()
        this.Closures |> Option.iter _.Forget()
        this.Conditions.Forget()
        store.Forget()

    /// Whether states are expanded however many successors they have: those that were put aside, or all where every state counts.
    member val Patient = request.ContinueAfterFault with get, set

    /// Whether the threads are to stop at the next state.
    member _.Pausing
        with get () = Volatile.Read(&pausing)
        and set (v: bool) = Volatile.Write(&pausing, v)

/// One thread's part: states are checked and expanded. `later` takes a copy of the vector of each new one.
[<Sealed>]
type Worker(common: Common, started: Started, later: int[] -> unit) =
    let store = common.Store
    let width = store.Layout.Width

    // It comes first, since it has the compiler report what comes up, in bodies too.
    let evaluator =
        started.World.Interrupt <- common.Interrupt
        InvariantEvaluator(common.Conditions, started, common.Request.Choice, common.Exercise)

    let generator = SuccessorGenerator(common.Moves, started)
    let sample = Sample()

    let visited = common.Visited
    let symmetry = common.Symmetry
    let vector: int[] = Array.zeroCreate width
    let next: int[] = Array.zeroCreate width
    // What each family leads to; where firings are put off, what the moves of each owner that are not lead to.
    let all: Successors[] =
        match common.Closures with
        | None -> Array.zeroCreate common.Moves.Families.Length
        | Some closures -> Array.zeroCreate closures.Owners.Length

    let tailer =
        common.Closures |> Option.map (fun shared -> Deferral(shared, generator))

    let fired: int64[] = Array.zeroCreate common.Moves.Moves.Length
    let mutable distinct = 0L
    let mutable generated = 0L
    let mutable cut = false
    let mutable fault: Fault option = None

    let found kind (v: int[]) state parent =
        let candidate =
            {
                Kind = kind
                State = state
                Parent = parent
                Vector = v
            }

        if fault |> Option.forall (fun f -> rank candidate < rank f) then
            fault <- Some { candidate with Vector = Array.copy v }

    let isInScript (v: int[]) : bool =
        let g = store.Layout.GroupOf started.World.StageAt
        (store.Interner(g).Value v[g]).[0].Number > 0L

    // By move: within the script, it leads to dead ends only, and so does not count as fired.
    let isUntaken: bool[] =
        let untaken =
            Mommie.Core.Model.Openings.resolution started.World.Model
            |> Option.fold (fun _ -> _.Untaken) []

        common.Moves.Moves
        |> Array.map (fun move ->
            not untaken.IsEmpty
            && (Mommie.Core.Semantics.Guiding.cueFor started.World untaken move).IsSome)

    // Whether all invariants hold in an initial state (`changed` has all bits) or in a successor of `vector`.
    let allHold (v: int[]) (changed: uint64) : bool =
        if changed = UInt64.MaxValue then
            evaluator.AllHold(v, changed)
        else
            let changed = evaluator.ChangedForInvariants(vector, v, changed)
            changed = 0UL || evaluator.AllHold(v, changed)

    // The same for BOUND.
    let within (v: int[]) (changed: uint64) : StateConditions.Truth =
        if not evaluator.Bounded then
            StateConditions.Truth.True
        elif changed = UInt64.MaxValue then
            evaluator.Within(v, changed)
        else
            match evaluator.ChangedForBound(vector, v, changed) with
            | 0UL -> StateConditions.Truth.True
            | changed -> evaluator.Within(v, changed)

    // A state within BOUND that was not seen before. Of those that exchanges take to each other the representative is kept (`which` takes
    // this one to it): its conditions are evaluated whole, for its successors look at what changes alone.
    let keep (v: int[]) which fingerprint parent depth changed =
        let v, changed =
            if which >= 0 then
                let image = symmetry.Image(which, v)
                evaluator.Within(image, UInt64.MaxValue) |> ignore
                image, UInt64.MaxValue
            else
                v, changed

        let counts =
            match common.Counted with
            | Some counted -> counted.Add(fingerprintOf (symmetry.CanonicalCounted v), 0UL, depth)
            | None -> true

        if not (allHold v changed) then
            found FaultKind.Inside v fingerprint parent

        if common.Request.Choice.IsSome && not (evaluator.Repeatable(v, changed)) then
            common.Uncovered <- true
            common.Stop "the placements of faults that were skipped are not covered by those that were searched"

        if not common.Completed && not (isInScript v) then
            common.Completed <- true

        later v

        if counts then
            distinct <- distinct + 1L
            sample.Add(fingerprint, v)

            match common.Request.MaxStates with
            | Some most when common.Count 1L >= most ->
                common.Torn <- true
                common.Stop $"the limit of {most} states was reached"
            | _ -> ()

    // By group: the states of its closure, or null if there is only one.
    let choices: Choices[] = Array.zeroCreate width

    // Whether what follows by late firings alone is as it must be: no condition says otherwise of it than of the state itself.
    let quiet (v: int[]) (tails: Analysis[]) =
        let mutable quiet = evaluator.QuietAmong(v, choices)

        if common.Request.Choice.IsSome then
            for t in tails do
                if quiet && not (isNull t.Choices) then
                    quiet <- evaluator.RepeatableWith(v, t.Closure.Group, t.Closure.States)

        quiet

    // The same of what is outside BOUND one step further.
    let quietOutside (v: int[]) (t: Analysis) =
        let g = t.Closure.Group
        let own = v[g]
        let mutable quiet = true

        // The latest local state for which BOUND was evaluated, and the result.
        let mutable evaluated = own
        let mutable truth = StateConditions.Truth.True

        for h in t.Targets do
            if quiet && evaluator.BoundDistinguishes(g, own, h) then
                if evaluator.BoundDistinguishes(g, evaluated, h) then
                    v[g] <- h
                    truth <- evaluator.Within(v, 1UL <<< min g 63)
                    v[g] <- own
                    evaluated <- h

                match truth with
                | StateConditions.Truth.True -> ()
                | StateConditions.Truth.NoValue _ -> quiet <- false
                | StateConditions.Truth.False ->
                    quiet <-
                        evaluator.IsCovered(g, h, t.Closure.States)
                        || evaluator.AllHoldOutside(v, choices, g, h)

        quiet

    let canonical (v: int[]) (sum: uint64) : struct (uint64 * int) =
        if symmetry.Any then
            symmetry.Canonical(v, sum)
        else
            struct (sum, -1)

    // A successor or an initial state: checked, and kept where it is new.
    let reach (v: int[]) sum parent depth changed =
        let report (kind: FaultKind) =
            let struct (least, _) = canonical v sum
            found kind v (fingerprintOf least) parent

        match within v changed with
        | StateConditions.Truth.True ->
            let struct (least, which) = canonical v sum
            let fingerprint = fingerprintOf least

            if visited.Add(fingerprint, parent, depth) then
                keep v which fingerprint parent depth changed
        | StateConditions.Truth.False ->
            cut <- true

            if not (allHold v changed) then
                report FaultKind.Outside
        | StateConditions.Truth.NoValue failure -> report (FaultKind.Bound failure)

    // The successors of the state in `vector`, of which `sum` is the sum of the shares.
    let follow (sum: uint64) (depth: int) (change: Change) =
        if not common.Torn then
            let delta = generator.Apply(change, next)
            reach next (sum + delta) (fingerprintOf sum) depth change.Bits
            generator.Revert(change, next, vector)

    let countSteps sum (successors: Successors) =
        generated <- generated + int64 successors.Generated

        for struct (move, count) in successors.Fired do
            if not (isUntaken[move] && isInScript vector) then
                fired[move] <- fired[move] + int64 count

        for struct (id, failure) in successors.Failures do
            found (FaultKind.Step(id, failure)) vector (fingerprintOf sum) 0UL

    let enter (numbers: int[]) (at: int) : unit =
        for g in 0 .. width - 1 do
            vector[g] <- numbers[at + g]
            next[g] <- numbers[at + g]

    let goOn (successor: int) : unit =
        if successor &&& 1023 = 1023 && common.Interrupt.IsCancellationRequested then
            raise Interrupted

    // Without symmetry: the successors that have yet to be looked up.
    let approached = List<Approached>()

    // Looking up a state waits for memory most of the time, so many are asked for before the first is needed.
    let approachAll (at: int) (sum: uint64) : unit =
        for family in 0 .. all.Length - 1 do
            let changes = all[family].Changes

            for i in 0 .. changes.Length - 1 do
                let fingerprint = fingerprintOf (sum + generator.Delta(changes[i], next, vector))
                visited.Approach fingerprint

                approached.Add
                    {
                        Fingerprint = fingerprint
                        ParentSum = sum
                        ParentAt = at
                        Change = changes[i]
                    }

    // Leaves the last parent of a new state in `vector`.
    let followApproached (numbers: int[]) (depth: int) : unit =
        let mutable entered = -1

        for i in 0 .. approached.Count - 1 do
            let successor = approached[i]
            goOn i

            // A state that was visited is within BOUND, and has been checked.
            if not (visited.Touch(successor.Fingerprint, fingerprintOf successor.ParentSum, depth)) then
                if entered <> successor.ParentAt then
                    entered <- successor.ParentAt
                    enter numbers entered

                follow successor.ParentSum depth successor.Change

        approached.Clear()

    // Follows the successors in `all`, or leaves that to `followApproached`.
    let offerAll (at: int) (sum: uint64) (depth: int) : unit =
        for successors in all do
            countSteps sum successors

        if symmetry.Any then
            for successors in all do
                for i in 0 .. successors.Changes.Length - 1 do
                    goOn i
                    follow sum depth successors.Changes[i]
        else
            approachAll at sum

    // Finds the successors of the state; whether there are few enough to go on with them.
    let list () =
        generator.Most <-
            if common.Patient then
                Int32.MaxValue
            else
                common.Moves.AtOnce

        try
            match tailer with
            | None -> generator.All(vector, all)
            | Some tailer ->
                for owner in 0 .. all.Length - 1 do
                    all[owner] <- tailer.Main(owner, vector)

            let mutable count = 0

            for s in all do
                count <- count + s.Generated + s.Failures.Length

            count <= common.Moves.AtOnce || common.Patient
        with Crowded ->
            false

    // The families of the moves that are not put off.
    let main =
        match common.Closures with
        | None -> [| 0 .. common.Moves.Families.Length - 1 |]
        | Some closures -> closures.Owners |> Array.collect _.Main |> Array.sort

    let expandLazily (tailer: Deferral) (numbers: int[], at: int) sum depth =
        generator.Most <- Int32.MaxValue
        let here = tailer.Here vector
        offerAll at sum depth
        followApproached numbers depth

        let count (struct (move, count)) =
            generated <- generated + int64 count
            fired[move] <- fired[move] + int64 count

        match tailer.Of(vector, here, all) with
        | Ahead.Nothing ->
            for t in here do
                Array.iter count t.Fired
        | Ahead.Blamed names -> common.Blame names
        | Ahead.Closures(tails, early) ->
            for t in tails do
                choices[t.Closure.Group] <- t.Choices

                for firings in t.Fired do
                    count firings

            for change in early do
                follow sum depth change

            if
                not (
                    quiet vector tails
                    && (not evaluator.Bounded || Array.forall (quietOutside vector) tails)
                )
            then
                common.Blame common.Request.Late

    /// An initial state.
    member _.Start(state: State) =
        generated <- generated + 1L
        let v = store.Encode state
        reach v (store.Sum v) 0UL 0 UInt64.MaxValue

    /// A state from a checkpoint: evaluates its conditions, for its successors look at what changes alone.
    member _.Recall(v: int[]) =
        if evaluator.Within(v, UInt64.MaxValue) = StateConditions.Truth.True then
            evaluator.AllHold(v, UInt64.MaxValue) |> ignore

            if common.Request.Choice.IsSome && not (evaluator.Repeatable(v, UInt64.MaxValue)) then
                common.Uncovered <- true

    /// Reaches the successors of the `count` states whose vectors begin at `first`; `depth` is theirs. A state that has too many to make
    /// before they are looked at is put `aside`, by its offset, unless the search is patient.
    member _.Expand(numbers: int[], first: int, count: int, depth: int, aside: int -> unit) : unit =
        approached.Clear()

        for at in first..width .. first + (count - 1) * width do
            enter numbers at
            let sum = store.Sum vector

            match tailer with
            | _ when common.Torn -> ()
            | _ when not (list ()) -> aside at
            | None -> offerAll at sum depth
            | Some tailer -> expandLazily tailer (numbers, at) sum depth

            if approached.Count >= mostApproached then
                followApproached numbers depth

        followApproached numbers depth

    /// The same for one state. Whether that was done.
    member this.Expand(numbers: int[], at: int, depth: int) : bool =
        let isDone = ref true
        this.Expand(numbers, at, 1, depth, fun _ -> isDone.Value <- false)
        isDone.Value

    /// Looks at the successors of the state whose vector stands there, one by one as they are made, until `enough` or one is wrong: the way of taking that step.
    member _.FirstWrong(numbers: int[], at: int, enough: unit -> bool) : Outcome option =
        enter numbers at
        generator.Most <- Int32.MaxValue

        let look (way: Outcome) =
            if enough () then
                raise Enough

            if way.Failure.IsSome then
                raise (Seen way)

            let change = generator.Change(vector, way)

            if not change.IsEmpty then
                generator.Apply(change, next) |> ignore

                match look evaluator next change.Bits with
                | Looked.Wrong _ -> raise (Seen way)
                | Looked.Fine
                | Looked.Beyond -> Array.Copy(vector, next, width)

        try
            for family in main do
                generator.Look(family, vector, look)

            None
        with
        | Seen way -> Some way
        | Enough -> None

    /// Takes one step from the state whose vector stands there.
    member _.Take(numbers: int[], at: int, depth: int, way: Outcome) =
        enter numbers at
        let sum = store.Sum vector

        match way.Failure with
        | Some failure -> found (FaultKind.Step(way.Id, failure)) vector (fingerprintOf sum) 0UL
        | None -> follow sum depth (generator.Change(vector, way))

    /// The distinct states that this thread came to first.
    member _.Distinct
        with get () = distinct
        and set v = distinct <- v

    member _.Generated
        with get () = generated
        and set v = generated <- v

    member _.Cut
        with get () = cut
        and set v = cut <- v

    member _.Fired = fired
    member _.Sample = sample

    member _.Fault
        with get () = fault
        and set v = fault <- v

/// Does the work on so many threads with deep stacks, this one among them (0). Once all are done, raises what one of them raised.
let onThreads (common: Common) (threads: int) (work: int -> unit) =
    let failed = List<ExceptionDispatchInfo>()

    let guarded number =
        try
            work number
        with
        | Interrupted ->
            common.Torn <- true
            common.Stop "cancelled"
        | e ->
            common.Stop e.Message
            lock failed (fun () -> failed.Add(ExceptionDispatchInfo.Capture e))

    let others =
        [
            for number in 1 .. threads - 1 do
                Thread((fun () -> guarded number), 256 * 1024 * 1024)
        ]

    for t in others do
        t.Start()

    guarded 0

    for t in others do
        t.Join()

    if failed.Count > 0 then
        failed[0].Throw()
