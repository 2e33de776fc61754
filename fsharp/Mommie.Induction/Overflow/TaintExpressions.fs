/// The taints of expressions, and the bounds that guards and patterns put on them.
module internal Mommie.Induction.TaintExpressions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Outcome
open Mommie.Induction.Taints
open Mommie.Induction.TaintOperators
open Mommie.Induction.TaintScopes

let private local (binder: Binder) : Expr =
    Build.at binder.Span binder.Type (Local binder.Name)

/// The taint of a record that the pattern matches, before its constraints.
let private received (admitsLies: bool) (pattern: Pattern) (scope: Scope) : Taint =
    join (if admitsLies then lie pattern else clean) (scope.Summary.Of(Store.Published pattern.Record))

let private constrainedFields (pattern: Pattern) (scope: Scope) : (Part * FieldConstraint) list =
    List.zip [ for field in scope.Program.FieldsOf pattern.Record -> Part.Field field.Name ] pattern.Fields

let private bindRecord (pattern: Pattern) (record: Taint) (scope: Scope) : Scope =
    pattern.Binder
    |> Option.fold (fun outer binder -> bind binder.Name record outer) scope

let private recordIn (pattern: Pattern) (otherwise: Taint) (scope: Scope) : Taint =
    pattern.Binder
    |> Option.fold (fun _ binder -> lookup binder.Name scope.Locals) otherwise

/// The taint of an expression. Its hazards are reported.
let rec eval (scope: Scope) (e: Expr) : Taint =
    if e.Type.IsTBool && scope.Report.IsNone then
        clean
    else
        let taint = ofType e.Type (evalNode scope e)
        guarded e scope |> Option.fold meet taint

and private evalNode (scope: Scope) (e: Expr) : Taint =
    let all (operands: Expr list) : Taint =
        joinAll (List.map (eval scope) operands)

    let entry (inner: Scope) (key: Expr, item: Expr) : Taint =
        compose [ Part.Key, eval inner key; Part.Item, eval inner item ]

    match e.Node with
    | IntLiteral value -> if value < 0L then signed else clean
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
    | OpaqueAtom _ -> clean
    | Local name -> lookup name scope.Locals
    | Variable name -> lookup name scope.Variables
    | NodeVariable(node, role, name) -> join (eval scope node) (scope.Summary.Of(Store.Variable(role, name)))
    | CallFunction(_, arguments)
    | CallNodeFunction(_, _, arguments) ->
        let called = Option.get (Failures.callee scope.Program e)
        eval (enter (List.zip called.Parameters arguments) scope) called.Body
    | Let(binder, value, body) -> eval (enter [ (binder, value) ] scope) body
    | CallPure(_, arguments)
    | CallReads(_, arguments) -> externResult scope arguments
    | MakeRecord(record, values) ->
        List.zip (scope.Program.FieldsOf record) values
        |> List.map (fun (field, value) -> Part.Field field.Name, eval scope value)
        |> compose
    | BuiltinCall((Builtin.Sum | Builtin.Weight) as name, arguments) ->
        let operands = List.map (operand scope) arguments
        let whole = List.last operands

        let terms =
            { whole with
                Taint = project Part.Item whole.Taint
            }

        report scope (List.tryPick (hazardOf e Limit.Overflow terms) [ Mark.High; Mark.Low ])
        builtin name operands []
    | BuiltinCall(_, []) -> clean
    | BuiltinCall(name, arguments) ->
        let operands = List.map (operand scope) arguments

        if BuiltinTable.canOverflow name then
            for argument in operands do
                report scope (List.tryPick (hazardOf e Limit.Overflow argument) [ Mark.High; Mark.Low ])

        builtin name operands (certainMembers (silent scope) arguments.Head)
    | Unary(UnaryOp.Negate, inner) ->
        let negated = operand scope inner
        report scope (hazardOf e Limit.Overflow negated Mark.Smallest)
        negate negated.Taint
    | Unary(UnaryOp.Not, inner)
    | Always inner
    | Eventually inner -> eval scope inner
    | LeadsTo(a, b) -> all [ a; b ]
    | Binary(op, a, b) -> operation scope e op a b
    | Quantified(_, generators, body) -> eval (qualify (List.map Generate generators) scope) body
    | Choose(generator, condition) ->
        lookup generator.Binder.Name (qualify [ Generate generator; Condition condition ] scope).Locals
    | IfThenElse(condition, a, b) -> join (eval (guard condition scope) a) (eval (assume false condition scope) b)
    | Field(record, name, _) -> project (Part.Field name) (eval scope record)
    | TupleItem(tuple, index) -> project (Part.Component index) (eval scope tuple)
    | MapAt(collection, key)
    | SeqAt(collection, key) ->
        eval scope key |> ignore
        project Part.Item (eval scope collection)
    | With(record, changes) ->
        (eval scope record, changes)
        ||> List.fold (fun whole (name, _, value) ->
            replace scope.Program e.Type (Part.Field name) (eval scope value) whole)
    | Tuple items ->
        compose (
            items
            |> List.mapi (fun index item -> Part.Component(index + 1), eval scope item)
        )
    | SetLiteral items
    | SeqLiteral items -> nest Part.Item (all items)
    | SetComprehension(item, qualifiers) -> nest Part.Item (eval (qualify qualifiers scope) item)
    | MapLiteral entries -> joinAll (List.map (entry scope) entries)
    | MapComprehension(key, item, qualifiers) -> entry (qualify qualifiers scope) (key, item)
    | Known pattern ->
        inspect true pattern scope
        clean
    | Published pattern ->
        inspect false pattern scope
        clean

