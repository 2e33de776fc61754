/// Renaming of binders and of the places that read them. `f` maps a name to its new name.
module Mommie.Core.Model.Rename

open Mommie.Core.Model.Tree

let expr (f: string -> string) : Expr -> Expr = Rewrite.expr (Rewrite.renaming f)

let rec statement (f: string -> string) (s: Statement) : Statement =
    let rules = Rewrite.renaming f
    Rewrite.statement rules (Rewrite.pattern rules) (List.map (statement f)) s
