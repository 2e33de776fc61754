/// Restores in a formula what the translation has lowered, so that `Notation` can write `<` on tuples, and MATCH.
///
/// The results are only for printing: they compare tuples with an operator that the logic has for integers alone.
module internal Mommie.Induction.Raising

open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas

/// The lower and the higher operand of a comparison, and whether it is strict.
let private (|Order|_|) (literal: Term) : (Term * Term * bool) option =
    match literal.Op, literal.Arguments with
    | Op.LessOrEqual, [| low; high |] -> Some(low, high, false)
    | Op.Not, [| inner |] when inner.Op.IsLessOrEqual -> Some(inner.Arguments[1], inner.Arguments[0], true)
    | _ -> None

/// The principals, if both are positions in one role.
let private unranked (a: Term, b: Term) : Term * Term =
    match a.Op with
    | Op.Apply symbol when symbol.Meaning.IsRolePosition && a.Op = b.Op -> a.Arguments[0], b.Arguments[0]
    | _ -> a, b

/// The pairs of members and the strictness, if the two disjuncts are `a < b` and `a == b && rest`, where the rest is an order too.
let rec private lexicographic (first: Term, tie: Term) : ((Term * Term) list * bool) option =
    match first, conjuncts tie with
    | Order(a, b, true), [ same; rest ] when same = equal a b || same = equal b a ->
        (match rest, disjuncts rest with
         | Order(c, d, isStrict), _ -> Some([ (c, d) ], isStrict)
         | _, [ next; nextTie ] -> lexicographic (next, nextTie)
         | _ -> None)
        |> Option.map (fun (pairs, isStrict) -> (a, b) :: pairs, isStrict)
    | _ -> None

let private tuple (members: Term list) : Term =
    construct (tupleOf (members |> List.map _.Sort)) members

/// The disjuncts, with each such two as one comparison of tuples.
let rec private joined (cases: Term list) : Term list =
    match cases with
    | first :: tie :: rest ->
        match lexicographic (first, tie) with
        | Some(pairs, isStrict) ->
            let low, high = List.unzip (List.map unranked pairs)
            (if isStrict then less else atMost) (tuple low) (tuple high) :: joined rest
        | None -> first :: joined (tie :: rest)
    | _ -> cases

let rec private withTuples (formula: Term) : Term =
    formula
    |> replace (fun part ->
        match part.Op with
        | Op.Or -> Some(disj (List.map withTuples (joined (disjuncts part))))
        | Op.And -> Some(conj (List.map (neg >> withTuples) (joined (List.map neg (conjuncts part)))))
        | _ -> None)

let private isCaseField (term: Term) : bool =
    match term.Op with
    | Op.Select(case, _) -> case.Sort.IsEnum
    | _ -> false

/// The tests that a literal needs for the fields that it reads outside any IF, the innermost first.
let rec private testsFor (term: Term) : Term list =
    match term, term.Op with
    | CaseTest(_, value), _ -> testsFor value
    | _, Op.Ite -> []
    | _, Op.Select(case, _) when case.Sort.IsEnum && not term.Free.IsEmpty ->
        testsFor term.Arguments[0] @ [ isBuiltBy case term.Arguments[0] ]
    | _ -> List.collect testsFor (List.ofArray term.Arguments)

/// Puts the test of a case beside each literal that reads its fields, unless `known` has it. A proved lemma holds whatever the fields of
/// another case are, so it does not rest on such a literal, which therefore counts against it.
let rec private withTests (known: Term list) (isPositive: bool) (formula: Term) : Term =
    match formula.Op with
    | Op.And -> conj (List.map (withTests (conjuncts formula @ known) isPositive) (conjuncts formula))
    | Op.Or -> neg (withTests known (not isPositive) (neg formula))
    | Op.Not -> neg (withTests known (not isPositive) formula.Arguments[0])
    | Op.Exists vars -> exists vars (withTests known isPositive formula.Arguments[0])
    | Op.AtLeast _ -> recounted formula (withTests known isPositive formula.Arguments[0]) formula.Arguments[1]
    | _ ->
        let tests = conj (List.except known (testsFor formula))

        if isPositive then
            conj [ tests; formula ]
        else
            implies tests formula

/// The term as it is printed.
let raised (program: Program) (term: Term) : Term =
    let changeIf (applies: bool) (change: Term -> Term) : Term -> Term =
        if applies && term.Sort.IsBool then change else id

    term
    |> changeIf (Vocabulary.ordersTuples program) withTuples
    |> changeIf (List.exists isCaseField (subterms term)) (withTests [] true)

/// A conjunction as a MATCH on the value whose case one conjunct tests.
type Arm =
    {
        Case: Constructor
        Subject: Term
        /// the conjuncts that read none of its fields
        Outside: Term list
        Inside: Term list
    }

/// Whether the term reads a field of the value in this case.
let readsFields (case: Constructor) (value: Term) (term: Term) : bool =
    let fields = fieldsBy case value
    subterms term |> List.exists (fun part -> List.contains part fields)

/// An arm whose fields are read. It is that of the smallest value, since others may be its fields.
let armIn (conditions: Term list) : Arm option =
    conditions
    |> List.sortBy _.Size
    |> List.choose (fun test ->
        match test with
        | CaseTest(case, value) ->
            let inside, outside =
                List.except [ test ] conditions |> List.partition (readsFields case value)

            Some
                {
                    Case = case
                    Subject = value
                    Outside = outside
                    Inside = inside
                }
        | _ -> None)
    |> List.tryFind (_.Inside.IsEmpty >> not)
