/// Random runs of generated programs, written as plain logs and validated.
module Mommie.Soundness.Tests.Logs.LogCampaignTests

open System
open System.IO
open System.Text.Json.Nodes
open System.Text.RegularExpressions
open Expecto
open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Logs
open Mommie.Testing
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Logs.LogWriter
open Mommie.Seeding

let private named: Style =
    {
        NamesTransitions = true
        StateShare = 1.0
        HasSlots = true
        SplitsSends = false
        HidesSteps = false
    }

let private unnamed: Style = { named with NamesTransitions = false }

/// Each style, with the share of its logs that must be valid. The others may only be undecided.
let private styles: (string * Style * float) list =
    [
        "named", named, 0.99
        "unnamed", unnamed, 0.95
        "split sends",
        { unnamed with
            SplitsSends = true
            HasSlots = false
        },
        0.95
        "named, some variables",
        { named with
            StateShare = 0.5
            SplitsSends = true
        },
        0.95
        "hidden steps",
        { unnamed with
            HidesSteps = true
            StateShare = 0.6
        },
        0.9
        "no variables",
        { unnamed with
            HidesSteps = true
            StateShare = 0.0
            HasSlots = false
        },
        0.9
    ]

let private options: LogReplay.Options =
    {
        Model = None
        ChecksInvariants = false
        Allowed = []
        MaxStates = 2_000
        Amounts = Map.empty
        StepsShown = Int32.MaxValue
        Progress = fun _ _ _ -> ()
        OnValid = fun _ _ _ -> ()
    }

let private indexOf (lines: string list) : Result<LogFiles.Index, Diagnostic> =
    let content =
        new MemoryStream(Text.Encoding.UTF8.GetBytes(String.concat "\n" lines + "\n"))

    LogFiles.index
        true
        (fun _ _ -> ())
        [
            {
                Path = "run.ndjson"
                Content = content
                Listed = None
            }
        ]

let private replay
    (asked: LogReplay.Options)
    (program: Program)
    (lines: string list)
    : Result<LogReplay.Report, Diagnostic> =
    indexOf lines |> Result.bind (fun index -> LogReplay.replay program index asked)

let private verdictOf (result: Result<LogReplay.Report, Diagnostic>) : string =
    match result with
    // A stated limit of the checker, and no verdict on the log.
    | Error refusal when refusal.Message.Contains "the checker enumerates at most" -> "too large"
    | Error _ -> "malformed"
    | Ok report when report.IsValid -> "valid"
    | Ok report when List.exists Diagnostic.isError report.Diagnostics -> "invalid"
    | Ok report when report.Diagnostics |> List.exists _.Message.EndsWith("nothing was checked") -> "empty"
    | Ok _ -> "undecided"

let private describe (result: Result<LogReplay.Report, Diagnostic>) : string =
    let all = result |> Result.map _.Diagnostics |> Result.defaultWith List.singleton

    String.concat
        "\n"
        [
            for d in all -> $"""line {d.Span.StartLine}: {d.Message} {d.Related |> List.map _.Message}"""
        ]

/// Why the reference semantics does not replay the run that was found for valid logs.
let private unsound (program: Program) (result: Result<LogReplay.Report, Diagnostic>) : string option =
    match result with
    // A tagged trace cannot state that a message is lost or duplicated.
    | _ when not (RandomRuns.linkFaults program).IsEmpty -> None
    | Ok { IsValid = true; Run = Some(run, _) } ->
        match Replay.replay program run with
        | Ok Replay.Outcome.Accepted -> None
        | Ok(Replay.Outcome.Refused refusal) ->
            Some $"the run that was found is refused at step {refusal.Step}: {refusal.Message}"
        | Error errors -> Some $"the run that was found cannot be replayed: {errors.Head.Message}"
    | _ -> None

