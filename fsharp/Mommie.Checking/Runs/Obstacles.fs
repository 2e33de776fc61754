/// Why a transition is not enabled, whatever its trigger binds: the condition, the issuer or the message that is in its way.
///
/// Statements stay available after they have been used, so an old round still matches while the node waits for a new one. An obstacle
/// is therefore sought first among the matches that have not fired.
module internal Mommie.Checking.Runs.Obstacles

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Runs.TriggerProbe

/// What would have to change for the transition to fire.
[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Need =
    /// the value of a conjunct of WHERE, or the set of a FOR
    | Condition of Expr
    /// statements for a pattern; if it has a part of its quorum, from the issuers that it lacks
    | Statements of Pattern * lacking: Value list option
    /// that a message of this type leaves the head of a queue
    | Removal of record: string
    | Unknown

/// How near a transition is to firing.
[<RequireQualifiedAccess>]
type Standing =
    /// it has an occasion, and cannot act on it: an honest node's statement or, without WHEN, a timer or a part of its guard
    | Blocked
    /// it has nothing to act on yet
    | Idle
    /// it has fired for all that it matches
    | Done

[<NoEquality; NoComparison>]
type Obstacle =
    {
        Need: Need
        Standing: Standing
        /// a clause
        Message: string
    }

/// At most so many statements or messages are listed.
let private mostListed: int = 3

/// A variable with a longer value is not shown beside a pattern.
let private longestValue: int = 40

let private listed (items: string list) : string =
    String.concat ", " (List.truncate mostListed items)
    + (if items.Length > mostListed then ", and more" else "")

let private queuesOf (world: World) (node: Instance) (p: Pattern) : LinkQueue list =
    [
        if Links.isLinked world.Program p.Record then
            yield!
                (Queues.incoming world p.Record)[int node.Principal.Number]
                |> Seq.filter (_.IsBag >> not)
    ]

/// The statements of the pattern's type that are there, none of which matches, as the end of a sentence.
let private available (world: World) (state: State) (node: Instance) (p: Pattern) : string =
    let show: Value -> string = Show.value world.Program
    let types = String.concat " or " (Views.typesOf p)

    let grouped (preposition: string) (statements: (Value * Value list) list) : string =
        List.groupBy (fst >> show) statements
        |> List.rev
        |> List.map (fun (record, same) ->
            let names = List.collect snd same |> List.map _.Text |> List.distinct

            $"""{record} {preposition} {if names.IsEmpty then
                                            "no verifier"
                                        else
                                            String.concat " and " names}""")
        |> listed

    let queued =
        [
            for queue in queuesOf world node p do
                for message in Queues.messages queue state[queue.Contents] do
                    if Views.matches message.Text p then
                        message, [ queue.From ]
        ]

    let own, others =
        [
            for record in Views.typesOf p do
                match world.PublishedAt.TryGetValue record with
                | true, place -> yield! state[place].Items
                | _ -> ()
        ]
        |> List.partition (fun s ->
            contains (Pool.verifiers s) node.Principal
            || contains (Pool.auditors s) node.Principal
            || contains (Pool.auditors s) anyone)

    match Links.isLinked world.Program p.Record, own, others with
    | true, _, _ when queued.IsEmpty -> $"no {types} is queued for it"
    | true, _, _ -> $"""queued for it: {grouped "from" queued}"""
    | false, [], [] -> $"there is no {types}"
    | false, [], _ ->
        $"""there is only {grouped "to" [ for s in others -> Pool.record s, List.ofArray (Pool.verifiers s).Items ]}"""
    | false, _, _ -> $"""published to it: {grouped "from" [ for s in own -> Pool.record s, [ Pool.issuer s ] ]}"""

/// The values of the variables that a pattern reads, as ` with x = 1`.
let private readBy (world: World) (state: State) (node: Instance) (p: Pattern) : string =
    let read = Reads.variables (Reads.atNode node.Plan.Node (Walk.patternExprs p))

    let values =
        [
            for offset, v in TraceBuilder.variablesOf node do
                if read.Contains v.Name then
                    let value = Show.value world.Program state[node.Base + offset]

                    if value.Length <= longestValue then
                        $"{v.Name} = {value}"
        ]

    if values.IsEmpty then
        ""
    else
        " with " + String.concat ", " values

/// Finds the obstacle of one transition in one state.
[<Sealed>]
type private Finder(started: Started, index: int, transition: int, state: State, sure: Value[], past: Trace.Step list) =
    let world = started.World
    let node = world.Instances[index]
    let plan = node.Plan.Transitions[transition]
    let t = plan.Transition
    let probe = Probe(started, index, transition, Map.empty)
    let known: Value[] = node.Known |> Array.map (Array.get state)
    let most: Value[] = Array.map2 union known sure

    // The state does not always remember what has fired, so the run is asked. A restart forgets it all.
    let firings: Trace.Step list =
        List.rev past
        |> List.filter (fun step -> step.Node = node.Principal.Text)
        |> List.takeWhile (fun step -> not (StepCheck.isRestart step.Kind))
        |> List.filter (fun step -> step.Kind.IsTransition && step.Transition = t.Name)

    let isRepetition () : bool =
        let used = probe.Used |> List.map (fun u -> datum world u.Value)

        let isSame (step: Trace.Step) : bool =
            let earlier = step.Used |> List.map (fun s -> TraceValue.normal s.Value)

            List.forall (fun record -> List.contains record earlier) used
            && probe.Binds step

        t.On.IsNone && not (recurs t) && List.exists isSame firings

    // There is always another lie, so a match of lies alone is no news.
    let isNews () : bool =
        (t.When.IsEmpty || probe.Used |> List.exists (_.Lie >> not))
        && not (isRepetition ())

    let hasOccasion () : bool =
        let holds (condition: Expr) : bool =
            not (Reads.atNode node.Plan.Node [ condition ]).IsEmpty
            && probe.Satisfies [ condition ]

        not t.When.IsEmpty
        || t.Delay.IsSome
        || (t.On.IsNone && List.exists holds probe.Conditions)

    let standing: Lazy<Standing> =
        lazy
            (if probe.Matches(state, most, fun () -> isNews () && hasOccasion ()) then
                 Standing.Blocked
             elif probe.Matches(state, most, isNews) then
                 Standing.Idle
             elif not probe.IsCutShort && probe.Matches(state, most, isRepetition) then
                 Standing.Done
             else
                 Standing.Idle)

    let obstacle (need: Need) (standing: Standing) (reason: Reason) : Obstacle =
        {
            Need = need
            Standing = standing
            Message = reason.Message
        }

    let mentions (binders: Binder list) (e: Expr) : bool =
        binders |> List.exists (fun b -> (Walk.localNames e).Contains b.Name)

    let patterns: (Order.Conjunct * int) list =
        [
            for step in plan.Steps do
                match step.Conjunct with
                | Order.MatchPattern(i, _) -> step.Conjunct, i
                | Order.PickMember _ -> ()
        ]

    /// A conjunct of WHERE that is false whatever arrives. One that a constant decides comes first.
    let closedCondition () : Obstacle option =
        let names = instanceBinders t @ List.collect patternBinders t.When
        let found: (Expr * Reason) option ref = ref None

        let closed =
            probe.Conditions
            |> List.filter (fun e -> not (mentions names e || Order.mayReadStatements e))
            |> List.sortBy (fun e -> Switches.valueOf started node e <> Some false)

        let ask () : bool =
            found.Value <-
                closed
                |> List.tryPick (fun e -> probe.Refutes e |> Option.map (fun why -> e, why))

            true

        probe.Matches(t.When, 0, state, known, ask) |> ignore

        found.Value
        |> Option.map (fun (e, why) -> obstacle (Need.Condition e) standing.Value why)

    /// A message that would satisfy the pattern and these conditions if it were at the head of its queue.
    let behind (conditions: Expr list) (_: Order.Conjunct, i: int) : Obstacle option =
        let show: Value -> string = Show.value world.Program

        let wouldMatch (queue: LinkQueue) (position: int) : bool =
            let rest = ofSeq (Array.skip position state[queue.Contents].Items)

            probe.Matches(
                Array.updateAt queue.Contents rest state,
                most,
                fun () ->
                    probe.Used |> List.exists (fun u -> Value.Same(u.Issuer, queue.From))
                    && probe.Satisfies conditions
            )

        queuesOf world node t.When[i]
        |> List.filter _.Link.IsOrdered
        |> List.tryPick (fun queue ->
            let messages = state[queue.Contents].Items

            seq { 1 .. messages.Length - 1 }
            |> Seq.tryFind (fun position ->
                Views.matches messages[position].Text t.When[i] && wouldMatch queue position)
            |> Option.map (fun position ->
                let ahead = Array.take position messages |> Seq.map show |> List.ofSeq

                {
                    Need = Need.Removal messages[0].Text
                    Standing = Standing.Blocked
                    Message = $"{show messages[position]} from {queue.From.Text} waits behind {listed ahead}"
                }))

    /// The most issuers that a quorum has although they are too few, at a match of the first `count` conjuncts that `accepts` wants.
    let shortfall (count: int) (accepts: unit -> bool) (conjunct: Order.Conjunct, i: int) : Obstacle option =
        let p = t.When[i]
        let found: Obstacle option ref = ref None

        let names (principals: Value seq) : string =
            principals
            |> Seq.map (fun v ->
                if isByzantine state v then
                    $"{v.Text} (Byzantine)"
                else
                    v.Text)
            |> String.concat ", "

        let describe (issuers: Value) (members: Expr) (threshold: Threshold) : Obstacle option =
            let lacking = (minus (probe.Value members) issuers).Items

            let has =
                match threshold with
                | Threshold.Weight _ -> Some "has issuers of too little weight"
                | Threshold.Members needed when int64 issuers.Items.Length < (probe.Value needed).Number ->
                    Some $"has {issuers.Items.Length} of {(probe.Value needed).Number} issuers"
                | Threshold.Members _ -> None

            let others =
                if lacking.Length = 0 then
                    ""
                else
                    $"; it lacks {names lacking}"

            has
            |> Option.map (fun text ->
                probe.Describe(conjunct, $"{text}: {names issuers.Items}{others}")
                |> obstacle
                    (Need.Statements(p, Some(List.ofArray lacking)))
                    (if Array.forall (isByzantine state) issuers.Items then
                         Standing.Idle
                     else
                         Standing.Blocked))

        let among (binder: Binder option) (members: Expr) (threshold: Threshold) : Obstacle option =
            // No program can write this name.
            let issuers = binder |> Option.defaultValue (Build.named "the issuers" members.Type)
            let chosen = Build.local issuers

            let hasSize (size: int64) : bool =
                let smaller =
                    { p with
                        Issuer = ExactlyMany(issuers, members, Build.integer size)
                    }

                let ask () : bool =
                    if accepts () then
                        found.Value <- describe (probe.Value chosen) members threshold

                    found.Value.IsSome

                probe.Matches(List.updateAt i smaller t.When, count, state, most, ask)

            // The largest size comes first, since one that Byzantine nodes reach alone makes the match list all their lies.
            try
                Seq.exists hasSize (seq { int64 world.ByName.Count .. -1L .. 1L }) |> ignore
                found.Value
            with
            // The real quorum never examines those lies, so a failure on them is not the reason.
            | NoValue _
            | TooLarge _ -> None

        match p.Issuer with
        | AtLeast(binder, members, threshold) -> among binder members threshold
        | ExactlyMany(binder, members, count) -> among (Some binder) members (Threshold.Members count)
        | AnyIssuer
        | ThePrincipal _
        | OneOf _
        | AllOf _ -> None

    /// A quorum that is all that a new firing lacks. A condition on its issuers says nothing about a part of it.
    let incompleteQuorum (conjunct: Order.Conjunct, i: int) : Obstacle option =
        let ofIssuers =
            patternBinders t.When[i] |> List.except (Option.toList t.When[i].Binder)

        let conditions = probe.Conditions |> List.filter (mentions ofIssuers >> not)

        let wouldFire () : bool = isNews () && probe.Satisfies conditions

        if (Failures.quorumSize t.When[i]).IsNone || probe.Matches(state, most, wouldFire) then
            None
        else
            shortfall plan.Steps.Length wouldFire (conjunct, i)

    let unmatched (count: int, conjunct: Order.Conjunct) : Obstacle =
        match conjunct with
        | Order.PickMember i -> obstacle (Need.Condition t.Picks[i].Source) Standing.Idle (probe.Describe(conjunct, ""))
        | Order.MatchPattern(i, _) ->
            let p = t.When[i]

            behind [] (conjunct, i)
            |> Option.orElseWith (fun () -> shortfall count (fun () -> true) (conjunct, i))
            |> Option.defaultWith (fun () ->
                probe.Describe(conjunct, $"matches nothing{readBy world state node p}; {available world state node p}")
                |> obstacle (Need.Statements(p, None)) Standing.Idle)

    let falseCondition (counts: unit -> bool) () : Obstacle option =
        probe.FalseCondition(state, known, counts)
        |> Option.map (fun (e, why) -> obstacle (Need.Condition e) standing.Value why)

    /// A timer, or a guard that holds again, is an occasion as much as a new statement is.
    let refracted () : Obstacle option =
        let isRearmed =
            t.Delay.IsSome
            || (t.When.IsEmpty && not (Reads.atNode node.Plan.Node probe.Conditions).IsEmpty)

        if probe.Matches(state, most, (fun () -> probe.HasFired state && probe.Satisfies probe.Conditions)) then
            let standing = if isRearmed then Standing.Blocked else standing.Value

            let remark =
                if standing.IsBlocked then
                    "; its trigger holds, but binds nothing new"
                else
                    ""

            Some(obstacle Need.Unknown standing (at t.Span (StepDiagnosis.hasFired t.Name + remark)))
        else
            None

    member _.Obstacle: Obstacle option =
        [
            closedCondition
            fun () -> List.tryPick (behind probe.Conditions) patterns
            fun () -> List.tryPick incompleteQuorum patterns
            fun () -> probe.FirstUnmatched(state, most) |> Option.map unmatched
            falseCondition isNews
            falseCondition (fun () -> true)
            fun () ->
                probe.MatchingUnless(state, known)
                |> Option.map (obstacle Need.Unknown standing.Value)
            refracted
        ]
        |> List.tryPick (fun ask ->
            try
                ask ()
            with
            | NoValue(_, message, _)
            | TooLarge(message, _) -> Some(obstacle Need.Unknown Standing.Idle (at t.Span message)))
        |> Option.map (fun found ->
            { found with
                Message = probe.WithCaveat found.Message
            })

/// The obstacle of a node's transition, both by index; None if none is found. `sure` is what the node holds or is promised, by tracked
/// type, and `past` has the steps that have led to the state.
let find
    (started: Started)
    (index: int, transition: int)
    (state: State, sure: Value[])
    (past: Trace.Step list)
    : Obstacle option =
    Finder(started, index, transition, state, sure, past).Obstacle
