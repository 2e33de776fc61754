/// What `prove` is asked for: a program, and the claims and steps that its options select.
module internal Mommie.Api.ProofJobs

open System
open System.Threading
open Mommie.Core
open Mommie.Core.Text
open Mommie.Induction

/// A program, and how to work on it.
type Job =
    {
        Source: SourceText
        Written: Syntax.Tree.Program
        /// with its proof file, if it has one
        Typed: Model.Tree.Program
        /// without it
        Alone: Model.Tree.Program
        /// among the ASSUMEs of both, but not of `Written`
        Assumed: ProofAssumptions.Assumption list
        Options: ProveOptions
        Progress: IProgress<Progress>
        Cancel: CancellationToken
    }

let private unknownStep (source: SourceText) (program: Model.Tree.Program) (options: ProveOptions) : Diagnostic list =
    let spelled (step: string, others: string list) : string =
        if options.Step.Contains '.' then
            step
        else
            List.tryHead others |> Option.defaultValue step

    let corollaries =
        [
            for lemma in program.Proof |> Option.toList |> List.collect _.Lemmas do
                if lemma.IsCorollary && Seq.contains lemma.LemmaName options.Lemmas then
                    lemma.LemmaName
        ]

    if options.Step = "" then
        []
    elif (StepNames.selectedBy program options.Step).IsEmpty then
        let known = StepNames.spellings program |> List.map spelled |> List.distinct
        Load.unknown "MOM8016" "step" source.Path known [ options.Step ]
    else
        [
            for name in corollaries ->
                Diagnostic.error "MOM8016" (Load.wholeFile source.Path) $"{name} is a COROLLARY, which has no steps"
                |> Diagnostic.withMend "Leave out --step."
        ]

/// The names of the temporal PROPERTYs.
let propertyNames (program: Model.Tree.Program) : string list =
    program.Properties |> List.filter (_.IsInvariant >> not) |> List.map _.Name

/// The program with the PROPERTYs that the options select.
let pursuing (options: ProveOptions) (program: Model.Tree.Program) : Model.Tree.Program =
    { program with
        Pursued =
            propertyNames program
            |> List.filter (fun name -> Seq.contains name (Seq.append options.Properties options.Lemmas))
    }

/// One error for each name in the options that the program and its proof do not have.
let unknownInvariants (source: SourceText) (program: Model.Tree.Program) (options: ProveOptions) : Diagnostic list =
    let known = ProofAttempts.invariantNames program

    let hint (name: string) =
        match program.Properties |> List.exists (fun p -> p.Name = name), Typing.Suggest.nearest known name with
        | true, _ -> $"{name} is a temporal PROPERTY, which --property selects. "
        | false, Some nearest -> $"Did you mean {nearest}? "
        | false, None -> ""

    [
        for name in Seq.distinct options.Invariants do
            for error in Load.unknown "MOM8016" "INVARIANT" source.Path known [ name ] do
                error |> Diagnostic.withMend (hint name + defaultArg error.Mend "")
        yield!
            Load.unknown
                "MOM8016"
                "lemma"
                source.Path
                (ProofAttempts.goalNames program
                 @ propertyNames program
                 @ [ Claims.NoErrorsName ])
                options.Lemmas
        yield! Load.unknown "MOM8016" "PROPERTY" source.Path (propertyNames program) options.Properties
        yield! unknownStep source (pursuing options program) options
    ]

/// Whether only selected obligations are checked.
let isPartial (job: Job) : bool = job.Options.Lemmas.Count > 0

/// Whether all claims are asked for.
let isEverything (job: Job) : bool =
    job.Options.Invariants.Count = 0
    && job.Options.Properties.Count = 0
    && not (isPartial job)

/// The claims that the options select.
let requested (job: Job) : Claims.Claim list =
    let selected: string seq =
        if isPartial job then
            job.Options.Lemmas
        else
            Seq.append job.Options.Invariants job.Options.Properties

    [
        for name in ProofAttempts.goalNames job.Typed do
            if isEverything job || Seq.contains name selected then
                Claims.Claim.Invariant name
        if isEverything job || Seq.contains Claims.NoErrorsName selected then
            Claims.Claim.NoErrors
    ]

/// The number of solver threads.
let workers (job: Job) : int =
    if job.Options.Workers > 0 then
        job.Options.Workers
    else
        Environment.ProcessorCount

/// The assumptions as reports name them.
let assumed (job: Job) : string list = job.Assumed |> List.map _.Shown

/// Reports progress.
let show (job: Job) (status: string) : unit =
    job.Progress.Report(Mommie.Api.Progress.Status status)

/// The job as the prover takes it. `known` claims are refuted already.
let forProver (job: Job) (known: Claims.Claim list) : ProofAttempts.Job =
    {
        Typed = job.Typed
        Alone = job.Alone
        // An attempt that failed under other assumptions may succeed under these.
        WholeText = String.concat "\000" (job.Source.WholeText :: assumed job)
        Requested = requested job
        Known = known
        IsPartial = isPartial job
        IsEverything = isEverything job
        Step = job.Options.Step
        Infer = job.Options.Infer
        Refute = job.Options.Refute
        StoredLemmas = Option.ofObj job.Options.StoredLemmas
        Uses = job.Options.Uses
        Cache = job.Options.Cache
        Seed = job.Options.Seed
        TimeLimit = job.Options.TimeLimit
        Workers = workers job
        Show = show job
        Cancel = job.Cancel
    }
