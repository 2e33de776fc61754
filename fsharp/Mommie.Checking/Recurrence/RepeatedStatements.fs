/// Warns where a node publishes a statement again, and a second use of it would change a receiver.
///
/// The pool is a set and an instance fires once, so a MODEL counts two equal withdrawals as one. Random walks on the reference machine
/// note each PUBLISH that repeats a statement to some receiver. From then on, they run that receiver's transitions as if nothing had
/// fired, and look for an instance that has fired, uses the statement and has an effect.
///
/// The walks have a budget, so they can miss a repetition. They serve warnings only, and no verdict depends on them.
module internal Mommie.Checking.Recurrence.RepeatedStatements

open System.Collections.Generic
open System.Threading
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Checking

/// A statement that its issuer has published to a receiver for the second time.
[<NoEquality; NoComparison>]
type private Repeat =
    {
        Site: Publish
        /// the step that repeated it
        By: StepId
        Issuer: Value
        Content: Value
        Receiver: Value
    }

/// A successor, with what its step used and repeated.
[<NoEquality; NoComparison>]
type private Fired =
    {
        After: State
        Uses: Used list
        Repeats: Repeat list
    }

/// The reference machine, which notes repetitions and counts its work.
[<Sealed>]
type private Stepper(plan: Plan.Plan) =
    let started: Start.Started = Start.again plan
    let published = List<View * Value>()
    let repeated = List<StepId -> Repeat>()
    let mutable work: int = 0

    let observe (site: Publish) (ctx: Context) (statement: Value) : unit =
        // A FOREACH is run in several orders, each on a copy of the state. Those are no repetitions.
        let inBody: Value list =
            [
                for view, earlier in published do
                    if obj.ReferenceEquals(view, ctx.State) then
                        earlier
            ]

        let issuer, content = Pool.issuer statement, Pool.record statement

        // Equal messages count.
        let earlierOnes =
            if Mommie.Core.Model.Links.isLinked plan.Program site.RecordType then
                Seq.empty
            else
                Seq.append ctx.Before[ctx.World.PublishedAt[site.RecordType]].Items inBody

        for earlier in earlierOnes do
            if
                Value.Same(Pool.issuer earlier, issuer)
                && Value.Same(Pool.record earlier, content)
            then
                for receiver in
                    (Pool.verifiers statement).Items
                    |> Array.filter (contains (Pool.verifiers earlier)) do
                    repeated.Add(fun step ->
                        {
                            Site = site
                            By = step
                            Issuer = issuer
                            Content = content
                            Receiver = receiver
                        })

        published.Add(ctx.State, statement)

    do
        started.Compiler.ObservePublish <-
            fun _ site ->
                [
                    if started.World.Records[site.RecordType].Origin.IsDeclared then
                        observe site
                ]

    let machine = Machine started

    do machine.Tracing <- true

    member _.Started: Start.Started = started
    member _.Moves: StepId[] = machine.Moves
    member _.Work: int = work

    /// The first few successors by the move.
    member _.Successors(state: State, move: StepId) : Fired list =
        let found = List<Fired>()

        let visit (step: StepId) (next: View) (failure: Failure option) : unit =
            match next with
            | :? Plain as plain when failure.IsNone ->
                found.Add
                    {
                        After = Array.copy plain.Values
                        Uses = List.ofSeq machine.Context.Used
                        Repeats = [ for repeat in repeated -> repeat step ]
                    }
            | _ -> ()

            published.Clear()
            repeated.Clear()
            machine.Enough <- found.Count >= 16

        machine.Move(move, Plain state, ViewVisit visit)
        work <- work + 1 + found.Count
        List.ofSeq found

let private transitionOf (world: World) (move: StepId) : Transition =
    world.Instances[move.Instance].Plan.Transitions[move.Transition].Transition

