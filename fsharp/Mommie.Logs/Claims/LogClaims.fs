/// Judges an INVARIANT on valid logs. It is evaluated at the consistent cuts of the run that was found. If it is false at one,
/// complete searches decide whether it is false at that cut of every run that explains the logs. If it is true at all, nothing
/// follows for other runs: a node may have fired earlier than its log requires, or changed a variable and changed it back.
module internal Mommie.Checking.Logs.LogClaims

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking
open Mommie.Checking.Budgets
open Mommie.Checking.Runs.RunClaims
open Mommie.Checking.Logs.Candidates
open Mommie.Checking.Logs.NodeSearch
open Mommie.Checking.Logs.FoundRun

/// The logs, once they are valid.
[<NoEquality; NoComparison>]
type Validated =
    {
        World: World
        Started: Start.Started
        Start: State
        /// by instance: its search, and the number of its events
        Searches: Map<int, NodeSearch * int>
        Events: Explained seq
        /// the vector clock of each of those
        Clocks: int[] seq
        /// how a message names the last among this many events of the merged order
        Describe: int -> string
        Progress: int -> unit
        Amounts: Amounts
    }

/// A budget for each change counts this many more, so that a short run is searched completely.
let private fewestChanges: int64 = 500L

/// Most cuts repeat the views of others, so this many are visited for each that a budget lets the claim be evaluated at.
let private visitsPerEvaluation: int64 = 25L

/// Where in the logs a claim is false.
type Place =
    {
        /// by node, how many of its events have happened
        Counts: int[]
        /// how many events of the merged order lead up to the last of those
        Last: int
    }

/// What a claim reads of a node.
[<NoEquality; NoComparison>]
type private View =
    {
        Variables: Value[]
        /// latest first
        Statements: Value list
        Hash: uint64
        /// whether it lies between two firings of one event
        IsTransient: bool
        /// whether a restart has led to it
        IsRestarted: bool
    }

let private addStatements (world: World) (state: State) (statements: Value seq) : unit =
    for record, added in statements |> Seq.groupBy (fun s -> (Pool.record s).Text) do
        let place = world.PublishedAt[record]
        state[place] <- union state[place] (set added)

/// What the claim reads of a candidate: its variables, its statements, and whether it may have published others without sending them.
let private markOf (claim: Claim) (node: Instance) (c: Candidate) : Value =
    let statements =
        [
            for KeyValue(record, own) in c.Published do
                if claim.ReadsRecord record.Text then
                    yield! own
        ]

    tuple
        [|
            ofSeq [| for k in claim.VariablesOf node -> c.State[node.Base + k] |]
            set statements
            ofBool (c.Unsent.Items |> Array.exists (fun s -> claim.ReadsRecord (Pool.record s).Text))
        |]

/// The state in which the node is as its mark says. None if that is unclear.
let private withMark (logs: Validated) (claim: Claim) (node: Instance) (mark: Value) (state: State) : State option =
    let next = Array.copy state

    claim.VariablesOf node
    |> List.iteri (fun i k -> next[node.Base + k] <- mark.Items[0].Items[i])

    addStatements logs.World next mark.Items[1].Items
    if isTrue mark.Items[2] then None else Some next

/// Whether the claim is false in every combination of the nodes' marks. The mark of the `mover`, which a claim about steps has, is a set
/// of its steps, of which one must break the claim.
let private isAlwaysFalse
    (logs: Validated, leaveOut: Shortfall -> unit)
    (claim: Claim)
    (mover: int option)
    (marks: (int * Value list) list)
    : bool =
    let placed (index: int) : Value -> State -> State option =
        withMark logs claim logs.World.Instances[index]

    let moving, resting = marks |> List.partition (fun (index, _) -> Some index = mover)

    let breaks (index: int) (state: State) (step: Value) : bool =
        match placed index step.Items[0] state, placed index step.Items[1] state with
        | Some before, Some after -> not (claim.Holds(Some(before, isTrue step.Items[2]), after))
        | _ -> false

    let rec always (rest: (int * Value list) list) (state: State) : bool =
        match rest, moving with
        | (index, own) :: others, _ ->
            own
            |> List.forall (fun mark -> placed index mark state |> Option.exists (always others))
        | [], [ index, own ] -> own |> List.forall (_.Items >> Array.exists (breaks index state))
        | [], _ -> not (claim.Holds(None, state))

    let count =
        int64 (min 1e18 (List.fold (fun product (_, own: Value list) -> product * float own.Length) 1.0 marks))

    if count <= amount logs.Amounts Budgets.Replay.combinations then
        always resting logs.Start
    else
        $"""{counted count "combination"} of the nodes' possible states, where {claim.Property.Name} is false in one"""
        |> ranOut logs.Amounts Budgets.Replay.combinations count
        |> leaveOut

        false

