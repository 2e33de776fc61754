/// Which conditions of a MODEL's BOUNDs a new BOUND replaces. One that stays by mistake keeps the search narrower than its user thinks.
module internal Mommie.Core.Syntax.BoundChanges

open System.Text.RegularExpressions
open Mommie.Core.Syntax.Tree

/// The names through which a BOUND can read the state.
let variablesOf (program: Program) : Set<string> =
    set
        [
            for d in program.Declarations do
                match d with
                | Node node ->
                    for m in node.Members do
                        match m with
                        | Variable(_, _, name, _, _, _)
                        | Deadline(_, name, _, _)
                        | Output(name, _, _, _) -> name.Text
                        | _ -> ()
                | _ -> ()
        ]

let private reads (variables: Set<string>) (e: Expr) : Set<string> =
    Set.intersect
        variables
        (set
            [
                for word in Regex.Matches(Printer.printExpression e, @"[\w']+") -> word.Value
            ])

let rec private conjuncts (e: Expr) : Expr list =
    match e.Node with
    | Binary(BinaryOp.And, left, right) -> conjuncts left @ conjuncts right
    | _ -> [ e ]

/// Two conditions with the same limit are alike.
type private Limit =
    | Above of Expr
    | Below of Expr
    /// the text of any other condition, without its numbers
    | Shape of string

let private limitOf (variables: Set<string>) (condition: Expr) : Limit =
    let isMirrored (left: Expr) (right: Expr) : bool =
        (reads variables left).IsEmpty && not (reads variables right).IsEmpty

    match condition.Node with
    | Binary((BinaryOp.Less | BinaryOp.LessEqual), left, right) when isMirrored left right -> Below right
    | Binary((BinaryOp.Greater | BinaryOp.GreaterEqual | BinaryOp.Equal), left, right) when isMirrored left right ->
        Above right
    | Binary((BinaryOp.Less | BinaryOp.LessEqual | BinaryOp.Equal | BinaryOp.In | BinaryOp.SubsetEq), left, _) ->
        Above left
    | Binary((BinaryOp.Greater | BinaryOp.GreaterEqual), left, _) -> Below left
    | _ -> Shape(Regex.Replace(Regex.Replace(Printer.printExpression condition, @"(?<![\w'.])\d+", "0"), @"\s", ""))

/// What remains of a condition without the conjuncts that are like one of the given conditions.
let without (variables: Set<string>) (given: Expr list) (whole: Expr) : Expr option =
    let limits = given |> List.collect conjuncts |> List.map (limitOf variables)

    let rec rest (e: Expr) : Expr option =
        match e.Node with
        | Binary(BinaryOp.And, left, right) ->
            match rest left, rest right with
            | Some l, Some r ->
                Some
                    { e with
                        Node = Binary(BinaryOp.And, l, r)
                    }
            | l, r -> Option.orElse l r
        | _ when List.contains (limitOf variables e) limits -> None
        | _ -> Some e

    rest whole

/// The kept conditions that a given one may have been meant to replace, each with that one: they read a variable in common, and do not
/// just limit one value from both sides.
let doubtful (variables: Set<string>) (kept: ModelItem list) (given: ModelItem list) : (Expr * Expr) list =
    let conditions (items: ModelItem list) : Expr list =
        items
        |> List.collect (function
            | Bound(all, _) -> List.collect conjuncts all
            | _ -> [])

    let mayReplace (old: Expr) (condition: Expr) : bool =
        match limitOf variables old, limitOf variables condition with
        | Above a, Below b
        | Below a, Above b when a = b -> false
        | _ -> not (Set.intersect (reads variables old) (reads variables condition)).IsEmpty

    [
        for old in conditions kept do
            for condition in Option.toList (conditions given |> List.tryFind (mayReplace old)) -> old, condition
    ]
