/// The program as release 0.5.0 ran it: each PUBLISH of `A` or `B` also publishes a *companion*, and `(A | B)` matches only those
/// (docs/adr/0078-views.md). Plans, logs and traces of that release depend on every detail here, including the order of statements.
module Mommie.Core.Typing.Companions

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Typing.Symbols

/// One type of `(A | B)`, with the companion's record.
type private Alternative = Record * Original

let private target (union: Record) : Projection.Target =
    {
        Onto = union
        Kept = [ for f in List.take (union.Fields.Length - 1) union.Fields -> f.Name ]
    }

let private alternatives (all: Alternative list) (record: string) : Alternative list =
    all |> List.filter (fun (_, original) -> original.Viewed = record)

/// The pattern for the companions of its matches. There is none if it tests a field that they lack.
let private restated (ctx: Context) (all: Alternative list) (p: Pattern) : Pattern list =
    alternatives all p.Record
    |> List.choose (fun (union, original) -> Projection.pattern ctx (target union) [ Equals original.ViewedKind ] p)

let private citedWith (ctx: Context) (all: Alternative list) (citation: Citation) : Citation list =
    let generators, p = Walk.flatten citation

    [
        for cited in restated ctx all p do
            if generators.IsEmpty then
                CitePattern cited
            else
                CiteForall(generators, CitePattern cited)
    ]

/// A statement, followed by what it does to companions. A companion has the slots and the UNTIL of its original.
let private accompanied
    (ctx: Context)
    (all: Alternative list)
    (siteOf: int * string -> int)
    (s: Statement)
    : Statement list =
    match s.Node with
    | PublishStatement p ->
        [
            PublishStatement
                { p with
                    Citing = p.Citing @ List.collect (citedWith ctx all) p.Citing
                }
            for union, original in alternatives all p.RecordType do
                PublishStatement
                    { p with
                        RecordType = union.Name
                        Record = Views.seen union original p.Record
                        Citing = []
                        Site = siteOf (p.Site, union.Name)
                    }
        ]
    | Retire p -> List.map Retire (p :: restated ctx all p)
    | other -> [ other ]
    |> List.map (fun node -> { s with Node = node })

/// What a MODEL's LIES say about a companion: of each type's conditions, the first ones that read only shared fields.
let private liesOf (all: Alternative list) (model: Model) (union: Record) : LieRestriction option =
    let restricted =
        [
            for lies in model.Lies do
                for record, original in alternatives all lies.Record do
                    if record.Name = union.Name then
                        lies, original
        ]

    let conditions (binder: Binder) (lies: LieRestriction, original: Original) : Expr list =
        let make: ExprNode -> Expr = References.made binder.Span TBool
        let last = List.last union.Fields

        let kind =
            Relays.fieldAt
                (References.made binder.Span binder.Type (Local binder.Name))
                (union.Fields.Length - 1)
                (last.Name, last.Type)

        lies.Conditions
        |> List.map (Projection.expr union.Name (target union).Kept (Some lies.Binder))
        |> List.takeWhile Option.isSome
        |> List.choose id
        |> List.map (fun e ->
            let renamed =
                Rename.expr (fun name -> if name = lies.Binder.Name then binder.Name else name) e

            make (Binary(BinaryOp.Implies, make (Binary(BinaryOp.Equal, kind, original.ViewedKind)), renamed)))

    List.tryHead restricted
    |> Option.map (fun (first, _) ->
        let binder =
            { Projection.rebound (target union) first.Binder with
                Name = "lie'" + first.Binder.Name
            }

        {
            Record = union.Name
            Binder = binder
            Conditions = List.collect (conditions binder) restricted
        })

/// Numbers the PUBLISHs of companions after the program's own. An inlined PROCEDURE keeps its sites, and so do their companions.
let private numbering (program: Program) : int * string -> int =
    let sites = Dictionary<int * string, int>()

    let last =
        List.collect Walk.publishesOf program.Nodes
        |> List.map _.Site
        |> List.fold max 0

    fun key ->
        sites.TryAdd(key, last + sites.Count + 1) |> ignore
        sites[key]

let private asCompanion (record: Record) : Record =
    match record.Origin with
    | Origin.Union members ->
        { record with
            Origin = Origin.Companion members
        }
    | Origin.Declared
    | Origin.Companion _
    | Origin.Carrier _ -> record

/// Whether `add` changes the program.
let hasViews (program: Program) : bool =
    program.Records |> List.exists _.Origin.IsUnion

/// The program with companions. It has the same records in the same order.
let add (program: Program) : Program =
    if hasViews program then
        let ctx = context (AtNode.symbolsOf program) (Reporter())
        let all = Views.ofProgram program
        let unions = program.Records |> List.filter _.Origin.IsUnion

        let edited =
            program
            |> Editing.program
                { Editing.keep with
                    Pattern = fun p -> { p with Originals = [] }
                    Statement = accompanied ctx all (numbering program)
                }

        { edited with
            Records = List.map asCompanion program.Records
            Models =
                [
                    for m in edited.Models ->
                        { m with
                            Lies = m.Lies @ List.choose (liesOf all m) unions
                        }
                ]
        }
    else
        program
