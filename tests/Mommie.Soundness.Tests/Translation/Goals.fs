/// The formulas that say that a real state or step is one of the transition system.
///
/// They are built without the simplifications of `Formulas`, which are under test.
module internal Mommie.Soundness.Tests.Translation.Goals

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Induction
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.TransitionSystem
open Mommie.Soundness.Tests.Translation.Answers
open Mommie.Soundness.Tests.Translation.Satisfaction

let private formula (op: Op) (operands: Term list) : Term =
    Term(op, Array.ofList operands, Sort.Bool)

let private negated (operand: Term) : Term = formula Op.Not [ operand ]

let private forSome (vars: Var list) (parts: Term list) : Term =
    formula (Op.Exists vars) [ formula Op.And parts ]

let private forNone (vars: Var list) (parts: Term list) : Term = negated (forSome vars parts)

/// The axioms, except the premise that `Interpretation` makes false.
let axioms (system: TransitionSystem) : Goal list =
    [
        "an ASSUME is undefined", system.AssumptionsAreDefined
        for index, axiom in List.indexed system.Axioms do
            if axiom.Formula <> Vocabulary.quorumSizesArePositive then
                $"axiom {index} is false", axiom.Formula
    ]

/// The background facts, for all arguments, about the symbols of the system and of those facts.
let facts (system: TransitionSystem) : Goal list =
    let seen = System.Collections.Generic.HashSet<Symbol>()

    let rec about (symbol: Symbol) : Goal list =
        [
            if seen.Add symbol then
                let vars = [ for sort in symbol.Parameters -> Var("x", sort) ]

                let fact =
                    Background.factsAbout system.Program (Formulas.apply symbol (List.map Formulas.variable vars))

                if fact <> Formulas.yes then
                    yield $"the fact about {symbol} is false", forNone fact.Free [ negated fact ]
                    yield! List.collect about (symbolsOf fact)
        ]

    termsOf system |> List.collect symbolsOf |> List.collect about

/// The invariant is false. A proof covers all values of its unknowns, so one that falsifies it is enough.
let violation (invariant: Invariant) : Goal =
    $"INVARIANT {invariant.Name} is true only in translation", negated invariant.Formula

/// The relation between the value of a state symbol after the real step, and its arguments.
let graphOf (symbol: Symbol) : Symbol =
    Symbol(Meaning.Auxiliary $"next.{symbol.Name}", symbol.Result :: symbol.Parameters, Sort.Bool, [])

let private ofUpdate (program: Program) (symbol: Symbol, update: Update) : Goal list =
    let real = Var("real", symbol.Result)

    let isReal (value: Term) : Term =
        Formulas.apply (graphOf symbol) (value :: List.map Formulas.variable update.Parameters)

    let differs = negated (formula Op.Equal [ update.Value; Formulas.variable real ])

    [
        $"the update of {symbol} misses a real value",
        forNone (real :: update.Parameters) [ isReal (Formulas.variable real); differs ]
        if Interpretation.isRelation program symbol then
            $"the update of {symbol} has too many tuples",
            forNone update.Parameters [ update.Value; negated (isReal Formulas.yes) ]
    ]

/// The parameters that the real values of a trigger's names determine.
let parametersFrom (step: Step) (names: (string * Value) list) : Assignment =
    let rec exposed (term: Term) (value: Value) : Assignment =
        match term.Op with
        | Op.Variable var -> [ (var, value) ]
        | Op.Construct constructor when Domains.isBuiltBy constructor value ->
            List.concat (Seq.map2 exposed term.Arguments value.Items)
        | Op.Apply symbol when symbol.Meaning.IsContains || symbol.Meaning.IsLookup -> exposed term.Arguments[0] value
        | _ -> []

    [
        for name, translated in step.Bindings do
            match translated, names |> List.tryFind (fst >> (=) name) |> Option.map (snd >> Domains.ofMachine) with
            | Values.Scalar term, Some value -> yield! exposed term value
            | Values.Members issuers, Some value -> yield! exposed issuers.Body value
            | Values.Entries(issuers, said), Some value ->
                yield! exposed issuers.Body (domain value) @ exposed said.Body value
            | _ -> ()
    ]

/// The parameters without a value on which the terms depend, also through Definitions.
let private openIn (step: Step) (given: Assignment) (terms: Term list) : Var list =
    let functionsIn: Term -> Symbol list =
        if step.Log.IsCompact then symbolsOf else fun _ -> []

    let expand (name: Term, value: Term) (vars: Var list, functions: Symbol list) : Var list * Symbol list =
        let isUsed =
            match name.Op with
            | Op.Apply symbol -> List.contains symbol functions
            | _ -> mentions vars name

        if isUsed then
            List.except name.Free (value.Free @ vars), functionsIn value @ functions
        else
            vars, functions

    (terms |> List.collect _.Free, List.collect functionsIn terms)
    |> List.foldBack expand step.Definitions
    |> fst
    |> List.except (List.map fst given)
    |> List.filter (fun var -> List.contains var step.Parameters)

/// For some values of the other parameters, the step is enabled and its updates give the real state.
let success (program: Program) (step: Step) (given: Assignment) : Goal list =
    let closed, linked =
        ("the guard is false", step.Guard)
        :: ("the evidence is false", step.Evidence)
        :: List.collect (ofUpdate program) step.Updates
        |> List.partition (fun (_, goal) -> (openIn step given [ goal ]).IsEmpty)

    let complaints, parts = List.unzip linked

    (String.concat ", or " complaints, forSome (openIn step given parts) parts)
    :: closed

/// For some values of the step's other parameters, one of the obligations is false.
let private someIsFalse (step: Step) (given: Assignment) (obligations: Context.Obligation seq) : Term =
    formula
        Op.Or
        [
            for obligation in obligations do
                let parts = [ obligation.Path; negated obligation.Condition ]

                let own =
                    obligation.Variables
                    |> List.filter (fun var -> List.exists (mentions [ var ]) parts)

                forSome (List.distinct (openIn step given parts @ own)) parts
        ]

/// An obligation of the step is false.
let failure (step: Step) (given: Assignment) : Goal =
    "every obligation holds", someIsFalse step given step.Log.Obligations

/// What a claim about steps asks of this step is false.
let stepViolation (claim: Invariant) (step: Step) (given: Assignment) : Goal =
    $"INVARIANT {claim.Name} is true of the step only in translation",
    someIsFalse step given (claim.AtSteps.Value |> List.filter (fst >> (=) step) |> List.map snd)
