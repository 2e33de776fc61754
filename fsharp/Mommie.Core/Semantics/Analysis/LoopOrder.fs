/// Whether the order in which a FOREACH visits a set can matter.
module Mommie.Core.Semantics.LoopOrder

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// A loop whose iterations may interfere is run in every order if its set has at most this many members.
let mostPermuted: int = 5

/// Whether the iterations commute, judging by the text: none reads what another writes, and each writes only by adding
/// to sets or at a key of its own. Calls of EXTERNs, and what CITING and RETIRE do, are left to the caller.
let isIndependent (program: Program) (node: Node) (item: Binder) (body: Statement list) : bool =
    let all = Walk.statements body |> List.ofSeq

    let targets: (string * Expr option) list =
        [
            for s in all do
                match s.Node with
                | Assign(v, _) -> v, None
                | AssignAt(v, key, _) -> v, Some key
                | _ -> ()
        ]
        |> List.distinct

    let isClean (exprs: Expr list) : bool =
        let read = Reads.variables (Reads.atNode node exprs)
        targets |> List.forall (fun (v, _) -> not (read.Contains v))

    let isOwnKey (key: Expr) : bool =
        match key.Node with
        | Local name -> name = item.Name
        | Tuple items -> items |> List.exists (fun i -> i.Node = Local item.Name)
        | _ -> false

    let commutes (s: Statement) : bool =
        match s.Node with
        | Assign(v,
                 {
                     Node = Binary(BinaryOp.Union, { Node = Variable w }, added)
                 })
        | Assign(v,
                 {
                     Node = Binary(BinaryOp.Union, added, { Node = Variable w })
                 }) -> w = v && isClean [ added ]
        | Assign _ -> false
        | AssignAt(_, key, e) -> isOwnKey key && isClean [ key; e ]
        // Two iterations must not append to one ordered queue.
        | PublishStatement p when Links.tryFind program p.RecordType |> Option.exists _.IsOrdered ->
            match p.Verifiers.Node with
            | SetLiteral [ { Node = Local name } ] -> name = item.Name && isClean (Walk.statementExprs s)
            | _ -> false
        | LocalValue _
        | LocalExtern _
        | CallExtern _
        | If _
        | ForEach _
        | PublishStatement _
        | Emit _
        | Assert _
        | Retire _ -> isClean (Walk.statementExprs s)
        | Annotation _ -> false

    // Two different keys for one map may meet in different iterations.
    (List.distinctBy fst targets).Length = targets.Length
    && List.forall commutes all

/// The node's loops over sets whose iterations may not commute.
let interfering (program: Program) (node: Node) : Statement list =
    Walk.nodeStatements node
    |> List.filter (fun s ->
        match s.Node with
        | ForEach(item, source, body) -> source.Type.IsTSet && not (isIndependent program node item body)
        | _ -> false)

/// Those, and the loops over sets that call an EXTERN which the MODEL does not define: its results may follow the order of the calls.
let orderSensitive (program: Program) (model: Model) (node: Node) : Statement list =
    let isOpenCall (s: Statement) : bool =
        match s.Node with
        | LocalExtern(_, name, _)
        | CallExtern(name, _) -> not (List.exists (fun (d: ExternDefinition) -> d.Name = name) model.Externs)
        | _ -> false

    let calls (s: Statement) : bool =
        match s.Node with
        | ForEach(_, source, body) -> source.Type.IsTSet && Seq.exists isOpenCall (Walk.statements body)
        | _ -> false

    interfering program node @ List.filter calls (Walk.nodeStatements node)
