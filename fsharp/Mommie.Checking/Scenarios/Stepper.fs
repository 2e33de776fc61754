/// A run that a person extends and undoes one step at a time.
module Mommie.Checking.Scenarios.Stepper

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Scenarios.Likeness

/// At most this many initial states, and outcomes of one transition at one node, are listed.
let mostListed: int = 200

/// A step that is enabled.
type Choice =
    {
        Step: Trace.Step
        Move: StepId
        /// the values of the trigger's names
        Bound: (string * Value) list
        /// the state after it, or why there is none
        After: Result<State, string>
        /// whether it uses a statement that its node has lost, which may still arrive but need not
        UsesLost: bool
    }

/// The messages that wait in one queue of a link, the head first.
type Queued =
    {
        Link: Link
        From: string
        To: string
        Messages: TraceValue.Datum list
    }

/// The enabled steps of one transition or fault at one node.
type Group =
    {
        Members: Choice list
        /// whether the listing stopped at its limit
        IsCut: bool
    }

/// Whether the step is part of the firing that uses its result, in this machine.
let isImplied (step: Trace.Step) : bool =
    step.Kind.IsDeliver || step.Kind.IsCall || step.Kind.IsLie

/// How many of these steps of a trace a stepper takes when it follows them.
let countTaken (steps: Trace.Step list) : int =
    steps |> List.sumBy (fun step -> if isImplied step || step.Fails then 0 else 1)

let private distinct (choices: Choice list) : Choice list =
    choices
    |> List.distinctBy (fun c -> c.Step.Node, c.Step.Transition, c.Step.Bindings, Result.map fingerprint c.After)

