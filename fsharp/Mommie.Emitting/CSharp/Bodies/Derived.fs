/// Carriers, views and companions (docs/adr/0068-derived-records.md). Hand-written code never publishes or retires them.
module internal Mommie.Core.CSharp.Derived

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment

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

/// The runtime's class for patterns over several types.
let views: CsExpr = Word "global::Mommie.Runtime.Nodes.Matching.Views"

/// Whether the plan of a core has companions.
let sendsCompanions (core: CsExpr) : CsExpr = call views "SendsCompanions" [ core ]

/// The code of a statement. If that publishes or retires a companion, it runs only under a plan that has them.
let ifPlanned (cx: Context) (core: CsExpr) (s: Statement) (code: CsStatement list) : CsStatement list =
    match s.Node with
    | PublishStatement { RecordType = record }
    | Retire { Record = record } when (cx.Record record).Origin.IsCompanion && not code.IsEmpty ->
        [ CsStatement.If(sendsCompanions core, code, []) ]
    | _ -> code

/// The record types that a body relays.
let relayed (cx: Context) (body: Statement list) : string list =
    [
        for s in Walk.statements body do
            match s.Node with
            | PublishStatement p ->
                match (cx.Record p.RecordType).Origin with
                | Origin.Carrier(record, _) -> record
                | Origin.Declared
                | Origin.Union _
                | Origin.Companion _ -> ()
            | _ -> ()
    ]
    |> List.distinct
