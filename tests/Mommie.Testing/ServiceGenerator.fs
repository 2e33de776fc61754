/// Random programs with what services use: EVERY, FOREACH over a sequence, CONCAT, SLICE and GET.
module Mommie.Testing.ServiceGenerator

open System
open System.Text.RegularExpressions
open Mommie.Testing.Choices

/// An Int between 0 and 2, if n is.
let private number (r: Random) : string =
    pick r [ "0"; "1"; "n"; "GET(table, n, 1)"; "GET(table, 0, n)" ]

/// A sequence of at most two such Ints.
let rec private sequence (r: Random) (depth: int) : string =
    match r.Next(if depth = 0 then 3 else 6) with
    | 0 -> "log"
    | 1 -> $"SEQ{{{number r}, {number r}}}"
    | 2 -> $"SEQ{{{number r}}}"
    | 3 ->
        $"""SLICE({sequence r (depth - 1)}, {pick r [ "-1"; "1"; "n"; "3" ]}, {pick r [ "-1"; "1"; "2"; "n"; "5" ]})"""
    | _ ->
        let bounds = pick r [ "0, 2"; "1, 3"; "n - 1, n + 1" ]
        $"SLICE(CONCAT({sequence r (depth - 1)}, {sequence r (depth - 1)}), {bounds})"

/// A statement whose effect depends on the order of the values that `element` takes.
let private step (r: Random) (element: string) : string =
    pick
        r
        [
            $"n <- {element};"
            $"table[{element}] <- n; n <- {element};"
            $"log <- SLICE(CONCAT(SEQ{{{element}}}, log), 0, 2);"
            $"IF ({element} > n) {{ p <- !p; }} ELSE {{ s <- {{ {element} }}; }}"
            $"PUBLISH [ME, R, NOONE] X(GET(table, n, {element}));"
        ]

let private body (r: Random) (name: string) (old: string) : string =
    let element = "element" + name

    match r.Next 6 with
    | 0
    | 1 -> $"FOREACH ({element} IN {sequence r 2}) {{ {old} {step r element} }}"
    | 2 -> $"{old} FOREACH ({element} IN {sequence r 1}) {{ {step r element} {step r element} }}"
    | 3 -> $"{old} IF (!p) {{ FOREACH ({element} IN {sequence r 1}) {{ {step r element} }} }}"
    | 4 -> $"log <- {sequence r 2}; {old} n <- LEN(log);"
    | _ -> old

let private transition (r: Random) (m: Match) : string =
    let name, trigger, old = m.Groups[1].Value, m.Groups[2].Value, m.Groups[3].Value

    // A periodic call of a stateful EXTERN would make the history infinite.
    let mayRepeat =
        not (trigger.Contains "WITHIN" || Regex.IsMatch(old, @"\b(f|toss)\("))

    let timing = if mayRepeat && r.Next 5 < 3 then "  EVERY d\n" else ""
    $"  TRANSITION {name}\n{trigger}{timing}  @@{{ {body r name old} @@}}"

/// Adds these constructs to a random program with the variables p, n and s and the record X.
let extend (seed: int) (program: string) : string =
    Regex
        .Replace(program, @"  TRANSITION (\w+)\n([^@]*)  @@\{ ([^@]*) @@\}", transition (Random(seed + 1)))
        .Replace(
            "  VAR Int n <- 0;\n",
            "  VAR Int n <- 0;\n  VAR SEQ<Int> log <- SEQ{1, 0};\n  VAR MAP<Int, Int> table <- MAP{};\n"
        )

/// The program of a seed.
let generate (seed: int) : string = extend seed (Generator.generate seed)

/// What the corpus must contain.
let features: (string * Generator.Feature) list =
    [
        "EVERY", "EVERY"
        "EVERY with a pattern", "WHEN.*EVERY"
        "FOREACH over a sequence", @"FOREACH \(element"
        "a chosen result in such a loop", @"FOREACH \(element.*\b(f|toss)\("
        "CONCAT", "CONCAT"
        "SLICE", "SLICE"
        "GET", "GET"
    ]
    |> List.map (fun (name, text) -> name, Generator.InTransition(Regex(text, RegexOptions.Singleline)))
