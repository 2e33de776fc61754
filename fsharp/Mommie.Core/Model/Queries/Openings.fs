/// What a MODEL's START asks of its machines (docs/internals/semantics.md, Scenarios).
///
/// Only the component `stage` depends on whether the START is resolved, so a counterexample replays without its scenario.
module Mommie.Core.Model.Openings

open Mommie.Core.Model.Tree

let private steps (model: Model) : ScenarioStep list =
    model.Opening
    |> Option.toList
    |> List.collect _.Scenario.Outline
    |> List.map fst

let private named (model: Model) : Cue list =
    steps model
    |> List.collect (function
        | ScenarioStep.Take cues -> cues
        | ScenarioStep.Gap
        | ScenarioStep.Expect _ -> [])

/// Whether the scenario may fire the transition: it names it, or has a gap.
let mayFire (model: Model) (role: string) (transition: string) : bool =
    List.exists (fun (s: ScenarioStep) -> s.IsGap) (steps model)
    || named model |> List.exists (fun cue -> cue.Deed = Deed.Fire(role, transition))

/// Whether the scenario has a CRASH.
let crashes (model: Model) : bool =
    named model
    |> List.exists (fun cue -> cue.Deed = Deed.Fail Mommie.Core.Syntax.Tree.FaultKind.Crash)

/// What the search for its matches has found; None without a resolved START.
let resolution (model: Model) : Resolution option = model.Opening |> Option.bind _.Resolved

let private scripts (model: Model) : Script list =
    resolution model |> Option.toList |> List.collect _.Scripts

/// The principals that take a step of the scenario, in its gaps too.
let actors (model: Model) : string list =
    named model @ (scripts model |> List.collect _.Beats |> List.collect _.Cues)
    |> List.map _.Actor

/// A value of `stage` other than 0, which says that the scenario has ended.
type Stage = { Number: int; Beat: Beat; Next: int }

let private sequences (model: Model) : (Beat list * int) list =
    scripts model
    |> List.map _.Beats
    |> List.distinct
    |> List.mapFold (fun first beats -> (beats, first), first + beats.Length) 1
    |> fst

/// The stages of all scripts, numbered from 1.
let stages (model: Model) : Stage list =
    [
        for beats, first in sequences model do
            for i, beat in List.indexed beats ->
                {
                    Number = first + i
                    Beat = beat
                    Next = if i + 1 = beats.Length then 0 else first + i + 1
                }
    ]

/// Each script with its first stage.
let entries (model: Model) : (Script * int) list =
    let firsts = sequences model

    [
        for script in scripts model ->
            script,
            (if script.Beats.IsEmpty then
                 0
             else
                 firsts |> List.find (fst >> (=) script.Beats) |> snd)
    ]

/// The START as sentences for a report.
let describe (model: Model) : string list =
    [
        for opening in Option.toList model.Opening do
            let title = opening.Scenario.Title
            $"START {title}: every run begins with a shortest match of the SCENARIO `{title}`"

            for found in Option.toList opening.Resolved do
                for placement in found.Unmatched do
                    $"START {title}: no match with {placement}"

                if not found.Unfavourable.IsEmpty then
                    $"""START {title}: some results of EXTERN {String.concat ", " found.Unfavourable} are left out: they allow no match, or only longer ones"""
    ]
