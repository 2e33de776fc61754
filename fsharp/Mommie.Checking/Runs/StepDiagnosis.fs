/// Why the program does not take a step: the first conjunct of its trigger that stands in the way.
///
/// This only explains. Whether a step is allowed is decided by the successors that the reference semantics gives (`Replay`).
module internal Mommie.Checking.Runs.StepDiagnosis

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
open Mommie.Core.Semantics.Trace

/// A reason: where in the program, and a sentence.
type Reason = { Span: Span; Message: string }

let hasFired (transition: string) : string =
    $"{transition} has fired already with these values"

/// A value of the semantics, as traces compare it.
let datum (world: World) (v: Value) = normal (Data.ofValue world.Program v)

/// A trace's value as the program writes it, with the fields of its records in their declared order.
let shown (world: World) (d: Datum) : string =
    show (arranged (Data.fields world.Program) d)

/// Why a statement that a step uses is not there for the node; None where it is.
let missing (world: World) (state: State) (node: Value) (s: Statement) : string option =
    let wanted = normal s.Value
    let said = shown world s.Value

    match world.ByName.TryGetValue s.Issuer with
    | false, _ -> Some $"{s.Issuer} is not a principal of the MODEL"
    | true, issuer ->
        let published =
            match world.PublishedAt.TryGetValue s.Record with
            | true, place ->
                state[place].Items
                |> Array.filter (fun p -> Value.Same(Pool.issuer p, issuer) && datum world (Pool.record p) = wanted)
            | _ -> [||]

        let reaches (p: Value) =
            contains (Pool.verifiers p) node
            || (s.Audited
                && (contains (Pool.auditors p) node || contains (Pool.auditors p) anyone))

        let covers (p: Value) =
            contains (Pool.auditors p) anyone
            || s.Auditors
               |> List.forall (fun a ->
                   (Pool.auditors p).Items
                   |> Array.exists (fun x -> x.Kind = Kind.Principal && x.Text = a))

        if isByzantine state issuer then
            // A liar says what the MODEL lets it say; where that cannot be listed, the trigger decides.
            let says =
                try
                    (Universe.Liar world).Lies(Plain state, s.Record)
                    |> Array.exists (fun x -> datum world x = wanted)
                with TooLarge _ ->
                    true

            if says || published.Length > 0 then
                None
            else
                Some $"{s.Issuer} is Byzantine, but this MODEL does not let it say {said}"
        elif Links.isLinked world.Program s.Record then
            let isNext (queue: LinkQueue) : bool =
                Value.Same(queue.From, issuer)
                && Queues.heads queue state[queue.Contents]
                   |> Array.exists (datum world >> (=) wanted)

            if Array.exists isNext ((Queues.incoming world s.Record)[int node.Number]) then
                None
            else
                Some $"{said} is not the next message from {s.Issuer} to {node.Text}"
        elif published.Length = 0 then
            Some $"{s.Issuer} has not published {said}, and it is not Byzantine"
        elif not (Array.exists reaches published) then
            Some $"{s.Issuer} has published {said}, but not to {node.Text}"
        elif not (published |> Array.exists (fun p -> reaches p && covers p)) then
            let asked = String.concat ", " s.Auditors
            Some $"{s.Issuer} has published {said}, but not for the auditors {asked}"
        else
            None

/// The pattern's text, without the names that a machine gives to a message and its issuer.
let private asWritten (program: Program) (p: Pattern) : string =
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

let private at (span: Span) (message: string) : Reason = { Span = span; Message = message }

/// An argument of the call that the trace omits, or that the MODEL does not have.
let private wrongArgument (world: World) (t: Transition) (wanted: Map<string, Datum>) : Reason option =
    match t.On with
    | Some(input, binders) ->
        let unknown =
            binders
            |> List.tryFind (fun b ->
                match Map.tryFind b.Name wanted with
                | None -> true
                | Some v -> Universe.inputs world b.Type |> Array.exists (fun x -> datum world x = v) |> not)

        match unknown with
        | Some b ->
            match Map.tryFind b.Name wanted with
            | None -> Some(at t.Span $"the trace does not say what the argument {b.Name} of {input} is")
            | Some v -> Some(at t.Span $"in this MODEL {input} is not called with {b.Name} = {shown world v}")
        | None -> None
    | _ -> None

