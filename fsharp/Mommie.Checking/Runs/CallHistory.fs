/// The calls and answers of a LINEARIZABLE in a run, for reports. The monitor decides the verdict; this only reads the trace.
module Mommie.Checking.Runs.CallHistory

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue

[<RequireQualifiedAccess>]
type Ending =
    | Open
    | Answered of step: int * answer: Trace.Call
    /// by a restart
    | Abandoned of step: int
    /// by an OUTPUT after UNKNOWN or REFUSED
    | Dismissed of step: int * Unanswered * output: Trace.Call

type Interval =
    {
        Caller: string
        Operation: Operation
        Called: Trace.Call
        CallKey: Datum option
        /// the number of the step that makes the call
        Begins: int
        Ends: Ending
        /// the OUTPUTs that its node has emitted while it was open, that have its key and that the claim does not list; latest first
        Unlisted: string list
    }

type History =
    {
        /// in the order of their calls
        Intervals: Interval list
        /// the first call or answer that fits no open call, as a sentence
        Misuse: string option
        /// if that is a second call: the `Unlisted` of the first, one of which may have been meant to end it
        Suspects: string list
    }

let private text (call: Trace.Call) : string = Trace.callText call.Name call.Arguments

/// The operation's NODE, if the step happens there. Transitions of different NODEs may have one name, but not one line.
let private ofNode (program: Program) (step: Trace.Step) (operation: Operation) : Node option =
    let hasLine (span: Mommie.Core.Text.Span) : bool =
        step.Span.StartLine = 0 || step.Span.StartLine = span.StartLine

    program.Nodes
    |> List.tryFind (fun node ->
        node.Role = operation.Caller
        && (step.Kind.IsInit && hasLine node.Span
            || node.Transitions
               |> List.exists (fun t -> t.Name = step.Transition && hasLine t.Span)))

let private misused (sentence: string) (suspects: string list) (history: History) : History =
    if history.Misuse.IsSome then
        history
    else
        { history with
            Misuse = Some sentence
            Suspects = suspects
        }

let private isOpen (node: string) (key: Datum option) (interval: Interval) : bool =
    interval.Ends.IsOpen && interval.Caller = node && interval.CallKey = key

let private calling
    (program: Program)
    (monitor: Monitor)
    (step: Trace.Step)
    (history: History)
    (operation: Operation)
    : History =
    let binders =
        ofNode program step operation
        |> Option.bind (fun node -> node.Transitions |> List.tryFind (fun t -> t.Name = step.Transition))
        |> Option.bind _.On
        |> Option.filter (fst >> (=) operation.Input)

    match binders with
    | None -> history
    | Some(_, names) ->
        let valueOf (name: Binder) : Datum =
            step.Bindings
            |> List.tryFind (fun b -> b.Name = name.Name)
            |> Option.fold (fun _ b -> b.Value) (Datum.Text "_")

        let call: Trace.Call =
            {
                Name = operation.Input
                Arguments = List.map valueOf names
            }

        let key =
            fst (Monitors.splitKey monitor (fst (Monitors.portsOf program operation)) call.Arguments)

        let interval =
            {
                Caller = step.Node
                Operation = operation
                Called = call
                CallKey = key
                Begins = step.Number
                Ends = Ending.Open
                Unlisted = []
            }

        let extended =
            { history with
                Intervals = history.Intervals @ [ interval ]
            }

        match history.Intervals |> List.tryFind (isOpen step.Node key) with
        | Some earlier ->
            let fix =
                if key.IsSome then
                    "Give each open call its own key."
                else
                    "Make the transition wait for that answer, or match answers with calls by KEY."

            misused
                $"{step.Node} calls {text call} before its {text earlier.Called} is answered. {fix} If the node has given up on that call, let it emit an OUTPUT, and list that after UNKNOWN or REFUSED."
                earlier.Unlisted
                extended
        | None -> extended

/// The key of an OUTPUT of the node.
let private keyOf (monitor: Monitor) (node: Node) (output: Trace.Call) : Datum option =
    node.Outputs
    |> List.tryFind (fun port -> port.Name = output.Name)
    |> Option.bind (fun port -> fst (Monitors.splitKey monitor port output.Arguments))

