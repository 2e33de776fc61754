/// Whether ASSUME and FAULTS admit an instance. If they do not, anything can be proved.
module internal Mommie.Induction.Consistency

open System.Threading
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Checking
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Sessions
open Mommie.Induction.Instantiation

/// How many distinct members the search gives a set of principals that must have at least as many.
let private mostMembers: int64 = 6L

let private isNonlinear (meaning: Meaning) : bool =
    meaning.IsProduct || meaning.IsQuotient || meaning.IsRemainder

/// The solver's models do not show that it has an instance: the translation leaves out the size of a set of integers, and the counting
/// rules are incomplete for sets of principals other than roles and faults. Nothing makes a total weight the sum of the model's weights,
/// or the chains and closures of a model finite and least.
let private isApproximate (premise: Premise, formula: Term) : bool =
    symbolsOf formula
    |> List.exists (fun symbol ->
        symbol.Meaning.IsUnknown
        || symbol.Meaning.IsTotalWeight
        || symbol.Meaning.IsAbove
        || symbol.Meaning.IsLeast)
    || (premise.Text.StartsWith("ASSUME", System.StringComparison.Ordinal)
        && subterms formula |> List.exists _.Op.IsAtLeast)

/// A model of a few instances of it need not be an instance of the program.
let private isInexact (premise: Premise, formula: Term) : bool =
    isApproximate (premise, formula)
    || subterms formula |> List.exists _.Op.IsExists
    || symbolsOf formula |> List.exists (_.Meaning >> isNonlinear)

let private premisesWhere (condition: Premise * Term -> bool) (problem: Problem) : Premise list =
    problem.System.Axioms
    |> List.choose (fun axiom ->
        axiom.Premise
        |> Option.filter (fun premise -> condition (premise, axiom.Formula)))

/// Whether the evaluator accepts the constants of a MODEL, or of a small instance as the search for runs makes them.
let private hasEvaluatedInstance (patience: CancellationToken) (program: Program) : bool =
    Refutation.smallModels patience program
    |> Seq.append program.Models
    |> Seq.exists (fun model -> ResolvedModel(program, model).Refusal.IsNone)

/// The true value of each product, quotient and remainder at the model's operands.
let private arithmetic (model: Relevance.Model) : Relevance.Instance list =
    [
        for term in model.Applications do
            match term.Op, term.Arguments with
            | Op.Apply symbol, [| a; b |] when isNonlinear symbol.Meaning ->
                {
                    Relevance.Triggers = [ term ]
                    Valid = Schemas.arithmetic term (model.ValueOf a, model.ValueOf b)
                }
            | _ -> ()
    ]

/// Distinct members of the sets that the premises bound from below. The counting rules are content with one.
let private members (model: Relevance.Model) : Relevance.Instance list =
    [
        for quorum, holds, size in model.Quorums do
            if holds && size > 1L && model.GenerationOf quorum = 0 then
                {
                    Relevance.Triggers = [ quorum ]
                    Valid = Schemas.members quorum (int (min size mostMembers))
                }
    ]

/// That each chain such as `boss[boss[p]]` returns to one of its own values. A finite model then closes quickly.
let private cycles (model: Relevance.Model) : Term list =
    [
        for term in model.Applications do
            let inner = (subterms term).Tail |> List.filter (fun part -> part.Sort = term.Sort)

            if inner.Length >= 2 && not (term.Sort.IsInt || term.Sort.IsBool) then
                disj (List.map (equal term) inner)
    ]

/// A model of some instances of a quantifier shows nothing: an obligation may bring the terms at which it fails. This search tries every
/// integer of each range and every value at any depth, and so ends only with constants that satisfy the quantifier.
let private exhaustive: Resource<IHypothesis> list =
    [
        Preferences cycles
        WholeRanges
        Facts arithmetic
        yield! deepening []
        Depth 1_000
        Facts members
        Extensionality
        Coincidences
    ]

/// What is known of the premises, if they have not been refuted.
type Evidence =
    {
        /// a model of some of their instances, for the first question of each script
        Model: GroundProof<IHypothesis>
        /// those of which no instance was found, and which no proof may use
        Doubtful: Premise list
    }

/// The error says why nothing can be proved. The search has a budget of work, and `patience` is only the user's time limit.
/// Either way, premises without an instance are doubtful.
let check (session: Session) (patience: CancellationToken) : Result<Evidence, Obstacle> =
    let problem = session.Problem
    let inexact = premisesWhere isInexact problem

    let bounded (depth: int) (doubtful: Premise list) : Result<Evidence, Obstacle> =
        match ask session (about problem.System.AssumptionsAreDefined (deepeningTo depth [ Extensionality ])) with
        | Satisfied(_, model) -> Ok { Model = model; Doubtful = doubtful }
        | Refuted _ -> Error Obstacle.Contradictory
        | TooLarge -> Error(Obstacle.SolverFailed "the solver cannot decide whether the ASSUMEs are satisfiable")
        | SolverError reason -> Error(Obstacle.SolverFailed reason)

    let search () : Reply<IHypothesis> =
        let stop = problem.Stop
        problem.Stop <- patience

        try
            try
                ask session (about problem.System.AssumptionsAreDefined exhaustive)
            with :? System.OperationCanceledException when not stop.IsCancellationRequested ->
                TooLarge
        finally
            problem.Stop <- stop

    if inexact.IsEmpty then
        bounded 4 []
    elif hasEvaluatedInstance patience problem.System.Program then
        bounded 1 []
    else
        match search () with
        | Satisfied(_, model) ->
            Ok
                {
                    Model = model
                    Doubtful = premisesWhere isApproximate problem
                }
        | Refuted _ -> Error Obstacle.Contradictory
        | TooLarge -> bounded 1 inexact
        | SolverError reason -> Error(Obstacle.SolverFailed reason)
