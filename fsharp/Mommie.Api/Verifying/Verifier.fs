namespace Mommie.Api

open System
open System.Collections.Generic
open System.Threading
open Mommie.Core
open Mommie.Core.Text
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Api.Sharding

/// The main job: parse, type, check every MODEL, prove every deployment.
[<AbstractClass; Sealed>]
type Verifier =

    static let reductions = Plan.reductionNames |> List.map snd

    /// The program with the proof file, if one is given and has no errors.
    static let withProof
        (proof: SourceText | null)
        (written: Syntax.Tree.Program, program: Model.Tree.Program)
        : Model.Tree.Program * Diagnostic list =
        match proof with
        | null -> program, []
        | text ->
            let combined, problems = Load.proof written program text
            defaultArg combined program, problems

    /// The program whose MODELs check every lemma, and nothing temporal.
    static let checkingLemmas (combined: Model.Tree.Program) : Model.Tree.Program =
        let names = combined.Properties |> List.filter _.IsInvariant |> List.map _.Name

        match combined.Proof with
        | None -> combined
        | Some _ ->
            { combined with
                Models =
                    [
                        for model in combined.Models ->
                            { model with
                                Check = names
                                Reaches = []
                            }
                    ]
                Scenarios = []
            }

    /// One MODEL of a loaded program, as `Verify` checks it. Its gaps do not count.
    static member internal CheckModel
        (
            source: SourceText,
            program: Model.Tree.Program,
            model: Model.Tree.Model,
            options: VerifyOptions,
            progress: IProgress<Progress>,
            cancel: CancellationToken
        ) : ModelReport * Diagnostic list =
        let request = ModelChecks.request options progress cancel source

        let found =
            ModelChecks.ModelChecker(Checker.check, options, request, source, program).Check model

        found.Report, found.Diagnostics

    /// The names that `NoReduce` takes.
    static member Reductions: IReadOnlyList<string> = Convert.strings reductions

    /// The name after PROGRAM; null where the text does not get that far.
    static member ProgramName(source: SourceText) : string | null = Option.toObj (Load.programName source)

    /// The names of the program's MODELs, in the order of the declarations; none where the text is wrong.
    static member ModelNames(source: SourceText) : IReadOnlyList<string> =
        match (Load.program source).Program with
        | Some program -> program.Models |> List.map _.Name |> Convert.strings
        | None -> [||]

    /// The program that a deployment's header names; null where it has no header.
    static member DeploymentTarget(source: SourceText) : string | null =
        Load.deploymentTarget source |> Option.toObj

    /// Verifies one program. Bad input is a report with errors, never an exception; a cancelled run is a report of what
    /// was established.
    static member Verify
        (
            source: SourceText,
            deployments: IReadOnlyList<SourceText>,
            options: VerifyOptions,
            progress: IProgress<Progress>,
            cancel: CancellationToken
        ) : VerifyReport =
        Verifier.VerifyWith(Func<_, _, _, _> Checker.check, source, deployments, options, progress, cancel)

    /// `Verify`, given the first search of each MODEL. Tests pass an unsound one for the cross-check to catch.
    static member internal VerifyWith
        (
            search: Func<Result.Options, Model.Tree.Program, Model.Tree.Model, Result.ModelResult>,
            source: SourceText,
            deployments: IReadOnlyList<SourceText>,
            options: VerifyOptions,
            progress: IProgress<Progress>,
            cancel: CancellationToken
        ) : VerifyReport =
        let source, loaded =
            ModelChanges.load source (List.ofSeq options.Models) (List.ofSeq options.Set)

        match Option.map2 (fun written program -> written, program) loaded.Written loaded.Program with
        | None -> Conclusion.refused source loaded loaded.Diagnostics
        | Some(written, program) ->
            let wrong =
                Load.unknownModels source program options.Models
                @ Load.unknown "MOM8008" "reduction" source.Path reductions options.NoReduce

            let parsed = deployments |> Seq.map (Deployments.load program) |> List.ofSeq

            let alike =
                Seq.allPairs source.Files deployments
                |> Seq.collect (fun (file, d) -> Syntax.Parser.lookAlikes (file.Path, file.Text) (d.Path, d.Text))
                |> List.ofSeq

            let instrumented, lemmaProblems = withProof options.Lemmas (written, program)
            let searched = checkingLemmas instrumented

            let proved, proofProblems =
                match options.Prove with
                | null -> program, []
                | prove -> withProof prove.Proof (written, program)

            let input =
                loaded.Diagnostics
                @ wrong
                @ List.collect snd parsed
                @ alike
                @ (if lemmaProblems.IsEmpty then
                       proofProblems
                   else
                       lemmaProblems)

            if List.exists Diagnostic.isError input then
                Conclusion.refused source loaded input
            else
                let verification =
                    Verification.Verification(search, source, (written, program), options, progress, cancel)

                match verification.Run(searched, List.choose fst parsed, proved) with
                | None -> Conclusion.pending source loaded input
                | Some found ->
                    let scope: Gaps.Scope =
                        {
                            Written = written
                            Typed = program
                            Request = verification.Request
                            ChecksModels = options.CheckModels
                            IsChanged = options.Set.Count > 0 || searched.Proof.IsSome
                            ProvesInvariants = found.Induction.IsSome
                            IsStrict = options.Strict
                        }

                    let settled =
                        StatedGaps.settle (scope, options.AcceptGaps) (input @ found.Diagnostics) found.Checks

                    Conclusion.report'
                        source
                        loaded
                        settled.Diagnostics
                        settled.Models
                        found.Deployments
                        found.Induction
                        cancel
                    |> StatedGaps.conclude settled

    /// Proves a program's invariants for every size. The report has no MODELs or deployments.
    static member Prove
        (source: SourceText, options: ProveOptions, progress: IProgress<Progress>, cancel: CancellationToken)
        : VerifyReport =
        let loaded = Load.program source

        match loaded.Written, loaded.Program with
        | Some written, Some plain ->
            let assumed, mistakes = ProofAssumptions.load (written, plain) options.Assume
            let alone = ProofAssumptions.add assumed plain
            let program, proofProblems = withProof options.Proof (written, alone)
            let problems = mistakes @ proofProblems

            match
                (if List.exists Diagnostic.isError problems then
                     problems
                 else
                     ProofJobs.unknownInvariants source program options)
            with
            | [] ->
                let units = Units.Units(options.Shards, source, options)

                let proof =
                    units.Declare(
                        "proof",
                        [],
                        Verification.proofWeight,
                        fun () ->
                            Verification.proveInvariants
                                options
                                progress
                                cancel
                                (source, written)
                                (alone, program)
                                assumed
                                []
                    )

                match (if units.OnlyDeclares then None else Some proof.Value) with
                | None -> Conclusion.pending source loaded loaded.Diagnostics
                | Some(None, errors) when List.exists Diagnostic.isError errors ->
                    Conclusion.refused source loaded (loaded.Diagnostics @ errors)
                | Some(None, warnings) ->
                    { Conclusion.pending source loaded (loaded.Diagnostics @ warnings) with
                        Interrupted = cancel.IsCancellationRequested
                    }
                | Some(induction, remarks) ->
                    Conclusion.report' source loaded (loaded.Diagnostics @ remarks) [] [] induction cancel
            | unknown -> Conclusion.refused source loaded (loaded.Diagnostics @ unknown)
        | _ -> Conclusion.refused source loaded loaded.Diagnostics
