/// Random programs that pass evidence along a chain: Alphas issue Drafts, Betas cite them to Gammas, and Gammas to Deltas.
/// Nothing is ever published to an Omega, so the lines that a deployment gives it are unused.
///
/// Their ASSERTs hold in every MODEL. If one fails at a node, the deployment has changed the program's meaning.
module internal Mommie.Testing.Random.Citations

open Mommie.Testing.Random.Scope

/// The role sets, in the direction in which statements travel.
let roleSets: string list = [ "A"; "B"; "G"; "D"; "O" ]

let private optional (choices: Choices) (percent: int) (text: string) : string =
    if choices.Chance percent then text else ""

/// A PUBLISH cites what was held when its body began, so a RETIRE may come first.
let private inAnyOrder (choices: Choices) (publish: string) (retire: string) : string list =
    if choices.Chance 50 then
        [ publish; retire ]
    else
        [ retire; publish ]

let private retireDraft: string = "RETIRE [_, _, _] Draft {{ n == d.n; }};"

let private faults (choices: Choices) (hasChiefs: bool) : string =
    let clauses =
        [
            choices.Weighted
                [
                    3, ""
                    3, "A BYZANTINE AT MOST 1;"
                    2, "B BYZANTINE AT MOST 1;"
                    4, "G BYZANTINE AT MOST 1;"
                    1, "D BYZANTINE AT MOST 1;"
                    1, "O BYZANTINE;"
                ]
            if hasChiefs then
                "A RESTART; C RESTART AT MOST 0;"
            else
                optional choices 15 (choices.Pick [ "B RESTART;"; "G RESTART;" ])
        ]
        |> String.concat " "

    if clauses.Trim() = "" then
        ""
    else
        $"FAULTS {{ {clauses} }}"

/// A PUBLISH that cites Drafts. It may reuse its record, with or without a RETIRE in between.
let private carry (choices: Choices) (record: string, receivers: string) (audience: string) (number: string) : string =
    let cited = choices.Pick [ ""; $" {{{{ n == {number}; }}}}" ]

    [
        optional choices 60 $"RETIRE [ME, _, _] {record};"
        $"""PUBLISH [ME, {receivers}, NOONE] {record}({choices.Pick [ "0"; "0"; number ]}) CITING [_, _, {audience}] Draft{cited};"""
    ]
    |> String.concat " "

let private alpha (choices: Choices) (audience: string) (hasChiefs: bool) : string list =
    let citesOwn = choices.Chance 35
    let verifiers = if citesOwn then "B UNION { ME }" else "B"

    [
        "NODE Alpha IN A {"
        "STABLE VAR Int written <- 0;"
        "INPUT write();"
        if hasChiefs then
            "STABLE VAR Int starts <- 0;"
            "INIT @@{ starts <- starts + 1; ASSERT starts == 1 || !(ME IN C); @@}"
        "TRANSITION Write ON write() @@{"
        $"FOREACH (n IN 1 .. {choices.Pick [ 1; 2; 6 ]}) {{ PUBLISH [ME, {verifiers}, {audience}] Draft(written + n, ME); }}"
        "written <- written + 6; @@}"
        if citesOwn then
            $"TRANSITION Own WHEN [ME, ME, {audience}] Draft d @@{{"

            yield!
                inAnyOrder
                    choices
                    (carry choices ("Appeal", "G") audience "d.n")
                    (optional choices 70 "RETIRE [ME, _, _] Draft {{ n == d.n; }};")

            "@@}"
        "}"
    ]

/// A holder passes on each Draft as it arrives, or an old one when it is called.
let private holder (choices: Choices) (slot: string) (carrier: string * string) (audience: string) : string list =
    [
        if choices.Chance 60 then
            $"TRANSITION Pass WHEN [a A == 1, {slot}, {audience}] Draft d @@{{"
            yield! inAnyOrder choices (carry choices carrier audience "d.n") (optional choices 35 retireDraft)
            "@@}"
        else
            "INPUT pass();"
            "TRANSITION Pass ON pass() @@{"

            yield!
                inAnyOrder choices (carry choices carrier audience "1") (optional choices 20 "RETIRE [_, _, _] Draft;")

            "@@}"
        // A test of absence makes the node keep its retired Drafts.
        optional choices 25 "INPUT probe(); TRANSITION Probe ON probe() WHERE !KNOWN [_, _, NOONE] Draft @@{ @@}"
    ]

let private reader (choices: Choices) (record: string) : string =
    let retires = optional choices 30 $"RETIRE [_, ME, _] {record};"
    $"TRANSITION Read WHEN [_, ME, NOONE] {record} carrier @@{{ {retires} @@}}"

/// The source text of the seed's program. Its MODEL only names members.
let generate (seed: int) : string =
    let choices = Choices seed
    let hasChiefs = choices.Chance 20
    let audience = choices.Weighted [ 4, "(G UNION D)"; 1, "(B UNION G UNION D)" ]

    let check =
        $"""TRANSITION Check WHEN [_, _, NOONE] Draft any @@{{ ASSERT any.author IN {String.concat " UNION " roleSets}; @@}}"""

    [
        "PROGRAM T"
        "ROLE Alpha A; ROLE Beta B; ROLE Gamma G; ROLE Delta D; ROLE Omega O;"
        if hasChiefs then
            "ROLE Chief C SUBSET OF A;"
        "RECORD Draft { Int n; PRINCIPAL author; } RECORD Appeal { Int n; } RECORD Referral { Int n; }"
        faults choices hasChiefs
        yield! alpha choices audience hasChiefs
        "NODE Beta IN B {"
        yield! holder choices "ME" ("Appeal", "G") audience
        check
        "}"
        "NODE Gamma IN G {"
        yield! holder choices "_" ("Referral", "D") "D"
        reader choices "Appeal"
        "}"
        "NODE Delta IN D {"
        reader choices "Referral"
        check
        "}"
        "MODEL m { A = { a_1, a_2 }; B = { b_1 }; G = { g_1 }; D = { d_1 }; O = { o_1 };"
        if hasChiefs then
            "C = { a_1 };"
        "}"
    ]
    |> String.concat "\n"
