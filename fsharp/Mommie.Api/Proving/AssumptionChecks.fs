/// What the assumptions of a proof have to meet: some role sizes and constants satisfy them, and so does every given deployment.
module internal Mommie.Api.AssumptionChecks

open System
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Proof
open Mommie.Induction
open Mommie.Api.ProofJobs

type private Operator = Mommie.Core.Syntax.Tree.BinaryOp

let private longestSearch: TimeSpan = TimeSpan.FromMinutes 1.0

/// Has the prover decide whether ASSUME, FAULTS and `facts` imply a condition on role sizes and constants.
let private ask
    (job: Job, solver: Solver.ISolver)
    (program: Program)
    (facts: Expr list)
    (condition: Expr)
    : Outcome.Result =
    let name = "Assumed"

    let claim: Property =
        {
            Name = name
            IsInvariant = true
            Formula = condition
            Monitor = None
            Fair = []
            Timely = []
            Doc = []
            Span = condition.Span
        }

    let declarations: Program =
        { program with
            Assumptions = List.distinct (program.Assumptions @ facts)
            Restarts = []
            Links = []
            Clock = noClock
            Nodes = []
            Properties = [ claim ]
            Reachables = []
            Scenarios = []
            Models = []
            Proof = None
            Pursued = []
        }

    let request: Outcome.Request =
        {
            Claims = [ Claims.Claim.Invariant name ]
            Lemmas = Outcome.Lemmas.Written Outcome.unaided
            Refuted = []
            TimeLimit = min longestSearch (Outcome.allowance job.Options.TimeLimit)
            Workers = 1
            Explains = false
            Cancel = job.Cancel
            Report = ignore
        }

    Prover.prove solver declarations request

let private isProved (result: Outcome.Result) : bool =
    not (ProofAttempts.proofsOf result).IsEmpty

let private isContradictory (result: Outcome.Result) : bool =
    ProofAttempts.failuresOf result
    |> List.exists (fun (_, failure) -> failure.Obstacle.IsContradictory)

/// The error if nothing satisfies the assumptions, or the warning if that is not known. Either way, no proof may be attempted.
let unsatisfied (job: Job) (solver: Solver.ISolver) : Diagnostic option =
    let hasInstance () : bool =
        not (Mommie.Checking.Refutation.writtenModels job.Alone).IsEmpty
        || not (Seq.isEmpty (Mommie.Checking.Refutation.smallModels job.Cancel job.Alone))

    // A proof may also assume that no bound of FAULTS is negative, and that no quorum is empty.
    let premises = Mommie.Checking.Refutation.premises job.Alone

    let given (facts: Expr list) : Outcome.Result =
        ask (job, solver) job.Alone facts (Build.truth true)

    match List.rev job.Assumed with
    | [] when premises.IsEmpty -> None
    | _ when hasInstance () -> None
    // The prover itself reports ASSUMEs that contradict each other.
    | [] when isContradictory (given premises) && not (isContradictory (given [])) ->
        Diagnostic.error
            "MOM3204"
            (Load.wholeFile job.Source.Path)
            "ASSUME forces a quorum size below 1 or a negative bound in FAULTS, so a proof would be vacuous"
        |> Diagnostic.withMend "Correct the ASSUME, or the size that depends on it."
        |> Some
    | [] -> None
    | last :: others ->
        let result = given premises

        let subject =
            if others.IsEmpty then
                "this assumption"
            else
                "these assumptions"

        let conditions =
            $"{subject} together with ASSUME, FAULTS and quorum sizes of at least 1"

        let withOthers (d: Diagnostic) : Diagnostic option =
            List.rev others
            |> List.fold (fun d other -> Diagnostic.withRelated other.Place "also assumed" d) d
            |> Some

        if isProved result && result.Doubtful.IsEmpty then
            None
        elif isContradictory result then
            Diagnostic.error
                "MOM3204"
                last.Place
                $"no role sizes and constants satisfy {conditions}, so a proof would be vacuous"
            |> Diagnostic.withMend "Correct or remove the assumption."
            |> withOthers
        else
            Diagnostic.warning
                "MOM3204"
                last.Place
                $"nothing is proved: the prover found no role sizes and constants that satisfy {conditions}"
            |> Diagnostic.withMend "Correct the assumption, or declare a MODEL whose constants satisfy it."
            |> withOthers

/// The constants that an expression reads, through FUNCTIONs too.
let rec private constantsOf (program: Program) (e: Expr) : string list =
    [
        for part in Walk.all e do
            match part.Node with
            | Constant name -> yield name
            | CallFunction(name, _) -> yield! constantsOf program (program.FindFunction name).Body
            | _ -> ()
    ]
    |> List.distinct

