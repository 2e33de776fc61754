/// The normal form of expressions that the growth analysis works on: FUNCTIONs and LETs are inlined, and whatever it cannot
/// reason about becomes an unknown, a local name that no program can spell.
module internal Mommie.Core.Semantics.Growth.Inlining

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build

/// What names stand for. One that is not listed stands for itself.
type Scope =
    {
        Names: Map<string, Expr>
        Variables: Map<string, Expr>
        Issuer: Expr option
        /// expressions in normal form, and what replaces each
        Rewrites: (Expr * Expr) list
        /// how many calls have been inlined around the expression
        Depth: int
    }

    member this.Bind(name: string, value: Expr) : Scope =
        { this with
            Names = this.Names.Add(name, value)
        }

let topLevel: Scope =
    {
        Names = Map.empty
        Variables = Map.empty
        Issuer = None
        Rewrites = []
        Depth = 0
    }

/// The negation of a condition, with a comparison flipped.
let negate (e: Expr) : Expr =
    match e.Node with
    | Unary(UnaryOp.Not, inner) -> inner
    | Binary(BinaryOp.Equal, a, b) -> test BinaryOp.NotEqual a b
    | Binary(BinaryOp.NotEqual, a, b) -> test BinaryOp.Equal a b
    | Binary(BinaryOp.Less, a, b) -> test BinaryOp.GreaterEqual a b
    | Binary(BinaryOp.LessEqual, a, b) -> test BinaryOp.Greater a b
    | Binary(BinaryOp.Greater, a, b) -> test BinaryOp.LessEqual a b
    | Binary(BinaryOp.GreaterEqual, a, b) -> test BinaryOp.Less a b
    | _ -> negation e

/// The node's variables that an expression in normal form reads.
let variablesOf (e: Expr) : Set<string> =
    Reads.variables (Reads.through [] [ e ])

/// Whether an expression has one value throughout a node's life.
let isConstant (e: Expr) : bool =
    Mommie.Core.Semantics.Determined.determined Set.empty e

/// The variables that statements assign, as a whole or by key.
let assignedBy (body: Statement list) : Set<string> =
    set
        [
            for s in Walk.statements body do
                match s.Node with
                | Assign(name, _)
                | AssignAt(name, _, _) -> name
                | _ -> ()
        ]

/// Sets and maps of the form `{ .. | x IN S, conditions }` that keep x as their member or key.
let (|Filter|_|) (e: Expr) : (Generator * Expr list * Expr option) option =
    let condition (q: Qualifier) =
        match q with
        | Condition c -> Some c
        | _ -> None

    let shape (key: string) (g: Generator) (rest: Qualifier list) (value: Expr option) =
        let conditions = List.choose condition rest

        if key = g.Binder.Name && conditions.Length = rest.Length then
            Some(g, conditions, value)
        else
            None

    match e.Node with
    | SetComprehension({ Node = Local key }, Generate g :: rest) -> shape key g rest None
    | MapComprehension({ Node = Local key }, value, Generate g :: rest) -> shape key g rest (Some value)
    | _ -> None

let private perMember: string = "#member"

/// Whether the name is that of an unknown inside a `Filter`, which has a value of its own for each member.
let isPerMember (name: string) : bool =
    name.StartsWith(perMember, System.StringComparison.Ordinal)

// Inlining could otherwise be exponential.
let private maxDepth: int = 5
let private maxSize: int = 200

/// What is left of a budget after one unit for each part of an expression.
let rec private spend (budget: int) (e: Expr) : int =
    if budget = 0 then
        0
    else
        List.fold spend (budget - 1) (Walk.children e)

