/// Warns where a MODEL misses what a restart or a retransmission does in a real system.
module internal Mommie.Checking.Runs.HiddenFaults

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step

/// Matches and lies that all the sampled states together may take.
let private budget: int64 = 100_000L

let private repeatedResults (plan: Plan.Plan) : Diagnostic list =
    [
        for node in plan.Nodes |> List.filter _.MayRestart do
            for s in Walk.nodeStatements node.Node do
                match s.Node with
                | LocalExtern(_, name, _) when plan.Answers[name].IsChoice ->
                    Diagnostic.warning
                        "MOM4027"
                        s.Span
                        $"after a restart, the same calls of {name} return the same results as before"
                    |> Diagnostic.withMend
                        "Take a nonce or a random choice from an INPUT, or count the restarts in a STABLE variable."
                | _ -> ()
    ]

/// The types that a timeout publishes, and of which a second copy could change a receiver.
/// Publishing again does send something after a RETIRE or a restart, or with a CITING.
let private retried (plan: Plan.Plan) (node: Plan.NodePlan) (t: Transition) : string list =
    let matters (record: string) : bool =
        plan.Nodes
        |> List.collect _.Transitions
        |> List.exists (fun u -> u.Memory.IsKept && u.Transition.When |> List.exists (fun p -> p.Record = record))

    [
        if t.Delay.IsSome && not node.MayRestart then
            for s in Walk.statements t.Body do
                match s.Node with
                | PublishStatement p when p.Citing.IsEmpty -> p.RecordType
                | _ -> ()
    ]
    |> List.distinct
    |> List.filter (fun record -> matters record && not ((RetireCheck.retiredBy node.Node).Contains record))

/// Whether some firing of the move adds to the statements at the place.
let private adds (machine: Machine) (place: int) (move: StepId) (state: State) : bool =
    let found = ref false

    let note (_: StepId) (next: View) (failure: Failure option) : unit =
        if failure.IsNone && not (Value.Same(next[place], state[place])) then
            found.Value <- true
            machine.Enough <- true

    machine.Move(move, Plain state, ViewVisit note)
    found.Value

/// Whether the transition publishes the type in some of the states, but never a statement that is new.
let private isSilent (machine: Machine) (sample: State seq) (node: Plan.NodePlan) (index: int) (record: string) : bool =
    let world = machine.World
    let place = world.PublishedAt[record]

    let moves =
        machine.Moves
        |> Array.filter (fun m ->
            m.Kind.IsTransition
            && m.Transition = index
            && world.Instances[m.Instance].Plan.Node.Role = node.Node.Role)

    let withoutOwn (move: StepId) (state: State) : State =
        let isOwn (s: Value) : bool =
            Value.Same(Pool.issuer s, world.Instances[move.Instance].Principal)

        Array.updateAt place (sortedSet (Array.filter (isOwn >> not) state[place].Items)) state

    let cases = Seq.allPairs moves sample

    not (cases |> Seq.exists (fun (move, state) -> adds machine place move state))
    && cases
       |> Seq.exists (fun (move, state) -> adds machine place move (withoutOwn move state))

let private silentRetries (started: Start.Started) (sample: State seq) : Diagnostic list =
    let plan = started.World.Plan
    let machine = lazy (Machine started)

    [
        for node in plan.Nodes do
            for index, t in List.indexed (List.map (fun (t: Plan.TransitionPlan) -> t.Transition) node.Transitions) do
                for record in retried plan node t do
                    if isSilent machine.Value sample node index record then
                        Diagnostic.warning
                            "MOM4028"
                            t.Span
                            $"{t.Name} publishes the same {record} again, which sends nothing: no receiver fires twice for it"
                        |> Diagnostic.withMend
                            "To check a second copy, add DUPLICATES AT MOST 1; to a MODEL, or number the attempts in the record."
    ]

/// The warnings for a MODEL that holds, given some of its reachable states.
let find (started: Start.Started) (sample: State seq) : Diagnostic list =
    let world = started.World
    let left = world.Left
    world.Left <- budget

    let retries =
        try
            if
                world.Program.Models
                |> List.exists (fun m -> m.MostDuplicates.IsSome || m.MostLosses.IsSome)
            then
                []
            else
                silentRetries started (Seq.cache sample)
        with
        | Interrupted
        | TooLarge _ -> []

    world.Left <- left
    repeatedResults world.Plan @ retries
