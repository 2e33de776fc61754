/// Finds the shortest matches of a scenario from some initial states.
///
/// Each gap is searched breadth-first, and grows only if the rest of the scenario has no match from its current level.
module internal Mommie.Checking.Scenarios.Matcher

open System
open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Checking
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Successors

/// The gaps of one search visit at most this many states, unless `--max-states` says otherwise.
let private defaultLimit: int64 = 1_000_000L

/// A state at some position of a run, with the steps that lead to it from the position before.
[<ReferenceEquality>]
type Point =
    {
        Vector: int[]
        mutable From: (Point * StepId) list
    }

/// What a match consists of, in order.
[<RequireQualifiedAccess>]
type Part =
    /// a step of a gap
    | Free
    | Named of Cue list
    | Expected of Expr

/// How a search ended.
[<RequireQualifiedAccess>]
type Outcome =
    | Matched of ends: Point list * parts: Part list
    /// no run gets past the step with this index; `at` is a state before it, and `stopped` says why the search was incomplete
    | Stuck of index: int * at: Point * stopped: string option

exception private StoppedException of string

/// Searches one MODEL, which must have no resolved START. Raises `NoValue` and `TooLarge`.
[<Sealed>]
type Matcher(options: Result.Options, started: Start.Started, steps: ScenarioStep[]) =
    let world: World = started.World
    let store = Store(Layout world)
    let machine = Machine started

    let generator =
        SuccessorGenerator(SharedSuccessors(store, machine.Moves, (fun _ -> false), Int32.MaxValue, []), started)

    let evaluator = Guiding.Evaluator started
    let bound = StateConditions.bound started (Start.context started)
    let limit: int64 = defaultArg options.MaxStates defaultLimit
    let mutable visited: int64 = 0L

    let view (vector: int[]) : View = Plain(store.Decode vector)

    let isWithin (vector: int[]) : bool =
        world.Model.Bounds.IsEmpty && world.Model.GlobalBounds.IsEmpty
        || (bound (view vector)).IsTrue

    let movesWhere (isWanted: StepId -> bool) : (int * StepId)[] =
        machine.Moves |> Array.indexed |> Array.filter (snd >> isWanted)

    // A crash enables nothing.
    let anyMoves = movesWhere (fun move -> not move.Kind.IsCrash)
    let initMoves = movesWhere _.Kind.IsInit

    let count () : unit =
        visited <- visited + 1L

        if options.Cancel.IsCancellationRequested then
            raise (StoppedException "cancelled")
        elif visited > limit then
            raise (StoppedException $"the limit of {limit} states was reached")
        elif Result.isProgressDue visited then
            Result.reportProgress options (world.Model.Name, "SCENARIO") (visited, -1L)

    /// The next position, from each point's steps. `isNew` is asked once for each state.
    let advance (isNew: uint64 -> bool) (successors: Point -> (StepId * int[]) seq) (points: Point list) : Point list =
        let level = Dictionary<uint64, Point>()

        for point in points do
            for move, vector in successors point do
                let hash = store.Sum vector

                match level.TryGetValue hash with
                | true, known -> known.From <- known.From @ [ point, move ]
                | _ when isNew hash && isWithin vector ->
                    count ()

                    level[hash] <-
                        {
                            Vector = vector
                            From = [ point, move ]
                        }
                | _ -> ()

        List.ofSeq level.Values

    let free (moves: (int * StepId)[]) (point: Point) : (StepId * int[]) seq =
        [
            for index, move in moves do
                for change in generator.Move(index, point.Vector).Changes do
                    let next = Array.copy point.Vector
                    generator.Apply(change, next) |> ignore
                    move, next
        ]

    let named (cues: Cue list) : Point -> (StepId * int[]) seq =
        let moves = movesWhere (Guiding.cueFor world cues >> Option.isSome)

        fun point ->
            let found = List<StepId * int[]>()

            for _, move in
                moves
                |> Array.filter (fun (index, _) -> generator.Ways(index, point.Vector).Length > 0) do
                let state = view point.Vector
                let guard = (Guiding.cueFor world cues move).Value.Guard

                let note (_: StepId) (next: View) (_: Failure option) : unit =
                    match next with
                    | :? Plain as plain when
                        guard
                        |> Option.forall (fun e -> evaluator.Holds(e, state, machine.Details.Bindings))
                        ->
                        found.Add((move, store.Encode plain.Values))
                    | _ -> ()

                machine.Move(move, state, ViewVisit note)

            found

    /// The state of a point.
    member _.State(point: Point) : State = store.Decode point.Vector

    /// The initial states that are within BOUND.
    member _.Points(states: State seq) : Point list =
        [
            for vector in Seq.map store.Encode states do
                if isWithin vector then
                    { Vector = vector; From = [] }
        ]

    /// Searches from these points, of which there must be one.
    member _.Search(initial: Point list) : Outcome =
        let seen = Array.init steps.Length (fun _ -> HashSet<uint64>())
        let furthest = ref (0, initial.Head)
        visited <- 0L

        let rec from (index: int) (points: Point list) (parts: Part list) : Outcome option =
            if not points.IsEmpty && index > fst furthest.Value then
                furthest.Value <- index, points.Head

            let gap (moves: (int * StepId)[]) (rest: Point list -> Part list -> Outcome option) : Outcome option =
                let rec grow (level: Point list) (sofar: Part list) : Outcome option =
                    match (if level.IsEmpty then None else rest level sofar) with
                    | None when not level.IsEmpty ->
                        grow (advance seen[index].Add (free moves) level) (Part.Free :: sofar)
                    | found -> found

                grow (points |> List.filter (fun point -> seen[index].Add(store.Sum point.Vector))) parts

            // Without a gap before it, a step still waits for the INITs that it needs.
            let afterInits (rest: Point list -> Part list -> Outcome option) : Outcome option =
                if index > 0 && steps[index - 1].IsGap then
                    rest points parts
                else
                    gap initMoves (fun level sofar ->
                        if index = fst furthest.Value then
                            furthest.Value <- index, level.Head

                        rest level sofar)

            match Array.tryItem index steps with
            | _ when points.IsEmpty -> None
            | None -> Some(Outcome.Matched(points, List.rev parts))
            | Some ScenarioStep.Gap -> gap anyMoves (from (index + 1))
            | Some(ScenarioStep.Expect e) ->
                afterInits (fun level sofar ->
                    from
                        (index + 1)
                        (level |> List.filter (fun point -> evaluator.Holds(e, view point.Vector, [])))
                        (Part.Expected e :: sofar))
            | Some(ScenarioStep.Take cues) ->
                afterInits (fun level sofar ->
                    from (index + 1) (advance (fun _ -> true) (named cues) level) (Part.Named cues :: sofar))

        let stuck (stopped: string option) : Outcome =
            Outcome.Stuck(fst furthest.Value, snd furthest.Value, stopped)

        try
            from 0 initial [] |> Option.defaultWith (fun () -> stuck None)
        with
        | StoppedException why -> stuck (Some why)
        | Interrupted -> stuck (Some "cancelled")

