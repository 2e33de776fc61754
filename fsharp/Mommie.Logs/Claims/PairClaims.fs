/// Recognises the claims that relate at most two nodes. If such a claim is false at a cut, it is false at every cut with the same
/// states of those two, so the cuts of `Cuts.pairs` decide it. A wrong "no" only costs time, but a wrong "yes" would hide a shortfall.
module internal Mommie.Checking.Logs.PairClaims

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree

let readsNodes (program: Program) (e: Expr) : bool =
    Reads.inProgram program [ e ]
    |> Set.exists (fun source -> source.IsNodeVariable || source.IsPublished)

/// How many nodes the formula reads, if each is a constant or one of the `chosen` names. Any node may have published a statement.
let nodesIn (program: Program) (chosen: Set<string>) (formula: Expr) : int option =
    let subjects: string option list =
        [
            for e in Walk.all formula do
                match e.Node with
                | NodeVariable({ Node = Local name }, _, _) when chosen.Contains name -> Some name
                | NodeVariable({ Node = Constant name }, _, _) -> Some name
                | NodeVariable _ -> None
                | CallFunction(name, _) when readsNodes program (program.FindFunction name).Body -> None
                | _ -> ()
        ]

    if
        List.contains None subjects
        || Reads.inProgram program [ formula ] |> Set.exists _.IsPublished
    then
        None
    else
        Some (List.distinct subjects).Length

/// Whether each violation of the formula lies in the states of at most `most` nodes. Names are never shadowed.
let concernsAtMost (most: int) (program: Program) (formula: Expr) : bool =
    let rec fits (chosen: Set<string>) (e: Expr) : bool =
        match e.Node with
        | Binary(BinaryOp.And, a, b) -> fits chosen a && fits chosen b
        | Quantified(Quantifier.Forall, [], body) -> fits chosen body
        | Quantified(Quantifier.Forall, first :: others, body) when not (readsNodes program first.Source) ->
            fits
                (chosen.Add first.Binder.Name)
                { e with
                    Node = Quantified(Quantifier.Forall, others, body)
                }
        | _ -> nodesIn program chosen e |> Option.exists (fun count -> count <= most)

    fits Set.empty formula
