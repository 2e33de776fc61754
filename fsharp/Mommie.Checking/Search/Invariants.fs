/// Invariants and BOUND on encoded states: cut into parts that read little, each a memo.
///
/// An invariant is cut at its conjunctions and at leading FORALLs over sets of principals that do not change along a run, into instances
/// with values for the names bound. All instances are true exactly where the invariant is true; where one is not, the reference semantics
/// says what the invariant is.
module internal Mommie.Checking.Search.Invariants

open System
open System.Threading
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Reductions
open Mommie.Checking.Memoisation
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.Projection
open Mommie.Checking.Memoisation.Memo
open Mommie.Checking.Memoisation.LocalCache
open Mommie.Checking.Memoisation.DirectMappedCache
open Mommie.Checking.Memoisation.TrackedView

/// An instance: guards are the FORALLs' sources with the members chosen.
type private Part =
    {
        Scope: Scope
        Guards: (Code * int * Value) list
        Code: Code
    }

/// More instances than this are not made of one FORALL.
let private most = 4096

let private parts (started: Started) (formula: Expr) : Part list =
    let world = started.World

    let members (e: Expr) : Value[] option =
        match e.Node with
        | RoleSet role
        | BuiltinCall((Builtin.Honest | Builtin.Correct), [ { Node = RoleSet role } ]) ->
            Some (Map.tryFind role world.Roles |> Option.defaultValue emptySet).Items
        | _ -> None

    let rec cut (bound: (Generator * Value) list) size (e: Expr) : ((Generator * Value) list * Expr) list =
        match e.Node with
        | Binary(BinaryOp.And, a, b) -> cut bound size a @ cut bound size b
        | Quantified(Quantifier.Forall, g :: rest, body) ->
            match members g.Source with
            | Some values when values.Length * size <= most ->
                let inner =
                    if rest.IsEmpty then
                        body
                    else
                        { e with
                            Node = Quantified(Quantifier.Forall, rest, body)
                        }

                values
                |> List.ofArray
                |> List.collect (fun v -> cut (bound @ [ g, v ]) (size * values.Length) inner)
            | _ -> [ bound, e ]
        | _ -> [ bound, e ]

    cut [] 1 formula
    |> List.map (fun (bound, e) ->
        let scope = Scope None

        let guards =
            bound
            |> List.map (fun (g, v) -> started.Compiler.Expr scope g.Source, scope.Slot g.Binder.Name, v)

        {
            Scope = scope
            Guards = guards
            Code = started.Compiler.Expr scope e
        })

/// So many parts are looked at one by one.
let private few = 8

/// A part is not looked at in more states than these at once.
let private mostTogether = 100_000L

/// The `changed` groups (as bits) in which a projection distinguishes two vectors. The last bit stands for several groups, and is kept.
let private distinguished (projection: Projection) (parent: int[]) (next: int[]) (changed: uint64) : uint64 =
    let mutable rest = changed &&& ~~~(1UL <<< 63)
    let mutable result = changed

    while rest <> 0UL do
        let g = Numerics.BitOperations.TrailingZeroCount rest
        rest <- rest &&& (rest - 1UL)

        if not (projection.Distinguishes(g, parent[g], next[g])) then
            result <- result &&& ~~~(1UL <<< g)

    result

/// What evaluating a part gave.
[<AllowNullLiteral; Sealed>]
type Verdict(truth: StateConditions.Truth) =
    member _.Truth = truth
    member val Holds = (truth = StateConditions.Truth.True)

/// A part: what it says by what it asks, and what that tells apart.
[<Sealed>]
type SharedPart(store: Store, news: NewReads) =
    let memo = Memo<Verdict>(store.Interners, news)
    let mutable told: Projection = null

    member _.Memo = memo

    /// What the questions asked so far tell apart.
    member _.Projection: Projection =
        let questions = memo.Questions
        let known = Volatile.Read(&told)

        if not (isNull known) && obj.ReferenceEquals(known.Questions, questions) then
            known
        else
            let found = Projection(questions, store.Layout.Width)
            Volatile.Write(&told, found)
            found

    /// Whether it may say something else where these groups (as bits) change. One never evaluated reads nothing yet.
    member _.Concerns(groups: uint64) =
        memo.Evaluations = 0 || (memo.Groups &&& groups) <> 0UL

