/// Random programs: roles that lie or stop, constants bound or not, several sites with random slots. Each comes with what its
/// sites can name, computed from the choices that made it and not from the typed program.
module Mommie.Proof.Tests.RandomPrograms

open System
open Expecto
open Mommie.Proof.Tests.OracleTests
open Mommie.Testing
open Mommie.Testing.Choices
open Mommie.Seeding

/// Everybody in a cluster, by role, and who the program's roles do not know.
type private People =
    {
        Clients: string list
        Replicas: string list
        Servers: string list
    }

    member p.Members = p.Clients @ p.Replicas @ p.Servers

let private trusted = [ "z"; "t" ]

/// What the names of a slot stand for while a transition fires.
type private Scene =
    {
        People: People
        Me: string
        Primary: string
        Set: string list
        /// what the constant W is, where it is bound
        Witness: string
        Slots: Map<string, string list>
    }

/// An expression of a slot: its text, the names whose value nobody knows, and its value.
type private Slot =
    {
        Text: string
        Reads: string list
        Value: Scene -> string list
        /// what a receiver must allow for, who does not know those names; None is anybody
        Bound: Scene -> string list option
    }

let private minus a b =
    a |> List.filter (fun x -> not (List.contains x b))

let private combine (text: string) f bound (a: Slot) (b: Slot) =
    {
        Text = $"{a.Text} {text} {b.Text}"
        Reads = a.Reads @ b.Reads |> List.distinct
        Value = fun s -> f (a.Value s) (b.Value s)
        Bound = fun s -> bound (a.Bound s) (b.Bound s)
    }

let private constant text value =
    {
        Text = text
        Reads = []
        Value = value
        Bound = value >> Some
    }

/// What a name of unknown value can be: `x` a replica, `y` a client, `leader` a variable, `some` a set of replicas, `who` and
/// `friend` anybody, `crowd` any set of principals.
let private unknown (p: People) =
    let anybody = p.Members @ trusted

    // No claim is about more than two members at once, and the whole set has every two.
    let sets members =
        [ []; members ] @ List.map List.singleton members

    Map.ofList
        [
            "x", p.Replicas |> List.map List.singleton
            "y", p.Clients |> List.map List.singleton
            "leader", p.Replicas |> List.map List.singleton
            "some", sets p.Replicas
            "who", anybody |> List.map List.singleton
            "friend", anybody |> List.map List.singleton
            "crowd", sets anybody
        ]

let private local name =
    {
        Text = name
        Reads = [ name ]
        Value = fun s -> s.Slots[name]
        Bound =
            fun s ->
                Some(List.concat (unknown s.People).[name] |> List.distinct)
                |> Option.filter (List.contains trusted.Head >> not)
    }

let private braces (a: Slot) = { a with Text = "{ " + a.Text + " }" }
let private me = constant "ME" (fun s -> [ s.Me ])
let private primary = constant "PRIMARY" (fun s -> [ s.Primary ])
let private witness = constant "W" (fun s -> [ s.Witness ])
let private q = constant "Q" _.Set
let private r' = constant "R" _.People.Replicas
let private c' = constant "C" _.People.Clients
let private s' = constant "S" _.People.Servers

let private union a b =
    combine "UNION" (@) (Option.map2 (@)) a b

let private without a (b: Slot) =
    combine
        "MINUS"
        minus
        (if b.Reads.IsEmpty then
             Option.map2 minus
         else
             fun all _ -> all)
        a
        b

let private both a b =
    let common a b =
        List.filter (fun x -> List.contains x b) a

    combine "INTERSECT" common (fun a b -> Option.map2 common a b |> Option.orElse a |> Option.orElse b) a b

let private own role =
    match role with
    | "Client" -> c'
    | "Replica" -> r'
    | _ -> s'

let private slot (r: Random) role =
    pick
        r
        [
            r'
            r'
            c'
            s'
            q
            me
            primary
            local "x"
            local "y"
            local "leader"
            local "some"
            local "who"
            local "friend"
            local "crowd"
            witness
            braces primary
            union r' c'
            union c' s'
            union r' (braces witness)
            union q (braces (local "x"))
            union (braces (local "x")) (braces (local "y"))
            both r' q
            both (local "some") q
            both r' (local "crowd")
            without r' q
            without r' (braces primary)
            without r' (braces (local "x"))
            without (own role) (braces me)
            without (local "some") (braces (local "leader"))
            without (local "crowd") r'
        ]

