/// Decides whether some values of the Unknown symbols satisfy formulas. An unknown gets a value only when a formula needs it.
module internal Mommie.Soundness.Tests.Translation.Satisfaction

open Mommie.Core.Semantics.Value
open Mommie.Induction.Terms
open Mommie.Soundness.Tests.Translation.Answers
open Mommie.Soundness.Tests.Translation.Evaluator

/// A formula that must hold, after what to report if it does not.
type Goal = string * Term

/// The result of one check.
[<RequireQualifiedAccess>]
type Verdict =
    | Holds
    /// some quantifier over an infinite sort has ranged only over the values at hand
    | HoldsOnSample
    | Undecided of reason: string
    | Fails of complaint: string

exception private OutOfWorkException

/// About how many terms one check may evaluate.
let private mostWork: int = 200_000

/// The first verdict that holds. It fails only if all do, of which there must be at least one.
let any (verdicts: Verdict seq) : Verdict =
    let all = Seq.cache verdicts

    all
    |> Seq.tryFind (fun verdict -> verdict.IsHolds || verdict.IsHoldsOnSample)
    |> Option.orElseWith (fun () -> all |> Seq.tryFind _.IsUndecided)
    |> Option.defaultWith (fun () -> Seq.head all)

/// Whether all the goals hold together. The assignment and the Definitions must cover their free variables.
let decide (setting: Setting) (given: Assignment) (goals: Goal list) : Verdict =
    let work = ref 0

    let spend () : unit =
        work.Value <- work.Value + 1

        if work.Value > mostWork then
            raise OutOfWorkException

    let rec search (unknowns: Unknowns) (wasSampled: bool) (pending: Goal list) : Verdict =
        let evaluator: IEvaluator = Evaluator(setting, unknowns, spend)

        let answers: (Goal * Answer * bool) list =
            [
                for goal in pending do
                    evaluator.IsSampled <- false
                    let answer = evaluator.Evaluate(given, snd goal)
                    goal, answer, evaluator.IsSampled
            ]

        let met, unmet =
            answers |> List.partition (fun (_, answer, _) -> answer = Answer.Is yes)

        let isSampled = wasSampled || met |> List.exists (fun (_, _, sampled) -> sampled)

        // False goals come first, and then those that wait for an unknown.
        match
            unmet
            |> List.sortBy (fun (_, answer, sampled) -> not answer.IsIs, answer.IsUndecided, sampled)
        with
        | [] -> if isSampled then Verdict.HoldsOnSample else Verdict.Holds
        | ((complaint, _), Answer.Is _, false) :: _ -> Verdict.Fails complaint
        | (_, Answer.Is _, true) :: _ -> Verdict.Undecided "false on a sample of an infinite sort"
        | (_, Answer.Undecided reason, _) :: _ -> Verdict.Undecided reason
        | (_, Answer.Needs(unknown, arguments), _) :: _ ->
            let assuming (value: Value) : Verdict =
                search (unknowns.Add((unknown.Name, arguments), value)) isSampled [ for goal, _, _ in unmet -> goal ]

            match setting.Interpretation.Domains.All unknown.Result with
            | Some values -> any (Seq.map assuming values)
            | None ->
                Seq.map assuming (setting.Sample unknown.Result)
                |> Seq.append [ Verdict.Undecided "no sampled value fits an unknown" ]
                |> any

    try
        search Map.empty false goals
    with
    | OutOfWorkException -> Verdict.Undecided "too much work"
    | :? System.OverflowException -> Verdict.Undecided "a number that is too large"
    | NoWitnessException var -> Verdict.Fails $"the choice of `{var.Name}` has no witness"
