/// The lookups and scans inside expressions, FUNCTIONs and bodies. It models the costs of Mommie.Runtime's collections.
module internal Mommie.Core.CSharp.Running.Explaining.Scans

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Running.Explaining.Entries
open Mommie.Core.CSharp.Running.Explaining.Extents

/// The node being explained, and the position within it.
type Scope =
    {
        Context: Context
        Node: Node
        Extents: NodeExtents
        /// the entries of each FUNCTION, by the extents of its arguments
        Functions: Dictionary<string * Extent list, Entry list>
        Locals: Locals
        /// the variable being assigned, whose storage the new value can extend in place
        Updated: string option
    }

let words (scope: Scope) (e: Expr) : string =
    Mommie.Core.Semantics.Show.expr scope.Context.Program e

let private extent (scope: Scope) (e: Expr) : Extent = scope.Extents.Value scope.Locals e

let private bind (scope: Scope) (name: string) (value: Expr) : Scope =
    { scope with
        Locals = scope.Locals.Add(name, extent scope value)
    }

let bindGenerator (scope: Scope) (g: Generator) : Scope = bind scope g.Binder.Name g.Source

let bindPattern (scope: Scope) (p: Pattern) : Scope =
    { scope with
        Locals = scope.Extents.BindPattern scope.Locals p
    }

/// Spans are always equal, so their lines are compared.
let distinct (entries: Entry list) : Entry list =
    entries |> List.distinctBy (fun e -> e.Span.File, e.Span.StartLine, e)

/// A loop that the program spells out. One over a literal is no scan.
let loop (scope: Scope) (source: Expr) (fix: string option) : Entry list =
    match source.Node with
    | SetLiteral _
    | SeqLiteral _ -> []
    | _ ->
        [
            entry (Kind.Scan(extent scope source, fix)) source.Span (words scope source) "visits every item"
        ]

/// A built-in operation that is linear in `operand`.
let private linear (scope: Scope) (e: Expr) (operand: Expr) (verb: string) (fix: string option) : Entry list =
    match operand.Node, extent scope operand with
    | (SetLiteral _ | SeqLiteral _), _
    | _, Extent.Fixed -> []
    | _, size ->
        [
            entry (Kind.Scan(size, fix)) e.Span (words scope e) $"{verb} {words scope operand}"
        ]

/// Hashing, comparing or encoding reads a whole value. That is worth a line only if the value may grow.
let whole (scope: Scope) (verb: string) (e: Expr) : Entry list =
    if extent scope e = Extent.MayGrow then
        [
            entry (Kind.Scan(Extent.MayGrow, None)) e.Span (words scope e) $"{verb} the whole value"
        ]
    else
        []

/// The variable that holds the storage of a collection.
let rec private storage (e: Expr) : string option =
    match e.Node with
    | Variable name -> Some name
    | MapAt(inner, _)
    | Field(inner, _, _)
    | Binary((BinaryOp.Union | BinaryOp.Minus), inner, _)
    | BuiltinCall((Builtin.Append | Builtin.Concat | Builtin.Get | Builtin.Domain), inner :: _) -> storage inner
    | _ -> None

/// Whether a variable is assigned to or from another. The two cannot both extend their collection in place.
let private isShared (scope: Scope) (variable: string) : bool =
    Walk.nodeStatements scope.Node
    |> List.exists (fun s ->
        match s.Node with
        | Assign(target, { Node = Variable source }) -> target <> source && (target = variable || source = variable)
        | _ -> false)

/// Whether MIN and MAX visit only new members: the set is a variable, or its keys, that is only extended or built anew.
let private cachesExtremes (scope: Scope) (set: Expr) : bool =
    let rec keepsCache (variable: string) (value: Expr) : bool =
        match value.Node with
        | Variable name -> name = variable
        | Binary(BinaryOp.Union, left, added) -> added.Node.IsSetLiteral && keepsCache variable left
        | node ->
            node.IsSetLiteral
            || node.IsSetComprehension
            || node.IsMapLiteral
            || node.IsMapComprehension

    match set.Node with
    | Variable name
    | BuiltinCall(Builtin.Domain, [ { Node = Variable name; Type = TMap _ } ]) ->
        let values =
            [
                for v in scope.Node.Variables do
                    if v.Name = name then
                        v.Initial
                for s in Walk.nodeStatements scope.Node do
                    match s.Node with
                    | Assign(target, value) when target = name -> value
                    | _ -> ()
            ]

        not (isShared scope name) && List.forall (keepsCache name) values
    | _ -> false

