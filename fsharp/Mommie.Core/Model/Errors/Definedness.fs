/// Well-definedness conditions, for expressions that are evaluated where the program would not evaluate them. TLC cannot recover from an
/// error, so it has to test in advance.
module internal Mommie.Core.Model.Definedness

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build

/// The failures that a condition must exclude.
type Counted = Expr -> ErrorKind -> bool

let private yes: Expr = truth true
let private no: Expr = truth false

let private all (conditions: Expr list) : Expr =
    match conditions |> List.filter (fun c -> c.Node <> yes.Node) with
    | [] -> yes
    | some when some |> List.exists (fun c -> c.Node = no.Node) -> no
    | some -> List.reduce (test BinaryOp.And) some

/// `around inner`, unless `inner` is TRUE.
let private within (around: Expr -> ExprNode) (inner: Expr) : Expr =
    if inner.Node = yes.Node then
        yes
    else
        make TBool (around inner)

let private implies (condition: Expr) : Expr -> Expr =
    within (fun inner -> Binary(BinaryOp.Implies, condition, inner))

/// That a map has as many keys as entries.
let private hasDistinctKeys (e: Expr) : Expr =
    let entry (key: Expr, value: Expr) : Expr = make TBottom (Tuple [ key; value ])

    let sameCount (keys: ExprNode) (entries: ExprNode) : Expr =
        test BinaryOp.Equal (countOf (make (TSet TBottom) keys)) (countOf (make (TSet TBottom) entries))

    match e.Node with
    | MapLiteral pairs -> sameCount (SetLiteral(List.map fst pairs)) (SetLiteral(List.map entry pairs))
    | MapComprehension(key, value, qs) ->
        sameCount (SetComprehension(key, qs)) (SetComprehension(entry (key, value), qs))
    | _ -> no

let private hasOneCandidate (e: Expr) : Expr =
    match e.Node with
    | Choose(g, body) ->
        let candidates = SetComprehension(local g.Binder, [ Generate g; Condition body ])
        test BinaryOp.Equal (countOf (make g.Source.Type candidates)) (integer 1L)
    | _ -> no

/// That no two keys of a map have the same value.
let private hasDistinctValues (map: Expr) : Expr =
    let key = named "sorted member" TBottom
    let keys = make (TSet TBottom) (BuiltinCall(Builtin.Domain, [ map ]))
    let value = make TBottom (MapAt(map, make TBottom (Local key.Name)))
    let values = SetComprehension(value, [ Generate { Binder = key; Source = keys } ])
    test BinaryOp.Equal (countOf (make (TSet TBottom) values)) (countOf keys)

/// That one key of the map has the extreme value.
let private hasSoleExtreme (e: Expr) : Expr =
    match e.Node with
    | BuiltinCall(Builtin.Choice extreme, ({ Type = TMap(item, key) } as map) :: orders) ->
        let members = make (TSet item) (BuiltinCall(Builtin.Domain, [ map ]))
        // The number exceeds those in the operand, so no name hides another.
        let number = Walk.boundNames (fun visitor -> Walk.expr visitor map) |> List.length

        let best, other =
            named $"extreme member{number}" item, named $"other member{number}" item

        let keyOf (b: Binder) : Expr = make key (MapAt(map, local b))

        let op =
            if extreme.IsGreatest then
                BinaryOp.GreaterEqual
            else
                BinaryOp.LessEqual

        let beats = make TBool (Keys.comparison op orders (keyOf best) (keyOf other))

        let beatsAll =
            Quantified(Quantifier.Forall, [ { Binder = other; Source = members } ], beats)

        hasOneCandidate (make item (Choose({ Binder = best; Source = members }, make TBool beatsAll)))
    | _ -> no

let private isOfItsCase (e: Expr) : Expr =
    match e.Node with
    | BuiltinCall(Builtin.CaseField(label, _), [ subject ]) ->
        make TBool (BuiltinCall(Builtin.IsCase label, [ subject ]))
    | _ -> no

/// That arithmetic stays within TLC's 32 bits, and so within 64.
let private cannotOverflow (e: Expr) : Expr =
    let below (limit: int64) (operand: Expr) : Expr list =
        match operand.Node with
        | IntLiteral n when -limit < n && n < limit -> []
        | _ ->
            [
                test BinaryOp.Greater operand (integer -limit)
                test BinaryOp.Less operand (integer limit)
            ]

    match e.Node with
    | Binary(BinaryOp.Multiply, _, _) -> all (List.collect (below (1L <<< 15)) (Walk.children e))
    | Binary _
    | Unary _ -> all (List.collect (below (1L <<< 30)) (Walk.children e))
    | _ -> no

