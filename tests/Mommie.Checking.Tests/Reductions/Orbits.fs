/// Reduction *symmetry* against a brute-force count of orbits over the reference semantics.
module Mommie.Checking.Tests.Orbits

open System
open System.Collections.Generic
open Expecto
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

let rec private rename (image: Value -> Value) (v: Value) : Value =
    if isAbsent v then
        v
    else
        match v.Kind with
        | Kind.Principal
        | Kind.Atom -> image v
        | Kind.Set -> set (Array.map (rename image) v.Items)
        | Kind.Map -> map [ for k, x in pairs v -> rename image k, rename image x ]
        | _ -> Value(v.Kind, v.Number, v.Text, Array.map (rename image) v.Items)

let private places (i: Instance) : int list =
    [
        yield! [ i.Base .. i.Base + i.Plan.Node.Variables.Length - 1 ]
        yield! [ i.Started; i.History; i.Answered; i.Retired ]
        yield! Array.concat [ i.Calls; i.Queues; i.Fired; i.Known ]
    ]
    |> List.filter (fun place -> place >= 0)

/// The counted part of a state with two named principals or values swapped.
let private swap (world: World) (a: string, b: string) : State -> State =
    let named (name: string) : Value =
        Seq.append world.Principals (Seq.concat world.Carriers.Values)
        |> Seq.find (fun v -> v.Text = name)

    let a, b = named a, named b

    let image (v: Value) : Value =
        if v = a then b
        elif v = b then a
        else v

    let source = Array.init world.Size id

    for i in world.Instances do
        let other =
            world.Instances
            |> Array.find (fun o -> o.Plan.Node.Role = i.Plan.Node.Role && o.Principal = image i.Principal)

        List.iter2 (fun here there -> source[here] <- there) (places i) (places other)

    fun state -> Array.init world.Counted (fun place -> rename image state[source[place]])

/// The orbits of the reachable states, each listed in full by swapping neighbours; None beyond `limit` states.
let private orbits (limit: int) (classes: string list list) (text: string) : int64 option =
    let program = typed text

    let started, placements =
        (Reference.starting id Plan.stateReductions program program.Models.Head).Value

    let unseen = HashSet<State> Reference.byValue

    let collect (within: bool) (_: int) (state: State) : unit =
        if within then
            unseen.Add(Array.sub state 0 started.World.Counted) |> ignore

    if (Reference.exploreEach limit collect (started, placements)).Limited then
        None
    else
        let swaps = classes |> List.collect List.pairwise |> List.map (swap started.World)
        let reachable = HashSet<State>(unseen, Reference.byValue)
        let mutable count = 0L

        for state in reachable do
            if unseen.Remove state then
                count <- count + 1L
                let waiting = Stack [ state ]

                while waiting.Count > 0 do
                    let at = waiting.Pop()

                    for image in swaps |> List.map (fun f -> f at) do
                        Expect.isTrue (reachable.Contains image) $"the reachable states are symmetric:\n{text}"

                        if unseen.Remove image then
                            waiting.Push image

        Some count

let private search (workers: int) (text: string) : ModelResult =
    checkWith
        { defaults with
            Reductions = Plan.stateReductions.Add Plan.Symmetry
            ContinueAfterViolation = true
            Workers = workers
        }
        text

/// Whether the program was small enough to compare.
let private agrees (limit: int) (classes: string list list) (text: string) : bool =
    match orbits limit classes text with
    | None -> false
    | Some expected ->
        let one, two = search 1 text, search 2 text
        Expect.equal one.DistinctStates expected $"orbits of\n{text}"

        let report (r: ModelResult) =
            r.DistinctStates, r.GeneratedStates, r.Depth, r.Violation |> Option.map _.Trace

        Expect.equal (report two) (report one) $"two workers on\n{text}"

        let run (reductions: Set<Plan.Reduction>) =
            let r =
                checkWith
                    { defaults with
                        Reductions = reductions
                    }
                    text

            word r, r.Violation |> Option.map _.Trace.Steps.Length

        Expect.equal (run Plan.allReductions) (run Plan.stateReductions) $"verdict and shortest run of\n{text}"
        true

let private names (prefix: string) (count: int) : string list = [ for i in 1..count -> $"{prefix}{i}" ]

let private bind (set: string) (members: string list) : string =
    set + " = { " + String.concat ", " members + " }; "

