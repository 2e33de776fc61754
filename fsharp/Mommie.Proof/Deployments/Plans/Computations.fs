/// What nodes compute to run a deployment: whom a stage names, and how many verifiers are enough.
module Mommie.Proof.Computations

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Proof.Deployment
open Mommie.Proof.Cluster

/// An expression over the variables of the node that evaluates it. FUNCTIONs, constants and role sets are replaced by what
/// they stand for.
type Computation =
    {
        /// `integer`, `principal`, `variable`, `if`, `+`, ...
        Operation: string
        /// the number, the principal or the variable
        Name: string option
        Arguments: Computation list
    }

let private leaf operation name : Computation =
    {
        Operation = operation
        Name = Some name
        Arguments = []
    }

let private apply operation arguments : Computation =
    {
        Operation = operation
        Name = None
        Arguments = arguments
    }

let private operator (op: BinaryOp) =
    match op with
    | BinaryOp.Implies -> Some "=>"
    | BinaryOp.Or -> Some "||"
    | BinaryOp.And -> Some "&&"
    | BinaryOp.Equal -> Some "=="
    | BinaryOp.NotEqual -> Some "!="
    | BinaryOp.Less -> Some "<"
    | BinaryOp.LessEqual -> Some "<="
    | BinaryOp.Greater -> Some ">"
    | BinaryOp.GreaterEqual -> Some ">="
    | BinaryOp.In -> Some "in"
    | BinaryOp.Add -> Some "+"
    | BinaryOp.Subtract -> Some "-"
    | BinaryOp.Multiply -> Some "*"
    | BinaryOp.Divide -> Some "/"
    | BinaryOp.Modulo -> Some "%"
    | BinaryOp.LeadsTo
    | BinaryOp.SubsetEq
    | BinaryOp.Extends
    | BinaryOp.Union
    | BinaryOp.Intersect
    | BinaryOp.Minus
    | BinaryOp.Range -> None

/// The principal that a selector names alone.
let principalOf (d: Deployment) (who: Who) : string option =
    match who with
    | Who.Principal p -> Some p
    | ConstantPrincipal c ->
        d.Bindings
        |> List.tryPick (fun b ->
            match b.Value with
            | OnePrincipal p when b.Constant = c -> Some p
            | _ -> None)
    | Everybody
    | OfRole _
    | ConstantSet _ -> None

/// What an expression of a deployment is for nodes; None where it says more than nodes compute: numbers, truth values,
/// principals, and what sequences and maps hold.
let compute (program: Program) (d: Deployment) (cluster: Cluster) (e: Expr) : Computation option =
    let all (parts: Computation option list) =
        if List.forall Option.isSome parts then
            Some(List.choose id parts)
        else
            None

    let rec translate (opened: Set<string>) (locals: Map<string, Computation>) (e: Expr) : Computation option =
        let sub = translate opened locals

        let apply operation arguments =
            arguments |> List.map sub |> all |> Option.map (apply operation)

        let call name (parameters: Binder list) body arguments =
            if Set.contains name opened then
                None
            else
                arguments
                |> List.map sub
                |> all
                |> Option.bind (fun values ->
                    let own = List.map2 (fun (b: Binder) v -> b.Name, v) parameters values
                    translate (Set.add name opened) (Map.ofList own) body)

        match e.Node with
        | IntLiteral n -> Some(leaf "integer" (string n))
        | BoolLiteral b -> Some(leaf "truth" (if b then "TRUE" else "FALSE"))
        | Me -> Some(apply' "me")
        | PrincipalAtom p -> Some(leaf "principal" p)
        | Variable v -> Some(leaf "variable" v)
        | Local n -> Map.tryFind n locals
        | Constant c ->
            d.Bindings
            |> List.tryFind (fun b -> b.Constant = c)
            |> Option.bind (fun b -> translate opened Map.empty b.Expression)
        | RoleSet r ->
            cluster.Members
            |> List.tryFind (fun (name, _) -> name = r)
            |> Option.map (fun (_, members) ->
                {
                    Operation = "list"
                    Name = None
                    Arguments = members |> List.map (leaf "principal")
                })
        | CallFunction(name, arguments) ->
            program.TryFindFunction name
            |> Option.bind (fun f -> call name f.Parameters f.Body arguments)
        | CallNodeFunction(role, name, arguments) ->
            program.TryFindNode role
            |> Option.bind _.TryFindFunction(name)
            |> Option.bind (fun f -> call (role + "." + name) f.Parameters f.Body arguments)
        | Let(b, value, body) ->
            sub value
            |> Option.bind (fun v -> translate opened (Map.add b.Name v locals) body)
        | IfThenElse(c, a, b) -> apply "if" [ c; a; b ]
        | Unary(UnaryOp.Not, a) -> apply "!" [ a ]
        | Unary(UnaryOp.Negate, a) -> apply "negate" [ a ]
        | Binary(op, a, b) -> operator op |> Option.bind (fun name -> apply name [ a; b ])
        // Role sets are lists in the order of ORDER already, and nothing else that has an order is computed.
        | BuiltinCall(Builtin.Order, [ { Node = RoleSet _ } as s ]) -> sub s
        | BuiltinCall((Builtin.Count | Builtin.Len), [ s ]) -> apply "count" [ s ]
        | BuiltinCall(Builtin.Compare op, [ a; b ]) -> sub (Lexicographic.expanded op a b)
        | SeqLiteral items
        | SetLiteral items -> apply "list" items
        | MapLiteral entries -> apply "map" (entries |> List.collect (fun (k, v) -> [ k; v ]))
        | SeqAt(s, i) -> apply "item" [ s; i ]
        | MapAt(m, k) -> apply "at" [ m; k ]
        | _ -> None

    and apply' operation = apply operation []

    translate Set.empty Map.empty e

/// By record type that is published UNTIL a number of others say something: the largest such number. `number` is what an
/// expression of constants is worth. Nodes choose whom to serve first without regard to weights, so a quorum by weight takes
/// as many as suffice whichever they are.
let quorums (program: Program) (cluster: Cluster) (number: Expr -> int64 option) : (string * int64) list =
    let found = ResizeArray<string * int64>()

    let statement (s: Statement) =
        match s.Node with
        | PublishStatement {
                               RecordType = record
                               Until = Some until
                           } ->
            match until.Issuer with
            | AtLeast(_, set, Threshold.Weight(size, weights)) ->
                HeadCounts.candidates cluster.Members set
                |> HeadCounts.anyQuorum number (size, weights)
                |> Option.iter (fun n -> found.Add(record, n))
            | AtLeast(_, _, Threshold.Members count)
            | ExactlyMany(_, _, count) -> number count |> Option.iter (fun n -> found.Add(record, n))
            | AnyIssuer
            | ThePrincipal _
            | OneOf _ -> found.Add(record, 1L)
            | AllOf _ -> ()
        | _ -> ()

    let visitor =
        { Walk.nothing with
            Statement = statement
        }

    for node in program.Nodes do
        node.Init |> Option.iter (List.iter (Walk.statement visitor))

        for t in node.Transitions do
            Walk.transition visitor t

    found
    |> Seq.groupBy fst
    |> Seq.map (fun (record, sizes) -> record, sizes |> Seq.map snd |> Seq.max)
    |> List.ofSeq