let rec private isWithin (program: Program) (role: string) (own: string) : bool =
    own = role
    || (program.FindRole own).Parent |> Option.exists (isWithin program role)

/// Whether the condition is true in every cluster of the deployment, or false in every one. None if neither is shown.
let private truthIn
    (job: Job, solver: Solver.ISolver)
    (program: Program, deployment: Deployment.Deployment)
    (condition: Expr)
    : bool option =
    let comparedWithNamed (op: Operator) (role: Role) : Expr =
        let named =
            deployment.Atoms
            |> List.filter (fun atom -> Option.exists (isWithin program role.Name) atom.Role)

        let members = Build.make (TSet(TRole role.Name)) (RoleSet role.Name)
        Build.test op (Build.countOf members) (Build.integer (int64 named.Length))

    // The prover has no names for principals and opaque values. Fewer facts imply less, so it is safe to leave those out.
    let facts =
        [
            for role in program.Roles do
                comparedWithNamed Operator.GreaterEqual role
            for constant in program.Constants do
                for binding in deployment.Bindings |> List.filter (fun b -> b.Constant = constant.Name) do
                    if
                        not (
                            binding.Expression
                            |> Walk.exists (fun e -> e.Node.IsPrincipalAtom || e.Node.IsOpaqueAtom)
                        )
                    then
                        Build.test Operator.Equal (Build.make constant.Type (Constant constant.Name)) binding.Expression
        ]

    let follows (claim: Expr) : bool =
        isProved (ask (job, solver) program facts claim)

    // `closed` are the roles that have no members but the named ones.
    let evaluated (closed: Role list) : bool option =
        match deployment.Evaluator.Worth (Set.ofList [ for role in closed -> role.Name ]) None condition with
        | Deployment.Worth.Truth truth -> Some truth
        | Deployment.Worth.Undefined _ -> Some false
        | Deployment.Worth.Open
        | Deployment.Worth.Integer _
        | Deployment.Worth.Other -> None

    match evaluated [] with
    | Some truth -> Some truth
    | None when follows condition -> Some true
    | None when follows (Build.negation condition) -> Some false
    | None -> evaluated (program.Roles |> List.filter (comparedWithNamed Operator.LessEqual >> follows))

let private uncoveredBy
    (job: Job, solver: Solver.ISolver)
    (program: Program, deployment: Deployment.Deployment)
    (condition: Expr)
    : Diagnostic option =
    let shown = Mommie.Core.Semantics.Show.expr program condition
    let read = constantsOf program condition

    let bound =
        deployment.Bindings |> List.filter (fun b -> List.contains b.Constant read)

    let unbound = List.except [ for b in bound -> b.Constant ] read
    let file = Load.wholeFile deployment.File

    match truthIn (job, solver) (program, deployment) condition with
    | Some true -> None
    | Some false ->
        let place = List.tryLast bound |> Option.fold (fun _ b -> b.Span) file

        Diagnostic.error
            "MOM8116"
            place
            $"the program is proved only given `{shown}`, which this deployment contradicts"
        |> Diagnostic.withMend "Change the deployment so that the assumption holds, or prove the claims without it."
        |> Some
    | None ->
        let fix =
            match condition.Node, unbound with
            | Constant name, _ -> $"Add `{name} = TRUE;` under [Constants]"
            | _, [] -> "Name enough members under [Principals], or bind the constants that fix their number"
            | _ ->
                "Bind "
                + String.concat " and " [ for name in unbound -> $"`{name}`" ]
                + " under [Constants]"

        Diagnostic.error
            "MOM8116"
            file
            $"the program is proved only given `{shown}`, which is not known to hold in every cluster of this deployment"
        |> Diagnostic.withMend $"{fix}. Or write `ASSUME {shown};` in the program, which no cluster can then break."
        |> Some

/// An error for each conjunct of an assumption that one of the options' deployments does not imply.
let uncovered (job: Job) (solver: Solver.ISolver) : Diagnostic list =
    let conditions = job.Assumed |> List.collect (_.Condition >> Walk.conjuncts)

    [
        if not conditions.IsEmpty && job.Options.Deployments.Count > 0 then
            // The job's own programs have the assumptions, which would imply themselves.
            let program = Option.get (Load.withoutFixes job.Source).Program

            for source in job.Options.Deployments do
                let resolved, problems =
                    match Deployments.load program source with
                    | Some(_, tree), _ -> Mommie.Proof.Proof.resolve program (source.Path, tree)
                    | None, errors -> None, errors

                match resolved with
                | Some(deployment, _) ->
                    yield! conditions |> List.choose (uncoveredBy (job, solver) (program, deployment))
                | None -> yield! List.filter Diagnostic.isError problems
    ]
