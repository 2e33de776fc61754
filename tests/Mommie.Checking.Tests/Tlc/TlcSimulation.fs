/// TLC can evaluate every MODEL of specs/, also in states too deep for its search: random walks meet no set that is too large.
module Mommie.Checking.Tests.TlcSimulation

open System
open System.IO
open Expecto
open Mommie.Core.Tla
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Testing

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
    testList
        "TLC walks through specs"
        [
            for directory in Array.sort (Directory.GetDirectories(Path.Combine(TlaEmission.root, "specs"))) do
                let name = string (Path.GetFileName directory)

                test name {
                    Tier.longOnly ()
                    use jvm = new ResidentTlc.Jvm(TlcAgreement.tools ())

                    let faults =
                        [
                            for path, program in TlaEmission.programsIn ("specs/" + name) do
                                match
                                    Mommie.Checking.Scenarios.Resolving.emit
                                        System.Threading.CancellationToken.None
                                        program
                                        []
                                        path
                                with
                                | Ok emitted ->
                                    yield! emitted.Models |> List.filter _.Plan.Live.IsNone |> List.choose (fault jvm)
                                | Error diagnostics -> $"{path}: %A{diagnostics}"
                        ]

                    Expect.isEmpty faults (String.concat "\n" faults)
                }
        ]
