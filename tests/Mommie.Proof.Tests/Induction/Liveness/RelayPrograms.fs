/// Random programs that pass a statement through a few stages, so that their PROPERTYs often only just hold or fail.
module Mommie.Proof.Tests.Induction.RelayPrograms

open System
open Mommie.Testing.Choices
open Mommie.Proof.Tests.Induction.Choices

let private sometimes (random: Random) (percent: int) (text: string) : string =
    if chance random percent then text else ""

/// `usual` with this probability, and otherwise one of the others.
let private mostly (random: Random) (percent: int) (usual: string) (others: string list) : string =
    if chance random percent then usual else pick random others

/// Some programs cite, so that all their statements need auditors. Some have transitions that fire for ever.
type private Style =
    {
        Stages: int
        Cites: bool
        Beats: bool
    }

let private slots (random: Random) (style: Style) : string =
    if style.Cites then
        mostly random 70 "_, R" [ "ME, R"; "_, NOONE"; "_, ME"; "ME, NOONE"; "_, ANYONE" ]
    else
        mostly random 85 "ME, NOONE" [ "_, NOONE"; "ME, R"; "_, ME"; "ME, { W }" ]

let private anyPattern (random: Random) (style: Style) : string =
    $"""[{pick random [ "_"; "_"; "U"; "V"; "R >= f + 1" ]}, {slots random style}] X{random.Next(style.Stages + 1)}"""

/// The patterns of a stage, the conjuncts of its WHERE, and the integers that its body may use.
let private reading (random: Random) (style: Style) (record: string) : string * string list * string list =
    let rest, size =
        slots random style, pick random [ "1"; "f + 1"; "COUNT(R) - f"; "COUNT(R)" ]

    let field =
        sometimes random 15 (pick random [ " {{ v == n; }}"; " {{ v == 0; }}"; " {{ WHERE ISSUER != ME; }}" ])

    match random.Next 12 with
    | 0
    | 1
    | 2 -> $"""WHEN [{pick random [ "U"; "U"; "V" ]}, {rest}] {record} x{field}""", [], [ "x.v" ]
    | 3
    | 4 -> $"WHEN [s R == 1, {rest}] {record} x{field}", [], [ "x.v" ]
    | 5
    | 6 -> $"WHEN [_, {rest}] {record} x{field}", [], [ "x.v" ]
    | 7
    | 8 -> $"WHEN [R >= {size}, {rest}] {record} x{field}", [], [ "x.v" ]
    | 9 ->
        $"WHEN [q R >= {size}, {rest}] {record} {{{{ v == *vs; }}}} FOR Int m IN {{ vs[i] | i IN q }}",
        [
            pick random [ "(FORALL i IN q : vs[i] <= m)"; "(FORALL i IN q : vs[i] == m)"; "U IN q" ]
        ],
        [ "m" ]
    | 10 -> "", [ "KNOWN [" + pick random [ "_"; "U"; $"R >= {size}" ] + $", {rest}] {record}" ], []
    | _ -> $"WHEN [_, {rest}] {record} x ANDWHEN {anyPattern random style}", [], [ "x.v" ]

let private publishing (random: Random) (style: Style) (stage: int) (values: string list) : string =
    let verifiers =
        mostly random (if style.Cites then 40 else 75) "R" [ "V"; "W"; "{ V, W }"; "R MINUS { ME }"; "R MINUS { W }" ]

    let auditors =
        if style.Cites then
            mostly random 80 "R" [ "ANYONE"; "{ W }"; "NOONE" ]
        else
            mostly random 70 "NOONE" [ "R"; "R MINUS { ME }" ]

    let until =
        pick
            random
            [
                $"[_, ME, NOONE] X{min style.Stages (stage + 1)}"
                $"[R >= f + 1, ME, NOONE] X{min style.Stages (stage + 1)} {{{{ v == n; }}}}"
                anyPattern random style
                $"{anyPattern random style} {{{{ WHERE !KNOWN {anyPattern random style}; }}}}"
            ]

    let citation =
        $"""[{pick random [ "_"; "_"; "U" ]}, {mostly random 80 "_" [ "ME" ]}, {mostly random 70 "R" [ "_"; "ANYONE" ]}] """
        + pick random [ $"X{max 0 (stage - 1)}"; "X0"; "X0 {{ last; }}"; "X0 {{ v == n; }}" ]

    let value = pick random ("0" :: "0" :: "n" :: values)

    let citing =
        sometimes random (if style.Cites && stage > 0 then 80 else 0) $" CITING {citation}"

    let publish (verifiers: string) (until: string) : string =
        $"PUBLISH [ME, {verifiers}, {auditors}] X{stage}({value}){until}{citing};"

    if chance random 15 then
        // Each receiver has a statement of its own, which usually only its own answer ends.
        let answerer = mostly random 60 "to" [ "U"; "V"; "_" ]
        let answer = $" UNTIL [{answerer}, ME, NOONE] X{min style.Stages (stage + 1)}"
        $"""FOREACH (to IN R) {{ {publish (mostly random 70 "to" [ "{ to, V }"; "R MINUS { to }" ]) answer} }}"""
    else
        publish verifiers (sometimes random 20 $" UNTIL {until}")

