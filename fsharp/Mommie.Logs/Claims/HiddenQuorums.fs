/// Finds the quorums that a concurrent log could not show to be short.
///
/// Such a log may show a firing long after it happened. Unless the node reports a variable that the firing changes, the search puts it
/// off until a send needs it, and by then the missing votes may have arrived.
module internal Mommie.Checking.Logs.HiddenQuorums

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Checking.Logs.Allowances
open Mommie.Checking.Logs.NodeMachine

/// What the node has to report for it to show that this block of the transition has run. None if it does.
let private lacking
    (machine: NodeMachine)
    (variables: Set<string>, outputs: Set<string>)
    (t: Transition)
    (block: Statement list)
    : string option =
    let node = machine.Instance.Plan.Node

    let tallies = Quorums.tallies node

    let isReportable (name: string) : bool =
        Observables.isReportable machine.Shared.Started.World.Program node name && not (tallies.Contains name)

    let isExact (name: string) : bool =
        machine.Shared.Allowed
        |> List.forall (fun a -> a.Transition <> t.Name || a.Subject <> Subject.Variable name)

    let assigned = Walk.assignedIn block |> Set.toList |> List.filter isReportable

    let always =
        block
        |> List.filter (fun s -> s.Node.IsAssign || s.Node.IsAssignAt)
        |> Walk.assignedIn
        |> Set.toList
        |> List.filter (fun name -> isReportable name && isExact name)

    let emitted =
        [
            for s in Walk.statements block do
                match s.Node with
                | Emit(name, _) when name <> falseConjunct -> name
                | _ -> ()
        ]

    match assigned |> List.filter (variables.Contains >> not) with
    | _ when List.exists variables.Contains always -> None
    | _ :: _ as missing ->
        Some(
            String.concat " and " (if always.IsEmpty then missing else [ always.Head ])
            + " in its state"
        )
    | [] when
        assigned.IsEmpty
        && (Walk.publishesIn block).IsEmpty
        && not (List.exists outputs.Contains emitted)
        ->
        List.tryHead emitted |> Option.map (fun name -> $"the OUTPUT {name}")
    | [] -> None

let private ofNode (search: NodeSearch.NodeSearch) : RunGaps.Gap list =
    let machine = search.Machine
    let program, node = machine.Shared.Started.World.Program, machine.Instance.Plan.Node
    let observables, outputs = machine.Reported
    let reported = Set.unionMany (List.map (fun (o: Observables.Observable) -> o.Reads) observables), outputs

    // The text shows what is missing in every run. Only the run shows that a reported variable has stayed as it was.
    let missing (t: Transition) : string list =
        List.choose (lacking machine reported t) (Quorums.blocks program node t)
        @ [ for name in Option.toList (search.Found.Unseen.TryFind t.Name) -> $"{name} in its state" ]

    [
        for t in node.Transitions do
            if not (Seq.isEmpty machine.Events) then
                for what in missing t ->
                    {
                        Key = $"quorum {t.Name}"
                        Warning =
                            Diagnostic.warning
                                "MOM4107"
                                t.Span
                                $"the log of {machine.Instance.Principal.Text} does not show when {t.Name} fires, so a short quorum could go unnoticed"
                            |> Diagnostic.withMend $"Have each node report {what}."
                    }
    ]

let gaps (searches: NodeSearch.NodeSearch list) : RunGaps.Gap list =
    List.collect ofNode searches |> List.distinctBy _.Key
