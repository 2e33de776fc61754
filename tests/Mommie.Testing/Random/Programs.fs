/// Random programs, directed by types, in which any construct may stand wherever it type-checks.
module Mommie.Testing.Random.Programs

open System.Text.RegularExpressions
open Mommie.Core
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Testing.Random.Constructs
open Mommie.Testing.Random.Scope

/// How many pairs of construct and position each program aims at. Consecutive seeds go through all pairs.
let private goalsPerProgram: int = 4

/// The programs from this seed up to `firstTimed` have features. Those of smaller seeds have none.
let firstFeatured: int = 100_000_000

/// The programs from this seed up to `firstLinked` have deadlines, losses or both. Those of smaller seeds have neither.
let firstTimed: int = 200_000_000

/// The programs from this seed up to `firstBounded` have LINKs, and some have REPEATS. One in seven has deadlines or losses too.
let firstLinked: int = 600_000_000

/// The programs from this seed up to `firstAlgebraic` are programs of the first three kinds, with LIES AT MOST and no PROPERTY to check.
let firstBounded: int = 1_000_000_000

/// The programs from this seed on have sums, orders or both, and some write their MODEL as a variant. Some have deadlines or links too.
let firstAlgebraic: int = 2_000_000_000

/// Whether it has features besides sums and orders. About a quarter of the programs of the later kinds do.
let private hasFeatures (seed: int) : bool =
    seed >= firstFeatured && (seed < firstTimed || seed % 13 < 3)

/// The pairs, with those twice that a run seldom gets to evaluate.
let private goals: (Construct * Position)[] =
    let isRemote (construct: Construct, position: Position) : bool =
        List.contains position [ Position.Until; Position.Citing; Position.Retire; Position.ExternDefinition ]
        || List.contains
            construct
            (List.map Construct.Expression [ Form.Issuer; Form.Reads; Form.OpaqueAtom; Form.PrincipalAtom ])
        || not construct.IsExpression

    Array.append plainPairs (Array.filter isRemote plainPairs)

/// The pairs that the seed's program aims at.
let goalsOf (seed: int) : (Construct * Position) list =
    let some (count: int) (all: (Construct * Position)[]) : (Construct * Position) list =
        [
            for i in 0 .. count - 1 -> all[int ((int64 seed * int64 count + int64 i) * 7919L % int64 all.Length)]
        ]

    if seed < firstFeatured then
        some goalsPerProgram goals
    elif seed >= firstAlgebraic then
        some 2 algebraicPairs
        @ some 1 (if hasFeatures seed then featuredPairs else goals)
    elif hasFeatures seed then
        some 1 featuredPairs @ some 1 goals
    else
        some 1 goals

/// The first seed of the kind of programs in which to look for this error.
let firstFailingWith (kind: ErrorKind) : int =
    match kind with
    | ErrorKind.EqualSortKeys -> firstFeatured
    | ErrorKind.NoSoleExtreme -> firstAlgebraic
    | _ -> 1

/// Whether the seed's program is among those most likely to fail in this way. It is not generated to find out.
let mayFailWith (kind: ErrorKind) (seed: int) : bool =
    let canFail (construct: Construct, position: Position) : bool =
        let is (form: Form) : bool = construct = Construct.Expression form

        match kind with
        | ErrorKind.ValueOfNil -> is (Form.Builtin Builtin.Value)
        | ErrorKind.EmptyExtremum -> is (Form.Builtin Builtin.Min) || is (Form.Builtin Builtin.Max)
        | ErrorKind.IndexOutOfRange -> is Form.SeqAt
        | ErrorKind.EqualSortKeys -> is (Form.Builtin Builtin.Sort)
        | ErrorKind.NoSoleExtreme -> every<Extreme>() |> List.exists (Builtin.Choice >> Form.Builtin >> is)
        | ErrorKind.MissingKey -> is Form.MapAt
        | ErrorKind.DuplicateKey -> is Form.MapLiteral || is Form.MapComprehension
        | ErrorKind.Overflow -> is (Form.Binary BinaryOp.Multiply)
        | ErrorKind.RangeTooLarge -> is (Form.Binary BinaryOp.Range)
        | ErrorKind.DivisionByZero -> is (Form.Binary BinaryOp.Divide)
        | ErrorKind.Misplaced -> position.IsRetire && construct = Construct.Issuer IssuerForm.BoundAtLeast
        | _ -> true

    List.exists canFail (goalsOf seed) && (Choices seed).MayRisk kind

