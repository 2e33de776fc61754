/// Searches a MODEL that holds again with reductions off, to catch an unsound reduction.
///
/// The invariants and each temporal property are first searched with all reductions off. That state space is often too large to exhaust, so each
/// reduction is then turned off alone. If the first search found a violation, these show which reduction hid it.
module Mommie.Checking.Search.CrossCheck

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Checking
open Mommie.Checking.Result

/// How a search ended.
[<RequireQualifiedAccess>]
type Outcome =
    | Exhausted
    | Incomplete of reason: string
    /// with the MODEL's result, to be reported instead of the first one
    | Violated of ModelResult

/// One search with reductions off.
type Attempt =
    {
        /// the temporal property; None for the invariants, ASSERTs and evaluation errors
        Property: string option
        /// the reductions that were off, by name
        Off: string list
        Outcome: Outcome
        States: int64
        /// unknown for a temporal property
        Depth: int option
    }

/// A MODEL, and the search that found it to hold.
type Claim =
    {
        Options: Options
        Program: Program
        Model: Model
        Result: ModelResult
    }

let private without (claim: Claim) (off: Set<Reduction>) : Options =
    let names =
        if off = allReductions then
            "reductions"
        else
            String.concat " and " (Checker.names off)

    { renamed (fun search -> $"{search} without {names}") claim.Options with
        Reductions = claim.Options.Reductions - off
    }

/// The violation as the MODEL's result. It comes with a warning about the checker, unless a `bound` line had said that it might be missed.
let private refutation (claim: Claim) (off: Set<Reduction>) (found: ModelResult) : Outcome =
    let flags =
        Checker.names off
        |> List.map (fun name -> $"--no-reduce {name}")
        |> String.concat " "

    let warning =
        Diagnostic.warning
            "MOM4022"
            claim.Model.Span
            $"the checker has a bug: MODEL {claim.Model.Name} held with the reductions on, but is violated with {flags}"
        |> Diagnostic.withMend "Please report this program. Until the bug is fixed, verify it with these options."

    let isAnnounced (v: Violation) : bool =
        v.Kind.IsEvaluation
        && SkippedChecks.announces claim.Program claim.Model v.Property v.Span

    match found.Verdict with
    | Verdict.Undecided reason -> Outcome.Incomplete reason
    | _ ->
        Outcome.Violated
            { found with
                Checked = claim.Result.Checked
                Diagnostics =
                    if Option.exists isAnnounced found.Violation then
                        found.Diagnostics
                    else
                        Diagnostic.sort (warning :: found.Diagnostics)
            }

/// Whether this is the difference that docs/internals/reductions.md allows: with *deliver* off, a trigger on a tracked type is evaluated on every held lie.
let private isErrorOnHeldLie (reduced: Plan) (off: Set<Reduction>) (v: Violation) : bool =
    let isInTrigger (t: Transition) : bool =
        t.Name = v.Property
        && not (Span.same t.Span v.Span)
        && not (
            t.Body
            |> List.exists (fun s -> Span.same s.Span v.Span || Span.isWithin s.Span v.Span)
        )

    let readsTracked (node: NodePlan) (t: Transition) : bool =
        node.Tracked
        |> List.exists (fun record -> List.exists (Mommie.Core.Model.Views.matches record) t.When)

    off.Contains Reduction.Deliver
    && v.Kind.IsEvaluation
    && v.Trace.Start.Byzantine |> Option.exists (List.isEmpty >> not)
    && reduced.Nodes
       |> List.exists (fun node ->
           node.Node.Transitions
           |> List.exists (fun t -> isInTrigger t && readsTracked node t))

let private searchInvariants (claim: Claim) (reduced: Plan) (off: Set<Reduction>) : Attempt =
    // These walks list every successor at each step, which the limit on states would not bound.
    let options =
        { without claim off with
            SafetyOnly = true
            WalksBeside = false
        }

    let found = Checker.check options claim.Program claim.Model

    {
        Property = None
        Off = Checker.names off
        Outcome =
            match found.Violation, found.Verdict with
            | Some v, _ when isErrorOnHeldLie reduced off v ->
                Outcome.Incomplete
                    $"the trigger of {v.Property} is undefined on a lie that it examines only with deliver off"
            | _, Verdict.Violated -> refutation claim off found
            | _, Verdict.Undecided reason -> Outcome.Incomplete reason
            | _, Verdict.Holds -> Outcome.Exhausted
        States = found.DistinctStates
        Depth = Some found.Depth
    }

