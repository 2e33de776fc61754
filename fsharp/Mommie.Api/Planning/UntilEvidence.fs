namespace Mommie.Api

open System.Collections.Generic
open Mommie.Core.Syntax
open Mommie.Proof
open Mommie.Proof.Optimizing

/// Checks the MODELs that a line with UNTIL relies on, as `verify` would, but each only once and within a bound.
type internal UntilEvidence(o: OpenDeployment) =

    // A MODEL this large is left undecided, and then justifies nothing.
    let mostStates = 200_000L
    let verdicts = Dictionary<string, bool>()

    let holds (model: string) : bool =
        if not (verdicts.ContainsKey model) then
            let options =
                VerifyOptions(Models = [| model |], MaxStates = mostStates, Walks = false)

            let report =
                Verifier.Verify(o.ProgramSource, [||], options, System.Progress<Progress>(), o.Cancel)

            o.Cancel.ThrowIfCancellationRequested()
            verdicts[model] <- report.Models |> Seq.exists (fun m -> m.Verdict = ModelVerdict.Holds)

        verdicts[model]

    let isJustified (line: UntilLines.UntilLine) : bool =
        let causes = UntilLines.uncovered line []

        line.Checks
        |> List.filter (fun check -> UntilLines.uncovered line [ check ] <> causes && holds check.Model)
        |> UntilLines.uncovered line
        |> List.isEmpty

    /// Whether every line with UNTIL that the user did not write has a PROPERTY that holds with a second call.
    member _.Justifies(draft: DeploymentTree.Deployment) : bool =
        let isUsers (line: UntilLines.UntilLine) : bool =
            Drafts.origin o.Original draft line.Span
            |> Option.exists (fun entry ->
                Edits.entries o.Original
                |> List.exists (function
                    | DeploymentTree.Dissemination(_, stages, span) when Mommie.Core.Text.Span.same span entry ->
                        List.exists UntilReports.isUntil stages
                    | _ -> false))

        fst (Proof.resolve o.Program (o.Source.Path, draft))
        |> Option.toList
        |> List.collect (fst >> UntilLines.ofDeployment o.Program)
        |> List.forall (fun line -> isUsers line || isJustified line)
