/// Arithmetic, counting and the built-in functions, on translated operands.
module internal Mommie.Induction.Operators

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context

let private zero: Term = number 0L

let private divide (a: Term) (divisor: int64) : Term =
    if divisor = 1L then
        a
    else
        Term(Op.Divide divisor, [| a |], Sort.Int)

/// The size of a set of principals.
let private cardinality (measure: Measure) (var: Var) (body: Term) : Term =
    let size = Var("size", Sort.Int)

    specified
        size
        (conj
            [
                atLeast measure var body (variable size)
                neg (atLeast measure var body (plus 1L (variable size)))
            ])

/// A linear term with one cardinality in it, as its coefficient, the `AtLeast` that defines it, and the remainder.
let rec private isolate (term: Term) : (int64 * Term * Term) option =
    let besides (rest: Term) (part: Term) : (int64 * Term * Term) option =
        isolate part
        |> Option.map (fun (factor, set, others) -> factor, set, add others rest)

    match term.Op, term.Arguments with
    | Op.Choice size, [| specification |] ->
        match conjuncts specification with
        | lower :: _ when lower.Op.IsAtLeast && lower.Arguments[1] = variable size ->
            Some(1L, lower, zero)
            |> Option.filter (fun _ -> term = cardinality (measureOf lower) (boundBy lower.Op).Head lower.Arguments[0])
        | _ -> None
    | Op.Add, [| a; b |] -> besides b a |> Option.orElseWith (fun () -> besides a b)
    | Op.Scale outer, [| a |] when outer <> 0L && outer > -1000L && outer < 1000L ->
        isolate a
        |> Option.filter (fun (factor, _, _) -> abs factor < 1000L)
        |> Option.map (fun (factor, set, rest) -> outer * factor, set, scale outer rest)
    | _ -> None

/// `a <= b`. A bound on the size of a set of principals becomes a quorum.
let compareAtMost (a: Term) (b: Term) : Term =
    let quorum (set: Term) (size: Term) : Term = recounted set set.Arguments[0] size

    match isolate (subtract b a) with
    | Some(factor, set, rest) when factor > 0L -> quorum set (divide (subtract (number (factor - 1L)) rest) factor)
    | Some(factor, set, rest) -> neg (quorum set (plus 1L (divide rest -factor)))
    | None -> atMost a b

let compareEqual (a: Value) (b: Value) : Term =
    match unify a b with
    | Scalar x, Scalar y when x.Sort.IsInt && (isolate (subtract x y)).IsSome ->
        conj [ compareAtMost x y; compareAtMost y x ]
    | x, y -> sameValue x y

/// That the first integers come before the second in lexicographic order, or equal them unless `isStrict`. There are equally many.
let rec precedes (isStrict: bool) (low: Term list) (high: Term list) : Term =
    match low, high with
    | [ a ], [ b ] when not isStrict -> compareAtMost a b
    | a :: lower, b :: higher ->
        disj
            [
                neg (compareAtMost b a)
                conj [ compareEqual (Scalar a) (Scalar b); precedes isStrict lower higher ]
            ]
    | _ -> truth (not isStrict)

let private asSet (value: Value) : Value =
    match sortOfValue value with
    | Sort.Bottom -> emptyOf (Sort.Set Sort.Bottom)
    | _ -> value

let private combine (operation: Term -> Term -> Term) (a: Value) (b: Value) : Value =
    let left, right = unify (asSet a) (asSet b)
    let members = domainOf left
    Members(lambda "x" members.Parameter.Sort (fun x -> operation (members.At x) ((domainOf right).At x)))

let private singleton (item: Value) : Value =
    Members(lambda "x" (sortOfValue item) (fun x -> equal x (termOf item)))

let private isSubset (a: Value) (b: Value) : Term =
    let left, right = unify (asSet a) (asSet b)
    everyMember (domainOf left) (domainOf right).At

let isMember (item: Value) (set: Value) : Term = isSubset (singleton item) set

