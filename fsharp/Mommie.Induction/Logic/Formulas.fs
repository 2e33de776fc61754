/// Builds and substitutes terms. Every simplification is an equivalence; negations end up on atoms and binders.
module internal Mommie.Induction.Formulas

open System
open Mommie.Induction.Symbols
open Mommie.Induction.Terms

let variable (var: Var) : Term = Term(Op.Variable var, [||], var.Sort)
let number (value: int64) : Term = Term(Op.Number value, [||], Sort.Int)
let yes: Term = Term(Op.Truth true, [||], Sort.Bool)
let no: Term = Term(Op.Truth false, [||], Sort.Bool)
let truth (value: bool) : Term = if value then yes else no

let apply (symbol: Symbol) (arguments: Term list) : Term =
    Term(Op.Apply symbol, Array.ofList arguments, symbol.Result)

/// A constant that occurs in no program.
let auxiliary (name: string) (sort: Sort) : Term =
    apply (Symbol(Meaning.Auxiliary $"{name}.{sortName sort}", [], sort, [])) []

let select (constructor: Constructor) (index: int) (value: Term) : Term =
    match value.Op with
    | Op.Construct made when made = constructor -> value.Arguments[index]
    | _ -> Term(Op.Select(constructor, index), [| value |], snd constructor.Fields[index])

let construct (constructor: Constructor) (fields: Term list) : Term =
    let isCopyOf (whole: Term) : bool =
        whole.Sort = constructor.Sort
        && fields
           |> List.indexed
           |> List.forall (fun (index, field) -> field = select constructor index whole)

    // A value of another constructor differs from its copy.
    match fields with
    | first :: _ when
        first.Op.IsSelect
        && (constructor.Sort.IsRecord || constructor.Sort.IsTuple)
        && isCopyOf first.Arguments[0]
        ->
        first.Arguments[0]
    | _ -> Term(Op.Construct constructor, Array.ofList fields, constructor.Sort)

let private isNegationOf (formula: Term) (other: Term) : bool =
    formula.Op.IsNot && formula.Arguments[0] = other

let private junction (op: Op) (split: Term -> Term list) (neutral: bool) (formulas: Term list) : Term =
    let operands = formulas |> List.collect split |> List.distinct

    let decides (operand: Term) : bool =
        operand.Op.IsTruth || List.exists (isNegationOf operand) operands

    match operands with
    | [] -> truth neutral
    | _ when List.exists decides operands -> truth (not neutral)
    | [ only ] -> only
    | _ -> Term(op, Array.ofList operands, Sort.Bool)

let conj (formulas: Term list) : Term = junction Op.And conjuncts true formulas
let disj (formulas: Term list) : Term = junction Op.Or disjuncts false formulas

let rec neg (formula: Term) : Term =
    match formula.Op with
    | Op.Truth value -> truth (not value)
    | Op.Not -> formula.Arguments[0]
    | Op.And -> disj (List.map neg (conjuncts formula))
    | Op.Or -> conj (List.map neg (disjuncts formula))
    | _ -> Term(Op.Not, [| formula |], Sort.Bool)

let implies (premise: Term) (conclusion: Term) : Term = disj [ neg premise; conclusion ]

let ite (condition: Term) (whenTrue: Term) (whenFalse: Term) : Term =
    match condition.Op, whenTrue.Op, whenFalse.Op with
    | Op.Truth value, _, _ -> if value then whenTrue else whenFalse
    | _ when whenTrue = whenFalse -> whenTrue
    | _, Op.Truth true, _ -> disj [ condition; whenFalse ]
    | _, _, Op.Truth true -> implies condition whenTrue
    | _ when whenTrue.Sort.IsBool -> disj [ conj [ condition; whenTrue ]; conj [ neg condition; whenFalse ] ]
    | _ -> Term(Op.Ite, [| condition; whenTrue; whenFalse |], whenTrue.Sort)

