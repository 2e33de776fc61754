/// Random walks beside searches that get large: through the machine that is searched, and through those of temporal properties.
module Mommie.Checking.Tests.WalksBeside

open System
open System.IO
open System.Threading
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

let private walking workers =
    { defaults with
        Reductions = Set.intersect (without "lazy") (without "symmetry")
        WalksBeside = true
        WalksAfter = 2_000L
        Workers = workers
    }

/// What is reported, but for what is not known of a search that was gone on with.
let private report (r: ModelResult) =
    word r,
    r.ByWalk,
    r.DistinctStates,
    r.GeneratedStates,
    r.Depth,
    r.Violation |> Option.map (fun v -> v.Message, v.Values, v.Trace)

let private replays (text: string) (r: ModelResult) =
    let program = typed text

    match Recording.violation "test.mommie" "" program r with
    | None -> failtest "no run is told"
    | Some recording ->
        match Replay.replay program recording with
        | Ok Replay.Outcome.Accepted -> ()
        | Ok(Replay.Outcome.Refused r) -> failtestf "step %d: %s" r.Step r.Message
        | Error ds -> failtestf "%A" ds

/// One node has to choose right `choices` times, while three count far: too deep for a search, and rare among walks.
let private rare choices =
    $"PROGRAM Rare
ROLE Chooser C;
ROLE Counter R;
NODE Chooser IN C {{
  VAR Int made <- 0;
  VAR Bool right <- TRUE;
  TRANSITION Choose FOR Int i IN 0 .. {choices - 1} FOR Int b IN 0 .. 1 WHERE made == i
  @@{{ made <- made + 1; right <- right && b == 1; @@}}
}}
NODE Counter IN R {{
  VAR Int n <- 0;
  TRANSITION Up FOR Int i IN 0 .. 99 WHERE n == i @@{{ n <- n + 1; @@}}
}}
INVARIANT Never : FORALL c IN C : c.made == {choices} && c.right => (LET far = {{ r | r IN R, r.n > 22 }} : COUNT(far) < 3)
MODEL m {{ C = {{ c }}; R = {{ x, y, z }}; }}"

