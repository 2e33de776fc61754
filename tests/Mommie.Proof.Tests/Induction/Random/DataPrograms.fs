/// Random programs that compute with every kind of value, including partial operations.
///
/// Invariants come in pairs, `A => B` and `A => !B`. Once `A` is reachable at most one of them holds, so a
/// mistranslated operator or statement tends to prove the other.
module Mommie.Proof.Tests.Induction.DataPrograms

open System
open Mommie.Proof.Tests.Induction.Choices
open Mommie.Testing.Choices

/// The variables that a program may have, with their types and initial values.
let private variables: (string * string * string list) list =
    [
        "j", "Int", [ "0"; "1"; "-1"; "k" ]
        "b", "Bool", [ "FALSE"; "TRUE"; "ME == P" ]
        "c", "Colour", [ "Red"; "Green" ]
        "s", "SET<Int>", [ "{}"; "{}"; "{ 1 }" ]
        "m", "MAP<Int, Int>", [ "MAP{}"; "MAP{}"; "MAP{ 0: 1 }" ]
        "l", "SEQ<Int>", [ "SEQ{}"; "SEQ{ 1 }" ]
        "o", "OPTION<Int>", [ "NIL"; "NIL"; "SOME(0)" ]
        "e", "Pair", [ "Pair(0, FALSE)" ]
        "t", "(Int, Bool)", [ "(1, TRUE)" ]
        "w", "SET<Node>", [ "{}"; "{ ME }"; "S" ]
    ]

/// A sum and a key. Only the seeds from `Programs.firstAlgebraic` on have them, and with them MATCH, the order of tuples, GREATEST and LEAST.
let private algebraic: (string * string * string list) list =
    [
        "op", "Op", [ "Noop"; "Noop"; "Put(0, P)" ]
        "bal", "(Int, Node)", [ "(0, ME)"; "(1, P)" ]
    ]

/// What an expression may mention.
type private Scope =
    {
        Random: Random
        Variables: string list
        /// `r.` in an invariant
        Prefix: string
        Ints: string list
        Nodes: string list
        /// maps from issuers to integers
        Maps: string list
        /// whether an operation may be undefined
        IsPartial: bool
        /// makes quantified names unique
        Names: int ref
    }

let private fresh (scope: Scope) : string =
    scope.Names.Value <- scope.Names.Value + 1
    $"z{scope.Names.Value}"

/// One of the forms whose variable the program has; "" needs none, and "?" marks a partial operation.
let private form (scope: Scope) (forms: (string * (string -> string)) list) : string =
    let isAllowed (needs: string) =
        let variable = needs.TrimEnd '?'

        (variable = "" || List.contains variable scope.Variables)
        && (scope.IsPartial || variable = needs)

    let needs, build = forms |> List.filter (fst >> isAllowed) |> pick scope.Random
    build (scope.Prefix + needs.TrimEnd '?')

let private simple (scope: Scope) : string =
    let own = scope.Variables |> List.filter (fun v -> v = "i" || v = "j")

    pick
        scope.Random
        ([ "0"; "1"; "2" ]
         @ scope.Ints
         @ scope.Ints
         @ List.map ((+) scope.Prefix) (own @ own))

