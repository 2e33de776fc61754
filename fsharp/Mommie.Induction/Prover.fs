/// Proves invariants for every size of a program's roles and every run.
module Mommie.Induction.Prover

open System
open System.Diagnostics
open System.Threading
open Mommie.Core.Model.Tree
open Mommie.Proof.Solver
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Sessions
open Mommie.Induction.Candidates

let private firstTurn: TimeSpan = TimeSpan.FromSeconds 5.0

/// How long the search for one readable counterexample may take.
let private explanationLimit (request: Request) : TimeSpan =
    TimeSpan.FromSeconds(Math.Clamp(request.TimeLimit.TotalSeconds / 10.0, 2.0, 20.0))

/// A claim and the time spent on it.
type private Goal =
    {
        Claim: Claim
        Candidate: Candidate
        Clock: Stopwatch
    }

let private supplyOf
    (problem: Problem)
    (written: Candidate list)
    (lemmas: Lemmas)
    : Supply.Supply =
    match lemmas with
    | Lemmas.Written _ -> Supply.Supply(problem.Theory, written, [], ClauseSearch.Samples(lazy [||]))
    | Lemmas.Stored text ->
        let stored =
            [
                for lemma in StoredLemmas.read problem text ->
                    Candidate(problem.Theory, lemma.Formula, Origin.Stored lemma.Template, lemma.From, 10)
            ]

        Supply.Supply(problem.Theory, written @ stored, [], ClauseSearch.Samples(lazy [||]))
    | Lemmas.Inferred collect ->
        let texts =
            termsOf problem.System
            |> List.collect Terms.symbolsOf
            |> List.filter _.Meaning.IsText
            |> List.distinct

        let samples =
            ClauseSearch.Samples(
                lazy (SampledStates.convert problem.System.Program problem.Universe texts (collect ()))
            )

        let provenance =
            Provenance.lemmasOf problem.System
            |> List.map (fun formula -> Candidate(problem.Theory, formula, Origin.Provenance, "", 28))

        Supply.Supply(problem.Theory, written @ provenance, Supply.searchesOf problem samples, samples)

let private limited (cancel: CancellationToken) (limit: TimeSpan) : CancellationTokenSource =
    let source = CancellationTokenSource.CreateLinkedTokenSource cancel

    if limit.TotalMilliseconds < float Int32.MaxValue then
        source.CancelAfter(max limit TimeSpan.Zero)

    source

/// Cancels a source once the budget has gone by both in the process's CPU time and by the clock, since other threads use CPU too.
let private cancelAfterCpu (budget: TimeSpan) (source: CancellationTokenSource) : IDisposable =
    let usedBefore, clock = Environment.CpuUsage.TotalTime, Stopwatch.StartNew()

    let poll (_: obj | null) : unit =
        try
            if min (Environment.CpuUsage.TotalTime - usedBefore) clock.Elapsed > budget then
                source.Cancel()
        with :? ObjectDisposedException ->
            ()

    new Timer(poll, null, 50, 50)

/// Takes the goals in turns that double in length, so that a hard one cannot use up the time of the others.
let private pursue (problem: Problem) (scheduler: Scheduler.Scheduler) (request: Request) (goals: Goal list) : unit =
    use deadline = limited request.Cancel request.TimeLimit

    let isOpen (goal: Goal) : bool =
        not (scheduler.IsSettled goal.Candidate || deadline.IsCancellationRequested)

    let takeTurn (length: TimeSpan) (goal: Goal) : unit =
        let isAlone = (List.filter isOpen goals).Length = 1
        use turn = limited deadline.Token (if isAlone then TimeSpan.MaxValue else length)
        problem.Stop <- turn.Token
        goal.Clock.Start()

        scheduler.Pursue(
            goal.Candidate,
            fun lemmas ->
                request.Report
                    {
                        Claim = goal.Claim
                        Lemmas = lemmas
                        Queries = problem.Queries
                    }
        )

        goal.Clock.Stop()

    let rec rounds (length: TimeSpan) : unit =
        if List.exists isOpen goals then
            goals |> Seq.filter isOpen |> Seq.iter (takeTurn length)
            rounds (length + length)

    rounds (min firstTurn (max (request.TimeLimit / float (2 * goals.Length + 1)) (TimeSpan.FromMilliseconds 50.0)))

