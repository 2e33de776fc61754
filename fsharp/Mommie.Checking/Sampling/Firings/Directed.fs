/// Finds the branches that walks have missed, by searching a MODEL for a run that fails an ASSERT placed in them.
module internal Mommie.Checking.Firings.Directed

open System.Threading
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Scenarios
open Mommie.Checking.Branches
open Mommie.Checking.Firings.Features
open Mommie.Checking.Firings.Selection

/// The states of each search.
let private maxStates: int64 = 8_000L

/// The matches and lies of each search. A single state can have exponentially many.
let private maxEffort: int64 = 5_000_000L

/// The steps of each run. A history of EXTERN calls grows with the run, and so does the cost of a state.
let private maxDepth: int = 500

let private trap (span: Span) : Statement list =
    [
        {
            Node = Assert(Build.at span TBool (BoolLiteral false))
            Span = span
        }
    ]

let rec private trapped (untaken: Branch list) (body: Statement list) : Statement list =
    let way (e: Expr) (isEntered: bool) (inner: Statement list) : Statement list =
        if
            untaken
            |> List.exists (fun b -> b.IsEntered = isEntered && Span.same b.Span e.Span)
        then
            trap e.Span
        else
            trapped untaken inner

    [
        for s in body ->
            match s.Node with
            | If(c, a, b) ->
                { s with
                    Node = If(c, way c true a, way c false b)
                }
            | ForEach(binder, source, inner) ->
                { s with
                    Node = ForEach(binder, source, way source true inner)
                }
            | _ -> s
    ]

let private withTraps (selectionOf: string * string option -> Selection) (program: Program) : Program =
    let instrument (role: string) (t: Transition) : Transition =
        let selection = selectionOf (role, Some t.Name)

        { t with
            Body =
                if selection.Firings.IsEmpty then
                    trap t.Span @ t.Body
                else
                    trapped selection.Untaken t.Body
        }

    { program with
        Nodes =
            [
                for node in program.Nodes ->
                    { node with
                        Transitions = List.map (instrument node.Role) node.Transitions
                    }
            ]
    }

/// Offers every firing that is enabled at the end of the trace.
let private offerAfter
    (selectionOf: string * string option -> Selection)
    (program: Program)
    (model: Model)
    (trace: Trace.Trace)
    : unit =
    match Stepper.Stepper.Of(program, model, false) with
    | Ok stepper when stepper.Follow trace ->
        let watcher: Swarm.IWatcher =
            Recorder.Watcher(stepper.Started, $"MODEL {model.Name}", Recorder.Purpose.Coverage, selectionOf)

        let visit (move: Firing.StepId) (next: View.View) (_: Firing.Failure option) : unit =
            match next with
            | :? View.Plain as plain -> watcher.Visit(move, stepper.State, Some plain.Values)
            | _ -> watcher.Visit(move, stepper.State, None)

        for move in watcher.Machine.Moves do
            watcher.Begin move
            watcher.Machine.Move(move, View.Plain stepper.State, Step.ViewVisit visit)
    | _ -> ()

/// Searches the MODEL again for as long as that covers something new. `scaled` adjusts each limit.
let rec search
    (scaled: int64 -> int64)
    (cancel: CancellationToken)
    (selectionOf: string * string option -> Selection)
    (program: Program)
    (model: Model)
    : unit =
    let instrumented = withTraps selectionOf program

    if instrumented.Nodes <> program.Nodes && not cancel.IsCancellationRequested then
        let options =
            { Result.defaults with
                Cancel = cancel
                MaxStates = Some(scaled maxStates)
                MaxEffort = scaled maxEffort
                MaxDepth = maxDepth
                SafetyOnly = true
                Workers = 1
            }

        for violation in
            Option.toList (Checker.check options instrumented { model with Check = []; Reaches = [] }).Violation do
            try
                offerAfter selectionOf program model violation.Trace
            with
            | World.NoValue _
            | World.TooLarge _ -> ()

        if (withTraps selectionOf program).Nodes <> instrumented.Nodes then
            search scaled cancel selectionOf program model
