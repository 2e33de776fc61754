/// The code by which patterns over several types match the statements of those types (docs/adr/0078-views.md).
module internal Mommie.Core.CSharp.Running.Viewing

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Triggers

let private among (cx: Context) (patterns: Pattern list) : (Record * Original) list =
    Views.ofProgram cx.Program
    |> List.filter (fun (view, _) -> patterns |> List.exists (fun p -> p.Record = view.Name))

/// The views that the node's triggers read, once with each of their types.
let ofTriggers (cx: Context) (n: Node) : (Record * Original) list =
    among cx (List.collect _.When n.Transitions)

/// Statements for the core's constructor, after its tables exist.
let declarations (cx: Context) (n: Node) : CsStatement list =
    let table (record: string) : CsExpr = Word(cx.TableName(n.Role, record))

    let wire (record: string) : CsExpr list =
        [
            Word(string<int>(cx.Program.Records |> List.findIndex (fun r -> r.Name = record)))
            Formats.formatOf cx "formats" Set.empty (TRecord record)
        ]

    [
        for view, original in ofTriggers cx n do
            Do(call (table original.Viewed) "ShowIn" [ table view.Name; projection cx (view, original) ])
        for view, original in among cx (Watches.sitesOf cx n |> List.map _.Watch.Pattern) do
            let types = wire original.Viewed @ wire view.Name
            Do(call Derived.views "Await" (Word "this" :: types @ [ projection cx (view, original) ]))
    ]

/// Statements for the constructor of a simulation's judge, whose INVARIANTs may read the views of what is published.
let forJudge (cx: Context) : CsStatement list =
    [
        for view, original in Views.ofProgram cx.Program do
            Do(Invoke(Word "base.Views", [ cx.Type(TRecord original.Viewed) ], [ projection cx (view, original) ]))
    ]
