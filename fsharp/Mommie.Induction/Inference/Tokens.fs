/// Lemmas about something that is in one place at a time, such as a lock or a shard: at one node, or in one statement in transit.
module internal Mommie.Induction.Tokens

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Templates
open Mommie.Induction.Reactions

/// Where the token may be. The conditions have its node free, and the variables that say which token it is.
type private Place =
    {
        Conditions: Term list
        /// that of a token in transit
        Statement: Term option
    }

let private mostPlaces: int = 8
let private mostCases: int = 16

/// A disjunctive normal form without IFs, or the start of one.
let rec private casesOf (formula: Term) : Term list list =
    let split (choice: Term) : Term list list =
        [
            for side, test in [ 1, choice.Arguments[0]; 2, neg choice.Arguments[0] ] do
                yield! casesOf (conj [ test; given [ (choice, choice.Arguments[side]) ] formula ])
        ]

    match formula.Op with
    | Op.Or -> List.collect casesOf (disjuncts formula)
    | Op.Truth false -> []
    | Op.And ->
        ([ [] ], conjuncts formula)
        ||> List.fold (fun cases part ->
            List.allPairs cases (casesOf part)
            |> List.map (fun (first, second) -> first @ second)
            |> List.filter (conj >> (<>) no)
            |> List.truncate mostCases)
    | Op.Equal ->
        formula.Arguments
        |> Array.tryFind _.Op.IsIte
        |> Option.fold (fun _ -> split) [ [ formula ] ]
    | _ -> [ conjuncts formula ]
    |> List.truncate mostCases

/// The places from which a step moves the token to this one: the statement that triggers the step, or the state of its node.
let private sourcesIn (node: Var, key: Var list) (place: Place) (step: Step) : Place list =
    let arrival = place.Statement |> Option.defaultValue (conj place.Conditions)
    let own = List.except key arrival.Free |> List.map (fun var -> var, renamed var)
    let target = substitute [ for var, fresh in own -> var, variable fresh ] arrival
    let atNode = substitute [ (step.Parameters.Head, variable node) ]

    let guard =
        [
            for test in conjuncts step.Guard ->
                if mentions step.Parameters.Tail test then
                    relaxed test
                else
                    test
        ]

    let placesOf (conditions: Term list) : Place list =
        let within (vars: Var list) : Term list =
            conditions
            |> List.filter (fun condition -> (List.except vars condition.Free).IsEmpty)

        let local = within (node :: key)

        [
            {
                Conditions = local |> List.filter readsOnlyVariables
                Statement = None
            }

            for statement in List.filter isStatement conditions do
                let inTransit =
                    within (node :: key @ statement.Free)
                    |> List.except (local |> List.filter (fun part -> part.ReadsState && readsOnlyVariables part))

                {
                    Conditions = inTransit
                    Statement = Some statement
                }
        ]

    [
        for case in casesOf (after step target) do
            if not (List.except case (conjuncts target)).IsEmpty then
                let found =
                    resolve (List.map snd own @ step.Parameters.Tail) (List.map atNode (case @ guard))

                if found <> [ no ] then
                    yield! placesOf found
    ]
    |> List.filter (fun source ->
        source.Conditions |> List.exists _.ReadsState
        && isExpressible (conj source.Conditions))

/// Two places have the token only if they are at one node, or are one statement.
let private exclusion (node: Var, key: Var list) (first: Place) (second: Place) : Term =
    let own = List.except key (conj second.Conditions).Free
    let other = substitute [ for var in own -> var, variable (renamed var) ]

    let areOne =
        match first.Statement, second.Statement with
        | None, None -> equal (variable node) (other (variable node))
        | Some _, Some _ when first = second -> conj [ for var in own -> equal (variable var) (other (variable var)) ]
        | _ -> no

    always (first.Conditions @ List.map other second.Conditions) areOne

let private isNarrower (place: Place) (other: Place) : bool =
    place.Statement = other.Statement
    && (List.except place.Conditions other.Conditions).IsEmpty

/// Follows the token back from the first place.
let private lemmasFrom
    (system: TransitionSystem)
    (holds: Term -> bool)
    (names: Var * Var list)
    (first: Place)
    : Term list =
    let rec follow (known: Place list) (pending: Place list) : Place list =
        match pending with
        | place :: rest when known.Length < mostPlaces ->
            if
                not (List.exists (isNarrower place) known)
                && List.forall holds [ exclusion names place place; exclusion names first place ]
            then
                let wider =
                    known
                    |> List.filter (fun other -> other = first || not (isNarrower other place))

                follow (wider @ [ place ]) (rest @ List.collect (sourcesIn names place) system.Steps)
            else
                follow known rest
        | _ -> known

    match follow [] [ first ] with
    | places when places |> List.exists _.Statement.IsSome ->
        [
            for index, place in List.indexed places do
                yield! List.map (exclusion names place) places[index..]
        ]
        |> List.filter holds
    | _ -> []

/// A token is at a node that has it in a set or a map, that a map names as its owner, or that has set a flag.
let private holdings (system: TransitionSystem) (symbol: Symbol) : ((Var * Var list) * Place) list =
    match symbol.Meaning with
    | Meaning.Variable(role, _)
    | Meaning.Keys(role, _) when role <> SharedRole ->
        let read = ofSymbol system.Program symbol
        let node = variable read.Holes.Head

        let has =
            match symbol.Result with
            | Sort.Bool -> [ read.Body ]
            | Sort.Principal -> [ equal read.Body node ]
            | Sort.Option item -> [ neg (equal read.Body (construct (nilOf item) [])) ]
            | Sort.Enum _ as sort ->
                [
                    for case in Vocabulary.constructorsOf system.Program sort -> isBuiltBy case read.Body
                ]
            | _ -> []

        [
            for condition in has ->
                (read.Holes.Head, read.Holes.Tail),
                {
                    Conditions = conjuncts (conj [ Vocabulary.runsNode system.Program role node; condition ])
                    Statement = None
                }
        ]
    | _ -> []

/// For the variables that the INVARIANTs read. `holds` tests a formula on the samples.
let lemmasOf (system: TransitionSystem) (holds: Term -> bool) : Term list =
    system.Invariants
    |> List.collect (_.Formula >> symbolsOf)
    |> List.distinct
    |> List.collect (holdings system)
    |> List.collect (fun (names, place) -> lemmasFrom system holds names place)
    |> List.distinct
