/// Finds the quorums that a concurrent log could not show to be short, and the claims that it could not show to be false.
///
/// Such a log may show a firing long after it happened. Unless the node reports a variable that the firing changes, the search puts it
/// off until a send needs it, and by then the missing votes may have arrived.
module internal Mommie.Checking.Logs.Unobserved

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

    let voters = Quorums.voters node

    let isReportable (name: string) : bool =
        Observables.isReportable machine.Shared.Started.World.Program node name && not (voters.Contains name)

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

    let toItself, toOthers =
        Walk.publishesIn block
        |> List.partition (fun p -> Walk.all p.Verifiers |> Seq.forall (fun e -> e.Node.IsMe || e.Node.IsSetLiteral))

    // What these lead to comes later still.
    let isIndirect =
        not toItself.IsEmpty
        || Walk.assignedIn block
           |> Set.exists (Deadlines.tryFind machine.Shared.Started.World.Program node.Role >> Option.isSome)

    match assigned |> List.filter (variables.Contains >> not) with
    | _ when List.exists variables.Contains always -> None
    | _ :: _ as missing ->
        Some(
            String.concat " and " (if always.IsEmpty then missing else [ always.Head ])
            + " in its state"
        )
    | [] when assigned.IsEmpty && toOthers.IsEmpty && not (List.exists outputs.Contains emitted) ->
        List.tryHead emitted
        |> Option.map (fun name -> $"the OUTPUT {name}")
        |> Option.orElse (if isIndirect then Some "a variable or an OUTPUT that you add to the transition" else None)
    | [] -> None

let private ofNode (search: NodeSearch.NodeSearch) : RunGaps.Gap list =
    let machine = search.Machine
    let node = machine.Instance.Plan.Node
    let observables, outputs = machine.Reported
    let reported = Set.unionMany (List.map (fun (o: Observables.Observable) -> o.Reads) observables), outputs

    // The text shows what is missing in every run. Only the run shows that a reported variable has stayed as it was.
    let missing (t: Transition) : string list =
        List.choose (lacking machine reported t) (Quorums.blocks node t)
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

let quorums (searches: NodeSearch.NodeSearch list) : RunGaps.Gap list =
    List.collect ofNode searches |> List.distinctBy _.Key

/// The gap of a claim that reads what some node never reports. The run that is found need not have the firings that would change that.
let claim (searches: NodeSearch.NodeSearch list) (claim: Property) : RunGaps.Gap option =
    let hiddenBy (machine: NodeMachine) : string seq =
        let program, node = machine.Shared.Started.World.Program, machine.Instance.Plan.Node
        let observables, outputs = machine.Reported

        let isHidden (name: string) : bool =
            if node.Outputs |> List.exists (fun port -> port.Name = name) then
                not (outputs.Contains name)
            else
                Observables.isReportable program node name
                && not (observables |> List.exists _.Reads.Contains(name))

        seq {
            for source in Reads.inProgram program [ claim.Formula ] do
                match source with
                | Reads.Source.NodeVariable(role, name) when role = node.Role && isHidden name -> name
                | _ -> ()
        }

    match searches |> List.map _.Machine |> List.filter (_.Events >> Seq.isEmpty >> not) |> Seq.collect hiddenBy |> Set.ofSeq with
    | hidden when hidden.IsEmpty -> None
    | hidden ->
        Some
            {
                Key = $"claim {claim.Name}"
                Warning =
                    Diagnostic.warning "MOM4107" claim.Span $"the log does not show all that {claim.Name} reads, so a violation could go unnoticed"
                    |> Diagnostic.withMend $"""Have each node report {String.concat " and " hidden}."""
            }