/// Normalises the expressions of one node.
type Inliner(program: Program, node: Node) =
    let mutable unknowns = 0
    let mutable enclosingFilters: int = 0

    let unknownName () : string =
        unknowns <- unknowns + 1
        (if enclosingFilters > 0 then perMember else "#") + string<int> unknowns

    let unknown (typ: Type) : Expr = make typ (Local(unknownName ()))

    let limited (e: Expr) : Expr =
        if spend maxSize e > 0 then e else unknown e.Type

    let field (record: Expr) (name: string) (typ: Type) : Expr =
        let names =
            match record.Type with
            | TRecord r -> program.FieldsOf r |> List.map _.Name
            | TPart(_, fields) -> fields
            | _ -> []

        match record.Node, List.tryFindIndex ((=) name) names with
        | _, None -> unknown typ
        | (MakeRecord(_, parts) | Tuple parts), Some index -> parts[index]
        | _, Some index -> make typ (Field(record, name, index))

    let item (tuple: Expr) (n: int) (typ: Type) : Expr =
        match tuple.Node with
        | Tuple parts -> parts[n - 1]
        | _ -> make typ (TupleItem(tuple, n))

    let rec normalise (scope: Scope) (e: Expr) : Expr =
        match scope.Rewrites |> List.tryFind (fun (from, _) -> from = e) with
        | Some(_, replacement) -> replacement
        | None -> rebuild scope e

    and rebuild (scope: Scope) (e: Expr) : Expr =
        let one = normalise scope
        let rebuilt (form: ExprNode) = { e with Node = form }

        match e, e.Node with
        | _, Local name -> scope.Names.TryFind name |> Option.defaultValue e
        | _, Variable name -> scope.Variables.TryFind name |> Option.defaultValue e
        | _, Issuer -> scope.Issuer |> Option.defaultValue e
        | _, (IntLiteral _ | StringLiteral _ | BoolLiteral _ | Nil | EnumMember _ | Me | RoleSet _ | Constant _) -> e
        | _, CallFunction(name, args) -> call scope program.Functions name args e.Type
        | _, CallNodeFunction(_, name, args) -> call scope node.Functions name args e.Type
        | _, Let(b, value, body) -> normalise (scope.Bind(b.Name, limited (one value))) body
        | _, Field(record, name, _) -> field (one record) name e.Type
        | _, TupleItem(tuple, n) -> item (one tuple) n e.Type
        | _, MakeRecord(name, args) -> rebuilt (MakeRecord(name, List.map one args))
        | _, BuiltinCall(builtin, args) -> rebuilt (BuiltinCall(builtin, List.map one args))
        | _, Tuple items -> rebuilt (Tuple(List.map one items))
        | _, SetLiteral items -> rebuilt (SetLiteral(List.map one items))
        | _, MapLiteral [] -> e
        | _, Unary(op, a) -> rebuilt (Unary(op, one a))
        | _, Binary(op, a, b) -> rebuilt (Binary(op, one a, one b))
        | _, IfThenElse(c, a, b) -> rebuilt (IfThenElse(one c, one a, one b))
        | _, MapAt(map, key) -> rebuilt (MapAt(one map, one key))
        | _, SeqAt(items, index) -> rebuilt (SeqAt(one items, one index))
        | Filter(g, conditions, value), _ -> rebuilt (filter scope g conditions value)
        | _ -> unknown e.Type

    and call (scope: Scope) (functions: Function list) (name: string) (args: Expr list) (result: Type) : Expr =
        match functions |> List.tryFind (fun f -> f.Name = name) with
        | Some f when scope.Depth < maxDepth -> limited (normalise (enter scope f args) f.Body)
        | _ -> unknown result

    and enter (scope: Scope) (f: Function) (args: Expr list) : Scope =
        let bind (p: Binder) (arg: Expr) = p.Name, limited (normalise scope arg)

        { scope with
            Names = Map(List.map2 bind f.Parameters args)
            Depth = scope.Depth + 1
        }

    and filter (scope: Scope) (g: Generator) (conditions: Expr list) (value: Expr option) : ExprNode =
        let binder = { g.Binder with Name = unknownName () }
        let key = local binder

        let inside (part: Expr) : Expr =
            enclosingFilters <- enclosingFilters + 1
            let normal = normalise (scope.Bind(g.Binder.Name, key)) part
            enclosingFilters <- enclosingFilters - 1
            normal

        let source = normalise scope g.Source

        let qualifiers =
            Generate { Binder = binder; Source = source }
            :: List.map (inside >> Condition) conditions

        match value with
        | Some v -> MapComprehension(key, inside v, qualifiers)
        | None -> SetComprehension(key, qualifiers)

    member _.Program: Program = program

    member _.Node: Node = node

    /// A field of a record, or of its univalent part, in normal form.
    member _.Field(record: Expr, f: Binder) : Expr = field record f.Name f.Type

    /// A value about which nothing is known.
    member _.Unknown(typ: Type) : Expr = unknown typ

    member _.Normalise(scope: Scope, e: Expr) : Expr = normalise scope e

    /// The normal form of a value that is given a name, and so may be copied.
    member _.Named(scope: Scope, e: Expr) : Expr = limited (normalise scope e)

    /// The scope of the body of a FUNCTION that is called with these arguments.
    member _.Enter(scope: Scope, f: Function, args: Expr list) : Scope = enter scope f args