let rec private integer (scope: Scope) : string =
    let one () = simple scope
    let among = pick scope.Random
    let extremum = among [ "MIN"; "MAX" ]

    let ofQuorums =
        [
            for map in scope.Maps do
                let z = fresh scope
                "", (fun _ -> $"{extremum}({{ {map}[{z}] | {z} IN DOMAIN({map}) }})")
                "", (fun _ -> $"{extremum}({{ {map}[{z}] | {z} IN DOMAIN({map}) }})")
                "", (fun _ -> $"GET({map}, P, 2)")
                "?", (fun _ -> $"{map}[ME]")
        ]

    let choice (source: string) (keys: string -> string list) : string =
        let z = fresh scope
        $"""({among [ "GREATEST"; "LEAST" ]} {z} IN {source} BY {among (keys z)})"""

    let operator = among [ "+"; "-"; "*" ]
    let division = among [ "/ 2"; "% 2"; "/ -2"; "% 3" ]

    form
        scope
        (ofQuorums
         @ List.replicate 6 ("", (fun _ -> one ()))
         @ [
             "", (fun _ -> among [ "k"; "(-1)"; "COUNT(N)"; "COUNT(S)" ])
             "", (fun _ -> $"({one ()} + 1)")
             "", (fun _ -> $"({one ()} - 1)")
             "", (fun _ -> $"({one ()} {operator} {one ()})")
             "", (fun _ -> $"(({one ()} - 1) {division})")
             "", (fun _ -> $"(IF {comparison scope} THEN {one ()} ELSE {one ()})")
             "", (fun _ -> $"{extremum}({{ {one ()}, {one ()} }})")
             "?", (fun _ -> $"(2 / ({one ()} + k))")
             "s", (fun s -> $"COUNT({s})")
             "s", (fun s -> $"{extremum}({s} UNION {{ {one ()} }})")
             "s?", (fun s -> $"{extremum}({s})")
             "s?", (fun s -> let z = fresh scope in $"(CHOOSE {z} IN {s} : {z} >= {one ()})")
             "m", (fun m -> $"GET({m}, {one ()}, {one ()})")
             "m", (fun m -> let key = one () in $"(IF {key} IN DOMAIN({m}) THEN {m}[{key}] ELSE 0)")
             "m?", (fun m -> $"{m}[{one ()}]")
             "l", (fun l -> $"LEN({l})")
             "l", (fun l -> $"(IF LEN({l}) > 0 THEN {l}[0] ELSE 2)")
             "l?", (fun l -> $"{l}[{one ()}]")
             "o", (fun o -> $"(IF {o} == NIL THEN {one ()} ELSE VALUE({o}))")
             "o?", (fun o -> $"VALUE({o})")
             "e", (fun e -> $"{e}.a")
             "t", (fun t -> $"{t}.1")
             "w", (fun w -> $"COUNT({w})")
             "op", (fun op -> let z = fresh scope in $"(MATCH {op} {{ Put({z}, _): {z}, ELSE: {one ()} }})")
             "op", (fun op -> let z = fresh scope in $"(MATCH {op} {{ Noop: 2, Put: {one ()}, Drop({z}): {z}.a }})")
             "bal", (fun b -> choice $"{{ {b}, ({one ()}, P) }}" (fun z -> [ z; $"{z}.2, -{z}.1" ]) + ".1")
             "bal", (fun b -> choice $"{{ {b}.1, {one ()} }}" (fun z -> [ $"-{z}"; $"{z} %% 2, {z}" ]))
             "bal?", (fun b -> choice $"({b}.1 .. {one ()})" (fun z -> [ z; $"{z} / 2" ]))
         ])

and private comparison (scope: Scope) : string =
    let operator = pick scope.Random [ "=="; "!="; "<"; "<="; ">"; ">=" ]
    $"{simple scope} {operator} {simple scope}"

let private node (scope: Scope) : string = pick scope.Random ("P" :: scope.Nodes)

let private set (scope: Scope) : string =
    let one () = simple scope
    let z = fresh scope

    form
        scope
        [
            "", (fun _ -> $"{{ {integer scope} }}")
            "", (fun _ -> $"{{ {one ()}, {one ()} }}")
            "", (fun _ -> $"({one ()} .. 2)")
            "s", id
            "s", (fun s -> $"({s} UNION {{ {integer scope} }})")
            "s", (fun s -> $"({s} UNION {{ {one ()} }})")
            "s", (fun s -> $"({s} MINUS {{ {one ()} }})")
            "s", (fun s -> $"({s} INTERSECT {{ {one ()}, {one ()} }})")
            "s", (fun s -> $"{{ {z} | {z} IN {s}, {z} > {one ()} }}")
            "s", (fun s -> $"{{ {z} + 1 | {z} IN {s} }}")
            "m", (fun m -> $"DOMAIN({m})")
            "m", (fun m -> $"{{ {m}[{z}] | {z} IN DOMAIN({m}) }}")
        ]