let private arithmetic (env: Env) (span: Span) (op: BinaryOp) (a: Term) (b: Term) : Term =
    let uninterpreted (meaning: Meaning) : Term =
        env.Log.Approximations.Add
            {
                Construct = "nonlinear arithmetic"
                Span = span
            }

        nonlinear meaning a b

    if op = BinaryOp.Divide || op = BinaryOp.Modulo then
        require env span "division by zero" (neg (equal b zero))

    match op, a.Op, b.Op with
    | BinaryOp.Add, _, _ -> add a b
    | BinaryOp.Subtract, _, _ -> subtract a b
    | BinaryOp.Multiply, Op.Number factor, _ -> scale factor b
    | BinaryOp.Multiply, _, Op.Number factor -> scale factor a
    | BinaryOp.Multiply, _, _ -> uninterpreted Meaning.Product
    | BinaryOp.Divide, _, Op.Number divisor when divisor > 0L -> divide a divisor
    | BinaryOp.Divide, _, Op.Number divisor when -divisor > 0L -> scale -1L (divide a -divisor)
    | BinaryOp.Divide, _, _ -> uninterpreted Meaning.Quotient
    | _, _, Op.Number divisor when max divisor -divisor > 0L -> Term(Op.Modulo(abs divisor), [| a |], Sort.Int)
    | _ -> uninterpreted Meaning.Remainder

/// An operator that evaluates both operands.
let binary (env: Env) (span: Span) (op: BinaryOp) (a: Value) (b: Value) : Value =
    let integer (value: Value) : Term = termOf (coerce Sort.Int value)

    match op with
    | BinaryOp.Equal -> Scalar(compareEqual a b)
    | BinaryOp.NotEqual -> Scalar(neg (compareEqual a b))
    | BinaryOp.LessEqual -> Scalar(compareAtMost (integer a) (integer b))
    | BinaryOp.GreaterEqual -> Scalar(compareAtMost (integer b) (integer a))
    | BinaryOp.Less -> Scalar(neg (compareAtMost (integer b) (integer a)))
    | BinaryOp.Greater -> Scalar(neg (compareAtMost (integer a) (integer b)))
    | BinaryOp.In -> Scalar(isMember a b)
    | BinaryOp.SubsetEq -> Scalar(isSubset a b)
    | BinaryOp.Extends -> Scalar(extends (termOf a) (termOf b))
    | BinaryOp.Union -> combine (fun x y -> disj [ x; y ]) a b
    | BinaryOp.Intersect -> combine (fun x y -> conj [ x; y ]) a b
    | BinaryOp.Minus -> combine (fun x y -> conj [ x; neg y ]) a b
    | BinaryOp.Range -> Members(lambda "k" Sort.Int (fun k -> conj [ atMost (integer a) k; atMost k (integer b) ]))
    | BinaryOp.Add
    | BinaryOp.Subtract
    | BinaryOp.Multiply
    | BinaryOp.Divide
    | BinaryOp.Modulo -> Scalar(arithmetic env span op (integer a) (integer b))
    | BinaryOp.And
    | BinaryOp.Or
    | BinaryOp.Implies
    | BinaryOp.LeadsTo -> invalidArg (nameof op) "the operator does not evaluate both operands"

let hasAtMostOne (members: Lambda) : Term =
    everyMember members (fun x -> everyMember members (equal x))

/// Exact for principals. Of other sets, only the sizes 0 and 1 are told from the rest.
let private count (env: Env) (operand: Expr) (set: Value) : Term =
    let members = domainOf set
    let principal = variable members.Parameter

    match operand.Node with
    | RoleSet role -> roleSize role
    | _ when principal.Sort.IsPrincipal ->
        cardinality
            Measure.Heads
            members.Parameter
            (conj [ memberRoles env.Program operand.Type principal; members.Body ])
    | _ ->
        let many =
            approximate env operand.Span "the size of a set that is not of principals" Sort.Int

        ite (isInhabited members) (ite (hasAtMostOne members) (number 1L) (maximum (number 2L) many)) zero

/// Exact for the constants that the program weighs by. Another map may have negative values.
let private weight (env: Env) (call: Expr) (operand: Expr) (set: Value) (map: Value) : Term =
    let hasAllKeys (weights: Symbol) : bool =
        match operand.Node, weights.Types with
        | RoleSet role, [ TMap(TRole keys, _) ] -> List.contains role (ancestry env.Program keys)
        | _ -> false

    match Measures.ofMap env.Program map with
    | Some(Measure.Weight weights) when hasAllKeys weights -> Measures.total weights
    | Some measure ->
        let members = domainOf (coerce (Sort.Set Sort.Principal) set)
        let roles = memberRoles env.Program operand.Type (variable members.Parameter)
        cardinality measure members.Parameter (conj [ roles; members.Body ])
    | None -> approximate env call.Span "WEIGHT by a map that no quorum or fault bound uses" Sort.Int

