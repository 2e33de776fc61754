/// What a check leaves out, and the budgets that users and tests can set (docs/adr/0089-shortfalls.md).
module Mommie.Checking.Budgets

/// Something that a check has skipped, sampled or stopped early.
type Shortfall =
    {
        /// the budget that ran out, or the rule that excludes it
        Budget: string
        /// a noun phrase that includes the count
        What: string
        Count: int64
        /// an option that leaves out less, or "" if there is none
        Option: string
    }

type Budget = { Name: string; Usual: int64 }

/// The budgets that differ from their usual amounts, by name.
type Amounts = Map<string, int64>

let amount (amounts: Amounts) (budget: Budget) : int64 =
    defaultArg (amounts.TryFind budget.Name) budget.Usual

/// The shortfall of a budget that has run out.
let ranOut (amounts: Amounts) (budget: Budget) (count: int64) (what: string) : Shortfall =
    {
        Budget = budget.Name
        What = what
        Count = count
        Option = $"--budget {budget.Name}={10L * max 1L (amount amounts budget)}"
    }

/// The same for a search that has reached this many states.
let outOfStates (limit: int64) (count: int64) (what: string) : Shortfall =
    {
        Budget = "max-states"
        What = what
        Count = count
        Option = $"--max-states {10L * limit}"
    }

/// "1 event" or "2 events".
let counted (count: int64) (noun: string) : string =
    $"""{count.ToString("N0", System.Globalization.CultureInfo.InvariantCulture)} {noun}{if count = 1L then "" else "s"}"""

/// The budgets of `replay --invariants`, for each claim.
module Replay =
    /// The pairs of two nodes' states to try, for each change of what the claim reads.
    let pairs: Budget = { Name = "pairs"; Usual = 100L }

    /// Likewise, the cuts to try for a claim about more nodes.
    let cuts: Budget = { Name = "cuts"; Usual = 2L }

    /// The false cuts to confirm by a complete search.
    let confirmations: Budget = { Name = "confirmations"; Usual = 20L }

    /// The combinations of the nodes' candidates on which one confirmation evaluates the claim.
    let combinations: Budget =
        {
            Name = "combinations"
            Usual = 10_000L
        }

    let all: Budget list = [ pairs; cuts; confirmations; combinations ]