let private transition (random: Random) (style: Style) (stage: int) : string =
    let source =
        if chance random (if style.Cites then 45 else 90) then
            stage - 1
        else
            random.Next stage

    let trigger, conditions, values =
        if stage = 0 then
            sometimes random 30 "ON start()", [], []
        else
            reading random style $"X{source}"

    let conjuncts =
        [
            if chance random 55 then
                $"!done{stage}"
            if chance random (if stage = 0 then 50 else 12) then
                $"""ME == {if stage = 0 then "U" else "V"}"""
            if chance random 8 then
                $"!KNOWN {anyPattern random style}"
            if chance random 8 then
                pick random [ "n == 0"; "n == 1"; $"!done{random.Next(style.Stages + 1)}" ]
            yield! conditions
        ]

    let delay =
        match random.Next 12 with
        | _ when trigger.StartsWith("ON", StringComparison.Ordinal) -> ""
        | 0 -> "AFTER tick"
        | 1 -> $"UNLESS {anyPattern random style} WITHIN tick"
        | 2
        | 3
        | 4
        | 5 when style.Beats -> "EVERY tick"
        | _ -> ""

    let body =
        [
            $"done{stage} <- TRUE;"
            sometimes random 8 $"done{random.Next(style.Stages + 1)} <- FALSE;"
            sometimes random 12 $"""n <- {pick random ("1 - n" :: "1" :: values)};"""
            sometimes
                random
                (if style.Cites && source = 0 && values = [ "x.v" ] then
                     50
                 else
                     0)
                "last <- x;"
            if stage < style.Stages || chance random 30 then
                publishing random style stage values
        ]

    let guard =
        if conjuncts.IsEmpty then
            ""
        else
            "WHERE " + String.concat " && " conjuncts

    $"  TRANSITION T{stage} {trigger} {guard} {delay}\n  @@{{ "
    + String.concat " " body
    + " @@}\n"

let private property (random: Random) (style: Style) (index: int) : string =
    let goal = $"p.done{1 + random.Next style.Stages}"
    let earlier = $"done{random.Next style.Stages}"

    let formula =
        pick
            random
            [
                $"EVENTUALLY {goal}"
                $"o.{earlier} LEADSTO {goal}"
                $"o.{earlier} LEADSTO {goal}"
                $"o.{earlier} LEADSTO (EXISTS r IN HONEST(R) : r.done{style.Stages})"
                $"o.{earlier} && !{goal} LEADSTO {goal} || o.done{style.Stages}"
                $"o.n == 1 LEADSTO {goal}"
            ]

    let among (set: string) : string =
        $"""{mostly random 80 "CORRECT" [ "HONEST" ]}({set})"""

    let premise = mostly random 50 "TRUE" [ "CORRECT(U)"; "CORRECT(U) && CORRECT(V)" ]

    let origins, targets =
        pick random [ "R"; "{ U }"; "{ V }" ], pick random [ "R"; "R"; "{ V }"; "{ W }" ]

    $"""PROPERTY P{index} {sometimes random 85 "FAIR tick"} : {premise} => FORALL o IN {among origins}, p IN {among targets} : {formula}"""
    + "\n"

/// A ranking for each PROPERTY, which may well be wrong, and what the firings leave behind.
let private proof (random: Random) (style: Style) (properties: int) : string =
    let stages = [ 0 .. style.Stages ]

    let unpublished =
        [
            for k in stages -> $"{{ ({k}, r) | r IN HONEST(R), !(PUBLISHED [r, _, _] X{k}) }}"
        ]

    let undone = [ for k in stages -> $"{{ ({k}, r) | r IN HONEST(R), !r.done{k} }}" ]

    [
        "PROOF OF Relay\n"
        for k in stages do
            $"LEMMA Sent{k} : FORALL r IN HONEST(R) : r.done{k} => PUBLISHED [r, _, _] X{k}\n"
        for index in 0 .. properties - 1 do
            let rank = String.concat " UNION " (pick random [ unpublished; undone; undone ])

            let named =
                several random (2 + random.Next style.Stages) [ for k in stages -> $"T{k}" ]

            $"""PROPERTY P{index} {{ RANK {rank} BY {String.concat ", " named}; }}""" + "\n"
    ]
    |> String.concat ""

/// A program with four PROPERTYs, and a proof file if it may never rest.
let generate (seed: int) : string * string option =
    let random = Random seed

    let style =
        {
            Stages = 1 + random.Next 3
            Cites = chance random 35
            Beats = chance random 25
        }

    let stages = [ 0 .. style.Stages ]

    let faults =
        pick random [ ""; "FAULTS { R CRASH AT MOST f; }"; "FAULTS { R BYZANTINE AT MOST f; }" ]

    [
        $"PROGRAM Relay\nROLE Peer R;\nCONST Int f; CONST Peer U; CONST Peer V; CONST Peer W;\nASSUME f >= 0 && COUNT(R) > 2 * f;\n{faults}\n"
        for k in stages do
            $"RECORD X{k} {{ Int v; }}\n"
        "DURATION tick;\nNODE Peer IN R {\n  VAR Int n <- 0;\n  VAR X0 last <- X0(1);\n  INPUT start();\n"
        for k in stages do
            $"  VAR Bool done{k} <- FALSE;\n"
        yield! List.map (transition random style) stages
        "}\n"
        yield! List.map (property random style) [ 0..3 ]
        "MODEL two { R = { u, v }; f = 0; U = u; V = u; W = v; }\n"
        "MODEL three { R = { u, v, w }; f = 1; U = u; V = v; W = w; }\n"
    ]
    |> String.concat "",
    Some(proof random style 4) |> Option.filter (fun _ -> style.Beats)
