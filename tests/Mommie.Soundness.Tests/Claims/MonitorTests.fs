/// The monitor of a LINEARIZABLE against a search over permutations: on random histories, and on every history of generated programs.
module Mommie.Soundness.Tests.Claims.MonitorTests

open System
open System.Collections.Generic
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking
open Mommie.Testing
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Oracles
open Mommie.Soundness.Tests.Claims.Permutations
open Mommie.Seeding

/// A node that calls, answers, gives up and refuses whatever it is told to. The object is a register with compare-and-set.
let private player: string =
    """PROGRAM Player ROLE Client C; FAULTS { C RESTART; }
NODE Client IN C {
  INPUT call(Int id, Int op); INPUT finish(Int id, Int v); OUTPUT answer(Int id, Int v);
  INPUT giveUp(Int id); INPUT refuse(Int id); OUTPUT failed(Int id); OUTPUT busy(Bool again, Int id);
  TRANSITION Call ON call(id, op) @@{ @@}
  TRANSITION Finish ON finish(id, v) @@{ EMIT answer(id, v); @@}
  TRANSITION GiveUp ON giveUp(id) @@{ EMIT failed(id); @@}
  TRANSITION Refuse ON refuse(id) @@{ EMIT busy(TRUE, id); @@}
}
FUNCTION (Int, Int) apply(Int s, Int op) = IF op == 0 THEN (s, s) ELSE IF op == 3 THEN (IF s == 1 THEN 2 ELSE s, s) ELSE (op, 0);
INVARIANT Atomic : LINEARIZABLE call TO answer BY apply KEY id FROM 0 UNKNOWN failed REFUSED busy
MODEL m { C = { a, b, c }; INT 0 .. 3; INPUT call AT MOST 9; INPUT finish AT MOST 9; RESTARTS AT MOST 12;
  INPUT giveUp AT MOST 9; INPUT refuse AT MOST 9; }"""

let private register (s: int) (op: int) : int * int =
    match op with
    | 0 -> s, s
    | 3 -> (if s = 1 then 2 else s), s
    | _ -> op, 0

let private typed (text: string) : Program =
    Expect.wantOk (Random.Programs.typed text) text

/// Plays a random history, and compares the two verdicts after each event. Returns the last.
let private play
    (started: Start.Started)
    (machine: Step.Machine, first: State)
    (holds: State -> bool)
    (seed: int)
    : bool =
    let random = Random seed

    let after (state: State) (node: int, kind: Trace.StepKind, transition: int) (arguments: int list) : State =
        let found = ref state

        let move: Firing.StepId =
            {
                Kind = kind
                Instance = node
                Transition = transition
            }

        let visit (_: Firing.StepId) (next: View.View) (_: Firing.Failure option) : unit =
            match next with
            | :? View.Plain as plain when [ for _, v in machine.Details.Bindings -> int v.Number ] = arguments ->
                found.Value <- plain.Values
                machine.Enough <- true
            | _ -> ()

        machine.Move(move, View.Plain state, Step.ViewVisit visit)
        found.Value

    // `opened` has the index of each open call, by node and key.
    let rec go (position: int) (state: State) (calls: Call<int, int> list) (opened: Map<int * int, int>) : bool =
        let expected = isLinearizable register 0 calls
        Expect.equal (holds state) expected $"seed {seed}: %A{calls}"
        let node, key = random.Next started.World.Instances.Length, random.Next 5 / 4

        match opened.TryFind(node, key) with
        | _ when not expected || position = 12 -> expected
        | _ when random.Next 12 = 0 ->
            go
                (position + 1)
                (after state (node, Trace.StepKind.Restart, -1) [])
                calls
                (Map.filter (fun (own, _) _ -> own <> node) opened)
        // A call whose outcome is unknown stays unanswered, and a refused one leaves the history.
        | Some _ when random.Next 6 = 0 ->
            go
                (position + 1)
                (after state (node, Trace.StepKind.Transition, 2) [ key ])
                calls
                (Map.remove (node, key) opened)
        | Some index when random.Next 5 = 0 ->
            go
                (position + 1)
                (after state (node, Trace.StepKind.Transition, 3) [ key ])
                (List.removeAt index calls)
                (Map.remove (node, key) opened
                 |> Map.map (fun _ other -> if other > index then other - 1 else other))
        | Some index ->
            let result = if calls[index].Argument % 3 = 0 then random.Next 3 else 0

            let answered =
                List.updateAt
                    index
                    { calls[index] with
                        Returns = Some(position, result)
                    }
                    calls

            go
                (position + 1)
                (after state (node, Trace.StepKind.Transition, 1) [ key; result ])
                answered
                (Map.remove (node, key) opened)
        | None when calls.Length < 6 ->
            let op = random.Next 4

            let called =
                calls
                @ [
                    {
                        Argument = op
                        Invoked = position
                        Returns = None
                    }
                ]

            go
                (position + 1)
                (after state (node, Trace.StepKind.Transition, 0) [ key; op ])
                called
                (opened.Add((node, key), calls.Length))
        | None -> go (position + 1) state calls opened

    go 0 first [] Map.empty

