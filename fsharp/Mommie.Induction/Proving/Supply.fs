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
                for search in searches |> List.takeWhile (fun frame -> frame.Premises.Cost < budget.Total) do
                    for literals in search.Separate(model, budget) do
                        let proposed = admit from rank search literals

                        if proposed.HasFailed then
                            search.Weaken(literals, None)
                        else
                            yield proposed
            }

        Hypotheses(4, propose)

    let stock (most: int) (select: Candidate -> bool) : Resource<Candidate> =
        Hypotheses(most, fun _ -> all |> Seq.filter (fun found -> not found.HasFailed && select found))

    member _.All: Candidate list = all
    member _.Samples: Samples = samples
    member _.CanSearch: bool = not searches.IsEmpty
    member _.Reconsider() : unit = searches |> List.iter _.Reconsider()

    /// The selected candidates that have not failed, without a search for more.
    member _.Existing(select: Candidate -> bool) : Resource<Candidate> list =
        [
            stock 100 (fun found -> select found && (found.IsEstablished || found.IsNeeded))
            stock 6 select
        ]

    /// Cheap and likely sources come first. `from` names the step.
    member _.Resources(from: string, highestCost: int) : Resource<Candidate> list =
        let within (budget: int) : Resource<Candidate> list =
            [
                if budget <= highestCost then
                    stock 6 (fun found -> found.Cost <= budget)

                    searched
                        from
                        budget
                        {
                            Total = budget
                            PerLiteral = 10 + budget / 3
                        }
            ]

        // Uniqueness and order among the fields of two statements: long clauses, but they add nothing to a model.
        let comparisons = searched from 15 { Total = 28; PerLiteral = 7 }

        let at (depth: int) : Resource<Candidate> list =
            [ Depth depth; stock 100 (fun found -> found.IsEstablished || found.IsNeeded) ]

        [
            yield! at 1
            yield! List.collect within [ 10; 15 ]
            comparisons
            AllCountingFacts
            yield! at 2
            comparisons
            yield! List.collect within [ 15; 20; 24; 28; 32 ]
            AllCountingFacts
            yield! at 3
            AllCountingFacts
            yield! List.collect within [ 36; 40; 46 ]

            for depth in 4 .. (if from = Claims.RestStep then deepestAtRest else 0) do
                yield! at depth
                AllCountingFacts
                CountingAmong(depth - 4)
                yield! List.collect within [ 15; 24; 32; 46 ]
        ]