let private searchProperty (claim: Claim) (property: Property) (off: Set<Reduction>) : Attempt =
    let options = without claim off
    let resolved = ResolvedModel(claim.Program, claim.Model)
    let answer = Liveness.Stages.check options resolved property

    {
        Property = Some property.Name
        Off = Checker.names off
        Outcome =
            match answer.Verdict with
            | Verdict.Holds -> Outcome.Exhausted
            | Verdict.Undecided reason -> Outcome.Incomplete reason
            | Verdict.Violated ->
                Checker.confirmed
                    resolved
                    { claim.Result with
                        Verdict = Verdict.Violated
                        Violation = answer.Violation
                        Reductions = Checker.names options.Reductions
                        ByWalk = answer.ByWalk
                        Unmet = []
                        Spent = []
                        Diagnostics =
                            Option.toList answer.Violation
                            |> List.map (Reporting.Findings.complaint claim.Model)
                    }
                |> refutation claim off
        States = answer.States
        Depth = None
    }

/// Whether turning the reduction off can change the search for invariants.
let private isApplied (claim: Claim) (reduced: Plan) (reduction: Reduction) : bool =
    let unreduced () : Plan =
        planOf Check.Invariants (reduced.Reductions.Remove reduction) claim.Program claim.Model

    let memories (plan: Plan) : Refraction.Memory list =
        plan.Nodes |> List.collect _.Transitions |> List.map _.Memory

    List.exists (fun name -> List.contains name claim.Result.Reductions) (Checker.names (Set.singleton reduction))
    && match reduction with
       | Reduction.Deliver
       | Reduction.Symmetry
       | Reduction.Lazy
       | Reduction.Dead
       | Reduction.Bags -> true
       | Reduction.Lies
       | Reduction.Placements -> reduced.Byzantine
       | Reduction.Crash -> (unreduced ()).Crashes <> reduced.Crashes
       | Reduction.Sinks -> reduced.LeftOut <> Sinks.nothing
       | Reduction.Refraction -> memories (unreduced ()) <> memories reduced

/// The reductions that a temporal property's machine depends on. With *lazy* or *deliver* off there is no coarse machine.
let private temporalReductions: Set<Reduction> list =
    [
        set [ Reduction.Lazy ]
        set [ Reduction.Deliver ]
        set [ Reduction.Refraction; Reduction.Lazy ]
    ]

/// Concatenates the attempts made for each item, up to the first violation or an interruption.
let rec private untilViolated (claim: Claim) (attempt: 'a -> Attempt list) (items: 'a list) : Attempt list =
    match items with
    | item :: rest when not claim.Options.Cancel.IsCancellationRequested ->
        match attempt item with
        | made when made |> List.exists _.Outcome.IsViolated -> made
        | made -> made @ untilViolated claim attempt rest
    | _ -> []

let private allOffThenEach
    (claim: Claim)
    (search: Set<Reduction> -> Attempt)
    (each: Set<Reduction> list)
    : Attempt list =
    match search allReductions with
    | first when first.Outcome.IsExhausted -> [ first ]
    | first -> first :: untilViolated claim (search >> List.singleton) each

/// The searches, in order, each of at most `maxStates` distinct states.
let run (maxStates: int64) (first: Claim) : Attempt list =
    let claim =
        { first with
            Options =
                { first.Options with
                    MaxStates = Some maxStates
                    Manner = Manner.BreadthFirst
                    ContinueAfterViolation = false
                    Checkpoint = None
                    Resume = None
                }
        }

    let reduced =
        planOf Check.Invariants claim.Options.Reductions claim.Program claim.Model

    let attempts (subject: Property option) : Attempt list =
        match subject with
        | None ->
            List.map fst reductionNames
            |> List.filter (isApplied claim reduced)
            |> List.map Set.singleton
            |> allOffThenEach claim (searchInvariants claim reduced)
        | Some property ->
            temporalReductions
            |> List.filter claim.Options.Reductions.IsSupersetOf
            |> allOffThenEach claim (searchProperty claim property)

    untilViolated claim attempts (None :: List.map Some reduced.Temporal)
