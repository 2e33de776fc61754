/// The work of `verify` on a program without errors: its MODELs, its deployments and the proofs of its invariants.
module internal Mommie.Api.Verification

open System
open System.Threading
open Mommie.Core
open Mommie.Core.Text
open Mommie.Checking
open Mommie.Api.Sharding

/// Keeps one copy of each warning about the program that several MODELs have given.
let private onceEach (found: Diagnostic list) : Diagnostic list =
    let repeated, others =
        found
        |> List.partition (fun d -> List.contains d.Code [ "MOM4027"; "MOM4028"; "MOM4033"; "MOM4036"; "MOM4037" ])

    others
    @ List.distinctBy (fun (d: Diagnostic) -> d.Span.File, d.Span.StartLine, d.Message) repeated

/// The lemmas of a proof file, which could be taken for established. Its errors are for the commands that use it to report.
let private uncheckedLemmas (proof: SourceText | null) : Diagnostic list =
    let lemmas: Syntax.Tree.Name list =
        [
            for text in Option.toList (Option.ofObj proof) do
                for tree in Option.toList (fst (Syntax.Parser.parseProof text.Path text.Text)) do
                    for item in tree.Items do
                        match item with
                        | Syntax.ProofTree.Item.Lemma(_, name, Some _, _, _, _) -> name
                        | _ -> ()
        ]

    let which (first: Syntax.Tree.Name) : string =
        if lemmas.Length = 1 then
            first.Text
        else
            $"{first.Text} and {lemmas.Length - 1} more"

    [
        for first in List.truncate 1 lemmas ->
            Diagnostic.info "MOM4013" first.Span $"the verdict does not cover the proof file's claims: {which first}"
            |> Diagnostic.withMend "Add --lemmas to check them in the MODELs, or run `mommie prove`."
    ]

let private withoutModels (source: SourceText) (proofs: DeploymentReport list) : Diagnostic =
    Diagnostic.info
        "MOM8013"
        (Load.wholeFile source.Path)
        (if
             not proofs.IsEmpty
             && proofs |> List.forall (fun d -> d.Verdict = ProofVerdict.Proved)
         then
             "no MODEL was checked: the deployments preserve the program's properties, but the program itself was not checked"
         else
             "no MODEL was checked")

let proofWeight: float = 5.0 * Units.usual

let proveInvariants
    (options: ProveOptions)
    (progress: IProgress<Progress>)
    (cancel: CancellationToken)
    (source: SourceText, written: Syntax.Tree.Program)
    (alone: Model.Tree.Program, program: Model.Tree.Program)
    (assumed: ProofAssumptions.Assumption list)
    (known: Refutations.Found list)
    =
    InvariantProofs.run
        {
            Source = source
            Written = written
            // The samples that guide inference must have the variables that the prover has.
            Typed = Semantics.Lowering.observingAll program |> ProofJobs.pursuing options
            Alone = Semantics.Lowering.observingAll alone |> ProofJobs.pursuing options
            Assumed = assumed
            Options = options
            Progress = progress
            Cancel = cancel
        }
        known

[<NoEquality; NoComparison>]
type Found =
    {
        Checks: ModelChecks.Checked list
        Deployments: DeploymentReport list
        Induction: InductionReport option
        Diagnostics: Diagnostic list
    }

/// Cancels one phase of the work once `limit` has passed since its start. Zero is no limit.
[<Sealed>]
type private TimeLimit(limit: TimeSpan, cancel: CancellationToken) =
    // Never disposed, since a shard computes its units after `Run` has returned.
    let source = CancellationTokenSource.CreateLinkedTokenSource cancel

    let timer: Lazy<unit> =
        lazy
            (if limit > TimeSpan.Zero then
                 source.CancelAfter limit)

    member _.Token: CancellationToken = source.Token

    member _.Start() : unit = timer.Force()

    /// The check, with the limit as the reason if that has stopped it.
    member _.Explain(check: ModelChecks.Checked) : ModelChecks.Checked =
        if
            check.Report.Verdict = ModelVerdict.Undecided
            && source.IsCancellationRequested
            && not cancel.IsCancellationRequested
            && not (List.exists Diagnostic.isError check.Diagnostics)
        then
            { check with
                Report.Reason = (nonNull check.Report.Reason).Replace("cancelled", "the time limit was reached")
            }
        else
            check

type private Proved = InductionReport option * Diagnostic list

