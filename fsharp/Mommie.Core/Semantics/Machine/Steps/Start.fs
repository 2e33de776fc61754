/// How a machine starts: assumptions, lies, and the initial states.
module Mommie.Core.Semantics.Start

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate

/// A MODEL ready to be run.
type Started =
    {
        World: World
        Compiler: Compiler
        Liar: Universe.Liar
    }

/// A fresh context for one thread.
let context (s: Started) = Context(s.World, s.Liar)

/// Evaluates a closed expression.
let private closed (compiler: Compiler) (liar: Universe.Liar) (state: State) (e: Expr) : Value =
    let scope = Scope None
    let code = compiler.Expr scope e
    let ctx = Context(compiler.World, liar)
    ctx.State <- Plain state
    ctx.Frame <- Array.zeroCreate (max scope.Size 1)
    code ctx

/// The value of an expression of constants and role sets; None where it is another or has none.
let constant (s: Started) (e: Expr) : Value option =
    let ofConstants =
        not (
            Walk.exists
                (fun e ->
                    match e.Node with
                    | IntLiteral _
                    | Constant _
                    | RoleSet _
                    | Unary _
                    | Binary _
                    | BuiltinCall((Builtin.Count | Builtin.Min | Builtin.Max), _) -> false
                    | _ -> true)
                e
        )

    if ofConstants then
        let state: State = Array.create s.World.Size emptySet

        try
            Some(closed s.Compiler s.Liar state e)
        with NoValue _ ->
            None
    else
        None

let private blank (world: World) : State =
    let s = Array.create world.Size emptySet
    s[Place.adversarial] <- no
    s[Place.oracle] <- emptyMap

    for place in world.EarlyAt :: [ for counter in world.Counters.Budgets.Values -> counter.At ] do
        if place >= 0 then
            s[place] <- ofInt 0L

    for queue in world.LinkQueues do
        s[queue.Contents] <- Queues.empty queue

    s

/// The value of an expression that reads no state. Raises `NoValue`.
let internal valueOf (started: Started) (e: Expr) : Value =
    closed started.Compiler started.Liar (blank started.World) e

/// The value of an AT MOST. Raises `NoValue`.
let atMost (started: Started) (e: Expr) : int64 = (valueOf started e).Number

/// What LIES says, made usable while listing: equalities that fix a field, and bounds on the size of a set field.
let private restriction (started: Started) (l: LieRestriction) : Universe.Restriction =
    let world = started.World
    let scope = Scope None
    let slot = scope.Slot l.Binder.Name
    let conditions = l.Conditions |> List.collect Walk.conjuncts

    let value e =
        try
            Some(closed started.Compiler started.Liar (blank world) e)
        with NoValue _ ->
            None

    let isField (e: Expr) =
        match e.Node with
        | Field({ Node = Local b }, _, i) when b = l.Binder.Name -> Some i
        | _ -> None

    let fixedFields =
        conditions
        |> List.choose (fun c ->
            match c.Node with
            | Binary(BinaryOp.Equal, a, b) ->
                match isField a, isField b with
                | Some i, None when (Walk.localNames b).IsEmpty -> value b |> Option.map (fun v -> i, v)
                | None, Some i when (Walk.localNames a).IsEmpty -> value a |> Option.map (fun v -> i, v)
                | _ -> None
            | _ -> None)

    let most =
        conditions
        |> List.choose (fun c ->
            match c.Node with
            | Binary((BinaryOp.LessEqual | BinaryOp.Less) as op,
                     {
                         Node = BuiltinCall(Builtin.Count, [ f ])
                     },
                     n) when (Walk.localNames n).IsEmpty ->
                match isField f, value n with
                | Some i, Some n ->
                    let limit = int (System.Math.Clamp(n.Number, -1L, int64 System.Int32.MaxValue))
                    Some(i, limit - (if op = BinaryOp.Less then 1 else 0))
                | _ -> None
            | _ -> None)

    let codes = conditions |> List.map (started.Compiler.Expr scope)
    let ctx = context started
    ctx.State <- Plain(blank world)
    ctx.Frame <- Array.zeroCreate scope.Size

    {
        Admits =
            fun v ->
                ctx.Frame[slot] <- v
                codes |> List.forall (fun c -> isTrue (c ctx))
        Fixed = Map.ofList fixedFields
        Most = Map.ofList most
        Alone =
            world.Records[l.Record].Fields
            |> List.mapi (fun i _ -> i)
            |> List.choose (fun i ->
                match
                    List.zip conditions codes
                    |> List.filter (fun (c, _) -> Walk.fieldsRead l.Binder.Name c = (1L <<< i))
                    |> List.map snd
                with
                | [] -> None
                | alone ->
                    let size = world.Records[l.Record].Fields.Length

                    Some(
                        i,
                        fun v ->
                            ctx.Frame[slot] <- record l.Record (Array.init size (fun k -> if k = i then v else nil))
                            // One that an earlier condition protects is left to `Admits`.
                            try
                                alone |> List.forall (fun c -> isTrue (c ctx))
                            with NoValue _ ->
                                true
                    ))
            |> Map.ofList
    }

/// Who is Byzantine and who may crash: every placement that FAULTS allows, or the MODEL's FAULTY. Raises `TooLarge` and `NoValue`.
let placements (started: Started) : Settings.Placements =
    let plan = started.World.Plan
    let settings = Result.defaultValue Settings.blank plan.Settings

    if plan.Crashes then
        settings.CrashPlacements.Value
    else
        settings.Placements.Value

