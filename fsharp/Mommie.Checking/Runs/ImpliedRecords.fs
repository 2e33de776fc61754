/// Hand-written code knows nothing of carriers and companions (docs/adr/0068-derived-records.md), so its traces lack them.
module internal Mommie.Checking.Runs.ImpliedRecords

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Trace

let isDerived (world: World) (s: Statement) : bool =
    match world.Records.TryGetValue s.Record with
    | true, record -> not record.Origin.IsDeclared
    | _ -> false

let private unionsOf (world: World) (record: string) : (Record * int) list =
    [
        for union in world.Program.Records do
            match union.Origin with
            | Origin.Union members ->
                for place in Option.toList (List.tryFindIndex ((=) record) members) -> union, place
            | Origin.Declared
            | Origin.Carrier _ -> ()
    ]

/// Whether the trace is of code that has no derived records. It mentions none, but that may also hold for a generated node to
/// which only Byzantine nodes spoke. `RunTrace` alone writes spans.
let areOmitted (world: World) (trace: Trace) : bool =
    let isHandWritten (step: Step) : bool =
        step.Span.StartLine > 0 || not step.Published.IsEmpty

    List.exists isHandWritten trace.Steps
    && not (
        trace.Steps
        |> List.exists (fun s -> List.exists (isDerived world) (s.Published @ s.Used))
    )

/// The companions of a statement with this record.
let companions (world: World) (s: Statement) (original: Value) : Statement list =
    [
        for union, place in unionsOf world s.Record do
            let field (f: Binder) : Value =
                original.Items[world.Records[s.Record].Fields |> List.findIndex (fun own -> own.Name = f.Name)]

            let shared, last = List.splitAt (union.Fields.Length - 1) union.Fields
            let kind = world.Enums[show last.Head.Type][place]
            let value = record union.Name (Array.ofList (List.map field shared @ [ kind ]))

            { s with
                Record = union.Name
                Value = Data.ofValue world.Program value
            }
    ]
