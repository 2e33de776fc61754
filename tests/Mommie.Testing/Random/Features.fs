/// Chooses the features of a program, and declares what they need. A program without features takes no draw here.
module internal Mommie.Testing.Random.Features

open System.Text.RegularExpressions
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Testing.Random.Constructs
open Mommie.Testing.Random.Scope

/// The features that the pending goals need, and some others of those that are allowed.
let choose (choices: Choices) (isAllowed: Feature -> bool) : Set<Feature> =
    let percent (f: Feature) : int =
        match f with
        | Feature.Traversals -> 10
        | Feature.Sums -> 70
        | Feature.Orders -> 40
        | _ -> 25

    set (choices.Pending |> Seq.choose (_.Construct >> featureOf))
    + set (
        every<Feature>()
        |> List.filter (fun f -> isAllowed f && choices.Chance(percent f))
    )

let private aimAt (choices: Choices) (construct: Construct) (position: Position) : unit =
    choices.Pending.Insert(
        0,
        {
            Construct = construct
            Position = position
            Part = None
        }
    )

/// Gives every NODE a variable of each type.
let private withVariables (choices: Choices) (types: Type list) (schema: Schema) : Schema =
    { schema with
        Nodes =
            [
                for role, variables in schema.Nodes -> role, [ for t in types -> choices.Fresh "s", t ] @ variables
            ]
    }

let private withFields (fields: Signature -> Named list) (schema: Schema) : Schema =
    { schema with
        Records = [ for r in schema.Records -> { r with Parameters = fields r } ]
    }

/// At least two record types, so that one can refer to another or share its fields.
let private withSecondRecord (schema: Schema) : Schema =
    let second: Signature =
        {
            Name = "Y"
            Parameters = []
            Result = TRecord "Y"
        }

    { schema with
        Records =
            if schema.Records.Length > 1 then
                schema.Records
            else
                schema.Records @ [ second ]
    }

/// Lets EXTERNs take or return values of the type.
let private withExterns (choices: Choices) (t: Type) (schema: Schema) : Schema =
    let sometimes (change: Signature -> Signature) : Signature list -> Signature list =
        List.map (fun f ->
            if f.Result <> digest && choices.Chance 12 then
                change f
            else
                f)

    { schema with
        Stateful = schema.Stateful |> sometimes (fun f -> { f with Result = t })
        Pure = schema.Pure |> sometimes (fun f -> { f with Parameters = [ "it", t ] })
    }

/// One digest type, which nodes publish, receive and store. If it names the first record, that may have parents.
let private withDigests (choices: Choices) (outer: Schema) : Schema =
    let schema = withSecondRecord outer
    let first = schema.Records.Head

    let isChain =
        choices.Pending.Exists(fun focus -> focus.Construct = Construct.Expression(Form.Binary BinaryOp.Extends))
        || choices.Chance 35

    let named =
        if isChain || choices.Chance 65 then first.Result
        elif List.contains digest schema.Scalars then digest
        else token

    let t = TDigest named

    let fields (r: Signature) : Named list =
        let name (suffix: string) : string = r.Name.ToLowerInvariant() + suffix

        if r.Result = named then
            // EXTENDS does not look into a record that contains itself.
            let isNumbered = choices.Chance 50

            [
                for field, own in r.Parameters ->
                    field,
                    (if isNumbered || isChain && own = TOption named then
                         TInt
                     else
                         own)
                if isChain then
                    yield name "parent", choices.Weighted [ 5, TOption t; 1, TSet t ]
            ]
        elif r = first || r <> schema.Records[1] && choices.Chance 30 then
            r.Parameters
        else
            [
                yield! List.truncate (choices.Weighted [ 3, 0; 1, 1 ]) r.Parameters
                name "hash", typeOver choices [ t ] 12
                if choices.Chance 12 then
                    name "inner", TOption r.Result
            ]

    let favoured =
        t
        :: (if named.IsTRecord && choices.Chance 50 then
                [ named ]
            else
                [])

    let changed = withFields fields schema

    // SAID holds values of the first field, whose type may have changed.
    let isKept (_: string, own: Type) : bool =
        not own.IsTMap || changed.Records.Head.Parameters.Head = first.Parameters.Head

    { changed with
        Scalars = schema.Scalars @ List.replicate 3 t
        Favoured = schema.Favoured @ favoured
        Extras.Chain = if isChain then Some named else None
        Constants = List.filter isKept schema.Constants
    }
    |> withVariables choices favoured
    |> withExterns choices t

