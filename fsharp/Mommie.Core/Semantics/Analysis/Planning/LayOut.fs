/// Makes the `Plan` of a lowered check, in phases: the reductions, the claims, *sinks*, EXTERNs, promises, nodes, lies and features.
module internal Mommie.Core.Semantics.LayOut

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.Features

/// What a plan takes from its resolved MODEL.
type Given =
    {
        Strings: string list
        Settings: Result<Settings.Settings, Diagnostic list>
    }

/// The requested reductions that stay switched on. A state reduction must support every feature of the program. A search reduction is
/// dropped here only for the kind of check, and otherwise asks `Plan.permits`, since *sinks* may yet remove a feature.
let private switchedOn (isUsed: Feature -> bool) (requested: Set<Reduction>) : Set<Reduction> =
    let isOfCheck (feature: Feature) : bool =
        (feature.IsGhostCode || feature.IsTemporal) && isUsed feature

    requested
    |> Set.filter (fun r -> Stances.supports (respondent r) (if stateReductions.Contains r then isUsed else isOfCheck))

/// The invariants and the temporal properties of the check.
let private claimsOf (check: Lowering.LoweredCheck) : Property list * Property list =
    match check.Property with
    | Some temporal -> [], [ temporal ]
    | None ->
        check.Lowered.Program.Properties
        |> List.filter (fun (p: Property) -> List.contains p.Name check.Model.Check)
        |> List.partition _.IsInvariant

let private withoutSinks
    (reductions: Set<Reduction>)
    (invariants: Property list)
    (check: Lowering.LoweredCheck)
    : Program * Sinks.LeftOut =
    // Where nothing is checked, nothing would be left.
    if reductions.Contains Sinks && not invariants.IsEmpty then
        Sinks.prune check.Lowered.Program check.Model invariants
    else
        check.Lowered.Program, Sinks.nothing

let private publishes (program: Program) : Publish list =
    List.collect Walk.publishesOf program.Nodes

let private liveness
    (reductions: Set<Reduction>)
    (externs: ExternPlans.ExternPlan)
    (program: Program, model: Model)
    (property: Property)
    : Liveness =
    let retire = RetirePlan.make program model externs.MayBeChosen

    let cite =
        CitePlan.make program model retire externs.MayBeChosen (not (reductions.Contains Deliver))

    {
        Property = property
        Until =
            publishes program
            |> List.filter _.Until.IsSome
            |> List.map _.RecordType
            |> Set.ofList
        Retire = retire
        Cite = cite
        Coarse = false
        Unheeded = cite.Unheeded @ retire.Unheeded
    }

/// The unbound opaque types in the records that patterns read.
let private junkIn (program: Program) (model: Model) (looked: string list) : string list =
    let used = looked |> List.collect (TRecord >> Restrictions.typesIn program)

    program.OpaqueTypes
    |> List.filter (fun o -> List.contains (TOpaque o) used && not (ExternPlans.isBound model o))

let private hasCrashSteps
    (reductions: Set<Reduction>)
    (invariants: Property list)
    (program: Program, model: Model)
    : bool =
    let conditions =
        List.map (fun (p: Property) -> p.Formula) invariants
        @ model.GlobalBounds
        @ Walk.openingExprs model

    // Only ghost code can read CORRECT in a body. What it sees there reaches the lemmas through ghosts.
    let isReadByGhosts () : bool =
        Walk.visited (fun visitor -> List.iter (Walk.node visitor) program.Nodes)
        |> List.exists (fun e ->
            match e.Node with
            | BuiltinCall(Builtin.Correct, _) -> true
            | _ -> false)

    program.Faults |> List.exists _.Kind.IsCrash
    && (not (reductions.Contains Crash)
        || program.Proof.IsSome && isReadByGhosts ()
        || Openings.crashes model
        || (Links.limitIn model).IsSome
        || (Reads.inProgram program conditions).Contains Reads.Source.Correct)

/// The plan of a check. Only `ResolvedModel` calls this, and it sets the `Sizes`. It works on any program that typing accepted;
/// `Problems` says why there can be no search.
let plan (given: Given) (requested: Set<Reduction>) (check: Lowering.LoweredCheck) : Plan =
    let model, isLive = check.Model, check.Property.IsSome
    let reductions = switchedOn check.Lowered.Uses requested
    let invariants, temporal = claimsOf check
    let program, leftOut = withoutSinks reductions invariants check

    let externs =
        ExternPlans.make isLive program model (invariants @ Option.toList check.Property)

    let live =
        check.Property |> Option.map (liveness reductions externs (program, model))

    let nodes =
        program.Nodes
        |> List.map (
            NodePlans.make
                {
                    Program = program
                    Model = model
                    Reductions = reductions
                    Live = live
                }
        )

    let looked =
        nodes |> List.map _.Looked |> Set.unionMany |> NodePlans.inOrder program

    let junk = junkIn program model looked
    let byzantine = check.Lowered.Uses Feature.Byzantine

    let nameable =
        if byzantine then
            ExternPlans.nameable externs program model junk
        else
            Set.empty

    let state: Features.State =
        {
            HasCrashSteps = hasCrashSteps reductions invariants (program, model)
            HasOracle = not externs.Chosen.IsEmpty
        }

    let features =
        usedBy
            {
                Program = program
                Models = [ model ]
                IsTemporal = isLive
                State = Some state
            }

    {
        Reductions = reductions
        Features = features
        Program = program
        LeftOut = leftOut
        Model = model
        Strings = given.Strings
        Settings = given.Settings
        Sizes = Settings.small
        Goal = None
        Permuted = []
        Bagged = Set.empty
        Byzantine = byzantine
        Crashes = state.HasCrashSteps
        Externs = externs.IsAdversarial
        Oracle = state.HasOracle
        Answers = externs.Answers
        PureChoices =
            externs.Called
            |> List.filter (fun e -> e.Kind.IsPure && List.contains e externs.Chosen)
            |> List.map _.Name
        Chosen = externs.AnsweredBy Choice |> List.map _.Name
        Published =
            publishes program
            |> List.map _.RecordType
            |> List.filter (Links.isPooled program)
            |> Set.ofList
            |> NodePlans.inOrder program
        Looked = looked
        Junk = junk
        Nodes = nodes |> List.map (_.Plan >> NodePlans.remembering externs.Answers nameable)
        Live = live
        Invariants = invariants
        Temporal = temporal
        Bounds =
            Restrictions.bounds model byzantine externs.IsAdversarial junk (externs.AnsweredBy Reads)
            @ Restrictions.ofTime program.Clock
            @ List.collect (ExternPlans.externsOf >> Restrictions.ofDefinitions program model) program.Nodes
        Limits =
            Restrictions.limits
                { program with
                    Restarts = check.WrittenRestarts
                }
                model
                byzantine
                looked
                (externs.AnsweredBy Choice)
        LieLog = LieLog.Log()
        Problems =
            (nodes |> List.collect _.Unordered |> List.map PlanProblems.unordered)
            @ PlanProblems.tooWide program byzantine looked
            @ IssuerSets.problems isLive program model
            @ (if isLive then
                   PlanProblems.choosingUntils program externs.Chosen
               else
                   [])
            @ (if features.Contains(Feature.PerRun RunBudget.UsedLies) then
                   PlanProblems.uncountedLies model isLive reductions
               else
                   [])
            @ PlanProblems.unnumbered program model features
            @ check.Lowered.Refusals
            @ [
                for r in requested do
                    yield! Stances.refusals (respondent r) features.Contains model.Span
            ]
    }
