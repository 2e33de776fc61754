/// Lists the values of quantified variables that can satisfy a formula, from the relations, equations and bounds in it.
///
/// To narrow an assignment is to list proper extensions of it, such that every solution extends one of them. The list may have
/// too many, since the caller evaluates the formula on each.
module internal Mommie.Soundness.Tests.Translation.Narrowing

open Mommie.Core.Semantics.Value
open Mommie.Induction.Terms
open Mommie.Soundness.Tests.Translation.Answers

/// A formula with the truth value that it should have.
type private Literal = bool * Term

let private longestRange: bigint = 1_000I

let rec private literalsOf (wanted: bool) (formula: Term) : Literal list =
    match formula.Op, wanted with
    | Op.Not, _ -> literalsOf (not wanted) formula.Arguments[0]
    | Op.And, true
    | Op.Or, false -> List.collect (literalsOf wanted) (List.ofArray formula.Arguments)
    | _ -> [ (wanted, formula) ]

/// The union of the alternatives, if each is narrowed. It stops at the first that is not.
let private unite (narrow: 'a -> Assignment list option) (alternatives: 'a seq) : Assignment list option =
    let found = ResizeArray<Assignment>()

    if
        alternatives
        |> Seq.forall (narrow >> Option.map found.AddRange >> Option.isSome)
    then
        Some(List.distinct (List.ofSeq found))
    else
        None

let private ifExtends (given: Assignment) (found: Assignment) : Assignment list option =
    if found.Length > given.Length then Some [ found ] else None

/// A term as `factor * var + offset`.
let rec private linear (evaluator: IEvaluator) (given: Assignment) (var: Var) (term: Term) : (bigint * bigint) option =
    let operand (index: int) : (bigint * bigint) option =
        linear evaluator given var term.Arguments[index]

    match term.Op with
    | Op.Variable other when other = var -> Some(1I, 0I)
    | Op.Add -> Option.map2 (fun (a, b) (c, d) -> a + c, b + d) (operand 0) (operand 1)
    | Op.Scale factor -> operand 0 |> Option.map (fun (a, b) -> bigint factor * a, bigint factor * b)
    | _ ->
        tryEvaluate evaluator given term
        |> Option.map (fun value -> 0I, bigint value.Number)

/// Narrows an integer that the literals bound on both sides.
let private between
    (evaluator: IEvaluator)
    (given: Assignment)
    (literals: Literal list)
    (var: Var)
    : Assignment list option =
    // Each pair says that `factor * var + offset <= 0`.
    let inequalities: (bigint * bigint) list =
        [
            for wanted, atom in literals do
                if mentions [ var ] atom && (atom.Op.IsLessOrEqual || (wanted && atom.Op.IsEqual)) then
                    match Array.map (linear evaluator given var) atom.Arguments with
                    | [| Some(a, b); Some(c, d) |] ->
                        if wanted then a - c, b - d else c - a, d - b + 1I

                        if atom.Op.IsEqual then
                            c - a, d - b
                    | _ -> ()
        ]

    // A quotient that is rounded either way excludes no solution.
    let bounds (sign: int) : bigint list =
        [
            for factor, offset in inequalities do
                if factor.Sign = sign then
                    -offset / factor
        ]

    match bounds -1, bounds 1 with
    | [], _
    | _, [] -> None
    | lower, upper when List.min upper - List.max lower > longestRange -> None
    | lower, upper -> Some [ for k in List.max lower .. List.min upper -> (var, ofInt (int64 k)) :: given ]

/// Binds the variables that a term exposes. None if the term cannot have the value.
let rec private unify
    (evaluator: IEvaluator)
    (soFar: Assignment option)
    (term: Term)
    (value: Value)
    : Assignment option =
    soFar
    |> Option.bind (fun given ->
        match term.Op with
        | Op.Variable var when evaluator.Missing(given, term) = [ var ] -> Some((var, value) :: given)
        | Op.Construct constructor when Domains.isBuiltBy constructor value ->
            Seq.fold2 (unify evaluator) soFar term.Arguments value.Items
        | Op.Construct _ -> None
        | _ when tryEvaluate evaluator given term |> Option.exists ((<>) value) -> None
        | _ -> soFar)

