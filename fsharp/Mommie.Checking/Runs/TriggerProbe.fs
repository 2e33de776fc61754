/// Evaluates a trigger piece by piece, to find the piece that fails. It serves explanations only, and no verdict depends on it.
module internal Mommie.Checking.Runs.TriggerProbe

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start

/// A reason: where in the program, and a sentence.
type Reason = { Span: Span; Message: string }

let at (span: Span) (message: string) : Reason = { Span = span; Message = message }

/// A value of the semantics, as traces compare it.
let datum (world: World) (v: Value) : Datum = normal (Data.ofValue world.Program v)

/// What a step's trigger has bound, as traces compare it.
let bindingsOf (step: Trace.Step) : Map<string, Datum> =
    Map [ for b in step.Bindings -> b.Name, normal b.Value ]

/// The pattern's text, without the names that a machine gives to a message and its issuer.
let asWritten (program: Program) (p: Pattern) : string =
    let issuer =
        match p.Issuer with
        | OneOf(b, _) when isHiddenIssuer b -> AnyIssuer
        | written -> written

    Show.pattern
        program
        { p with
            Issuer = issuer
            Binder = p.Binder |> Option.filter (isHiddenIssuer >> not)
        }

/// The parts of a condition whose values explain it: what it compares, and the variables and names that it reads.
let private partsOf (program: Program) (e: Expr) : Expr list =
    let sides =
        match e.Node with
        | Binary((BinaryOp.And | BinaryOp.Or | BinaryOp.Implies), _, _) -> []
        | Binary(_, a, b)
        | Unary(_, { Node = Binary(_, a, b) }) -> [ a; b ]
        | Unary(_, a) -> [ a ]
        | _ -> []

    let free = Walk.freeNames (fun visitor -> Walk.expr visitor e)

    let isRead (part: Expr) : bool =
        match part.Node with
        | Variable _ -> true
        | Local name -> free.Contains name
        | _ -> false

    sides @ List.filter isRead (List.ofSeq (Walk.all e))
    |> List.distinctBy (Show.expr program)
    |> List.filter (fun part ->
        match part.Node with
        | IntLiteral _
        | BoolLiteral _
        | StringLiteral _
        | Nil
        | EnumMember _
        | SetLiteral [] -> false
        | _ -> true)

/// A question is asked at no more matches than this. Quorums and lies have millions, and the first ones explain as much as the rest.
let private mostMatches: int = 5_000

