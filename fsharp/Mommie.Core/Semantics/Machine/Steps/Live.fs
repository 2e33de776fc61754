/// The machine in which temporal properties are checked: the steps of docs/internals/semantics.md, Liveness, what each step takes of what is
/// fair, and what is owed in a state.
///
/// A statement is *sure* of a node when the node holds it, or when it is promised to the node and so arrives in every fair run. Of a record
/// type that a node looks at in WHEN, ANDWHEN and UNTIL alone, a firing reads what is available, and what it used without its being sure for good is
/// held from then on; whether the firing is owed reads what is sure. Statements of other types arrive by steps of their own.
module Mommie.Core.Semantics.Live

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Trigger
open Mommie.Core.Semantics.Firing

/// Something that a fair run does not leave undone for ever while it can be done: a firing of an instance (`Key`: the values of its
/// names), INIT, the arrival of a promised statement (`Key`: as held; `Transition`: the place of its record type among the tracked), or a
/// call of a FAIR input (`Transition`: the place of the input).
[<Struct; CustomEquality; NoComparison>]
type Duty =
    {
        Kind: Trace.StepKind
        Instance: int
        Transition: int
        Key: Value
    }

    override this.Equals(other) =
        match other with
        | :? Duty as d ->
            d.Kind = this.Kind
            && d.Instance = this.Instance
            && d.Transition = this.Transition
            && Value.Same(d.Key, this.Key)
        | _ -> false

    override this.GetHashCode() =
        (int this.Key.Hash * 31 + this.Instance) * 31 + this.Transition

/// A step: what it does of what is fair (none: a crash, a restart, a duplicate, a loss, or a promise whose UNTIL is found to hold), and whether it is the end of a duration that a promised
/// statement would have prevented, for those named after EVENTUALLY TIMELY.
[<Struct>]
type Move =
    {
        Id: StepId
        Does: Duty voption
        Untimely: bool
    }

/// Receives the successors: the state, or the empty array and why there is none.
type MoveVisit = delegate of Move * State * Failure option -> unit