let private condition (scope: Scope) : string =
    let one () = simple scope
    let operator = pick scope.Random [ "=="; "=="; "<"; "<="; ">"; ">=" ]
    let quantifier = pick scope.Random [ "FORALL"; "EXISTS" ]
    let z = fresh scope

    let formula =
        form
            scope
            (List.replicate 3 ("i", (fun i -> $"{i} {operator} {integer scope}"))
             @ [
                 "", (fun _ -> $"{integer scope} {operator} {one ()}")
                 "", (fun _ -> pick scope.Random [ $"g({one ()})"; $"{node scope} IN S"; $"{node scope} == P" ])
                 "j", (fun j -> $"{j} {operator} {integer scope}")
                 "j", (fun j -> $"{j} {operator} {one ()}")
                 "b", id
                 "b", (fun b -> $"{b} == ({comparison scope})")
                 "c", (fun c -> c + " == " + pick scope.Random [ "Red"; "Green"; "Blue" ])
                 "c", (fun c -> c + " != " + pick scope.Random [ "Red"; "Green"; "Blue" ])
                 "s", (fun s -> $"{one ()} IN {s}")
                 "s", (fun s -> $"{s} == {{}}")
                 "s", (fun s -> $"{s} SUBSETEQ {set scope}")
                 "s", (fun s -> $"{quantifier} {z} IN {s} : {z} {operator} {one ()}")
                 "m", (fun m -> $"{one ()} IN DOMAIN({m})")
                 "m", (fun m -> $"{quantifier} {z} IN DOMAIN({m}) : {m}[{z}] {operator} {one ()}")
                 "m", (fun m -> $"{m} == MAP{{ {one ()}: {one ()} }}")
                 "l", (fun l -> $"LEN({l}) {operator} {one ()}")
                 "l", (fun l -> $"{l} == SEQ{{ {one ()} }}")
                 "l", (fun l -> $"{quantifier} {z} IN DOMAIN({l}) : {l}[{z}] {operator} {one ()}")
                 "o", (fun o -> $"{o} == NIL")
                 "o", (fun o -> $"{o} == SOME({one ()})")
                 "e", (fun e -> $"{e}.yes")
                 "e", (fun e -> $"{e} == Pair({one ()}, TRUE)")
                 "t", (fun t -> $"{t}.2")
                 "t", (fun t -> $"{t} == ({one ()}, TRUE)")
                 "w", (fun w -> $"{node scope} IN {w}")
                 "w", (fun w -> $"{w} SUBSETEQ S")
                 "w", (fun w -> $"{w} == N")
                 "op", (fun op -> $"{op} == " + pick scope.Random [ "Noop"; $"Put({one ()}, {node scope})" ])
                 "op", (fun op -> $"MATCH {op} {{ Put(_, {z}): {z} == {node scope}, ELSE: {comparison scope} }}")
                 "op", (fun op -> $"MATCH {op} {{ Drop({z}): {z}.yes, Put: TRUE, Noop: FALSE }}")
                 "bal", (fun b -> $"{b} {operator} ({one ()}, {node scope})")
                 "bal", (fun b -> $"({one ()}, {b}) {operator} ({one ()}, ({one ()}, {node scope}))")
                 "bal", (fun b -> $"({b}.1, {one ()}) {operator} ({one ()}, {integer scope})")
             ])

    $"({formula})"

let private known (scope: Scope) : string =
    let issuer = pick scope.Random [ "_"; "P"; "ME"; "N >= 2"; "S >= 1" ]
    $"[{issuer}, ME, NOONE] X" + pick scope.Random [ ""; $"({simple scope})" ]