/// A variable that CLOSURE, SORT, TAIL or a MINUS on maps can be assigned to.
let private withTraversals (choices: Choices) (schema: Schema) : Schema =
    let item =
        choices.Pick(
            [ TInt; TInt; TBool; TRole "Alpha" ]
            @ List.collect (List.replicate 4) (Option.toList schema.Extras.Chain)
        )

    withVariables choices [ choices.Pick [ TSet item; TSeq item; TMap(item, TInt) ] ] schema

/// STAKE, and a trigger that counts by it, since claims may only use the weights that a NODE or FAULTS does.
let private withWeights (choices: Choices) (schema: Schema) : Schema =
    let isGeneral = choices.Chance 20

    let weighed =
        (roleOf schema "Alpha").Members
        @ (if isGeneral then (roleOf schema "Beta").Members else [])

    aimAt
        choices
        (Construct.Issuer(choices.Weighted [ 3, IssuerForm.Weighted; 1, IssuerForm.BoundWeighted ]))
        Position.Trigger

    { schema with
        Constants =
            schema.Constants
            @ [ stake, TMap((if isGeneral then TPrincipal else TRole "Alpha"), TInt) ]
        Extras.Stakes =
            [
                for principal in weighed do
                    if choices.Chance 88 then
                        principal, choices.Weighted [ 2, 0; 5, 1; 4, 2; 2, 3 ]
            ]
    }

/// Record types that share a field of the first, and a trigger over them all, without which no claim could have that pattern.
let private withUnion (choices: Choices) (outer: Schema) : Schema =
    let schema = withSecondRecord outer
    let first = schema.Records.Head
    let shared = first.Parameters.Head

    let types =
        schema.Records
        |> List.truncate (choices.Weighted [ 4, 2; 1, 3 ])
        |> List.map _.Name

    let fields (r: Signature) : Named list =
        match r.Parameters with
        | own when r = first && own.Length = 1 && choices.Chance 25 -> own @ [ "xown", TBool ]
        | own when r = first || not (List.contains r.Name types) -> own
        | own ->
            let kept = List.truncate 1 (List.rev own)
            choices.Pick [ shared :: kept; kept @ [ shared ] ]

    aimAt choices Construct.SeveralTypes Position.Trigger

    { withFields fields schema with
        Extras.Union = types
    }

let private withRelays (choices: Choices) (schema: Schema) : Schema =
    let alpha, beta = roleOf schema "Alpha", roleOf schema "Beta"
    let gossips = choices.Chance 50

    if not gossips then
        aimAt choices (Construct.Statement StatementForm.Relay) Position.Body

    { schema with
        Extras.Relayed =
            List.init (1 + choices.Below 2) (fun _ -> (choices.Pick schema.Records).Name)
            |> List.distinct
        Extras.Audience = choices.Weighted [ 4, [ alpha; beta ]; 1, [ alpha ]; 1, [ beta ] ]
        Extras.Gossips = gossips
    }

/// An ENUM with these cases, in any order. Fields of different cases have the same names, whatever their types.
let private sumOf (choices: Choices) (name: string) (cases: (string * Type list) list) : Type =
    let case (label: string, types: Type list) : Case =
        let names =
            choices.Weighted
                [
                    4, [ "first"; "second" ]
                    4, [ "own" + label; "second" ]
                    1, [ "tag"; "first" ]
                ]

        {
            Label = label
            Payload = List.zip (List.take types.Length names) types
        }

    TSum(
        name,
        [ for one in cases -> choices.Below 100, case one ]
        |> List.sortBy fst
        |> List.map snd
    )

