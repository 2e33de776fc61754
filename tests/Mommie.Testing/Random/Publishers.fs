/// Random programs that publish every statement their PUBLISHs allow, as soon as they start.
///
/// A deployment proof covers every statement that a PUBLISH could send. The other random programs send few of those, so a
/// refutation that no run confirms says nothing about the prover. For these programs it does.
module internal Mommie.Testing.Random.Publishers

open Mommie.Testing.Random.Scope

/// What a PUBLISH can name.
type private Site =
    {
        Choices: Choices
        Role: string
        HasChiefs: bool
    }

let private records: string list = [ "X"; "Y"; "Z" ]

/// The names that FOR binds to every value, with their declarations. They stand for node state.
let private picks: (string * string) list =
    [
        "anAlpha", "Alpha anAlpha IN A"
        "aBeta", "Beta aBeta IN B"
        "aChief", "Chief aChief IN C"
        "somebody", "PRINCIPAL somebody IN A UNION B"
        "alphas", "SET<Alpha> alphas IN { { x } | x IN A } UNION { A }"
    ]

let private fixedAlpha (site: Site) : string =
    site.Choices.Weighted
        [
            3, "FIRST"
            3, "ORDER(A)[0]"
            1, "deputy()"
            (if site.HasChiefs then 1 else 0), "ORDER(C)[0]"
        ]

let private principal (site: Site) (isFixed: bool) : string =
    let ofState = if isFixed then 0 else 1

    site.Choices.Weighted
        [
            5, "ME"
            4, fixedAlpha site
            (if site.Role = "Alpha" then 2 else 0), "OWNER[ME]"
            2 * ofState, "anAlpha"
            2 * ofState, "aBeta"
            (if site.HasChiefs then 3 * ofState else 0), "aChief"
            ofState, "somebody"
        ]

let rec private principals (site: Site) (isFixed: bool) (depth: int) : string =
    let choices = site.Choices
    let inner () : string = principals site isFixed (depth - 1)
    let nested = if depth > 0 then 1 else 0

    choices.Weighted
        [
            5, (fun () -> "A")
            3, (fun () -> "B")
            (if site.HasChiefs then 2 else 0), (fun () -> "C")
            1, (fun () -> choices.Pick [ "PANEL"; "panel()"; $"{{ x | x IN A, x != {fixedAlpha site} }}" ])
            (if isFixed then 0 else 1), (fun () -> "alphas")
            3, (fun () -> $"{{ {principal site isFixed} }}")
            3 * nested, (fun () -> $"({inner ()} UNION {inner ()})")
            nested, (fun () -> $"((A UNION B) INTERSECT {inner ()})")
            2 * nested, (fun () -> $"((A UNION B) MINUS {inner ()})")
            nested, (fun () -> $"(IF AUDITED THEN {principals site true 0} ELSE {{}})")
        ]
        ()

let private slot (site: Site) : string =
    if site.Choices.Chance 40 then
        principal site false
    else
        principals site false 1

/// A condition on the issuer and the constants.
let private guard (site: Site) : string =
    let choices = site.Choices

    if site.Role = "Beta" || choices.Chance 15 then
        choices.Pick [ "AUDITED"; "!AUDITED"; "COUNT(B) > 1" ]
    else
        choices.Weighted
            [
                5, $"ME == {fixedAlpha site}"
                1, $"ME != {fixedAlpha site}"
                1, "ME IN PANEL"
                (if site.HasChiefs then 2 else 0), "ME IN C"
            ]

