/// The assignments to a SET or MAP variable that a running node carries out in place.
module internal Mommie.Core.CSharp.InPlace

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions

/// The lambda on the generator's name, if all other qualifiers are conditions.
let private filter (env: Env) (g: Generator) (rest: Qualifier list) : CsExpr option =
    let conditions: Expr list =
        rest
        |> List.choose (function
            | Condition c -> Some c
            | _ -> None)

    if conditions.Length = rest.Length then
        Some(Lambda([ env.Context.Local g.Binder.Name ], conditions |> List.map (translate env TBool) |> conjunction))
    else
        None

/// The method of the variable `name` that assigns `e` to it, and its argument.
let private update (env: Env) (name: string) (typ: Type) (e: Expr) : (string * CsExpr) option =
    let isSelf (x: Expr) : bool = x.Node = Variable name
    let isBound (g: Generator) (x: Expr) : bool = x.Node = Local g.Binder.Name

    let retain (g: Generator) (rest: Qualifier list) : (string * CsExpr) option =
        filter env g rest |> Option.map (fun condition -> "Retain", condition)

    match typ, e.Node with
    | TSet item, Binary(BinaryOp.Union, self, { Node = SetLiteral [ one ] }) when isSelf self ->
        Some("Add", translate env item one)
    | TSet item, Binary(BinaryOp.Minus, self, { Node = SetLiteral [ one ] }) when isSelf self ->
        Some("Remove", translate env item one)
    | TSet _, SetComprehension(head, Generate g :: rest) when isSelf g.Source && isBound g head -> retain g rest
    | TMap _, MapComprehension(key, { Node = MapAt(self, at) }, Generate g :: rest) ->
        match g.Source.Node with
        | BuiltinCall(Builtin.Domain, [ map ]) when isSelf map && isSelf self && isBound g key && isBound g at ->
            retain g rest
        | _ -> None
    | _ -> None

/// `name <- e` as an update in place, if it has such a form.
let assignment (env: Env) (name: string) (typ: Type) (e: Expr) : CsStatement option =
    ownerOf env name typ
    |> Option.bind (fun owner ->
        update env name typ e
        |> Option.map (fun (method, argument) -> Do(call owner method [ argument ])))
