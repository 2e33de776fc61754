/// Which of the answers "supported" a comparison has put to the test. A pair is a reduction or a back end, by name, and a feature.
module internal Mommie.Soundness.Tests.SupportedPairs

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Features
open Mommie.Core.Semantics.Plan
open Mommie.Checking.Reductions
open Mommie.Soundness.Tests.Oracles.Subject

let private respondentOf (tested: Tested) : Stances.Respondent =
    match tested with
    | Tested.Reduction reduction -> respondent reduction
    | Tested.Safety found
    | Tested.Temporal found -> found

/// Whether the reduction leaves something out of the program's search. One that merely could has not been tested.
let private hasEffect (program: Program) (reduction: Reduction) : bool =
    let plan = safetyPlan allReductions program

    let inMachine (test: Start.Started -> bool) : bool =
        Option.exists test (startOf allReductions program)

    permits plan reduction
    && match reduction with
       | Reduction.Deliver -> not plan.Looked.IsEmpty
       | Reduction.Lies -> plan.Byzantine && not plan.Looked.IsEmpty
       | Reduction.Refraction ->
           plan.Nodes
           |> List.collect _.Transitions
           |> List.exists (fun t -> t.Transition.On.IsNone && not (isPeriodic t.Transition || t.Memory.IsKept))
       | Reduction.Crash -> not plan.Crashes && program.Faults |> List.exists _.Kind.IsCrash
       | Reduction.Sinks -> plan.LeftOut <> Sinks.nothing
       | Reduction.Placements ->
           inMachine (fun started ->
               Start.placements started
               |> Result.exists (Placements.choose started >> Option.isSome))
       | Reduction.Symmetry -> inMachine (fun started -> not (Symmetry.classes started.World).IsEmpty)
       | Reduction.Lazy -> inMachine (fun started -> not (Deferrable.choose started.World Set.empty).IsEmpty)
       | Reduction.Bags -> inMachine (fun started -> not (Bags.links started.World).IsEmpty)
       | Reduction.Dead -> not (DeadInstances.rules plan).IsEmpty

let private featuresOf (subject: Subject) (tested: Tested) : Set<Feature> =
    match tested with
    // A state reduction answers for the program as it is before that reduction.
    | Tested.Reduction reduction when stateReductions.Contains reduction ->
        if hasEffect subject.Program reduction then
            (safetyPlan (stateReductions.Remove reduction) subject.Program).Features
        else
            Set.empty
    | Tested.Reduction reduction ->
        let claiming =
            List.tryHead subject.Claims
            |> Option.fold (fun program claim -> CloseCalls.claiming claim.Formula program) subject.Program

        if hasEffect claiming reduction then
            (safetyPlan allReductions claiming).Features
        else
            Set.empty
    | Tested.Safety _ -> (safetyPlan stateReductions subject.Program).Features
    | Tested.Temporal _ ->
        subject.Temporal
        |> Option.fold
            (fun _ property ->
                (Mommie.Testing.Plans.live allReductions subject.Program subject.Model property).Features)
            Set.empty

/// The pairs that the oracle has exercised by agreeing on the subject.
let exercised (oracle: Oracle) (subject: Subject) : (string * Feature) list =
    [
        for tested in oracle.Tests do
            for feature in featuresOf subject tested -> (respondentOf tested).Name, feature
    ]

/// A line for each reduction or back end that the oracles test, with the features that it supports and was never exercised with.
let gaps (oracles: Oracle list) (isExercised: string * Feature -> bool) : string list =
    [
        for tested in
            oracles
            |> List.collect _.Tests
            |> List.map respondentOf
            |> List.distinctBy _.Name do
            match
                all
                |> List.filter (fun f -> (tested.On f).IsSupported && not (isExercised (tested.Name, f)))
            with
            | [] -> ()
            | missing -> $"""{tested.Name} was never exercised with: {String.concat ", " (List.map name missing)}"""
    ]
