/// Lemmas read off the program: a tuple of a relation implies what lasts of the guard of a step that added it.
module internal Mommie.Induction.Provenance

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Reactions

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

/// An equation between a given value and a case that holds some of the variables, as the test of that case and an equation for each field.
/// The test then outlasts a field that is dropped.
let rec private byField (vars: Var list) (part: Term) : Term list =
    let opened (value: Term, built: Term) : Term list option =
        match built.Op with
        | Op.Construct case when case.Sort.IsEnum && mentions vars built && not (mentions vars value) ->
            let equations = List.map2 equal (fieldsBy case value) (List.ofArray built.Arguments)
            Some(isBuiltBy case value :: List.collect (byField vars) equations)
        | _ -> None

    match part.Op, part.Arguments with
    | Op.Equal, [| a; b |] -> List.tryPick opened [ a, b; b, a ] |> Option.defaultValue [ part ]
    | _ -> [ part ]

/// Drops what is said of a value that no statement or set holds, such as that some earlier ballot was lower.
/// That a ballot was `10 * round + id` stays, since it tells whose the ballot is.
let rec private withoutLoose (formula: Term) : Term =
    match formula.Op with
    | Op.Or -> disj (List.map withoutLoose (disjuncts formula))
    | Op.Exists vars ->
        let parts = conjuncts formula.Arguments[0] |> List.collect (byField vars)
        let held = parts |> List.filter _.ReadsState |> List.collect _.Free

        let built =
            parts
            |> List.filter _.Op.IsEqual
            |> List.collect subterms
            |> List.filter _.Op.IsScale
            |> List.collect _.Free

        let loose =
            List.except (held @ built) vars
            |> List.filter (fun var -> not var.Sort.IsPrincipal)

        exists vars (conj (List.filter (mentions loose >> not) parts))
    | _ -> formula

/// What lasts of facts about a step, for some values of its parameters.
let private pastOf (system: TransitionSystem) (step: Step) (facts: Term list) : Term =
    let earlier, formula = aged (conj (facts @ [ step.Guard; step.Evidence ]))

    let collections =
        step.Parameters |> List.filter (fun var -> var.Sort.IsSet || var.Sort.IsMap)

    let deadlines = earlier |> List.filter (_.Sort >> Orders.isState system.Program)

    exists (step.Parameters @ earlier) (lasting (growsOnly system) (collections @ deadlines) formula)
    |> withoutLoose

let private mostBranches: int = 8

/// Variables that the same steps write have their initial values, or those that one step took from its trigger.
/// It is a formula about one node.
let private lastWrite
    (system: TransitionSystem)
    (variables: Symbol list, writers: Step list)
    : Templates.Template option =
    let node = Var("p", Sort.Principal)
    let values = [ for symbol in variables -> Var("x", symbol.Result) ]

    let at (owner: Term) : Term list =
        [ for symbol in variables -> apply symbol [ owner ] ]

    let are (terms: Term list) : Term list =
        List.map2 (variable >> equal) values terms

    let origins =
        [
            yield conj (are (List.map (after system.Initial) (at (variable node))))

            for step in writers do
                let me = variable step.Parameters.Head

                for conditions, written in branches (List.map (after step) (at me)) do
                    if written <> at me then
                        yield
                            pastOf
                                system
                                step
                                (equal me (variable node) :: are written
                                 @ conditions
                                 @ publishedUnder system step conditions)
        ]

    let isTelling (origin: Term) : bool =
        mentions values origin && Templates.isExpressible origin

    if
        origins.Length <= mostBranches
        && List.forall isTelling origins
        && (origins |> List.filter _.ReadsState).Length = 1
    then
        Some
            {
                Holes = [ node ]
                Body = substitute (List.zip values (at (variable node))) (disj origins)
            }
    else
        None

/// For each such group of a role's variables.
let private lastWrites (system: TransitionSystem) : (string * Templates.Template) list =
    let writersOf (symbol: Symbol) : Step list =
        system.Steps |> List.filter (_.Updates >> List.exists (fst >> (=) symbol))

    [
        for symbol in Vocabulary.stateSymbols system.Program do
            match symbol.Meaning, symbol.Parameters with
            | Meaning.Variable(role, _), [ _ ] when
                role <> SharedRole
                && not (
                    Templates.isCollection symbol.Result
                    || Orders.isState system.Program symbol.Result
                )
                ->
                (role, writersOf symbol), symbol
            | _ -> ()
    ]
    |> List.groupBy fst
    |> List.choose (fun ((role, writers), members) ->
        lastWrite system (List.map snd members, writers)
        |> Option.map (fun found -> role, found))

/// A statement that reports variables, as a promise reports the last vote, says what was true of those.
let private originsIn (system: TransitionSystem) (writes: Templates.Template list) (tuple: Term) (step: Step) : Term =
    let added = additions step tuple

    let equated: Term list =
        [
            for term in subterms added do
                if term.Op.IsEqual && mentions tuple.Free term then
                    yield! term.Arguments
        ]

    let isReported (symbol: Symbol) : bool =
        equated |> List.exists (fun side -> side.Op = Op.Apply symbol)

    // Most steps add nothing to a given relation.
    let reported =
        [
            if step.Name.IsSome && added <> no then
                for write in writes do
                    if
                        symbolsOf write.Body
                        |> List.filter _.Meaning.IsVariable
                        |> List.forall isReported
                    then
                        write.At [ variable step.Parameters.Head ]
        ]

    pastOf system step (added :: reported)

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

/// That a map keeps the keys that it begins with, such as those of a constant set. These are guesses.
let fixedKeys (system: TransitionSystem) : Term list =
    [
        for symbol, _ in system.Initial.Updates do
            let keys = Templates.ofSymbol system.Program symbol
            let initial = after system.Initial keys.Body

            match symbol.Meaning with
            | Meaning.Keys(role, _) when initial <> no && role <> SharedRole && Templates.isExpressible initial ->
                let runs = Vocabulary.runsNode system.Program role (variable keys.Holes.Head)
                Templates.always [ runs; initial ] keys.Body
            | _ -> ()
    ]
    |> List.except (List.map snd (totalMaps system))

/// One lemma for each such group. Like any other candidate, they are proved before they count.
let ofVariables (system: TransitionSystem) : Term list =
    [
        for role, write in lastWrites system ->
            forall
                write.Holes
                (implies (Vocabulary.runsNode system.Program role (variable write.Holes.Head)) write.Body)
    ]

/// One lemma for each relation.
let ofRelations (system: TransitionSystem) : Term list =
    let writes = List.map snd (lastWrites system)

    [
        for symbol in Vocabulary.stateSymbols system.Program do
            if Templates.isRelation system.Program symbol then
                let tuple = Templates.ofSymbol system.Program symbol

                let origins =
                    system.Initial :: system.Steps |> List.map (originsIn system writes tuple.Body)

                forall tuple.Holes (implies tuple.Body (disj origins))
    ]
    |> List.filter ((<>) yes)
