/// What the evaluation of a term gives, and what the parts of the evaluator need of each other.
module internal Mommie.Soundness.Tests.Translation.Answers

open Mommie.Core.Semantics.Value
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Soundness.Tests.Translation.Interpretation

/// The values of variables, the latest first.
type Assignment = (Var * Value) list

/// The assignment inside a binder of these variables.
let without (vars: Var list) (assignment: Assignment) : Assignment =
    assignment |> List.filter (fun (var, _) -> not (List.contains var vars))

/// The value of a variable, if it has one.
let tryValue (assignment: Assignment) (var: Var) : Value option =
    assignment
    |> List.tryFind (fun (key, _) -> obj.ReferenceEquals(key, var))
    |> Option.map snd

/// The value of a term, or why it has none.
[<RequireQualifiedAccess>]
type Answer =
    | Is of Value
    /// it depends on an Unknown symbol that has no value at these arguments yet
    | Needs of unknown: Symbol * arguments: Value list
    | Undecided of reason: string

/// Evaluates terms in one state.
type IEvaluator =
    abstract Interpretation: Interpretation

    /// Set when a result rests on a sample of an infinite sort. Whoever does not use that result may reset it.
    abstract IsSampled: bool with get, set

    /// The values that stand in for an infinite sort.
    abstract Sample: sort: Sort -> Value list

    /// The variables that a term depends on, also through Definitions, and that have no value.
    abstract Missing: assignment: Assignment * term: Term -> Var list

    /// No variable of the term may be missing.
    abstract Evaluate: assignment: Assignment * term: Term -> Answer

/// The value of a term, if the assignment determines one.
let tryEvaluate (evaluator: IEvaluator) (assignment: Assignment) (term: Term) : Value option =
    if evaluator.Missing(assignment, term).IsEmpty then
        match evaluator.Evaluate(assignment, term) with
        | Answer.Is value -> Some value
        | _ -> None
    else
        None
