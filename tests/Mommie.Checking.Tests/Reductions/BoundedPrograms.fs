/// Random programs in which what liars, inputs and EXTERNs say has to be bounded: the same states can be reached whatever reductions are on and however few of
/// the lies are tried that nothing tells apart, and the checker agrees with the reference semantics on each.
module Mommie.Checking.Tests.BoundedPrograms

open System
open System.Collections.Generic
open System.Threading
open Expecto
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Runs
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

/// More states than these are not worth their time.
let private most = 1_500

/// Nor is more than this.
let private patience = TimeSpan.FromSeconds 4.

/// How many statements of liars a firing may take in at most: every subset of them is tried.
let intake (program: Program) : int =
    match Reference.starting id Plan.stateReductions program program.Models.Head with
    | None -> 0
    | Some(started, placements) ->
        let liars = placements |> List.map (fun (byz, _) -> byz.Items.Length) |> List.max

        let said (n: Plan.NodePlan) name =
            (Universe.inputs started.World (TRecord name)).Length
            * (n.LieForms
               |> Map.tryFind name
               |> Option.map List.length
               |> Option.defaultValue 0)

        started.World.Plan.Nodes
        |> List.collect (fun n ->
            n.InitIntake :: (n.Transitions |> List.map _.Intake)
            |> List.map (Seq.sumBy (said n)))
        |> List.fold max 0
        |> (*) liars

/// What is reachable: the space, its states, and of each the liars and the variables named.
type private Reached =
    {
        Space: Reference.Space
        States: HashSet<State>
        Shown: HashSet<State>
    }

/// The variables that a plan keeps, by NODE.
let private variables (plan: Plan.Plan) =
    plan.Nodes
    |> List.collect (fun n -> n.Node.Variables |> List.map (fun v -> n.Node.Role, v.Name))
    |> Set.ofList

let private reach
    (patience: TimeSpan)
    reductions
    oneLieForAll
    shown
    (program: Program)
    (model: Model)
    : Reached option =
    try
        match Reference.starting id reductions program model with
        | None -> None
        | Some(started, placements) ->
            started.Compiler.OneLieForAll <- oneLieForAll
            let world = started.World
            use late = new CancellationTokenSource(patience)
            world.Interrupt <- late.Token
            let states = HashSet<State> Reference.byValue
            let parts = HashSet<State> Reference.byValue

            let places =
                [
                    Place.byz
                    for i in world.Instances do
                        for k, v in List.indexed i.Plan.Node.Variables do
                            if Set.contains (i.Plan.Node.Role, v.Name) shown then
                                i.Base + k
                ]

            let space =
                Reference.exploreEach
                    most
                    (fun within _ state ->
                        if within then
                            states.Add state |> ignore
                            parts.Add [| for p in places -> state[p] |] |> ignore)
                    (started, placements)

            if space.Limited then
                None
            else
                Some
                    {
                        Space = space
                        States = states
                        Shown = parts
                    }
    with
    | TooLarge _
    | Interrupted -> None

let private some program (set: HashSet<State>) (other: HashSet<State>) =
    set
    |> Seq.filter (other.Contains >> not)
    |> Seq.truncate 2
    |> Seq.map (
        Seq.map (fun v -> if isAbsent v then "-" else Show.value program v)
        >> String.concat "; "
    )
    |> String.concat "\n"

/// The subsets of the reductions to try: all, none, and six more by the seed; every one in a campaign.
let private subsets (seed: int) (reductions: Set<Plan.Reduction>) =
    let all = Set.toList reductions

    let chosen (bits: int) =
        all
        |> List.indexed
        |> List.filter (fun (i, _) -> (bits >>> i) &&& 1 = 1)
        |> List.map snd
        |> Set.ofList

    let last = (1 <<< all.Length) - 1

    if not Seeds.AreFixed then
        [ 0..last ] |> List.map chosen
    else
        let r = Random seed

        last :: 0 :: List.init 6 (fun _ -> r.Next last)
        |> List.distinct
        |> List.map chosen

let private named (reductions: Set<Plan.Reduction>) =
    Plan.reductionNames
    |> List.filter (fst >> reductions.Contains)
    |> List.map snd
    |> String.concat ", "
    |> sprintf "with {%s}"

/// What became of one program.
type private Outcome =
    {
        Small: bool
        Violated: bool
        /// transitions, and how many of them fire
        Transitions: int
        Firing: int
        /// comparisons that were decided
        Decided: int
        Different: string list
    }

let private nothing =
    {
        Small = false
        Violated = false
        Transitions = 0
        Firing = 0
        Decided = 0
        Different = []
    }

