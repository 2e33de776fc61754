/// Which firings of a body are worth a test: those that show something new, and a uniform sample of the others.
module internal Mommie.Checking.Firings.Features

open System
open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.SampledFirings

/// Something that a firing shows. A body's expressions are numbered in the order of `expressions`.
[<RequireQualifiedAccess>]
type Feature =
    /// the `abstraction` of an expression's value
    | Value of expression: int * abstraction: int64
    /// the difference between the integers that an expression compares or combines, from -2 to 2
    | Margin of expression: int * difference: int64
    /// whether a variable, by its index, changes
    | Change of variable: int * changes: bool
    /// the `shape` of each map that the trigger binds
    | Maps of (int * bool) list list
    /// the set of branches taken, hashed
    | Path of uint64

/// Tells apart the values at which code tends to go wrong: truth values, small integers and sizes, NIL, members of an ENUM.
let abstraction (value: Value) : int64 =
    match value.Kind with
    | Kind.Bool
    | Kind.Enum -> value.Number
    | Kind.Int -> Math.Clamp(value.Number, -2L, 3L)
    | Kind.Map -> int64 (min 3 (value.Items.Length / 2))
    | Kind.Set
    | Kind.Seq
    | Kind.Some -> int64 (min 3 value.Items.Length)
    | _ -> 0L

/// The first values of a map, each by its rank among them and by whether it is NIL or negative. Code that picks from a quorum's
/// values depends on their order.
let shape (map: Value) : (int * bool) list =
    let values = pairs map |> Seq.map snd |> Seq.truncate 3 |> List.ofSeq
    let ranked = (set values).Items

    [
        for value in values ->
            Array.IndexOf(ranked, value), value.Kind = Kind.Nil || value.Kind = Kind.Int && value.Number < 0L
    ]

/// The expressions that a body evaluates, subexpressions included.
let expressions (body: Statement list) : Expr[] =
    Walk.statements body
    |> Seq.collect Walk.statementExprs
    |> Seq.collect Walk.all
    |> Array.ofSeq

/// A way through a body.
type Branch =
    {
        /// the condition, or the collection of a FOREACH, by its number
        Expression: int
        /// whether it is TRUE, or not empty
        IsEntered: bool
        Span: Span
        Description: string
    }

/// Both ways of each IF, statement or expression, and the way into each FOREACH.
let branches (body: Statement list) : Branch list =
    let all = expressions body

    let branch (e: Expr) (isEntered: bool) (name: string) : Branch =
        {
            Expression = all |> Array.findIndex (fun other -> obj.ReferenceEquals(other, e))
            IsEntered = isEntered
            Span = e.Span
            Description = name
        }

    let both (condition: Expr) : Branch list =
        [
            branch condition true "the branch for TRUE"
            branch condition false "the branch for FALSE"
        ]

    [
        for s in Walk.statements body do
            match s.Node with
            | If(condition, _, _) -> yield! both condition
            | ForEach(_, source, _) -> branch source true "the body of this FOREACH"
            | _ -> ()
        for e in all do
            match e.Node with
            | IfThenElse(condition, _, _) -> yield! both condition
            | _ -> ()
    ]

/// The size of the uniform sample.
let private sampleSize: int = 12

/// After this many firings, only a new branch earns another.
let private maxNotable: int = 60

/// The firings of one body that are kept so far.
[<Sealed>]
type Selection(body: Statement list) =
    let branches: Branch list = branches body
    let seen = HashSet<Feature>()
    let untaken = HashSet<Branch>(branches, HashIdentity.Reference)
    let notable = List<uint64 * Firing>()

    /// The firings with the least hashes are a uniform sample of the distinct ones.
    let sample = SortedList<uint64, Firing>()

    let isTaken (features: HashSet<Feature>) (branch: Branch) : bool =
        (if branch.IsEntered then [ 1L; 2L; 3L ] else [ 0L ])
        |> List.exists (fun value -> features.Contains(Feature.Value(branch.Expression, value)))

    /// Considers a firing, which is built only if it is kept.
    member _.Offer(features: HashSet<Feature>, hash: uint64, build: unit -> Firing) : unit =
        let taken = branches |> List.filter (isTaken features)

        let path =
            taken
            |> List.fold
                (fun sum b -> sum * 1_000_003UL + uint64 (2 * b.Expression + Convert.ToInt32 b.IsEntered + 1))
                0UL

        features.Add(Feature.Path path) |> ignore

        if
            List.exists untaken.Contains taken
            || notable.Count < maxNotable && not (seen.IsSupersetOf features)
        then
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

    /// The notable firings in the order found, which puts the simplest early, and then the sample.
    member _.Firings: Firing list =
        [ yield! notable; for entry in sample -> entry.Key, entry.Value ]
        |> List.distinctBy fst
        |> List.map snd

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