let private assignment (scope: Scope) : string =
    let one () = simple scope
    let among = pick scope.Random
    let z = fresh scope

    match pick scope.Random scope.Variables with
    | "b" ->
        among
            [
                $"b <- {condition scope};"
                "b <- !b;"
                $"Bool {z} <- ask({one ()}); b <- {z};"
            ]
    | "c" -> "c <- " + among [ "Green;"; "Blue;"; "IF c == Red THEN Green ELSE Red;" ]
    | "s" when chance scope.Random 10 -> $"s <- {{ {z}.a | KNOWN [_, ME, NOONE] X {z} }};"
    | "s" -> $"s <- {set scope};"
    | "m" when chance scope.Random 70 -> $"m[{one ()}] <- {integer scope};"
    | "m" ->
        among
            [
                $"m <- MAP{{ {z}: {one ()} | {z} IN {set scope} }};"
                $"m <- MAP{{ {one ()}: {one ()} }};"
            ]
    | "l" ->
        "l <- "
        + among
            [
                $"APPEND(l, {one ()});"
                $"SEQ{{ {one ()} }};"
                "CONCAT(l, l);"
                "SLICE(l, 1, 3);"
            ]
    | "o" -> "o <- " + among [ "NIL;"; $"SOME({integer scope});"; $"SOME({one ()});" ]
    | "e" ->
        "e <- "
        + among [ $"Pair({integer scope}, {condition scope});"; $"e WITH {{ a = {one ()} }};" ]
    | "t" -> $"t <- ({one ()}, {condition scope});"
    | "op" ->
        "op <- "
        + among
            [
                "Noop;"
                $"Put({integer scope}, {node scope});"
                $"Drop(Pair({one ()}, {condition scope}));"
            ]
    | "bal" when chance scope.Random 50 -> $"bal <- ({integer scope}, {node scope});"
    | "bal" -> $"bal <- GREATEST {z} IN {{ bal, ({one ()}, {node scope}) }} BY {z};"
    | "w" ->
        "w <- "
        + among [ $"w UNION {{ {node scope} }};"; $"w MINUS {{ {node scope} }};"; "N;" ]
    | variable -> $"{variable} <- {integer scope};"

let private publish (scope: Scope) : string =
    let verifiers = pick scope.Random [ "N"; "N"; "N"; "S"; node scope ]
    $"PUBLISH [ME, {verifiers}, NOONE] X({integer scope});"

let rec private statement (scope: Scope) : string =
    let z = fresh scope

    let inner =
        { scope with
            Ints = z :: z :: scope.Ints
        }

    let has (variable: string) = List.contains variable scope.Variables

    match scope.Random.Next 20 with
    | 0
    | 1 -> $"IF ({condition scope}) {{ {statement scope} }} ELSE {{ {assignment scope} }}"
    | 2 -> $"IF ({condition scope}) {{ {assignment scope} {assignment scope} }}"
    | 3 -> $"IF (KNOWN {known scope}) {{ {assignment scope} }} ELSE {{ {assignment scope} }}"
    | 4 -> $"Int {z} <- {integer scope}; {assignment scope} {assignment inner}"
    | 5 -> $"FOREACH ({z} IN {set scope}) {{ PUBLISH [ME, N, NOONE] X({z}); }}"
    | 6 when has "l" -> $"FOREACH ({z} IN l) {{ {assignment inner} }}"
    | 6 when has "m" -> $"FOREACH ({z} IN {set scope}) {{ m[{z}] <- {simple inner}; }}"
    | 6 -> $"FOREACH ({z} IN {set scope}) {{ i <- i + 1; }}"
    | 7 when scope.IsPartial -> $"ASSERT {condition scope} || {condition scope};"
    | 8
    | 9
    | 10 -> publish scope
    | 11
    | 12
    | 13 when has "op" ->
        $"MATCH op {{ Put({z}, _) {{ {assignment scope} {assignment inner} }} Noop {{ }} ELSE {{ {assignment scope} }} }}"
    | _ -> assignment scope

let private trigger (scope: Scope) (index: int) : string * Scope =
    let reading (value: string) = { scope with Ints = [ value ] }

    let size =
        pick scope.Random [ "N >= 1"; "N >= 2"; "S >= 1"; "N >= COUNT(N) / 2 + 1" ]

    match scope.Random.Next(if index = 0 then 3 else 8) with
    | 0 -> "", scope
    | 1 when index < 2 -> $"ON go{index}(v)", reading "v"
    | 1
    | 2 -> $"FOR Int v IN {set scope}", reading "v"
    | 3 ->
        "WHEN [p N == 1, ME, NOONE] X x",
        { reading "x.a" with
            Nodes = [ "ME"; "p" ]
        }
    | 4 -> "WHEN [P, ME, NOONE] X x", reading "x.a"
    | 5 -> $"WHEN [{size}, ME, NOONE] X x", reading "x.a"
    | 6 -> $"WHEN [_, ME, NOONE] X x {{{{ WHERE x.a >= {simple scope}; }}}}", reading "x.a"
    | _ -> $"WHEN [q {size.Replace('S', 'N')}, ME, NOONE] X {{{{ a == *said; }}}}", { scope with Maps = [ "said" ] }

