/// Repeats the run of a trace, to learn what the trace does not record. No verdict depends on it.
module Mommie.Checking.Scenarios.Repetition

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World

/// Beyond so many initial states, matches and lies, a run is shown without what a repetition would add.
let private mostEffort: int64 = 500_000L

/// Reads a stepper that has followed the run. None if the run cannot be repeated within a fixed effort, as that of real nodes cannot.
let tryRead (program: Program) (model: string) (run: Trace.Trace) (read: Stepper.Stepper -> 'a) : 'a option =
    let crashes = run.Steps |> List.exists _.Kind.IsCrash

    try
        program.Models
        |> List.tryFind (fun m -> m.Name = model)
        |> Option.bind (fun found ->
            Stepper.Stepper.Of(Lowering.observingAll program, found, crashes, mostEffort)
            |> Result.toOption)
        |> Option.filter (fun stepper -> stepper.Follow run)
        |> Option.map read
    with
    | Interrupted
    | TooLarge _
    | NoValue _ -> None
