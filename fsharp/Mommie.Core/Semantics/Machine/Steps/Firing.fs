/// One firing: a match of a trigger that may fire, and a body run on a copy of the state. The machines share it; what a node comes to hold is
/// theirs to say.
module Mommie.Core.Semantics.Firing

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Trigger

/// Why a step, or the evaluation of a property, has no successor.
type Failure =
    {
        Span: Span
        Message: string
        /// the ASSERT's condition, when one failed
        Assertion: Expr option
        /// the kind of evaluation error; None for an ASSERT
        Cause: ErrorKind option
    }

/// What kind of step was taken, where, and by which transition (its index in the NODE; -1 for other steps).
[<Struct>]
type StepId =
    {
        Kind: Trace.StepKind
        /// index in `World.Instances`
        Instance: int
        Transition: int
    }

/// What a trace says about a step, read during the visit that reports it (with `Machine.Tracing` on).
type Details =
    {
        Bindings: (string * Value) list
        Used: Used list
        /// the messages sent, as statements, in order
        Sent: Value list
        Emitted: (string * Value[]) list
        Answers: (string * Value[] * Value) list
    }

/// How often each input may be called: by instance (index in `World.Instances`) and input (in the order of `NodePlan.Inputs`).
let inputLimits (started: Started) : int64[][] =
    let world = started.World
    let table = Dictionary<struct (string * string), int64>()

    for role, input, e in world.Model.Inputs do
        let scope = Scope None
        let code = started.Compiler.Expr scope e
        let c = context started
        c.Frame <- Array.zeroCreate (max 1 scope.Size)
        table[struct (role, input)] <- (code c).Number

    let closed (e: Expr) =
        let scope = Scope None
        let code = started.Compiler.Expr scope e
        let c = context started
        c.Frame <- Array.zeroCreate (max 1 scope.Size)
        code c

    let own =
        world.Model.InputsOf
        |> List.map (fun (input, only, most) -> input, closed only, (closed most).Number, only.Span)

    let most (i: Instance) input =
        match
            own
            |> List.filter (fun (name, only, _, _) -> name = input && contains only i.Principal)
        with
        | (_, _, n, _) :: [] -> n
        | _ :: (_, _, _, span) :: _ ->
            noValue ErrorKind.InvalidModel span $"INPUT {input} is limited twice for {i.Principal.Text}"
        | [] ->
            match table.TryGetValue(struct (i.Plan.Node.Role, input)) with
            | true, n -> n
            | _ -> 1L

    world.Instances
    |> Array.map (fun i -> i.Plan.Inputs |> List.map (most i) |> Array.ofList)

/// Code for a closed expression, which may bind names of its own while the context has a trigger's frame or none.
let private inOwnFrame (scope: Scope) (code: Code) : Code =
    if scope.Size = 0 then
        code
    else
        fun ctx ->
            let outer = ctx.Frame
            ctx.Frame <- Array.zeroCreate scope.Size

            try
                code ctx
            finally
                ctx.Frame <- outer

/// The forms in which lies about a tracked type arrive, by role and tracked index: as an intended verifier, and the auditors.
let lieForms (started: Started) : Map<string, (bool * Code) list[]> =
    started.World.Plan.Nodes
    |> List.map (fun n ->
        n.Node.Role,
        n.Tracked
        |> List.map (fun r ->
            n.LieForms[r]
            |> List.map (fun f ->
                let scope = Scope(Some n)

                let auditors: Code =
                    match f.Auditors with
                    | NoAuditor -> fun _ -> emptySet
                    | UniversallyAuditable -> fun _ -> Pool.everyone
                    | AllAuditors e -> inOwnFrame scope (started.Compiler.Expr scope e)

                f.Mine, auditors))
        |> Array.ofList)
    |> Map.ofList

/// The calls of a node's input.
let calls (world: World) (node: NodePlan) (input: string) : Value[][] =
    let port = node.Node.Inputs |> List.find (fun (p: Port) -> p.Name = input)
    Universe.arguments world input (port.Parameters |> List.map _.Type)

