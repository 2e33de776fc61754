/// The state graph of the machine for a temporal property: states, steps, and what is owed in each state.
module internal Mommie.Checking.Liveness.Graph

open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Moves
open Mommie.Checking.Liveness.Rows

/// A step to another state (or the same): by index, what it does of what is fair (-1: nothing), and whether it is untimely.
[<Struct>]
type Edge =
    val Target: int
    val private Label: int

    new(target: int, does: int, untimely: bool) =
        {
            Target = target
            Label = 2 * does + (if untimely then 1 else 0)
        }

    member this.Does: int = this.Label >>> 1
    member this.Untimely: bool = this.Label &&& 1 = 1

/// The states of a graph, by index.
[<AbstractClass>]
type States() =
    abstract Length: int
    abstract Item: state: int -> State with get

    /// The condition as a function of the index.
    abstract Test: condition: Formula.Condition -> (int -> bool)

/// The states of an array.
let listed (states: State[]) : States =
    { new States() with
        member _.Length = states.Length

        member _.Item
            with get state = states[state]

        member _.Test condition =
            fun state -> condition (Plain states[state])
    }

/// A graph; states, and duties, by index. The initial states come first.
type Graph =
    {
        States: States
        Initial: int
        Edges: Rows<Edge>
        Owed: Rows<int>
        Duties: Duty[]
        /// by role and name: how often a transition fired
        Fired: Map<string * string, int64>
        /// BOUND left out some state
        Cut: bool
        /// why it is not the whole graph, or cannot be relied upon
        Stopped: string option
    }

/// Adds to counts of firings.
let addFirings
    (more: ((string * string) * int64) list)
    (counts: Map<string * string, int64>)
    : Map<string * string, int64> =
    (counts, more)
    ||> List.fold (fun sums (transition, count) ->
        sums.Add(transition, count + defaultArg (sums.TryFind transition) 0L))
