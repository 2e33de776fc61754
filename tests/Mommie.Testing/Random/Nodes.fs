/// Random statements, transitions and NODEs, as source text.
module internal Mommie.Testing.Random.Nodes

open Mommie.Core.Model.Types
open Mommie.Testing.Random.Constructs
open Mommie.Testing.Random.Scope
open Mommie.Testing.Random.Expressions

/// The statement that holds each position.
let private holders: (Position * StatementForm) list =
    [
        Position.Assignment, StatementForm.Assign
        Position.Condition, StatementForm.If
        Position.Branch, StatementForm.If
        Position.LoopSource, StatementForm.ForEach
        Position.Loop, StatementForm.ForEach
        Position.ExternArgument, StatementForm.CallExtern
        Position.Publish, StatementForm.Publish
        Position.Until, StatementForm.Publish
        Position.Citing, StatementForm.Publish
        Position.Retire, StatementForm.Retire
        Position.Emit, StatementForm.Emit
        Position.Assert, StatementForm.Assert
    ]

let private weight (form: StatementForm) : int =
    match form with
    | StatementForm.Assign -> 10
    | StatementForm.Publish -> 8
    | StatementForm.Match
    | StatementForm.Relay -> 5
    | StatementForm.If
    | StatementForm.Retire
    | StatementForm.LocalExtern -> 3
    | StatementForm.ForEach
    | StatementForm.AssignAt -> 2
    | StatementForm.Local
    | StatementForm.CallExtern
    | StatementForm.Emit
    | StatementForm.Assert -> 1

let private depthOf (scope: Scope) : int =
    scope.Choices.Weighted [ 3, 0; 5, 1; 3, 2; 1, 3 ]

let private value (position: Position) (scope: Scope) (t: Type) : string =
    root (enter position scope) t (depthOf scope)

let private isWanted (scope: Scope) (position: Position) (percent: int) : bool =
    scope.Choices.Awaits [ position ] || scope.Choices.Fancies(percent, position)

let private assignment (scope: Scope) : string =
    let choices = scope.Choices
    let name, t = choices.Pick scope.Variables
    let right = value Position.Assignment scope

    match t with
    | TInt when choices.Chance 35 -> $"{name} <- {name} + 1;"
    | TInt when choices.Chance 60 -> $"{name} <- {right t} %% 3;"
    | TSet item when choices.Chance 50 -> $"{name} <- {name} UNION {{ {expr scope item 0} }};"
    | _ -> $"{name} <- {right t};"

let private citation (scope: Scope) : string =
    let inner = enter Position.Citing scope

    let isValue (focus: Focus) : bool =
        focus.Position.IsCiting && focus.Construct.IsExpression

    if scope.Choices.Chance(if scope.Choices.Pending.Exists isValue then 80 else 15) then
        let name, t = scope.Choices.Fresh "x", someType inner
        let source = root inner (TSet t) 1
        $"FORALL {name} IN {source} : {fst (rootPattern (bind [ name, t ] inner) 1)}"
    else
        fst (rootPattern inner (scope.Choices.Below 2))

/// Some of the auditors of the relayed types.
let private targets (scope: Scope) : string =
    let choices = scope.Choices
    let role = TRole (choices.Pick scope.Schema.Extras.Audience).Name

    if choices.Chance 60 then
        audienceOf scope.Schema
    else
        expr scope (if choices.Chance 75 then TSet role else role) (choices.Below 2)

/// A carrier must hold whatever decides a relay's matches, so those use neither KNOWN nor READS.
let private relay (outer: Scope) : string =
    let choices = outer.Choices
    let citing = enter Position.Citing outer

    let scope =
        { citing with
            Rights = citing.Rights - set [ Right.Known; Right.Reads ]
        }

    let relayed (inner: Scope) : string =
        let wish =
            { noWish with
                Record = Some(choices.Pick scope.Schema.Extras.Relayed)
            }

        fst (pattern inner Position.Citing (choices.Below 2) wish)

    if choices.Chance 20 then
        let name, t = choices.Fresh "x", someType scope
        $"RELAY FORALL {name} IN {expr citing (TSet t) 1} : {relayed (bind [ name, t ] scope)} TO {targets citing};"
    else
        $"RELAY {relayed scope} TO {targets citing};"

