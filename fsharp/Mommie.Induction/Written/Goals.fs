/// A written proof as goals, each with its obligations and the lemmas that those may assume.
module internal Mommie.Induction.Written.Goals

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Induction
open Mommie.Induction.Outcome
open Mommie.Induction.StepNames
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Context
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Candidates

/// One case of an obligation, with the facts about the loops before it.
type Case =
    {
        Duty: Duty
        Facts: Candidate list
        /// the loop invariants that the duty's context assumes
        Assumed: string list
        /// as in `ObligationResult`
        Detail: string
    }

/// One goal at one step.
[<ReferenceEquality>]
type Task =
    {
        Goal: string
        /// as in `ObligationResult`
        StepName: string
        Cases: Lazy<Case list>
        /// the induction hypothesis
        Itself: Candidate list
        /// what it may assume besides, the likeliest first
        Tiers: Candidate list list
        /// whether `USING` has chosen those
        IsHinted: bool
    }

/// A lemma, a corollary, a loop invariant or the absence of errors.
type Goal =
    {
        Title: string
        Text: string
        Log: Log option
        Tasks: Task list
    }

/// The goal that a hypothesis comes from.
let nameOf (hypothesis: Candidate) : string =
    match hypothesis.Origin with
    | Origin.Written invariant -> invariant.Name
    | Origin.Loop label -> label
    | _ -> ""

let private maxCases: int = 12

/// The ways to violate a formula, with their variables. A conclusion's conjuncts are shown one by one, each given the
/// memberships before it.
let rec private violations (vars: Var list) (violation: Term) : (Var list * Term) list =
    let inner, body = prenex violation

    match List.rev (conjuncts body) with
    | _ when body = no -> []
    | last :: rest when last.Op.IsOr && last.Arguments.Length <= maxCases ->
        let cases = disjuncts last

        let isMembership (case: Term) : bool =
            case.Op.IsNot && case.Arguments[0].Op.IsApply && not case.HasBinder

        [
            for index, case in List.indexed cases do
                let shown = List.take index cases |> List.filter isMembership |> List.map neg
                yield! violations (vars @ inner) (conj (List.rev rest @ shown @ [ case ]))
        ]
    | _ when conjuncts body |> List.exists _.Op.IsExists -> violations (vars @ inner) body
    | _ -> [ vars @ inner, body ]

/// The step of a corollary, which changes nothing.
let private standstill (initial: Step) : GroundStep =
    groundStep
        { initial with
            Name = Some ""
            Updates = []
            Log = Log(fun () -> 0)
        }

let private factsOf (ground: GroundStep) : Candidate list =
    [
        for label, fact in ground.Closed.Log.LoopFacts ->
            Candidate(substitute ground.Constants fact, Origin.Loop label, "", 0, lazy [])
    ]

let private stepName (ground: GroundStep) : string = defaultArg ground.Closed.Name Initially

let private casesOf (ground: GroundStep) (ways: (Var list * Term) list) : Case list =
    let facts = factsOf ground

    [
        for vars, violation in ways do
            for duty in inductionDuties [ ground ] vars violation ->
                {
                    Duty = duty
                    Facts = facts
                    Assumed = []
                    Detail = ""
                }
    ]

/// The cases of one check of a loop invariant.
let private loopCases (program: Program) (ground: GroundStep) (check: LoopCheck) : Case list =
    let detailOf (conjunct: Term) : string =
        check.Sources
        |> List.tryFind (fun (part, _) -> part = no || List.contains conjunct (conjuncts part))
        |> Option.fold
            (fun _ (_, source) -> $"`{Mommie.Core.Semantics.Show.expr program source}` {check.Check.Failure}")
            check.Check.Failure

    [
        for conjunct in conjuncts check.Check.Condition do
            for vars, violation in violations [] (neg conjunct) ->
                let detail = detailOf conjunct

                {
                    Duty =
                        dutyAt
                            ground
                            { check.Check with
                                Failure = $"{check.Label}: {detail}"
                                Variables = check.Check.Variables @ vars
                                Condition = neg violation
                            }
                    Facts = List.take check.Preceding (factsOf ground)
                    Assumed = check.Assumed
                    Detail = detail
                }
    ]

