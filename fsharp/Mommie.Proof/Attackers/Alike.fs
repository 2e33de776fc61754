/// Principals of which a deployment says the same. A file may name thousands; an obligation is about a few at once, so that a few
/// of each kind are enough: what can go wrong with some of them goes wrong with these.
module internal Mommie.Proof.Alike

open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary

/// How many principals of a kind are kept. A refutation names the constants of its text alone, and every rule speaks of all
/// principals: what is left when the others are taken away is a refutation, too, if there are no more constants than this.
let kept = 24

/// Whether a text speaks of so few principals, besides those that the deployment names.
let fits (ctx: Context) (s: Script) : bool =
    let named =
        ctx.Deployment.Atoms |> List.map (fun a -> atomSymbol a.Name) |> Set.ofList

    s.Functions
    |> List.filter (fun f -> f.Result = Principal && f.Arguments.IsEmpty && not (named.Contains f.Symbol))
    |> List.length
    |> fun n -> n <= kept

// Everybody whom something but a selector names.
let private special (d: Deployment) : Set<string> =
    let inExpression (e: Expr) =
        let found = List<string>()

        Walk.exists
            (fun e ->
                match e.Node with
                | PrincipalAtom p ->
                    found.Add p
                    false
                | _ -> false)
            e
        |> ignore

        List.ofSeq found

    let inRelay relay =
        match relay with
        | Fixed(Who.Principal p) -> [ p ]
        | Fixed _ -> []
        | Computed es -> es |> List.collect (snd >> inExpression)

    Set.ofList
        [
            for b in d.Bindings do
                yield! inExpression b.Expression

                match b.Value with
                | OnePrincipal p -> p
                | Principals ps -> yield! ps
                | Number _
                | Opaque -> ()

            for _, uses in d.Authentication @ d.NonRepudiation do
                for u in uses do
                    for KeyValue(_, a) in u.Arguments do
                        match a with
                        | Party(Who.Principal p) -> p
                        | Party _
                        | Integer _
                        | HashFunction _
                        | KeySize _ -> ()

            for _, stages in d.Dissemination do
                for s in stages do
                    match s.Kind with
                    | Relay r
                    | Pull(Some r) -> yield! inRelay r
                    | Pull None
                    | Quorum
                    | Flood
                    | Until -> ()
        ]

let private linesOf (d: Deployment) : Line list =
    List.map fst d.Authentication
    @ List.map fst d.NonRepudiation
    @ List.map fst d.Channels
    @ List.map fst d.Dissemination
    @ List.map fst d.Batching

// Of the principals that a selector or a condition tells apart, which do.
let private groups (ctx: Context) (conditions: Expr list) : Atom list list =
    let d = ctx.Deployment
    let special = special d
    let mentions = Dictionary<string, List<string>>()

    for l in linesOf d do
        for side, who in [ "from", l.From; "to", l.To ] do
            for w in who do
                match w with
                | Who.Principal p ->
                    match mentions.TryGetValue p with
                    | true, places -> places.Add $"{l.Kind} {l.Ordinal} {side}"
                    | _ -> mentions[p] <- List<string>([ $"{l.Kind} {l.Ordinal} {side}" ])
                | Everybody
                | OfRole _
                | ConstantPrincipal _
                | ConstantSet _ -> ()

    let saidOf (a: Atom) =
        let places =
            match mentions.TryGetValue a.Name with
            | true, places -> places |> Seq.distinct |> String.concat ", "
            | _ -> ""

        let holds =
            if a.Role |> Option.exists ctx.Closed.Contains then
                conditions |> List.map (d.Evaluator.Worth ctx.Closed (Some a.Name))
            else
                []

        a.Role, places, holds

    d.Atoms
    |> List.filter (fun a -> a.Role.IsSome && not (special.Contains a.Name))
    |> List.groupBy saidOf
    |> List.map snd

/// The deployment with a few principals of each kind. `conditions` are those under which the program publishes.
let few (ctx: Context) (conditions: Expr list) : Context =
    let d = ctx.Deployment

    if List.length d.Atoms <= kept then
        ctx
    else
        let left =
            groups ctx conditions
            |> List.collect (fun alike -> alike |> List.skip (min kept alike.Length))
            |> List.map _.Name
            |> HashSet

        let select (who: Who list) =
            who
            |> List.filter (fun w ->
                match w with
                | Who.Principal p -> not (left.Contains p)
                | Everybody
                | OfRole _
                | ConstantPrincipal _
                | ConstantSet _ -> true)

        let lines (section: (Line * 'a) list) =
            section
            |> List.map (fun (l, x) ->
                { l with
                    From = select l.From
                    To = select l.To
                },
                x)

        if left.Count = 0 then
            ctx
        else
            { ctx with
                Deployment =
                    { d with
                        Atoms = d.Atoms |> List.filter (fun a -> not (left.Contains a.Name))
                        Authentication = lines d.Authentication
                        NonRepudiation = lines d.NonRepudiation
                        Channels = lines d.Channels
                        Dissemination = lines d.Dissemination
                        Batching = lines d.Batching
                    }
            }
