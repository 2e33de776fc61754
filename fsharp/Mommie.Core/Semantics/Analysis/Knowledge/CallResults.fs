/// Builds expressions for the sets of results that the EXTERN calls inside other expressions return.
///
/// Such a set never raises an evaluation error of its own. It either repeats part of an evaluation that takes place anyway, or it
/// tests first that the arguments are defined.
module internal Mommie.Core.Semantics.CallResults

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

let private at (span: Span) (t: Type) (node: ExprNode) : Expr = { Node = node; Type = t; Span = span }

let private test (op: BinaryOp) (a: Expr) (b: Expr) : Expr = at a.Span TBool (Binary(op, a, b))

/// The union of sets of one type, if there are any.
let unionOf (sets: Expr list) : Expr option =
    match sets with
    | [] -> None
    | _ -> Some(List.reduce (fun a b -> at a.Span a.Type (Binary(BinaryOp.Union, a, b))) sets)

let private onlyIf (condition: Expr) (sets: Expr list) : Expr list =
    [
        for s in Option.toList (unionOf sets) ->
            at s.Span s.Type (IfThenElse(condition, s, at s.Span s.Type (SetLiteral [])))
    ]

let private unless (condition: Expr) : Expr list -> Expr list =
    onlyIf (at condition.Span TBool (Unary(UnaryOp.Not, condition)))

let private given (name: Binder) (value: Expr) (sets: Expr list) : Expr list =
    [
        for s in Option.toList (unionOf sets) -> at s.Span s.Type (Let(name, value, s))
    ]

let private within (limit: int64) (operand: Expr) : Expr list =
    let number (n: int64) : Expr = at operand.Span TInt (IntLiteral n)

    match operand.Node with
    | IntLiteral n when -limit < n && n < limit -> []
    | _ ->
        [
            test BinaryOp.Greater operand (number -limit)
            test BinaryOp.Less operand (number limit)
        ]

/// Conditions under which the operation is defined if its operands are. The limits on integers suit TLC's 32 bits too.
let private sideConditions (e: Expr) : Expr list option =
    let number (n: int64) : Expr = at e.Span TInt (IntLiteral n)

    match e.Node with
    | Binary((BinaryOp.Add | BinaryOp.Subtract), a, b) -> Some(List.collect (within (1L <<< 30)) [ a; b ])
    | Binary(BinaryOp.Multiply, a, b) -> Some(List.collect (within (1L <<< 15)) [ a; b ])
    | Binary((BinaryOp.Divide | BinaryOp.Modulo), _, b) -> Some [ test BinaryOp.Greater b (number 0L) ]
    | Unary(UnaryOp.Negate, a) -> Some(within (1L <<< 30) a)
    | BuiltinCall(Builtin.Value, [ option ]) -> Some [ test BinaryOp.NotEqual option (at e.Span option.Type Nil) ]
    | MapAt(map, key) ->
        Some
            [
                test BinaryOp.In key (at e.Span (TSet key.Type) (BuiltinCall(Builtin.Domain, [ map ])))
            ]
    | SeqAt(items, index) ->
        Some
            [
                test BinaryOp.GreaterEqual index (number 0L)
                test BinaryOp.Less index (at e.Span TInt (BuiltinCall(Builtin.Len, [ items ])))
            ]
    | _ when (Failures.ofNode e).IsEmpty -> Some []
    | _ -> None

