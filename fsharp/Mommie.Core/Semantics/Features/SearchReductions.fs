/// The answers of the reductions that skip states during a search. docs/internals/reductions.md has the full arguments.
/// No match here may have a wildcard.
module Mommie.Core.Semantics.SearchReductions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Semantics.Features
open Mommie.Core.Semantics.Stances

/// A Byzantine set is skipped if larger ones cover it.
let placements: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Byzantine -> Supported "lie coverage is checked in every state"
        | Feature.RecordedLies ->
            Off "a principal that turns Byzantine records nothing, and the others' lies may need that"
        | Feature.Crashes -> Off "a principal that turns Byzantine no longer crashes"
        | Feature.PerRun RunBudget.Restarts
        | Feature.PerRun RunBudget.Duplicates
        | Feature.Start -> Off "several nodes change one counter, so the steps of one cannot be removed from a run"
        | Feature.NegativeReads -> Off "a larger placement has more lies, and the argument needs positive reads"
        | Feature.Relays -> Supported "lie coverage is checked for derived records too"
        | Feature.SeveralTypes ->
            Supported "lie coverage is checked for the originals, and no quorum vouches for their types"
        | Feature.Weights -> Supported "the Byzantine part of a quorum is measured by weight"
        | Feature.Retirement -> Supported "all placements are searched once a statement is retired"
        | Feature.Periodic
        | Feature.Deadlines
        | Feature.ChosenResults -> Supported "the steps that remain at honest nodes are the same"
        | Feature.DeadlineOrder ->
            Supported "a node that turns Byzantine has no deadline for others to wait for, which only allows more"
        | Feature.GlobalBound
        | Feature.BoundOnStatements -> Off "a run within the BOUND could be outside it in a larger placement"
        | Feature.Temporal
        | Feature.PerRun RunBudget.Losses ->
            Off "a Byzantine node promises nothing, so a larger placement has other fair runs"
        | Feature.GhostCode ->
            Off "ghost code may read and write what it takes to be private to a node, unread or unchanged"
        | Feature.StepClaims -> Off "a step of a node that turns Byzantine is no longer judged"
        | Feature.Monitors -> Off "its argument covers claims about honest nodes, not shared ghosts"
        | Feature.PerRun RunBudget.UsedLies ->
            Off "the statements of a node that turns Byzantine would be counted as lies"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks -> Off "a lie can be used again, but an honest message cannot"

    {
        Name = "the reduction placements"
        On = on
    }

/// States that differ by a permutation are one.
let symmetry: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Byzantine
        | Feature.Crashes -> Supported "permutations are used only if they preserve the set of searched placements"
        | Feature.RecordedLies
        | Feature.ChosenResults -> Supported "recorded and chosen values are permuted with the state"
        | Feature.PerRun RunBudget.Restarts
        | Feature.PerRun RunBudget.Duplicates ->
            Supported "a counter names no principal, and those who have restarted are permuted"
        | Feature.NegativeReads
        | Feature.SeveralTypes
        | Feature.Relays
        | Feature.Retirement
        | Feature.Periodic
        | Feature.Deadlines -> Supported "it distinguishes principals and values only by comparing them"
        | Feature.Weights
        | Feature.GlobalBound
        | Feature.BoundOnStatements -> Supported "a principal or value that an expression names is not permuted"
        | Feature.DeadlineOrder -> Supported "the order is a set of pairs of principals, and is permuted with them"
        | Feature.Start -> Supported "a principal that takes a step in the START is not permuted"
        | Feature.Temporal
        | Feature.PerRun RunBudget.Losses -> Off "a cycle of orbits need not be a fair cycle of states"
        | Feature.GhostCode ->
            Off "ghost code may read and write what it takes to be private to a node, unread or unchanged"
        | Feature.StepClaims -> Supported "a step is judged before its successor is permuted"
        | Feature.Monitors -> Supported "the monitor only compares principals, and is permuted with the state"
        | Feature.PerRun RunBudget.UsedLies ->
            Supported "the cost of a firing is a minimum over all Byzantine nodes, and names none"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks -> Supported "a queue is permuted with its two ends and its messages"

    {
        Name = "the reduction symmetry"
        On = on
    }

/// Firings are deferred until something depends on them.
let deferral: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Byzantine
        | Feature.RecordedLies -> Supported "deferred firings only add lies, and independence is checked in every state"
        | Feature.Crashes -> Off "a crash disables the firings that were deferred"
        | Feature.PerRun RunBudget.Restarts
        | Feature.PerRun RunBudget.Duplicates
        | Feature.Start -> Off "several nodes change one counter, so their steps are not independent"
        | Feature.NegativeReads -> Off "the closures contain what deferred firings reach only if reads are positive"
        | Feature.SeveralTypes
        | Feature.Relays
        | Feature.Weights -> Supported "reads stay positive, and a firing changes only its own node"
        | Feature.Retirement ->
            Supported "a transition that retires, or whose citation the RETIRE check reads, is not deferred"
        | Feature.Periodic
        | Feature.Deadlines -> Supported "a periodic transition is not deferred, nor is the passing of a deadline"
        | Feature.DeadlineOrder -> Off "the moment of setting a deadline decides which others wait for it"
        | Feature.ChosenResults -> Off "the first call chooses a result for every node"
        | Feature.GlobalBound -> Off "it checks a BOUND for one node at a time"
        | Feature.BoundOnStatements -> Supported "each BOUND is checked to have one value throughout the closures"
        | Feature.Temporal
        | Feature.PerRun RunBudget.Losses -> Off "deferring a firing forever is not fair"
        | Feature.GhostCode ->
            Off "ghost code may read and write what it takes to be private to a node, unread or unchanged"
        | Feature.StepClaims -> Supported "a transition that can change what such a claim reads is not deferred"
        | Feature.Monitors -> Off "the order of calls and answers at different nodes matters"
        | Feature.PerRun RunBudget.UsedLies ->
            Off "several nodes change one counter, so their steps are not independent"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks -> Off "its argument needs a pool that only grows"

    { Name = "the reduction lazy"; On = on }

