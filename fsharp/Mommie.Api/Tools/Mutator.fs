namespace Mommie.Api

open System
open System.Threading
open Mommie.Core
open Mommie.Checking.Mutating
open Mommie.Api.Sharding
open Mommie.Api.MutantTrials

/// Mutation testing: would the MODELs notice a bug?
[<AbstractClass; Sealed>]
type Mutator =

    static let refused (name: string) (verdict: Verdict) (problems: Text.Diagnostic list) : MutationReport =
        {
            ProgramName = name
            Verdict = verdict
            Diagnostics = Convert.diagnostics problems
            Models = [||]
            Mutants = [||]
            LeftOut = [||]
            Findings = [||]
        }

    static let mutantsOf (source: SourceText) (written: Syntax.Tree.Program) : Mutants.Mutant list * string list =
        Mutants.ofProgram [ for file in source.Files -> file.Path, file.Text ] written

    static let sourceOf (original: SourceText) (mutant: Mutants.Mutant) : SourceText =
        original.WithFile(mutant.Span.File, mutant.Edited.Value)

    static let isNamed (mutant: Mutants.Mutant) (name: string) : bool =
        mutant.Name = name
        || mutant.Name.StartsWith(name + ".", StringComparison.Ordinal)

    static let unknownMutant (source: SourceText) (all: Mutants.Mutant list) (name: string) : Text.Diagnostic =
        Text.Diagnostic.error "MOM4113" (Load.wholeFile source.Path) $"there is no mutant '{name}'"
        |> Text.Diagnostic.withMend (
            Typing.Suggest.nearest (all |> List.map _.Name) name
            |> Option.fold (fun _ near -> $"Did you mean '{near}'?") "`mutate --all` shows each mutant's name."
        )

    static let finding (mutant: Mutants.Mutant) (report: MutantReport) : Text.Diagnostic option =
        let survivor (fix: string) : Text.Diagnostic option =
            Text.Diagnostic.warning
                "MOM4110"
                mutant.Span
                $"no MODEL notices the mutant {mutant.Name}, which {mutant.Description}"
            |> Text.Diagnostic.withMend fix
            |> Some

        match report.Result, report.Proof with
        | MutantResult.Undecided, _ ->
            Text.Diagnostic.warning
                "MOM4111"
                mutant.Span
                $"the mutant {mutant.Name}, which {mutant.Description}, is undecided in MODEL {report.Model}"
            |> Text.Diagnostic.withConsequence report.Reason
            |> Some
        | MutantResult.Survived, NonNull proof when proof.Model <> "" ->
            survivor $"It breaks {proof.Refutes} in MODEL {proof.Model}. Add --model {proof.Model}."
        | MutantResult.Survived, NonNull proof when proof.Verdict = ProofVerdict.Refuted ->
            survivor $"It breaks {proof.Refutes} in another instance. Add that: {proof.ModelText.Trim()}"
        | MutantResult.Survived, NonNull proof when proof.Verdict = ProofVerdict.Proved ->
            survivor
                "Its INVARIANTs are proved for every size. So the line serves liveness, or something that no INVARIANT claims."
        | MutantResult.Survived, _ -> survivor "If this is a bug, add a claim or a MODEL that catches it."
        | _ -> None

    static let reportOf (mutant: Mutants.Mutant) (sliced: Timeshare.Sliced<Outcome>) : MutantReport =
        {
            Name = mutant.Name
            Kind = mutant.Kind
            Description = mutant.Description
            Span = Convert.span mutant.Span
            Before = Array.ofList mutant.Before
            After = Array.ofList mutant.After
            Result = sliced.Result.Found
            Model = sliced.Result.In
            Reason =
                match sliced.StoppedAfter with
                | Some time -> $"it was not decided in {time.TotalSeconds:F1} s"
                | None -> sliced.Result.Why
            Limit = sliced.Result.RanOutOf
            Proof = null
        }

    /// The searches of the mutants. `original` is needed only if one is tried, and `elapsed` counts against the time limit.
    static let judgeAll
        (source: SourceText, options: MutateOptions, progress: IProgress<Progress>)
        (cancel: CancellationToken, elapsed: Diagnostics.Stopwatch)
        (original: Lazy<Result<ModelReport list, Text.Diagnostic list>>)
        (mutants: Mutants.Mutant list)
        : Lazy<MutantReport> list =
        let job (i: int) (mutant: Mutants.Mutant) (stop: CancellationToken) : Outcome =
            match original.Value with
            | Ok models ->
                Trial(options, progress, stop)
                    .Judge($"mutant {i + 1} of {mutants.Length}", sourceOf source mutant, models)
            | Error _ ->
                {
                    Found = MutantResult.Undecided
                    In = ""
                    Why = "its shard did not finish the check of the program itself"
                    RanOutOf = "time-limit"
                }

        // The proofs come last, and count as one more mutant.
        let share (left: int) : TimeSpan =
            let seconds = original.Value |> Result.defaultValue [] |> List.sumBy _.Seconds

            if options.TimeLimit = Timeout.InfiniteTimeSpan then
                max MutateOptions.ShortestTime (TimeSpan.FromSeconds(MutateOptions.TimeFactor * seconds))
            else
                (options.TimeLimit - elapsed.Elapsed)
                / float (left + (if options.Prove then 1 else 0))

        let isOpen (outcome: Outcome) : bool = outcome.RanOutOf = "time-limit"

        let together =
            lazy (Timeshare.all isOpen cancel share (Array.ofList (List.mapi job mutants)))

        // A shard has about every nth mutant, and no second round.
        let sliced (i: int) (mutant: Mutants.Mutant) : Timeshare.Sliced<Outcome> =
            match options.Shards with
            | null -> together.Value[i]
            | shards ->
                Timeshare.within isOpen cancel (share (1 + (mutants.Length - 1 - i) / shards.Count)) (job i mutant)

        mutants |> List.mapi (fun i mutant -> lazy (reportOf mutant (sliced i mutant)))

    static let declareAll
        (units: Units.Units, trial: Trial, source: SourceText, options: MutateOptions)
        (judged: Lazy<MutantReport> list)
        (mutants: Mutants.Mutant list)
        : Lazy<MutantReport> list =
        let finish (mutant: Mutants.Mutant) (own: Lazy<MutantReport>) : MutantReport =
            if options.Prove && own.Value.Result = MutantResult.Survived then
                { own.Value with
                    Proof = trial.Prove($"proving {mutant.Name}", sourceOf source mutant)
                }
            else
                own.Value

        [
            for mutant, own in List.zip mutants judged ->
                units.Declare($"mutant {mutant.Name}", [], Units.usual, fun () -> finish mutant own)
        ]

    /// The reports on the original's MODELs, cheapest first, if it holds in all of them.
    static let baseline
        (trial: Trial)
        (options: MutateOptions)
        (source: SourceText)
        (program: Model.Tree.Program)
        : Result<ModelReport list, Text.Diagnostic list> =
        let reports, errors =
            List.unzip
                [
                    for m in program.Models do
                        if options.Models.Count = 0 || Seq.contains m.Name options.Models then
                            trial.Check("the original", source, program, m.Name, 0L)
                ]

        let unfit (flaw: string) : Result<ModelReport list, Text.Diagnostic list> =
            Error
                [
                    Text.Diagnostic.error "MOM4112" program.Heading $"the program itself {flaw}"
                    |> Text.Diagnostic.withMend
                        "Mutants are compared with a program that holds, so make `mommie verify` pass first, or choose MODELs with --model."
                ]

        match List.concat errors, List.tryPick trial.Flaw reports with
        | _ :: _ as found, _ -> Error found
        | [], Some flaw -> unfit flaw
        | [], None when reports |> List.forall (fun m -> m.Checked.Count + m.Reachable.Count = 0) ->
            unfit "has no MODEL that checks a claim"
        | [], None ->
            match
                (if options.Prove then
                     Some(trial.Prove("proving the original", source))
                 else
                     None)
            with
            | Some proof when proof.Verdict = ProofVerdict.Refuted ->
                unfit $"is refuted by `mommie prove`: {proof.Refutes}"
            | _ -> Ok(List.sortBy _.GeneratedStates reports)

    static let leftOut (spared: string list) (reports: MutantReport list) : Shortfall[] =
        [|
            if not spared.IsEmpty then
                {
                    Budget = "claimed-functions"
                    What = $"""the mutants of {String.concat ", " spared}, which the claims or MODELs call too"""
                    Count = int64 spared.Length
                    Option = ""
                }
            for limit, count in reports |> List.countBy _.Limit do
                if limit <> "" then
                    {
                        Budget = limit
                        What = $"""the rest of the search of {Mommie.Checking.Budgets.counted count "mutant"}"""
                        Count = int64 count
                        Option = "a higher --" + limit
                    }
        |]

    static let concluded
        (program: Model.Tree.Program)
        (models: string list)
        (chosen: Mutants.Mutant list, spared: string list)
        (reports: MutantReport list)
        : MutationReport =
        let has (result: MutantResult) : bool =
            reports |> List.exists (fun r -> r.Result = result)

        let isEmpty = reports |> List.forall (fun r -> r.Result = MutantResult.Skipped)

        {
            ProgramName = program.Name
            Verdict =
                if has MutantResult.Survived then
                    Verdict.Refuted
                elif has MutantResult.Undecided || isEmpty then
                    Verdict.Undecided
                else
                    Verdict.Ok
            Diagnostics =
                Convert.diagnostics
                    [
                        if isEmpty then
                            Text.Diagnostic.warning
                                "MOM4111"
                                program.Heading
                                "the program has no mutant that could be tried"
                    ]
            Models = Array.ofList models
            Mutants = Array.ofList reports
            LeftOut = leftOut spared reports
            Findings = Convert.diagnostics (List.choose id (List.map2 finding chosen reports))
        }

    static let tryAll
        (options: MutateOptions)
        (source: SourceText, program: Model.Tree.Program)
        (chosen: Mutants.Mutant list, spared: string list)
        (progress: IProgress<Progress>)
        (cancel: CancellationToken)
        : MutationReport =
        let units = Units.Units(options.Shards, source, options)
        let limited = CancellationTokenSource.CreateLinkedTokenSource cancel
        // A shard computes its units after this returns.
        use _ =
            if units.OnlyDeclares then
                null
            else
                (limited: CancellationTokenSource | null)

        limited.CancelAfter options.TimeLimit
        let elapsed = Diagnostics.Stopwatch.StartNew()
        let trial = Trial(options, progress, limited.Token)

        // Every shard checks the original, since its sizes limit the searches of the mutants.
        let original = lazy (baseline trial options source program)

        let fitness =
            units.Declare(
                "the original",
                [],
                Units.usual,
                fun () -> original.Value |> Result.map (List.map _.Name), limited.IsCancellationRequested
            )

        let judged =
            judgeAll (source, options, progress) (limited.Token, elapsed) original chosen

        let reports = declareAll (units, trial, source, options) judged chosen

        match (if units.OnlyDeclares then None else Some fitness.Value) with
        | None -> refused program.Name Verdict.Undecided []
        | Some(Error _, true) ->
            refused
                program.Name
                Verdict.Undecided
                [
                    Text.Diagnostic.warning
                        "MOM4111"
                        program.Heading
                        "no mutant was tried, because the check of the program itself was stopped"
                ]
        | Some(Error problems, false) -> refused program.Name Verdict.Error problems
        | Some(Ok models, _) -> concluded program models (chosen, spared) (reports |> List.map _.Value)

    /// Plants each bug in turn, and checks the MODELs. Bad input is a report with errors. What a cancelled run has not tried is undecided.
    static member Mutate
        (source: SourceText, options: MutateOptions, progress: IProgress<Progress>, cancel: CancellationToken)
        : MutationReport =
        let loaded = Load.program source

        match loaded.Written, loaded.Program with
        | Some written, Some program ->
            let all, spared = mutantsOf source written

            let chosen =
                all
                |> List.filter (fun m -> options.Only.Count = 0 || Seq.exists (isNamed m) options.Only)

            let wrong =
                Load.unknownModels source program options.Models
                @ [
                    for name in options.Only do
                        if not (all |> List.exists (fun m -> isNamed m name)) then
                            unknownMutant source all name
                ]

            if wrong.IsEmpty then
                tryAll options (source, program) (chosen, spared) progress cancel
            else
                refused program.Name Verdict.Error wrong
        | _ -> refused "" Verdict.Error loaded.Diagnostics

    /// One mutant as a program in a single file.
    static member Write(source: SourceText, name: string) : EmitReport =
        let loaded = Load.program source

        let failed (problems: Text.Diagnostic list) : EmitReport =
            {
                Files = [||]
                Diagnostics = Convert.diagnostics problems
            }

        let written (text: string) : EmitReport =
            {
                Files = [| { Name = name; Text = text } |]
                Diagnostics = [||]
            }

        match loaded.Written, loaded.Program with
        | Some tree, Some _ ->
            let all, _ = mutantsOf source tree

            match all |> List.tryFind (fun m -> m.Name = name) with
            | None -> failed [ unknownMutant source all name ]
            | Some mutant when source.Files.Count = 1 -> written mutant.Edited.Value
            | Some mutant ->
                match Load.flattened (sourceOf source mutant) with
                | Some whole, _ -> written (Syntax.Printer.printProgram whole)
                | None, problems -> failed problems
        | _ -> failed loaded.Diagnostics