/// Whether the move remembers its instances, and waits for statements of the type. Any other fires as often with one copy as with two.
let private consumes (world: World) (record: string) (move: StepId) : bool =
    move.Kind.IsTransition
    && world.Instances[move.Instance].Fired[move.Transition] >= 0
    && (transitionOf world move).When |> List.exists (Views.matches record)

let private isOf (used: Used) (repeat: Repeat) : bool =
    Value.Same(used.Issuer, repeat.Issuer) && Value.Same(used.Value, repeat.Content)

/// Whether an instance of the receiver's move that has fired would change something if it used the repeated statement again.
let private wouldChange (stepper: Stepper) (state: State) (all: Repeat list) (repeat: Repeat) (move: StepId) : bool =
    let world = stepper.Started.World
    let node, record = world.Instances[move.Instance], repeat.Site.RecordType
    let fired: int = node.Fired[move.Transition]

    let observable: int list =
        [
            for index, variable in List.indexed node.Plan.Node.Variables do
                if not (Learnable.isAdded variable) then
                    node.Base + index
        ]
        @ List.filter (fun place -> place >= 0) [ node.History ]
        @ List.ofSeq world.PublishedAt.Values

    let isRepeated (used: Used) : bool =
        used.Lie
        || all
           |> List.exists (fun r -> isOf used r && Value.Same(r.Receiver, node.Principal))

    let counts (next: Fired) : bool =
        let uses = next.Uses |> List.filter (fun used -> used.Record = record)

        subset next.After[fired] state[fired]
        && uses |> List.exists (fun used -> isOf used repeat)
        // A second copy from one issuer makes no second quorum.
        && (Causes.countsIssuers (transitionOf world move) record
            || List.forall isRepeated uses)
        && observable
           |> List.exists (fun place -> not (Value.Same(next.After[place], state[place])))

    let forgetful: State =
        state
        |> Array.mapi (fun place value ->
            if place = fired || place = node.Retired then
                emptySet
            else
                value)

    state[fired].Items.Length > 0
    && List.exists counts (stepper.Successors(forgetful, move))

/// Whether a timeout repeats the statement.
let private isRetry (world: World) (repeat: Repeat) : bool =
    repeat.By.Kind.IsTransition && (transitionOf world repeat.By).Delay.IsSome

/// `isImmediate`: the receiver would act on the copy in the very state in which it is published.
let private warning (world: World) (repeat: Repeat) (isImmediate: bool) (receiving: StepId) : Diagnostic =
    let record, sender =
        repeat.Site.RecordType, world.Instances[repeat.By.Instance].Plan

    let receiver = transitionOf world receiving

    let name: string =
        if repeat.By.Kind.IsTransition then
            (transitionOf world repeat.By).Name
        else
            "INIT"

    // Publishing again does send something after a RETIRE or a restart, or with a CITING.
    let sendsNothing: bool =
        repeat.Site.Citing.IsEmpty
        && not (sender.MayRestart || (RetireCheck.retiredBy sender.Node).Contains record)

    if isRetry world repeat && isImmediate then
        Diagnostic.warning
            "MOM4036"
            repeat.Site.Span
            $"{name} publishes the same {record} again after a timeout, and the two count as one: {receiver.Name} fires only for the first"
        |> Diagnostic.withMend
            $"A real channel may deliver both. To check that {receiver.Name} tolerates this, add DUPLICATES AT MOST 1; to a MODEL."
    elif isRetry world repeat && sendsNothing then
        Diagnostic.warning
            "MOM4028"
            (transitionOf world repeat.By).Span
            $"{name} publishes the same {record} again, which sends nothing: no receiver fires twice for it"
        |> Diagnostic.withMend
            "To check a second copy, add DUPLICATES AT MOST 1; to a MODEL, or number the attempts in the record."
    else
        Diagnostic.warning
            "MOM4036"
            repeat.Site.Span
            $"{name} can publish the same {record} twice, and the two count as one: {receiver.Name} fires only for the first"
        |> Diagnostic.withMend
            $"If both should count, add a field to {record} that tells them apart, such as a counter. To check a second copy, add DUPLICATES AT MOST 1; to a MODEL."
    |> Diagnostic.about record
    |> Diagnostic.withRelated receiver.Span $"{receiver.Name} would change its node if it fired again"

