/// Temporal properties decided: each on its own machine, placement of faults by placement.
module internal Mommie.Checking.Liveness.Temporal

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

/// What is known of a temporal property.
type Answer =
    {
        Verdict: Verdict
        Violation: Violation option
        /// the states of the violating run, if the search found one
        Run: State list
        /// a search that stopped early: its machine, and some of its states after an initial one
        Unfinished: (Started * State list) option
        /// states of its machine, over all placements of faults
        States: int64
        /// what was restricted, and how it was checked, as sentences
        Bounds: string list
        /// those of them that restrict nothing
        Remarks: string list
        /// what the property asks about and never comes up
        Unmet: Unmet list
        /// if it holds: the integers that its triggers asked of lies
        Lies: LieLog.Note list
        /// whether a random walk found the violation
        ByWalk: bool
        /// if it holds: how often each transition fired, by role and name
        Fired: Map<string * string, int64>
        /// if it is undecided for another reason than its size: what to do
        Fix: string option
    }

/// More states than this are not kept in memory, where --max-states says nothing.
let defaultLimit = 1_000_000L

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

    let owed =
        states |> List.collect (fun s -> List.ofArray graph.Owed[s]) |> Set.ofList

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
                                    sprintf "the input %s is not FAIR, so it need not be called" input
                                | _, Some delay when not (List.contains delay.Duration live.Property.Fair) ->
                                    sprintf "the duration %s is not FAIR" delay.Duration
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
                if conditions[k] state = wanted then i else never
            with NoValue _ ->
                never)
    | Formula.And(a, b) -> Array.map2 max (inner a) (inner b)
    | Formula.Or(a, b) -> Array.map2 min (inner a) (inner b)
    | Formula.Always _ -> Array.create states.Length never
    | Formula.Eventually a -> Array.scanBack min (inner a) never |> Array.take states.Length

let private violation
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
        |> List.map (Array.get graph.States)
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

/// An answer with nothing but a verdict, a violation, a state count and bounds.
let answer verdict violation states bounds =
    {
        Verdict = verdict
        Violation = violation
        Run = []
        Unfinished = None
        States = states
        Bounds = bounds
        Remarks = []
        Unmet = []
        Lies = []
        ByWalk = false
        Fired = Map.empty
        Fix = None
    }

/// The answer where a fair run is found: it says nothing where what is not counted here might have been owed.
let private violated (live: Liveness) (v: Violation) states how =
    match live.Unheeded with
    | [] -> answer Verdict.Violated (Some v) states how
    | missing ->
        answer
            (Verdict.Undecided(
                sprintf
                    "a run violates %s, but may be unfair, because the checker ignores these guarantees of delivery: %s"
                    live.Property.Name
                    (String.concat "; " missing)
            ))
            None
            states
            how

/// The first of the ways to violate the property that the graph has a fair run for.
let private search (options: Options) (started: Started) (graph: Graph) : (Violation * State list) option =
    let property = started.World.Plan.Live.Value.Property
    let cases, conditions = violations started graph.States[0] property.Formula

    cases
    |> List.tryPick (fun case ->
        if options.Cancel.IsCancellationRequested then
            None
        else
            Cycles.find graph conditions (automaton case.Formula)
            |> Option.map (fun lasso ->
                let places = lasso.Start :: (lasso.Way @ lasso.Cycle |> List.map _.To)
                violation started graph (case, conditions) lasso, List.map (Array.get graph.States) places))

/// The violation of a run that was found otherwise, by its states, where there is one among these and the steps between them.
let private among (options: Options) (started: Started) (states: State list) : Graph * Violation option =
    let wanted = states |> List.map fingerprint |> HashSet

    let graph =
        exploreAmong
            wanted.Contains
            (fun _ -> false)
            options
            defaultLimit
            started
            (states.Head[Place.byz], states.Head[Place.mayCrash])

    graph,
    if graph.Stopped.IsSome then
        None
    else
        search options started graph |> Option.map fst

/// Whether `replay` accepts the run of a violation.
let private replays (plan: Plan) (v: Violation) : bool =
    match start plan with
    | Error _ -> false
    | Ok started ->
        started.Compiler.OneLieForAll <- false

        match placements started, v.Trace.Cycle with
        | Ok placements, Some cycle ->
            Lasso.refusal
                started
                placements
                {
                    Program = plan.Program.Name
                    File = ""
                    Hash = ""
                    Model = plan.Model.Name
                    ModelChanges = ""
                    Open = false
                    Nodes = []
                    Reductions = []
                    Principals = plan.Model.Principals
                    Violated = Some(Recording.violated v)
                    Trace = v.Trace
                }
                cycle
            |> Option.isNone
        | _ -> false

