/// Whether a start or a step of the stepper's machine is the one that a trace of any machine tells.
module internal Mommie.Checking.Scenarios.Likeness

open Mommie.Core.Semantics
open Mommie.Core.Semantics.World
open Mommie.Checking.Runs

let private variablesOf (changes: Trace.Change list) : Set<string * string> =
    Set [ for change in changes -> change.Node, change.Name ]

/// Whether the two steps agree. They must change the same ones of the `shared` variables.
let isLike (shared: Set<string * string>) (told: Trace.Step) (own: Trace.Step) : bool =
    let changed (step: Trace.Step) : Set<string * string> =
        Set.intersect shared (variablesOf step.Changes)

    let agrees (change: Trace.Change) : bool =
        change.Name.Contains ' '
        || own.Changes
           |> List.forall (fun c ->
               c.Node <> change.Node
               || c.Name <> change.Name
               || TraceValue.normal c.After = TraceValue.normal change.After)

    (own.Kind, own.Node, own.Transition, own.Fails) = (told.Kind, told.Node, told.Transition, told.Fails)
    && Set.isSubset (TraceDifference.bindings told) (TraceDifference.bindings own)
    && changed own = changed told
    && List.forall agrees told.Changes

/// How far two steps differ: first in what they publish, emit and are answered, and then in what they use and change, which tells
/// apart the messages that a step may take, lose or cut off. A reduction may omit some of that, so this only ranks.
let distance (world: World) (state: State) (told: Trace.Step) (own: Trace.Step) : int * int =
    let effects (step: Trace.Step) : Trace.Step = { step with Changes = []; Used = [] }

    let facts (step: Trace.Step) : Set<string * string * TraceValue.Datum> =
        Set
            [
                for s in step.Used -> s.Issuer, s.Record, TraceValue.normal s.Value
                for c in step.Changes -> c.Node, c.Name, TraceValue.normal c.After
            ]

    let ofOwn, ofTold = facts own, facts told

    (TraceDifference.differences world state (effects own) (effects told)).Length,
    (ofOwn - ofTold).Count + (ofTold - ofOwn).Count

/// Whether an initial state has the faults and EXTERN results that a trace begins with.
let startsLike (world: World) (told: Trace.Start) (start: State) : bool =
    let own = fst (TraceBuilder.start world start)

    own.Byzantine = told.Byzantine
    && (own.MayCrash.IsNone || told.MayCrash.IsNone || own.MayCrash = told.MayCrash)
    && (told.Externs.IsNone || own.Externs = told.Externs)
    && told.Answers |> List.forall (fun answer -> List.contains answer own.Answers)

/// The variables that both a trace and this machine record, by node and name.
let sharedVariables (world: World) (trace: Trace.Trace) (start: State) : Set<string * string> =
    Set.intersect (variablesOf trace.Initial) (variablesOf (snd (TraceBuilder.start world start)))
