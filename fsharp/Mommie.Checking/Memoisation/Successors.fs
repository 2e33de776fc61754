/// The successors of encoded states, by memoised moves.
///
/// Two layers. Each move of the reference machine is a memo: its outcomes (what it writes) by what it read. Over them, for each node,
/// a `LocalCache` of the node's successors as numbers, by the node's own group as a whole and what its moves read of the others: this is what
/// exploring looks up. The machine of the reference semantics runs only where both have no entry.
module internal Mommie.Checking.Memoisation.Successors

open System
open System.Collections.Generic
open System.Threading
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Start
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Encoding.Updates
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.ReadSequences
open Mommie.Checking.Memoisation.LatestResult
open Mommie.Checking.Memoisation.Footprint
open Mommie.Checking.Memoisation.LocalCache
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Memo
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Memoisation.MoveEvaluator
open Mommie.Checking.Reductions.Sweeping

/// A state has more successors than were to be made at once.
exception Crowded

/// Tells changes of one state apart.
let private alike =
    { new IEqualityComparer<Change> with
        member _.Equals(a, b) = a.Same b
        member _.GetHashCode c = c.Hash
    }

/// Whether all changes are among the others, which are changes of the same state.
let areAmong (others: Change[]) (changes: Change[]) =
    // Few are compared one by one.
    if others.Length <= 32 then
        changes |> Array.forall (fun c -> others |> Array.exists c.Same)
    else
        HashSet<Change>(others, alike).IsSupersetOf changes

/// Collects changes, each different one once.
[<Sealed>]
type private Distinct() =
    let all = List<Change>()
    let mutable known: HashSet<Change> option = None

    // Few are compared one by one.
    let few = 32

    member _.Add(c: Change) =
        match known with
        | Some known ->
            if known.Add c then
                all.Add c
        | None ->
            if not (all.Exists(fun other -> c.Same other)) then
                all.Add c

                if all.Count > few then
                    known <- Some(HashSet<Change>(all, alike))

    member _.ToArray() = all.ToArray()

/// What the threads share: the memos. `atOnce`: the successors of one state that are made before any is looked at.
/// `dead`: the rules by which successors are swept.
[<Sealed>]
type SharedSuccessors
    (
        store: Store,
        moves: StepId[],
        isLate: StepId -> bool,
        atOnce: int,
        dead: DeadInstances.Rule list,
        ?listing: Listing
    ) =
    let layout = store.Layout

    let byMove =
        moves |> Array.map (fun _ -> Memo<Outcomes>(store.Interners, NewReads()))

    let parts = moves |> Array.map (fun _ -> PartMemos(1, 1))

    // The moves of each node, and of each liar. Late ones are on their own, and so are those that read whole queues.
    let families =
        let isApart (m: StepId) : bool =
            isLate m || (layout.World.LinkQueues.Length > 0 && not (onlyUpdatesQueues m))

        moves
        |> Array.indexed
        |> Array.groupBy (fun (i, m) -> struct (m.Kind = Trace.StepKind.Lie, m.Instance, (if isApart m then i else -1)))
        |> Array.map (fun (_, family) -> family |> Array.map fst)

    let byFamily =
        families
        |> Array.map (fun family ->
            let move = moves[family[0]]

            let principal =
                if move.Kind = Trace.StepKind.Lie then
                    layout.World.Principals[move.Instance]
                else
                    layout.World.Instances[move.Instance].Principal

            SharedCache<Successors>(store.Footprints, layout.OwnerOf principal, layout.Width))

    let written: uint64[] = moves |> Array.map (fun _ -> 0UL)

    let alike = Alike()

    member _.Store = store
    member _.Moves = moves
    member _.AtOnce = atOnce
    member _.Listing: Listing = defaultArg listing Listing.Whole
    member _.Dead: DeadInstances.Rule list = dead
    member _.ByMove: Memo<Outcomes>[] = byMove
    member _.Parts: PartMemos[] = parts
    member _.ByFamily: SharedCache<Successors>[] = byFamily
    member _.Families: int[][] = families

    /// What is found again and again, once.
    member _.Alike: Alike = alike

    /// The groups, as bits, that what a move leads to has depended on so far: those it has read and those it has written.
    member _.Concerns(move: int) : uint64 =
        byMove[move].Groups ||| Volatile.Read(&written[move])

    /// The same of several moves.
    member this.ConcernsAny(moves: int[]) : uint64 =
        let mutable groups = 0UL

        for m in moves do
            groups <- groups ||| this.Concerns m

        groups

    /// Notes that a move writes groups.
    member _.Writes(move: int, groups: uint64) =
        Interlocked.Or(&written[move], groups) |> ignore

    /// Drops what was evaluated.
    member _.Forget() =
        for m in byMove do
            m.Forget()

        for m in byFamily do
            m.Forget()

        for memos in parts do
            memos.Clear()

        alike.Forget()