let private outerPositions: Position list =
    every<Position>()
    |> List.except (Position.Known :: Position.Published :: patternParts)

/// Finds an outer position for a pair whose own position is inside an expression.
let private focusOn (choices: Choices) (construct: Construct, position: Position) : Focus =
    let hosts (needed: Right list) : Position list =
        outerPositions
        |> List.filter (fun outer -> List.exists (rights outer).Contains needed)
        |> List.filter (fun outer ->
            match construct with
            | Construct.Expression form -> permits (rights outer) form
            | _ -> not (List.contains outer patternPlaces))

    let inside (needed: Right list) (part: Position) : Focus =
        {
            Construct = construct
            Position = choices.Pick(hosts needed)
            Part = Some part
        }

    match position with
    | Position.Known -> inside [ Right.Known ] (choices.Pick patternParts)
    | Position.Published -> inside [ Right.Global ] (choices.Pick patternParts)
    | _ when List.contains position patternParts -> inside [ Right.Known; Right.Global ] position
    | _ ->
        {
            Construct = construct
            Position = position
            Part = None
        }

let private needs (choices: Choices) (forms: Form list) : bool =
    choices.Pending.Exists(fun focus -> forms |> List.exists (Construct.Expression >> (=) focus.Construct))

let private roles (choices: Choices) (features: Set<Feature>) (isSmall: bool) : Role list =
    let role (name: string) (set: string) (count: int) (parent: string option) : Role =
        {
            Name = name
            Set = set
            Members =
                [
                    for i in 1..count -> (defaultArg parent set).ToLowerInvariant() + "_" + string i
                ]
            Parent = parent
        }

    let sizes =
        if features.Contains Feature.Weights then
            [ 1, 1; 10, 2; 3, 3 ]
        elif isSmall then
            [ 4, 1; 1, 2 ]
        else
            [ 8, 1; 10, 2; 1, 3 ]

    let alpha = role "Alpha" "A" (choices.Weighted sizes) None

    [
        alpha
        role "Beta" "B" (choices.Weighted [ 9, 1; 1, 2 ]) None
        if choices.Chance 8 then
            { role "Chief" "C" 1 (Some "A") with
                Members = [ List.last alpha.Members ]
            }
    ]

let private records (choices: Choices) (favoured: Type list) (scalars: Type list) : Signature list =
    let declare (earlier: Signature list) (name: string) : Signature list =
        let fieldType () : Type =
            match choices.Below 20 with
            | n when n >= 10 && not favoured.IsEmpty -> choices.Pick favoured
            | 0 when not earlier.IsEmpty -> (choices.Pick earlier).Result
            | 1 when choices.Chance 30 -> TOption(TRecord name)
            | _ -> typeOver choices scalars 12

        let count =
            if earlier.IsEmpty then
                1
            elif not favoured.IsEmpty then
                choices.Weighted [ 4, 1; 1, 2 ]
            else
                choices.Weighted [ 5, 0; 4, 1; 1, 2 ]

        earlier
        @ [
            {
                Name = name
                Parameters = [ for i in 1..count -> $"{name.ToLowerInvariant()}{i}", fieldType () ]
                Result = TRecord name
            }
        ]

    [ "X"; "Y"; "Z" ]
    |> List.truncate (choices.Weighted [ 1, 1; 5, 2; 4, 3 ])
    |> List.fold declare []

let private variables (choices: Choices) (favoured: Type list) (types: Type list) : Named list =
    [
        for t in favoured -> choices.Fresh "s", t
        for _ in 0 .. choices.Below 2 -> choices.Fresh "s", typeOver choices types 30
        if choices.Pending.Exists(fun focus -> focus.Construct = Construct.Statement StatementForm.AssignAt) then
            yield choices.Fresh "s", TMap(TBool, TBool)
        for _ in 0 .. choices.Below 2 -> choices.Fresh "done", TBool
    ]

