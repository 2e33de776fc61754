/// Bodies of transitions: statements to actions on the context's state (a copy that the firing owns).
module Mommie.Core.Semantics.Body

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate

/// An ASSERT that fails. Thrown inside the semantics only.
exception AssertFails of span: Span * condition: Expr

/// A compiled statement.
type Action = Context -> unit

let rec private permutations (items: Value list) : Value list list =
    match items with
    | [] -> [ [] ]
    | _ ->
        [
            for i, first in List.indexed items do
                for rest in permutations (List.removeAt i items) -> first :: rest
        ]

/// The orders in which a FOREACH is tried besides the canonical one: all of at most `most` members, otherwise the reverse and each
/// exchange of neighbours.
let private otherOrders (most: int) (items: Value[]) : Value[] seq =
    let swapped i =
        let copy = Array.copy items
        copy[i] <- items[i + 1]
        copy[i + 1] <- items[i]
        copy

    if items.Length <= most then
        permutations (List.ofArray items)
        |> List.tail
        |> List.rev
        |> Seq.map Array.ofList
    else
        Seq.append [ Array.rev items ] (Seq.init (items.Length - 1) swapped)

/// A RETIRE's pattern as a test of single statements: running nodes ignore the size of a quorum.
let private singly (p: Pattern) : Pattern =
    match p.Issuer with
    | AtLeast(_, issuers, _)
    | ExactlyMany(_, issuers, _) -> { p with Issuer = AllOf issuers }
    | _ -> p

/// What a RETIRE is matched against. No trigger can use a statement of which the node is only the issuer, so such statements matter only if
/// they can make the pattern undefined. They are read only then, since that makes the step depend on the whole pool.
let private retirable (node: Node) (p: Pattern) : Source =
    if
        Mommie.Core.Model.Walk.publishesOf node
        |> List.exists (fun own -> own.RecordType = p.Record)
        && not (Totality.totalPattern p)
    then
        Source.Retirable
    else
        Source.Available

/// Runs a part of a proof. It sees the statements that were published before the step, and its errors have its own span.
let private annotation (world: World) (span: Span) (what: string) (action: Action) : Action =
    fun ctx ->
        let now = ctx.State
        ctx.State <- View.WithEarlierPool(world, now, ctx.Before)

        try
            try
                action ctx
            with NoValue(_, message, kind) ->
                noValue kind span $"in {what}: {message}"
        finally
            ctx.State <- now

/// For a FOREACH with this body: what keeps the values on entry, and what checks its invariants, given the items visited.
let private loopChecks
    (compiler: Compiler)
    (scope: Scope)
    (body: Statement list)
    : (Action * (Value[] -> Action)) list =
    [
        for s in body do
            match s.Node with
            | Annotation(Maintains invariant) ->
                let olds =
                    [ for name, e in invariant.Olds -> scope.Slot name, compiler.Expr scope e ]

                let kept =
                    [ for name, _ in invariant.Olds -> scope.Slot $"{name} of {invariant.Label}" ]

                let index, holds =
                    scope.Slot invariant.Visited.Name, compiler.Expr scope invariant.Maintained

                let enter (ctx: Context) : unit =
                    List.iter2 (fun slot (_, code: Code) -> ctx.Frame[slot] <- code ctx) kept olds

                let check (visited: Value[]) : Action =
                    annotation compiler.World s.Span $"LOOP {invariant.Label}" (fun ctx ->
                        List.iter2 (fun saved (slot, _) -> ctx.Frame[slot] <- ctx.Frame[saved]) kept olds

                        ctx.Frame[index] <-
                            if invariant.Visited.Type.IsTInt then
                                ofInt visited.LongLength
                            else
                                set visited

                        if not (isTrue (holds ctx)) then
                            raise (AssertFails(s.Span, invariant.Maintained)))

                enter, check
            | _ -> ()
    ]

/// A PUBLISH of a linked type.
let private send (compiler: Compiler) (scope: Scope) (p: Publish) : Action =
    let world = compiler.World
    let verifiers = compiler.Expr scope p.Verifiers
    let record = compiler.Watcher.Published(p, compiler.Expr scope p.Record)
    let outgoing = Queues.outgoing world p.RecordType
    let observers = compiler.ObservePublish scope p

    let pool =
        if Links.isPooled world.Program p.RecordType then
            world.PublishedAt[p.RecordType]
        else
            -1

    fun ctx ->
        let v = verifiers ctx
        let statement = Pool.statement ctx.Me v emptySet (record ctx)
        Queues.send ctx.State outgoing[int ctx.Me.Number] v (Pool.record statement)

        if pool >= 0 then
            ctx.State.Publish(pool, statement)

        if ctx.Tracing then
            ctx.Sent.Add statement

        for observe in observers do
            observe ctx statement

