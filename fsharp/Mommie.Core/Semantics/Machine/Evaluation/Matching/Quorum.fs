/// The match of a quorum: distinct issuers, never messages (*merge*), among candidates that agree on the univalent fields. The set of issuers that is bound is
/// any subset of the size asked for. With weights, the size of a set is their total.
module internal Mommie.Core.Semantics.Quorum

open System
open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate
open Mommie.Core.Semantics.Conditions
open Mommie.Core.Semantics.Viewing

/// Candidates by what they agree on, in the order in which that was first seen.
[<Sealed>]
type private Groups(agreed: Value -> Value) =
    let groups = Dictionary<Value, List<Candidate>>()
    let order = List<Value>()
    member _.Keys = order
    member _.Members(key: Value) = groups[key]

    member _.Add(c: Candidate) =
        let key = agreed c.Value

        match groups.TryGetValue key with
        | true, members -> members.Add c
        | _ ->
            groups[key] <- List [ c ]
            order.Add key

/// What does not depend on the candidates.
[<Struct>]
type private Asked =
    {
        /// absent where the slots depend on the candidates
        Issuers: Value
        /// 0 where it is asked for each group
        Needed: int64
        /// absent where each issuer counts once
        Weights: Value
        Auditors: Value
        Wanted: Wanted
    }

let private weightOf (asked: Asked) (issuer: Value) : int64 =
    if isAbsent asked.Weights then
        1L
    else
        Operators.weightOf asked.Weights issuer

/// The size of a set of issuers. It cannot overflow, since a MODEL's weights have a total that does not.
let private sizeOf (asked: Asked) (issuers: Value[]) : int64 =
    if isAbsent asked.Weights then
        issuers.LongLength
    else
        Array.sumBy (weightOf asked) issuers

/// The frame slots that a match binds; -1 for those that it does not.
type private Slots =
    {
        Binder: int
        Issuers: int
        Hidden: int
        /// the fields of which the match binds a map from issuers to values, and the slots of the maps
        Maps: struct (int * int)[]
    }

let private slotsOf (request: Request) : Slots =
    let p = request.Pattern

    {
        Binder = request.SlotOf p.Binder
        Issuers =
            match p.Issuer with
            | AtLeast(Some b, _, _)
            | ExactlyMany(b, _, _) -> request.Scope.Slot b.Name
            | _ -> -1
        Hidden =
            if request.Index >= 0 then
                request.Scope.Slot(hidden request.Index)
            else
                -1
        Maps =
            Array.ofList p.Fields
            |> Array.indexed
            |> Array.choose (fun (i, f) ->
                match f with
                | MultivalentBind b -> Some(struct (i, request.Scope.Slot b.Name))
                | _ -> None)
    }

/// Goes on with the match, the statements noted as used.
let private goOn (request: Request) (ctx: Context) (used: Candidate seq) (next: unit -> bool) : bool =
    let before = ctx.Used.Count

    if isNoted request ctx then
        for c in used do
            note ctx c

    let stop = next ()
    ctx.Used.RemoveRange(before, ctx.Used.Count - before)
    stop

let private isLost (request: Request) (ctx: Context) (c: Candidate) : bool =
    request.IsRetirable && not (isAbsent ctx.Me) && ctx.HasLost(usedAs c)

/// As many as are needed. Where others suffice, nobody is held to have used a retired statement.
let private sufficient
    (request: Request)
    (ctx: Context)
    (asked: Asked)
    (members: Candidate[])
    (needed: int64)
    : Candidate seq =
    seq {
        let mutable missing = needed

        for c in
            members
            |> Seq.sortBy _.Issuer
            |> Seq.sortBy (isLost request ctx)
            |> Seq.distinctBy _.Issuer do
            let weight = weightOf asked c.Issuer

            if missing > 0L && weight > 0L then
                missing <- missing - weight
                c
    }

