namespace Mommie.Api

open System
open System.Collections.Generic

/// How to prove invariants for every size.
[<Sealed>]
type ProveOptions() =

    static member DefaultTimeLimit = TimeSpan.FromMinutes 10.0

    /// The INVARIANTs to prove, by name. Empty for all of them, and the absence of errors.
    member val Invariants: IReadOnlyList<string> = [||] with get, set

    /// The temporal PROPERTYs to prove, by name. If there are any, only the INVARIANTs in `Invariants` are proved.
    member val Properties: IReadOnlyList<string> = [||] with get, set

    /// Conditions on role sizes and constants that the proofs may assume. See `SourceText.OfAssumption`. `Verifier.Verify` assumes none.
    member val Assume: IReadOnlyList<SourceText> = [||] with get, set

    /// The deployments that have to imply `Assume`. The report has an error for each that does not.
    member val Deployments: IReadOnlyList<SourceText> = [||] with get, set

    /// Whether to derive lemmas. Otherwise only INVARIANTs serve as lemmas.
    member val Infer = true with get, set

    /// The lemma file of an earlier proof. If given, nothing is inferred and no violation is searched for.
    member val StoredLemmas: string | null = null with get, set

    /// The program's proof file. If given, lemmas are inferred only for INVARIANTs that it leaves undecided.
    member val Proof: SourceText | null = null with get, set

    /// `InductionReport.Uses` of an earlier run.
    member val Uses: string = "" with get, set

    /// `InductionReport.Cache` of an earlier run. The certificate is empty if this spares any obligation.
    member val Cache: string = "" with get, set

    /// Check only the obligations of these lemmas, without what they rest on and without a search for violations.
    member val Lemmas: IReadOnlyList<string> = [||] with get, set

    /// With `Lemmas`: only at this transition, or `initially`. Empty for all.
    member val Step: string = "" with get, set

    /// For the solver's random choices, when written lemmas are checked.
    member val Seed: uint32 = 0u with get, set

    /// Whether to look for runs that violate the claims.
    member val Refute: bool = true with get, set

    /// Whether a proof stands although a Byzantine node may be able to cause the overflow that it assumes away.
    member val AcceptOverflow: bool = false with get, set

    /// For the search for all proofs together.
    member val TimeLimit = ProveOptions.DefaultTimeLimit with get, set

    /// 0 for one per processor.
    member val Workers = 0 with get, set

    /// `""` for the solver in process, else `z3`, `cvc5` or the path of a solver.
    member val Solver = "" with get, set

    /// Null unless this is a shard or a merge.
    member val Shards: Shards | null = null with get, set