let private conclude
    (problem: Problem)
    (reporter: Verdicts.Reporter)
    (request: Request)
    (goal: Goal)
    : Claim * Verdict * TimeSpan =
    let cancel = request.Cancel

    use source =
        limited
            cancel
            (if goal.Candidate.IsEstablished then
                 TimeSpan.MaxValue
             else
                 explanationLimit request)

    problem.Stop <- source.Token
    goal.Clock.Start()

    let unexplained () : Verdict =
        Verdicts.undecided (
            if cancel.IsCancellationRequested then Obstacle.Interrupted
            elif goal.Candidate.HasFailed then Obstacle.NotInductive
            else Obstacle.OutOfTime
        )

    let verdict =
        try
            if request.Explains || goal.Candidate.IsEstablished then
                reporter.VerdictOf(goal.Claim, goal.Candidate)
            else
                unexplained ()
        with :? OperationCanceledException ->
            unexplained ()

    goal.Claim, verdict, goal.Clock.Elapsed

/// Empty after an interruption. The time limit does not apply.
let private hazards (problem: Problem) (request: Request) : Hazard list =
    use session = new Session(problem)
    problem.Stop <- request.Cancel

    try
        if request.Explains then Hazards.find session else []
    with :? OperationCanceledException ->
        []

let private checkWritten
    (sessions: Session list)
    (request: Request)
    (aids: Aids)
    (judge: Certificates.Judge)
    : Result =
    let problem = sessions.Head.Problem
    let names = request.Claims |> List.map _.Title
    let catalogue = Written.Goals.Catalogue(problem.Theory, names, aids.Refuted)
    let checker = Written.Checking.Checker(sessions, catalogue, judge.Ledger, aids, request)

    let within (limit: TimeSpan) (work: unit -> 'a) : 'a =
        use source = limited request.Cancel limit
        problem.Stop <- source.Token

        try
            work ()
        finally
            problem.Stop <- request.Cancel

    let explaining (find: unit -> Counterexample option) : Counterexample option =
        try
            if request.Explains then
                within (explanationLimit request) find
            else
                None
        with :? OperationCanceledException ->
            None

    problem.Seed <- aids.Seed
    within request.TimeLimit (fun () -> checker.Run names)

    let reporter =
        Written.Conclusions.Reporter(sessions, catalogue, checker, judge, aids.Counterexamples, explaining)

    let verdicts = reporter.Verdicts(request.Claims, aids.Only.IsSome)

    {
        Verdicts = verdicts
        StoredLemmas = StoredLemmas.print []
        Obligations = reporter.Obligations
        Uses = checker.Uses
        Cache = reporter.Cache
        Pending = reporter.Pending verdicts
        Hazards = if aids.Only.IsSome then [] else hazards problem request
    }

let private decide (sessions: Session list) (request: Request) (judge: Certificates.Judge) : Result =
    let problem = sessions.Head.Problem


    let written =
        [
            for invariant in problem.System.Invariants ->
                invariant.Name, Candidate(problem.Theory, invariant.Formula, Origin.Written invariant, "", 32)
        ]

    let supply = supplyOf problem (List.map snd written) request.Lemmas
    let scheduler = Scheduler.Scheduler(problem, supply, sessions)

    let goalOf (claim: Claim) : Goal =
        match claim with
        | Claim.Invariant name ->
            {
                Claim = claim
                Candidate = (Map written)[name]
                Clock = Stopwatch()
            }
        | Claim.NoErrors ->
            {
                Claim = claim
                Candidate = Candidate(problem.Theory, Formulas.yes, Origin.NoErrors, "", 0)
                Clock = Stopwatch()
            }

    let goals = List.map goalOf request.Claims
    pursue problem scheduler request goals
    let reporter = Verdicts.Reporter(sessions, supply, scheduler, judge)
    let verdicts = List.map (conclude problem reporter request) goals

    {
        Verdicts = verdicts
        StoredLemmas = reporter.StoredLemmas
        Obligations = []
        Uses = ""
        Cache = ""
        Pending = []
        Hazards = hazards problem request
    }

/// The invariants that the request names must exist. A program with a proof file needs `Lemmas.Written`.
let prove (solver: ISolver) (written: Program) (request: Request) : Result =
    let lowered =
        match request.Lemmas, written.Proof with
        | Lemmas.Written _, None ->
            { written with
                Proof = Some Mommie.Core.Model.Proofs.bare
            }
        | Lemmas.Written _, Some _
        | _, None -> written
        | _, Some _ -> invalidArg (nameof request) "lemmas are not inferred for a proof file"
        |> Mommie.Core.Semantics.Lowering.forProver

    let problem = Problem(solver, Translate.systemOf lowered, Interruption.Signal request.Cancel)
    // fsharplint:disable-next-line RedundantNewKeyword
    let sessions = List.init (max 1 request.Workers) (fun _ -> new Session(problem))

    let refuse (obstacle: Obstacle) : Result =
        {
            Verdicts =
                [
                    for claim in request.Claims -> claim, Verdicts.undecided obstacle, TimeSpan.Zero
                ]
            StoredLemmas = StoredLemmas.print []
            Obligations = []
            Uses = ""
            Cache = ""
            Pending = []
            Hazards = []
        }

    let isContradictory (_: Claim, verdict: Verdict, _: TimeSpan) : bool =
        match verdict with
        | Verdict.Undecided failure -> failure.Obstacle.IsContradictory
        | Verdict.Proved _ -> false

    /// A contradiction that no proof uses is only found here, so the budget is CPU time, of which a busy machine takes nothing.
    let consistency (budget: TimeSpan) : Result<Consistency.Evidence, Obstacle> =
        use patience = limited request.Cancel request.TimeLimit
        use _ = cancelAfterCpu budget patience
        Consistency.check sessions.Head patience.Token

    let uses (doubtful: Premise list) (_: Claim, verdict: Verdict, _: TimeSpan) : bool =
        match verdict with
        | Verdict.Proved proof -> proof.Needs |> List.exists (fun premise -> List.contains premise doubtful)
        | Verdict.Undecided _ -> false

    /// A proof stands if the premises that it uses have an instance. The search gets the whole time limit only if one depends on it.
    let withhold (doubtful: Premise list) (result: Result) : Result =
        if not (List.exists (uses doubtful) result.Verdicts) then
            result
        else
            problem.Stop <- request.Cancel

            match consistency request.TimeLimit with
            | Error obstacle -> refuse obstacle
            | Ok evidence ->
                let judge (claim: Claim, _: Verdict, time: TimeSpan as found) : Claim * Verdict * TimeSpan =
                    if uses evidence.Doubtful found then
                        claim, Verdicts.undecided Obstacle.NoInstanceFound, time
                    else
                        found

                { result with
                    Verdicts = List.map judge result.Verdicts
                    Cache = ""
                }

    let attempt (evidence: Consistency.Evidence) : Result =
        let judge (aids: Aids) : Certificates.Judge =
            {
                Ledger = Theorems.Ledger(problem.Theory, aids.Given, aids.Salt)
                Instance = List.map snd evidence.Model.Premises @ evidence.Model.Assertions
            }

        let result =
            match request.Lemmas with
            | Lemmas.Written aids -> checkWritten sessions request aids (judge aids)
            | _ -> decide sessions request (judge unaided)

        // A contradiction that one proof has found makes the others vacuous too.
        if List.exists isContradictory result.Verdicts then
            refuse Obstacle.Contradictory
        else
            withhold evidence.Doubtful result

    try
        try
            match lowered.Refusals with
            | refusal :: _ -> refuse (Obstacle.Unsupported refusal.Message)
            | [] ->
                match consistency (min (request.TimeLimit / 4.0) (TimeSpan.FromSeconds 10.0)) with
                | Ok evidence -> attempt evidence
                | Error obstacle -> refuse obstacle
        with :? OperationCanceledException ->
            refuse Obstacle.Interrupted
    finally
        sessions |> List.iter _.Discard()