/// Only the newest version of a collection is extended in place.
let private extension (scope: Scope) (e: Expr) (extended: Expr) : Entry list =
    if
        extended.Node.IsSetComprehension
        || (scope.Updated.IsSome && storage extended = scope.Updated)
    then
        []
    else
        linear scope e extended "may copy" (Some "Extend a variable only in an assignment to itself.")

let private ofBuiltin (scope: Scope) (e: Expr) (builtin: Builtin) (args: Expr list) : Entry list =
    let first = List.head args

    match (BuiltinTable.row builtin).Cost with
    | BuiltinTable.Cost.Extremum when not (cachesExtremes scope first) ->
        let fix =
            storage first
            |> Option.map (fun name -> $"Keep the result in a variable, and update it along with {name}.")

        linear scope e first "visits" fix
    | BuiltinTable.Cost.Visits when builtin = Builtin.Digest -> whole scope "hashes" first
    // Its map has the entry for the set.
    | BuiltinTable.Cost.Visits when builtin.IsClosure || builtin.IsChoice -> []
    | BuiltinTable.Cost.Visits ->
        linear scope e first "visits" (Some "Keep the total in a variable, and update it with each change.")
    | BuiltinTable.Cost.Sorts -> linear scope e first "sorts" None
    | BuiltinTable.Cost.CopiesResult ->
        linear scope e e "copies" (Some "Slice a constant number of items, or keep them in a MAP.")
    | BuiltinTable.Cost.Extends -> extension scope e first
    | BuiltinTable.Cost.Concatenates -> extension scope e first @ linear scope e (List.last args) "copies" None
    | BuiltinTable.Cost.Keys when first.Type.IsTSeq ->
        linear scope e first "builds the indices of" (Some $"Compare the index with 0 and LEN({words scope first}).")
    | BuiltinTable.Cost.Extremum
    | BuiltinTable.Cost.Keys
    | BuiltinTable.Cost.Constant
    | BuiltinTable.Cost.PropertiesOnly -> []

let private ofBinary (scope: Scope) (e: Expr) (op: BinaryOp) (a: Expr) (b: Expr) : Entry list =
    match op with
    | BinaryOp.Range -> linear scope e e "builds" (Some "To test membership, compare with both ends.")
    | BinaryOp.In -> whole scope "hashes" a
    | BinaryOp.Union ->
        let swap = Some "Put the larger set on the left."
        extension scope e a @ linear scope e b "visits" swap
    | BinaryOp.Intersect -> linear scope e a "visits" (Some "Put the smaller set on the left.")
    | BinaryOp.SubsetEq -> linear scope e a "visits" None
    | BinaryOp.Minus when b.Node.IsSetLiteral -> linear scope e a "copies a bit for each member of" None
    | BinaryOp.Minus -> linear scope e a "visits" None
    | BinaryOp.Equal
    | BinaryOp.NotEqual when extent scope b = Extent.MayGrow -> whole scope "compares" a
    | _ -> []

