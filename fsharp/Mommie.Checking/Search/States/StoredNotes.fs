/// A plan's `LieLog` in a checkpoint.
module internal Mommie.Checking.Search.StoredNotes

open System.IO
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Semantics
open Mommie.Core.Semantics.LieLog

/// A checkpoint names a place by its index in this list, since the program may be resumed from another path or with other comments.
let private placesIn (plan: Plan.Plan) : Span[] =
    let found = ResizeArray<Span>([ plan.Model.Span; Span.none ])

    let visitor: Walk.Visitor =
        { Walk.nothing with
            Expr = _.Span >> found.Add
            Pattern = _.Span >> found.Add
            Statement = _.Span >> found.Add
        }

    Walk.program visitor plan.Program
    Walk.model visitor plan.Model
    found.AddRange(plan.Program.Nodes |> Seq.collect _.Transitions |> Seq.map _.Span)
    found.ToArray()

let private partsOf (fact: Fact) : int * int64 * string list =
    match fact with
    | Fact.Passed -> 0, 0L, []
    | Fact.NeedsInteger(field, integer) -> 1, integer, [ field ]
    | Fact.Reached pattern -> 2, int64 pattern, []
    | Fact.Lacks(record, shown) -> 3, 0L, [ record; shown ]
    | Fact.Awaits(junk, record, shape, shown) -> 4, shape, [ junk; record; shown ]
    | Fact.Keeps junk -> 5, 0L, [ junk ]
    | Fact.Accepts shape -> 6, shape, []
    | Fact.Mixes record -> 7, 0L, [ record ]
    | Fact.Withheld -> 8, 0L, []
    | Fact.SkipsOrders -> 9, 0L, []

let private ofParts (tag: int, number: int64, texts: string list) : Fact =
    match tag, texts with
    | 0, [] -> Fact.Passed
    | 1, [ field ] -> Fact.NeedsInteger(field, number)
    | 2, [] -> Fact.Reached(int number)
    | 3, [ record; shown ] -> Fact.Lacks(record, shown)
    | 4, [ junk; record; shown ] -> Fact.Awaits(junk, record, number, shown)
    | 5, [ junk ] -> Fact.Keeps junk
    | 6, [] -> Fact.Accepts number
    | 7, [ record ] -> Fact.Mixes record
    | 8, [] -> Fact.Withheld
    | 9, [] -> Fact.SkipsOrders
    | _ -> raise (InvalidDataException "unknown kind of note")

let write (out: BinaryWriter) (plan: Plan.Plan) : unit =
    let indices =
        placesIn plan |> Seq.mapi (fun index span -> placeOf span, index) |> Map.ofSeq

    let notes = plan.LieLog.Notes
    out.Write notes.Length

    for note in notes do
        let tag, number, texts = partsOf note.Fact
        // A place that the program does not have is reported at the MODEL.
        out.Write(defaultArg (indices.TryFind(placeOf note.At)) 0)
        out.Write tag
        out.Write number
        out.Write texts.Length

        for text in texts do
            out.Write text

/// Adds the notes to the plan's log.
let read (from: BinaryReader) (plan: Plan.Plan) : unit =
    let places = placesIn plan

    for _ in 1 .. from.ReadInt32() do
        let at = places[from.ReadInt32()]
        let tag = from.ReadInt32()
        let number = from.ReadInt64()
        plan.LieLog.Add(at, ofParts (tag, number, List.init (from.ReadInt32()) (fun _ -> from.ReadString())))
