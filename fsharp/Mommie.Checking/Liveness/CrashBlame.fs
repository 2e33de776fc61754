/// Names the crashed nodes that statements are waiting for at the end of a fair run.
module internal Mommie.Checking.Liveness.CrashBlame

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live

/// For each crashed node, one step with an honest node's statement that it could take if it were running: its `never:` name, and why.
let explain (machine: LiveMachine) (state: State) : (string * string) list =
    let world = machine.World

    let ofCrashed (node: Value) : (string * string) option =
        let revived = Array.copy state
        revived[Place.crashed] <- minus state[Place.crashed] (set [ node ])
        let found = List<string * string>()

        let note (move: Move) (next: State) (_: Firing.Failure option) : unit =
            match move.Does, machine.Details.Used |> List.tryFind (_.Issuer >> isByzantine state >> not) with
            | ValueSome d, Some used when
                Value.Same(world.Instances[d.Instance].Principal, node)
                && fingerprint next <> fingerprint revived
                ->
                let plan = world.Instances[d.Instance].Plan

                let why =
                    $"{node.Text} has crashed, and {Show.value world.Program used.Value} from {used.Issuer.Text} waits for it"

                match d.Kind with
                | Trace.StepKind.Transition ->
                    found.Add($"never: {node.Text}.{plan.Transitions[d.Transition].Transition.Name}", why)
                | Trace.StepKind.Deliver -> found.Add($"never: {node.Text} gets {used.Record}", why)
                | _ -> ()
            | _ -> ()

        machine.Successors(revived, MoveVisit note)
        Seq.tryHead found

    state[Place.crashed].Items |> List.ofArray |> List.choose ofCrashed
