/// Writes a run as an implementation would log it. It shares no code with the reader.
module internal Mommie.Soundness.Tests.Logs.LogWriter

open System
open System.Text.Json.Nodes
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Runs
open Mommie.Soundness.Tests.Logs.RandomRuns

/// What a log says, and how.
type Style =
    {
        NamesTransitions: bool
        /// the share of the variables that it has
        StateShare: float
        /// whether it gives the verifiers and auditors of statements
        HasSlots: bool
        /// whether a firing's sends are lines of their own, one for each peer and some repeated
        SplitsSends: bool
        /// whether it has only the inputs, sends and outputs, with the state before each input
        HidesSteps: bool
    }

[<RequireQualifiedAccess>]
type Json =
    | Leaf of text: string
    | List of Json list
    /// an array whose order means nothing
    | Bag of Json list
    | Object of (string * Json) list

let private quoted (text: string) : string = JsonValue.Create(text).ToJsonString()

let private str: string -> Json = quoted >> Json.Leaf

/// `shuffle` reorders keys and the members of sets.
let rec print (shuffle: string list -> string list) (json: Json) : string =
    match json with
    | Json.Leaf text -> text
    | Json.List items -> "[" + String.Join(",", List.map (print shuffle) items) + "]"
    | Json.Bag items -> "[" + String.Join(",", shuffle (List.map (print shuffle) items)) + "]"
    | Json.Object fields ->
        "{"
        + String.Join(",", shuffle [ for key, v in fields -> quoted key + ":" + print shuffle v ])
        + "}"

let rec private plain (program: Program) (v: Value) : Json =
    let items = [ for item in v.Items -> plain program item ]

    match v.Kind with
    | Kind.Bool -> Json.Leaf(if isTrue v then "true" else "false")
    | Kind.Int -> Json.Leaf(string v.Number)
    | Kind.Term -> str (Show.value program v)
    | Kind.Anyone -> str "ANYONE"
    | Kind.Record -> Json.Object(List.zip (Data.fields program v.Text) items)
    | Kind.Enum when not items.IsEmpty ->
        Json.Object [ v.Text, Json.Object(List.zip (Data.fields program v.Text) items) ]
    | Kind.Part ->
        let kept =
            Data.fields program v.Text
            |> List.indexed
            |> List.filter (fun (i, _) -> (v.Number >>> i) &&& 1L = 1L)

        Json.Object(List.zip (List.map snd kept) items)
    | Kind.Tuple
    | Kind.Seq -> Json.List items
    | Kind.Set -> Json.Bag items
    | Kind.Map when
        pairs v
        |> Array.forall (fun (k, _) ->
            k.Kind = Kind.Int
            || k.Kind = Kind.Principal
            || k.Kind = Kind.Enum && k.Items.Length = 0)
        ->
        Json.Object [ for k, x in pairs v -> Show.value program k, plain program x ]
    | Kind.Map -> Json.Bag(List.chunkBySize 2 items |> List.map Json.List)
    | Kind.Nil -> Json.Leaf "null"
    | Kind.Some when v.Items[0].Kind = Kind.Some || v.Items[0].Kind = Kind.Nil -> Json.List items
    | Kind.Some -> items.Head
    | Kind.Digest when not items.IsEmpty -> Json.Object [ "of", items.Head ]
    | _ -> str v.Text

/// The declared statements that a step adds to the pool.
let published (world: World) (step: Happening) : Value list =
    [
        for KeyValue(record, place) in world.PublishedAt do
            if
                world.Records[record].Origin.IsDeclared
                && not (Mommie.Core.Model.Links.isLinked world.Program record)
            then
                yield! (minus step.After[place] step.Before[place]).Items
    ]

