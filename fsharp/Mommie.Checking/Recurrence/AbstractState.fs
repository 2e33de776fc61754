/// Abstract interpretation of one node: its flags, phases, small counters, and whether its collections are empty.
/// It serves warnings only and is no sound abstraction: no verdict may depend on it.
module internal Mommie.Checking.Recurrence.AbstractState

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

[<RequireQualifiedAccess>]
type Abstract =
    | Flag of bool
    | Number of int64
    /// a counter that has passed `largestCount`
    | Large
    /// an enum member, a string, or a CONST that names a principal or an opaque value
    | Symbol of string
    /// NIL or an empty collection
    | Empty
    /// differs from every literal, as `SOME(x)` does from NIL
    | Other
    | Unknown

/// The variables that are tracked; all others are unknown.
type State = Map<string, Abstract>

let private largestCount: int64 = 8L
let private yes: Abstract = Abstract.Flag true
let private no: Abstract = Abstract.Flag false

let private negate (a: Abstract) : Abstract =
    match a with
    | Abstract.Flag b -> Abstract.Flag(not b)
    | _ -> Abstract.Unknown

let private both (a: Abstract) (b: Abstract) : Abstract =
    if a = no || b = no then no
    elif a = yes && b = yes then yes
    else Abstract.Unknown

let private less (a: Abstract) (b: Abstract) : Abstract =
    match a, b with
    | Abstract.Number x, Abstract.Number y -> Abstract.Flag(x < y)
    | Abstract.Number x, Abstract.Large when x <= largestCount -> yes
    | Abstract.Large, Abstract.Number y when y <= largestCount -> no
    | _ -> Abstract.Unknown

let private equal (a: Abstract) (b: Abstract) : Abstract =
    match a, b with
    | Abstract.Unknown, _
    | _, Abstract.Unknown
    | Abstract.Other, Abstract.Other -> Abstract.Unknown
    | Abstract.Large, _
    | _, Abstract.Large -> both (negate (less a b)) (negate (less b a))
    | _ -> Abstract.Flag((a = b))

let private add (a: Abstract) (b: Abstract) : Abstract =
    match a, b with
    | Abstract.Number x, Abstract.Number y when x + y > largestCount -> Abstract.Large
    | Abstract.Number x, Abstract.Number y when x + y >= -largestCount -> Abstract.Number(x + y)
    | Abstract.Large, Abstract.Number k
    | Abstract.Number k, Abstract.Large when k >= 0L -> Abstract.Large
    | _ -> Abstract.Unknown

let private binary (op: BinaryOp) (a: Abstract) (b: Abstract) : Abstract =
    match op, b with
    | BinaryOp.And, _ -> both a b
    | BinaryOp.Or, _ -> negate (both (negate a) (negate b))
    | BinaryOp.Implies, _ -> negate (both a (negate b))
    | BinaryOp.Equal, _ -> equal a b
    | BinaryOp.NotEqual, _ -> negate (equal a b)
    | BinaryOp.Less, _ -> less a b
    | BinaryOp.Greater, _ -> less b a
    | BinaryOp.LessEqual, _ -> negate (less b a)
    | BinaryOp.GreaterEqual, _ -> negate (less a b)
    | BinaryOp.Add, _ -> add a b
    | BinaryOp.Subtract, Abstract.Number k -> add a (Abstract.Number(-k))
    | BinaryOp.Union, _ when a = Abstract.Other || b = Abstract.Other -> Abstract.Other
    | BinaryOp.In, Abstract.Empty -> no
    | _ -> Abstract.Unknown

let rec evaluate (node: Node) (state: State) (e: Expr) : Abstract =
    let value = evaluate node state

    match e.Node with
    | BoolLiteral b -> Abstract.Flag b
    | IntLiteral n -> Abstract.Number n
    | Unary(UnaryOp.Negate, { Node = IntLiteral n }) -> Abstract.Number(-n)
    | EnumMember(_, name)
    | StringLiteral name -> Abstract.Symbol name
    | Constant name when e.Type.IsTRole || e.Type.IsTOpaque -> Abstract.Symbol name
    | Nil
    | SetLiteral []
    | SeqLiteral []
    | MapLiteral [] -> Abstract.Empty
    | SetLiteral _
    | SeqLiteral _
    | MapLiteral _
    | BuiltinCall((Builtin.Some | Builtin.Append | Builtin.MakeCase _), _) -> Abstract.Other
    | BuiltinCall(Builtin.IsCase _, [ subject ]) when (value subject).IsSymbol -> no
    | Mommie.Core.Model.Cases.Written _ & IfThenElse(test, a, b) when (value test).IsFlag ->
        value (if value test = yes then a else b)
    | Variable v -> state.TryFind v |> Option.defaultValue Abstract.Unknown
    | CallNodeFunction(_, name, _) -> value (node.FindFunction name).Body
    | BuiltinCall(Builtin.Domain, [ map ]) -> value map
    | BuiltinCall((Builtin.Count | Builtin.Len), [ items ]) when value items = Abstract.Empty -> Abstract.Number 0L
    // Compared with 0 or 1, all lengths above 1 are alike.
    | Binary(op,
             {
                 Node = BuiltinCall((Builtin.Count | Builtin.Len), [ items ])
             },
             { Node = IntLiteral n }) when e.Type = TBool && n <= 1L && value items = Abstract.Other ->
        let ofLength (length: int64) : Abstract =
            binary op (Abstract.Number length) (Abstract.Number n)

        if ofLength 1L = ofLength 2L then
            ofLength 1L
        else
            Abstract.Unknown
    | Binary(BinaryOp.In, item, { Node = SetLiteral items }) ->
        items
        |> List.map (value >> equal (value item))
        |> List.fold (binary BinaryOp.Or) no
    | Unary(UnaryOp.Not, a) -> negate (value a)
    | Binary(op, a, b) -> binary op (value a) (value b)
    | _ -> Abstract.Unknown

/// Whether the transition's WHERE may hold.
let mayFire (node: Node) (state: State) (t: Transition) : bool =
    t.Where |> Option.forall (fun guard -> evaluate node state guard <> no)

let private mostBranches: int = 32

let private branches (node: Node) (state: State) (condition: Expr) (a: 'a) (b: 'a) : 'a list =
    match evaluate node state condition with
    | Abstract.Flag taken -> [ (if taken then a else b) ]
    | _ -> [ a; b ]

/// The states after a body. A variable that is assigned an unknown value becomes what `unknown` gives for its type.
let rec execute (node: Node) (unknown: Type -> Abstract) (body: Statement list) (before: State) : State list =
    let rec values (state: State) (e: Expr) : Abstract list =
        match e.Node, evaluate node state e with
        | IfThenElse(condition, a, b), _ -> branches node state condition a b |> List.collect (values state)
        | _, Abstract.Unknown when e.Type = TBool -> [ yes; no ]
        | _, Abstract.Unknown -> [ unknown e.Type ]
        | _, known -> [ known ]

    let step (s: Statement) (state: State) : State list =
        match s.Node with
        | Assign(v, e) when state.ContainsKey v -> values state e |> List.map (fun value -> state.Add(v, value))
        | AssignAt(v, _, _) when state.ContainsKey v -> [ state.Add(v, Abstract.Other) ]
        | If(condition, a, b) ->
            branches node state condition a b
            |> List.collect (fun branch -> execute node unknown branch state)
        | ForEach(_, _, inner) -> state :: execute node unknown inner state
        | _ -> [ state ]

    ([ before ], body)
    ||> List.fold (fun states s -> states |> List.collect (step s) |> List.distinct |> List.truncate mostBranches)
