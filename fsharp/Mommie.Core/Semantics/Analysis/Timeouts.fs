/// A MODEL's TIMELY line, which restricts when timeouts expire in the machine for a temporal property (docs/internals/semantics.md, Timeouts).
module Mommie.Core.Semantics.Timeouts

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan

/// Whether the transition has to wait until the system is idle.
let isTimely (plan: Plan) (t: Transition) : bool =
    match plan.Live, plan.Model.Timely, t.Delay with
    | Some _, Some timely, Some delay -> List.contains delay.Duration timely.Durations
    | _ -> false

/// Whether the system is busy while the transition is due. EVERY never counts, or it could hold off the timeouts forever.
let isWork (plan: Plan) (t: Transition) : bool = not (isTimely plan t || isPeriodic t)

/// Whether the component `early` is present.
let allowsEarly (plan: Plan) : bool =
    plan.Live.IsSome
    && plan.Model.Timely |> Option.exists (fun timely -> timely.Except > 0L)

/// The restriction, if the MODEL has one, as a sentence for reports.
let describe (model: Model) : string list =
    [
        for timely in Option.toList model.Timely do
            let durations = String.concat ", " timely.Durations

            let except =
                match timely.Except with
                | 0L -> ""
                | 1L -> ", except for 1 early timeout"
                | n -> $", except for {n} early timeouts"

            $"TIMELY: for PROPERTYs, {durations} can expire only when nothing else is due{except}"
    ]