let private schemaOf (choices: Choices) (features: Set<Feature>) (isSmall: bool) (favoured: Type list) : Schema =
    let declared = roles choices features isSmall

    let rare =
        [
            TString
            TString
            colour
            token
            digest
            TRole "Beta"
            TPrincipal
            TRole (List.last declared).Name
        ]

    let scalars =
        [ TBool; TBool; TInt; TInt; TRole "Alpha" ]
        @ List.collect (List.replicate 2) (List.filter (fun _ -> choices.Chance 12) rare)
        @ List.collect (List.replicate 4) favoured

    let declaredRecords = records choices favoured scalars
    let hasDigests = List.contains digest scalars

    let needsMap =
        choices.Pending.Exists(fun focus -> focus.Construct = Construct.Field FieldForm.SameMap)

    let externOf (name: string) (result: Type) : Signature =
        {
            Name = name
            Parameters =
                [
                    "it",
                    (if name = "lookup" && choices.Risks ErrorKind.OutsideUniverse then
                         TInt
                     else
                         TBool)
                ]
            Result = result
        }

    let result () : Type =
        choices.Pick(List.filter ((<>) TString) scalars)

    let optional (form: Form) (percent: int) (name: string) : Signature list =
        if needs choices [ form ] || choices.Chance percent then
            [ externOf name (if choices.Chance 60 then TBool else result ()) ]
        else
            []

    let variableTypes = scalars @ scalars @ List.map _.Result declaredRecords

    {
        Roles = declared
        Records = declaredRecords
        Scalars = scalars
        Favoured = favoured
        Constants =
            [
                "LIMIT", TInt
                "TOKEN", token
                if choices.Chance 30 then
                    "FIRST", TRole "Alpha"
                if not hasDigests && (needsMap || choices.Chance 15) then
                    "SAID", TMap(TRole "Alpha", snd declaredRecords.Head.Parameters.Head)
            ]
        Pure =
            optional Form.Pure 30 "lookup"
            @ (if hasDigests then [ externOf "hash" digest ] else [])
        Reads =
            optional Form.Reads 10 "peek"
            @ (if hasDigests then [ externOf "save" digest ] else [])
        Stateful =
            [
                externOf
                    "apply"
                    (if choices.Risks ErrorKind.EmptyUniverse then
                         TString
                     else
                         result ())
            ]
        Nodes =
            choices.Weighted [ 6, [ "Beta"; "Alpha" ]; 3, [ "Alpha" ]; 1, [ "Beta" ] ]
            |> List.map (fun role -> role, variables choices favoured variableTypes)
        Extras = { noExtras with Features = features }
    }

/// The fault model, and the MODEL's FAULTY.
let private faults (choices: Choices) (schema: Schema) : string list * string list =
    let isAlone = schema.Nodes |> List.forall (fst >> (=) "Beta")
    let others = (roleOf schema "Alpha").Members.Length > 1 || schema.Nodes.Length > 1

    let percent =
        if List.contains digest schema.Favoured then
            85
        elif schema.IsTimed || not schema.Extras.Links.IsEmpty then
            22
        elif schema.Extras.Features.IsEmpty then
            45
        else
            65

    let isByzantine =
        isAlone
        || choices.Awaits [ Position.Lies ]
        || (others && choices.Chance percent)

    let clauses =
        [
            if isByzantine then
                "A BYZANTINE AT MOST 1;"
            if choices.Awaits [ Position.Citing ] || choices.Chance 20 then
                choices.Pick [ "A CRASH AT MOST 1;"; "B CRASH;" ]
        ]

    [
        if not clauses.IsEmpty then
            $"""FAULTS {{ {String.concat " " clauses} }}"""
    ],
    [
        if isByzantine && (isAlone || choices.Chance 25) then
            "FAULTY = { a_1 };"
    ]

let private declarations (schema: Schema) : string list =
    let externs (kind: string) (all: Signature list) : string list =
        [
            for f in all -> $"EXTERN {kind}{show f.Result} {call f.Name (parameters f.Parameters)};"
        ]

    [
        for role in schema.Roles do
            match role.Parent with
            | Some parent -> $"ROLE {role.Name} {role.Set} SUBSET OF {parent};"
            | None -> $"ROLE {role.Name} {role.Set};"
        "ENUM Colour { Red, Blue } TYPE Token; DURATION tick; DURATION tock;"
        for sum in schema.Extras.Sums do
            Source.enumeration (show sum) (casesOf sum)
        for name, t in schema.Constants do
            $"CONST {show t} {name};"
        for r in schema.Records do
            $"""RECORD {r.Name} {{ {parameters r.Parameters |> List.map (fun p -> p + "; ") |> String.concat ""}}}"""
        if List.contains digest schema.Scalars then
            "TYPE Digest; EXTERN RESTORES restore(Digest state);"
        yield! externs "" schema.Stateful
        yield! externs "READS " schema.Reads
        yield! externs "PURE " schema.Pure
    ]

