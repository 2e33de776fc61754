namespace Mommie.Api

open System.Collections.Generic

/// One line of a transition's matching plan.
type MatchingStep =
    {
        /// `arrival`, `guard`, `choice`, `wake`, `lookup`, `scan` or `hand-written`
        Kind: string
        Span: SourceSpan
        /// the part of the program that it is about
        Source: string
        /// how the node evaluates that
        Method: string
        /// what limits a scan: `fixed`, `bounded` or `may grow`; null for other kinds
        Extent: string | null
        /// a rewrite that avoids a scan; null if none is known
        Fix: string | null
    }

    member this.IsScan: bool = not (isNull this.Extent)

    /// Whether it is a scan whose cost may grow with the node's history.
    member this.MayGrow: bool = this.Extent = "may grow"

/// How generated nodes match and fire one transition.
type MatchingPlan =
    {
        /// the role of the NODE
        Node: string
        Transition: string
        Span: SourceSpan
        Steps: IReadOnlyList<MatchingStep>
    }
