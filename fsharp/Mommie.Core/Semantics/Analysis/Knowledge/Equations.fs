/// What a condition fixes: the values that it requires to equal, or to be among, other values.
module internal Mommie.Core.Semantics.Equations

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// A value, and the expressions of which one contains it.
type Equation = Expr * Expr list

[<Sealed>]
type Finder(program: Program, model: Model) =
    let bodies = Dictionary<Function * bool, Equation list>()

    /// A term fixes its arguments. An EXTERN that the MODEL defines, or whose results it lists, may map many to one.
    let rec parts (e: Expr) : Expr list =
        match e.Node with
        | CallPure(name, arguments) when Learnable.isTotal program model name -> List.collect parts arguments
        | MakeRecord(_, items)
        | Tuple items
        | BuiltinCall((Builtin.Digest | Builtin.Some | Builtin.MakeCase _), items) -> List.collect parts items
        | _ -> [ e ]

    let within (value: Expr) (other: Expr) : Equation list =
        [ for part in parts value -> part, [ other ] ]

    /// The equations that hold if the condition has this truth value.
    member this.Of(truth: bool, condition: Expr) : Equation list =
        match condition.Node, truth, Learnable.callee program model condition with
        | Unary(UnaryOp.Not, inner), _, _ -> this.Of(not truth, inner)
        | Binary(BinaryOp.And, a, b), true, _
        | Binary(BinaryOp.Or, a, b), false, _ -> List.distinct (this.Of(truth, a) @ this.Of(truth, b))
        | Binary((BinaryOp.And | BinaryOp.Or), a, b), _, _ ->
            [
                for (left, these), (right, those) in List.allPairs (this.Of(truth, a)) (this.Of(truth, b)) do
                    if left = right then
                        left, List.distinct (these @ those)
            ]
            |> List.distinctBy fst
        | Binary(BinaryOp.Equal, a, b), true, _
        | Binary(BinaryOp.NotEqual, a, b), false, _ -> within a b @ within b a
        | Binary((BinaryOp.In | BinaryOp.SubsetEq), a, b), true, _ -> within a b
        | _, _, Some f ->
            let arguments =
                Map
                    [
                        for p, argument in List.zip f.Parameters (Walk.children condition) -> p.Name, argument
                    ]

            let substitute: Expr -> Expr =
                Rewrite.expr (
                    Rewrite.replacing (fun part ->
                        match part.Node with
                        | Local name -> arguments.TryFind name
                        | _ -> None)
                )

            if not (bodies.ContainsKey(f, truth)) then
                bodies[(f, truth)] <- this.Of(truth, f.Body)

            [
                for value, others in bodies[(f, truth)] do
                    for part in parts (substitute value) -> part, List.map substitute others
            ]
        | _ -> []
