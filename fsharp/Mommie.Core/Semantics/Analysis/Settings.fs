/// The values of a MODEL's items. `ResolvedModel` computes them, and every machine reads them from its plan.
module Mommie.Core.Semantics.Settings

open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree
open Mommie.Core.Semantics.Value

/// The placements of faults, as the Byzantine principals and those that may crash; or why FAULTY is not among them.
type Placements = Result<(Value * Value) list, Diagnostic>

/// What all checks of a MODEL share.
type Settings =
    {
        Constants: Map<string, Value>
        /// the integers of Byzantine nodes, inputs and EXTERNs
        Ints: Value[]
        /// SEQ AT MOST, if the MODEL states it
        StatedLongest: int option
        /// DEPTH, if the MODEL states it
        StatedDeepest: int option
        /// the limit of every per-run budget
        Budgets: Map<RunBudget, int64>
        /// for a machine without crashes. A cluster has too many to list, and never asks; forcing them may raise `TooLarge`.
        Placements: Lazy<Placements>
        /// for a machine with crashes
        CrashPlacements: Lazy<Placements>
    }

/// Nothing evaluated yet.
let blank: Settings =
    {
        Constants = Map.empty
        Ints = [||]
        StatedLongest = None
        StatedDeepest = None
        Budgets = Map [ for budget in RunBudgets.all -> budget, (RunBudgets.row budget).Default ]
        Placements = lazy Ok []
        CrashPlacements = lazy Ok []
    }

/// A limit on the values that Byzantine nodes, inputs and EXTERNs supply.
type Size =
    {
        Most: int
        /// if the default was lowered: what would have too many values otherwise
        Crowded: string option
    }

/// The limits whose defaults depend on what a check has to enumerate.
type Sizes =
    {
        /// the members of a sequence
        Longest: Size
        /// the records inside one of the same type
        Deepest: Size
    }

/// Both limits at 1.
let small: Sizes =
    {
        Longest = { Most = 1; Crowded = None }
        Deepest = { Most = 1; Crowded = None }
    }

/// What the lowering of a MODEL needs to know about its Byzantine nodes.
type Adversary =
    {
        Integers: int
        Strings: int
        /// how many lies a node may build on before it stops giving away unpublished digests and tested results (see `Learning`)
        MostLies: int
    }

/// The adversary of a MODEL with these settings and so many strings.
let adversary (settings: Settings) (strings: int) : Adversary =
    {
        Integers = settings.Ints.Length
        Strings = strings
        // No default of DEPTH exceeds 2, so stating the default changes nothing.
        MostLies = Option.fold max 2 settings.StatedDeepest
    }
