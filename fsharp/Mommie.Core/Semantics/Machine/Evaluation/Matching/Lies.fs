/// The candidates that liars can make up.
module internal Mommie.Core.Semantics.Lies

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate
open Mommie.Core.Semantics.Conditions

/// What a match shows of a lie, as bits: of the other fields one value is as good as another.
let private shown (request: Request) (conditions: Conditions) =
    let p = request.Pattern

    let bits choose =
        p.Fields
        |> List.indexed
        |> List.fold (fun m (i, f) -> if choose i f then m ||| (1L <<< i) else m) 0L

    let isRead (b: Binder) =
        not (request.Demand.Unread.Contains b.Name)

    if
        request.Use = Use.Keep
        || conditions.AuditorsPerCandidate
        || request.Compiler.World.Retires.Contains p.Record
        || not (List.isEmpty p.Is)
    then
        -1L
    else
        match p.Issuer with
        | AtLeast(_, set, (Threshold.Members count | Threshold.Weight(count, _)))
        | ExactlyMany(_, set, count) ->
            if conditions.DependsOnCandidate set || conditions.DependsOnCandidate count then
                -1L
            else
                bits (fun _ f ->
                    match f with
                    | Equals _
                    | Univalent -> true
                    | MultivalentBind b -> isRead b
                    | Multivalent
                    | MultivalentSame _ -> false)
        | AnyIssuer
        | ThePrincipal _
        | OneOf _
        | AllOf _ ->
            match p.Binder with
            | Some b when isRead b -> -1L
            | _ -> bits (fun i _ -> request.IsLater i)

/// The constraints on fields that depend on the candidate, split by when they are applied.
type private Split =
    {
        /// those that need only the issuer, and fix their fields before the search
        Fixed: Equality[]
        FixedSame: struct (int * Code)[]
        /// those that the search tests, in order
        Tested: Equality[]
        TestedSame: struct (int * Code)[]
    }

/// Fixing a field skips the earlier equalities for its other values, so nothing is fixed after one that reads the record and may fail.
let private split (request: Request) (conditions: Conditions) : Split =
    let readsRecord (e: Equality) : bool =
        request.Pattern.Binder
        |> Option.exists (fun b -> Walk.fieldsRead b.Name e.Expression <> 0L)

    let leading =
        conditions.PerCandidate
        |> Array.takeWhile (fun e -> not (readsRecord e) || Lying.maySkip request.Compiler.World.Plan e.Expression)

    let rest = Array.skip leading.Length conditions.PerCandidate
    let tested, byIssuer = Array.partition readsRecord leading

    {
        Fixed = byIssuer
        FixedSame = if rest.Length = 0 then conditions.Same else [||]
        Tested = Array.append tested rest
        TestedSame = if rest.Length = 0 then [||] else conditions.Same
    }

