/// Which firings of a body are worth a test: those that show something new, a uniform sample of the others, and those that add
/// `Variety`.
module internal Mommie.Checking.Firings.Selection

open System
open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.SampledFirings
open Mommie.Checking.Branches
open Mommie.Checking.Firings.Features

/// The size of the uniform sample.
let private sampleSize: int = 12

/// After this many firings, only a new branch earns another.
let private maxNotable: int = 60

/// The firings that are picked for their variety, and those for their extreme inputs.
let private maxVaried, maxExtreme = 80, 24

/// The firings of one body that are kept so far.
[<Sealed>]
type Selection(program: Program, node: Node, body: Statement list) =
    let variety = Variety.Variety(Settings.readBy program node body, maxVaried)
    let extreme = Variety.Variety([], maxExtreme)
    let extremes = Extremes.Finder(program, node, body)
    let branches: Branch list = branches body
    let seen = HashSet<Feature>()
    let untaken = HashSet<Branch>(branches, HashIdentity.Reference)
    let notable = List<uint64 * Firing>()

    /// The firings with the least hashes are a uniform sample of the distinct ones.
    let sample = SortedList<uint64, Firing>()

    let isTaken (features: HashSet<Feature>) (branch: Branch) : bool =
        (if branch.IsEntered then [ 1L; 2L; 3L ] else [ 0L ])
        |> List.exists (fun value -> features.Contains(Feature.Value(branch.Expression, value)))

    /// Numbers the expressions of the body that a machine runs, as the features of an offer must.
    member _.Number(lowered: Statement list) : (Expr * int) list = counterparts node body lowered

    /// Considers a firing, which is built only if it is kept.
    member _.Offer(shown: Shown, instance: Instance, hash: uint64, build: unit -> Firing) : unit =
        let features = shown.Basic
        let taken = branches |> List.filter (isTaken features)

        let path =
            taken
            |> List.fold
                (fun sum b -> sum * 1_000_003UL + uint64 (2 * b.Expression + Convert.ToInt32 b.IsEntered + 1))
                0UL

        features.Add(Feature.Path path) |> ignore

        let isNotable =
            List.exists untaken.Contains taken
            || notable.Count < maxNotable && not (seen.IsSupersetOf features)

        variety.Offer(shown, instance, isNotable, fun () -> hash, build ())

        if isNotable then
            notable.Add((hash, build ()))
            seen.UnionWith features
            untaken.ExceptWith taken
        elif
            not (sample.ContainsKey hash)
            && (sample.Count < sampleSize || hash < sample.Keys[sampleSize - 1])
        then
            sample.Add(hash, build ())

            if sample.Count > sampleSize then
                sample.RemoveAt sampleSize

    /// Considers a firing for its extreme inputs alone. `inputs` are its variables, bindings and statements.
    member _.OfferExtreme
        (shown: Shown, instance: Instance, inputs: Value list, hash: uint64, build: unit -> Firing)
        : unit =
        for features in Option.toList (extremes.Features(shown, instance, inputs)) do
            extreme.Offer(features, instance, false, fun () -> hash, build ())

    /// The notable firings in the order found, which puts the simplest early, then the sample, and then the picked ones.
    member _.Firings: Firing list =
        [
            yield! notable
            for entry in sample -> entry.Key, entry.Value
            yield! variety.Firings
            yield! extreme.Firings
        ]
        |> List.distinctBy fst
        |> List.map snd

    /// Whether its firings should show `Input` features.
    member val NeedsInputs: bool = Settings.hasSwitch program node body

    /// The branches that no firing has taken.
    member _.Untaken: Branch list = branches |> List.filter untaken.Contains

    /// Whether the body has fired and taken every branch.
    member _.IsCovered: bool = notable.Count > 0 && untaken.Count = 0

    /// Whether the trigger binds several maps over a quorum. Runs in which they all vary are long and rare.
    member _.CombinesQuorum: bool =
        seen
        |> Seq.exists (function
            | Feature.Maps(_ :: _ :: _) -> true
            | _ -> false)