/// Every choice of issuers, and of one candidate for each.
let private choose
    (request: Request)
    (slots: Slots)
    (isExact: bool)
    (ctx: Context, asked: Asked)
    (key: Value)
    (members: Candidate[])
    (distinct: Value[])
    (needed: int64)
    (next: unit -> bool)
    : bool =
    // The candidates of each issuer that differ in what the match binds or keeps. A retired one differs from the others too: it may
    // be the only one that has arrived, and its use is an error.
    let options =
        distinct
        |> Array.map (fun i ->
            let own = members |> Array.filter (fun c -> Value.Same(c.Issuer, i))

            // A real node has dropped what it retired, so in its run an equal statement that it still holds explains the match.
            (if ctx.Running then
                 own |> Seq.sortBy (isLost request ctx) |> Array.ofSeq
             else
                 own)
            |> Array.distinctBy (fun c ->
                if request.Use = Use.Keep then
                    struct (false, Pool.held c.Issuer c.Mine c.Auditors c.Stated)
                else
                    struct (own.Length > 1 && not ctx.Running && isLost request ctx c,
                            tuple (slots.Maps |> Array.map (fun (struct (f, _)) -> c.Value.Items[f])))))

    // A set that binds nothing is kept only if it has no member to spare.
    let isMinimal = isExact || (slots.Issuers < 0 && slots.Maps.Length = 0)
    let chosen = List<int>()

    let each () =
        ctx.Spend(request.ExtentIn ctx)

        if slots.Issuers >= 0 then
            ctx.Frame[slots.Issuers] <- sortedSet (chosen |> Seq.map (fun i -> distinct[i]) |> Array.ofSeq)

        let picked: Candidate[] = Array.zeroCreate chosen.Count

        let rec pick k =
            if k = chosen.Count then
                for struct (f, slot) in slots.Maps do
                    ctx.Frame[slot] <- map (picked |> Seq.map (fun c -> c.Issuer, c.Value.Items[f]))

                let stop = goOn request ctx picked next

                if slots.Binder >= 0 then
                    ctx.Frame[slots.Binder] <- key

                stop
            else
                request.ExtentIn(ctx).Order options[chosen[k]]
                |> Array.exists (fun c ->
                    picked[k] <- c
                    pick (k + 1))

        pick 0

    let isEnough (size: int64) (lightest: int64) : bool =
        size >= needed && (not isMinimal || size - lightest < needed)

    // The issuers are in a random order, and a set that may have members to spare stops at a random one.
    let drawOne (dice: Thinning.Dice) : bool =
        let mutable size, lightest = 0L, Int64.MaxValue
        chosen.Clear()

        for i in dice.Shuffled [| 0 .. distinct.Length - 1 |] do
            if size < needed || not isMinimal && dice.Below 2 = 0 then
                chosen.Add i
                size <- size + weightOf asked distinct[i]
                lightest <- min lightest (weightOf asked distinct[i])

        chosen.Sort()
        isEnough size lightest && each ()

    let rec subsets (start: int) (size: int64) (lightest: int64) : bool =
        (isEnough size lightest && each ())
        || ((size < needed || not isMinimal)
            && (let mutable stop = false
                let mutable i = start

                while not stop && i < distinct.Length do
                    let weight = weightOf asked distinct[i]
                    chosen.Add i
                    stop <- subsets (i + 1) (size + weight) (min lightest weight)
                    chosen.RemoveAt(chosen.Count - 1)
                    i <- i + 1

                stop))

    match request.ExtentIn ctx with
    | Thinning.Extent.Drawn dice -> Seq.exists (fun _ -> drawOne dice) (seq { 1 .. Thinning.samples })
    | _ -> subsets 0 0L Int64.MaxValue