let private gossip (scope: Scope) : string =
    let constant = { scope with Rights = set [ Right.Me ] }
    $"""GOSSIP {String.concat ", " scope.Schema.Extras.Relayed} TO {targets constant};"""

/// A RETIRE from every issuer, of a type that has derived records. Only such a one ends a relay.
let private retireEverywhere (outer: Scope) (name: string) : string =
    let scope = enter Position.Retire outer
    let choices = scope.Choices
    let binder = choices.Fresh "r"

    let constraints =
        [
            for field, t in fieldsOf scope.Schema (TRecord name) do
                if canBuild scope t && choices.Chance 60 then
                    choices.Pick
                        [
                            $"{field} == {expr scope t 0};"
                            $"WHERE {binder}.{field} != {expr scope t 0};"
                        ]
        ]

    $"""RETIRE [_, _, _] {name} {binder} {{{{ {String.concat " " constraints} }}}};"""

/// A PUBLISH of the record, usually to everybody.
let private publish (scope: Scope) (r: Signature) : string =
    let choices = scope.Choices
    let inner = enter Position.Publish scope

    let isRelayed = List.contains r.Name scope.Schema.Extras.Relayed

    let verifiers =
        if
            choices.Awaits [ Position.Publish ]
            || choices.Chance(if isRelayed then 70 else 30)
        then
            let t = TRole (choices.Pick scope.Schema.Roles).Name
            root inner (if choices.Chance 75 then TSet t else t) (choices.Below 2)
        else
            "A UNION B"

    let audience =
        match choices.Weighted [ 5, AuditorForm.NoOne; 3, AuditorForm.Set; 2, AuditorForm.Anyone ] with
        | AuditorForm.NoOne
        | AuditorForm.Set when isRelayed -> audienceOf scope.Schema
        | AuditorForm.Set when choices.Chance 50 -> "A UNION B"
        | form -> auditors inner form 1

    let fields =
        r.Parameters
        |> List.map (fun (_, t) ->
            if t = TOption r.Result then
                hinted inner t 0
            else
                root inner t (choices.Below 2))

    [
        $"PUBLISH [ME, {verifiers}, {audience}] {call r.Name fields}"
        if isWanted scope Position.Until 6 then
            $"UNTIL {fst (rootPattern (enter Position.Until scope) (choices.Below 2))}"
        if isWanted scope Position.Citing 12 then
            $"CITING {citation scope}"
    ]
    |> String.concat " "
    |> fun text -> text + ";"

let private externCall (scope: Scope) (f: Signature) : string =
    call f.Name [ for _, t in f.Parameters -> root (enter Position.ExternArgument scope) t 1 ]

/// No FOREACH may set a deadline.
let private maySetDeadline (scope: Scope) : bool =
    not (scope.Deadlines.IsEmpty || List.contains Position.Loop scope.Within)

