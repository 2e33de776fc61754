/// Checks the states and steps of random walks against a program's transition system.
module internal Mommie.Soundness.Tests.Translation.Comparison

open System
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.StateConditions
open Mommie.Induction
open Mommie.Induction.Symbols
open Mommie.Induction.TransitionSystem
open Mommie.Testing
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Translation.Interpretation
open Mommie.Soundness.Tests.Translation.Satisfaction
open Mommie.Soundness.Tests.Translation.Walks

/// What a verdict is about.
[<RequireQualifiedAccess>]
type Check =
    | InitialState
    | Firing
    | FiringOnLie
    | Restart
    | FailingStep
    | Axiom
    | BackgroundFact
    | FalseInvariant
    | FalseStepClaim
    | Choice

/// Whether obligations must exclude the error. Proofs assume that numbers fit, and say nothing about RETIRE or a MODEL's universes.
let isObliged (kind: ErrorKind) : bool =
    not (
        kind.IsOverflow
        || kind.IsRangeTooLarge
        || kind.IsRetiredStatement
        || kind.IsOutsideUniverse
        || kind.IsEmptyUniverse
    )

/// The MODEL's own expressions are not translated.
let private isCovered (model: Model) (failure: Firing.Failure) : bool =
    Option.forall isObliged failure.Cause
    && not (Span.isWithin model.Span failure.Span)

/// The state with the variables, the fired instances and the INIT flag of one node taken from another state.
let private withNodeOf (source: State) (state: State) (node: Instance) : State =
    let places =
        [
            node.Started
            yield! node.Fired
            yield! [ node.Base .. node.Base + node.Plan.Node.Variables.Length - 1 ]
        ]

    state
    |> Array.mapi (fun place value -> if List.contains place places then source[place] else value)

/// Compares one MODEL with one translation.
[<Sealed>]
type private Comparer(system: TransitionSystem, started: Start.Started, report: Check -> Verdict -> unit) =
    let world: World = started.World
    let domains = Domains.Domains(system.Program, List.ofArray world.Principals)
    let symbols: Symbol list = Vocabulary.stateSymbols system.Program
    let graphs = dict [ for symbol in symbols -> Goals.graphOf symbol, symbol ]
    let axioms: Goal list = Goals.axioms system
    let facts: Goal list = Goals.facts system

    let constants: Value list =
        [
            yield! world.Ints
            yield! world.Strings
            yield! world.Constants.Values
            yield! Seq.concat world.Carriers.Values
        ]

    let settingOf (state: State) (tables: Symbol -> Table) (computed: Value seq) : Evaluator.Setting =
        {
            Interpretation = Interpretation(started, system.Program, domains, state, tables)
            Sample = domains.SampleOf(Seq.append computed (Seq.append state constants))
            Definitions = []
            OnWitness =
                fun isSampled -> report Check.Choice (if isSampled then Verdict.HoldsOnSample else Verdict.Holds)
        }

    let invariantNamed (name: string) : Invariant =
        system.Invariants |> List.find (fun invariant -> invariant.Name = name)

    let judge (check: Check) (real: RealStep) (step: Step) (me: Answers.Assignment) : (Check * Verdict) list =
        let after = Result.defaultValue real.Before real.After

        let tables (symbol: Symbol) : Table =
            if graphs.ContainsKey symbol then
                Map
                    [
                        for KeyValue(arguments, value) in tableOf world after graphs[symbol] -> value :: arguments, yes
                    ]
            elif real.Move.IsNone then
                Map.empty
            else
                tableOf world real.Before symbol

        let setting =
            { settingOf real.Before (Fixture.memoize tables) (Seq.append real.Computed after) with
                Definitions = step.Definitions
            }

        let named = me @ Goals.parametersFrom step real.Names

        let changes (symbol: Symbol) : bool =
            real.Move.IsNone || tables symbol <> tableOf world after symbol

        [
            if Result.isError real.After then
                // If the trigger itself fails, some names are left over from an earlier match.
                Check.FailingStep,
                any (seq { for given in [ named; me ] -> decide setting given [ Goals.failure step given ] })
            else
                match symbols |> List.except (List.map fst step.Updates) |> List.tryFind changes with
                | Some symbol -> check, Verdict.Fails $"{symbol} changes without an update"
                | None -> check, decide setting named (Goals.success system.Program step named)

            for name, failure in real.Broken do
                if isCovered world.Model failure then
                    Check.FalseStepClaim, decide setting named [ Goals.stepViolation (invariantNamed name) step named ]
        ]

    let compare (check: Check) (real: RealStep) (step: Step) (me: Answers.Assignment) : unit =
        let context () : string =
            String.concat
                ", "
                [
                    defaultArg step.Name "the initial state"
                    for name, value in [ for _, node in me -> "ME", node ] @ real.Names do
                        $"{name} = {Show.value world.Program value}"
                    match real.After with
                    | Error failure -> $"which fails at line {failure.Span.StartLine} ({failure.Message})"
                    | Ok _ -> ()
                ]

        for subject, verdict in judge check real step me do
            match verdict with
            | Verdict.Fails complaint -> report subject (Verdict.Fails $"{context ()}: {complaint}")
            | _ -> report subject verdict

    let compareAt (node: Instance) (check: Check) (real: RealStep) (isWanted: Step -> bool) : unit =
        let isOwn (step: Step) : bool =
            step.Name.Value.StartsWith(node.Plan.Node.Role + ".", StringComparison.Ordinal)

        match system.Steps |> List.filter (fun step -> isOwn step && isWanted step) with
        | [] -> report check (Verdict.Fails $"a step of {node.Plan.Node.Role} has no translation")
        | steps ->
            for step in steps do
                compare check real step [ (step.Parameters.Head, node.Principal) ]

    /// A principal restarts all its nodes at once, which the translation does one by one.
    let compareRestart (real: RealStep) (move: Firing.StepId) (after: State) : unit =
        let principal = world.Instances[move.Instance].Principal
        let nodes = world.Instances |> Array.filter (fun node -> node.Principal = principal)

        let states =
            Array.scan (withNodeOf after) real.Before nodes
            |> Array.updateAt nodes.Length after

        let isAllowed (step: Step) : bool =
            system.Program.Restarts
            |> List.exists (fun clause ->
                Span.same clause.Span step.Span
                && clause.Kind.IsAmnesia = move.Kind.IsAmnesia
                && contains world.Roles[clause.Role] principal)

        for node, (before, next) in Array.zip nodes (Array.pairwise states) do
            compareAt
                node
                Check.Restart
                { real with
                    Before = before
                    After = Ok next
                    // The claims were judged on the whole restart, which says nothing about a part.
                    Broken = if nodes.Length = 1 then real.Broken else []
                }
                isAllowed

    member _.CompareStep(real: RealStep) : unit =
        match real.Move, real.After with
        | _, Error failure when not (isCovered world.Model failure) -> ()
        | None, _ -> compare Check.InitialState real system.Initial []
        | Some move, Ok after when move.Kind.IsRestart || move.Kind.IsAmnesia -> compareRestart real move after
        | Some move, _ ->
            let node = world.Instances[move.Instance]

            let name =
                if move.Kind.IsInit then
                    "INIT"
                else
                    node.Plan.Transitions[move.Transition].Transition.Name

            let check = if real.UsesLie then Check.FiringOnLie else Check.Firing
            compareAt node check real (_.Name >> (=) (Some $"{node.Plan.Node.Role}.{name}"))

    member _.CompareState(state: State, invariants: (string * Truth * Value list) list) : unit =
        let tables = Fixture.memoize (tableOf world state)
        let setting = settingOf state tables []

        for check, goals in [ Check.Axiom, axioms; Check.BackgroundFact, facts ] do
            for goal in goals do
                report check (decide setting [] [ goal ])

        for name, truth, computed in invariants do
            match truth with
            | Truth.True -> ()
            | Truth.NoValue failure when not (isCovered world.Model failure) -> ()
            | _ ->
                let goal = Goals.violation (invariantNamed name)
                report Check.FalseInvariant (decide (settingOf state tables computed) [] [ goal ])

