/// Warns of a guard that holds only by a KNOWN of a statement that its node has retired, and that a running node has dropped.
///
/// This is no violation: a late copy may enable the guard, and a node need not accept a Byzantine statement that refers
/// to retired ones. The machine of a temporal property takes the loss into account.
module internal Mommie.Checking.Runs.RetiredReads

open Mommie.Core.Text
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step

/// Matches and lies that all the sampled states together may take.
let private budget: int64 = 200_000L

let private isEnabled (machine: Machine) (move: StepId) (state: State) : bool =
    let found = ref false

    let note (_: StepId) (_: View) (_: Failure option) : unit =
        found.Value <- true
        machine.Enough <- true

    machine.Move(move, Plain state, ViewVisit note)
    found.Value

/// The state without the statements of the type that the node has retired; None if there are none.
let private withoutRetired (world: World) (instance: Instance) (record: string) (state: State) : State option =
    let isKept (s: Value) : bool =
        not (contains state[instance.Retired] (tuple [| ofString record; Pool.issuer s; Pool.record s |]))

    match world.PublishedAt.TryGetValue record with
    | true, place when not (isByzantine state instance.Principal || Array.forall isKept state[place].Items) ->
        Some(Array.updateAt place (sortedSet (Array.filter isKept state[place].Items)) state)
    | _ -> None

let private warning (t: Mommie.Core.Model.Tree.Transition) (record: string) : Diagnostic =
    Diagnostic.warning
        "MOM4023"
        t.Span
        $"{t.Name} is enabled only by a KNOWN of a {record} that its node has retired, so a running node may never fire it"
    |> Diagnostic.withMend $"RETIRE the {record} later, or keep what {t.Name} needs of it in a variable."

/// The warnings for these reachable states. A citation may bring a statement back, so cited types are left out.
let find (allowance: Mommie.Checking.Budgets.Allowance) (started: Start.Started) (sample: State seq) : Diagnostic list =
    let world = started.World
    let cited = RetireCheck.cited world.Program.Nodes
    let machine = lazy (Machine started)
    let found = ResizeArray<Diagnostic>()

    let examine (record: string) (index: int) (instance: Instance) : unit =
        for move in machine.Value.Moves do
            if move.Kind.IsTransition && move.Instance = index then
                let needs (state: State) : bool =
                    withoutRetired world instance record state
                    |> Option.exists (fun rest ->
                        isEnabled machine.Value move state && not (isEnabled machine.Value move rest))

                if Seq.exists needs sample then
                    found.Add(warning instance.Plan.Transitions[move.Transition].Transition record)

    let left = world.Left
    world.Left <- allowance.Of budget

    try
        for index, instance in Array.indexed world.Instances do
            for record in RetireCheck.droppedButKnown instance.Plan.Node - cited do
                examine record index instance
    with Interrupted ->
        allowance.RanOut "MOM4023"

    world.Left <- left
    found |> Seq.distinctBy _.Message |> List.ofSeq
