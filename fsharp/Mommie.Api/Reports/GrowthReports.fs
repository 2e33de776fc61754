namespace Mommie.Api

/// Whether one thing that a node keeps is bounded.
type GrowthFinding =
    {
        /// the role of the NODE
        Node: string
        /// `record`, `variable` or `transition`
        Kind: string
        Name: string
        Span: SourceSpan
        IsBounded: bool
        /// what the bound rests on, or why there may be none
        Reason: string
        /// null if it is bounded
        Fix: string | null
    }
