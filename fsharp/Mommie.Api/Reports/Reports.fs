namespace Mommie.Api

open System.Collections.Generic

/// The verdict on a whole run, worst first as exit codes see it: error, refuted, undecided, ok.
type Verdict =
    | Ok = 0
    | Undecided = 1
    | Refuted = 2
    | Error = 3

/// The verdict on one MODEL: never "proved", because a finite instance proves nothing about larger ones.
type ModelVerdict =
    | Holds = 0
    | Undecided = 1
    | Violated = 2

/// The verdict on an obligation or a whole deployment.
type ProofVerdict =
    | Proved = 0
    | Undecided = 1
    | Refuted = 2

/// How often a transition fired in the states visited.
type Coverage =
    {
        /// `Replica.Execute`
        Transition: string
        Span: SourceSpan
        Fired: int64
    }

/// A variable that a step changed, before and after as the language writes values.
type Change =
    {
        Node: string
        Variable: string
        Before: string
        After: string
    }

/// A statement of a step.
type StepStatement =
    {
        /// `[r1, {r2}, NOONE] Order(...)`
        Text: string
        /// A Byzantine principal made it up.
        Lie: bool
        Issuer: string
        /// Principals; empty for a lie, which is said to everyone.
        Verifiers: IReadOnlyList<string>
        /// Principals, `ANYONE` for the top.
        Auditors: IReadOnlyList<string>
        /// The record with its type, as the language writes it.
        Value: string
        /// Used by a node that is no intended verifier of it, only an auditor.
        Audited: bool
    }

/// One step of a run that violates a property.
type TraceStep =
    {
        /// From 1; 0 is the initial state.
        Number: int
        /// The principal that took the step; empty for the initial state.
        Node: string
        /// The transition; empty for the initial state.
        Transition: string
        Span: SourceSpan
        /// What the trigger bound; of step 0 what was chosen before the first step (who lies, say).
        Bindings: IReadOnlyList<NamedValue>
        /// What the trigger relied on, lies marked.
        Used: IReadOnlyList<StepStatement>
        /// What EXTERN functions answered: the call and its value.
        Answers: IReadOnlyList<NamedValue>
        Changes: IReadOnlyList<Change>
        Published: IReadOnlyList<StepStatement>
        /// Outputs to the application: the name and the arguments.
        Emitted: IReadOnlyList<NamedValue>
    }

/// A step of a `Story`.
type StoryStep =
    {
        Step: TraceStep
        /// The names that ON and FOR bind; empty if only the trace is at hand.
        Chosen: IReadOnlyList<string>
        /// The statements behind its KNOWNs, other than those that its trigger uses.
        Known: IReadOnlyList<StepStatement>
        /// Its changes in words: `0 -> 1`, `adds 3`.
        Changes: IReadOnlyList<NamedValue>
        /// The digests that first occur here: `#1`, and what it stands for.
        Digests: IReadOnlyList<NamedValue>
    }

/// A part of a variable's last value that breaks the claim.
type MarkedPart =
    {
        Node: string
        Variable: string
        Text: string
    }

/// A call of a LINEARIZABLE, as an interval of steps.
type StoryCall =
    {
        Node: string
        /// The INPUT with its arguments.
        Call: string
        /// The answer, or why there is none.
        Outcome: string
        /// The step that makes the call.
        First: int
        /// The step that answers it; -1 if none does.
        Last: int
        /// Whether no order of the calls explains its answer.
        IsUnexplained: bool
    }

/// A run as people read it: digests have short names, and derived records are hidden.
type Story =
    {
        /// What failed, in which MODEL, and after how many steps.
        Headline: string
        /// Labelled lines: the cause, the values that it names, and what never happens.
        Cause: IReadOnlyList<NamedValue>
        /// The whole formula of a violated invariant; empty for other claims.
        Formula: string
        /// The MODEL's constants: `f = 1`.
        Constants: IReadOnlyList<string>
        /// From the start, up to the step that decides the claim.
        Steps: IReadOnlyList<StoryStep>
        /// As `Violation.Cycle`.
        Cycle: int
        /// The record types that occur, with the names of their fields.
        Records: IReadOnlyList<string>
        /// The variables that the claim reads.
        Reads: IReadOnlyList<string>
        /// What the claim reads in the last state: `s1.log =` and a value, or `s1 has published` and records.
        State: IReadOnlyList<NamedValue>
        Marks: IReadOnlyList<MarkedPart>
        /// The history, if the claim is a LINEARIZABLE.
        Calls: IReadOnlyList<StoryCall>
    }

