/// Which per-run budgets a MODEL grants (see `RunBudgets`).
module Mommie.Core.Model.Budgets

open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree

/// The limit that the MODEL states, or the default.
let most (model: Model) (budget: RunBudget) : Expr =
    model.Budgets.TryFind budget
    |> Option.defaultValue (Build.at model.Span Types.TInt (IntLiteral (RunBudgets.row budget).Default))

/// Whether the limit is the literal 0. A constant that is 0 still leaves a counter, which never moves.
let isZero (model: Model) (budget: RunBudget) : bool =
    (most model budget).Node = IntLiteral 0L

/// Whether there is a step for the budget to limit. The program's clauses allow restarts; the others come with the MODEL's item.
let applies (program: Program) (model: Model) (budget: RunBudget) : bool =
    match budget with
    | RunBudget.Restarts -> not program.Restarts.IsEmpty
    | RunBudget.Duplicates
    | RunBudget.Losses -> not (isZero model budget)
    | RunBudget.UsedLies ->
        model.Budgets.ContainsKey budget
        && program.Faults |> List.exists _.Kind.IsByzantine

/// Whether the invariants' machine has the budget's step too. A message that is lost lets those behind it pass.
let concernsInvariants (program: Program) (budget: RunBudget) : bool =
    not (RunBudgets.row budget).IsForProperties || not program.Links.IsEmpty

/// The MODEL without its item for the budget.
let without (budget: RunBudget) (model: Model) : Model =
    { model with
        Budgets = model.Budgets.Remove budget
    }
