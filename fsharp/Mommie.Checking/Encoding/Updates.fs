/// Changes that a step makes to a group without reading all of it: it adds an answer to the oracle, appends messages to a queue, or takes
/// a head. A memoised successor holds these instead of the group's new value, and so serves every value of the group.
module internal Mommie.Checking.Encoding.Updates

open System.Collections.Concurrent
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Mixing
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Encoding.Tables

/// A function of a group's only component, which it always changes. Equal updates are one object.
[<Sealed>]
type Update(id: int, group: int, apply: Value -> Value) =
    member _.Id: int = id
    member _.Group: int = group
    member _.Apply(value: Value) : Value = apply value

/// Interns the updates of a store. Shared by all threads.
[<Sealed>]
type Updates(layout: Layout) =
    let known = ConcurrentDictionary<struct (int * Value), Update>()

    let intern (group: int) (key: Value) (apply: Value -> Value) : Update =
        match known.TryGetValue(struct (group, key)) with
        | true, update -> update
        | _ -> lock known (fun () -> known.GetOrAdd(struct (group, key), Update(known.Count, group, apply)))

    /// The first answer to a call of an EXTERN.
    member _.Answer(call: Value, answer: Value) : Update =
        intern layout.Oracle (tuple [| call; answer |]) (fun oracle -> put oracle call answer)

    /// Appends the messages of another value of the queue.
    member _.Send(queue: LinkQueue, sent: Value) : Update =
        intern (layout.GroupOf queue.Contents) (some sent) (fun contents ->
            Array.fold (Queues.append queue) contents (Queues.messages queue sent))

    member _.Take(queue: LinkQueue, head: Value) : Update =
        intern (layout.GroupOf queue.Contents) head (fun contents -> Queues.remove queue contents head)

/// What an update makes of a group: its new number, and what that adds to the sum of a state's shares.
[<Struct>]
type Updated =
    {
        /// the update and the group's old number; 0 in an empty slot
        Key: int64
        Number: int
        Delta: uint64
    }

/// Applies updates, and keeps recent results in a table of fixed size. One per thread.
[<Sealed>]
type Updater(layout: Layout, interners: Interner[]) =
    let recent: Updated[] =
        Array.zeroCreate (
            if layout.Oracle < 0 && layout.World.LinkQueues.Length = 0 then
                0
            else
                1 <<< 16
        )

    let compute (update: Update) (before: int) (key: int64) : Updated =
        let interner = interners[update.Group]
        let after = interner.Number [| update.Apply(Array.head (interner.Value before)) |]

        {
            Key = key
            Number = after
            Delta = interner.Hash after - interner.Hash before
        }

    member _.Apply(update: Update, before: int) : Updated =
        let key = (int64 (update.Id + 1) <<< 32) ||| int64 before
        let slot = &recent[int (scramble (uint64 key)) &&& (recent.Length - 1)]

        if slot.Key <> key then
            slot <- compute update before key

        slot
