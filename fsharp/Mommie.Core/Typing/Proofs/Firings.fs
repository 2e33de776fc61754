/// Lets a proof read `p.T`, the set of the instances of the transition T that have fired at p.
module internal Mommie.Core.Typing.Firings

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Typing.Symbols

let private refracting (node: Node) : Transition list =
    node.Transitions
    |> List.filter (fun t ->
        t.Named
        && t.On.IsNone
        && not (recurs t)
        && t.Name <> Proofs.Started
        && t.Name <> Proofs.History)

/// An instance is written like the emission of an OUTPUT.
let private instanceOf (transition: Transition) : Expr =
    match [ for b in instanceBinders transition -> Build.make b.Type (Local b.Name) ] with
    | [] -> Build.make TBool (BoolLiteral true)
    | [ only ] -> only
    | several -> Build.make (TTuple(several |> List.map _.Type)) (Tuple several)

/// A program or a proof that uses a transition's name for something else keeps it.
let declare (program: Program) (symbols: Symbols) : Symbols =
    let add (names: Map<string, NodeName * Span>) (t: Transition) : Map<string, NodeName * Span> =
        if names.ContainsKey t.Name || symbols.Globals.ContainsKey t.Name then
            names
        else
            names.Add(t.Name, (VariableName(TSet (instanceOf t).Type, true), t.Span))

    { symbols with
        Nodes =
            [
                for node in symbols.Nodes ->
                    { node with
                        Names = List.fold add node.Names (refracting (program.FindNode node.Role))
                    }
            ]
    }

let private isRead (program: Program) (node: Node) (name: string) : bool =
    let isOfNode (e: Expr) : bool =
        match e.Node with
        | NodeVariable(_, role, read) -> role = node.Role && read = name
        | _ -> false

    not (node.Variables @ Proofs.shared program |> List.exists (fun v -> v.Name = name))
    && not (Outputs.isRecord node name)
    && (Walk.visited (fun v -> Walk.program v program) |> List.exists isOfNode
        || Walk.visited (fun v -> Walk.node v node)
           |> List.exists (_.Node >> (=) (ExprNode.Variable name)))

let private withVariable (node: Node) (transition: Transition) : Node =
    let name, instance = transition.Name, instanceOf transition
    let set: ExprNode -> Expr = Build.make (TSet instance.Type)
    let statement (form: StatementNode) : Statement = { Node = form; Span = Span.none }

    let grown =
        set (
            Binary(Mommie.Core.Syntax.Tree.BinaryOp.Union, set (ExprNode.Variable name), set (SetLiteral [ instance ]))
        )

    let variable: Variable =
        {
            Name = name
            Type = TSet instance.Type
            Initial = set (SetLiteral [])
            Ghost = false
            Stable = false
            Doc = []
            Span = Span.none
        }

    let note = statement (Annotation(GhostCode [ statement (Assign(name, grown)) ]))

    { node with
        Variables = node.Variables @ [ variable ]
        Transitions =
            [
                for t in node.Transitions ->
                    if t.Name = name then
                        { t with Body = note :: t.Body }
                    else
                        t
            ]
    }

/// Adds the variables that the proof reads.
let record (program: Program) : Program =
    let read (node: Node) : Transition list =
        refracting node |> List.filter (_.Name >> isRead program node)

    let added =
        Set
            [
                for node in program.Nodes do
                    for t in read node -> node.Role, t.Name
            ]

    { program with
        Nodes = [ for node in program.Nodes -> List.fold withVariable node (read node) ]
        Proof =
            program.Proof
            |> Option.map (fun parts ->
                { parts with
                    NodeGhosts = parts.NodeGhosts + added
                })
    }
