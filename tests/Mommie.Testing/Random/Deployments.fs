/// Random deployments for the random programs.
module Mommie.Testing.Random.Deployments

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Testing.Random.Scope

/// A role of a `Case`.
type RoleSize =
    {
        Set: string
        /// how many members the deployments name
        Named: int
        /// whether ASSUME allows further ones
        IsOpen: bool
    }

/// Where the program of a `Case` comes from.
[<RequireQualifiedAccess>]
type Family =
    /// `Programs`: any construct, but few of the statements that a PUBLISH allows
    | General
    /// `Publishers`: runs publish every statement that a PUBLISH allows
    | Publishers
    /// `Citations`: long runs, and ASSERTs that only a deployment can break
    | Citations

/// A program without its MODEL and properties, and deployments for it.
type Case =
    {
        Seed: int
        Name: string
        Program: string
        Deployments: string list
        Roles: RoleSize list
        Family: Family
        /// the text of the line whose initial value the reference semantics finds undefined in the MODEL
        UndefinedLine: Lazy<string option>
    }

/// The principals with their most specific roles. Like the MODEL's, they include `a_1` and `b_1`.
let private principals (choices: Choices) (family: Family) (program: Program) : (string * string) list =
    let hasChief = program.Roles |> List.exists _.Parent.IsSome

    [
        "a_1", (if hasChief then "Chief" else "Alpha")
        // MATRIX(A, 1) needs four.
        for i in 2 .. 2 + choices.Below 2 * (if family.IsCitations then 2 else 1) do
            $"a_{i}", "Alpha"
        for i in 1 .. 1 + choices.Below 2 do
            $"b_{i}", "Beta"
        if family.IsCitations then
            yield! [ "g_1", "Gamma"; "g_2", "Gamma"; "d_1", "Delta"; "o_1", "Omega" ]
    ]

/// The MODEL's constants as literals.
let private constants (program: Program) : string list =
    match Start.start (Mommie.Testing.Plans.safety Set.empty program program.Models.Head) with
    | Ok started ->
        [
            for c in program.Constants -> $"{c.Name} = {Show.value program started.World.Constants[c.Name]};"
        ]
    | Error _ -> []

let private undefinedLine (written: Program) : string option =
    let text = Source.print written

    let evaluate (program: Program) : unit =
        Start.start (Mommie.Testing.Plans.safety Set.empty program program.Models.Head)
        |> Result.iter (fun started -> Start.initial started [ Value.emptySet, Value.emptySet ] ignore)

    try
        Programs.typed text |> Result.iter evaluate
        None
    with World.NoValue(span, _, _) ->
        text.Split '\n' |> Array.tryItem (span.StartLine - 1)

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
        @ optional 95 $"""* <-> * : {choices.Weighted [ 7, "HMAC-SHA256"; 2, "ED25519"; 1, "Plain" ]};"""
        "Non-repudiation",
        lines 1 (fun () -> mechanism choices)
        @ (if hasNotary then
               [ "A, B -> * : TTP(z);" ]
           else
               optional 85 $"""* -> * : {if choices.Chance 75 then "ED25519" else mechanism choices};""")
        "Dissemination",
        optional 20 $"""{route choices program} : {choices.Pick [ "FLOOD"; "PULL"; "OPTIMISTIC(a_1) 50ms" ]};"""
        "Batching", optional 15 $"{route choices program} : 4 / 5ms;"
    ]

/// The first member of a role that may be Byzantine, or else `a_1`.
let private suspect (program: Program) (named: (string * string) list) : string =
    let mayLie (role: string) : bool =
        program.Faults |> List.exists (fun f -> f.Kind.IsByzantine && f.Role = role)

    named |> List.tryFind (snd >> mayLie) |> Option.fold (fun _ -> fst) "a_1"

let private deployment
    (choices: Choices)
    (family: Family)
    (program: Program)
    (named: (string * string) list)
    (values: string list)
    : string =
    let parties =
        if family.IsCitations then Reliance.parties
        elif choices.Chance 10 then [ "z" ]
        else []

    [
        "Principals",
        [
            for name, role in named |> List.sortBy (fun _ -> choices.Below 3) -> $"{name} : {role};"
        ]
        @ [ for party in parties -> $"{party} : TRUSTED;" ]
        "Constants", values
        "Timeouts", [ for d in program.Durations -> $"{d} = 10s;" ]
        if family.IsCitations then
            yield! Reliance.sections choices (suspect program named)
        else
            yield! sections choices program (not parties.IsEmpty)
    ]
    |> List.filter (snd >> List.isEmpty >> not)
    |> List.map (fun (name, lines) -> $"""[{name}] {String.concat " " lines}""")
    |> String.concat "\n"

let private caseOf (seed: int) (count: int) (family: Family) (program: Program) : Case =
    let choices = Choices seed
    let named = principals choices family program
    let values = constants program

    let isOpen =
        [
            for r in program.Roles -> r.Name, not family.IsCitations && choices.Chance 30
        ]
        |> Map.ofList

    let roles =
        [
            for r in program.Roles ->
                {
                    Set = r.Set
                    Named =
                        named
                        |> List.filter (fun (_, role) -> role = r.Name || role = "Chief" && r.Name = "Alpha")
                        |> List.length
                    // A plan adds the unnamed members of a SUBSET role to its parent too.
                    IsOpen = isOpen[r.Name] && Option.forall (fun parent -> isOpen[parent]) r.Parent
                }
        ]

    {
        Seed = seed
        Name = $"T{seed}"
        Program =
            [
                Source.print
                    { program with
                        Name = $"T{seed}"
                        Models = []
                        Properties = []
                    }
                // An attack on a principal runs only if it has a node.
                for role in program.Roles do
                    if
                        role.Parent.IsNone
                        && program.Nodes |> List.forall (fun n -> n.Role <> role.Name)
                    then
                        $"NODE {role.Name} IN {role.Set} {{ }}"
                for role in roles do
                    if not role.IsOpen then
                        $"ASSUME COUNT({role.Set}) == {role.Named};"
            ]
            |> String.concat "\n"
        Deployments = List.init count (fun _ -> deployment choices family program named values)
        Roles = roles
        Family = family
        UndefinedLine = lazy (undefinedLine program)
    }

/// The seed's program with `count` deployments, unless it is ill-typed.
let generate (seed: int) (count: int) : Case option =
    let family, text =
        match seed % 3 with
        | 0 -> Family.Citations, Citations.generate seed
        | 1 -> Family.General, Programs.generate seed
        | _ -> Family.Publishers, Publishers.generate seed

    // A range of millions takes a second to build, and the attacks evaluate it thousands of times.
    Some text
    |> Option.filter (fun program -> not (program.Contains "2000000"))
    |> Option.bind (Programs.typed >> Result.toOption)
    |> Option.map (caseOf seed count family)

/// The sizes of the roles by set name, with this many unnamed members where ASSUME allows them. Those of Alpha are Chiefs too
/// if `addsChiefs`.
let members
    (case: Case)
    (unnamed: int)
    (addsChiefs: bool)
    : System.Collections.Generic.IReadOnlyDictionary<string, int> =
    readOnlyDict
        [
            for role in case.Roles do
                let grows = role.IsOpen && (addsChiefs || role.Set <> "C")
                role.Set, role.Named + (if grows then unnamed else 0)
        ]
