/// Finds clauses that are false in a counterexample to induction and true in every sampled state.
///
/// An instance of a frame's premises has a vector of feature values. A clause is a set of literals that are false in
/// the counterexample's vector and hit every sampled vector. Sampled vectors are computed only to refute a guess.
module internal Mommie.Induction.ClauseSearch

open System.Collections.Generic
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Structures
open Mommie.Induction.Evaluation
open Mommie.Induction.Sessions
open Mommie.Induction.Frames
open Mommie.Induction.Features
open Mommie.Induction.HittingSets
open Mommie.Induction.Samples

/// A feature without a value is in neither set.
type private Vector = { True: Bits; False: Bits }

/// The vector with no value for the feature.
let private without (index: int) (vector: Vector) : Vector =
    let copy =
        {
            True = Array.copy vector.True
            False = Array.copy vector.False
        }

    clear copy.True index
    clear copy.False index
    copy

/// A feature, and whether the literal is the feature itself rather than its negation.
type Literal = int * bool

/// The most that a clause may cost.
type Budget =
    {
        Total: int
        PerLiteral: int
        /// what it costs that the premises hold of terms one generation further from the goal
        PerGeneration: int
        Reach: Reaches.Reach
    }

let private rowsPerCounterexample: int = 40
let private guessesPerRow: int = 60

/// Most guesses are never relied on, so they are tested on this many states only.
let private screeningSamples: int = 400