/// A sum that nodes publish, receive and store. It may hold the first record, which therefore never holds it.
let private withSums (choices: Choices) (outer: Schema) : Schema =
    let schema = withSecondRecord outer
    let first = schema.Records.Head

    let simple () : Type =
        choices.Pick [ TBool; TInt; TInt; TRole "Alpha"; TRole "Alpha"; token ]

    let inner =
        [
            if choices.Chance 20 then
                sumOf
                    choices
                    "Side"
                    [
                        "Left", [ simple () ]
                        if choices.Chance 75 then
                            "Right", []
                    ]
        ]

    let held () : Type =
        choices.Weighted
            [
                6, fun () -> typeOver choices schema.Scalars 25
                2, fun () -> first.Result
                3, simple
                6 * schema.Favoured.Length, fun () -> choices.Pick schema.Favoured
            ]
            ()

    // Del or Noop can be built anywhere, and by any input.
    let sum =
        sumOf
            choices
            "Op"
            [
                "Put",
                [
                    held ()
                    if choices.Chance 25 then
                        simple ()
                ]
                if not inner.IsEmpty then
                    "Del", inner
                    "Noop", []
                else
                    yield!
                        choices.Weighted
                            [
                                3, [ "Noop", [] ]
                                1, [ "Del", [ simple () ] ]
                                3, [ "Del", [ simple () ]; "Noop", [] ]
                            ]
            ]

    let fields (r: Signature) : Named list =
        if r = first || r <> schema.Records[1] && choices.Chance 50 then
            r.Parameters
        else
            let isKept = List.contains r.Name schema.Extras.Union || choices.Chance 20

            (if isKept then r.Parameters else [])
            @ [ r.Name.ToLowerInvariant() + "op", typeOver choices [ sum ] 10 ]

    let sometimesReturned: Signature list -> Signature list =
        List.map (fun f ->
            if f.Result <> digest && choices.Chance 25 then
                { f with Result = sum }
            else
                f)

    if choices.Chance 35 then
        aimAt choices (Construct.Statement StatementForm.Match) Position.Body

    { withFields fields schema with
        Scalars = schema.Scalars @ inner @ List.replicate 3 sum
        Favoured = schema.Favoured @ [ sum ]
        Constants =
            schema.Constants
            @ [
                if choices.Chance 20 then
                    "USUAL", sum
            ]
        Pure = sometimesReturned schema.Pure
        Reads = sometimesReturned schema.Reads
        Extras.Sums = sum :: inner
    }
    |> withVariables choices [ sum ]
    |> withExterns choices sum

/// A variable that holds a key, or a set to choose from.
let private withOrders (choices: Choices) (schema: Schema) : Schema =
    let ballot = TTuple [ TInt; TRole "Alpha" ]

    let key =
        choices.Weighted
            [
                4, ballot
                2, TTuple [ TInt; TInt ]
                1, TTuple [ ballot; TInt ]
                1, TRole "Alpha"
            ]

    withVariables choices [ (if choices.Chance 30 then TSet key else key) ] schema

/// The schema with the declarations of its features.
let declare (choices: Choices) (schema: Schema) : Schema =
    let add (current: Schema) (feature: Feature) : Schema =
        match feature with
        | Feature.Digests -> withDigests choices current
        | Feature.Traversals -> withTraversals choices current
        | Feature.Weights -> withWeights choices current
        | Feature.Unions -> withUnion choices current
        | Feature.Relays -> withRelays choices current
        | Feature.Sums -> withSums choices current
        | Feature.Orders -> withOrders choices current

    if (schema.Has Feature.Unions || schema.Has Feature.Relays) && choices.Chance 30 then
        aimAt choices (Construct.Statement StatementForm.Retire) Position.Body

    Set.fold add schema schema.Extras.Features

/// The MODEL's item for STAKE.
let stakes (schema: Schema) : string =
    let entries =
        [ for principal, weight in schema.Extras.Stakes -> $"{principal}: {weight}" ]

    $"""{stake} = MAP{{ {String.concat ", " entries} }};"""

/// The program, with most bounds on the faults of A by weight. Under `FAULTY = { a_1 }`, they admit that principal.
let weighFaults (choices: Choices) (schema: Schema) (text: string) : string =
    let weightOf (principal: string) : int =
        (Map schema.Extras.Stakes).TryFind principal |> Option.defaultValue 0

    let weigh (clause: Match) : string =
        let admitted =
            if text.Contains "FAULTY" then
                "a_1"
            else
                choices.Pick (roleOf schema "Alpha").Members

        if choices.Chance 70 then
            $"A {clause.Groups[1].Value} AT MOST {weightOf admitted} BY {stake};"
        else
            clause.Value

    if schema.Has Feature.Weights then
        Regex.Replace(text, @"\bA (BYZANTINE|CRASH) AT MOST \d;", weigh)
    else
        text
