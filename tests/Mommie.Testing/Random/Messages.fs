/// Chooses the LINKs of a program, and writes what sends and takes their messages. A program without any takes no draw here.
module internal Mommie.Testing.Random.Messages

open Mommie.Core.Model.Types
open Mommie.Testing.Random.Constructs
open Mommie.Testing.Random.Scope

/// The variable in which a node records its last two messages, as digits in base 4. It makes their order and number observable.
let trail: string = "trail"

/// The schema with one or two linked types.
let declare (choices: Choices) (schema: Schema) : Schema =
    let record (name: string) (fields: Type list) : Signature =
        {
            Name = name
            Parameters = [ for t in fields -> name.ToLowerInvariant() + "1", t ]
            Result = TRecord name
        }

    let first =
        let sums = [ for sum in List.truncate 1 schema.Extras.Sums -> 27, sum ]
        record "Msg" [ choices.Weighted([ 6, TBool; 2, TInt; 1, TRole "Alpha" ] @ sums) ]

    let second = record "Note" []

    let groups =
        choices.Weighted [ 3, [ [ first ] ]; 4, [ [ first; second ] ]; 2, [ [ first ]; [ second ] ] ]

    { schema with
        Extras =
            { schema.Extras with
                Links = [ for types in groups -> types, choices.Chance 60 ]
            }
    }

/// The linked types.
let typesOf (schema: Schema) : Signature list = List.collect fst schema.Extras.Links

/// Their RECORDs and LINKs.
let declarations (schema: Schema) : string list =
    [
        for r in typesOf schema do
            $"""RECORD {r.Name} {{ {parameters r.Parameters |> List.map (fun p -> p + "; ") |> String.concat ""}}}"""
        for types, isOrdered in schema.Extras.Links do
            $"""LINK {types |> List.map _.Name |> String.concat ", "}{(if isOrdered then "" else " UNORDERED")};"""
    ]

/// True with this probability, in a program with links.
let chance (scope: Scope) (percent: int) : bool =
    not scope.Schema.Extras.Links.IsEmpty && scope.Choices.Chance percent

/// A PUBLISH of a linked type.
let send (outer: Scope) : string =
    let scope = enter Position.Publish outer
    let choices = scope.Choices
    let r = choices.Pick(typesOf scope.Schema)

    let verifiers =
        choices.Weighted
            [
                4, fun () -> "A UNION B"
                4, fun () -> (roleOf scope.Schema (fst (choices.Pick scope.Schema.Nodes))).Set
                1, fun () -> "ME"
                2, fun () -> Expressions.expr scope (TRole (choices.Pick scope.Schema.Roles).Name) 0
            ]
            ()

    let fields =
        [ for _, t in r.Parameters -> Expressions.expr scope t (choices.Below 2) ]

    $"PUBLISH [ME, {verifiers}, NOONE] {call r.Name fields};"

let private recording (binder: string) (r: Signature) : string =
    let digit =
        match r.Parameters with
        | (name, TBool) :: _ -> $"(IF {binder}.{name} THEN 1 ELSE 2)"
        | (name, TInt) :: _ -> $"(IF {binder}.{name} == 0 THEN 1 ELSE 2)"
        | (name, TSum(_, first :: _)) :: _ -> $"(MATCH {binder}.{name} {{ {first.Label}: 1, ELSE: 2 }})"
        | (name, _) :: _ -> $"(IF {binder}.{name} IN (({{ ME }} UNION A) INTERSECT ({{ ME }} UNION B)) THEN 1 ELSE 2)"
        | [] -> "3"

    $"{trail} <- 4 * ({trail} %% 4) + {digit};"

/// A pattern that takes a message, the scope with its names, and the statement that records the message.
let take (outer: Scope) : string * Scope * string =
    let scope = enter Position.Trigger outer
    let choices = scope.Choices
    let r, role = choices.Pick(typesOf scope.Schema), choices.Pick scope.Schema.Roles
    let binder, from = choices.Fresh "m", choices.Fresh "p"

    let issuer, issuers =
        choices.Weighted
            [
                12, ("_", [])
                5, ($"{from} IN {role.Set} == 1", [ from, TRole role.Name ])
                1, ("ME", [])
            ]

    let fields = [ for name, t in r.Parameters -> $"{binder}.{name}", t ]

    let constraints =
        match r.Parameters with
        | (name, t) :: _ when choices.Chance 15 -> $" {{{{ {name} == {Expressions.expr scope t 0}; }}}}"
        | _ -> ""

    $"[{issuer}, ME, NOONE] {r.Name} {binder}{constraints}", bind (issuers @ fields) scope, recording binder r

/// The bits of a node's trail.
let observations (schema: Schema) (node: string) : string list =
    [
        if not schema.Extras.Links.IsEmpty then
            for bit in [ 1; 2; 4; 8 ] do
                $"({node}.{trail} / {bit} %% 2 == 1)"
    ]

/// Often a transition that takes every message of a type, so that few links block.
let takers (scope: Scope) : string list =
    [
        for r in typesOf scope.Schema do
            if scope.Choices.Chance 65 then
                let binder = scope.Choices.Fresh "m"
                $"""TRANSITION {scope.Choices.Fresh "T"} WHEN [_, ME, NOONE] {r.Name} {binder} @@{{ {recording binder r} @@}}"""
    ]

/// Sometimes the MODEL's items for losses, and for a cut. A program with EVERY may need that.
let items (choices: Choices) (schema: Schema) (isPeriodic: bool) : string list =
    [
        if not schema.Extras.Links.IsEmpty then
            if not schema.Extras.Loses && choices.Chance 15 then
                "LOSSES AT MOST 1;"

            if isPeriodic || choices.Chance 12 then
                let drawn = choices.Below 6
                $"""LINK AT MOST {1 + drawn % 3}{(if drawn < 3 then "" else " PER VERIFIER")};"""
    ]
