namespace Mommie.Api

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Checking.Scenarios

/// A step that an exploration can take from its present state.
[<Sealed>]
type EnabledStep internal (choice: Stepper.Choice) =
    member internal _.Choice: Stepper.Choice = choice

    /// Its bindings and EXTERN results, and whether it is a duplicate or fails.
    member _.Summary: string =
        let step = choice.Step

        String.concat
            ", "
            [
                for b in step.Bindings do
                    $"{b.Name} = {TraceValue.show b.Value}"
                for a in step.Answers do
                    $"{Trace.callText a.Extern a.Arguments} = {TraceValue.show a.Value}"
                if step.Changes |> List.exists (fun c -> c.Node = "" && c.Name = "duplicates") then
                    "(duplicate)"
                if step.Fails then
                    "(fails)"
            ]

    /// What it would use, change and publish.
    member _.Describe() : TraceStep = Convert.step choice.Step

/// The enabled steps of one transition or fault at one node.
type StepGroup =
    {
        /// Such as `r1.Timeout` or `RESTART r1`.
        Label: string
        Steps: IReadOnlyList<EnabledStep>
        /// Whether the listing stopped at its limit, so that there may be more.
        IsCut: bool
    }