/// Compiles it. `isExact`: the set that is bound has exactly as many members as asked for.
let compile (request: Request) (issuers: Expr) (count: Expr) (isExact: bool) : Matcher =
    let p = request.Pattern
    let fields = Array.ofList p.Fields
    let conditions = Conditions request
    let statements = AllStatements(request, conditions)
    let lies = AllLies(request, conditions)
    let awaitable: bool list = List.map isUnreduced (parts request)
    let isUnreduced = List.forall id awaitable
    let auditorsPerCandidate = conditions.AuditorsPerCandidate

    let slotsPerCandidate =
        conditions.DependsOnCandidate issuers
        || conditions.DependsOnCandidate count
        || auditorsPerCandidate

    let slots = slotsOf request
    let isAgreed = fields |> Array.map (fun f -> not f.MayDiffer)
    let agreesOnAll = Array.forall id isAgreed

    let mask =
        isAgreed
        |> Array.indexed
        |> Array.fold (fun m (i, agreed) -> if agreed then m ||| (1L <<< i) else m) 0L

    let issuers = request.Compiler.Expr request.Scope issuers

    let weights =
        Weights.ofPattern p |> Option.map (request.Compiler.Expr request.Scope)

    let countSpan = count.Span
    let count = request.Compiler.Expr request.Scope count

    let needed (ctx: Context) =
        let n = (count ctx).Number

        if n <= 0L then
            noValue ErrorKind.EmptyQuorum countSpan $"a quorum of {n} issuers"

        n

    // Nodes that run ask how many are needed where somebody has said something.
    let asked (ctx: Context) =
        {
            Wanted = conditions.Wanted ctx
            Issuers = if slotsPerCandidate then absent else issuers ctx
            Needed = if slotsPerCandidate || ctx.Running then 0L else needed ctx
            Weights =
                match weights with
                | Some code -> code ctx
                | None -> absent
            Auditors =
                if auditorsPerCandidate then
                    emptySet
                else
                    conditions.Auditors ctx
        }

    let keyOf (record: Value) : Value =
        if agreesOnAll then
            record
        else
            part p.Record mask record.Items

    let byzantine (ctx: Context) (asked: Asked) : Value[] =
        ctx.State[Place.byz].Items
        |> Array.filter (fun l -> isAbsent asked.Issuers || contains asked.Issuers l)

    /// All candidates that pass: the statements, and the lies that the liars can make up.
    let collect (ctx: Context) (asked: Asked) (statements: AllStatements) (liars: Value[]) =
        let groups = Groups keyOf

        let take c =
            if conditions.Passes(ctx, asked.Wanted, c) then
                groups.Add c

            false

        let each (next: Candidate -> bool) : unit =
            statements.Each(ctx, asked.Issuers, asked.Auditors, asked.Wanted.Sought, next)
            |> ignore

        // A lie that would not be built (see below) is not examined as a statement either: a condition may be undefined for it.
        if
            isUnreduced
            && not ctx.Running
            && sizeOf asked (byzantine ctx asked) < asked.Needed
        then
            each (fun c -> not c.Lie && take c)
            each (fun c -> c.Lie && groups.Keys.Contains(keyOf c.Value) && take c)
        else
            each take

        let isDrawn = request.ExtentIn(ctx).IsDrawn
        let mayInvent = slotsPerCandidate || sizeOf asked liars >= asked.Needed

        // A draw takes one lie of each liar for each record that the quorum could agree on.
        let takeLie (c: Candidate) : bool =
            let passes = conditions.Passes(ctx, asked.Wanted, c)

            if passes then
                groups.Add c

            passes && isDrawn

        if mayInvent then
            for l in liars do
                lies.Each(ctx, l, asked.Auditors, asked.Wanted, [||], takeLie) |> ignore

        // Where the liars alone are too few, only what an honest issuer said can be vouched for by enough: and
        // what an honest issuer said, every liar can repeat. So of the lies only those that agree with an honest issuer are built.
        if isDrawn || not mayInvent then
            let said = groups.Keys.ToArray()

            for l in liars do
                for key in said do
                    if agreesOnAll then
                        lies.Told(ctx, l, key, asked.Auditors, takeLie) |> ignore
                    else
                        let honest = groups.Members(key).[0].Value

                        let agreed =
                            [|
                                for i in 0 .. fields.Length - 1 do
                                    if isAgreed[i] then
                                        struct (i, honest.Items[i])
                            |]

                        lies.Each(ctx, l, asked.Auditors, asked.Wanted, agreed, takeLie) |> ignore

        groups

    /// Those of a group that the slots ask for, where that depends on what the group agrees on.
    let wantedOf (ctx: Context) (asked: Asked) (members: List<Candidate>) =
        if slotsPerCandidate then
            let evaluate () =
                struct (issuers ctx,
                        (if auditorsPerCandidate then
                             conditions.Auditors ctx
                         else
                             asked.Auditors))

            let struct (from, auditors) =
                valueOr (struct (emptySet, asked.Auditors)) ctx evaluate

            members
            |> Seq.filter (fun c -> contains from c.Issuer && (lies.IsBuilt c || Pool.covers c.Auditors auditors))
            |> Seq.collect (fun c -> lies.Forms(ctx, c, auditors))
            |> Array.ofSeq
        else
            members.ToArray()

    let available =
        AllStatements(
            { request with
                Source = Source.Available
                Ways =
                    [
                        for (source, useOf), isAwaitable in List.zip request.Ways awaitable ->
                            (if isAwaitable then Source.Available else source), useOf
                    ]
            },
            conditions
        )

    /// Whether the trigger needs a retired statement now, but not once the others that are available have arrived. It then waits for those.
    let awaitsOthers (ctx: Context) (asked: Asked) (key: Value) (members: Candidate[]) (needed: int64) : bool =
        let suffice (candidates: Candidate[]) : bool =
            let issuers =
                candidates |> Array.filter (isLost request ctx >> not) |> Array.map _.Issuer

            sizeOf asked (Array.distinct issuers) >= needed

        let sufficeLater () : bool =
            let groups = collect ctx asked available (byzantine ctx asked)

            if slots.Binder >= 0 then
                ctx.Frame[slots.Binder] <- key

            groups.Keys.Contains key && suffice (wantedOf ctx asked (groups.Members key))

        List.contains true awaitable
        && not ctx.Running
        && request.IsTrigger
        && not (suffice members)
        && sufficeLater ()

    /// The matches with the candidates that agree on `key`.
    let matches (ctx: Context) (asked: Asked) (groups: Groups) (next: unit -> bool) (key: Value) =
        let members = groups.Members key

        if slots.Binder >= 0 then
            ctx.Frame[slots.Binder] <- key

        if slots.Hidden >= 0 then
            ctx.Frame[slots.Hidden] <-
                (if agreesOnAll then
                     key
                 else
                     record p.Record (members[0].Value.Items |> Array.mapi (fun i v -> if isAgreed[i] then v else nil)))

        let needed =
            if ctx.Running && request.Index >= 0 then
                valueOr 0L ctx (fun () -> needed ctx)
            elif slotsPerCandidate || ctx.Running then
                needed ctx
            else
                asked.Needed

        let members = wantedOf ctx asked members
        let distinct = members |> Array.map _.Issuer |> Array.distinct |> Array.sort

        let fire () : bool =
            if slots.Issuers >= 0 || slots.Maps.Length > 0 || request.Use = Use.Keep then
                not (Shortcuts.isFutileQuorum request ctx)
                && choose request slots isExact (ctx, asked) key members distinct needed next
            else
                not (awaitsOthers ctx asked key members needed)
                && goOn request ctx (sufficient request ctx asked members needed) next

        // If the match binds a map, one member's lie can decide what the body does.
        let isInvented () : bool =
            match Array.filter (Wanting.isInvention request ctx) members with
            | [||] -> false
            | lies ->
                slots.Maps.Length > 0
                || sizeOf asked (Array.distinct (Array.map _.Issuer lies)) >= needed

        needed > 0L
        && sizeOf asked distinct >= needed
        && Shortcuts.firings request ctx (key, needed, members, slots.Maps) (fun () ->
            if isInvented () then
                Wanting.withInvention request ctx fire
            else
                fire ())

    fun ctx next ->
        match valueOr ValueNone ctx (fun () -> ValueSome(asked ctx)) with
        | ValueSome _ when Shortcuts.isFutile request ctx -> false
        | ValueSome asked ->
            conditions.Seek(
                ctx,
                asked.Wanted.Sought,
                fun () -> sizeOf asked (byzantine ctx asked) >= max 1L asked.Needed
            )

            let groups = collect ctx asked statements (lies.Liars(ctx, asked.Issuers))

            match request.ExtentIn ctx with
            | Thinning.Extent.Drawn dice ->
                dice.Shuffled(groups.Keys.ToArray())
                |> Array.exists (matches ctx asked groups next)
            | _ -> groups.Keys.Exists(fun key -> matches ctx asked groups next key)
        | ValueNone -> false
