/// Random programs in which the reference semantics, the embedded checker and TLC must agree.
module Mommie.Checking.Tests.TlcPrograms

open System
open System.Text.RegularExpressions
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Checking.Tests
open Mommie.Testing
open Mommie.Seeding

/// More states than this take TLC longer than it takes to start.
let private most = 1_200

/// A program of the corpus: its text, and its states as the reference semantics has them.
type Drawn =
    {
        Seed: int
        Text: string
        Program: Program
        Space: Reference.Space
    }

/// How many statements of liars a firing may take in at most, by the intakes of the plan: TLC tries every subset of them.
let private taken (text: string) (program: Program) : int =
    let plan = Plans.safety Plan.stateReductions program program.Models.Head

    let members =
        Regex.Match(text, @"R = \{([^}]*)\}").Groups[1].Value.Split(',').Length

    let liars =
        if text.Contains "FAULTY" || text.Contains "AT MOST 1" then
            1
        elif text.Contains "BYZANTINE" then
            members
        else
            0

    let records name =
        if name = "X" && text.Contains "INT 0 .. 2" then 3 else 2

    plan.Nodes
    |> List.collect (fun n ->
        n.InitIntake :: (n.Transitions |> List.map _.Intake)
        |> List.map (
            Seq.sumBy (fun name ->
                liars
                * records name
                * (n.LieForms
                   |> Map.tryFind name
                   |> Option.map List.length
                   |> Option.defaultValue 0))
        ))
    |> List.fold max 0

/// The program of a seed, if its state space is neither trivial nor more than TLC searches in about a second. `taken`: how many statements of liars a firing
/// may take in, of which there may be `mostTaken`.
let sample (taken: string -> Program -> int) (generate: int -> string) (mostTaken: int) (seed: int) : Drawn option =
    let text = generate seed

    let program =
        try
            Programs.typed text
        with e ->
            failtestf "seed %d: %s\n%s" seed e.Message text

    let space =
        if taken text program > mostTaken then
            None
        else
            try
                Reference.explore Plan.stateReductions most program program.Models.Head
            with World.TooLarge _ ->
                None

    match space with
    | Some space when not space.Limited && space.Distinct > 1L ->
        Some
            {
                Seed = seed
                Text = text
                Program = program
                Space = space
            }
    | _ -> None

/// A corpus of programs, each named by its place.
type Corpus =
    {
        /// the program of a seed, if it is of a suitable size
        Sample: int -> Drawn option
        Features: (string * Generator.Feature) list
    }

/// The seeds that are tried for a place, in order.
let seedsOf (place: int) : int seq =
    Seq.initInfinite (fun attempt -> 1_000 * place + attempt)

/// The program at a place: the first of its seeds that is of a suitable size.
let private draw (corpus: Corpus) (place: int) : Drawn = Seq.pick corpus.Sample (seedsOf place)

/// Everything that decides the state space, together.
let whole: Corpus =
    {
        Sample = sample taken Generator.generate 8
        Features = Generator.features
    }

/// Strings, names and constants as people write them.
let named: Corpus =
    {
        Sample = sample taken NamedGenerator.generate 8
        Features = NamedGenerator.features
    }

/// EVERY, ordered loops and the functions on sequences and maps.
let services: Corpus =
    {
        Sample = sample taken ServiceGenerator.generate 8
        Features = ServiceGenerator.features
    }

/// Lies about records with collections. The patterns only read what is available, so there is no intake.
let lying: Corpus =
    {
        Sample = sample (fun _ _ -> 0) LyingGenerator.generate 0
        Features = []
    }

/// The names of the features that a program has and uses.
let private featuresOf (corpus: Corpus) (drawn: Drawn) =
    // Those that fail are used, too.
    let fired =
        drawn.Space.Fired
        |> Map.keys
        |> Seq.map snd
        |> Set.ofSeq
        |> Set.union (Set.map snd drawn.Space.First)

    corpus.Features
    |> List.filter (fun (_, feature) -> Generator.has drawn.Text fired feature)
    |> List.map fst

/// What there is to say against the checker, and against TLC; nothing where all agree. None: TLC was not given the time to finish, and what it said until
/// then agrees. `tlc` gives its result, and whether it was stopped.
let differences (tlc: Emit.ModelEmission -> ModelResult * bool) (drawn: Drawn) : string list option =
    let model = drawn.Program.Models.Head
    let space = drawn.Space

    let ours =
        Checker.check
            { defaults with
                Reductions = Plan.stateReductions
                ContinueAfterViolation = true
            }
            drawn.Program
            model

    // What reduces the search further changes no verdict.
    let reduced = Checker.check defaults drawn.Program model

    let emitted =
        match Emit.emit drawn.Program [ model.Name ] "T.mommie" with
        | Ok e -> e.Models.Head
        | Error ds -> failtestf "seed %d is not emitted: %A" drawn.Seed ds

    let theirs, stopped = tlc emitted
    let word = if space.Fault.IsSome then "violated" else "holds"

    // counted: whether the search came to an end, so that its counts say something.
    let against who counted (r: ModelResult) =
        [
            if Programs.word r <> word then
                $"{who} says {Programs.word r}, the reference semantics {word}"
            match r.Violation, space.Fault with
            | Some v, Some length when v.Trace.Steps.Length <> length ->
                $"{who}'s run has {v.Trace.Steps.Length} steps, the shortest {length}"
            | Some v, Some _ when not (space.First.Contains(v.Kind, v.Property)) ->
                sprintf "%s finds %A of %s, the reference semantics %A" who v.Kind v.Property space.First
            | _ -> ()
            if counted then
                if r.DistinctStates <> space.Distinct then
                    $"{who} has {r.DistinctStates} states, the reference semantics {space.Distinct}"

                if r.Depth <> space.Depth then
                    $"{who}'s depth is {r.Depth}, the reference semantics' {space.Depth}"
            for d in r.Diagnostics do
                if d.Code.StartsWith "MOM52" then
                    $"{who}: {d.Message}"
        ]

    let found =
        [
            if Programs.word reduced <> word then
                $"the checker with all reductions says {Programs.word reduced}, the reference semantics {word}"
        ]
        @ against "the checker" true ours
        @ (match theirs.Verdict with
           | Verdict.Undecided "cancelled" -> []
           // Where something has no value, TLC ends.
           | _ -> against "TLC" (not stopped && not space.Failed) theirs)

    if stopped && found.IsEmpty then None else Some found

