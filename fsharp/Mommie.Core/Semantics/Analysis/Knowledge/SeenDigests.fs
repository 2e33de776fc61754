/// Records the digests that a publication reveals, so that Byzantine nodes can use them (docs/internals/semantics.md, Lies).
///
/// They go into a GHOST variable of the publisher, like the results in `Returned`, and every reduction treats the two alike. The variable
/// follows from what the node has published, so it adds no states. A digest of an opaque value needs no record: every such value that a
/// node has is among the lies, and so is its digest.
module Mommie.Core.Semantics.SeenDigests

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The digest types in the records that some pattern of a NODE reads, if anyone can lie.
let inLies (program: Program) : Type list =
    let isDigest (t: Type) : bool = t.IsTDigest

    if
        program.Faults |> List.exists _.Kind.IsByzantine
        && program.Records
           |> List.exists (fun r -> Digests.held (fun _ -> []) (r.Fields |> List.map _.Type) |> List.exists isDigest)
    then
        Returned.typesInLies program |> List.filter isDigest
    else
        []

/// The digests of `named` that a record reveals: those that it holds, and those of the values that it holds, itself included.
let private revealed (program: Program) (named: Type) (record: Expr) : Expr list =
    let make (t: Type) (node: ExprNode) : Expr = { record with Node = node; Type = t }

    let parts (t: Type) : Expr =
        make (TSet t) (BuiltinCall(Builtin.Parts, [ record ]))

    let held = Digests.held (Digests.fieldsIn program) [ record.Type ]

    let each: Binder =
        {
            Name = "x'seen"
            Type = named
            Span = record.Span
        }

    [
        if List.contains (TDigest named) held then
            parts (TDigest named)
        if List.contains named held then
            let digest = Digests.digestOf (make named (Local each.Name))
            make (TSet digest.Type) (SetComprehension(digest, [ Generate { Binder = each; Source = parts named } ]))
    ]

let private inNode (program: Program) (node: Node) (named: Type) : Node =
    let digests = TSet(TDigest named)

    let variable: Variable =
        {
            Name = Digests.seenVariable (TDigest named)
            Type = digests
            Initial = Editing.make digests (SetLiteral [])
            Ghost = true
            Stable = false
            Doc = []
            Span = node.Span
        }

    let recording (s: Statement) : Statement list =
        match s.Node with
        | PublishStatement p -> s :: Returned.addTo variable.Name s.Span (revealed program named p.Record)
        | _ -> [ s ]

    match
        Editing.node
            { Editing.keep with
                Statement = recording
            }
            node
    with
    | edited when edited = node -> node
    | edited ->
        { edited with
            Variables = edited.Variables @ [ variable ]
        }

/// The program whose nodes record these digests. It is unchanged if no lie needs that.
let record (program: Program) : Program =
    let named =
        [
            for t in inLies program do
                match t with
                | TDigest(TRecord _ as record) -> record
                | _ -> ()
        ]

    if named.IsEmpty then
        program
    else
        { program with
            Nodes = [ for node in program.Nodes -> List.fold (inNode program) node named ]
        }