/// Plays so many histories. Both verdicts must be common.
let private playAll (count: int) : unit =
    let started = (Subject.startOf Plan.stateReductions (typed player)).Value
    let first = ref [||]
    Start.initial started (Expect.wantOk (Start.placements started) "placements") (fun s -> first.Value <- Array.copy s)

    let claim =
        StateConditions.condition started (Start.context started) started.World.Plan.Invariants.Head.Formula

    let machine = Step.Machine(started, Tracing = true)

    let linearizable =
        Draw.map count 1 (play started (machine, first.Value) (View.Plain >> claim >> _.IsTrue))
        |> List.filter id

    if Seeds.AreFixed then
        Expect.isGreaterThan (min linearizable.Length (count - linearizable.Length)) (count / 4) "of the rarer verdict"

/// The calls so far, with the operation's FUNCTION and its arguments; and the open ones, by node and key. None after a misuse.
type private History = (Call<string * Value list, Value list> list * Map<string * Value option, int>) option

/// Reads the calls and answers of `Registers` programs from a step.
let private extended
    (isKeyed: bool)
    (node: string, name: string, details: Firing.Details)
    (history: History)
    : History =
    let split (arguments: Value list) : (string * Value option) * Value list =
        if isKeyed then
            (node, Some arguments.Head), arguments.Tail
        else
            (node, None), arguments

    let now (calls: Call<_, _> list) : int =
        calls.Length + (calls |> List.filter _.Returns.IsSome).Length

    let call (calls: Call<_, _> list, opened: Map<_, int>) : History =
        let key, arguments = split (List.map snd details.Bindings)

        let made =
            {
                Argument = (if name = "Put" then "write" else "read"), arguments
                Invoked = now calls
                Returns = None
            }

        if opened.ContainsKey key then
            None
        else
            Some(calls @ [ made ], opened.Add(key, calls.Length))

    let answer (_: string, given: Value[]) (calls: Call<_, _> list, opened: Map<_, int>) : History =
        let key, results = split (List.ofArray given)

        opened.TryFind key
        |> Option.map (fun i ->
            List.updateAt
                i
                { calls[i] with
                    Returns = Some(now calls, results)
                }
                calls,
            opened.Remove key)

    let called =
        if name = "Put" || name = "Get" then
            Option.bind call history
        else
            history

    details.Emitted
    |> List.fold (fun sofar output -> Option.bind (answer output) sofar) called

