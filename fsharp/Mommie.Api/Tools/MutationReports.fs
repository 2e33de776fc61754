namespace Mommie.Api

open System
open System.Collections.Generic
open System.Threading

/// What the MODELs make of a mutant.
type MutantResult =
    /// A claim is violated, an ASSERT fails, or a REACHABLE or SCENARIO is no longer reached.
    | Caught = 0
    /// A step is undefined, so the claims themselves were not put to the test.
    | EvaluationError = 1
    /// Every MODEL was exhausted.
    | Survived = 2
    /// A limit was reached.
    | Undecided = 3
    /// `verify` would refuse the mutant.
    | Skipped = 4

/// What the prover makes of a survivor.
type MutantProof =
    {
        Verdict: ProofVerdict
        /// The claim that it refutes; empty otherwise.
        Refutes: string
        /// The program's own MODEL that catches the mutant, if that was not among those chosen; empty otherwise.
        Model: string
        /// The text of a new MODEL that catches the mutant; empty otherwise.
        ModelText: string
    }

/// One planted bug.
type MutantReport =
    {
        Name: string
        Kind: string
        Description: string
        Span: SourceSpan
        /// The lines that it changes.
        Before: IReadOnlyList<string>
        After: IReadOnlyList<string>
        Result: MutantResult
        /// The MODEL that caught it, or left it undecided; otherwise empty.
        Model: string
        /// The claim that caught it, or why it is undecided or skipped; otherwise empty.
        Reason: string
        /// The limit that has left it undecided, `time-limit` or `max-states`; otherwise empty.
        Limit: string
        /// Null unless the prover was asked.
        Proof: MutantProof | null
    }

/// What `mutate` found.
type MutationReport =
    {
        ProgramName: string
        /// Refuted if a mutant survives.
        Verdict: Verdict
        /// Why no mutant was tried.
        Diagnostics: IReadOnlyList<Diagnostic>
        /// In the order in which they are tried.
        Models: IReadOnlyList<string>
        Mutants: IReadOnlyList<MutantReport>
        LeftOut: IReadOnlyList<Shortfall>
        /// A warning for each mutant that survived or is undecided.
        Findings: IReadOnlyList<Diagnostic>
    }

[<Sealed>]
type MutateOptions() =
    /// Without `MaxStates`, a mutant's search stops at this many times the original's states, but not before `FewestStates`.
    static member StatesFactor: int64 = 20L
    static member FewestStates: int64 = 1_000_000L

    /// Without `TimeLimit`, a mutant gets this many times the original's time, but at least `ShortestTime`.
    static member TimeFactor: float = 50.0
    static member ShortestTime: TimeSpan = TimeSpan.FromSeconds 60.0
    static member DefaultProofTime: TimeSpan = TimeSpan.FromSeconds 30.0

    /// The MODELs to use; empty for all.
    member val Models: IReadOnlyList<string> = [||] with get, set

    /// The mutants to try, each by its name or by leading parts of it; empty for all.
    member val Only: IReadOnlyList<string> = [||] with get, set

    /// The most distinct states of one search of a mutant; 0 for the default.
    member val MaxStates: int64 = 0L with get, set

    /// The time that all mutants share.
    member val TimeLimit: TimeSpan = Timeout.InfiniteTimeSpan with get, set

    /// 0 for one per processor.
    member val Workers: int = 0 with get, set

    /// Whether survivors go to the prover.
    member val Prove: bool = false with get, set

    /// The prover's time for each.
    member val ProofTime: TimeSpan = MutateOptions.DefaultProofTime with get, set

    /// Null unless this is a shard or a merge.
    member val Shards: Shards | null = null with get, set