/// Whether the complete search, on which every refusal rests, loses the runs of a valid log. Usually the narrow search finds one first.
let private losesRuns (program: Program) (lines: string list) : bool =
    let index = indexOf lines |> Result.defaultWith (fun d -> failtest d.Message)

    let prepared =
        LogStart.prepare
            program
            { LogStart.model program None index.Header Span.none with
                Check = []
            }
            index

    let merger =
        Merging.Merger(
            prepared,
            {
                Started = prepared.Started
                Answered = prepared.Answered
                AtStart = prepared.AtStart
                KeepsRuns = false
                IsConcurrent = index.Header.IsConcurrent
                Allowed = []
            },
            options.MaxStates,
            fun _ _ -> ()
        )

    (merger.Run ignore).IsNone
    && merger.Searches
       |> List.exists (fun search ->
           search.Sweeper(commutes = true).Through(prepared.Logs[search.Machine.Index].Count).IsExhausted)

/// A log with one line removed, repeated or moved, or one number or truth value changed.
let private altered (random: Random) (lines: string list) : string list =
    let i = 1 + random.Next(lines.Length - 1)
    let places = Regex.Matches(lines[i], @"(?<=[:,\[])(-?\d{1,9}|true|false)(?=[,\]}])")

    match random.Next 5 with
    | 4 ->
        List.removeAt i lines
        |> List.insertAt (min (lines.Length - 1) (i + 1 + random.Next 8)) lines[i]
    | 0 -> List.removeAt i lines
    | 1 -> List.insertAt i lines[i] lines
    | _ when places.Count = 0 -> List.removeAt i lines
    | _ ->
        let place = places[random.Next places.Count]

        let other =
            match place.Value with
            | "true" -> "false"
            | "false" -> "true"
            | number -> string (int number + 1)

        List.updateAt i (lines[i].Remove(place.Index, place.Length).Insert(place.Index, other)) lines

/// The log that overlapping handlers could write for the same run: each send comes only when some node is about to receive from its issuer.
let private withLateSends (lines: string list) : string list =
    let parse (line: string) : JsonObject =
        (nonNull (JsonNode.Parse line)).AsObject()

    let header = parse lines.Head
    header["concurrent"] <- true
    let waiting = ResizeArray<string * string>()

    let release (isDue: string -> bool) : string list =
        let due =
            [
                for node, line in waiting do
                    if isDue node then
                        line
            ]

        waiting.RemoveAll(fst >> isDue) |> ignore
        due

    [
        header.ToJsonString()
        for event in List.map parse lines.Tail do
            let node, sent = (nonNull event["node"]).ToJsonString(), event["sent"]
            event.Remove "sent" |> ignore
            let line = event.ToJsonString()

            yield!
                release (fun issuer ->
                    line.Contains $"\"from\":{issuer}"
                    || line.Contains "\"audit"
                    || event.ContainsKey "restart")

            if event.Count > 1 then
                line

            for statements in Option.toList (Option.ofObj sent) do
                waiting.Add((node, $"{{\"node\":{node},\"sent\":{statements.ToJsonString()}}}"))
        yield! release (fun _ -> true)
    ]

