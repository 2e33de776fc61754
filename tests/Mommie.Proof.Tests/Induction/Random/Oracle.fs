/// What the model checker and random walks establish about the claims of a program. Shares no code with the prover.
module Mommie.Proof.Tests.Induction.Oracle

open System.Threading
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Refutation

/// The evidence about one program.
type Evidence =
    {
        /// goals that some run violates, with the MODEL of that run
        Violated: Map<Goal, string>
        /// invariants that hold in every MODEL that was exhausted with reductions off; empty if none was
        Holding: Goal list
        Samples: Sample.Sample list
    }

let private unreduced: Options =
    { defaults with
        Reductions = Set.empty
        MaxStates = Some 3_000L
    }

let private maxPrincipals = 3

/// The goals that a search without reductions refutes, and whether it exhausts the MODEL for the other invariants.
let rec private search (program: Program) (invariants: string list) (model: Model) : Goal list * bool =
    let result = Checker.check unreduced program { model with Check = invariants }

    match refutes program model result with
    | Some(Goal.Invariant name as goal) ->
        let others, isExhausted = search program (List.except [ name ] invariants) model
        goal :: others, isExhausted
    | Some other -> [ other ], false
    | None -> [], result.Verdict = Verdict.Holds

/// Every invariant of the program, and the absence of errors.
let goals (program: Program) : Goal list =
    [
        for property in program.Properties do
            if property.IsInvariant then
                Goal.Invariant property.Name
        Goal.NoErrors
    ]

/// Searches the small MODELs without reductions, then all MODELs with them, and walks through larger instances.
let examine (program: Program) : Evidence =
    let invariants = program.Properties |> List.filter _.IsInvariant |> List.map _.Name

    let searches =
        [
            for model in writtenModels program do
                if
                    model.Principals
                    |> List.forall (fun (_, members) -> members.Length <= maxPrincipals)
                then
                    model.Name, search program invariants model
        ]

    let violated =
        [
            for name, (found, _) in searches do
                for goal in found |> List.filter (fun goal -> List.contains goal (goals program)) ->
                    goal, $"MODEL {name}"
        ]

    let remaining = goals program |> List.except (List.map fst violated)
    let refuted, samples = quickScaled 8 CancellationToken.None program remaining

    {
        Violated =
            violated
            @ [ for r in refuted -> r.Goal, defaultArg r.Source $"MODEL {r.Model.Name}" ]
            |> Map.ofList
        Holding =
            if List.exists (snd >> snd) searches then
                remaining |> List.filter _.IsInvariant
            else
                []
        Samples = samples
    }
