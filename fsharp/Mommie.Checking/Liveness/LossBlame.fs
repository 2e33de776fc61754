/// Names the lost statement because of which a step of a fair run's end is possible but not due.
module internal Mommie.Checking.Liveness.LossBlame

open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live

/// A sentence on the first statement used that the node has lost, and has neither received nor been promised since.
let explain (machine: LiveMachine) (state: State) (node: Instance) (used: Used list) : string option =
    let world = machine.World

    let isMissed (u: Used) : bool =
        contains (Losing.lostBy world (View.Plain state) u.Record node.Principal) (Firing.heldAs u)
        && node.Plan.Tracked
           |> List.tryFindIndex ((=) u.Record)
           |> Option.exists (fun k -> not (contains (machine.Sure(node, state, k)) (Firing.heldAs u)))

    List.tryFind isMissed used
    |> Option.map (fun u ->
        $"{Show.value world.Program u.Value} was lost, and {u.Issuer.Text} does not publish it again")