/// One transition at one node. Only matches that agree with the bindings `wanted` count. `held` is what the node holds, by tracked type.
///
/// A member that takes `ask` calls it at each match until it returns true. During that call, `Value` and its kin refer to the match.
[<Sealed>]
type Probe(started: Started, index: int, transition: int, wanted: Map<string, Datum>) =
    let world = started.World
    let program = world.Program
    let instance = world.Instances[index]
    let plan = instance.Plan.Transitions[transition]
    let t = plan.Transition
    let deliver = world.Plan.Reductions.Contains Plan.Deliver
    let ctx = context started

    let compile (patterns: Pattern list) (count: int) : Trigger.Trigger =
        Trigger.compile
            started.Compiler
            (if deliver then
                 Trigger.Reading.Reduced
             else
                 Trigger.Reading.Held)
            instance.Plan
            transition
            { plan with
                Transition = { t with When = patterns }
                Steps = List.truncate count plan.Steps
            }

    let whole: Lazy<Trigger.Trigger> = lazy (compile t.When plan.Steps.Length)
    let mutable current: Trigger.Trigger option = None
    let mutable isCutShort: bool = false
    let compiled = Dictionary<Expr, Context.Context -> Value>(HashIdentity.Reference)

    let valueOf (e: Expr) : Value =
        if not (compiled.ContainsKey e) then
            compiled[e] <- started.Compiler.Expr current.Value.Scope e

        compiled[e] ctx

    let agrees (bindings: Map<string, Datum>) : bool =
        current.Value.Names
        |> List.forall (fun (name, slot) ->
            slot >= ctx.Frame.Length
            || isAbsent ctx.Frame[slot]
            || bindings.TryFind name
               |> Option.forall (fun v -> datum world ctx.Frame[slot] = v))

    // Where calls wait, the first one is asked.
    let calls (trigger: Trigger.Trigger) (state: State) : Value[] seq =
        let isWanted (call: Value[]) : bool =
            Seq.zip trigger.Names call
            |> Seq.forall (fun ((name, _), argument) ->
                wanted.TryFind name |> Option.forall (fun v -> datum world argument = v))

        // The machine of a PROPERTY has no queue for an input that is not FAIR.
        match Array.tryItem trigger.Input instance.Queues with
        | Some queue when not deliver && queue >= 0 -> state[queue].Items |> Seq.truncate 1 |> Seq.map _.Items
        | _ when trigger.Input < 0 || trigger.Arguments.Length = 0 -> [ [||] ]
        | _ -> Seq.filter isWanted trigger.Calls

    let run (trigger: Trigger.Trigger) (state: State, held: Value[]) (ask: unit -> bool) : bool =
        current <- Some trigger
        compiled.Clear()
        let asked: int ref = ref 0

        let isLast () : bool =
            asked.Value <- asked.Value + 1
            isCutShort <- isCutShort || asked.Value > mostMatches
            asked.Value > mostMatches || ask ()

        calls trigger state
        |> Seq.exists (fun call ->
            ctx.Me <- instance.Principal
            ctx.Instance <- instance
            ctx.Base <- instance.Base
            ctx.State <- Plain state
            ctx.Issuer <- absent
            ctx.Held <- held
            ctx.Tracing <- true
            ctx.Used.Clear()
            ctx.Frame <- Array.zeroCreate (trigger.Scope.Size + 256)
            trigger.Arguments |> Array.iteri (fun i slot -> ctx.Frame[slot] <- call[i])

            trigger.Match ctx (fun () ->
                ctx.Held <- held
                agrees wanted && isLast ()))
        && asked.Value <= mostMatches

    // What the trigger uses of tracked types is held when the conditions are read.
    let takeIn () : unit =
        let held = Array.copy ctx.Held

        for u in ctx.Used do
            match List.tryFindIndex ((=) u.Record) instance.Plan.Tracked with
            | Some k -> held[k] <- add held[k] (Pool.held u.Issuer u.Mine u.Auditors u.Value)
            | None -> ()

        ctx.Held <- held

    let valuesOf (e: Expr) : string =
        partsOf program e
        |> List.choose (fun part ->
            try
                Some $"{Show.expr program part} = {Show.value program (valueOf part)}"
            with
            | NoValue _
            | :? System.NullReferenceException -> None)
        |> String.concat ", "

    let isFalse (e: Expr) (values: string) : Reason =
        match t.Passes with
        | Some deadline when Reads.through [] [ e ] |> Set.exists _.IsNodeVariable ->
            at t.Span $"{deadline} cannot pass before a shorter deadline that was set earlier"
        | Some deadline -> at t.Span $"{deadline} is not running with the duration {t.Delay.Value.Duration}"
        | None -> at e.Span $"""WHERE {Show.expr program e} is false{if values = "" then "" else " with " + values}"""

    /// Whether some question so far was not asked at every match.
    member _.IsCutShort: bool = isCutShort

    /// The explanation, with a caveat if a match that was not tried might contradict it.
    member _.WithCaveat(explanation: string) : string =
        if isCutShort then
            $"{explanation}; only the first {mostMatches:N0} matches were tried"
        else
            explanation

    /// The conjuncts of WHERE.
    member val Conditions: Expr list = t.Where |> Option.map Walk.conjuncts |> Option.defaultValue []

    /// The names that the trigger binds, with their slots.
    member _.Names: (string * int) list = whole.Value.Names

    /// Asks at the matches of WHEN, ANDWHEN and FOR.
    member _.Matches(state: State, held: Value[], ask: unit -> bool) : bool = run whole.Value (state, held) ask

    /// The same for the first `count` of them in matching order, with other patterns in place of the transition's.
    member _.Matches(patterns: Pattern list, count: int, state: State, held: Value[], ask: unit -> bool) : bool =
        run (compile patterns count) (state, held) ask

    member _.Value(e: Expr) : Value = valueOf e

    /// The statements of the match.
    member _.Used: Context.Used list = List.ofSeq ctx.Used

    /// Whether the match binds what the step has bound.
    member _.Binds(step: Trace.Step) : bool = agrees (bindingsOf step)

    /// Whether the state remembers that the match's instance has fired.
    member _.HasFired(state: State) : bool =
        let place = instance.Fired[transition]

        place >= 0
        && contains state[place] (tuple (current.Value.Instance |> Array.map (fun slot -> ctx.Frame[slot])))

    /// Whether the conditions are all defined and true at the match.
    member _.Satisfies(conditions: Expr list) : bool =
        takeIn ()

        try
            List.forall (valueOf >> isTrue) conditions
        with NoValue _ ->
            false

    /// Why a condition is false at the match; None if it is true or undefined.
    member _.Refutes(condition: Expr) : Reason option =
        try
            if isTrue (valueOf condition) then
                None
            else
                Some(isFalse condition (valuesOf condition))
        with NoValue _ ->
            None

    /// The first WHEN, ANDWHEN or FOR that leaves no match, with the number of them up to it.
    member this.FirstUnmatched(state: State, held: Value[]) : (int * Order.Conjunct) option =
        plan.Steps
        |> List.mapi (fun i step -> i + 1, step.Conjunct)
        |> List.tryFind (fun (count, _) -> not (this.Matches(t.When, count, state, held, (fun () -> true))))

    /// A sentence about such a conjunct. For a pattern, `mismatch` is its predicate.
    member _.Describe(conjunct: Order.Conjunct, mismatch: string) : Reason =
        match conjunct with
        | Order.PickMember i ->
            let g = t.Picks[i]
            at g.Source.Span $"FOR {g.Binder.Name} IN {Show.expr program g.Source} has no such member"
        | Order.MatchPattern(i, _) ->
            at t.When[i].Span $"""{if i = 0 then "WHEN" else "ANDWHEN"} {asWritten program t.When[i]} {mismatch}"""

    /// The first conjunct of WHERE that no match satisfies together with those before it. Only the matches that `counts` accepts are tried.
    member this.FalseCondition(state: State, held: Value[], counts: unit -> bool) : (Expr * Reason) option =
        let refute (i: int, e: Expr) : (Expr * Reason) option =
            let values: string option ref = ref None

            let holds () : bool =
                takeIn ()

                try
                    if not (List.forall (valueOf >> isTrue) (List.take i this.Conditions)) then
                        false
                    elif isTrue (valueOf e) then
                        true
                    else
                        values.Value <- values.Value |> Option.orElseWith (fun () -> Some(valuesOf e))
                        false
                with NoValue(_, message, _) ->
                    values.Value <- Some message
                    false

            if this.Matches(state, held, (fun () -> counts () && holds ())) then
                None
            else
                values.Value |> Option.map (fun shown -> e, isFalse e shown)

        List.indexed this.Conditions |> List.tryPick refute

    /// The UNLESS, if it rules out every match.
    member this.MatchingUnless(state: State, held: Value[]) : Reason option =
        let isFree () : bool =
            takeIn ()

            not (
                current.Value.Unless
                |> Option.exists (fun unless -> unless ctx (fun () -> true))
            )

        t.Unless
        |> Option.filter (fun _ ->
            this.Matches(state, held, (fun () -> true))
            && not (this.Matches(state, held, isFree)))
        |> Option.map (fun p ->
            at p.Span $"UNLESS {Show.pattern program p} matches what {instance.Principal.Text} holds")