let rec equal (a: Term) (b: Term) : Term =
    match a.Op, b.Op with
    | _ when a = b -> yes
    | Op.Number _, Op.Number _ -> no
    | Op.Truth value, _ -> if value then b else neg b
    | _, Op.Truth value -> if value then a else neg a
    | Op.Construct first, Op.Construct second when first <> second -> no
    | Op.Construct _, Op.Construct _ -> conj (List.ofArray (Array.map2 equal a.Arguments b.Arguments))
    | _ when a.Sort.IsBool && (a.HasBinder || b.HasBinder) -> ite a b (neg b)
    | _ -> Term(Op.Equal, [| a; b |], Sort.Bool)

let atMost (a: Term) (b: Term) : Term =
    match a.Op, b.Op with
    | Op.Number x, Op.Number y -> truth (x <= y)
    | _ when a = b -> yes
    | _ -> Term(Op.LessOrEqual, [| a; b |], Sort.Bool)

let less (a: Term) (b: Term) : Term = neg (atMost b a)

/// Constants are folded only where that cannot overflow.
let private isSmall (value: int64) : bool =
    value >= int64 Int32.MinValue && value <= int64 Int32.MaxValue

let rec add (a: Term) (b: Term) : Term =
    match a.Op, b.Op with
    | Op.Number x, Op.Number y when isSmall x && isSmall y -> number (x + y)
    | _, Op.Number 0L -> a
    | Op.Number _, _ when not b.Op.IsNumber -> add b a
    | Op.Add, Op.Number _ when a.Arguments[1].Op.IsNumber && (add a.Arguments[1] b).Op.IsNumber ->
        add a.Arguments[0] (add a.Arguments[1] b)
    | _ -> Term(Op.Add, [| a; b |], Sort.Int)

let scale (factor: int64) (a: Term) : Term =
    match a.Op with
    | Op.Number x when isSmall x && isSmall factor -> number (factor * x)
    | _ when factor = 1L -> a
    | _ -> Term(Op.Scale factor, [| a |], Sort.Int)

let subtract (a: Term) (b: Term) : Term = add a (scale -1L b)
let plus (offset: int64) (a: Term) : Term = add a (number offset)
let maximum (a: Term) (b: Term) : Term = ite (atMost b a) a b
let minimum (a: Term) (b: Term) : Term = ite (atMost a b) a b

/// `low <= value < high`
let within (low: Term) (high: Term) (value: Term) : Term =
    conj [ atMost low value; less value high ]

/// The terms differ pairwise.
let rec distinct (terms: Term list) : Term =
    match terms with
    | [] -> yes
    | first :: rest -> conj (List.map (equal first >> neg) rest @ [ distinct rest ])

/// The fields of a value. They are unspecified unless it comes from this constructor.
let fieldsBy (constructor: Constructor) (value: Term) : Term list =
    constructor.Fields |> List.mapi (fun index _ -> select constructor index value)

/// The value comes from this constructor, and not from another of its sort.
let isBuiltBy (constructor: Constructor) (value: Term) : Term =
    equal value (construct constructor (fieldsBy constructor value))

/// A case of an ENUM that is built from its own fields in a value: the case, and that value.
let (|CaseCopy|_|) (term: Term) : (Constructor * Term) option =
    match term.Op, List.ofArray term.Arguments with
    | Op.Construct case, (first :: _ as fields) when case.Sort.IsEnum && first.Op = Op.Select(case, 0) ->
        Some(case, first.Arguments[0])
        |> Option.filter (fun (_, whole) -> fields = fieldsBy case whole)
    | _ -> None

/// An `isBuiltBy` for a case with fields: the case, and the value.
let (|CaseTest|_|) (formula: Term) : (Constructor * Term) option =
    match formula.Op, formula.Arguments with
    | Op.Equal, [| value; CaseCopy(case, whole) |] when value = whole -> Some(case, value)
    | _ -> None