/// A statement of the form, and the scope after it.
let rec private statement (scope: Scope) (nesting: int) (form: StatementForm) : string * Scope =
    let choices = scope.Choices
    let name = choices.Fresh "v"

    match form with
    | StatementForm.Local ->
        let t = someType scope
        $"{show t} {name} <- {value Position.Assignment scope t};", bind [ name, t ] scope
    | StatementForm.LocalExtern ->
        let f = choices.Pick scope.Schema.Stateful
        $"{show f.Result} {name} <- {externCall scope f};", bind [ name, f.Result ] scope
    | StatementForm.CallExtern when List.contains digest scope.Schema.Scalars && choices.Chance 50 ->
        $"restore({value Position.ExternArgument scope digest});", scope
    | StatementForm.CallExtern -> $"{externCall scope (choices.Pick scope.Schema.Stateful)};", scope
    | StatementForm.Assign when maySetDeadline scope && choices.Chance 8 ->
        Timing.setting scope (choices.Pick scope.Deadlines), scope
    | StatementForm.Assign -> assignment scope, scope
    | StatementForm.AssignAt ->
        match choices.TryPick(scope.Variables |> List.filter (snd >> _.IsTMap)) with
        | Some(map, TMap(key, item)) -> $"{map}[{expr scope key 1}] <- {value Position.Assignment scope item};", scope
        | _ -> assignment scope, scope
    | StatementForm.If ->
        let branch () : string =
            block (enter Position.Branch scope) (nesting + 1)

        let test = value Position.Condition scope TBool
        let first = $"IF ({test}) {{ {branch ()} }}"

        (if choices.Chance 30 then
             $"{first} ELSE {{ {branch ()} }}"
         else
             first),
        scope
    | StatementForm.Match ->
        let t = someEnum scope
        let taken = subject (enter Position.Condition scope) t (choices.Below 2)

        let arm (head: string, names: Named list) : string =
            let inner = enter Position.Branch scope
            let variable, own = choices.Pick scope.Variables

            // An arm may read its fields after it has assigned to the subject.
            let statements =
                [
                    if choices.Chance 50 then
                        block (bind names inner) (nesting + 1)
                    if choices.Chance 60 then
                        $"{variable} <- {dependent inner names own 0};"
                ]

            $"""{head} {{ {String.concat " " statements} }}"""

        $"""MATCH {taken} {{ {arms choices t |> List.map arm |> String.concat " "} }}""", scope
    | StatementForm.ForEach ->
        let t = someType scope
        let inner = enter Position.LoopSource scope
        let sourceType = if choices.Chance 65 then TSet t else TSeq t

        let source =
            if choices.Awaits [ Position.LoopSource ] then
                root inner sourceType 0
            elif t.IsTBool && choices.Chance 70 then
                "{ FALSE, TRUE }"
            elif t.IsTInt && choices.Chance 70 then
                "0 .. 1"
            else
                expr inner sourceType (choices.Below 2)

        $"FOREACH ({name} IN {source}) {{ {block (bind [ name, t ] (enter Position.Loop scope)) (nesting + 1)} }}",
        scope
    | StatementForm.Publish when Messages.chance scope 60 -> Messages.send scope, scope
    | StatementForm.Publish -> publish scope (choices.Pick scope.Schema.Records), scope
    | StatementForm.Emit when
        choices.OrdersOutputs
        && scope.Within
           |> List.exists (fun position -> position.IsLoop || position.IsProcedure)
        ->
        assignment scope, scope
    | StatementForm.Emit -> $"EMIT notify({value Position.Emit scope TBool});", scope
    | StatementForm.Assert ->
        let escape = if choices.Asserts then "" else " || TRUE"

        $"ASSERT {value Position.Assert scope TBool}{escape};", scope
    | StatementForm.Retire ->
        match scope.Schema.Extras.Relayed @ scope.Schema.Extras.Union with
        | _ :: _ as types when not (choices.Awaits [ Position.Retire ]) && choices.Chance 60 ->
            retireEverywhere scope (choices.Pick types), scope
        | _ -> $"RETIRE {fst (rootPattern (enter Position.Retire scope) (choices.Below 3))};", scope
    | StatementForm.Relay -> relay scope, scope

/// The statements that pending goals need in this block.
and private required (scope: Scope) (nesting: int) : StatementForm list =
    let choices = scope.Choices

    let isHere (focus: Focus) : bool =
        focus.Construct.IsStatement && focus.Position = scope.Within.Head

    [
        match choices.Take isHere with
        | Some { Construct = Construct.Statement form } -> form
        | _ -> ()

        if choices.Awaits [ scope.Within.Head ] then
            StatementForm.Assign

        for position, form in holders do
            if nesting = 0 && choices.Awaits [ position ] then
                form
    ]

