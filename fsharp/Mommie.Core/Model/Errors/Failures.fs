/// Where evaluation can fail: the one list of the language's partial operations. The answers are syntactic, and err towards failure.
module Mommie.Core.Model.Failures

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree

let private isLiteral (e: Expr) : bool =
    let node = e.Node

    node.IsIntLiteral
    || node.IsStringLiteral
    || node.IsBoolLiteral
    || node.IsEnumMember
    || node.IsPrincipalAtom
    || node.IsOpaqueAtom

let private isIntLiteral (test: int64 -> bool) (e: Expr) : bool =
    match e.Node with
    | IntLiteral n -> test n
    | _ -> false

let private unless (isSafe: bool) (kind: ErrorKind) : ErrorKind list = if isSafe then [] else [ kind ]

let private areDistinct (keys: Expr list) : bool =
    keys.Length <= 1
    || List.forall isLiteral keys
       && (keys |> List.distinctBy _.Node).Length = keys.Length

/// Whether a comprehension yields each key once: the key is the name of its only generator.
let private isInjective (key: Expr) (qualifiers: Qualifier list) : bool =
    match qualifiers with
    | Generate g :: rest -> key.Node = Local g.Binder.Name && rest |> List.forall _.IsCondition
    | (Condition _ | FromKnown _ | FromPublished _) :: _
    | [] -> false

/// The size of the pattern's quorum, if it has one. With weights, that is not a number of issuers.
let quorumSize (p: Pattern) : Expr option =
    match p.Issuer with
    | AtLeast(_, _, (Threshold.Members size | Threshold.Weight(size, _)))
    | ExactlyMany(_, _, size) -> Some size
    | AnyIssuer
    | ThePrincipal _
    | OneOf _
    | AllOf _ -> None

/// How matching can fail although the pattern's expressions are defined.
let ofPattern (p: Pattern) : ErrorKind list =
    unless (quorumSize p |> Option.forall (isIntLiteral (fun n -> n > 0L))) ErrorKind.EmptyQuorum

let private qualifierPatterns (qualifiers: Qualifier list) : Pattern list =
    qualifiers
    |> List.choose (fun q ->
        match q with
        | FromKnown p
        | FromPublished p -> Some p
        | Generate _
        | Condition _ -> None)

/// The patterns that the node itself matches.
let patternsOf (e: Expr) : Pattern list =
    match e.Node with
    | Known p
    | Published p -> [ p ]
    | SetComprehension(_, qualifiers)
    | MapComprehension(_, _, qualifiers) -> qualifierPatterns qualifiers
    | _ -> []

let private ofOperator (op: BinaryOp) (right: Expr) : ErrorKind list =
    let byZero = unless (isIntLiteral ((<>) 0L) right) ErrorKind.DivisionByZero

    match op with
    | BinaryOp.Add
    | BinaryOp.Subtract
    | BinaryOp.Multiply -> [ ErrorKind.Overflow ]
    | BinaryOp.Divide -> byZero @ [ ErrorKind.Overflow ]
    | BinaryOp.Modulo -> byZero
    | BinaryOp.Range -> [ ErrorKind.RangeTooLarge ]
    | BinaryOp.LeadsTo -> [ ErrorKind.Misplaced ]
    | BinaryOp.Implies
    | BinaryOp.Or
    | BinaryOp.And
    | BinaryOp.Equal
    | BinaryOp.NotEqual
    | BinaryOp.Less
    | BinaryOp.LessEqual
    | BinaryOp.Greater
    | BinaryOp.GreaterEqual
    | BinaryOp.In
    | BinaryOp.SubsetEq
    | BinaryOp.Extends
    | BinaryOp.Union
    | BinaryOp.Intersect
    | BinaryOp.Minus -> []

