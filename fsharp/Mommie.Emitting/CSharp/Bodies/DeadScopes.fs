/// The scope of a name that has no values, such as `x` in `FORALL x IN {} : ...`. The type checker accepts any use of such a name,
/// and C# does not. The scope is never evaluated, so it is left out.
module internal Mommie.Core.CSharp.DeadScopes

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// Whether the name has no values.
let isDead (binder: Binder) : bool = binder.Type = TBottom

/// The items up to the first that binds such a name, and that name.
let private upToDead (binderOf: 'a -> Binder option) (items: 'a list) : ('a list * Expr) option =
    items
    |> List.indexed
    |> List.tryPick (fun (i, item) ->
        binderOf item
        |> Option.filter isDead
        |> Option.map (fun b -> List.take (i + 1) items, Build.at b.Span TBottom (Local b.Name)))

let private generated (qualifier: Qualifier) : Binder option =
    match qualifier with
    | Generate g -> Some g.Binder
    | _ -> None

/// The expression without the scope of such a name, if its outermost form binds one.
let prune (e: Expr) : Expr =
    let anything: Expr = Build.at e.Span TBool (BoolLiteral true)

    let pruned: ExprNode option =
        match e.Node with
        | Quantified(q, generators, _) ->
            upToDead (fun (g: Generator) -> Some g.Binder) generators
            |> Option.map (fun (live, _) -> Quantified(q, live, anything))
        | Choose(g, _) when isDead g.Binder -> Some(Choose(g, anything))
        | Let(b, value, _) -> upToDead Some [ b ] |> Option.map (fun (_, name) -> Let(b, value, name))
        | SetComprehension(_, qualifiers) ->
            upToDead generated qualifiers
            |> Option.map (fun (live, name) -> SetComprehension(name, live))
        | MapComprehension(_, _, qualifiers) ->
            upToDead generated qualifiers
            |> Option.map (fun (live, name) -> MapComprehension(name, name, live))
        | _ -> None

    pruned |> Option.fold (fun _ node -> { e with Node = node }) e

/// Whether a CITING ranges over no values, and so cites nothing.
let rec citesNothing (citation: Citation) : bool =
    match citation with
    | CitePattern _ -> false
    | CiteForall(generators, inner) -> generators |> List.exists (_.Binder >> isDead) || citesNothing inner