/// What a verification does beyond its defaults. C# sets the properties in an object initializer.
[<Sealed>]
type VerifyOptions() =

    /// The steps of a random walk at most, where nothing else is said.
    static member DefaultDepth = 100L

    /// The default of `CrossCheckStates`.
    static member DefaultCrossCheckStates = 250_000L

    /// The MODELs to check, by name; empty for all.
    member val Models: IReadOnlyList<string> = [||] with get, set

    /// MODEL items, each of which replaces the like item of every MODEL in `Models`, or of the only MODEL. See `SourceText.OfSet`.
    member val Set: IReadOnlyList<SourceText> = [||] with get, set

    /// A proof file whose lemmas and loop invariants the MODELs check, with the INVARIANTs and instead of what they name.
    member val Lemmas: SourceText | null = null with get, set

    /// The program's proof file, if it is neither checked nor proved. The report then says that it leaves those claims out.
    member val UncheckedProof: SourceText | null = null with get, set

    /// Whether MODELs are checked at all.
    member val CheckModels = true with get, set

    /// The reductions to switch off, by name.
    member val NoReduce: IReadOnlyList<string> = [||] with get, set

    /// Go on after the first violation of a MODEL, so that its whole state space is counted.
    member val ContinueAfterViolation = false with get, set

    /// Take random walks beside a search that gets large. A search that goes on after a violation takes none.
    member val Walks = true with get, set

    /// The distinct states after which a MODEL is undecided; 0 for no bound.
    member val MaxStates = 0L with get, set

    /// The budgets of each MODEL, by name.
    member val Budgets: System.Collections.Generic.IReadOnlyDictionary<string, int64> =
        readOnlyDict [ for b in Mommie.Checking.Budgets.Verify.all -> b.Name, b.Usual ] with get, set

    /// Take so many random walks instead of searching; 0 for none. Nothing is said to hold then.
    member val Simulate = 0L with get, set

    /// Take random walks for this long through each MODEL and each temporal property; zero for no limit.
    member val SimulateFor: System.TimeSpan = System.TimeSpan.Zero with get, set

    /// Make all moves of a walk equally likely. The entries with `walks` in stored manifests were found that way.
    member val UniformWalks: bool = false with get, set

    /// How many walks without a violation to keep, for each MODEL.
    member val Keep: int = 0 with get, set

    /// What the walks choose follows from it.
    member val Seed = 0L with get, set

    /// The steps of a walk at most.
    member val Depth = VerifyOptions.DefaultDepth with get, set

    /// Search depth-first: the run that is shown need not be a shortest one.
    member val DepthFirst = false with get, set

    /// The steps of a run at most in a depth-first search; 0 for no bound.
    member val MaxDepth = 0L with get, set

    /// The threads that search; 0 for one per processor. What is found does not depend on it.
    member val Workers = 0 with get, set

    /// The bytes that a search may take; 0 for most of what there is.
    member val Memory = 0L with get, set

    /// Where to keep the search of the only MODEL asked for; empty for nowhere.
    member val Checkpoint = "" with get, set

    /// The checkpoint to go on from; empty for none.
    member val Resume = "" with get, set

    /// Whether stated gaps leave the program undecided too, and so does what only MODELs outside `Models` may exercise.
    member val Strict = false with get, set

    /// Whether every gap counts as stated. A violation of the wider search still counts.
    member val AcceptGaps: bool = false with get, set

    /// For the searches of all MODELs together, and again for the deployments; zero for no limit.
    member val TimeLimit: TimeSpan = TimeSpan.Zero with get, set

    /// Whether each MODEL that holds is searched again with reductions off.
    member val CrossCheck = false with get, set

    /// The limit on the distinct states of each such search.
    member val CrossCheckStates = VerifyOptions.DefaultCrossCheckStates with get, set

    /// Also prove the invariants for every size; null for no proofs.
    member val Prove: ProveOptions | null = null with get, set

    /// Whether changes of a deployment are tried: what would close a hole, and what is stronger than anything needs.
    member val Advice = true with get, set

    /// `""` for the solver in process, else `z3`, `cvc5` or the path of a solver.
    member val Solver = "" with get, set

    /// Null unless this is a shard or a merge.
    member val Shards: Shards | null = null with get, set

    /// With `Shards`: the MODELs that are one unit each.
    member val Undivided: IReadOnlyList<string> = [||] with get, set

    /// With `Shards`: estimates by MODEL, to balance their loads.
    member val ExpectedStates: IReadOnlyDictionary<string, int64> = Dictionary<string, int64>() with get, set

/// What a plan is made with beyond what the deployment says.
[<Sealed>]
type PlanOptions() =

    /// Numbers of members, by the name of the role's set.
    member val Members: IReadOnlyDictionary<string, int> = Dictionary<string, int>() with get, set

    /// Whether the other roles get the largest size that a MODEL has and at least two members, as far as ASSUME allows.
    member val EnlargesRoles: bool = false with get, set

    /// DURATIONs in microseconds, by name; they count before [Timeouts].
    member val Timeouts: IReadOnlyDictionary<string, int64> = Dictionary<string, int64>() with get, set

    /// Whether a deployment that is not proved gets a plan.
    member val AllowUnproved = false with get, set

    /// Whether nodes send companions for patterns over several types, as under the plans of release 0.5.0. Only an update of such keys sets it.
    member val Companions = false with get, set

    /// Whether the plan is for simulated nodes: their tokens are what a MECHANISM of the deployment describes.
    member val Simulated = false with get, set

    /// `""` for the solver in process, else `z3`, `cvc5` or the path of a solver.
    member val Solver = "" with get, set

/// How far long work has come.
type Progress =
    {
        /// The MODEL or deployment that is worked on.
        What: string
        /// Distinct states found so far, or obligations decided so far; -1 if `What` says everything.
        Done: int64
        /// States that wait to be expanded, or obligations that wait; -1 where nobody knows.
        Left: int64
        /// The depth reached; 0 for obligations.
        Depth: int
        /// Whether `Done` counts obligations, not states.
        Obligations: bool
    }

    /// Progress without counts of states or obligations.
    static member Status(text: string) : Progress =
        {
            What = text
            Done = -1L
            Left = -1L
            Depth = 0
            Obligations = false
        }

/// What an emitter or a formatter made; nothing where the diagnostics have errors.
type EmitReport =
    {
        Files: IReadOnlyList<EmittedFile>
        Diagnostics: IReadOnlyList<Diagnostic>
    }