/// A statement that the step uses, and that cannot have reached the node.
let private missingStatement
    (world: World)
    (state: State)
    (node: Value)
    (t: Transition)
    (told: Trace.Step option)
    : Reason option =
    let used = told |> Option.map _.Used |> Option.defaultValue []

    used
    |> List.tryPick (missing world state node)
    |> Option.map (fun why ->
        let pattern =
            t.When
            |> List.tryFind (fun p ->
                used
                |> List.exists (fun u ->
                    Mommie.Core.Model.Views.matches u.Record p
                    && (missing world state node u).IsSome))

        match pattern with
        | Some p -> at p.Span $"WHEN {asWritten world.Program p} does not match: {why}"
        | None -> at t.Span why)

/// The most issuers that a quorum has although it does not match, as a clause. None if it has none, or if the pattern is no quorum.
/// `matches` tries another pattern in this one's place, and asks at each match with a function that evaluates expressions there.
let private shortfall
    (world: World)
    (state: State)
    (p: Pattern)
    (matches: Pattern -> ((Expr -> Value) -> bool) -> bool)
    : string option =
    let name (issuer: Value) : string =
        if isByzantine state issuer then
            $"{issuer.Text} (Byzantine)"
        else
            issuer.Text

    let among (binder: Binder option) (members: Expr) (threshold: Threshold) : string option =
        // No program can write this name.
        let issuers = binder |> Option.defaultValue (Build.named "the issuers" members.Type)

        let describe (size: int64) (valueOf: Expr -> Value) : string option =
            let who =
                (valueOf (Build.local issuers)).Items |> Array.map name |> String.concat ", "

            match threshold with
            | Threshold.Weight _ -> Some $"has issuers of too little weight: {who}"
            | Threshold.Members count ->
                let needed = (valueOf count).Number

                if size < needed then
                    Some $"has {size} of {needed} issuers: {who}"
                else
                    None

        let ofSize (size: int64) : string option =
            let mutable found: string option = None

            matches
                { p with
                    Issuer = ExactlyMany(issuers, members, Build.integer size)
                }
                (fun valueOf ->
                    found <- describe size valueOf
                    found.IsSome)
            |> ignore

            found

        // The largest size comes first, since one that Byzantine nodes reach alone makes the match list all their lies.
        try
            Seq.tryPick ofSize (seq { int64 world.ByName.Count .. -1L .. 1L })
        with
        // The real quorum never examines those lies, so a failure on them is not the reason.
        | NoValue _
        | TooLarge _ -> None

    match p.Issuer with
    | AtLeast(binder, members, threshold) -> among binder members threshold
    | ExactlyMany(binder, members, count) -> among (Some binder) members (Threshold.Members count)
    | AnyIssuer
    | ThePrincipal _
    | OneOf _
    | AllOf _ -> None

