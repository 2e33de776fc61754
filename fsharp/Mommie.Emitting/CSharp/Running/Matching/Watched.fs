/// What a running node must watch for a condition or a body: what it reads that can change.
module Mommie.Core.CSharp.Running.Watched

open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// Variables of the node, and record types of which it asks what it knows.
type Watched =
    {
        Variables: Set<string>
        Records: Set<string>
    }

/// Nothing that changes.
let nothing: Watched =
    {
        Variables = Set.empty
        Records = Set.empty
    }

/// What either reads.
let both (a: Watched) (b: Watched) : Watched =
    {
        Variables = Set.union a.Variables b.Variables
        Records = Set.union a.Records b.Records
    }

/// Whether nothing that is read changes.
let isConstant (watched: Watched) : bool = watched = nothing

/// For expressions at a node.
let ofExprs (node: Node) (es: Expr list) : Watched =
    let reads = Reads.atNode node es

    {
        Variables = Reads.variables reads
        Records = Reads.known reads
    }

/// For a body.
let ofBody (node: Node) (body: Statement list) : Watched =
    Walk.statements body
    |> Seq.collect Walk.statementExprs
    |> List.ofSeq
    |> ofExprs node