/// How many of the node's events precede the others' events in a cut.
let private heardOf (logs: Validated) (counts: int[]) (node: int) : int =
    Seq.zip logs.Events logs.Clocks
    |> Seq.filter (fun (e, _) -> e.Node <> node && e.Ordinal < counts[e.Node])
    |> Seq.fold (fun most (_, clock) -> max most clock[node]) 0

/// Whether every run violates the claim when each node has had `counts` events.
///
/// In each run, a node passes through one of the candidates of its complete search, with only the receipts logged by then. So those states
/// form a consistent cut of that run. The rest of a log may rule candidates out, so it is searched too if some of them satisfy the claim.
///
/// For a claim about steps, each step of the `mover` counts that the other nodes have not heard of, since it may follow their events.
let private isCertain
    (logs: Validated, leaveOut: Shortfall -> unit)
    (claim: Claim)
    (mover: int option)
    (counts: int[])
    : bool =
    let sweeps =
        [
            for KeyValue(index, (search, total)) in logs.Searches do
                let mark, cut = markOf claim logs.World.Instances[index], counts[index]

                if mover = Some index || claim.DependsOn logs.World.Instances[index] then
                    let sweeper = search.Sweeper(commutes = false)

                    if mover = Some index then
                        let first = heardOf logs counts index
                        sweeper.Through first |> ignore
                        sweeper.Change(first, List.map (fun c -> { c with Mark = emptySet }))

                        let noting (_: int) (cause: Cause) (before: Candidate) (after: Candidate) : Candidate =
                            if mark before = mark after && not (cause.IsRestart && claim.WatchesRestarts) then
                                after
                            else
                                { after with
                                    Mark = add after.Mark (tuple [| mark before; mark after; ofBool cause.IsRestart |])
                                }

                        search.Machine.Watching(noting, fun () -> sweeper.Through cut) |> ignore
                    else
                        sweeper.Through cut |> ignore
                        sweeper.Change(cut, List.map (fun c -> { c with Mark = mark c }))

                    search, sweeper, [ cut; total ]
        ]

    let decides (stage: int) : bool =
        let marks =
            [
                for search, sweeper, stops in sweeps do
                    match sweeper.Through stops[stage] with
                    | Sweep.Reached candidates when search.Machine.Doubt.IsNone ->
                        search.Machine.Index, candidates |> List.map _.Mark |> List.distinct
                    | Sweep.GaveUp ->
                        $"the other runs of {search.Machine.Instance.Principal.Text}, where {claim.Property.Name} is false in one"
                        |> outOfStates (int64 search.Limit) 1L
                        |> leaveOut
                    | _ -> ()
            ]

        marks.Length = sweeps.Length && isAlwaysFalse (logs, leaveOut) claim mover marks

    decides 0 || decides 1

/// For each node, its start and the firings that change what the claim reads.
let private changesOf (logs: Validated) (claim: Claim) : Cuts.Change<View>[][] =
    let nodes = logs.World.Instances
    let read = nodes |> Array.map (claim.VariablesOf >> Array.ofList)
    let published = HashSet<Value>()

    let changes =
        nodes
        |> Array.mapi (fun index node ->
            let variables = read[index] |> Array.map (fun k -> logs.Start[node.Base + k])

            let start: Cuts.Change<View> =
                {
                    Position = -1
                    Clock = Array.zeroCreate nodes.Length
                    View =
                        {
                            Variables = variables
                            Statements = []
                            Hash = fingerprint variables
                            IsTransient = false
                            IsRestarted = false
                        }
                }

            List [ start ])

    // Each node's log has its own copy of an entry. Claims compare collections across nodes, which is far quicker with shared elements.
    let elements = Dictionary<Value, Value>()

    let shared (old: Value) (v: Value) : Value =
        let one (item: Value) : Value =
            if elements.TryAdd(item, item) then item else elements[item]

        if old.Hash = v.Hash then
            old
        elif v.Kind = Kind.Seq || v.Kind = Kind.Map then
            Value(v.Kind, v.Number, v.Text, Array.map one v.Items)
        else
            v

    let after (index: int) (before: View) (step: RunStep) : View =
        let variables =
            Array.map2 (fun old k -> shared old step.Values[k]) before.Variables read[index]

        let statements =
            match step.Cause with
            | Cause.Firing f ->
                f.Statements
                |> List.filter (fun s -> claim.ReadsRecord (Pool.record s).Text && published.Add s)
            | Cause.Input _ -> []

        {
            IsTransient = false
            IsRestarted = step.Cause.IsRestart
            Variables = variables
            Statements = statements @ before.Statements
            Hash =
                statements
                |> List.fold
                    (fun sum s -> sum + s.Hash)
                    (before.Hash - fingerprint before.Variables + fingerprint variables)
        }

    for position, (event, clock) in Seq.indexed (Seq.zip logs.Events logs.Clocks) do
        let own = changes[event.Node]
        let views = event.Steps |> List.scan (after event.Node) own[own.Count - 1].View

        let change (view: View) : Cuts.Change<View> =
            {
                Position = position
                Clock = clock
                View = view
            }

        let changed =
            [
                for before, view in List.pairwise views do
                    if view.Hash <> before.Hash || (view.IsRestarted && claim.WatchesRestarts) then
                        view
            ]

        changed
        |> List.iteri (fun i view ->
            own.Add(
                change
                    { view with
                        IsTransient = i < changed.Length - 1
                    }
            ))

    changes |> Array.map _.ToArray()

