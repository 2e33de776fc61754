/// Programs with strings, names and constants as people write them: texts beyond ASCII, names that TLA+, its configurations or Java's modules use for something,
/// constants of every type.
module Mommie.Checking.Tests.NamedGenerator

open System
open System.Text.RegularExpressions
open Mommie.Testing
open Mommie.Testing.Choices

let private chance (r: Random) percent = r.Next 100 < percent

let private shuffled (r: Random) (xs: 'a list) =
    let items = Array.ofList xs
    r.Shuffle items
    List.ofArray items

let private words (text: string) =
    text.Split([| ' '; '\n' |], StringSplitOptions.RemoveEmptyEntries)
    |> List.ofArray

/// Words of a configuration of TLC's.
let private configuration =
    words
        "VIEW NEXT ALIAS SYMMETRY CONSTRAINT CONSTRAINTS ACTION_CONSTRAINT ACTION_CONSTRAINTS INVARIANTS PROPERTIES SPECIFICATION POSTCONDITION CHECK_DEADLOCK CONSTANT CONSTANTS"

/// Words of TLA+, of its standard modules, and what a module of ours defines.
let private tla =
    words
        "CASE EXCEPT EXTENDS LOCAL STATE ACTION VARIABLE VARIABLES MODULE LAMBDA ENABLED UNCHANGED INSTANCE ASSUMPTION THEOREM BOOLEAN STRING Next Init Spec vars Nat Seq Append Len Head Tail Cardinality Permutations Any Print ToString self byz externs Principals TheOnly Crash Bound fired published known lie b MC_x empty free"

/// Modules for which TLC has methods in Java, and such methods.
let private java =
    words
        "Bags EmptyBag SetToBag Json ToJson TLCExt Strings Randomization RandomSubset TransitiveClosure Warshall Functions Range"

let private usual =
    words
        "a_1 b_1 c_2 r_1 x_y view_no seq_no _tmp n_tmp WF_x SF_ready x' x'' x_prime is_ready node1 node2 R2D2 i18n utf8 x_ y_ z_0 Ab_c T_1 T_2 q q_ q1 k_ v2 leader epoch"

let private texts =
    [
        "z"
        "ź"
        "a"
        "š"
        "š!"
        "Zoë"
        "Zoe"
        "日本"
        "本日"
        "😀"
        "😁"
        "é"
        "e\u0301"
        @"\u017A"
        @"C:\users"
        @"tail\"
        ""
        "x = y"
        "<<1, 2>>"
        "/\\ x = 1"
        "TRUE"
        "free"
        "7"
        "it's {so}"
        "none"
        "None"
        "a\tb"
        "µ"
        "5 €"
        "\u00a0"
    ]

/// The program of a seed.
let generate (seed: int) : string =
    let r = Random(seed * 37 + 5)

    let mutable names =
        shuffled
            r
            (List.truncate 6 (shuffled r configuration)
             @ List.truncate 10 (shuffled r tla)
             @ List.truncate 5 (shuffled r java)
             @ usual)

    let name () =
        let first = List.head names
        names <- List.tail names
        first

    let literals = List.truncate 4 (shuffled r texts)
    let text () = $"\"{pick r literals}\""

    let program, role, set, record, opaque, enum =
        name (), name (), name (), name (), name (), name ()

    let field, count = name (), name ()
    let red, green = name (), name ()
    let p, q = name (), name ()
    let v, w = name (), name ()

    /// type, value in the MODEL, conditions, strings
    let constants =
        [
            "String", text (), (fun c -> $"{c} != {text ()}"), Some id
            "Int", "2", (fun c -> $"{c} > 1"), None
            "Bool", "TRUE", id, None
            $"SET<String>", $"{{ {text ()}, {text ()} }}", (fun c -> $"{text ()} IN {c}"), None
            "SEQ<String>", $"SEQ{{ {text ()}, {text ()} }}", (fun c -> $"{c}[1] == {text ()}"), Some(fun c -> $"{c}[0]")
            "OPTION<String>", $"SOME({text ()})", (fun c -> $"{c} == SOME({text ()})"), Some(fun c -> $"VALUE({c})")
            "MAP<String, Int>",
            $"MAP{{ \"{literals[0]}\": 1, \"{literals[1]}\": 2 }}",
            (fun c -> $"{c}[\"{literals[0]}\"] == 1"),
            None
            "(Int, String)", $"(1, {text ()})", (fun c -> $"{c}.1 == 1"), Some(fun c -> $"{c}.2")
            record, $"{record}({text ()}, 1)", (fun c -> $"{c}.{count} == 1"), Some(fun c -> $"{c}.{field}")
            enum, red, (fun c -> $"{c} != {green}"), None
            opaque, v, (fun c -> $"{c} == {c}"), None
            $"SET<{opaque}>", $"{{ {v}, {w} }}", (fun c -> $"COUNT({c}) == 2"), None
            role, p, (fun c -> $"{c} IN {set}"), None
            $"SET<{role}>", $"{{ {q} }}", (fun c -> $"{c} SUBSETEQ {set}"), None
        ]
        |> shuffled r
        |> List.truncate (4 + r.Next 3)
        |> List.map (fun (t, value, condition, text) -> t, name (), value, condition, text)

    let said () =
        let ofConstants =
            constants
            |> List.choose (fun (_, c, _, _, text) -> text |> Option.map (fun f -> f c))

        if ofConstants.IsEmpty || chance r 60 then
            text ()
        else
            pick r ofConstants

    let constant () =
        let _, c, _, condition, _ = pick r constants
        condition c

    let s, n, seen, map, colour, held, who =
        name (), name (), name (), name (), name (), name (), name ()

    let input, x, m = name (), name (), name ()

    let bodies =
        [
            $"ON {input}({x})", $"{s} <- {x};"
            $"FOR String {x} IN {{ {said ()}, {said ()} }}", $"{s} <- {x}; {n} <- {n} + 1;"
            $"WHERE {s} == {said ()}", $"{n} <- {n} + 1; {map}[{s}] <- {n};"
            $"WHERE {constant ()}", $"{seen} <- {seen} UNION {{ {said ()} }};"
            $"WHERE {colour} == {red}", $"{colour} <- {green}; {s} <- {said ()};"
            $"WHERE {n} == {r.Next 2}", $"{n} <- {n} + 1; PUBLISH [ME, {set}, NOONE] {record}({said ()}, {n});"
            $"WHEN [{x} {set} == 1, ME, NOONE] {record} {m}", $"{who} <- {x}; {seen} <- {seen} UNION {{ {m}.{field} }};"
            $"WHEN [_, ME, NOONE] {record} {m} {{{{ {field} == {said ()}; }}}}", $"{map}[{m}.{field}] <- {m}.{count};"
            $"WHERE {held} == NIL",
            (match constants |> List.tryFind (fun (t, _, _, _, _) -> t = opaque) with
             | Some(_, c, _, _, _) -> $"{held} <- SOME({c});"
             | None -> $"{n} <- {n} + 1;")
        ]

    let transitions =
        shuffled r bodies
        |> List.truncate (2 + r.Next 3)
        |> List.map (fun (trigger, body) -> $"  TRANSITION {name ()}\n  {trigger}\n  @@{{ {body} @@}}\n")

    let one = name ()

    let asked =
        [
            $"{one}.{s} != {text ()}"
            $"{one}.{s} != {text ()}"
            $"!({text ()} IN {one}.{seen})"
            $"COUNT({one}.{seen}) <= 1"
            $"COUNT({one}.{seen}) <= 2"
            $"!({text ()} IN DOMAIN({one}.{map}))"
            $"{one}.{n} <= {1 + r.Next 3}"
            $"({one}.{colour} == {green} => {one}.{s} != {text ()})"
            $"{one}.{held} == NIL"
            $"{one}.{who} == {one}"
        ]

    let invariants =
        [
            for _ in 0 .. r.Next 3 do
                $"INVARIANT {name ()} : FORALL {one} IN HONEST({set}) : {pick r asked}"
            if chance r 25 then
                $"INVARIANT {name ()} : {constant ()}"
        ]
        |> shuffled r

    String.concat
        "\n"
        [
            $"PROGRAM {program}"
            $"ROLE {role} {set};"
            $"TYPE {opaque};"
            $"ENUM {enum} {{ {red}, {green} }}"
            if chance r 15 then
                $"FAULTS {{ {set} BYZANTINE AT MOST 1; }}"
            for t, c, _, _, _ in constants do
                $"CONST {t} {c};"
            $"RECORD {record} {{ String {field}; Int {count}; }}"
            $"NODE {role} IN {set} {{"
            $"  VAR String {s} <- {text ()};"
            $"  VAR Int {n} <- 0;"
            $"  VAR SET<String> {seen} <- {{}};"
            $"  VAR MAP<String, Int> {map} <- MAP{{}};"
            $"  VAR {enum} {colour} <- {red};"
            $"  VAR OPTION<{opaque}> {held} <- NIL;"
            $"  VAR {role} {who} <- ME;"
            $"  INPUT {input}(String {name ()});\n"
            String.concat "\n" transitions + "}"
            yield! invariants
            $"MODEL {name ()} {{"
            $"  {set} = {{{p}, {q}}};"
            $"  {opaque} = {{{v}, {w}}};"
            for _, c, value, _, _ in constants do
                $"  {c} = {value};"
            $"  BOUND {n} <= 2;"
            "}"
            ""
        ]

/// What the programs must contain.
let features: (string * Generator.Feature) list =
    let whole (pattern: string) =
        Generator.InModel(fun program -> Regex.IsMatch(program, pattern, RegexOptions.Singleline))

    let called kind (names: string list) =
        whole (kind + " (" + String.concat "|" (names |> List.map Regex.Escape) + @")\b")

    [
        "a text beyond ASCII", whole "\"[^\"]*[^\x00-\x7f][^\"]*\""
        "a text like an escape", whole @"\\u"
        "an invariant called like a word of the configuration", called "INVARIANT" configuration
        "a constant called like a word of the configuration", called "CONST [^;]*" configuration
        "a variable called like a word of TLA+", called "VAR [^;]*" tla
        "a program called like a module in Java", called "PROGRAM" java
        "an underscore behind one letter", whole @"= \{\w_\w*, "
        "an invariant over constants", whole "INVARIANT \\S+ : (?!FORALL)"
        "liars", whole "BYZANTINE"
    ]
    @ [
        for t in [ "String"; "Int"; "Bool"; "SET<"; "SEQ<"; "OPTION<"; "MAP<"; "\\(Int" ] do
            $"a constant of type {t}", whole ("CONST " + t)
    ]