let private emitting
    (monitor: Monitor)
    (node: Node)
    (step: Trace.Step)
    (history: History)
    (output: Trace.Call)
    : History =
    let isConcerned: Interval -> bool = isOpen step.Node (keyOf monitor node output)

    let changing (fits: Interval -> bool) (change: Interval -> Interval) : History option =
        history.Intervals
        |> List.tryFindIndex (fun i -> isConcerned i && fits i)
        |> Option.map (fun index ->
            { history with
                Intervals = List.updateAt index (change history.Intervals[index]) history.Intervals
            })

    let ending (fits: Interval -> bool) (ends: Ending) (misuse: string) : History =
        changing fits (fun i -> { i with Ends = ends })
        |> Option.defaultWith (fun () -> misused $"{step.Node} emits {text output}, which {misuse}" [] history)

    let isAnswer (operation: Operation) : bool =
        operation.Caller = node.Role && operation.Output = output.Name

    match
        monitor.Dismissals
        |> List.tryFind (fun d -> d.EmittedBy = node.Role && d.Port = output.Name)
    with
    | Some dismissal ->
        ending
            (fun _ -> true)
            (Ending.Dismissed(step.Number, dismissal.Means, output))
            "ends no open call. End each call once, and not after a restart."
    | None when List.exists isAnswer monitor.Operations ->
        let ended =
            if monitor.Dismissals.IsEmpty then
                "a restart"
            else
                "a restart, an UNKNOWN or a REFUSED"

        ending
            (_.Operation >> isAnswer)
            (Ending.Answered(step.Number, output))
            $"answers no open call. Answer each call once, and not after {ended}."
    | None ->
        changing (fun _ -> true) (fun i ->
            { i with
                Unlisted = List.distinct (output.Name :: i.Unlisted)
            })
        |> Option.defaultValue history

let ofRun (program: Program) (monitor: Monitor) (run: Trace.Trace) : History =
    let take (history: History) (step: Trace.Step) : History =
        let abandoned (interval: Interval) : Interval =
            if interval.Ends.IsOpen && interval.Caller = step.Node then
                { interval with
                    Ends = Ending.Abandoned step.Number
                }
            else
                interval

        if StepCheck.isRestart step.Kind then
            { history with
                Intervals = List.map abandoned history.Intervals
            }
        elif step.Kind.IsTransition || step.Kind.IsInit then
            let called = List.fold (calling program monitor step) history monitor.Operations

            match List.tryPick (ofNode program step) monitor.Operations with
            | Some node -> List.fold (emitting monitor node step) called step.Emitted
            | None -> called
        else
            history

    let empty: History =
        {
            Intervals = []
            Misuse = None
            Suspects = []
        }

    List.fold take empty run.Steps

/// The step and the OUTPUT that say what a call has done: an answer, or a REFUSED. An UNKNOWN says nothing, so it refutes nothing.
let private verdictOf (interval: Interval) : (int * Trace.Call) option =
    match interval.Ends with
    | Ending.Answered(step, output)
    | Ending.Dismissed(step, Unanswered.Refused, output) -> Some(step, output)
    | Ending.Dismissed(_, Unanswered.Unknown, _)
    | Ending.Open
    | Ending.Abandoned _ -> None

/// The calls that the last answering or refusing step has ended. The history was linearizable before it.
let unexplained (history: History) : Interval list =
    let endedAt (interval: Interval) : int =
        verdictOf interval |> Option.fold (fun _ -> fst) 0

    let last =
        history.Intervals
        |> List.fold (fun latest interval -> max latest (endedAt interval)) 1

    history.Intervals |> List.filter (endedAt >> (=) last)

/// Why the claim fails at the end of the history.
let cause (history: History) : string =
    let answers =
        [
            for interval in unexplained history do
                for _, output in Option.toList (verdictOf interval) do
                    let remark =
                        if interval.Ends.IsDismissed then
                            " (it is REFUSED, but the answers need its effect)"
                        else
                            ""

                    $"{text output} for {text interval.Called} at {interval.Caller}{remark}"
        ]

    defaultArg history.Misuse $"""no order of the calls explains {String.concat ", together with " answers}"""
