/// Why the program does not take a step of a trace or log: the first conjunct of its trigger that stands in the way.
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
open Mommie.Checking.Runs.TriggerProbe

let hasFired (transition: string) : string =
    $"{transition} has fired already with these values"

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

/// Explains for one machine.
type Explainer(started: Started, machine: Step.Machine) =
    let world = started.World
    let plan = world.Plan
    let program = world.Program
    let deliver = plan.Reductions.Contains Plan.Deliver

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

    /// Why the transition does not fire as the step says. `index`: the node's place among the instances.
    member this.Transition(index: int, transition: int, state: State, s: Trace.Step) : Reason =
        this.Explain(index, transition, state, Some s, TriggerProbe.bindingsOf s)

    /// Why the transition of a real node cannot fire with these bindings, on the statements that the node holds.
    member this.Bound(index: int, transition: int, state: State, bindings: (string * Value) list) : Reason =
        this.Explain(index, transition, state, None, Map [ for name, v in bindings -> name, datum world v ])

    member private _.Explain
        (index: int, transition: int, state: State, told: Trace.Step option, wanted: Map<string, Datum>)
        : Reason =
        let instance = world.Instances[index]
        let node = instance.Principal
        let t = instance.Plan.Transitions[transition].Transition

        let known = instance.Known |> Array.map (fun k -> state[k])

        // Everything that could have been taken in, so that only what cannot be there is said to be missing.
        let most =
            lazy
                (try
                    if told.IsSome then
                        machine.Arriving(index, Plain state) |> Array.map set |> Array.map2 union known
                    else
                        known
                 with TooLarge _ ->
                     known)

        let probe = Probe(started, index, transition, wanted)

        let call () =
            if deliver then wrongArgument world t wanted else None

        let unsaid () =
            let names = probe.Names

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
            probe.FirstUnmatched(state, most.Value)
            |> Option.map (fun (_, conjunct) ->
                let mismatch =
                    match told with
                    | Some _ -> "does not match what the trace says"
                    | None -> unmatched instance known wanted t conjunct

                probe.Describe(conjunct, mismatch))

        let fired () =
            if probe.Matches(state, most.Value, (fun () -> probe.HasFired state)) then
                Some(at t.Span (hasFired t.Name))
            else
                None

        let condition () =
            probe.FalseCondition(state, known, (fun () -> true)) |> Option.map snd

        let unless () = probe.MatchingUnless(state, known)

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
        |> fun reason -> at reason.Span (probe.WithCaveat reason.Message)