/// Compiles the statements of one body.
let rec compile (compiler: Compiler) (scope: Scope) (body: Statement list) : Action =
    let actions = body |> List.map (statement compiler scope) |> Array.ofList

    fun ctx ->
        for a in actions do
            a ctx

/// Keeps the last call of the node's history, which RESTORES may take out of it.
and private remember (ctx: Context) =
    let i = ctx.Instance

    if i.Answered >= 0 then
        let history = ctx.State[i.History].Items

        if history.Length > 0 then
            let call = Array.last history

            if i.Plan.Answered.Contains(calledFunction call) then
                let before = ofSeq (Array.sub history 0 (history.Length - 1))

                ctx.State[i.Answered] <-
                    add ctx.State[i.Answered] (term (calledFunction call) (Some before) (Array.skip 1 call.Items))

and private call (compiler: Compiler) (scope: Scope) (name: string) (args: Expr list) (span: Span) : Code =
    let world = compiler.World

    let e = world.Program.FindExtern name

    // The application remembers the arguments of a stateful call.
    let argument (a: Expr) : Code =
        if e.Kind.IsPure || e.Kind.IsReads then
            compiler.Expr scope a
        else
            compiler.Watcher.Stored(a, compiler.Expr scope a)

    let args = args |> List.map argument |> Array.ofList
    let answer = compiler.Answer(e, span)

    match world.Plan.Answers[name] with
    | Defined _ ->
        fun ctx ->
            let values = args |> Array.map (fun a -> a ctx)
            let v = answer ctx None values

            if ctx.Tracing then
                ctx.Answers.Add(struct (name, values, v))

            v
    | Restores ->
        fun ctx ->
            let s = args[0] ctx

            // What READS returned is a term with the history it was read from; anything else can only come from a liar.
            let restored =
                if s.Kind = Kind.Term && s.Number = 1L && world.Plan.Answers[s.Text] = Reads then
                    s.Items[0]
                else
                    ofSeq [| tuple [| ofString name; s |] |]

            ctx.State[ctx.Instance.History] <- restored
            remember ctx

            if ctx.ListsRestores then
                ctx.Answers.Add(struct (name, [| s |], nil))

            nil
    | Reads
    | Interpreted
    | Choice ->
        fun ctx ->
            let values = args |> Array.map (fun a -> a ctx)
            let history = compiler.History ctx
            let v = answer ctx (Some history) values

            if e.Kind = ExternKind.Stateful then
                let made = tuple (Array.append [| ofString name |] values)
                ctx.State[ctx.Instance.History] <- ofSeq (Array.append history.Items [| made |])
                remember ctx

            if ctx.Tracing then
                ctx.Answers.Add(struct (name, values, v))

            v