/// For the expressions of one NODE and the results of one type. `isTracked` selects the EXTERNs; `isTotal` says which never fail.
[<Sealed>]
type Builder(program: Program, node: Node, result: Type, isTracked: string -> bool, isTotal: string -> bool) =
    let mutable names: int = 0

    let fresh (name: string) : string =
        names <- names + 1
        $"{name}'{names}"

    let callsTracked (e: Expr) : bool =
        Reads.through (node.Functions @ program.Functions) [ e ]
        |> Reads.externs
        |> Set.exists isTracked

    let isTotalCall (e: Expr) : bool =
        match e.Node with
        | CallPure(name, _)
        | CallReads(name, _) -> isTotal name
        | _ -> false

    let own (e: Expr) : Expr list =
        match e.Node with
        | CallPure(name, _)
        | CallReads(name, _) when isTracked name -> [ at e.Span (TSet result) (SetLiteral [ e ]) ]
        | _ -> []

    let over (qualifiers: Qualifier list) (sets: Expr list) : Expr list =
        match unionOf sets, qualifiers with
        | Some s, _ :: _ ->
            let item: Binder =
                {
                    Name = fresh "result"
                    Type = result
                    Span = s.Span
                }

            let all = qualifiers @ [ Generate { Binder = item; Source = s } ]
            [ at s.Span s.Type (SetComprehension(at s.Span result (Local item.Name), all)) ]
        | _ -> sets

    /// A call of a FUNCTION as LETs around its body, with names that hide none of the caller's.
    let inlined (f: Function) (arguments: Expr list) : Expr =
        let suffix = fresh ""

        (List.zip f.Parameters arguments, Rename.expr (fun name -> name + suffix) f.Body)
        ||> List.foldBack (fun (p, value) body ->
            at body.Span body.Type (Let({ p with Name = p.Name + suffix }, value, body)))

    /// Conditions, in the order of their evaluation, under which the expression is defined. None if none are known.
    let rec conditions (e: Expr) : Expr list option =
        let mayFail = Failures.exists program (fun inner _ -> not (isTotalCall inner))

        let binds =
            e.Node.IsQuantified
            || e.Node.IsLet
            || e.Node.IsSetComprehension
            || e.Node.IsMapComprehension
            || (Failures.callee program e).IsSome

        if not (mayFail e) then
            Some []
        elif binds then
            None
        else
            (List.map conditions (Walk.children e)
             @ [ (if isTotalCall e then Some [] else sideConditions e) ],
             Some [])
            ||> List.foldBack (Option.map2 (@))

    /// What keeps sets that evaluate `e` from failing, if that is possible without the `missing` names. A KNOWN is never repeated,
    /// since that would change what its node has to hold.
    let guard (missing: Set<string>) (e: Expr) : (Expr list -> Expr list) option =
        if
            Set.exists missing.Contains (Walk.localNames e)
            || Walk.exists _.Node.IsIssuer e
            || not (Reads.known (Reads.atNode node [ e ])).IsEmpty
        then
            None
        else
            conditions e
            |> Option.map (function
                | [] -> id
                | all -> onlyIf (List.reduce (test BinaryOp.And) all))

    let withNames (p: Pattern) (missing: Set<string>) : Set<string> =
        missing + set [ for b in patternBinders p -> b.Name ]

    let rec possible (missing: Set<string>) (e: Expr) : Expr list =
        match e.Node, Failures.callee program e with
        | _ when not (callsTracked e) -> []
        | (CallFunction(_, arguments) | CallNodeFunction(_, _, arguments)), Some f ->
            possible missing (inlined f arguments)
        | Let(name, value, body), _ ->
            possible missing value
            @ (match guard missing value with
               | Some guarded -> guarded (given name value (possible missing body))
               | None -> possible (missing.Add name.Name) body)
        | Quantified(_, generators, body), _ -> possibleUnder missing (List.map Generate generators) [ body ]
        | Choose(generator, body), _ -> possibleUnder missing [ Generate generator ] [ body ]
        | SetComprehension(item, qualifiers), _ -> possibleUnder missing qualifiers [ item ]
        | MapComprehension(key, item, qualifiers), _ -> possibleUnder missing qualifiers [ key; item ]
        | (Known p | Published p), _ -> possibleUnder missing [ FromKnown p ] []
        | _ ->
            List.collect (possible missing) (Walk.children e)
            @ (guard missing e |> Option.fold (fun _ guarded -> guarded (own e)) [])

    and possibleUnder (missing: Set<string>) (qualifiers: Qualifier list) (inner: Expr list) : Expr list =
        match qualifiers with
        | [] -> List.collect (possible missing) inner
        | Condition e :: rest -> possible missing e @ possibleUnder missing rest inner
        | (FromKnown p | FromPublished p) :: rest ->
            possibleUnder (withNames p missing) rest (Walk.patternExprs p @ inner)
        | Generate g :: rest ->
            possible missing g.Source
            @ (match guard missing g.Source with
               | Some guarded -> guarded (over [ Generate g ] (possibleUnder missing rest inner))
               | None -> possibleUnder (missing.Add g.Binder.Name) rest inner)

    // A quantifier or KNOWN stops at its first witness, in an order that TLC does not share. Their values are Booleans, so no result
    // leaves them, and they are covered by `possible`.
    let rec evaluated (e: Expr) : Expr list =
        match e.Node, Failures.callee program e with
        | _ when not (callsTracked e) -> []
        | (CallFunction(_, arguments) | CallNodeFunction(_, _, arguments)), Some f -> evaluated (inlined f arguments)
        | Binary((BinaryOp.And | BinaryOp.Implies), a, b), _ -> evaluated a @ onlyIf a (evaluated b)
        | Binary(BinaryOp.Or, a, b), _ -> evaluated a @ unless a (evaluated b)
        | IfThenElse(c, a, b), _ -> evaluated c @ onlyIf c (evaluated a) @ unless c (evaluated b)
        | Let(name, value, body), _ -> evaluated value @ given name value (evaluated body)
        | Choose(generator, body), _ -> evaluatedUnder [ Generate generator ] [ body ]
        | SetComprehension(item, qualifiers), _ -> evaluatedUnder qualifiers [ item ]
        | MapComprehension(key, item, qualifiers), _ -> evaluatedUnder qualifiers [ key; item ]
        | (Quantified _ | Known _ | Published _), _ -> possible Set.empty e
        | _ -> List.collect evaluated (Walk.children e) @ own e

    and evaluatedUnder (qualifiers: Qualifier list) (inner: Expr list) : Expr list =
        let ofQualifier (index: int) (q: Qualifier) : Expr list =
            match q with
            | Generate { Source = e }
            | Condition e -> evaluated e
            | FromKnown _
            | FromPublished _ -> possibleUnder Set.empty [ q ] []
            |> over (List.take index qualifiers)

        List.concat (List.mapi ofQualifier qualifiers)
        @ over qualifiers (List.collect evaluated inner)

    /// The results of the calls that an evaluation of the expression makes.
    member _.Evaluated(e: Expr) : Expr list = evaluated e

    /// The results of the calls whose arguments are known to be defined and need none of the `missing` names, on any path.
    member _.Possible(missing: Set<string>, e: Expr) : Expr list = possible missing e
