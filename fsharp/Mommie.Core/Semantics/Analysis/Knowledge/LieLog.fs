/// What a search has observed about its lies and loops, from which `Omissions` and `BoundLines` tell what it left out.
module Mommie.Core.Semantics.LieLog

open System.Collections.Concurrent
open Mommie.Core.Text

/// An observation at some place in the program. A `shape` identifies a digest or EXTERN result up to symmetry.
[<RequireQualifiedAccess>]
type Fact =
    /// At a pattern: a lie had all the integers that it asked for.
    | Passed
    /// At a pattern: no lie had this integer for the field, which is written `Record.field`.
    | NeedsInteger of field: string * integer: int64
    /// At a transition or the first statement of a branch: a firing got here with an invented lie for the trigger's pattern with this
    /// index. At a KNOWN, with the index -1: such a lie matched.
    | Reached of pattern: int
    /// At a comparison or pattern: no lie could hold this value. `record` is the pattern's, or empty.
    | Lacks of record: string * shown: string
    /// At a comparison: stored junk of the type could have been this value. If `record` is not empty, that needs `Mixes record`.
    | Awaits of junk: string * record: string * shape: int64 * shown: string
    /// At an expression, or a transition whose node holds the lie: it stored junk of the type.
    | Keeps of junk: string
    /// At such a place: it stored this value.
    | Accepts of shape: int64
    /// Anywhere: honest nodes published, held or looked for a statement of this type with junk in it.
    | Mixes of record: string
    /// Anywhere: a lie lacked a value at a node that was past the limit on accepted lies.
    | Withheld
    /// Anywhere: a FOREACH whose iterations may interfere had too many members to be run in every order.
    | SkipsOrders

/// The notes of a whole MODEL are those of its parts together.
[<NoEquality; NoComparison>]
type Note = { At: Span; Fact: Fact }

/// All spans are equal, so one cannot be a key.
let placeOf (span: Span) : string * int * int * int * int =
    span.File, span.StartLine, span.StartColumn, span.EndLine, span.EndColumn

/// The notes of all the threads of one search. They never affect the search.
[<Sealed>]
type Log() =
    let notes =
        ConcurrentDictionary<(string * int * int * int * int) * Fact, Note>(HashIdentity.Structural)

    member _.Add(at: Span, fact: Fact) : unit =
        notes.TryAdd((placeOf at, fact), { At = at; Fact = fact }) |> ignore

    /// In an order that does not depend on the search's.
    member _.Notes: Note list =
        notes.ToArray() |> Seq.sortBy _.Key |> Seq.map _.Value |> List.ofSeq

/// The first note at each place for which `choose` gives something, in the order of that. The result is the same for any division of a search.
let private leastAtEachPlace (choose: Note -> 'a option) (notes: Note list) : (Span * 'a) list =
    notes
    |> List.choose (fun note -> choose note |> Option.map (fun chosen -> note.At, chosen))
    |> List.groupBy (fst >> placeOf)
    |> List.sortBy fst
    |> List.map (snd >> List.minBy snd)

/// The places at which the fact was observed.
let placesOf (fact: Fact) (notes: Note list) : Set<string * int * int * int * int> =
    set
        [
            for note in notes do
                if note.Fact = fact then
                    placeOf note.At
        ]

/// The patterns that never passed, each with an integer that it needs and the field.
let unpassed (notes: Note list) : (Span * (int64 * string)) list =
    let passed = placesOf Fact.Passed notes

    notes
    |> leastAtEachPlace (fun note ->
        match note.Fact with
        | Fact.NeedsInteger(field, integer) when not (passed.Contains(placeOf note.At)) -> Some(integer, field)
        | _ -> None)

/// For each place that stores junk of the type, the shapes of what it stores in other runs.
let private storable (notes: Note list) (junk: string) : Set<int64> list =
    let accepted (place: string * int * int * int * int) (note: Note) : int64 option =
        match note.Fact with
        | Fact.Accepts shape when placeOf note.At = place -> Some shape
        | _ -> None

    [
        for keeper in placesOf (Fact.Keeps junk) notes -> set (List.choose (accepted keeper) notes)
    ]

/// The comparisons that no lie could pass, each with the shortest value that it needs, and whether the lie was a stored one.
/// `mayInvent` says whether LIES admits any record of a type.
let missed (mayInvent: string -> bool) (notes: Note list) : (Span * string * bool) list =
    let facts = List.map _.Fact notes
    let mixed = set (List.filter (fun (fact: Fact) -> fact.IsMixes) facts)
    let stored = ConcurrentDictionary<string, Set<int64> list>()

    notes
    |> leastAtEachPlace (fun note ->
        match note.Fact with
        | Fact.Lacks(record, shown) when record = "" || mayInvent record -> Some(false, shown.Length, shown)
        | Fact.Awaits(junk, record, shape, shown) when
            (record = "" || mixed.Contains(Fact.Mixes record))
            && stored.GetOrAdd(junk, storable notes) |> List.exists (Set.contains shape >> not)
            ->
            Some(true, shown.Length, shown)
        | _ -> None)
    |> List.map (fun (at, (isStored, _, shown)) -> at, shown, isStored)