let private sum (env: Env) (call: Expr) (terms: Value) : Term =
    match Measures.ofMap env.Program terms with
    | Some(Measure.Weight weights) -> Measures.total weights
    | _ -> approximate env call.Span "SUM" Sort.Int

/// The members of a set that is written out, and not empty.
let listedIn (members: Lambda) : Term list option =
    let listed =
        disjuncts members.Body
        |> List.map (definitionIn [ members.Parameter ] >> Option.map snd)

    if not listed.IsEmpty && List.forall Option.isSome listed then
        Some(List.choose id listed)
    else
        None

let private extremum (env: Env) (span: Span) (isMax: bool) (set: Value) : Term =
    let members = domainOf (coerce (Sort.Set Sort.Int) set)

    require
        env
        span
        (if isMax then
             "MAX of the empty set"
         else
             "MIN of the empty set")
        (isInhabited members)

    match listedIn members with
    | Some listed -> List.reduce (if isMax then maximum else minimum) listed
    | None ->
        let best = Var("best", Sort.Int)

        let bounds (x: Term) : Term =
            if isMax then
                atMost x (variable best)
            else
                atMost (variable best) x

        specified best (implies (isInhabited members) (conj [ members.At(variable best); everyMember members bounds ]))

/// If the test selects the members with the greatest, or the least, key among some of a set: the condition for being among those.
/// A key is an integer or a tuple. The set is finite, so some member passes the test unless there are none. No solver could find that out.
let rivalsOf (program: Program) (vars: Var list) (isMember: Term) (test: Term) : Term option =
    let others = List.map renamed vars
    let atOther = substitute (List.zip vars (List.map variable others))

    List.tryHead
        [
            for isBest in conjuncts test do
                let isRival = conj (isMember :: List.except [ isBest ] (conjuncts test))

                let operands =
                    subterms isBest
                    |> List.filter _.Op.IsLessOrEqual
                    |> List.collect (_.Arguments >> List.ofArray)

                let tuple = operands |> List.filter (mentions vars) |> List.distinct

                let orders =
                    [
                        for key in operands do
                            yield! [ atMost (atOther key) key; atMost key (atOther key) ]
                        if ordersTuples program && tuple.Length > 1 then
                            yield precedes false (List.map atOther tuple) tuple
                            yield precedes false tuple (List.map atOther tuple)
                    ]

                for bounds in orders do
                    if isBest = forall others (implies (atOther isRival) bounds) then
                        isRival
        ]

let private concat (env: Env) (first: Value) (second: Value) : Value =
    let a, b = unify first second
    let split = named env "split" (lengthOf a)

    let item (k: Term) : Term =
        ite (less k split) ((valuesOf a).At k) ((valuesOf b).At(subtract k split))

    Elements(add split (lengthOf b), lambda "k" Sort.Int item)

let private slice (env: Env) (sequence: Value) (from: Term) (until: Term) : Value =
    let clamp (index: Term) : Term =
        if isFlat env.Program && (index = zero || index = lengthOf sequence) then
            index
        else
            named env "index" (minimum (maximum index zero) (lengthOf sequence))

    let first = clamp from

    Elements(
        named env "length" (maximum (subtract (clamp until) first) zero),
        lambda "k" Sort.Int (fun k -> (valuesOf sequence).At(add first k))
    )

/// Whether a map or sequence has a key, and its value there.
let entryAt (collection: Value) (key: Value) : Term * Value =
    let wide =
        match sortOfValue collection with
        | Sort.Map(declared, item) -> coerce (Sort.Map(joinSorts declared (sortOfValue key), item)) collection
        | Sort.Bottom -> emptyOf (Sort.Map(sortOfValue key, Sort.Bottom))
        | _ -> collection

    let keys = domainOf wide
    let k = termOf (coerce keys.Parameter.Sort key)
    keys.At k, Scalar((valuesOf wide).At k)

let private valueOfOption (env: Env) (span: Span) (option: Term) : Term =
    match option.Sort with
    | Sort.Option item ->
        require env span "VALUE(NIL)" (neg (equal option (construct (nilOf item) [])))
        select (someOf item) 0 option
    | _ -> option

/// A MATCH reads a field where the path says that the value is of this case, or of no other. Any other read has an obligation.
let private fieldOfCase (env: Env) (span: Span) (label: string) (index: int) (whole: Term) : Term =
    let case, path = caseOf env.Program whole.Sort label, conjuncts (conj env.Path)

    let isExcluded (other: Constructor) : bool =
        other = case || List.contains (neg (isBuiltBy other whole)) path

    if not (List.forall isExcluded (constructorsOf env.Program whole.Sort)) then
        require env span "a field of another case" (isBuiltBy case whole)

    select case index whole

