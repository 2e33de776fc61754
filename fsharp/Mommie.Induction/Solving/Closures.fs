/// Proposes properties for `Schemas.induction`. If a member of a closure is a counterexample to the goal, the property is not to be one.
module internal Mommie.Induction.Closures

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Values
open Mommie.Induction.Relevance

let private applies (accepts: Meaning -> bool) (term: Term) : bool =
    match term.Op with
    | Op.Apply symbol -> accepts symbol.Meaning
    | _ -> false

/// The terms that stand for the item, each with its part of any other value. A tuple or record may have one for each field.
let private occurrences (item: Term) (other: Term) : (Term * Term) list =
    match item.Op with
    | Op.Construct constructor when item.Sort.IsTuple || item.Sort.IsRecord ->
        [
            for index, field in Array.indexed item.Arguments do
                if applies _.IsAuxiliary field then
                    field, select constructor index other
        ]
    | _ -> [ item, other ]

/// The values of which the first formula that speaks of the item does not say the same.
let private unlike (sources: Term list) (closure: Term) (item: Term) : Lambda option =
    let names = List.map fst (occurrences item item) |> List.except (subterms closure)

    let speaks (formula: Term) : bool =
        subterms formula |> List.exists (fun part -> List.contains part names)

    let about (source: Term) (other: Term) : Term =
        let renaming =
            occurrences item other
            |> List.filter (fun (name, _) -> List.contains name names)

        conj (List.filter speaks (conjuncts source))
        |> replace (fun part -> renaming |> List.tryFind (fst >> (=) part) |> Option.map snd)

    List.tryFind speaks sources
    |> Option.map (fun source -> lambda "x" item.Sort (about source >> neg))

/// One induction for each member of a closure that the goal names.
let inductions (goal: Term) (model: Model) : Instance list =
    let namesOf (item: Term) : Term list =
        let isName (term: Term) : bool =
            term.Sort = item.Sort && model.ValueOf term = model.ValueOf item

        item :: List.ofSeq (Seq.filter isName model.Applications)
        |> List.distinct
        |> List.filter (fun term -> model.GenerationOf term = 0)

    [
        for atom in model.Applications |> Seq.filter (applies _.IsContains) do
            let closure = atom.Arguments[0]

            if Schemas.isClosure closure then
                for item in namesOf atom.Arguments[1] do
                    for wanted in Option.toList (unlike (goal :: model.Witnessed) closure item) ->
                        {
                            Triggers = [ atom ]
                            Valid = Schemas.induction closure wanted item
                        }
    ]
