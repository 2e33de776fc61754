/// The features that a reduction or a back end might get wrong, and which of them a check uses
/// (docs/adr/0076-lowering-and-features.md).
module Mommie.Core.Semantics.Features

open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// Every reduction and back end matches this type without a wildcard, so a new case does not compile until each has answered.
[<RequireQualifiedAccess>]
type Feature =
    | Byzantine
    | RecordedLies
    | Crashes
    | PerRun of RunBudget
    | NegativeReads
    | SeveralTypes
    | Relays
    | Weights
    | Retirement
    | Periodic
    | Links
    | LinkFaults
    | RestartingLinks
    | Deadlines
    | DeadlineOrder
    | ChosenResults
    | Start
    | GlobalBound
    | BoundOnStatements
    | StepClaims
    | Monitors
    | GhostCode
    | Temporal

/// Every feature, in the order of the manual. A test compares it with the type.
let all: Feature list =
    [
        Feature.Byzantine
        Feature.RecordedLies
        Feature.Crashes
        yield! List.map Feature.PerRun RunBudgets.all
        Feature.NegativeReads
        Feature.SeveralTypes
        Feature.Relays
        Feature.Weights
        Feature.Retirement
        Feature.Periodic
        Feature.Links
        Feature.LinkFaults
        Feature.RestartingLinks
        Feature.Deadlines
        Feature.DeadlineOrder
        Feature.ChosenResults
        Feature.Start
        Feature.GlobalBound
        Feature.BoundOnStatements
        Feature.StepClaims
        Feature.Monitors
        Feature.GhostCode
        Feature.Temporal
    ]

/// A feature's name in messages and in the manual, and what a program or a MODEL does to use it.
let describe (feature: Feature) : string * string =
    match feature with
    | Feature.Byzantine -> "Byzantine nodes", "FAULTS has a BYZANTINE clause"
    | Feature.RecordedLies -> "recorded lies", "nodes record values that Byzantine nodes may then use"
    | Feature.Crashes -> "crashes", "FAULTS has a CRASH clause; in a search, crashes are steps"
    | Feature.PerRun RunBudget.UsedLies -> "bounded lies", "the MODEL has LIES AT MOST, and FAULTS a BYZANTINE clause"
    | Feature.PerRun budget ->
        (RunBudgets.row budget).Counter, $"a run has steps that {(RunBudgets.row budget).Keyword} limits"
    | Feature.NegativeReads -> "negative reads", "a NODE reads statements in a non-positive position, such as UNLESS"
    | Feature.SeveralTypes -> "patterns over several types", "a NODE has a pattern on `A` or `B`"
    | Feature.Relays -> "relays", "a NODE has RELAY or GOSSIP"
    | Feature.Weights -> "weights", "a quorum or a clause of FAULTS has BY"
    | Feature.Retirement -> "retirement", "a body has RETIRE"
    | Feature.Periodic -> "periodic transitions", "a transition has EVERY or REPEATS"
    | Feature.Links -> "links", "the program has a LINK"
    | Feature.LinkFaults -> "lost or duplicated messages", "the program has a LINK, and the MODEL LOSSES or DUPLICATES"
    | Feature.RestartingLinks -> "links that restart", "a NODE under RESTART or AMNESIA sends or receives on a LINK"
    | Feature.Deadlines -> "deadlines", "a NODE has a DEADLINE"
    | Feature.DeadlineOrder -> "ordered deadlines", "an ASSUME orders the durations of DEADLINEs"
    | Feature.ChosenResults -> "chosen results", "the MODEL leaves the result of an EXTERN open"
    | Feature.Start -> "scripted starts", "the MODEL has a START, or a SCENARIO is searched"
    | Feature.GlobalBound -> "global bounds", "a BOUND does not constrain nodes one by one"
    | Feature.BoundOnStatements -> "bounds on statements", "a node's BOUND has KNOWN, or calls a FUNCTION of the NODE"
    | Feature.StepClaims -> "claims about steps", "a checked INVARIANT has OLD or RESTARTING"
    | Feature.Monitors -> "linearizability", "a checked INVARIANT is a LINEARIZABLE"
    | Feature.GhostCode -> "ghost code", "a proof file adds ghosts or annotations"
    | Feature.Temporal -> "temporal properties", "a PROPERTY is checked"

/// The first part of `describe`.
let name (feature: Feature) : string = fst (describe feature)

/// What is known only once the state of a machine is laid out.
type State =
    {
        HasCrashSteps: bool
        /// some EXTERN that is called has a result that the search chooses
        HasOracle: bool
    }

