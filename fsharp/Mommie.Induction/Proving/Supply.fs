/// The candidates that a proof can draw on, and the order in which it does.
module internal Mommie.Induction.Supply

open System.Collections.Generic
open Mommie.Induction.Terms
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Sessions
open Mommie.Induction.Instantiation
open Mommie.Induction.ClauseSearch
open Mommie.Induction.Samples
open Mommie.Induction.Candidates

/// The searches over all frames of a program.
let searchesOf (problem: Problem) (samples: Samples) (harmful: (string * string) list) : FrameSearch list =
    let program = problem.System.Program
    let catalogue = Catalogues.catalogueOf problem.System harmful
    let kinds = Kinds.Kinds problem.System

    [
        for premises in Frames.premisesOf program kinds catalogue ->
            FrameSearch(problem, samples, premises, lazy (Features.featuresOf program kinds catalogue premises))
    ]

/// What a query tries first when a model satisfies all that it has assumed.
[<RequireQualifiedAccess>]
type Strategy =
    /// a further lemma that reads no more than the duty does
    | Narrow of Slices.Slice
    /// a further lemma, even a long one, about the terms near the goal
    | Broad
    /// the statements that caused those of the model, and their causes in turn. Arguments about ballots need long chains of those.
    | Deep
    /// deep, with lemmas about the statements alone, or about one fact and the variables of its nodes
    | History
    /// broad, and then with many quorums in a row
    | AtRest

/// The depth of instantiation for REST. Its argument goes back through every phase of a protocol, and each takes a few generations.
let deepestAtRest: int = 12

/// Safe to use from several threads.
[<Sealed>]
type Supply(theory: Obligations.Theory, initial: Candidate list, searches: FrameSearch list, samples: Samples) =
    let known = Dictionary<Term, Candidate>()
    let mutable all: Candidate list = List.sortBy _.Cost initial

    let admit (from: string) (rank: int) (search: FrameSearch) (literals: Literal list) : Candidate =
        let formula = search.FormulaOf literals

        lock known (fun () ->
            if not (known.ContainsKey formula) then
                let cost = min rank (search.CostOf literals)
                known[formula] <- Candidate(theory, formula, Origin.Searched(search, literals), from, cost)
                all <- List.sortBy _.Cost (known[formula] :: all)

            known[formula])

    /// What it finds costs at most `rank` from then on.
    let searched (from: string) (rank: int) (budget: Budget) : Resource<Candidate> =
        let propose (model: Relevance.Model) : Candidate seq =
            seq {
                for search in searches |> List.filter _.Fits(budget) do
                    for literals in search.Separate(model, budget) do
                        let proposed = admit from rank search literals

                        if proposed.HasFailed then
                            search.Abandon literals
                        else
                            yield proposed
            }

        Hypotheses(4, propose)

    let stock (most: int) (select: Candidate -> bool) : Resource<Candidate> =
        Hypotheses(most, fun _ -> all |> Seq.filter (fun found -> not found.HasFailed && select found))

    member _.All: Candidate list = all
    member _.Samples: Samples = samples
    member _.CanSearch: bool = not searches.IsEmpty

    /// Whether one rising variable decides which quorums a node may still join, as an acceptor's promise does.
    member val HasBallots: bool =
        let isByBallot (quorum: Term) : bool =
            subterms quorum.Arguments[0] |> List.exists _.Op.IsLessOrEqual
            && (symbolsOf quorum |> List.filter _.Meaning.IsVariable).Length = 1

        searches
        |> List.collect (_.Premises.Formula >> subterms)
        |> List.exists (fun term -> term.Op.IsAtLeast && isByBallot term)

    member _.Reconsider() : unit = searches |> List.iter _.Reconsider()

    /// The selected candidates that have not failed, without a search for more.
    member _.Existing(select: Candidate -> bool) : Resource<Candidate> list =
        [
            stock 100 (fun found -> select found && (found.IsEstablished || found.IsNeeded))
            stock 6 select
        ]

    /// Cheap and likely sources come first. `from` names the step. A broad search ends at `highestCost`.
    member _.Resources(strategy: Strategy, from: string, highestCost: int) : Resource<Candidate> list =
        let isBroad = strategy.IsBroad || strategy.IsAtRest

        let isEligible (candidate: Candidate) : bool =
            candidate.IsLocal || not strategy.IsHistory

        let slice =
            match strategy with
            | Strategy.Narrow slice -> Some slice
            | _ -> None

        let search (rank: int) (total: int) (perLiteral: int) : Resource<Candidate> =
            searched
                from
                rank
                {
                    Total = total
                    PerLiteral = perLiteral
                    PerGeneration = if isBroad then 3 else 6
                    Slice = slice
                    IsLocal = strategy.IsHistory
                }

        let within (budgets: int list) : Resource<Candidate> list =
            [
                for budget in budgets |> List.filter (fun budget -> budget <= highestCost || not isBroad) do
                    stock 6 (fun found ->
                        found.Cost <= budget
                        && Option.forall found.Slice.IsSubsetOf slice
                        && isEligible found)

                    search budget budget (10 + budget / 3)
            ]

        // Uniqueness and order among the fields of two statements: long clauses, but they add nothing to a model.
        let comparisons = [ search 15 28 7 ]

        let at (depths: int list) : Resource<Candidate> list =
            [
                for depth in depths do
                    Depth depth
                    stock 100 (fun found -> (found.IsEstablished || found.IsNeeded) && isEligible found)
            ]

        let broad =
            at [ 1 ]
            @ within [ 10; 15 ]
            @ comparisons
            @ [ AllCountingFacts ]
            @ at [ 2 ]
            @ comparisons
            @ within [ 15; 20; 24; 28; 32 ]
            @ [ AllCountingFacts ]
            @ at [ 3 ]
            @ [ AllCountingFacts ]
            @ within [ 36; 40; 46 ]

        match strategy with
        | Strategy.Narrow _ ->
            at [ 1 ]
            @ within [ 10; 15 ]
            @ comparisons
            @ at [ 2 ]
            @ within [ 20; 26; 32; 38; 46 ]
            @ at [ 3 ]
        | Strategy.Broad -> broad
        | Strategy.AtRest ->
            broad
            @ [
                for depth in 4..deepestAtRest do
                    yield!
                        at [ depth ]
                        @ [ AllCountingFacts; CountingAmong(depth - 4) ]
                        @ within [ 15; 24; 32; 46 ]
            ]
        | Strategy.Deep
        | Strategy.History ->
            at [ 1 ]
            @ [ stock 100 (fun found -> found.Origin.IsProvenance && found.Cost <= 28) ]
            @ at [ 2 ]
            @ within [ 10; 15 ]
            @ comparisons
            @ at [ 3; 4 ]
            @ within [ 15 ]
            @ comparisons
            @ within [ 20; 24 ]
            @ at [ 6 ]
            @ within [ 28; 32 ]
            @ at [ 8; 12; 16 ]
            @ [ AllCountingFacts ]
            @ within [ 36; 40; 46 ]
