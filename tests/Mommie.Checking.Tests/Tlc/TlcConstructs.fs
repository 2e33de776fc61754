/// TLC against the embedded checker on the programs in tests/cases/tlc/constructs: digests, traversals, weights, derived records,
/// sums, orders, deadlines, losses, claims about steps and LINEARIZABLE.
/// A MODEL is violated exactly if its name ends in `Fails`, so the two cannot agree merely because both ignore a construct.
module Mommie.Checking.Tests.TlcConstructs

open System
open System.IO
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Checking

let private ofProgram (path: string, program: Program) : Test list =
    let name = string (Path.GetFileNameWithoutExtension path)

    [
        for model in program.Models do
            test $"{name} {model.Name}" {
                let isViolated = model.Name.EndsWith("Fails", StringComparison.Ordinal)
                let verdict = Programs.word (Checker.check Result.defaults program model)
                Expect.equal verdict (if isViolated then "violated" else "holds") "verdict"
                TlcAgreement.agree path program model.Name
            }

        if program.Properties |> List.exists (_.IsInvariant >> not) then
            test $"{name}, temporal properties" {
                let verdicts = TlcLiveness.agree 200_000L name (File.ReadAllText path)
                Expect.isNonEmpty verdicts "some are emitted"
                Expect.all verdicts (fun verdict -> verdict = "holds" || verdict = "violated") "all are decided"
            }
    ]

[<Tests>]
let tests: Test =
    TlaEmission.programsIn "tests/cases/tlc/constructs"
    |> List.collect ofProgram
    |> testList "TLC agrees on constructs"
