/// The answers of the reductions that define what a state is. docs/internals/reductions.md has the full arguments.
/// No match here may have a wildcard.
module Mommie.Core.Semantics.StateReductions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Semantics.Features
open Mommie.Core.Semantics.Stances

/// Statements and calls arrive in the firing that uses them.
let deliver: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Byzantine
        | Feature.RecordedLies -> Supported "a lie is read from what is available, like any other statement"
        | Feature.NegativeReads -> Supported "the types that are read negatively are tracked in `known`"
        | Feature.Relays -> Supported "derived records are published and read like declared ones"
        | Feature.SeveralTypes -> Supported "each type is tracked or not by its own reads, and this is a positive one"
        | Feature.Weights -> Supported "a quorum takes in a sufficient set from which no member can be dropped"
        | Feature.Retirement -> Supported "a KNOWN in a RETIRE pattern counts as a negative read"
        | Feature.PerRun RunBudget.Restarts
        | Feature.PerRun RunBudget.Duplicates ->
            Supported "a statement stays available after it was used, so it can arrive again"
        | Feature.Crashes
        | Feature.Periodic
        | Feature.Deadlines
        | Feature.DeadlineOrder
        | Feature.ChosenResults
        | Feature.GhostCode -> Supported "it concerns no statement or call"
        | Feature.Start
        | Feature.GlobalBound
        | Feature.BoundOnStatements -> Supported "its conditions are evaluated on the states of the reduced machine"
        | Feature.Temporal
        | Feature.PerRun RunBudget.Losses ->
            Supported "a statement that is read outside triggers keeps its arrival step"
        | Feature.StepClaims -> Supported "an arrival changes nothing that a claim can read"
        | Feature.Monitors -> Supported "a call counts from its firing, not from its arrival"
        | Feature.PerRun RunBudget.UsedLies ->
            Supported "a firing pays for the lies that arrive in it; the count is defined only with this reduction"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks -> Supported "no node holds a message, with or without it"

    {
        Name = "the reduction deliver"
        On = on
    }

/// Lies are available without being published.
let lies: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Byzantine -> Supported "a Byzantine node could publish any lie just before it is used"
        | Feature.RecordedLies -> Supported "what nodes record only grows, so a lie that was available stays available"
        | Feature.NegativeReads ->
            Supported "a node takes in lies of a tracked type in every form that its patterns require"
        | Feature.Relays
        | Feature.Weights ->
            Supported "lies are built from the constraints of each pattern, whatever its record and issuers"
        | Feature.SeveralTypes ->
            Supported "lies are built in each type, and then tested by what the pattern sees of them"
        | Feature.Retirement -> Supported "the RETIRE check concerns the statements of honest issuers"
        | Feature.Crashes
        | Feature.PerRun RunBudget.Restarts
        | Feature.PerRun RunBudget.Duplicates
        | Feature.PerRun RunBudget.Losses
        | Feature.Periodic
        | Feature.Deadlines
        | Feature.DeadlineOrder
        | Feature.ChosenResults
        | Feature.GhostCode -> Supported "it does not depend on when a lie was published"
        | Feature.Start
        | Feature.GlobalBound
        | Feature.BoundOnStatements -> Supported "its conditions are evaluated on the states of the reduced machine"
        | Feature.Temporal -> Supported "a lie is never promised, so it makes nothing due"
        | Feature.StepClaims -> Supported "PUBLISHED ignores lies, so publishing one changes nothing that a claim reads"
        | Feature.Monitors -> Supported "callers are honest, and only their firings concern the monitor"
        | Feature.PerRun RunBudget.UsedLies ->
            Supported "a lie is paid for when it is used; the count is defined only with this reduction"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks -> Supported "a Byzantine issuer has no queue, so its lies are never used up"

    { Name = "the reduction lies"; On = on }