/// Explains for one machine.
type Explainer(started: Started, machine: Step.Machine) =
    let world = started.World
    let plan = world.Plan
    let program = world.Program
    let deliver = plan.Reductions.Contains Plan.Deliver

    let reading =
        if deliver then
            Trigger.Reading.Reduced
        else
            Trigger.Reading.Held

    let ctx = context started

    let enter (instance: Instance) (state: State) (held: Value[]) =
        ctx.Me <- instance.Principal
        ctx.Instance <- instance
        ctx.Base <- instance.Base
        ctx.State <- Plain state
        ctx.Issuer <- absent
        ctx.Held <- held
        ctx.Used.Clear()

    let bound (s: Trace.Step) =
        s.Bindings |> List.map (fun b -> b.Name, normal b.Value) |> Map.ofList

    // Whether the names bound so far have the values that the trace says.
    let agrees (names: (string * int) list) (wanted: Map<string, Datum>) =
        names
        |> List.forall (fun (name, slot) ->
            slot >= ctx.Frame.Length
            || isAbsent ctx.Frame[slot]
            || match Map.tryFind name wanted with
               | Some v -> datum world ctx.Frame[slot] = v
               | None -> true)

    let conjunctText (mismatch: string) (t: Transition) (c: Order.Conjunct) =
        match c with
        | Order.PickMember i ->
            let g = t.Picks[i]
            g.Source.Span, $"FOR {g.Binder.Name} IN {Show.expr program g.Source} has no such member"
        | Order.MatchPattern(i, _) ->
            let p = t.When[i]
            let word = if i = 0 then "WHEN" else "ANDWHEN"

            p.Span, $"{word} {asWritten program p} {mismatch}"

    // For a real node: what it holds of the pattern's type, first what agrees with the bindings.
    let unmatched
        (instance: Instance)
        (known: Value[])
        (wanted: Map<string, Datum>)
        (t: Transition)
        (c: Order.Conjunct)
        : string =
        match c with
        | Order.PickMember _ -> ""
        | Order.MatchPattern(i, _) when Links.isLinked program t.When[i].Record ->
            $"does not match: no such message is next on a link to {instance.Principal.Text}"
        | Order.MatchPattern(i, _) ->
            let p = t.When[i]
            let bound = p.Binder |> Option.bind (fun b -> wanted.TryFind b.Name)

            let held =
                [
                    for h in Array.collect (fun (statements: Value) -> statements.Items) known do
                        if Views.matches (Pool.record h).Text p then
                            Pool.record h, (Pool.issuer h).Text
                ]

            let agreeing, others =
                List.groupBy fst held
                |> List.rev
                |> List.partition (fun (record, _) -> bound |> Option.forall ((=) (datum world record)))

            match (if agreeing.IsEmpty then [] else agreeing @ others) with
            | [] -> $"does not match: {instance.Principal.Text} holds no such statement"
            | groups ->
                let from (record: Value, issuers: (Value * string) list) : string =
                    $"""{Show.value program record} from {issuers |> List.map snd |> List.distinct |> String.concat " and "}"""

                let more = if groups.Length > 3 then ", and more" else ""
                $"""does not match: {instance.Principal.Text} holds {groups |> List.truncate 3 |> List.map from |> String.concat ", "}{more}"""

    // The values that a false condition compares and reads.
    let valuesOf (scope: Evaluate.Scope) (e: Expr) : (unit -> string) =
        let sides =
            match e.Node with
            | Binary((BinaryOp.And | BinaryOp.Or | BinaryOp.Implies), _, _) -> []
            | Binary(_, a, b) -> [ a; b ]
            | Unary(_, a) ->
                match a.Node with
                | Binary(_, a, b) -> [ a; b ]
                | _ -> [ a ]
            | _ -> []

        let reads =
            Walk.all e
            |> Seq.filter (fun e ->
                match e.Node with
                | Variable _
                | Local _ -> true
                | _ -> false)
            |> List.ofSeq

        let parts =
            sides @ reads
            |> List.distinctBy (Show.expr program)
            |> List.filter (fun e ->
                match e.Node with
                | IntLiteral _
                | BoolLiteral _
                | StringLiteral _
                | Nil
                | EnumMember _
                | SetLiteral [] -> false
                | _ -> true)
            |> List.map (fun e -> Show.expr program e, started.Compiler.Expr scope e)

        fun () ->
            parts
            |> List.choose (fun (name, code) ->
                try
                    Some(name + " = " + Show.value program (code ctx))
                with
                | NoValue _
                | :? System.NullReferenceException -> None)
            |> String.concat ", "

    /// Why the transition does not fire as the step says. `index`: the node's place among the instances.
    member this.Transition(index: int, transition: int, state: State, s: Trace.Step) : Reason =
        this.Explain(index, transition, state, Some s, None, bound s, [])

    /// Why the transition cannot fire with these bindings, on the statements that the node holds.
    member this.Bound(index: int, transition: int, state: State, bindings: (string * Value) list) : Reason =
        let nothing = world.Instances[index].Known |> Array.map (fun _ -> emptySet)

        this.Explain(
            index,
            transition,
            state,
            None,
            Some nothing,
            Map [ for name, v in bindings -> name, datum world v ],
            []
        )

    /// Why the transition cannot fire in the state, whatever its trigger binds. `sure`: by tracked type, what the node is promised or holds.
    /// `past`: steps that have been taken, whose bindings are shown only if there are no others.
    member this.NotEnabled(index: int, transition: int, state: State, sure: Value[], past: Trace.Step list) : Reason =
        this.Explain(index, transition, state, None, Some sure, Map.empty, past)

    member private _.Explain
        (
            index: int,
            transition: int,
            state: State,
            told: Trace.Step option,
            sure: Value[] option,
            wanted: Map<string, Datum>,
            past: Trace.Step list
        ) : Reason =
        let instance = world.Instances[index]
        let node = instance.Principal
        let plan' = instance.Plan.Transitions[transition]
        let t = plan'.Transition

        let known = instance.Known |> Array.map (fun k -> state[k])

        // Everything that could have been taken in, so that only what cannot be there is said to be missing.
        let most =
            lazy
                (try
                    sure
                    |> Option.defaultWith (fun () -> machine.Arriving(index, Plain state) |> Array.map set)
                    |> Array.map2 union known
                 with TooLarge _ ->
                     known)

        // Runs the trigger, or the first conjuncts of it, and asks at every match that agrees with the trace.
        let matchingWith (patterns: Pattern list) (count: int) (held: Value[]) (ask: Trigger.Trigger -> bool) : bool =
            let cut =
                { plan' with
                    Transition = { t with When = patterns }
                    Steps = List.truncate count plan'.Steps
                }

            let trigger = Trigger.compile started.Compiler reading instance.Plan transition cut
            enter instance state held
            ctx.Frame <- Array.zeroCreate (trigger.Scope.Size + 256)

            // Where calls wait, the first one is asked.
            let waiting =
                if deliver || trigger.Input < 0 then
                    [||]
                else
                    state[instance.Queues[trigger.Input]].Items

            if waiting.Length > 0 then
                trigger.Arguments
                |> Array.iteri (fun i slot -> ctx.Frame[slot] <- waiting[0].Items[i])

            let arguments =
                trigger.Arguments
                |> Array.mapi (fun i slot ->
                    let name, place = trigger.Names[i]
                    ignore place

                    match Map.tryFind name wanted with
                    | Some v ->
                        trigger.Calls
                        |> Array.tryPick (fun call ->
                            if datum world call[i] = v then
                                ctx.Frame[slot] <- call[i]
                                Some()
                            else
                                None)
                        |> Option.isSome
                    | None -> false)

            (if deliver then
                 Array.forall id arguments
             else
                 trigger.Input < 0 || waiting.Length > 0)
            && trigger.Match ctx (fun () -> agrees trigger.Names wanted && ask trigger)

        let matching: int -> Value[] -> (Trigger.Trigger -> bool) -> bool =
            matchingWith t.When

        // How far the last of the first `count` conjuncts is from its quorum.
        let shortOf (count: int) (last: Order.Conjunct) : string option =
            match last with
            | Order.PickMember _ -> None
            | Order.MatchPattern(i, _) ->
                shortfall world state t.When[i] (fun smaller ask ->
                    matchingWith (List.updateAt i smaller t.When) count most.Value (fun trigger ->
                        ask (fun e -> started.Compiler.Expr trigger.Scope e ctx)))

        let call () =
            if deliver then wrongArgument world t wanted else None

        let unsaid () =
            let names =
                Trigger.compile started.Compiler reading instance.Plan transition plan'
                |> _.Names

            match
                names |> List.tryFind (fun (n, _) -> not (wanted.ContainsKey n)),
                (told |> Option.map _.Bindings |> Option.defaultValue [])
                |> List.tryFind (fun b -> names |> List.forall (fun (n, _) -> n <> b.Name))
            with
            | _, Some b -> Some(at t.Span $"the trigger of {t.Name} binds no name {b.Name}")
            // The bindings of a real run are optional.
            | Some(n, _), None when not machine.Running -> Some(at t.Span $"the trace does not say what {n} is")
            | _, None -> None

        let statements () =
            missingStatement world state node t told

        let pattern () =
            plan'.Steps
            |> List.indexed
            |> List.tryPick (fun (i, step) ->
                if matching (i + 1) most.Value (fun _ -> true) then
                    None
                else
                    let mismatch =
                        match told with
                        | Some _ -> "does not match what the trace says"
                        | None when machine.Running -> unmatched instance known wanted t step.Conjunct
                        | None -> shortOf (i + 1) step.Conjunct |> Option.defaultValue "matches nothing"

                    let span, text = conjunctText mismatch t step.Conjunct
                    Some(at span text))

        let fired () =
            let place = instance.Fired[transition]

            if
                place >= 0
                && matching plan'.Steps.Length most.Value (fun trigger ->
                    contains state[place] (tuple (trigger.Instance |> Array.map (fun slot -> ctx.Frame[slot]))))
            then
                Some(at t.Span (hasFired t.Name))
            else
                None

        // What the trigger uses of tracked types is held when the conditions are read.
        let taken () =
            let held = Array.copy ctx.Held

            for u in ctx.Used do
                match List.tryFindIndex ((=) u.Record) instance.Plan.Tracked with
                | Some k -> held[k] <- add held[k] (Pool.held u.Issuer u.Mine u.Auditors u.Value)
                | None -> ()

            ctx.Held <- held

        // The state does not always remember what has fired, so the run is asked.
        let isSpent (trigger: Trigger.Trigger) : bool =
            past
            |> List.exists (fun s -> s.Node = node.Text && s.Transition = t.Name && agrees trigger.Names (bound s))

        let condition () =
            let conjuncts = t.Where |> Option.map Walk.conjuncts |> Option.defaultValue []

            List.indexed conjuncts
            |> List.tryPick (fun (i, e) ->
                let mutable values = None
                let mutable isShownSpent = false
                let mutable holds = false

                matching plan'.Steps.Length known (fun trigger ->
                    let isSo (c: Expr) =
                        isTrue (started.Compiler.Expr trigger.Scope c ctx)

                    let told = valuesOf trigger.Scope e
                    taken ()

                    try
                        // Each conjunct may hold for some match, although no match satisfies them all.
                        if not (List.forall isSo (List.take i conjuncts)) then
                            ()
                        elif isSo e then
                            holds <- true
                        elif values.IsNone || (isShownSpent && not (isSpent trigger)) then
                            isShownSpent <- isSpent trigger
                            values <- Some(told ())
                    with NoValue(_, message, _) ->
                        values <- Some message

                    holds)
                |> ignore

                match values, holds with
                | Some _, false when t.Passes.IsSome ->
                    if Reads.through [] [ e ] |> Set.exists _.IsNodeVariable then
                        Some(at t.Span $"{t.Passes.Value} cannot pass before a shorter deadline that was set earlier")
                    else
                        Some(at t.Span $"{t.Passes.Value} is not running with the duration {t.Delay.Value.Duration}")
                | Some values, false ->
                    let shown = if values = "" then "" else " with " + values
                    Some(at e.Span $"WHERE {Show.expr program e} is false{shown}")
                | _ -> None)

        let unless () =
            t.Unless
            |> Option.bind (fun p ->
                let mutable matched = false
                let mutable free = false

                matching plan'.Steps.Length known (fun trigger ->
                    taken ()

                    match trigger.Unless with
                    | Some u when u ctx (fun () -> true) -> matched <- true
                    | _ -> free <- true

                    free)
                |> ignore

                if matched && not free then
                    Some(at p.Span $"UNLESS {Show.pattern program p} matches what {node.Text} holds")
                else
                    None)

        let calls () =
            match t.On with
            | Some(input, _) when deliver ->
                let i = List.findIndex ((=) input) instance.Plan.Inputs
                let made = state[instance.Calls[i]].Number
                Some(at t.Span $"the MODEL allows no further call of {input} at {node.Text}, which has had {made}")
            | _ -> None

        (if told.IsSome then
             [ call; unsaid; statements; pattern; fired; condition; unless; calls ]
         else
             [ pattern; condition; unless; fired ])
        |> List.tryPick (fun ask ->
            try
                ask ()
            with
            | NoValue(span, message, _) -> Some(at span message)
            | TooLarge(message, _) -> Some(at t.Span message))
        |> Option.defaultWith (fun () -> at t.Span $"{t.Name} is not enabled at {node.Text}")