/// How the node can fail although its subexpressions, and the body of a FUNCTION that it calls, are defined.
let ofNode (e: Expr) : ErrorKind list =
    match e.Node with
    | IntLiteral _
    | StringLiteral _
    | BoolLiteral _
    | Nil
    | EnumMember _
    | Me
    | Issuer
    | NoOneSet
    | AnyoneSet
    | RoleSet _
    | Constant _
    | PrincipalAtom _
    | OpaqueAtom _
    | Local _
    | Variable _
    | CallFunction _
    | CallNodeFunction _
    | MakeRecord _
    | Unary(UnaryOp.Not, _)
    | Quantified _
    | Let _
    | IfThenElse _
    | Field _
    | TupleItem _
    | With _
    | Tuple _
    | SetLiteral _
    | SeqLiteral _ -> []
    | NodeVariable _ -> [ ErrorKind.NoSuchVariable ]
    | CallPure _ -> [ ErrorKind.OutsideUniverse; ErrorKind.UnrecordedResult ]
    | CallReads _ -> [ ErrorKind.EmptyUniverse ]
    | BuiltinCall(builtin, _) -> (BuiltinTable.row builtin).Failures
    | Unary(UnaryOp.Negate, _) -> [ ErrorKind.Overflow ]
    | Binary(op, _, right) -> ofOperator op right
    | Choose _ -> [ ErrorKind.ChooseNotUnique ]
    | Always _
    | Eventually _
    | LeadsTo _ -> [ ErrorKind.Misplaced ]
    | MapAt _ -> [ ErrorKind.MissingKey ]
    | SeqAt _ -> [ ErrorKind.IndexOutOfRange ]
    | MapLiteral pairs -> unless (areDistinct (List.map fst pairs)) ErrorKind.DuplicateKey
    | MapComprehension(key, _, qualifiers) ->
        unless (isInjective key qualifiers) ErrorKind.DuplicateKey
        @ List.collect ofPattern (patternsOf e)
    | SetComprehension _
    | Known _
    | Published _ -> List.collect ofPattern (patternsOf e)

/// The same for a node of the given expression, whose MATCHes protect the fields that they read.
let within (whole: Expr) : Expr -> ErrorKind list =
    let guarded = lazy Cases.guarded whole

    fun e ->
        match ofNode e with
        | [ ErrorKind.OtherCase ] when guarded.Value.Contains e -> []
        | kinds -> kinds

/// The FUNCTION that the node calls.
let callee (program: Program) (e: Expr) : Function option =
    match e.Node with
    | CallFunction(name, _) -> program.TryFindFunction name
    | CallNodeFunction(role, name, _) -> program.TryFindNode role |> Option.bind _.TryFindFunction(name)
    | _ -> None

/// Whether the expression, or a FUNCTION that it reaches, has a failure condition that counts.
let exists (program: Program) (counts: Expr -> ErrorKind -> bool) (e: Expr) : bool =
    let opened = HashSet<Function>(HashIdentity.Reference)

    let rec fails (whole: Expr) : bool =
        let failuresOf = within whole

        whole
        |> Walk.exists (fun e ->
            List.exists (counts e) (failuresOf e)
            || callee program e |> Option.exists (fun f -> opened.Add f && fails f.Body))

    fails e

/// Two deliberate differences from `exists`. A FUNCTION is not opened. A remainder counts like other arithmetic even if its divisor is a
/// literal, so that no released program changes its state space or its firing order.
let private isAssumedPartial (e: Expr) : bool =
    match e.Node with
    | CallFunction _
    | CallNodeFunction _
    | Binary(BinaryOp.Modulo, _, _) -> true
    | _ -> false

/// Whether the expression is defined in every state of every program.
let isTotal (e: Expr) : bool =
    let failuresOf = within e
    not (Walk.exists (fun part -> isAssumedPartial part || not (failuresOf part).IsEmpty) e)

/// Whether matching the pattern is defined in every state of every program.
let isTotalPattern (p: Pattern) : bool =
    (ofPattern p).IsEmpty && List.forall isTotal (Walk.patternExprs p)
