/// How many items a value, a table or one bucket of an index can hold.
module internal Mommie.Core.CSharp.Running.Explaining.Extents

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Growth
open Mommie.Core.CSharp.Running.Explaining.Entries

/// The extents of the local names in scope.
type Locals = Map<string, Extent>

let largest (extents: Extent list) : Extent = List.fold max Extent.Fixed extents

/// Whether two numbers differ by a constant.
let private areClose (a: Expr) (b: Expr) : bool =
    let rec withoutOffset (e: Expr) : Expr =
        match e.Node with
        | Binary((BinaryOp.Add | BinaryOp.Subtract), inner, offset) when Inlining.isConstant offset ->
            withoutOffset inner
        | _ -> e

    (Inlining.isConstant a && Inlining.isConstant b)
    || withoutOffset a = withoutOffset b

/// The extents at one node, from the memory analysis of its program.
type NodeExtents(program: Program, node: Node, nodes: Stability.Firings list, findings: Report.Finding list) =
    let accumulators = lazy (Sizes.accumulators program)
    let results = Dictionary<string * Extent list, Extent>()

    let verdict (kind: Report.Kind) (name: string) : Extent =
        let isBounded (f: Report.Finding) : bool =
            f.Role = node.Role && f.Kind = kind && f.Name = name && f.Verdict.IsBounded

        if List.exists isBounded findings then
            Extent.Bounded
        else
            Extent.MayGrow

    /// The types whose statements fill the table of a record.
    let typesOf (record: string) : string list =
        match (program.FindRecord record).Origin with
        | Origin.Union members -> members
        | Origin.Declared
        | Origin.Companion _
        | Origin.Carrier _ -> [ record ]

    /// The statements of a type that the node holds.
    member _.Table(record: string) : Extent =
        if Sizes.isFinite program (TRecord record) then
            Extent.Fixed
        else
            typesOf record |> List.map (verdict Report.Kind.Record) |> List.max

    /// Whether honest nodes say finitely many values of `fields` for each value of those among them that are `pinned`.
    member _.Determines(record: string, fields: Binder list, pinned: string list) : bool =
        fields
        |> List.forall (fun f -> List.contains f.Name pinned || Sizes.isFinite program f.Type)
        || fields
           |> List.exists (fun f ->
               f.Type = TInt
               && List.contains f.Name pinned
               && typesOf record
                  |> List.forall (fun one -> Progress.isNumberedBy nodes one f.Name))

    /// The FUNCTION that an expression calls, with its arguments.
    member _.Callee(e: Expr) : (Function * Expr list) option =
        let find (functions: Function list) (name: string) (args: Expr list) =
            functions
            |> List.tryFind (fun f -> f.Name = name)
            |> Option.map (fun f -> f, args)

        match e.Node with
        | CallFunction(name, args) -> find program.Functions name args
        | CallNodeFunction(_, name, args) -> find node.Functions name args
        | _ -> None

    member _.Parameters(f: Function, arguments: Extent list) : Locals =
        List.zip (List.map (fun (p: Binder) -> p.Name) f.Parameters) arguments
        |> Map.ofList

    /// Adds the names of a pattern, which hold parts of its statements.
    member _.BindPattern (locals: Locals) (p: Pattern) : Locals =
        let extent =
            if
                accumulators.Value(Sizes.Origin.Record p.Record)
                |> List.exists _.Truncation.IsNone
            then
                Extent.MayGrow
            else
                Extent.Bounded

        patternBinders p
        |> List.fold (fun (all: Locals) b -> all.Add(b.Name, extent)) locals

    member this.BindGenerator (locals: Locals) (g: Generator) : Locals =
        locals.Add(g.Binder.Name, this.Value locals g.Source)

    member this.BindQualifier (locals: Locals) (q: Qualifier) : Locals =
        match q with
        | Generate g -> this.BindGenerator locals g
        | FromKnown p
        | FromPublished p -> this.BindPattern locals p
        | Condition _ -> locals

    /// The items in a value, nested ones included. A name that is not in `locals` is the application's.
    member this.Value (locals: Locals) (e: Expr) : Extent =
        match e.Node, this.Callee e with
        | _ when Sizes.isFixed program e.Type -> Extent.Fixed
        | _, Some(f, args) -> this.Result(f, List.map (this.Value locals) args)
        | Variable name, _ -> verdict Report.Kind.Variable name
        | Local name, _ -> locals.TryFind name |> Option.defaultValue Extent.Bounded
        | Binary(BinaryOp.Range, low, high), _ -> if areClose low high then Extent.Fixed else Extent.MayGrow
        | BuiltinCall(Builtin.Slice, [ { Type = TSeq item }; low; high ]), _ when
            areClose low high && Sizes.isFixed program item
            ->
            Extent.Fixed
        | Let(b, value, body), _ -> this.Value (locals.Add(b.Name, this.Value locals value)) body
        | SetComprehension(item, qs), _ -> this.Comprehension(locals, [ item ], qs)
        | MapComprehension(key, value, qs), _ -> this.Comprehension(locals, [ key; value ], qs)
        | Choose(g, _), _ -> this.Value locals g.Source
        | CallPure(_, args), _
        | CallReads(_, args), _ -> largest (Extent.Bounded :: List.map (this.Value locals) args)
        | _ -> largest (List.map (this.Value locals) (Walk.children e))

    member private this.Result(f: Function, arguments: Extent list) : Extent =
        if not (results.ContainsKey((f.Name, arguments))) then
            results[(f.Name, arguments)] <- this.Value (this.Parameters(f, arguments)) f.Body

        results[(f.Name, arguments)]

    member private this.Comprehension(locals: Locals, parts: Expr list, qs: Qualifier list) : Extent =
        let inner = List.fold this.BindQualifier locals qs

        let source (q: Qualifier) : Extent =
            match q with
            | Generate g -> inner[g.Binder.Name]
            | FromKnown p
            | FromPublished p -> this.Table p.Record
            | Condition _ -> Extent.Fixed

        largest (List.map source qs @ List.map (this.Value inner) parts)