/// What a back end is asked to work on.
type Subject =
    {
        Program: Program
        /// the MODEL of a search; for other back ends, all of the program's
        Models: Model list
        IsTemporal: bool
        /// Without it, a feature that depends on the state counts as used whenever it might be.
        State: State option
    }

/// A program outside any search.
let ofProgram (program: Program) : Subject =
    {
        Program = program
        Models = program.Models
        IsTemporal = false
        State = None
    }

let private hasNegativeRead (node: Node) : bool =
    let ofInit, ofTransitions = Polarity.ofNode node

    ofInit @ List.collect snd ofTransitions
    |> List.exists (fun look -> not look.Sense.IsPositive)

/// A NODE without members records nothing.
let private recordsForLies (program: Program) (model: Model) : bool =
    program.Nodes
    |> List.exists (fun node ->
        List.exists Learnable.isStore node.Variables
        && model.Principals
           |> List.exists (fun (role, members) -> role = node.Role && not members.IsEmpty))

let private boundsStatements (model: Model) : bool =
    model.Bounds
    |> List.exists (snd >> Walk.exists (fun e -> e.Node.IsKnown || e.Node.IsCallNodeFunction))

/// Whether the subject uses the feature.
let uses (subject: Subject) (feature: Feature) : bool =
    let program = subject.Program

    let inModel (test: Model -> bool) : bool = List.exists test subject.Models

    // Without a MODEL, a back end sees every claim.
    let checks (test: Property -> bool) : bool =
        not subject.IsTemporal
        && program.Properties
           |> List.exists (fun p -> test p && (subject.Models.IsEmpty || inModel (_.Check >> List.contains p.Name)))

    match feature with
    | Feature.Byzantine -> program.Faults |> List.exists _.Kind.IsByzantine
    | Feature.RecordedLies -> inModel (recordsForLies program)
    | Feature.Crashes ->
        subject.State
        |> Option.fold (fun _ state -> state.HasCrashSteps) (program.Faults |> List.exists _.Kind.IsCrash)
    | Feature.PerRun RunBudget.Restarts -> not program.Restarts.IsEmpty
    | Feature.PerRun budget ->
        (subject.IsTemporal || not (RunBudgets.row budget).IsForProperties)
        && inModel (fun model -> Budgets.applies program model budget)
    | Feature.NegativeReads -> List.exists hasNegativeRead program.Nodes
    | Feature.SeveralTypes ->
        program.Records
        |> List.exists (fun r -> r.Origin.IsUnion || r.Origin.IsCompanion)
    | Feature.Relays -> program.Records |> List.exists _.Origin.IsCarrier
    | Feature.Weights -> not (Weights.ofProgram program).IsEmpty
    | Feature.Retirement -> program.Nodes |> List.collect Walk.nodeStatements |> List.exists _.Node.IsRetire
    | Feature.Periodic ->
        program.Nodes
        |> List.collect _.Transitions
        |> List.exists (fun t -> isPeriodic t && t.Passes.IsNone || t.Recurrence.IsRepeats)
    | Feature.Links -> not program.Links.IsEmpty
    | Feature.LinkFaults ->
        not program.Links.IsEmpty
        && inModel (fun model -> List.exists (Budgets.applies program model) [ RunBudget.Losses; RunBudget.Duplicates ])
    | Feature.RestartingLinks ->
        Links.inUse program
        |> List.collect (fun link -> Links.senders program link @ Links.receivers program link)
        |> List.exists (_.Role >> Restarts.mayRestart program)
    | Feature.Deadlines -> not program.Clock.Deadlines.IsEmpty
    | Feature.DeadlineOrder -> not (Deadlines.orders program.Clock).IsEmpty
    | Feature.ChosenResults ->
        subject.State
        |> Option.fold (fun _ state -> state.HasOracle) (not program.Externs.IsEmpty)
    | Feature.Start -> inModel _.Opening.IsSome
    | Feature.GlobalBound -> inModel (fun model -> not model.GlobalBounds.IsEmpty)
    | Feature.BoundOnStatements -> inModel boundsStatements
    | Feature.StepClaims -> checks StepClaims.isAboutSteps
    | Feature.Monitors -> checks _.Monitor.IsSome
    | Feature.GhostCode -> Proofs.isInstrumented program
    | Feature.Temporal -> subject.IsTemporal

/// The features that the subject uses.
let usedBy (subject: Subject) : Set<Feature> =
    all |> List.filter (uses subject) |> Set.ofList