/// What the threads share; the parts of all invariants one after the other.
[<Sealed>]
type SharedConditions(store: Store, invariants: int[], bounds: int, repeated: Value[]) =
    let news = NewReads()

    let parts n =
        Array.init n (fun _ -> SharedPart(store, news))

    let invariants = parts (Array.sum invariants)
    let bounds = parts bounds
    let repeating = parts repeated.Length

    // What parts tell apart. What nodes know is asked about, too.
    let lately (parts: SharedPart[]) =
        CurrentProjection(
            store.Layout.Width,
            (fun () -> news.Count + store.NewReads.Count),
            (fun () -> parts |> Seq.collect _.Memo.Questions)
        )

    member _.Invariants: SharedPart[] = invariants
    member _.Bounds: SharedPart[] = bounds
    member _.Repeated: SharedPart[] = repeating

    member val ReadByInvariants: CurrentProjection = lately invariants
    member val ReadByBound: CurrentProjection = lately bounds

    /// For each of `Repeated`, by the local state of the principal that it is about.
    member val RepeatedCaches: SharedCache<Verdict>[] =
        repeated
        |> Array.map (fun p -> SharedCache(store.Footprints, store.Layout.OwnerOf p, store.Layout.Width))

    /// The groups of those whose publishing they are about.
    member val Repeating = repeated |> Array.map store.Layout.OwnerOf
    member _.Store = store

    /// Drops what was evaluated.
    member this.Forget() =
        for p in Array.concat [ this.Invariants; this.Bounds; this.Repeated ] do
            p.Memo.Forget()

        for cache in this.RepeatedCaches do
            cache.Forget()

/// How many parts each invariant and BOUND have, and whom those about what liars can repeat are about.
let sizes (started: Started) (choice: Placements.Choice option) : int[] * int * Value[] =
    let world = started.World

    world.Plan.Invariants
    |> List.map (fun p -> (parts started (Mommie.Core.Model.StepClaims.ofState p)).Length)
    |> Array.ofList,
    (StateConditions.bounds started (context started)).Length,
    (match choice with
     | Some choice -> LieCoverage.about started choice
     | None -> [||])