/// The machine of a MODEL for the temporal property of its plan, for one thread.
[<Sealed>]
type LiveMachine(started: Started) =
    let world = started.World
    let plan = world.Plan
    let live = plan.Live.Value
    let compiler = started.Compiler
    let firing = Firing started
    let ctx = firing.Context
    let triggers = firing.Triggers Reading.Live
    let owed = firing.Triggers Reading.Held
    let forms = lieForms started
    let guide = Guiding.Guide(started, firing)
    let restarter = Restarting.Restarter started
    let restarts: StepId list[] = Array.init world.Instances.Length restarter.Moves

    /// By role and PUBLISH with UNTIL: the scope, the slots of what it keeps, the variables it keeps, the pattern, and whether
    /// the node remembers what that uses.
    let untils =
        plan.Nodes
        |> List.map (fun n ->
            n.Node.Role,
            Promise.sites n.Node
            |> Array.map (fun p ->
                p.Until
                |> Option.map (fun until ->
                    let names, variables = Promise.reads n.Node until
                    let scope = Scope(Some n)
                    let slots = names |> List.map scope.Slot |> Array.ofList

                    let source, use' =
                        if n.Explicit.Contains until.Record then
                            Source.Held, Use.None
                        elif CoarsePlan.remembersUntil plan until then
                            Source.Available, Use.Keep
                        else
                            Source.Available, Use.None

                    let matcher = Matching.compile compiler scope source use' 0 [] everyLie until

                    scope, slots, Array.ofList variables, matcher, use' = Use.Keep)))
        |> Map.ofList

    /// By role and transition: the record types of which a firing remembers what it uses.
    let remembered: Map<string, Set<string>[]> =
        Map
            [
                for n in plan.Nodes ->
                    n.Node.Role,
                    [|
                        for t in n.Transitions ->
                            Set(n.Tracked |> List.filter (CoarsePlan.remembers plan n.Node t.Transition))
                    |]
            ]

    let plainly kind index =
        {
            Kind = kind
            Instance = index
            Transition = -1
        }

    let enter (instance: Instance) (state: State) =
        firing.EnterHolding(instance, Plain state)

    let recordAt (instance: Instance) k = instance.Plan.Tracked[k]

    let isExplicit (instance: Instance) k =
        instance.Plan.Explicit.Contains(recordAt instance k)

    /// Whether the issuer of a published statement that it has not retired still sees to it that it arrives.
    let promised (state: State) (record: string) (s: Value) =
        not (contains state[Place.crashed] (Pool.issuer s))
        && (not (live.Until.Contains record)
            || world.Instances
               |> Array.exists (fun i ->
                   i.Promises >= 0
                   && Value.Same(i.Principal, Pool.issuer s)
                   && state[i.Promises].Items |> Array.exists (Promise.isOf record s)))

    /// What the node holds of a tracked type, less what it has shelved.
    let usable (instance: Instance) (state: State) (k: int) : Value =
        Retiring.unshelved world state (recordAt instance k) instance.Principal state[instance.Known[k]]

    /// The statements of a type that their issuers promise to a principal, as it would hold them.
    let addressed (state: State) (record: string) (n: Value) : Value =
        match world.PublishedAt.TryGetValue record with
        | true, place when not (live.Retire.Unpromised.Contains record) ->
            state[place].Items
            |> Array.filter (fun s ->
                contains (Pool.verifiers s) n
                && not (Losing.hasLost world state record n s)
                && not (Retiring.hasRetired world state record n s)
                && not (Retiring.hasRetired world state record (Pool.issuer s) s)
                && (Value.Same(Pool.issuer s, n) || promised state record s))
            |> Array.map (Pool.asHeld n)
            |> set
        | _ -> emptySet

    /// What is sure of the node, of a tracked type. Only a citation brings back a shelved statement.
    let sure (instance: Instance) (state: State) k : Value =
        let n = instance.Principal
        let record = recordAt instance k

        union state[instance.Known[k]] (addressed state record n)
        |> Retiring.unshelved world state record n
        |> union (Citations.promisedTo world state record n)

    let retirable = live.Retire.Retirable

    /// Whether a statement used is sure for good: then nobody needs to remember that it was used.
    let forGood (instance: Instance) (state: State) (u: Used) =
        not u.Lie
        && u.Mine
        && not (retirable.Contains u.Record)
        && (Value.Same(u.Issuer, instance.Principal)
            || world.Counters.Losses < 0
               && not (live.Until.Contains u.Record)
               && not (live.Cite.Remembered.Contains(instance.Plan.Node.Role, u.Record))
               && not (contains state[Place.mayCrash] u.Issuer))

    /// What the node holds after using statements; of the types that it does not remember, no more than before.
    let holding (remembers: string -> bool) (instance: Instance) (state: State) (held: Value[]) =
        let held = Array.copy held

        for u in ctx.Used do
            match List.tryFindIndex ((=) u.Record) instance.Plan.Tracked with
            | Some k when
                remembers u.Record
                && not (isExplicit instance k)
                && not (forGood instance state u)
                ->
                held[k] <- add held[k] (heldAs u)
            | _ -> ()

        held

    /// The state of a successor; the empty array where there is none.
    let stateOf (next: View) : State =
        match next with
        | :? Plain as p -> p.Values
        | _ -> [||]

    let isDelay (names: string list) (t: Trigger) =
        match t.Plan.Transition.Delay with
        | Some d -> List.contains d.Duration names
        | None -> false

    /// Whether what is promised and has not arrived would have prevented the firing.
    let isPrevented (instance: Instance) (state: State) (t: Trigger) =
        let held = ctx.Held

        ctx.Held <-
            held
            |> Array.mapi (fun k h ->
                if isExplicit instance k then
                    union h (sure instance state k)
                else
                    h)

        let prevented = not (firing.IsEnabled t)
        ctx.Held <- held
        prevented

    let duty kind index transition key =
        {
            Kind = kind
            Instance = index
            Transition = transition
            Key = key
        }

    /// By role: the transitions that let deadlines pass.
    let passings: Map<string, Trigger[]> =
        triggers |> Map.map (fun _ -> Array.filter _.Plan.Transition.Passes.IsSome)

    /// The passing transitions of the deadlines that the firing being visited has set, if it can recur forever. It counts as taking them.
    /// They stay enabled when a running deadline is set again, so fairness would otherwise end a lease that is always renewed in time.
    let postponed (index: int) (t: Transition) : Duty list =
        if ctx.AssignedDeadlines.Count > 0 && isPeriodic t && t.Passes.IsNone then
            [
                for passing in passings[world.Instances[index].Plan.Node.Role] do
                    if ctx.AssignedDeadlines.Contains passing.Plan.Transition.Passes.Value then
                        duty Trace.StepKind.Transition index passing.Index (tuple [||])
            ]
        else
            []

    /// Visits the firings of a transition. `onTime`: only those that no promised statement would have prevented.
    let transition (onTime: bool) index (instance: Instance) (state: State) (t: Trigger) (visit: MoveVisit) =
        let view = Plain state
        let timely = isDelay live.Property.Timely t

        let move does untimely =
            {
                Id =
                    {
                        Kind = Trace.StepKind.Transition
                        Instance = index
                        Transition = t.Index
                    }
                Does = does
                Untimely = untimely
            }

        let fire (takeCall: View -> unit) =
            firing.Matches(
                instance,
                view,
                t,
                holding remembered[instance.Plan.Node.Role].[t.Index].Contains instance state,
                fun remember ->
                    let does = duty Trace.StepKind.Transition index t.Index (firing.InstanceOf t)

                    let move =
                        move
                            (if firing.IsDuplicate then ValueNone else ValueSome does)
                            (timely && isPrevented instance state t)

                    let prepare next =
                        takeCall next
                        remember next

                    let tell (next: View) (failure: Failure option) : unit =
                        if failure.IsNone then
                            for passing in postponed index t.Plan.Transition do
                                visit.Invoke({ move with Does = ValueSome passing }, Array.copy (stateOf next), None)

                        visit.Invoke(move, stateOf next, failure)

                    if not (onTime && isPrevented instance state t) then
                        firing.Run(instance, view, prepare, t.Body, isExplicit instance, tell)

                    false
            )

        try
            if firing.Begin(instance, view, t) then
                firing.Called(index, instance, view, t, fire)
        with NoValue(span, message, kind) ->
            visit.Invoke(move ValueNone false, [||], Some(noSuccessor kind span message))

    /// The instances of a periodic transition that can fire without changing the state. They are not owed: a fair run could never get rid of them.
    let idle (index: int) (instance: Instance) (state: State) (t: Trigger) : Duty list =
        let found = List<Duty>()

        let note (move: Move) (next: State) (failure: Failure option) : unit =
            if failure.IsNone && fingerprint next = fingerprint state then
                ValueOption.iter found.Add move.Does

        if isPeriodic t.Plan.Transition then
            transition false index instance state t (MoveVisit note)

        List.ofSeq found

    /// Statements of these explicit types that arrive.
    let deliveries (records: Set<string>) index (instance: Instance) (state: State) (visit: MoveVisit) =
        for k in 0 .. instance.Known.Length - 1 do
            if records.Contains(recordAt instance k) then
                enter instance state
                let record = recordAt instance k
                let n = instance.Principal
                let arriving = List<Value>()

                match world.PublishedAt.TryGetValue record with
                | true, place ->
                    for s in state[place].Items do
                        if Pool.reaches n s then
                            arriving.Add(Pool.asHeld n s)
                | _ -> ()

                for mine, auditors in forms[instance.Plan.Node.Role][k] do
                    for mine, a in Pool.heldLies n mine (auditors ctx) do
                        for l in state[Place.byz].Items do
                            for x in ctx.Liar.Lies(ctx.State, record) do
                                arriving.Add(Pool.held l mine a x)

                for cited in (Citations.promisedTo world state record n).Items do
                    arriving.Add cited

                    // Its issuer may have made the node a verifier too, so that a RETIRE matches it.
                    if live.Retire.Strict.ContainsKey record && isByzantine state (Pool.issuer cited) then
                        arriving.Add(Citations.asVerifier cited)

                for h in (minus (set arriving) (usable instance state k)).Items do
                    let next = Array.copy state
                    next[instance.Known[k]] <- add state[instance.Known[k]] h
                    Retiring.unshelve world (Plain next) record n h
                    firing.Clear()
                    ctx.Used.Add(usedOf record (isByzantine state (Pool.issuer h)) h)

                    visit.Invoke(
                        {
                            Id = plainly Trace.StepKind.Deliver index
                            Does = ValueSome(duty Trace.StepKind.Deliver index k h)
                            Untimely = false
                        },
                        next,
                        None
                    )

        firing.Clear()

    /// Losses of the statements of others that are promised to the node, and that it does not hold.
    let losses (index: int) (instance: Instance) (state: State) (visit: MoveVisit) : unit =
        let move: Move =
            {
                Id = plainly Trace.StepKind.Loss index
                Does = ValueNone
                Untimely = false
            }

        for k, record in List.indexed instance.Plan.Tracked do
            for h in (minus (sure instance state k) (usable instance state k)).Items do
                if not (Value.Same(Pool.issuer h, instance.Principal)) then
                    firing.Clear()
                    ctx.Used.Add(usedOf record (isByzantine state (Pool.issuer h)) h)
                    visit.Invoke(move, Losing.lose world state record instance.Principal h, None)

        firing.Clear()

    /// Promises whose UNTIL holds in what is available to their publisher, which holds from then on what it used for that.
    let kept index (instance: Instance) (state: State) (visit: MoveVisit) =
        if instance.Promises >= 0 then
            for p in state[instance.Promises].Items do
                match untils[instance.Plan.Node.Role][Promise.site p] with
                | None -> ()
                | Some(scope, slots, variables, matcher, remembers) ->
                    enter instance state
                    let values = Promise.kept p
                    let seen = Array.copy state

                    variables
                    |> Array.iteri (fun i v -> seen[instance.Base + v] <- values[slots.Length + i])

                    ctx.State <- Plain seen
                    ctx.Frame <- Array.zeroCreate (max 1 scope.Size)
                    slots |> Array.iteri (fun i slot -> ctx.Frame[slot] <- values[i])

                    matcher ctx (fun () ->
                        let next = Array.copy state
                        let held = holding (fun _ -> remembers) instance state ctx.Held
                        instance.Known |> Array.iteri (fun k place -> next[place] <- held[k])
                        next[instance.Promises] <- minus state[instance.Promises] (sortedSet [| p |])

                        for places in world.CitedAt do
                            Citations.remove (Plain next) (promised next places.Carrier >> not) places.Cited

                        visit.Invoke(
                            {
                                Id = plainly Trace.StepKind.Deliver index
                                Does = ValueNone
                                Untimely = false
                            },
                            next,
                            None
                        )

                        false)
                    |> ignore

            firing.Clear()

    /// The calls of FAIR inputs, by role and input.
    let fairCalls =
        plan.Nodes
        |> List.collect (fun n ->
            n.Inputs
            |> List.filter (fun name -> List.contains name live.Property.Fair)
            |> List.map (fun name -> (n.Node.Role, name), calls world n name))
        |> Map.ofList

    /// FAIR inputs of which a call can come: their places.
    let callable index (instance: Instance) (state: State) =
        [
            for i, name in List.indexed instance.Plan.Inputs do
                if
                    instance.Queues[i] >= 0
                    && state[instance.Queues[i]].Items.Length = 0
                    && state[instance.Calls[i]].Number < firing.Limit(index, i)
                    && fairCalls[instance.Plan.Node.Role, name].Length > 0
                then
                    i
        ]

    let callFair index (instance: Instance) (state: State) (visit: MoveVisit) =
        firing.Clear()

        for i in callable index instance state do
            for a in fairCalls[instance.Plan.Node.Role, instance.Plan.Inputs[i]] do
                let next = Array.copy state
                next[instance.Calls[i]] <- ofInt (state[instance.Calls[i]].Number + 1L)
                next[instance.Queues[i]] <- ofSeq [| tuple a |]

                visit.Invoke(
                    {
                        Id =
                            {
                                Kind = Trace.StepKind.Call
                                Instance = index
                                Transition = i
                            }
                        Does = ValueSome(duty Trace.StepKind.Call index i nil)
                        Untimely = false
                    },
                    next,
                    None
                )

    /// Visits the instances of a transition that are due if the node holds `held`.
    let dueInstances (index: int) (state: State) (held: Value[]) (t: Trigger) (visit: Duty -> unit) : unit =
        let instance = world.Instances[index]

        let fair =
            (t.Plan.Transition.Delay.IsNone
             || t.Plan.Transition.Passes.IsSome
             || isDelay live.Property.Fair t)
            && not (live.Retire.NeverDue.Contains(instance.Plan.Node.Role, t.Plan.Transition.Name))
            && (t.Input < 0
                || instance.Queues[t.Input] >= 0
                   && state[instance.Queues[t.Input]].Items.Length > 0)

        if fair then
            let idle = idle index instance state t
            let view = Plain state
            let opens = firing.Begin(instance, view, t)
            ctx.Held <- held

            if t.Input >= 0 then
                let call = state[instance.Queues[t.Input]].Items[0]
                Array.iteri (fun i slot -> ctx.Frame[slot] <- call.Items[i]) t.Arguments

            let note (_: View -> unit) : bool =
                let due = duty Trace.StepKind.Transition index t.Index (firing.InstanceOf t)

                if not (List.contains due idle) then
                    visit due

                false

            if opens then
                ctx.AsksDue <- true

                try
                    firing.Matches(instance, view, t, id, note)
                finally
                    ctx.AsksDue <- false

    let isRunning (state: State) (instance: Instance) : bool =
        not (
            isByzantine state instance.Principal
            || contains state[Place.crashed] instance.Principal
        )

    let awaitsInit (state: State) (instance: Instance) : bool =
        instance.Started >= 0 && not (isTrue state[instance.Started])

    /// The passing transitions of an honest node that takes no others: it has crashed, or has yet to run its INIT.
    let passingAlone (state: State) (instance: Instance) : Trigger[] =
        if
            isByzantine state instance.Principal
            || isRunning state instance && not (awaitsInit state instance)
        then
            [||]
        else
            passings[instance.Plan.Node.Role]

    /// Visits what is due at a node that has started.
    let duties (index: int) (state: State) (visit: Duty -> unit) : unit =
        let instance = world.Instances[index]
        let sures = Array.init instance.Known.Length (sure instance state)

        let held =
            sures
            |> Array.mapi (fun k sure ->
                if isExplicit instance k then
                    state[instance.Known[k]]
                else
                    sure)

        for t in owed[instance.Plan.Node.Role] do
            dueInstances index state held t visit

        for k in 0 .. instance.Known.Length - 1 do
            if isExplicit instance k then
                for h in (minus sures[k] (usable instance state k)).Items do
                    visit (duty Trace.StepKind.Deliver index k h)

        for i in callable index instance state do
            visit (duty Trace.StepKind.Call index i nil)

    /// Whether a node would have work to do once its promised statements have arrived.
    let hasWork (state: State) (index: int, instance: Instance) : bool =
        let held =
            instance.Known
            |> Array.mapi (fun k place -> union state[place] (sure instance state k))

        let isDue (t: Trigger) : bool =
            let found = List<Duty>()
            dueInstances index state held t found.Add
            found.Count > 0

        awaitsInit state instance
        || owed[instance.Plan.Node.Role]
           |> Array.exists (fun t -> Timeouts.isWork plan t.Plan.Transition && isDue t)

    /// Whether a TIMELY timeout would be early.
    let isBusy (state: State) : bool =
        Array.indexed world.Instances
        |> Array.exists (fun (index, instance) -> isRunning state instance && hasWork state (index, instance))

    /// Fires a TIMELY transition: on time unless the system is busy, and early while the MODEL allows that.
    let expire (busy: bool) (index: int) (state: State) (t: Trigger) (visit: MoveVisit) : unit =
        let instance = world.Instances[index]

        let counted (move: Move) (next: State) (failure: Failure option) : unit =
            if failure.IsNone then
                next[world.EarlyAt] <- ofInt (state[world.EarlyAt].Number + 1L)

            visit.Invoke(move, next, failure)

        if not busy then
            transition true index instance state t visit

        if
            world.EarlyAt >= 0
            && state[world.EarlyAt].Number < plan.Model.Timely.Value.Except
        then
            transition false index instance state t (MoveVisit counted)

    let restart (index: int) (state: State) (visit: MoveVisit) : unit =
        for id in restarts[index] do
            for next in Option.toList (restarter.Take(id, Plain state)) do
                firing.Clear()

                visit.Invoke(
                    {
                        Id = id
                        Does = ValueNone
                        Untimely = false
                    },
                    stateOf next,
                    None
                )

    member _.World = world

    /// The statements of the node's k-th tracked type that it holds or is promised.
    member _.Sure(instance: Instance, state: State, k: int) : Value = sure instance state k

    /// Whether `Details` are wanted.
    member _.Tracing
        with get () = ctx.Tracing
        and set (v: bool) = ctx.Tracing <- v

    /// What a trace says about the step being visited.
    member _.Details = firing.Details

    /// Visits every successor of the state, duplicates included.
    member this.Successors(state: State, visit: MoveVisit) : unit =
        let guided (move: Move) (next: State) (failure: Failure option) : unit =
            if guide.Advances(move.Id, Plain state, (if failure.IsSome then null else Plain next)) then
                visit.Invoke(move, next, failure)

        this.Unguided(state, (if isInOpening world state then MoveVisit guided else visit))

    member private _.Unguided(state: State, visit: MoveVisit) =
        let busy = plan.Model.Timely.IsSome && isBusy state

        world.Instances
        |> Array.iteri (fun index instance ->
            let p = instance.Principal

            let fire (t: Trigger) : unit =
                if Timeouts.isTimely plan t.Plan.Transition then
                    expire busy index state t visit
                else
                    transition false index instance state t visit

            Array.iter fire (passingAlone state instance)

            if isRunning state instance then
                if awaitsInit state instance then
                    enter instance state

                    let move =
                        {
                            Id = plainly Trace.StepKind.Init index
                            Does = ValueSome(duty Trace.StepKind.Init index -1 nil)
                            Untimely = false
                        }

                    firing.Initialise(
                        instance,
                        Plain state,
                        isExplicit instance,
                        fun next failure -> visit.Invoke(move, stateOf next, failure)
                    )

                    deliveries instance.Plan.EarlyArrivals index instance state visit
                else
                    Array.iter fire triggers[instance.Plan.Node.Role]
                    kept index instance state visit
                    deliveries instance.Plan.Explicit index instance state visit
                    callFair index instance state visit
                    restart index state visit

                    if Losing.mayLose world state then
                        losses index instance state visit

                if contains state[Place.mayCrash] p then
                    firing.Clear()
                    let next = Array.copy state
                    next[Place.crashed] <- add state[Place.crashed] p

                    // Its promises end with it, in whatever role it made them: who would send again is gone.
                    for other in world.Instances do
                        if other.Promises >= 0 && Value.Same(other.Principal, p) then
                            next[other.Promises] <- emptySet

                    Citations.forget world (Plain next) (fun _ carrier -> Value.Same(Pool.issuer carrier, p))

                    visit.Invoke(
                        {
                            Id = plainly Trace.StepKind.Crash index
                            Does = ValueNone
                            Untimely = false
                        },
                        next,
                        None
                    ))

    /// What is owed in the state: each a fair run does, unless it comes to a state in which it is not owed. Raises `NoValue` where a condition has none.
    member _.Owed(state: State, visit: Duty -> unit) =
        // No step does this, so no fair run stops within the scenario of its START.
        if isInOpening world state then
            visit (duty Trace.StepKind.Drop 0 -1 nil)

        for index, instance in Array.indexed world.Instances do
            for t in passingAlone state instance do
                dueInstances index state (Array.map (Array.get state) instance.Known) t visit

            if isRunning state instance then
                if awaitsInit state instance then
                    visit (duty Trace.StepKind.Init index -1 nil)
                else
                    duties index state visit