/// The goals of one program.
[<Sealed>]
type Catalogue(system: TransitionSystem, requested: string list, refuted: string list) =
    let program: Program = system.Program
    let lemmas: Tree.Lemma list = program.Proof.Value.Lemmas
    let steps: GroundStep list = List.map groundStep (system.Initial :: system.Steps)

    let order: string list =
        List.distinct (
            List.map _.LemmaName lemmas
            @ List.map (fun (i: Invariant) -> i.Name) system.Invariants
        )

    let hypotheses: Map<string, Candidate> =
        Map
            [
                for invariant in system.Invariants ->
                    let position = List.findIndex ((=) invariant.Name) order
                    invariant.Name, Candidate(invariant.Formula, Origin.Written invariant, "", position, lazy [])
            ]

    let declared (name: string) : Tree.Lemma option =
        lemmas |> List.tryFind (fun lemma -> lemma.LemmaName = name)

    /// An INVARIANT that the proof file does not name, or that follows all the requested ones, is unlikely to help and may distract.
    let likely, unlikely =
        if lemmas.IsEmpty then
            let last = order |> List.tryFindIndexBack (fun name -> List.contains name requested)
            List.splitAt (last |> Option.fold (fun _ index -> index + 1) order.Length) order
        else
            List.splitAt lemmas.Length order

    let tiersOf (name: string) : string list list =
        match declared name with
        | Some { IsCorollary = true } ->
            let earlier = List.takeWhile ((<>) name) order

            [
                likely
                |> List.filter (fun other -> List.contains other earlier || not (declared other).Value.IsCorollary)
            ]
        | Some _ -> [ likely ]
        | None -> [ likely; unlikely ]

    let task (name: string) (itself: Candidate list) (ground: GroundStep) (cases: Lazy<Case list>) : Task =
        let step = stepName ground
        let hints = Proofs.hintsFor program name

        let hinted (applies: string option -> bool) : string list =
            hints |> List.filter (fst >> applies) |> List.collect snd

        let chosen =
            [
                hinted (Option.exists (selectedBy program >> List.contains step))
                hinted Option.isNone
            ]
            |> List.tryFind (List.isEmpty >> not)

        {
            Goal = name
            StepName = step
            Cases = cases
            Itself = if step = Initially then [] else itself
            Tiers =
                (if step = Initially then
                     []
                 else
                     chosen |> Option.fold (fun _ names -> [ names ]) (tiersOf name))
                |> List.map (List.except (name :: refuted) >> List.map (fun other -> hypotheses[other]))
            IsHinted = chosen.IsSome
        }

    let ofInvariant (invariant: Invariant) : Goal =
        let ways = conjuncts invariant.Formula |> List.collect (neg >> violations [])
        let itself = Option.toList (hypotheses.TryFind invariant.Name)

        {
            Title = invariant.Name
            Text =
                program.Properties
                |> List.tryFind (fun property -> property.Name = invariant.Name)
                |> Option.fold
                    (fun _ property -> Mommie.Core.Semantics.Show.expr program property.Formula)
                    "each ghost has a value of its type"
            Log = Some invariant.Log
            Tasks =
                if declared invariant.Name |> Option.exists _.IsCorollary then
                    let still = standstill system.Initial

                    let case (vars: Var list, violation: Term) : Case =
                        {
                            Duty =
                                { (inductionDuties [ steps.Head ] vars violation).Head with
                                    Step = still.Closed
                                }
                            Facts = []
                            Assumed = []
                            Detail = ""
                        }

                    [ task invariant.Name [] still (lazy (List.map case ways)) ]
                else
                    [
                        for ground in steps do
                            if affects ground.Closed invariant.Formula then
                                task invariant.Name itself ground (lazy (casesOf ground ways))
                    ]
        }

    let ofLoop (label: string) : Goal =
        let cases (ground: GroundStep) : Case list =
            [
                for check in ground.Closed.Log.LoopChecks do
                    if check.Label = label then
                        yield! loopCases program ground check
            ]

        {
            Title = label
            Text = "a loop invariant"
            Log = None
            Tasks =
                [
                    for ground in steps do
                        if ground.Closed.Log.LoopChecks.Exists(fun check -> check.Label = label) then
                            task label [] ground (lazy (cases ground))
                ]
        }

    let noErrors () : Goal =
        let cases (ground: GroundStep) : Case list =
            let facts = factsOf ground

            [
                for obligation in ground.Closed.Log.Obligations ->
                    {
                        Duty = dutyAt ground obligation
                        Facts = facts
                        Assumed = []
                        Detail = ""
                    }
            ]
            |> List.distinctBy _.Duty.Formula

        {
            Title = NoErrorsName
            Text = ""
            Log = None
            Tasks =
                [
                    for ground in steps do
                        if ground.Closed.Log.Obligations.Count > 0 then
                            task NoErrorsName [] ground (lazy (cases ground))
                ]
        }

    /// The transitions, with constants for their parameters.
    member _.Steps: Step list = List.map _.Closed steps.Tail

    /// The formula of a lemma, if it has one.
    member _.Hypothesis(name: string) : Candidate option = hypotheses.TryFind name

    /// What every goal rests on.
    member _.Implicit: string list =
        [ for invariant in Option.toList system.GhostTypes -> invariant.Name ]

    /// Every name, in the order of the proof.
    member this.Names: string list =
        this.Implicit
        @ [ LoopGhostTypes ]
        @ List.map fst (Proofs.loops program)
        @ order
        @ [ NoErrorsName ]

    /// The goal with one of `Names`.
    member _.GoalOf(name: string) : Goal =
        match
            system.Invariants @ Option.toList system.GhostTypes
            |> List.tryFind (fun invariant -> invariant.Name = name)
        with
        | Some invariant -> ofInvariant invariant
        | None when name = NoErrorsName -> noErrors ()
        | None -> ofLoop name
