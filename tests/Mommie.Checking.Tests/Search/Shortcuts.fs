/// The checker's successors, with its shortcuts and caches, against those of the reference semantics, state by state along random walks.
module Mommie.Checking.Tests.Shortcuts

open System
open System.IO
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Memoisation.Successors
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

/// Compares both machines in every state of some walks, and returns the numbers of successors and of errors.
let private compareAlong (what: string) (walks: int, steps: int) (program: Program) (model: Model) : int * int =
    let started, placements =
        (Reference.starting id Plan.stateReductions program model).Value

    let random = Random 1
    let machine = Step.Machine started
    let store = Store(Layout started.World)

    let shared =
        SharedSuccessors(store, machine.Moves, (fun _ -> false), Int32.MaxValue, [])

    let generator = SuccessorGenerator(shared, started)
    let starts = ResizeArray<State>()
    Start.initial started placements (Array.copy >> starts.Add)
    let mutable counts = 0, 0

    let compareIn (state: State) : State[] =
        let vector = store.Encode state
        let expected = ResizeArray<Result<State, string>>()

        machine.Successors(
            state,
            Step.Visit(fun _ next failure ->
                expected.Add(failure |> Option.fold (fun _ f -> Error f.Message) (Ok next)))
        )

        let after (change: Change) : int[] =
            let next = Array.copy vector
            generator.Apply(change, next) |> ignore
            next

        let cached = generator.Successors(Array.init shared.Families.Length id, vector)
        let states = expected |> Seq.choose Result.toOption |> Array.ofSeq

        let found =
            [
                for move in 0 .. machine.Moves.Length - 1 do
                    for way in generator.Ways(move, vector) do
                        match way.Failure with
                        | Some failure -> Error failure.Message
                        | None -> Ok(after (generator.Change(vector, way)))
            ]

        Expect.equal found [ for e in expected -> Result.map store.Encode e ] $"the steps, in order, of {what}"
        Expect.equal (cached.Generated, cached.Failures.Length) (states.Length, expected.Count - states.Length) what

        Expect.equal
            (Set.ofArray (Array.map after cached.Changes))
            (Set.ofArray (Array.map store.Encode states) |> Set.remove vector)
            $"the cached successors of {what}"

        counts <- fst counts + states.Length, snd counts + cached.Failures.Length
        states

    for _ in 1..walks do
        let mutable state = starts[random.Next starts.Count]

        for _ in 1..steps do
            match compareIn state with
            | [||] -> ()
            | next -> state <- next[random.Next next.Length]

    counts

/// A trigger of two patterns. Slots, fields, the patterns' conditions and WHERE may each be undefined.
let private joining (seed: int) : string =
    let random = Random seed

    let pick (options: string list) : string =
        Mommie.Testing.Choices.pick random options

    let condition =
        pick
            [
                ""
                ""
                "WHERE a.v >= n - 1;"
                "WHERE KNOWN [R >= 2, _, ME] B(1, a.v);"
                "WHERE a.v IN seen || ISSUER != ME;"
                "WHERE 1 / (a.v + n) >= 0;"
            ]

    let first, value =
        match random.Next 5 with
        | 0 -> $"[p R == 1, ME, NOONE] A a {{{{ {condition} }}}}", "a.x"
        | 1 -> $"[R >= 2, ME, NOONE] A a {{{{ {condition} }}}}", "a.x"
        | 2 -> $"[R >= 1 + n %% 2, ME, NOONE] A a {{{{ x == *; {condition} }}}}", "a.v"
        | 3 -> $"[q R >= 1, ME, NOONE] A a {{{{ x == *; {condition} }}}}", "(COUNT(q) - 1)"
        | _ -> $"[q R == 2, ME, NOONE] A a {{{{ x == *xs; {condition} }}}}", "MIN({ xs[i] | i IN q })"

    let issuers =
        pick
            [
                "R >= 2"
                "R >= 1"
                "_"
                "_"
                $"R >= 1 + {value} - n %% 2"
                "w R >= 1"
                "w R == 2"
            ]

    let fields =
        pick
            [
                ""
                "v == a.v;"
                $"v == {value};"
                $"v == 1 / {value};"
                "WHERE b.y == 1;"
                "WHERE 1 / b.y == 1;"
                "v == 1 / b.y;"
            ]

    let conjunct () : string =
        pick
            [
                $"{value} == 1"
                $"{value} IN seen"
                "a.v < n"
                "1 / a.v == 1"
                "b.y == a.v"
                "1 / b.y == 1"
                "n > 0"
                if issuers.StartsWith 'w' then
                    yield! [ "ME IN w"; "1 / (COUNT(w) - 1) == 1"; "b.v < n" ]
            ]

    let body =
        pick
            [
                $"seen <- seen UNION {{ {value} }};"
                "seen <- { b.y };"
                $"seen <- {{ 1 / {value} }};"
            ]

    program
        "FAULTS { R BYZANTINE AT MOST 1; }"
        "RECORD A { Int v; Int x; } RECORD B { Int v; Int y; }"
        $"""
  VAR Int n <- 0;
  VAR SET<Int> seen <- {{}};
  TRANSITION Say FOR Int v IN 0 .. 1 FOR Int x IN 0 .. 1 WHERE n < 2 @@{{ n <- n + 1; PUBLISH [ME, R, R] A(v, x); @@}}
  TRANSITION Tell FOR Int y IN 0 .. 1 WHERE n == 1 @@{{ n <- 2; PUBLISH [ME, R, R] B(1, y); @@}}
  TRANSITION Join WHEN {first} ANDWHEN [{issuers}, ME, NOONE] B b {{{{ {fields} }}}}
  WHERE {conjunct ()} && {conjunct ()} @@{{ {body} @@}}"""
        "FORALL r IN HONEST(R) : COUNT(r.seen) < 9"
        (pick
            [
                "R = { r1, r2, r3 }; INT 0 .. 1;"
                "R = { r1, r2, r3 }; INT 0 .. 1; LIES B w {{ WHERE 1 / w.y == 1; }}"
            ])