/// Fired instances that can never be enabled again are forgotten.
let dead: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Byzantine
        | Feature.RecordedLies
        | Feature.Crashes
        | Feature.NegativeReads
        | Feature.SeveralTypes
        | Feature.Relays
        | Feature.Weights
        | Feature.Periodic
        | Feature.ChosenResults ->
            Supported "a rule reads only the instance and its node's variables, and contradicts the trigger"
        | Feature.PerRun RunBudget.Restarts ->
            Supported "a restart can make a rule false again, but it also empties `fired`"
        | Feature.PerRun RunBudget.Duplicates ->
            Supported "a duplicate must be enabled too, and runs a body that the rule's proof covers"
        | Feature.Retirement
        | Feature.Start -> Supported "it examines only enabled instances"
        | Feature.Deadlines
        | Feature.DeadlineOrder -> Supported "a rule must stay true when deadlines pass too"
        | Feature.GlobalBound
        | Feature.BoundOnStatements -> Supported "no BOUND reads `fired`"
        | Feature.Temporal
        | Feature.PerRun RunBudget.Losses -> Off "the search for fair cycles does not sweep states"
        | Feature.GhostCode ->
            Off "ghost code may read and write what it takes to be private to a node, unread or unchanged"
        | Feature.StepClaims -> Supported "no claim reads `fired`"
        | Feature.Monitors -> Supported "a rule reads no ghost"
        | Feature.PerRun RunBudget.UsedLies ->
            Supported "an instance that can never be enabled is not enabled with fewer lies either"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks ->
            Supported "a rule reads no queue, and a transition that takes a message has no `fired`"

    { Name = "the reduction dead"; On = on }

/// The queues of an UNORDERED link to one verifier are one, if no pattern asks for a message's issuer.
let bags: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Links -> Supported "a link is left alone if a pattern or LINK AT MOST tells its issuers apart"
        | Feature.Byzantine
        | Feature.PerRun RunBudget.UsedLies -> Supported "a lie is in no queue"
        | Feature.RecordedLies -> Off "the code that records a lie reads its issuer"
        | Feature.Crashes
        | Feature.PerRun RunBudget.Restarts
        | Feature.RestartingLinks -> Off "what becomes of a message may depend on its issuer's fate"
        | Feature.LinkFaults
        | Feature.PerRun RunBudget.Duplicates
        | Feature.PerRun RunBudget.Losses -> Off "it has not been argued for lost or duplicated messages"
        | Feature.NegativeReads
        | Feature.SeveralTypes
        | Feature.Relays
        | Feature.Weights
        | Feature.Retirement -> Supported "it does not apply to messages"
        | Feature.Periodic
        | Feature.Deadlines
        | Feature.DeadlineOrder
        | Feature.ChosenResults -> Supported "it reads no queue"
        | Feature.GlobalBound
        | Feature.BoundOnStatements
        | Feature.StepClaims
        | Feature.Monitors -> Supported "a condition sees issuers only through PUBLISHED, which keeps them"
        | Feature.Start -> Off "a scenario may name the issuer of a message"
        | Feature.GhostCode -> Off "ghost code may read the issuer of a message"
        | Feature.Temporal -> Off "each issuer's messages are due by themselves"

    { Name = "the reduction bags"; On = on }

/// A temporal property is first checked on a machine that forgets what nodes hold.
let coarse: Respondent =
    let on (feature: Feature) : Stance =
        match feature with
        | Feature.Temporal ->
            Supported "every fair run of the exact machine has a fair coarse run, and a counterexample is replayed"
        | Feature.NegativeReads -> Supported "a type that is read negatively keeps its arrival steps"
        | Feature.Periodic -> Supported "every type keeps its arrival steps"
        | Feature.Retirement -> Supported "a RETIRE drops more lies, which makes nothing more due"
        | Feature.PerRun RunBudget.Losses ->
            Supported "a coarse node holds less, so it can lose whatever the exact one loses"
        | Feature.Relays -> Supported "a firing remembers the statements that its node may cite"
        | Feature.Byzantine
        | Feature.RecordedLies
        | Feature.Crashes
        | Feature.PerRun RunBudget.Restarts
        | Feature.PerRun RunBudget.Duplicates
        | Feature.SeveralTypes
        | Feature.Weights
        | Feature.Deadlines
        | Feature.DeadlineOrder
        | Feature.ChosenResults
        | Feature.Start
        | Feature.GlobalBound
        | Feature.BoundOnStatements ->
            Supported "each exact step is a coarse step or changes nothing there, and no more is due"
        | Feature.GhostCode -> Off "it needs *lazy*, which is off"
        | Feature.StepClaims -> Supported "the machine of a PROPERTY checks no INVARIANT"
        | Feature.Monitors -> Supported "the machine of a PROPERTY has no monitor"
        | Feature.PerRun RunBudget.UsedLies -> Off "a PROPERTY is refused"
        | Feature.Links
        | Feature.LinkFaults
        | Feature.RestartingLinks -> Off "it has not been argued for queues"

    { Name = "the coarse machine"; On = on }
