/// Deadlines in TLA+. `Deadlines.ordered` has made them variables, transitions and shared ghosts, which are translated like any others.
/// This module gives them names and comments that a reader can follow, and says what their fairness depends on.
module internal Mommie.Core.Tla.Clocks

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Scope

/// The shared ghosts that order deadlines, each with the DEADLINEs that it orders.
let orders (e: Emission) : (Variable * Deadlines.Order) list =
    let key (d: Deadline) : string * string = d.Owner, d.DeadlineName

    [
        for ghost, order in List.allPairs e.Program.Clock.Orders (Deadlines.orders e.Program.Clock) do
            if (Deadlines.ghostOf (key order.Later) (key order.Earlier)).Node = Variable ghost.Name then
                ghost, order
    ]

let private nameOf (e: Emission) (d: Deadline) : string =
    e.Names.Global(Key.variable d.Owner d.DeadlineName, d.DeadlineName)

/// The preferred name of an order's variable.
let orderName (e: Emission) (order: Deadlines.Order) : string =
    $"{nameOf e order.Later}_outlasts_{nameOf e order.Earlier}"

/// The comment of an order's variable.
let orderComment (e: Emission) (order: Deadlines.Order) : string =
    $"<<p, q>>: {nameOf e order.Later}[p] cannot pass before {nameOf e order.Earlier}[q]"

/// The comments of a transition's action.
let comments (e: Emission) (role: string) (t: Transition) : string list =
    match t.Passes |> Option.bind (Deadlines.tryFind e.Program role) with
    | None -> t.Doc
    | Some deadline ->
        let waits = orders e |> List.exists (fun (_, order) -> order.Later = deadline)

        [
            $"""The deadline {nameOf e deadline} passes{if waits then ", once all that it outlasts have" else ""}."""
            if e.Plan.Crashes then
                "Time goes on at a crashed node."
        ]

/// If `action` lets a deadline pass: the actions of the NODE's EVERY transitions that may set it again. No others fire infinitely often.
let renewals (e: Emission) (role: string) (action: string) : string list =
    let transitions = (Mommie.Core.Semantics.Plan.nodeOf e.Plan role).Node.Transitions

    let actionOf (t: Transition) : string =
        e.Names.Global(Key.transition role t.Name, t.Name)

    let sets (deadline: string) (t: Transition) : bool =
        Walk.statements t.Body
        |> Seq.choose (Deadlines.setBy e.Program role)
        |> Seq.exists (fun (set, _) -> set.DeadlineName = deadline)

    [
        for deadline in transitions |> List.filter (actionOf >> (=) action) |> List.choose _.Passes do
            for t in transitions do
                if recurs t && sets deadline t then
                    actionOf t
    ]

/// What the module's header says about time.
let preamble (e: Emission) : string list =
    [
        for states in Option.toList e.Program.Clock.States do
            $"There is no clock. A deadline is \"{states.Members.Head}\", or names the duration that it is running with."
        if not e.Program.Clock.Orders.IsEmpty then
            "It outlasts those that were running with a shorter duration when it was set:"

            for assumed in e.Program.Clock.Assumed do
                $"  {assumed.Shorter} < {assumed.Longer}"
    ]
