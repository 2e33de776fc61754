/// How the fields of two statements compare, such as a higher ballot with another value.
///
/// Lemmas are made of such comparisons, so a state with a new combination is the likeliest to refute a false one.
module internal Mommie.Checking.StatementPairs

open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World

let private mostFields: int = 7

let rec private leavesOf (value: Value) : Value list =
    match value.Kind with
    | Kind.Record
    | Kind.Tuple
    | Kind.Some -> List.collect leavesOf (List.ofArray value.Items)
    | _ -> [ value ]

/// Not `String.GetHashCode`, which differs between processes.
let private hashOf (text: string) : uint64 =
    text |> Seq.fold (fun hash letter -> hash * 31UL + uint64 letter) 0UL

let private relationOf (a: Value) (b: Value) : uint64 =
    match a.Kind with
    | kind when kind <> b.Kind -> 0UL
    | Kind.Int -> uint64 (2 + compare a.Number b.Number)
    | _ -> if a.Equals b then 2UL else 1UL

/// Remembers the fields of each statement that it has seen.
[<Sealed>]
type Pairs(world: World) =
    let known = System.Collections.Generic.Dictionary<Value, uint64 * Value[]>()

    let describe (statement: Value) : uint64 * Value[] =
        match known.TryGetValue statement with
        | true, found -> found
        | _ ->
            let record = Pool.record statement
            let fields = Pool.issuer statement :: leavesOf record |> List.truncate mostFields

            let tags =
                fields
                |> List.filter (fun field -> field.Kind = Kind.Bool || field.Kind = Kind.Enum)

            known[statement] <-
                hashOf (record.Text + String.concat "," (List.map string<Value> tags)), Array.ofList fields

            known[statement]

    let featureOf (newer: Value) (older: Value) : uint64 =
        let (first, fields), (second, others) = describe newer, describe older
        let mutable hash = first * 1000003UL + second

        for field in fields do
            for other in others do
                hash <- hash * 5UL + relationOf field other

        hash

    /// A hash for each pair of a statement that the step has published and any other.
    member _.Of(before: State, after: State) : uint64 list =
        [
            for place in world.PublishedAt.Values do
                if not (obj.ReferenceEquals(before[place], after[place])) then
                    for statement in after[place].Items |> Seq.filter (contains before[place] >> not) do
                        for otherPlace in world.PublishedAt.Values do
                            for other in after[otherPlace].Items -> featureOf statement other
        ]
        |> List.distinct
