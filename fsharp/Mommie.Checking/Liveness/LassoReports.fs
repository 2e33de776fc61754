/// Reports a lasso as a violation: its run, and why it is one.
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

    let states = Array.ofList (Cycles.statesOf graph lasso)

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
        | _ ->
            // The run is a violation with or without its reasons.
            try
                StuckReasons.find started (graph, lasso) case run
            with
            | Interrupted
            | TooLarge _ -> []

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