/// With all variables in the log, a claim is violated only if it is false in some order of the run's steps, and holds only if it is true
/// in the order in which they happened.
let private misjudged (program: Program) (run: RandomRuns.Run) (lines: string list) : string option * string list =
    match
        replay
            { options with
                ChecksInvariants = true
                StepsShown = 0
            }
            program
            lines
    with
    | Ok report when report.IsValid ->
        let states: (RunClaims.Earlier * World.State) list =
            (None, run.Initial)
            :: [
                for s in run.Steps -> Some(s.Before, s.Id.Kind.IsRestart || s.Id.Kind.IsAmnesia), s.After
            ]

        // A violation in another order of the events must be a run too, which ends where the claim is false.
        let isRefuted (name: string) : bool =
            let alone =
                { program with
                    Properties = program.Properties |> List.filter (fun p -> p.Name = name)
                }

            match replay { options with ChecksInvariants = true } alone lines with
            | _ when not (RandomRuns.linkFaults program).IsEmpty -> true
            | Ok { Run = Some(found, _) } when found.Violated.IsSome ->
                Replay.replay
                    { alone with
                        Models = List.map (RunClaims.checkingAll alone) alone.Models
                    }
                    found
                |> Result.exists _.IsAccepted
            | _ -> false

        let judged =
            [
                for claim in RunClaims.claimsOf program run.Started do
                    let name = claim.Property.Name

                    if List.contains name report.Holding then
                        name, "holds", List.forall claim.Holds states
                    elif
                        report.Diagnostics
                        |> List.exists (fun d -> d.Code = "MOM4108" && d.Message.StartsWith(name + " "))
                    then
                        name, "violated", not (List.forall claim.Holds states) || isRefuted name
            ]

        judged
        |> List.tryPick (fun (name, verdict, isRight) ->
            if isRight then
                None
            else
                Some $"{name} is wrongly reported: {verdict}"),
        [ for _, verdict, _ in judged -> verdict ]
    | _ -> None, []

let private examine
    (tally: Campaign.Tally<string * string>)
    (fail: string -> string list -> unit)
    (random: Random)
    (program: Program)
    (run: RandomRuns.Run)
    : unit =
    let shuffle (items: string list) : string list =
        List.sortBy (fun _ -> random.Next()) items

    for name, style, _ in styles do
        let log = write random style run
        let lines = List.map (print id) log
        let result = replay options program lines
        let verdict = verdictOf result
        tally.Add((name, verdict), 1)

        if verdict = "invalid" || verdict = "malformed" then
            fail $"{name}: a run of the program is {verdict}: {describe result}" lines

        if verdict = "undecided" then
            tally.Add(
                ("undecided because",
                 (describe result).Split("explains this: ")
                 |> Array.last
                 |> _.Split(' ')
                 |> Array.truncate 7
                 |> String.concat " "),
                1
            )

        unsound program result |> Option.iter (fun why -> fail $"{name}: {why}" lines)
        let shuffled = List.map (print shuffle) log

        if verdictOf (replay { options with StepsShown = 0 } program shuffled) <> verdict then
            fail $"{name}: the order of keys or sets changes the verdict {verdict}" shuffled

        if not program.Links.IsEmpty then
            // Only the order within each node matters, although that of a shared file helps to place restarts.
            let byNode =
                lines.Head
                :: List.sortBy (fun (line: string) -> line.Substring(0, line.IndexOfAny [| ','; '}' |])) lines.Tail

            let apart = replay options program byNode
            tally.Add(("node by node", verdictOf apart), 1)

            if verdictOf apart = "invalid" then
                fail $"{name}, node by node: a run of the program is invalid: {describe apart}" byNode

            unsound program apart
            |> Option.iter (fun why -> fail $"{name}, node by node: {why}" byNode)

        if verdict = "valid" then
            if losesRuns program lines then
                fail $"{name}: the complete search finds no run" lines

            let wrong = altered random lines
            let outcome = replay options program wrong
            tally.Add(("altered", verdictOf outcome), 1)

            unsound program outcome
            |> Option.iter (fun why -> fail $"{name}, altered: {why}" wrong)

            let late = withLateSends lines
            let overlapped = replay options program late
            tally.Add(("concurrent", verdictOf overlapped), 1)

            if verdictOf overlapped = "invalid" || verdictOf overlapped = "malformed" then
                fail $"{name}, concurrent: a run of the program is refused: {describe overlapped}" late

            unsound program overlapped
            |> Option.iter (fun why -> fail $"{name}, concurrent: {why}" late)

            let wrongAndLate = altered random late

            unsound program (replay options program wrongAndLate)
            |> Option.iter (fun why -> fail $"{name}, concurrent and altered: {why}" wrongAndLate)

        if style = named then
            let wrong, verdicts = misjudged program run lines
            verdicts |> List.iter (fun v -> tally.Add(("claims", v), 1))
            wrong |> Option.iter (fun why -> fail why lines)

