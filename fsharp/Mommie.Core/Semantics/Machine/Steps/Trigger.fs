/// Transitions compiled: what their triggers match, in the order of the plan, and their conditions.
module Mommie.Core.Semantics.Trigger

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate

/// A WHERE conjunct or UNLESS, compiled.
type Trigger =
    {
        Plan: TransitionPlan
        Index: int
        Scope: Scope
        /// conjuncts of WHERE before the first that needs a name of the trigger
        Before: Code list
        Where: Code option
        Unless: Matcher option
        /// matches WHEN, ANDWHEN and FOR, filters included
        Match: Matcher
        Instance: int[]
        Arguments: int[]
        /// the values of the arguments of ON
        Calls: Value[][]
        /// index in `NodePlan.Inputs`, -1 without ON
        Input: int
        /// tracked indices
        Intake: int[]
        Names: (string * int) list
        /// the record type of the message that it consumes, and each principal's queues of that type
        Takes: (string * LinkQueue[][]) option
        Body: Body.Action
    }

/// Which statements a trigger reads.
[<RequireQualifiedAccess>]
type Reading =
    /// what the node holds
    | Held
    /// what is available, and what is held of the types of the transition's intake
    | Reduced
    /// what is held of types whose statements arrive by steps of their own; of others what is available, which is then held
    | Live

/// Whether matching can be undefined only in what is evaluated before any statement is read.
let private failsOnlyEarly (model: Model) (p: Pattern) : bool =
    let own = patternBinders p |> List.map _.Name |> Set.ofList

    let isEarly (e: Expr) : bool =
        Set.isEmpty (Set.intersect own (Walk.localNames e))
        && not (Walk.exists (fun e -> e.Node.IsIssuer) e)

    let isSafe (field: FieldConstraint) : bool =
        match field with
        | Equals e -> isEarly e || Totality.total e
        | other -> List.forall Totality.total (Walk.fieldExprs other)

    List.forall isEarly (Walk.issuerExprs p.Issuer @ Walk.auditorExprs p.Auditor @ p.Is)
    && List.forall isSafe p.Fields
    && List.forall Totality.total (p.Where @ List.collect (fun (l: LieRestriction) -> l.Conditions) model.Lies)

/// Whether the plan binds every name that WHERE reads. A diagnosis matches a prefix of the steps.
let private isComplete (t: TransitionPlan) : bool =
    t.Steps.Length = t.Transition.When.Length + t.Transition.Picks.Length

/// There is no shortcut if the node holds statements, since matching changes what it holds. Nor is there one if lies are counted, since a memo does
/// not know `Context.Hearing`.
let private hasShortcuts (plan: Plan) (scope: Scope) : bool =
    not (countsLies plan)
    && scope.Node.Value.Tracked.IsEmpty
    && plan.Reductions.Contains Reduction.Lies

/// The first conjuncts of WHERE that read neither statements nor these names.
let private leadingWithout (names: Set<string>) (t: TransitionPlan) : Expr list =
    t.Transition.Where
    |> Option.toList
    |> List.collect Walk.conjuncts
    |> List.takeWhile (fun c ->
        Set.isEmpty (Set.intersect names (Walk.localNames c))
        && not (Order.mayReadStatements c))

/// Whether nothing can fail between the last match and WHERE.
let private endsInWhere (t: TransitionPlan) : bool =
    isComplete t
    && (List.last t.Steps).After
       |> List.forall (fun filter -> Totality.total filter.Value)

/// The shortcut for the pattern of a trigger with index `i`.
let private shortcut (compiler: Compiler) (scope: Scope) (t: TransitionPlan) (i: int) : Shortcut =
    let plan = compiler.World.Plan
    let p = t.Transition.When[i]
    let own = patternBinders p |> List.map _.Name |> Set.ofList

    let isThis (step: Order.Step) : bool =
        match step.Conjunct with
        | Order.MatchPattern(index, _) -> index = i
        | Order.PickMember _ -> false

    let conjuncts = leadingWithout own t

    if not (hasShortcuts plan scope) then
        Shortcut.None
    elif isThis t.Steps.Head then
        if t.Transition.On.IsNone && (p.Issuer.IsAtLeast || p.Issuer.IsExactlyMany) then
            Shortcut.LeadingQuorum
        else
            Shortcut.None
    elif
        isThis (List.last t.Steps)
        && endsInWhere t
        && List.exists (Order.readsTrigger t.Transition) conjuncts
        && failsOnlyEarly plan.Model p
    then
        Shortcut.OnlyIf(conjuncts |> List.map (compiler.Expr scope) |> Array.ofList)
    else
        Shortcut.None