/// A statement of a tracked type that a node holds, as one that is used.
let usedOf (record: string) (isLie: bool) (held: Value) : Used =
    {
        Record = record
        Issuer = Pool.issuer held
        Mine = Pool.isMine held
        Auditors = Pool.auditors held
        Value = Pool.record held
        Lie = isLie
    }

/// A statement that was used, as the node holds it.
let heldAs (u: Used) =
    Pool.held u.Issuer u.Mine u.Auditors u.Value

/// Why there is no successor, where an expression has no value.
let noSuccessor (kind: ErrorKind) (span: Span) (message: string) : Failure =
    {
        Span = span
        Message = message
        Assertion = None
        Cause = Some kind
    }

/// Fires transitions and INITs in a context of its own, for one thread.
[<Sealed>]
type Firing(started: Started) =
    let world = started.World
    let compiler = started.Compiler
    let ctx = context started
    let limits = inputLimits started
    do ctx.WasCited <- SentCitations.wasCited compiler ctx

    let inits =
        world.Plan.Nodes
        |> List.choose (fun n ->
            n.Node.Init
            |> Option.map (fun body ->
                let scope = Scope(Some n)
                n.Node.Role, struct (scope, Body.compile compiler scope body)))
        |> Map.ofList

    /// Names and slots of the transition being fired, for `Details`.
    let mutable current: (string * int) list = []

    let instanceOf (t: Trigger) =
        tuple (t.Instance |> Array.map (fun s -> ctx.Frame[s]))

    let isEnabled (t: Trigger) =
        (match t.Where with
         | Some w -> isTrue (w ctx)
         | None -> true)
        && (match t.Unless with
            | Some u -> not (u ctx (fun () -> true))
            | None -> true)

    /// Nodes that run have let go of what they have retired; in a search its use is an error.
    let mayUse (instance: Instance) (t: Trigger) =
        instance.Retired < 0
        || (match Seq.tryFind ctx.HasLost ctx.Used with
            | None -> true
            | Some _ when ctx.Running -> false
            | Some u ->
                noValue
                    ErrorKind.RetiredStatement
                    t.Plan.Transition.Span
                    $"the trigger of {t.Plan.Transition.Name} uses a statement that {instance.Principal.Text} has retired: {Show.value world.Program u.Value} of {u.Issuer.Text}")

    let duplicates: Counter =
        world.Counters.Of Mommie.Core.Syntax.Tree.RunBudget.Duplicates

    let mutable duplicate: bool = false

    /// A duplicate is never due.
    let affordsDuplicate (state: View) : bool =
        duplicates.IsPresent
        && not ctx.AsksDue
        && state[duplicates.At].Number < duplicates.Most

    let mayRepeat (state: View) (t: Trigger) : bool =
        duplicates.IsPresent && mayDuplicate world.Plan t.Plan && affordsDuplicate state

    let countDuplicate (state: View) (next: View) : unit =
        next[duplicates.At] <- ofInt (state[duplicates.At].Number + 1L)

    let messageOf (record: string) : Used =
        ctx.Used.Find(fun u -> u.Record = record)

    /// Fires with a message. A lie is not used up, and a duplicate leaves the message in its queue. Only a message whose issuer is
    /// still running is due.
    let consume (state: View) (message: Used, incoming: LinkQueue[]) (fire: (View -> unit) -> bool) : bool =
        let fireAs (isDuplicate: bool) : bool =
            duplicate <- isDuplicate
            let queue = incoming |> Array.find (fun q -> Value.Same(q.From, message.Issuer))

            fire (fun next ->
                if isDuplicate then
                    countDuplicate state next
                else
                    next[queue.Contents] <- Queues.remove queue state[queue.Contents] message.Value)

        if ctx.AsksDue && (message.Lie || contains state[Place.crashed] message.Issuer) then
            false
        elif message.Lie then
            fire ignore
        elif affordsDuplicate state then
            Array.exists fireAs (ctx.Extent.Order [| false; true |])
        else
            fireAs false

    member _.Context = ctx

    /// Whether the current match of `Matches` is an instance that has fired before.
    member _.IsDuplicate: bool = duplicate

    /// The transitions of each role, which read what the machine gives them.
    member _.Triggers(reading: Reading) : Map<string, Trigger[]> =
        world.Plan.Nodes
        |> List.map (fun n ->
            n.Node.Role, n.Transitions |> List.mapi (Trigger.compile compiler reading n) |> Array.ofList)
        |> Map.ofList

    /// How often an input may be called: by instance and place among the node's inputs.
    member _.Limit(index: int, input: int) = limits[index][input]

    /// Nothing is used, emitted or answered by what comes next, which is no transition.
    member _.Clear() =
        current <- []
        ctx.Used.Clear()
        ctx.Sent.Clear()
        ctx.Emitted.Clear()
        ctx.Answers.Clear()
        ctx.IsInBody <- false
        ctx.Detector |> ValueOption.iter _.Begin(Span.none)

    /// What comes next happens at the node, and is no transition.
    member this.Enter(instance: Instance, state: View) =
        this.Clear()
        ctx.Me <- instance.Principal
        ctx.Instance <- instance
        ctx.Base <- instance.Base
        ctx.State <- state
        ctx.Issuer <- absent
        ctx.Held <- [||]

    /// Enters, to look at what the node holds, too.
    member this.EnterHolding(instance: Instance, state: View) =
        this.Enter(instance, state)
        ctx.Held <- instance.Known |> Array.map (fun k -> state[k])

    /// What fairness tells the current match from others by: its message, or else its instance.
    member _.InstanceOf(t: Trigger) : Value =
        match t.Takes with
        | Some(record, _) ->
            let message = messageOf record
            tuple [| message.Issuer; message.Value |]
        | None -> instanceOf t

    /// Whether the trigger's conditions hold.
    member _.IsEnabled(t: Trigger) = isEnabled t

    /// Whether the conditions without names of the trigger let it fire; one without a value decides only with a match.
    member _.Opens(t: Trigger) =
        t.Before
        |> List.forall (fun c ->
            try
                isTrue (c ctx)
            with NoValue _ ->
                true)

    /// Tries every match of a trigger. `hold`: from what the node held to what it holds with what the trigger used. `fire` is called for each that may fire,
    /// with what remembers that it has, and says whether it was enough.
    member _.Matches
        (instance: Instance, state: View, t: Trigger, hold: Value[] -> Value[], fire: (View -> unit) -> bool)
        =
        let fired = instance.Fired[t.Index]

        t.Match ctx (fun () ->
            goOn world
            ctx.Spend ctx.Extent
            let key = if fired >= 0 then instanceOf t else absent

            let isDuplicate = fired >= 0 && contains state[fired] key

            if isDuplicate && not (mayRepeat state t) then
                false
            else
                let before = ctx.Held
                ctx.Held <- hold before
                duplicate <- isDuplicate

                let enough =
                    valueOr false ctx (fun () -> isEnabled t)
                    && (isDuplicate || mayUse instance t)
                    && match t.Takes with
                       | Some(record, queues) -> consume state (messageOf record, queues[int ctx.Me.Number]) fire
                       | None ->
                           fire (fun next ->
                               if isDuplicate then
                                   countDuplicate state next
                               elif fired >= 0 then
                                   next[fired] <- add next[fired] key)

                ctx.Held <- before
                enough)
        |> ignore

    /// Calls `fire` for each way in which the transition is called: once without ON. It is given what takes the call out of the state.
    member _.Called(index: int, instance: Instance, state: View, t: Trigger, fire: (View -> unit) -> unit) =
        let take (arguments: Value[]) =
            Array.iteri (fun i slot -> ctx.Frame[slot] <- arguments[i]) t.Arguments

        if t.Input < 0 then
            fire ignore
        elif instance.Queues[t.Input] >= 0 then
            let place = instance.Queues[t.Input]
            let queue = state[place].Items

            if queue.Length > 0 then
                take queue[0].Items
                fire (fun next -> next[place] <- ofSeq (Array.skip 1 queue))
        else
            let place = instance.Calls[t.Input]

            if state[place].Number < limits[index][t.Input] then
                let made = ofInt (state[place].Number + 1L)

                for arguments in ctx.Extent.Order t.Calls do
                    take arguments
                    fire (fun next -> next[place] <- made)

    /// Enters for a transition, and says whether it can fire at all, as far as that shows without a match.
    member this.Begin(instance: Instance, state: View, t: Trigger) =
        this.EnterHolding(instance, state)
        ctx.Frame <- Array.zeroCreate (max 1 t.Scope.Size)
        current <- t.Names
        ctx.Detector |> ValueOption.iter _.Begin(t.Plan.Transition.Span)
        this.Opens t

    /// Runs a body on a copy of the state, once for each combination of its choices; what is held goes into `known`, and of what the node publishes to itself
    /// the tracked types that `keeps` says.
    member _.Run
        (
            instance: Instance,
            state: View,
            prepare: View -> unit,
            body: Body.Action,
            keeps: int -> bool,
            visit: View -> Failure option -> unit
        ) =
        let held = ctx.Held
        ctx.Before <- state
        ctx.Detector |> ValueOption.iter _.Fire()

        ctx.EveryChoice(fun () ->
            let next = state.Copy()
            ctx.State <- next
            ctx.OwnHeld.Clear()
            ctx.AssignedDeadlines.Clear()
            ctx.Chosen.Clear()
            ctx.Sent.Clear()
            ctx.Emitted.Clear()
            ctx.Answers.Clear()
            prepare next

            for k in 0 .. instance.Known.Length - 1 do
                next[instance.Known[k]] <- held[k]

            ctx.IsInBody <- true

            let failure =
                try
                    body ctx
                    None
                with
                | NoValue(span, message, kind) -> Some(noSuccessor kind span message)
                | Body.AssertFails(span, condition) ->
                    Some
                        {
                            Span = span
                            Message = "ASSERT " + Show.expr world.Program condition + " fails"
                            Assertion = Some condition
                            Cause = None
                        }

            ctx.IsInBody <- false

            // A FOREACH may have replaced the copy by an equal one.
            let next = ctx.State

            if failure.IsNone then
                for struct (k, h) in ctx.OwnHeld do
                    if keeps k then
                        next[instance.Known[k]] <- add next[instance.Known[k]] h

            visit (if failure.IsNone then next else null) failure
            ctx.State <- state)

    /// Runs the INIT of a node that was entered.
    member this.Initialise(instance: Instance, state: View, keeps: int -> bool, visit: View -> Failure option -> unit) =
        let struct (scope, body) = inits[instance.Plan.Node.Role]
        ctx.Frame <- Array.zeroCreate (max 1 scope.Size)
        this.Run(instance, state, (fun next -> next[instance.Started] <- yes), body, keeps, visit)

    /// What a trace says about the step being visited.
    member _.Details =
        {
            Bindings =
                current
                |> List.choose (fun (name, slot) ->
                    if slot < ctx.Frame.Length && not (isAbsent ctx.Frame[slot]) then
                        Some(name, ctx.Frame[slot])
                    else
                        None)
            Used = List.ofSeq ctx.Used
            Sent = List.ofSeq ctx.Sent
            Emitted = ctx.Emitted |> Seq.map (fun (struct (n, a)) -> n, a) |> List.ofSeq
            Answers = ctx.Answers |> Seq.map (fun (struct (f, a, v)) -> f, a, v) |> List.ofSeq
        }
