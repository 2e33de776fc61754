/// Warns of code that a lie reaches only with an integer outside the default INT.
///
/// The search has noted how far invented lies got. Each transition that they did not cover is tried again in a sample of its states,
/// with the integers that it computes there and their neighbours. So a trigger that rightly refuses every lie gets no warning.
module internal Mommie.Checking.Runs.MissedIntegers

open System
open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.LieLog
open Mommie.Checking

/// The matches and lies that one attempt at a transition may take.
let private budget: int64 = 20_000L

/// The integers that are tried besides INT.
let private mostIntegers: int64 = 12L

/// The steps of each walk, which adds early states to the sample.
let private walkLength: int64 = 16L

/// A place, and the index of the pattern whose lie gets there.
type private Target = (string * int * int * int * int) * int

/// A transition, by role and index.
type private Subject = string * int

let private reachedIn (notes: Note list) : Map<Target, Span> =
    Map
        [
            for note in notes do
                match note.Fact with
                | Fact.Reached pattern -> (placeOf note.At, pattern), note.At
                | _ -> ()
        ]

/// Where an invented lie with an integer in it could get.
let private targetsOf (plan: Plan.Plan) (node: Node) (t: Transition) : Target list =
    let hasInteger (p: Pattern) : bool =
        List.contains TInt (Digests.held (Digests.fieldsIn plan.Program) (List.map TRecord (Views.typesOf p)))

    let places: Span list =
        [
            t.Span
            for s in Walk.statements t.Body do
                match s.Node with
                | If(_, yes, no) -> yield! List.choose List.tryHead [ yes; no ] |> List.map _.Span
                | _ -> ()
        ]

    [
        for index, p in List.indexed t.When do
            if hasInteger p then
                for place in places -> placeOf place, index
        for other, looks in snd (Polarity.ofNode node) do
            for look in looks do
                if
                    other.Name = t.Name
                    && not look.IsTrigger
                    && look.Sense.IsPositive
                    && hasInteger look.Pattern
                then
                    yield placeOf look.Pattern.Span, -1
    ]

let private code: string = "MOM4034"

/// The first states of a random run under each placement.
let private earlyStates
    (allowance: Budgets.Allowance)
    (started: Start.Started)
    (placements: (Value * Value) list)
    : State list =
    let machine, random = Machine started, Random 1
    let bound = StateConditions.bound started (Start.context started)
    let found = List<State>()

    let step (state: State) : State option =
        machine.Moves
        |> Array.randomShuffleWith random
        |> Array.tryPick (fun move ->
            let next = ref None

            let take (_: StepId) (view: View) (failure: Failure option) : unit =
                match view with
                | :? Plain as after when failure.IsNone && after.Values <> state && (bound after).IsTrue ->
                    next.Value <- Some after.Values
                    machine.Enough <- true
                | _ -> ()

            machine.Move(move, Plain state, ViewVisit take)
            next.Value)

    let walk (first: State) : unit =
        if (bound (Plain first)).IsTrue then
            Seq.unfold (Option.map (fun state -> state, step state)) (Some(Array.copy first))
            |> Seq.truncate (int (min (allowance.Of walkLength) 100_000L))
            |> Seq.iter found.Add

            // fsharplint:disable-next-line FavourReRaise
            raise Start.Enough

    started.World.Left <- allowance.Of budget

    for placement in placements do
        try
            Start.initial started [ placement ] walk
        with
        | Start.Enough
        | Interrupted
        | TooLarge _ -> ()

    List.ofSeq found

/// A machine whose lies have these integers too. `observe` is told the values of its expressions.
let private withIntegers
    (plan: Plan.Plan)
    (integers: int64 list)
    (observe: Expr -> (Value -> unit) option)
    : Start.Started =
    let widen (settings: Settings.Settings) : Settings.Settings =
        { settings with
            Ints = (set (Seq.append settings.Ints (Seq.map ofInt integers))).Items
        }

    { plan with
        Settings = Result.map widen plan.Settings
        LieLog = Log()
    }
    |> Start.startObserved observe
    |> Result.defaultWith (fun _ -> invalidOp "internal error: a plan that has been searched does not start")

/// Makes the moves of the transition in the states, and returns how far invented lies get.
let private attempt
    (allowance: Budgets.Allowance)
    (started: Start.Started)
    (role: string, index: int)
    (states: State list)
    : Map<Target, Span> =
    let world = started.World

    let isOwn (move: StepId) : bool =
        move.Kind.IsTransition
        && move.Transition = index
        && world.Instances[move.Instance].Plan.Node.Role = role

    try
        let machine = Machine started
        machine.Context.Watch()
        world.Left <- allowance.Of budget

        for state in states do
            for move in Array.filter isOwn machine.Moves do
                machine.Move(move, Plain state, ViewVisit(fun _ _ _ -> ()))
    with
    | Interrupted
    | OrderMatters
    | TooLarge _ -> allowance.RanOut code

    reachedIn world.Plan.LieLog.Notes

/// An observer that adds the integers in the values of expressions to `seen`.
let private collecting (seen: HashSet<int64>) (e: Expr) : (Value -> unit) option =
    let rec note (v: Value) : unit =
        match v.Kind with
        | Kind.Int -> seen.Add v.Number |> ignore
        | Kind.Digest
        | Kind.Term -> ()
        | _ -> Array.iter note v.Items

    // Only a part of a record is compared with anything, unless an expression has built it.
    if e.Type.IsTBool || e.Node.IsLocal && e.Type.IsTRecord then
        None
    else
        Some note