/// Evaluates conditions, and tells `exercise` what of the invariants comes up. One per thread.
[<Sealed>]
type InvariantEvaluator
    (shared: SharedConditions, started: Started, choice: Placements.Choice option, ?exercise: Exercise.Exercise) =
    let store = shared.Store
    let world = started.World
    let ctx = context started
    do ctx.Watch()
    let notes = ReadLog()
    let isInScript = ref false
    let completion = lazy Completion.Completion started
    do exercise |> Option.iter _.Watch(started.Compiler, isInScript)

    let truthOf (p: Part) (view: View.View) : StateConditions.Truth =
        // Reading the stage makes it part of the memo's key, so a muted evaluation never stands for one after the script.
        isInScript.Value <- exercise.IsSome && world.StageAt >= 0 && view[world.StageAt].Number > 0L
        ctx.State <- view
        ctx.Me <- absent
        ctx.Frame <- Array.zeroCreate (max 1 p.Scope.Size)

        StateConditions.truth (fun () ->
            let concerned =
                p.Guards
                |> List.forall (fun (source, slot, v) ->
                    let inside = contains (source ctx) v
                    ctx.Frame[slot] <- v
                    inside)

            not concerned || isTrue (p.Code ctx))

    let holds (p: Part) (view: View.View) : StateConditions.Truth =
        let truth = truthOf p view
        isInScript.Value <- false

        match truth with
        | StateConditions.Truth.False when
            world.Plan.Goal.IsSome && world.StageAt >= 0 && completion.Value.IsDeadEnd view
            ->
            StateConditions.Truth.True
        | truth -> truth

    // How each part is evaluated.
    let invariants: (View.View -> StateConditions.Truth)[] =
        started.World.Plan.Invariants
        |> Seq.collect (fun p -> parts started (Mommie.Core.Model.StepClaims.ofState p))
        |> Seq.map holds
        |> Array.ofSeq

    let bounds = StateConditions.bounds started ctx

    let repeated: (View.View -> StateConditions.Truth)[] =
        match choice with
        | Some choice ->
            LieCoverage.conditions started choice
            |> Array.map (fun r view -> StateConditions.truth (fun () -> r view))
        | None -> [||]

    // A part's truth, looked up where it is known, and what it read.
    let recall (part: SharedPart) (vector: int[]) evaluate : struct (Verdict * ReadSequences.Sequence) =
        match part.Memo.Recall vector with
        | struct (null, _) ->
            notes.Clear()
            let verdict = Verdict(evaluate (Tracked(store, notes, vector) :> View.View))
            let reads = store.Sequences.Of notes.Asked
            part.Memo.Add(vector, reads, verdict)
            struct (verdict, reads)
        | known -> known

    let look (part: SharedPart) (vector: int[]) (evaluate: View.View -> StateConditions.Truth) : Verdict =
        let struct (verdict, _) = recall part vector evaluate
        verdict

    let bit g = 1UL <<< min g 63

    // The group of what does not change along a run.
    let constants = store.Layout.GroupOf Place.byz

    // The groups of a product; for each so many numbers to choose from, and which is chosen.
    let productOf: int[] = Array.zeroCreate store.Layout.Width
    let sizes: int[] = Array.zeroCreate store.Layout.Width
    let choices: int[][] = Array.init store.Layout.Width (fun _ -> Array.zeroCreate 16)
    let chosen: int[] = Array.zeroCreate store.Layout.Width
    let mutable classes: int[] = Array.zeroCreate 16

    // The first number of each class that a part tells apart among the numbers, as the choices at a place of the product.
    let choose (place: int) (told: Projection) (group: int) (numbers: int[]) =
        if numbers.Length > choices[place].Length then
            choices[place] <- Array.zeroCreate numbers.Length

        if numbers.Length > classes.Length then
            classes <- Array.zeroCreate numbers.Length

        let mutable count = 0

        for n in numbers do
            let c = told.Class(group, n)
            let mutable i = 0

            while i < count && classes[i] <> c do
                i <- i + 1

            if i = count then
                classes[count] <- c
                choices[place][count] <- n
                count <- count + 1

        productOf[place] <- group
        sizes[place] <- count
        chosen[place] <- 0

    let sameTruth (truth: StateConditions.Truth) (verdict: Verdict) =
        if truth.IsTrue then
            verdict.Holds
        else
            verdict.Truth = truth

    // Whether a part that was evaluated for the vector says the same in each vector of the product: `tails` has the numbers of a group, first that of the
    // vector; null where there is no other. Numbers that the part does not tell apart stand for each other. False where there are too many.
    let saysTheSame (part: SharedPart) evaluate (vector: int[]) (tails: Choices[]) : bool =
        let mutable result = true
        let mutable again = true

        // What is asked may become more while looking.
        while result && again do
            let told = part.Projection
            let mutable count = 0
            let mutable size = 1L

            for g in 0 .. tails.Length - 1 do
                if not (isNull tails[g]) && (part.Memo.Groups &&& bit g) <> 0UL then
                    choose count told g tails[g].Numbers

                    if sizes[count] > 1 then
                        size <- min (size * int64 sizes[count]) (mostTogether + 1L)
                        count <- count + 1

            if size > mostTogether then
                result <- false
            elif count > 0 then
                let truth = (look part vector evaluate).Truth
                let mutable i = 0

                while result && i >= 0 do
                    // the next combination
                    i <- count - 1

                    while i >= 0 && chosen[i] = sizes[i] - 1 do
                        chosen[i] <- 0
                        vector[productOf[i]] <- choices[i].[0]
                        i <- i - 1

                    if i >= 0 then
                        chosen[i] <- chosen[i] + 1
                        vector[productOf[i]] <- choices[i].[chosen[i]]
                        result <- sameTruth truth (look part vector evaluate)

                for i in 0 .. count - 1 do
                    vector[productOf[i]] <- choices[i].[0]

            again <- not (obj.ReferenceEquals(told.Questions, part.Memo.Questions))

        result

    // For which states it was found that all invariants are true.
    let fine = DirectMapped<Truth>(store.Layout.Width, shared.ReadByInvariants)

    // For which products of numbers of each group it was found that all invariants are true in all of them.
    let among = DirectMapped<Truth>(store.Layout.Width, shared.ReadByInvariants)

    let repeatedCaches: LocalCache<Verdict>[] =
        shared.RepeatedCaches
        |> Array.map (fun cache -> LocalCache(cache, store.NewReads))

    let repeatable (k: int) (vector: int[]) : bool =
        match repeatedCaches[k].Find vector with
        | null ->
            let struct (verdict, reads) = recall shared.Repeated[k] vector repeated[k]
            repeatedCaches[k].Note reads
            repeatedCaches[k].Add(vector, verdict)
            verdict.Holds
        | verdict -> verdict.Holds

    // Whether the parts of BOUND that read the group read nothing else that changes.
    let boundsAlone (group: int) =
        let others = ~~~(bit group ||| bit constants)
        let mutable alone = true

        for p in shared.Bounds do
            alone <-
                alone
                && p.Memo.Evaluations > 0
                && (p.Memo.Groups &&& bit group = 0UL || p.Memo.Groups &&& others = 0UL)

        alone

    // The same of all parts of BOUND that read one of the groups (as bits); or one of them stays false, which is enough.
    let sameBound (vector: int[]) (tails: Choices[]) (groups: uint64) : bool =
        let stays k =
            saysTheSame shared.Bounds[k] bounds[k] vector tails

        let mutable ok = true

        for k in 0 .. bounds.Length - 1 do
            ok <- ok && (not (shared.Bounds[k].Concerns groups) || stays k)

        ok
        || Seq.exists
            (fun k ->
                let part = shared.Bounds[k]

                part.Concerns groups && (look part vector bounds[k]).Truth.IsFalse && stays k)
            (seq { 0 .. bounds.Length - 1 })

    // Whether BOUND may distinguish the states of some tail.
    let boundVaries (tails: Choices[]) : bool =
        let projection = shared.ReadByBound.Current
        let mutable varies = false

        for g in 0 .. tails.Length - 1 do
            if not (isNull tails[g]) then
                for number in tails[g].Numbers do
                    varies <- varies || projection.Distinguishes(g, number, tails[g].Numbers[0])

        varies

    // All true: only those parts are looked at that read one of the changed groups (as bits).
    let all (parts: SharedPart[]) (evaluate: (View.View -> StateConditions.Truth)[]) (vector: int[]) (changed: uint64) =
        let mutable ok = true

        for k in 0 .. parts.Length - 1 do
            if ok && parts[k].Concerns changed then
                ok <- (look parts[k] vector evaluate[k]).Holds

        ok

    let within (vector: int[]) (changed: uint64) : StateConditions.Truth =
        let mutable result = StateConditions.Truth.True
        let mutable ok = true

        for k in 0 .. bounds.Length - 1 do
            if ok && shared.Bounds[k].Concerns changed then
                let verdict = look shared.Bounds[k] vector bounds[k]

                if not verdict.Holds then
                    ok <- false
                    result <- verdict.Truth

        result

    /// Whether all invariants are true; only those parts are looked at that read one of the changed groups (as bits).
    member _.AllHold(vector: int[], changed: uint64) : bool =
        if invariants.Length < few || not fine.Pays then
            all shared.Invariants invariants vector changed
        else
            match fine.Find vector with
            | null ->
                let ok = all shared.Invariants invariants vector changed

                if ok then
                    fine.Keep Truth.True

                ok
            | _ -> true

    /// Whether in every vector of the product of the tails all invariants are true and BOUND says what it says of the vector itself. It is known to be within BOUND, with
    /// all invariants true.
    member _.QuietAmong(vector: int[], tails: Choices[]) : bool =
        let hold =
            match among.FindAmong(vector, tails) with
            | null ->
                let mutable ok = true

                for k in 0 .. invariants.Length - 1 do
                    ok <- ok && saysTheSame shared.Invariants[k] invariants[k] vector tails

                among.Keep(Truth.Of ok)
                ok
            | known -> known.Value

        hold && (not (boundVaries tails) || sameBound vector tails UInt64.MaxValue)

    /// Whether BOUND may distinguish two numbers of a group, in a state for which it has been evaluated with one of them.
    member _.BoundDistinguishes(group: int, a: int, b: int) : bool =
        shared.ReadByBound.Current.Distinguishes(group, a, b)

    /// The `changed` groups in which BOUND may distinguish a successor from its parent.
    member _.ChangedForBound(parent: int[], next: int[], changed: uint64) : uint64 =
        distinguished shared.ReadByBound.Current parent next changed

    /// The same for the invariants.
    member _.ChangedForInvariants(parent: int[], next: int[], changed: uint64) : uint64 =
        distinguished shared.ReadByInvariants.Current parent next changed

    /// A sufficient condition for `AllHoldOutside`: BOUND constrains the group on its own, and the invariants cannot distinguish `number` from one
    /// of the `covered` states of its closure.
    member _.IsCovered(group: int, number: int, covered: int[]) : bool =
        let projection = shared.ReadByInvariants.Current
        let wanted = projection.Class(group, number)
        let mutable i = 0

        while i < covered.Length && projection.Class(group, covered[i]) <> wanted do
            i <- i + 1

        i < covered.Length && boundsAlone group

    /// Whether what is so in the product of the tails is so one step further, outside BOUND, too: with another number of one group, whose own tail does
    /// not count then. `QuietAmong` is known to be true of the vector.
    member _.AllHoldOutside(vector: int[], tails: Choices[], group: int, number: int) : bool =
        let own = tails[group]
        let here = vector[group]
        vector[group] <- number
        tails[group] <- null

        let mutable ok =
            match among.FindAmong(vector, tails) with
            | null ->
                let mutable ok = true

                for k in 0 .. invariants.Length - 1 do
                    let part = shared.Invariants[k]

                    if ok && part.Concerns(bit group) then
                        ok <-
                            (look part vector invariants[k]).Holds
                            && saysTheSame part invariants[k] vector tails

                among.Keep(Truth.Of ok)
                ok
            | known -> known.Value

        if ok && not (boundsAlone group) then
            for k in 0 .. bounds.Length - 1 do
                look shared.Bounds[k] vector bounds[k] |> ignore

            ok <- sameBound vector tails (bit group)

        vector[group] <- here
        tails[group] <- own
        ok

    /// Whether liars can repeat what was published (`Repeat`); only those parts are looked at that read one of the changed groups.
    member _.Repeatable(vector: int[], changed: uint64) : bool =
        let mutable ok = true

        for k in 0 .. repeated.Length - 1 do
            ok <- ok && (not (shared.Repeated[k].Concerns changed) || repeatable k vector)

        ok

    /// Whether they can with each of these numbers of a group, in all of which it has published no less than in the vector's, the first of them. `Repeatable` is known to
    /// be true of the vector: they can then repeat what the others have published.
    member _.RepeatableWith(vector: int[], group: int, numbers: int[]) : bool =
        let here = vector[group]
        let mutable ok = true

        for k in 0 .. repeated.Length - 1 do
            if shared.Repeating[k] = group then
                for i in 1 .. numbers.Length - 1 do
                    vector[group] <- numbers[i]
                    ok <- ok && repeatable k vector

        vector[group] <- here
        ok

    /// Whether there is a BOUND.
    member _.Bounded = bounds.Length > 0

    /// Whether the state is within BOUND; only those parts are looked at that read one of the changed groups.
    member _.Within(vector: int[], changed: uint64) : StateConditions.Truth = within vector changed