/// Written invariants are seldom false. This adds their negations, or for a generated program each probe and its negation.
let private withFalseInvariants (program: Program) : Program =
    let negated (e: Expr) : Expr =
        { e with
            Node = Unary(Mommie.Core.Syntax.Tree.UnaryOp.Not, e)
        }

    let everywhere (nodes: Generator list) (e: Expr) : Expr =
        { e with
            Node = Quantified(Mommie.Core.Syntax.Tree.Quantifier.Forall, nodes, e)
        }

    let derived (invariant: Property) : Property list =
        match Exploration.probesOf program with
        | Some(nodes, probes) when invariant.Name = "Probes" ->
            List.map (everywhere nodes) (probes @ List.map negated probes)
        | _ -> [ negated invariant.Formula ]
        |> List.mapi (fun index formula ->
            { invariant with
                Name = $"{invariant.Name}'{index}"
                Formula = formula
            })

    { program with
        Properties =
            program.Properties
            @ (program.Properties |> List.filter _.IsInvariant |> List.collect derived)
    }

/// How much of a program is walked.
type Effort =
    { Models: int; Walks: int; Length: int }

/// Reports each check of a program, in plain and in flat mode. False if none of its MODELs has a state.
let compare (effort: Effort) (seed: int) (report: Check -> Verdict -> unit) (written: Program) : bool =
    let program = withFalseInvariants written

    let systems: (string * Lazy<TransitionSystem>) list =
        [
            for mode, proof in [ "plain", None; "flat", Some Proofs.bare ] ->
                mode, lazy (Translate.systemOf (Lowering.forProver { program with Proof = proof }))
        ]

    let walk (walker: Walker) : int =
        let outcomeOf (step: RealStep) : State option = Result.toOption step.After

        let steps =
            List.concat (List.init effort.Walks (fun _ -> walker.Walk effort.Length))
            |> List.distinctBy (fun step ->
                fingerprint step.Before, step.Move, step.Names, Option.map fingerprint (outcomeOf step))

        let states =
            [
                for state in List.choose outcomeOf steps |> List.distinctBy fingerprint ->
                    state, walker.Invariants state
            ]

        for mode, system in systems do
            let located (verdict: Verdict) : Verdict =
                match verdict with
                | Verdict.Fails complaint ->
                    Verdict.Fails $"MODEL {walker.Started.World.Model.Name}, {mode} mode, {complaint}"
                | _ -> verdict

            let comparer =
                Comparer(system.Value, walker.Started, (fun check -> located >> report check))

            List.iter comparer.CompareStep steps
            List.iter comparer.CompareState states

        steps.Length

    let walkers =
        List.randomShuffleWith (Random seed) program.Models
        |> Seq.choose (walkerOf seed program)

    Seq.sumBy walk (Seq.truncate effort.Models walkers) > 0
