namespace Mommie.Api

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Checking.Scenarios

/// What a queue holds from a step on.
type QueueContents =
    {
        Step: int
        /// The head first.
        Messages: IReadOnlyList<string>
    }

/// A queue of a LINK that holds a message at some time in a run.
type QueueHistory =
    {
        /// The link's first type if the program has several links, or else empty.
        Link: string
        From: string
        To: string
        IsOrdered: bool
        /// At the start, and after each step that changes it.
        Contents: IReadOnlyList<QueueContents>
    }

/// A statement or message that a step loses on its way to a verifier.
type LostStatement =
    {
        Step: int
        Verifier: string
        Statement: StepStatement
    }

/// All that a page shows of a run, whether it was recorded or is being explored. Records have the names of their fields.
type RunView =
    {
        /// The run up to the step that decides its verdict; all of it if it has none.
        Trace: TraceReport
        /// The steps of that story, and any that were taken afterwards.
        Steps: IReadOnlyList<StoryStep>
        /// Empty if the run cannot be repeated in its program.
        Queues: IReadOnlyList<QueueHistory>
        Losses: IReadOnlyList<LostStatement>
    }

module internal RunViews =
    /// The part of a recorded run that its story has.
    let shownPart (recording: Trace.Recording) : Trace.Trace =
        Option.foldBack Mommie.Checking.Runs.Mending.relevant recording.Violated recording.Trace

    let private histories
        (program: Mommie.Core.Model.Tree.Program)
        (steps: Trace.Step list)
        (queues: Stepper.Queued list list)
        : QueueHistory list =
        let history (each: Stepper.Queued list) : QueueHistory =
            let queue, byStepsTaken = each.Head, Array.ofList each

            let after (step: int) : TraceValue.Datum list =
                byStepsTaken[Stepper.countTaken (List.take step steps)].Messages

            {
                Link =
                    if program.Links.Length > 1 then
                        Mommie.Core.Model.Links.name queue.Link
                    else
                        ""
                From = queue.From
                To = queue.To
                IsOrdered = queue.Link.IsOrdered
                Contents =
                    [|
                        for step in 0 .. steps.Length do
                            if step = 0 || after step <> after (step - 1) then
                                {
                                    Step = step
                                    Messages = Convert.list (FieldNames.added >> TraceValue.show) (after step)
                                }
                    |]
            }

        List.transpose queues
        |> List.filter (List.exists (fun queue -> not queue.Messages.IsEmpty))
        |> List.map history

    let private losses (steps: Trace.Step list) : LostStatement list =
        [
            for number, step in List.indexed steps do
                if step.Kind.IsLoss then
                    for lost in step.Used ->
                        {
                            Step = number + 1
                            Verifier = step.Node
                            Statement =
                                Convert.statement
                                    { lost with
                                        Value = FieldNames.added lost.Value
                                    }
                        }
        ]

    /// `later` are the steps after those of the recording, and `queues` those of a stepper that has taken both.
    let make
        (program: Mommie.Core.Model.Tree.Program option)
        (file: string)
        (recording: Trace.Recording, later: Trace.Step list)
        (queues: Stepper.Queued list list)
        : RunView =
        let report = Convert.recording (program, true) file recording
        let shown = shownPart recording
        let steps = shown.Steps @ later

        let story =
            if later.IsEmpty then
                report.Violation.Story.Value
            else
                Convert.story (program, true) (recording.Model, Convert.nothingViolated, { shown with Steps = steps })

        {
            Trace = report
            Steps = story.Steps
            Queues =
                [|
                    for p in Option.toList program do
                        yield! histories p steps queues
                |]
            Losses = List.toArray (losses steps)
        }

    /// The view of a trace file's run.
    let ofRecording
        (program: Mommie.Core.Model.Tree.Program option)
        (file: string)
        (recording: Trace.Recording)
        : RunView =
        program
        |> Option.filter (fun p -> not p.Links.IsEmpty)
        |> Option.bind (fun p -> Repetition.tryRead p recording.Model (shownPart recording) _.Queues)
        |> Option.defaultValue []
        |> make program file (recording, [])
