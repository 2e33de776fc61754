namespace Mommie.Api

/// Something that a check has skipped, sampled or stopped early.
type Shortfall =
    {
        /// The budget that ran out, or the rule that excludes it.
        Budget: string
        /// A noun phrase that includes the count.
        What: string
        Count: int64
        /// An option that leaves out less; empty if there is none.
        Option: string
    }

module internal Shortfalls =
    let convert (found: Mommie.Checking.Budgets.Shortfall list) : Shortfall[] =
        [|
            for s in found ->
                {
                    Budget = s.Budget
                    What = s.What
                    Count = s.Count
                    Option = s.Option
                }
        |]

    /// For a command whose report has only diagnostics.
    let remark (span: Mommie.Core.Text.Span) (what: string) (fix: string) : Mommie.Core.Text.Diagnostic =
        Mommie.Core.Text.Diagnostic.info "MOM4114" span $"left out: {what}"
        |> Mommie.Core.Text.Diagnostic.withMend fix
