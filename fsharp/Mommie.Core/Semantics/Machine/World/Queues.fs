/// The contents of a link's queue (docs/internals/semantics.md, Links). A message is its record.
///
/// An ordered queue is a sequence. An unordered one is a set of pairs, in which the n copies of a message are numbered from 1 to n. So
/// equal multisets are equal values, and a queue's length is its number of items either way.
module Mommie.Core.Semantics.Queues

open Mommie.Core.Syntax.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View

let empty (queue: LinkQueue) : Value =
    if queue.Link.IsOrdered then emptySeq else emptySet

let private copies (contents: Value) (message: Value) : int =
    contents.Items
    |> Array.sumBy (fun item -> if Value.Same(item.Items[0], message) then 1 else 0)

let private copy (message: Value) (number: int) : Value =
    tuple [| message; ofInt (int64 number) |]

/// Every message, the head of an ordered queue first.
let messages (queue: LinkQueue) (contents: Value) : Value[] =
    if queue.Link.IsOrdered then
        contents.Items
    else
        contents.Items |> Array.map _.Items[0]

/// The distinct messages that can be taken next.
let heads (queue: LinkQueue) (contents: Value) : Value[] =
    if queue.Link.IsOrdered then
        Array.truncate 1 contents.Items
    else
        Array.distinct (messages queue contents)

let append (queue: LinkQueue) (contents: Value) (message: Value) : Value =
    if queue.Link.IsOrdered then
        ofSeq (Array.append contents.Items [| message |])
    else
        add contents (copy message (copies contents message + 1))

/// The queue without one of its heads.
let remove (queue: LinkQueue) (contents: Value) (head: Value) : Value =
    if queue.Link.IsOrdered then
        ofSeq (Array.tail contents.Items)
    else
        minus contents (set [ copy head (copies contents head) ])

/// What may be left of a queue after its issuer has restarted: any prefix, or without order any part.
let private remnants (queue: LinkQueue) (contents: Value) : Value list =
    if queue.Link.IsOrdered then
        [
            for length in contents.Items.Length .. -1 .. 0 -> ofSeq (Array.take length contents.Items)
        ]
    else
        (([ emptySet ], messages queue contents)
         ||> Array.fold (fun parts message ->
             List.distinct ([ for part in parts -> append queue part message ] @ parts)))

let private byPrincipal (isAt: Value -> LinkQueue -> bool) (world: World) (record: string) : LinkQueue[][] =
    let carrying =
        world.LinkQueues |> Array.filter (_.Link.Carries >> List.contains record)

    world.Principals |> Array.map (fun p -> Array.filter (isAt p) carrying)

/// The queues that carry a record type, by the number of their verifier.
let incoming (world: World) (record: string) : LinkQueue[][] =
    byPrincipal (fun p queue -> Value.Same(queue.To, p)) world record

/// The same by the number of their issuer.
let outgoing (world: World) (record: string) : LinkQueue[][] =
    byPrincipal (fun p queue -> queue.IsBag || Value.Same(queue.From, p)) world record

/// Appends a message to those of the issuer's queues whose verifier is among `verifiers`, is honest and has not crashed.
let send (state: View) (outgoing: LinkQueue[]) (verifiers: Value) (message: Value) : unit =
    for queue in outgoing do
        if
            contains verifiers queue.To
            && not (state.IsByzantine queue.To || contains state[Place.crashed] queue.To)
        then
            state[queue.Contents] <- append queue state[queue.Contents] message

/// Drops what is on its way to a principal that crashes or restarts.
let disconnect (world: World) (state: View) (principal: Value) : unit =
    for queue in world.LinkQueues do
        // The checker's memos need each queue that a step writes to be read too.
        if Value.Same(queue.To, principal) && state[queue.Contents].Items.Length > 0 then
            state[queue.Contents] <- empty queue

/// The states that a restart of the principal can leave, given one in which only its queues have yet to change.
let afterRestart (world: World) (state: View) (principal: Value) : View list =
    let truncated (queue: LinkQueue) (before: View) : View list =
        [
            for remnant in remnants queue before[queue.Contents] do
                checkInterrupt world
                let next = before.Copy()
                next[queue.Contents] <- remnant
                next
        ]

    disconnect world state principal

    world.LinkQueues
    |> Array.filter (fun queue -> Value.Same(queue.From, principal) && state[queue.Contents].Items.Length > 0)
    |> Array.fold (fun states queue -> List.collect (truncated queue) states) [ state ]

/// The sets of queues whose messages LINK AT MOST counts together.
let counted (world: World) (scope: LinkScope) : LinkQueue[][] =
    match scope with
    | LinkScope.PerQueue -> Array.map Array.singleton world.LinkQueues
    | LinkScope.PerVerifier ->
        world.LinkQueues
        |> Array.groupBy (fun queue -> queue.Link.Carries.Head, queue.To.Number)
        |> Array.map snd

/// The number of messages in the queues.
let length (state: View) (queues: LinkQueue[]) : int =
    queues |> Array.sumBy (fun queue -> state[queue.Contents].Items.Length)