[<Sealed>]
type Verification
    (
        search: Func<Result.Options, Model.Tree.Program, Model.Tree.Model, Result.ModelResult>,
        source: SourceText,
        loaded: Syntax.Tree.Program * Model.Tree.Program,
        options: VerifyOptions,
        progress: IProgress<Progress>,
        cancel: CancellationToken
    ) =
    let written, program = loaded
    let units = Units.Units(options.Shards, source, options)

    let searching, proving =
        TimeLimit(options.TimeLimit, cancel), TimeLimit(options.TimeLimit, cancel)

    let request: Result.Options =
        ModelChecks.request options progress searching.Token source

    let declareModels (searched: Model.Tree.Program) : Lazy<ModelChecks.Checked> list =
        let checker =
            ModelChecks.ModelChecker((fun o p m -> search.Invoke(o, p, m)), options, request, source, searched)

        [
            for model in searched.Models do
                if
                    options.CheckModels
                    && (options.Models.Count = 0 || Seq.contains model.Name options.Models)
                then
                    checker.Declare(units, model)
        ]

    /// Deployments share a prover, which remembers its answers. A shard's units outlive it, so each has its own.
    let declareDeployment
        (shared: Mommie.Proof.Proof.Prover)
        (text: SourceText, tree: Syntax.DeploymentTree.Deployment)
        : Lazy<DeploymentReport * Diagnostic list> =
        let prove (prover: Mommie.Proof.Proof.Prover) : DeploymentReport * Diagnostic list =
            proving.Start()
            Deployments.prove options prover progress proving.Token program (text, tree)

        let alone () : DeploymentReport * Diagnostic list =
            use own = Deployments.prover options proving.Token
            prove own

        units.Declare(
            $"DEPLOYMENT {text.Path}",
            [ text.Text ],
            Units.usual,
            fun () -> if units.OnlyDeclares then alone () else prove shared
        )

    /// Takes the MODELs' counterexamples, which a shard cannot know. If there are any, the merge proves again.
    let declareProof (proved: Model.Tree.Program) : Refutations.Found list -> Proved =
        match options.Prove with
        | null -> fun _ -> None, []
        | asked ->
            let prove: Refutations.Found list -> Proved =
                proveInvariants asked progress cancel (source, written) (program, proved) []

            let unrefuted = units.Declare("proof", [], proofWeight, fun () -> prove [])
            fun known -> if known.IsEmpty then unrefuted.Value else prove known

    member _.Request: Result.Options = request

    /// None in a shard. `searched` is the program whose MODELs are checked, and `proved` the one whose invariants are proved.
    member _.Run
        (
            searched: Model.Tree.Program,
            deployments: (SourceText * Syntax.DeploymentTree.Deployment) list,
            proved: Model.Tree.Program
        ) : Found option =
        use prover = Deployments.prover options proving.Token
        searching.Start()
        let declaredModels = declareModels searched
        let declaredDeployments = List.map (declareDeployment prover) deployments
        let prove = declareProof proved

        if units.OnlyDeclares then
            None
        else
            let checks = declaredModels |> List.map (_.Value >> searching.Explain)
            let models = checks |> List.map _.Report

            let withLinkHints =
                [
                    for d in onceEach (checks |> List.collect _.Diagnostics) do
                        match checks |> List.tryFind (_.Diagnostics >> List.contains d) with
                        | Some check -> LinkHints.forRepeats source (request, check.Result) d
                        | None -> d
                    for check in checks do
                        yield! LinkHints.forViolation source searched (request, check.Result)
                ]

            let firesOnce =
                if searched.Proof.IsSome then
                    []
                else
                    FiresOnce.warnings source program [ for check in checks -> request, check.Result ]

            let proofs, remarks =
                List.unzip
                    [
                        for (_, tree), proof in List.zip deployments declaredDeployments ->
                            UntilReports.attach program models tree proof.Value
                    ]

            let induction, proofRemarks =
                prove
                    [
                        for check in checks do
                            if not (isNull options.Prove) then
                                yield! Option.toList (Refutations.ofModel searched check.Report check.Result)
                    ]

            Some
                {
                    Checks = checks
                    Deployments = proofs
                    Induction = induction
                    Diagnostics =
                        withLinkHints
                        @ firesOnce
                        @ OpenCalls.warnings source program request (checks |> List.map _.Result)
                        @ List.concat remarks
                        @ proofRemarks
                        @ (if options.CheckModels then
                               uncheckedLemmas options.UncheckedProof
                           else
                               [ withoutModels source proofs ])
                }
