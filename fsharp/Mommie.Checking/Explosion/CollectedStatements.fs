/// Points at a set-valued KNOWN that made a search too large.
///
/// Such a KNOWN can tell which statements a node holds, so every subset of them is another state. A quorum pattern cannot.
module internal Mommie.Checking.Explosion.CollectedStatements

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking.Result

let private collecting (node: Node) : Pattern list =
    [
        for e in Walk.visited (fun visitor -> Walk.node visitor node) do
            match e.Node with
            | SetComprehension(_, qualifiers)
            | MapComprehension(_, _, qualifiers) ->
                for qualifier in qualifiers do
                    match qualifier with
                    | FromKnown p -> p
                    | Generate _
                    | Condition _
                    | FromPublished _ -> ()
            | _ -> ()
    ]
    |> List.distinctBy (fun p -> p.Span.File, p.Span.StartLine, p.Span.StartColumn)

/// Whether what the role holds of the type is among the largest parts of the state, or too much to take in.
let private isBlamed (result: ModelResult) (role: string) (record: string) : bool =
    let isLarge (part: Component) : bool =
        part.Kind = "known" && part.Name = $"{role}.{record}"

    result.Explosion |> Option.exists (_.Largest >> List.exists isLarge)
    || result.Diagnostics
       |> List.exists (fun d -> d.Code = "MOM4011" && d.Subject = Some record)

/// The remarks for a search that stopped early.
let advice (plan: Plan.Plan) (result: ModelResult) : Diagnostic list =
    [
        if result.Verdict.IsUndecided then
            for node in plan.Program.Nodes do
                for p in collecting node |> List.filter (_.Record >> isBlamed result node.Role) ->
                    Diagnostic.info
                        "MOM4037"
                        p.Span
                        $"this KNOWN collects statements, so every set of {p.Record}s that a {node.Role} may hold is another state"
                    |> Diagnostic.withMend
                        $"If only a lower bound on their issuers matters, write a quorum instead: KNOWN [S >= n, ME, NOONE] {p.Record}, with BY w after n for weights."
    ]