let private byAtom (evaluator: IEvaluator) (given: Assignment) ((wanted, atom): Literal) : Assignment list option =
    let among (terms: Term seq) (rows: Value list list) : Assignment list option =
        rows
        |> Seq.choose (fun row -> Seq.fold2 (unify evaluator) (Some given) terms row)
        |> unite (ifExtends given)

    let equated (known: Term, other: Term) : Assignment list option =
        tryEvaluate evaluator given known
        |> Option.bind (fun value -> among [ other ] [ [ value ] ])

    match atom.Op, atom.Arguments with
    | Op.Variable _, _ -> among [ atom ] [ [ ofBool wanted ] ]
    | _ when not wanted -> None
    | Op.Equal, [| a; b |] -> List.tryPick equated [ a, b; b, a ]
    | Op.Apply symbol, [| collection; item |] when symbol.Meaning.IsContains ->
        tryEvaluate evaluator given collection
        |> Option.map (fun whole -> if whole.Kind = Kind.Map then domain whole else whole)
        |> Option.bind (fun members -> among [ item ] [ for value in members.Items -> [ value ] ])
    | Op.Apply symbol, arguments -> evaluator.Interpretation.Rows symbol |> Option.bind (among arguments)
    | _ -> None

/// Narrows by one of the literals, which must all hold.
let rec private narrow (evaluator: IEvaluator) (given: Assignment) (literals: Literal list) : Assignment list option =
    let missing ((_, formula): Literal) : Var list = evaluator.Missing(given, formula)
    let closed, pending = List.partition (missing >> List.isEmpty) literals
    let wasSampled = evaluator.IsSampled

    let first (attempt: 'a -> Assignment list option) (options: 'a list) () : Assignment list option =
        options
        |> List.tryPick (fun option ->
            let found = attempt option
            evaluator.IsSampled <- wasSampled || (found.IsSome && evaluator.IsSampled)
            found)

    let contradicted ((wanted, formula): Literal) : Assignment list option =
        if evaluator.Evaluate(given, formula) = Answer.Is(ofBool (not wanted)) then
            Some []
        else
            None

    let integers =
        List.collect missing pending |> List.filter _.Sort.IsInt |> List.distinct

    first contradicted closed ()
    |> Option.orElseWith (first (byAtom evaluator given) pending)
    |> Option.orElseWith (first (between evaluator given pending) integers)
    |> Option.orElseWith (first (byCompound evaluator given) pending)

and private byCompound
    (evaluator: IEvaluator)
    (given: Assignment)
    ((wanted, formula): Literal)
    : Assignment list option =
    let bound = boundBy formula.Op
    let inside = without bound given

    let outside (found: Assignment) : Assignment list option =
        ifExtends given (without bound (List.take (found.Length - inside.Length) found) @ given)

    let bySomeWitness () : Assignment list option =
        extend evaluator (outside >> Option.isSome) bound (literalsOf true formula.Arguments[0]) inside
        |> unite outside

    match formula.Op, wanted with
    | (Op.And | Op.Or), _ -> formula.Arguments |> unite (literalsOf wanted >> narrow evaluator given)
    | Op.Exists _, true -> bySomeWitness ()
    | Op.AtLeast _, true when
        tryEvaluate evaluator given formula.Arguments[1]
        |> Option.exists (fun size -> size.Number > 0L)
        ->
        bySomeWitness ()
    | Op.Exists [ var ], false when var.Sort.IsPrincipal ->
        evaluator.Interpretation.Domains.Principals
        |> List.tryPick (fun p -> narrow evaluator ((var, p) :: inside) (literalsOf false formula.Arguments[0]))
        |> Option.bind (unite outside)
    | _ -> None

/// Narrows until `isEnough`. If the literals do not help, it tries all values of one of the variables, or a sample of them.
and private extend
    (evaluator: IEvaluator)
    (isEnough: Assignment -> bool)
    (vars: Var list)
    (literals: Literal list)
    (given: Assignment)
    : Assignment seq =
    let domains = evaluator.Interpretation.Domains

    let enumerate () : Assignment list option =
        vars
        |> List.filter (tryValue given >> Option.isNone)
        |> List.sortBy (fun var -> (domains.All var.Sort).IsNone)
        |> List.tryHead
        |> Option.map (fun var ->
            let all = domains.All var.Sort
            evaluator.IsSampled <- evaluator.IsSampled || all.IsNone

            [
                for value in all |> Option.defaultWith (fun () -> evaluator.Sample var.Sort) -> (var, value) :: given
            ])

    if isEnough given then
        Seq.singleton given
    else
        match narrow evaluator given literals |> Option.orElseWith enumerate with
        | Some longer -> Seq.collect (extend evaluator isEnough vars literals) longer
        | None -> Seq.singleton given

/// Assignments to the variables that include all that satisfy the formula, unless listing them sets `IsSampled`.
let candidates (evaluator: IEvaluator) (given: Assignment) (vars: Var list) (formula: Term) : Assignment seq =
    let isComplete (found: Assignment) : bool =
        List.forall (tryValue found >> Option.isSome) vars

    Seq.delay (fun () -> extend evaluator isComplete vars (literalsOf true formula) (without vars given))
