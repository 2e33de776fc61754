/// TLC on the emitted modules against the embedded checker: the same verdict, exactly the same number of distinct states.
module Mommie.Checking.Tests.TlcAgreement

open System
open System.IO
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Core.Tla
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Testing
open Mommie.Seeding

/// TLC, or the test is skipped.
let tools () =
    match Tools.find None with
    | Ok tools -> tools
    | Error ds -> skiptest ("TLC is not here: " + ds.Head.Message)

let private everything =
    { defaults with
        Reductions = Mommie.Core.Semantics.Plan.stateReductions
        SafetyOnly = true
        ContinueAfterViolation = true
    }

/// More distinct states than this take TLC too long for every run of the tests: a campaign asks for more.
let private most = Tier.size 2_500L 20_000L

/// Compares the searches for the invariants of a MODEL.
let agree (path: string) (program: Program) (model: string) =
    match Mommie.Checking.Tlc.Starts.emit System.Threading.CancellationToken.None program [ model ] path with
    | Error ds -> failtestf "%A" ds
    | Ok emitted ->
        for m in emitted.Models |> List.filter _.Plan.Live.IsNone do
            let ours =
                Checker.check
                    { everything with
                        MaxStates = Some(most + 1L)
                    }
                    program
                    m.Plan.Model

            if int64 ours.DistinctStates > most then
                Tier.notApplicable $"the MODEL has more than {most} states"

            let theirs, _ =
                TlcAnswers.check
                    "agreement"
                    $"{Path.GetFileNameWithoutExtension path} {model}"
                    None
                    { Invocation.defaults with
                        Workers = Some 1
                        ContinueAfterViolation = true
                    }
                    m

            let shown (r: ModelResult) =
                Programs.word r
                + (match r.Violation with
                   | Some v -> ": " + v.Message
                   | None -> "")

            Expect.equal (shown theirs) (shown ours) "verdict"
            // An evaluation error ends TLC's search; the other verdicts leave all states counted.
            match ours.Violation with
            | Some {
                       Kind = ViolationKind.Evaluation | ViolationKind.Assertion
                   } -> ()
            | _ ->
                Expect.equal theirs.DistinctStates ours.DistinctStates "distinct states"
                Expect.equal theirs.Depth ours.Depth "depth"
            // TLC's run is a run of the reference semantics, as short as the checker's.
            Expect.isFalse (theirs.Diagnostics |> List.exists (fun d -> d.Code = "MOM5204")) "the run is told"

            match ours.Violation, theirs.Violation with
            | Some a, Some b -> Expect.equal b.Trace.Steps.Length a.Trace.Steps.Length "length of the run"
            | _ -> ()

/// TLC searches several hundred states of PBFT a second, so only its smallest MODELs are compared.
let private isAffordable (path: string) (model: Model) : bool =
    match string (Path.GetFileNameWithoutExtension path) with
    | "Pbft" -> model.Name = "normal"
    | "PbftSmallQuorum"
    | "PbftUnboundPrimary" -> not Seeds.AreFixed
    | name -> not (name.Contains "Pbft")

let private cases directory =
    TlaEmission.programsIn directory
    |> List.collect (fun (path, program) ->
        program.Models
        |> List.filter (isAffordable path)
        |> List.map (fun m ->
            let name = $"{Path.GetFileNameWithoutExtension path} {m.Name}"
            let tier = Tier.onlyIf (program.Name = "RaftService2") Tier.integration
            testIn (Sampled.caseIf true tier) name { agree path program m.Name }))

/// Whether `agree` applies to a regression of MeaningTests. Exit codes 2 and 3 mark a MODEL that is refused or undecided.
/// OrderOfForall has two evaluation errors in one state, and a checker may name either.
let private isComparable (path: string) : bool =
    Path.GetFileName path <> "OrderOfForall.mommie"
    && not (Text.RegularExpressions.Regex.IsMatch(File.ReadAllText path, "(?m)^// (verify only|exit [23])"))

/// In CI, the command line's tests run TLC on only a few of these. Its recorded answers cover them all.
let private meanings: Test list =
    [
        for path, program in
            TlaEmission.programsIn "tests/cases/meaning"
            |> List.filter (fst >> isComparable) do
            for model in program.Models do
                testIn (Sampled.caseIf true Tier.quick) $"meaning {Path.GetFileNameWithoutExtension path} {model.Name}" {
                    agree path program model.Name
                }
    ]

[<Tests>]
let tests =
    testList "TLC agrees" (cases "tests/cases/semantics" @ meanings @ cases "specs")
    |> Sampled.corpus Campaigns.Tlc 0
