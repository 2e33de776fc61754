/// The traces of several nodes as one run. No clock is asked: a statement is published before it is taken in, and each trace keeps its order.
module Mommie.Core.Semantics.Merge

open System.Collections.Generic
open Mommie.Core.Semantics.TraceValue
open Mommie.Core.Semantics.Trace

type private Key = string * string list * string list * string

/// A statement as it is written, which matches another node's `text`, and in a canonical order. The keys only choose an order of steps.
let private keysOf (fieldsOf: string -> string list) (s: Statement) : Key list =
    [
        for value in [ s.Value; arranged fieldsOf s.Value ] ->
            s.Issuer, List.sort s.Verifiers, List.sort s.Auditors, show value
    ]

/// The receipt of a message names its link in place of a transition.
let private isMessage (step: Step) : bool =
    step.Kind = StepKind.Deliver && step.Transition <> ""

/// For each receipt of a message, by trace and index: how many equal ones its node has had by then, and what identifies their sends.
let private receipts (keysOf: Statement -> Key list) (traces: Step[][]) : Dictionary<int * int, int * Key> =
    let counts, found = Dictionary<Key, int>(), Dictionary<int * int, int * Key>()

    for i, trace in Array.indexed traces do
        for k, step in Array.indexed trace do
            for message in (if isMessage step then step.Used else []) do
                let key =
                    List.last (
                        keysOf
                            { message with
                                Verifiers = [ step.Node ]
                            }
                    )

                counts[key] <- counts.GetValueOrDefault(key, 0) + 1
                found[(i, k)] <- counts[key], key

    found

/// An order of all steps, each as the index of its trace and its index there.
///
/// Where every trace waits for a statement, one of them goes on all the same, so that a replay refuses that step. It is one that waits for what no trace
/// publishes, if there is such a one: the others may only be waiting for it.
let private order (keysOf: Statement -> Key list) (traces: Step[][]) (isTold: string -> bool) : (int * int)[] =
    let ever =
        HashSet(traces |> Seq.concat |> Seq.collect _.Published |> Seq.collect keysOf)

    let published = HashSet()
    let next = Array.zeroCreate<int> traces.Length
    let merged = List()

    // Equal messages count: the n-th receipt follows the n-th send to its node.
    let awaited = receipts keysOf traces
    let sends = Dictionary<Key, int>()

    let lacks (among: HashSet<_>) i =
        let step = traces[i][next[i]]

        let isMissing (u: Statement) : bool =
            match awaited.TryGetValue((i, next[i])) with
            | true, (count, key) -> sends.GetValueOrDefault(key, 0) < count
            | _ -> not (List.exists among.Contains (keysOf u))

        step.Kind = StepKind.Deliver
        && step.Used |> List.exists (fun u -> isTold u.Issuer && isMissing u)

    let take i =
        for s in
            (if awaited.Count > 0 then
                 traces[i].[next[i]].Published
             else
                 []) do
            for verifier in s.Verifiers do
                let key = List.last (keysOf { s with Verifiers = [ verifier ] })
                sends[key] <- sends.GetValueOrDefault(key, 0) + 1

        published.UnionWith(traces[i].[next[i]].Published |> List.collect keysOf)
        merged.Add((i, next[i]))
        next[i] <- next[i] + 1

    let total = Array.sumBy Array.length traces

    while merged.Count < total do
        let unfinished =
            [ 0 .. traces.Length - 1 ] |> List.filter (fun i -> next[i] < traces[i].Length)

        match List.filter (lacks published >> not) unfinished with
        | [] ->
            List.tryFind (lacks ever) unfinished
            |> Option.defaultValue unfinished.Head
            |> take
        | ready -> List.iter take ready

    merged.ToArray()

/// Traces of different nodes of one run as one. Beside it, for each step, the index of its trace and its index there. `fieldsOf` gives
/// the fields of a record type, if the program is at hand.
let recordings (fieldsOf: string -> string list) (parts: Recording list) : Recording * (int * int)[] =
    let all pick =
        parts |> List.collect pick |> List.distinct

    let named pick =
        match parts |> List.choose (fun p -> pick p.Trace.Start) with
        | [] -> None
        | some -> Some(List.concat some |> List.distinct)

    let nodes = all _.Nodes
    let traces = parts |> List.map (fun p -> Array.ofList p.Trace.Steps) |> Array.ofList
    let origins = order (keysOf fieldsOf) traces (HashSet nodes).Contains

    { parts.Head with
        Nodes = nodes
        Trace =
            {
                Start =
                    { parts.Head.Trace.Start with
                        Byzantine = named _.Byzantine
                        MayCrash = named _.MayCrash
                        Answers = all _.Trace.Start.Answers
                    }
                Initial = all _.Trace.Initial
                Steps =
                    origins
                    |> Array.mapi (fun n (i, k) -> { traces[i][k] with Number = n + 1 })
                    |> List.ofArray
                Cycle = None
            }
    },
    origins
