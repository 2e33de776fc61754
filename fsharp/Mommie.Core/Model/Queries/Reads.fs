/// What expressions read, through the FUNCTIONs that they call. Every analysis asks this module.
module Mommie.Core.Model.Reads

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree

/// Something that the value of an expression depends on, besides constants, ME and local names.
[<RequireQualifiedAccess>]
type Source =
    /// a variable of the local node
    | Variable of string
    /// the statements of a record type that the local node holds
    | Known of record: string
    /// the node's history of stateful calls, through an EXTERN READS
    | History of externName: string
    /// an EXTERN PURE, whose results may differ between initial states
    | Pure of externName: string
    /// `p.x`
    | NodeVariable of role: string * variable: string
    | Published of record: string
    /// who is Byzantine
    | Honest
    /// who is faulty in any way
    | Correct

/// A set of sources.
type Reads = Set<Source>

let private ofQualifier (q: Qualifier) : Source list =
    match q with
    | FromKnown p -> List.map Source.Known (Views.typesOf p)
    | FromPublished p -> List.map Source.Published (Views.typesOf p)
    | Generate _
    | Condition _ -> []

/// What the node itself reads, without its subexpressions and the body of a FUNCTION that it calls.
let private ofNode (e: Expr) : Source list =
    match e.Node with
    | Variable name -> [ Source.Variable name ]
    | NodeVariable(_, role, name) -> [ Source.NodeVariable(role, name) ]
    | Known p -> ofQualifier (FromKnown p)
    | Published p -> ofQualifier (FromPublished p)
    | SetComprehension(_, qualifiers)
    | MapComprehension(_, _, qualifiers) -> List.collect ofQualifier qualifiers
    | CallReads(name, _) -> [ Source.History name ]
    | CallPure(name, _) -> [ Source.Pure name ]
    | BuiltinCall(builtin, _) ->
        match builtin with
        | Builtin.Honest -> [ Source.Honest ]
        | Builtin.Correct -> [ Source.Correct ]
        | Builtin.Count
        | Builtin.Min
        | Builtin.Max
        | Builtin.Len
        | Builtin.Append
        | Builtin.Domain
        | Builtin.Some
        | Builtin.Value
        | Builtin.Order
        | Builtin.Concat
        | Builtin.Slice
        | Builtin.Tail
        | Builtin.Position
        | Builtin.Compare _
        | Builtin.Choice _
        | Builtin.MakeCase _
        | Builtin.IsCase _
        | Builtin.CaseField _
        | Builtin.Sum
        | Builtin.Digest
        | Builtin.Weight
        | Builtin.Closure
        | Builtin.Sort
        | Builtin.Parts
        | Builtin.Universe
        | Builtin.Old
        | Builtin.Restarting
        | Builtin.Get -> []
    | IntLiteral _
    | StringLiteral _
    | BoolLiteral _
    | Nil
    | EnumMember _
    | Me
    | Issuer
    | NoOneSet
    | AnyoneSet
    | RoleSet _
    | Constant _
    | PrincipalAtom _
    | OpaqueAtom _
    | Local _
    | CallFunction _
    | CallNodeFunction _
    | MakeRecord _
    | Unary _
    | Binary _
    | Quantified _
    | Choose _
    | Let _
    | IfThenElse _
    | Always _
    | Eventually _
    | LeadsTo _
    | Field _
    | TupleItem _
    | MapAt _
    | SeqAt _
    | With _
    | Tuple _
    | SetLiteral _
    | SeqLiteral _
    | MapLiteral _ -> []

/// What the expressions read, with the bodies of those of the FUNCTIONs that they reach.
let through (functions: Function list) (exprs: Expr list) : Reads =
    let rec add (found: Reads, unopened: Function list) (e: Expr) : Reads * Function list =
        let here = List.foldBack Set.add (ofNode e) found

        let called, rest =
            match e.Node with
            | CallFunction(name, _)
            | CallNodeFunction(_, name, _) -> unopened |> List.partition (fun f -> f.Name = name)
            | _ -> [], unopened

        List.fold add (here, rest) (List.map (fun (f: Function) -> f.Body) called @ Walk.children e)

    List.fold add (Set.empty, functions) exprs |> fst

/// What expressions at a node read of its state. The program's own FUNCTIONs can add only PURE EXTERNs.
let atNode (node: Node) (exprs: Expr list) : Reads = through node.Functions exprs

/// What expressions outside any node read.
let inProgram (program: Program) (exprs: Expr list) : Reads = through program.Functions exprs

let private names (pick: Source -> string option) (reads: Reads) : Set<string> = reads |> Seq.choose pick |> Set.ofSeq

/// The variables of the local node.
let variables (reads: Reads) : Set<string> =
    reads
    |> names (function
        | Source.Variable name -> Some name
        | _ -> None)

/// The record types of KNOWN.
let known (reads: Reads) : Set<string> =
    reads
    |> names (function
        | Source.Known record -> Some record
        | _ -> None)

/// The EXTERNs READS and PURE.
let externs (reads: Reads) : Set<string> =
    reads
    |> names (function
        | Source.History name
        | Source.Pure name -> Some name
        | _ -> None)

/// Whether a formula has a value that changes along a run.
let dependsOnState (e: Expr) : bool =
    through [] [ e ] |> Set.exists (fun s -> s.IsNodeVariable || s.IsPublished)

/// Whether ALWAYS, EVENTUALLY or LEADSTO occurs in the expression.
let isTemporal (e: Expr) : bool =
    Walk.exists (fun inner -> inner.Node.IsAlways || inner.Node.IsEventually || inner.Node.IsLeadsTo) e

/// Whether the expression has one value at a node, wherever and whenever it is evaluated.
let isClosed (e: Expr) : bool =
    not (Walk.exists (fun inner -> inner.Node.IsLocal || inner.Node.IsIssuer || inner.Node.IsCallNodeFunction) e)
    && through [] [ e ] |> Set.forall _.IsPure