/// A transition that runs the PUBLISH for every value of the names in it.
let private transition (site: Site) (trigger: string) (publish: string) : string =
    let choices = site.Choices

    let guards =
        [
            if publish.Contains "OWNER[ME]" then
                choices.Pick [ "ME IN DOMAIN(OWNER)"; "isOwned()" ]
            if choices.Chance 35 then
                guard site
        ]
        |> String.concat " && "

    [
        $"""TRANSITION {choices.Fresh "T"} {trigger}"""
        for name, declaration in picks do
            if publish.Contains name then
                "FOR " + declaration
        if guards = "" then
            $"@@{{ {publish} @@}}"
        elif choices.Chance 50 then
            $"WHERE {guards} @@{{ {publish} @@}}"
        else
            $"@@{{ IF ({guards}) {{ {publish} }} @@}}"
    ]
    |> String.concat " "

/// A PUBLISH, and often a second one that cites its statements.
let private publications (site: Site) : string list =
    let choices = site.Choices
    let record = choices.Pick [ "X"; "Y" ]
    let verifiers = slot site
    let audience = choices.Pick [ "A"; "A"; "B"; "(A UNION B)" ]

    let auditors =
        choices.Weighted [ 6, "NOONE"; 1, "ANYONE"; 2, verifiers; 2, slot site; 3, audience ]

    let source =
        transition site "" $"PUBLISH [ME, {verifiers}, {auditors}] {record}(1);"

    [
        source
        if auditors = audience && choices.Chance 70 then
            // Each cited type has its own carrier, so that a missing citation can be attributed.
            let carrier = $"Z({List.findIndex ((=) record) records + 1})"

            let citing =
                transition
                    site
                    $"WHEN [_, ME, {audience}] {record} held"
                    $"PUBLISH [ME, {audience}, NOONE] {carrier} CITING [_, _, {audience}] {record};"

            // It would never fire if the constants disable the source.
            if not (source.Contains "AUDITED" || source.Contains "COUNT(B)") then
                citing
    ]

let private node (site: Site) (set: string) (count: int) : string list =
    [
        $"NODE {site.Role} IN {set} {{"
        if site.Role = "Alpha" then
            "FUNCTION Bool isOwned() = ME IN DOMAIN(OWNER);"
        for _ in 1..count do
            yield! publications site
        for record in records do
            $"TRANSITION Hear{record} WHEN [_, _, NOONE] {record} heard @@{{ @@}}"
        "}"
    ]

/// The source text of the seed's program. Its MODEL only gives values to the constants.
let generate (seed: int) : string =
    let choices = Choices seed
    let hasChiefs = choices.Chance 40

    let site (role: string) : Site =
        {
            Choices = choices
            Role = role
            HasChiefs = hasChiefs
        }

    let alpha () : string = choices.Pick [ "a_1"; "a_2" ]

    [
        "PROGRAM T"
        "ROLE Alpha A; ROLE Beta B;"
        if hasChiefs then
            "ROLE Chief C SUBSET OF A;"
        "CONST Alpha FIRST; CONST SET<Alpha> PANEL; CONST MAP<Alpha, Beta> OWNER; CONST Bool AUDITED;"
        for record in records do
            $"RECORD {record} {{ Int n; }}"
        choices.Weighted
            [
                3, ""
                4, "FAULTS { A BYZANTINE AT MOST 1; }"
                1, "FAULTS { B BYZANTINE; }"
                1, "FAULTS { A BYZANTINE AT MOST 1; B BYZANTINE; }"
                1, "FAULTS { A CRASH AT MOST 1; }"
            ]
        "FUNCTION Alpha deputy() = ORDER(A)[1];"
        "FUNCTION SET<Alpha> panel() = PANEL UNION { FIRST };"
        yield! node (site "Alpha") "A" (1 + choices.Below 2)
        yield! node (site "Beta") "B" (choices.Below 2)
        "MODEL m { A = { a_1, a_2 }; B = { b_1 };"
        if hasChiefs then
            "C = { a_1 };"
        $"FIRST = {alpha ()}; PANEL = {{ {alpha ()}, {alpha ()} }}; OWNER = MAP{{ {alpha ()}: b_1 }};"
        $"""AUDITED = {choices.Pick [ "TRUE"; "FALSE" ]}; }}"""
    ]
    |> String.concat "\n"
