/// Reduction *lazy*: the other steps from a closure's states, and whether its deferred firings commute with them (docs/internals/reductions.md).
module internal Mommie.Checking.Reductions.Commutation

open System
open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Checking
open Mommie.Checking.Memoisation.Projection
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Memoisation.Successors
open Mommie.Checking.Reductions.Closure

/// A successor by a firing that the late ones before it cannot be put off past.
[<Struct>]
type Early =
    {
        /// the local state that the late firings lead to
        After: int
        /// the late move (index in `Machine.Moves`) that leads there
        Late: int
        /// whether the firings before that one may as well come after it
        First: bool
        Change: Change
    }

/// A closure with the steps from its states that are not deferred, and what follows from these alone. For one thread.
type Analysis =
    {
        Closure: Closure
        /// by state of the closure: where the steps lead
        Steps: Successors[]
        /// the closure's states, or null if there is only one
        Choices: Choices
        /// the distinct local states that the steps lead to
        Targets: int[]
        /// by move: the deferred firings, and the steps from all states but the first
        Fired: struct (int * int)[]
        Early: Early[]
        /// moves that cannot be deferred
        Refused: int[]
    }

let private same (a: Value) (b: Value) =
    (isAbsent a && isAbsent b)
    || (not (isAbsent a) && not (isAbsent b) && Value.Same(a, b))

/// So many pairs of successors before and after a late firing are compared; where there are more, it cannot be put off.
let private mostPairs = 1_000_000L

/// The number of analyses that a thread keeps.
let private mostKept: int = 200_000

// Whether a firing that looks at the slot so does in h what it does in u.
let private kept (touch: Deferrable.Touch) (u: Value) (h: Value) =
    match touch with
    | Deferrable.Touch.Never -> true
    | Deferrable.Touch.Grows -> same u h || (not (isAbsent u) && not (isAbsent h) && subset u h)
    | Deferrable.Touch.Reads -> same u h

// Whether a late firing that is possible in u is possible in h and does the same there, whatever the others have published.
let private persists (o: Owner) (touch: Deferrable.Touch[]) (u: Value[]) (h: Value[]) =
    let mutable ok = true

    for i in 0 .. o.Group.Places.Length - 1 do
        ok <- ok && kept touch[i] u[i] h[i]

    ok

// Whether the deferred firing u -> u' leads from h to h', whatever the others have published.
//
// Under *dead*, a sweep ends each step. A firing leaves the `fired` of another transition as it is in h, and then that is swept with the
// variables of h'. Its own `fired` is the same in u and h, and what was swept from it in u' is dead in h' too.
let private commuting
    (sweeper: Sweeping.Sweeper)
    (o: Owner)
    (touch: Deferrable.Touch[])
    (u: Value[], u': Value[])
    (h: Value[], h': Value[])
    : bool =
    let mutable ok = persists o touch u h
    let mutable i = 0

    while ok && i < u.Length do
        ok <-
            if i >= o.Group.Places.Length then
                Value.Same(h'[i], union h[i] u'[i])
            elif same u[i] u'[i] && same h[i] h'[i] || same h'[i] u'[i] && same u[i] h[i] then
                true
            else
                touch[i].IsNever && sweeper.Leaves(o.Group.Places[i], h[i], h')

        i <- i + 1

    ok

let private sumByMove (counts: struct (int * int)[]) : struct (int * int)[] =
    counts
    |> Array.groupBy (fun (struct (move, _)) -> move)
    |> Array.map (fun (move, all) -> struct (move, all |> Array.sumBy (fun (struct (_, count)) -> count)))

/// Analyses closures, each once for the same steps. One per thread.
[<Sealed>]
type Analyser(shared: SharedClosures, generator: SuccessorGenerator) =
    let store = shared.Store
    let kept = Dictionary<int, Analysis>()

    let value (o: Owner) (n: int) : Value[] = store.Interner(o.Group.Index).Value n

    // What late firings cannot be put off past, and late moves that others cannot be put off past either.
    let early (t: Closure) (main: Successors[]) (blamed: List<int>) : Early[] =
        let o = shared.Owners[t.Owner]
        let value = value o
        let here = t.States[0]
        let early = List<Early>()
        let known = HashSet<struct (int * int)>()

        // Whether every late firing v -> u can be made after u -> u' as well.
        let first u u' move =
            u <> here
            && t.Edges
               |> Seq.filter (fun (struct (_, after, _)) -> after = u)
               |> Seq.forall (fun (struct (v, _, earlier)) ->
                   persists o o.Touches[move] (value u) (value v)
                   && persists o o.Touches[move] (value v) (value u)
                   && t.Edges
                      |> Seq.exists (fun (struct (from, w, m)) ->
                          from = v
                          && m = move
                          && Array.contains (struct (w, u', earlier)) t.Edges
                          && persists o o.Touches[earlier] (value v) (value w)))

        for struct (u, u', move) in t.Edges do
            let before, after =
                main[Array.IndexOf(t.States, u)], main[Array.IndexOf(t.States, u')]

            generator.GoOn()

            if
                after.Failures.Length > 0
                || int64 before.Changes.Length * int64 after.Changes.Length > mostPairs
                || not (
                    Array.forall (isOnly o.Group) after.Changes
                    && Array.forall (isOnly o.Group) before.Changes
                )
            then
                blamed.Add move
            else
                for c in after.Changes do
                    let h' = c.Numbers[0]

                    let putOff =
                        before.Changes
                        |> Array.exists (fun b ->
                            commuting
                                generator.Sweeper
                                o
                                o.Touches[move]
                                (value u, value u')
                                (value b.Numbers[0], value h'))

                    if not putOff && known.Add(struct (h', u')) then
                        let interner = store.Interner o.Group.Index

                        early.Add
                            {
                                After = u'
                                Late = move
                                First = first u u' move
                                Change = Change([| t.Group |], [| h' |], interner.Hash h' - interner.Hash here, [||])
                            }

        early.ToArray()

    let analyse (closure: Closure) (steps: Successors[]) : Analysis =
        let refused = List<int>()
        let early = early closure steps refused

        {
            Closure = closure
            Steps = steps
            Choices = if steps.Length > 1 then Choices closure.States else null
            Targets =
                steps
                |> Array.collect _.Changes
                |> Array.map (fun c -> c.Numbers[0])
                |> Array.distinct
            Fired = sumByMove (Array.append closure.Fired (Array.tail steps |> Array.collect _.Fired))
            Early = early
            Refused = refused.ToArray()
        }

    let isOf (closure: Closure) (steps: Successors[]) (known: Analysis) : bool =
        let mutable same = obj.ReferenceEquals(known.Closure, closure)

        for i in 0 .. closure.States.Length - 1 do
            same <- same && obj.ReferenceEquals(known.Steps[i], steps[i])

        same

    /// `steps` starts with the successors of each state of the closure. The array is not kept.
    member _.Analyse(closure: Closure, steps: Successors[]) : Analysis =
        let mutable hash = closure.Hash

        for i in 0 .. closure.States.Length - 1 do
            hash <- hash * 1_000_003 + steps[i].Hash

        match kept.TryGetValue hash with
        | true, known when isOf closure steps known -> known
        | _ ->
            if kept.Count = mostKept then
                kept.Clear()

            let found = analyse closure (Array.sub steps 0 closure.States.Length)
            kept[hash] <- found
            found