/// `fired` is dropped if firing again changes nothing, or cannot be enabled.
let refraction: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Byzantine
        | Feature.NegativeReads
        | Feature.Relays
        | Feature.Weights -> Supported "the rules hold whichever statements and principals enable the trigger"
        | Feature.SeveralTypes -> Supported "the rules that name a record are applied to each of the types"
        | Feature.RecordedLies
        | Feature.ChosenResults ->
            Supported "the rules are applied to the bodies as they run, with their calls and recording"
        | Feature.Crashes
        | Feature.PerRun RunBudget.Losses -> Supported "it only disables firings"
        | Feature.PerRun RunBudget.Restarts ->
            Supported "the rules hold within one incarnation, and a restart empties `fired`"
        | Feature.PerRun RunBudget.Duplicates -> Supported "a duplicate is a second firing, which the rules cover"
        | Feature.Retirement -> Supported "a body that retires, or whose trigger its NODE retires, is not idempotent"
        | Feature.Periodic -> Supported "a periodic transition has no `fired`"
        | Feature.Deadlines
        | Feature.DeadlineOrder ->
            Supported "a body that sets a deadline is not idempotent, since the deadline also passes"
        | Feature.Start -> Supported "an idempotent transition keeps `fired` if the START may fire it"
        | Feature.GlobalBound
        | Feature.BoundOnStatements -> Supported "no BOUND reads `fired`"
        | Feature.Temporal -> Supported "an idempotent transition keeps `fired`, or it would be enabled forever"
        | Feature.GhostCode ->
            Off "ghost code may read and write what it takes to be private to a node, unread or unchanged"
        | Feature.StepClaims -> Supported "a second firing is impossible, or changes nothing"
        | Feature.Monitors -> Supported "a body that calls or answers has ghost code, and so is not idempotent"
        | Feature.PerRun RunBudget.UsedLies ->
            Supported "an idempotent transition keeps `fired`, or it would pay for its lies again"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks ->
            Supported "a transition that takes a message has no `fired`, and a body that sends one is not idempotent"

    {
        Name = "the reduction refraction"
        On = on
    }

/// Crashes are omitted unless something reads CORRECT.
let crash: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Crashes -> Supported "only CORRECT distinguishes a crashed node from a slow one"
        | Feature.Byzantine
        | Feature.RecordedLies
        | Feature.PerRun RunBudget.Restarts
        | Feature.PerRun RunBudget.Duplicates
        | Feature.PerRun RunBudget.Losses
        | Feature.NegativeReads
        | Feature.SeveralTypes
        | Feature.Relays
        | Feature.Weights
        | Feature.Retirement
        | Feature.Periodic
        | Feature.ChosenResults -> Supported "a node that takes no further step behaves like one that has crashed"
        | Feature.Deadlines
        | Feature.DeadlineOrder -> Supported "deadlines pass at a crashed node as they do at a slow one"
        | Feature.GlobalBound
        | Feature.BoundOnStatements
        | Feature.GhostCode ->
            Supported "crashes are steps if a checked invariant, a global BOUND or ghost code reads CORRECT"
        | Feature.Start -> Supported "crashes are steps if the START has one, or reads CORRECT"
        | Feature.Temporal -> Off "a slow node must act eventually, and a crashed one need not"
        | Feature.StepClaims -> Supported "a crash changes nothing that a claim reads"
        | Feature.Monitors -> Supported "the open call of a crashed node stays open, like that of a slow one"
        | Feature.PerRun RunBudget.UsedLies -> Supported "a crash uses no lie"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks ->
            Supported "crashes are steps if a queue's length is cut, since only a slow node's queues fill"

    {
        Name = "the reduction crash"
        On = on
    }

/// What no checked invariant depends on is omitted.
let sinks: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Byzantine ->
            Supported "a lie may repeat the records inside it, so their publications are in the cone of influence"
        | Feature.RecordedLies ->
            Supported "what nodes record is in the cone of influence of the patterns that read such lies"
        | Feature.Crashes
        | Feature.PerRun RunBudget.Restarts
        | Feature.PerRun RunBudget.Duplicates
        | Feature.PerRun RunBudget.Losses
        | Feature.Weights
        | Feature.Periodic -> Supported "it adds no dependency between variables, publications and transitions"
        | Feature.NegativeReads
        | Feature.SeveralTypes ->
            Supported "the cone of influence follows every pattern, whatever its polarity and record"
        | Feature.Relays -> Supported "a carrier is omitted, but its fields are still evaluated"
        | Feature.Retirement
        | Feature.ChosenResults -> Supported "a transition that retires or calls an EXTERN is always kept"
        | Feature.Deadlines -> Supported "a deadline is a variable, and its passing a transition"
        | Feature.DeadlineOrder -> Supported "every deadline in an order is in the cone of influence"
        | Feature.Start -> Supported "the transitions that a START names are kept, or all if it has a gap"
        | Feature.GlobalBound
        | Feature.BoundOnStatements -> Supported "whatever a BOUND reads is in the cone of influence"
        | Feature.Temporal -> Off "an omitted transition could be due, or keep the system busy"
        | Feature.GhostCode ->
            Off "ghost code may read and write what it takes to be private to a node, unread or unchanged"
        | Feature.StepClaims -> Supported "an omitted step changes nothing that a checked claim reads"
        | Feature.Monitors -> Supported "a transition that calls or answers is always kept"
        | Feature.PerRun RunBudget.UsedLies ->
            Off "an omitted transition may decide which lies a node holds, and so what later firings cost"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks -> Supported "every transition that sends or takes a message is kept"

    {
        Name = "the reduction sinks"
        On = on
    }