/// Adds claims that some runs violate: that the members of a role agree on a variable, and that one takes no value that
/// another has, except in a restart.
let private withClaims (text: string) : string =
    let claims =
        [
            for program in Result.toList (Random.Programs.typed text) do
                for node in program.Nodes do
                    let members = (program.Roles |> List.find (fun role -> role.Name = node.Role)).Set

                    for v in node.Variables |> List.filter (fun v -> not v.Type.IsTEnum) |> List.truncate 2 do
                        $"INVARIANT Same{node.Role}{v.Name} : FORALL one IN HONEST({members}), other IN HONEST({members}) : one.{v.Name} == other.{v.Name}"
                        $"INVARIANT Fresh{node.Role}{v.Name} : FORALL one IN HONEST({members}), other IN HONEST({members}) : RESTARTING || one.{v.Name} == OLD(one.{v.Name}) || one.{v.Name} != OLD(other.{v.Name})"
        ]

    String.concat "\n" (text :: claims)

let private campaign (first: int) (count: int) : unit =
    let tally = Campaign.Tally<string * string>()
    let findings = Collections.Concurrent.ConcurrentQueue<string>()

    let check (seed: int) : unit =
        let random = Random seed
        let text = withClaims (Random.Programs.generate seed)

        let fail (why: string) (lines: string list) : unit =
            findings.Enqueue(
                $"seed {seed}, {why}"
                + (if findings.IsEmpty then
                       $"""{"\n"}{text}{"\n"}{String.concat "\n" lines}"""
                   else
                       "")
            )

        // Without faults of links, the run that is found can be replayed.
        let reliable (program: Program) : Program =
            { program with
                Models =
                    [
                        for m in program.Models ->
                            { m with
                                Budgets = m.Budgets |> Map.filter (fun b _ -> not (b.IsLosses || b.IsDuplicates))
                            }
                    ]
            }

        let variants (program: Program) : Program list =
            if (RandomRuns.linkFaults program).IsEmpty then
                [ program ]
            else
                [ program; reliable program ]

        for program in Result.toList (Random.Programs.typed text) |> List.collect variants do
            for run in Option.toList (RandomRuns.ofProgram random 60 program) do
                try
                    examine tally fail random program run
                    Seeds.Judged()
                with error ->
                    fail $"internal error: {error}" []

    Seq.iter check (Seeds.Draw(count, first))
    printfn "%s" (String.concat "\n" [ for (name, verdict), n in List.sort tally.All -> $"{name}: {n} {verdict}" ])

    if not findings.IsEmpty then
        failtest (
            String.concat
                "\n"
                ("MOMMIE_SEEDS=SEED:1 prints a program and its log"
                 :: List.truncate 40 (List.sort (List.ofSeq findings)))
        )

    if Seeds.AreFixed then
        for name, _, share in styles do
            let valid = float tally[name, "valid"]
            Expect.isGreaterThan valid (float count / 4.0) $"{name}: most programs have runs"

            Expect.isGreaterThanOrEqual
                valid
                (share * (valid + float tally[name, "undecided"]))
                $"{name}: few logs are undecided"

        Expect.isGreaterThan
            tally["concurrent", "valid"]
            (5 * tally["concurrent", "undecided"])
            "few concurrent logs are undecided"

        Expect.isGreaterThan tally["altered", "invalid"] (count / 4) "altered logs are refused"
        Expect.isGreaterThan tally["claims", "violated"] 0 "some claims are violated"