and private operand (scope: Scope) (e: Expr) : Operand = { Expr = e; Taint = eval scope e }

and private peek (scope: Scope) (e: Expr) : Taint = eval (silent scope) e

and private operation (scope: Scope) (e: Expr) (op: BinaryOp) (left: Expr) (right: Expr) : Taint =
    let a = operand scope left
    let isLazy = op.IsAnd || op.IsOr || op.IsImplies
    let b = operand (if isLazy then assume (not op.IsOr) left scope else scope) right
    report scope (hazardIn e op a b)
    binary op a.Taint b.Taint

/// An EXTERN may return any part of its arguments.
and externResult (scope: Scope) (arguments: Expr list) : Taint =
    arguments |> List.map (eval scope >> flatten) |> List.fold join signed

/// The members that a set has for certain: those written out, and the honest issuer's in `{ m[i] | i IN DOMAIN(m) }`.
and private certainMembers (scope: Scope) (set: Expr) : Taint list =
    match set.Node with
    | SetLiteral items -> List.map (eval scope) items
    | Binary(BinaryOp.Union, a, b) -> certainMembers scope a @ certainMembers scope b
    | SetComprehension({
                           Node = MapAt({ Node = Local map }, _)
                       },
                       [ Generate _ ]) -> Option.toList (scope.HonestEntries.TryFind map)
    | _ -> []

/// The scope of the body of a FUNCTION or LET.
and private enter (bindings: (Binder * Expr) list) (scope: Scope) : Scope =
    (scope, bindings)
    ||> List.fold (fun inner (binder, value) -> bind binder.Name (eval scope value) inner)

/// The scope after the qualifiers of a comprehension.
and qualify (qualifiers: Qualifier list) (scope: Scope) : Scope =
    let matching (admitsLies: bool) (pattern: Pattern) (outer: Scope) : Scope =
        inspect admitsLies pattern outer
        accept admitsLies pattern outer

    (scope, qualifiers)
    ||> List.fold (fun outer qualifier ->
        match qualifier with
        | Generate generator -> bind generator.Binder.Name (project Part.Item (eval outer generator.Source)) outer
        | Condition condition -> guard condition outer
        | FromKnown pattern -> matching true pattern outer
        | FromPublished pattern -> matching false pattern outer)

/// Evaluates a condition, and goes on where it is true.
and guard (condition: Expr) (scope: Scope) : Scope =
    eval scope condition |> ignore
    assume true condition scope

/// The scope in which a condition has the given value. The second pass follows chains such as `a <= b && b <= 9`.
and assume (isTrue: bool) (condition: Expr) (scope: Scope) : Scope =
    scope |> learn isTrue condition |> learn isTrue condition

