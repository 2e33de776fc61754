/// The liveness search against the reference semantics: its graphs and lassos, the orbits of placements, and shared graphs.
module Mommie.Checking.Tests.GraphAgreement

open Expecto
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Features
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result
open Mommie.Checking.Liveness
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

/// For each placement.
let private mostStates: int64 = Tier.size 300L 1_500L

let private mostPlacements: int = 4
let private mostEffort: int64 = 100_000L

/// None if an expression is undefined or a universe too large.
let private defined (evaluate: unit -> 'a) : 'a option =
    try
        Some(evaluate ())
    with
    | NoValue _
    | TooLarge _
    | Formula.Unsupported _ -> None

let private compareGraphs (expected: ReferenceGraph.Graph) (actual: Graph.Graph) : unit =
    Expect.equal actual.Stopped.IsSome expected.Stopped.IsSome $"stopped: {actual.Stopped}"
    Expect.equal actual.States.Length expected.States.Length "states"
    Expect.equal (actual.Initial, actual.Cut, actual.Fired) (expected.Initial, expected.Cut, expected.Fired) "totals"
    Expect.equal actual.Duties expected.Duties "duties"
    Expect.equal actual.Edges.Length expected.Edges.Length "expanded states"

    for index, state in Array.indexed expected.States do
        Expect.equal (fingerprint actual.States[index]) (fingerprint state) "a state"

    for index, edges in Array.indexed expected.Edges do
        Expect.equal
            (List.distinct [ for e in actual.Edges[index] -> e.Target, e.Does, e.Untimely ])
            [ for e in edges -> e.Target, e.Does, e.Untimely ]
            "a state's edges"

        Expect.equal (Array.sort (actual.Owed[index].ToArray())) expected.Owed[index] "a state's duties"

let private lassos
    (started: Started)
    (first: State)
    (find: Formula.Condition[] -> Formula.Automaton -> Cycles.Lasso option)
    : Cycles.Lasso option list option =
    defined (fun () ->
        let cases, conditions =
            Formula.violations started first started.World.Plan.Live.Value.Property.Formula

        [ for case in cases -> find conditions (Formula.automaton case.Formula) ])

/// Compares the machines of two equal plans, and says for each complete graph whether it has a lasso.
let private compareMachines (reference: Started) (fast: Started) : bool list =
    let explorer = lazy (Explorer.Explorer fast)

    let rec compareFrom (placements: (Value * Value) list) : bool list =
        match placements with
        | [] ->
            let facts (started: Started) : (_ * LieLog.Fact) list =
                [
                    for note in started.World.Plan.LieLog.Notes -> LieLog.placeOf note.At, note.Fact
                ]

            Expect.equal (facts fast) (facts reference) "what was noted of lies"
            []
        | placement :: rest ->
            let expected =
                defined (fun () -> ReferenceGraph.explore mostStates reference placement)

            let actual =
                defined (fun () -> explorer.Value.Explore (fun _ -> false) (defaults, mostStates) placement)

            match expected, actual with
            | Some expected, Some actual ->
                compareGraphs expected actual

                if expected.Stopped.IsSome || expected.Initial = 0 then
                    compareFrom rest
                else
                    let found = lassos reference expected.States[0] (ReferenceCycles.find expected)
                    Expect.equal (lassos fast expected.States[0] (Cycles.find actual)) found "lassos"
                    Expect.equal (Cycles.onFairRuns actual) (ReferenceCycles.onFairRuns expected) "fair runs"

                    [ for all in Option.toList found -> List.exists Option.isSome all ]
                    @ compareFrom rest
            | _ ->
                Expect.equal actual.IsSome expected.IsSome "whether the graph is defined"
                []

    defined (fun () -> placements reference)
    |> Option.bind Result.toOption
    |> Option.fold (fun _ all -> compareFrom (List.truncate mostPlacements (List.rev all))) []

let private expectSameAnswer (name: string) (actual: Answers.Answer) (expected: Answers.Answer) : unit =
    let run (answer: Answers.Answer) : (Trace.NamedValue list * Trace.Trace) option =
        answer.Violation |> Option.map (fun v -> v.Values, v.Trace)

    Expect.equal
        (actual.Verdict, actual.States, actual.Bounds)
        (expected.Verdict, expected.States, expected.Bounds)
        name

    Expect.equal (actual.Fired, actual.Unmet) (expected.Fired, expected.Unmet) $"{name}: coverage"
    Expect.equal (run actual) (run expected) $"{name}: counterexample"

let private limited: Options =
    { defaults with
        MaxStates = Some(2L * mostStates)
    }

let private withoutSymmetry: Options =
    { limited with
        Reductions = without "symmetry"
    }

/// Each property gets the answer that it has alone and without *symmetry*. The variants have the same machine, or differ in fairness only.
let private compareAnswers (program: Program) (property: Property) : unit =
    let never =
        Build.make Types.TBool (Eventually(Build.make Types.TBool (BoolLiteral false)))

    let variants =
        [
            property
            { property with
                Name = "Stronger"
                Formula = Build.make Types.TBool (Binary(BinaryOp.And, property.Formula, never))
            }
            if not property.Timely.IsEmpty then
                { property with
                    Name = "Untimed"
                    Timely = []
                }
            if not property.Fair.IsEmpty then
                { property with
                    Name = "Unfair"
                    Fair = []
                }
        ]

    let model =
        { program.Models.Head with
            Check = List.map (fun (p: Property) -> p.Name) variants
        }

    let resolved =
        ResolvedModel.ResolvedModel({ program with Properties = variants }, model)

    let together = Stages.Checks resolved

    for variant in variants do
        let actual = together.Check(limited, variant)
        let expected = Stages.check withoutSymmetry resolved variant

        // Where a search is cut off depends on the order of its states, which a permutation changes.
        if not (expected.Verdict.IsUndecided && actual.Verdict.IsUndecided) then
            expectSameAnswer variant.Name actual expected

/// What a comparison has exercised.
let private traitsOf (started: Started) (hasLasso: bool list) : string list =
    let plan = started.World.Plan
    let property = plan.Live.Value.Property
    let inputs = plan.Nodes |> List.collect _.Inputs

    [
        for feature in plan.Features do
            $"%A{feature}"
        for violated in hasLasso do
            if violated then "a lasso" else "no lasso"
        for name in property.Fair do
            if List.contains name inputs then
                "a FAIR input"
            else
                "a FAIR duration"
        if not property.Timely.IsEmpty then
            "EVENTUALLY TIMELY"
        if plan.Model.Timely.IsSome then
            "TIMELY"
        if (PlacementOrbits.find started (Result.defaultValue [] (placements started))).IsSome then
            "orbits"
    ]

/// Compares the exact machine, and by turns the coarse one or that without reductions. None if no graph was complete.
let private compareOne (seed: int) (program: Program) : string list option =
    let compareFor (property: Property) : string list option =
        let planWith (reductions: Set<Reduction>) () : Plan =
            Plans.live reductions program program.Models.Head property

        let compare (plan: unit -> Plan) : (Started * bool list) option =
            match defined (fun () -> start (plan ()), start (plan ())) with
            | Some(Ok reference, Ok fast) when reference.World.Plan.Problems.IsEmpty ->
                reference.World.Left <- mostEffort
                Some(fast, compareMachines reference fast)
            | _ -> None

        try
            match compare (planWith allReductions) with
            | Some(started, (_ :: _ as hasLasso)) ->
                compare (
                    if seed % 2 = 0 then
                        planWith allReductions >> CoarsePlan.make
                    else
                        planWith Set.empty
                )
                |> ignore

                compareAnswers program property
                Some(traitsOf started hasLasso)
            | _ -> None
        with Interrupted ->
            None

    program.Properties
    |> List.tryFindBack (fun p -> not p.IsInvariant)
    |> Option.bind compareFor

let private agreement (name: string) (count: int) (generate: int -> string) (wanted: string list) : Test =
    oracleTest Campaigns.Engine Tier.integration $"graphs and answers are the reference's: {name}" {
        let exercised =
            Draw.texts count 1 generate (fun seed text ->
                Random.Programs.typed text |> Result.toOption |> Option.bind (compareOne seed))

        if Seeds.AreFixed then
            Expect.equal (List.except (List.concat exercised) ([ "a lasso"; "no lasso" ] @ wanted)) [] "not exercised"
    }

let private nameOf (feature: Feature) : string = $"%A{feature}"

let private withoutFaulty (text: string) : string =
    System.Text.RegularExpressions.Regex.Replace(text, @"FAULTY = \{[^}]*\};", "")

/// Generators of fixed shapes name the faulty nodes, which leaves one placement.
let private anyPlacement (generate: int -> string) (seed: int) : string =
    generate seed |> (if seed % 3 = 0 then id else withoutFaulty)

/// A program with faults, and two nodes that nothing tells apart.
let private symmetric (seed: int) : string =
    let generate =
        [ RetireLiveness.generate; Liveness.generate; Timeouts.generate ][seed % 3]

    Seq.initInfinite (fun k -> generate (seed % 4_000_000 * 20 + k))
    |> Seq.find _.Contains("FAULTS")
    |> withoutFaulty
    |> _.Replace("R = {u, w};", "R = {u, w, z};")

/// The first program with a PROPERTY in a stretch of seeds that is this one's own.
let private temporalFrom (first: int) (seed: int) : string =
    Seq.initInfinite (fun k -> Random.Programs.generate (first + seed % 4_000_000 * 20 + k))
    |> Seq.find _.Contains("PROPERTY")

/// Every node may crash, or else raises its flag.
let private flags (claim: string) : string =
    program
        "FAULTS { R CRASH AT MOST 1; }"
        ""
        "VAR Bool up <- FALSE;\nTRANSITION Raise WHERE !up @@{ up <- TRUE; @@}"
        $"TRUE\nPROPERTY P : {claim}"
        "R = {u, v, w};"

let private decide (options: Options) (text: string) : Answers.Answer =
    let program = typed text
    Stages.check options (ResolvedModel.ResolvedModel(program, program.Models.Head)) (List.last program.Properties)

let private startedOf (resolved: ResolvedModel.ResolvedModel) (property: Property) : Started =
    again (resolved.Plan(ResolvedModel.Check.Property property, allReductions))

[<Tests>]
let tests: Test =
    testList
        "the liveness engine"
        [
            test "agrees with the reference on the hand-written cases" {
                let cases = CiteCases.all @ Periodic.cases @ RetireLiveness.cases @ Timeouts.cases

                for index, (name, text, _) in List.indexed cases do
                    if index % Tier.size 4 1 = 0 then
                        Expect.isSome (compareOne (index / 4) (typed text)) name
            }

            agreement "promises" 8 (anyPlacement Liveness.generate) [ nameOf Feature.Byzantine ]
            agreement "periodic transitions" 8 (anyPlacement Periodic.generate) [ nameOf Feature.Periodic ]
            agreement "retirement" 12 (anyPlacement RetireLiveness.generate) [ nameOf Feature.Retirement ]
            agreement "symmetric placements" 12 symmetric [ "orbits" ]
            agreement "citations" 8 (anyPlacement CiteGenerator.generate) [ nameOf Feature.Crashes ]
            agreement "timeouts" 12 (anyPlacement Timeouts.generate) [ "TIMELY"; "a FAIR duration" ]

            agreement
                "any construct"
                30
                (temporalFrom Random.Programs.firstFeatured)
                [
                    nameOf (Feature.PerRun RunBudget.Restarts)
                    "a FAIR input"
                    "EVENTUALLY TIMELY"
                ]

            agreement
                "deadlines and losses"
                20
                (temporalFrom Random.Programs.firstTimed)
                [ nameOf Feature.Deadlines; nameOf (Feature.PerRun RunBudget.Losses) ]

            agreement
                "links"
                30
                (temporalFrom Random.Programs.firstLinked)
                (List.map nameOf [ Feature.Links; Feature.LinkFaults; Feature.RestartingLinks ])

            test "a search that reaches its limit takes the walks that it has put off" {
                let text =
                    program
                        ""
                        ""
                        "VAR Int n <- 0;\nTRANSITION Up FOR Int k IN { n } WHERE n < 9 @@{ n <- k + 1; @@}"
                        "TRUE\nPROPERTY P : FORALL r IN R : EVENTUALLY r.n == 10"
                        "R = {u, v, w, x, y};"

                let options =
                    { defaults with
                        Reductions = without "lazy"
                        MaxStates = Some 30_000L
                        WalksBeside = true
                    }

                let answer = decide options text
                Expect.equal (answer.Verdict, answer.ByWalk) (Verdict.Violated, true) "a walk reaches the end"
                Expect.isLessThan answer.States 30_000L "the count at which the walks were due"
            }

            test "one placement of each orbit is searched" {
                let program = typed (flags "FORALL r IN CORRECT(R) : EVENTUALLY r.up")
                let resolved = ResolvedModel.ResolvedModel(program, program.Models.Head)
                let started = startedOf resolved (List.last program.Properties)
                let all = Result.defaultValue [] (placements started)
                let orbits = PlacementOrbits.find started all
                Expect.isLessThan (List.distinctBy orbits.Value.First all).Length all.Length "placements"
            }

            test "a property that tells principals apart is checked in every placement" {
                let answer = decide limited (flags "EVENTUALLY ORDER(R)[2].up")
                Expect.equal answer.Verdict Verdict.Violated "the last node may crash"
            }

            test "an error that only a later placement of an orbit meets is found" {
                // The quantifier stops at the node that has crashed, and meets the division only if that is not the first.
                let text =
                    flags "ALWAYS (CORRECT(R) == R || EXISTS r IN R : 1 / (IF r IN CORRECT(R) THEN 0 ELSE 1) == 1)"

                let expected = decide withoutSymmetry text
                Expect.isTrue expected.Verdict.IsUndecided $"%A{expected.Verdict}"
                Expect.equal (decide limited text).Verdict expected.Verdict "with symmetry"
            }

            test "properties share an explorer only if their fairness is the same" {
                let program =
                    Mommie.Testing.Generator.program
                        ""
                        ""
                        "VAR Bool up <- FALSE;\nINPUT go();\nTRANSITION Raise ON go() @@{ up <- TRUE; @@}"
                        "TRUE
PROPERTY A FAIR go : FORALL r IN R : EVENTUALLY r.up
PROPERTY B : FORALL r IN R : EVENTUALLY r.up
PROPERTY C FAIR go : EVENTUALLY EXISTS r IN R : r.up"
                        "R = {u, v};"
                    |> typed

                let resolved = ResolvedModel.ResolvedModel(program, program.Models.Head)
                let explorers = Sharing.Explorers()

                let used =
                    [
                        for property in program.Properties.Tail -> explorers.With(startedOf resolved property, id)
                    ]

                Expect.equal (List.map (fun one -> List.findIndex ((=) one) used) used) [ 0; 1; 0 ] "explorers"
            }
        ]
