/// Puts generated programs through oracles, and shrinks those on which one disagrees.
module internal Mommie.Soundness.Tests.Campaign

open System
open System.Collections.Generic
open System.Diagnostics
open System.IO
open Mommie.Core.Model.Tree
open Mommie.Testing.Random
open Mommie.Testing.Random.Constructs
open Mommie.Soundness.Tests.Oracles.Subject

/// Counts by key.
[<Sealed>]
type Tally<'key when 'key: equality and 'key: not null>() =
    let counts = Dictionary<'key, int>(HashIdentity.Structural)

    /// The count of a key.
    member _.Item
        with get (key: 'key): int =
            match counts.TryGetValue key with
            | true, count -> count
            | _ -> 0

    /// Adds to it.
    member this.Add(key: 'key, amount: int) : unit = counts[key] <- this[key] + amount

    /// All keys with their counts.
    member _.All: ('key * int) list = [ for pair in counts -> pair.Key, pair.Value ]

/// What a campaign found.
type Report =
    {
        /// programs by what became of them
        Programs: Tally<string>
        /// comparisons by oracle and outcome
        Comparisons: Tally<string * string>
        /// in how many compared programs each pair was evaluated
        Pairs: Tally<Construct * Position>
        /// the disagreements, each with its shrunk program
        Findings: List<string>
    }

/// The test runner holds back `Console.Error` until a test ends, and a campaign runs for long.
let private errors: TextWriter =
    new StreamWriter(Console.OpenStandardError(), AutoFlush = true)

let private say (format: Printf.TextWriterFormat<'a>) : 'a = fprintfn errors format

/// So many disagreements of each oracle are shrunk, which takes seconds each.
let private mostShrunk: int =
    match Int32.TryParse(Environment.GetEnvironmentVariable "MOMMIE_SHRINK") with
    | true, count -> count
    | _ -> 2

let private outcomeOf (oracle: Oracle) (subject: Subject) : Outcome =
    try
        oracle.Compare subject
    with error when not (error :? Expecto.IgnoreException) ->
        Outcome.Differs $"internal error: {error}"

/// The reference semantics runs first, and can fail too.
let private subjectOf (program: Program) : Result<Subject option, string> =
    try
        Ok(ofProgram program)
    with error ->
        Error $"internal error: {error}"

let private describe
    (seed: int)
    (name: string)
    (isFirst: bool)
    (difference: Program -> string option)
    (program: Program)
    =
    let isInternal (text: string) : bool = text.StartsWith "internal error"
    let found = defaultArg (difference program) "it does not recur"

    if isFirst then
        let small =
            Shrink.shrink (difference >> Option.exists (fun text -> isInternal text = isInternal found)) program

        $"seed {seed}, {name}: {defaultArg (difference small) found}\n{Source.print small}\n"
    else
        $"seed {seed}, {name}: {found.Split('\n')[0]}"

let private record
    (report: Report)
    (seed: int)
    (name: string)
    (difference: Program -> string option)
    (program: Program)
    =
    report.Comparisons.Add((name, "differ"), 1)

    let finding =
        describe seed name (report.Comparisons[name, "differ"] <= mostShrunk) difference program

    say "%s" finding
    report.Findings.Add finding

let private differenceOf (oracle: Oracle) (program: Program) : string option =
    match subjectOf program |> Result.map (Option.map (outcomeOf oracle)) with
    | Ok(Some(Outcome.Differs difference)) -> Some difference
    | _ -> None

let private examine (report: Report) (oracles: Oracle list) (seed: int) (subject: Subject) : unit =
    let differs (oracle: Oracle) : bool =
        let started = Stopwatch.GetTimestamp()
        let outcome = outcomeOf oracle subject
        report.Comparisons.Add((oracle.Name, "us"), int (Stopwatch.GetElapsedTime started).TotalMicroseconds / 10)

        match outcome with
        | Outcome.Skipped -> ()
        | Outcome.Agrees -> report.Comparisons.Add((oracle.Name, "agree"), 1)
        | Outcome.Excused name ->
            report.Comparisons.Add((oracle.Name, "excused"), 1)
            report.Programs.Add("excused: " + name, 1)
        | Outcome.Differs _ -> record report seed oracle.Name (differenceOf oracle) subject.Program

        outcome.IsDiffers

    let differing =
        oracles
        |> List.indexed
        |> List.filter (fun (i, oracle) -> (seed + i) % oracle.Period = 0 && differs oracle)

    report.Programs.Add("compared", 1)

    report.Programs.Add(
        (if subject.Space.Ending.IsFailed then
             "with an error"
         else
             "with claims"),
        1
    )

    report.Programs.Add("states", int subject.Space.States)

    if differing.IsEmpty then
        for answer in Option.toList (Oracles.Liveness.answerOf subject) do
            report.Programs.Add($"whose temporal property: {answer.Verdict}", 1)

    for pair in Coverage.pairsOf subject.Recorder subject.Program do
        report.Pairs.Add(pair, 1)

/// Compares the programs of the seeds, until so many were small enough.
let run (oracles: Oracle list) (seeds: int seq) (count: int) : Report =
    let report =
        {
            Programs = Tally()
            Comparisons = Tally()
            Pairs = Tally()
            Findings = List()
        }

    let crash (program: Program) : string option =
        match subjectOf program with
        | Error error -> Some error
        | Ok _ -> None

    for seed in seeds |> Seq.takeWhile (fun _ -> report.Programs["compared"] < count) do
        report.Programs.Add("generated", 1)

        if report.Programs["generated"] % 2_000 = 0 then
            say "seed %d: %d of %d programs compared" seed report.Programs["compared"] count

        match Programs.typed (Programs.generate seed) with
        | Error error -> report.Programs.Add("ill-typed: " + error.Split(' ')[0], 1)
        | Ok program ->
            match subjectOf program with
            | Ok(Some subject) -> examine report oracles seed subject
            | Ok None -> report.Programs.Add("too large", 1)
            | Error _ -> record report seed "the reference semantics" crash program

    report

/// The legal pairs that were evaluated in fewer programs than this.
let uncovered (least: int) (report: Report) : ((Construct * Position) * int) list =
    [
        for pair in pairs do
            if report.Pairs[pair] < least then
                pair, report.Pairs[pair]
    ]

let private printCoverage (least: int) (report: Report) : unit =
    let missing = uncovered least report

    say
        "%d of %d pairs of construct and position were evaluated in at least %d programs"
        (pairs.Length - missing.Length)
        pairs.Length
        least

    for position, own in List.groupBy (fst >> snd) missing do
        let constructs =
            [
                for (construct, _), n in own -> $"%A{construct} ({n})".ReplaceLineEndings " "
            ]

        say "  %A lacks: %s" position (String.concat ", " constructs)

/// Prints the counts, and the pairs that were evaluated in fewer than `least` programs.
let print (least: int) (report: Report) : unit =
    for name, count in List.sort report.Programs.All do
        say "%8d  %s" count name

    say "%8s %8s %8s %8s" "agree" "excused" "differ" "seconds"

    for name in report.Comparisons.All |> List.map (fst >> fst) |> List.distinct do
        let count (outcome: string) : int = report.Comparisons[name, outcome]
        say "%8d %8d %8d %8.1f  %s" (count "agree") (count "excused") (count "differ") (float (count "us") / 1e5) name

    if least > 0 then
        printCoverage least report
