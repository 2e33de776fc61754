/// Runs told as traces: what each step changed and published.
module internal Mommie.Checking.Runs.TraceBuilder

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Trace

/// A node's variables with their offsets, without those of monitors, and those that record OUTPUTs or what Byzantine nodes know.
let variablesOf (node: Instance) : (int * Variable) list =
    List.indexed node.Plan.Node.Variables
    |> List.filter (fun (_, v) ->
        not (
            Learnable.isAdded v
            || Mommie.Core.Model.Monitors.isGhost v.Name
            || Mommie.Core.Model.Outputs.isRecord node.Plan.Node v.Name
        ))

let private data (world: World) v = Data.ofValue world.Program v

/// The names of the principals in a set.
let private members (s: Value) =
    s.Items
    |> Array.map (fun p -> if p.Kind = Kind.Anyone then "ANYONE" else p.Text)
    |> List.ofArray

let private published (world: World) (state: State) (recordType: string) (s: Value) : Trace.Statement =
    {
        Issuer = (Pool.issuer s).Text
        Verifiers = members (Pool.verifiers s)
        Auditors = members (Pool.auditors s)
        Record = recordType
        Value = data world (Pool.record s)
        Lie = isByzantine state (Pool.issuer s)
        Audited = false
    }

/// How a run starts: what was chosen, and the variables of the honest nodes.
let start (world: World) (state: State) : Start * Change list =
    let plan = world.Plan

    let chosen =
        {
            Byzantine =
                if plan.Byzantine then
                    Some(members state[Place.byz])
                else
                    None
            MayCrash =
                if plan.Crashes then
                    Some(members state[Place.mayCrash])
                else
                    None
            Externs =
                if not plan.Externs then None
                elif isTrue state[Place.adversarial] then Some "two values"
                else Some "free"
            // Before the first step only PURE ones have answered: their keys are (name, arguments).
            Answers =
                pairs state[Place.oracle]
                |> Seq.map (fun (k, v) ->
                    {
                        Extern = k.Items[0].Text
                        Arguments = k.Items[1].Items |> Seq.map (data world) |> List.ofSeq
                        Value = data world v
                    })
                |> List.ofSeq
        }

    let variables =
        [
            for i in world.Instances do
                if not (isByzantine state i.Principal) then
                    for k, v in variablesOf i do
                        let value = data world state[i.Base + k]

                        yield
                            {
                                Node = i.Principal.Text
                                Name = v.Name
                                Before = value
                                After = value
                            }
        ]

    chosen, variables

/// The placement of faults and the interpretation of EXTERNs of a state, in words; empty if the MODEL has no choice of either.
let placement (world: World) (state: State) : string =
    Trace.chosen
        { fst (start world state) with
            Answers = []
        }
    |> List.map (fun (what, value) -> $"{what} = {value}")
    |> String.concat ", "

/// The changes in the statements of a type that citations promise to a principal, and in those that it has lost.
let private promised (world: World) (before: State) (after: State) (principal: Value) (record: string) : Change list =
    [
        for name, statements in [ "cited ", Citations.promisedTo; "lost ", Losing.lostBy ] do
            let was = statements world (View.Plain before) record principal
            let now = statements world (View.Plain after) record principal

            if not (Value.Same(was, now)) then
                {
                    Node = principal.Text
                    Name = name + record
                    Before = Data.held world.Program was
                    After = Data.held world.Program now
                }
    ]

/// What changed between two states.
let changes (world: World) (before: State) (after: State) : Change list =
    [
        for i in world.Instances do
            let change place name (show: Value -> Datum) =
                if
                    place >= 0
                    && not (isAbsent before[place])
                    && not (Value.Same(before[place], after[place]))
                then
                    [
                        {
                            Node = i.Principal.Text
                            Name = name
                            Before = show before[place]
                            After = show after[place]
                        }
                    ]
                else
                    []

            for k, v in variablesOf i do
                yield! change (i.Base + k) v.Name (data world)

            yield! change i.History "history" (Data.calls world.Program)

            yield! change i.Promises "promises" (fun s -> data world (set (s.Items |> Array.map Promise.record)))

            for k, r in List.indexed i.Plan.Tracked do
                yield! change i.Known[k] ("known " + r) (Data.held world.Program)
                yield! promised world before after i.Principal r

        for name, place in ("crashed", Place.crashed) :: world.Counters.Named @ Map.toList world.SharedAt do
            if
                not (
                    Value.Same(before[place], after[place])
                    || Mommie.Core.Model.Monitors.isGhost name
                )
            then
                yield
                    {
                        Node = ""
                        Name = name
                        Before = data world before[place]
                        After = data world after[place]
                    }
    ]