/// How a property failed.
type Violation =
    {
        /// The diagnostic's code: a false invariant, a failed ASSERT, an evaluation error.
        Code: string
        /// The violation as every format shows it, with the fix for an evaluation error.
        Diagnostic: Diagnostic
        /// The invariant, or the transition that failed.
        Property: string
        /// The conjunct of the property that is false, as written; the whole of it when it is no conjunction.
        Conjunct: string
        /// Where the conjunct stands.
        Span: SourceSpan
        /// What makes it false: the values of quantified variables and of the variables read.
        Values: IReadOnlyList<NamedValue>
        /// What is wrong, as a sentence: "Agreement is false", "the map has no key r1".
        Message: string
        Trace: IReadOnlyList<TraceStep>
        /// False if TLC has not printed the run. `Trace` then has no steps.
        IsRunKnown: bool
        /// How many steps lead to the cycle of a run without end; -1 of a run that ends.
        Cycle: int
        /// The text of the trace file (docs/internals/trace-format.md); empty where the run is not known.
        Recorded: string
        /// The program's own file, which the spans of other files are told apart from.
        ProgramFile: string
        Story: System.Lazy<Story>
    }

    /// The number of steps that lead to the violation; the initial state is not a step.
    member v.TraceLength =
        let n = v.Trace.Count in if n > 0 && v.Trace.[0].Number = 0 then n - 1 else n

/// A principal of a run.
type Lane =
    {
        /// The role type that runs its NODE.
        Role: string
        Name: string
        Liar: bool
    }

/// A trace read from a file; nothing but diagnostics where the file cannot be read.
type TraceReport =
    {
        /// The trace file.
        File: string
        Diagnostics: IReadOnlyList<Diagnostic>
        /// The name after PROGRAM.
        ProgramName: string
        /// The program's file, as it was named when the trace was written.
        ProgramFile: string
        /// The SHA-256 of the program's text, in hexadecimal.
        ProgramHash: string
        Model: string
        /// The items that `--set` has put into the MODEL; empty if it is as written.
        ModelChanges: string
        /// In the order of the MODEL.
        Lanes: IReadOnlyList<Lane>
        /// What the run violates; of a run that is said to violate nothing, `Property` is empty.
        Violation: Violation
    }

/// A way through an IF, or into a FOREACH, that no random walk took.
type UntakenBranch =
    {
        /// `Role.Transition`, or `Role.INIT`.
        Transition: string
        /// Such as "the branch for TRUE".
        Branch: string
        /// The condition, or the collection.
        Span: SourceSpan
    }

/// What random walks came to.
type Simulation =
    {
        /// The walks asked for.
        Walks: int64
        /// The walks made: all, or those up to a violation.
        Made: int64
        Seed: int64
        /// The steps of a walk at most.
        Depth: int64
        /// The walks that ended because no step changes the state.
        Ended: int64
        /// The walks that ended because their draws found no step, although there may be one.
        Undrawn: int64
        /// The walks that ended where every step that changes the state leads out of BOUND.
        OutsideBound: int64
        /// The walks that ended because they were as long as allowed.
        CutShort: int64
        /// The walks that began in a state of an earlier one, and ended after a few steps.
        Brief: int64
        /// There may be more distinct states than were counted.
        Uncounted: bool
        /// The steps of the violating walk as it was found, before steps were left out; -1 where there is none.
        Found: int64
        /// The branches that the walks reached but never took; empty after a violation.
        Untaken: IReadOnlyList<UntakenBranch>
        /// The runs that `VerifyOptions.Keep` asks for. Their `Property` is empty.
        Kept: IReadOnlyList<Violation>
    }

/// A restriction that a line of the program widens.
type Limit =
    {
        /// The restriction, as `ModelReport.Restrictions` has it.
        Text: string
        /// The line, with `n` for a number: `SEQ AT MOST n;`
        Widen: string
    }

/// A part of the state that makes a MODEL large.
type StateComponent =
    {
        /// `variable`, `calls`, `firings`, `known`, `history`, `published` or `results`.
        Kind: string
        Name: string
        /// The distinct values that it was seen to take at one principal.
        Values: int64
    }