/// A search for a pattern's statements, through the index that the generator picks for it.
let private search (scope: Scope) (keyword: string) (p: Pattern) : Entry =
    let env = Expressions.environment scope.Context scope.Node.Role "node"
    let fields = scope.Context.Record(p.Record).Fields
    let byIssuer = keyword = "RETIRE" && (Patterns.askedIssuer env p).IsSome

    // The lookup's first argument is the number of the field, or -1 for the whole record.
    let pinned =
        match Patterns.asked env p with
        | Some(_, Mommie.Core.CSharp.Tree.Word "-1" :: _) -> List.map (fun (f: Binder) -> f.Name) fields
        | Some(_, Mommie.Core.CSharp.Tree.Word number :: _) -> [ fields[int number].Name ]
        | _ -> []

    let keys = String.concat ", " ((if byIssuer then [ "issuer" ] else []) @ pinned)
    let source = $"{keyword} {p.Record}"

    let fix =
        match keyword, pinned with
        | _, [] when not p.Is.IsEmpty || p.Fields |> List.exists _.IsEquals ->
            Some "Bind the equated value to a name first: arithmetic and calls use no index."
        | "RETIRE", _ -> None
        | "CITING", [] -> Some "Equate a field in the pattern."
        | _, [] -> Some "Equate a field in the pattern, or keep a summary, such as the highest number, in a variable."
        | _ -> Some "Equate every field in the pattern, or give the whole record."

    let scan = Kind.Scan(scope.Extents.Table p.Record, fix)

    match keys with
    | "" -> entry scan p.Span source $"visits every {p.Record}"
    | _ when scope.Extents.Determines(p.Record, fields, pinned) -> entry Kind.Lookup p.Span source $"index on {keys}"
    | _ -> entry scan p.Span source $"index on {keys}; visits every {p.Record} with that key"

let rec ofExpr (scope: Scope) (e: Expr) : Entry list =
    let inside () : Entry list =
        List.collect (ofExpr scope) (Walk.children e)

    match e.Node with
    | Quantified(q, generators, body) ->
        let outer, last = List.splitAt (generators.Length - 1) generators
        let inner = List.fold bindGenerator scope outer

        ofQualifiers scope (List.map Generate outer) []
        @ ofGenerator inner last.Head (Chains.deciding q body)
        @ ofExpr (bindGenerator inner last.Head) body
    | Choose(g, body) -> ofGenerator scope g [ body ] @ ofExpr (bindGenerator scope g) body
    | BuiltinCall(Builtin.Closure, args) ->
        match Chains.traversal scope.Context.Program args with
        | Some found -> ofTraversal scope found
        | None -> inside ()
    | MapMinus.Written(map, keys) -> ofExpr scope map @ ofExpr scope keys @ linear scope e map "visits" None
    | SetComprehension(item, qs) -> ofQualifiers scope qs [ item ]
    | MapComprehension(key, value, qs) -> ofQualifiers scope qs [ key; value ]
    | Let(b, value, body) -> ofExpr scope value @ ofExpr (bind scope b.Name value) body
    | Known p -> ofPattern scope "KNOWN" p
    | BuiltinCall(builtin, args) -> inside () @ ofBuiltin scope e builtin args
    | Binary(op, a, b) -> inside () @ ofBinary scope e op a b
    | SetLiteral items -> inside () @ List.collect (whole scope "hashes") items
    | MapAt(_, key) -> inside () @ whole scope "hashes" key
    | _ ->
        inside ()
        @ (scope.Extents.Callee e |> Option.toList |> List.collect (ofCall scope))

/// What a loop's source costs besides the loop, which covers building a range or a sequence's indices.
and ofSource (scope: Scope) (source: Expr) : Entry list =
    match source.Node with
    | Binary(BinaryOp.Range, _, _)
    | BuiltinCall(Builtin.Domain, _) -> List.collect (ofExpr scope) (Walk.children source)
    | _ -> ofExpr scope source

/// A generator that only those values pass which satisfy the conditions.
and private ofGenerator (scope: Scope) (g: Generator) (conditions: Expr list) : Entry list =
    ofSource scope g.Source
    @ match Chains.sought scope.Context.Program g conditions with
      | Some _ -> [ entry Kind.Lookup g.Source.Span (words scope g.Source) "index on digests" ]
      | None -> loop scope g.Source None

and private ofTraversal (scope: Scope) (found: Chains.Traversal) : Entry list =
    let universe = found.Over.Source
    let visits = Kind.Scan(extent scope universe, None)

    ofExpr scope found.Start
    @ ofExpr scope universe
    @ [
        entry visits universe.Span (words scope universe) "visits the items that CLOSURE reaches"
    ]
    @ ofExpr (bindGenerator scope found.Over) found.Step

