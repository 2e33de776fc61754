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

/// The same for lies that the limit on accepted lies has withheld.
let withheldLies (limit: int) : Shortfall =
    {
        Budget = "accepted-lies"
        What =
            $"lies with a digest or result that a node tests for after {limit} lies, or replies that a lie could cause"
        Count = 1L
        Option = $"DEPTH {limit + 1} in the MODEL"
    }

/// "1 event" or "2 events".
let counted (count: int64) (noun: string) : string =
    $"""{count.ToString("N0", System.Globalization.CultureInfo.InvariantCulture)} {noun}{if count = 1L then "" else "s"}"""

/// The budgets of `replay`, for each claim.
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

/// The budgets of `verify`, for each MODEL.
module Verify =
    /// The effort of each search for a warning, in percent of the usual.
    let warnings: Budget = { Name = "warnings"; Usual = 100L }

    /// The states that the search beyond unwritten bounds may always take.
    let wider: Budget = { Name = "wider"; Usual = 50_000L }

    /// If that one is too large: the states of each search with a few more integers.
    let integers: Budget = { Name = "integers"; Usual = 2_000L }

    let all: Budget list = [ warnings; wider; integers ]

/// The budget of `emit-asserts --tests`: the effort of its walks and searches, in percent of the usual.
let sampling: Budget = { Name = "sampling"; Usual = 100L }

/// What the searches for one MODEL's warnings may take, and which of them needed more.
[<Sealed>]
type Allowance(amounts: Amounts) =
    let codes =
        System.Collections.Generic.SortedSet<string>(System.StringComparer.Ordinal)

    member _.Of(usual: int64) : int64 =
        usual * amount amounts Verify.warnings / Verify.warnings.Usual

    /// The search for the warning with this code has not covered the MODEL.
    member _.RanOut(code: string) : unit = codes.Add code |> ignore

    member _.Shortfalls: Shortfall list =
        [
            if codes.Count > 0 then
                $"""a part of the search for {counted codes.Count "warning"}: {String.concat ", " codes}"""
                |> ranOut amounts Verify.warnings codes.Count
        ]