and private block (scope: Scope) (nesting: int) : string =
    let choices = scope.Choices

    let forms =
        every<StatementForm>()
        |> List.filter (Construct.Statement >> scope.Schema.Allows)
        |> List.filter (fun form -> nesting < 2 || not (form.IsIf || form.IsMatch || form.IsForEach))
        |> List.map (fun form ->
            let isFavoured =
                form.IsAssign || form.IsMatch || form.IsEmit && choices.ReadsOutputs

            weight form * choices.Taste form + (if isFavoured then 4 else 0), form)

    required scope nesting
    @ List.init (1 + choices.Below 2) (fun _ -> choices.Weighted forms)
    |> List.mapFold (fun current form -> statement current nesting form) scope
    |> fst
    |> String.concat " "

/// A guard and the update that goes with it, as protocols use them for progress: the cases that *refraction* analyses.
let private progress (scope: Scope) : string * string =
    let choices = scope.Choices
    let name, t = choices.Pick scope.Variables

    let given (wanted: Type) : string =
        expr { scope with Variables = [] } wanted 0

    match t with
    | TBool -> choices.Pick [ $"!{name}", $"{name} <- TRUE;"; name, $"{name} <- FALSE;" ]
    | TInt ->
        let k = given t

        choices.Pick
            [
                $"{name} == {k}", $"{name} <- {name} + 1;"
                $"{k} > {name}", $"{name} <- {k};"
                $"{name} < 2", $"{name} <- {name} + 1;"
            ]
    | TSet item ->
        let k = given item
        choices.Pick [ $"!({k} IN {name})"; $"{name} == {{}}" ], $"{name} <- {name} UNION {{ {k} }};"
    | TMap(key, item) ->
        let k = given key
        $"!({k} IN DOMAIN({name}))", $"{name}[{k}] <- {expr scope item 0};"
    | _ -> $"{name} == {given t}", $"{name} <- {given t};"

/// `message`: the pattern of a linked type that the trigger has, with the scope of its names.
let private trigger (scope: Scope) (input: Signature option) (message: (string * Scope) option) : string list * Scope =
    let choices = scope.Choices

    let add (word: string) (clauses: string list, current: Scope) : string list * Scope =
        let text, inner =
            rootPattern (enter Position.Trigger current) (choices.Weighted [ 4, 0; 3, 1; 3, 2 ])

        clauses @ [ $"{word} {text}" ], inner

    let first =
        match input, message with
        | Some port, _ ->
            let arguments = [ for _, t in port.Parameters -> choices.Fresh "a", t ]

            [
                "ON " + call port.Name (List.map fst arguments)
                for pattern, _ in Option.toList message do
                    "ANDWHEN " + pattern
            ],
            bind arguments (message |> Option.fold (fun _ (_, inner) -> inner) scope)
        | None, Some(pattern, inner) -> [ "WHEN " + pattern ], inner
        | None, None when choices.Awaits [ Position.Trigger ] || choices.Chance 65 -> add "WHEN" ([], scope)
        | None, None -> [], scope

    let clauses, matched =
        if not (fst first).IsEmpty && choices.Chance 15 then
            let both, inner = add "ANDWHEN" first

            // A pattern may use the names of a later one.
            match both with
            | [ a; b ] when input.IsNone && choices.Chance 40 -> [ b.Substring "AND".Length; "AND" + a ], inner
            | _ -> both, inner
        else
            first

    if isWanted scope Position.For 6 then
        let name, t = choices.Fresh "f", someType matched
        let inner = enter Position.For matched
        clauses @ [ $"FOR {show t} {name} IN {root inner (TSet t) 1}" ], bind [ name, t ] matched
    else
        clauses, matched