/// TLC's result for the program at a place, and whether it was stopped. It runs for every program of a campaign, and otherwise where no answer is kept.
let private ask (name: string) (place: int) (emitted: Emit.ModelEmission) =
    let options =
        { Invocation.defaults with
            Workers = Some 1
            ContinueAfterViolation = true
        }

    // TLC may need longer than it is given where a guard has many subsets to try; where there are many programs, one is not waited for.
    let limit = Some(Tier.size 200. 20.)

    if not Seeds.AreFixed then
        match TlcAnswers.checkSmall options emitted with
        | Some result -> result, false
        | None -> TlcAnswers.checkUnrecorded limit options (TlaChecker.find ()) emitted
    else
        TlcAnswers.check "programs" $"{name} {place}" limit options emitted

/// Compares the first `size` programs; how many there are, and how many are violated.
let private compare (corpus: Corpus) (name: string) (size: int) : int * int =
    let places = ResizeArray<int>()
    let mutable late = 0
    let mutable violated = 0
    let mutable failed = 0
    let mutable states = 0L
    let found = Collections.Generic.SortedDictionary<string, int>()
    let wrong = ResizeArray<string>()

    let count name =
        found[name] <-
            1
            + (match found.TryGetValue name with
               | true, n -> n
               | _ -> 0)

    for place in Seeds.Draw size do
        places.Add place
        let drawn = draw corpus place
        states <- states + drawn.Space.Distinct
        violated <- violated + (if drawn.Space.Fault.IsSome then 1 else 0)
        failed <- failed + (if drawn.Space.Failed then 1 else 0)
        List.iter count (featuresOf corpus drawn)

        for kind in drawn.Space.First |> Set.map fst do
            count $"at the end of a shortest run: {kind}"

        match differences (ask name place) drawn with
        | Some [] -> Seeds.Judged()
        | None ->
            late <- late + 1
            eprintfn "place %d, seed %d: TLC is not ready in time" place drawn.Seed
        | Some ds ->
            let told =
                sprintf "place %d, seed %d: %s\n%s" place drawn.Seed (String.concat "; " ds) drawn.Text

            eprintfn "%s" told
            wrong.Add told

    eprintfn
        "%d programs, %d states, %d violated, %d where something has no value, %d that TLC does not finish in time"
        places.Count
        states
        violated
        failed
        late

    for kv in found do
        eprintfn "%6d  %s" kv.Value kv.Key

    if wrong.Count > 0 then
        failtestf "%d programs differ:\n%s" wrong.Count (String.concat "\n" (Seq.truncate 3 wrong))

    Expect.isLessThan (50 * late) (50 + places.Count) "TLC finishes nearly all"
    places.Count, violated

/// No more programs are drawn than it takes to find all that they must contain.
let private contains (corpus: Corpus) (places: int list) =


    let rec missing names places =
        match places with
        | place :: rest when not (Set.isEmpty names) ->
            missing (names - Set.ofList (featuresOf corpus (draw corpus place))) rest
        | _ -> names

    let names = corpus.Features |> List.map fst |> Set.ofList
    Expect.equal (missing names places) Set.empty "all are found"

[<Tests>]
let tests =
    testList
        "random programs and TLC"
        [
            testIn Tier.long "the corpus contains everything that decides the state space" { contains whole [ 1..200 ] }

            testIn Tier.long "the corpus of names contains what people write" { contains named [ 1..200 ] }

            testIn Tier.long "the corpus of services contains what they use" { contains services [ 1..200 ] }

            oracleTest Campaigns.Tlc Tier.integration "they agree on timers, sequences and maps" {
                compare services "services" 6 |> ignore
            }

            oracleTest Campaigns.Tlc Tier.quick "they agree whatever strings, names and constants are called" {
                compare named "named" 6 |> ignore
            }

            oracleTest Campaigns.Tlc Tier.quick "the reference semantics, the checker and TLC agree" {
                let programs, violated = compare whole "whole" 8

                // A few may all hold, or all be violated.
                if programs >= 16 then
                    Expect.isGreaterThan violated 0 "some are violated"
                    Expect.isLessThan violated programs "some hold"
            }

            oracleTest Campaigns.Tlc Tier.quick "they agree on lies that are built field by field" {
                compare lying "lying" 12 |> ignore
            }
        ]
