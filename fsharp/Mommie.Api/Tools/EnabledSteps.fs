namespace Mommie.Api

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Checking.Scenarios

/// A step that an exploration can take from its present state.
[<Sealed>]
type EnabledStep internal (choice: Stepper.Choice) =
    let summary (step: Trace.Step) : string =
        String.concat
            ", "
            [
                for b in step.Bindings do
                    $"{b.Name} = {TraceValue.show b.Value}"
                for a in step.Answers do
                    $"{Trace.callText a.Extern a.Arguments} = {TraceValue.show a.Value}"
                if step.Kind.IsLoss then
                    for lost in step.Used do
                        $"{TraceValue.show lost.Value} from {lost.Issuer}"
                if step.Changes |> List.exists (fun c -> c.Node = "" && c.Name = "duplicates") then
                    "(duplicate)"
                if choice.UsesLost then
                    "(uses a lost statement, so it need not happen)"
                if step.Fails then
                    "(fails)"
            ]

    member internal _.Choice: Stepper.Choice = choice

    /// Its bindings and EXTERN results, what it loses, and whether it is a duplicate or fails.
    member internal _.Line: string = summary choice.Step

    /// The same for a page, without the bindings that only repeat a statement of `Describe`.
    member _.Summary: string =
        let step = choice.Step

        let isNews (binding: Trace.NamedValue) : bool =
            step.Used |> List.forall (fun used -> used.Value <> binding.Value)

        summary (
            FieldNames.inStep
                { step with
                    Bindings = List.filter isNews step.Bindings
                }
        )

    /// What it would use, change and publish. Records have the names of their fields.
    member _.Describe() : TraceStep =
        Convert.step (FieldNames.inStep choice.Step)

/// The enabled steps of one transition or fault at one node.
type StepGroup =
    {
        /// Such as `r1.Timeout` or `RESTART r1`.
        Label: string
        Steps: IReadOnlyList<EnabledStep>
        /// Whether the listing stopped at its limit, so that there may be more.
        IsCut: bool
    }
