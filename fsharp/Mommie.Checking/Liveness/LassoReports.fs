/// Reports a lasso as a violation: its run, and why the steps that it never takes are not owed.
module internal Mommie.Checking.Liveness.LassoReports

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Core.Semantics.Trace
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Result
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Graph

/// The run of a lasso: its steps up to the cycle, and those of the cycle.
let private told (started: Started) (graph: Graph) (lasso: Cycles.Lasso) : Trace =
    let world = started.World
    let machine = LiveMachine started
    machine.Tracing <- true
    let steps = List<Trace.Step>()

    let follow (source: int) (hops: Cycles.Hop list) =
        let mutable at = source

        for h in hops do
            let wanted = fingerprint graph.States[h.To]
            let state = graph.States[at]
            let mutable found = None

            machine.Successors(
                state,
                MoveVisit(fun move successor failure ->
                    if Option.isNone found && failure.IsNone && fingerprint successor = wanted then
                        let fits =
                            match move.Does with
                            | ValueSome d -> h.Does >= 0 && graph.Duties[h.Does].Equals d
                            | ValueNone -> h.Does < 0

                        if fits then
                            found <-
                                Some(TraceBuilder.step world (steps.Count + 1) move.Id machine.Details state successor))
            )

            match found with
            | Some step -> steps.Add step
            | None -> ()

            at <- h.To

        at

    let turn = follow lasso.Start lasso.Way

    let way = steps.Count
    follow turn lasso.Cycle |> ignore
    let chosen, variables = TraceBuilder.start world graph.States[lasso.Start]

    {
        Start = chosen
        Initial = variables
        Steps = List.ofSeq steps
        Cycle = Some way
    }

let private mostReasons: int = 8

/// Whether the transition changes a variable that the property reads.
let private affects (program: Program) (property: Property) (t: Transition) : bool =
    let reads = Reads.inProgram program [ property.Formula ]

    let isRead (variable: string) : bool =
        reads
        |> Set.exists (function
            | Reads.Source.NodeVariable(_, name) -> name = variable
            | _ -> false)

    Walk.statements t.Body
    |> Seq.exists (fun s ->
        match s.Node with
        | Assign(variable, _)
        | AssignAt(variable, _, _) -> isRead variable
        | _ -> false)

/// Whether the move is the copy of a firing that counts as the passing of a deadline that it sets.
let private standsIn (move: Move) : bool =
    move.Does
    |> ValueOption.exists (fun d -> d.Kind = StepKind.Transition && d.Transition <> move.Id.Transition)

/// The lasso with each stand-in replaced by the firing that the trace shows for it. The machine visits a firing right after its stand-ins.
let private asFired (started: Started) (graph: Graph) (lasso: Cycles.Lasso) : Cycles.Lasso =
    let machine = LiveMachine started

    let fired (source: int) (hop: Cycles.Hop) : Cycles.Hop * int =
        let wanted = fingerprint graph.States[hop.To]
        let moves = List<Move>()

        let note (move: Move) (next: State) (failure: Failure option) : unit =
            if failure.IsNone && fingerprint next = wanted then
                moves.Add move

        if hop.Does >= 0 then
            machine.Successors(graph.States[source], MoveVisit note)

        let does =
            moves
            |> Seq.skipWhile (fun move -> move.Does <> ValueSome graph.Duties[hop.Does])
            |> Seq.tryFind (standsIn >> not)
            |> Option.bind (fun move -> graph.Duties |> Array.tryFindIndex (fun d -> move.Does = ValueSome d))

        { hop with
            Does = defaultArg does hop.Does
        },
        hop.To

    let way, turn = List.mapFold fired lasso.Start lasso.Way
    let cycle, _ = List.mapFold fired turn lasso.Cycle
    { lasso with Way = way; Cycle = cycle }

