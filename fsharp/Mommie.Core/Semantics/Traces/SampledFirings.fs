/// Firings of transitions, each with all that a node needs to repeat it alone.
module Mommie.Core.Semantics.SampledFirings

open Mommie.Core.Text
open Mommie.Core.Semantics.Value

/// The instance in which a firing took place.
type Instance =
    {
        /// for messages, such as `MODEL two`
        Title: string
        /// by role type, the sequence of its members
        Roles: Map<string, Value>
        Constants: Map<string, Value>
    }

/// A result of an EXTERN.
type ExternResult =
    {
        Extern: string
        /// how many stateful calls the body had made; 0 for a PURE one
        CallsBefore: int
        Arguments: Value list
        Result: Value
    }

/// One firing.
type Firing =
    {
        Instance: Instance
        Me: Value
        /// the variables before it
        Variables: Map<string, Value>
        Bindings: Map<string, Value>
        /// the statements that it may read or cite, as `Pool.held` has them
        Held: Value list
        Results: ExternResult list
        /// whether an INIT may follow a restart, and so see STABLE variables
        IsAfterRestart: bool
    }

/// The firings of one body.
type Body =
    {
        Role: string
        /// None for INIT
        Transition: string option
        Firings: Firing list
        /// the branches that none of them takes
        Untaken: (Span * string) list
    }