/// Nodes that send one or several messages in a step, to themselves too, under some fault.
let private messaging (seed: int) : string =
    let random = Random seed

    let pick (options: string list) : string =
        Mommie.Testing.Choices.pick random options

    let send () : string =
        let verifiers = pick [ "R"; "R MINUS { ME }"; "q"; "q"; "ME" ]
        let message = pick [ "A(n)"; "A(1 - n)"; "A(0)"; "B()" ]

        pick
            [
                $"PUBLISH [ME, {verifiers}, NOONE] {message};"
                $"FOREACH (r IN R) {{ PUBLISH [ME, r, NOONE] {message}; }}"
            ]

    let faults, budget =
        Mommie.Testing.Choices.pick
            random
            [
                "", ""
                "", "LOSSES AT MOST 2;"
                "", "DUPLICATES AT MOST 2;"
                "FAULTS { R CRASH AT MOST 1; }", "LOSSES AT MOST 1;"
                "FAULTS { R RESTART; }", "RESTARTS AT MOST 1;"
                "FAULTS { R BYZANTINE AT MOST 1; }", "INT 0 .. 1;"
            ]

    let links =
        pick [ "LINK A, B;"; "LINK A, B UNORDERED;"; "LINK A; LINK B UNORDERED;" ]

    program
        faults
        $"RECORD A {{ Int v; }} RECORD B {{ }} {links}"
        $"""
  VAR Int n <- 0;
  INIT @@{{ PUBLISH [ME, R, NOONE] {pick [ "A(1)"; "B()" ]}; @@}}
  TRANSITION Say FOR Replica q IN R WHERE n == 0 REPEATS @@{{ n <- 1; {send ()} {send ()} @@}}
  TRANSITION Hear WHEN [q R == 1, ME, NOONE] A a {pick [ ""; "WHERE a.v <= n" ]} @@{{ n <- a.v; {pick [ ""; send () ]} @@}}
  TRANSITION Echo WHEN [q R == 1, ME, NOONE] B @@{{ {pick [ "n <- 0;"; "PUBLISH [ME, q, NOONE] B();" ]} @@}}"""
        "FORALL r IN HONEST(R) : r.n < 2"
        $"""R = {{ {pick [ "r1, r2"; "r1, r2, r3" ]} }}; LINK AT MOST 9; {budget}"""

/// Two nodes that send to a third without end.
let private flooding (most: int) : string =
    $"PROGRAM Flood ROLE Sender S; ROLE Receiver R; RECORD Item {{ }} LINK Item;
NODE Sender IN S {{ TRANSITION Send REPEATS @@{{ PUBLISH [ME, R, NOONE] Item(); @@}} }}
NODE Receiver IN R {{ VAR Bool got <- FALSE; TRANSITION Take WHEN [_, ME, NOONE] Item @@{{ got <- TRUE; @@}} }}
INVARIANT I : FORALL r IN R : r.got || !r.got
MODEL m {{ S = {{ a, b }}; R = {{ r }}; LINK AT MOST {most}; }}"