/// Whether evaluation may fail between finding a lie for the last pattern and testing the transition's WHERE: in an auditor slot that
/// depends on the lie, or in a deferred equality. A lie that WHERE rejects must then be built, or its error would be missed.
let private mayFailBeforeWhere (plan: Plan) (t: TransitionPlan) (p: Pattern) : bool =
    let perLie = SkippedChecks.perStatement p

    (Walk.auditorExprs p.Auditor |> List.filter (fun e -> List.contains e perLie))
    @ ((List.last t.Steps).After |> List.map _.Value)
    |> List.exists (Lying.maySkip plan >> not)

/// What the trigger asks of a lie that matches the pattern: the conjuncts of WHERE, where the pattern is the last to be matched, as far as none can fail (a
/// failure is told, whichever record leads to it); and which of its names nothing reads.
let private demand (compiler: Compiler) (scope: Scope) (t: TransitionPlan) (i: int) : Demand =
    let transition = t.Transition
    let p = transition.When[i]

    let isLast =
        match List.tryLast t.Steps with
        | Some {
                   Conjunct = Order.MatchPattern(last, _)
               } -> last = i && isComplete t
        | _ -> false

    let conjuncts =
        transition.Where |> Option.map Walk.conjuncts |> Option.defaultValue []

    let guard, rest =
        match p.Issuer, p.Binder with
        | (AnyIssuer | ThePrincipal _ | OneOf _), Some b when isLast && not (mayFailBeforeWhere compiler.World.Plan t p) ->
            let guard =
                conjuncts
                |> List.takeWhile (fun c -> Totality.total c && not (Order.mayReadStatements c))

            guard |> List.filter (fun c -> (Walk.localNames c).Contains b.Name), List.skip guard.Length conjuncts
        | _ -> [], conjuncts

    let read =
        rest
        @ List.collect Walk.patternExprs (transition.When @ Option.toList transition.Unless)
        @ Walk.openingExprs compiler.World.Model
        @ (transition.Picks |> List.map _.Source)
        @ Walk.visited (fun visitor -> List.iter (Walk.statement visitor) transition.Body)
        @ (transition.Delay |> Option.bind _.Times |> Option.toList)
        |> List.map Walk.localNames
        |> Set.unionMany

    {
        Guard = guard
        Conjuncts = if isLast then conjuncts else []
        Shortcut = shortcut compiler scope t i
        Agreed =
            match p.Issuer with
            | AtLeast _
            | ExactlyMany _ when isLast && endsInWhere t && hasShortcuts compiler.World.Plan scope ->
                let chosen =
                    patternBinders p |> List.except (Option.toList p.Binder) |> List.map _.Name

                leadingWithout (Set.ofList chosen) t
                |> List.map (compiler.Expr scope)
                |> Array.ofList
            | _ -> [||]
        Unread =
            // The value of a name can decide what a match costs.
            if not compiler.OneLieForAll || countsLies compiler.World.Plan then
                Set.empty
            else
                // Fairness is per instance, so each instance that is due needs a step of its own.
                let remembered =
                    if t.Memory = Refraction.Memory.Kept || compiler.World.Plan.Live.IsSome then
                        instanceBinders transition |> List.map _.Name |> Set.ofList
                    else
                        Set.empty

                (patternBinders p |> List.map _.Name |> Set.ofList) - read - remembered
    }

/// The matches that bind a name as a trace says, where it does.
let private sought (name: string) (slot: int) (matches: Matcher) : Matcher =
    fun ctx next ->
        match ctx.Sought |> List.tryFind (fun (n, _) -> n = name) with
        | Some(_, value) -> matches ctx (fun () -> Value.Same(ctx.Frame[slot], value) && next ())
        | None -> matches ctx next