/// Random walks through the machine of a temporal property. Where what is owed is not all counted they could show nothing.
[<Sealed>]
type PropertyWalks private (options: Options, plan: Plan, started: Started, walker: Walks.Walker) =

    /// None where walks could say nothing: the search says why.
    static member On(options: Options, plan: Plan, started: Started) : PropertyWalks option =
        try
            match placements started with
            | Ok placements when plan.Live.Value.Unheeded.IsEmpty ->
                Some(PropertyWalks(options, plan, started, Walks.Walker(started, placements)))
            | _ -> None
        with
        | Interrupted
        | TooLarge _
        | NoValue _
        | Unsupported _ -> None

    /// The same, with the machine made for it.
    static member Of
        (options: Options, resolved: ResolvedModel.ResolvedModel, property: Property)
        : PropertyWalks option =
        try
            let plan = resolved.Plan(ResolvedModel.Check.Property property, options.Reductions)

            match (if plan.Problems.IsEmpty then start plan else Error []) with
            | Ok started ->
                started.World.Interrupt <- interrupt options.Cancel
                PropertyWalks.On(options, plan, started)
            | Error _ -> None
        with
        | Interrupted
        | TooLarge _
        | NoValue _ -> None

    /// Takes walks until so many are taken, or so many steps: what is violated by one, and `replay` accepts.
    member _.Take(walks: Walks, steps: int64) : Violation option =
        try
            Walks.find options.Cancel walker walks steps
            |> Option.bind (among options started >> snd)
            |> Option.filter (replays plan)
        with
        | Interrupted
        | TooLarge _
        | NoValue _
        | Unsupported _ -> None

    /// As `Walker.Judged`.
    member _.Judged: int64 = walker.Judged

    /// The answer where a walk violates the property.
    member _.Answer(v: Violation) : Answer =
        { answer Verdict.Violated (Some v) walker.Steps [ $"PROPERTY {v.Property}: violated by a random walk" ] with
            ByWalk = true
        }

/// Walks are taken beside the search of a property's machine when it has so many states, and whenever it has four times as many; a tenth of that in steps.
let private firstWalks = 10_000L

/// Up to 20,000 states, evenly spaced from the first.
let private sample (graph: Graph) : State list =
    [
        for i in 0 .. 1 + graph.States.Length / 20_000 .. graph.States.Length - 1 -> graph.States[i]
    ]