[<Tests>]
let tests: Test =
    testList
        "shortcuts change no step and no error"
        [
            oracleTest Campaigns.Engine Tier.integration "of random joins" {
                let counts =
                    Draw.texts 80 1 joining (fun seed text ->
                        let program = typed text
                        Some(compareAlong $"seed {seed}:\n{text}" (6, 7) program program.Models.Head))

                if Seeds.AreFixed then
                    Expect.isGreaterThan (List.sumBy fst counts) 10_000 "steps are compared"
                    Expect.isGreaterThan (List.sumBy snd counts) 500 "errors are compared"
            }

            oracleTest Campaigns.Engine Tier.quick "of random messages" {
                let counts =
                    Draw.texts 40 1 messaging (fun seed text ->
                        let program = typed text
                        Some(compareAlong $"seed {seed}:\n{text}" (3, 12) program program.Models.Head))

                if Seeds.AreFixed then
                    Expect.isGreaterThan (List.sumBy fst counts) 3_000 "steps are compared"
            }

            test "of a quorum whose issuers make WHERE fail before a conjunct that is false" {
                let program =
                    program
                        ""
                        "RECORD B { Int v; }"
                        """
  VAR Int n <- 0;
  INIT @@{ PUBLISH [ME, R, NOONE] B(1); @@}
  TRANSITION Join WHEN [w R >= 1, ME, NOONE] B b WHERE 1 / (COUNT(w) - 1) == 1 && b.v < n @@{ n <- 1; @@}"""
                        "FORALL r IN R : r.n < 2"
                        "R = { r1, r2 };"
                    |> typed

                let _, errors = compareAlong "Join" (4, 3) program program.Models.Head
                Expect.isGreaterThan errors 0 "errors are compared"
            }

            test "of queues, whose lengths cost no evaluations, and are each bounded" {
                let search (most: int) : int64 * int =
                    let program = typed (flooding most)

                    let started, placements =
                        (Reference.starting id Plan.stateReductions program program.Models.Head).Value

                    let store = Store(Layout started.World)

                    let shared =
                        SharedSuccessors(store, (Step.Machine started).Moves, (fun _ -> false), Int32.MaxValue, [])

                    let generator = SuccessorGenerator(shared, started)

                    Start.initial started placements (fun state ->
                        let vector = store.Encode state

                        for _ in 1..most do
                            generator.Apply(generator.Move(0, vector).Changes[0], vector) |> ignore

                            generator.Successors(Array.init shared.Families.Length id, vector) |> ignore)

                    let options =
                        { Mommie.Checking.Result.defaults with
                            Reductions = without "symmetry"
                        }

                    (checkWith options (flooding most)).DistinctStates, shared.ByMove |> Array.sumBy _.Evaluations

                Expect.equal (search 2) (2L * 3L * 3L, 3) "two messages"
                Expect.equal (search 7) (2L * 8L * 8L, 3) "seven"
            }

            test "of a KNOWN that a local state first reads after its steps were cached" {
                let program =
                    program
                        ""
                        "RECORD A { Int v; } RECORD B { Int v; }"
                        """
  VAR Int n <- 0;
  VAR Bool done <- FALSE;
  TRANSITION Say WHERE n == 0 @@{ n <- 1; PUBLISH [ME, R MINUS { ME }, R] A(0); @@}
  TRANSITION Tell WHERE n == 1 @@{ n <- 2; PUBLISH [ME, R, R] B(0); @@}
  TRANSITION See WHEN [_, ME, NOONE] A a WHERE KNOWN [_, ME, NOONE] B(a.v) @@{ done <- TRUE; @@}"""
                        "FORALL r IN R : r.done => r.n < 3"
                        "R = { r1, r2 };"
                    |> typed

                let steps, _ = compareAlong "See" (20, 6) program program.Models.Head
                Expect.isGreaterThan steps 100 "steps are compared"
            }

            for file, model in [ "Pbft", "requests"; "Pbft", "stable"; "PbftUncheckedCertificates", "one" ] do
                testIn (Sampled.caseIf (model = "requests") Tier.quick) $"of {file} {model}" {

                    let _, program =
                        TlaEmission.programsIn "specs"
                        |> List.find (fun (path, _) -> Path.GetFileNameWithoutExtension path = file)

                    let steps, _ =
                        program.Models
                        |> List.find (fun m -> m.Name = model)
                        |> compareAlong file (Tier.size 6 100, 20) program

                    Expect.isGreaterThan steps 100 "steps are compared"
                }

            test "the initial result of a READS is a lie even if no node is honest" {
                let text =
                    program
                        "FAULTS { R BYZANTINE; }"
                        "TYPE S; EXTERN Bool work(); EXTERN READS S snapshot(); RECORD A { S s; }"
                        "TRANSITION T WHEN [_, ME, NOONE] A a @@{ work(); PUBLISH [ME, R, R] A(snapshot()); @@}"
                        "TRUE"
                        "R = { r1, r2 };"

                let program = typed text

                let started, placements =
                    (Reference.starting id (without "sinks") program program.Models.Head).Value

                let initial = Value.term "snapshot" (Some Value.emptySeq) [||]
                let answers = ResizeArray<bool>()

                Start.initial started placements (fun state ->
                    let view = View.Plain state
                    let isListed = Array.contains initial (Universe.opaqueLies started.World view "S")
                    Expect.equal (started.Liar.IsField(view, "A", 0, initial)) isListed "as in the list"
                    answers.Add isListed)

                Expect.equal (Set.ofSeq answers) (set [ true ]) "in every placement"
            }
        ]
    |> Sampled.corpus Campaigns.Engine 2