/// That the node, whose parts are defined, does not fail in this way.
let private excludes (e: Expr) (kind: ErrorKind) : Expr =
    let operand (index: int) : Expr = (Walk.children e)[index]

    match kind with
    | ErrorKind.DivisionByZero -> test BinaryOp.NotEqual (operand 1) (integer 0L)
    | ErrorKind.MissingKey
    | ErrorKind.IndexOutOfRange ->
        test BinaryOp.In (operand 1) (make (TSet TBottom) (BuiltinCall(Builtin.Domain, [ operand 0 ])))
    | ErrorKind.ValueOfNil -> test BinaryOp.NotEqual (operand 0) (make TBottom Nil)
    | ErrorKind.EmptyExtremum -> test BinaryOp.NotEqual (operand 0) (make TBottom (SetLiteral []))
    | ErrorKind.DuplicateKey -> hasDistinctKeys e
    | ErrorKind.ChooseNotUnique -> hasOneCandidate e
    | ErrorKind.EqualSortKeys -> hasDistinctValues (operand 0)
    | ErrorKind.NoSoleExtreme -> hasSoleExtreme e
    | ErrorKind.OtherCase -> isOfItsCase e
    | ErrorKind.Overflow -> cannotOverflow e
    | ErrorKind.RangeTooLarge ->
        all
            [
                cannotOverflow e
                test BinaryOp.Less (make TInt (Binary(BinaryOp.Subtract, operand 1, operand 0))) (integer 1000L)
            ]
    // No condition is known.
    | ErrorKind.UnrecordedResult
    | ErrorKind.InvalidModel
    | ErrorKind.Misplaced
    | ErrorKind.EmptyQuorum
    | ErrorKind.NoSuchVariable
    | ErrorKind.OutsideUniverse
    | ErrorKind.EmptyUniverse
    | ErrorKind.OrderDependence
    | ErrorKind.RetiredStatement -> no

/// A condition that is always defined, and true only if the expression is defined. It may be false although the expression is: for a call of an
/// EXTERN, a pattern, or a quantifier that stops before an undefined case.
let rec condition (program: Program) (counts: Counted) (e: Expr) : Expr =
    if not (Failures.exists program counts e) then
        yes
    elif not (Failures.patternsOf e).IsEmpty then
        no
    else
        all (
            ofParts program counts e
            :: List.map (excludes e) (List.filter (counts e) (Failures.ofNode e))
        )

and private ofParts (program: Program) (counts: Counted) (e: Expr) : Expr =
    let go = condition program counts

    match e.Node with
    | Binary((BinaryOp.And | BinaryOp.Implies), a, b) -> all [ go a; implies a (go b) ]
    | Binary(BinaryOp.Or, a, b) -> all [ go a; implies (negation a) (go b) ]
    | IfThenElse(c, a, b) -> all [ go c; implies c (go a); implies (negation c) (go b) ]
    | Let(b, value, body) -> all [ go value; go body |> within (fun inner -> Let(b, value, inner)) ]
    | Quantified(_, generators, body) -> ofQualified program counts (List.map Generate generators) [ body ]
    | Choose(g, body) -> ofQualified program counts [ Generate g ] [ body ]
    | SetComprehension(item, qualifiers) -> ofQualified program counts qualifiers [ item ]
    | MapComprehension(key, value, qualifiers) -> ofQualified program counts qualifiers [ key; value ]
    // The other forms bind no name and evaluate all their parts.
    | _ ->
        let parts = Walk.children e

        all (
            List.map go parts
            @ (Failures.callee program e
               |> Option.toList
               |> List.map (ofBody program counts parts))
        )

and private ofQualified (program: Program) (counts: Counted) (qualifiers: Qualifier list) (heads: Expr list) : Expr =
    match qualifiers with
    | [] -> all (List.map (condition program counts) heads)
    | Generate g :: rest ->
        let each =
            ofQualified program counts rest heads
            |> within (fun inner -> Quantified(Quantifier.Forall, [ g ], inner))

        all [ condition program counts g.Source; each ]
    | Condition c :: rest ->
        all
            [
                condition program counts c
                implies c (ofQualified program counts rest heads)
            ]
    | (FromKnown _ | FromPublished _) :: _ -> no

/// The body is renamed, since its names may occur at the call too.
and private ofBody (program: Program) (counts: Counted) (args: Expr list) (f: Function) : Expr =
    let bindings, body = Inline.suffixed $" of {f.Name}" f args

    match condition program counts body with
    | { Node = BoolLiteral true } -> yes
    | defined -> Inline.lets defined (bindings, defined)

/// A weaker condition that cannot fail: true if the given one is true or undefined. None if only TRUE is known to be one.
let unlessFalse (program: Program) (counts: Counted) (e: Expr) : Expr option =
    let isDefined = condition program counts e

    if isDefined.Node = no.Node then
        None
    else
        Some(implies isDefined e)
