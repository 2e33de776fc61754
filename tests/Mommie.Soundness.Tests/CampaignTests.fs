/// Generated programs through the oracles of `Oracles`. MOMMIE_SEEDS=SEED:1 prints a program.
module Mommie.Soundness.Tests.CampaignTests

open System
open Expecto
open Mommie.Core.Model
open Mommie.Proof
open Mommie.Checking.Tlc
open Mommie.Testing
open Mommie.Soundness.Tests.Oracles
open Mommie.Seeding



/// Each pair of construct and position must be evaluated in one of so many programs.
let private programsPerPair: int = 2_500

/// The first seed of the programs that are of this seed's kind.
let internal kindOf (seed: int) : int =
    [
        Random.Programs.firstAlgebraic
        Random.Programs.firstBounded
        Random.Programs.firstLinked
        Random.Programs.firstTimed
        Random.Programs.firstFeatured
    ]
    |> List.tryFind (fun first -> seed >= first)
    |> Option.defaultValue 1

/// Ends a test if MOMMIE_SEEDS names programs of another kind than those from this seed on.
let internal requireKind (from: int) : unit =
    if
        Seeds.Chosen.HasValue
        && (let struct (first, _) = Seeds.Chosen.Value in kindOf first <> from)
    then
        Tier.notApplicable "MOMMIE_SEEDS names programs of another kind"

/// So many programs are enough to reach every oracle that applies to their kind.
let private manyPrograms: int = 1_000

/// Whether programs from this seed on must reach the oracle. The tests' samples with features or time are too small for some.
let private mustReach (first: int) (areMany: bool) (oracle: Subject.Oracle) : bool =
    if first >= Random.Programs.firstAlgebraic then
        oracle.Name = "TLC"
    elif first >= Random.Programs.firstBounded then
        oracle.Name = "TLC"
        || BoundedLies.own |> List.exists (fun own -> own.Name = oracle.Name)
    elif first >= Random.Programs.firstLinked then
        oracle.Name = "TLC"
        || Numbers.oracles |> List.exists (fun own -> own.Name = oracle.Name)
    elif first >= Random.Programs.firstTimed then
        areMany && Time.oracles |> List.exists (fun own -> own.Name = oracle.Name)
    // One program in twenty reaches it, and the quick sample has twelve.
    elif oracle.Name = "TLC: default limits" && not areMany then
        false
    elif Rewrites.needsFeature oracle.Name then
        first >= Random.Programs.firstFeatured && areMany
    else
        first < Random.Programs.firstFeatured

let private agree (oracles: Subject.Oracle list) (workers: int) (first: int, size: int) : unit =
    requireKind first
    let isFeatured = first >= Random.Programs.firstFeatured
    let legal = Campaign.pairsFrom first
    let report = Campaign.run oracles workers first size
    let count = report.Programs["compared"]
    let areMany = count >= manyPrograms

    let least =
        match Int32.TryParse(Environment.GetEnvironmentVariable "MOMMIE_PAIRS") with
        | true, programs -> programs
        | _ -> count / programsPerPair

    Campaign.topUp oracles (Seq.max report.Drawn + 1) least report
    Campaign.print legal least report
    Campaign.printUnexercised oracles report

    Expect.isEmpty (String.concat "\n" (Seq.truncate 3 report.Findings)) "disagreements"

    if Seeds.AreFixed || areMany then
        Expect.isLessThan
            report.Programs["generated"]
            (20 + (if isFeatured then 3 else 2) * count)
            "most programs type-check and are small"

        Expect.isEmpty (Campaign.uncovered legal least report) "pairs that were evaluated too seldom"

        for oracle in List.filter (mustReach first areMany) oracles do
            Expect.isGreaterThan report.Comparisons[oracle.Name, "agree"] 0 $"{oracle.Name} compared something"

        if first = Random.Programs.firstTimed && areMany then
            Expect.isGreaterThan report.Programs[Time.orderMatters] (count / 6) Time.orderMatters
            Expect.isGreaterThan report.Programs[Time.lossesMatter] (count / 100) Time.lossesMatter

/// A program with each kind of evaluation error goes through the reductions and TLC.
let private agreeOnErrors (jvm: ResidentTlc.Jvm) : unit =
    let kinds =
        Random.Constructs.every<ErrorKind>()
        |> List.filter Random.Constructs.isGenerated

    for seed in Seeds.Draw kinds.Length do
        let kind, report = kinds[seed % kinds.Length], Campaign.empty ()
        // Rounds start far apart, or they would find the same program.
        let from = 1 + int (int64 ((seed - 1) / kinds.Length) * 10_007L % 80_000_000L)
        Campaign.addFailing (Safety.oracles @ Tlc.oracles jvm) kind 1 from report
        Expect.isEmpty (String.concat "\n" (Seq.truncate 3 report.Findings)) "disagreements"

        if Seeds.AreFixed then
            Expect.equal report.Programs[Campaign.failingWith (Some kind)] 1 $"programs that fail with {kind}"

