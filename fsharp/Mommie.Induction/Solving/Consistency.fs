/// Whether ASSUME and FAULTS admit an instance. If they do not, anything can be proved.
module internal Mommie.Induction.Consistency

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Induction.Outcome
open Mommie.Induction.Terms
open Mommie.Induction.Sessions
open Mommie.Induction.Instantiation

let private hasQuantifier (problem: Problem) : bool =
    problem.System.Axioms
    |> List.filter _.Premise.IsSome
    |> List.collect (_.Formula >> subterms)
    |> List.exists _.Op.IsExists

let private hasInstanceInModel (program: Program) : bool =
    program.Models
    |> List.exists (fun model -> ResolvedModel(program, model).Refusal.IsNone)

/// That each chain such as `boss[boss[p]]` returns to one of its own values. A finite model then closes quickly.
let private cycles (model: Relevance.Model) : Term list =
    [
        for term in model.Applications do
            let inner = (subterms term).Tail |> List.filter (fun part -> part.Sort = term.Sort)

            if inner.Length >= 2 && not (term.Sort.IsInt || term.Sort.IsBool) then
                Formulas.disj (List.map (Formulas.equal term) inner)
    ]

/// A model of some instances of a quantifier shows nothing: an obligation may bring the terms at which it fails. This search tries every
/// integer of each range and every value at any depth, and so ends only with constants that satisfy the quantifier.
let private exhaustive: Question<IHypothesis> =
    [
        Preferences cycles
        WholeRanges
        yield! deepening []
        Depth 1_000
        Extensionality
        Coincidences
    ]
    |> question Formulas.yes

/// A model of the premises, for the first question of each script, or why nothing can be proved.
let check (session: Session) : Result<GroundProof<IHypothesis>, Obstacle> =
    let program = session.Problem.System.Program

    let decide (whenTooLarge: Obstacle) (asked: Question<IHypothesis>) : Result<GroundProof<IHypothesis>, Obstacle> =
        match ask session asked with
        | Satisfied(_, proof) -> Ok proof
        | Refuted _ -> Error Obstacle.Contradictory
        | TooLarge -> Error whenTooLarge
        | SolverError reason -> Error(Obstacle.SolverFailed reason)

    let bounded (depth: int) : Result<GroundProof<IHypothesis>, Obstacle> =
        question Formulas.yes (deepeningTo depth [])
        |> decide (Obstacle.SolverFailed "the solver cannot decide whether the ASSUMEs admit an instance")

    if not (hasQuantifier session.Problem) then bounded 4
    elif hasInstanceInModel program then bounded 1
    else decide Obstacle.NoInstanceFound exhaustive