let private noOne = constant "NOONE" (fun _ -> [])

let private anyone =
    constant "ANYONE" (fun s -> s.People.Members @ trusted @ [ Oracle.Outside.Outsider ])

let private auditors (r: Random) role =
    match r.Next 10 with
    | 0
    | 1
    | 2
    | 3 -> noOne
    | 4 -> anyone
    | _ -> slot r role

/// What must hold for a site to publish, and of which issuers it can: what variables and parameters say excludes nobody.
let private conditions: (string * (Scene -> bool)) list =
    let isPrimary s = s.Me = s.Primary
    let isInSet s = List.contains s.Me s.Set

    [
        "ME == PRIMARY", isPrimary
        "ME == PRIMARY", isPrimary
        "ME != PRIMARY", isPrimary >> not
        "ME IN Q", isInSet
        "ME == PRIMARY || ME IN Q", fun s -> isPrimary s || isInSet s
        "n > 0 && !(ME IN Q)", isInSet >> not
        "n > 0 || ME == PRIMARY", fun _ -> true
        "!(n > 0 || ME != PRIMARY)", isPrimary
        "ME == leader", fun _ -> true
        "leads(ME)", isPrimary
        "ME == x && x == PRIMARY", fun _ -> true
    ]

type private Site =
    {
        Role: string
        Condition: string
        MayBe: Scene -> bool
        /// whether the condition stands in an IF
        Inside: bool
        Record: string
        Verifiers: Slot
        Auditors: Slot
        Cited: Slot list
        Until: Slot option
    }

// How many choices there are for the names of some slots, in the largest cluster.
let private choices (slots: Slot list) =
    let unknown =
        unknown
            {
                Clients = List.replicate 3 "c"
                Replicas = List.replicate 5 "r"
                Servers = List.replicate 3 "s"
            }

    slots
    |> List.collect _.Reads
    |> List.distinct
    |> List.fold (fun n name -> n * List.length unknown[name]) 1

