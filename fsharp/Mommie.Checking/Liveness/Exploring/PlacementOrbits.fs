/// Reduction *symmetry* for a temporal property: one placement of faults stands for its orbit.
///
/// A permutation of principals that the program, the MODEL and the formula cannot tell apart maps the graph of one placement onto that of
/// another, with its duties and the truth of the formula. So both have the same size and verdict. The states within a graph are never
/// merged, since a cycle of orbits need not be a fair cycle of states.
module internal Mommie.Checking.Liveness.PlacementOrbits

open Mommie.Core.Syntax.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Features
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Reductions

/// How to search the placements.
[<NoEquality; NoComparison>]
type Orbits =
    {
        /// The machine, which raises `OrderMatters` if another placement of an orbit could have an evaluation error that the first lacks.
        Machine: Started
        /// The first placement of a placement's orbit.
        First: Value * Value -> Value * Value
    }

/// Each placement by itself.
let none (started: Started) : Orbits = { Machine = started; First = id }

/// The objection of *symmetry* to PROPERTYs and LOSSES is to merging states. A START has a script of its own for each placement.
let private isPermitted (plan: Plan) : bool =
    let matters (feature: Feature) : bool =
        plan.Features.Contains feature
        && not (feature.IsTemporal || feature = Feature.PerRun RunBudget.Losses)

    plan.Model.Opening.IsNone && Stances.supports SearchReductions.symmetry matters

/// The orbits of these placements, unless each has its own.
let find (started: Started) (placements: (Value * Value) list) : Orbits option =
    let plan = started.World.Plan

    // Other claims have no part in this machine.
    let world =
        { started.World with
            Program.Properties = [ plan.Live.Value.Property ]
        }

    let orbits =
        if placements.Length > 1 && isPermitted plan then
            Symmetry.orbits (Symmetry.classes world) placements
        else
            []

    let permuting (machine: Started) : Orbits =
        let first =
            dict
                [
                    for orbit in orbits do
                        for placement in orbit -> placement, orbit.Head
                ]

        machine.World.Left <- world.Left
        machine.World.Interrupt <- world.Interrupt

        {
            Machine = machine
            First = fun placement -> first[placement]
        }

    if orbits |> List.exists (fun orbit -> orbit.Length > 1) then
        { plan with
            Permuted = Symmetry.permutedTypes world
        }
        |> startObserved started.Compiler.Observe
        |> Result.toOption
        |> Option.map permuting
    else
        None