/// A server that may stop to answer for good, and clients enough for many states.
let private stopping clients =
    let names = [ 1..clients ] |> List.map (sprintf "c%d") |> String.concat ", "

    (Liveness.asking
        ""
        ": FORALL c IN C : c.asked LEADSTO c.answered"
        "  TRANSITION Serve WHEN [c C == 1, ME, NOONE] Ask WHERE up @@{ PUBLISH [ME, c, NOONE] Answer(); @@}
  TRANSITION Stop WHERE up @@{ up <- FALSE; @@}")
        .Replace("C = {c1}", $"C = {{{names}}}")

[<Tests>]
let tests =
    testList
        "walks beside a search"
        [
            test "find what is too deep, and the same whatever the number of threads" {
                let text = rare 6
                let r = checkWith (walking 1) text
                Expect.equal (word r, r.ByWalk) ("violated", true) "by a walk"
                Expect.isGreaterThanOrEqual r.DistinctStates 2_000L "when there are enough states"
                replays text r
                Expect.equal (report (checkWith (walking 3) text)) (report r) "three threads"
            }

            test "are fewer if the search is narrow" {
                let walks = List.map (Search.Explore.walksInTurn 1) [ 0.9; 0.5; 0.25; 0.001 ]
                Expect.equal walks [ 4096L; 4096L; 1024L; 64L ] "by the share of unexplored states"
            }

            testIn Tier.integration "grow deeper with each turn" {
                // Four counters take at least 150 steps to get there, and the search would pass 20 million states first.
                let text =
                    "PROGRAM Far ROLE Counter R;
NODE Counter IN R { VAR Int n <- 0; TRANSITION Up FOR Int i IN { n } @@{ n <- n + 1; @@} }
INVARIANT Near : SUM(MAP{ r: r.n | r IN R }) < 150
MODEL m { R = { w, x, y, z }; }"

                let r =
                    checkWith
                        { walking 1 with
                            WalksAfter = 100L
                            MaxStates = Some 1_000L
                        }
                        text

                Expect.equal (word r, r.ByWalk) ("violated", true) "by a walk"
                Expect.isGreaterThanOrEqual r.DistinctStates 400L "not of the first turn"
            }

            testIn Tier.long "go on with the search that they are beside" {
                let directory = Directory.CreateTempSubdirectory("mommie-test-").FullName
                let path = Path.Combine(directory, "c")

                try
                    // The walks of the first turn do not find it.
                    let text = rare 12
                    let reports = ref 0

                    let whole =
                        checkWith
                            { walking 2 with
                                Progress = Some(fun _ -> reports.Value <- reports.Value + 1)
                            }
                            text

                    Expect.equal (word whole, whole.ByWalk) ("violated", true) "by a walk"
                    Expect.isGreaterThanOrEqual whole.DistinctStates 8_000L "not of the first turn"

                    // Interrupted after more and more of it: a turn that is interrupted comes again.
                    let rec goOn resume after times =
                        use cancel = new CancellationTokenSource()
                        let left = ref after

                        let report _ =
                            left.Value <- left.Value - 1

                            if left.Value = 0 then
                                cancel.Cancel()

                        let r =
                            checkWith
                                { walking 2 with
                                    Checkpoint = Some path
                                    CheckpointEvery = TimeSpan.FromMilliseconds 200.
                                    Resume = resume
                                    Progress = Some report
                                    Cancel = cancel.Token
                                }
                                text

                        if word r = "undecided: cancelled" then
                            goOn (if File.Exists path then Some path else None) (2 * after) (times + 1)
                        else
                            r, times

                    let r, times = goOn None (reports.Value / 8) 0
                    Expect.isGreaterThan times 1 "interrupted more than once"
                    Expect.equal (report r) (report whole) "the same result"

                    // Another version's checkpoint, with all that it has to have.
                    File.WriteAllText(path, "")

                    match Search.Checkpoint.save path "" ignore with
                    | Ok() -> ()
                    | Error e -> failtest e

                    let content = File.ReadAllBytes path
                    let body = content[.. content.Length - 33]
                    let text' = Text.Encoding.Latin1.GetString body

                    let older =
                        Text.Encoding.Latin1.GetBytes(
                            Text.RegularExpressions.Regex.Replace(text', @"checkpoint \d", "checkpoint 1")
                        )

                    File.WriteAllBytes(path, Array.append older (Security.Cryptography.SHA256.HashData older))
                    let refused = checkWith { walking 1 with Resume = Some path } text

                    match refused.Diagnostics with
                    | [ d ] -> Expect.stringContains d.Message "a checkpoint of version 1" "why"
                    | ds -> failtestf "%A" ds
                finally
                    Directory.Delete(directory, true)
            }

            test "find what violates a temporal property in the machine for it" {
                let text = stopping 5
                let r = checkWith (walking 1) text
                Expect.equal (word r, r.ByWalk) ("violated", true) "by a walk"
                Expect.equal r.Violation.Value.Kind ViolationKind.Temporal "kind"
                replays text r
                Expect.equal (report (checkWith (walking 3) text)) (report r) "three threads"
                let searched = checkWith { walking 1 with WalksBeside = false } (stopping 2)
                Expect.equal (word searched, searched.ByWalk) ("violated", false) "by the search"
            }

            testIn Tier.integration "say nothing where a temporal property holds" {
                let text =
                    (stopping 4).Replace("  TRANSITION Stop WHERE up @@{ up <- FALSE; @@}", "")

                let r = checkWith (walking 1) text
                Expect.equal (word r) "holds" "every run is answered"
            }

            test "are what --simulate takes for temporal properties, too" {
                let simulating =
                    { defaults with
                        Manner = Manner.Simulation(walksOf 200L 0L 100)
                    }

                let text = stopping 6
                let r = checkWith simulating text
                Expect.equal (word r) "violated" "verdict"
                replays text r
                let sound = text.Replace("  TRANSITION Stop WHERE up @@{ up <- FALSE; @@}", "")
                Expect.stringStarts (word (checkWith simulating sound)) "undecided" "nothing is claimed"
            }

            oracleTest Campaigns.Engine Tier.long "agree with the search on random temporal properties" {
                let mutable found = 0

                for seed in Draw.untilCovered 120 (fun () -> found > 10) do
                    let text = Liveness.generate seed
                    let program = typed text
                    let model = program.Models.Head

                    let searched =
                        lazy
                            (word (
                                Checker.check
                                    { defaults with
                                        MaxStates = Some 20_000L
                                    }
                                    program
                                    model
                            ))

                    for property in program.Properties |> List.filter (fun p -> not p.IsInvariant) do
                        match
                            Mommie.Checking.Liveness.Walking.PropertyWalks.Of(
                                defaults,
                                ResolvedModel.ResolvedModel(program, model),
                                property
                            )
                        with
                        | None -> ()
                        | Some walks ->
                            match walks.Take(walksOf 100L (int64 seed) 20, Int64.MaxValue) with
                            | None -> ()
                            | Some _ ->
                                found <- found + 1
                                Seeds.Judged()

                                if searched.Value <> "violated" && not (searched.Value.StartsWith "undecided") then
                                    failtestf "seed %d is violated by a walk alone:\n%s" seed text

                if Seeds.AreFixed then
                    Expect.isGreaterThan found 10 "violations"
            }
        ]