/// The conditions on the initial state and the beats of the matches that end at these points.
let beats (world: World) (ends: Point list) (parts: Part list) : Expr list * Beat list =
    let back
        (part: Part)
        (points: Point list, expects: Expr list, later: Beat list)
        : Point list * Expr list * Beat list =
        let steps = List.collect _.From points

        let before (cues: Cue list) : Point list * Expr list * Beat list =
            steps |> List.map fst |> List.distinct, [], { Cues = cues; Expects = expects } :: later

        match part with
        | Part.Expected e -> points, e :: expects, later
        | Part.Named cues -> before cues
        | Part.Free ->
            steps
            |> List.map snd
            |> List.distinct
            |> List.sortBy (fun move -> move.Instance, move.Kind, move.Transition)
            |> List.choose (Guiding.cueOf world)
            |> before

    let _, requires, all = List.foldBack back parts (ends, [], [])
    requires, all

/// The points on the runs to these.
let private ancestors (ends: Point list) : Point list =
    ends
    |> List.unfold (fun level ->
        if List.isEmpty level then
            None
        else
            Some(level, level |> List.collect _.From |> List.map fst |> List.distinct))
    |> List.concat

/// The initial points of the runs to these.
let origins (ends: Point list) : Point list =
    ancestors ends |> List.filter _.From.IsEmpty

/// The moves that the runs to these points take.
let moves (ends: Point list) : StepId list =
    ancestors ends |> List.collect _.From |> List.map snd |> List.distinct

/// The first run to a point: its initial point, and each step with the point after it.
let runTo (last: Point) : Point * (StepId * Point) list =
    let rec back (point: Point) (later: (StepId * Point) list) : Point * (StepId * Point) list =
        match point.From with
        | (before, move) :: _ -> back before ((move, point) :: later)
        | [] -> point, later

    back last []
