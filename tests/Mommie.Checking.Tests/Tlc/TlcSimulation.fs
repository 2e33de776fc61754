/// TLC can evaluate every MODEL of specs/, also in states too deep for its search: random walks meet no set that is too large.
module Mommie.Checking.Tests.TlcSimulation

open System
open Expecto
open Mommie.Core.Tla
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Testing
open Mommie.Seeding

let private options: Invocation.TlcOptions =
    { Invocation.defaults with
        Simulate =
            Some
                {
                    Runs = 30L
                    Depth = Some 60L
                    Seed = Some 1L
                }
        Extra = [ "-noGenerateSpecTE" ]
    }

/// What went wrong in the walks through a module, if anything. A seeded bug may end them with a violation.
let private fault (jvm: ResidentTlc.Jvm) (emitted: Emit.ModelEmission) : string option =
    match TlcAnswers.checkIn jvm (TimeSpan.FromSeconds 60.0) options emitted with
    | None -> Some $"{emitted.Root}: the walks take more than a minute"
    | Some result ->
        eprintfn "%s: %s" emitted.Root (Programs.word result)

        match result.Verdict with
        | Verdict.Violated -> None
        | Verdict.Undecided why when why.StartsWith("simulation: no violation", StringComparison.Ordinal) -> None
        | _ -> Some $"{emitted.Root}: {Programs.word result}: %A{result.Diagnostics |> List.map _.Message}"

[<Tests>]
let tests: Test =
    oracleTest Campaigns.Tlc Tier.long "TLC walks through specs" {
        use jvm = new ResidentTlc.Jvm(TlaChecker.find ())

        for path, program in Seeds.Sample(TlaEmission.programsIn "specs", 6) do
            match Starts.emit Threading.CancellationToken.None program [] path with
            | Ok emitted ->
                for model in emitted.Models |> List.filter _.Plan.Live.IsNone do
                    Option.iter failtest (fault jvm model)
                    Seeds.Judged()
            | Error diagnostics -> failtest $"{path}: %A{diagnostics}"
    }
