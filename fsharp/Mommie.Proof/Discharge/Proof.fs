/// The one entrance to this room: every obligation of a deployment, solved.
module Mommie.Proof.Proof

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Solver
open Mommie.Proof.Deployment
open Mommie.Proof.Vocabulary
open Mommie.Proof.Obligation
open Mommie.Proof.Discharge
open Mommie.Proof.Results

let private atIntake (ask: Context -> Sites.Site -> Obligation list) (ctx: Context) : Sites.Site -> Obligation list =
    Sites.atIntake >> ask ctx

/// By AUTHENTIC, an honest node accepts only what an honest issuer has published. A Byzantine one can send all that INTAKE admits.
let private isWidened (ctx: Context) (site: Sites.Site) : bool =
    site.AtIntake.IsSome
    && lyingRoles ctx
       |> List.exists (fun role -> root ctx.Program role = root ctx.Program site.Role)

let private asIssued
    (ask: Context -> Sites.Site -> Obligation list)
    (ctx: Context)
    (site: Sites.Site)
    : Obligation list =
    ask ctx (if isWidened ctx site then Sites.atIntake site else site)

let private awaited (ctx: Context) (site: Sites.Site) : Obligation list =
    asIssued (fun ctx issued -> Awaited.obligations ctx issued (isWidened ctx site)) ctx site

/// What asks which codes of a site, in the order in which they are told.
let questions: (Code list * (Context -> Sites.Site -> Obligation list)) list =
    [
        [ Code.Cover ], Cover.cover
        [ Code.Cover ], asIssued Members.cover
        [ Code.Bind ], atIntake Bind.bind
        [ Code.Keys ], atIntake Keys.keys
        [ Code.Verify ], Verify.verify
        [ Code.Verify ], Dissemination.verify
        [ Code.Verify; Code.Authentic ], atIntake Members.believed
        [ Code.Authentic ], atIntake Authenticity.authentic
        [ Code.AuditSound ], atIntake Authenticity.auditSound
        [ Code.AuditTransfer ], asIssued Transfer.auditTransfer
        [ Code.Bind; Code.Keys; Code.AuditSound ], atIntake SelfVerified.soundness
        [ Code.AuditTransfer ], SelfVerified.transfer
        [ Code.Reference ], References.reference
        [ Code.Reference ], Hashes.obligations
        [ Code.Cite ], References.cite
        [ Code.Bind; Code.Live ], Batches.batches
        [ Code.Merge ], atIntake Merge.merge
        [ Code.Trust ], atIntake Reliance.trust
        [ Code.Trust; Code.Live; Code.Cover ], Nested.nested
        [ Code.Live ], asIssued Reliance.live
        [ Code.Live ], Dissemination.live
        [ Code.Trust; Code.Bind; Code.Keys ], atIntake Bystanders.obligations
        [ Code.Trust; Code.Authentic; Code.Bind; Code.Keys ], atIntake Echoes.obligations
        [ Code.AuditTransfer ], asIssued Holders.obligations
        [ Code.Cover; Code.Verify; Code.Trust; Code.Live ], awaited
        [ Code.Handshake ], asIssued Handshake.handshake
    ]

/// The obligations of one site, by code.
let obligationsOf (ctx: Context) (site: Sites.Site) : Obligation list =
    questions |> List.collect (fun (_, ask) -> ask ctx site)

// Where somebody is left out, every obligation has to be about few enough.
let private fewPrincipals (ctx: Context) : Context =
    let sites = Sites.ofProgram ctx.Program
    let few = Alike.few ctx (sites |> List.collect _.Conditions)

    let fit (site: Sites.Site) =
        obligationsOf few site |> List.forall (fun o -> Alike.fits few o.Script)

    if
        few.Deployment.Atoms.Length = ctx.Deployment.Atoms.Length
        || not (List.forall fit sites)
    then
        ctx
    else
        few

let private wholeFile (file: string) =
    { Span.none with
        File = file
        StartLine = 1
        StartColumn = 1
        EndLine = 1
        EndColumn = 1
    }

// COVER asks of everybody whom a statement can reach, so that a site of which nothing is asked reaches nobody.
let private reachesNobody (obligations: Obligation list) : Sites.Site -> bool =
    let asked =
        obligations
        |> List.filter (fun o -> o.Code = Code.Cover)
        |> List.map _.Site.Number
        |> Set.ofList

    fun site -> not (asked.Contains site.Number)

