/// The sorts that a solver is given.
module internal Mommie.Induction.Signatures

open Mommie.Core.Model.Tree
open Mommie.Proof.Ground
open Mommie.Induction.Symbols
open Mommie.Induction.Terms

let private innerSorts (program: Program) (sort: Sort) : Sort list =
    match sort with
    | Sort.Set item -> [ item ]
    | Sort.Seq item -> [ item ]
    | Sort.Map(key, item) -> [ key; item ]
    | _ -> Vocabulary.constructorsOf program sort |> List.collect _.Fields |> List.map snd

/// The sorts of the terms, and those inside them.
let sortsOf (program: Program) (terms: Term list) : Sort list =
    let rec close (known: Set<Sort>) (sort: Sort) : Set<Sort> =
        if known.Contains sort then
            known
        else
            List.fold close (known.Add sort) (innerSorts program sort)

    terms
    |> List.collect subterms
    |> List.collect (fun term -> term.Sort :: List.map (fun (var: Var) -> var.Sort) (boundBy term.Op))
    |> List.fold close (Set [ Sort.Principal ])
    |> Set.toList

let signatureOf (program: Program) (sorts: Sort list) : Signature =
    let declaration (constructor: Constructor) : string * (string * string) list =
        constructorName constructor,
        constructor.Fields
        |> List.mapi (fun k (_, sort) -> selectorName constructor k, sortName sort)

    let uninterpreted, datatypes =
        sorts
        |> List.except [ Sort.Bool; Sort.Int ]
        |> List.partition (Vocabulary.constructorsOf program >> List.isEmpty)

    {
        Sorts = List.map sortName uninterpreted
        Datatypes =
            [
                for sort in datatypes ->
                    {
                        Name = sortName sort
                        Constructors = List.map declaration (Vocabulary.constructorsOf program sort)
                    }
            ]
    }