let internal withTlc (run: ResidentTlc.Jvm -> unit) : unit =
    use jvm = new ResidentTlc.Jvm(TlaChecker.find ())
    run jvm

let private withProver (run: Subject.Oracle list -> unit) : unit =
    match Solver.find Solver.InProcess with
    | Error reason -> skiptest reason
    | Ok solver -> run [ Prover.oracle solver ]

/// The oracles that need no other tool.
let private embedded: Subject.Oracle list =
    Safety.oracles @ Liveness.oracles @ Reports.oracles @ Adversary.oracles

[<Tests>]
let featureTests: Test =
    let first = Random.Programs.firstFeatured

    testList
        "generated programs with features"
        [
            oracleTest Campaigns.Soundness Tier.quick "the checker agrees with itself" {
                agree embedded Environment.ProcessorCount (first, 30)
            }
            oracleTest Campaigns.Tlc Tier.integration "TLC agrees" {
                withTlc (fun jvm -> agree (Tlc.oracles jvm) 1 (first, 2))
            }
            oracleTest Campaigns.Invariants Tier.integration "prove agrees" {
                withProver (fun oracles -> agree oracles 1 (first, 6))
            }
        ]

[<Tests>]
let timeTests: Test =
    let first = Random.Programs.firstTimed

    testList
        "generated programs with deadlines and losses"
        [
            oracleTest Campaigns.Soundness Tier.quick "the checker agrees with itself" {
                agree (embedded @ Time.oracles) Environment.ProcessorCount (first, 20)
            }
            oracleTest Campaigns.Tlc Tier.integration "TLC agrees" {
                withTlc (fun jvm -> agree (Tlc.oracles jvm) 1 (first, 2))
            }
            oracleTest Campaigns.Invariants Tier.integration "prove agrees" {
                withProver (fun oracles -> agree oracles 1 (first, 4))
            }
        ]

[<Tests>]
let linkTests: Test =
    let first = Random.Programs.firstLinked

    testList
        "generated programs with links"
        [
            oracleTest Campaigns.Soundness Tier.quick "the checker agrees with itself, and with numbers" {
                agree (Numbers.oracles @ embedded @ Time.oracles) Environment.ProcessorCount (first, 40)
            }
            oracleTest Campaigns.Tlc Tier.integration "TLC agrees" {
                withTlc (fun jvm -> agree (Tlc.oracles jvm) 1 (first, 4))
            }
            oracleTest Campaigns.Invariants Tier.integration "prove agrees" {
                withProver (fun oracles -> agree oracles 1 (first, 8))
            }
        ]

[<Tests>]
let boundedLieTests: Test =
    let first = Random.Programs.firstBounded

    testList
        "generated programs with LIES AT MOST"
        [
            oracleTest Campaigns.Soundness Tier.quick "the checker agrees with itself" {
                agree BoundedLies.oracles Environment.ProcessorCount (first, 30)
            }
            oracleTest Campaigns.Tlc Tier.integration "TLC agrees" {
                withTlc (fun jvm -> agree (Tlc.oracles jvm) 1 (first, 8))
            }
        ]

/// A MODEL as a variant has the items of the same MODEL written out, in any order.
let private agreeOnVariants () : unit =
    let first = Random.Programs.firstAlgebraic
    requireKind first

    let itemsOf (text: string) : Result<string list, unit> =
        Random.Programs.typed text
        |> Result.map (fun program ->
            (Random.Source.print program).Split(';', '\n')
            |> Seq.map _.Trim()
            |> Seq.sort
            |> List.ofSeq)
        |> Result.mapError ignore

    let compared =
        Draw.choose 40 first (fun seed ->
            let text = Random.Programs.generate seed

            if text.Contains "MODEL m =" then
                let written = itemsOf (Random.Programs.unbounded seed)
                Expect.equal (itemsOf text) written text
                Result.toOption written
            else
                None)

    if Seeds.AreFixed then
        Expect.isGreaterThan compared.Length 5 "variants compared"

[<Tests>]
let algebraicTests: Test =
    let first = Random.Programs.firstAlgebraic

    testList
        "generated programs with sums and orders"
        [
            oracleTest Campaigns.Soundness Tier.quick "the checker agrees with itself" {
                agree embedded Environment.ProcessorCount (first, 30)
            }
            oracleTest Campaigns.Soundness Tier.quick "a variant is its MODEL written out" { agreeOnVariants () }
            oracleTest Campaigns.Tlc Tier.integration "TLC agrees" {
                withTlc (fun jvm -> agree (Tlc.oracles jvm) 1 (first, 6))
            }
            oracleTest Campaigns.Invariants Tier.integration "prove agrees" {
                withProver (fun oracles -> agree oracles 1 (first, 8))
            }
        ]

