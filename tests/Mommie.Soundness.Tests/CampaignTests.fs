/// The campaigns of each tier. MOMMIE_SEEDS=FIRST:COUNT runs COUNT programs from the seed FIRST instead;
/// a COUNT of 1 prints the program.
module Mommie.Soundness.Tests.CampaignTests

open System
open Expecto
open Mommie.Core.Model
open Mommie.Proof
open Mommie.Checking.Tlc
open Mommie.Testing
open Mommie.Soundness.Tests.Oracles

let internal chosen: (int * int) option =
    match Environment.GetEnvironmentVariable "MOMMIE_SEEDS" with
    | null
    | "" -> None
    | text ->
        match text.Split ':' |> Array.map Int32.TryParse with
        | [| true, first; true, count |] -> Some(first, count)
        | _ -> failtest $"MOMMIE_SEEDS is {text}; expected FIRST:COUNT"

/// Each pair of construct and position must be evaluated in one of so many programs.
let private programsPerPair: int = 2_500

/// The first seed of the programs that are of this seed's kind.
let internal kindOf (seed: int) : int =
    [ Random.Programs.firstTimed; Random.Programs.firstFeatured ]
    |> List.tryFind (fun first -> seed >= first)
    |> Option.defaultValue 1

/// Whether a campaign from this seed on must reach the oracle. The quick samples with features or time are too small for some.
let private mustReach (first: int) (oracle: Subject.Oracle) : bool =
    if first >= Random.Programs.firstTimed then
        Tier.isLong && Time.oracles |> List.exists (fun own -> own.Name = oracle.Name)
    // One program in twenty reaches it, and the quick sample has twelve.
    elif oracle.Name = "TLC: default limits" && not Tier.isLong then
        false
    elif Rewrites.needsFeature oracle.Name then
        first >= Random.Programs.firstFeatured && Tier.isLong
    else
        first < Random.Programs.firstFeatured

let private agree (oracles: Subject.Oracle list) (workers: int) (from: int, size: int) : unit =
    let first, count = defaultArg chosen (from, size)
    let isFeatured = first >= Random.Programs.firstFeatured

    if kindOf first <> from then
        Tier.notApplicable "MOMMIE_SEEDS names the seeds of another campaign"

    let legal = Campaign.pairsFrom first

    let least =
        match Int32.TryParse(Environment.GetEnvironmentVariable "MOMMIE_PAIRS") with
        | true, programs -> programs
        | _ -> count / programsPerPair

    let report = Campaign.run oracles workers first count

    Campaign.topUp
        oracles
        (if isFeatured then
             first + 10_000_000
         else
             1_000_000 + 100 * first)
        least
        report

    Campaign.print legal least report
    Campaign.printUnexercised oracles report

    Expect.isEmpty (String.concat "\n" (Seq.truncate 3 report.Findings)) "disagreements"

    if chosen.IsNone && not (Campaign.isOver report) then
        Expect.isLessThan
            report.Programs["generated"]
            (20 + (if isFeatured then 3 else 2) * count)
            "most programs type-check and are small"

        Expect.isEmpty (Campaign.uncovered legal least report) "pairs that were evaluated too seldom"

        for oracle in List.filter (mustReach first) oracles do
            Expect.isGreaterThan report.Comparisons[oracle.Name, "agree"] 0 $"{oracle.Name} compared something"

        if first >= Random.Programs.firstTimed && Tier.isLong then
            Expect.isGreaterThan report.Programs[Time.orderMatters] (count / 6) Time.orderMatters
            Expect.isGreaterThan report.Programs[Time.lossesMatter] (count / 100) Time.lossesMatter

/// So many programs with each kind of evaluation error go through the reductions and TLC.
let private programsPerError: int = 5

let private agreeOnError (kind: ErrorKind) (jvm: ResidentTlc.Jvm) : unit =
    let report = Campaign.empty ()
    Campaign.addFailing (Safety.oracles @ Tlc.oracles jvm) kind programsPerError report
    Expect.isEmpty (String.concat "\n" (Seq.truncate 3 report.Findings)) "disagreements"
    Expect.equal report.Programs[Campaign.failingWith (Some kind)] programsPerError "programs that fail so"

let internal withTlc (run: ResidentTlc.Jvm -> unit) : unit =
    match Tools.find None with
    | Error diagnostics -> skiptest ("TLC is not here: " + diagnostics.Head.Message)
    | Ok tools ->
        use jvm = new ResidentTlc.Jvm(tools)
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
            test "the checker agrees with itself" {
                agree embedded Environment.ProcessorCount (first, Tier.pick 30 5_000)
            }
            test "TLC agrees" { withTlc (fun jvm -> agree (Tlc.oracles jvm) 1 (first, Tier.pick 2 500)) }
            test "prove agrees" { withProver (fun oracles -> agree oracles 1 (first, Tier.pick 6 1_000)) }
        ]

[<Tests>]
let timeTests: Test =
    let first = Random.Programs.firstTimed

    testList
        "generated programs with deadlines and losses"
        [
            test "the checker agrees with itself" {
                agree (embedded @ Time.oracles) Environment.ProcessorCount (first, Tier.pick 20 5_000)
            }
            test "TLC agrees" { withTlc (fun jvm -> agree (Tlc.oracles jvm) 1 (first, Tier.pick 2 500)) }
            test "prove agrees" { withProver (fun oracles -> agree oracles 1 (first, Tier.pick 4 1_000)) }
        ]

/// So many programs of each kind of seed go through the oracle, which must compare at least an eighth of them.
let private agreeOnSteps (oracles: Subject.Oracle list) (workers: int) (size: int) : unit =
    let kinds =
        [
            1, size
            Random.Programs.firstFeatured, size / 4
            Random.Programs.firstTimed, size / 4
        ]

    for first, count in chosen |> Option.fold (fun _ seeds -> [ seeds ]) kinds do
        let report = Campaign.run oracles workers first count
        Campaign.print [||] 0 report
        Expect.isEmpty (String.concat "\n" (Seq.truncate 3 report.Findings)) "disagreements"
        Expect.isGreaterThanOrEqual report.Comparisons[oracles.Head.Name, "agree"] (count / 8) "programs compared"

[<Tests>]
let stepTests: Test =
    testList
        "generated claims about steps"
        [
            test "the checker agrees with the edges of the reference semantics" {
                agreeOnSteps Steps.oracles Environment.ProcessorCount (Tier.pick 60 3_000)
            }
            test "TLC agrees" { withTlc (fun jvm -> agreeOnSteps [ Steps.ofTlc jvm ] 1 (Tier.pick 3 350)) }
            test "prove proves none that is false" {
                match Solver.find Solver.InProcess with
                | Error reason -> skiptest reason
                | Ok solver -> agreeOnSteps [ Steps.ofProver solver ] 1 (Tier.pick 12 800)
            }
        ]

[<Tests>]
let tests: Test =
    testList
        "generated programs"
        [
            test "reductions, limits and rewrites keep every verdict" {
                agree embedded Environment.ProcessorCount (1, Tier.pick 400 10_000)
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
            test "TLC gives the same verdicts and states" {
                withTlc (fun jvm -> agree (Tlc.oracles jvm) 1 (1, Tier.pick 12 800))
            }
            for kind in
                Random.Constructs.every<ErrorKind>()
                |> List.filter Random.Constructs.isGenerated do
                test $"the oracles agree on the evaluation error {kind}" {
                    Tier.longOnly ()
                    withTlc (agreeOnError kind)
                }
            test "prove proves nothing that the checker refutes" {
                withProver (fun oracles -> agree oracles 1 (1, Tier.pick 50 2_000))
            }
        ]
