/// Random programs that cite, with a temporal property: `u` tells `v`, which passes a note on to `w`.
module Mommie.Checking.Tests.CiteGenerator

open System
open Mommie.Checking.Tests.Programs
open Mommie.Testing.Choices

let private sometimes (r: Random) (percent: int) (text: string) : string =
    if r.Next 100 < percent then text else ""

let private citation (r: Random) : string =
    pick
        r
        [
            "[_, _, R] X"
            "[_, _, R] X"
            "[_, _, _] X"
            "[U, ME, R] X"
            "[R >= 2, _, R] X {{ a == 0; }}"
            "[ALL { U, V }, _, R] X {{ a == *; }}"
            "FORALL j IN 0 .. n, i IN { U } : [i, _, R] X(j)"
            "[_, _, R] X o {{ WHERE o.a > 0; }}"
            "[_, _, R] X, [_, _, R] Y"
            "[_, _, R] X {{ WHERE !KNOWN [W, ME, _] Y; }}"
        ]

let private retire (r: Random) : string =
    pick
        r
        [
            "RETIRE [_, _, _] X;"
            "RETIRE [_, ME, _] X;"
            "RETIRE [_, ME, R] X;"
            "RETIRE [_, _, ME] X {{ a == 0; }};"
            "RETIRE [R >= 2, _, _] X {{ a == *; }};"
            "RETIRE [_, _, _] X {{ WHERE KNOWN [V, ME, _] Y; }};"
            "RETIRE [ME, _, _] X;"
            "RETIRE [_, _, _] Y;"
        ]

let private evidence (r: Random) : string =
    let slots =
        pick r [ "V, R"; "V, R"; "V, ANYONE"; "R, R"; "{ U, V }, { W }"; "V, NOONE" ]

    let until = sometimes r 15 " UNTIL [V, _, _] Y"
    $"PUBLISH [ME, {slots}] X(0){until};"

/// The citation has a line of its own, so that it can be left out.
let private note (r: Random) (value: string) : string =
    let slots = pick r [ "W, NOONE"; "R, R"; "{ V, W }, NOONE" ]
    let until = sometimes r 15 (pick r [ " UNTIL [W, ME, _] Y"; " UNTIL [_, _, _] X" ])
    $"PUBLISH [ME, {slots}] Y({value}){until}\nCITING {citation r}\n;"

let private reads (r: Random) (verifier: string) : string =
    pick
        r
        [
            $"WHEN [U, {verifier}, R] X WHERE"
            $"WHEN [_, {verifier}, R] X x WHERE"
            $"WHEN [R >= 1, {verifier}, ME] X {{{{ a == *; }}}} WHERE"
            $"WHEN [_, {verifier}, NOONE] X WHERE"
            $"WHERE KNOWN [U, {verifier}, R] X &&"
            $"WHEN [U, {verifier}, R] X WHERE !KNOWN [W, _, R] X &&"
        ]

let private transitions (r: Random) : string =
    let retires (percent: int) : string = sometimes r percent (retire r)

    let again =
        pick r [ "WHERE ME == V && n == 1"; "WHEN [W, ME, _] Y WHERE ME == V && n == 1" ]

    [
        "Say WHERE ME == U && n == 0", "n <- 1; " + evidence r + retires 10
        "Pass " + reads r (pick r [ "ME"; "_" ]) + " ME == V && n == 0",
        "n <- 1; " + retires 10 + note r "0" + retires 15
        "Read "
        + reads r (pick r [ "_"; "_"; "_"; "ME" ])
        + " ME == W && !done"
        + sometimes r 25 " && n == 1",
        "done <- TRUE;"
        "Sweep WHERE ME == W && n == 0", "n <- 1; " + retires 35 + sometimes r 40 "PUBLISH [ME, V, NOONE] Y(2);"
        match r.Next 8 with
        | 0 -> "Again WHERE ME == V && n == 1 EVERY tick", retires 25 + note r "0"
        | 1 -> "Again " + again, "n <- 2; FOREACH (k IN 0 .. 1) { " + note r "k" + " }"
        | 2
        | 3
        | 4 -> "Again " + again, "n <- 2; " + retires 40 + sometimes r 70 (note r (pick r [ "0"; "1" ]))
        | _ -> ()
    ]
    |> List.map (fun (head, body) -> "TRANSITION " + head + " @@{ " + body + " @@}\n")
    |> String.concat ""

/// A random program that cites.
let generate (seed: int) : string =
    let r = Random seed

    let node = "VAR Int n <- 0; VAR Bool done <- FALSE;\n" + transitions r

    let faults, faulty =
        pick
            r
            [
                "", ""
                "FAULTS { R CRASH AT MOST 1; }", "FAULTY = {u};"
                "FAULTS { R CRASH AT MOST 1; }", pick r [ "FAULTY = {u};"; "FAULTY = {v};" ]
                "FAULTS { R BYZANTINE AT MOST 1; }", "FAULTY = {u}; LIES Y y {{ WHERE FALSE; }}"
            ]

    program
        faults
        "CONST Replica U; CONST Replica V; CONST Replica W;\nRECORD X { Int a; }\nRECORD Y { Int b; }\nDURATION tick;"
        node
        "TRUE\nPROPERTY Live FAIR tick : V.n > 0 LEADSTO W.done"
        ("R = {u, v, w}; U = u; V = v; W = w; INT 0 .. 0; " + faulty)

/// The program without its citations.
let uncited (text: string) : string =
    text.Split '\n'
    |> Array.filter (fun line -> not (line.StartsWith "CITING"))
    |> String.concat "\n"