/// Each of `n` nodes may point at one node: the states are the partial functions on them.
let private pointers (n: int) : string =
    program
        ""
        ""
        "  VAR SET<Replica> next <- {};\n  TRANSITION Point FOR Replica p IN R WHERE next == {} @@{ next <- { p }; @@}"
        "FORALL r IN R : COUNT(r.next) <= 1"
        (bind "R" (names "r" n))

/// One node builds any undirected graph on `n` values. Signatures cannot separate the vertices of a regular one.
let private graphs (n: int) : string =
    program
        ""
        "TYPE V;"
        """  VAR SET<SET<V>> edges <- {};
  INPUT join(V a, V b);
  TRANSITION Join ON join(a, b) WHERE a != b && !({ a, b } IN edges) @@{ edges <- edges UNION { { a, b } }; @@}"""
        "FORALL r IN R : !({} IN r.edges)"
        ("R = { r }; INPUT join AT MOST 30; " + bind "V" (names "v" n))

/// A random program that relates principals and values through variables, statements, lies and RETIRE, with its classes.
let private generate (seed: int) : string list list * string =
    let random = Random seed

    let pick (choices: 'T list) : 'T =
        Mommie.Testing.Choices.pick random choices

    let replicas, values = pick [ 5, 1; 4, 2; 3, 3; 2, 4 ]
    let classes = [ names "r" replicas; names "v" values ]

    let send =
        pick
            [
                "PUBLISH [ME, p, NOONE] X(v);"
                "PUBLISH [ME, R, NOONE] X(v);"
                "PUBLISH [ME, p, NOONE] X(v); seen[p] <- v;"
                "peers <- { p }; PUBLISH [ME, ME, NOONE] X(v);"
            ]

    let receive =
        pick
            [
                "peers <- peers UNION { q };"
                "seen[q] <- x.v;"
                "peers <- { q }; RETIRE [q, ME, _] X;"
            ]

    let guard = pick [ "peers == {}"; "q != ME"; "!sent"; "!(q IN DOMAIN(seen))" ]

    let node =
        "  VAR Bool sent <- FALSE;\n  VAR SET<Replica> peers <- {};\n  VAR MAP<Replica, V> seen <- MAP{};\n  INPUT go(Replica p, V v);\n"
        + $"  TRANSITION Send ON go(p, v) @@{{ sent <- TRUE; {send} @@}}\n"
        + $"  TRANSITION Receive WHEN [q R == 1, ME, NOONE] X x WHERE {guard} @@{{ {receive} @@}}"

    let invariant =
        pick
            [
                "COUNT(r.peers) + COUNT(DOMAIN(r.seen)) <= 1"
                "r.peers SUBSETEQ R && DOMAIN(r.seen) SUBSETEQ R"
            ]

    let bound =
        "BOUND COUNT({ r | r IN HONEST(R), r.sent || r.peers != {} || DOMAIN(r.seen) != {} }) <= 2;"

    classes,
    program
        (pick [ ""; ""; "FAULTS { R BYZANTINE AT MOST 1; }" ])
        "TYPE V;\nRECORD X { V v; }"
        node
        $"FORALL r IN HONEST(R) : {invariant}"
        (bind "R" classes[0] + bind "V" classes[1] + bound)

[<Tests>]
let tests: Test =
    testList
        "symmetry counts orbits"
        [
            test "of pointers between principals, where cycles tie" {
                Expect.isTrue (agrees 10_000 [ names "r" 5 ] (pointers 5)) "compared"
            }

            test "of graphs on values" { Expect.isTrue (agrees 10_000 [ names "v" 5 ] (graphs 5)) "compared" }

            // Signatures do not tell a hexagon from two triangles.
            test "of graphs too many to list" {
                Expect.equal (search 1 (graphs 6)).DistinctStates 156L "unlabelled graphs on 6 vertices"
            }

            testIn Tier.long "of graphs in which tied vertices are not equivalent" {
                Expect.equal (search 2 (graphs 7)).DistinctStates 1044L "unlabelled graphs on 7 vertices"
            }

            test "of many counters" {
                let r = search 1 (EngineAgreement.Counters.text 20 2)
                Expect.equal r.DistinctStates 231L "multisets of 20 among 3 values"
            }

            oracleTest Campaigns.Engine Tier.integration "of random programs" {
                let compared =
                    Draw.choose 6 1 (fun seed ->
                        Some seed
                        |> Option.filter (fun _ -> generate seed ||> agrees (Tier.size 3_000 10_000)))

                if Seeds.AreFixed then
                    Expect.isGreaterThanOrEqual compared.Length 3 "compared"
            }
        ]