let atLeast (measure: Measure) (var: Var) (body: Term) (count: Term) : Term =
    if body = no then
        atMost count (number 0L)
    else
        Term(Op.AtLeast(var, measure), [| body; count |], Sort.Bool)

/// A quorum with the variable and the measure of another.
let recounted (quorum: Term) (body: Term) (count: Term) : Term =
    atLeast (measureOf quorum) (boundBy quorum.Op).Head body count

/// A copy of a variable that occurs nowhere yet.
let renamed (var: Var) : Var = Var(var.Name, var.Sort)

/// The value that a conjunct gives to one of the variables.
let definitionIn (vars: Var list) (conjunct: Term) : (Var * Term) option =
    let defines (side: Term) (value: Term) : (Var * Term) option =
        match side.Op with
        | Op.Variable var when List.contains var vars && not (mentions [ var ] value) -> Some(var, value)
        | _ -> None

    let solved (a: Term) (b: Term) (var: Var) : (Var * Term) option =
        (if var.Sort.IsInt && a.Sort.IsInt then
             Linear.solve var a b
         else
             None)
        |> Option.map (fun (terms, constant) ->
            var, plus constant (List.fold (fun sum (factor, term) -> add sum (scale factor term)) (number 0L) terms))
        |> Option.filter (snd >> mentions vars >> not)

    match conjunct.Op, conjunct.Arguments with
    | Op.Equal, [| a; b |] ->
        defines a b
        |> Option.orElseWith (fun () -> defines b a)
        |> Option.orElseWith (fun () ->
            if a.Op.IsAdd || b.Op.IsAdd then
                List.tryPick (solved a b) vars
            else
                None)
    | Op.Variable _, _ -> defines conjunct yes
    | Op.Not, [| inner |] -> defines inner no
    | _ -> None

/// The same operator applied to other arguments.
let rec rebuild (op: Op) (sort: Sort) (arguments: Term list) : Term =
    match op, arguments with
    | Op.Construct constructor, _ -> construct constructor arguments
    | Op.Select(constructor, index), [ value ] -> select constructor index value
    | Op.Not, [ formula ] -> neg formula
    | Op.And, _ -> conj arguments
    | Op.Or, _ -> disj arguments
    | Op.Ite, [ condition; a; b ] -> ite condition a b
    | Op.Equal, [ a; b ] -> equal a b
    | Op.LessOrEqual, [ a; b ] -> atMost a b
    | Op.Add, [ a; b ] -> add a b
    | Op.Scale factor, [ a ] -> scale factor a
    | Op.Exists vars, [ body ] -> exists vars body
    | Op.AtLeast(var, measure), [ body; count ] -> atLeast measure var body count
    | _ -> Term(op, Array.ofList arguments, sort)

/// Rebuilds a term from its transformed arguments. Bound variables are renamed first, so that none can capture.
and descend (transform: (Var * Term) list -> Term -> Term) (term: Term) : Term =
    let bound = boundBy term.Op
    let fresh = List.map renamed bound
    let renaming = List.zip bound (List.map variable fresh)

    let op =
        match term.Op with
        | Op.Exists _ -> Op.Exists fresh
        | Op.AtLeast(_, measure) -> Op.AtLeast(fresh.Head, measure)
        | Op.Choice _ -> Op.Choice fresh.Head
        | other -> other

    rebuild op term.Sort [ for argument in term.Arguments -> transform renaming argument ]

/// Replaces free variables, simultaneously.
and substitute (bindings: (Var * Term) list) (term: Term) : Term =
    let valueOf (var: Var) : Term option =
        bindings
        |> List.tryPick (fun (key, value) -> if key = var then Some value else None)

    match term.Op with
    | Op.Variable var -> valueOf var |> Option.defaultValue term
    | _ when term.Free |> List.forall (valueOf >> Option.isNone) -> term
    | _ -> descend (fun renaming -> substitute (renaming @ bindings)) term

