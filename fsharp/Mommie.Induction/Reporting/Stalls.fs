/// Says why a PROPERTY is undecided.
module internal Mommie.Induction.Stalls

open Mommie.Core.Model.Tree
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Induction.TransitionSystem

/// The pursued PROPERTYs that the rule does not apply to, with the reason.
let outsideRule (program: Program) : (Claim * Obstacle) list =
    [
        for property in
            program.Properties
            |> List.filter (fun p -> List.contains p.Name program.Pursued) do
            match Eventualities.read program property with
            | Error reason -> Claim.Invariant property.Name, Obstacle.OutsideRule reason
            | Ok _ -> ()
    ]

/// Gives the PROPERTYs with an open duty the transitions that their proofs do not count on.
let explained (system: TransitionSystem) (result: Result) : Result =
    let explain (claim: Claim) (verdict: Verdict) : Verdict =
        match verdict, system.Eventualities |> List.tryFind (fun found -> found.Property = claim.Title) with
        | Verdict.Undecided failure, Some found when failure.Obstacle.IsNotInductive ->
            Verdict.Undecided
                { failure with
                    Obstacle = Obstacle.Stalls found.Doubts
                }
        | _ -> verdict

    { result with
        Verdicts =
            [
                for claim, verdict, time in result.Verdicts -> claim, explain claim verdict, time
            ]
    }
