/// Generated programs, with the invariants that the model checker refutes.
module Mommie.Proof.Tests.Induction.RefutedInvariants

open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Refutation
open Mommie.Proof.Tests
open Mommie.Testing.Random

/// A program, and what is false of it.
type Case =
    {
        Seed: int
        Generator: string
        /// the source, followed by any proof file; it lacks the invariants of `ProbeClaims`
        Text: string
        /// If it has a proof file, the prover accepts only `Lemmas.Written`.
        Program: Program
        /// each is true initially, and false or undefined in some reachable state
        Invariants: string list
        /// whether `(no errors)` is refuted too
        HasError: bool
    }

/// Only work limits a search, so a seed gives the same case on any machine.
let private options: Result.Options =
    { Result.defaults with
        MaxStates = Some 100L
        MaxEffort = 20_000L
        SafetyOnly = true
    }

/// The goal that a search for these invariants refutes after at least one step.
let private refuted (program: Program) (invariants: string list) (model: Model) : Goal option =
    let result: Result.ModelResult =
        Checker.check
            options
            program
            { model with
                Check = invariants
                Reaches = []
            }

    match result.Violation with
    | Some violation when not violation.Trace.Steps.IsEmpty -> refutes program model result
    | _ -> None

/// The program with only the properties of these names. One with a proof file stays whole, since its lemmas need each other.
let keeping (names: string list) (program: Program) : Program =
    if program.Proof.IsSome then
        program
    else
        { program with
            Properties =
                program.Properties
                |> List.filter (fun (p: Property) -> List.contains p.Name names)
            Models = [ for model in program.Models -> { model with Check = names } ]
        }

let private examine (seed: int) (generator: string) (most: int) (text: string) (program: Program) : Case =
    let models: Model list = List.truncate 1 (writtenModels program)

    let isRefuted (goal: Goal) (invariants: string list) : bool =
        models
        |> List.exists (refuted (keeping invariants program) invariants >> (=) (Some goal))

    let invariants: string list =
        Attempts.lemmasOf program
        |> Seq.truncate 10
        |> Seq.filter (fun (name: string) -> isRefuted (Goal.Invariant name) [ name ])
        |> Seq.truncate most
        |> List.ofSeq

    {
        Seed = seed
        Generator = generator
        Text = text
        Program = keeping invariants program
        Invariants = invariants
        HasError = isRefuted Goal.NoErrors []
    }

/// The case of a seed, unless nothing is refuted. Most come from `TinyPrograms`, since the others cost far more for each invariant.
let ofSeed (seed: int) : Case option =
    let general (first: int) : Case option =
        let text: string = Programs.generate (first + seed)

        match Programs.typed text with
        | Ok program -> Some(examine seed "general" 2 text (ProbeClaims.claiming program))
        | Error _ -> None

    // A prime, so that every theme of `TinyPrograms` keeps its share.
    match seed % 23 with
    | 5 -> general 0
    | 15 ->
        general (
            if seed % 2 = 1 then
                Programs.firstFeatured
            else
                Programs.firstTimed
        )
    | 20 -> general Programs.firstAlgebraic
    | 10
    | 21 ->
        let text: string =
            DataPrograms.generate (
                if seed % 23 = 10 then
                    seed
                else
                    Programs.firstAlgebraic + seed
            )

        Some(examine seed "data" 2 text (Support.program text))
    | _ ->
        match TinyPrograms.generate seed with
        | text, None -> Some(examine seed "tiny" 10 text (Support.program text))
        | text, Some proof -> Some(examine seed "tiny" 10 (text + proof) (Attempts.combined text proof))
    |> Option.filter (fun (case: Case) -> case.HasError || not case.Invariants.IsEmpty)