/// The machine of a plan, whether or not its settings could be evaluated.
let internal assemble (observe: Expr -> (Value -> unit) option) (plan: Plan) : Started =
    let world = World.make plan
    let compiler = Compiler(world, Observe = observe)
    Matching.install compiler

    let started =
        {
            World = world
            Compiler = compiler
            Liar = Universe.Liar world
        }

    for l in plan.Model.Lies do
        started.Liar.Restrict(l.Record, restriction started l)

    started

/// As `start`, with a `Compiler.Observe` that also sees the MODEL's own expressions.
let startObserved (observe: Expr -> (Value -> unit) option) (plan: Plan) : Result<Started, Diagnostic list> =
    plan.Settings |> Result.map (fun _ -> assemble observe plan)

/// Makes the machine of a plan. The errors are those of its MODEL's items.
let start (plan: Plan) : Result<Started, Diagnostic list> = startObserved (fun _ -> None) plan

/// Another machine of a plan that has started: for another thread, or with another `Permuted`.
let again (plan: Plan) : Started = assemble (fun _ -> None) plan

/// The assumptions that are false in this MODEL, or have no value.
let assumptions (started: Started) : Diagnostic list =
    let world = started.World

    world.Program.Assumptions
    |> List.collect Walk.conjuncts
    |> List.choose (fun e ->
        try
            if isTrue (closed started.Compiler started.Liar (blank world) e) then
                None
            else
                Some(
                    Diagnostic.error
                        "MOM4002"
                        e.Span
                        $"ASSUME {Show.expr world.Program e} is false in MODEL {world.Model.Name}"
                    |> Diagnostic.withRelated world.Model.Span "the MODEL"
                    |> Diagnostic.withMend "Change the MODEL's constants or members."
                )
        with NoValue(span, message, _) ->
            Some(Diagnostic.error "MOM4003" span $"ASSUME is undefined in MODEL {world.Model.Name}: {message}"))

/// `visit` of `initial` raises it to be shown no more.
exception Enough

/// Sets the stage of an initial state. False if the START has no match from it.
let private opens (started: Started) : State -> bool =
    let entries = Openings.entries started.World.Model

    let are (principals: Value) (names: string list) : bool =
        Value.Same(principals, set [ for name in names -> started.World.ByName[name] ])

    fun s ->
        let applies (script: Script, _: int) : bool =
            are s[Place.byz] script.Liars
            && Option.forall (are s[Place.mayCrash]) script.Crashing
            && Option.forall ((=) (isTrue s[Place.adversarial])) script.IsAdversarial

        match List.tryFind applies entries with
        | Some(script, stage) ->
            s[started.World.StageAt] <- ofInt (int64 stage)

            script.Requires
            |> List.forall (closed started.Compiler started.Liar s >> isTrue)
        | None -> started.World.StageAt < 0

/// As `initial`, in a context that may know what the application has answered.
let initialIn (ctx: Context) (started: Started) (placements: (Value * Value) list) (visit: State -> unit) =
    let world = started.World
    let plan = world.Plan

    let variables =
        world.Instances
        |> Array.map (fun i ->
            let scope = Scope(Some i.Plan)

            let codes =
                i.Plan.Node.Variables
                |> List.map (fun v -> started.Compiler.Expr scope v.Initial)
                |> Array.ofList

            i, scope, codes)

    let sharedGhosts: (int * Scope * Code) list =
        [
            for ghost in Mommie.Core.Model.Proofs.shared world.Program do
                let scope = Scope None
                world.SharedAt[ghost.Name], scope, started.Compiler.Expr scope ghost.Initial
        ]

    let isOpening = opens started

    let interpretations: (Value * PureTables.Entry[]) list =
        [
            for adversarial in (if plan.Externs then [ no; yes ] else [ no ]) ->
                adversarial, PureTables.entries started.Compiler (isTrue adversarial)
        ]

    try
        for byz, mayCrash in placements do
            for adversarial, entries in interpretations do
                ctx.EveryChoice(fun () ->
                    let s = blank world
                    s[Place.byz] <- byz
                    s[Place.adversarial] <- adversarial
                    s[Place.mayCrash] <- mayCrash
                    s[Place.oracle] <- PureTables.choose ctx entries
                    ctx.State <- Plain s

                    for i, _, _ in variables do
                        let honest = not (contains byz i.Principal)

                        let set place v =
                            if place >= 0 then
                                s[place] <- (if honest then v else absent)

                        set i.Started no
                        set i.History emptySeq
                        set i.Answered emptySet
                        set i.Retired emptySet
                        set i.Sent emptySet
                        set i.Promises emptySet
                        i.Calls |> Array.iter (fun c -> set c (ofInt 0L))
                        i.Queues |> Array.iter (fun q -> set q emptySeq)
                        i.Fired |> Array.iter (fun f -> set f emptySet)
                        i.Known |> Array.iter (fun k -> set k emptySet)

                        for k in 0 .. i.Plan.Node.Variables.Length - 1 do
                            s[i.Base + k] <- absent

                    for i, scope, codes in variables do
                        if not (contains byz i.Principal) then
                            ctx.Me <- i.Principal
                            ctx.Instance <- i
                            ctx.Base <- i.Base
                            ctx.Frame <- Array.zeroCreate (max scope.Size 1)
                            codes |> Array.iteri (fun k code -> s[i.Base + k] <- code ctx)

                    for place, scope, code in sharedGhosts do
                        ctx.Frame <- Array.zeroCreate (max scope.Size 1)
                        s[place] <- code ctx

                    if isOpening s then
                        visit s)
    with Enough ->
        ()

/// Calls `visit` with every initial state: all placements, interpretations, answers of PURE EXTERNs; variables evaluated. Raises
/// `NoValue` where an initial value has none, and `TooLarge` where PURE EXTERNs can answer in too many ways.
let initial (started: Started) (placements: (Value * Value) list) (visit: State -> unit) =
    initialIn (context started) started placements visit