/// Moves existential quantifiers out of a conjunction.
and prenex (formula: Term) : Var list * Term =
    let opened =
        [
            for conjunct in conjuncts formula ->
                match conjunct.Op with
                | Op.Exists vars ->
                    let fresh = List.map renamed vars
                    fresh, substitute (List.zip vars (List.map variable fresh)) conjunct.Arguments[0]
                | _ -> [], conjunct
        ]

    List.collect fst opened, conj (List.map snd opened)

and exists (vars: Var list) (body: Term) : Term =
    match List.filter (fun var -> List.contains var body.Free) vars with
    | [] -> body
    | used when body.Op.IsOr -> disj (List.map (exists used) (disjuncts body))
    | used when conjuncts body |> List.exists _.Op.IsExists ->
        let inner, flat = prenex body
        exists (used @ inner) flat
    | used ->
        match conjuncts body |> List.tryPick (definitionIn used) with
        | Some(var, value) -> exists (List.except [ var ] used) (substitute [ (var, value) ] body)
        | None -> Term(Op.Exists used, [| body |], Sort.Bool)

let forall (vars: Var list) (body: Term) : Term = neg (exists vars (neg body))

/// A value that satisfies the condition if any value does.
let choose (var: Var) (condition: Term) : Term =
    match conjuncts condition |> List.tryPick (definitionIn [ var ]) with
    | Some(_, value) -> value
    | None -> Term(Op.Choice var, [| implies (exists [ var ] condition) condition |], var.Sort)

/// A value that satisfies the specification, which some value must.
let specified (var: Var) (specification: Term) : Term =
    Term(Op.Choice var, [| specification |], var.Sort)

/// That the set of an `AtLeast` has the principal.
let isCounted (quorum: Term) (principal: Term) : Term =
    substitute [ ((boundBy quorum.Op).Head, principal) ] quorum.Arguments[0]

/// Replaces the outermost subterms for which `replacement` answers, under binders too.
let rec replace (replacement: Term -> Term option) (term: Term) : Term =
    match replacement term with
    | Some replaced -> replaced
    | None when term.Arguments.Length = 0 -> term
    | None -> descend (fun renaming -> substitute renaming >> replace replacement) term

/// Replaces applications of state symbols. `meaningOf` receives arguments that have been rewritten already.
let rec rewriteState (meaningOf: Symbol -> Term list -> Term) (term: Term) : Term =
    match term.Op with
    | _ when not term.ReadsState -> term
    | Op.Apply symbol when symbol.IsState ->
        meaningOf symbol [ for argument in term.Arguments -> rewriteState meaningOf argument ]
    | _ -> descend (fun renaming -> substitute renaming >> rewriteState meaningOf) term

/// Replaces the outermost subterms for which `replacement` answers and that mention no variable bound around them.
/// Nothing is simplified, so terms that differ only in those subterms keep one shape.
let abstractOver (replacement: Term -> Term option) (term: Term) : Term =
    let rec visit (bound: Var list) (inner: Term) : Term =
        match (if mentions bound inner then None else replacement inner) with
        | Some replaced -> replaced
        | None when inner.Arguments.Length = 0 -> inner
        | None -> Term(inner.Op, Array.map (visit (boundBy inner.Op @ bound)) inner.Arguments, inner.Sort)

    Term(term.Op, Array.map (visit (boundBy term.Op)) term.Arguments, term.Sort)

/// Splits a binder into its outermost subterms without bound variables, and a closed shape that has placeholders for them.
let shapeOf (binder: Term) : Term * Term list =
    let arguments = ResizeArray<Term>()

    let placeholder (argument: Term) : Term option =
        arguments.Add argument
        Some(apply (Symbol(Meaning.Auxiliary $"?{arguments.Count}.{sortName argument.Sort}", [], argument.Sort, [])) [])

    let shape = abstractOver placeholder binder
    shape, List.ofSeq arguments