// Whether the program means a statement for others than its issuer.
let private namesOthers (site: Sites.Site) : bool =
    let isOwn (slot: Sites.SetShape) =
        match slot with
        | Sites.NoPrincipal -> true
        | Sites.Single t -> t = Sites.issuerSymbol
        | _ -> false

    not (isOwn site.Verifiers && isOwn site.Auditors)

let private aloneHere (site: Sites.Site) : Diagnostic =
    Diagnostic.info
        "MOM3027"
        site.Span
        ("in this deployment "
         + site.Record
         + " of "
         + site.Transition
         + " reaches only its issuer, so there is nothing to prove about it")

// Lines that match somebody, and by which nothing that the program publishes goes. What cannot be proved is not followed
// along all its lines, so that nothing is said of them there.
let private unused
    (deployment: Deployment)
    (isTrusted: Line -> bool)
    (obligations: Obligation list)
    (told: Diagnostic list)
    : Diagnostic list =
    let isFollowed = obligations |> List.forall _.Unsupported.IsNone

    // An inherited line has the place of the written one, which is then in use.
    let place (l: Line) : LineKind * int * int =
        l.Kind, l.Span.StartLine, l.Span.StartColumn

    let used = obligations |> List.choose _.Line |> List.map place |> Set.ofList

    deployment.Authentication @ deployment.NonRepudiation
    |> List.map fst
    |> List.filter (fun l ->
        isFollowed
        && not l.IsInherited
        && not (used.Contains(place l))
        && not (told |> List.exists (fun d -> Span.same d.Span l.Span))
        && not (isTrusted l))
    |> List.map (fun l ->
        Diagnostic.warning
            "MOM3025"
            l.Span
            ("no statement can use the line `"
             + l.Text
             + "`: the program publishes nothing between the principals that it matches")
        |> Diagnostic.withMend "Remove it, or correct its issuer and receiver selectors.")

let private discharge
    (bench: ProofCache.Bench)
    (depth: Depth)
    (clusters: Completion.Clusters)
    : (Obligation * ObligationResult) list =
    // Ids are short hashes: of two that are equal the later one is numbered.
    let taken = Dictionary<string, int>()

    let unique id =
        match taken.TryGetValue id with
        | true, n ->
            taken[id] <- n + 1
            id + "-" + string (n + 1)
        | _ ->
            taken[id] <- 1
            id

    let all =
        bench.All(depth, clusters, obligationsOf clusters.Context, Sites.ofProgram clusters.Context.Program)
        |> Array.ofList

    let ids = all |> Array.map (fun d -> unique d.Obligation.Id)

    [
        for id, d in Array.zip ids all do
            let o = { d.Obligation with Id = id }
            let file = ids[d.First] + ".smt2"

            match d.Outcome, o.Unsupported with
            | NotApplicable, _ -> ()
            | Decided(_, _, _, satisfiable), Some reason ->
                o, result depth clusters o (Undecided reason, [], Map.empty, satisfiable) d.Text file
            | Decided(verdict, core, answers, satisfiable), None ->
                o, result depth clusters o (verdict, core, answers, satisfiable) d.Text file
    ]

/// The mechanisms that every deployment may name, as written.
let private builtIn () =
    let catalogue, problems =
        Parser.parseDeployment "catalogue.mechanisms" Mechanisms.catalogueText.Value

    (match catalogue with
     | Some c -> c.Mechanisms
     | None -> []),
    problems

/// The deployment resolved against its program, with the catalogue that every deployment may use.
let resolve
    (program: Program)
    (file: string, tree: DeploymentTree.Deployment)
    : (Deployment * Mechanisms.Catalogue) option * Diagnostic list =
    let mechanisms, catalogueProblems = builtIn ()

    let deployment, problems =
        Resolve.resolve (Mommie.Core.Semantics.Lowering.forDeployment program) file tree mechanisms

    deployment
    |> Option.map (fun d -> d, fst (Mechanisms.extend Map.empty mechanisms)),
    catalogueProblems @ problems

