/// The matching plans that `mommie generate --explain` prints.
module Mommie.Core.CSharp.Running.Explaining.Entries

open Mommie.Core.Text

/// What limits the number of items that a scan visits, from the tightest limit to none.
[<RequireQualifiedAccess>]
type Extent =
    /// the deployment's roles and constants
    | Fixed
    /// a bound on the node's memory, or the size of a call's argument
    | Bounded
    | MayGrow

[<RequireQualifiedAccess>]
type Kind =
    /// a call, statement or group creates matches
    | Arrival
    | Guard
    /// FOR, or the choice of a quorum
    | Choice
    /// what wakes a match whose search ran to its end
    | Wake
    /// a lookup that finds a fixed number of statements
    | Lookup
    /// a hand-written body, whose cost is unknown
    | HandWritten
    | Scan of Extent * fix: string option

/// One line of a plan.
type Entry =
    {
        Kind: Kind
        Span: Span
        /// the part of the program that it is about
        Source: string
        /// how the node evaluates that
        Method: string
    }

type TransitionPlan =
    {
        Role: string
        Name: string
        Span: Span
        Entries: Entry list
    }

let internal entry (kind: Kind) (span: Span) (source: string) (method: string) : Entry =
    {
        Kind = kind
        Span = span
        Source = source
        Method = method
    }