/// Its members raise `NoValue` and `TooLarge`.
[<Sealed>]
type Stepper private (started: Start.Started, starts: State[]) =
    let world: World = started.World
    let machine = Machine(started, Tracing = true)
    let bound = StateConditions.bound started (Start.context started)
    let mutable first: State = starts[0]

    /// the latest first
    let mutable taken: (Choice * State) list = []

    let outcomes (most: int) (isWanted: StepId -> bool) (state: State, number: int) : Choice list =
        let found = ResizeArray<Choice>()

        for move in Array.filter isWanted machine.Moves do
            let limit = int64 found.Count + int64 most

            let note (id: StepId) (next: View) (failure: Failure option) : unit =
                let after =
                    match next with
                    | :? Plain as plain -> plain.Values
                    | _ -> [||]

                if int64 found.Count < limit then
                    found.Add
                        {
                            Step = TraceBuilder.step world number id machine.Details state after
                            Move = id
                            Bound = machine.Details.Bindings
                            After = failure |> Option.fold (fun _ f -> Error f.Message) (Ok after)
                            UsesLost = false
                        }
                else
                    machine.Enough <- true

            machine.Move(move, Plain state, ViewVisit note)

        List.ofSeq found

    let enabled (most: int) (isWanted: StepId -> bool) (state: State, number: int) : Choice list =
        distinct (outcomes most isWanted (state, number))

    let alike (step: Trace.Step) (state: State, number: int) : Choice list =
        let isIt (move: StepId) : bool =
            let node = world.Instances[move.Instance]

            move.Kind = step.Kind
            && node.Principal.Text = step.Node
            && (not move.Kind.IsTransition
                || node.Plan.Transitions[move.Transition].Transition.Name = step.Transition)

        enabled System.Int32.MaxValue isIt (state, number)

    let stepsOf (run: (Choice * State) list) : Trace.Step list =
        List.rev [ for choice, _ in run -> choice.Step ]

    let losing (past: Trace.Step list, state: State) (index: int) (lost: Trace.Statement list) : Choice =
        let step, after =
            StatementLosses.lose world (past, state) (world.Instances[index].Principal.Text, lost)

        {
            Step = step
            Move =
                {
                    Kind = Trace.StepKind.Loss
                    Instance = index
                    Transition = -1
                }
            Bound = []
            After = Ok after
            UsesLost = false
        }

    /// The steps after `sofar` that may be the one that a trace tells.
    let candidates (told: Trace.Step) (state: State, sofar: (Choice * State) list) : Choice list =
        if not (StatementLosses.isLoss world told) then
            alike told (state, sofar.Length + 1)
        elif
            StatementLosses.isAllowed world (stepsOf sofar)
            && StatementLosses.isPossible world state told
        then
            world.Instances
            |> Array.tryFindIndex (fun node -> node.Principal.Text = told.Node)
            |> Option.map (fun index -> losing (stepsOf sofar, state) index told.Used)
            |> Option.toList
        else
            []

    /// The first state, and the state after each step.
    let states () : State list = first :: List.rev (List.map snd taken)

    let deliveries () : StatementLosses.Outcomes =
        List.zip (stepsOf taken) (List.take taken.Length (states ()))
        |> StatementLosses.outcomesOf world (fun step state -> alike step (state, step.Number) |> List.map _.Step)

    let marked (sofar: StatementLosses.Outcomes) (choice: Choice) : Choice =
        { choice with
            UsesLost = StatementLosses.usesLost sofar choice.Step
        }

    /// The losses of statements that can happen next, for each principal that has some.
    let losses (sofar: StatementLosses.Outcomes) (state: State) : Choice list list =
        let past = stepsOf taken

        [
            if StatementLosses.isAllowed world past then
                for index, node in Array.indexed world.Instances |> Array.distinctBy (snd >> _.Principal.Text) do
                    match StatementLosses.pendingAt world state sofar node.Principal with
                    | [] -> ()
                    | pending -> [ for s in pending -> losing (past, state) index [ s ] ]
        ]

    let invariants: Lazy<(Property * (View -> StateConditions.Truth)) list> =
        lazy
            [
                for claim in world.Plan.Invariants ->
                    claim,
                    StateConditions.condition
                        started
                        (Start.context started)
                        (Mommie.Core.Model.StepClaims.ofState claim)
            ]

    let stepClaims: Lazy<StepCheck.StepClaim list> = lazy StepCheck.claimsOf started

    let rec along
        (shared: Set<string * string>)
        (state: State)
        (sofar: (Choice * State) list)
        (steps: Trace.Step list)
        : (Choice * State) list option =
        match steps with
        | []
        | { Fails = true } :: _ -> Some sofar
        | told :: rest ->
            let like (offered: (Value.Value * Value.Value) list option) : Choice list =
                machine.Context.Offered <- offered

                try
                    candidates told (state, sofar) |> List.filter (_.Step >> isLike shared told)
                finally
                    machine.Context.Offered <- None

            // The other lies may be too many to list.
            match
                (if state[Place.byz].Items.Length > 0 then
                     like (Some(TraceDifference.usedBy world told))
                 else
                     [])
            with
            | [] -> like None
            | guided -> guided
            |> List.sortBy (_.Step >> distance world state told)
            |> List.tryPick (fun c ->
                c.After
                |> Result.toOption
                |> Option.bind (fun next -> along shared next ((c, next) :: sofar) rest))

    // An edit may have changed what a step does, so only its node, transition and bindings must agree. Its effects just rank.
    let rec loosely
        (shared: Set<string * string>)
        (state: State)
        (sofar: (Choice * State) list)
        (steps: Trace.Step list)
        : (Choice * State) list =
        let closest (told: Trace.Step) : (Choice * State) option =
            candidates told (state, sofar)
            |> List.filter (fun c -> Set.isSubset (TraceDifference.bindings told) (TraceDifference.bindings c.Step))
            |> List.sortBy (fun c ->
                not (isLike shared told c.Step), distance world state told c.Step, c.Step.Used <> told.Used)
            |> List.tryPick (fun c -> c.After |> Result.toOption |> Option.map (fun next -> c, next))

        match List.tryHead steps |> Option.bind closest with
        | Some(choice, next) -> loosely shared next ((choice, next) :: sofar) steps.Tail
        | None -> sofar

    /// A stepper at the MODEL's first initial state. `crashes`: whether a crash is a step. `effort` bounds the initial states, matches
    /// and lies that it tries in all; beyond that, it raises `Interrupted`.
    static member Of(program: Program, model: Model, crashes: bool, ?effort: int64) : Result<Stepper, Diagnostic list> =
        let reductions =
            Set
                [
                    Plan.Deliver
                    Plan.Lies
                    if not crashes then
                        Plan.Crash
                ]

        let plan =
            ResolvedModel.planOf ResolvedModel.Check.Invariants reductions program { model with Opening = None }

        (if plan.Problems.IsEmpty then
             Start.start plan
         else
             Error plan.Problems)
        |> Result.bind (fun started ->
            started.Compiler.OneLieForAll <- false
            started.World.Left <- defaultArg effort System.Int64.MaxValue
            let starts = ResizeArray<State>()

            match Start.assumptions started, Start.placements started with
            | [], Ok placements ->
                Start.initial started placements (fun state ->
                    goOn started.World
                    starts.Add state)

                Ok(Stepper(started, starts.ToArray()))
            | [], Error problem -> Error [ problem ]
            | problems, _ -> Error problems)

    /// The instance whose states it has.
    member _.Started: Start.Started = started

    /// What is chosen before the first step, for each initial state.
    member _.Starts: Trace.Start seq = starts |> Seq.map (TraceBuilder.start world >> fst)

    /// The state after the steps taken.
    member _.State: State = taken |> List.tryHead |> Option.fold (fun _ -> snd) first

    /// The run so far.
    member _.Trace: Trace.Trace =
        let chosen, variables = TraceBuilder.start world first

        {
            Start = chosen
            Initial = variables
            Steps = stepsOf taken
            Cycle = None
        }

    /// The variables of the honest nodes, and the messages on their way to them.
    member this.Variables: Trace.Change list =
        snd (TraceBuilder.start world this.State) @ TraceBuilder.queues world this.State

    /// The queues of the links at the start, and after each step.
    member _.Queues: Queued list list =
        [
            for state in states () ->
                [
                    for queue in world.LinkQueues ->
                        {
                            Link = queue.Link
                            From = queue.From.Text
                            To = queue.To.Text
                            Messages =
                                [
                                    for message in Queues.messages queue state[queue.Contents] ->
                                        Data.ofValue world.Program message
                                ]
                        }
                ]
        ]

    /// The enabled steps.
    member this.Choices: Choice list =
        let sofar = deliveries ()

        List.map (marked sofar) (enabled mostListed (fun _ -> true) (this.State, taken.Length + 1))
        @ List.collect (List.truncate mostListed) (losses sofar this.State)

    /// The enabled steps by transition and node, from at most `most` outcomes of each. A larger limit only adds to the end of a group.
    member this.Groups(most: int) : Group list =
        let sofar = deliveries ()

        [
            for move in machine.Moves do
                match outcomes (most + 1) ((=) move) (this.State, taken.Length + 1) with
                | [] -> ()
                | found ->
                    {
                        Members = distinct (List.truncate most found) |> List.map (marked sofar)
                        IsCut = found.Length > most
                    }

            for found in losses sofar this.State do
                {
                    Members = List.truncate most found
                    IsCut = found.Length > most
                }
        ]

    /// Each step taken, with all the steps of its transition and node that were enabled before it. The loss of a statement
    /// is left out, since no step depends on it.
    member this.Alternatives: (Trace.Step * Trace.Step list) list =
        [
            for choice, before, _ in this.Taken do
                if not (StatementLosses.isLoss world choice.Step) then
                    choice.Step, alike choice.Step (before, choice.Step.Number) |> List.map _.Step
        ]

    /// Each step taken, with the states before and after it.
    member _.Taken: (Choice * State * State) list =
        let run = List.rev taken

        List.map2
            (fun (choice, after) before -> choice, before, after)
            run
            (List.truncate run.Length (first :: List.map snd run))

    /// Each transition of each node that has no enabled step, as a label such as `r1.Timeout`, and why.
    member this.Disabled: (string * Lazy<string>) list =
        let state, enabled = this.State, this.Choices |> List.map _.Move

        [
            for index, node in Array.indexed world.Instances do
                for k, t in List.indexed node.Plan.Transitions do
                    if
                        not (
                            enabled
                            |> List.exists (fun m -> m.Kind.IsTransition && m.Instance = index && m.Transition = k)
                        )
                    then
                        let cue: Cue =
                            {
                                Actor = node.Principal.Text
                                Deed = Deed.Fire(node.Plan.Node.Role, t.Transition.Name)
                                Guard = None
                            }

                        $"{cue.Actor}.{t.Transition.Name}",
                        lazy (Mismatch.explain started this.Trace.Steps state (ScenarioStep.Take [ cue ]))
        ]

    /// The labels of the transitions that the MODEL's constants switch off.
    member _.SwitchedOff: string list =
        [
            for node in world.Instances do
                for t in node.Plan.Transitions do
                    if Switches.isOff started node t.Transition then
                        $"{node.Principal.Text}.{t.Transition.Name}"
        ]

    /// What is wrong with the state: the invariants that it violates, and whether it is outside BOUND.
    member this.Remarks: string list =
        [
            for p, condition in invariants.Value do
                if not (condition (Plain this.State)).IsTrue then
                    $"{p.Name} is violated"
            for choice, state in List.truncate 1 taken do
                let before = List.tryItem 1 taken |> Option.fold (fun _ -> snd) first

                for claim in stepClaims.Value do
                    if claim.Judge(choice.Move, Plain before, Plain state).IsSome then
                        $"{claim.Claim.Name} is violated by the last step"
            if not (bound (Plain this.State)).IsTrue then
                $"the state is outside {Mommie.Core.Model.Links.cutsIn world.Model}"
        ]

    /// The first violation of an invariant in the run, and the number of steps that lead to it.
    member this.Violation: (int * Trace.Violated) option =
        let whole = this.Trace

        let prefix (steps: int) : Trace.Trace =
            { whole with
                Steps = List.take steps whole.Steps
            }

        let inState (steps: int) (state: State) : (int * Result.Violation) option =
            invariants.Value
            |> List.tryPick (fun (claim, condition) ->
                match condition (Plain state) with
                | StateConditions.Truth.True -> None
                | StateConditions.Truth.False ->
                    Some(steps, ClaimViolations.inState started claim (prefix steps, state))
                | StateConditions.Truth.NoValue failure ->
                    Some(steps, ClaimViolations.undefined world.Program claim.Name (prefix steps) failure))

        let byStep (choice: Choice, before: State, after: State) : (int * Result.Violation) option =
            let steps = choice.Step.Number

            stepClaims.Value
            |> List.tryFind (fun claim -> claim.Judge(choice.Move, Plain before, Plain after).IsSome)
            |> Option.map (fun claim ->
                steps, ClaimViolations.byLastStep started claim (prefix steps) (choice.Move, before, after))
            |> Option.orElseWith (fun () -> inState steps after)

        inState 0 first
        |> Option.orElseWith (fun () -> List.tryPick byStep this.Taken)
        |> Option.map (fun (steps, violation) -> steps, Recording.violated violation)

    /// The value of an expression after so many steps.
    member _.Evaluate(e: Expr, steps: int) : TraceValue.Datum =
        Data.ofValue world.Program (Guiding.Evaluator(started).Value(e, Plain(List.item steps (states ())), [])).Value

    /// A stepper with the same run, which changes independently.
    member _.Copy() : Stepper =
        let copy = Stepper(started, starts)
        copy.Restore(first, taken)
        copy

    member private _.Restore(start: State, run: (Choice * State) list) : unit =
        first <- start
        taken <- run

    /// Begins again at one of `Starts`.
    member _.Begin(index: int) : unit =
        first <- starts[index]
        taken <- []

    /// Takes one of `Choices`, unless it fails.
    member _.Take(choice: Choice) : Result<unit, string> =
        choice.After |> Result.map (fun next -> taken <- (choice, next) :: taken)

    /// Undoes the last steps, if there are so many.
    member _.Undo(count: int) : bool =
        let had = taken.Length >= count
        taken <- List.skip (if had then count else 0) taken
        had

    /// Takes the steps of a trace, up to one that fails. Arrivals are part of the firings that use them. False if the MODEL has no such run.
    member _.Follow(trace: Trace.Trace) : bool =
        let steps = trace.Steps |> List.filter (isImplied >> not)

        match
            starts
            |> Seq.filter (startsLike world trace.Start)
            |> Seq.tryPick (fun start ->
                along (sharedVariables world trace start) start [] steps
                |> Option.map (fun run -> start, run))
        with
        | Some(start, run) ->
            first <- start
            taken <- run
            true
        | None -> false

    /// Takes the steps of a stepper's run of another version of the program, for as long as they are enabled.
    member _.Refit(trace: Trace.Trace) : unit =
        first <-
            Array.tryFind (startsLike world trace.Start) starts
            |> Option.defaultValue starts[0]

        taken <- loosely (sharedVariables world trace first) first [] trace.Steps
