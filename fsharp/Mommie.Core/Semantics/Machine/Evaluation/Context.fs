/// What an evaluation sees and does: the state, the local names, the node, and the choices made on the way.
module Mommie.Core.Semantics.Context

open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View

/// A statement that a trigger used: record type, issuer, held as an intended verifier, auditors, record, and whether a liar said it.
[<Struct>]
type Used =
    {
        Record: string
        Issuer: Value
        Mine: bool
        Auditors: Value
        Value: Value
        Lie: bool
    }

/// This many combinations of a body's choices are part of the match that fired it. Further ones count as work of their own.
let private freeCombinations: int64 = 1024L

/// A loop can be interrupted after this many iterations, those of inner loops included. Shorter ones finish, so that a violation can
/// still be reported after a cancellation.
let private uninterruptedIterations: int64 = 1_000_000L

/// Memoises parts of a move for the model checker.
type IMemoiser =
    /// The result of `evaluate`, or of an earlier call in the same move of the same node, whose successors are then visited again. Both must
    /// depend only on `key` and on what `evaluate` reads from the state. Calls do not nest.
    abstract Memoised: key: Value * evaluate: (unit -> Value) -> Value

/// The mutable surroundings of an evaluation. One per thread.
[<Sealed>]
type Context(world: World, liar: Universe.Liar) =
    let script = List<struct (int * int)>()
    let mutable position = 0

    member _.World = world
    member _.Liar = liar

    /// The state that is read, and written by bodies (then a copy).
    member val State: View = null with get, set

    /// The state in which the running body began.
    member val Before: View = null with get, set

    /// In a claim about steps: the state before the step, and whether that is a restart.
    member val Earlier: View = null with get, set

    member val IsRestarting: bool = false with get, set

    /// Set by the model checker alone, which lets matches take `Shortcuts`. The reference semantics takes none.
    member val Memoiser: IMemoiser voption = ValueNone with get, set

    /// Set by random walks alone: how much of each trigger is matched, and whether lies are left out of it.
    member val Extent: Thinning.Extent = Thinning.Extent.Whole with get, set

    member val OmitsLies: bool = false with get, set

    /// The issuers and records of the statements and lies that a step uses. If given, a trigger matches no others.
    member val Offered: (Value * Value) list option = None with get, set

    /// How many more matches and lies a thinned trigger may try. Unlike `World.Left`, it leaves out what a cache may answer.
    member val Allowance: int = 0 with get, set

    member this.Spend(extent: Thinning.Extent) : unit =
        if not extent.IsWhole then
            this.Allowance <- this.Allowance - 1

            if this.Allowance < 0 then
                raise Thinning.TooManyException

    /// Present once `Watch` has been called.
    member val Detector: Detector.Detector voption = ValueNone with get, set

    /// Whether `State` has the writes of a running body, so that the step's lies were drawn from `Before`.
    member val IsInBody: bool = false with get, set

    /// The values of the local names of the unit being evaluated, by slot.
    member val Frame: Value[] = [||] with get, set

    /// How many members the quantifiers, comprehensions, FORs and FOREACHs have visited.
    member val Iterations: int64 = 0L with get, set

    /// Binds a slot to the next member of a loop, which began when `Iterations` was `since`.
    member this.Iterate(since: int64, slot: int, item: Value) : unit =
        this.Frame[slot] <- item
        this.Iterations <- this.Iterations + 1L

        if this.Iterations - since > uninterruptedIterations then
            checkInterrupt world

    /// The local node, and where its variables start; null and 0 in properties.
    member val Me: Value = absent with get, set

    member val Instance: Instance = Unchecked.defaultof<Instance> with get, set
    member val Base = 0 with get, set

    /// ISSUER
    member val Issuer: Value = absent with get, set

    /// By tracked record type of the node: what KNOWN reads.
    member val Held: Value[] = [||] with get, set

    /// Whether the evaluation asks what is due, rather than what can fire. In a coarse machine, KNOWN reads `Held` only then.
    member val AsksDue: bool = false with get, set

    /// Present while a trigger is evaluated under `LIES AT MOST`: only the lies that it hears are available.
    member val Hearing: Hearing.Hearing voption = ValueNone with get, set

    /// The statements used by the trigger so far.
    member val Used = List<Used>() with get

    /// Whether statements used are wanted for a trace, too (not only those of tracked types).
    member val Tracing = false with get, set

    /// Whether nodes run, instead of being checked: a statement for which a pattern has no value does not match it, and a choice for which the
    /// conditions of a transition have none is not enabled. A search reports both as errors.
    member val Running = false with get, set

    /// What the application answered, where a trace of a real run tells it: the function, its arguments, the answer.
    member val Told: struct (string * Value[] * Value)[] = [||] with get, set

    /// Whether equal calls get their results in the order of `Told`, instead of in every order.
    member val ToldInOrder: bool = false with get, set

    /// What a trace of a real run says that names of the trigger are bound to: matches with other records are not followed up.
    member val Sought: (string * Value) list = [] with get, set

    /// Outputs emitted and answers given, for traces.
    member val Emitted = List<struct (string * Value[])>() with get

    /// The messages sent, as statements. Unlike other statements, they do not show in the difference of two pools.
    member val Sent = List<Value>() with get

    member val Answers = List<struct (string * Value[] * Value)>() with get

    /// Whether `Answers` also lists each RESTORES, with the result NIL. Traces leave those out, but an implementation's log has them.
    member val ListsRestores: bool = false with get, set

    /// Is given every call of an EXTERN, in expressions too: its name, its arguments and the result.
    member val OnCall: (string -> Value[] -> Value -> unit) voption = ValueNone with get, set

    /// Is given each PURE call that is undefined because the trace of a real run lacks its result.
    member val OnUnrecorded: string -> Value[] -> unit = (fun _ _ -> ()) with get, set

    /// The results of EXTERNs that this run of a body has chosen, by call.
    member val Chosen = List<struct (Value * Value)>() with get

    /// Whether the statement was cited to the local node; set by `Firing`.
    member val WasCited: Used -> bool = (fun _ -> false) with get, set

    /// Whether the local node has retired the statement, and no citation brings it back. A trace of running nodes does not show citations.
    member this.HasLost(used: Used) : bool =
        this.Instance.Retired >= 0
        && contains this.State[this.Instance.Retired] (tuple [| ofString used.Record; used.Issuer; used.Value |])
        && not (world.Recitable.Contains used.Record && (this.Running || this.WasCited used))

    /// Statements published to itself, by tracked index; taken into `known` at the end of the firing.
    member val OwnHeld = List<struct (int * Value)>() with get

    /// The DEADLINEs that the running body has assigned.
    member val AssignedDeadlines = List<string>() with get

    /// Makes evaluations note what lies lack. Only an exhaustive search can draw conclusions from that.
    member this.Watch() : unit =
        if world.Plan.Byzantine && this.Detector.IsNone then
            this.Detector <- ValueSome(Detector.Detector(world, liar))

    /// The operands of the comparison that is being watched.
    member val Operands: struct (Value * Value) = struct (absent, absent) with get, set

    /// A choice among `count` alternatives: the scripted one, or the first.
    member this.Choose(count: int) : int =
        if position < script.Count then
            let struct (chosen, _) = script[position]
            position <- position + 1
            chosen
        else
            // A drawn choice has no alternative left.
            let chosen, alternatives =
                match this.Extent with
                | Thinning.Extent.Drawn dice -> dice.Below count, 0
                | _ -> 0, count

            script.Add(struct (chosen, alternatives))
            position <- position + 1
            chosen

    /// How many choices were made in this run.
    member _.Position = position

    /// Runs the action once for every combination of the choices that it makes.
    member _.EveryChoice(action: unit -> unit) =
        script.Clear()
        let mutable go = true
        let mutable runs = 0L

        while go do
            // The combinations are exponential in the number of choices, so they must not outlast a budget or an interrupt.
            if runs >= freeCombinations then
                goOn world

            runs <- runs + 1L
            position <- 0
            action ()
            // Advance the last choice that has an alternative left.
            let mutable last = script.Count - 1

            while last >= 0 && (let struct (chosen, count) = script[last] in chosen + 1 >= count) do
                script.RemoveAt last
                last <- last - 1

            if last < 0 then
                go <- false
            else
                let struct (chosen, count) = script[last]
                script[last] <- struct (chosen + 1, count)

        script.Clear()

/// A compiled expression. Raises `NoValue` where the expression has no value.
type Code = Context -> Value

/// What an evaluation gives; `otherwise` where it has no value and nodes run.
let inline valueOr (otherwise: 'a) (ctx: Context) ([<InlineIfLambda>] evaluate: unit -> 'a) : 'a =
    if ctx.Running then
        try
            evaluate ()
        with NoValue _ ->
            otherwise
    else
        evaluate ()
