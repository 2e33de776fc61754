/// The match of a pattern with one issuer: candidates one by one.
module internal Mommie.Core.Semantics.SingleIssuer

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate
open Mommie.Core.Semantics.Conditions
open Mommie.Core.Semantics.Viewing

/// What does not depend on the candidate.
[<Struct>]
type private Asked =
    {
        Issuers: Value
        Auditors: Value
        Wanted: Wanted
    }

/// From this many matches on, they are looked up by hash. A real node holds thousands of statements.
[<Literal>]
let private ManyMatches = 32

/// Compiles it. `issuer`: the principals asked for, none: any.
let compile (request: Request) (issuer: Expr option) (isSet: bool) : Matcher =
    let p = request.Pattern
    let conditions = Conditions request
    let statements = AllStatements(request, conditions)
    let lies = AllLies(request, conditions)
    let auditorsPerCandidate = conditions.AuditorsPerCandidate

    let issuerSlot =
        match p.Issuer with
        | OneOf(b, _) -> request.Scope.Slot b.Name
        | _ -> -1

    let hiddenSlot =
        if request.Index >= 0 then
            request.Scope.Slot(hidden request.Index)
        else
            -1

    // An issuer slot may use the pattern's own binder: then it is checked on each candidate.
    let perCandidate, early =
        match issuer with
        | Some e ->
            let code = request.Compiler.Expr request.Scope e

            let issuers: Code = if isSet then code else fun ctx -> sortedSet [| code ctx |]

            if conditions.DependsOnCandidate e then
                Some issuers, None
            else
                None, Some issuers
        | None -> None, None

    let asked (ctx: Context) =
        {
            Issuers =
                match early with
                | Some issuers -> issuers ctx
                | None -> absent
            Auditors =
                if auditorsPerCandidate then
                    emptySet
                else
                    conditions.Auditors ctx
            Wanted = conditions.Wanted ctx
        }

    let isAsked (ctx: Context) (c: Candidate) =
        (match perCandidate with
         | Some issuers -> contains (issuers ctx) c.Issuer
         | None -> true)
        && (not auditorsPerCandidate
            // A built lie has whatever auditors are asked for, but they may be undefined.
            || Pool.covers c.Auditors (conditions.Auditors ctx)
            || lies.IsBuilt c)

    let search (ctx: Context) next (asked: Asked) =
        // The same record of the same issuer under other auditors is the same match, unless the use is kept.
        let seen = List<struct (Value * Value)>()

        let many: HashSet<struct (Value * Value)> voption ref = ref ValueNone

        let isNew (c: Candidate) =
            let mutable fresh = true

            for struct (i, v) in seen do
                if Value.Same(i, c.Issuer) && Value.Same(v, c.Stated) then
                    fresh <- false

            match many.Value with
            | ValueSome more when fresh ->
                fresh <-
                    if c.Lie then
                        not (more.Contains(struct (c.Issuer, c.Stated)))
                    else
                        more.Add(struct (c.Issuer, c.Stated))
            | _ when fresh && not c.Lie ->
                seen.Add(struct (c.Issuer, c.Stated))

                if seen.Count = ManyMatches then
                    many.Value <- ValueSome(HashSet())
            | _ -> ()

            fresh

        let take (c: Candidate) =
            if issuerSlot >= 0 then
                ctx.Frame[issuerSlot] <- c.Issuer

            if
                conditions.Passes(ctx, asked.Wanted, c)
                && valueOr false ctx (fun () -> isAsked ctx c)
                && (request.Use = Use.Keep || isNew c)
            then
                if hiddenSlot >= 0 then
                    ctx.Frame[hiddenSlot] <- c.Value

                let using (held: Candidate) : bool =
                    let before = ctx.Used.Count
                    note ctx held
                    let stop = next ()
                    ctx.Used.RemoveRange(before, ctx.Used.Count - before)
                    stop

                let goOn () : bool =
                    if not (isNoted request ctx) then
                        next ()
                    elif auditorsPerCandidate then
                        lies.Forms(ctx, c, conditions.Auditors ctx) |> List.exists using
                    else
                        using c

                if Wanting.isInvention request ctx c then
                    Wanting.withInvention request ctx goOn
                else
                    goOn ()
            else
                false

        conditions.Seek(
            ctx,
            asked.Wanted.Sought,
            fun () ->
                ctx.State[World.Place.byz].Items
                |> Array.exists (fun liar -> isAbsent asked.Issuers || contains asked.Issuers liar)
        )

        let ofLiar (liar: Value) : bool =
            if issuerSlot >= 0 then
                ctx.Frame[issuerSlot] <- liar

            lies.Each(ctx, liar, asked.Auditors, asked.Wanted, [||], take)

        request
            .ExtentIn(ctx)
            .Either(
                (fun () -> statements.Each(ctx, asked.Issuers, asked.Auditors, asked.Wanted.Sought, take)),
                (fun () -> Array.exists ofLiar (lies.Liars(ctx, asked.Issuers)))
            )

    fun ctx next ->
        match valueOr ValueNone ctx (fun () -> ValueSome(asked ctx)) with
        | ValueSome given -> not (Shortcuts.isFutile request ctx) && search ctx next given
        | ValueNone -> false
