/// Traces of real runs held against their program.
///
/// What a MODEL bounds so that a search comes to an end does not limit a real run: its integers, opaque values, calls and lies may be any. A trace
/// of one tells what each node took in, so that nothing has to be guessed: every step is held against the machine without reductions, in which a
/// node uses what it holds and remembers what has fired.
module internal Mommie.Checking.OpenRun

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Trace
open Mommie.Checking.Runs
open Mommie.Checking.Runs.TriggerProbe
open Mommie.Checking.Runs.StepDiagnosis
open Mommie.Checking.Runs.TraceDifference

// What the trace tells is not so: the reason.
exception private Wrong of string

let private wrong message : 'a = raise (Wrong message)

/// Reads what a trace tells as values of the program.
type private Telling(world: World) =
    let value (t: Type) (d: Datum) : Value =
        match TraceText.decode world t d with
        | Ok v -> v
        | Error message -> wrong message

    let told t d = datum world (value t d)

    let principal name =
        match world.ByName.TryGetValue name with
        | true, p -> p
        | _ -> wrong $"the MODEL has no principal {name}"

    let principals names =
        names |> List.map (fun n -> if n = "ANYONE" then anyone else principal n) |> set

    member _.Value t d = value t d
    member _.Principal name = principal name

    member _.Instances name =
        world.Instances |> Array.filter (fun i -> i.Principal.Text = name)

    member this.Variable(node: string, name: string) : Type =
        this.Instances node
        |> Seq.collect (fun i -> i.Plan.Node.Variables)
        |> Seq.tryFind (fun v -> v.Name = name)
        |> Option.map _.Type
        |> Option.defaultWith (fun () -> wrong $"{node} has no variable {name}")

    /// The statement as the pool has it.
    member _.Statement(s: Statement) : Value =
        if not (world.Records.ContainsKey s.Record) then
            wrong $"the program has no RECORD {s.Record}"

        Pool.statement
            (principal s.Issuer)
            (principals s.Verifiers)
            (principals s.Auditors)
            (value (TRecord s.Record) s.Value)

    /// What the application answered in a step, or at the start. Nothing is answered by RESTORES.
    member _.Answers(answers: Answer list) =
        answers
        |> List.choose (fun a ->
            match world.Program.TryFindExtern a.Extern with
            | Some e when e.Parameters.Length = a.Arguments.Length ->
                let arguments =
                    List.map2 (fun (b: Binder) d -> value b.Type d) e.Parameters a.Arguments

                e.Result
                |> Option.map (fun t -> struct (e.Name, Array.ofList arguments, value t a.Value))
            | _ -> wrong $"the program has no EXTERN {a.Extern} with {a.Arguments.Length} arguments")
        |> Array.ofList

    /// The step with every value as the program has it.
    member this.Step(s: Step, binders: Binder list) : Step =
        let emitted (call: Call) =
            let port =
                this.Instances s.Node
                |> Seq.collect (fun i -> i.Plan.Node.Outputs)
                |> Seq.tryFind (fun p -> p.Name = call.Name)

            match port with
            | Some p when p.Parameters.Length = call.Arguments.Length ->
                { call with
                    Arguments = List.map2 (fun (b: Binder) d -> told b.Type d) p.Parameters call.Arguments
                }
            | _ -> wrong $"{s.Node} has no OUTPUT {call.Name} with {call.Arguments.Length} arguments"

        { s with
            Bindings =
                s.Bindings
                |> List.map (fun b ->
                    match binders |> List.tryFind (fun x -> x.Name = b.Name) with
                    | Some x -> { b with Value = told x.Type b.Value }
                    | None -> wrong $"the trigger of {s.Transition} binds no name {b.Name}")
            Changes =
                s.Changes
                |> List.map (fun c ->
                    let t = this.Variable(c.Node, c.Name)

                    { c with
                        Before = told t c.Before
                        After = told t c.After
                    })
            Published =
                s.Published
                |> List.map (fun p ->
                    { p with
                        Value = told (TRecord p.Record) p.Value
                    })
            Emitted = List.map emitted s.Emitted
        }

/// The names that a trigger binds.
let private bindersOf (t: Transition) =
    (t.On |> Option.map snd |> Option.defaultValue [])
    @ List.collect patternBinders t.When
    @ (t.Picks |> List.map _.Binder)

