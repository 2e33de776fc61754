/// The carriers and companions that the type checker has added (docs/adr/0068-derived-records.md). Hand-written code never sees them.
module internal Mommie.Core.CSharp.Derived

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Context

let isRecord (cx: Context) (record: string) : bool =
    not (cx.Record record).Origin.IsDeclared

let isCitation (cx: Context) (citation: Citation) : bool =
    isRecord cx (snd (Walk.flatten citation)).Record

/// Whether the statement only publishes or retires a derived record.
let isStatement (cx: Context) (s: Statement) : bool =
    match s.Node with
    | PublishStatement p -> isRecord cx p.RecordType
    | Retire p -> isRecord cx p.Record
    | _ -> false

/// The record types that a body relays.
let relayed (cx: Context) (body: Statement list) : string list =
    [
        for s in Walk.statements body do
            match s.Node with
            | PublishStatement p ->
                match (cx.Record p.RecordType).Origin with
                | Origin.Carrier(record, _) -> record
                | Origin.Declared
                | Origin.Union _ -> ()
            | _ -> ()
    ]
    |> List.distinct
