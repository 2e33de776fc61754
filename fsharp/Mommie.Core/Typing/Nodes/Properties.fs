/// INVARIANTs, PROPERTYs and REACHABLEs.
module Mommie.Core.Typing.Properties

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// Whether some expression inside is as asked for.
let private any (test: M.Expr -> bool) (e: M.Expr) : bool =
    let mutable found = false

    Walk.expr
        { Walk.nothing with
            Expr = fun e -> found <- found || test e
        }
        e

    found

let private isFaultTest (e: M.Expr) =
    match e.Node with
    | M.BuiltinCall((S.Builtin.Honest | S.Builtin.Correct), _) -> true
    | _ -> false

/// What a name stands for while a temporal formula unfolds must not change with the state.
let private rigid (ctx: Context) (formula: M.Expr) =
    let state (source: M.Expr) what =
        if Reads.dependsOnState source then
            error
                ctx
                "MOM2503"
                source.Span
                $"{what} depends on the state, but a temporal formula needs it to be fixed for the whole run"
                "Range over a fixed set, such as HONEST(R), and move the condition into the formula."

    let visit (e: M.Expr) =
        match e.Node with
        | M.Quantified(_, gs, body) when Reads.isTemporal body ->
            for g in gs do
                state g.Source "this set"
        | M.Let(_, value, body) when Reads.isTemporal body -> state value "this value"
        | _ -> ()

    Walk.expr { Walk.nothing with Expr = visit } formula

/// Whether a principal of the type may lie.
let private mayLie (ctx: Context) (byzantine: string list) (t: Type) =
    match t with
    | TPrincipal -> not byzantine.IsEmpty
    | TRole r ->
        byzantine
        |> List.exists (fun b ->
            List.contains b (ancestors ctx.Symbols.Parents r)
            || List.contains r (ancestors ctx.Symbols.Parents b))
    | _ -> false

let private issuerType (slot: M.IssuerSlot) =
    let element (e: M.Expr) =
        match e.Type with
        | TSet t -> t
        | _ -> errorType

    match slot with
    | M.AnyIssuer -> TPrincipal
    | M.ThePrincipal e -> e.Type
    | M.OneOf(_, e)
    | M.AllOf e
    | M.AtLeast(_, e, _)
    | M.ExactlyMany(_, e, _) -> element e

/// PUBLISHED counts honest issuers only: a property that nowhere says HONEST may not have meant that.
let private unguarded (ctx: Context) (byzantine: string list) (formula: M.Expr) =
    let look (p: M.Pattern) =
        if mayLie ctx byzantine (issuerType p.Issuer) then
            warning
                ctx
                "MOM2903"
                p.Span
                "PUBLISHED is always false for a Byzantine issuer, and this property is not restricted to honest ones"
                "Restrict it to honest issuers: HONEST(p) => ..."

    let visit (e: M.Expr) =
        match e.Node with
        | M.Published p -> look p
        | M.SetComprehension(_, qs)
        | M.MapComprehension(_, _, qs) ->
            for q in qs do
                match q with
                | M.FromPublished p -> look p
                | M.Generate _
                | M.Condition _
                | M.FromKnown _ -> ()
        | _ -> ()

    if not (any isFaultTest formula) then
        Walk.expr { Walk.nothing with Expr = visit } formula

/// Resolves the inputs and durations that follow the keyword `what`.
let internal names (ctx: Context) (what: string) (isDuration: bool) (given: S.Name list) : string list =
    let ports =
        if isDuration then
            []
        else
            ctx.Symbols.Nodes
            |> List.collect (fun n ->
                n.Names
                |> Map.toList
                |> List.choose (fun (x, (n, _)) ->
                    match n with
                    | InputName _ -> Some x
                    | _ -> None))

    let durations =
        ctx.Symbols.Globals
        |> Map.toList
        |> List.choose (fun (x, (g, _)) ->
            match g with
            | DurationName -> Some x
            | _ -> None)

    let all = ports @ durations

    for n in given do
        referGlobal ctx.Reporter ctx.Symbols.Globals n

        for node in ctx.Symbols.Nodes do
            referNode ctx.Reporter node n

        if not (List.contains n.Text all) then
            let expected =
                if isDuration then
                    "a DURATION"
                else
                    "an INPUT or a DURATION"

            misnamed
                ctx
                "MOM2010"
                n.Span
                $"expected {expected} after {what}, found '{n.Text}'"
                (mendName ctx.Reporter all n.Text $"Name {expected}.")

    given |> List.map _.Text

/// Types an INVARIANT or a PROPERTY; `byzantine` are the roles that may lie.
let property (ctx: Context) (byzantine: string list) (d: S.Declaration) : M.Property option =
    let formula temporal what e =
        let typed =
            expectAs ctx (Expressions.infer ctx) (propertyScope temporal) TBool $" for {what}" e

        rigid ctx typed
        unguarded ctx byzantine typed
        typed

    match d with
    | S.Invariant(name, e, doc, span) ->
        let typed, monitor =
            match e.Node with
            | S.Linearizable(operations, key, initial, unanswered) ->
                References.made e.Span TBool (M.BoolLiteral true),
                Linearizability.monitor ctx (mayLie ctx byzantine) e.Span (operations, key, initial, unanswered)
            | _ -> formula false "an INVARIANT" e, None

        Some
            {
                Name = name.Text
                IsInvariant = true
                Formula = typed
                Monitor = monitor
                Fair = []
                Timely = []
                Doc = doc
                Span = span
            }
    | S.Property(name, fair, timely, e, doc, span) ->
        let typed = formula true "a PROPERTY" e

        if not (isError typed.Type) && not (Reads.isTemporal typed) then
            error
                ctx
                "MOM2502"
                name.Span
                $"expected ALWAYS, EVENTUALLY or LEADSTO in PROPERTY {name.Text}: without one, it applies only to the initial state"
                "Write INVARIANT to check every state, or add a temporal operator."

        Some
            {
                Name = name.Text
                IsInvariant = false
                Formula = typed
                Monitor = None
                Fair = names ctx "FAIR" false fair
                Timely = names ctx "EVENTUALLY TIMELY" true timely
                Doc = doc
                Span = span
            }
    | _ -> None

/// Types a REACHABLE.
let reachable (ctx: Context) (d: S.Declaration) : M.Reachable option =
    match d with
    | S.Reachable(name, e, _, span) ->
        let scope =
            { closedScope "a REACHABLE" with
                Global = Allowed
            }

        Some
            {
                Name = name.Text
                Condition = expectAs ctx (Expressions.infer ctx) scope TBool " for a REACHABLE" e
                Span = span
            }
    | _ -> None
