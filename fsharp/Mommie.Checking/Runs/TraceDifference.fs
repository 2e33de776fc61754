/// A trace's telling of a start or a step, held against what the program does.
module Mommie.Checking.Runs.TraceDifference

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Trace
open Mommie.Checking.Runs.TriggerProbe
open Mommie.Checking.Runs.StepDiagnosis

/// What is not as the program has it.
type Refusal =
    {
        /// the place of the step in the trace, from 1; 0 is the start, one more than the last the end
        Step: int
        /// where in the program
        Span: Span
        Message: string
    }

let private statement (s: Statement) =
    { s with
        Value = normal s.Value
        Verifiers = List.sort s.Verifiers
        Auditors = List.sort s.Auditors
    }

// What the program does and the trace does not say, and the other way round.
let private sets<'a when 'a: comparison> what (render: 'a -> string) (told: 'a list) (said: 'a list) : string list =
    let a, b = Set.ofList told, Set.ofList said

    let text items =
        items |> Seq.map render |> String.concat ", "

    [
        if not (Set.isEmpty (b - a)) then
            $"the trace says that it {what} {text (b - a)}, the program does not"
        if not (Set.isEmpty (a - b)) then
            $"the program {what} {text (a - b)}, the trace does not say so"
    ]

/// What a step appends to each queue, by the link's name and the verifier.
let private messages (world: World) (step: Trace.Step) : Map<string * string, Datum list> =
    [
        for s in step.Published do
            for link in Option.toList (Mommie.Core.Model.Links.tryFind world.Program s.Record) do
                for verifier in s.Verifiers do
                    (link, verifier), normal s.Value
    ]
    |> List.groupBy (fun ((link, verifier), _) -> Mommie.Core.Model.Links.name link, verifier)
    |> List.map (fun (queue, sent) ->
        let (link, _), _ = sent.Head
        queue, (if link.IsOrdered then id else List.sort) (List.map snd sent))
    |> Map

/// The queues to which two tellings append the same messages, but in another order or number.
let private sequences (world: World) (actual: Trace.Step) (expected: Trace.Step) : string list =
    let text: Datum list -> string = List.map (shown world) >> String.concat ", "
    let said = messages world expected

    [
        for KeyValue((_, verifier) as queue, sent) in messages world actual do
            match said.TryFind queue with
            | Some other when other <> sent && Set.ofList other = Set.ofList sent ->
                $"the program sends {text sent} to {verifier}, the trace says {text other}"
            | _ -> ()
    ]

/// What of two tellings of a step differs, in words; empty where nothing does.
let internal differences (world: World) (state: State) (actual: Trace.Step) (expected: Trace.Step) : string list =
    let show: Datum -> string = shown world

    let callText (name: string) (arguments: Datum list) : string =
        callText name (List.map (arranged (Data.fields world.Program)) arguments)

    let changes =
        let key (c: Change) = c.Node, c.Name

        let table (s: Trace.Step) =
            s.Changes
            |> List.map (fun c -> key c, (normal c.Before, normal c.After))
            |> Map.ofList

        let a, b = table actual, table expected

        let name (node, variable) =
            if node = "" then variable else node + "." + variable

        Seq.append a.Keys b.Keys
        |> Seq.distinct
        |> Seq.sort
        |> Seq.choose (fun k ->
            match Map.tryFind k a, Map.tryFind k b with
            | Some(before, after), Some(said, saidAfter) ->
                if before <> said then
                    Some $"{name k} is {show before} before the step, the trace says {show said}"
                elif after <> saidAfter then
                    Some $"{name k} becomes {show after}, the trace says {show saidAfter}"
                else
                    None
            | Some(_, after), None -> Some $"{name k} becomes {show after}, the trace does not say so"
            | None, Some(_, after) -> Some $"the trace says that {name k} becomes {show after}, it does not change"
            | None, None -> None)
        |> List.ofSeq

    let used =
        let told, said = List.map statement actual.Used, List.map statement expected.Used

        if Set.ofList told = Set.ofList said then
            []
        else
            // A message leaves its own issuer's queue.
            let senders (ss: Statement list) : string list =
                ss
                |> List.filter (_.Record >> Mommie.Core.Model.Links.isLinked world.Program)
                |> List.map _.Issuer

            // Whoever suffices for a quorum may be told.
            let records (ss: Statement list) =
                ss |> List.map (fun s -> s.Record, s.Value) |> List.sort

            let absentOnes =
                match world.ByName.TryGetValue expected.Node with
                | true, node -> expected.Used |> List.choose (missing world state node)
                | _ -> []

            if
                records told = records said
                && senders told = senders said
                && absentOnes.IsEmpty
                && (List.distinct said).Length = said.Length
            then
                []
            elif not absentOnes.IsEmpty then
                absentOnes
            else
                sets "uses" (fun s -> s.Issuer + "'s " + show s.Value) told said

    let call (c: Call) = c.Name, List.map normal c.Arguments

    let answer (a: Answer) =
        (a.Extern, List.map normal a.Arguments), normal a.Value

    changes
    @ sets
        "publishes"
        (fun (s: Statement) -> show s.Value + " to " + String.concat ", " s.Verifiers)
        (List.map statement actual.Published)
        (List.map statement expected.Published)
    @ sequences world actual expected
    @ sets "emits" (fun (f, args) -> callText f args) (List.map call actual.Emitted) (List.map call expected.Emitted)
    @ sets
        "is answered"
        (fun ((f, args), v) -> callText f args + " = " + show v)
        (List.map answer actual.Answers)
        (List.map answer expected.Answers)
    @ used

/// What a step's trigger bound.
let internal bindings (s: Trace.Step) =
    s.Bindings |> List.map (fun b -> b.Name, normal b.Value) |> Set.ofList

/// For `Context.Offered`: what the step uses, as far as it can be read.
let internal usedBy (world: World) (s: Trace.Step) : (Value * Value) list =
    let opaque (typeName: string) (name: string) : Value =
        Array.append [| Universe.junk typeName |] (Universe.twoValues typeName)
        |> Array.tryFind (fun v -> v.Text = name && not (world.Carriers.ContainsKey typeName))
        |> Option.defaultWith (fun () -> TraceText.opaque world typeName name)

    [
        for used in s.Used do
            if world.Records.ContainsKey used.Record then
                match
                    world.ByName.TryGetValue used.Issuer,
                    TraceText.decodeWith opaque world (Mommie.Core.Model.Types.TRecord used.Record) used.Value
                with
                | (true, issuer), Ok said -> issuer, said
                | _ -> ()
    ]

/// For `Compiler.Narrowed`: the result that the trace's start gives a PURE call. Other tables cannot match, and may be too many to list.
let internal recordedResults (world: World) (recording: Recording) : Value -> Value[] -> Value[] =
    let told (v: Value) : Datum = normal (Data.ofValue world.Program v)

    let recorded: Map<string * Datum list, Datum> =
        Map
            [
                for a in recording.Trace.Start.Answers -> (a.Extern, List.map normal a.Arguments), normal a.Value
            ]

    fun call results ->
        match recorded.TryFind(call.Items[0].Text, [ for argument in call.Items[1].Items -> told argument ]) with
        | None -> results
        // If the result is impossible, any table will do to have the start refused.
        | Some value ->
            [|
                results |> Array.tryFind (told >> (=) value) |> Option.defaultValue results[0]
            |]

/// The initial states that are as the trace tells its start.
let internal starts (started: Started) placements (recording: Recording) : Result<State list, Refusal> =
    let world = started.World
    let states = List<State>()
    let wanted = recording.Trace.Start
    let show: Datum -> string = shown world
    let sorted = Option.map List.sort

    let answers (s: Trace.Start) =
        s.Answers
        |> List.map (fun a -> (a.Extern, List.map normal a.Arguments), normal a.Value)
        |> Set.ofList

    let variables (cs: Change list) =
        cs |> List.map (fun c -> (c.Node, c.Name), normal c.After) |> Map.ofList

    let said = variables recording.Trace.Initial
    let mutable placed = false
    let mutable difference = None

    initial started placements (fun s ->
        let start, told = TraceBuilder.start world s

        if
            sorted start.Byzantine = sorted wanted.Byzantine
            && sorted start.MayCrash = sorted wanted.MayCrash
        then
            placed <- true

            // The trace may be from a version in which the universe of arguments was smaller.
            if start.Externs = wanted.Externs && Set.isSubset (answers wanted) (answers start) then
                let told = variables told

                if told = said then
                    states.Add(Array.copy s)
                else
                    difference <-
                        Seq.append told.Keys said.Keys
                        |> Seq.distinct
                        |> Seq.sort
                        |> Seq.tryPick (fun (node, name) ->
                            match Map.tryFind (node, name) told, Map.tryFind (node, name) said with
                            | a, b when a = b -> None
                            | Some v, Some x ->
                                Some $"{node}.{name} is {show v} at the start, the trace says {show x}"
                            | Some v, None ->
                                Some $"{node}.{name} is {show v} at the start, the trace does not say so"
                            | None, _ -> Some $"{node} has no variable {name} in this state"))

    if states.Count > 0 then
        Ok(List.ofSeq states)
    else
        let liars = wanted.Byzantine |> Option.defaultValue [] |> String.concat ", "

        Error
            {
                Step = 0
                Span = world.Model.Span
                Message =
                    match placed, difference with
                    | false, _ ->
                        $"the MODEL does not allow the trace's faulty nodes: {{{liars}}} Byzantine, together with those that may crash"
                    | true, Some d -> d
                    | true, None ->
                        "the interpretation of EXTERNs, or a result chosen before the first step, is not one that the MODEL allows"
            }
