/// A comparison of tuples of integers, for the parts of a deployment that know only comparisons of integers.
module internal Mommie.Proof.Lexicographic

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// `(a, b) <= (c, d)` as `a < c || (a == c && b <= d)`. The two agree wherever the first is defined.
let expanded (op: BinaryOp) (left: Expr) (right: Expr) : Expr =
    let strict =
        if op.IsLess || op.IsLessEqual then
            BinaryOp.Less
        else
            BinaryOp.Greater

    let rec compare (pairs: (Expr * Expr) list) : Expr =
        match pairs with
        | [] -> Build.truth (op <> strict)
        | [ a, b ] -> Build.test op a b
        | (a, b) :: rest ->
            Build.test
                BinaryOp.Or
                (Build.test strict a b)
                (Build.test BinaryOp.And (Build.test BinaryOp.Equal a b) (compare rest))

    compare (List.zip (Mommie.Core.Model.Keys.integers [] left) (Mommie.Core.Model.Keys.integers [] right))
