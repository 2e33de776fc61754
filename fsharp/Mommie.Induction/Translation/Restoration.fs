/// Finds the READS whose result can reach the argument of a RESTORES.
///
/// Only of such a pair does a proof assume that the one undoes the other. A query that merely has the same type, such as a count of
/// accounts, does not determine the application's state. A flow that this analysis misses costs a proof, never soundness.
module internal Mommie.Induction.Restoration

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// A READS without arguments, and the RESTORES that may be given its result.
type Pair = { Saves: string; Restores: string }

/// The READS whose results may be inside a value, each with the fields that lead to it. Sets, sequences and options add none.
type private Flow = Set<string list * string>

type private Locals = Map<string, Flow>

/// Ends the analysis of recursive records.
let private longestPath: int = 8

// No field has these names.
let private keys, values = "(key)", "(value)"
let private ofCase (label: string) (index: int) : string = $"{label}.{index}"

let private inside (field: string) (flow: Flow) : Flow =
    flow
    |> Set.filter (fun (path, _) -> path.Length < longestPath)
    |> Set.map (fun (path, reads) -> field :: path, reads)

let private at (field: string) (flow: Flow) : Flow =
    set
        [
            for path, reads in flow do
                if List.tryHead path = Some field then
                    path.Tail, reads
        ]

