/// Comparisons of tuples, GREATEST and LEAST. A key becomes a `long` or a C# tuple of them, whose CompareTo is lexicographic.
module internal Mommie.Core.CSharp.Orders

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Environment

let private own (env: Env) (e: Expr) : CsExpr = env.Translate env e.Type e

let rec private isLookup (e: Expr) : bool =
    match e.Node with
    | Local _
    | Variable _ -> true
    | Field(inner, _, _)
    | TupleItem(inner, _) -> isLookup inner
    | _ -> false

/// The key, in which each principal is replaced by its position.
let rec private ranked (env: Env) (orders: Expr list) (key: Expr) : CsExpr =
    if orders.IsEmpty then
        own env key
    elif not key.Type.IsTTuple then
        own env (Keys.position orders.Head key)
    elif key.Node.IsTuple || isLookup key then
        TupleValue(Keys.integers orders key |> List.map (env.Translate env TInt))
    else
        let name = env.Context.Fresh("key", env.Depth)

        let body =
            ranked (bind "#key" (Value(Word name)) env) orders { key with Node = Local "#key" }

        call (Word(env.Context.Runtime "Let")) "In" [ own env key; Lambda([ name ], body) ]

/// `a sign b`. Both tuples are evaluated in full.
let comparison (env: Env) (sign: string) (orders: Expr list) (a: Expr) (b: Expr) : CsExpr =
    Infix(sign, call (ranked env orders a) "CompareTo" [ ranked env orders b ], Word "0")

/// GREATEST or LEAST of a map from members to their keys, in one pass that builds no map. `enumerated` translates a generator's source.
let choice (env: Env) (enumerated: Generator -> CsExpr) (extreme: Extreme) (orders: Expr list) (keys: Expr) : CsExpr =
    let among (members: CsExpr) (name: string) (key: CsExpr) : CsExpr =
        call
            (Word "global::Mommie.Runtime.Traversals")
            (if extreme.IsGreatest then "Greatest" else "Least")
            [ members; Lambda([ name ], key) ]

    match keys.Node, keys.Type with
    | MapComprehension({ Node = Local name }, key, [ Generate g ]), _ when name = g.Binder.Name ->
        among
            (enumerated g)
            (env.Context.Local name)
            (if DeadScopes.isDead g.Binder then
                 Word "0L"
             else
                 ranked env orders key)
    | _, TMap(_, key) ->
        let entry = env.Context.Fresh("entry", env.Depth)
        let inner = bind "#key" (Value(Member(Word entry, "Value"))) env
        Member(among (own env keys) entry (ranked inner orders (Build.make key (Local "#key"))), "Key")
    | _ -> env.Context.Unsupported(keys.Span, "a choice without keys")
