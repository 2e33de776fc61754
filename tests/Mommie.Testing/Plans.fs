/// The plans of a MODEL's machines, for tests that run one themselves.
module Mommie.Testing.Plans

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.ResolvedModel

/// The machine of the invariants.
let safety (reductions: Set<Plan.Reduction>) (program: Program) (model: Model) : Plan.Plan =
    planOf Check.Invariants reductions program model

/// The machine of a temporal property.
let live (reductions: Set<Plan.Reduction>) (program: Program) (model: Model) (property: Property) : Plan.Plan =
    planOf (Check.Property property) reductions program model

/// The `bound` lines of the invariants.
let bounds (program: Program) (model: Model) : string list =
    let resolved = ResolvedModel(program, model)
    (BoundLines.describe resolved (resolved.Plan(Check.Invariants, Plan.stateReductions)) []).All
