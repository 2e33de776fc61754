/// The steps of the machine for a temporal property, and the duties that make a run fair.
module Mommie.Core.Semantics.Moves

open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing

/// Something that a fair run does not leave undone for ever while it can be done: a firing of an instance (`Key`: the values of its
/// names), INIT, the arrival of a promised statement (`Key`: as held; `Transition`: the place of its record type among the tracked), or a
/// call of a FAIR input (`Transition`: the place of the input).
[<Struct; CustomEquality; NoComparison>]
type Duty =
    {
        Kind: Trace.StepKind
        Instance: int
        Transition: int
        Key: Value
    }

    override this.Equals(other) =
        match other with
        | :? Duty as d ->
            d.Kind = this.Kind
            && d.Instance = this.Instance
            && d.Transition = this.Transition
            && Value.Same(d.Key, this.Key)
        | _ -> false

    override this.GetHashCode() =
        (int this.Key.Hash * 31 + this.Instance) * 31 + this.Transition

/// A step: what it does of what is fair (none: a crash, a restart, a duplicate, a loss, or a promise whose UNTIL is found to hold), and whether it is the end of a duration that a promised
/// statement would have prevented, for those named after EVENTUALLY TIMELY.
[<Struct>]
type Move =
    {
        Id: StepId
        Does: Duty voption
        Untimely: bool
    }

/// Receives the successors: the state, or the empty array and why there is none.
type MoveVisit = delegate of Move * State * Failure option -> unit

/// The same for views. The successor of a step that fails is null.
type LiveVisit = delegate of Move * View * Failure option -> unit

/// A step of a node that belongs to no transition.
let internal plainly (kind: Trace.StepKind) (index: int) : StepId =
    {
        Kind = kind
        Instance = index
        Transition = -1
    }

let internal duty (kind: Trace.StepKind) (index: int) (transition: int) (key: Value) : Duty =
    {
        Kind = kind
        Instance = index
        Transition = transition
        Key = key
    }

/// A move that no timeout is part of.
let internal ordinary (id: StepId) (does: Duty voption) : Move =
    {
        Id = id
        Does = does
        Untimely = false
    }

/// The state of a successor; the empty array if there is none.
let internal stateOf (next: View) : State =
    match next with
    | :? Plain as p -> p.Values
    | _ -> [||]

/// Whether the node is honest and has not crashed.
let internal isRunning (state: View) (instance: Instance) : bool =
    not (
        state.IsByzantine instance.Principal
        || contains state[Place.crashed] instance.Principal
    )

let internal awaitsInit (state: View) (instance: Instance) : bool =
    instance.Started >= 0 && not (isTrue state[instance.Started])
