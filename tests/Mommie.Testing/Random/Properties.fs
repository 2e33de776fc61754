/// Random probes, temporal properties and MODEL items, as source text.
module internal Mommie.Testing.Random.Properties

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Testing.Random.Constructs
open Mommie.Testing.Random.Scope
open Mommie.Testing.Random.Expressions

/// Conditions that tell the values of a path apart, without naming a principal.
let rec private observations (scope: Scope) (path: string, t: Type) : string list =
    let others = scope.Locals |> List.filter (snd >> (=) t) |> List.map fst

    match t with
    | TBool -> [ path ]
    | TInt -> [ $"({path} == 0)"; $"({path} == 1)" ]
    | TString -> [ $"({path} == \"a\")" ]
    | TEnum _ -> [ $"({path} == Red)" ]
    | TDigest _
    | TOpaque _ -> [ $"({path} == {literal scope t})" ]
    | TRole _ -> [ for other in others -> $"({path} == {other})" ]
    | TPrincipal -> [ $"({path} IN A)" ]
    | TSet _ -> [ $"({path} == {{}})"; $"(COUNT({path}) == 1)" ]
    | TSeq _ -> [ $"(LEN({path}) == 0)"; $"(LEN({path}) == 1)" ]
    | TMap _ -> [ $"(COUNT(DOMAIN({path})) == 1)" ]
    | TOption _ -> [ $"({path} == NIL)" ]
    | TTuple items -> observations scope ($"{path}.1", items.Head)
    | TSum(_, cases) ->
        let under (head: string) (condition: string) : string =
            $"""(MATCH {path} {{ {head}: {condition}{(if cases.Length > 1 then ", ELSE: FALSE" else "")} }})"""

        [
            for case in cases.Tail do
                under case.Label "TRUE"
            for case in cases do
                let names = [ for t in case.Types -> scope.Choices.Fresh "x", t ]

                for name in names do
                    for condition in List.truncate 1 (observations scope name) do
                        under (call case.Label (List.map fst names)) condition
        ]
        |> List.truncate 5
    | TRecord _
    | TPart _ ->
        fieldsOf scope.Schema t
        |> List.collect (fun (field, inner) -> observations scope ($"{path}.{field}", inner))
    | TBottom -> []

/// A name for one honest node of each role that has a NODE, and sometimes for a second one.
let private witnesses (scope: Scope) (filter: unit -> string) : string * Scope =
    let choices = scope.Choices

    let names =
        [
            for role, _ in scope.Schema.Nodes do
                choices.Fresh "n", TRole role

                if (roleOf scope.Schema role).Members.Length > 1 && choices.Chance 30 then
                    choices.Fresh "n", TRole role
        ]

    names
    |> List.map (fun (name, t) -> $"{name} IN {filter ()}({(roleOf scope.Schema (show t)).Set})")
    |> String.concat ", ",
    bind names scope

let private facts (scope: Scope) (percent: int) : string list =
    [
        for name, t in scope.Locals do
            for role, variables in scope.Schema.Nodes do
                for variable, variableType in variables do
                    if t = TRole role && name.StartsWith 'n' && scope.Choices.Chance percent then
                        yield! observations scope ($"{name}.{variable}", variableType)

            if name.StartsWith 'n' then
                yield! passedAt scope.Schema (name, t)

                if scope.Schema.Nodes |> List.exists (fst >> TRole >> (=) t) then
                    yield! Messages.observations scope.Schema name
    ]

/// A condition, or sometimes the call of a FUNCTION that names it, with the declaration.
let private named (scope: Scope) (condition: string) : string * string list =
    if scope.Choices.Chance 15 then
        let name = scope.Choices.Fresh "is"

        call name (List.map fst scope.Locals), [ $"FUNCTION Bool {call name (parameters scope.Locals)} = {condition};" ]
    else
        condition, []

/// An invariant that is always true. It lists conditions on the nodes, from whose reachable values the oracles derive
/// invariants that only just hold or fail.
let probes (outer: Scope) : string =
    let choices = outer.Choices

    let generators, scope =
        witnesses (enter Position.Invariant outer) (fun () -> "HONEST")

    let conditions =
        [
            if choices.Awaits [ Position.Invariant ] || choices.Chance 25 then
                root scope TBool 2
            yield!
                facts
                    scope
                    (if scope.Schema.IsTimed then
                         100
                     else
                         choices.Pick [ 100; 100; 50 ])
            if scope.Schema.Extras.Chain.IsSome && choices.Chance 70 then
                yield! List.init 2 (fun _ -> condition scope (Form.Binary BinaryOp.Extends))
            for r in scope.Schema.Records do
                if choices.Chance 10 then
                    $"(PUBLISHED [{fst scope.Locals.Head}, _, _] {r.Name})"
            for r in Messages.typesOf scope.Schema do
                if choices.Chance 10 then
                    $"(PUBLISHED [{fst scope.Locals.Head}, _, _] {r.Name})"
        ]

    let listed = if conditions.IsEmpty then [ "TRUE" ] else conditions
    let calls, declarations = listed |> List.map (named scope) |> List.unzip

    [
        yield! List.concat declarations
        $"""INVARIANT Probes : {{ SEQ{{ {String.concat ", " calls} }} | {generators} }} != {{ SEQ{{}} }}"""
    ]
    |> String.concat "\n"

/// A condition that some run may or may not reach.
let reachable (outer: Scope) : string =
    let choices = outer.Choices

    let generators, scope =
        witnesses (enter Position.Invariant outer) (fun () -> "HONEST")

    let fact () : string =
        choices.TryPick(facts scope 100) |> Option.defaultValue "TRUE"

    $"REACHABLE Goal : EXISTS {generators} : {fact ()} && !{fact ()}"

