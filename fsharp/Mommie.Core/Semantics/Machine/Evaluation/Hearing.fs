/// Which Byzantine nodes a trigger hears under `LIES AT MOST` (docs/adr/0094-bounded-lies.md).
module Mommie.Core.Semantics.Hearing

open System.Collections.Generic
open Mommie.Core.Semantics.Value

/// The statements of one record type by one Byzantine principal, given by its number. A firing pays one lie for each that it needs.
[<Struct>]
type Voice = { Issuer: int64; Record: string }

/// One evaluation of a trigger, in which only these voices are heard.
[<Sealed>]
type Hearing(heard: Set<Voice>) =
    let missed = SortedSet<Voice>()

    /// The other voices that the evaluation has asked for. Hearing any further one would not have changed it.
    member _.Missed: Voice seq = missed

    /// Whether the lies of this Byzantine principal and record type are available.
    member _.Hears(issuer: Value, record: string) : bool =
        let voice: Voice =
            {
                Issuer = issuer.Number
                Record = record
            }

        if not (heard.Contains voice) then
            missed.Add voice |> ignore

        heard.Contains voice
