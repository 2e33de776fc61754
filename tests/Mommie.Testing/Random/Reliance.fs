/// Random deployments that rely on parties, group keys and relays. Most are proved, and most have a line that no statement uses.
module internal Mommie.Testing.Random.Reliance

open Mommie.Testing.Random.Scope

/// The TRUSTED parties that the lines may name.
let parties: string list = [ "z"; "y" ]

let private optional (choices: Choices) (percent: int) (line: string) : string list =
    if choices.Chance percent then [ line ] else []

let private oddMechanism (choices: Choices) : string =
    choices.Weighted
        [
            3, "GROUP-HMAC-SHA256"
            2, "TTP(z)"
            3, "TTP(a_1)"
            2, "MATRIX(A, 0)"
            1, "ED25519"
        ]

/// A line for each role and the next ones, and only some for the way back.
let private oneWay (choices: Choices) : string list =
    [
        "z, y <-> * : HMAC-SHA256;"
        "A <-> A : HMAC-SHA256;"
        for i, first in List.indexed Citations.roleSets do
            for second in List.skip (i + 1) Citations.roleSets do
                $"""{first} -> {second} : {choices.Weighted [ 6, "ED25519"; 3, "HMAC-SHA256"; 1, "TTP(z)" ]};"""

                yield!
                    optional
                        choices
                        90
                        $"""{second} -> {first} : {choices.Weighted [ 3, "HMAC-SHA256"; 1, "GROUP-HMAC-SHA256" ]};"""
    ]

let private authentication (choices: Choices) : string list =
    [
        yield! optional choices 35 $"A -> O : {oddMechanism choices};"
        yield! optional choices 10 $"""Referral: {choices.Pick [ "A <-> B"; "B <-> G" ]} : GROUP-HMAC-SHA256;"""
        yield! optional choices 15 $"""{choices.Pick [ "z -> G"; "z -> B"; "A -> z"; "z -> O" ]} : TTP(y);"""
        yield! optional choices 10 $"""{choices.Pick [ "A -> B"; "B -> G" ]} : TTP(z);"""
        if choices.Chance 30 then
            yield! oneWay choices
        else
            $"""* <-> * : {choices.Pick [ "HMAC-SHA256"; "ED25519" ]};"""
    ]

let private nonRepudiation (choices: Choices) : string list =
    optional choices 10 $"A -> O : {oddMechanism choices};"
    @ choices.Weighted
        [
            3, []
            2, [ "* -> * : ED25519;" ]
            4, [ "A -> * : TTP(z);" ]
            2, [ "A -> * : MATRIX(A, 1);" ]
            2, [ "A -> B, G : GROUP-HMAC-SHA256;"; "A -> B, D : GROUP-HMAC-SHA256;" ]
            2, [ "A -> G : ED25519;"; "A -> * : ECDSA-P256;" ]
            1, [ "A -> G : ED25519;"; "A -> * : TTP(z);" ]
            1, [ "A -> D : ED25519;"; "A -> * : TTP(z);" ]
        ]

let private dissemination (choices: Choices) (percent: int) : string list =
    [
        for route, relay in [ "B -> G", "g_1"; "G -> D", "d_1"; "A -> B", "b_1" ] do
            let stage =
                choices.Weighted [ 1, "FLOOD"; 1, "PULL"; 3, $"PULL({relay})"; 2, $"OPTIMISTIC({relay})" ]

            yield! optional choices percent $"{route} : {stage} 500ms;"
    ]

let private mixed (choices: Choices) : (string * string list) list =
    [
        "Channels", optional choices 15 (choices.Pick [ "B <-> G : TLS;"; "G -> B : TLS;"; "* <-> * : TLS;" ])
        "Authentication", authentication choices
        "Non-repudiation", nonRepudiation choices
        "Dissemination", dissemination choices 45
        "Batching", optional choices 15 "* -> * : 4 / 5ms;"
    ]

/// The sections of a deployment of a program from `Citations`. Half of them have one risk alone, so that a frequent failure
/// of another does not hide it. `suspect` is a principal that may be Byzantine, if the program has any.
let sections (choices: Choices) (suspect: string) : (string * string list) list =
    let signed = "* <-> * : ED25519;"

    choices.Weighted
        [
            6, (fun () -> mixed choices)
            4, (fun () -> [ "Authentication", [ signed ]; "Dissemination", dissemination choices 90 ])
            1, (fun () -> [ "Authentication", [ $"A -> O : TTP({suspect});"; signed ] ])
            1, (fun () -> [ "Authentication", [ "z <-> * : HMAC-SHA256;"; "* -> * : TTP(z);" ] ])
        ]
        ()