/// Random walks, and the warnings that they have found. `isWatchedLater` says whether a delayed copy matters too.
[<Sealed>]
type private Walker(stepper: Stepper, isWatched: Repeat -> bool, isWatchedLater: Repeat -> bool, budget: int) =
    let world: World = stepper.Started.World
    let dice = System.Random 1
    let within = StateConditions.bound stepper.Started (Start.context stepper.Started)
    let found = Dictionary<Publish, Diagnostic>(HashIdentity.Reference)
    let immediate = HashSet<Publish>(HashIdentity.Reference)
    let seen = HashSet<uint64>()

    let receiving (repeat: Repeat) : StepId[] =
        stepper.Moves
        |> Array.filter (fun move ->
            consumes world repeat.Site.RecordType move
            && Value.Same(world.Instances[move.Instance].Principal, repeat.Receiver))

    /// The warning of an immediate effect replaces that of a delayed one.
    let check (state: State) (repeats: Repeat list) (isImmediate: bool) (repeat: Repeat) : unit =
        let isKnown: bool =
            if isImmediate then
                immediate.Contains repeat.Site
            else
                found.ContainsKey repeat.Site

        if not (isKnown || isByzantine state repeat.Receiver) then
            receiving repeat
            |> Array.tryFind (wouldChange stepper state repeats repeat)
            |> Option.iter (fun move ->
                found[repeat.Site] <- warning world repeat isImmediate move

                if isImmediate then
                    immediate.Add repeat.Site |> ignore)

    let step (state: State) : (StepId * Fired) option =
        Array.randomShuffleWith dice stepper.Moves
        |> Array.tryPick (fun move ->
            match
                stepper.Successors(state, move)
                |> List.filter (fun next -> (within (Plain next.After)).IsTrue)
            with
            | [] -> None
            | successors -> Some(move, List.randomChoiceWith dice successors))

    let keyOf (repeat: Repeat) : uint64 =
        uint64 (tuple [| repeat.Issuer; repeat.Content; repeat.Receiver |]).Hash

    /// `idle` counts the latest steps that changed nothing, as those of an EVERY may for ever.
    let rec walk (state: State) (repeats: Repeat list) (left: int) (idle: int) : unit =
        seen.Add(List.fold (^^^) (fingerprint state) (List.map keyOf repeats)) |> ignore

        match
            (if left > 0 && idle < 8 && stepper.Work < budget then
                 step state
             else
                 None)
        with
        | None -> ()
        | Some(move, next) ->
            let distinct: Repeat list -> Repeat list =
                List.distinctBy (fun r -> keyOf r, r.Site.Site)

            let latest =
                next.Repeats
                |> List.filter (fun r -> isWatched r && (receiving r).Length > 0)
                |> distinct

            let all = distinct (repeats @ latest)

            // What a second use would do depends above all on the receiver's own state.
            let isDue (repeat: Repeat) : bool =
                isWatchedLater repeat
                && not move.Kind.IsLie
                && Value.Same(world.Instances[move.Instance].Principal, repeat.Receiver)

            latest |> List.iter (check next.After all true)
            repeats |> List.filter isDue |> List.iter (check next.After all false)

            walk
                next.After
                all
                (left - 1)
                (if fingerprint next.After = fingerprint state then
                     idle + 1
                 else
                     0)

    /// With the place of each PUBLISH.
    member _.Warnings: (Span * Diagnostic) list =
        [ for KeyValue(site, d) in found -> site.Span, d ]

    /// Walks until the budget is spent, or twenty walks in a row have met nothing new.
    member _.Run(starts: State[]) : unit =
        let mutable stale: int = 0

        while starts.Length > 0 && stale < 20 && stepper.Work < budget do
            let before: int = seen.Count
            walk (Array.randomChoiceWith dice starts) [] 100 0
            stale <- if seen.Count > before then 0 else stale + 1

