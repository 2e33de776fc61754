/// The analyses that follow a MODEL's search. They change no verdict of the search, and look for what makes it mean less than it seems to.
module internal Mommie.Checking.Advisers

open Mommie.Core.Text
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Checking.Runs
open Mommie.Checking.Result

/// A MODEL's finished searches.
[<NoEquality; NoComparison>]
type Searched =
    {
        Options: Options
        Resolved: ResolvedModel
        Machine: Started
        Placements: (Value.Value * Value.Value) list
        Safety: Search.Established.Established
        /// one for each PROPERTY that was searched
        Answers: Liveness.Answers.Answer list
        Verdict: Verdict
        /// the integers that triggers asked of lies, if the MODEL holds
        LieNotes: LieLog.Note list
        /// the budget that the advisers' own searches draw on
        Allowance: Budgets.Allowance
    }

    member this.Plan: Plan = this.Machine.World.Plan
    member this.Sample: World.State list = List.map snd this.Safety.Sample

/// What advisers find.
[<NoEquality; NoComparison>]
type Advice =
    {
        Warnings: Diagnostic list
        Unmet: Unmet list
        Spent: Spent list
        /// the integers that the MODEL should have
        Lacked: int64 list
    }

let private none: Advice =
    {
        Warnings = []
        Unmet = []
        Spent = []
        Lacked = []
    }

[<NoEquality; NoComparison>]
type private Adviser =
    {
        Applies: Searched -> bool
        Find: Searched -> Advice
    }

let private holds (s: Searched) : bool = s.Verdict.IsHolds

let private warning (applies: Searched -> bool) (find: Searched -> Diagnostic list) : Adviser =
    {
        Applies = applies
        Find = fun s -> { none with Warnings = find s }
    }

let private unmetPremises (s: Searched) : Advice =
    // A PROPERTY reads the lies that *sinks* leaves out.
    let whole =
        match s.Plan.Temporal with
        | p :: _ when s.Plan.Byzantine -> again (s.Resolved.Plan(Check.Property p, s.Options.Reductions))
        | _ -> s.Machine

    let machine = again s.Plan
    machine.World.Interrupt <- s.Options.Cancel

    { none with
        Unmet =
            Search.Exercise.unmet s.Safety.Met machine s.Placements
            @ List.collect (fun (answer: Liveness.Answers.Answer) -> answer.Unmet) s.Answers
            @ Search.EmptyLies.find s.Allowance whole s.Placements
    }

let private spentInstances (s: Searched) : Advice =
    { none with
        Spent = Recurrence.SpentInstances.find s.Allowance s.Machine s.Options.Cancel s.Safety.Generated s.Sample
    }

let private lackedIntegers (s: Searched) : Advice =
    let lacking =
        Omissions.unpassed s.Plan.Model s.LieNotes
        @ MissedIntegers.find s.Allowance s.Machine s.Placements s.LieNotes s.Sample

    { none with
        Warnings = Omissions.withIntItem lacking
        Lacked = List.collect snd lacking |> List.distinct
    }

let private all: Adviser list =
    [
        {
            Applies = holds
            Find = unmetPremises
        }
        {
            Applies = holds
            Find = spentInstances
        }

        // A blocked link may be why an invariant holds, or why a PROPERTY does not.
        warning (fun s -> not (s.Verdict.IsViolated && s.Answers.IsEmpty)) (fun s ->
            Recurrence.BlockedLinks.find s.Allowance s.Plan s.Options.Cancel s.Sample)

        warning (fun s -> not s.Verdict.IsViolated) (fun s -> Omissions.find s.Resolved s.Plan s.LieNotes)
        {
            Applies = holds
            Find = lackedIntegers
        }
        warning holds (fun s -> RetiredReads.find s.Allowance s.Machine s.Sample)
        warning holds (fun s -> RepeatedResults.find s.Plan)

        warning holds (fun s ->
            Recurrence.RepeatedStatements.find s.Allowance s.Resolved s.Plan s.Placements s.Options.Cancel s.Safety)
    ]

/// What the advisers that apply find, in their order.
let advise (searched: Searched) : Advice =
    let found: Advice list =
        [
            for adviser in all do
                if not searched.Options.SafetyOnly && adviser.Applies searched then
                    adviser.Find searched
        ]

    {
        Warnings = found |> List.collect _.Warnings
        Unmet = found |> List.collect _.Unmet
        Spent = found |> List.collect _.Spent
        Lacked = found |> List.collect _.Lacked
    }
