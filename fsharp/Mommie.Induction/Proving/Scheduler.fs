/// Proves a candidate and whatever its proof relies on, on several threads.
///
/// This is Houdini, driven by the goal: a duty may assume any candidate that has not failed, and those that it needs
/// are proved in turn. When a candidate fails, the duties that relied on it are tried again.
module internal Mommie.Induction.Scheduler

open System
open System.Collections.Generic
open System.Threading
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Obligations
open Mommie.Induction.Sessions
open Mommie.Induction.Instantiation
open Mommie.Induction.Candidates

/// Large instances have fewer arithmetic coincidences, and room for every principal that a proof names.
let generousSizes (system: TransitionSystem) : Term list =
    [
        for role in system.Program.Roles -> atMost (number 40L) (Vocabulary.roleSize role.Name)
        for bound in system.Axioms |> List.collect (_.Formula >> subterms) do
            if bound.Op.IsAtLeast && symbolsOf bound |> List.exists _.Meaning.IsByzantine then
                yield atMost (number 12L) bound.Arguments[1]
    ]

/// The state before the initial one satisfies no invariant.
let resourcesFor (duty: Duty) (available: Resource<Candidate> list) : Resource<Candidate> list =
    if duty.Step.Name.IsNone then deepening [] else available

/// The induction hypothesis.
let itself (candidate: Candidate) : Resource<Candidate> =
    Hypotheses(1, fun _ -> if candidate.Origin.IsNoErrors then [] else [ candidate ])

/// How hard to try a duty. A false lemma takes the whole effort to fail, so the first attempts are modest.
type private Effort = { Rounds: int; HighestCost: int }

let private efforts: Effort[] =
    [|
        { Rounds = 80; HighestCost = 32 }
        { Rounds = 200; HighestCost = 36 }
        { Rounds = 400; HighestCost = 46 }
    |]

/// A candidate stays failed at efforts up to the level.
type private Failure =
    {
        Duty: Duty
        Level: int
        SolverError: string option
    }

[<RequireQualifiedAccess>]
type private Job =
    /// against the samples
    | Test of Candidate
    | Prove of Candidate * Duty