[<Sealed>]
type private Judge(logs: Validated, claim: Claim) =
    let changes = changesOf logs claim
    let judged = HashSet<uint64>()
    let isKnownToHold: State -> bool = Instances.knownToHold logs.Started claim.Property
    let leftOut = List<Shortfall>()
    let mutable transient: int option = None

    let stateOf (views: View[]) : State =
        let state = Array.copy logs.Start

        for node, view in Array.zip logs.World.Instances views do
            claim.VariablesOf node
            |> List.iteri (fun i k -> state[node.Base + k] <- view.Variables[i])

        addStatements logs.World state (Seq.collect _.Statements views)
        state

    let latest (cut: int[]) : Cuts.Change<View>[] =
        cut |> Array.mapi (fun node index -> changes[node][index])

    let stateAt (cut: int[]) : State =
        stateOf (latest cut |> Array.map _.View)

    let stepBack (cut: int[]) (node: int) : int[] = Array.updateAt node (cut[node] - 1) cut

    /// What the claim is evaluated on at a cut. For a claim about steps, that is each node whose change may be the last one.
    let casesAt (cut: int[]) : (int[] * int option) list =
        let mayBeLast (node: int) : bool =
            cut[node] > 0
            && latest cut
               |> Array.indexed
               |> Array.forall (fun (other, change) ->
                   other = node || change.Clock[node] < changes[node].[cut[node]].Clock[node])

        if claim.IsAboutSteps then
            [ for node in List.filter mayBeLast [ 0 .. cut.Length - 1 ] -> cut, Some node ]
        else
            [ cut, None ]

    let earlierOf (cut: int[], mover: int option) : Earlier =
        mover
        |> Option.map (fun node -> stateAt (stepBack cut node), changes[node].[cut[node]].View.IsRestarted)

    /// Whether the claim is false in this case. Each combination of views is evaluated once.
    let isNewlyFalse (cut: int[], mover: int option) : bool =
        let seen = latest cut
        logs.Progress(1 + (seen |> Array.fold (fun last change -> max last change.Position) -1))

        let parts =
            [
                for change in seen -> change.View.Hash + (if change.View.IsTransient then 1UL else 0UL)
                for node in Option.toList mover do
                    yield changes[node].[cut[node] - 1].View.Hash
                    yield uint64 (2 * node + if seen[node].View.IsRestarted then 1 else 0)
            ]

        judged.Add(
            parts
            |> List.fold (fun h part -> (h ^^^ (h >>> 29)) * 0x9e3779b97f4a7c15UL + part) 1UL
        )
        && (let state = stateAt cut
            not (isKnownToHold state || claim.Holds(earlierOf (cut, mover), state)))

    let placeOf (cut: int[]) : Place =
        {
            Counts = latest cut |> Array.map _.Clock |> Array.reduce (Array.map2 max)
            Last = 1 + (latest cut |> Seq.map _.Position |> Seq.max)
        }

    /// The cut's place with each of the first `length` events that follows no further change. Each brings its causes, so it stays consistent.
    let prolonged (cut: int[]) (length: int) : Place =
        let bounds =
            cut
            |> Array.mapi (fun node index ->
                Array.tryItem (index + 1) changes[node]
                |> Option.fold (fun _ next -> next.Clock[node] - 1) System.Int32.MaxValue)

        Seq.indexed logs.Clocks
        |> Seq.truncate length
        |> Seq.filter (fun (_, clock) -> Array.forall2 (<=) clock bounds)
        |> Seq.fold
            (fun place (position, clock) ->
                {
                    Counts = Array.map2 max place.Counts clock
                    Last = max place.Last (position + 1)
                })
            (placeOf cut)

    /// The violation, if every run has it. The run that was found may have fired before the logs show it, so other runs may reach
    /// the false state only at a later event.
    let confirmed (cut: int[], mover: int option) : Verdict<Place> option =
        let isCertainAt (place: Place) : bool =
            place.Last = 0 || isCertain (logs, leftOut.Add) claim mover place.Counts

        let first, last = placeOf cut, prolonged cut System.Int32.MaxValue

        let earliest () : Place =
            Seq.initInfinite (fun k -> first.Last + (1 <<< k))
            |> Seq.takeWhile (fun length -> length < last.Last)
            |> Seq.map (prolonged cut)
            |> Seq.distinct
            |> Seq.tryFind isCertainAt
            |> Option.defaultValue last

        (if isCertainAt first then
             Some first
         elif last <> first && isCertainAt last then
             Some(earliest ())
         else
             None)
        |> Option.map (fun place -> claim.Refuted(place, earlierOf (cut, mover), stateAt cut))

    /// The complete search keeps only the states at the ends of events, so a claim that is false in between stays unchecked.
    let isRefutable (cut: int[], mover: int option) : bool =
        let resting =
            latest cut
            |> Array.indexed
            |> Array.filter (fun (node, _) -> Some node <> mover)
            |> Array.map snd

        match resting |> Array.tryFind _.View.IsTransient with
        | _ when not (isNewlyFalse (cut, mover)) -> false
        | None -> true
        | Some change ->
            transient <- transient |> Option.orElse (Some change.Position)
            false

    /// The first of the cuts, as far as a budget for each change allows. `stop` is told how many those were, if there are more.
    let within (budget: Budget) (cuts: int[] seq) (stop: int64 -> unit) : int[] seq =
        seq {
            let most =
                amount logs.Amounts budget
                * (fewestChanges + int64 (Array.sumBy Array.length changes))

            let before = judged.Count

            let isAffordable (visited: int, _: int[]) : bool =
                let fits =
                    int64 visited < visitsPerEvaluation * most
                    && int64 (judged.Count - before) < most

                if not fits then
                    stop (int64 visited)

                fits

            yield! Seq.indexed cuts |> Seq.takeWhile isAffordable |> Seq.map snd
        }

    /// The merged order's cuts, those of all pairs of nodes, and then any others that may matter.
    let cuts: int[] seq =
        let name = claim.Property.Name

        let stopped (budget: Budget) (what: string) (count: int64) : unit =
            leftOut.Add(
                ranOut logs.Amounts budget count $"""{what} after the first {counted count "cut"}, for {name}"""
            )

        // The node that takes a step may be another than those that a claim about steps names.
        let isAboutPairs =
            (Cuts.changing changes).Length <= 2
            || PairClaims.concernsAtMost (if claim.IsAboutSteps then 1 else 2) logs.World.Program claim.Property.Formula

        seq {
            yield! Cuts.merged changes

            yield!
                within
                    Budgets.Replay.pairs
                    (Cuts.pairs changes)
                    (stopped Budgets.Replay.pairs "the orders of two nodes' events")

            if not isAboutPairs then
                yield!
                    within
                        Budgets.Replay.cuts
                        (Cuts.all changes)
                        (stopped Budgets.Replay.cuts "the orders of three or more nodes' events")
        }

    member _.Verdict() : Verdict<Place> * Shortfall list =
        let most = amount logs.Amounts Budgets.Replay.confirmations
        let doubtful = List<Place>()

        let decide (cut: int[], mover: int option) : Verdict<Place> option =
            doubtful.Add(placeOf cut)

            if int64 doubtful.Count <= most then
                confirmed (cut, mover)
            else
                $"""the cuts at which {claim.Property.Name} is false after the first {most}"""
                |> ranOut logs.Amounts Budgets.Replay.confirmations most
                |> leftOut.Add

                Some(Verdict.Unchecked(inSomeRuns $"after {logs.Describe doubtful[0].Last}"))

        let verdict =
            match cuts |> Seq.collect casesAt |> Seq.filter isRefutable |> Seq.tryPick decide, transient with
            | Some decided, _ -> decided
            | None, _ when doubtful.Count > 0 -> Verdict.Unchecked(inSomeRuns $"after {logs.Describe doubtful[0].Last}")
            | None, Some position ->
                Verdict.Unchecked
                    $"it is false between two firings that explain {logs.Describe(position + 1)}; log the state after each step"
            | None, None -> claim.Upheld()

        verdict,
        (if verdict.IsViolated then
             []
         else
             List.ofSeq leftOut |> List.distinctBy _.Budget)

/// The verdict, and what was left out unless that is a violation.
let judge (logs: Validated) (claim: Claim) : Verdict<Place> * Shortfall list = Judge(logs, claim).Verdict()
