/// Joins the runs that were found for the nodes into one run of the program.
module internal Mommie.Checking.Logs.FoundRun

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Runs
open Mommie.Checking.Logs.Events
open Mommie.Checking.Logs.Candidates

/// An event in the merged order, with the steps that explain it.
[<NoEquality; NoComparison>]
type Explained =
    {
        /// the index of its node among the world's instances
        Node: int
        Ordinal: int
        Steps: RunStep list
    }

/// `order` has the node of each event. `runs` has each node's steps, latest first.
let merged (order: int seq) (runs: Map<int, RunStep list>) : Explained seq =
    seq {
        let rest = Dictionary(runs |> Map.map (fun _ steps -> 0, List.rev steps))

        for node in order do
            let ordinal, steps = rest[node]
            let own = steps |> List.takeWhile (fun s -> s.Explains = ordinal)
            rest[node] <- ordinal + 1, List.skip own.Length steps

            {
                Node = node
                Ordinal = ordinal
                Steps = own
            }
    }

let private names (principals: Value) : string list =
    [
        for p in principals.Items -> if p.Kind = Kind.Anyone then "ANYONE" else p.Text
    ]

/// Turns steps into those of a trace, which lists only the statements that are new.
[<Sealed>]
type private Recorder(world: World, start: State) =
    let state: State = Array.copy start
    let pool = Dictionary<struct (Value * Value), Value list>()
    let data: Value -> TraceValue.Datum = Data.ofValue world.Program

    let published (s: Value) : Value list =
        match pool.TryGetValue(struct (Pool.issuer s, Pool.record s)) with
        | true, statements -> statements
        | _ -> []

    let statement (s: Value) : Trace.Statement =
        {
            Issuer = (Pool.issuer s).Text
            Verifiers = names (Pool.verifiers s)
            Auditors = names (Pool.auditors s)
            Record = (Pool.record s).Text
            Value = data (Pool.record s)
            Lie = isByzantine start (Pool.issuer s)
            Audited = false
        }

    /// The statement behind a held one. If its issuer has no log, only the receiver's part of the verifiers is known.
    let delivered (node: Value) (held: Value) : Value =
        published held
        |> List.tryFind (fun s -> Value.Same(Pool.asHeld node s, held) && Pool.reaches node s)
        |> Option.defaultValue (
            Pool.statement
                (Pool.issuer held)
                (set
                    [
                        if Pool.isMine held then
                            node
                    ])
                (Pool.auditors held)
                (Pool.record held)
        )

    let change (node: Instance) (name: string) (before: Value) (after: Value) : Trace.Change =
        {
            Node = node.Principal.Text
            Name = name
            Before = data before
            After = data after
        }

    let fired (node: Instance) (blank: Trace.Step) (f: Firing) : Trace.Step =
        let fresh =
            f.Statements |> List.filter (fun s -> not (List.contains s (published s)))

        for s in fresh do
            pool[struct (Pool.issuer s, Pool.record s)] <- s :: published s

        { blank with
            Kind =
                if f.Transition.IsSome then
                    Trace.StepKind.Transition
                else
                    Trace.StepKind.Init
            Transition = f.Name
            Span = f.Transition |> Option.fold (fun _ t -> t.Span) node.Plan.Node.Span
            Bindings = [ for name, v in f.Details.Bindings -> { Name = name; Value = data v } ]
            Published =
                List.filter (fun s -> not (Links.isLinked world.Program (Pool.record s).Text)) fresh
                @ f.Details.Sent
                |> List.map statement
            Used = List.map (TraceBuilder.used world node.Principal.Text) f.Details.Used
            Emitted =
                [
                    for name, given in f.Details.Emitted ->
                        {
                            Name = name
                            Arguments = [ for v in given -> data v ]
                        }
                ]
            Answers =
                [
                    for name, given, v in f.Details.Answers ->
                        {
                            Extern = name
                            Arguments = [ for x in given -> data x ]
                            Value = data v
                        }
                ]
        }

    member _.State: State = state

    member _.Step(node: Instance, step: RunStep) : Trace.Step =
        let blank: Trace.Step =
            {
                Number = 0
                Kind = Trace.StepKind.Restart
                Node = node.Principal.Text
                Transition = ""
                Arguments = []
                Span = Span.none
                Bindings = []
                Changes =
                    [
                        for k, v in TraceBuilder.variablesOf node do
                            if not (Value.Same(state[node.Base + k], step.Values[k])) then
                                change node v.Name state[node.Base + k] step.Values[k]
                    ]
                Published = []
                Used = []
                Emitted = []
                Answers = []
                Fails = false
            }

        step.Values.CopyTo(state, node.Base)

        match step.Cause with
        | Cause.Firing f -> fired node blank f
        | Cause.Input(Input.Restart, _) -> blank
        | Cause.Input(Input.Receive _, held) ->
            { blank with
                Kind = Trace.StepKind.Deliver
                Used = [ statement (delivered node.Principal held) ]
            }
        | Cause.Input(Input.Call(name, given), _) ->
            { blank with
                Kind = Trace.StepKind.Call
                Transition = name
                Arguments = [ for v in given.Items -> data v ]
            }
        | Cause.Input(Input.Drop name, _) ->
            { blank with
                Kind = Trace.StepKind.Drop
                Transition = name
            }

/// The last `most` steps of the run as a trace, and how many steps precede them. `logged` are the nodes whose variables it shows.
let trace (world: World) (start: State) (logged: string list) (most: int) (events: Explained seq) : Trace.Trace * int =
    let recorder = Recorder(world, start)

    let steps =
        [|
            for e in events do
                for step in e.Steps -> world.Instances[e.Node], step
        |]

    let omitted = max 0 (steps.Length - most)

    for node, step in steps[.. omitted - 1] do
        recorder.Step(node, step) |> ignore

    let chosen, variables = TraceBuilder.start world recorder.State

    let run: Trace.Trace =
        {
            Start = chosen
            Initial = variables |> List.filter (fun v -> List.contains v.Node logged)
            Steps =
                [
                    for i, (node, step) in Array.indexed steps[omitted..] ->
                        { recorder.Step(node, step) with
                            Number = i + 1
                        }
                ]
            Cycle = None
        }

    run, omitted