and private statement (compiler: Compiler) (scope: Scope) (s: Statement) : Action =
    let world = compiler.World
    let expr = compiler.Expr scope

    let variable name =
        scope.Node.Value.Node.Variables |> List.findIndex (fun v -> v.Name = name)

    let stored (name: string) (e: Expr) : Code =
        if
            scope.Node.Value.Node.Variables
            |> List.exists (fun v -> v.Name = name && Learnable.isAdded v)
        then
            expr e
        else
            compiler.Watcher.Stored(e, expr e)

    let branch (body: Statement list) : Action =
        match body, compile compiler scope body with
        | first :: _, action when world.Plan.Byzantine ->
            fun ctx ->
                match ctx.Detector with
                | ValueSome detector -> detector.Reach first.Span
                | ValueNone -> ()

                action ctx
        | _, action -> action

    // A proof's HISTORY is a copy of the node's history.
    let mirroring (action: Action) : Action =
        if Proofs.adds world.Program scope.Node.Value.Node.Role Proofs.History then
            let i = variable Proofs.History

            fun ctx ->
                action ctx
                ctx.State[ctx.Base + i] <- compiler.History ctx
        else
            action

    match s.Node with
    | LocalValue(b, e) ->
        let e = expr e
        let slot = scope.Slot b.Name
        fun ctx -> ctx.Frame[slot] <- e ctx
    | LocalExtern(b, f, args) ->
        let call = call compiler scope f args s.Span
        let slot = scope.Slot b.Name
        mirroring (fun ctx -> ctx.Frame[slot] <- call ctx)
    | CallExtern(f, args) ->
        let call = call compiler scope f args s.Span
        mirroring (fun ctx -> call ctx |> ignore)
    | Assign(x, e) when world.SharedAt.ContainsKey x ->
        let e = stored x e
        fun ctx -> ctx.State[world.SharedAt[x]] <- e ctx
    | AssignAt(x, k, e) when world.SharedAt.ContainsKey x ->
        let place, k, e = world.SharedAt[x], stored x k, stored x e
        fun ctx -> ctx.State[place] <- put ctx.State[place] (k ctx) (e ctx)
    // An error in a monitor's FUNCTION keeps its own span.
    | Annotation(GhostCode code) when Monitors.isCode world.Program s -> compile compiler scope code
    | Annotation(GhostCode code) -> annotation world s.Span "ghost code" (compile compiler scope code)
    | Annotation(Maintains _) -> ignore
    | Assign(x, e) when (Deadlines.tryFind world.Program scope.Node.Value.Node.Role x).IsSome ->
        let i, e = variable x, expr e

        fun ctx ->
            ctx.State[ctx.Base + i] <- e ctx
            ctx.AssignedDeadlines.Add x
    | Assign(x, e) ->
        let i = variable x
        let e = stored x e
        fun ctx -> ctx.State[ctx.Base + i] <- e ctx
    | AssignAt(x, k, e) ->
        let i = variable x
        let k = stored x k
        let e = stored x e

        fun ctx ->
            let k = k ctx
            let v = e ctx
            ctx.State[ctx.Base + i] <- put ctx.State[ctx.Base + i] k v
    | If(c, a, b) ->
        let c = expr c
        let a = branch a
        let b = branch b
        fun ctx -> if isTrue (c ctx) then a ctx else b ctx
    | ForEach(b, source, inner) ->
        let isOrdered = source.Type.IsTSeq

        let isIndependent =
            LoopOrder.isIndependent world.Program scope.Node.Value.Node b inner

        let permuted = if isIndependent then 2 else LoopOrder.mostPermuted
        let source = expr source
        let slot = scope.Slot b.Name
        let checks = loopChecks compiler scope inner

        // The positions of messages on an UNORDERED link depend on the order, but are not the program's. So orders are compared without them.
        let unnumbered =
            Positions.without world.Program inner |> Option.map (compile compiler scope)

        let inner = compile compiler scope inner

        fun ctx ->
            let items = (source ctx).Items
            let since = ctx.Iterations

            for enter, _ in checks do
                enter ctx

            let run (items: Value[]) =
                for count in 0 .. items.Length do
                    for _, check in checks do
                        check (Array.take count items) ctx

                    if count < items.Length then
                        ctx.Iterate(since, slot, items[count])
                        inner ctx

            if isOrdered || items.Length < 2 then
                run items
            else
                if items.Length > permuted && not isIndependent then
                    world.Plan.LieLog.Add(Mommie.Core.Text.Span.none, LieLog.Fact.SkipsOrders)

                let start = ctx.State.Copy()
                let choices, chosen = ctx.Position, ctx.Chosen.Count
                let own = ctx.OwnHeld.Count
                let emitted = ctx.Emitted.Count
                let answers = ctx.Answers.Count
                run items

                // The other orders get the same results for the same calls. Any other choice is among the results that a trace lists.
                if ctx.Position - choices = ctx.Chosen.Count - chosen then
                    for struct (call, answer) in Seq.skip chosen ctx.Chosen do
                        start.Answered(call, answer)

                    let result = ctx.State
                    let ownAfter = ctx.OwnHeld.ToArray()
                    let emittedAfter = ctx.Emitted.ToArray()
                    let sent = ctx.Sent.Count
                    let answersAfter = ctx.Answers.ToArray()

                    let stateAfter (order: Value[]) : View.View =
                        ctx.State <- start.Copy()
                        ctx.Answers.RemoveRange(answers, ctx.Answers.Count - answers)
                        world.Reordered <- world.Reordered + int64 order.Length

                        match unnumbered with
                        | None -> run order
                        | Some code ->
                            for item in order do
                                ctx.Iterate(since, slot, item)
                                code ctx

                        ctx.State

                    let expected = if unnumbered.IsSome then stateAfter items else result

                    for other in otherOrders permuted items do
                        if not ((stateAfter other).Same expected) then
                            let shown (order: Value[]) : string =
                                order |> Array.map (Show.value world.Program) |> String.concat ", "

                            noValue
                                ErrorKind.OrderDependence
                                s.Span
                                $"the order of FOREACH matters: {shown items} and {shown other} lead to different states"

                    ctx.State <- result
                    ctx.Sent.RemoveRange(sent, ctx.Sent.Count - sent)
                    ctx.OwnHeld.RemoveRange(own, ctx.OwnHeld.Count - own)
                    ctx.OwnHeld.AddRange(Seq.skip own ownAfter)
                    ctx.Emitted.RemoveRange(emitted, ctx.Emitted.Count - emitted)
                    ctx.Emitted.AddRange(Seq.skip emitted emittedAfter)
                    ctx.Answers.RemoveRange(answers, ctx.Answers.Count - answers)
                    ctx.Answers.AddRange(Seq.skip answers answersAfter)
    | PublishStatement p when Links.isLinked world.Program p.RecordType -> send compiler scope p
    | PublishStatement p ->
        let verifiers = expr p.Verifiers
        let auditors = expr p.Auditors
        let record = compiler.Watcher.Published(p, expr p.Record)
        let place = world.PublishedAt[p.RecordType]
        let tracked = scope.Node.Value.Tracked |> List.tryFindIndex ((=) p.RecordType)

        // What a temporal property needs to know of it: who promised what, until when.
        let promise =
            match world.Plan.Live with
            | Some live when live.Until.Contains p.RecordType -> Some(Promise.make scope scope.Node.Value.Node p)
            | _ -> None

        let retired =
            match world.RetiredAt.TryGetValue p.RecordType with
            | true, place -> ValueSome place
            | _ -> ValueNone

        let lost = world.LostAt.GetValueOrDefault(p.RecordType, -1)

        // A later RETIRE of the same body must find the node's own copy, if it was published before.
        let holdsAtOnce =
            scope.Node.Value.Releases p.RecordType
            && scope.Node.Value.Explicit.Contains p.RecordType

        let citations = Citing.compile compiler scope p @ compiler.ObservePublish scope p
        let sent = SentCitations.compile compiler scope p

        fun ctx ->
            let v = verifiers ctx
            let a = auditors ctx
            let x = record ctx
            let statement = Pool.statement ctx.Me v a x
            ctx.State.Publish(place, statement)

            match retired with
            | ValueSome place -> Retiring.republish ctx place statement
            | ValueNone -> ()

            if lost >= 0 then
                Losing.renew ctx.State lost statement

            for cite in citations do
                cite ctx statement

            for note in sent do
                note ctx v

            match promise with
            | Some make ->
                let held = ctx.Instance.Promises
                ctx.State[held] <- add ctx.State[held] (make ctx v a x)
            | None -> ()

            match tracked with
            | Some k when holdsAtOnce && contains v ctx.Me ->
                let known = ctx.Instance.Known[k]
                ctx.State[known] <- add ctx.State[known] (Pool.held ctx.Me true a x)
                Retiring.unshelve world ctx.State p.RecordType ctx.Me (Pool.held ctx.Me true a x)
            | Some k when contains v ctx.Me -> ctx.OwnHeld.Add(struct (k, Pool.held ctx.Me true a x))
            | _ -> ()
    | Emit(name, args) ->
        let args = args |> List.map expr |> Array.ofList

        fun ctx ->
            let values = args |> Array.map (fun a -> a ctx)

            if ctx.Tracing then
                ctx.Emitted.Add(struct (name, values))
    | Assert e ->
        let condition = expr e

        fun ctx ->
            if not (isTrue (condition ctx)) then
                raise (AssertFails(e.Span, e))
    | Retire p when IssuerSets.isUsedIn p ->
        fun _ ->
            noValue
                ErrorKind.Misplaced
                p.Span
                "a RETIRE tests each statement on its own, so its pattern cannot use its issuer set"
    // A promise about later triggers, not a change of the state that is counted.
    | Retire p when world.Retires.Contains p.Record ->
        let p = singly p

        let matching source =
            Matching.compile compiler scope (fun _ -> source, Use.None) retireIndex [] everyLie p

        // It covers every available statement, held or not, since it might have arrived. What this body publishes is not yet available.
        let available = matching (retirable scope.Node.Value.Node p)

        // Nodes that run had what they held.
        let running =
            if List.contains p.Record scope.Node.Value.Tracked then
                matching Source.Held
            else
                available

        fun ctx ->
            let before = ctx.Used.Count
            let found = List<Value>()
            let now = ctx.State
            ctx.State <- View.WithEarlierPool(world, now, ctx.Before)

            (if ctx.Running then running else available) ctx (fun () ->
                for u in Seq.skip before ctx.Used do
                    // Retiring what it sent to others does not keep a node from using a copy addressed to itself.
                    if u.Lie || u.Mine || contains u.Auditors ctx.Me || contains u.Auditors anyone then
                        found.Add(tuple [| ofString u.Record; u.Issuer; u.Value |])

                false)
            |> ignore

            ctx.State <- now
            let place = ctx.Instance.Retired
            ctx.State[place] <- union ctx.State[place] (set found)
    | Retire p ->
        match world.Plan.Live with
        | Some live when live.Retire.Effective.Contains(scope.Node.Value.Node.Role, p.Record) ->
            Retiring.compile compiler scope p
        | _ -> ignore