/// What is not done in the cycle, and why a fair run may leave it undone. The likeliest cause comes first: a loss, what could happen and
/// need not, what waits for a crashed node, then what would change the property's variables.
let private undone (started: Started) (graph: Graph) (lasso: Cycles.Lasso) : NamedValue list =
    let world = started.World
    let live = world.Plan.Live.Value
    let machine = LiveMachine started
    machine.Tracing <- true
    let turn = lasso.Way |> List.fold (fun _ h -> h.To) lasso.Start
    let states = turn :: (lasso.Cycle |> List.map _.To) |> List.distinct
    let actual = asFired started graph lasso
    let done' = lasso.Cycle @ actual.Cycle |> List.map _.Does |> Set.ofList

    let owed = states |> List.collect (fun s -> List.ofSeq graph.Owed[s]) |> Set.ofList

    let result = List<NamedValue>()
    let losses = List<TraceValue.Datum>()

    let say name why =
        if not (result.Exists(fun r -> r.Name = name)) then
            result.Add
                {
                    Name = name
                    Value = TraceValue.Datum.String why
                }

    for d in owed - done' do
        let duty = graph.Duties[d]
        let node = world.Instances[duty.Instance].Principal.Text

        match duty.Kind with
        | StepKind.Transition ->
            let t = world.Instances[duty.Instance].Plan.Transitions[duty.Transition].Transition
            say ("never: " + node + "." + t.Name) "it does not stay enabled, so weak fairness does not force it"
        | _ -> ()

    for s in states do
        let state = graph.States[s]

        let ended (d: Duty) : string option =
            let node, used = world.Instances[d.Instance], machine.Details.Used

            match LossBlame.explain machine state node used with
            | Some why ->
                losses.Add(TraceValue.Datum.String why)
                Some why
            | None -> RetireBlame.explain world graph actual state node used

        let forwardable (d: Duty) : string option =
            CiteBlame.explainArrival machine state world.Instances[d.Instance] machine.Details.Used

        let uncited (d: Duty) : string option =
            CiteBlame.explain machine state world.Instances[d.Instance] machine.Details.Used

        machine.Successors(
            state,
            MoveVisit(fun move successor _ ->
                match move.Does with
                | _ when standsIn move -> ()
                | ValueSome d when d.Kind = StepKind.Transition || d.Kind = StepKind.Call ->
                    let known = System.Array.FindIndex(graph.Duties, fun other -> other.Equals d)

                    if not (done'.Contains known) && not (owed.Contains known) then
                        let instance = world.Instances[d.Instance]
                        let node = instance.Principal.Text

                        if d.Kind = StepKind.Call then
                            ()
                        else
                            let t = instance.Plan.Transitions[d.Transition].Transition

                            let why =
                                match t.On, t.Delay with
                                | Some(input, _), _ when not (List.contains input live.Property.Fair) ->
                                    $"the input {input} is not FAIR, so it need not be called"
                                | _, Some delay when not (List.contains delay.Duration live.Property.Fair) ->
                                    $"the duration {delay.Duration} is not FAIR"
                                | _ when fingerprint successor = fingerprint state -> "firing it changes nothing"
                                | _ ->
                                    ended d
                                    |> Option.orElseWith (fun () -> uncited d)
                                    |> Option.defaultValue
                                        "it needs a statement whose delivery is not guaranteed: its issuer is Byzantine or has crashed, this node is only an auditor, or its UNTIL holds"

                            say ("never: " + node + "." + t.Name) why
                | ValueSome d when d.Kind = StepKind.Deliver ->
                    let instance = world.Instances[d.Instance]

                    ended d
                    |> Option.orElseWith (fun () -> forwardable d)
                    |> Option.iter (say $"never: {instance.Principal.Text} gets {instance.Plan.Tracked[d.Transition]}")
                | _ -> ())
        )

    // What is not enabled in the end, and which condition stands in the way.
    let last = graph.States[turn]

    // Many transitions keep no fired instances.
    let firedOnTheWay =
        actual.Way @ actual.Cycle
        |> List.filter (fun h -> h.Does >= 0)
        |> List.map (fun h -> graph.Duties[h.Does])
        |> List.filter (fun d -> d.Kind = StepKind.Transition)
        |> List.map (fun d -> d.Instance, d.Transition)
        |> Set.ofList

    let explainer = StepDiagnosis.Explainer(started, Machine started)

    let disabled =
        [
            for i, instance in Array.indexed world.Instances do
                if
                    not (
                        isByzantine last instance.Principal
                        || contains last[Place.crashed] instance.Principal
                    )
                then
                    for k, t in List.indexed instance.Plan.Transitions do
                        let name = $"never: {instance.Principal.Text}.{t.Transition.Name}"
                        let hasFired = instance.Fired[k] >= 0 && last[instance.Fired[k]].Items.Length > 0

                        if
                            t.Transition.On.IsNone
                            && t.Transition.Passes.IsNone
                            && not hasFired
                            && not (firedOnTheWay.Contains(i, k))
                            && not (result.Exists(fun r -> r.Name = name))
                        then
                            not (affects world.Program live.Property t.Transition), name, i, k
        ]

    // What could happen and need not says more than what cannot happen, so it is never crowded out.
    let rank (reason: NamedValue) : bool * string =
        not (losses.Contains reason.Value), reason.Name

    result.Sort(fun a b -> compare (rank a) (rank b))

    for name, why in CrashBlame.explain machine last do
        say name why

    for _, name, i, k in disabled |> List.sort |> List.truncate (max 0 (mostReasons - result.Count)) do
        let instance = world.Instances[i]

        let sure =
            Array.init instance.Known.Length (fun r -> machine.Sure(instance, last, r))

        say name (explainer.NotEnabled(i, k, last, sure, [])).Message

    result |> Seq.truncate mostReasons |> List.ofSeq

/// The earliest of these states by which the formula is true of every continuation, for each state that it may be asked in.
let rec private settledBy (conditions: Condition[]) (states: State[]) (formula: Formula) : int[] =
    let inner: Formula -> int[] = settledBy conditions states
    let never = System.Int32.MaxValue

    match formula with
    | Constant holds -> states |> Array.mapi (fun i _ -> if holds then i else never)
    | Atom(k, wanted) ->
        states
        |> Array.mapi (fun i state ->
            try
                if conditions[k](Plain state) = wanted then i else never
            with NoValue _ ->
                never)
    | Formula.And(a, b) -> Array.map2 max (inner a) (inner b)
    | Formula.Or(a, b) -> Array.map2 min (inner a) (inner b)
    | Formula.Always _ -> Array.create states.Length never
    | Formula.Eventually a -> Array.scanBack min (inner a) never |> Array.take states.Length

let violation
    (started: Started)
    (graph: Graph)
    (case: Case, conditions: Condition[])
    (lasso: Cycles.Lasso)
    : Violation =
    let property = started.World.Plan.Live.Value.Property
    let run = told started graph lasso

    let states =
        lasso.Start
        :: List.map (fun (hop: Cycles.Hop) -> hop.To) (lasso.Way @ lasso.Cycle)
        |> List.map (fun state -> graph.States[state])
        |> Array.ofList

    // Fairness plays no part if a prefix is enough.
    let why () : NamedValue list =
        match (settledBy conditions states case.Formula)[0] with
        | steps when steps <= run.Steps.Length && states.Length = run.Steps.Length + 1 ->
            [
                {
                    Name = Mending.brokenAfter
                    Value = TraceValue.Datum.Int(int64 steps)
                }
            ]
        | _ -> undone started graph lasso

    {
        Kind = ViolationKind.Temporal
        Cause = None
        Property = property.Name
        Conjunct = Show.expr started.World.Program property.Formula
        Span = property.Span
        Message = $"{property.Name} {Mommie.Checking.Runs.Mending.falseOf run}"
        // A coarse run is only a candidate, and is never shown.
        Values =
            if started.World.Plan.Live.Value.Coarse then
                []
            else
                case.Names @ why ()
        Trace = run
    }