let rec private formula (scope: Scope) (depth: int) : string =
    let choices = scope.Choices

    let atom () : string =
        match choices.TryPick(facts scope 100) with
        | Some fact when choices.Chance 65 && not (choices.Awaits [ Position.Temporal ]) ->
            if choices.Chance 25 then $"(!{fact})" else fact
        | _ -> root scope TBool (1 + choices.Below 2)

    let inner () : string = formula scope (depth - 1)
    let deep = if depth > 0 then 1 else 0

    let quantified () : string =
        let text, bound = node scope
        $"""({choices.Pick [ "FORALL"; "EXISTS" ]} {text} : {formula bound (depth - 1)})"""

    let named () : string =
        let name, t = choices.Fresh "x", choices.Pick scope.Schema.Scalars

        let rigid =
            { scope with
                Rights = scope.Rights.Remove Right.Global
            }

        $"(LET {name} = {expr rigid t 1} : {formula (bind [ name, t ] scope) (depth - 1)})"

    choices.Weighted
        [
            4, fun () -> $"(EVENTUALLY {atom ()})"
            4, fun () -> $"({atom ()} LEADSTO {atom ()})"
            1, fun () -> $"(ALWAYS {atom ()})"
            2, fun () -> $"(EVENTUALLY ALWAYS {atom ()})"
            1, fun () -> $"(ALWAYS EVENTUALLY {atom ()})"
            deep, fun () -> $"(!{inner ()})"
            2 * deep, fun () -> $"""({inner ()} {choices.Pick [ "&&"; "||"; "=>" ]} {inner ()})"""
            2 * deep, fun () -> $"""({atom ()} {choices.Pick [ "||"; "=>" ]} {inner ()})"""
            deep, quantified
            2 * deep, named
        ]
        ()

/// A temporal property. `inputs`: those that may be FAIR.
let temporal (outer: Scope) (inputs: string list) : string =
    let choices = outer.Choices

    let generators, scope =
        witnesses (enter Position.Temporal outer) (fun () -> choices.Pick [ "CORRECT"; "CORRECT"; "HONEST" ])

    let assumptions =
        [
            match "tick" :: "tock" :: inputs |> List.filter (fun _ -> choices.Chance 80) with
            | [] -> ()
            | fair -> "FAIR " + String.concat ", " fair
            if choices.Chance 20 then
                "EVENTUALLY TIMELY tick"
        ]

    let claim =
        match scope.Schema.Extras.Exchange with
        | Some exchange when choices.Chance(if scope.Schema.Extras.Loses then 60 else 15) ->
            let receiver, _ = scope.Locals |> List.find (snd >> (=) (TRole exchange.Receiver))
            $"(EVENTUALLY {receiver}.{Timing.heard})"
        | _ -> formula scope (choices.Weighted [ 8, 1; 1, 2 ])

    $"""PROPERTY Live {String.concat " " assumptions} : FORALL {generators} : {claim}"""

let private globalBound (scope: Scope) : string =
    let text, inner = node (enter Position.GlobalBound scope)

    let flag =
        inner.Schema.Nodes
        |> List.find (fun (r, _) -> TRole r = snd inner.Locals.Head)
        |> snd

    $"BOUND FORALL {text} : {root inner TBool 1} || !{fst inner.Locals.Head}.{fst (List.last flag)};"

let private bounds (scope: Scope) : string list =
    let choices = scope.Choices
    let role, variables = choices.Pick scope.Schema.Nodes

    let atNode =
        { enter Position.NodeBound scope with
            Role = role
            Variables = variables
        }

    [
        if choices.Awaits [ Position.NodeBound ] || choices.Chance 8 then
            $"BOUND {root atNode TBool 1} || !{fst (List.last variables)};"
        if choices.Awaits [ Position.GlobalBound ] || choices.Chance 15 then
            globalBound scope
        // A BOUND reaches one goal, and some goals always come with another.
        if choices.Awaits [ Position.GlobalBound ] then
            globalBound scope
    ]

/// The MODEL items that restrict the state space.
let restrictions (scope: Scope) (inputs: string list) (definesReads: bool) : string list =
    let choices = scope.Choices
    let schema = scope.Schema

    let define (f: Signature) : string =
        let inner = bind f.Parameters (enter Position.ExternDefinition scope)
        $"{call f.Name (List.map fst f.Parameters)} = {root inner f.Result 1};"

    [
        yield! bounds scope
        if choices.Awaits [ Position.Lies ] || choices.Chance 15 then
            let r = choices.Pick schema.Records
            let inner = bind [ "lie", r.Result ] (enter Position.Lies scope)
            $"LIES {r.Name} lie {{{{ WHERE {root inner TBool 2}; }}}}"
        for f in schema.Stateful @ schema.Reads @ schema.Pure do
            if
                f.Result <> digest
                && (choices.Awaits [ Position.ExternDefinition ]
                    || choices.Chance(if definesReads then 70 else 25))
            then
                define f
        choices.Weighted [ 6, "INT 0 .. 1;"; 2, "INT { 1 };"; 1, "INT 0 .. 2;" ]
        $"SEQ AT MOST 1; DEPTH {(if schema.Extras.Chain.IsSome then
                                     choices.Below 4 / 3
                                 else
                                     choices.Below 2)};"
        for input in inputs do
            if choices.Chance 15 then
                $"INPUT {input} AT MOST 2;"
        if choices.Chance 70 then
            "EXTERN FREE;"
        if choices.Chance 8 then
            choices.Pick [ "TIMELY tick;"; "TIMELY tick, tock EXCEPT 1;" ]
    ]
