/// The candidates among statements: what the node holds, or what was published.
module internal Mommie.Core.Semantics.Statements

open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate
open Mommie.Core.Semantics.Conditions

// Calls `next` for the candidate of each statement that has one, until it says to stop.
let inline private firstOf (items: Value[]) ([<InlineIfLambda>] accepts) ([<InlineIfLambda>] candidate) next =
    let mutable k = 0
    let mutable stop = false

    while not stop && k < items.Length do
        let s = items[k]

        if accepts s then
            stop <- next (candidate s)

        k <- k + 1

    stop

/// The candidates of a pattern that its source has.
[<Sealed>]
type Statements(request: Request, conditions: Conditions) =
    let record = request.Pattern.Record
    let wantsMine = conditions.WantsMine

    let addressee: Code list =
        Mommie.Core.Model.Walk.verifierExprs request.Pattern.Verifier
        |> List.map (request.Compiler.Expr request.Scope)

    let tracked =
        match request.Source with
        | Source.Held -> request.Scope.Node.Value.Tracked |> List.findIndex ((=) record)
        | Source.Available
        | Source.Retirable
        | Source.Published -> -1

    // A trigger does not see the retired statements that the node keeps for KNOWN and UNLESS.
    let shelved =
        match request.Compiler.World.ShelvedAt.TryGetValue record with
        | true, place when request.Index >= 0 -> place
        | _ -> -1

    let wants (issuers: Value) (s: Value) =
        isAbsent issuers || contains issuers (Pool.issuer s)

    let published (ctx: Context) issuers (items: Value) isUsable next =
        firstOf
            (request.ExtentIn(ctx).Order items.Items)
            (fun s -> wants issuers s && isUsable s)
            (fun s ->
                {
                    Issuer = Pool.issuer s
                    Value = Pool.record s
                    Stated = Pool.record s
                    Mine = not (isAbsent ctx.Me) && contains (Pool.verifiers s) ctx.Me
                    Auditors = Pool.auditors s
                    Lie = ctx.State.IsByzantine(Pool.issuer s)
                    Passed = false
                })
            next

    let incoming: LinkQueue[][] =
        if request.IsLinked then
            Queues.incoming request.Compiler.World record
        else
            [||]

    let heads (ctx: Context) (issuers: Value) (next: Candidate -> bool) : bool =
        let ofQueue (queue: LinkQueue) : bool =
            let candidate (message: Value) : Candidate =
                {
                    Issuer = queue.From
                    Value = message
                    Stated = message
                    Mine = true
                    Auditors = emptySet
                    Lie = false
                    Passed = false
                }

            (isAbsent issuers || contains issuers queue.From)
            && firstOf
                (request.ExtentIn(ctx).Order(Queues.heads queue ctx.State[queue.Contents]))
                (fun message -> message.Text = record)
                candidate
                next

        Array.exists ofQueue (request.ExtentIn(ctx).Order incoming[int ctx.Me.Number])

    // With the reduction *lies* off, the lies of a linked type are in the pool.
    let publishedLies (ctx: Context) (issuers: Value) (next: Candidate -> bool) : bool =
        let isLie (s: Value) : bool =
            ctx.State.IsByzantine(Pool.issuer s) && Pool.available ctx.Me true emptySet s

        not (ctx.World.Plan.Reductions.Contains Plan.Reduction.Lies)
        && published ctx issuers ctx.State[ctx.World.PublishedAt[record]] isLie next

    /// Calls `next` for each candidate of the issuers asked for (absent: all) with the auditors asked for, until it says to stop. Of published statements
    /// only those are looked at that have the fields.
    member _.Each
        (ctx: Context, issuers: Value, auditors: Value, fields: struct (int * Value)[], next: Candidate -> bool)
        =
        let next: Candidate -> bool =
            match ctx.Offered with
            | Some offered when request.IsTrigger -> fun c -> List.contains (c.Issuer, c.Stated) offered && next c
            | _ -> next

        let state = ctx.State
        let verifier = if addressee.IsEmpty then absent else addressee.Head ctx

        match request.Source, ctx.World.PublishedAt.TryGetValue record with
        | _ when request.IsLinked -> heads ctx issuers next || publishedLies ctx issuers next
        | Source.Held, _ ->
            firstOf
                (request.ExtentIn(ctx).Order ctx.Held[tracked].Items)
                (fun h ->
                    wants issuers h
                    && Pool.holds wantsMine auditors h
                    && (shelved < 0 || not (contains state[shelved] (tuple [| ctx.Me; h |]))))
                (fun h ->
                    {
                        Issuer = Pool.issuer h
                        Value = Pool.record h
                        Stated = Pool.record h
                        Mine = Pool.isMine h
                        Auditors = Pool.auditors h
                        Lie = state.IsByzantine(Pool.issuer h)
                        Passed = false
                    })
                next
        | _, (false, _) -> false
        | (Source.Available | Source.Retirable), (true, place) ->
            let visible = state.Visible(place, ctx.Me, { Issuers = issuers; Fields = fields })

            let isOnlyIssuer (s: Value) : bool =
                Value.Same(Pool.issuer s, ctx.Me)
                && not (Pool.reaches ctx.Me s)
                && Pool.covers (Pool.auditors s) auditors

            published ctx issuers visible (Pool.available ctx.Me wantsMine auditors) next
            || (request.Source = Source.Retirable
                && not wantsMine
                && published ctx issuers state[place] isOnlyIssuer next)
        | Source.Published, (true, place) ->
            let isUsable s =
                not (state.IsByzantine(Pool.issuer s))
                && Pool.covers (Pool.auditors s) auditors
                && (isAbsent verifier || contains (Pool.verifiers s) verifier)

            published ctx issuers state[place] isUsable next