let private site (r: Random) (records: int) : Site =
    let role = pick r [ "Client"; "Replica"; "Replica"; "Server" ]

    let condition, mayBe =
        if role = "Replica" && chance r 40 then
            pick r conditions
        else
            "", fun _ -> true

    let verifiers = slot r role
    let auditors' = auditors r role
    let cited = if chance r 20 then [ auditors r role ] else []
    let isFew slots = choices slots <= 5_000

    {
        Role = role
        Condition = condition
        MayBe = mayBe
        Inside = chance r 30
        Record = "Rec" + string (r.Next records)
        Verifiers = verifiers
        Auditors = if isFew [ verifiers; auditors' ] then auditors' else noOne
        Cited =
            if isFew (verifiers :: auditors' :: cited) then
                cited
            else
                []
        Until =
            if chance r 25 then
                Some(pick r [ r'; c'; s'; q; union r' c' ])
            else
                None
    }

/// The sites of a record type that some role publishes and some role relays to the replicas.
let private relayed (r: Random) (record: string) : Site list =
    let original, relay = site r 1, site r 1

    [
        { original with
            Record = record
            Auditors = r'
            Cited = []
        }
        { relay with
            Record = "Relay_" + record
            Verifiers = r'
            Auditors = noOne
            Cited = [ r' ]
            Until = None
        }
    ]

let private transition (k: int) (s: Site) =
    let where =
        if s.Condition = "" || s.Inside then
            ""
        else
            "WHERE " + s.Condition

    let citing =
        s.Cited
        |> List.map (fun a -> $" CITING [_, _, {a.Text}] {s.Record}")
        |> String.concat ""

    let until =
        match s.Until with
        | Some set -> $" UNTIL [{set.Text} >= 1, ME, _] {s.Record}"
        | None -> ""

    let publish =
        match s.Record.Split '_' with
        | [| "Relay"; record |] -> $"RELAY [_, _, R] {record}(n) TO R;"
        | _ -> $"PUBLISH [ME, {s.Verifiers.Text}, {s.Auditors.Text}] {s.Record}(n){citing}{until};"

    let body =
        if s.Condition <> "" && s.Inside then
            $"IF ({s.Condition}) {{ {publish} }}"
        else
            publish

    $"  INPUT call{k}(Int n, Replica x, Client y, PRINCIPAL who);\n  TRANSITION T{k}\n  ON call{k}(n, x, y, who) {where}\n"
    + $"  @@{{ {body} @@}}\n"

let private text (records: int) (assume: string) (faults: string list) (sites: Site list) =
    let node role set =
        let transitions =
            List.indexed sites
            |> List.filter (fun (_, s) -> s.Role = role)
            |> List.map (fun (k, s) -> transition k s)
            |> String.concat ""

        $"NODE {role} IN {set} {{\n  VAR Replica leader <- PRIMARY;\n  VAR SET<Replica> some <- R;\n"
        + "  VAR PRINCIPAL friend <- PRIMARY;\n  VAR SET<PRINCIPAL> crowd <- {};\n"
        + transitions
        + "}\n"

    "PROGRAM Random\nROLE Client C;\nROLE Replica R;\nROLE Server S;\nCONST Int f;\nCONST Replica PRIMARY;\nCONST SET<Replica> Q;\nCONST PRINCIPAL W;\n"
    + assume
    + "\nFUNCTION Bool leads(Replica r) = r == PRIMARY;\nFAULTS { "
    + String.concat " " faults
    + " }\n"
    + ([ 0 .. records - 1 ]
       |> List.map (fun k -> $"RECORD Rec{k} {{ Int n; }}\n")
       |> String.concat "")
    + node "Client" "C"
    + node "Replica" "R"
    + node "Server" "S"

/// The site as the oracle sees it, in one cluster.
let private seen people witness (sites: Site list) (cluster: Oracle.Cluster) (s: Site) : Oracle.Site =
    let reads =
        s.Verifiers.Reads @ s.Auditors.Reads @ List.collect _.Reads s.Cited
        |> List.distinct

    let unknown = unknown people

    let scene me slots =
        {
            People = people
            Me = me
            Primary = cluster.Primary
            Set = cluster.Set
            Witness = witness
            Slots = slots
        }

    // Every choice of values for what nobody knows.
    let choices =
        List.foldBack
            (fun name rest -> List.allPairs unknown[name] rest |> List.map (fun (v, m) -> Map.add name v m))
            reads
            [ Map.empty ]

    {
        Role = s.Role
        Issuers =
            cluster.Principals
            |> List.filter (fun (n, x) -> x = Some s.Role && s.MayBe(scene n Map.empty))
            |> List.map fst
        Record = s.Record
        // The only patterns are those after CITING, which ask for any issuer, and those of UNTIL, which count.
        Counted =
            sites
            |> List.exists (fun x ->
                x.Record.Replace("Relay_", "") = s.Record
                && (x.Until.IsSome || not (List.isEmpty x.Cited)))
        Admitted =
            Some(fun i ->
                let bound (slot: Slot) : string list =
                    slot.Bound(scene i Map.empty) |> Option.defaultValue (people.Members @ trusted)

                bound s.Verifiers, bound s.Auditors)
        Slots =
            fun i ->
                choices
                |> List.map (fun slots ->
                    let scene = scene i slots

                    let named: Oracle.Slots =
                        {
                            Verifiers = s.Verifiers.Value scene
                            Auditors = s.Auditors.Value scene
                            Cited = s.Cited |> List.map (fun c -> c.Value scene)
                            Until = s.Until |> Option.map (fun u -> u.Value scene)
                        }

                    named)
                |> List.distinct
    }

/// How many there are of each role: what the program and the constants say of it, and who there is in the oracle's cluster.
type private Size =
    {
        Assume: string
        F: string
        People: People
        /// members of R that the file names, besides those of constants
        Named: string list
    }

let private size (r: Random) : Size =
    let people clients replicas =
        {
            Clients = [ for k in 1..clients -> "c" + string k ]
            Replicas = [ for k in 1..replicas -> "r" + string k ]
            Servers = [ "s1"; "s2"; "s3" ]
        }

    let exact = "ASSUME COUNT(R) == 3 * f + 1;"
    let three = [ "r2"; "r3" ]

    let of' assume f people named =
        {
            Assume = assume
            F = f
            People = people
            Named = named
        }

    match r.Next 10 with
    | 0
    | 1
    | 2
    | 3 -> of' "ASSUME COUNT(R) >= 3 * f + 1;" "f = 1; " (people 3 5) three
    | 4
    | 5 -> of' exact "f = 1; " (people 3 4) three
    | 6 -> of' exact "f = 1; " (people 3 4) [ "r1"; "r2"; "r3"; "r4" ]
    | 7 -> of' (exact + " ASSUME COUNT(C) == f;") "f = 1; " (people 1 4) three
    | 8 -> of' exact "f = 0; " (people 3 1) []
    | _ -> of' "ASSUME COUNT(R) >= 3 * f + 1; ASSUME f > 0;" "" (people 3 5) three

/// A deployment in which some replicas rely on z. Only z's route to the other replicas may be broken, so that no other fault
/// hides it.
let private relyingDeployment (r: Random) (names: Names) : string =
    let reliant = pick r [ "Q"; "PRIMARY" ]
    let asVerifiers = chance r 50

    let lines =
        [
            "[Authentication]"
            if asVerifiers then
                $"C, R, S -> {reliant} : TTP(z);"
            "C, R, S -> * : ED25519;"
            $"z -> C, S, {reliant} : HMAC-SHA256;"
            if chance r 75 then
                let route = pick r [ "HMAC-SHA256"; "TTP(t)"; "TTP(t)"; "TTP(z)"; "SIG" ]
                $"z -> R : {route};"
            for line in [ "z -> t"; "t -> R" ] do
                if chance r 60 then
                    $"{line} : HMAC-SHA256;"
            if not asVerifiers then
                "[Non-repudiation]"
                $"* -> {reliant} : TTP(z);"
                "* -> * : ED25519;"
        ]

    OracleTests.own r + names.Preamble + String.concat "\n" lines

type private Variety =
    | Ordinary
    /// The program has a RELAY, and may bound the faults of R by a weight of 1.
    | Extended
    /// It has a RELAY, or a PUBLISH whose only verifier is its only auditor, and the deployment relies on parties.
    | Relying

/// Compares one random deployment of one random program; whether all is proved.
let private compare (variety: Variety) (seed: int) =
    let extended = variety <> Ordinary
    let r = Random((if extended then 2_000_000 else 1_000_000) + seed)
    let plainRecords = 1 + r.Next(if extended then 1 else 3)
    let records = if extended then plainRecords + 1 else plainRecords
    let size = size r
    let people = size.People
    let isAlone = people.Replicas.Length = 1

    // The weight of r1. The others weigh nothing, so that all of them may lie.
    let weight = if extended && chance r 60 then Some(1 + r.Next 2) else None
    let light = people.Replicas |> List.filter (fun p -> p <> "r1" || weight = Some 1)

    // Each role: who lies, who may only stop.
    let faults, lying, stopping =
        [ "C", people.Clients; "R", people.Replicas; "S", people.Servers ]
        |> List.map (fun (set, members) ->
            let some = if size.F = "f = 0; " then [] else members

            let byWeight =
                [
                    "R BYZANTINE AT MOST 1 BY stake;", light, light
                    "R CRASH AT MOST 1 BY stake;", [], light
                ]

            let byCount =
                [
                    $"{set} BYZANTINE;", members, members
                    $"{set} BYZANTINE AT MOST f;", some, some
                    $"{set} BYZANTINE AT MOST 0;", [], []
                    $"{set} CRASH;", [], members
                    "", [], []
                    "", [], []
                ]

            pick r (if set = "R" && weight.IsSome then byWeight else byCount))
        |> List.unzip3
        |> fun (f, l, s) -> f, List.concat l, List.concat s

    let sites =
        match variety with
        | Ordinary -> [ for _ in 0 .. 1 + r.Next 3 -> site r plainRecords ]
        | Extended -> site r plainRecords :: relayed r $"Rec{plainRecords}"
        | Relying ->
            let paired =
                { site r plainRecords with
                    Verifiers = local "x"
                    Auditors = local "x"
                    Cited = []
                }

            if chance r 50 then
                [ paired ]
            else
                relayed r $"Rec{plainRecords}"
                |> List.map (fun s -> if s.Cited.IsEmpty then { s with Verifiers = s' } else s)

    let bound = isAlone || weight.IsSome || chance r 80

    let set =
        if isAlone then
            [ "r1" ]
        else
            pick r [ [ "r1"; "r2" ]; [ "r3" ]; [ "r2"; "r3" ] ]

    let witness = pick r [ "z"; "z"; "t"; "c1"; (if isAlone then "r1" else "r2") ]
    let one name = if isAlone then "r1" else name

    let names =
        {
            Selectors =
                [
                    "C"
                    "R"
                    "R"
                    "S"
                    "C"
                    "*"
                    "PRIMARY"
                    "Q"
                    "C, R"
                    "C, S"
                    one "r2"
                    "z"
                    "W"
                ]
            Records = [ 0 .. records - 1 ] |> List.map (fun k -> "Rec" + string k)
            Pairs = [ "C <-> R"; "R <-> R"; "S <-> C, R, S"; "C -> C" ]
            Parties = [ "C <-> z"; "R, S <-> z"; "z -> *"; "* <-> *"; "* -> z, t"; "t <-> *" ]
            Relying =
                [
                    "TTP(z)"
                    "TTP(z)"
                    "TTP(t)"
                    "TTP(" + one "r3" + ")"
                    "TTP(PRIMARY)"
                    "MATRIX(R, f)"
                ]
            Digests = []
            Relays = [ "PRIMARY"; "ME"; "leader"; one "r2"; "z" ]
            Preamble =
                let named =
                    size.Named
                    |> List.filter (fun p -> not (List.contains p set) && p <> witness && not (bound && p = "r1"))
                    |> List.map (fun p -> p + " : Replica; ")
                    |> String.concat ""

                "[Constants]\n"
                + size.F
                + (if bound then "PRIMARY = r1; " else "")
                + (weight |> Option.fold (fun _ w -> $"stake = MAP{{ r1: {w} }}; ") "")
                + "Q = {"
                + String.concat ", " set
                + "}; W = "
                + witness
                + ";\n[Principals]\nz : TRUSTED; t : TRUSTED;\n"
                + (if witness = "c1" then "c1 : Client; " else "")
                + (if witness = "r2" && not (List.contains "r2" set) then
                       "r2 : Replica; "
                   else
                       "")
                + named
                + "\n"
        }

    // A constant that nobody binds may be any of its role.
    let clusters: Oracle.Cluster list =
        (if bound then [ "r1" ] else people.Replicas)
        |> List.map (fun p ->
            {
                Principals =
                    (people.Clients |> List.map (fun n -> n, Some "Client"))
                    @ (people.Replicas |> List.map (fun n -> n, Some "Replica"))
                    @ (people.Servers |> List.map (fun n -> n, Some "Server"))
                    @ (trusted |> List.map (fun n -> n, None))
                Lying = lying
                Stopping = stopping
                Primary = p
                Witness = witness
                Set = set
                Enough =
                    not (faults |> List.exists (fun f -> f = "R BYZANTINE;" || f = "R CRASH;"))
                    && (weight.IsNone || light.IsEmpty)
                Member = ""
            })

    let declarations =
        size.Assume
        + (if weight.IsSome then
               " CONST MAP<Replica, Int> stake;"
           else
               "")

    agrees
        $"program {seed}"
        (text records declarations faults sites)
        ((if variety = Relying then
              relyingDeployment
          else
              randomDeployment)
            r
            names)
        clusters
        (fun cluster -> sites |> List.map (seen people witness sites cluster))

[<Tests>]
let tests =
    testList
        "random programs"
        [
            for tier, name, variety in
                [
                    Tier.long, "random programs", Ordinary
                    Tier.long, "relays and weights", Extended
                    Tier.long, "routes from parties", Relying
                ] do
                oracleTest Campaigns.Deployments tier $"the solver agrees with enumeration on {name}" {
                    compareAll (compare variety)
                }
        ]