/// Holds a run's steps against the machine.
type private Replayer(started: Started, recording: Recording) =
    let world = started.World
    let machine = Step.Machine started
    do machine.Tracing <- true
    do machine.Running <- true

    // Otherwise a firing tells what it was called with, and nothing is known of calls that wait.
    let tellsCalls =
        recording.Trace.Steps |> List.exists (fun s -> s.Kind = StepKind.Call)

    let telling = Telling world
    let show: Datum -> string = shown world
    let impliesDerived = ImpliedRecords.areOmitted world recording.Trace

    /// Whether the trace tells what a node does. What others say is believed.
    let isTold node =
        recording.Nodes.IsEmpty || List.contains node recording.Nodes

    let variables =
        recording.Trace.Initial |> List.map (fun c -> c.Node, c.Name) |> Set.ofList

    // The machine reports only new statements. The pool is a set, so a step may also list one that it has already.
    let isRepeated (state: State) (node: string) (s: Statement) : bool =
        match world.PublishedAt.TryGetValue s.Record with
        | _ when Mommie.Core.Model.Links.isLinked world.Program s.Record -> false
        | true, place -> s.Issuer = node && contains state[place] (telling.Statement s)
        | _ -> false

    // What is not told of a step is not compared: variables that the trace does not know, and statements used, except for a message's issuer. Answers are believed.
    let compare state (actual: Step) (expected: Step) =
        let changes =
            actual.Changes |> List.filter (fun c -> variables.Contains(c.Node, c.Name))

        let bound = bindings actual

        [
            for b in expected.Bindings do
                if not (bound.Contains(b.Name, b.Value)) then
                    $"{b.Name} is not {show b.Value}"
            for message in
                expected.Used
                |> List.filter (_.Record >> Mommie.Core.Model.Links.isLinked world.Program) do
                if
                    not (
                        actual.Used
                        |> List.exists (fun u -> u.Record = message.Record && u.Issuer = message.Issuer)
                    )
                then
                    $"it takes no {message.Record} from {message.Issuer}"
        ]
        @ differences
            world
            state
            { actual with
                Changes = changes
                Published =
                    actual.Published
                    |> List.filter (fun s -> not (impliesDerived && ImpliedRecords.isDerived world s))
                Used = []
                Answers = []
            }
            { expected with
                Published = expected.Published |> List.filter (isRepeated state expected.Node >> not)
                Used = []
                Answers = []
            }

    let changesNothing (s: Step) =
        s.Changes.IsEmpty && s.Published.IsEmpty && s.Emitted.IsEmpty

    let isPure name =
        world.Program.Externs |> List.exists (fun e -> e.Name = name && e.Kind.IsPure)

    // What a PURE function answers holds for the whole run, whenever it is told.
    let functions = Dictionary<Value, Value>()

    do
        for answers in recording.Trace.Start.Answers :: (recording.Trace.Steps |> List.map _.Answers) do
            try
                for struct (name, args, value) in telling.Answers answers do
                    if isPure name then
                        functions.TryAdd(Evaluate.pureCall name args, value) |> ignore
            with Wrong _ ->
                // Its step says so.
                ()

        started.Compiler.Functions <- ValueSome functions

    let applied name (args: Value seq) =
        name
        + "("
        + (args |> Seq.map (Show.value world.Program) |> String.concat ", ")
        + ")"

    /// The application is believed, but for a PURE function that answers the same call in two ways.
    let believed (told: Answer list) =
        let answers = telling.Answers told

        for struct (name, args, value) in answers do
            match functions.TryGetValue(Evaluate.pureCall name args) with
            | true, before when isPure name && not (Value.Same(before, value)) ->
                let text = Show.value world.Program
                wrong $"{applied name args} is {text value}, and was {text before} before: it is PURE"
            | _ -> ()

        answers

    // Answers that the program asked for, and of which the trace says nothing. An opaque one is its call, and needs no telling.
    let untold (actual: Step) (expected: Step) =
        actual.Answers
        |> List.filter (fun a ->
            not (expected.Answers |> List.exists (fun x -> x.Extern = a.Extern))
            && world.Program.Externs
               |> List.exists (fun e ->
                   e.Name = a.Extern
                   && not e.Kind.IsPure
                   && (match e.Result with
                       | Some(TOpaque _)
                       | None -> false
                       | Some _ -> true)))
        |> List.map (fun a ->
            let arguments = a.Arguments |> List.map show |> String.concat ", "
            $"the trace does not record what {a.Extern}({arguments}) answered: write it into 'answers' of the step")

    // The states after a step of the machine that is as told; otherwise what differs where least does.
    let matching (move: Firing.StepId) (frontier: State list) (s: Step) : Result<State list, string list option> =
        machine.Told <- believed s.Answers
        let next = Dictionary<uint64, State>()
        let mutable closest: string list option = None

        let differ found =
            match closest with
            | Some others when List.length others <= List.length found -> ()
            | _ -> closest <- Some found

        for state in frontier do
            machine.Move(
                move,
                Plain state,
                Step.ViewVisit(fun id view failure ->
                    match view, failure with
                    | :? Plain as p, None ->
                        let told = TraceBuilder.step world s.Number id machine.Details state p.Values

                        match compare state told s with
                        | [] ->
                            let copy = Array.copy p.Values
                            next[fingerprint copy] <- copy
                        | found -> differ (found @ untold told s)
                    | _, Some f -> differ [ $"the step fails: {f.Message}" ]
                    | _ -> ())
            )

        if next.Count > 0 then
            Ok(List.ofSeq next.Values)
        else
            Error closest

    // Trying every order of equal calls' results takes exponential time. It is needed only if the node ran a FOREACH in another order.
    let successors (move: Firing.StepId) (frontier: State list) (s: Step) : Result<State list, string list option> =
        machine.ToldInOrder <- true
        let inOrder = matching move frontier s
        machine.ToldInOrder <- false

        if Result.isOk inOrder || s.Answers.Length < 2 then
            inOrder
        else
            matching move frontier s

    // A message of a node that the trace tells of is in its queue already. That of another is believed, and a lie stays available.
    let receives (next: State) (s: Step) (u: Statement) : bool =
        let statement, node = telling.Statement u, telling.Principal s.Node
        let message = Pool.record statement

        let incoming: LinkQueue[] = (Queues.incoming world u.Record)[int node.Number]

        match incoming |> Array.tryFind (fun q -> Value.Same(q.From, Pool.issuer statement)) with
        | _ when isByzantine next (Pool.issuer statement) ->
            let lie = Pool.statement (Pool.issuer statement) (set [ node ]) emptySet message
            next[world.PublishedAt[u.Record]] <- add next[world.PublishedAt[u.Record]] lie
            true
        | Some queue when not (isTold u.Issuer) ->
            next[queue.Contents] <- Queues.append queue next[queue.Contents] message
            true
        | Some queue -> Array.contains message (Queues.messages queue next[queue.Contents])
        | None -> false

    // The states may differ in their queues, if a firing could have taken one of several equal messages.
    let withMessage (s: Step) (states: State list) (u: Statement) : State list =
        match states |> List.filter (fun next -> receives next s u) with
        | [] -> wrong $"{show u.Value} is not on its way from {u.Issuer} to {s.Node}"
        | some -> some

    let takeIn (frontier: State list) (s: Step) : State list =
        let node = telling.Principal s.Node

        let received =
            [
                for u in s.Used do
                    u

                    if impliesDerived && world.Records.ContainsKey u.Record then
                        yield! ImpliedRecords.companions world u (telling.Value (TRecord u.Record) u.Value)
            ]

        let messages, statements =
            received
            |> List.partition (_.Record >> Mommie.Core.Model.Links.isLinked world.Program)

        frontier
        |> List.map (fun state ->
            let next = Array.copy state

            for u in statements do
                let statement = telling.Statement u
                let lies = isByzantine state (Pool.issuer statement)

                let isPublished =
                    match world.PublishedAt.TryGetValue u.Record with
                    | true, place -> contains state[place] statement
                    | _ -> false

                if not lies && not isPublished then
                    if isTold u.Issuer then
                        wrong $"{u.Issuer} has not published {show u.Value} with these slots, and it is not Byzantine"

                    match world.PublishedAt.TryGetValue u.Record with
                    | true, place -> next[place] <- add next[place] statement
                    | _ -> ()

                if not (Pool.reaches node statement) then
                    wrong $"{u.Issuer} has said {show u.Value}, but not to {s.Node}"

                for i in telling.Instances s.Node do
                    match List.tryFindIndex ((=) u.Record) i.Plan.Tracked with
                    | Some k -> next[i.Known[k]] <- add next[i.Known[k]] (Pool.asHeld node statement)
                    | None -> ()

            next)
        |> fun states -> List.fold (withMessage s) states messages

    let movesOf kind (name: string) (s: Step) =
        machine.Moves
        |> Array.filter (fun m ->
            m.Kind = kind
            && world.Instances[m.Instance].Principal.Text = s.Node
            && (kind <> StepKind.Transition
                || world.Instances[m.Instance].Plan.Transitions[m.Transition].Transition.Name = name))
        |> Array.tryHead

    // The calls of an input that wait at a node: where they stand in a state, and the parameters.
    let queueOf (s: Step) (input: string) =
        telling.Instances s.Node
        |> Array.tryPick (fun i ->
            match List.tryFindIndex ((=) input) i.Plan.Inputs with
            | Some k ->
                let port = i.Plan.Node.Inputs |> List.find (fun (p: Port) -> p.Name = input)
                Some(i.Queues[k], port.Parameters)
            | None -> None)

    let hasInput (s: Step) input =
        telling.Instances s.Node
        |> Array.exists (fun i -> i.Plan.Node.Inputs |> List.exists (fun (p: Port) -> p.Name = input))

    let callText input (call: Value) =
        callText input (call.Items |> Array.map (datum world) |> List.ofArray)

    let arrive (frontier: State list) (s: Step) : State list =
        match queueOf s s.Transition with
        | Some(queue, parameters) when parameters.Length = s.Arguments.Length ->
            let call =
                List.map2 (fun (b: Binder) d -> telling.Value b.Type d) parameters s.Arguments
                |> Array.ofList
                |> tuple

            frontier
            |> List.map (fun state ->
                let next = Array.copy state
                next[queue] <- ofSeq (Array.append state[queue].Items [| call |])
                next)
        | Some(_, parameters) ->
            wrong $"{s.Transition} has {parameters.Length} parameters, the trace has {s.Arguments.Length} arguments"
        // A call that no transition takes waits for ever.
        | None when hasInput s s.Transition -> frontier
        | None -> wrong $"{s.Node} has no INPUT {s.Transition}"

    let drop (frontier: State list) (s: Step) : State list =
        match queueOf s s.Transition with
        | Some(queue, _) ->
            frontier
            |> List.map (fun state ->
                if state[queue].Items.Length = 0 then
                    wrong $"no call of {s.Transition} waits at {s.Node}"

                let next = Array.copy state
                next[queue] <- ofSeq (Array.skip 1 state[queue].Items)
                next)
        | None when hasInput s s.Transition -> frontier
        | None -> wrong $"{s.Node} has no INPUT {s.Transition}"

    // The call that a transition takes is the first that waits.
    let called (instance: Instance) (t: Transition) (s: Step) (state: State) : State =
        match t.On with
        | None -> state
        | Some(input, binders) when tellsCalls ->
            match state[instance.Queues[List.findIndex ((=) input) instance.Plan.Inputs]].Items with
            | [||] -> wrong $"no call of {input} waits at {s.Node}"
            | waiting ->
                binders
                |> List.iteri (fun i b ->
                    match s.Bindings |> List.tryFind (fun x -> x.Name = b.Name) with
                    | Some x when not (Value.Same(telling.Value b.Type x.Value, waiting[0].Items[i])) ->
                        wrong
                            $"{callText input waiting[0]} waits first at {s.Node}, the trace says that {b.Name} is {show x.Value}"
                    | _ -> ())

                state
        | Some(input, binders) ->
            let arguments =
                binders
                |> List.map (fun b ->
                    match s.Bindings |> List.tryFind (fun x -> x.Name = b.Name) with
                    | Some x -> telling.Value b.Type x.Value
                    | None -> wrong $"the trace does not say what the argument {b.Name} of {input} is")

            let next = Array.copy state
            let queue = instance.Queues[List.findIndex ((=) input) instance.Plan.Inputs]
            next[queue] <- ofSeq [| tuple (Array.ofList arguments) |]
            next

    let fire (frontier: State list) (s: Step) : Result<State list, Reason> =
        match movesOf StepKind.Transition s.Transition s with
        | None -> wrong $"{s.Node} has no transition {s.Transition}"
        | Some move ->
            let instance = world.Instances[move.Instance]
            let t = instance.Plan.Transitions[move.Transition].Transition
            let frontier = frontier |> List.map (called instance t s)

            machine.Sought <-
                [
                    for b in t.When |> List.choose _.Binder do
                        for x in s.Bindings do
                            if x.Name = b.Name then
                                b.Name, telling.Value b.Type x.Value
                ]

            let s = telling.Step(s, bindersOf t)
            let sought = successors move frontier s
            machine.Sought <- []

            // What is wrong is told by the closest of all matches.
            match
                (if Result.isOk sought then
                     sought
                 else
                     successors move frontier s)
            with
            | Ok next -> Ok next
            | Error(Some found) ->
                Error
                    {
                        Span = t.Span
                        Message = String.concat "; " found
                    }
            | Error None ->
                Error(Explainer(started, machine).Transition(move.Instance, move.Transition, frontier.Head, s))

    let initialise (frontier: State list) (s: Step) : Result<State list, Reason> =
        let at message =
            Error
                {
                    Span = world.Model.Span
                    Message = message
                }

        match movesOf StepKind.Init "" s with
        | None when changesNothing s -> Ok frontier
        | None -> at $"{s.Node} has no INIT"
        | Some move ->
            match successors move frontier (telling.Step(s, [])) with
            | Ok next -> Ok next
            | Error(Some found) -> at (String.concat "; " found)
            | Error None -> at $"{s.Node} has run its INIT"

    let restart (frontier: State list) (s: Step) : State list =
        match movesOf StepKind.Restart "" s with
        | None -> wrong $"FAULTS does not let {s.Node} restart"
        | Some move ->
            match successors move frontier (telling.Step(s, [])) with
            | Ok next -> next
            | Error(Some found) -> wrong (String.concat "; " found)
            | Error None -> wrong $"{s.Node} cannot restart here"

    /// The states after a step.
    member _.Step(frontier: State list, s: Step) : Result<State list, Reason> =
        try
            if isByzantine frontier.Head (telling.Principal s.Node) then
                wrong $"{s.Node} is Byzantine: it runs no program"

            match s.Kind with
            | StepKind.Transition -> fire frontier s
            | StepKind.Init -> initialise frontier s
            | StepKind.Deliver -> Ok(takeIn frontier s)
            | StepKind.Call -> Ok(arrive frontier s)
            | StepKind.Drop -> Ok(drop frontier s)
            | StepKind.Restart -> Ok(restart frontier s)
            | StepKind.Lie
            | StepKind.Amnesia
            | StepKind.Loss
            | StepKind.Crash ->
                wrong
                    "a trace of real nodes may only have steps of the kinds init, deliver, call, drop, restart and transition"
        with Wrong message ->
            Error
                {
                    Span = world.Model.Span
                    Message = message
                }

    /// What a state lets fire, were delays over, as text: `r2: Execute(seqNo = 1)`.
    member _.Enabled(state: State) : string Set =
        let mutable found = Set.empty

        for move in machine.Moves do
            if move.Kind = StepKind.Transition then
                machine.Move(
                    move,
                    Plain state,
                    Step.ViewVisit(fun id _ failure ->
                        if failure.IsNone then
                            let told = TraceBuilder.step world 0 id machine.Details state state

                            let names =
                                told.Bindings
                                |> List.map (fun b -> b.Name + " = " + show b.Value)
                                |> String.concat ", "

                            found <- found.Add $"{told.Node}: {told.Transition}({names})")
                )

        found

    /// The initial states that are as the trace tells its start.
    member _.Start(isPlacement: Value * Value -> bool) : Result<State list, string> =
        try
            let named = Option.defaultValue [] >> List.map telling.Principal >> set
            let liars = named recording.Trace.Start.Byzantine
            let stopping = named recording.Trace.Start.MayCrash

            match List.filter isPlacement [ liars, stopping ] with
            | [] ->
                let show = Show.value world.Program

                Error(
                    $"FAULTS does not allow {show liars} to be Byzantine"
                    + (if stopping.Items.Length > 0 then
                           $" and {show stopping} may crash"
                       else
                           "")
                )
            | placements ->
                let said =
                    recording.Trace.Initial
                    |> List.map (fun c -> c, datum world (telling.Value (telling.Variable(c.Node, c.Name)) c.After))

                let states = List<State>()

                let mutable difference =
                    "the trace's initial state is not one that the program allows"

                let ctx = context started
                ctx.Told <- believed recording.Trace.Start.Answers

                initialIn ctx started placements (fun s ->
                    let _, told = TraceBuilder.start world s

                    let isSo (c: Change, v: Datum) =
                        told
                        |> List.exists (fun x -> x.Node = c.Node && x.Name = c.Name && normal x.After = v)

                    match said |> List.tryFind (isSo >> not) with
                    | None -> states.Add(Array.copy s)
                    | Some(c, v) -> difference <- $"{c.Node}.{c.Name} is not {show v} at the start")

                if states.Count > 0 then
                    Ok(List.ofSeq states)
                else
                    Error difference
        with Wrong message ->
            Error message

