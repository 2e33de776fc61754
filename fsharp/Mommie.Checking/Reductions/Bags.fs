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

/// Whether the pattern was written with the issuer `_`.
let private ignoresIssuer (p: Pattern) : bool =
    match p.Issuer with
    | OneOf(binder, { Node = BuiltinCall(Builtin.Universe, _) }) -> isHiddenIssuer binder
    | other -> other.IsAnyIssuer

/// The names of the links whose queues can be merged. A link on which each verifier has one issuer gains nothing.
let links (world: World) : Set<string> =
    let isAnonymous (link: Link) : bool =
        world.Program.Nodes
        |> List.collect _.Transitions
        |> List.collect _.When
        |> List.forall (fun p -> ignoresIssuer p || not (List.contains p.Record link.Carries))

    // LINK AT MOST tells the states of one bag apart, unless it counts by verifier too.
    let countsByIssuer =
        Links.limitIn world.Model |> Option.exists (fst >> _.IsPerVerifier >> not)

    set
        [
            if Plan.permits world.Plan Plan.Bags && not countsByIssuer then
                for link, queues in Array.groupBy _.Link world.LinkQueues do
                    if not link.IsOrdered && isAnonymous link && (Array.distinctBy _.From queues).Length > 1 then
                        Links.name link
        ]

/// The state of `merged`, a world with bags, that stands for a state of `world`.
let gather (world: World) (merged: World) (state: State) : State =
    let gathered = Array.copy state

    for bag in merged.LinkQueues |> Array.filter _.IsBag do
        gathered[bag.Contents] <-
            world.LinkQueues
            |> Array.filter (fun queue -> queue.Link = bag.Link && queue.To = bag.To)
            |> Array.collect (fun queue -> Queues.messages queue state[queue.Contents])
            |> Array.fold (Queues.append bag) (Queues.empty bag)

    gathered