/// Searches the machine of a temporal property. Raises `NoValue`, `TooLarge`, `Unsupported`, `Interrupted`.
let decide (options: Options) (plan: Plan) (started: Started) : Answer =
    let live = plan.Live.Value
    let limit = defaultArg options.MaxStates defaultLimit
    let mutable untested = Vacuity.probes plan.Program live.Property
    started.World.Interrupt <- interrupt options.Cancel

    match placements started with
    | Error _ -> answer (Verdict.Undecided "FAULTY is not allowed by FAULTS") None 0L []
    | Ok placements ->
        let mutable states = 0L
        let mutable stopped = None
        let mutable unfinished = None
        let mutable cut = false
        let mutable found = None
        let mutable byWalk = None
        let mutable due = firstWalks
        let mutable turn = 0L
        let mutable hasFairRun = false
        let mutable starves = false
        let mutable dropped: string list = []
        let mutable fired = Map.empty

        let walks = lazy (PropertyWalks.On(options, plan, started))

        let walk before count =
            if options.WalksBeside && before + int64 count >= due then
                byWalk <-
                    walks.Value
                    |> Option.bind (fun w ->
                        w.Take(
                            walksOf
                                System.Int64.MaxValue
                                turn
                                (Mommie.Checking.Search.RandomWalk.depthInTurn (int turn)),
                            due / 10L
                        )
                        |> Option.map w.Answer)

                turn <- turn + 1L
                due <- 4L * due

            Option.isSome byWalk

        for placement in placements do
            if Option.isNone found && Option.isNone stopped then
                let graph =
                    explore (walk states) options (max 1L (limit - states)) started placement

                states <- states + int64 graph.States.Length

                match graph.Stopped with
                | Some why ->
                    stopped <- Some why

                    if states >= limit || options.Cancel.IsCancellationRequested then
                        unfinished <- Some(started, sample graph)
                | None ->
                    cut <- cut || graph.Cut

                    if graph.Initial > 0 then
                        found <- search options started graph

                        if Option.isNone found then
                            let isFair = FairRuns.onFairRuns plan graph

                            let fair =
                                graph.States
                                |> Array.indexed
                                |> Array.filter (fst >> Array.get isFair)
                                |> Array.map snd

                            hasFairRun <- hasFairRun || fair.Length > 0
                            starves <- starves || FairRuns.starvesTimeout plan graph started.World isFair
                            dropped <- dropped @ FairRuns.dropped started.World graph isFair
                            fired <- addFirings (Map.toList graph.Fired) fired
                            untested <- Vacuity.remaining started (graph, fair) untested

                        if options.Cancel.IsCancellationRequested then
                            stopped <- Some "cancelled"

        let arriving =
            plan.Nodes |> List.collect (fun n -> Set.toList n.Explicit) |> List.distinct

        let how =
            sprintf
                "PROPERTY %s: %s search: %s states%s"
                live.Property.Name
                (if live.Coarse then "coarse liveness" else "liveness")
                (states.ToString("N0", System.Globalization.CultureInfo.InvariantCulture))
                (match arriving with
                 | [] -> ""
                 | names -> ", with a separate step for the delivery of each " + String.concat ", " names)

        let remarked (a: Answer) : Answer = { a with Remarks = [ how ] }

        remarked
        <| match found, stopped with
           | _ when byWalk.IsSome ->
               { byWalk.Value with
                   States = states
                   Bounds = [ how ]
               }
           | Some(v, run), _ ->
               { violated live v states [ how ] with
                   Run = run
               }
           | None, Some why ->
               { answer (Verdict.Undecided(live.Property.Name + ": " + why)) None states [ how ] with
                   Unfinished = unfinished
               }
           | None, None when states = 0L ->
               answer (Verdict.Undecided "no initial state is within BOUND") None states [ how ]
           | None, None when cut && (Mommie.Core.Model.Links.limitIn plan.Model).IsSome ->
               let why =
                   "a BOUND or the length of a queue cut off some runs, so how they continue is not known"

               { answer (Verdict.Undecided $"{live.Property.Name}: {why}") None states [ how ] with
                   Fix = Some "Let a sender's timer wait for an idle system with TIMELY, or raise LINK AT MOST."
               }
           | None, None when cut ->
               answer
                   (Verdict.Undecided(
                       live.Property.Name
                       + ": BOUND cut off some runs, so how they continue is not known"
                   ))
                   None
                   states
                   [ how ]
           | None, None when not hasFairRun ->
               { answer (Verdict.Undecided $"{live.Property.Name}: {FairRuns.lack plan.Model}") None states [ how ] with
                   Fix = Some(FairRuns.fix plan.Model)
               }
           | None, None when starves ->
               let why =
                   "in some runs the system is never idle again, so a TIMELY timeout that is FAIR never expires"

               { answer (Verdict.Undecided $"{live.Property.Name}: {why}") None states [ how ] with
                   Fix = Some "Take that duration out of TIMELY or FAIR, or let the endless exchange wait for a timer."
               }
           | None, None ->
               { answer Verdict.Holds None states (dropped @ [ how ]) with
                   Fired = fired
                   Unmet = untested |> List.map _.Unmet
                   Lies = plan.LieLog.Notes
               }

/// Owed steps may never end, as with a retry that is FAIR.
let private longestContinuation: int = 2_000

/// The states of a run from one on in which what is owed is done within BOUND, until nothing is: a tool may end a run where its rest does not matter to the formula.
let private continued (started: Started) (last: State) : State list =
    let machine = LiveMachine started
    let seen = HashSet [ fingerprint last ]
    let within = StateConditions.bound started (context started)

    let rec go (state: State) (found: State list) =
        let owed = HashSet<Duty>()
        machine.Owed(state, (fun d -> owed.Add d |> ignore))
        let mutable next = None

        machine.Successors(
            state,
            MoveVisit(fun move successor failure ->
                match move.Does with
                | ValueSome d when
                    Option.isNone next
                    && failure.IsNone
                    && not move.Untimely
                    && owed.Contains d
                    && (within (Plain successor)).IsTrue
                    && seen.Add(fingerprint successor)
                    ->
                    next <- Some(Array.copy successor)
                | _ -> ())
        )

        match next with
        | Some s when seen.Count < longestContinuation -> go s (s :: found)
        | _ -> found

    go last []

/// Holds a run that another tool found against the definition: whether its states, and those in which it goes on by what is owed, all of them reachable, have a fair
/// run among them of which the property is false. `states` begin with the first of a run. Raises `NoValue`, `TooLarge`.
let confirm (options: Options) (started: Started) (states: State list) : Answer =
    let live = started.World.Plan.Live.Value

    let undecided why =
        answer (Verdict.Undecided(live.Property.Name + ": " + why)) None 0L []

    try
        let graph, found =
            among options started (states @ continued started (List.last states))

        let reached = graph.States |> Seq.map fingerprint |> HashSet

        match graph.Stopped, found with
        | Some why, _ -> undecided why
        | None, _ when not (states |> List.map fingerprint |> List.forall reached.Contains) ->
            undecided "the run contains a state that the program does not reach by these steps"
        | None, Some v -> violated live v 0L []
        | None, None -> undecided "the counterexample is not fair, and a fair one may or may not exist"
    with Unsupported(_, message) ->
        undecided message