/// A MODEL item that should shrink a search.
type ModelSuggestion =
    {
        Line: string
        /// Whether it takes the place of the MODEL's items of the same kind and name.
        Replaces: bool
    }

/// How a search of the cross-check ended.
type CrossCheckOutcome =
    /// It visited every state and found no violation.
    | Exhausted = 0
    /// It found no violation before it stopped.
    | Incomplete = 1
    | Violated = 2

/// One search with reductions off.
type CrossCheckSearch =
    {
        /// The temporal property; null for the invariants, ASSERTs and evaluation errors.
        Property: string | null
        /// The reductions that were off, by name.
        Off: IReadOnlyList<string>
        Outcome: CrossCheckOutcome
        /// Why it is incomplete; null otherwise.
        Reason: string | null
        DistinctStates: int64
        /// Null for a temporal property.
        Depth: System.Nullable<int>
    }

/// How far the cross-check of a MODEL got.
type CrossCheckReport =
    {
        /// The limit on the distinct states of each search.
        MaxStates: int64
        /// Whether everything that the MODEL checks was confirmed with all reductions off.
        Exhausted: bool
        /// Empty if the first search left no *holds* to confirm.
        Searches: IReadOnlyList<CrossCheckSearch>
    }

/// What is known of a REACHABLE in one MODEL.
type ReachVerdict =
    | Reached = 0
    | Unreachable = 1
    | Undecided = 2

/// The search for one REACHABLE or SCENARIO in a MODEL. A SCENARIO is reached if some run matches it.
type ReachReport =
    {
        Name: string
        Verdict: ReachVerdict
        /// The verdict at its place in the program.
        Diagnostic: Diagnostic
        /// A run that reaches it; null if none was found.
        Witness: Violation | null
        IsScenario: bool
        /// Of a SCENARIO without a match: the run that matches the most steps; null otherwise.
        Prefix: Violation | null
    }

/// What was found out about one MODEL.
type ModelReport =
    {
        Name: string
        Span: SourceSpan
        /// The items that `--set` has put into the MODEL, on one line; empty if it is as written.
        ModelChanges: string
        /// The MODEL's declaration after these changes; empty if there are none.
        ChangedText: string
        Verdict: ModelVerdict
        /// The invariants and properties that were checked.
        Checked: IReadOnlyList<string>
        /// `breadth-first`, `depth-first` or `simulation`.
        Search: string
        /// The steps of a run at most in a depth-first search; 0 for no bound.
        MaxDepth: int64
        /// `search`, or `walk` where a random walk beside the search found the violation: its run need not be a shortest one.
        FoundBy: string
        /// What random walks came to; null where the MODEL was searched.
        Simulation: Simulation | null
        DistinctStates: int64
        /// Duplicates included; of a simulation, the states that the walks passed through.
        GeneratedStates: int64
        /// The states of the liveness search that violated a property, or left it undecided; 0 if there is none.
        LivenessStates: int64
        Depth: int
        Seconds: float
        /// The reductions in force, by the names that `--no-reduce` takes.
        Reductions: IReadOnlyList<string>
        /// What the MODEL and the tool's bounds leave out, in words.
        Restrictions: IReadOnlyList<string>
        /// Those of the restrictions that a short report leaves out.
        Remarks: IReadOnlyList<string>
        /// What a budget has cut from the search, or from the searches for warnings.
        LeftOut: IReadOnlyList<Shortfall>
        /// Whether the program allows Byzantine nodes.
        HasByzantine: bool
        /// Those of the restrictions that a line of the program widens.
        Limits: IReadOnlyList<Limit>
        /// Those of the limits that the tool has chosen, in a few words each, as wide as they were searched.
        ChosenBounds: IReadOnlyList<string>
        /// The items that its violation needs beyond the default bounds, on one line; empty if there are none.
        Widened: string
        /// Whether it is undecided only because of a gap that the program does not state.
        HasGap: bool
        /// Whether an EXPECT line states its violation.
        IsViolationExpected: bool
        Coverage: IReadOnlyList<Coverage>
        /// Why it is undecided; null where it is not.
        Reason: string | null
        /// If the search stopped early: the components with the most values, largest first.
        Largest: IReadOnlyList<StateComponent>
        /// If the search stopped early: alternative ways to shrink it.
        Suggestions: IReadOnlyList<ModelSuggestion>
        /// The chance that the search took two different states for one.
        CollisionProbability: float
        /// If the MODEL holds: what it does not exercise, as `VerifyReport.Vacuous` names it. Transitions are in `Coverage`.
        Vacuous: IReadOnlyList<string>
        /// Null unless a cross-check was requested.
        CrossCheck: CrossCheckReport | null
        /// Its SCENARIOs and, unless it is violated, the REACHABLEs that it checks.
        Reachable: IReadOnlyList<ReachReport>
        /// The first violation; null where there is none.
        Violated: Violation | null
    }