let private timer (scope: Scope) (takesMessage: bool) : string list =
    let choices = scope.Choices

    let duration () : string =
        if choices.Chance 10 then
            $"tick * {expr (enter Position.Where scope) TInt 1}"
        else
            choices.Pick [ "tick"; "tick"; "tock" ]

    if isWanted scope Position.Unless 5 then
        [
            $"UNLESS {fst (rootPattern (enter Position.Unless scope) (choices.Below 2))} WITHIN {duration ()}"
        ]
    elif not takesMessage && Messages.chance scope 25 then
        [ "REPEATS" ]
    elif not takesMessage && choices.Fancies(10, "EVERY") then
        [ $"EVERY {duration ()}" ]
    elif choices.Chance 6 then
        [ $"AFTER {duration ()}" ]
    else
        []

/// Assignments that keep values of the favoured types which the trigger has bound.
let private stores (scope: Scope) : string list =
    [
        for name, t in scope.Variables do
            if List.contains t scope.Schema.Favoured && scope.Choices.Chance 70 then
                for path in Option.toList (scope.Choices.TryPick(localPaths scope t)) do
                    $"{name} <- {path};"
    ]

let private transition (scope: Scope) (procedures: Signature list) (input: Signature option) (flag: string option) =
    let choices = scope.Choices

    let message =
        if Messages.chance scope (if input.IsSome then 25 else 70) then
            Some(Messages.take scope)
        else
            None

    let clauses, inner =
        trigger scope input (message |> Option.map (fun (pattern, names, _) -> pattern, names))

    let guard, update =
        if choices.Chance 30 then
            let test, effect = progress (enter Position.Where inner)
            [ test ], [ effect ]
        else
            [], []

    let conjuncts =
        [
            if
                choices.Awaits [ Position.Where ]
                || choices.Chance(if message.IsSome then 20 else 45)
            then
                root (enter Position.Where inner) TBool (1 + choices.Below 3)
            yield! guard
            yield! Timing.guards inner
        ]

    let delay = timer inner message.IsSome
    let body = enter Position.Body inner

    let statements =
        [
            yield! update
            for _, _, recording in Option.toList message do
                recording
            for name in Option.toList flag do
                $"{name} <- TRUE;"
            yield!
                (if scope.Schema.Extras.Exchange.IsSome then
                     Timing.settings body 4 15
                 else
                     Timing.settings body 10 60)
            if choices.Awaits(Position.Body :: List.map fst holders) || choices.Chance 75 then
                block body 0
            for p in procedures do
                if choices.Chance 60 then
                    call p.Name [ for _, t in p.Parameters -> hinted body t 1 ] + ";"
            yield! stores body
            if Messages.chance body (if message.IsSome then 10 else 50) then
                Messages.send body
        ]

    [
        $"""TRANSITION {choices.Fresh "T"}"""
        yield! clauses
        if not conjuncts.IsEmpty then
            "WHERE " + String.concat " && " conjuncts
        yield! delay
        "@@{ " + String.concat " " statements + " @@}"
    ]
    |> String.concat " "

/// A signature with up to one parameter.
let signature (scope: Scope) (prefix: string) (result: Type) : Signature =
    let choices = scope.Choices

    {
        Name = choices.Fresh prefix
        Parameters =
            List.init (choices.Below 2) (fun _ ->
                choices.Fresh "a", typeOver choices (List.filter ((<>) digest) scope.Schema.Scalars) 5)
        Result = result
    }

/// A FUNCTION whose body stands in the position.
let declareFunction (scope: Scope) (f: Signature) : string =
    let body = root (bind f.Parameters scope) f.Result (1 + scope.Choices.Below 2)
    $"FUNCTION {show f.Result} {call f.Name (parameters f.Parameters)} = {body};"

