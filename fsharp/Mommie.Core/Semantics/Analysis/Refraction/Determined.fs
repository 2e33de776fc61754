/// What is the same whenever the same instance of a transition fires, and what bodies assign.
/// *Determined* means: built from constants, ME and the names that make the instance (`Model.Tree.instanceBinders`).
module Mommie.Core.Semantics.Determined

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The names that make the instance.
let determinedNames (t: Transition) =
    instanceBinders t |> List.map _.Name |> Set.ofList

/// Names bound inside the expression itself (quantified names and the like) are determined by what they range over.
let rec private boundInside (e: Expr) : Set<string> =
    let own =
        match e.Node with
        | Quantified(_, gs, _) -> gs |> List.map _.Binder.Name
        | Choose(g, _) -> [ g.Binder.Name ]
        | Let(b, _, _) -> [ b.Name ]
        | SetComprehension(_, qs)
        | MapComprehension(_, _, qs) ->
            qs
            |> List.choose (fun q ->
                match q with
                | Generate g -> Some g.Binder.Name
                | Condition _
                | FromKnown _
                | FromPublished _ -> None)
        | _ -> []

    Set.unionMany (Set.ofList own :: (Walk.children e |> List.map boundInside))

/// Whether the value of the expression is the same whenever the same instance fires. `names` are the determined names, `variables` those with one value then.
/// Other variables, KNOWN, node FUNCTIONs (they may read either) and READS are not.
let determinedBeside (variables: Set<string>) (names: Set<string>) (e: Expr) =
    let bound = boundInside e

    Walk.all e
    |> Seq.forall (fun e ->
        match e.Node with
        | Local n -> names.Contains n || bound.Contains n
        | Variable v -> variables.Contains v
        | NodeVariable _
        | Issuer
        | Known _
        | Published _
        | CallNodeFunction _
        | CallReads _ -> false
        | SetComprehension(_, qs)
        | MapComprehension(_, _, qs) ->
            qs
            |> List.forall (fun q ->
                match q with
                | FromKnown _
                | FromPublished _ -> false
                | Generate _
                | Condition _ -> true)
        | _ -> true)

/// The same where no variable has one value.
let determined names e = determinedBeside Set.empty names e

/// Evaluation cannot fail, whatever the variables are.
let total (e: Expr) : bool = Failures.isTotal e

/// Whether the expression is the variable.
let isVariable v (e: Expr) =
    match e.Node with
    | Variable x -> x = v
    | _ -> false

/// The number, where the expression is one.
let intLiteral (e: Expr) =
    match e.Node with
    | IntLiteral i -> Some i
    | _ -> None

/// `v UNION e` or `e UNION v`: what is added.
let added v (e: Expr) =
    match e.Node with
    | Binary(BinaryOp.Union, a, b) when isVariable v a -> Some b
    | Binary(BinaryOp.Union, a, b) when isVariable v b -> Some a
    | _ -> None

/// What `pick` makes of the statements at top level, and then of the nested ones.
let private chooseByDepth (pick: Statement -> bool -> 'a option) (body: Statement list) : 'a list =
    let nested (s: Statement) : 'a list =
        match s.Node with
        | If _
        | ForEach _ ->
            Walk.statements [ s ]
            |> Seq.tail
            |> Seq.choose (fun inner -> pick inner false)
            |> List.ofSeq
        | _ -> []

    List.choose (fun s -> pick s true) body @ List.collect nested body

/// The right sides assigned to the variable in the body, with whether the assignment stands at top level (unconditional).
/// `m[k] <- e` is none of them: see `assignedAt`.
let assigned v (body: Statement list) =
    body
    |> chooseByDepth (fun s isTop ->
        match s.Node with
        | Assign(x, e) when x = v -> Some(e, isTop)
        | _ -> None)

/// The `m[k] <- e` of the body: key, value, and whether at top level.
let assignedAt v (body: Statement list) =
    body
    |> chooseByDepth (fun s isTop ->
        match s.Node with
        | AssignAt(x, k, e) when x = v -> Some(k, e, isTop)
        | _ -> None)

/// Every transition only ever adds to the set: `x <- x UNION ..`.
let onlyGrows (node: Node) v =
    node.Transitions
    |> List.forall (fun t -> assigned v t.Body |> List.forall (fun (e, _) -> (added v e).IsSome))

/// `v` or `v + k` with a literal k: a value that moves with v.
let private follows (e: Expr) =
    match e.Node with
    | Variable v
    | Binary(BinaryOp.Add, { Node = Variable v }, { Node = IntLiteral _ })
    | Binary(BinaryOp.Add, { Node = IntLiteral _ }, { Node = Variable v }) -> Some v
    | _ -> None

/// The equalities `determined value == Int variable` (or `== variable + k`) that the trigger demands: conjuncts of WHERE, `FOR x IN { v }`,
/// and `field == v` in a pattern with a record binder (the field is univalent, so part of the instance).
let joins (t: Transition) =
    let names = determinedNames t

    let fromWhere =
        t.Where
        |> Option.map Walk.conjuncts
        |> Option.defaultValue []
        |> List.choose (fun c ->
            match c.Node with
            | Binary(BinaryOp.Equal, a, b) ->
                match follows a, follows b with
                | Some v, _ when determined names b -> Some v
                | _, Some v when determined names a -> Some v
                | _ -> None
            | _ -> None)

    let fromPatterns =
        t.When
        |> List.filter (fun p -> p.Binder.IsSome)
        |> List.collect (fun p ->
            p.Fields
            |> List.choose (fun f ->
                match f with
                | Equals e -> follows e
                | _ -> None))

    let fromPicks =
        t.Picks
        |> List.choose (fun g ->
            match g.Source.Node with
            | SetLiteral [ e ] -> follows e
            | _ -> None)

    fromWhere @ fromPatterns @ fromPicks
