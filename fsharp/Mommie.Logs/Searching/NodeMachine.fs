/// The steps of one node on candidates. Triggers, bodies and restarts are those of the reference semantics.
module internal Mommie.Checking.Logs.NodeMachine

open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Checking.Logs.Events
open Mommie.Checking.Logs.Candidates
open Mommie.Checking.Logs.Holdings

/// Why a firing is not part of any run that explains the log.
[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Objection =
    | Fails of Firing.Failure
    | Unsent of statement: Value
    | Unposted of Mailbox.Unposted
    /// with the arguments that the log has next, if any
    | Unlogged of output: string * arguments: Value * logged: Value option
    | Unanswered of name: string * arguments: Value[]

/// A firing from a candidate.
[<NoEquality; NoComparison>]
type Attempt =
    {
        Firing: Firing
        /// the machine's state afterwards; the one before if the firing fails
        After: State
        /// the statements that are new, and that others are to receive
        Due: Value list
        /// whether it uses an input of the current segment
        IsPrompt: bool
        Result: Result<Candidate, Objection>
    }

/// What all nodes of a run share.
[<NoEquality; NoComparison>]
type Surroundings =
    {
        Started: Started
        /// the EXTERNs of which some log has a result
        Answered: Set<string>
        /// the results of the calls in initial values, which a restart makes again
        AtStart: Answer[]
        /// whether candidates keep their steps
        KeepsRuns: bool
        IsConcurrent: bool
        Allowed: Allowances.Allowance list
    }

/// The OUTPUTs that a body emits in no particular order, because it loops over a set.
let private unorderedOutputs (body: Statement list) : Set<string> =
    Set
        [
            for loop in Walk.statements body do
                match loop.Node with
                | ForEach(_, source, inner) when not source.Type.IsTSeq ->
                    for s in Walk.statements inner do
                        match s.Node with
                        | Emit(output, _) -> output
                        | _ -> ()
                | _ -> ()
        ]

/// The record types that a body publishes in just one place, which is in a loop.
let private loopedRecords (body: Statement list) : Set<string> =
    let published (statements: Statement list) : string list =
        Walk.publishesIn statements |> List.map _.RecordType

    let inLoops =
        published
            [
                for s in Walk.statements body do
                    if s.Node.IsForEach then
                        s
            ]

    Set
        [
            for record, count in List.countBy id (published body) do
                if count = 1 && List.contains record inLoops then
                    record
        ]

/// Matches a firing's emissions of one OUTPUT with those that the log has next. Returns the first that it lacks, with the one that it has.
let private firstUnlogged (isUnordered: bool) (emitted: Value list) (logged: Value[]) : (Value * Value option) option =
    if isUnordered then
        let rest = List emitted
        let strange = logged |> Array.filter (rest.Remove >> not)
        Seq.tryHead rest |> Option.map (fun missing -> missing, Array.tryHead strange)
    else
        List.indexed emitted
        |> List.tryFind (fun (i, v) -> Array.tryItem i logged <> Some v)
        |> Option.map (fun (i, v) -> v, Array.tryItem i logged)

let private valuesOf (view: View) : State =
    match view with
    | :? Plain as plain -> plain.Values
    | _ -> invalidOp "a step from a plain state leads to a plain state"

/// The most timers that may fire in one event of a concurrent log, although nothing that they publish is ever sent.
let private mostUnshown: int = 2

/// The move that stands for INIT. Every other is the index of a transition.
[<Literal>]
let Init = -1

/// `events` is the node's log. It is read only if a search needs to know what that sends or receives anywhere.
[<Sealed>]
type NodeMachine(shared: Surroundings, index: int, events: Event seq) =
    let world: World = shared.Started.World
    let instance: Instance = world.Instances[index]
    let node: Node = instance.Plan.Node
    let me: Value = instance.Principal
    let firing = Firing.Firing shared.Started
    let ctx: Context.Context = firing.Context
    let triggers: Trigger.Trigger[] = (firing.Triggers Trigger.Reading.Held)[node.Role]
    let restarter: Lazy<Step.Machine> = lazy (Step.Machine shared.Started)

    let allowed: Allowances.Allowance list =
        shared.Allowed |> List.filter (fun a -> a.Role = node.Role)

    let isExact: bool = allowed |> List.forall (_.Subject.IsVariable >> not)
    let holdings = Holdings(shared.Started, instance, isExact)

    /// For INIT, and then for each transition.
    let leeways: Deviating.Leeway[] =
        [|
            for name in "INIT" :: [ for t in triggers -> t.Plan.Transition.Name ] ->
                Deviating.Leeway(instance, name, allowed |> List.filter (fun a -> a.Transition = name))
        |]

    let leewayOf (move: int) : Deviating.Leeway = leeways[move + 1]
    let mutable deviates: bool = true

    let counters: Lazy<Set<string>> =
        lazy
            (if isExact then
                 DeadInstances.neverLowered world.Program node
             else
                 Set.empty)

    let mailbox = Mailbox.Mailbox(world, instance, events)
    let hasLinks: bool = not world.Program.Links.IsEmpty

    let solutions =
        SolvedPicks.Solutions(
            shared.Started,
            instance,
            triggers,
            leewayOf,
            events |> Seq.collect _.Entry.Sends |> Seq.map _.Sent
        )

    // Only a free term reads the history of calls, and there is none if the logs have results of every EXTERN.
    let needsHistory: bool =
        world.Program.Externs
        |> List.exists (fun e -> not e.Kind.IsPure && e.Result.IsSome && not (shared.Answered.Contains e.Name))

    let pool: int[] =
        [|
            for p in Walk.publishesOf node do
                if Links.isPooled world.Program p.RecordType then
                    world.PublishedAt[p.RecordType]
        |]
        |> Array.distinct

    /// The places that distinguish candidates.
    let places: int[] =
        [|
            yield! [ instance.Base .. instance.Base + node.Variables.Length - 1 ]
            yield! [ instance.Started; instance.History; instance.Retired ]
            yield! instance.Queues
            yield! holdings.Places
            yield! mailbox.Places
        |]
        |> Array.filter (fun place -> place >= 0)

    let bodyOf (move: int) : Statement list =
        if move = Init then
            defaultArg node.Init []
        else
            triggers[move].Plan.Transition.Body

    let unordered: Map<int, Set<string>> =
        Map
            [
                for move in Init .. triggers.Length - 1 -> move, unorderedOutputs (bodyOf move)
            ]

    let published: Map<int, Set<string>> =
        Map
            [
                for move in Init .. triggers.Length - 1 ->
                    move, Set [ for p in Walk.publishesIn (bodyOf move) -> p.RecordType ]
            ]

    let looped: Map<int, Set<string>> =
        Map [ for move in Init .. triggers.Length - 1 -> move, loopedRecords (bodyOf move) ]

    /// The types of which the node may publish one record with different slots.
    let varying: Set<string> =
        let isFixed (sites: Publish list) : bool =
            sites
            |> List.forall (fun p ->
                List.forall Reads.isClosed [ p.Verifiers; p.Auditors ]
                && (p.Verifiers, p.Auditors) = (sites.Head.Verifiers, sites.Head.Auditors))

        Set
            [
                for record, sites in List.groupBy (fun (p: Publish) -> p.RecordType) (Walk.publishesOf node) do
                    if not (isFixed sites || Links.isLinked world.Program record) then
                        record
            ]

    /// The names that the node's log has anywhere: in its states, and as OUTPUTs.
    let reported: Lazy<Set<string> * Set<string>> =
        lazy
            (let state, outputs = HashSet<string>(), HashSet<string>()

             for event in events do
                 state.UnionWith(event.Entry.State |> Seq.map (fun (o, _) -> o.Name))
                 outputs.UnionWith(Seq.map fst event.Entry.Outputs)

             Set.ofSeq state, Set.ofSeq outputs)

    let mutable lacked: string option = None
    let mutable doubt: string option = None

    // The calls of EXTERNs in the current run of a body, and the first whose result the log should have.
    let calls = List<string * Value[] * Value>()
    let mutable unanswered: Objection option = None

    let onUnrecorded (name: string) (given: Value[]) : unit =
        lacked <-
            Some $"the logs lack the result of {name}{Show.value world.Program (tuple given)}; add it to 'answers'"

        if not (shared.Answered.Contains name) then
            doubt <- Some $"the logs have no results of the EXTERN {name}; add them as 'answers'"

    /// Whether its calls must be those of the log. Only one with a result may be left out altogether, since free terms can stand for that.
    let isStateful (name: string) : bool =
        kindOf world name
        |> Option.exists (fun kind -> kind.IsRestores || kind.IsStateful && shared.Answered.Contains name)

    // The segment of the current firing, and how many of its stateful calls precede that.
    let mutable reads: (int * Answer)[] = [||]
    let mutable callsBefore: int = 0
    let mutable freeExterns: Set<string> = Set.empty

    /// No verdict rests on a guessed result. A firing with one is not taken, unless the result is a free term. That stands for any value
    /// and equals none that a log has, so the run is one of the program, but says nothing about its INVARIANTs.
    let onCall (name: string) (given: Value[]) (result: Value) : unit =
        let kind = (kindOf world name).Value

        let isTold () : bool =
            if kind.IsReads then
                let position =
                    callsBefore
                    + (ctx.Answers
                       |> Seq.filter (fun (struct (other, _, _)) -> isStateful other)
                       |> Seq.length)

                Array.contains (position, struct (name, given, result)) reads
            else
                ctx.Told
                |> Array.exists (fun (struct (other, arguments, _)) -> other = name && arguments = given)

        if result.Kind = Kind.Term && (kind.IsPure || not (shared.Answered.Contains name)) then
            onUnrecorded name given

            if not (shared.Answered.Contains name) then
                freeExterns <- freeExterns.Add name
        elif not kind.IsPure then
            calls.Add((name, given, result))

            if not (isTold ()) then
                unanswered <- unanswered |> Option.orElse (Some(Objection.Unanswered(name, given)))

                if not (shared.Answered.Contains name) then
                    onUnrecorded name given

    do
        ctx.Tracing <- true
        ctx.Running <- true
        ctx.ListsRestores <- true
        ctx.OnCall <- ValueSome onCall
        ctx.OnUnrecorded <- onUnrecorded

    /// The candidate after a firing, without the components that only grow.
    let absorb (before: Candidate) (after: State) : Candidate =
        for place in [| yield! pool; instance.Sent; instance.Answered |] do
            if place >= 0 then
                after[place] <- emptySet

        if instance.History >= 0 && not needsHistory then
            after[instance.History] <- emptySeq

        holdings.AfterFiring(before, after)

    let mutable watch: int -> Cause -> Candidate -> Candidate -> Candidate =
        fun _ _ _ after -> after

    let noted (ordinal: int) (cause: Cause) (before: Candidate) (after: Candidate) : Candidate =
        let c = watch ordinal cause before after

        if shared.KeepsRuns then
            let step =
                {
                    Explains = ordinal
                    Cause = cause
                    Values = Array.sub c.State instance.Base node.Variables.Length
                }

            { c with Run = step :: c.Run }
        else
            c

    let reachesVerifier (segment: Segment) (s: Value) : bool =
        match segment.Receivers.TryGetValue(Pool.record s) with
        | true, receivers ->
            receivers.Items
            |> Array.exists (fun p -> p <> me && contains (Pool.verifiers s) p)
        | _ -> false

    /// The outputs that the segment has in place of a firing's next ones.
    let loggedOutputs (segment: Segment) (c: Candidate) (name: string) (count: int) : Value[] =
        let logged = defaultArg (segment.Emissions.TryFind name) [||]
        let from = min logged.Length (c.EmittedOf name)
        logged[from .. min logged.Length (from + count) - 1]

    /// A firing's outputs with the log's values in their allowed parts, and the deviations that this takes.
    let asLogged
        (segment: Segment)
        (c: Candidate)
        (move: int)
        (name: string, values: Value list)
        : (string * Value list) * string list =
        let logged = loggedOutputs segment c name values.Length

        let adopt (i: int) (v: Value) : Value * string list =
            let others =
                if not (unordered[move].Contains name) then
                    Option.toList (Array.tryItem i logged)
                elif Array.contains v logged then
                    []
                else
                    List.except values (List.ofArray logged)

            others
            |> List.tryPick (fun other ->
                (leewayOf move).OfOutput(name, v, other) |> Option.map (fun used -> other, used))
            |> Option.defaultValue (v, [])

        let adopted, used = List.unzip (List.mapi adopt values)
        (name, adopted), List.concat used

    /// The first send or output of a firing that the segment lacks.
    let omission
        (segment: Segment)
        (c: Candidate)
        (move: int)
        (unsent: Value list)
        (emitted: (string * Value list) list)
        : Objection list =
        [
            for name, values in emitted do
                match
                    firstUnlogged (unordered[move].Contains name) values (loggedOutputs segment c name values.Length)
                with
                | Some(missing, instead) -> Objection.Unlogged(name, missing, instead)
                | None -> ()
            yield! List.map Objection.Unsent unsent
        ]

    /// Whether the node may have stopped before it logged this.
    let isExcusable (objection: Objection) : bool =
        match objection with
        | Objection.Unsent _
        | Objection.Unlogged(_, _, None) -> true
        | Objection.Unposted missing -> missing.Instead.IsNone
        | Objection.Unlogged _
        | Objection.Unanswered _
        | Objection.Fails _ -> false

    let queueOf (input: string) : int option =
        List.tryFindIndex ((=) input) instance.Plan.Inputs
        |> Option.map (Array.get instance.Queues)

    /// The calls of a concurrent log may take effect in any order, so the run has each just before the firing that takes it.
    let withCall (ordinal: int) (move: int) (c: Candidate) : Candidate =
        match
            (if move = Init then
                 None
             else
                 triggers[move].Plan.Transition.On)
        with
        | Some(input, _) when shared.IsConcurrent ->
            noted ordinal (Cause.Input(Input.Call(input, c.State[(queueOf input).Value].Items[0]), nil)) c c
        | _ -> c

    let isPrompt (segment: Segment) (move: int) (details: Firing.Details) : bool =
        segment.Opening
        |> Array.exists (fun input ->
            match input with
            | Input.Receive r ->
                details.Used
                |> List.exists (fun u -> Value.Same(u.Value, r.Received) && Value.Same(u.Issuer, r.From))
            | Input.Call(name, _) ->
                move <> Init
                && triggers[move].Plan.Transition.On |> Option.exists (fst >> (=) name)
            | Input.Restart
            | Input.Drop _ -> false)

    /// Whether a firing of a concurrent log counts although the log lacks all that it sends or emits: the node may have given up before
    /// it got to that. Each such firing is one of the program, so the rule only keeps the search finite. A receipt or a call can cause
    /// few of them, but a timer could cause any number.
    let mayGoUnsent (overlap: Overlap) (c: Candidate) (move: int) (after: State, due: Value list) : bool =
        let changes (o: Observables.Observable, _: Value) : bool = o.ValueIn c.State <> o.ValueIn after

        if move = Init then
            true
        elif
            triggers[move].Plan.Transition.On.IsSome
            || not triggers[move].Plan.Transition.When.IsEmpty
        then
            places
            |> Array.exists (fun place -> not (Value.Same(c.State[place], after[place])))
        else
            // A loop that only emits ends by its guard.
            (c.Unshown < mostUnshown
             || due.IsEmpty && triggers[move].Plan.Transition.Delay.IsNone)
            && List.exists changes overlap.Observed

    /// `varied` are the deviations that have led to `after`, besides those of the guard.
    let attempt
        (ordinal: int, segment: Segment, c: Candidate)
        (move: int, key: Value option)
        (after: State, varied: string list)
        (failure: Firing.Failure option)
        : Attempt =
        let leeway = leewayOf move
        let told = firing.Details

        let falseConjuncts, outputs =
            told.Emitted |> List.partition (fst >> (=) Allowances.falseConjunct)

        let details = { told with Emitted = outputs }

        let posting =
            mailbox.Post(segment, c, (if failure.IsSome then [] else details.Sent))

        let fired: Firing =
            {
                Transition =
                    if move = Init then
                        None
                    else
                        Some triggers[move].Plan.Transition
                Details =
                    { details with
                        Answers = List.ofSeq calls
                    }
                Statements =
                    [
                        for place in pool do
                            for s in after[place].Items do
                                if Value.Same(Pool.issuer s, me) then
                                    s
                    ]
                Departures = posting.Tickets
            }

        // The carriers of RELAY and GOSSIP are read by no node, and no implementation knows of them.
        let fresh =
            fired.Statements
            |> List.filter (fun s -> world.Records[(Pool.record s).Text].Origin.IsDeclared && not (c.HasPublished s))

        let due =
            fresh
            |> List.filter (fun s ->
                (Pool.verifiers s).Items |> Array.exists ((<>) me)
                && not (Links.isLinked world.Program (Pool.record s).Text))

        // A loop that publishes one record to each peer is a broadcast too, and one of its sends suffices.
        let sent = due |> List.filter (reachesVerifier segment) |> List.map Pool.record

        let isSent (s: Value) : bool =
            reachesVerifier segment s
            || looped[move].Contains (Pool.record s).Text && List.contains (Pool.record s) sent

        // A statement that is sent with other values in allowed fields is published only once that send comes, and as it is there.
        let replaced, unsent =
            due
            |> List.filter (isSent >> not)
            |> List.partition (fun s -> leeway.IsNearlySent(segment, s))

        let computed =
            [
                for struct (name, given, result) in ctx.Answers do
                    if isStateful name then
                        asOutput name given result
                for name, given in fired.Details.Emitted do
                    // A concurrent log has all of a node's outputs of one kind, or none.
                    if not shared.IsConcurrent || (snd reported.Value).Contains name then
                        name, tuple given
            ]
            |> List.groupBy fst
            |> List.map (fun (name, all) -> name, List.map snd all)

        let emitted, ofOutputs =
            if deviates && not allowed.IsEmpty then
                List.unzip (List.map (asLogged segment c move) computed)
            else
                computed, []

        let deviations =
            [ for _, given in falseConjuncts -> given[0].Text ]
            @ varied
            @ List.concat ofOutputs
            @ List.distinct (replaced |> List.collect (fun s -> leeway.OfNearest(segment, s)))

        let objections =
            Option.toList (Option.map Objection.Fails failure)
            @ Option.toList unanswered
            @ omission segment c move unsent emitted
            @ List.map Objection.Unposted posting.Unposted

        let isUnshown = not objections.IsEmpty && unsent.Length = due.Length

        let isExcused =
            match segment.Overlap with
            | Some overlap -> not isUnshown || mayGoUnsent overlap c move (after, due)
            | None -> segment.IsAbrupt

        let isCut = not objections.IsEmpty && segment.Overlap.IsNone

        let next () : Candidate =
            let c = withCall ordinal move c

            let absorbed =
                if hasLinks then
                    mailbox.AfterFiring(c, fired, absorb c after)
                else
                    absorb c after

            let withheld = if isCut then unsent else []

            let loose =
                [
                    for s in (if leeway.HasFields then fired.Statements else []) do
                        for part in Option.toList (leeway.CheckedPart(Pool.record s)) -> part, s
                ]

            let grown =
                List.fold (loosened fired) (List.fold publish absorbed (List.except (withheld @ replaced) fresh)) loose

            { List.fold deviated grown deviations with
                Unsent = union c.Unsent (set withheld)
                Fired = key |> Option.fold (fun (all: HashedSet) k -> all.Add k) c.Fired
                Emitted =
                    emitted
                    |> List.fold
                        (fun counts (name, values) ->
                            counts.Add(name, c.EmittedOf name + (loggedOutputs segment c name values.Length).Length))
                        c.Emitted
                IsCut = isCut
                Unshown =
                    if
                        isUnshown
                        && not isCut
                        && fired.Transition |> Option.exists (fun t -> t.On.IsNone && t.When.IsEmpty)
                    then
                        c.Unshown + 1
                    else
                        c.Unshown
                Exercised = c.Exercised.Add fired.Name
            }
            |> noted
                ordinal
                (Cause.Firing
                    { fired with
                        Statements = List.except replaced fired.Statements
                    })
                c

        // The node may have stopped before it logged a result that it has used, unless it has logged another call instead.
        match unanswered with
        | Some(Objection.Unanswered(name, given)) when
            segment.IsAbrupt
            && List.forall (fun (o: Objection) -> o.IsUnanswered || isExcusable o) objections
            ->
            doubt <-
                Some
                    $"{me.Text} may have stopped before it logged the result of {name}{Show.value world.Program (tuple given)}; log a result before you use it"
        | _ -> ()

        {
            Firing = fired
            After = after
            Due = due
            IsPrompt = isPrompt segment move fired.Details
            Result =
                match objections |> List.tryFind (fun o -> not (isExcused && isExcusable o)) with
                | Some objection -> Error objection
                | None -> Ok(next ())
        }

    let withPlace (c: Candidate) (place: int) (v: Value) : Candidate =
        { c with
            State = Array.updateAt place v c.State
        }

    let restart (state: State) : State option =
        let machine = restarter.Value
        let found = List<State>()

        // The restart has a context of its own, which finds results only among the compiler's.
        let results = shared.Started.Compiler.Functions.Value

        let lent =
            [
                for struct (name, given, result) in shared.AtStart do
                    if results.TryAdd(Evaluate.pureCall name given, result) then
                        Evaluate.pureCall name given
            ]

        for move in machine.Moves do
            if move.Kind.IsRestart && move.Instance = index then
                machine.Move(move, Plain state, Step.ViewVisit(fun _ next _ -> found.Add(valuesOf next)))

        lent |> List.iter (results.Remove >> ignore)
        Seq.tryHead found

    member _.Shared: Surroundings = shared
    member _.Holdings: Holdings = holdings
    member _.Index: int = index
    member _.Events: Event seq = events
    member _.Instance: Instance = instance
    member _.Reported: Set<string> * Set<string> = reported.Value

    /// Runs a search in which `mark` may change the candidate after each step. It is given the event's ordinal and the candidate before.
    member _.Watching(mark: int -> Cause -> Candidate -> Candidate -> Candidate, search: unit -> 'a) : 'a =
        let outer = watch
        watch <- mark

        try
            search ()
        finally
            watch <- outer

    /// Why a search that finds no run does not show that there is none.
    member _.Doubt
        with get (): string option = doubt
        and set (reason: string option) = doubt <- reason

    /// The latest call whose result the logs lack, although a firing might have needed it.
    member _.Lacked
        with get (): string option = lacked
        and set (reason: string option) = lacked <- reason

    /// Whether a firing could count one of the segment's sends as its own, although an earlier statement explains that send too.
    member _.MaySendAnew(segment: Segment) : bool =
        segment.Receivers.Keys
        |> Seq.exists (fun record -> varying.Contains record.Text)

    /// The EXTERNs without any logged result, for which some firing has taken a free term.
    member _.FreeExterns: Set<string> = freeExterns

    /// Whether firings may use the known deviations. A search without them comes first, so that they are counted only where needed.
    member _.Deviates
        with get (): bool = deviates
        and set (isOn: bool) = deviates <- isOn

    member _.HasAllowances: bool = not allowed.IsEmpty
    member _.LeewayOf(move: int) : Deviating.Leeway = leewayOf move

    /// The candidate after it has published what a send transmits, if an earlier firing's statement differs only in allowed fields.
    member _.Adopt(ordinal: int, c: Candidate, send: Send) : Candidate option =
        leeways
        |> Array.tryPick (fun leeway ->
            leeway.CheckedPart send.Sent
            |> Option.filter c.Loose.ContainsKey
            |> Option.bind (fun part -> c.Loose[part] |> List.tryFind (fst >> mayCarry send))
            |> Option.map (fun (s, fired) ->
                let observed = Pool.statement me (Pool.verifiers s) (Pool.auditors s) send.Sent

                let again =
                    { fired with
                        Statements = [ observed ]
                        Departures = []
                        Details =
                            { fired.Details with
                                Sent = []
                                Emitted = []
                                Answers = []
                            }
                    }

                // A statement that its firing did not publish was counted then.
                (if c.HasPublished s then
                     leeway.Between(Pool.record s, send.Sent)
                 else
                     [])
                |> List.fold deviated (publish c observed)
                |> noted ordinal (Cause.Firing again) c))

    /// Whether no firings can lead from the candidate to this state, because a variable that never falls is too high already.
    member this.HasOvershot(c: Candidate, state: (Observables.Observable * Value) list) : bool =
        this.HasStarted c
        && state
           |> List.exists (fun (o, logged) ->
               o.Variable.IsSome
               && o.Type.IsTInt
               && (o.ValueIn c.State).Value.Number > logged.Number
               && counters.Value.Contains o.Name)

    member _.Publishes(move: int, record: string) : bool = published[move].Contains record
    member _.BodyOf(move: int) : Statement list = bodyOf move
    member _.TransitionOf(move: int) : Transition = triggers[move].Plan.Transition

    member _.MoveNamed(name: string) : int =
        triggers
        |> Array.tryFindIndex (fun t -> t.Plan.Transition.Name = name)
        |> Option.defaultValue Init

    member _.HasStarted(c: Candidate) : bool =
        instance.Started < 0 || isTrue c.State[instance.Started]

    /// Whether the move's trigger could use one of the inputs.
    member _.Awaits(move: int, inputs: Input[]) : bool =
        move <> Init
        && inputs
           |> Array.exists (fun input ->
               match input with
               | Input.Receive r ->
                   triggers[move].Plan.Transition.When
                   |> List.exists (Views.matches r.Received.Text)
               | Input.Call(name, _) -> triggers[move].Plan.Transition.On |> Option.exists (fst >> (=) name)
               | Input.Restart
               | Input.Drop _ -> false)

    member val Moves: int[] = [| (if node.Init.IsSome then Init else 0) .. triggers.Length - 1 |]

    /// Whether the transition may fire again for the same instance.
    member _.IsRepeatable(move: int) : bool =
        move <> Init && instance.Fired[move] < 0

    /// Equal for candidates that differ at most in their fired instances and unsent statements. A collision could only lose a candidate, with probability 2^-64.
    member _.Key(c: Candidate) : uint64 =
        let inline mix (h: uint64) (x: uint64) : uint64 =
            let k = (h ^^^ x) * 0xff51afd7ed558ccdUL
            k ^^^ (k >>> 32)

        let mutable h =
            mix (mix (mix c.Mark.Hash c.Held.Hash) c.Gone.Hash) (if c.IsCut then 1UL else 2UL + uint64 c.Unshown)

        for place in places do
            h <- mix h c.State[place].Hash

        for KeyValue(name, count) in c.Emitted do
            h <- mix (mix h (ofString name).Hash) (uint64 count)

        if hasLinks then
            h <- mix (mix (mix h c.PostedHash) (ofSeq (Array.ofList c.Looping)).Hash) (ofSeq (Array.ofList c.Lies)).Hash

        for ordinal, _, held in c.Deferred do
            h <- mix (mix h held.Hash) (uint64 ordinal)

        mix h c.PublishedHash

    /// Whether some firing that is possible before the input may be impossible, or have another effect, after it.
    member _.IsBarrier(input: Input) : bool =
        match input with
        | Input.Receive r -> r.From = me || not (holdings.Commutes r.Received.Text)
        | Input.Call _ -> false
        | Input.Restart
        | Input.Drop _ -> true

    /// The candidates after an input. `held` is the statement that another node's receipt delivers.
    member _.Take(event: Event, c: Candidate, input: Input, held: Value) : Candidate list =
        let after (held: Value) (next: Candidate) : Candidate =
            if shared.IsConcurrent && (input.IsCall || input.IsDrop) then
                next
            else
                noted event.Ordinal (Cause.Input(input, held)) c next

        match input with
        | Input.Receive r when r.Arrival.IsSome ->
            [
                for next in Option.toList (mailbox.Receive(c, r)) do
                    // A message that has no queue here is no step of the program.
                    if isByzantine c.State r.From || (Events.queueOf world r.From me r.Received).IsSome then
                        after (Pool.held r.From true emptySet r.Received) next
                    else
                        next
            ]
        | Input.Receive r when r.From = me ->
            [
                for s in c.StatementsOf r.Received do
                    if Pool.reaches me s && r.Auditors |> Option.forall ((=) (Pool.auditors s)) then
                        after (Pool.asHeld me s) (holdings.Receive(c, Pool.asHeld me s))
            ]
        | Input.Receive _ -> [ after held (holdings.Receive(c, held)) ]
        | Input.Call(name, given) ->
            let waiting (queue: int) : Candidate =
                withPlace c queue (ofSeq [| yield! c.State[queue].Items; given |])

            [ after nil (queueOf name |> Option.fold (fun _ -> waiting) c) ]
        | Input.Drop name ->
            match queueOf name with
            | Some queue when c.State[queue].Items.Length = 0 -> []
            | Some queue -> [ after nil (withPlace c queue (ofSeq (Array.tail c.State[queue].Items))) ]
            | None -> [ after nil c ]
        | Input.Restart ->
            [
                for state in Option.toList (restart c.State) ->
                    after
                        nil
                        { c with
                            State = state
                            Inbox = Array.create instance.Known.Length []
                            Held = noValues
                            Gone = noValues
                            Fired = noValues
                            Looping = []
                            Lies = []
                            Deferred = []
                            IsCut = false
                        }
            ]

    /// The principals that have restarted after this node does, if FAULTS allows that. Its AT MOST is the one bound that nodes share.
    member _.AfterRestart(start: State, restarted: Value) : Value option =
        let state = Array.copy start

        for place, v in [ instance.Started, yes; world.Counters.Restarted, restarted ] do
            if place >= 0 then
                state[place] <- v

        restart state |> Option.map (fun _ -> add restarted me)

    /// The candidate's state with its fired instances, as the reference machine has it.
    member _.Expanded(c: Candidate) : State =
        let state = Array.copy (mailbox.StateOf c)

        for move, keys in c.Fired.Members |> Seq.groupBy (fun key -> int key.Items[0].Number) do
            state[instance.Fired[move]] <- set [ for key in keys -> key.Items[1] ]

        state

    /// The candidate once for each waiting call that the move may take, with that call first. Calls overlap in a concurrent log, so
    /// any may be next.
    member private _.WithEachCall(c: Candidate, move: int) : Candidate list =
        match
            (if move = Init then
                 None
             else
                 triggers[move].Plan.Transition.On)
            |> Option.bind (fst >> queueOf)
        with
        | Some queue when shared.IsConcurrent ->
            let waiting = c.State[queue].Items

            [
                for i in
                    [ max 0 (waiting.Length - c.Window) .. waiting.Length - 1 ]
                    |> List.distinctBy (Array.get waiting) ->
                    withPlace c queue (ofSeq [| waiting[i]; yield! Array.removeAt i waiting |])
            ]
        | _ -> [ c ]

    /// Visits each firing of a move with these bindings, until `visit` returns true. Returns whether it did. It tries all values of FOR
    /// names, unless `picks` says otherwise.
    member this.Fire
        (
            ordinal: int,
            segment: Segment,
            c: Candidate,
            move: int,
            bindings: (string * Value) list,
            visit: Attempt -> bool,
            ?picks: SolvedPicks.Picks
        ) : bool =
        this.WithEachCall(c, move)
        |> List.exists (fun c ->
            this.FireFrom(ordinal, segment, c, move, bindings, visit, defaultArg picks SolvedPicks.Picks.All))

    member private this.FireFrom
        (
            ordinal: int,
            segment: Segment,
            c: Candidate,
            move: int,
            bindings: (string * Value) list,
            visit: Attempt -> bool,
            picks: SolvedPicks.Picks
        ) : bool =
        let state = Plain(mailbox.StateOf c)
        let stopped = ref false

        let report (key: Value option) (view: View) (failure: Firing.Failure option) : unit =
            let after = if failure.IsSome then c.State else valuesOf view

            let outcomes =
                if deviates && not isExact && failure.IsNone then
                    (after, []) :: (leewayOf move).Variants(segment, c.State, after)
                elif
                    deviates
                    || not (ctx.Emitted.Exists(fun (struct (name, _)) -> name = Allowances.falseConjunct))
                then
                    [ after, [] ]
                else
                    []

            let made =
                [
                    for outcome in outcomes -> attempt (ordinal, segment, c) (move, key) outcome failure
                ]

            calls.Clear()
            unanswered <- None
            stopped.Value <- stopped.Value || List.exists visit made

        let fire (t: Trigger.Trigger) (takeCall: View -> unit) (useUp: View -> unit) : bool =
            // The candidate remembers fired instances itself.
            let take =
                if t.Takes.IsSome then
                    (fun next ->
                        takeCall next
                        useUp next)
                else
                    takeCall

            let key =
                if instance.Fired[move] < 0 then
                    None
                else
                    Some(tuple [| ofInt (int64 move); firing.InstanceOf t |])

            if
                not (Option.exists c.Fired.Contains key)
                && bindings |> List.forall (fun b -> List.contains b firing.Details.Bindings)
            then
                firing.Run(instance, state, take, t.Body, (fun _ -> true), report key)

            stopped.Value

        let pending =
            defaultArg (segment.Emissions.TryFind application) [||]
            |> fun all -> all[min all.Length (c.EmittedOf application) ..]

        ctx.Told <-
            Array.append
                (Array.map snd segment.Reads)
                [|
                    for call in pending -> struct (call.Items[0].Text, call.Items[1].Items, call.Items[2])
                |]

        reads <- segment.Reads
        callsBefore <- c.EmittedOf application

        // A READS may have different results in one segment. Each is tried, and `onCall` keeps the right one.
        ctx.ToldInOrder <- segment.Reads.Length < 2
        ctx.Sought <- bindings
        calls.Clear()
        unanswered <- None

        try
            if c.IsCut then
                ()
            elif move = Init then
                if not (this.HasStarted c) then
                    firing.EnterHolding(instance, state)
                    firing.Initialise(instance, state, (fun _ -> true), report None)
            elif this.HasStarted c || triggers[move].Plan.Transition.Passes.IsSome then
                let narrowed = solutions.Of(picks, move)
                let t = narrowed |> Option.fold (fun _ s -> s.Trigger) triggers[move]

                if firing.Begin(instance, state, t) then
                    narrowed |> Option.iter (fun s -> s.Supply segment ctx.Frame)

                    firing.Called(
                        index,
                        instance,
                        state,
                        t,
                        fun takeCall -> firing.Matches(instance, state, t, id, fire t takeCall)
                    )
        with NoValue(span, message, kind) ->
            report None null (Some(Firing.noSuccessor kind span message))

        stopped.Value
