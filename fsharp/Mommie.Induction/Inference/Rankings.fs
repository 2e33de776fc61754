/// The lexicographic orders that a program uses, such as a ballot's number with its owner to break ties.
module internal Mommie.Induction.Rankings

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas

/// How one record, or a pair of values, is ranked.
type Ranking =
    {
        /// the values, each with what the program has in its place on either side
        Parts: (Var * Term list) list
        Major: Term
        Minor: Term
    }

    /// That the first values rank below the second.
    member this.Precedes(low: Term list, high: Term list) : Term =
        let at (values: Term list) : Term -> Term =
            substitute (List.zip (List.map fst this.Parts) values)

        disj
            [
                less (at low this.Major) (at high this.Major)
                conj
                    [
                        equal (at low this.Major) (at high this.Major)
                        less (at low this.Minor) (at high this.Minor)
                    ]
            ]

/// The lower and the higher operand of a comparison.
let private operandsOf (literal: Term) : (Term * Term) option =
    match literal.Op with
    | Op.LessOrEqual -> Some(literal.Arguments[0], literal.Arguments[1])
    | Op.Not when literal.Arguments[0].Op.IsLessOrEqual ->
        Some(literal.Arguments[0].Arguments[1], literal.Arguments[0].Arguments[0])
    | _ -> None

/// The value that an operand is a field or the position of.
let rec private rankedBy (operand: Term) : Term =
    match operand.Op with
    | Op.Select(constructor, _) when not (constructor.Sort.IsOption || constructor.Sort.IsEnum) ->
        rankedBy operand.Arguments[0]
    | Op.Apply symbol when symbol.Meaning.IsRolePosition -> rankedBy operand.Arguments[0]
    | _ -> operand

let private rankingOf (major: Term, otherMajor: Term) (minor: Term, otherMinor: Term) : Ranking =
    let parts =
        [ rankedBy major, rankedBy otherMajor; rankedBy minor, rankedBy otherMinor ]
        |> List.distinctBy fst
        |> List.map (fun (value, other) -> Var("x", value.Sort), [ value; other ])

    let abstracted: Term -> Term =
        replace (fun term ->
            parts
            |> List.tryFind (snd >> List.head >> (=) term)
            |> Option.map (fst >> variable))

    {
        Parts = parts
        Major = abstracted major
        Minor = abstracted minor
    }

/// Those of the form `a < b || a == b && c < d` among the disjuncts.
let private rankingsAmong (cases: Term list) : Ranking list =
    [
        for low, high in List.choose operandsOf cases do
            for tie in List.map conjuncts cases do
                if tie |> List.exists (fun part -> part = equal low high || part = equal high low) then
                    for minor in List.choose operandsOf tie do
                        if not ((fst minor).Op.IsNumber || (snd minor).Op.IsNumber) then
                            rankingOf (low, high) minor
    ]

/// A record's order also turns up between its loose fields, where a step builds the record. Only the record's is kept.
let rankingsIn (terms: Term list) : Ranking list =
    let found =
        [
            for term in terms do
                match term.Op with
                | Op.Or -> yield! rankingsAmong (disjuncts term)
                | Op.And -> yield! rankingsAmong (disjuncts (neg term))
                | _ -> ()
        ]
        |> List.filter (fun ranking -> Templates.isExpressible ranking.Major && Templates.isExpressible ranking.Minor)
        |> List.distinctBy (fun ranking ->
            Term(Op.Exists(List.map fst ranking.Parts), [| ranking.Major; ranking.Minor |], Sort.Bool))

    match found |> List.filter (fun ranking -> ranking.Parts.Length = 1) with
    | [] -> found
    | ofRecords -> ofRecords