/// Variables and the published statements of each record type are cells, whose flows only grow.
[<Sealed>]
type private Analysis(program: Program) =
    let cells = Dictionary<string * string, Flow>()
    let pairs = HashSet<Pair>()

    let read (cell: string * string) : Flow =
        cells.GetValueOrDefault(cell, Set.empty)

    let write (cell: string * string) (flow: Flow) : unit = cells[cell] <- read cell + flow
    let statements (record: string) : string * string = "", record

    let fieldNames (record: string) : string list =
        program.FieldsOf record |> List.map _.Name

    let rec flowOf (node: Node) (locals: Locals) (e: Expr) : Flow =
        let flow = flowOf node locals
        let union: Expr list -> Flow = List.map flow >> Set.unionMany

        let labelled (fields: string list) (parts: Expr list) : Flow =
            Set.unionMany (List.map2 (fun field part -> inside field (flow part)) fields parts)

        let called (functions: Function list) (name: string) (arguments: Expr list) : Flow =
            let callee = functions |> List.find (fun f -> f.Name = name)

            let bound =
                List.map2 (fun (p: Binder) a -> p.Name, flow a) callee.Parameters arguments

            flowOf node (Map bound) callee.Body

        match e.Node with
        | CallReads(name, []) -> set [ [], name ]
        | Local name -> locals.TryFind name |> Option.defaultValue Set.empty
        | Variable name -> read (node.Role, name)
        | CallFunction(name, arguments) -> called program.Functions name arguments
        | CallNodeFunction(_, name, arguments) -> called node.Functions name arguments
        | MakeRecord(record, fields) -> labelled (fieldNames record) fields
        | Tuple items -> labelled (List.init items.Length ((+) 1 >> string<int>)) items
        | Field(whole, field, _) -> at field (flow whole)
        | TupleItem(whole, position) -> at (string<int> position) (flow whole)
        | With(whole, changes) ->
            let changed = [ for field, _, _ in changes -> field ]

            Set.filter (fun (path, _) -> not (List.exists (Some >> (=) (List.tryHead path)) changed)) (flow whole)
            + labelled changed [ for _, _, value in changes -> value ]
        | MapAt(map, _) -> at values (flow map)
        | MapLiteral entries -> Set.unionMany [ for key, value in entries -> labelled [ keys; values ] [ key; value ] ]
        | MapComprehension(key, value, qualifiers) ->
            let inner = flowOf node (List.fold (qualified node) locals qualifiers)
            inside keys (inner key) + inside values (inner value)
        | SetComprehension(item, qualifiers) -> flowOf node (List.fold (qualified node) locals qualifiers) item
        | BuiltinCall(Builtin.Domain, [ map ]) when map.Type.IsTMap -> at keys (flow map)
        | BuiltinCall(Builtin.Get, [ map; _; fallback ]) when map.Type.IsTMap -> at values (flow map) + flow fallback
        | BuiltinCall(Builtin.Get, [ sequence; _; fallback ]) -> union [ sequence; fallback ]
        | BuiltinCall((Builtin.Count | Builtin.Len | Builtin.Domain | Builtin.Digest | Builtin.Weight), _) -> Set.empty
        | BuiltinCall(Builtin.Closure, [ start; steps ]) -> flow start + at keys (flow steps)
        | BuiltinCall((Builtin.Sort | Builtin.Choice _), map :: _) -> at keys (flow map)
        | BuiltinCall((Builtin.Compare _ | Builtin.IsCase _), _) -> Set.empty
        | BuiltinCall(Builtin.MakeCase label, fields) -> labelled (List.init fields.Length (ofCase label)) fields
        | BuiltinCall(Builtin.CaseField(label, index), [ whole ]) -> at (ofCase label index) (flow whole)
        | BuiltinCall(Builtin.Slice, sequence :: _)
        | SeqAt(sequence, _) -> flow sequence
        | BuiltinCall(_, parts)
        | SetLiteral parts
        | SeqLiteral parts -> union parts
        | Choose(generator, _) -> flow generator.Source
        | Let(binder, value, body) -> flowOf node (locals.Add(binder.Name, flow value)) body
        | IfThenElse(_, a, b) -> union [ a; b ]
        | Binary(_, a, b) when not e.Type.IsTBool -> union [ a; b ]
        | Unary(_, operand) -> flow operand
        | _ -> Set.empty

    and qualified (node: Node) (locals: Locals) (qualifier: Qualifier) : Locals =
        match qualifier with
        | Generate generator -> locals.Add(generator.Binder.Name, flowOf node locals generator.Source)
        | Condition condition -> List.fold (equated node) locals (Walk.conjuncts condition)
        | FromKnown pattern
        | FromPublished pattern ->
            let said = read (statements pattern.Record)

            let maps =
                [
                    for field, wanted in List.zip (fieldNames pattern.Record) pattern.Fields do
                        match wanted with
                        | MultivalentBind map -> map.Name, inside values (at field said)
                        | _ -> ()
                ]

            [ for binder in Option.toList pattern.Binder -> binder.Name, said ] @ maps
            |> List.fold (fun known (name, flow) -> Map.add name flow known) locals

    /// A guard such as `offered == kept` makes a name a copy.
    and equated (node: Node) (locals: Locals) (condition: Expr) : Locals =
        let copy (known: Locals) (target: Expr, source: Expr) : Locals =
            match target.Node with
            | Local name -> known.Add(name, flowOf node known target + flowOf node known source)
            | _ -> known

        match condition.Node with
        | Binary((BinaryOp.Equal | BinaryOp.In), a, b) -> List.fold copy locals [ a, b; b, a ]
        | _ -> locals

    let isRestores (name: string) : bool =
        program.Externs |> List.exists (fun x -> x.Name = name && x.Kind.IsRestores)

    let rec run (node: Node) (locals: Locals) (body: Statement list) : unit =
        List.fold (execute node) locals body |> ignore

    and execute (node: Node) (locals: Locals) (statement: Statement) : Locals =
        let flow = flowOf node locals

        match statement.Node with
        | Assign(name, value) -> write (node.Role, name) (flow value)
        | AssignAt(name, key, value) -> write (node.Role, name) (inside keys (flow key) + inside values (flow value))
        | PublishStatement published -> write (statements published.RecordType) (flow published.Record)
        | If(condition, whenTrue, whenFalse) ->
            run node (qualified node locals (Condition condition)) whenTrue
            run node locals whenFalse
        | ForEach(binder, source, body) -> run node (locals.Add(binder.Name, flow source)) body
        | CallExtern(name, [ argument ]) when isRestores name ->
            pairs.UnionWith
                [
                    for _, reads in Set.filter (fst >> List.isEmpty) (flow argument) ->
                        { Saves = reads; Restores = name }
                ]
        | _ -> ()

        match statement.Node with
        | LocalValue(binder, value) -> locals.Add(binder.Name, flow value)
        | _ -> locals

    let visit (node: Node) : unit =
        for variable in node.Variables do
            write (node.Role, variable.Name) (flowOf node Map.empty variable.Initial)

        Option.iter (run node Map.empty) node.Init

        for transition in node.Transitions do
            let trigger =
                List.map FromKnown transition.When
                @ List.map Generate transition.Picks
                @ List.map Condition (Option.toList transition.Where)

            run node (List.fold (qualified node) Map.empty trigger) transition.Body

    member _.Pairs() : Pair list =
        let size () : int = Seq.sumBy Set.count cells.Values
        let mutable before = -1

        while size () > before do
            before <- size ()
            List.iter visit program.Nodes

        List.sort (List.ofSeq pairs)

let private known =
    System.Runtime.CompilerServices.ConditionalWeakTable<Program, Pair list>()

/// The pairs of a program. The READS returns the very type that the RESTORES takes.
let pairsOf (program: Program) : Pair list =
    let find (_: Program) : Pair list =
        if Vocabulary.hasHistories program then
            Analysis(program).Pairs()
            |> List.filter (fun pair ->
                (program.FindExtern pair.Saves).Result = Some (program.FindExtern pair.Restores).Parameters.Head.Type)
        else
            []

    known.GetValue(program, find)
