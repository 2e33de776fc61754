/// Finds a fair run that violates a temporal property, in a graph of states.
module internal Mommie.Checking.Liveness.Counterexamples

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
open Mommie.Checking.Liveness.LassoReports

/// The most states of a graph, if --max-states says nothing. Memory usually runs out first; this keeps the edges within 32-bit indices.
let defaultLimit: int64 = 50_000_000L

/// The first of the ways to violate the property that the graph has a fair run for, with that run.
let firstLasso
    (options: Options)
    (cases: Case list, conditions: Condition[])
    (graph: Graph)
    : (Case * Cycles.Lasso) option =
    cases
    |> List.tryPick (fun case ->
        if options.Cancel.IsCancellationRequested then
            None
        else
            Cycles.find graph conditions (automaton case.Formula)
            |> Option.map (fun lasso -> case, lasso))

/// That run as a violation, and its states. The formula is evaluated by `judge`, which may be `started` with permuted types.
let search (options: Options) (started: Started, judge: Started) (graph: Graph) : (Violation * State list) option =
    let property = started.World.Plan.Live.Value.Property
    let cases, conditions = violations judge graph.States[0] property.Formula

    firstLasso options (cases, conditions) graph
    |> Option.map (fun (case, lasso) -> violation started graph (case, conditions) lasso, Cycles.statesOf graph lasso)