// A condition that is not understood bounds nothing.
and private learn (isTrue: bool) (condition: Expr) (scope: Scope) : Scope =
    match condition.Node, isTrue with
    | Unary(UnaryOp.Not, inner), _ -> learn (not isTrue) inner scope
    | Binary(op, a, b), _ -> learnBinary isTrue op a b scope
    | IfThenElse(test, a, { Node = BoolLiteral value }), _ when value <> isTrue ->
        scope |> learn true test |> learn isTrue a
    | IfThenElse(test, { Node = BoolLiteral value }, b), _ when value <> isTrue ->
        scope |> learn false test |> learn isTrue b
    | IfThenElse(test, a, b), _ ->
        merge (scope |> learn true test |> learn isTrue a) (scope |> learn false test |> learn isTrue b)
    | (CallFunction(_, arguments) | CallNodeFunction(_, _, arguments)), _ ->
        let called = Option.get (Failures.callee scope.Program condition)
        learnInside (List.zip called.Parameters arguments) (learn isTrue called.Body) scope
    | Let(binder, value, body), _ -> learnInside [ (binder, value) ] (learn isTrue body) scope
    | Quantified(Quantifier.Forall, [ generator ], body), true
    | Quantified(Quantifier.Exists, [ generator ], body), false -> learnOfAll generator (learn isTrue body) scope
    | Quantified(Quantifier.Exists, generators, body), true
    | Quantified(Quantifier.Forall, generators, body), false ->
        { learn isTrue body (qualify (List.map Generate generators) (silent scope)) with
            Report = scope.Report
        }
    // A value has no integers in the fields of a case that it is not of.
    | BuiltinCall(Builtin.IsCase label, [ subject ]), _ ->
        Cases.all subject.Type
        |> List.filter (fun case -> (case.Label = label) <> isTrue)
        |> List.collect partsOfCase
        |> List.fold (fun known (part, _) -> refinePart subject part clean known) scope
    // The order of two tuples bounds only their first members, and never strictly.
    | BuiltinCall(Builtin.Compare op, a :: b :: orders), _ ->
        let isBelow = (op.IsLess || op.IsLessEqual) = isTrue
        let first (key: Expr) : Expr = (Keys.integers orders key).Head

        learnBinary
            true
            (if isBelow then
                 BinaryOp.LessEqual
             else
                 BinaryOp.GreaterEqual)
            (first a)
            (first b)
            scope
    | Known pattern, true -> accept true pattern scope
    | _ -> scope

and private learnBinary (isTrue: bool) (op: BinaryOp) (a: Expr) (b: Expr) (scope: Scope) : Scope =
    let ordered (low: Expr) (high: Expr) : Scope =
        let isStrict = (op.IsLess || op.IsGreater) = isTrue

        let limit (extreme: Mark) (e: Expr) : Taint =
            peek scope e |> (if isStrict then without extreme else id)

        scope
        |> refine low (atMost (limit Mark.Largest high) (peek scope low))
        |> refine high (atLeast (limit Mark.Smallest low) (peek scope high))

    match op, isTrue with
    | BinaryOp.And, true
    | BinaryOp.Or, false -> scope |> learn isTrue a |> learn isTrue b
    | BinaryOp.And, false
    | BinaryOp.Or, true -> merge (learn isTrue a scope) (learn isTrue b scope)
    | BinaryOp.Implies, true -> merge (learn false a scope) (learn true b scope)
    | BinaryOp.Implies, false -> scope |> learn true a |> learn false b
    | (BinaryOp.Less | BinaryOp.LessEqual), true
    | (BinaryOp.Greater | BinaryOp.GreaterEqual), false -> ordered a b
    | (BinaryOp.Less | BinaryOp.LessEqual), false
    | (BinaryOp.Greater | BinaryOp.GreaterEqual), true -> ordered b a
    | BinaryOp.Equal, true
    | BinaryOp.NotEqual, false -> scope |> refine a (peek scope b) |> refine b (peek scope a)
    | BinaryOp.In, true -> refine a (project Part.Item (peek scope b)) scope
    | BinaryOp.SubsetEq, true -> refine a (peek scope b) scope
    | _ -> scope

/// What the body of a FUNCTION or LET shows of its parameters is true of the arguments.
and private learnInside (bindings: (Binder * Expr) list) (body: Scope -> Scope) (scope: Scope) : Scope =
    let inner = body (enter bindings (silent scope))

    ({ scope with
        Variables = inner.Variables
     },
     bindings)
    ||> List.fold (fun outer (binder, value) -> refine value (lookup binder.Name inner.Locals) outer)

/// What holds of every member bounds the set, and `m` if it is about `m[k]` for every `k` of `DOMAIN(m)`.
and private learnOfAll (generator: Generator) (body: Scope -> Scope) (scope: Scope) : Scope =
    let inner = body (qualify [ Generate generator ] (silent scope))

    let bounded =
        refine generator.Source (nest Part.Item (peek inner (local generator.Binder))) scope

    (bounded, inner.Guarded)
    ||> List.fold (fun outer (e, taint) ->
        match e.Node with
        | MapAt(collection, key)
        | SeqAt(collection, key) when
            key.Node = Local generator.Binder.Name
            && generator.Source.Node = BuiltinCall(Builtin.Domain, [ collection ])
            ->
            refinePart collection Part.Item taint outer
        | _ -> outer)

