/// Names the statement that a citation would have to bring, for a step of a fair run's end that is possible but not due.
module internal Mommie.Checking.Liveness.CiteBlame

open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live

/// Whether the node holds or is promised the issuer's record, in any form.
let private isSure (machine: LiveMachine) (state: State) (node: Instance) (u: Used) : bool =
    node.Plan.Tracked
    |> List.tryFindIndex ((=) u.Record)
    |> Option.exists (fun k ->
        machine.Sure(node, state, k).Items
        |> Array.exists (fun h -> Value.Same(Pool.issuer h, u.Issuer) && Value.Same(Pool.record h, u.Value)))

let private wasRetired (world: World) (state: State) (node: Instance) (u: Used) : bool =
    world.CitedAt
    |> List.filter (fun places -> places.Record = u.Record)
    |> List.choose _.History
    |> Seq.collect (fun (_, spent) -> state[spent].Items)
    |> Seq.exists (fun c ->
        Value.Same(Citations.receiver c, node.Principal)
        && Value.Same(Pool.issuer (Citations.statement c), u.Issuer)
        && Value.Same(Pool.record (Citations.statement c), u.Value))

/// A sentence on the first statement used that the node could audit, but neither holds nor is promised.
let explain (machine: LiveMachine) (state: State) (node: Instance) (used: Used list) : string option =
    let world, name = machine.World, node.Principal.Text

    used
    |> List.tryFind (fun u ->
        Pool.covers u.Auditors (sortedSet [| node.Principal |])
        && not (isSure machine state node u))
    |> Option.map (fun u ->
        let issuer =
            if u.Lie then
                $"the Byzantine {u.Issuer.Text}"
            else
                u.Issuer.Text

        $"{Show.value world.Program u.Value} of {issuer} need not arrive: "
        + (if wasRetired world state node u then
               $"{name} was sent it as a citation, but has retired it, and it is not cited again"
           else
               $"its issuer need not deliver it, and no correct node forwards (cites) it to {name}"))

/// The same for an arrival, if another node holds the statement and so could have cited it.
let explainArrival (machine: LiveMachine) (state: State) (node: Instance) (used: Used list) : string option =
    let isHeldElsewhere (u: Used) : bool =
        machine.World.Instances
        |> Array.exists (fun other -> not (isByzantine state other.Principal) && isSure machine state other u)

    explain machine state node (List.filter isHeldElsewhere used)

/// A sentence on the first statement used that nobody promises to the node, if nothing above explains that.
let unpromised (machine: LiveMachine) (state: State) (node: Instance) (used: Used list) : string =
    let world = machine.World

    let reason (u: Used) : string option =
        if u.Lie then
            Some "its issuer is Byzantine"
        elif isSure machine state node u || Value.Same(u.Issuer, node.Principal) then
            None
        elif contains state[Place.crashed] u.Issuer then
            Some "its issuer has crashed"
        elif not u.Mine then
            Some "this node is only an auditor"
        elif world.Plan.Live.Value.Until.Contains u.Record then
            Some "its UNTIL holds"
        else
            None

    used
    |> List.tryPick (fun u ->
        reason u
        |> Option.map (fun why ->
            $"it needs {Show.value world.Program u.Value} from {u.Issuer.Text}, whose delivery is not guaranteed: {why}"))
    |> Option.defaultValue "it needs a statement whose delivery is not guaranteed"