/// Finds successors. One per thread.
[<Sealed>]
type SuccessorGenerator(shared: SharedSuccessors, started: Started) =
    let store = shared.Store
    let layout = store.Layout
    // The search of a temporal property uses only `Change` and `Apply`.
    let evaluator = lazy (MoveEvaluator(store, shared.Alike, started, shared.Listing))
    let sweeper = Sweeper(started, layout, shared.Dead)

    let groupsOf (outcomes: Outcome[]) : List<int> =
        let groups = List<int>()

        let note (group: int) : unit =
            if not (groups.Contains group) then
                groups.Add group

        for o in outcomes do
            for struct (place, _) in o.Places do
                note (layout.GroupOf place)

            for struct (_, statement) in o.Statements do
                note (layout.OwnerOf(Pool.issuer statement))

        groups

    let mutable most = Int32.MaxValue

    // The outcomes of one move, and what they depend on. `look` is shown each that is not known yet as it is found, and may raise something.
    let found (index: int) (vector: int[]) (look: Outcome -> unit) : struct (Outcomes * Sequence) =
        let memo = shared.ByMove[index]

        match memo.Recall vector with
        | struct (null, _) ->
            let check (count: int) (o: Outcome) =
                if count > most then
                    raise Crowded

                o.Failure |> Option.iter (fun failure -> sweeper.Vouch(o.Id, failure))
                look o

            let struct (listed, asked) =
                evaluator.Value.Evaluate(shared.Moves[index], shared.Parts[index], vector, check)

            let found = ValueOption.defaultValue [||] listed
            let groups = groupsOf found
            let group = if groups.Count = 1 then groups[0] else -1

            // Noted before anyone finds the outcomes.
            shared.Writes(index, groups |> Seq.fold (fun bits g -> bits ||| (1UL <<< min g 63)) 0UL)

            let found =
                if listed.IsSome then
                    shared.Alike.Of(found, group)
                else
                    unlistedOutcomes

            memo.Add(vector, asked, found)
            struct (found, asked)
        | known -> known

    let carried: LatestResult<Outcomes>[] =
        shared.Moves |> Array.map (fun _ -> LatestResult store.Interners)

    let outcomes (index: int) (vector: int[]) : struct (Outcomes * Sequence) =
        match carried[index].Recall vector with
        | struct (null, _) ->
            let struct (all, reads) = found index vector ignore
            carried[index].Set(vector, all, reads)
            struct (all, reads)
        | known -> known

    let change (vector: int[]) (o: Outcome) : Change =
        let groups = List<int>()
        let values = List<Value[]>()

        let valueOf group =
            match groups.IndexOf group with
            | -1 ->
                groups.Add group
                values.Add(Array.copy (store.Interner(group).Value vector[group]))
                values[values.Count - 1]
            | i -> values[i]

        for struct (place, v) in o.Places do
            (valueOf (layout.GroupOf place))[layout.SlotOf place] <- v

        for struct (place, _) in o.Places do
            sweeper.SweepAfter(place, valueOf (layout.GroupOf place))

        for struct (place, statement) in o.Statements do
            let g = layout.Groups[layout.OwnerOf(Pool.issuer statement)]
            let value = valueOf g.Index
            let slot = layout.PublishedSlot(g, place)
            value[slot] <- add value[slot] statement

        let numbers =
            Array.init groups.Count (fun i -> store.Interner(groups[i]).Number values[i])

        let mutable changed = 0
        let mutable delta = 0UL

        // Nothing is left of a group that stays as it is.
        for i in 0 .. numbers.Length - 1 do
            let g = groups[i]

            if numbers[i] <> vector[g] then
                delta <- delta + store.Interner(g).Hash numbers[i] - store.Interner(g).Hash vector[g]
                groups[changed] <- g
                numbers[changed] <- numbers[i]
                changed <- changed + 1

        groups.RemoveRange(changed, groups.Count - changed)
        Change(groups.ToArray(), Array.take changed numbers, delta, o.Updates)

    let resolve (move: int) (all: Outcome[]) (vector: int[]) : Successors =
        let changes = Distinct()
        let failures = List<struct (StepId * Failure)>()
        let mutable generated = 0
        let mutable firings = 0

        started.World.Left <- started.World.Left - started.World.SuccessorEffort * int64 all.Length

        for o in all do
            match o.Failure with
            | Some f -> failures.Add(struct (o.Id, f))
            | None ->
                generated <- generated + 1

                if generated &&& 1023 = 0 then
                    goOn started.World

                if o.Id.Kind = Trace.StepKind.Transition then
                    firings <- firings + 1

                let c = change vector o

                if not c.IsEmpty then
                    changes.Add c

        Successors(
            changes.ToArray(),
            generated,
            (if firings > 0 then [| struct (move, firings) |] else [||]),
            failures.ToArray()
        )

    let resolved (move: int) (found: Outcomes) (vector: int[]) : Successors =
        if obj.ReferenceEquals(found, unlistedOutcomes) then
            unlisted
        elif found.All.Length = 0 then
            nothing
        // Walks seldom meet a local state again, so keeping its successors would only feed the collector.
        elif found.Group < 0 || not shared.Listing.IsWhole then
            resolve move found.All vector
        else
            let number = vector[found.Group]

            match found.Resolved.TryGetValue number with
            | true, known -> known
            | _ ->
                let result = shared.Alike.Of(resolve move found.All vector)
                found.Resolved[number] <- result
                result

    let union (parts: List<Successors>) : Successors =
        if parts.Count = 0 then
            nothing
        elif parts.Count = 1 then
            parts[0]
        else
            let changes = Distinct()
            let fired = List<struct (int * int)>()
            let failures = List<struct (StepId * Failure)>()
            let mutable generated = 0

            for p in parts do
                generated <- generated + p.Generated
                fired.AddRange p.Fired
                failures.AddRange p.Failures

                for c in p.Changes do
                    changes.Add c

            Successors(changes.ToArray(), generated, fired.ToArray(), failures.ToArray())

    let caches: LocalCache<Successors>[] =
        shared.ByFamily |> Array.map (fun cache -> LocalCache(cache, store.NewReads))

    // A move may write a group that belongs to no principal. Its successor then depends on all of that group.
    let sharedWrites: Sequence[] =
        let world = layout.World
        let counters = world.Counters.Named |> List.map snd

        shared.Moves
        |> Array.map (fun move ->
            let places =
                match move.Kind with
                | Trace.StepKind.Crash -> [ Place.crashed ]
                | Trace.StepKind.Restart
                | Trace.StepKind.Amnesia
                | Trace.StepKind.Loss -> counters
                | Trace.StepKind.Transition when
                    world.Counters.Budgets.ContainsKey Mommie.Core.Syntax.Tree.RunBudget.Duplicates
                    ->
                    counters
                | _ -> []

            match
                List.filter ((<=) 0) (world.StageAt :: places @ List.ofSeq world.SharedAt.Values)
                |> List.map layout.GroupOf
                |> List.distinct
            with
            | [] -> null
            | groups -> store.Sequences.Of(List(List.map store.Whole groups)))

    // The parts of a family that lead anywhere.
    let parts = List<Successors>()

    // After a miss in the family's cache.
    let evaluate (family: int) (vector: int[]) : Successors =
        parts.Clear()

        for move in shared.Families[family] do
            let struct (found, reads) = outcomes move vector
            caches[family].Note reads

            if not (isNull sharedWrites[move]) then
                caches[family].Note sharedWrites[move]

            let found = resolved move found vector

            if not (obj.ReferenceEquals(found, nothing)) then
                parts.Add found

        let all =
            if parts.Count = 1 then
                parts[0]
            else
                shared.Alike.Of(union parts)

        caches[family].Add(vector, all)
        all

    let updater = Updater(layout, store.Interners)

    let successors (family: int) (vector: int[]) : Successors =
        match caches[family].Find vector with
        | null -> evaluate family vector
        | known -> known

    // For the state asked about last: what each family led to, and the groups that this depends on.
    let previous: int[] = Array.create layout.Width -1
    let latest: Successors[] = Array.zeroCreate shared.Families.Length
    let concerns: uint64[] = Array.zeroCreate shared.Families.Length

    member _.Sweeper: Sweeper = sweeper

    /// Writes what the moves of each family lead to. States that come one after the other are mostly those found from one state, and differ in few groups:
    /// what depends on none of them is what it was for the state before.
    member _.All(vector: int[], into: Successors[]) =
        let mutable changed = 0UL

        for g in 0 .. vector.Length - 1 do
            if vector[g] <> previous[g] then
                changed <- changed ||| (1UL <<< min g 63)
                previous[g] <- vector[g]

        try
            for family in 0 .. latest.Length - 1 do
                if isNull latest[family] || concerns[family] &&& changed <> 0UL then
                    latest[family] <- successors family vector
                    concerns[family] <- shared.ConcernsAny shared.Families[family]

                into[family] <- latest[family]
        with Crowded ->
            Array.Clear latest
            reraise ()

    /// What the moves of several families lead to.
    member _.Successors(families: int[], vector: int[]) : Successors =
        match families with
        | [||] -> nothing
        | [| family |] -> successors family vector
        | _ ->
            let parts = families |> Array.map (fun family -> successors family vector)

            Successors(
                parts |> Array.collect _.Changes,
                parts |> Array.sumBy _.Generated,
                parts |> Array.collect _.Fired,
                parts |> Array.collect _.Failures
            )
            |> shared.Alike.Of

    /// The same, or null if there are more successors than are made at once.
    member this.Few(families: int[], vector: int[]) : Successors =
        let before = most
        most <- shared.AtOnce

        try
            try
                let found = this.Successors(families, vector)
                if this.IsCrowded found then null else found
            with Crowded ->
                null
        finally
            most <- before

    /// Includes what a family read for every result that it has given from the vector's local state.
    member _.Footprint(family: int, vector: int[]) : Footprint =
        shared.ByFamily[family].Footprint vector

    /// Whether a state has more, by what moves lead to from it.
    member _.IsCrowded(s: Successors) : bool =
        s.Generated + s.Failures.Length > shared.AtOnce

    /// Ends what takes long where somebody interrupted it, by `Interrupted`.
    member _.GoOn() = goOn started.World

    /// One move with more outcomes than this is not listed: `Crowded` is raised.
    member _.Most
        with get () = most
        and set (v: int) = most <- v

    /// Shows the ways of taking the moves of a family, in their order and as they are found; `look` may raise something to end that.
    member _.Look(family: int, vector: int[], look: Outcome -> unit) =
        for move in shared.Families[family] do
            let mutable shown = 0

            let struct (all, _) =
                found move vector (fun o ->
                    shown <- shown + 1
                    look o)

            if shown = 0 then
                Array.iter look all.All

    /// What one move leads to.
    member _.Move(move: int, vector: int[]) : Successors =
        let struct (found, _) = outcomes move vector
        resolved move found vector

    /// The ways of taking one move.
    member _.Ways(move: int, vector: int[]) : Outcome[] =
        let struct (found, _) = outcomes move vector
        found.All

    /// The successor that one way of taking a move leads to.
    member _.Change(vector: int[], way: Outcome) : Change = change vector way

    /// Writes the successor into `next`, a copy of the vector; gives what that adds to the sum of the shares.
    member _.Apply(c: Change, next: int[]) : uint64 =
        for i in 0 .. c.Groups.Length - 1 do
            next[c.Groups[i]] <- c.Numbers[i]

        let mutable delta = c.Delta

        for update in c.Updates do
            let updated = updater.Apply(update, next[update.Group])
            next[update.Group] <- updated.Number
            delta <- delta + updated.Delta

        delta

    /// Undoes `Apply`.
    member _.Revert(c: Change, next: int[], vector: int[]) : unit =
        for g in c.Groups do
            next[g] <- vector[g]

        for update in c.Updates do
            next[update.Group] <- vector[update.Group]

    /// What `Apply` would give. `next` is a copy of the vector, and stays one.
    member this.Delta(c: Change, next: int[], vector: int[]) : uint64 =
        if c.Updates.Length = 0 then
            c.Delta
        // No step both replaces and updates a group.
        elif c.Updates.Length = 1 then
            c.Delta + updater.Apply(c.Updates[0], vector[c.Updates[0].Group]).Delta
        else
            let delta = this.Apply(c, next)
            this.Revert(c, next, vector)
            delta
