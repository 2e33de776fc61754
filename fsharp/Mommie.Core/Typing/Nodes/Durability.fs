/// Warns where STABLE and RESTART do not go together.
module internal Mommie.Core.Typing.Durability

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree

let private forgetsEverything (program: Program) (node: Node) : Diagnostic list =
    let isRelated (clause: Fault) : bool =
        List.contains clause.Role (Restarts.ancestry program node.Role)
        || List.contains node.Role (Restarts.ancestry program clause.Role)

    [
        if
            node.Variables |> List.exists (_.Ghost >> not)
            && not (List.exists _.Stable node.Variables)
        then
            for clause in program.Restarts |> List.filter (fun c -> c.Kind.IsRestart && isRelated c) ->
                Diagnostic.warning "MOM2905" clause.Span $"NODE {node.Role} may restart, but has no STABLE variable"
                |> Diagnostic.withMend
                    "Declare the variables that it keeps on disk as STABLE VAR. If it has no disk, write AMNESIA instead of RESTART."
    ]

let private neverRestarts (program: Program) (node: Node) : Diagnostic list =
    let members = (program.FindRole node.Role).Set

    [
        if not (Restarts.mayRestart program node.Role) then
            for v in node.Variables |> List.filter _.Stable |> List.truncate 1 ->
                Diagnostic.warning "MOM2906" v.Span $"'{v.Name}' is STABLE, but NODE {node.Role} never restarts"
                |> Diagnostic.withMend $"Write FAULTS {{ {members} RESTART; }}, or remove STABLE."
    ]

/// The warnings of a program without errors.
let warnings (program: Program) : Diagnostic list =
    program.Nodes
    |> List.collect (fun node -> forgetsEverything program node @ neverRestarts program node)