/// So many programs go through the oracle, which must compare at least an eighth of them.
let private agreeOnSteps (oracles: Subject.Oracle list) (workers: int) (first: int) (size: int) : unit =
    requireKind first
    let count = if first = 1 then size else max 1 (size / 4)
    let report = Campaign.run oracles workers first count
    Campaign.print [||] 0 report
    Expect.isEmpty (String.concat "\n" (Seq.truncate 3 report.Findings)) "disagreements"

    if Seeds.AreFixed then
        Expect.isGreaterThanOrEqual report.Comparisons[oracles.Head.Name, "agree"] (count / 8) "programs compared"

/// The kinds of generated program, each with its first seed.
let internal kinds: (string * int) list =
    [
        "plain", 1
        "with features", Random.Programs.firstFeatured
        "with time", Random.Programs.firstTimed
        "with sums and orders", Random.Programs.firstAlgebraic
    ]

[<Tests>]
let stepTests: Test =
    testList
        "generated claims about steps"
        [
            for kind, first in kinds do
                oracleTest Campaigns.Soundness Tier.quick $"the checker agrees with the reference semantics, {kind}" {
                    agreeOnSteps Steps.oracles Environment.ProcessorCount first 60
                }

                oracleTest Campaigns.Tlc (if first = 1 then Tier.integration else Tier.long) $"TLC agrees, {kind}" {
                    withTlc (fun jvm -> agreeOnSteps [ Steps.ofTlc jvm ] 1 first 3)
                }

                oracleTest Campaigns.Invariants Tier.quick $"prove proves none that is false, {kind}" {
                    match Solver.find Solver.InProcess with
                    | Error reason -> skiptest reason
                    | Ok solver -> agreeOnSteps [ Steps.ofProver solver ] 1 first 12
                }
        ]

[<Tests>]
let tests: Test =
    listIn
        Tier.integration
        "generated programs"
        [
            oracleTest Campaigns.Soundness Tier.quick "reductions, limits and rewrites keep every verdict" {
                agree embedded Environment.ProcessorCount (1, 400)
            }
            test "a pair is exercised only if the reduction has an effect and the program has the feature" {
                let gapsOf (members: string) : string =
                    let text =
                        "PROGRAM T ROLE Peer P; FAULTS { P RESTART; } "
                        + "NODE Peer IN P { VAR Bool done <- FALSE; TRANSITION Finish WHERE !done @@{ done <- TRUE; @@} } "
                        + $"MODEL m {{ P = {members}; }}"

                    let subject =
                        Expect.wantOk (Random.Programs.typed text) "the program" |> Subject.ofProgram

                    let oracle =
                        Subject.oracle 1 "any" (fun _ -> Subject.Outcome.Agrees)
                        |> Subject.testing [ Subject.Tested.Reduction Mommie.Core.Semantics.Plan.Symmetry ]

                    let pairs = SupportedPairs.exercised oracle (Expect.wantSome subject "the subject")

                    SupportedPairs.gaps [ oracle ] (fun pair -> List.contains pair pairs)
                    |> List.exactlyOne

                Expect.stringContains (gapsOf "{a}") "crashes, restarts, duplicates" "one peer has no symmetry"
                Expect.stringContains (gapsOf "{a, b}") "crashes, duplicates" "two peers exercise it with restarts"
            }
            test "a temporal condition excuses TLC only if it is undefined in a reachable state" {
                let excuses (pole: int) : bool =
                    "PROGRAM T ROLE Peer P; NODE Peer IN P { VAR Int n <- 0; TRANSITION Up @@{ n <- 1; @@} }\n"
                    + $"PROPERTY Live : FORALL p IN P : p.n < 0 LEADSTO 1 / ({pole} - p.n) == 0\n"
                    + "MODEL m { P = {a}; }"
                    |> Random.Programs.typed
                    |> Result.toOption
                    |> Option.bind Subject.ofProgram
                    |> Option.get
                    |> Tlc.hasUndefinedCondition

                Expect.equal (List.map excuses [ 1; 2 ]) [ true; false ] "n reaches 1, but not 2"
            }
            oracleTest Campaigns.Tlc Tier.quick "TLC gives the same verdicts and states" {
                withTlc (fun jvm -> agree (Tlc.oracles jvm) 1 (1, 12))
            }
            oracleTest Campaigns.Tlc Tier.long "the oracles agree on each kind of evaluation error" {
                withTlc agreeOnErrors
            }
            oracleTest Campaigns.Invariants Tier.quick "prove proves nothing that the checker refutes" {
                withProver (fun oracles -> agree oracles 1 (1, 50))
            }
        ]
