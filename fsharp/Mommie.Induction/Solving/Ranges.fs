/// Quantifiers over a range of integers whose ends are ground terms.
module internal Mommie.Induction.Ranges

open Mommie.Induction.Terms
open Mommie.Induction.Formulas

/// A variable of an existential formula that is at least `Low + First` and at most `High + Last`.
type Range =
    {
        Formula: Term
        Variable: Var
        Low: Term
        First: int64
        High: Term
        Last: int64
    }

/// The range of the first variable that has one.
let rangeOf (formula: Term) : Range option =
    /// Each conjunct `a <= b - gap`.
    let comparisons: (Term * Term * int64) list =
        [
            for conjunct in conjuncts formula.Arguments[0] do
                match conjunct.Op, conjunct.Arguments with
                | Op.LessOrEqual, [| a; b |] -> a, b, 0L
                | Op.Not, [| atom |] when atom.Op.IsLessOrEqual -> atom.Arguments[1], atom.Arguments[0], 1L
                | _ -> ()
        ]

    let ofVariable (var: Var) : Range option =
        let lower =
            comparisons
            |> List.tryFind (fun (a, b, _) -> a.Free.IsEmpty && b = variable var)

        let upper =
            comparisons
            |> List.tryFind (fun (a, b, _) -> a = variable var && b.Free.IsEmpty)

        (lower, upper)
        ||> Option.map2 (fun (low, _, above) (_, high, below) ->
            {
                Formula = formula
                Variable = var
                Low = low
                First = above
                High = high
                Last = -below
            })

    List.tryPick ofVariable (boundBy formula.Op)

/// That the range is short, the weakest wish first.
let shortness (range: Range) : Term list =
    [
        for most in [ 512L; 64L; 16L; 4L ] -> atMost range.High (plus most range.Low)
    ]

/// The formula's instance at each member of the range, given the values of its ends.
let cases (valueOf: Term -> int64) (range: Range) : Schemas.Valid seq =
    let last =
        min (bigint (valueOf range.High) - bigint (valueOf range.Low)) (bigint System.Int32.MaxValue)

    seq {
        for offset in range.First .. int64 (max last -2I) + range.Last ->
            Schemas.instance range.Formula [ (range.Variable, plus offset range.Low) ]
    }