let private withLies (placements: (Value * Value) list) : (Value * Value) list =
    placements
    |> List.filter (fun (byzantine, _) -> byzantine.Items.Length > 0)
    |> List.truncate 8

/// The integers that the nodes and the invariants compute in the first steps of a few runs.
let computedEarly (allowance: Budgets.Allowance) (plan: Plan.Plan) (placements: (Value * Value) list) : int64 list =
    let seen = HashSet<int64>()
    let started = withIntegers plan [] (collecting seen)

    let states =
        match withLies placements with
        | [] -> earlyStates allowance started (List.truncate 1 placements)
        | lying -> earlyStates allowance started lying

    started.World.Left <- allowance.Of budget

    try
        for invariant in List.filter (StepClaims.isAboutSteps >> not) plan.Invariants do
            let holds =
                StateConditions.condition started (Start.context started) invariant.Formula

            for state in states do
                holds (Plain state) |> ignore
    with
    | Interrupted
    | OrderMatters
    | TooLarge _ -> allowance.RanOut code

    List.ofSeq seen

/// An integer far above these. It passes a threshold even if the lie's integer is first reduced or divided by some of them.
let farAbove (integers: int64 list) : int64 =
    let largest = integers |> List.fold (fun most n -> max most (abs (float n))) 2.0
    int64 (min 1e9 (10.0 ** ceil (log10 (4.0 * largest * largest))))

/// The integers outside INT that the transition computes, and then their neighbours; and how far lies get without them.
let private survey
    (allowance: Budgets.Allowance)
    (started: Start.Started)
    (subject: Subject)
    (states: State list)
    : int64 list * Map<Target, Span> =
    let seen = HashSet<int64>()

    let reached =
        attempt allowance (withIntegers started.World.Plan [] (collecting seen)) subject states

    let computed = seen |> Seq.sortBy (fun n -> abs (float n), n) |> List.ofSeq

    let neighbours =
        [
            for n in computed do
                if n < Int64.MaxValue then
                    n + 1L

                if n > Int64.MinValue then
                    n - 1L
        ]

    // A guard often asks for more than all that its node has, however much that is.
    let beyond =
        if neighbours.IsEmpty then
            []
        else
            [ List.max neighbours; List.min neighbours ]

    let others =
        (if computed.Length > 8 then beyond else []) @ computed @ neighbours
        |> List.distinct
        |> List.filter (fun n -> not (Array.contains (ofInt n) started.World.Ints))

    let most = int (min (allowance.Of mostIntegers) (int64 others.Length))

    if most < others.Length then
        allowance.RanOut code

    List.distinct (List.take most others @ [ farAbove computed ]), reached

let private warning
    (model: Model)
    (t: Transition)
    (place: Span, index: int)
    (integers: int64 list)
    : Omissions.Lacking =
    let what =
        if index < 0 then "matches this pattern"
        elif Span.same place t.Span then $"fires {t.Name}"
        else "reaches this branch"

    let needed =
        match integers with
        | [ one ] -> $"the integer {one}"
        | several -> "integers among " + String.concat ", " (List.map string (List.sort several))

    Diagnostic.warning
        code
        (if Span.same place t.Span then t.When[index].Span else place)
        $"in MODEL {model.Name}, no invented lie {what}: that needs {needed}, and Byzantine nodes have only 0 and 1",
    integers

/// The warnings for a MODEL that holds, given the notes and a sample of the states of its search.
let find
    (allowance: Budgets.Allowance)
    (started: Start.Started)
    (placements: (Value * Value) list)
    (notes: Note list)
    (sample: State list)
    : Omissions.Lacking list =
    let plan = started.World.Plan
    let reached = reachedIn notes
    let reported = List.map fst (unpassed notes)

    let uncovered: (Subject * Transition * Target list) list =
        [
            if plan.Byzantine && Restrictions.isDefault plan.Model plan.Model.Ints then
                for node in plan.Nodes do
                    for index, { Transition = t } in List.indexed node.Transitions do
                        match targetsOf plan node.Node t |> List.filter (reached.ContainsKey >> not) with
                        | [] -> ()
                        | _ when t.When |> List.exists (fun p -> List.exists (Span.same p.Span) reported) -> ()
                        | targets -> (node.Node.Role, index), t, targets
        ]

    let states: Lazy<State list> =
        lazy
            (earlyStates allowance (withIntegers plan [] (fun _ -> None)) (withLies placements)
             @ sample
             |> List.filter (fun state -> state[Place.byz].Items.Length > 0))

    let examine (subject: Subject, t: Transition, targets: Target list) : Omissions.Lacking option =
        let integers, before = survey allowance started subject states.Value

        let gained (tried: int64 list) : (Span * int) option =
            let after =
                attempt allowance (withIntegers plan tried (fun _ -> None)) subject states.Value

            targets
            |> List.tryFind (fun target -> after.ContainsKey target && not (before.ContainsKey target))
            |> Option.map (fun target -> after[target], snd target)

        // Leaves out each integer that is not needed, starting with the least likely one.
        let fewer (integer: int64) (kept: int64 list, found: Span * int) : int64 list * (Span * int) =
            let rest = List.except [ integer ] kept
            gained rest |> Option.fold (fun _ place -> rest, place) (kept, found)

        (if integers.IsEmpty then None else gained integers)
        |> Option.map (fun found ->
            let needed, place = List.foldBack fewer integers (integers, found)
            warning plan.Model t place needed)

    if not uncovered.IsEmpty && sample.Length >= Search.Worker.sampleSize then
        allowance.RanOut code

    List.choose examine uncovered
