/// Formulas that may be invariant, with what the search knows of each.
module internal Mommie.Induction.Candidates

open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Obligations
open Mommie.Induction.Instantiation

[<RequireQualifiedAccess; ReferenceEquality>]
type Origin =
    | Written of Invariant
    | Provenance
    | Searched of ClauseSearch.FrameSearch * ClauseSearch.Literal list
    /// read from an earlier proof, with the template that it had there
    | Stored of template: string
    /// what a loop invariant says of one step, in terms of its constants
    | Loop of label: string * index: int
    /// the claim that no step fails; it is no hypothesis
    | NoErrors

/// The mutable parts belong to the scheduler.
[<Sealed>]
type Candidate(theory: Theory, formula: Term, origin: Origin, from: string, cost: int) =
    let source: Hypothesis =
        match origin with
        | Origin.Written invariant -> Hypothesis.Holds(Conjecture.Written invariant.Name)
        | Origin.Searched(frame, literals) ->
            Hypothesis.Holds(Conjecture.Never(frame.Premises.Variables, frame.ViolationOf literals))
        | Origin.Provenance
        | Origin.Stored _ -> Hypothesis.Holds(Conjecture.Derived formula)
        | Origin.NoErrors -> Hypothesis.Holds Conjecture.NoErrors
        | Origin.Loop(_, index) -> Hypothesis.LoopFact index

    let mutable duties: Duty list option = None

    let complexity: int =
        match origin with
        | Origin.Searched(frame, literals) -> frame.CostOf literals
        | Origin.Provenance -> min cost 12
        | _ -> cost

    member _.Source: Hypothesis = source
    member _.Formula: Term = formula
    member _.Origin: Origin = origin
    /// the step whose counterexample suggested it
    member _.From: string = from
    member _.Cost: int = cost
    member val Slice: Slices.Slice = Slices.sliceOf formula

    member _.Duties: Duty list =
        match duties, source with
        | None, Hypothesis.Holds conjecture ->
            duties <- theory.DutiesOf conjecture |> Option.map (List.collect (snd >> _.Value))
        | _ -> ()

        defaultArg duties []

    member val HasFailed: bool = false with get, set
    /// it is part of a finished proof
    member val IsEstablished: bool = false with get, set
    /// the current attempt relies on it
    member val IsNeeded: bool = false with get, set

    interface IHypothesis with
        member _.Formula: Term = formula
        member _.Source: Hypothesis = source

        member this.Price: int =
            if this.IsEstablished then 0
            elif this.IsNeeded then complexity
            else 1000 + complexity

/// Of a loop invariant's duty: the conjunct that fails, and when.
let detailOf (program: Mommie.Core.Model.Tree.Program) (duty: Duty) : string =
    match duty.Check with
    | None -> ""
    | Some(check, conjunct) ->
        check.Sources
        |> List.tryFind (fun (part, _) -> part = no || List.contains conjunct (conjuncts part))
        |> Option.fold
            (fun _ (_, source) -> $"`{Mommie.Core.Semantics.Show.expr program source}` {check.Check.Failure}")
            check.Check.Failure
