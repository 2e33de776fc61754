/// Puts generated programs through oracles, and shrinks those on which one disagrees.
module internal Mommie.Soundness.Tests.Campaign

open System
open System.Collections.Concurrent
open System.Diagnostics
open System.IO
open System.Threading
open System.Threading.Tasks
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Testing.Random
open Mommie.Testing.Random.Constructs
open Mommie.Soundness.Tests.Exploration
open Mommie.Soundness.Tests.Oracles.Subject
open Mommie.Seeding

/// Counts by key.
[<Sealed>]
type Tally<'key when 'key: equality and 'key: not null>() =
    let counts = ConcurrentDictionary<'key, int>(HashIdentity.Structural)

    /// The count of a key.
    member _.Item
        with get (key: 'key): int =
            match counts.TryGetValue key with
            | true, count -> count
            | _ -> 0

    /// Adds to it.
    member _.Add(key: 'key, amount: int) : unit =
        counts.AddOrUpdate(key, amount, (fun _ count -> count + amount)) |> ignore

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
        /// how many agreements exercised each reduction or back end with each feature, if `countsSupport`
        Support: Tally<string * Mommie.Core.Semantics.Features.Feature>
        /// the disagreements, each with its shrunk program
        Findings: ConcurrentQueue<string>
        /// the seeds that were drawn
        Drawn: ResizeArray<int>
    }

/// The test runner holds back `Console.Error` until a test ends, and a campaign runs for long.
let private errors: TextWriter =
    TextWriter.Synchronized(new StreamWriter(Console.OpenStandardError(), AutoFlush = true))

let private say (format: Printf.StringFormat<'a, unit>) : 'a = Printf.ksprintf errors.WriteLine format

/// So many disagreements of each oracle are shrunk.
let private mostShrunk: int =
    match Int32.TryParse(Environment.GetEnvironmentVariable "MOMMIE_SHRINK") with
    | true, count -> count
    | _ -> 2

let private shrinkTime: TimeSpan = TimeSpan.FromSeconds 30.0

/// After this time, or after one search that was too slow, a program goes through no further oracle.
let private programTime: TimeSpan = TimeSpan.FromSeconds 30.0

let private tooSlow: Outcome =
    Outcome.Excused $"a search took more than {searchTime.TotalSeconds} s"

let private outcomeOf (oracle: Oracle) (subject: Subject) : Outcome =
    try
        oracle.Compare subject
    with
    | TooSlowException -> tooSlow
    | error when not (error :? Expecto.IgnoreException) -> Outcome.Differs $"internal error: {error}"

/// The reference semantics runs first, and can fail too.
let private subjectOf (program: Program) : Result<Subject option, string> =
    try
        Ok(ofProgram program)
    with
    | TooSlowException -> Ok None
    | error -> Error $"internal error: {error}"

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
        say "seed %d, %s: shrinking" seed name
        use deadline = new CancellationTokenSource(shrinkTime)

        let small =
            Shrink.shrink
                deadline.Token
                (difference >> Option.exists (fun text -> isInternal text = isInternal found))
                program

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
    report.Findings.Enqueue finding

let private differenceOf (oracle: Oracle) (program: Program) : string option =
    match subjectOf program |> Result.map (Option.map (outcomeOf oracle)) with
    | Ok(Some(Outcome.Differs difference)) -> Some difference
    | _ -> None

/// The key under which programs with this kind of error, or a failed ASSERT, are counted.
let failingWith (cause: ErrorKind option) : string =
    "with " + (cause |> Option.fold (fun _ kind -> string kind) "a failed ASSERT")

/// The features that a program uses, by a sign in its text.
let private signs: (string * Text.RegularExpressions.Regex) list =
    [
        "DIGEST", "DIGEST"
        "EXTENDS", "EXTENDS"
        "CLOSURE", "CLOSURE"
        "SORT", "SORT"
        "TAIL", "TAIL"
        "WEIGHT", "WEIGHT"
        "a quorum BY weight", "BY STAKE,"
        "FAULTS BY weight", "BY STAKE;"
        "several types", @"\] \(\w \|"
        "RELAY", "RELAY"
        "GOSSIP", "GOSSIP"
        "DEADLINE", "DEADLINE"
        "LOSSES", "LOSSES"
        "LINK", "LINK"
        "UNORDERED", "UNORDERED"
        "REPEATS", "REPEATS"
        "a sum", "ENUM Op"
        "MATCH in a body", @"MATCH [^{]*\{ \w+(\([^)]*\))? \{"
        "GREATEST or LEAST", "GREATEST|LEAST"
        "a variant", @"MODEL m ="
        "any feature", @"DIGEST|CLOSURE|SORT|WEIGHT|BY STAKE|\] \(\w \||RELAY|GOSSIP"
    ]
    |> List.map (fun (name, pattern) -> name, Text.RegularExpressions.Regex pattern)

/// Counting takes further plans of each program, and the quick tier's samples are too small for its result to mean anything.
let private countsSupport: bool = not Seeds.AreFixed

let private examine (report: Report) (oracles: Oracle list) (seed: int) (subject: Subject) : unit =
    use overdue = new CancellationTokenSource(programTime)

    let differs (oracle: Oracle) : bool =
        let started = Stopwatch.GetTimestamp()
        let outcome = outcomeOf oracle subject
        report.Comparisons.Add((oracle.Name, "us"), int (Stopwatch.GetElapsedTime started).TotalMicroseconds / 10)

        if outcome = tooSlow then
            overdue.Cancel()

        match outcome with
        | Outcome.Skipped -> ()
        | Outcome.Agrees ->
            report.Comparisons.Add((oracle.Name, "agree"), 1)
            Seeds.Judged()

            if countsSupport then
                for pair in SupportedPairs.exercised oracle subject do
                    report.Support.Add(pair, 1)
        | Outcome.Excused name ->
            report.Comparisons.Add((oracle.Name, "excused"), 1)
            report.Programs.Add("excused: " + name, 1)
        | Outcome.Differs _ -> record report seed oracle.Name (differenceOf oracle) subject.Written

        outcome.IsDiffers

    let differing =
        oracles
        |> List.indexed
        |> List.filter (fun (i, oracle) ->
            (seed + i) % oracle.Period = 0
            && not overdue.IsCancellationRequested
            && differs oracle)

    report.Programs.Add("compared", 1)

    report.Programs.Add(
        (match subject.Space.Ending with
         | Exploration.Ending.Failed failure -> failingWith failure.Cause
         | _ -> "with claims"),
        1
    )

    report.Programs.Add("states", int subject.Space.States)

    if overdue.IsCancellationRequested then
        report.Programs.Add("too slow for some oracles", 1)
    elif differing.IsEmpty then
        try
            for answer in Option.toList (Oracles.Liveness.answerOf subject) do
                report.Programs.Add($"whose temporal property: {answer.Verdict}", 1)

            for name in Oracles.Time.traits subject do
                report.Programs.Add(name, 1)
        with TooSlowException ->
            report.Programs.Add("too slow for some oracles", 1)

    for pair in Coverage.pairsOf subject.Recorder subject.Program do
        report.Pairs.Add(pair, 1)

/// MOMMIE_ONLY is a regular expression that the text of a compared program must match.
let private isWanted: string -> bool =
    match Environment.GetEnvironmentVariable "MOMMIE_ONLY" with
    | null
    | "" -> fun _ -> true
    | pattern -> Text.RegularExpressions.Regex(pattern).IsMatch

let private attempt (report: Report) (oracles: Oracle list) (seed: int) : unit =
    let crash (program: Program) : string option =
        match subjectOf program with
        | Error error -> Some error
        | Ok _ -> None

    report.Programs.Add("generated", 1)

    // A search that ignores its deadline is a fault of the checker, and this names the program.
    use _ =
        new Timer((fun _ -> say "seed %d is still running" seed), null, 2.0 * programTime, programTime)

    let text = Programs.generate seed

    match (if isWanted text then Some(Programs.typed text) else None) with
    | None -> report.Programs.Add("unwanted", 1)
    | Some(Error error) -> report.Programs.Add("ill-typed: " + error.Split(' ')[0], 1)
    | Some(Ok program) ->
        match subjectOf program with
        | Ok(Some subject) ->
            examine report oracles seed subject

            for name, sign in signs do
                if sign.IsMatch text then
                    report.Programs.Add("using " + name, 1)
        | Ok None -> report.Programs.Add("too large", 1)
        | Error _ -> record report seed "the reference semantics" crash program

/// A report of no programs.
let empty () : Report =
    {
        Programs = Tally()
        Comparisons = Tally()
        Pairs = Tally()
        Support = Tally()
        Findings = ConcurrentQueue()
        Drawn = ResizeArray()
    }

/// A test compares `count` programs, from the seed `first` on. Which ones does not depend on the number of workers.
/// A campaign has one worker, and draws seeds until its time is up.
let run (oracles: Oracle list) (workers: int) (first: int) (count: int) : Report =
    let report = empty ()

    let attemptAll (degree: int) (seeds: int seq) : unit =
        Parallel.ForEach(
            Partitioner.Create(
                seeds
                |> Seq.map (fun seed ->
                    report.Drawn.Add seed
                    seed),
                EnumerablePartitionerOptions.NoBuffering
            ),
            ParallelOptions(MaxDegreeOfParallelism = degree),
            attempt report oracles
        )
        |> ignore

    if Seeds.AreFixed then
        while report.Programs["compared"] < count do
            attemptAll workers (Seeds.Draw(count - report.Programs["compared"], first + report.Drawn.Count))
    else
        attemptAll (if isNull Seeds.Campaign then workers else 1) (Seeds.Draw(count, first))

    if report.Drawn.Count = 1 then
        say "%s" (Programs.generate report.Drawn[0])

    report

/// The pairs that a campaign from this seed on must cover. Ordering deadlines copies the expressions of NODEs, so their
/// evaluations are not recorded.
let pairsFrom (first: int) : (Construct * Position)[] =
    if first < Programs.firstFeatured then plainPairs
    elif first < Programs.firstTimed then featuredPairs
    elif first >= Programs.firstAlgebraic then algebraicPairs
    else [||]

/// How many further seeds `topUp` considers for each program that a pair needs.
let private seedsPerMissingProgram: int = 100_000

/// Compares further programs that aim at pairs which were evaluated in fewer than `least` programs.
let topUp (oracles: Oracle list) (first: int) (least: int) (report: Report) : unit =
    let wanted = Collections.Generic.HashSet(pairsFrom first)

    let seeds =
        seq { first .. first + least * seedsPerMissingProgram - 1 }
        |> Seq.takeWhile (fun _ -> wanted.Count > 0)

    for seed in seeds do
        if
            Programs.goalsOf seed
            |> List.exists (fun pair -> wanted.Contains pair && report.Pairs[pair] < least)
        then
            attempt report oracles seed

/// How many candidates `addFailing` tries for each program that it needs.
let private candidatesPerFailure: int = 500

/// Compares up to `count` programs that fail in this way, from a seed on. Consecutive seeds would give some kinds too seldom.
let addFailing (oracles: Oracle list) (kind: ErrorKind) (count: int) (from: int) (report: Report) : unit =
    let fails (seed: int) : bool =
        match Programs.typed (Programs.generate seed) |> Result.bind subjectOf with
        | Ok(Some subject) ->
            match subject.Space.Ending with
            | Exploration.Ending.Failed failure -> failure.Cause = Some kind
            | _ -> false
        | _ -> false

    let first = from + Programs.firstFailingWith kind - 1

    seq { first .. first + 9_999_999 }
    |> Seq.filter (Programs.mayFailWith kind)
    |> Seq.truncate (count * candidatesPerFailure)
    |> Seq.filter fails
    |> Seq.truncate count
    |> Seq.iter (attempt report oracles)

/// The legal pairs that were evaluated in fewer programs than this.
let uncovered (legal: (Construct * Position)[]) (least: int) (report: Report) : ((Construct * Position) * int) list =
    [
        for pair in legal do
            if report.Pairs[pair] < least then
                pair, report.Pairs[pair]
    ]

/// Prints the features that a reduction or back end supports, and with which these oracles never compared it.
let printUnexercised (oracles: Oracle list) (report: Report) : unit =
    if countsSupport then
        SupportedPairs.gaps oracles (fun pair -> report.Support[pair] > 0)
        |> List.iter (say "%s")

/// Prints the counts, and the pairs that were evaluated in fewer than `least` programs.
let print (legal: (Construct * Position)[]) (least: int) (report: Report) : unit =
    for name, count in List.sort report.Programs.All do
        say "%8d  %s" count name

    say "%8s %8s %8s %8s" "agree" "excused" "differ" "seconds"

    for name in report.Comparisons.All |> List.map (fst >> fst) |> List.distinct do
        let count (outcome: string) : int = report.Comparisons[name, outcome]
        say "%8d %8d %8d %8.1f  %s" (count "agree") (count "excused") (count "differ") (float (count "us") / 1e5) name

    if least > 0 && legal.Length > 0 then
        Coverage.summary legal least (fun pair -> report.Pairs[pair])
        |> List.iter (say "%s")

    Coverage.export legal (fun pair -> report.Pairs[pair])