/// Simulated nodes show the variables that record their OUTPUTs. Those follow from the EMITs, which each step is compared by.
let private withoutOutputRecords (started: Started) (recording: Recording) : Recording =
    let isRecord (change: Change) : bool =
        started.World.Instances
        |> Seq.exists (fun node ->
            node.Principal.Text = change.Node
            && Mommie.Core.Model.Outputs.isRecord node.Plan.Node change.Name)

    let own: Change list -> Change list = List.filter (isRecord >> not)

    let steps =
        [
            for step in recording.Trace.Steps -> { step with Changes = own step.Changes }
        ]

    let trace =
        { recording.Trace with
            Initial = own recording.Trace.Initial
            Steps = steps
        }

    { recording with Trace = trace }

/// Holds a trace of a real run against its program: what could fire next, were delays over, or the first step that the program does not have.
/// `before` takes the number of each step, and the states that it starts from; finally, one more and the last states. `claim` says why a last state does not violate what the trace says.
/// `observe` is the `Compiler.Observe` of the replay.
let replay
    (observe: Expr -> (Value -> unit) option)
    (program: Program)
    (model: Model)
    (recording: Recording)
    (before: int -> Started -> State list -> unit)
    (claim: Started -> State -> string option)
    : Result<Result<string list, Refusal>, Diagnostic list> =
    RealRuns.start observe program model (recording.Trace.Steps |> List.exists _.Kind.IsRestart)
    |> Result.bind (fun started ->
        match ModelValues.placementTest started, TracedHashes.install started.World recording with
        | Error d, _ -> Error [ d ]
        | _, Error message ->
            Ok(
                Error
                    {
                        Step = 0
                        Span = model.Span
                        Message = message
                    }
            )
        | Ok isPlacement, Ok recording ->
            let recording = withoutOutputRecords started recording
            let replayer = Replayer(started, recording)

            let refused step (reason: Reason) =
                Error
                    {
                        Step = step
                        Span = reason.Span
                        Message = reason.Message + TracedHashes.advice started.World recording
                    }

            let rec go at (frontier: State list) (steps: Step list) =
                before at started frontier

                match steps with
                | [] ->
                    let claims = frontier |> List.map (claim started)

                    if List.exists Option.isNone claims then
                        Ok(frontier |> List.map replayer.Enabled |> Set.intersectMany |> List.ofSeq)
                    else
                        refused
                            at
                            {
                                Span = model.Span
                                Message = claims.Head.Value
                            }
                | s :: rest ->
                    match replayer.Step(frontier, s) with
                    | Ok next -> go (at + 1) next rest
                    | Error reason -> refused at reason

            match replayer.Start isPlacement with
            | Ok frontier -> Ok(go 1 frontier recording.Trace.Steps)
            | Error message -> Ok(refused 0 { Span = model.Span; Message = message }))
