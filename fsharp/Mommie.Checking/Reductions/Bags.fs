/// Reduction *bags*: if no pattern asks who sent a message of an UNORDERED link, the search keeps one queue for each verifier.
///
/// States whose messages differ only in their issuers are bisimilar: they enable the same firings, with the same effects. A claim sees
/// an issuer only through PUBLISHED, which has a component of its own. docs/internals/reductions.md has the argument.
module internal Mommie.Checking.Reductions.Bags

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World

/// Whether the transition's pattern was written with the issuer `_`, and nothing asks for it: neither ISSUER, nor code that a pass has added.
let private ignoresIssuer (t: Transition) (p: Pattern) : bool =
    let isRead (binder: Binder) : bool =
        Walk.visited (fun visitor -> Walk.transition visitor t)
        |> List.exists (fun e -> e.Node = Local binder.Name)

    not (List.exists (Walk.exists _.Node.IsIssuer) (Walk.patternExprs p))
    && match p.Issuer with
       | OneOf(binder,
               {
                   Node = BuiltinCall(Builtin.Universe, _)
               }) -> isHiddenIssuer binder && not (isRead binder)
       | other -> other.IsAnyIssuer

/// The names of the links whose queues can be merged. A link on which each verifier has one issuer gains nothing.
let links (world: World) : Set<string> =
    let isAnonymous (link: Link) : bool =
        world.Program.Nodes
        |> List.collect _.Transitions
        |> List.forall (fun t ->
            t.When
            |> List.forall (fun p -> not (List.contains p.Record link.Carries) || ignoresIssuer t p))

    // LINK AT MOST tells the states of one bag apart, unless it counts by verifier too.
    let countsByIssuer =
        Links.limitIn world.Model |> Option.exists (fst >> _.IsPerVerifier >> not)

    set
        [
            if Plan.permits world.Plan Plan.Bags && not countsByIssuer then
                for name, queues in world.LinkQueues |> Array.groupBy (_.Link >> Links.name) do
                    let link = queues[0].Link

                    if
                        not link.IsOrdered
                        && isAnonymous link
                        && (Array.distinctBy _.From queues).Length > 1
                    then
                        name
        ]

/// The state of `merged`, a world with bags, that stands for a state of `world`.
let gather (world: World) (merged: World) : State -> State =
    let bags: (LinkQueue * LinkQueue[]) list =
        [
            for name in merged.Plan.Bagged do
                for bag, queues in Array.zip (Queues.incoming merged name) (Queues.incoming world name) do
                    if bag.Length > 0 then
                        bag[0], queues
        ]

    fun state ->
        let gathered = Array.copy state

        for bag, queues in bags do
            gathered[bag.Contents] <-
                queues
                |> Array.collect (fun queue -> Queues.messages queue state[queue.Contents])
                |> Array.fold (Queues.append bag) (Queues.empty bag)

        gathered