let private functions (scope: Scope) : string list * Scope =
    let choices = scope.Choices

    let add (current: Scope) (_: int) : string * Scope =
        let f =
            signature current "g" (if choices.Chance 75 then TBool else someType current)

        declareFunction (enter Position.NodeFunction current) f,
        { current with
            NodeFunctions = f :: current.NodeFunctions
        }

    let isNeeded =
        choices.Awaits [ Position.NodeFunction ]
        || choices.Pending.Exists(fun focus -> focus.Construct = Construct.Expression Form.NodeFunction)

    List.mapFold add scope [ 1 .. (if isNeeded then 1 else choices.Below 3) ]

/// An INPUT, and whether the NODE has it. No input can supply a Digest.
let private inputOf (scope: Scope) : Signature * bool =
    let choices = scope.Choices
    let input = signature scope "input" TBool

    match choices.TryPick(List.except [ digest ] scope.Schema.Favoured) with
    | Some t when choices.Chance 50 ->
        { input with
            Parameters = [ choices.Fresh "a", t ]
        },
        true
    | _ -> input, choices.Chance 35

/// Whether the variable only records that a transition has fired.
let isFlag (name: string, _: Type) : bool = name.StartsWith "done"

/// The lines of a NODE whose INIT publishes these records.
let node (outer: Scope) (role: string) (published: Signature list) (transitions: int) : string list =
    let choices = outer.Choices
    let declared = outer.Schema.Nodes |> List.find (fst >> (=) role) |> snd
    let flags = declared |> List.filter isFlag |> List.map fst

    let helpers, scope =
        functions
            { outer with
                Role = role
                Variables = declared |> List.filter (fun v -> not (isFlag v) || choices.Chance 30)
            }

    let procedures =
        if
            isWanted scope Position.Procedure 5
            || not scope.Deadlines.IsEmpty && choices.Chance 10
        then
            [ signature scope "run" TBool ]
        else
            []

    let input, hasInput = inputOf scope

    let initial (variable: Named) : string =
        if isFlag variable then
            "FALSE"
        else
            root (enter Position.InitialValue scope) (snd variable) (choices.Weighted [ 6, 0; 1, 1 ])

    let init () : string list =
        let inner = enter Position.Init scope

        [
            yield!
                (if scope.Schema.Extras.Exchange.IsSome then
                     Timing.settings inner 5 5
                 else
                     Timing.settings inner 95 70)
            for r in published do
                publish inner r
            for percent in [ 90; 65; 25 ] do
                if Messages.chance inner percent then
                    Messages.send inner
            if isWanted scope Position.Init 8 then
                block inner 0
        ]

    [
        $"NODE {role} IN {(roleOf scope.Schema role).Set} {{"
        for name, t in declared do
            let isGhost = not (List.contains (name, t) scope.Variables) && choices.Chance 30
            $"""{(if isGhost then "GHOST " else "")}VAR {show t} {name} <- {initial (name, t)};"""
        yield! Timing.members scope
        if not scope.Schema.Extras.Links.IsEmpty then
            $"VAR Int {Messages.trail} <- 0;"
        "OUTPUT notify(Bool what);"
        if hasInput then
            $"INPUT {call input.Name (parameters input.Parameters)};"
        yield! helpers
        if scope.Schema.Extras.Gossips && choices.Chance 85 then
            gossip scope
        for p in procedures do
            let inner = bind p.Parameters (enter Position.Procedure scope)
            let body = String.concat " " (Timing.settings inner 15 60 @ [ block inner 0 ])
            $"PROCEDURE {call p.Name (parameters p.Parameters)} @@{{ {body} @@}}"
        for i in 0 .. transitions - 1 do
            transition scope procedures (if hasInput && i = 0 then Some input else None) (List.tryItem i flags)
        yield! Timing.exchange scope
        yield! Messages.takers scope
        match init () with
        | [] -> ()
        | statements -> "INIT @@{ " + String.concat " " statements + " @@}"
        "}"
    ]