[<Sealed>]
type private Writer(random: Random, style: Style, run: Run) =
    let world: World = run.Started.World
    let json: Value -> Json = plain world.Program
    let salt: int = random.Next()

    let field (name: string) (items: Json list) : (string * Json) list =
        if items.IsEmpty then [] else [ name, Json.List items ]

    let line (node: Value) (fields: (string * Json) list) : Json =
        Json.Object(("node", json node) :: fields)

    let call (key: string) (name: string) (given: Value[]) : (string * Json) list =
        [ key, str name; "arguments", json (tuple given) ]

    let answer (name: string, given: Value[], result: Value) : Json =
        Json.Object(("value", json result) :: call "call" name given)

    let statement (fields: (string * Json) list) (auditors: Value) (record: Value) : Json =
        Json.Object
            [
                yield! fields
                "record", str record.Text
                "value", json record
                if style.HasSlots then
                    "auditors", json auditors
            ]

    let send (targets: Value) (s: Value) : Json =
        statement [ "to", json targets ] (Pool.auditors s) (Pool.record s)

    let others (s: Value) : Value =
        minus (Pool.verifiers s) (set [ Pool.issuer s ])

    let state (node: Instance) (values: State) : (string * Json) list =
        let isLogged (k: int) : bool =
            Random(salt + node.Base + k).NextDouble() < style.StateShare

        match
            [
                for k, v in TraceBuilder.variablesOf node do
                    if isLogged k then
                        v.Name, json values[node.Base + k]
            ]
        with
        | [] -> []
        | variables -> [ "state", Json.Object variables ]

    let receipt (node: Instance) (step: Happening) : Json list =
        let u = step.Details.Used.Head
        let isOwn = Value.Same(u.Issuer, node.Principal)

        // A faulty node's slots are nowhere else to be found.
        let slots =
            [
                "audited", json (ofBool (not u.Mine))
                if not style.HasSlots then
                    "auditors", json u.Auditors
            ]

        [
            // An auditor gets the statement from its issuer here, since it may have no other verifier to forward it.
            if not (u.Mine || u.Lie || isOwn) then
                line u.Issuer [ "sent", statement [ "to", json node.Principal ] u.Auditors u.Value ]
            line
                node.Principal
                [
                    "received",
                    statement
                        [
                            "from", json u.Issuer
                            if style.HasSlots || u.Lie then
                                yield! (if u.Lie then slots else [ slots.Head ])
                        ]
                        u.Auditors
                        u.Value
                ]
        ]

    // A log has all of a node's messages to itself, or none.
    let choice (node: Instance) (what: int) : bool =
        Random(salt + 2 * node.Base + what).Next 2 = 0

    let addressees (node: Instance) (s: Value) : Value =
        world.Principals
        |> Array.filter (fun p -> contains (Pool.verifiers s) p && (p <> node.Principal || choice node 0))
        |> set

    // Some logs receive each message at once, so that it waits at its verifier. That needs a run in which none is lost or repeated.
    let receivesEarly: bool =
        salt % 2 = 0
        && (linkFaults
                { world.Program with
                    Models = [ world.Model ]
                })
            .IsEmpty
        && not (run.Steps |> List.exists _.Id.Kind.IsRestart)

    let arrivals (issuer: Instance) (step: Happening) : Json list =
        [
            for s in step.Details.Sent |> List.filter (fun _ -> receivesEarly) do
                for node in world.Instances do
                    if
                        contains (Pool.verifiers s) node.Principal
                        && (node.Principal <> issuer.Principal || choice node 1)
                    then
                        line
                            node.Principal
                            [
                                "received", statement [ "from", json issuer.Principal ] emptySet (Pool.record s)
                            ]
        ]

    /// Otherwise a message is received just before the firing that takes it.
    let taken (node: Instance) (step: Happening) : Json list =
        [
            for u in List.filter (isMessage world) step.Details.Used do
                if u.Lie || not receivesEarly && (u.Issuer <> node.Principal || choice node 1) then
                    line node.Principal [ "received", statement [ "from", json u.Issuer ] emptySet u.Value ]
        ]

    let firing (node: Instance) (step: Happening) : Json list =
        let messages =
            step.Details.Sent |> List.filter (fun s -> (addressees node s).Items.Length > 0)

        let statements =
            published world step |> List.filter (fun s -> (others s).Items.Length > 0)

        let name =
            if step.Id.Kind.IsInit then
                "INIT"
            else
                node.Plan.Transitions[step.Id.Transition].Transition.Name

        let own =
            [
                if style.NamesTransitions then
                    "transition", str name

                    "bindings",
                    Json.Object
                        [
                            for key, v in step.Details.Bindings do
                                if random.Next 3 > 0 || style.StateShare >= 1.0 then
                                    key, json v
                        ]
                yield! field "answers" (List.map answer step.Calls)
                yield!
                    field
                        "outputs"
                        [
                            for output, given in step.Details.Emitted -> Json.Object(call "name" output given)
                        ]
                if not style.SplitsSends then
                    yield!
                        field
                            "sent"
                            [
                                for s in statements do
                                    send (others s) s
                                for s in messages do
                                    send (addressees node s) s
                            ]
                if not style.HidesSteps then
                    yield! state node step.After
            ]

        [
            if not (own.IsEmpty && style.HidesSteps) then
                line node.Principal own
            for s in statements |> List.filter (fun _ -> style.SplitsSends) do
                for target in (others s).Items do
                    for _ in 0 .. random.Next 4 / 3 do
                        line node.Principal [ "sent", send target s ]
            for s in messages |> List.filter (fun _ -> style.SplitsSends) do
                for target in (addressees node s).Items do
                    line node.Principal [ "sent", send target s ]
        ]

    member _.Lines(step: Happening) : Json list =
        let node = world.Instances[step.Id.Instance]

        let input (lines: Json list) : Json list =
            if style.HidesSteps then
                line node.Principal (state node step.Before) :: lines
            else
                lines

        match step.Id.Kind with
        | Trace.StepKind.Deliver -> input (receipt node step)
        | Trace.StepKind.Restart ->
            input [ line node.Principal (("restart", Json.Leaf "true") :: state node step.After) ]
        | Trace.StepKind.Call ->
            let given = Array.last step.After[node.Queues[step.Id.Transition]].Items

            input
                [
                    line
                        node.Principal
                        [
                            "called", Json.Object(call "name" node.Plan.Inputs[step.Id.Transition] given.Items)
                        ]
                ]
        | _ ->
            match taken node step with
            | [] -> firing node step @ arrivals node step
            | receipt -> input receipt @ firing node step @ arrivals node step

    member _.Header: Json =
        Json.Object
            [
                "format", str "mommie-trace"
                "version", Json.Leaf "1"
                "plain", Json.Leaf "true"
                "model", str world.Model.Name
                "byzantine", json run.Initial[Place.byz]
                "nodes", Json.Bag [ for node in world.Instances -> json node.Principal ]
                "answers",
                Json.List
                    [
                        for key, result in pairs run.Initial[Place.oracle] do
                            answer (key.Items[0].Text, (Array.last key.Items).Items, result)
                        yield! List.map answer run.InitialCalls
                    ]
            ]

/// The header and the events.
let write (random: Random) (style: Style) (run: Run) : Json list =
    let writer = Writer(random, style, run)
    writer.Header :: List.collect writer.Lines run.Steps