/// Something that the proof of a deployment takes on trust.
type Assumption =
    {
        Text: string
        /// Whether the user has to make it true, by how the cluster is operated.
        IsUsers: bool
        /// The mechanism or hash function, if it is a standard cryptographic assumption; null otherwise.
        Primitive: string | null
    }

/// A message that is sent in an attack.
type AttackMessage =
    {
        /// The step of the attack that tells of it, from 1.
        Step: int
        /// A principal, or `the network`.
        From: string
        To: string
        /// What it reads, or what is said of it.
        Text: string
        /// Of a forged message and of a lie: in whose name it is sent; empty of an honest one.
        InNameOf: string
    }

/// One claim about a deployment and what became of it.
type ObligationReport =
    {
        /// Short and stable: names the obligation in manifests and the file below proofs/.
        Id: string
        /// `COVER`, `AUTHENTIC`, ...
        Code: string
        /// The diagnostic's code that says it is refuted.
        Diagnostic: string
        /// The PUBLISH that owes it, in words: `Replica.Execute: Reply`.
        Site: string
        SiteSpan: SourceSpan
        /// The line of the deployment it is about; line 0 where no line exists (COVER).
        Line: SourceSpan
        /// The line as the tool writes it; empty where there is none.
        LineText: string
        Verdict: ProofVerdict
        /// What is claimed, in a sentence.
        Claim: string
        /// Why it is refuted or undecided, in a sentence; empty when proved.
        Reason: string
        /// Lines of the deployment that the proof used.
        CoreLines: IReadOnlyList<int>
        /// Names of the guards that the proof used.
        Core: IReadOnlyList<string>
        Assumes: IReadOnlyList<string>
        /// The attack, one step each; empty when proved.
        Attack: IReadOnlyList<string>
        /// How to mend it; null where nothing is known.
        Mend: string | null
        /// The change of the deployment that was tried and closes it; none where none was found. At most one.
        Fixes: IReadOnlyList<TextFix>
        /// The premises contradict each other: the proof says nothing.
        Vacuous: bool
        /// The SMT-LIB2 text that the solver was given; empty for obligations decided without a solver.
        Smt: string
        Solver: string
        /// The messages of the attack, in order.
        Messages: IReadOnlyList<AttackMessage>
        /// All lines and assumptions that a proof may use. `Smt` may be another obligation's, and name that one's.
        Premises: IReadOnlyList<string>
        /// `Assumes`, as reports word them.
        Assumptions: IReadOnlyList<Assumption>
    }

/// A PROPERTY, and a MODEL that checks it.
type UntilCheck =
    {
        Property: string
        Model: string
        /// By INPUT: how many calls the MODEL allows at all nodes together; null if that is not known.
        Calls: IReadOnlyList<KeyValuePair<string, System.Nullable<int64>>>
        /// The MODEL's verdict; null if this run did not check it.
        Verdict: System.Nullable<ModelVerdict>
    }

/// What a [Dissemination] line relies on, which ends delivery at UNTIL.
type UntilReport =
    {
        Line: SourceSpan
        LineText: string
        /// The record types whose delivery it may end.
        Records: IReadOnlyList<string>
        Checks: IReadOnlyList<UntilCheck>
        /// Whether the checks that did not fail in this run allow a second call for each PUBLISH.
        CoversSecondCall: bool
    }

/// What was found out about one deployment.
type DeploymentReport =
    {
        File: string
        /// The name in its header; the file's name without extension where it has none.
        Name: string
        Verdict: ProofVerdict
        Seconds: float
        Obligations: IReadOnlyList<ObligationReport>
        /// The lines that end delivery at UNTIL; only `verify` lists them.
        Until: IReadOnlyList<UntilReport>
        /// The files that prove it, for a directory of its own: one SMT-LIB2 file per distinct obligation, and obligations.json.
        Certificate: IReadOnlyList<EmittedFile>
    }
