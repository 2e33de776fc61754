/// The counters of per-run budgets in TLA+.
module internal Mommie.Core.Tla.Counters

open Mommie.Core.Syntax
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope

/// The key of a budget's variable.
let key (budget: Mommie.Core.Syntax.Tree.RunBudget) : string = (RunBudgets.row budget).Counter

/// The condition that the budget allows another step.
let allows (e: Emission) (budget: Mommie.Core.Syntax.Tree.RunBudget) : Expr =
    Infix("<", Name(stateName e (key budget)), Int(Plan.limitOf e.Plan budget))