[<Sealed>]
type Scheduler(problem: Problem, supply: Supply.Supply, sessions: Session list) =
    let gate = obj ()
    let proofs = Dictionary<Duty, GroundProof<Candidate>>(HashIdentity.Reference)
    let running = HashSet<Job>()
    /// how many samples a clause is known to satisfy
    let tested = Dictionary<Candidate, int>()
    let failures = Dictionary<Candidate, Failure>()
    let highest = efforts.Length - 1
    let mutable level = 0
    let preferred = generousSizes problem.System

    let supportOf (duty: Duty) : Candidate list option =
        match proofs.TryGetValue duty with
        | true, proof when proof.Hypotheses |> List.forall (fun (used, _) -> not used.HasFailed) ->
            Some(List.map fst proof.Hypotheses)
        | _ -> None

    /// The goal and what it relies on so far, breadth first.
    let neededBy (goal: Candidate) : Candidate list =
        let found, seen = ResizeArray [ goal ], HashSet [ goal ]
        let mutable index = 0

        while index < found.Count do
            found.AddRange(
                found[index].Duties
                |> List.choose supportOf
                |> List.concat
                |> List.filter seen.Add
            )

            index <- index + 1

        List.ofSeq found

    let openDuties (needed: Candidate list) : (Candidate * Duty) seq =
        seq {
            for candidate in needed do
                for duty in candidate.Duties do
                    if (supportOf duty).IsNone then
                        candidate, duty
        }

    /// Candidates whose duties are all proved from each other stay true whatever becomes of the goal.
    let rec establish (candidates: Candidate list) : unit =
        let inside = HashSet candidates

        let isClosed (candidate: Candidate) : bool =
            candidate.Duties
            |> List.forall (
                supportOf
                >> Option.exists (List.forall (fun used -> used.IsEstablished || inside.Contains used))
            )

        match List.filter isClosed candidates with
        | closed when closed.Length < candidates.Length -> establish closed
        | closed ->
            for candidate in closed do
                candidate.IsEstablished <- true
                failures.Remove candidate |> ignore

    let isUntested (candidate: Candidate) : bool =
        candidate.Origin.IsSearched
        && not candidate.IsEstablished
        && tested.GetValueOrDefault(candidate, 0) < supply.Samples.Count

    /// A clause meets all samples before any proof of it is tried, and again when there are more.
    let jobsFor (needed: Candidate list) : Job seq =
        Seq.append (needed |> Seq.filter isUntested |> Seq.map Job.Test) (Seq.map Job.Prove (openDuties needed))

    /// Waits while only other threads have work.
    let rec take (goal: Candidate) (report: int -> unit) : Job option =
        let needed = neededBy goal
        establish (needed |> List.filter (fun found -> not (found.IsEstablished || found.HasFailed)))

        for candidate in supply.All do
            candidate.IsNeeded <- List.contains candidate needed

        report (needed.Length - 1)

        match jobsFor needed |> Seq.tryFind (running.Contains >> not) with
        | _ when goal.HasFailed || goal.IsEstablished || problem.Stop.IsCancellationRequested -> None
        | Some job ->
            running.Add job |> ignore
            Some job
        | None ->
            Monitor.Wait gate |> ignore
            take goal report

    let weaken (candidate: Candidate) (duty: Duty) (reply: Reply<Candidate>) : unit =
        match candidate.Origin, reply with
        | Origin.Searched(search, literals), Satisfied(model, _) ->
            search.Weaken(literals, Some(model.Structure, substitute duty.Names >> after duty.Step))
        | Origin.Searched(search, literals), _ -> search.Weaken(literals, None)
        | _ -> ()

    let fail (candidate: Candidate) (failure: Failure) : unit =
        lock gate (fun () ->
            // A test that was under way cannot undo a proof: a sample may lack a value that the clause reads.
            if not candidate.IsEstablished then
                failures[candidate] <- failure
                candidate.HasFailed <- true)

    /// Most duties need no hypothesis but the candidate itself.
    let decide (session: Session) (isGoal: bool) (candidate: Candidate) (duty: Duty) : Reply<Candidate> =
        let askWith (rounds: int) (resources: Resource<Candidate> list) : Reply<Candidate> =
            ask
                session
                { question (Mommie.Induction.Facts.Subject.Duty(duty, [])) (resourcesFor duty resources) with
                    Rounds = rounds
                    Preferred = preferred
                    Observed = List.map snd duty.Names
                }

        let most = efforts[highest].Rounds

        match askWith (if duty.Step.Name.IsNone then most else 20) (deepeningTo 2 [ itself candidate ]) with
        | Satisfied _
        | TooLarge when duty.Step.Name.IsSome ->
            askWith
                (if isGoal then most else efforts[level].Rounds)
                (supply.Resources(duty.Step.Name.Value, efforts[level].HighestCost)
                 @ (if isGoal then
                        [ Guessed(Structures.Guessing.Matches, 2); Extensionality; Coincidences ]
                    else
                        []))
        | reply -> reply

    let perform (session: Session) (isGoal: bool) (candidate: Candidate) (duty: Duty) : unit =
        let reply = decide session isGoal candidate duty

        match reply with
        | Refuted proof -> lock gate (fun () -> proofs[duty] <- proof)
        | SolverError reason ->
            fail
                candidate
                {
                    Duty = duty
                    Level = highest
                    SolverError = Some reason
                }
        | _ ->
            weaken candidate duty reply

            fail
                candidate
                {
                    Duty = duty
                    Level = (if duty.Step.Name.IsNone then highest else level)
                    SolverError = None
                }

    let test (candidate: Candidate) : unit =
        let known, count =
            lock gate (fun () -> tested.GetValueOrDefault(candidate, 0), supply.Samples.Count)

        match candidate.Origin with
        | Origin.Searched(search, literals) when search.IsRefuted(literals, known) ->
            fail
                candidate
                {
                    Duty = candidate.Duties.Head
                    Level = highest
                    SolverError = None
                }
        | _ -> lock gate (fun () -> tested[candidate] <- count)

    /// The lowest level at which the goal has not failed. Without a search, more effort costs little.
    let levelFor (goal: Candidate) : int =
        match failures.TryGetValue goal with
        | true, failure -> failure.Level + 1
        | _ -> if supply.CanSearch then 0 else highest

    let setLevel (next: int) : unit =
        if next <> level then
            supply.Reconsider()

        level <- next

        for KeyValue(candidate, failure) in failures do
            candidate.HasFailed <- failure.Level >= next && not candidate.IsEstablished

    let rec work (goal: Candidate) (report: int -> unit) (session: Session) : unit =
        match lock gate (fun () -> take goal report) with
        | None -> ()
        | Some job ->
            try
                try
                    match job with
                    | Job.Test candidate -> test candidate
                    | Job.Prove(candidate, duty) -> perform session (candidate = goal) candidate duty

                    if not problem.Stop.IsCancellationRequested then
                        supply.Samples.Replenish()
                with :? OperationCanceledException ->
                    ()
            finally
                lock gate (fun () ->
                    running.Remove job |> ignore
                    Monitor.PulseAll gate)

            work goal report session

    /// Whether the goal is established, or has failed at the highest effort.
    member _.IsSettled(goal: Candidate) : bool =
        goal.IsEstablished || levelFor goal > highest

    /// Works on a goal until it is settled or the problem is stopped.
    member this.Pursue(goal: Candidate, report: int -> unit) : unit =
        while not (this.IsSettled goal || problem.Stop.IsCancellationRequested) do
            setLevel (levelFor goal)
            onEach sessions (work goal report)

    /// Of an established goal: the goal and all its lemmas, with the proofs of their duties.
    member _.ProofOf(goal: Candidate) : (Candidate * (Duty * GroundProof<Candidate>) list) list =
        [
            for candidate in neededBy goal -> candidate, [ for duty in candidate.Duties -> duty, proofs[duty] ]
        ]

    /// The duty at which a candidate failed, with the solver's error if that was the cause.
    member _.FailureOf(candidate: Candidate) : (Duty * string option) option =
        match failures.TryGetValue candidate with
        | true, failure -> Some(failure.Duty, failure.SolverError)
        | _ -> None