/// A few initial states of each placement. A walk from a later state does not know what was repeated before it.
let private initialStates (started: Start.Started) (placements: (Value * Value) list) : State[] =
    [|
        for placement in List.truncate 16 placements do
            let found = List<State>()

            Start.initial started [ placement ] (fun state ->
                found.Add state

                if found.Count = 4 then
                    // fsharplint:disable-next-line FavourReRaise
                    raise Start.Enough)

            yield! found
    |]

/// *Refraction* lets an instance of such a transition fire again, although the program does not.
let private mayRefire (t: Plan.TransitionPlan) : bool = t.Memory.IsIdempotent

/// The warnings of walks under one plan.
let private walk
    (allowance: Budgets.Allowance)
    (cancel: CancellationToken)
    (budget: int)
    (allowsRetries: bool)
    (plan: Plan.Plan, starts: Start.Started -> State[])
    : (Span * Diagnostic) list =
    let stepper = Stepper plan
    let world = stepper.Started.World
    world.Left <- allowance.Of 200_000L
    world.Interrupt <- Result.interrupt cancel

    let isWatched (repeat: Repeat) : bool =
        not (
            repeat.By.Kind.IsTransition
            && mayRefire world.Instances[repeat.By.Instance].Plan.Transitions[repeat.By.Transition]
        )

    let isWatchedLater (repeat: Repeat) : bool =
        not (allowsRetries && isRetry world repeat)

    let walker = Walker(stepper, isWatched, isWatchedLater, budget)

    let isFinished: bool =
        try
            walker.Run(starts stepper.Started)
            stepper.Work < budget
        with
        | Interrupted
        | TooLarge _ -> false
        | NoValue _ -> true

    if not isFinished then
        List.iter allowance.RanOut [ "MOM4028"; "MOM4036" ]

    walker.Warnings

/// The warnings for a MODEL that holds. A program that has a MODEL with DUPLICATES checks second copies itself, and gets none.
let find
    (allowance: Budgets.Allowance)
    (resolved: ResolvedModel.ResolvedModel)
    (plan: Plan.Plan)
    (placements: (Value * Value) list)
    (cancel: CancellationToken)
    (explored: Search.Established.Established)
    : Diagnostic list =
    let states (budget: RunBudget) : bool =
        resolved.Program.Models |> List.exists _.Budgets.ContainsKey(budget)

    let transitions = plan.Nodes |> List.collect _.Transitions

    let isConsumer (t: Plan.TransitionPlan) : bool =
        t.Memory.IsKept && not t.Transition.When.IsEmpty

    if states RunBudget.Duplicates || not (List.exists isConsumer transitions) then
        []
    else
        let exact: Plan.Plan =
            if List.exists mayRefire transitions then
                resolved.Plan(ResolvedModel.Check.Invariants, plan.Reductions.Remove Plan.Reduction.Refraction)
            else
                plan

        let budget: int64 = allowance.Of(min 15_000L (2_000L + explored.Generated / 200L))

        [
            exact, (fun started -> initialStates started placements)
            plan, (fun _ -> Array.ofList (List.map snd explored.Sample))
        ]
        // Under LOSSES a retry has a purpose, so it is reported only if its receiver cannot tell it from a new statement.
        |> List.collect (
            walk allowance cancel (int (min budget (int64 System.Int32.MaxValue))) (states RunBudget.Losses)
        )
        |> List.sortBy (fun (_, d) -> d.Code <> "MOM4036")
        |> List.distinctBy (fun (at, _) -> at.File, at.StartLine, at.StartColumn)
        |> List.map snd
