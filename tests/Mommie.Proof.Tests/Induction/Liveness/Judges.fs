/// The verdicts of the checker and of the prover on a PROPERTY.
module Mommie.Proof.Tests.Induction.Judges

open System
open System.Threading
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Induction
open Mommie.Induction.Outcome

let propertiesOf (program: Program) : string list =
    program.Properties |> List.filter (_.IsInvariant >> not) |> List.map _.Name

let pursuing (name: string) (program: Program) : Program = { program with Pursued = [ name ] }

/// The verdict of each MODEL. An evaluation error is a violation.
let searched (program: Program) (name: string) : (string * Result.Verdict) list =
    let options =
        { Result.defaults with
            MaxStates = Some 20_000L
        }

    [
        for model in program.Models ->
            model.Name, (Checker.check options program { model with Check = [ name ] }).Verdict
    ]

/// With lemmas from its proof file if it has one, and inferred ones otherwise.
let attempted (budget: TimeSpan) (program: Program) (name: string) : Verdict =
    let pursued = Mommie.Core.Semantics.Lowering.observingAll program |> pursuing name

    let lemmas =
        if program.Proof.IsSome then
            Lemmas.Written Attempts.plain
        else
            Lemmas.Inferred(fun () -> snd (Refutation.quickScaled 5 CancellationToken.None pursued []))

    match Attempts.unexplained budget lemmas pursued (Refutation.Goal.Invariant name) with
    | Verdict.Undecided {
                            Obstacle = Obstacle.SolverFailed reason
                        } -> failtest $"{name}: {reason}"
    | verdict -> verdict