let private compareOne (seed: int) (text: string) : Outcome =
    let program =
        try
            typed text
        with e ->
            failtestf "seed %d: %s\n%s" seed e.Message text

    let model = program.Models.Head
    let different = ResizeArray<string>()
    let mutable decided = 0

    let shown = variables (Plans.safety Plan.stateReductions program model)

    let holdsThat what (claim: unit -> unit) =
        decided <- decided + 1

        try
            claim ()
        with :? AssertException as e ->
            different.Add $"{what}: {e.Message}"

    match
        (if intake program > 8 then
             None
         else
             reach patience Plan.stateReductions true shown program model)
    with
    | None -> nothing
    | Some reduced ->
        // Every lie, though nothing tells them apart: that takes longer, the more so with other work beside.
        match reach (15. * patience) Plan.stateReductions false shown program model with
        | Some every ->
            holdsThat "every lie" (fun () ->
                if not (reduced.States.SetEquals every.States) then
                    failtestf
                        "one lie for all gives %d states, every lie %d:\n%s\n%s"
                        reduced.States.Count
                        every.States.Count
                        (some program reduced.States every.States)
                        (some program every.States reduced.States)

                Expect.equal (reduced.Space.Fault, reduced.Space.First) (every.Space.Fault, every.Space.First) "faults")
        | None -> different.Add "every lie: not explored"

        for reductions in subsets seed Plan.stateReductions do
            let name = named reductions

            match reach patience reductions true shown program model with
            | None -> ()
            | Some other ->
                holdsThat name (fun () ->
                    if not (other.Shown.SetEquals reduced.Shown) then
                        failtestf
                            "%d valuations of variables, with all reductions %d:\n%s\n%s"
                            other.Shown.Count
                            reduced.Shown.Count
                            (some program other.Shown reduced.Shown)
                            (some program reduced.Shown other.Shown)

                    Expect.equal other.Space.Fault.IsSome reduced.Space.Fault.IsSome "whether it is violated")

                holdsThat name (fun () -> EngineAgreement.agreesWith name reductions other.Space program model)

        let word' = if reduced.Space.Fault.IsSome then "violated" else "holds"

        for reductions in subsets (seed + 1) Plan.allReductions do
            use late = new CancellationTokenSource(patience)

            let result =
                Checker.check
                    { defaults with
                        Reductions = reductions
                        MaxStates = Some(2L * int64 most)
                        Cancel = late.Token
                    }
                    program
                    model

            match result.Verdict with
            | Verdict.Undecided _ -> ()
            | _ ->
                holdsThat (named reductions) (fun () ->
                    Expect.equal (word result) word' "verdict"

                    match Recording.violation "test.mommie" "" program result with
                    | None -> ()
                    | Some recording ->
                        match Replay.replay program recording with
                        | Ok Replay.Outcome.Accepted -> ()
                        | Ok(Replay.Outcome.Refused r) -> failtestf "replay refuses step %d: %s" r.Step r.Message
                        | Error ds -> failtestf "replay: %A" ds)

        {
            Small = true
            Violated = reduced.Space.Fault.IsSome
            Transitions = program.Nodes |> List.sumBy _.Transitions.Length
            Firing = reduced.Space.Fired.Count
            Decided = decided
            Different = List.ofSeq different
        }

/// A node that can be fooled by one liar, or not; `fields` are those of X.
let private fooled fields trigger model =
    program
        "FAULTS { R BYZANTINE AT MOST 1; }"
        ("RECORD X { " + fields + " }\nRECORD C { OPTION<X> of; }")
        ("  VAR Int n <- 0;\n  VAR SEQ<Int> q <- SEQ{};\n  TRANSITION T "
         + trigger
         + " @@{ n <- 1; @@}")
        "FORALL r IN HONEST(R) : r.n < 1"
        ("R = {u, w}; FAULTY = {w}; BOUND n <= 2; " + model)

let private chain = "Int a; OPTION<X> up;"

