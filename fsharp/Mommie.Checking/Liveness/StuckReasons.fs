/// The `stuck` lines of a temporal counterexample: what never happens at the end of its run, and why.
module internal Mommie.Checking.Liveness.StuckReasons

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Core.Semantics.Trace
open Mommie.Checking.Runs
open Mommie.Checking.Runs.Obstacles
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Graph
open Mommie.Checking.Liveness.Blockers

/// The kinds of reasons, the likeliest cause first.
[<RequireQualifiedAccess>]
type private Rank =
    | Lost
    /// it could happen, and need not
    | Unforced
    | Crashed
    | Blocked
    | Idle
    /// shown only if there is no other reason
    | Remote

type private Line =
    {
        Rank: Rank
        /// as `Blocker.Distance`
        Distance: int
        /// Whether the transition has a WHEN. Refusing an old statement is routine, so it is the less likely cause.
        Receives: bool
        /// as `Mending` reads it
        Name: string
        Why: string
    }

/// So many different reasons are given, besides that of a transition which the property itself awaits.
let private mostReasons: int = 3

let private unrelated: int = System.Int32.MaxValue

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

/// The steps that are possible in the cycle and are never taken, each with why a fair run may leave it out. A transition has its site.
let private untaken
    (machine: LiveMachine)
    (started: Started)
    (graph: Graph, lasso: Cycles.Lasso)
    : (Site option * Line) list =
    let world = started.World
    let fair = world.Plan.Live.Value.Property.Fair
    let turn = lasso.Way |> List.fold (fun _ h -> h.To) lasso.Start
    let states = turn :: (lasso.Cycle |> List.map _.To) |> List.distinct
    let actual = asFired started graph lasso
    let taken = lasso.Cycle @ actual.Cycle |> List.map _.Does |> Set.ofList
    let owed = states |> List.collect (fun s -> List.ofSeq graph.Owed[s]) |> Set.ofList
    let found = List<Site option * Line>()

    let say (d: Duty) (rank: Rank, why: string) : unit =
        let node = world.Instances[d.Instance]

        let site, name =
            if d.Kind.IsTransition then
                Some(d.Instance, d.Transition),
                $"{node.Principal.Text}.{node.Plan.Transitions[d.Transition].Transition.Name}"
            else
                None, $"{node.Principal.Text} gets {node.Plan.Tracked[d.Transition]}"

        let line =
            {
                Rank = rank
                Distance = unrelated
                Receives = true
                Name = $"never: {name}"
                Why = why
            }

        found.Add((site, line))

    let unforced (why: string) : Rank * string = Rank.Unforced, why

    let undelivered
        (state: State)
        (d: Duty)
        (uncited: Instance -> Context.Used list -> string option)
        : (Rank * string) option =
        let node, used = world.Instances[d.Instance], machine.Details.Used

        match LossBlame.explain machine state node used with
        | Some why -> Some(Rank.Lost, why)
        | None ->
            RetireBlame.explain world graph actual state node used
            |> Option.orElseWith (fun () -> uncited node used)
            |> Option.map unforced

    let ofFiring (state: State, next: State) (d: Duty) : Rank * string =
        let t = world.Instances[d.Instance].Plan.Transitions[d.Transition].Transition

        match t.On, t.Delay with
        | Some(input, _), _ when not (List.contains input fair) ->
            unforced $"the input {input} is not FAIR, so it need not be called"
        | _, Some delay when not (List.contains delay.Duration fair) ->
            unforced $"the duration {delay.Duration} is not FAIR"
        | _ when fingerprint next = fingerprint state -> Rank.Remote, "firing it changes nothing"
        | _ ->
            undelivered state d (CiteBlame.explain machine state)
            |> Option.defaultWith (fun () ->
                unforced (CiteBlame.unpromised machine state world.Instances[d.Instance] machine.Details.Used))

    for duty in owed - taken do
        if graph.Duties[duty].Kind.IsTransition then
            say graph.Duties[duty] (unforced "it does not stay enabled, so weak fairness does not force it")

    for s in states do
        let state = graph.States[s]

        let visit (move: Move) (next: State) (_: Failure option) : unit =
            match move.Does with
            | _ when standsIn move -> ()
            | ValueSome d when d.Kind.IsTransition ->
                let number = System.Array.FindIndex(graph.Duties, fun other -> other.Equals d)

                if not (taken.Contains number || owed.Contains number) then
                    say d (ofFiring (state, next) d)
            | ValueSome d when d.Kind.IsDeliver ->
                undelivered state d (CiteBlame.explainArrival machine state)
                |> Option.iter (say d)
            | _ -> ()

        machine.Successors(state, MoveVisit visit)

    found
    |> Seq.sortBy (fun (_, line) -> line.Rank)
    |> Seq.distinctBy (fun (_, line) -> line.Name)
    |> List.ofSeq

/// The best reasons, and the best one that is about a transition which the property itself awaits.
let private select (lines: Line list) : Line list =
    let sorted =
        lines
        |> List.sortBy (fun line -> line.Rank, line.Distance, line.Receives, line.Name)
        |> List.distinctBy _.Name

    let near, remote = sorted |> List.partition (fun line -> not line.Rank.IsRemote)

    let reasons =
        (List.map _.Why (if near.IsEmpty then remote else near)
         |> List.distinct
         |> List.truncate mostReasons)
        @ (sorted
           |> List.filter (fun line -> line.Distance = 0)
           |> List.truncate 1
           |> List.map _.Why)

    sorted
    |> List.filter (fun line ->
        List.contains line.Why reasons
        && (near.IsEmpty || line.Distance = 0 || not line.Rank.IsRemote))