/// The conditions as the search for lies takes them: with the fields that each reads.
let private searched (request: Request) (conditions: Conditions) (split: Split) =
    let p = request.Pattern
    let binderSlot = request.SlotOf p.Binder

    let fieldsRead (e: Expr) =
        match p.Binder with
        | Some b -> Walk.fieldsRead b.Name e
        | None -> 0L

    let fields =
        split.Tested
        |> Array.map (fun e ->
            let isEqual (ctx: Context) (_: Value) : bool =
                Watching.same ctx p.Span e.Expression.Type ctx.Frame[binderSlot].Items[e.Field] (e.Value ctx)

            isEqual, (1L <<< e.Field) ||| fieldsRead e.Expression)
        |> List.ofArray

    let same: ((Context -> Value -> bool) * int64) list =
        [
            for struct (field, map) in split.TestedSame do
                let isSame (ctx: Context) (liar: Value) : bool =
                    Value.Same(ctx.Frame[binderSlot].Items[field], lookup (map ctx) liar)

                isSame, 1L <<< field
        ]

    let wholes =
        conditions.WholePerCandidate
        |> List.filter (fun _ -> binderSlot >= 0)
        |> List.map (fun code ->
            (fun (ctx: Context) (_: Value) ->
                Watching.same ctx p.Span (Types.TRecord p.Record) ctx.Frame[binderSlot] (code ctx)),
            -1L)

    let issuer: ((Context -> Value -> bool) * int64) list =
        match p.Issuer with
        | ThePrincipal e when conditions.DependsOnCandidate e ->
            let code = request.Compiler.Expr request.Scope e
            [ (fun ctx liar -> Value.Same(code ctx, liar)), fieldsRead e ]
        | OneOf(_, e)
        | AllOf e when conditions.DependsOnCandidate e ->
            let code = request.Compiler.Expr request.Scope e
            [ (fun ctx liar -> contains (code ctx) liar), fieldsRead e ]
        | AnyIssuer
        | ThePrincipal _
        | OneOf _
        | AllOf _
        | AtLeast _
        | ExactlyMany _ -> []

    Lying.compile
        request.Compiler
        request.Scope
        (p.Binder |> Option.map (fun b -> b.Name, binderSlot))
        (fields @ same @ wholes)
        p.Where
        issuer
        request.Demand.Guard