[<Tests>]
let tests =
    testList
        "bounded random programs"
        [
            test "a condition that may fail is asked of no lie before those that stand before it" {
                holds (fooled "Int a;" "WHEN [c R == 1, ME, NOONE] X x WHERE c == ME && q[0] == x.a" "")
            }

            test "a condition on two patterns is asked when both are matched" {
                violated (
                    fooled
                        "Int a; Int b;"
                        "WHEN [_, ME, NOONE] X x ANDWHEN [_, ME, NOONE] X y WHERE x.a == y.b && y.a > x.a"
                        ""
                )
            }

            test "a transition fires once for each lie that makes an instance, though nothing reads it" {
                let text =
                    (fooled "Int a;" "WHEN [_, ME, NOONE] X x" "")
                        .Replace("n <- 1", "n <- n + 1")
                        .Replace("r.n < 1", "r.n < 2")

                violated text
                holds (text.Replace("BOUND", "INT 0 .. 0; BOUND"))
            }

            test "every lie is tried where the body, a choice or a condition that may fail reads it" {
                for trigger in
                    [
                        "WHEN [_, ME, NOONE] X x WHERE VALUE(SOME(x.a)) == 1"
                        "WHEN [_, ME, NOONE] X x FOR Int i IN 1 .. x.a"
                        "WHEN [_, ME, NOONE] X x UNLESS [R >= 1, ME, NOONE] X {{ a == 1 - x.a; }} WITHIN d"
                        "WHEN [_, ME, NOONE] X x ANDWHEN [_, ME, NOONE] X {{ a == x.a - 1; }}"
                    ] do
                    let text = fooled "Int a;" trigger ""

                    if trigger.Contains "UNLESS" then
                        Expect.equal
                            (word (check text))
                            (word (checkWith { defaults with Reductions = Set.empty } text))
                            trigger
                    else
                        violated text

                violated (
                    (fooled "Int a;" "WHEN [_, ME, NOONE] X x" "").Replace("n <- 1;", "IF (x.a == 1) { n <- 1; }")
                )
            }

            test "a record stands inside itself as often as DEPTH says, whichever way a lie is found" {
                for trigger in
                    [
                        "WHEN [_, ME, NOONE] X x WHERE IF x.up == NIL THEN FALSE ELSE VALUE(x.up).up != NIL"
                        "WHEN [_, ME, NOONE] X {{ up == SOME(X(0, SOME(X(0, NIL)))); }}"
                        "WHEN [_, ME, NOONE] X {{ X(0, SOME(X(0, SOME(X(0, NIL))))); }}"
                    ] do
                    holds (fooled chain trigger "DEPTH 1; INT 0 .. 0;")
                    violated (fooled chain trigger "DEPTH 2; INT 0 .. 0;")
            }

            test "DEPTH counts the records of one type, not those between them" {
                let trigger = "WHEN [_, ME, NOONE] X {{ up == SOME(C(SOME(X(0, SOME(C(NIL)))))); }}"

                violated (fooled "Int a; OPTION<C> up;" trigger "DEPTH 1; INT 0 .. 0;")
                holds (fooled "Int a; OPTION<C> up;" trigger "DEPTH 0; INT 0 .. 0;")
            }

            test "what is retired is used later, whether or not it had arrived" {
                let body =
                    "  VAR Int n <- 0;
  TRANSITION Say WHERE n == 0 @@{ n <- 1; PUBLISH [ME, R, NOONE] X(0); @@}
  TRANSITION Drop WHERE n == 1 && !KNOWN [_, ME, NOONE] X {{ a == 1; }} @@{ n <- 2; RETIRE [_, ME, NOONE] X; @@}
  TRANSITION Use WHEN [_, ME, NOONE] X WHERE n == 2 @@{ n <- 3; @@}"

                let text = program "" "RECORD X { Int a; }" body "TRUE" "R = {u, w};"
                violated text
                holds (text.Replace("TRANSITION Use WHEN [_, ME, NOONE] X", "TRANSITION Use"))
            }

            test "a body retires what it publishes only if that was published before" {
                let publish = "PUBLISH [ME, {ME}, NOONE] X(0);"
                let retire = "RETIRE [_, ME, NOONE] X;"

                let text (first: string) (second: string) : string =
                    let body =
                        $"  VAR Int n <- 0;
  TRANSITION First WHERE n == 0 @@{{ n <- 1; {first} @@}}
  TRANSITION Second WHERE n == 1 @@{{ n <- 2; {second} @@}}
  TRANSITION Use WHEN [_, ME, NOONE] X WHERE n == 2 @@{{ n <- 3; @@}}"

                    program "" "RECORD X { Int a; }" body "TRUE" "R = {u};"

                holds (text "" (publish + retire))
                holds (text "" (retire + publish))
                violated (text publish (publish + retire))
            }

            oracleTest Campaigns.Engine Tier.integration "the same can be reached with timers, sequences and maps" {
                let decided =
                    Draw.texts 4 1 ServiceGenerator.generate (fun seed text ->
                        let outcome = compareOne seed text
                        Expect.isEmpty outcome.Different $"seed {seed}: %A{outcome.Different}\n{text}"
                        Some outcome.Decided |> Option.filter (fun count -> count > 0))

                if Seeds.AreFixed then
                    Expect.isGreaterThan (List.sum decided) 4 "comparisons are decided"
            }
        ]
