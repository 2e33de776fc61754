/// Finds what a concurrent log leaves out.
///
/// Such a log may show a firing long after it happened, or never. If a variable is not reported, the search puts off its change until a
/// send needs it, when the votes that a short quorum lacked may have arrived, or omits a change that would violate a claim. Programs
/// spell quorums in too many ways to tell which variables are harmless, so each is a gap (docs/adr/0119-the-monitor.md).
module internal Mommie.Checking.Logs.Unobserved

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Checking.Logs.NodeMachine

/// The OUTPUTs for which no variable stands: those that a claim reads, or that a transition emits which assigns nothing.
let private tellingOutputs (program: Program) (node: Node) : Set<string> =
    set
        [
            for source in
                Reads.inProgram
                    program
                    [
                        for p in program.Properties do
                            if p.IsInvariant then
                                p.Formula
                    ] do
                match source with
                | Reads.Source.NodeVariable(role, name) when role = node.Role -> name
                | _ -> ()
            for t in node.Transitions do
                if not (Set.exists (Observables.isReportable program node) (Walk.assignedIn t.Body)) then
                    for s in Walk.statements t.Body do
                        match s.Node with
                        | Emit(name, _) -> name
                        | _ -> ()
        ]

/// No log shows a DEADLINE, so only a variable that is assigned with it can show when it was set.
let private isSetUnseen (program: Program) (node: Node) (v: Variable) : bool =
    let hides (t: Transition) : bool =
        let assigned = Walk.assignedIn t.Body

        t.Passes.IsNone
        && assigned.Contains v.Name
        && not (Set.exists (Observables.isReportable program node) assigned)

    (Deadlines.tryFind program node.Role v.Name).IsSome
    && List.exists hides node.Transitions

let private ofNode (program: Program) (machine: NodeMachine) : RunGaps.Gap list =
    let node = machine.Instance.Plan.Node
    let state, outputs = machine.Reported

    let changing =
        Walk.assignedIn (List.collect (fun (t: Transition) -> t.Body) node.Transitions)

    let gap (kind: string) (name: string) (span: Span) : RunGaps.Gap =
        {
            Key = $"{kind} {name}"
            Warning =
                Diagnostic.warning
                    "MOM4107"
                    span
                    $"the log of {machine.Instance.Principal.Text} never shows {name}, so a short quorum or a violation could go unnoticed"
                |> Diagnostic.withMend $"Have each node report {name}."
        }

    [
        for v in (program.FindNode node.Role).Variables do
            if
                changing.Contains v.Name
                && Observables.isReportable program node v.Name
                && not (state.Contains v.Name)
            then
                gap "variable" v.Name v.Span
            elif isSetUnseen program node v then
                let found = gap "deadline" v.Name v.Span

                let mend =
                    $"Wherever the program sets {v.Name}, change a variable too, and report that."

                { found with
                    Warning = Diagnostic.withMend mend found.Warning
                }
        for port in node.Outputs do
            if
                (tellingOutputs program node).Contains port.Name
                && not (outputs.Contains port.Name)
            then
                gap "output" port.Name port.Span
    ]

/// `program` is the one that the user wrote.
let gaps (program: Program) (machines: NodeMachine list) : RunGaps.Gap list =
    machines
    |> List.filter (_.Events >> Seq.isEmpty >> not)
    |> List.collect (ofNode program)
    |> List.distinctBy _.Key