// No cluster was found in which the program's ASSUMEs are true: what is proved may be about nothing.
let private unmet (program: Program) (file: string) (unsaid: Expr list) : Diagnostic =
    let assumed =
        unsaid
        |> List.map (fun e -> "`ASSUME " + Mommie.Core.Semantics.Show.expr program e + "`")
        |> String.concat ", "

    let place =
        match unsaid with
        | e :: _ -> e.Span
        | [] -> wholeFile file

    Diagnostic.warning
        "MOM3024"
        (wholeFile file)
        ("no cluster was found in which "
         + assumed
         + " holds, with the deployment's constants and principals: nothing is proved")
    |> Diagnostic.withRelated place "the ASSUME"
    |> Diagnostic.withMend "Bind the constants that this ASSUME uses."

// Resolves a deployment against its program and discharges every obligation.
let private proveWith
    (bench: Result<ProofCache.Bench * ISolver * uint32, string>)
    (depth: Depth)
    (written: Program)
    (file: string, tree: DeploymentTree.Deployment)
    : DeploymentResult =
    let lowered = Mommie.Core.Semantics.Lowering.forDeployment written
    let program = lowered.Program
    let mechanisms, catalogueProblems = builtIn ()
    let deployment, problems = Resolve.resolve lowered file tree mechanisms
    let name = tree.Header |> Option.map (fst >> _.Text) |> Option.defaultValue ""

    let undecided diagnostics solver version =
        {
            Name = name
            File = file
            Verdict = DeploymentVerdict.Undecided
            Diagnostics = Diagnostic.sort diagnostics
            Obligations = []
            Solver = solver
            SolverVersion = version
        }

    match deployment with
    | None -> undecided (catalogueProblems @ problems) "" ""
    | Some deployment ->
        match bench with
        | Error message ->
            let d =
                Diagnostic.error "MOM3130" (wholeFile file) message
                |> Diagnostic.withMend missingMend

            undecided (problems @ [ d ]) "" ""
        | Ok(bench, solver, limit) ->
            let asWritten =
                {
                    Program = program
                    Deployment = deployment
                    Named = deployment.Atoms
                    Unnamed = Map.empty
                    Cancel = bench.Cancel
                }

            let ctx =
                { asWritten with
                    Deployment = withoutRepeats deployment
                }

            let contradictory =
                use session = solver.Open(body (Arithmetic.consistency ctx), limit)

                match session.Check(premises (Arithmetic.consistency ctx)) with
                | Sat -> None
                | Unsat ->
                    Some(
                        Diagnostic.error
                            "MOM3020"
                            (wholeFile file)
                            "no cluster satisfies both the program's ASSUMEs and this deployment's constants and principals"
                        |> Diagnostic.withMend
                            "Fix the constants: with contradictory premises, any proof would be vacuous."
                    )
                | Unknown reason ->
                    Some(
                        Diagnostic.warning
                            "MOM3120"
                            (wholeFile file)
                            ("the solver cannot decide whether the constants satisfy the ASSUMEs: " + reason)
                    )

            match contradictory with
            | Some d when Diagnostic.isError d -> undecided (problems @ [ d ]) solver.Name solver.Version
            | _ ->
                let ctx =
                    fewPrincipals
                        { ctx with
                            Unnamed = Arithmetic.unnamed ctx solver limit
                        }

                let clusters: Completion.Clusters =
                    {
                        Context = ctx
                        Instances = lazy (Instances.find program deployment)
                    }

                // Where the arithmetic does not express every ASSUME, a cluster shows that they can be true together.
                let contradictory =
                    match contradictory, Arithmetic.unsaid ctx with
                    | None, (_ :: _ as unsaid) when clusters.Instances.Value.IsEmpty ->
                        unmet program file unsaid |> Some
                    | _ -> contradictory

                let results = discharge bench depth clusters

                let orders =
                    Clocks.orders program
                    |> List.map (ClockOrders.discharge solver limit program deployment)

                let all = List.map snd results @ orders

                let warnings =
                    match depth with
                    | Whole when not bench.IsCancelled ->
                        let servesOutsider = Trusted.servesOutsider ctx solver limit
                        let unreachable = Unreachable.unreachable asWritten solver limit servesOutsider

                        // Where nothing is asked at all, that is said instead.
                        if List.isEmpty results then
                            unreachable
                        else
                            let isTrusted = Trusted.isTrusted ctx solver limit
                            let isNeeded (line: Line) : bool = isTrusted line || servesOutsider line

                            unreachable
                            @ unused deployment isNeeded (List.map fst results) unreachable
                            @ RetiredEarly.warnings ctx solver limit
                    | Whole
                    | VerdictAlone -> []

                let sites = Sites.ofProgram program
                let alone = sites |> List.filter (reachesNobody (List.map fst results))
                // Whoever publishes holds its own statement in both systems: there is nothing to prove, and nothing amiss.
                let isAlone =
                    not sites.IsEmpty && alone.Length = sites.Length && not bench.IsCancelled

                let nothing =
                    if isAlone || not all.IsEmpty then
                        alone |> List.filter namesOthers |> List.map aloneHere
                    else
                        [
                            Diagnostic.warning
                                "MOM3123"
                                (wholeFile file)
                                "the program publishes nothing that this deployment carries, so there is nothing to prove"
                        ]

                let is p =
                    all |> List.exists (fun r -> p r.Verdict)

                let outsiders = TrustedConstants.observed program deployment

                let verdict =
                    if is (fun v -> v = Refuted) then
                        DeploymentVerdict.Refuted
                    elif
                        (all.IsEmpty && not isAlone)
                        || contradictory.IsSome
                        || not outsiders.IsEmpty
                        || is (fun v ->
                            match v with
                            | Undecided _ -> true
                            | Proved
                            | Refuted -> false)
                    then
                        DeploymentVerdict.Undecided
                    else
                        DeploymentVerdict.Proved

                {
                    Name = name
                    File = file
                    Verdict = verdict
                    Diagnostics =
                        Diagnostic.sort (problems @ warnings @ nothing @ outsiders @ Option.toList contradictory)
                    Obligations = all
                    Solver = solver.Name
                    SolverVersion = solver.Version
                }

