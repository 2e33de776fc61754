/// Checks the obligations of some goals, and of every goal that they turn out to use.
module internal Mommie.Induction.Written.Checking

open System
open System.Collections.Concurrent
open System.Collections.Generic
open System.Diagnostics
open Mommie.Induction
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Induction.Sessions
open Mommie.Induction.Written.Goals
open Mommie.Induction.Written.Discharge

/// The goals that an obligation's proof assumes; None if it has no proof.
let usesOf (status: Status) : string list option =
    match status with
    | Status.Holds used
    | Status.Unchanged used -> Some used
    | _ -> None

/// The state of one run.
[<Sealed>]
type Checker(sessions: Session list, catalogue: Catalogue, ledger: Theorems.Ledger, aids: Aids, request: Request) =
    let problem: Problem = sessions.Head.Problem
    let goals = Dictionary<string, Goal>()
    let outcomes = ConcurrentDictionary<Task, Outcome>(HashIdentity.Reference)
    let times = ConcurrentDictionary<string, TimeSpan>()
    let recorded = Records.readUses aids.Uses
    let cache = Cache.read aids.Cache

    let dutiesOf (task: Task) : Obligations.Duty list = task.Cases.Value |> List.map _.Duty

    let recordedFor (task: Task) : string list =
        [ task.StepName; StepNames.short task.StepName ]
        |> List.tryPick (fun step -> recorded.TryFind(task.Goal, step))
        |> Option.defaultValue []

    /// An earlier proof stands if the task may still assume each formula that it used.
    let remembered (task: Task) : Outcome option =
        let available =
            task.Itself @ List.concat task.Tiers @ List.collect _.Facts task.Cases.Value

        (if cache.IsEmpty then
             None
         else
             ledger.Recall(cache, dutiesOf task, available |> List.map _.Source |> List.distinct))
        |> Option.map (fun sources ->
            let used =
                [ for source in sources -> available |> List.find (fun h -> h.Source = source) ]

            let names = List.map nameOf used @ List.collect _.Assumed task.Cases.Value

            {
                Status = Status.Unchanged(List.except [ task.Goal ] names)
                Used = used
                Sections = []
                Stuck = None
            })

    let timed (task: Task) (work: unit -> Outcome) : Outcome option =
        let clock = Stopwatch.StartNew()

        try
            try
                problem.Stop.ThrowIfCancellationRequested()
                Some(work ())
            with :? OperationCanceledException ->
                None
        finally
            times.AddOrUpdate(task.Goal, clock.Elapsed, fun _ earlier -> earlier + clock.Elapsed)
            |> ignore

    let onAll (tasks: Task list) (work: Session -> Task -> unit) : unit =
        let queue = ConcurrentQueue tasks

        let rec drain (session: Session) : unit =
            match queue.TryDequeue() with
            | true, task ->
                request.Report
                    {
                        Claim = Claim.Invariant task.Goal
                        Lemmas = goals.Count
                        Inductive = 0
                        Proved = []
                        Queries = outcomes.Count
                    }

                work session task
                drain session
            | _ -> ()

        onEach sessions drain

    let unchecked () : Outcome =
        let why =
            if request.Cancel.IsCancellationRequested then
                Obstacle.Interrupted
            else
                Obstacle.OutOfTime

        {
            Status = Status.NotChecked why
            Used = []
            Sections = []
            Stuck = None
        }

    let check (session: Session) (task: Task) : unit =
        outcomes[task] <-
            timed task (fun () ->
                remembered task
                |> Option.defaultWith (fun () -> discharge session (recordedFor task) Set.empty task))
            |> Option.defaultWith unchecked

    let usedBy (goal: Goal) : string list =
        (catalogue.Implicit |> List.except [ goal.Title ])
        @ (goal.Tasks
           |> List.choose (fun task -> usesOf outcomes[task].Status)
           |> List.concat)
        |> List.distinct

    let isVacuous (task: Task) : bool =
        outcomes[task].Sections |> List.exists _.IsVacuous

    let isOpen (goal: Goal) : bool =
        goal.Tasks |> List.exists (fun task -> (usesOf outcomes[task].Status).IsNone)

    let rec reach (names: string list) : unit =
        let added =
            [
                for name in List.distinct names do
                    if not (goals.ContainsKey name) then
                        let goal = catalogue.GoalOf name

                        goals[name] <-
                            { goal with
                                Tasks =
                                    goal.Tasks
                                    |> List.filter (fun task -> aids.Only |> Option.forall ((|>) task.StepName))
                                    |> List.filter (fun _ ->
                                        aids.Given |> List.forall (fun given -> given.Claim.Title <> name))
                            }

                        goals[name]
            ]

        onAll (List.collect _.Tasks added) check

        if not added.IsEmpty && aids.Only.IsNone then
            reach (List.collect usedBy added)

    let closure (name: string) : string list =
        let found = ResizeArray [ name ]
        let mutable index = 0

        while index < found.Count do
            found.AddRange(usedBy goals[found[index]] |> List.filter (found.Contains >> not))
            index <- index + 1

        List.ofSeq found

    /// The search may have picked an open lemma where others suffice. A recorded or hinted choice is deliberate.
    let rec avoid (excluded: Set<string>) : unit =
        let failing =
            excluded
            + Set
                [
                    for goal in goals.Values do
                        if isOpen goal then
                            goal.Title
                ]

        let isAvoidable (task: Task) : bool =
            let chosen =
                outcomes[task].Used
                |> List.filter _.Origin.IsWritten
                |> List.map nameOf
                |> List.except (task.Goal :: recordedFor task)

            not task.IsHinted
            && not (failing.Contains task.Goal)
            && List.exists (fun name -> failing.Contains name && not (excluded.Contains name)) chosen

        let retry (session: Session) (task: Task) : unit =
            for outcome in Option.toList (timed task (fun () -> discharge session [] failing task)) do
                if outcome.Status.IsHolds then
                    outcomes[task] <- outcome

        if failing <> excluded then
            onAll (goals.Values |> Seq.collect _.Tasks |> Seq.filter isAvoidable |> List.ofSeq) retry
            reach (goals.Values |> List.ofSeq |> List.collect usedBy)
            avoid failing

    /// Checks the goals. It returns when the problem is stopped, too.
    member _.Run(names: string list) : unit =
        reach names

        if aids.Only.IsNone then
            avoid Set.empty

    /// The goals that were checked, in the order of the proof.
    member _.Goals: Goal list =
        catalogue.Names
        |> List.filter goals.ContainsKey
        |> List.map (fun name -> goals[name])

    member _.OutcomeOf(task: Task) : Outcome = outcomes[task]
    member _.IsOpen(goal: Goal) : bool = isOpen goal
    member _.IsVacuous(goal: Goal) : bool = List.exists isVacuous goal.Tasks
    member _.UsedBy(goal: Goal) : string list = usedBy goal

    member _.TimeOf(goal: Goal) : TimeSpan =
        times.GetOrAdd(goal.Title, TimeSpan.Zero)

    /// The goal and all that it rests on.
    member _.Closure(goal: Goal) : Goal list =
        closure goal.Title |> List.map (fun name -> goals[name])

    /// The record of uses. An obligation without a proof in this run keeps its line.
    member _.Uses: string =
        Records.printUses
            [
                for name in catalogue.Names do
                    let fresh =
                        [
                            for task in (if goals.ContainsKey name then goals[name].Tasks else []) do
                                if (usesOf outcomes[task].Status).IsSome then
                                    task.StepName,
                                    outcomes[task].Used
                                    |> List.filter (fun h -> not (List.contains h task.Itself))
                                    |> List.map nameOf
                                    |> List.distinct
                                    |> List.sort
                        ]

                    let isReplaced (step: string) : bool =
                        fresh
                        |> List.exists (fun (other, _) -> step = other || step = StepNames.short other)

                    let kept =
                        [
                            for KeyValue((goal, step), used) in recorded do
                                if goal = name && not (isReplaced step) then
                                    step, used
                        ]

                    for step, used in List.sortBy fst (fresh @ kept) -> (name, step), used
            ]

    /// The cache, with the obligations that have passed the final check.
    member _.Cache: string =
        let entries =
            [
                for task in goals.Values |> Seq.collect _.Tasks do
                    // The next run has to find a contradiction again.
                    if (usesOf outcomes[task].Status).IsSome && not (isVacuous task) then
                        yield! Option.toList (ledger.Remember(dutiesOf task))
            ]

        // Earlier entries stay, up to a limit, so that undoing a change costs nothing.
        Cache.print (Map((if cache.Count > 20_000 then [] else Map.toList cache) @ entries))

    /// The cache as it was before this run.
    member _.EarlierCache: string = aids.Cache
