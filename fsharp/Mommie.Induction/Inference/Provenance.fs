/// Lemmas read off the program: a tuple of a relation implies what lasts of the guard of a step that added it.
module internal Mommie.Induction.Provenance

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem

let private growsOnly (system: TransitionSystem) (symbol: Symbol) : bool =
    Templates.isRelation system.Program symbol
    && not symbol.Meaning.IsUnknown
    && system.Steps
       |> List.collect _.Updates
       |> List.filter (fst >> (=) symbol)
       |> List.forall (fun (_, update) ->
           List.contains (apply symbol (List.map variable update.Parameters)) (disjuncts update.Value))

/// A consequence of the formula that stays true in later states. It leaves out the variables in `forgotten`.
let rec private lasting (grows: Symbol -> bool) (forgotten: Var list) (formula: Term) : Term =
    let keep = lasting grows forgotten

    let isPlain (term: Term) : bool =
        not term.ReadsState
        && not (mentions forgotten term)
        && Templates.isExpressible term

    match formula.Op, formula.Arguments with
    | _ when isPlain formula -> formula
    | Op.And, operands -> conj (List.map keep (List.ofArray operands))
    | Op.Or, operands -> disj (List.map keep (List.ofArray operands))
    | Op.Exists vars, [| body |] -> exists vars (keep body)
    | Op.Not, [| inner |] when inner.Op.IsExists -> forall (boundBy inner.Op) (keep (neg inner.Arguments[0]))
    | Op.AtLeast _, [| body; size |] when isPlain size && (keep body).ReadsState -> recounted formula (keep body) size
    | Op.Apply symbol, arguments when symbol.IsState && grows symbol ->
        let hidden =
            arguments
            |> Array.map (fun argument ->
                if isPlain argument then
                    None
                else
                    Some(Var("x", argument.Sort)))

        let shown =
            Array.map2 (fun argument var -> Option.fold (fun _ -> variable) argument var) arguments hidden

        exists (List.choose id (List.ofArray hidden)) (apply symbol (List.ofArray shown))
    | _ -> yes

/// Replaces what the formula reads of scalar variables by existential variables: the values that they had.
let private aged (formula: Term) : Var list * Term =
    let isRead (term: Term) : bool =
        match term.Op with
        | Op.Apply symbol -> symbol.IsState && not symbol.Result.IsBool
        | _ -> false

    let template = Templates.generalise isRead formula
    template.Holes, template.Body

/// Drops what is said of a value that no statement or set holds, such as that some earlier ballot was lower.
let rec private withoutLoose (formula: Term) : Term =
    match formula.Op with
    | Op.Or -> disj (List.map withoutLoose (disjuncts formula))
    | Op.Exists vars ->
        let parts = conjuncts formula.Arguments[0]
        let held = parts |> List.filter _.ReadsState |> List.collect _.Free

        let loose =
            List.except held vars
            |> List.filter (fun var -> var.Sort.IsInt || var.Sort.IsRecord)

        exists vars (conj (List.filter (mentions loose >> not) parts))
    | _ -> formula

let private originsIn
    (program: Mommie.Core.Model.Tree.Program)
    (grows: Symbol -> bool)
    (tuple: Term)
    (step: Step)
    : Term =
    let added =
        match after step tuple with
        | same when same = tuple -> no
        | changed ->
            disj (
                disjuncts changed
                |> List.filter (fun case -> not (List.contains tuple (conjuncts case)))
            )

    let earlier, facts = aged (conj [ added; step.Guard; step.Evidence ])

    let collections =
        step.Parameters |> List.filter (fun var -> var.Sort.IsSet || var.Sort.IsMap)

    let deadlines = earlier |> List.filter (_.Sort >> Orders.isState program)

    exists (step.Parameters @ earlier) (lasting grows (collections @ deadlines) facts)
    |> withoutLoose

/// The maps that have every member of a role as a key from the start, each with the lemma that says so.
let totalMaps (system: TransitionSystem) : (Symbol * Term) list =
    let isAboutRoles (formula: Term) : bool =
        symbolsOf formula
        |> List.forall (fun symbol -> symbol.Meaning.IsRole || symbol.Meaning.IsByzantine)

    [
        for symbol, update in system.Initial.Updates do
            let keys = Templates.ofSymbol system.Program symbol

            let initial =
                substitute (List.zip update.Parameters (List.map variable keys.Holes)) update.Value

            if
                symbol.Meaning.IsKeys
                && (List.last symbol.Parameters).IsPrincipal
                && initial.Free.Length = keys.Holes.Length
                && isAboutRoles initial
                && not (subterms initial |> List.exists _.Op.IsEqual)
            then
                symbol, forall keys.Holes (implies initial keys.Body)
    ]

/// One lemma for each relation. Like any other candidate, they are proved before they count.
let lemmasOf (system: TransitionSystem) : Term list =
    let grows = growsOnly system

    [
        for symbol in Vocabulary.stateSymbols system.Program do
            if Templates.isRelation system.Program symbol then
                let tuple = Templates.ofSymbol system.Program symbol

                let origins =
                    system.Initial :: system.Steps
                    |> List.map (originsIn system.Program grows tuple.Body)

                forall tuple.Holes (implies tuple.Body (disj origins))
    ]
    |> List.filter ((<>) yes)