let private queueChange (world: World) (before: State) (after: State) (queue: LinkQueue) : Change =
    let shown (state: State) : Datum =
        data world (ofSeq (Queues.messages queue state[queue.Contents]))

    let link =
        if world.Program.Links.Length > 1 then
            Mommie.Core.Model.Links.name queue.Link + " "
        else
            ""

    {
        Node = queue.To.Text
        Name = $"{link}queue from {queue.From.Text}"
        Before = shown before
        After = shown after
    }

/// The queues that are not empty, as variables of their verifiers.
let queues (world: World) (state: State) : Change list =
    [
        for queue in world.LinkQueues do
            if state[queue.Contents].Items.Length > 0 then
                queueChange world state state queue
    ]

/// The queues that a restart has cut. What other steps do to a queue shows in the statements that they publish and use.
let private cutQueues (world: World) (before: State) (after: State) : Change list =
    [
        for queue in world.LinkQueues do
            if not (Value.Same(before[queue.Contents], after[queue.Contents])) then
                queueChange world before after queue
    ]

let private newStatements (world: World) (before: State) (after: State) =
    let isMessage: string -> bool = Mommie.Core.Model.Links.isLinked world.Program

    [
        for r in world.Program.Records do
            match world.PublishedAt.TryGetValue r.Name with
            | true, place ->
                for s in (minus after[place] before[place]).Items do
                    // A firing lists its messages itself, since equal ones count.
                    if not (isMessage r.Name) || isByzantine after (Pool.issuer s) then
                        yield published world after r.Name s
            | _ -> ()
    ]

/// A statement that a node has used.
let used (world: World) (node: string) (u: Context.Used) : Trace.Statement =
    {
        Issuer = u.Issuer.Text
        Verifiers = (if u.Lie || not u.Mine then [] else [ node ])
        Auditors = members u.Auditors
        Record = u.Record
        Value = data world u.Value
        Lie = u.Lie
        Audited = not u.Mine
    }

/// Whether a step of the kind runs a body, so that it has answers and outputs.
let runsABody (kind: StepKind) =
    match kind with
    | StepKind.Transition
    | StepKind.Init -> true
    | StepKind.Lie
    | StepKind.Crash
    | StepKind.Restart
    | StepKind.Amnesia
    | StepKind.Loss
    | StepKind.Deliver
    | StepKind.Call
    | StepKind.Drop -> false

/// One step told. `after` is empty where the step failed.
let step (world: World) (number: int) (id: StepId) (details: Details) (before: State) (after: State) : Trace.Step =
    let details =
        if runsABody id.Kind then
            details
        else
            { details with
                Sent = []
                Emitted = []
                Answers = []
            }

    let node, name, span =
        match id.Kind with
        | StepKind.Lie -> world.Principals[id.Instance].Text, "", Span.none
        | StepKind.Crash
        | StepKind.Restart
        | StepKind.Amnesia
        | StepKind.Loss
        | StepKind.Deliver -> world.Instances[id.Instance].Principal.Text, "", Span.none
        | StepKind.Init ->
            let i = world.Instances[id.Instance]
            i.Principal.Text, "INIT", i.Plan.Node.Span
        | StepKind.Drop
        | StepKind.Call ->
            let i = world.Instances[id.Instance]
            i.Principal.Text, i.Plan.Inputs[id.Transition], i.Plan.Node.Span
        | StepKind.Transition ->
            let i = world.Instances[id.Instance]
            let t = i.Plan.Transitions[id.Transition].Transition
            i.Principal.Text, t.Name, t.Span

    {
        Number = number
        Kind = id.Kind
        Node = node
        Transition = name
        Arguments = []
        Span = span
        Bindings = details.Bindings |> List.map (fun (n, v) -> { Name = n; Value = data world v })
        Changes =
            if after.Length = 0 then
                []
            elif StepCheck.isRestart id.Kind then
                changes world before after @ cutQueues world before after
            else
                changes world before after
        Published =
            (if after.Length = 0 then
                 []
             else
                 newStatements world before after
                 @ [ for s in details.Sent -> published world after (Pool.record s).Text s ])
        Used = List.map (used world node) details.Used
        Emitted =
            details.Emitted
            |> List.map (fun (n, args) ->
                {
                    Name = n
                    Arguments = args |> Array.map (data world) |> List.ofArray
                })
        Answers =
            details.Answers
            |> List.map (fun (f, args, v) ->
                {
                    Extern = f
                    Arguments = args |> Array.map (data world) |> List.ofArray
                    Value = data world v
                })
        Fails = (after.Length = 0)
    }
