/// Which conditions of a trigger can safely be evaluated for an instance that has fired.
///
/// A node never evaluates WHERE or UNLESS for such an instance, but a machine without `fired` does. So reduction *refraction* may only
/// drop `fired` if that evaluation cannot fail, or it would report an error that no run has.
module internal Mommie.Core.Semantics.Reevaluation

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Determined

/// Arithmetic on constants does not count, such as the size of a quorum.
let private counts (e: Expr) (kind: ErrorKind) : bool =
    if kind.IsEmptyQuorum then
        Failures.patternsOf e
        |> List.choose Failures.quorumSize
        |> List.exists (Reads.isClosed >> not)
    else
        not (kind.IsOverflow && Reads.isClosed e)

/// Whether evaluating the node evaluates all its children.
let private isStrict (e: Expr) : bool =
    match e.Node with
    | BuiltinCall(builtin, _) -> not builtin.IsGet
    | Unary _
    | Binary _
    | Field _
    | TupleItem _
    | MapAt _
    | SeqAt _
    | MakeRecord _
    | Tuple _
    | SetLiteral _
    | SeqLiteral _
    | CallFunction _
    | CallNodeFunction _
    | CallPure _ -> true
    | _ -> false

let private saysInDomain (key: Expr) (table: Expr) (fact: Expr) : bool =
    match fact.Node with
    | Binary(BinaryOp.In,
             k,
             {
                 Node = BuiltinCall(Builtin.Domain, [ m ])
             }) -> k = key && m = table
    | _ -> false

let private keepsKeys (node: Node) (table: Expr) : bool =
    match table.Node with
    | Variable m -> node.Transitions |> List.forall (fun t -> (assigned m t.Body).IsEmpty)
    | _ -> false

/// Whether the expression is defined whenever the `facts` are true. If it `wasEvaluated` in the firing, then so were its strict parts,
/// and those that the instance determines have the same value again.
let rec private staysDefined
    (program: Program, node: Node, names: Set<string> as context)
    (wasEvaluated: bool)
    (facts: Expr list)
    (e: Expr)
    : bool =
    let evaluated: Expr -> bool = staysDefined context wasEvaluated facts

    let skippable (more: Expr list) : Expr -> bool =
        staysDefined context false (more @ facts)

    match e.Node with
    | _ when wasEvaluated && determined names e -> true
    | Cases.Written _ when not (Failures.exists program counts e) -> true
    | Binary((BinaryOp.And | BinaryOp.Implies), a, b) -> evaluated a && skippable (Walk.conjuncts a) b
    | Binary(BinaryOp.Or, a, b) -> evaluated a && skippable [] b
    | IfThenElse(c, a, b) -> evaluated c && skippable (Walk.conjuncts c) a && skippable [] b
    | MapAt(table, key)
    | SeqAt(table, key) when List.exists (saysInDomain key table) facts -> true
    | MapAt(table, key) when wasEvaluated && determined names key && keepsKeys node table -> true
    | _ ->
        not (List.exists (counts e) (Failures.ofNode e))
        && not (
            Failures.callee program e
            |> Option.exists (_.Body >> Failures.exists program counts)
        )
        && List.forall (if isStrict e then evaluated else skippable []) (Walk.children e)

/// The transition with only the leading conjuncts of its WHERE that stay defined, and whether its whole WHERE and UNLESS do.
let safePart (program: Program) (node: Node) (t: Transition) : Transition * bool =
    let conjuncts = t.Where |> Option.toList |> List.collect Walk.conjuncts

    // All of them were true in the firing, and each is evaluated only if those before it are true now.
    let safe =
        List.indexed conjuncts
        |> List.takeWhile (fun (i, c) -> staysDefined (program, node, determinedNames t) true (List.take i conjuncts) c)
        |> List.map snd

    let both (a: Expr) (b: Expr) : Expr =
        { a with
            Node = Binary(BinaryOp.And, a, b)
        }

    let isSafe (p: Pattern) : bool =
        not (Failures.exists program counts (Build.make Types.TBool (Known p)))

    { t with
        Where = if safe.IsEmpty then None else Some(List.reduce both safe)
    },
    safe.Length = conjuncts.Length && Option.forall isSafe t.Unless