let private functions (scope: Scope) : string list * Scope =
    let choices = scope.Choices
    let isCalled = needs choices [ Form.Function ]
    let isAimedAt = choices.Awaits [ Position.Function ]
    let isClosed = not (needs choices [ Form.Pure ]) && (isCalled || choices.Chance 60)

    let declare (current: Scope) (within: Position list) : string * Scope =
        let f = Nodes.signature current "fun" (if choices.Chance 60 then TBool else TInt)

        Nodes.declareFunction
            { current with
                Rights = if isClosed then Set.empty else rights Position.Function
                Within = within
            }
            f,
        { current with
            Functions = [ f ]
            Closed = if isClosed then [ f ] else []
        }

    // The goal of this position is reached only if the FUNCTION is called.
    if isAimedAt then
        choices.Pending.Add(focusOn choices (Construct.Expression Form.Function, Position.Invariant))

    [
        if isAimedAt && isCalled || choices.Chance 5 then
            []
        if isAimedAt || isCalled || choices.Chance 25 then
            [ Position.Function ]
    ]
    |> List.mapFold declare scope

let private nodes (scope: Scope) : string list =
    let choices, schema = scope.Choices, scope.Schema

    if choices.Awaits [ Position.ExternDefinition ] then
        choices.Pending.Add(focusOn choices (Construct.Expression Form.BoolLiteral, Position.ExternArgument))

    if choices.Awaits [ Position.NodeFunction ] then
        choices.Pending.Add(focusOn choices (Construct.Expression Form.NodeFunction, Position.Assignment))

    [
        for role, _ in schema.Nodes do
            let isLast = role = fst (List.last schema.Nodes)

            let published =
                schema.Records
                |> List.filter (fun _ ->
                    choices.Chance(
                        if not isLast then 10
                        elif not schema.Extras.Links.IsEmpty then 25
                        elif schema.IsTimed then 60
                        else 85
                    ))

            let isCrowded = (roleOf schema role).Members.Length > 1 && schema.Nodes.Length > 1

            // Features bring variables and statements of their own.
            let transitions =
                if isCrowded || schema.Extras.Exchange.IsSome then
                    1
                elif not schema.Extras.Links.IsEmpty then
                    1 + choices.Below 3 / 2
                elif schema.IsTimed then
                    3 - schema.Nodes.Length
                elif schema.Extras.Features.IsEmpty then
                    2 + choices.Below 2
                else
                    2

            yield! Nodes.node scope role published transitions
    ]

let private model (scope: Scope) (items: string list) : string list =
    [
        "MODEL m {"
        for role in scope.Schema.Roles do
            $"""{role.Set} = {{ {String.concat ", " role.Members} }};"""
        "Token = { tok1, tok2, tok3 }; LIMIT = 1; TOKEN = tok1;"
        for name, t in scope.Schema.Constants do
            match t with
            | _ when name = stake -> Features.stakes scope.Schema
            | TRole _ -> $"{name} = a_1;"
            | TSum _ -> $"{name} = {Expressions.literal scope t};"
            | TMap(_, said) -> $"{name} = MAP{{ issuer: {Expressions.literal scope said} | issuer IN A }};"
            | _ -> ()
        yield! items
        "}"
    ]

/// The text of a program with these declarations, and its outermost scope.
let private write (choices: Choices) (schema: Schema) : string * Scope =
    let isLive =
        choices.Awaits [ Position.Temporal; Position.Until; Position.Citing ]
        || choices.Chance(
            if schema.Extras.Loses then
                100
            elif schema.Has Feature.Relays then
                80
            elif schema.IsTimed || not schema.Extras.Links.IsEmpty then
                50
            else
                35
        )

    // A CITING or RETIRE with a READS is modelled only if the MODEL defines that.
    let definesReads = needs choices [ Form.Reads ]
    let faultModel, faulty = faults choices schema

    let helpers, scope =
        functions
            {
                Choices = choices
                Schema = schema
                Rights = Set.empty
                Within = []
                Locals = []
                Variables = []
                Role = ""
                Issuer = None
                Functions = []
                NodeFunctions = []
                Closed = []
            }

    let behaviour = nodes scope

    let inputs =
        [
            for found in Regex.Matches(String.concat " " behaviour, @"INPUT (\w+)") -> found.Groups[1].Value
        ]

    [
        "PROGRAM T"
        yield! declarations schema
        yield! Timing.declarations choices schema
        yield! Messages.declarations schema
        yield! faultModel
        yield! helpers
        if choices.Awaits [ Position.Assume ] then
            $"ASSUME {Expressions.root (enter Position.Assume scope) TBool 1} || TRUE;"
        yield! behaviour
        Properties.probes scope
        if isLive then
            Properties.temporal scope inputs
        let restrictions = Properties.restrictions scope inputs definesReads
        let isPeriodic = behaviour |> List.exists _.Contains("EVERY")
        let timing = Timing.items choices schema restrictions
        yield! model scope (faulty @ restrictions @ timing @ Messages.items choices schema isPeriodic)

        if choices.Chance 25 then
            Properties.reachable scope
    ]
    |> String.concat "\n",
    scope

