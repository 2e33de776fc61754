/// The ways through a program's bodies.
module internal Mommie.Checking.Branches

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// The bodies of a node, by role and transition, or None for INIT.
let bodiesOf (node: Node) : ((string * string option) * Statement list) list =
    [
        for init in Option.toList node.Init do
            (node.Role, None), init
        for t in node.Transitions do
            (node.Role, Some t.Name), t.Body
    ]

let evaluatedBy (s: Statement) : Expr seq =
    Walk.statementExprs s |> Seq.collect Walk.all

/// The expressions that a body evaluates, subexpressions included.
let expressions (body: Statement list) : Expr[] =
    Walk.statements body |> Seq.collect evaluatedBy |> Array.ofSeq

/// A way through a body.
type Branch =
    {
        /// the condition, or the collection of a FOREACH, by its number
        Expression: int
        /// whether it is TRUE, or not empty
        IsEntered: bool
        Span: Span
        Description: string
    }

/// Both ways of each IF, statement or expression, and the way into each FOREACH.
let branches (body: Statement list) : Branch list =
    let all = expressions body

    let branch (e: Expr) (isEntered: bool) (name: string) : Branch =
        {
            Expression = all |> Array.findIndex (fun other -> obj.ReferenceEquals(other, e))
            IsEntered = isEntered
            Span = e.Span
            Description = name
        }

    let both (condition: Expr) : Branch list =
        [
            branch condition true "the branch for TRUE"
            branch condition false "the branch for FALSE"
        ]

    [
        for s in Walk.statements body do
            match s.Node with
            | If(condition, _, _) -> yield! both condition
            | ForEach(_, source, _) -> branch source true "the body of this FOREACH"
            | _ -> ()
        for e in all do
            match e.Node with
            | IfThenElse(condition, _, _) -> yield! both condition
            | _ -> ()
    ]