/// Whether every run of the program, without its monitor, has a linearizable history. None if there are too many.
let private byPermutations (program: Program) : bool option =
    let plan =
        ResolvedModel.planOf
            ResolvedModel.Check.Runs
            (Plan.stateReductions.Remove Plan.Sinks)
            program
            program.Models.Head

    let started = Expect.wantOk (Start.start plan) "the machine"
    let machine, ctx = Step.Machine(started, Tracing = true), Start.context started
    let within = StateConditions.bound started (Start.context started)
    let monitor = program.Properties.Head.Monitor.Value

    let evaluate (binders: Binder list, body: Expr) (arguments: Value list) : Value =
        let scope = Evaluate.Scope None

        let slots, code =
            [ for b in binders -> scope.Slot b.Name ], started.Compiler.Expr scope body

        ctx.Frame <- Array.zeroCreate (scope.Size + 1)
        List.iter2 (Array.set ctx.Frame) slots arguments
        code ctx

    let apply (state: Value) (name: string, arguments: Value list) : Value * Value list =
        let f = program.Functions |> List.find (fun f -> f.Name = name)
        let result = evaluate (f.Parameters, f.Body) (state :: arguments)

        if f.Result.IsTTuple then
            result.Items[0], [ result.Items[1] ]
        else
            result, []

    let seen, waiting =
        HashSet<uint64 * History>(HashIdentity.Structural), Queue<State * History>()

    let holds = ref true

    let reach (history: History) (state: State) : unit =
        if seen.Add(fingerprint state, history) then
            holds.Value <-
                holds.Value
                && history
                   |> Option.exists (fst >> isLinearizable apply (evaluate ([], monitor.Initial) []))

            if (within (View.Plain state)).IsTrue then
                waiting.Enqueue(state, history)

    let visit (history: History) (move: Firing.StepId) (next: State) (_: Firing.Failure option) : unit =
        let node = started.World.Instances[move.Instance]

        match move.Kind with
        | Trace.StepKind.Transition ->
            let step =
                node.Principal.Text, node.Plan.Transitions[move.Transition].Transition.Name, machine.Details

            reach (extended monitor.Key.IsSome step history) next
        | _ ->
            reach
                (history
                 |> Option.map (fun (calls, opened) ->
                     calls, Map.filter (fun (own, _) _ -> own <> node.Principal.Text) opened))
                next

    Start.initial
        started
        (Expect.wantOk (Start.placements started) "placements")
        (Array.copy >> reach (Some([], Map.empty)))

    while waiting.Count > 0 && holds.Value && seen.Count < 20_000 do
        let state, history = waiting.Dequeue()
        machine.Successors(state, Step.Visit(visit history))

    if waiting.Count > 0 && holds.Value then
        None
    else
        Some holds.Value

let private check (reductions: Set<Plan.Reduction>) (program: Program) : Result.ModelResult =
    Checker.check
        { Result.defaults with
            Reductions = reductions
            MaxStates = Some 20_000L
            SafetyOnly = true
        }
        program
        program.Models.Head
    |> Subject.replayed

/// Compares each program's verdicts with the expected one. Both verdicts must be common.
let private agree (count: int) (compare: Program -> bool -> Subject.Outcome) : unit =
    let verdicts =
        Draw.texts count 1 Random.Registers.generate (fun seed text ->
            byPermutations (typed text)
            |> Option.filter (fun holds ->
                match compare (typed text) holds with
                | Subject.Outcome.Differs difference -> failtest $"seed {seed}: {difference}\n{text}"
                | outcome -> outcome.IsAgrees))

    let linearizable = (List.filter id verdicts).Length
    eprintfn $"{verdicts.Length} programs compared, {linearizable} linearizable"

    if Seeds.AreFixed then
        Expect.isGreaterThanOrEqual
            (min linearizable (verdicts.Length - linearizable))
            (count / 6)
            "of the rarer verdict"

[<Tests>]
let tests: Test =
    testList
        "generated claims"
        [
            oracleTest Campaigns.Soundness Tier.integration "the monitor agrees with a search over permutations" {
                playAll 300
            }
            oracleTest Campaigns.Soundness Tier.long "the monitor agrees with that search on 10,000 histories" {
                playAll 10_000
            }
            oracleTest
                Campaigns.Soundness
                Tier.quick
                "LINEARIZABLE has the verdict of all histories, with every reduction and with none" {
                agree 18 (fun program holds ->
                    [ Plan.allReductions; Set.empty ]
                    |> List.map (fun reductions ->
                        (check reductions program).Verdict |> Subject.expect $"%A{reductions}" holds)
                    |> Subject.combine)
            }
            oracleTest Campaigns.Tlc Tier.long "TLC agrees on LINEARIZABLE" {
                CampaignTests.withTlc (fun jvm ->
                    agree 3 (fun program holds ->
                        Tlc.ask jvm false program (fun result ->
                            match check Plan.stateReductions program with
                            | own when holds && own.DistinctStates <> result.DistinctStates ->
                                Subject.Outcome.Differs
                                    $"TLC has {result.DistinctStates} states, not {own.DistinctStates}"
                            | _ -> Subject.expect "TLC" holds result.Verdict)))
            }
        ]
