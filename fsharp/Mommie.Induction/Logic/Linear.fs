/// Integer terms as sums of multiples.
module internal Mommie.Induction.Linear

open Mommie.Induction.Terms

/// Larger coefficients are left inside their terms, so that no sum overflows.
let private isModest (value: int64) : bool =
    value > -1_000_000L && value < 1_000_000L

/// The summands of a term, each once and with a coefficient other than 0, and its constant.
let summands (parts: (int64 * Term) list) : (int64 * Term) list * int64 =
    let rec flatten (factor: int64, term: Term) : (int64 * Term option) list =
        match term.Op with
        | Op.Number value when isModest value -> [ factor * value, None ]
        | Op.Add ->
            term.Arguments
            |> List.ofArray
            |> List.collect (fun part -> flatten (factor, part))
        | Op.Scale inner when isModest inner && isModest (factor * inner) -> flatten (factor * inner, term.Arguments[0])
        | _ -> [ factor, Some term ]

    let sums =
        List.collect flatten parts
        |> List.groupBy snd
        |> List.map (fun (term, group) -> List.sumBy fst group, term)

    [
        for factor, term in sums do
            if factor <> 0L && term.IsSome then
                factor, term.Value
    ],
    sums |> List.filter (snd >> Option.isNone) |> List.sumBy fst

/// The solution of `a = b` for the variable, as summands, if it occurs only as a summand with the coefficient 1 or -1.
let solve (var: Var) (a: Term) (b: Term) : ((int64 * Term) list * int64) option =
    let terms, constant = summands [ 1L, a; -1L, b ]

    match List.partition (snd >> mentions [ var ]) terms with
    | [ factor, only ], rest when abs factor = 1L && only.Op.IsVariable ->
        Some([ for other, term in rest -> -factor * other, term ], -factor * constant)
    | _ -> None
