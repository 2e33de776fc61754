/// The queues that stay empty in every run, such as those of a ring between nodes that are no neighbours. A state need not have them.
module internal Mommie.Checking.Encoding.IdleQueues

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Start

/// The verifiers of a node's PUBLISH, if they follow from ME and the constants alone, and so are the same in every state.
let private fixedVerifiers (started: Started) (node: Instance) (p: Publish) : Value option =
    let reads =
        Reads.through (node.Plan.Node.Functions @ started.World.Program.Functions) [ p.Verifiers ]

    if
        reads.IsEmpty
        && (Walk.freeNames (fun visitor -> Walk.expr visitor p.Verifiers)).IsEmpty
    then
        let scope = Scope(Some node.Plan)
        let code = started.Compiler.Expr scope p.Verifiers
        let ctx = context started
        ctx.State <- View.Plain(Array.create started.World.Size emptySet)
        ctx.Me <- node.Principal
        ctx.Instance <- node
        ctx.Base <- node.Base
        ctx.Frame <- Array.zeroCreate (max 1 scope.Size)

        try
            Some(code ctx)
        with NoValue _ ->
            None
    else
        None

/// The queues on which no PUBLISH can send.
let find (started: Started) : LinkQueue[] =
    let world = started.World

    let sends: (Instance * Publish * Value option) list =
        [
            for node in world.Instances do
                for p in Walk.publishesOf node.Plan.Node do
                    if Links.isLinked world.Program p.RecordType then
                        node, p, fixedVerifiers started node p
        ]

    let reaches (queue: LinkQueue) (node: Instance, p: Publish, verifiers: Value option) : bool =
        (queue.IsBag || Value.Same(queue.From, node.Principal))
        && List.contains p.RecordType queue.Link.Carries
        && verifiers |> Option.forall (fun all -> contains all queue.To)

    world.LinkQueues
    |> Array.filter (fun queue -> not (List.exists (reaches queue) sends))