/// Transitions whose FORs can be solved, beside others that only resemble them: a RECORD with two sites, a statement that its issuer
/// holds too, a body that also assigns, and a SLICE that is cut short.
let private solvable: string =
    """PROGRAM Parts
    ROLE Peer P; DURATION tick; FAULTS { P RESTART; }
    RECORD Part { Int round; Int first; SEQ<Int> items; }
    RECORD Twice { Int n; } RECORD Own { Int n; } RECORD Moved { Int n; }
    NODE Peer IN P {
      STABLE VAR SEQ<Int> log <- SEQ{};
      VAR Int round <- 0;
      VAR Int seen <- 0;
      INPUT add(Int item);
      TRANSITION Add ON add(item) @@{ log <- APPEND(log, item); round <- round + 1; @@}
      TRANSITION Ship FOR Int first IN 0 .. LEN(log) FOR Int size IN { 1, 3 } EVERY tick
      @@{ PUBLISH [ME, P MINUS { ME }, NOONE] Part(round, first, SLICE(log, first, first + size)); @@}
      TRANSITION One FOR Int n IN 0 .. 1 EVERY tick @@{ PUBLISH [ME, P MINUS { ME }, NOONE] Twice(n); @@}
      TRANSITION Other WHEN [_, ME, NOONE] Part p @@{ seen <- p.first; PUBLISH [ME, P MINUS { ME }, NOONE] Twice(p.first); @@}
      TRANSITION Note FOR Int n IN 0 .. LEN(log) EVERY tick @@{ PUBLISH [ME, {ME} UNION {}, NOONE] Own(n); @@}
      TRANSITION Recall WHEN [_, ME, NOONE] Own o WHERE o.n > seen @@{ seen <- o.n; @@}
      TRANSITION Move FOR Int n IN 0 .. 2 EVERY tick @@{ round <- n; PUBLISH [ME, P MINUS { ME }, NOONE] Moved(n); @@}
    }
    MODEL two { P = { p1, p2 }; INPUT add AT MOST 3; RESTARTS AT MOST 3; }"""

let private solvedPicks () : unit =
    let program = Random.Programs.typed solvable |> Result.defaultWith failtest
    let tally = Campaign.Tally<string * string>()

    for seed in Seeds.Draw 8 do
        let random = Random seed

        let fail (why: string) (lines: string list) : unit =
            failtest (String.concat "\n" ($"seed {seed}, {why}" :: lines))

        examine tally fail random program (RandomRuns.ofProgram random 25 program).Value
        Seeds.Judged()

    Expect.isGreaterThan tally["hidden steps", "valid"] 0 "some logs are valid"

/// The restart excuses the missing send. The statement cannot be published again, since the round is lost.
let private sentAfterRestart () : unit =
    let onlyShips = Regex.Replace(solvable, @"(?s)TRANSITION One.*(?=\}\s*MODEL)", "")
    let program = Random.Programs.typed onlyShips |> Result.defaultWith failtest

    let lines =
        [
            "{'format':'mommie-trace','version':1,'plain':true}"
            "{'node':'p1','called':{'name':'add','arguments':[0]}}"
            "{'node':'p1','called':{'name':'add','arguments':[0]}}"
            "{'node':'p1','called':{'name':'add','arguments':[0]},'state':{'round':3}}"
            "{'node':'p1','restart':true}"
            "{'node':'p1','sent':{'to':'p2','record':'Part','value':{'round':3,'first':0,'items':[0]}}}"
        ]
        |> List.map _.Replace(''', '"')

    Expect.equal (verdictOf (replay options program lines)) "valid" "verdict"
    Expect.isFalse (losesRuns program lines) "the complete search has that run"

[<Tests>]
let tests: Test =


    listIn
        Tier.integration
        "logs of generated programs"
        [
            oracleTest Campaigns.Soundness Tier.quick "are valid if their FORs are solved" { solvedPicks () }
            test "may send after a restart what a solved FOR has published before" { sentAfterRestart () }
            for name, from in CampaignTests.kinds @ [ "with links", Random.Programs.firstLinked ] do
                oracleTest Campaigns.Soundness Tier.quick $"are valid in every style, {name}" {
                    CampaignTests.requireKind from
                    campaign from (if from = Random.Programs.firstTimed then 100 else 30)
                }
        ]