/// The reasons, as the values that `Mending` reads. `run` is the trace of the lasso.
let find (started: Started) (graph: Graph, lasso: Cycles.Lasso) (case: Case) (run: Trace) : NamedValue list =
    let world = started.World
    let property = world.Plan.Live.Value.Property
    let machine = LiveMachine(started, Tracing = true)
    let last = List.last (Cycles.statesOf graph lasso)
    let dependencies = Dependencies(started, last)
    let possible = untaken machine started (graph, lasso)

    let transitionAt ((i, k): Site) : Transition =
        world.Instances[i].Plan.Transitions[k].Transition

    let nodeAt ((i, _): Site) : Value = world.Instances[i].Principal

    let isFiring (site: Site) (step: Step) : bool =
        step.Kind.IsTransition
        && step.Node = (nodeAt site).Text
        && step.Transition = (transitionAt site).Name

    let firesIn (steps: Step list) (site: Site) : bool = List.exists (isFiring site) steps

    let lastInVain (site: Site) : Step option =
        List.tryFindBack (isFiring site) run.Steps
        |> Option.filter (fun step -> step.Changes.IsEmpty && step.Published.IsEmpty && step.Emitted.IsEmpty)

    let optional (site: Site) : Line option =
        possible |> List.tryFind (fst >> (=) (Some site)) |> Option.map snd

    let statusOf (site: Site) : Status =
        let node = world.Instances[fst site]

        if contains last[Place.crashed] node.Principal then
            Status.Crashed
        elif optional site |> Option.exists (fun line -> not line.Rank.IsRemote) then
            Status.Optional
        elif firesIn (List.skip run.Cycle.Value run.Steps) site then
            Status.Working
        else
            let sure = Array.init node.Known.Length (fun r -> machine.Sure(node, last, r))

            Obstacles.find started site (last, sure) run.Steps
            |> Option.fold (fun _ -> Status.Disabled) Status.Working

    let blockers =
        dependencies.Blockers(property.Formula, [ for name in case.Names -> TraceValue.show name.Value ], statusOf)

    let crashes = CrashBlame.explain machine last

    let lineAt (site: Site) (distance: int) (rank: Rank) (why: string) : Line =
        {
            Rank = rank
            Distance = distance
            Receives = not (transitionAt site).When.IsEmpty
            Name =
                $"""never{if firesIn run.Steps site then " again" else ""}: {(nodeAt site).Text}.{(transitionAt site).Name}"""
            Why = why
        }

    let isUnfairInput (site: Site) : bool =
        (transitionAt site).On
        |> Option.exists (fun (input, _) -> not (List.contains input property.Fair))

    // An input that has been called has set the run going, and one more call is seldom the fix.
    let ofPossible (site: Site) (line: Line) : Line =
        match blockers |> List.tryFind (fun b -> b.Site = site) with
        | Some b when isUnfairInput site && firesIn run.Steps site -> lineAt site b.Distance Rank.Remote line.Why
        | Some b -> lineAt site b.Distance line.Rank line.Why
        | None -> lineAt site unrelated (if line.Rank.IsLost then line.Rank else Rank.Remote) line.Why

    let ofBlocker (b: Blocker) : Line option =
        let say (rank: Rank) (why: string) : Line option = Some(lineAt b.Site b.Distance rank why)
        let crashed = $"{(nodeAt b.Site).Text} has crashed"

        match b.Status with
        | Status.Optional
        | Status.Working -> None
        | Status.Crashed when
            crashes
            |> List.exists (fun (_, why) -> why.StartsWith(crashed, System.StringComparison.Ordinal))
            ->
            None
        | Status.Crashed -> say Rank.Crashed crashed
        | Status.Disabled _ when (transitionAt b.Site).Passes.IsSome -> None
        | Status.Disabled found when isUnfairInput b.Site -> say Rank.Remote found.Message
        | Status.Disabled found ->
            let loss =
                LossBlame.ofMessages world.Program run.Steps (nodeAt b.Site).Text (transitionAt b.Site)

            match loss, found.Standing, lastInVain b.Site with
            | Some why, _, _ -> say Rank.Lost why
            | _, Standing.Blocked, _ -> say Rank.Blocked found.Message
            | _, Standing.Idle, _ -> say Rank.Idle found.Message
            | _, Standing.Done, Some step ->
                say Rank.Idle $"it had no effect in step {step.Number}, and has fired for all that it matches"
            | _, Standing.Done, None -> say Rank.Remote found.Message

    [
        for site, line in possible do
            match site with
            | Some found when dependencies.IsOn found -> ofPossible found line
            | Some _ -> ()
            | None -> line

        for name, why in crashes do
            {
                Rank = Rank.Crashed
                Distance = unrelated
                Receives = true
                Name = name
                Why = why
            }

        yield! List.choose ofBlocker blockers
    ]
    |> select
    |> List.map (fun line ->
        {
            Name = line.Name
            Value = TraceValue.Datum.String line.Why
        })
