/// The citations that a node has sent, for the RETIRE check: a trigger may use a retired statement that was cited to its node.
///
/// The reduced machine does not know what a publisher held. So its component `sent` keeps each citation's pattern, as
/// (site, verifiers, the values that the pattern reads), and the pattern is matched when a retired statement is used.
module internal Mommie.Core.Semantics.SentCitations

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate

/// A citation that reads nothing of its node but the captured expressions, each under a local name.
type private Site =
    {
        Publish: Publish
        Citation: Citation
        Captured: (string * Expr) list
    }

let private anyOf (p: Pattern) : Citation =
    CitePattern
        { p with
            Issuer = AnyIssuer
            Auditor = NoAuditor
            Fields = p.Fields |> List.map (fun _ -> Univalent)
            Is = []
            Where = []
        }

/// A citation that depends on more than variables and names is taken to match every statement of its type.
let private siteOf (publish: Publish) (written: Citation) : Site =
    let pattern = snd (Walk.flatten written)

    let isCapturable (e: Expr) : bool =
        not (Walk.exists _.Node.IsCallNodeFunction e)
        && Reads.through [] [ e ]
           |> Set.forall (fun read -> read.IsVariable || read.IsPure)

    let citation =
        if
            List.forall isCapturable (Walk.citationExprs written)
            && not (IssuerSets.isUsedIn pattern)
        then
            written
        else
            anyOf pattern

    let free = Walk.freeNames (fun visitor -> Walk.citation visitor citation)

    let nameOf (e: Expr) : string option =
        match e.Node with
        | Variable name -> Some name
        | Me -> Some "ME"
        | Local name when free.Contains name -> Some name
        | _ -> None

    let asLocal (e: Expr) : Expr =
        nameOf e |> Option.fold (fun _ name -> { e with Node = Local name }) e

    {
        Publish = publish
        Citation = Editing.citation { Editing.keep with Expr = asLocal } citation
        Captured =
            Walk.citationExprs citation
            |> Seq.collect Walk.all
            |> Seq.choose (fun e -> nameOf e |> Option.map (fun name -> name, e))
            |> Seq.distinctBy fst
            |> List.ofSeq
    }

let private sitesOf (world: World) (node: Node) : Site[] =
    [|
        for publish in Walk.publishesOf node do
            for citation in RetireCheck.citing world.Recitable publish -> siteOf publish citation
    |]

/// A site's citation, whatever its place in the text.
let private wording (site: Site) : Citation =
    let unplaced (p: Pattern) : Pattern =
        { p with
            Binder = p.Binder |> Option.map (fun b -> { b with Span = Span.none })
            Span = Span.none
        }

    Editing.citation
        { Editing.keep with
            Expr = fun e -> { e with Span = Span.none }
            Pattern = unplaced
        }
        site.Citation

/// Compiles what a PUBLISH adds to `sent`, given its verifiers.
let compile (compiler: Compiler) (scope: Scope) (publish: Publish) : (Context -> Value -> unit) list =
    let sites =
        if (RetireCheck.citing compiler.World.Recitable publish).IsEmpty then
            [||]
        else
            sitesOf compiler.World scope.Node.Value.Node

    [
        for site in sites do
            if obj.ReferenceEquals(site.Publish, publish) then
                // Equal citations, such as those of a PROCEDURE's calls, capture the same names in the same order and match the same statements.
                // They share an index, or the search would explore a state once for each transition that could have sent its citations.
                let index = sites |> Array.findIndex (fun other -> wording other = wording site)

                let captured =
                    site.Captured |> List.map (snd >> compiler.Expr scope) |> Array.ofList

                fun (ctx: Context) (verifiers: Value) ->
                    let values = tuple (captured |> Array.map (fun code -> code ctx))
                    let place = ctx.Instance.Sent
                    ctx.State[place] <- add ctx.State[place] (tuple [| ofInt (int64 index); verifiers; values |])
    ]

/// Whether a site's citation, with the captured values, matches one of the statements. An undefined pattern may.
let private matcher (compiler: Compiler) (site: Site) : Context -> Value -> Value[] -> bool =
    let scope = Scope None
    let slots = site.Captured |> List.map (fst >> scope.Slot) |> Array.ofList
    let select = Selector.ofCitation compiler scope site.Citation

    fun ctx values statements ->
        ctx.Frame <- Array.zeroCreate (max 1 scope.Size)
        slots |> Array.iteri (fun i slot -> ctx.Frame[slot] <- values.Items[i])

        try
            (select ctx statements).Length > 0
        with NoValue _ ->
            true

/// The forms in which the sender could hold the statement and pass it on to the receiver.
let private forwardable (ctx: Context) (sender: Value) (used: Used) : Value[] =
    if Value.Same(sender, ctx.Me) || Value.Same(used.Issuer, ctx.Me) then
        [||]
    elif used.Lie then
        [| Pool.held used.Issuer true Pool.everyone used.Value |]
    else
        let sought =
            { exactly used.Value with
                Issuers = sortedSet [| used.Issuer |]
            }

        ctx.State.Visible(ctx.World.PublishedAt[used.Record], sender, sought).Items
        |> Array.filter (fun s -> Pool.covers (Pool.auditors s) (sortedSet [| ctx.Me |]))
        |> Array.map (Pool.asHeld sender)

/// Compiles the test whether an honest node has cited a statement to the node of the context.
let wasCited (compiler: Compiler) : Context -> Used -> bool =
    let world = compiler.World

    let senders =
        lazy
            [
                for sender in world.Instances do
                    if sender.Sent >= 0 then
                        let sites = sitesOf world sender.Plan.Node

                        sender,
                        sites
                        |> Array.map (fun site -> (snd (Walk.flatten site.Citation)).Record, matcher compiler site)
            ]

    fun ctx used ->
        let scratch = Context(world, ctx.Liar, State = ctx.State)

        let hasCited (sender: Instance, sites: (string * (Context -> Value -> Value[] -> bool))[]) : bool =
            not (ctx.State.IsByzantine sender.Principal)
            && ctx.State[sender.Sent].Items
               |> Array.exists (fun entry ->
                   let record, matches = sites[int entry.Items[0].Number]

                   record = used.Record
                   && contains entry.Items[1] ctx.Me
                   && matches scratch entry.Items[2] (forwardable ctx sender.Principal used))

        List.exists hasCited senders.Value