let private matcher
    (compiler: Compiler)
    (reading: Reading)
    (node: NodePlan)
    (scope: Scope)
    (t: TransitionPlan)
    : Matcher =
    let after (filters: Order.Deferred list) : Context -> bool =
        let checks =
            filters
            |> List.map (fun d ->
                let slot = scope.Slot(hidden d.Pattern)
                let value = compiler.Expr scope d.Value

                fun (ctx: Context) ->
                    let r = ctx.Frame[slot]

                    let actual = Option.fold (fun (whole: Value) i -> whole.Items[i]) r d.Field
                    Watching.same ctx d.Value.Span d.Value.Type actual (value ctx))

        fun ctx -> valueOr false ctx (fun () -> checks |> List.forall (fun c -> c ctx))

    let step (s: Order.Step) : Matcher =
        let conjunct: Matcher =
            match s.Conjunct with
            | Order.PickMember i ->
                let g = t.Transition.Picks[i]
                let source = compiler.Expr scope g.Source
                let slot = scope.Slot g.Binder.Name

                fun ctx next ->
                    let since = ctx.Iterations

                    valueOr [||] ctx (fun () -> (source ctx).Items)
                    |> ctx.Extent.Order
                    |> Array.exists (fun v ->
                        ctx.Iterate(since, slot, v)
                        next ())
            | Order.MatchPattern(i, later) ->
                let p = t.Transition.When[i]

                let way (record: string) : Source * Use =
                    let tracked =
                        List.contains record node.Tracked
                        && CoarsePlan.remembers compiler.World.Plan node.Node t.Transition record

                    let held =
                        match reading with
                        | Reading.Held -> not (Links.isLinked compiler.World.Program record)
                        | Reading.Reduced -> t.Intake.Contains record
                        | Reading.Live -> node.Explicit.Contains record

                    if held then Source.Held, Use.None
                    elif tracked then Source.Available, Use.Keep
                    else Source.Available, Use.None

                let matches =
                    Matching.compile compiler scope way i later (demand compiler scope t i) p

                match reading, p.Binder with
                | Reading.Held, Some b -> sought b.Name (scope.Slot b.Name) matches
                | _ -> matches

        match s.After with
        | [] -> conjunct
        | filters ->
            let ok = after filters
            fun ctx next -> conjunct ctx (fun () -> ok ctx && next ())

    t.Steps
    |> List.map step
    |> List.rev
    |> List.fold
        (fun (rest: Matcher) (first: Matcher) -> fun ctx next -> first ctx (fun () -> rest ctx next))
        (fun _ next -> next ())

/// Compiles the trigger and the body of a transition.
let compile (compiler: Compiler) (reading: Reading) (node: NodePlan) index (t: TransitionPlan) : Trigger =
    let world = compiler.World
    let scope = Scope(Some node)
    let transition = t.Transition
    let arguments = transition.On |> Option.map snd |> Option.defaultValue []

    let slots (bs: Binder list) =
        bs |> List.map (fun b -> scope.Slot b.Name) |> Array.ofList

    let argumentSlots = slots arguments
    let matcher = matcher compiler reading node scope t

    let early, late = Order.splitWhere transition

    {
        Plan = t
        Index = index
        Scope = scope
        Before = early |> List.map (compiler.Expr scope)
        Where =
            match
                (if early |> List.forall (fun c -> Determined.total c) then
                     late
                 else
                     early @ late)
            with
            | [] -> None
            | needed ->
                let codes = needed |> List.map (compiler.Expr scope) |> Array.ofList
                Some(fun ctx -> ofBool (codes |> Array.forall (fun c -> isTrue (c ctx))))
        Unless = transition.Unless |> Option.map (compiler.FirstKnown scope)
        Match = matcher
        Instance = slots (instanceBinders transition)
        Arguments = argumentSlots
        Calls =
            match transition.On with
            | Some(name, _) when reading <> Reading.Held -> Universe.arguments world name (arguments |> List.map _.Type)
            | _ -> [||]
        Input =
            match transition.On with
            | Some(name, _) -> List.findIndex ((=) name) node.Inputs
            | None -> -1
        Intake =
            node.Tracked
            |> List.indexed
            |> List.filter (fun (_, r) -> t.Intake.Contains r)
            |> List.map fst
            |> Array.ofList
        Names =
            (arguments
             @ List.collect patternBinders transition.When
             @ (transition.Picks |> List.map _.Binder))
            |> List.filter (isHiddenIssuer >> not)
            |> List.distinctBy _.Name
            |> List.map (fun b -> b.Name, scope.Slot b.Name)
        Takes =
            Links.takenBy world.Program transition
            |> Option.map (fun (p, _) -> p.Record, Queues.incoming world p.Record)
        Body = Body.compile compiler scope transition.Body
    }