/// A solver, and everything that it has solved: for many deployments of which most say the same. A verdict does not depend on
/// what was verified before.
type Prover(options: Options) =
    // Loading Z3 takes longer than checking a small program, which may have no deployment.
    let solver = lazy (find options.Solver |> Result.map (until options.Cancel))

    let bench =
        lazy
            (solver.Value
             |> Result.map (fun s -> ProofCache.Bench(s, options.Limit, options.Cancel), s, options.Limit))

    /// Resolves a deployment against its program and discharges every obligation. Bad input gives diagnostics; a missing solver
    /// gives a diagnostic and no verdict but undecided.
    member _.Verify(program: Program, file: string, tree: DeploymentTree.Deployment) : DeploymentResult =
        proveWith bench.Value Whole program (file, tree)

    /// The verdicts alone, in less time: proofs without cores, refutations without attacks.
    member _.Judge(program: Program, file: string, tree: DeploymentTree.Deployment) : DeploymentResult =
        proveWith bench.Value VerdictAlone program (file, tree)

    interface System.IDisposable with
        member _.Dispose() =
            if solver.IsValueCreated then
                solver.Value |> Result.iter _.Dispose()

/// One deployment, by a prover of its own.
let verifyDeployment
    (options: Options)
    (program: Program)
    (file: string, tree: DeploymentTree.Deployment)
    : DeploymentResult =
    use prover = new Prover(options)
    prover.Verify(program, file, tree)

/// The files of a proofs directory for a result, the list of them (`obligations.json`) first.
let certificate (program: Program) (r: DeploymentResult) : Certificate.File list =
    let entries =
        r.Obligations
        |> List.map (fun o ->
            let entry: Certificate.Entry =
                {
                    Id = o.Id
                    Code = o.Code
                    Site = o.Record + ", " + o.Transition
                    SiteLine = o.Site.StartLine
                    SiteFile =
                        if o.Site.File = r.File then
                            None
                        else
                            Span.otherFile program.Heading o.Site.File
                    Line =
                        match o.Line with
                        | Some l when l.File <> o.Site.File || o.Code <> "CITE" -> l.StartLine
                        | _ -> 0
                    About = (if o.LineText = "" then o.About else o.LineText)
                    Verdict = verdictText o.Verdict
                    Core = o.Core |> List.map _.Text
                    Assumes = o.Assumes
                    File = o.File
                }

            entry)

    let manifest: Certificate.File =
        {
            Name = "obligations.json"
            Text =
                Certificate.manifest
                    program.Name
                    r.Name
                    (deploymentVerdictText r.Verdict)
                    r.Solver
                    r.SolverVersion
                    entries
        }

    let files: Certificate.File list =
        r.Obligations
        |> List.filter (fun o -> o.File = o.Id + ".smt2")
        |> List.map (fun o -> { Name = o.File; Text = o.Smt })

    manifest :: files
