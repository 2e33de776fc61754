/// What a firing costs under `LIES AT MOST` (docs/adr/0094-bounded-lies.md).
module internal Mommie.Core.Semantics.LieBudget

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Hearing
open Mommie.Core.Semantics.Trigger
open Mommie.Core.Semantics.Firing

/// Charges the firings and INITs of one machine. Without the budget, it passes them on unchanged.
[<Sealed>]
type LieBudget(firing: Firing) =
    let ctx: Context = firing.Context

    let counter: Counter =
        ctx.World.Counters.Of Mommie.Core.Syntax.Tree.RunBudget.UsedLies

    // A step that costs nothing does not read the counter, so the checker memoises it for every count.
    let affords (state: View) (cost: int) : bool =
        cost = 0 || state[counter.At].Number + int64 cost <= counter.Most

    let pay (state: View) (cost: int) (next: View) : unit =
        if cost > 0 then
            next[counter.At] <- ofInt (state[counter.At].Number + int64 cost)

    /// The lies of the intake that the node did not hold before, in any form.
    let takenIn (instance: Instance) (state: View) : int =
        let lies (held: Value) : Value[] =
            held.Items
            |> Array.filter (Pool.issuer >> state.IsByzantine)
            |> Array.map (fun h -> tuple [| Pool.issuer h; Pool.record h |])

        Array.zip ctx.Held instance.Known
        |> Array.sumBy (fun (held, place) -> (Array.except (lies state[place]) (lies held)).Length)

    /// All that the body can see of the current match: the values of the trigger's names, and what the node then holds.
    let current (t: Trigger) : Value =
        let values =
            [|
                for b in triggerBinders t.Plan.Transition -> ctx.Frame[t.Scope.Slot b.Name]
            |]

        tuple (Array.append values ctx.Held)

    let within (hearing: Hearing voption) (action: unit -> 'a) : 'a =
        let outer = ctx.Hearing
        ctx.Hearing <- hearing

        try
            action ()
        finally
            ctx.Hearing <- outer

    /// Matches the trigger with no voice, then with each single one, and so on. A match is fired only where it first appears.
    let cheapestFirst
        (instance: Instance, state: View, t: Trigger, hold: Value[] -> Value[])
        (fire: (View -> unit) -> bool)
        : unit =
        let cheapest = Dictionary<Value, int>()
        let mutable cost = takenIn instance state
        let mutable choices: Set<Voice> list = [ Set.empty ]
        let isEnough = ref false

        let fireAt (price: int) (remember: View -> unit) : bool =
            let key = current t

            if cheapest.TryAdd(key, price) || cheapest[key] = price then
                let prepare (next: View) : unit =
                    remember next
                    pay state price next

                // A RETIRE covers every lie that is available.
                isEnough.Value <- within ValueNone (fun () -> fire prepare)

            isEnough.Value

        /// Returns the choices with one more voice that could give other matches.
        let matchWith (price: int) (heard: Set<Voice>) : Set<Voice> list =
            let hearing = Hearing heard

            if not isEnough.Value then
                within (ValueSome hearing) (fun () -> firing.Matches(instance, state, t, hold, fireAt price))

            [ for voice in hearing.Missed -> heard.Add voice ]

        while not (choices.IsEmpty || isEnough.Value) && affords state cost do
            choices <- choices |> List.collect (matchWith cost) |> List.distinct
            cost <- cost + 1

    /// `Firing.Matches`, for the matches that the run can afford with the current intake. What `fire` is given also pays for the match.
    member _.Matches
        (instance: Instance, state: View, t: Trigger, hold: Value[] -> Value[], fire: (View -> unit) -> bool)
        : unit =
        if counter.IsPresent then
            cheapestFirst (instance, state, t, hold) fire
        else
            firing.Matches(instance, state, t, hold, fire)

    /// `Firing.Initialise`, if the run can afford the current intake.
    member _.Initialise
        (instance: Instance, state: View, keeps: int -> bool, visit: View -> Failure option -> unit)
        : unit =
        let cost = if counter.IsPresent then takenIn instance state else 0

        let paying (next: View) (failure: Failure option) : unit =
            if failure.IsNone then
                pay state cost next

            visit next failure

        if affords state cost then
            firing.Initialise(instance, state, keeps, paying)