let private withoutFaults (env: Env) (includesCrashes: bool) (operand: Expr) (value: Value) : Value =
    let isGood (declared: Type) (principal: Term) : Term =
        conj
            [
                neg (isByzantine env.Program declared principal)
                if includesCrashes then
                    neg (mayCrash principal)
            ]

    match operand.Type with
    | TSet declared ->
        let members = domainOf (coerce (Sort.Set Sort.Principal) value)
        Members(lambda "p" Sort.Principal (fun p -> conj [ members.At p; isGood declared p ]))
    | declared -> Scalar(isGood declared (termOf (coerce Sort.Principal value)))

/// A built-in function. `first` is the expression of its first operand.
let builtin (env: Env) (call: Expr) (name: Builtin) (first: Expr) (operands: Value list) : Value =
    let integer (value: Value) : Term = termOf (coerce Sort.Int value)

    match name, operands, first.Node with
    | Builtin.Count, [ set ], _ -> Scalar(count env first set)
    | Builtin.Min, [ set ], _ -> Scalar(extremum env call.Span false set)
    | Builtin.Max, [ set ], _ -> Scalar(extremum env call.Span true set)
    | Builtin.Sum, [ terms ], _ -> Scalar(sum env call terms)
    | Builtin.Weight, [ set; map ], _ -> Scalar(weight env call first set map)
    | Builtin.Digest, [ named ], _ -> Scalar(digest (termOf named))
    | Builtin.Len, [ sequence ], _ -> Scalar(lengthOf sequence)
    | Builtin.Append, [ sequence; item ], _ ->
        concat env sequence (Elements(number 1L, lambda "k" Sort.Int (fun _ -> termOf item)))
    | Builtin.Concat, [ a; b ], _ -> concat env a b
    | Builtin.Slice, [ sequence; from; until ], _ -> slice env sequence (integer from) (integer until)
    | Builtin.Tail, [ sequence ], _ -> slice env sequence (number 1L) (lengthOf sequence)
    | Builtin.Position, [ _; principal ], BuiltinCall(Builtin.Order, [ { Node = RoleSet role } ]) ->
        Scalar(rolePosition role (termOf (coerce Sort.Principal principal)))
    | Builtin.Get, [ map; key; fallback ], _ ->
        let isPresent, found = entryAt map key
        unify found fallback ||> either isPresent
    | Builtin.Domain, [ collection ], _ -> Members(domainOf collection)
    | Builtin.Some, [ item ], _ -> Scalar(construct (someOf (sortOfValue item)) [ termOf item ])
    | Builtin.Value, [ option ], _ -> Scalar(valueOfOption env call.Span (termOf option))
    | Builtin.MakeCase label, fields, _ ->
        let case = caseOf env.Program (sortOf env.Program call.Type) label
        Scalar(construct case (List.map2 (fun (_, sort) field -> termOf (coerce sort field)) case.Fields fields))
    | Builtin.IsCase label, [ Scalar whole ], _ -> Scalar(isBuiltBy (caseOf env.Program whole.Sort label) whole)
    | Builtin.CaseField(label, index), [ Scalar whole ], _ -> Scalar(fieldOfCase env call.Span label index whole)
    | Builtin.Order, _, RoleSet role -> Elements(roleSize role, lambda "k" Sort.Int (roleAt role))
    | Builtin.Honest, [ value ], _ -> withoutFaults env false first value
    | Builtin.Correct, [ value ], _ -> withoutFaults env true first value
    // No wildcard, so that the compiler asks for the translation of a new built-in function.
    | (Builtin.Universe | Builtin.Old | Builtin.Restarting | Builtin.Count | Builtin.Min | Builtin.Max | Builtin.Len | Builtin.Append | Builtin.Concat | Builtin.Slice | Builtin.Tail | Builtin.Position | Builtin.Get | Builtin.Domain | Builtin.Some | Builtin.Value | Builtin.Order | Builtin.Honest | Builtin.Correct | Builtin.Sum | Builtin.Weight | Builtin.Digest | Builtin.Closure | Builtin.Sort | Builtin.Parts | Builtin.Compare _ | Builtin.Choice _ | Builtin.MakeCase _ | Builtin.IsCase _ | Builtin.CaseField _),
      _,
      _ -> Scalar(approximate env call.Span "this built-in function" (sortOf env.Program call.Type))
