/// The table of per-run budgets, the items `X AT MOST n;` of a MODEL. Parsing, printing, typing, the counters of both machines and of
/// the TLA+, and `bound` lines all read it. Only the step that spends a budget is written for each.
module Mommie.Core.Syntax.RunBudgets

open Mommie.Core.Syntax.Tree

/// What distinguishes one budget from the others.
type Row =
    {
        /// but for LIES, a keyword only at the start of a MODEL's item
        Keyword: string
        /// the limit if the MODEL states none
        Default: int64
        /// whether only the machine of a temporal property has the step
        IsForProperties: bool
        /// what a `bound` line counts, in the singular
        Noun: string
        /// the name of the counter in traces and in TLA+
        Counter: string
        /// the counter's comment in TLA+
        Comment: string
    }

/// The row of a budget.
let row (budget: RunBudget) : Row =
    match budget with
    | RunBudget.Restarts ->
        {
            Keyword = "RESTARTS"
            Default = 1L
            IsForProperties = false
            Noun = "restart"
            Counter = "restarts"
            Comment = "how many restarts there have been"
        }
    | RunBudget.Duplicates ->
        {
            Keyword = "DUPLICATES"
            Default = 0L
            IsForProperties = false
            Noun = "duplicate"
            Counter = "duplicates"
            Comment = "how often an instance has fired again"
        }
    // To an invariant, a loss is just a delay.
    | RunBudget.Losses ->
        {
            Keyword = "LOSSES"
            Default = 0L
            IsForProperties = true
            Noun = "lost statement"
            Counter = "losses"
            Comment = "how many statements have been lost"
        }
    | RunBudget.UsedLies ->
        {
            Keyword = "LIES"
            Default = System.Int64.MaxValue
            IsForProperties = false
            Noun = "lie"
            Counter = "lies"
            Comment = "how many lies honest nodes have used"
        }

/// Every budget, in the order of the counters in a state. A test compares it with the type.
let all: RunBudget list =
    [
        RunBudget.Restarts
        RunBudget.Duplicates
        RunBudget.Losses
        RunBudget.UsedLies
    ]

/// The budget that a keyword introduces.
let tryOfKeyword (word: string) : RunBudget option =
    all |> List.tryFind (fun budget -> (row budget).Keyword = word)

/// The item of a MODEL that sets the budget.
let item (budget: RunBudget) (most: string) : string =
    $"{(row budget).Keyword} AT MOST {most};"
