/// Induction over the steps of a run. Suppose that some conjectures assume only each other, and take the first point of a run at which one
/// fails. All of them held in the state before, so that point satisfies a duty and all its hypotheses.
module internal Mommie.Induction.Obligations

open System.Collections.Concurrent
open System.Collections.Generic
open System.Threading
open Mommie.Core.Model
open Mommie.Core.Semantics.Lowering
open Mommie.Proof.Ground
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Context
open Mommie.Induction.TransitionSystem

[<RequireQualifiedAccess>]
type Conjecture =
    | Written of name: string
    | Loop of label: string
    | NoErrors
    | Derived of Term
    | Never of Var list * Term

[<RequireQualifiedAccess>]
type Hypothesis =
    | Holds of Conjecture
    | LoopFact of index: int

/// Unlike `lazy`, it does not remember an interruption.
let private deferred (make: unit -> 'a) : Lazy<'a> =
    System.Lazy<'a>(make, LazyThreadSafetyMode.PublicationOnly)

/// Skolem constants. They are fresh, since no formula of a program or a conjecture has an auxiliary symbol.
let private constantsFor (kind: string) (vars: Var list) : (Var * Term) list =
    vars
    |> List.mapi (fun index var -> var, auxiliary $"{kind}{index}.{escape var.Name}" var.Sort)

/// A step with constants for its parameters, which its log still has free.
type GroundStep =
    {
        Closed: Step
        Constants: (Var * Term) list
        Facts: Lazy<(string * Term) list>
    }

let private groundStep (step: Step) : GroundStep =
    let constants = constantsFor "step" step.Parameters
    let table = dict constants

    let ground (term: Term) : Term =
        substitute [ for var in List.filter table.ContainsKey term.Free -> var, table[var] ] term

    {
        Constants = constants
        Facts = deferred (fun () -> [ for label, fact in step.Log.LoopFacts -> label, ground fact ])
        Closed =
            { step with
                Guard = ground step.Guard
                Evidence = ground step.Evidence
                Updates =
                    [
                        for symbol, update in step.Updates ->
                            symbol,
                            { update with
                                Value = ground update.Value
                            }
                    ]
                Definitions = [ for name, value in step.Definitions -> ground name, ground value ]
                Bindings = [ for name, value in step.Bindings -> name, Values.mapTerms ground value ]
            }
    }

[<Sealed>]
type Duty
    (ground: GroundStep, vars: Var list, violation: Term, within: Obligation option, check: (LoopCheck * Term) option) =
    let names = constantsFor "goal" vars

    member _.Step: Step = ground.Closed
    member _.Constants: (Var * Term) list = ground.Constants
    member _.Names: (Var * Term) list = names
    member _.Obligation: Obligation option = within
    member _.Check: (LoopCheck * Term) option = check

    // A loop's own conclusions come after its checks, so that none proves itself.
    member _.LoopFacts: (string * Term) list =
        check
        |> Option.fold (fun facts (loop, _) -> List.take loop.Preceding facts) ground.Facts.Value

    // Every definition holds of the step, so which ones are chosen matters only to the search.
    member _.FormulaWith(others: Term list) : Term =
        let failure =
            match within with
            | Some point -> List.map (substitute (ground.Constants @ names)) [ point.Path; violation ]
            | None -> [ ground.Closed.Guard; after ground.Closed (substitute names violation) ]

        let used = lazy HashSet(List.collect symbolsOf (failure @ others))

        let define (name: Term, value: Term) (later: Term list) : Term list =
            if used.Value.Contains (symbolsOf name).Head then
                used.Value.UnionWith(symbolsOf value)
                forall name.Free (equal name value) :: later
            else
                later

        conj (failure @ List.foldBack define ground.Closed.Definitions [])

    member this.Formula: Term = this.FormulaWith []

/// Cases, with their variables, of which one holds whenever the formula does. If its last conjunct is a disjunction, take the first
/// disjunct that holds: any of those before it may be assumed false.
let rec private cases (vars: Var list) (formula: Term) : (Var list * Term) list =
    let inner, body = prenex formula

    let isMembership (case: Term) : bool =
        case.Op.IsNot && case.Arguments[0].Op.IsApply && not case.HasBinder

    match List.rev (conjuncts body) with
    | _ when body = no -> []
    | last :: rest when last.Op.IsOr && last.Arguments.Length <= 12 ->
        [
            for index, case in List.indexed (disjuncts last) do
                let earlier = List.take index (disjuncts last) |> List.filter isMembership
                yield! cases (vars @ inner) (conj (List.rev rest @ List.map neg earlier @ [ case ]))
        ]
    | _ when conjuncts body |> List.exists _.Op.IsExists -> cases (vars @ inner) body
    | _ -> [ vars @ inner, body ]

/// A violation that the step does not affect was there before it, and so is not the first.
let private arising (violations: (Var list * Term) list) (ground: GroundStep) : Duty list =
    [
        for vars, violation in violations do
            if affects ground.Closed violation then
                Duty(ground, vars, violation, None, None)
    ]

let private errors (ground: GroundStep) : Duty list =
    [
        for point in ground.Closed.Log.Obligations ->
            Duty(ground, point.Variables, neg point.Condition, Some point, None)
    ]
    |> List.distinctBy _.Formula

let private loopFailures (label: string) (ground: GroundStep) : Duty list =
    [
        for loop in ground.Closed.Log.LoopChecks |> Seq.filter (fun loop -> loop.Label = label) do
            for conjunct in conjuncts loop.Check.Condition do
                for vars, violation in cases loop.Check.Variables (neg conjunct) ->
                    Duty(ground, vars, violation, Some loop.Check, Some(loop, conjunct))
    ]

/// A step that breaks a claim about steps satisfies the obligation's path, in a state that satisfies the invariants.
let private breaches (point: Obligation) (ground: GroundStep) : Duty list =
    [
        for conjunct in conjuncts point.Condition do
            for vars, violation in cases point.Variables (neg conjunct) ->
                Duty(ground, vars, violation, Some point, None)
    ]

[<Sealed>]
type Theory(lowered: Lowered<ForProver>) =
    let system, isRefused = Translate.systemOf lowered, not lowered.Refusals.IsEmpty
    let program = system.Program
    let sorts = Signatures.sortsOf program (termsOf system)
    let steps = List.map groundStep (system.Initial :: system.Steps)

    let duties =
        ConcurrentDictionary<Conjecture, (Step * Lazy<Duty list>) list option>()

    let written =
        Map
            [
                for i in system.Invariants @ Option.toList system.GhostTypes -> i.Name, i.Formula
            ]

    let ofSteps: Map<string, (Step * Obligation) list> =
        Map
            [
                for i in system.Invariants do
                    for points in Option.toList i.AtSteps -> i.Name, points
            ]

    let loops = Claims.LoopGhostTypes :: List.map fst (Proofs.loops program)

    let declared =
        HashSet [ for symbol in Vocabulary.typedSymbols program -> symbol.Name, symbol.Types ]

    // The background facts follow from a symbol's types, and the counting inequality needs weights that are not negative.
    let interprets (op: Op) : bool =
        match op with
        | Op.Choice _ -> false
        | Op.Apply symbol ->
            not symbol.Meaning.IsAuxiliary
            && (symbol.Types.IsEmpty || declared.Contains(symbol.Name, symbol.Types))
        | Op.AtLeast(var, Measure.Weight weights) ->
            var.Sort.IsPrincipal && List.contains weights (Measures.weightsOf program)
        | Op.AtLeast(var, Measure.Heads) -> var.Sort.IsPrincipal
        | Op.Divide divisor
        | Op.Modulo divisor -> divisor > 0L
        | _ -> true

    // An unknown belongs to one step or one written formula, and has no value that a lemma could carry from state to state.
    let isAboutState (vars: Var list) (formula: Term) : bool =
        formula.Sort.IsBool
        && (List.except vars formula.Free).IsEmpty
        && subterms formula |> List.forall (_.Op >> interprets)
        && symbolsOf formula |> List.forall (_.Meaning.IsUnknown >> not)

    let formulaOf (conjecture: Conjecture) : Term option =
        match conjecture with
        | Conjecture.Written name -> written.TryFind name
        | Conjecture.Derived formula when isAboutState [] formula -> Some formula
        | Conjecture.Never(vars, violation) when isAboutState vars violation -> Some(neg (exists vars violation))
        | _ -> None

    let isCorollary (conjecture: Conjecture) : bool =
        program.Proof
        |> Option.exists (
            _.Lemmas
            >> List.exists (fun l -> l.IsCorollary && Conjecture.Written l.LemmaName = conjecture)
        )

    let at (matters: Step -> bool) (make: GroundStep -> Duty list) : (Step * Lazy<Duty list>) list =
        [
            for ground in List.filter (_.Closed >> matters) steps -> ground.Closed, deferred (fun () -> make ground)
        ]

    let ofFormula (conjecture: Conjecture) (formula: Term) : (Step * Lazy<Duty list>) list =
        let violations = List.map neg (conjuncts formula)

        let always (ways: (Var list * Term) list) =
            at (fun step -> affects step formula) (arising ways)

        match conjecture with
        | Conjecture.Never(vars, violation) -> always [ vars, violation ]
        | _ when isCorollary conjecture ->
            let still = groundStep (stutter system "" system.Initial.Span)
            let ways = List.collect (cases []) violations

            [
                still.Closed, lazy [ for vars, violation in ways -> Duty(still, vars, violation, None, None) ]
            ]
        | _ when program.Proof.IsSome -> always (List.collect (cases []) violations)
        | _ -> violations |> List.collect (fun violation -> always [ prenex violation ])

    let dutiesOf (conjecture: Conjecture) : (Step * Lazy<Duty list>) list option =
        match conjecture with
        | _ when isRefused -> None
        | Conjecture.NoErrors -> Some(at (fun step -> step.Log.Obligations.Count > 0) errors)
        | Conjecture.Written name when ofSteps.ContainsKey name ->
            Some
                [
                    for step, points in List.groupBy fst ofSteps[name] do
                        let ground =
                            match List.tryFindIndex ((=) step) (system.Initial :: system.Steps) with
                            | Some index -> steps[index]
                            | None -> groundStep step

                        ground.Closed,
                        deferred (fun () -> points |> List.collect (fun (_, point) -> breaches point ground))
                ]
        | Conjecture.Loop label when List.contains label loops ->
            Some(at _.Log.LoopChecks.Exists(fun loop -> loop.Label = label) (loopFailures label))
        | _ -> formulaOf conjecture |> Option.map (ofFormula conjecture)

    member _.System: TransitionSystem = system
    member _.Sorts: Sort list = sorts
    member val Signature: Signature = Signatures.signatureOf program sorts
    member _.Steps: Step list = List.map _.Closed steps.Tail
    member _.Interprets(op: Op) : bool = interprets op

    member _.Named(title: string) : Conjecture =
        if written.ContainsKey title then Conjecture.Written title
        elif title = Claims.NoErrorsName then Conjecture.NoErrors
        else Conjecture.Loop title

    member _.IsCorollary(conjecture: Conjecture) : bool = isCorollary conjecture

    member _.DutiesOf(conjecture: Conjecture) : (Step * Lazy<Duty list>) list option =
        duties.GetOrAdd(conjecture, dutiesOf)

    member _.Grant(duty: Duty, hypothesis: Hypothesis) : (Term * Conjecture) option =
        match hypothesis with
        // No state precedes the initial one.
        | _ when duty.Step.Name.IsNone -> None
        | Hypothesis.Holds conjecture -> formulaOf conjecture |> Option.map (fun formula -> formula, conjecture)
        | Hypothesis.LoopFact index ->
            List.tryItem index duty.LoopFacts
            |> Option.map (fun (label, fact) -> fact, Conjecture.Loop label)
