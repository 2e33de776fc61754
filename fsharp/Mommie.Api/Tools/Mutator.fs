namespace Mommie.Api

open System
open System.Collections.Generic
open System.Threading
open Mommie.Core
open Mommie.Checking.Mutating
open Mommie.Api.Sharding

/// What the MODELs make of a mutant.
type MutantResult =
    /// A claim is violated, an ASSERT fails, or a REACHABLE or SCENARIO is no longer reached.
    | Caught = 0
    /// A step is undefined, so the claims themselves were not put to the test.
    | EvaluationError = 1
    /// Every MODEL was exhausted.
    | Survived = 2
    /// A limit was reached.
    | Undecided = 3
    /// `verify` would refuse the mutant.
    | Skipped = 4

/// What the prover makes of a survivor.
type MutantProof =
    {
        Verdict: ProofVerdict
        /// The claim that it refutes; empty otherwise.
        Refutes: string
        /// The program's own MODEL that catches the mutant, if that was not among those chosen; empty otherwise.
        Model: string
        /// The text of a new MODEL that catches the mutant; empty otherwise.
        ModelText: string
    }

/// One planted bug.
type MutantReport =
    {
        Name: string
        Kind: string
        Description: string
        Span: SourceSpan
        /// The lines that it changes.
        Before: IReadOnlyList<string>
        After: IReadOnlyList<string>
        Result: MutantResult
        /// The MODEL that caught it, or left it undecided; otherwise empty.
        Model: string
        /// The claim that caught it, or why it is undecided or skipped; otherwise empty.
        Reason: string
        /// The limit that has left it undecided, `time-limit` or `max-states`; otherwise empty.
        Limit: string
        /// Null unless the prover was asked.
        Proof: MutantProof | null
    }

/// What `mutate` found.
type MutationReport =
    {
        ProgramName: string
        /// Refuted if a mutant survives.
        Verdict: Verdict
        /// Why no mutant was tried.
        Diagnostics: IReadOnlyList<Diagnostic>
        /// In the order in which they are tried.
        Models: IReadOnlyList<string>
        Mutants: IReadOnlyList<MutantReport>
        LeftOut: IReadOnlyList<Shortfall>
        /// A warning for each mutant that survived or is undecided.
        Findings: IReadOnlyList<Diagnostic>
    }

[<Sealed>]
type MutateOptions() =
    /// Without `MaxStates`, a mutant's search stops at this many times the original's states, but not before `FewestStates`.
    static member StatesFactor: int64 = 20L
    static member FewestStates: int64 = 1_000_000L

    /// Without `TimeLimit`, a mutant gets this many times the original's time, but at least `ShortestTime`.
    static member TimeFactor: float = 50.0
    static member ShortestTime: TimeSpan = TimeSpan.FromSeconds 60.0
    static member DefaultProofTime: TimeSpan = TimeSpan.FromSeconds 30.0

    /// The MODELs to use; empty for all.
    member val Models: IReadOnlyList<string> = [||] with get, set

    /// The mutants to try, each by its name or by leading parts of it; empty for all.
    member val Only: IReadOnlyList<string> = [||] with get, set

    /// The most distinct states of one search of a mutant; 0 for the default.
    member val MaxStates: int64 = 0L with get, set

    /// The time that all mutants share.
    member val TimeLimit: TimeSpan = Timeout.InfiniteTimeSpan with get, set

    /// 0 for one per processor.
    member val Workers: int = 0 with get, set

    /// Whether survivors go to the prover.
    member val Prove: bool = false with get, set

    /// The prover's time for each.
    member val ProofTime: TimeSpan = MutateOptions.DefaultProofTime with get, set

    /// Null unless this is a shard or a merge.
    member val Shards: Shards | null = null with get, set

/// What one mutant's searches have shown, as in `MutantReport`.
type private Outcome =
    {
        Found: MutantResult
        In: string
        Why: string
        RanOutOf: string
    }

/// Checks the mutants of one program.
[<Sealed>]
type private Trial(options: MutateOptions, progress: IProgress<Progress>, cancel: CancellationToken) =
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
                | Some time -> $"it was not decided in %.1f{time.TotalSeconds} s"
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
