/// Searches and proves one mutant.
module internal Mommie.Api.MutantTrials

open System
open System.Threading
open Mommie.Core

/// What one mutant's searches have shown, as in `MutantReport`.
type Outcome =
    {
        Found: MutantResult
        In: string
        Why: string
        RanOutOf: string
    }

/// Checks the mutants of one program.
[<Sealed>]
type Trial(options: MutateOptions, progress: IProgress<Progress>, cancel: CancellationToken) =
    /// The checker's own progress would replace the count of mutants.
    let within (status: string) : IProgress<Progress> =
        progress.Report(Progress.Status status)

        { new IProgress<Progress> with
            member _.Report(p: Progress) =
                progress.Report { p with What = $"{status}, {p.What}" }
        }

    let caught (model: ModelReport) : (MutantResult * string) option =
        match model.Violated with
        | null ->
            model.Reachable
            |> Seq.tryFind (fun r -> r.Verdict = ReachVerdict.Unreachable)
            |> Option.map (fun r -> MutantResult.Caught, r.Name)
        | v when v.Code = "MOM4009" -> Some(MutantResult.EvaluationError, v.Message)
        | v when v.Code = "MOM4010" -> Some(MutantResult.Caught, $"an ASSERT of {v.Property}")
        | v -> Some(MutantResult.Caught, v.Property)

    let undecided (model: ModelReport) : string option =
        match model.Reason with
        | null ->
            model.Reachable
            |> Seq.tryFind (fun r -> r.Verdict = ReachVerdict.Undecided)
            |> Option.map _.Diagnostic.Message
        | reason -> Some reason

    /// Checks one MODEL of a loaded program, as `verify` does. The errors are those for which it would refuse the program.
    member _.Check
        (status: string, source: SourceText, program: Model.Tree.Program, model: string, maxStates: int64)
        : ModelReport * Text.Diagnostic list =
        // Only the verdict counts, so the searches for warnings get nothing.
        let budgets = readOnlyDict [ Mommie.Checking.Budgets.Verify.warnings.Name, 0L ]

        let asked =
            VerifyOptions(MaxStates = maxStates, Workers = options.Workers, Budgets = budgets)

        let report, found =
            Verifier.CheckModel(
                source,
                program,
                program.Models |> List.find (fun m -> m.Name = model),
                asked,
                within status,
                cancel
            )

        report, List.filter Text.Diagnostic.isError found

    /// `models` are the original's, cheapest first.
    member this.Judge(status: string, source: SourceText, models: ModelReport list) : Outcome =
        let outcome (result: MutantResult) (model: string) (reason: string) : Outcome =
            {
                Found = result
                In = model
                Why = reason
                RanOutOf = ""
            }

        let rec from (program: Model.Tree.Program) (soFar: Outcome) (rest: ModelReport list) : Outcome =
            match rest with
            | [] -> soFar
            | original :: _ when cancel.IsCancellationRequested ->
                { outcome MutantResult.Undecided original.Name "it was not searched in time" with
                    RanOutOf = "time-limit"
                }
            | original :: others ->
                let limit =
                    if options.MaxStates > 0L then
                        options.MaxStates
                    else
                        max
                            MutateOptions.FewestStates
                            (MutateOptions.StatesFactor * max original.DistinctStates original.LivenessStates)

                let report, errors = this.Check(status, source, program, original.Name, limit)

                match errors, caught report with
                | error :: _, _ -> outcome MutantResult.Skipped original.Name error.Message
                | [], Some(result, reason) -> outcome result original.Name reason
                | [], None when report.Verdict = ModelVerdict.Holds && (undecided report).IsNone ->
                    from program soFar others
                | [], None ->
                    let stopped =
                        { outcome
                              MutantResult.Undecided
                              original.Name
                              (defaultArg (undecided report) "the search stopped") with
                            RanOutOf =
                                if cancel.IsCancellationRequested then
                                    "time-limit"
                                elif
                                    max report.DistinctStates report.LivenessStates >= limit
                                    || report.Verdict = ModelVerdict.Holds
                                then
                                    "max-states"
                                else
                                    ""
                        }

                    from program stopped others

        let loaded = Load.withoutFixes source

        match loaded.Program with
        | Some program -> from program (outcome MutantResult.Survived "" "") models
        | None -> outcome MutantResult.Skipped "" (List.find Text.Diagnostic.isError loaded.Diagnostics).Message

    /// A proof file is about the original's text, so lemmas are inferred.
    member _.Prove(status: string, source: SourceText) : MutantProof =
        let report =
            Verifier.Prove(
                source,
                ProveOptions(TimeLimit = options.ProofTime, Workers = options.Workers),
                within status,
                cancel
            )

        let claims =
            [
                for induction in Option.toList (Option.ofObj report.Induction) do
                    yield! induction.Claims
            ]

        match
            claims
            |> List.tryPick (fun c -> Option.ofObj c.Run |> Option.map (fun run -> c, run))
        with
        | Some(claim, run) ->
            {
                Verdict = ProofVerdict.Refuted
                Refutes = defaultArg (Option.ofObj claim.Invariant) "the absence of errors"
                Model = if isNull run.ModelText then run.Model else ""
                ModelText = defaultArg (Option.ofObj run.ModelText) ""
            }
        | None ->
            {
                Verdict =
                    if report.Verdict = Verdict.Ok then
                        ProofVerdict.Proved
                    else
                        ProofVerdict.Undecided
                Refutes = ""
                Model = ""
                ModelText = ""
            }

    /// Why the original does not hold in a MODEL, if it does not.
    member _.Flaw(model: ModelReport) : string option =
        caught model
        |> Option.map (fun (_, reason) -> $"is refuted in MODEL {model.Name}: {reason}")
        |> Option.orElse (
            undecided model
            |> Option.map (fun reason -> $"is undecided in MODEL {model.Name}: {reason}")
        )