/// The search over one frame. Threads take turns.
[<Sealed>]
type FrameSearch(problem: Problem, samples: Samples, premises: Premises, features: Lazy<Feature[]>) =
    let vars = premises.Variables

    /// The second clause for a model would mostly be the mirror image of the first.
    let isSymmetric =
        premises.Facts.Length > (premises.Facts |> List.distinctBy (_.Body >> symbolsOf)).Length

    let instances = lazy (Query(problem.Compiler true, vars, premises.Formula))

    let probeOf (isPartial: bool) : Lazy<Probe> =
        lazy (Probe(problem.Compiler isPartial, vars, Array.map _.Atom features.Value))

    let inModel, inSample = probeOf true, probeOf false

    /// from counterexamples that lemmas of the current effort could not exclude
    let presumed = ResizeArray<Vector>()
    let abandoned = ResizeArray<Literal list>()
    /// the cost up to which a counterexample's vector has been tried
    let tried = Dictionary<Vector, int>(HashIdentity.Structural)

    let admitted = Dictionary<Reaches.Reach, bool[]>(HashIdentity.Structural)

    /// By feature, whether the budget's reach has it.
    let allowedBy (budget: Budget) : bool[] =
        budget.Reach
        |> cached admitted (fun () -> features.Value |> Array.map (_.Atom >> Reaches.admitsAtom budget.Reach premises))

    /// Of the features that cost at most the budget.
    let vectorWithin (budget: int) (valueOf: int -> int64 voption) : Vector =
        let vector =
            {
                True = emptyBits features.Value.Length
                False = emptyBits features.Value.Length
            }

        let all = features.Value
        let mutable index = 0

        while index < all.Length && all[index].Cost <= budget do
            match valueOf index with
            | ValueSome value -> set (if value = 1L then vector.True else vector.False) index
            | ValueNone -> ()

            index <- index + 1

        vector

    let vectorOf: (int -> int64 voption) -> Vector = vectorWithin System.Int32.MaxValue

    /// What every clause has to hit. The first vectors make it mention the essential variables.
    let positives =
        let isAddressed = symbolsOf premises.Formula |> List.exists _.Meaning.IsAddressed


        let mentioning (essential: Var list) : Vector =
            let isEssential (atom: Term) : bool =
                mentions essential atom || atom = filler.Atom && not isAddressed

            let vector =
                vectorOf (fun index -> ValueSome(ofBool (isEssential features.Value[index].Atom)))

            { vector with False = vector.True }

        lazy (ResizeArray(List.map mentioning (essentialVariables premises)))

    /// A model has no quorum that it does not need.
    let counterexampleVector (budget: int, allowed: bool[]) (structure: Structure) (assignment: Assignment) : Vector =
        inModel.Value.At(structure, assignment.Values)

        vectorWithin budget (fun index ->
            if allowed[index] then
                match inModel.Value.Value index with
                | ValueSome 1L when features.Value[index].NegatedCost.IsNone -> ValueNone
                | ValueNone when features.Value[index].NegatedCost.IsNone -> ValueSome 0L
                | value -> value
            else
                ValueNone)

    let violationOf (literals: Literal list) : Term =
        conj (
            premises.Formula
            :: [
                for index, isPositive in List.sort literals -> equal features.Value[index].Atom (truth (not isPositive))
            ]
        )

    let sampledViolation
        (among: (Structure -> Vector option) -> Vector option)
        (literals: Literal list)
        : Vector option =
        let query = Query(problem.Compiler false, vars, violationOf literals)

        let violation (structure: Structure) : Vector option =
            query.Solutions(structure, 1)
            |> List.tryHead
            |> Option.map (fun assignment ->
                inSample.Value.At(structure, assignment.Values)
                vectorOf inSample.Value.Value)

        among violation

    let screened: Literal list -> Vector option =
        sampledViolation (fun pick -> samples.Screen(screeningSamples, pick))

    /// Records a vector that falsifies the literals, whatever its computed values say of them.
    let exclude (vectors: ResizeArray<Vector>) (literals: Literal list) (vector: Vector) : unit =
        for index, isPositive in literals do
            clear (if isPositive then vector.True else vector.False) index

        vectors.Add vector

    let costOf ((index, isPositive): Literal) : int =
        if isPositive then
            features.Value[index].Cost
        else
            Option.get features.Value[index].NegatedCost

    /// The clause has a literal only to mention an essential variable. A simpler frame has the lemma then.
    let isPadded (literals: Literal list) : bool =
        let satisfies (rest: Literal list) (vector: Vector) : bool =
            rest
            |> List.exists (fun (index, isPositive) -> has (if isPositive then vector.True else vector.False) index)

        let sampled = Seq.skip (essentialVariables premises).Length positives.Value

        let isNeeded (literal: Literal) : bool =
            let rest = List.except [ literal ] literals

            not (Seq.forall (satisfies rest) (Seq.append sampled presumed))
            || (screened rest).IsSome

        premises.Facts.Length > 1 && not (List.forall isNeeded literals)

    let rec separate (budget: int) (target: Vector) (guesses: int) : Literal list option =
        problem.Stop.ThrowIfCancellationRequested()

        let differences (positive: Vector) : Bits =
            Array.init target.True.Length (fun k ->
                (positive.True[k] &&& target.False[k])
                ||| (positive.False[k] &&& target.True[k]))

        let floorOf (index: int) : int = features.Value[index].Cost
        let priceOf (index: int) : int = costOf (index, has target.False index)

        match
            cheapest
                floorOf
                priceOf
                budget
                [|
                    for positive in Seq.append positives.Value presumed -> differences positive
                |]
        with
        | Some chosen when guesses > 0 ->
            let literals = [ for index in chosen -> index, has target.False index ]

            match abandoned |> Seq.tryFind (List.except literals >> List.isEmpty) with
            // The premises alone are a clause, which no other literals would replace.
            | Some [] -> None
            | Some hopeless -> separate budget (without (fst (List.maxBy costOf hopeless)) target) (guesses - 1)
            | None ->
                match screened literals with
                | None -> Some literals |> Option.filter (isPadded >> not)
                | Some vector ->
                    exclude positives.Value literals vector
                    separate budget target (guesses - 1)
        | _ -> None

    member _.Premises: Premises = premises

    /// Whether some clause of the frame could be within the budget.
    member _.Fits(budget: Budget) : bool =
        premises.Cost < budget.Total && Reaches.admitsPremises budget.Reach premises

    /// Whether a search with this reach could have found the clause.
    member _.IsWithin(reach: Reaches.Reach, literals: Literal list) : bool =
        Reaches.admitsPremises reach premises
        && literals
           |> List.forall (fun (index, _) -> Reaches.admitsAtom reach premises features.Value[index].Atom)

    member _.FormulaOf(literals: Literal list) : Term =
        neg (exists vars (violationOf literals))

    member _.CostOf(literals: Literal list) : int =
        premises.Cost + List.sumBy costOf literals

    /// The body of the clause's negation, with the frame's variables free.
    member _.ViolationOf(literals: Literal list) : Term = violationOf literals

    /// Up to two clauses that the model violates. Premises far from the goal use up some of the budget.
    member this.Separate(model: Relevance.Model, budget: Budget) : Literal list list =
        let attempt (left: int, assignment: Assignment) : Literal list option =
            let target =
                counterexampleVector (min left budget.PerLiteral, allowedBy budget) model.Structure assignment

            match tried.TryGetValue target with
            | true, spent when spent >= left -> None
            | _ ->
                let found = separate left target guessesPerRow

                if found.IsNone then
                    tried[target] <- left

                found

        let leftFor (assignment: Assignment) : int =
            let distance =
                assignment.Terms
                |> Array.fold (fun highest term -> max highest (model.GenerationOf term)) 0

            budget.Total - premises.Cost - budget.PerGeneration * max 0 (distance - 1)

        lock this (fun () ->
            instances.Value.Solutions(model.Structure, 10 * rowsPerCounterexample)
            |> List.map (fun assignment -> leftFor assignment, assignment)
            |> List.filter (fun (left, _) -> left >= minimumCost)
            |> List.sortByDescending fst
            |> Seq.truncate rowsPerCounterexample
            |> Seq.choose attempt
            |> Seq.truncate (if isSymmetric then 1 else 2)
            |> List.ofSeq)

    /// Whether some sampled state violates a clause that `Separate` returned. Those before `first` are known not to.
    member this.IsRefuted(literals: Literal list, first: int) : bool =
        lock this (fun () ->
            let violation =
                sampledViolation (fun pick -> samples.TryPick(first, System.Int32.MaxValue, pick)) literals

            violation |> Option.iter (exclude positives.Value literals)
            violation.IsSome)

    /// Takes note that a clause is not inductive, so that weaker ones are tried.
    /// `afterStep` turns a formula over the frame's variables into one that the counterexample evaluates.
    member this.Weaken(literals: Literal list, structure: Structure, afterStep: Term -> Term) : unit =
        lock this (fun () ->
            let probe =
                Probe(problem.Compiler true, [], features.Value |> Array.map (_.Atom >> afterStep))

            probe.At(structure, [||])
            let known = vectorOf probe.Value

            exclude
                presumed
                literals
                {
                    True = Array.map (~~~) known.False
                    False = Array.map (~~~) known.True
                })

    /// Takes note that a clause has no proof, but no counterexample either. A further literal would not help.
    member this.Abandon(literals: Literal list) : unit =
        lock this (fun () -> abandoned.Add literals)

    /// Forgets what `Weaken` and `Abandon` were told. No search may be running.
    member _.Reconsider() : unit =
        if presumed.Count + abandoned.Count > 0 then
            presumed.Clear()
            abandoned.Clear()
            tried.Clear()
