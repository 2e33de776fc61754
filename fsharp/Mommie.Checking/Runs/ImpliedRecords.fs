/// Hand-written code knows nothing of carriers and companions (docs/adr/0068-derived-records.md), so its traces lack them.
module internal Mommie.Checking.Runs.ImpliedRecords

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Trace

let isDerived (world: World) (s: Statement) : bool =
    match world.Records.TryGetValue s.Record with
    | true, record -> not record.Origin.IsDeclared
    | _ -> false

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

/// The companions of a statement with this record, if the program has any.
let companions (world: World) (s: Statement) (original: Value) : Statement list =
    [
        if world.Program.Records |> List.exists _.Origin.IsCompanion then
            for seen in Viewed.all world original ->
                { s with
                    Record = seen.Text
                    Value = Data.ofValue world.Program seen
                }
    ]
