/// What the obligations mean, computed without a solver and without formulas: every set of liars, every token that honest
/// principals make and every token that liars can make, in a small cluster.
module Mommie.Proof.Tests.Oracle.Judge

open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Tests.Oracle.Tokens

let rec private subsets k xs =
    match k, xs with
    | 0, _
    | _, [] -> [ [] ]
    | k, x :: rest -> (subsets (k - 1) rest |> List.map (fun s -> x :: s)) @ subsets k rest

let private codes (w: World) : Set<string> =
    let admitted = w.AtIntake(fun _ -> true)
    let issued = w.AtIntake(fun site -> List.exists w.Lies (w.OfRole site.Role))
    let tokens = Tokens admitted

    // No attack needs more than two liars.
    let liars = subsets 2 w.Cluster.Lying |> List.map Set.ofList |> List.distinct

    let forged =
        Forgery.questions
        |> List.filter (fun (code, refutes) ->
            let world = if code = "AUDIT-TRANSFER" then issued else admitted
            liars |> List.exists (refutes world tokens))
        |> List.map fst

    let unsound =
        Delivery.judge admitted
        |> List.filter (fun code -> code = "BIND" || code = "TRUST")

    let undelivered =
        Delivery.judge w
        |> List.map (fun code -> if code = Delivery.Cycle then "TRUST" else code)

    let trusted =
        liars
        |> List.collect (fun liars ->
            Impostors.judge issued liars
            @ UnusedLines.judge admitted tokens liars
            @ Onward.judge issued tokens liars)

    Set.ofList (
        trusted
        @ undelivered
        @ Waiting.judge issued
        @ Stages.judge w
        @ Counting.judge admitted
        @ unsound
        @ forged
    )

/// The worlds that a deployment can be in. Where lines rest on the word of a set, it is that of some honest member, whichever
/// that is: each in turn.
let worlds (w: World) : World list =
    let sets =
        w.Deployment.Authentication @ w.Deployment.NonRepudiation
        |> List.collect snd
        |> List.collect (fun u ->
            match u.Mechanism.Evidence with
            | AttestedBySet _ -> u.Arguments |> Map.toList |> List.map snd
            | _ -> [])
        |> List.choose (fun a ->
            match a with
            | Party(OfRole r) -> Some r
            | _ -> None)
        |> List.distinct

    match sets |> List.collect w.OfRole with
    | [] -> [ w ]
    | members ->
        members
        |> List.map (fun m ->
            let honest = List.filter (fun n -> n <> m)

            let cluster =
                { w.Cluster with
                    Member = m
                    Lying = honest w.Cluster.Lying
                    Stopping = honest w.Cluster.Stopping
                }

            World(cluster, w.Sites, w.Records, w.Inside, w.Deployment))

/// The refuted codes of a deployment over a cluster.
let refutedCodes (w: World) : Set<string> =
    worlds w |> List.map codes |> Set.unionMany