/// Takes note that an expression has no marks beyond those of `limit`.
and private refine (e: Expr) (limit: Taint) (scope: Scope) : Scope =
    let current = peek scope e
    let taint = meet current limit

    let noted =
        { scope with
            Guarded = (e, taint) :: List.filter (fst >> (<>) e) scope.Guarded
        }

    let isModerate (offset: Expr) : bool =
        (only [ Mark.High; Mark.Low ] (peek scope offset)).IsEmpty

    match e.Node with
    | _ when taint = current -> scope
    | Local name ->
        { scope with
            Locals = scope.Locals.Add(name, taint)
        }
    | Variable name ->
        { scope with
            Variables = scope.Variables.Add(name, taint)
        }
    | Field(record, name, _) -> refinePart record (Part.Field name) taint scope
    | TupleItem(tuple, index) -> refinePart tuple (Part.Component index) taint scope
    | BuiltinCall((Builtin.Some | Builtin.Value | Builtin.Digest), [ inner ]) -> refine inner taint scope
    | BuiltinCall(Builtin.CaseField(label, index), [ whole ]) ->
        refinePart whole (Part.CaseField(label, index)) taint scope
    | BuiltinCall(Builtin.Domain, [ map ]) -> refinePart map Part.Key (project Part.Item taint) scope
    | Binary((BinaryOp.Add | BinaryOp.Subtract), a, b) when isModerate b -> refine a (join signed (shifted taint)) noted
    | Binary(BinaryOp.Add, a, b) when isModerate a -> refine b (join signed (shifted taint)) noted
    | _ -> noted

and private refinePart (whole: Expr) (part: Part) (limit: Taint) (scope: Scope) : Scope =
    refine whole (replace scope.Program whole.Type part limit (peek scope whole)) scope

/// Binds a record that meets the pattern's equalities. They bound the record, and the expressions that it equals.
and private equate (pattern: Pattern) (start: Taint) (scope: Scope) : Taint * Scope =
    let field (record: Taint, outer: Scope) (part: Part, demand: FieldConstraint) : Taint * Scope =
        match demand with
        | Equals value ->
            let taint = meet (project part record) (peek outer value)
            replace scope.Program (TRecord pattern.Record) part taint record, refine value taint outer
        | Univalent
        | Multivalent
        | MultivalentBind _
        | MultivalentSame _ -> record, outer

    let whole (record: Taint, outer: Scope) (value: Expr) : Taint * Scope =
        meet record (peek outer value), refine value record outer

    let afterFields =
        List.fold field (start, bindRecord pattern start scope) (constrainedFields pattern scope)

    let record, inner = List.fold whole afterFields pattern.Is
    record, bindRecord pattern record inner

/// The record and the scope after all of the pattern's constraints.
and private constrain (pattern: Pattern) (start: Taint) (scope: Scope) : Taint * Scope =
    let record, equated = equate pattern start scope
    let inner = List.foldBack (assume true) (pattern.Where @ pattern.Where) equated
    recordIn pattern record inner, inner

/// The scope after a match. The fields on which a quorum agrees are an honest member's, if it must have one.
and accept (admitsLies: bool) (pattern: Pattern) (scope: Scope) : Scope =
    let mayLie = admitsLies && scope.Forger.CanContribute pattern.Issuer
    let isForged = mayLie && scope.Forger.CanForge pattern.Issuer
    let single, _ = constrain pattern (received mayLie pattern scope) scope
    let agreed, matched = constrain pattern (received isForged pattern scope) scope

    (matched, constrainedFields pattern scope)
    ||> List.fold (fun outer (part, demand) ->
        match demand with
        | MultivalentBind map ->
            let inner = bind map.Name (nest Part.Item (project part single)) outer

            { inner with
                HonestEntries = inner.HonestEntries.Add(map.Name, project part agreed)
            }
        | Equals _
        | Univalent
        | Multivalent
        | MultivalentSame _ -> outer)

/// Reports the hazards inside a pattern. It tests each statement on its own, so a quorum does not protect it.
and inspect (admitsLies: bool) (pattern: Pattern) (scope: Scope) : unit =
    if scope.Report.IsSome then
        let start =
            received (admitsLies && scope.Forger.CanContribute pattern.Issuer) pattern scope

        let _, equated = equate pattern start scope

        for e in Walk.patternExprs { pattern with Where = [] } do
            eval equated e |> ignore

        qualify (List.map Condition pattern.Where) equated |> ignore