/// The text of a seed's program, if it is not one with LIES AT MOST, with its MODEL written out.
let unbounded (seed: int) : string =
    let choices = Choices seed

    // A separate stream, so that a seed without a theme does not depend on these choices.
    let themes = Choices(~~~seed * 7_919)
    let usesHashes, omitsLimits = themes.Chance 12, themes.Chance 12

    for goal in goalsOf seed do
        choices.Pending.Add(focusOn choices goal)

    let isAlgebraic = seed >= firstAlgebraic

    let features =
        Features.choose choices (fun f -> if f.IsAlgebraic then isAlgebraic else hasFeatures seed)

    let isLinked = if isAlgebraic then seed % 19 < 4 else seed >= firstLinked

    let isTimed =
        if isAlgebraic then
            seed % 11 = 0
        else
            seed >= firstTimed && (not isLinked || seed % 7 = 0)

    let favoured =
        [
            if usesHashes then
                digest
            if omitsLimits && themes.Chance 70 then
                TSeq(themes.Pick [ TBool; TInt; TRole "Beta"; TRole "Beta" ])
        ]

    let schema =
        schemaOf choices features (isTimed || isLinked && seed % 3 > 0 || isAlgebraic && choices.Chance 40) favoured
        |> (if usesHashes then Hashes.declare themes else id)
        |> Features.declare choices
        |> (if isTimed then Timing.declare choices else id)
        |> (if isLinked then Messages.declare choices else id)

    let text, scope = write choices schema

    text
    |> (if usesHashes then Hashes.interpret themes else id)
    |> (if omitsLimits then Limits.omit themes schema else id)
    |> Disruptions.withAccomplices themes schema
    |> Features.weighFaults choices schema
    |> Disruptions.add seed schema
    |> Scenarios.extend scope
    |> Lapses.add seed

/// The first program with Byzantine nodes in a stretch of seeds that is this one's own.
let private bounded (seed: int) : string =
    let choices = Choices seed
    let kind = choices.Weighted [ 5, 1; 3, firstFeatured; 1, firstTimed ]

    Seq.initInfinite (fun k -> unbounded (kind + (seed - firstBounded) % 4_000_000 * 20 + k))
    |> Seq.find _.Contains("BYZANTINE")
    |> Disruptions.withFewLies choices

/// The source text of the seed's program. It has the MODEL `m`, the invariant `Probes`, and often the property `Live`.
/// A few seeds give a text that does not type-check.
let generate (seed: int) : string =
    if seed >= firstAlgebraic then
        Variants.sometimes seed (unbounded seed)
    elif seed >= firstBounded then
        bounded seed
    else
        unbounded seed

/// The typed program of a text, or its first error. A MODEL that is only there for `m` to be its variant is left out.
let typed (text: string) : Result<Tree.Program, string> =
    let firstError (diagnostics: Diagnostic list) : string option =
        diagnostics
        |> List.tryFind Diagnostic.isError
        |> Option.map (fun d -> $"{d.Code} {d.Span.StartLine}:{d.Span.StartColumn} {d.Message}")

    let tree, syntax = Syntax.Parser.parseProgram "T.mommie" text

    match tree, firstError syntax with
    | Some parsed, None ->
        match Typing.Typing.check parsed with
        | Some program, _ ->
            Ok
                { program with
                    Models = program.Models |> List.filter (fun m -> m.Name <> Variants.original)
                }
        | None, diagnostics -> Error(defaultArg (firstError diagnostics) "")
    | _, error -> Error(defaultArg error "")