/// The lies that match a pattern.
[<Sealed>]
type Lies(request: Request, conditions: Conditions) =
    let record = request.Pattern.Record
    let shown = shown request conditions
    let split = split request conditions
    let searched = lazy (searched request conditions split)

    let watch = Wanting.Watch.For request

    let isListed =
        (request.Source = Source.Available || request.Source = Source.Retirable)
        && request.Compiler.World.Plan.Reductions.Contains Reduction.Lies

    // A value that depends on the issuer is needed only if the issuer has a statement, which LIES may rule out.
    let valueFor (ctx: Context) (liar: Value) (sought: struct (int * Value)[]) (code: Code) : Value =
        let hasLie () : bool =
            let anything = Lying.compile request.Compiler request.Scope None [] [] [] []

            ctx.Liar.Published(ctx.State, record, withFields sought).Length > 0
            || Lying.search ctx Thinning.Extent.Whole record anything liar sought 0L (fun _ -> true)

        try
            code ctx
        with NoValue _ when not (hasLie ()) ->
            absent

    // One lie: as it can be held, where the use is kept; otherwise how it is held says nothing.
    let told (ctx: Context) (liar: Value) (said: Value) (wanted: Value) (next: Candidate -> bool) : bool =
        let candidate mine auditors =
            {
                Issuer = liar
                Value = said
                Stated = said
                Mine = mine
                Auditors = auditors
                Lie = true
                Passed = false
            }

        if request.Use = Use.Keep && not conditions.AuditorsPerCandidate then
            Pool.heldLies ctx.Me conditions.WantsMine wanted
            |> List.exists (fun (mine, auditors) -> next (candidate mine auditors))
        else
            next (candidate conditions.WantsMine wanted)

    // A pattern over several types asks for each of them apart.
    let isHeard (ctx: Context) (liar: Value) : bool =
        match ctx.Hearing with
        | ValueSome hearing when request.Pattern.Originals.IsEmpty -> hearing.Hears(liar, record)
        | _ -> true

    /// The liars among the issuers asked for (absent: all), where their lies are not published by steps of their own.
    member _.Liars(ctx: Context, issuers: Value) : Value[] =
        if isListed && not (ctx.OmitsLies && request.IsTrigger) then
            ctx.State[Place.byz].Items
            |> Array.filter (fun l -> (isAbsent issuers || contains issuers l) && isHeard ctx l)
            |> request.ExtentIn(ctx).Order
        else
            [||]

    /// Whether the candidate is a lie that was built for this match, and so has whatever auditors it asks for. One that is held or published has its own.
    member _.IsBuilt(c: Candidate) : bool = c.Lie && isListed

    /// The forms in which the node may hold a candidate that it uses, once the auditors that depend on it are known.
    member this.Forms(ctx: Context, c: Candidate, auditors: Value) : Candidate list =
        if not (conditions.AuditorsPerCandidate && this.IsBuilt c) then
            [ c ]
        elif request.Use = Use.Keep then
            Pool.heldLies ctx.Me conditions.WantsMine auditors
            |> List.map (fun (mine, held) -> { c with Mine = mine; Auditors = held })
        else
            [ { c with Auditors = auditors } ]

    /// The liar's candidate with this record.
    member _.Told(ctx: Context, liar: Value, said: Value, auditors: Value, next: Candidate -> bool) =
        (not request.IsTrigger
         || ctx.Offered |> Option.forall (List.contains (liar, said)))
        && told ctx liar said auditors next

    /// One liar's candidates, with the fields fixed beside those that equalities fix. An issuer binder has its value.
    member _.Each
        (
            ctx: Context,
            liar: Value,
            auditors: Value,
            wanted: Wanted,
            agreed: struct (int * Value)[],
            next: Candidate -> bool
        ) : bool =
        let state = ctx.State

        let own =
            Array.append
                (split.Fixed
                 |> Array.map (fun e -> struct (e.Field, valueFor ctx liar wanted.Fields e.Value)))
                (split.FixedSame
                 |> Array.map (fun (struct (i, m)) -> struct (i, lookup (m ctx) liar)))

        if own |> Array.exists (fun (struct (_, v)) -> isAbsent v) then
            false
        else
            let sought = withFields (Array.concat [ wanted.Fields; own; agreed ])

            // Without a binder, an equality on the whole record depends on the issuer at most.
            let whole =
                if request.Pattern.Binder.IsNone && wanted.Whole.IsEmpty then
                    conditions.WholePerCandidate
                    |> List.truncate 1
                    |> List.map (valueFor ctx liar wanted.Fields)
                else
                    wanted.Whole

            // The caller has reported what does not depend on the issuer.
            match whole with
            | v :: _ when wanted.Whole.IsEmpty && not (isAbsent v) ->
                conditions.Seek(ctx, (exactly v).Fields, fun () -> true)
            | [] when own.Length > 0 -> conditions.Seek(ctx, sought.Fields, fun () -> true)
            | _ -> ()

            let repeats (v: Value) : bool =
                watch |> Option.iter _.Pass()
                told ctx liar v auditors next

            match watch, whole with
            | Some w, [] -> w.Ask(ctx, sought.Fields)
            | Some w, v :: _ when not (isAbsent v) -> w.Ask(ctx, (exactly v).Fields)
            | _ -> ()

            let tells (v: Value) : bool =
                sought.Fits v
                && (ctx.Liar.Invents(state, record, v)
                    || ctx.Liar.Published(state, record, exactly v).Length > 0)
                && repeats v

            match whole with
            | v :: _ when isAbsent v -> false
            | v :: _ -> tells v
            | [] when ctx.Offered.IsSome && request.IsTrigger ->
                ctx.Offered.Value
                |> List.exists (fun (issuer, v) -> Value.Same(issuer, liar) && v.Text = record && tells v)
            | [] ->
                let extent = request.ExtentIn ctx

                // What nobody could have made up is repeated as it was said. A draw begins with any honest record, or with none.
                let repeatsOne () : bool =
                    ctx.Liar.Published(state, record, sought)
                    |> extent.Order
                    |> Array.exists (fun r -> (extent.IsDrawn || not (ctx.Liar.Invents(state, record, r))) && repeats r)

                let inventsOne () : bool =
                    Shortcuts.lies
                        request
                        ctx
                        (liar, sought.Fields)
                        (Lying.search ctx extent record searched.Value liar sought.Fields shown)
                        (fun r -> told ctx liar r auditors (fun c -> next { c with Passed = true }))

                extent.Either(repeatsOne, inventsOne)
