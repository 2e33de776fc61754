/// Lets the temporal properties of a MODEL share a machine, with its memos and graphs.
module internal Mommie.Checking.Liveness.Sharing

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.Start
open Mommie.Checking.Liveness.Explorer

let private haveSameFairness (a: Property) (b: Property) : bool =
    set a.Fair = set b.Fair && set a.Timely = set b.Timely

/// A machine reads nothing of its property but FAIR and EVENTUALLY TIMELY. Whatever else the formula affects, such as the OUTPUTs that are
/// recorded, is in the rest of the plan.
let private haveSameMachine (a: Plan) (b: Plan) : bool =
    haveSameFairness a.Live.Value.Property b.Live.Value.Property
    && a =
        { b with
            Live =
                b.Live
                |> Option.map (fun live ->
                    { live with
                        Property = a.Live.Value.Property
                    })
            Temporal = a.Temporal
            LieLog = a.LieLog
        }

/// The explorers that a later search may use.
[<Sealed>]
type Explorers() =
    let kept = List<Explorer>()

    /// Runs a search with an explorer of this machine or an equal one. A search that raises an exception takes the explorer with it.
    member _.With(started: Started, search: Explorer -> 'a) : 'a =
        let explorer =
            match kept.FindIndex(fun other -> haveSameMachine other.Started.World.Plan started.World.Plan) with
            | -1 -> Explorer started
            | index ->
                let found = kept[index]
                kept.RemoveAt index
                found.Started.World.Left <- started.World.Left
                found.Started.World.Interrupt <- started.World.Interrupt
                found

        let result = search explorer
        kept.Add explorer
        result

    /// Drops those that none of these properties can use.
    member _.KeepFor(properties: Property list) : unit =
        let isUseless (explorer: Explorer) : bool =
            not (List.exists (haveSameFairness explorer.Started.World.Plan.Live.Value.Property) properties)

        kept.RemoveAll isUseless |> ignore
