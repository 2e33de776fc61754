/// 2,100 distinct random programs of all generators, on which the reference semantics, the embedded checker and TLC must agree.
/// MOMMIE_PLACES=FIRST-LAST runs a part of them, and MOMMIE_TLC_CACHE=DIR saves and reuses TLC's answers.
module Mommie.Checking.Tests.TlcCampaign

open System
open System.Collections.Generic
open Expecto
open Mommie.Core.Tla
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Checking.Tests
open Mommie.Testing

/// How far a program was compared.
[<RequireQualifiedAccess>]
type private Outcome =
    | Holds
    | Violated
    /// TLC stops at an evaluation error or a failed ASSERT, so its count says nothing
    | VerdictOnly
    /// TLC exceeded its CPU time, or left the property undecided as documented
    | Unfinished
    | Differs of string list

/// A program of a suitable size, and its comparison.
type private Candidate =
    {
        Text: string
        Compare: ResidentTlc.Jvm -> Outcome
    }

/// A generator: its name, and the program of a seed if it is suitable.
type private Source =
    {
        Name: string
        Sample: int -> Candidate option
    }

type private Entry =
    {
        Source: string
        IsByzantine: bool
        Outcome: Outcome
    }

let private tlc (jvm: ResidentTlc.Jvm) (emitted: Emit.ModelEmission) : ModelResult option =
    let options =
        { Invocation.defaults with
            Workers = Some 1
            ContinueAfterViolation = emitted.Plan.Live.IsNone
            Extra = [ "-noGenerateSpecTE" ]
        }

    TlcAnswers.checkIn jvm (TimeSpan.FromSeconds 5.0) options emitted

let private outcome (agreed: Outcome) (differences: string list option) : Outcome =
    match differences with
    | None -> Outcome.Unfinished
    | Some [] -> agreed
    | Some found -> Outcome.Differs found

let private compareInvariants (drawn: TlcPrograms.Drawn) (jvm: ResidentTlc.Jvm) : Outcome =
    let ask (emitted: Emit.ModelEmission) : ModelResult * bool =
        match tlc jvm emitted with
        | Some result -> result, false
        | None -> Tlc.conclude emitted (Output.empty ()) None, true

    let agreed =
        if drawn.Space.Failed then Outcome.VerdictOnly
        elif drawn.Space.Fault.IsSome then Outcome.Violated
        else Outcome.Holds

    outcome agreed (TlcPrograms.differences ask drawn)

let private invariants (name: string) (sample: int -> TlcPrograms.Drawn option) : Source =
    let candidate (drawn: TlcPrograms.Drawn) : Candidate =
        {
            Text = drawn.Text
            Compare = compareInvariants drawn
        }

    // Only the embedded checker reports the use of a retired statement.
    let isComparable (drawn: TlcPrograms.Drawn) : bool =
        not (drawn.Space.Failed && drawn.Text.Contains "RETIRE")

    {
        Name = name
        Sample = sample >> Option.filter isComparable >> Option.map candidate
    }

let private temporal (name: string) (generate: int -> string) : Source =
    let candidate (decided: TemporalComparison.Decided) : Candidate =
        let agreed =
            if decided.Answer.Verdict.IsHolds then
                Outcome.Holds
            else
                Outcome.Violated

        {
            Text = decided.Text
            Compare = fun jvm -> outcome agreed (TemporalComparison.differences (tlc jvm) decided)
        }

    {
        Name = name
        Sample = generate >> TemporalComparison.decide >> Option.map candidate
    }

let private sampleOf (generate: int -> string) : int -> TlcPrograms.Drawn option =
    TlcPrograms.sample (fun _ program -> BoundedPrograms.intake program) generate 8

