/// The loss of a message, a step of both machines (docs/internals/semantics.md, Links).
module internal Mommie.Core.Semantics.LinkLosses

open Mommie.Core.Model
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing

/// The queues from which the node can lose a message: those from others, if the MODEL has LOSSES.
let exposed (world: World) (node: Instance) : LinkQueue[] =
    world.LinkQueues
    |> Array.filter (fun queue ->
        (Losing.counter world).IsPresent
        && Value.Same(queue.To, node.Principal)
        && not (Value.Same(queue.From, node.Principal))
        && Links.receivers world.Program queue.Link
           |> List.exists (fun receiver -> receiver.Role = node.Plan.Node.Role))

/// Visits the state after each loss, with the message as the one statement that the step uses.
///
/// Only heads are lost. Nothing sees a message before it is a head, so it may as well be lost then.
let visit (firing: Firing) (queues: LinkQueue[]) (state: View) (next: View -> unit) : unit =
    let losses = Losing.counter firing.Context.World

    if queues.Length > 0 && state[losses.At].Number < losses.Most then
        for queue in firing.Context.Extent.Order queues do
            for message in Queues.heads queue state[queue.Contents] do
                let after = state.Copy()
                after[losses.At] <- ofInt (state[losses.At].Number + 1L)
                after[queue.Contents] <- Queues.remove queue state[queue.Contents] message
                firing.Clear()
                firing.Context.Used.Add(usedOf message.Text false (Pool.held queue.From true emptySet message))
                next after

        firing.Clear()