let private transition (outer: Scope) (index: int) : string =
    let random = outer.Random
    let head, scope = trigger outer index

    let guards =
        [
            if chance random 85 then
                $"step == {index}"
            if chance random 30 then
                condition scope
            if chance random 15 then
                pick random [ "KNOWN "; "!KNOWN " ] + known scope
        ]

    let guard =
        if guards.IsEmpty then
            ""
        else
            " WHERE " + String.concat " && " guards

    let timeout =
        if chance random 10 then
            $" UNLESS {known scope} WITHIN d"
        else
            ""

    let body =
        List.init (1 + random.Next 3) (fun _ -> statement scope)
        @ [
            if index = 0 && chance random 60 then
                publish scope
        ]
        |> String.concat "\n    "

    $"  TRANSITION T{index} {head}{guard}{timeout}\n  @@{{\n    {body}\n    step <- {index + 1};\n  @@}}\n"

let private claims (outer: Scope) (steps: int) : string list =
    let random = outer.Random

    let scope =
        { outer with
            Prefix = "r."
            Nodes = [ "r" ]
            IsPartial = outer.IsPartial && chance random 30
        }

    let premise, inner =
        match random.Next 8 with
        | 0 -> "FORALL y IN { x | PUBLISHED [r, _, _] X x } :", { scope with Ints = [ "y.a"; "y.a" ] }
        | 1 -> $"FORALL u IN HONEST(N) : r.step == {steps} && u.step == {steps} =>", { scope with Ints = [ "u.i" ] }
        | _ -> $"r.step == {1 + random.Next steps} =>", scope

    let conclusion =
        if chance random 15 then
            "(PUBLISHED [" + pick random [ "_"; "r"; "P" ] + $", _, _] X({simple inner}))"
        else
            condition inner

    [
        for sign in [ ""; "!" ] -> $"FORALL r IN HONEST(N) : {premise} {sign}{conclusion}"
    ]

/// The program of a seed.
let generate (seed: int) : string =
    let random = Random seed

    let isAlgebraic = seed >= Mommie.Testing.Random.Programs.firstAlgebraic

    let chosen =
        ("i", "Int", [ "0"; "0"; "1" ])
        :: several random (1 + random.Next 2) (if isAlgebraic then algebraic else variables)

    let sum =
        if isAlgebraic then
            " ENUM Op { Put(Int a, Node by), Drop(Pair a), Noop }"
        else
            ""

    let scope =
        {
            Random = random
            Variables = [ for name, _, _ in chosen -> name ]
            Prefix = ""
            Ints = []
            Nodes = [ "ME" ]
            Maps = []
            IsPartial = chance random 25
            Names = ref 0
        }

    let steps = 2 + random.Next 2

    let faults =
        pick random [ "N BYZANTINE AT MOST 1"; "S BYZANTINE"; "N CRASH"; "N CRASH" ]

    let assumption =
        pick random [ "k >= 0"; "k >= 1"; "k <= 1"; "COUNT(S) >= 1"; "P IN S" ]

    let members =
        [
            for name, declared, initial in chosen do
                $"  VAR {declared} {name} <- {pick random initial};\n"
            if chance random 15 then
                $"  INIT @@{{ {statement scope} @@}}\n"
            for index in 0 .. steps - 1 do
                transition scope index
        ]

    $$"""PROGRAM Data
ROLE Node N;
ROLE Member S SUBSET OF N;
CONST Int k;
CONST Node P;
ASSUME {{assumption}};
FAULTS { {{faults}}; }
ENUM Colour { Red, Green, Blue }{{sum}}
RECORD X { Int a; }
RECORD Pair { Int a; Bool yes; }
EXTERN PURE Bool g(Int n);
EXTERN Bool ask(Int n);
DURATION d;
NODE Node IN N {
  INPUT go0(Int n);
  INPUT go1(Int n);
  VAR Int step <- 0;
{{String.concat "" members}}}
{{invariants (List.init 2 (fun _ -> claims scope steps) |> List.concat)}}
MODEL one { N = { n1 }; S = { n1 }; P = n1; k = 1; INT -1 .. 2; g(n) = n > 0; }
MODEL two { N = { n1, n2 }; S = { n2 }; P = n2; k = 1; g(n) = n == 0; }
"""