/// The source of each place, from place 1 on.
let private sources: Source list =
    [
        300, invariants "general" TlcPrograms.whole.Sample
        300, invariants "lies" TlcPrograms.lying.Sample
        150, invariants "bounded" TlcPrograms.bounded.Sample
        125, invariants "services" TlcPrograms.services.Sample
        100, invariants "names" TlcPrograms.named.Sample
        100, invariants "failing" TlcPrograms.failing.Sample
        125, invariants "reductions" (sampleOf Random.generate)
        100, invariants "deferrable" (sampleOf LazyPrograms.generate)
        100, invariants "restoring" (sampleOf Restoring.generate)
        200, temporal "liveness" Liveness.generate
        100, temporal "liveness, EVERY" Periodic.generate
        150, temporal "liveness, RETIRE" RetireLiveness.generate
        150, temporal "liveness, CITING" CiteGenerator.generate
        100, temporal "liveness, TIMELY" Timeouts.generate
    ]
    |> List.collect (fun (count, source) -> List.replicate count source)

let private places () : int list =
    match Environment.GetEnvironmentVariable "MOMMIE_PLACES" with
    | null
    | "" -> [ 1 .. sources.Length ]
    | range ->
        match range.Split '-' |> Array.map Int32.TryParse with
        | [| true, first; true, last |] when 1 <= first && first <= last && last <= sources.Length -> [ first..last ]
        | _ -> failtest $"MOMMIE_PLACES is {range}; expected FIRST-LAST within 1-{sources.Length}"

/// Compares programs of a place's seeds until the counts and the verdict of one were compared. `seen`: the texts so far.
let private fill (jvm: ResidentTlc.Jvm) (seen: HashSet<string>) (place: int) : Entry list =
    let source = sources[place - 1]
    let entries = List<Entry>()
    let compared = List<string>()

    let settles (seed: int) (candidate: Candidate) : bool =
        let outcome = candidate.Compare jvm
        compared.Add(string seed)

        entries.Add
            {
                Source = source.Name
                IsByzantine = candidate.Text.Contains "BYZANTINE"
                Outcome = outcome
            }

        match outcome with
        | Outcome.Differs found ->
            eprintfn "place %d (%s), seed %d: %s\n%s" place source.Name seed (String.concat "; " found) candidate.Text
            true
        | other -> other.IsHolds || other.IsViolated

    // Most seeds give unsuitable programs, and finding that out costs more than a comparison.
    let key = $"seeds-{place}"
    let suitable = TlcCache.find key |> Option.defaultValue [] |> List.map int

    let isFilled =
        Seq.append suitable (TlcPrograms.seedsOf place |> Seq.take 1_000)
        |> Seq.exists (fun seed ->
            source.Sample seed
            |> Option.exists (fun candidate -> seen.Add candidate.Text && settles seed candidate))

    Expect.isTrue isFilled $"{source.Name} has a comparable program for place {place}"
    TlcCache.save key (List.ofSeq compared)
    List.ofSeq entries

let private count (test: Outcome -> bool) (entries: Entry list) : int =
    entries |> List.filter (_.Outcome >> test) |> List.length

let private isAgreed (outcome: Outcome) : bool = outcome.IsHolds || outcome.IsViolated

let private printTally (entries: Entry list) : unit =
    let row (name: string) (cells: string list) : unit =
        eprintfn "%-18s%s" name (cells |> List.map (fun cell -> cell.PadLeft 14) |> String.concat "")

    row
        "generator"
        [
            "agree"
            "holds"
            "violated"
            "Byzantine"
            "verdict only"
            "unfinished"
            "differ"
        ]

    for name, own in List.groupBy _.Source entries @ [ "total", entries ] do
        [
            count isAgreed own
            count _.IsHolds own
            count _.IsViolated own
            count isAgreed (List.filter _.IsByzantine own)
            count _.IsVerdictOnly own
            count _.IsUnfinished own
            count _.IsDiffers own
        ]
        |> List.map string
        |> row name

[<Tests>]
let tests: Test =
    test "the reference semantics, the checker and TLC agree on 2,100 programs" {
        Tier.longOnly ()
        use jvm = new ResidentTlc.Jvm(TlcAgreement.tools ())
        let places = places ()
        let entries = List.collect (fill jvm (HashSet())) places
        printTally entries
        Expect.equal (count isAgreed entries) places.Length "programs with equal counts and verdicts"
        Expect.isLessThanOrEqual (count _.IsUnfinished entries) (5 + places.Length / 10) "TLC finishes most programs"
    }
