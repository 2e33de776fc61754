/// Random deployments for the random programs.
module Mommie.Testing.Random.Deployments

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Testing.Random.Scope

/// A program without its MODEL and properties, and a deployment for it.
type Pair =
    {
        Program: string
        Deployment: string
        /// the role sizes, for `--members`
        Members: string
    }

/// The principals with their most specific roles. Like the MODEL's, they include `a_1` and `b_1`.
let private principals (choices: Choices) (program: Program) : (string * string) list =
    let hasChief = program.Roles |> List.exists _.Parent.IsSome

    [
        "a_1", (if hasChief then "Chief" else "Alpha")
        for i in 2 .. 2 + choices.Below 2 do
            $"a_{i}", "Alpha"
        for i in 1 .. 1 + choices.Below 2 do
            $"b_{i}", "Beta"
    ]

/// The MODEL's constants as literals.
let private constants (program: Program) : string list =
    match Start.start (Plan.make Set.empty program program.Models.Head) with
    | Ok started ->
        [
            for c in program.Constants -> $"{c.Name} = {Show.value program started.World.Constants[c.Name]};"
        ]
    | Error _ -> []

/// `X: a_1 -> B`
let private route (choices: Choices) (program: Program) : string =
    let selectors =
        [ "a_1"; "a_2"; "b_1"; "*" ]
        @ [ for r in program.Roles @ program.Roles -> r.Set ]
        @ [
            for c in program.Constants do
                if c.Type.IsTRole then
                    c.Name
        ]

    let prefix =
        if choices.Chance 30 then
            (choices.Pick program.Records).Name + ": "
        else
            ""

    prefix
    + choices.Pick selectors
    + choices.Pick [ " -> "; " -> "; " <-> " ]
    + choices.Pick selectors

let private mechanism (choices: Choices) : string =
    choices.Weighted
        [
            4, "HMAC-SHA256"
            3, "ED25519"
            3, "Plain"
            2, "GROUP-HMAC-SHA256"
            1, "ED25519, HMAC-SHA256"
        ]

let private sections (choices: Choices) (program: Program) (hasNotary: bool) : (string * string list) list =
    let lines (most: int) (content: unit -> string) : string list =
        List.init (choices.Below(most + 1)) (fun _ -> $"{route choices program} : {content ()};")

    let optional (percent: int) (line: string) : string list =
        if choices.Chance percent then [ line ] else []

    [
        "Channels", optional 40 (choices.Pick [ "A <-> B : TLS;"; "A <-> A : TLS;"; "* <-> * : TLS;"; "A -> B : VPN;" ])
        "Authentication",
        lines 2 (fun () -> mechanism choices)
        @ optional 95 $"""* <-> * : {choices.Weighted [ 3, "HMAC-SHA256"; 1, "ED25519" ]};"""
        "Non-repudiation",
        lines 1 (fun () -> mechanism choices)
        @ (if hasNotary then
               [ "A, B -> * : TTP(z);" ]
           else
               optional 75 "* -> * : ED25519;")
        "Dissemination",
        optional 20 $"""{route choices program} : {choices.Pick [ "FLOOD"; "PULL"; "OPTIMISTIC(a_1) 50ms" ]};"""
        "Batching", optional 15 $"{route choices program} : 4 / 5ms;"
    ]

/// The seed's pair for a program.
let generate (program: Program) (seed: int) : Pair =
    let choices = Choices seed
    let named = principals choices program
    let hasNotary = choices.Chance 10

    let sizes =
        [
            for r in program.Roles ->
                r.Set,
                named
                |> List.filter (fun (_, role) -> role = r.Name || role = "Chief" && r.Name = "Alpha")
                |> List.length
        ]

    let fixedSizes =
        [ for set, size in sizes -> $"ASSUME COUNT({set}) == {size};" ]
        |> List.filter (fun _ -> choices.Chance 60)

    let all =
        [
            "Principals",
            [ for name, role in named -> $"{name} : {role};" ]
            @ (if hasNotary then [ "z : TRUSTED;" ] else [])
            "Constants", constants program
            "Timeouts", [ for d in program.Durations -> $"{d} = 200ms;" ]
            yield! sections choices program hasNotary
        ]

    {
        Program =
            String.concat
                "\n"
                (Source.print
                    { program with
                        Models = []
                        Properties = []
                    }
                 :: fixedSizes)
        Deployment =
            String.concat
                "\n"
                [
                    for name, lines in all do
                        if not lines.IsEmpty then
                            $"""[{name}] {String.concat " " lines}"""
                ]
        Members = String.concat "," [ for set, size in sizes -> $"{set}={size}" ]
    }