and private ofQualifiers (scope: Scope) (qs: Qualifier list) (results: Expr list) : Entry list =
    match qs with
    | [] -> List.collect (ofExpr scope) results
    | Generate g :: rest ->
        ofGenerator scope g (Chains.leading rest)
        @ ofQualifiers (bindGenerator scope g) rest results
    | Condition c :: rest -> ofExpr scope c @ ofQualifiers scope rest results
    | (FromKnown p | FromPublished p) :: rest ->
        ofPattern scope "KNOWN" p @ ofQualifiers (bindPattern scope p) rest results

and private ofCall (scope: Scope) (f: Function, args: Expr list) : Entry list =
    let arguments = List.map (extent scope) args

    if not (scope.Functions.ContainsKey((f.Name, arguments))) then
        let inner =
            { scope with
                Locals = scope.Extents.Parameters(f, arguments)
                Updated = None
            }

        scope.Functions[(f.Name, arguments)] <- distinct (ofExpr inner f.Body)

    scope.Functions[(f.Name, arguments)]

/// A pattern after `keyword`: KNOWN, UNLESS, CITING or RETIRE.
and ofPattern (scope: Scope) (keyword: string) (p: Pattern) : Entry list =
    search scope keyword p
    :: List.collect (ofExpr (bindPattern scope p)) (Walk.patternExprs p)

let rec private ofCitation (scope: Scope) (citation: Citation) : Entry list =
    match citation with
    | CitePattern p -> ofPattern scope "CITING" p
    | CiteForall(generators, inner) ->
        ofQualifiers scope (List.map Generate generators) []
        @ ofCitation (List.fold bindGenerator scope generators) inner

let private updating (scope: Scope) (variable: string) : Scope =
    { scope with
        Updated = Some variable |> Option.filter (isShared scope >> not)
    }

let private ofAssignAt (scope: Scope) (span: Span) (v: Variable) (key: Expr) (value: Expr) : Entry list =
    let target: Expr = Build.at span v.Type (Variable v.Name)
    let inner = updating scope v.Name

    ofExpr scope key
    @ whole scope "hashes" key
    @ ofExpr inner value
    @ extension inner target target

/// The entries of a body. Like the generator, it skips assignments to ghost variables, and loops and IFs around nothing else.
let rec ofBody (scope: Scope) (body: Statement list) : Entry list =
    let variable (name: string) : Variable =
        scope.Node.Variables |> List.find (fun v -> v.Name = name)

    let rec isErased (s: Statement) : bool =
        match s.Node with
        | Assign(name, _)
        | AssignAt(name, _, _) -> (variable name).Ghost
        | If(_, yes, no) -> List.forall isErased (yes @ no)
        | ForEach(_, _, inner) -> List.forall isErased inner
        | _ -> false

    let ofStatement (scope: Scope) (s: Statement) : Entry list * Scope =
        let evaluated () : Entry list =
            List.collect (ofExpr scope) (Walk.statementExprs s)

        match s.Node with
        | LocalValue(b, value) -> evaluated (), bind scope b.Name value
        | Assign(name, value) -> ofExpr (updating scope name) value, scope
        | AssignAt(name, key, value) -> ofAssignAt scope s.Span (variable name) key value, scope
        | If(_, yes, no) -> evaluated () @ ofBody scope yes @ ofBody scope no, scope
        | ForEach(b, source, inner) ->
            ofSource scope source
            @ loop scope source None
            @ ofBody (bind scope b.Name source) inner,
            scope
        | PublishStatement p ->
            evaluated ()
            @ whole scope "encodes" p.Record
            @ List.collect (ofCitation scope) p.Citing,
            scope
        | Retire p -> ofPattern scope "RETIRE" p, scope
        | _ -> evaluated (), scope

    List.mapFold ofStatement scope (List.filter (isErased >> not) body)
    |> fst
    |> List.concat
