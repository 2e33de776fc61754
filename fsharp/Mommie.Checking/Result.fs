/// What checking a MODEL is asked for and what it answers.
module Mommie.Checking.Result

open System.Threading
open Mommie.Core.Text
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.Trace

/// How far a run of the checker has come.
type Progress =
    {
        Model: string
        /// which of the MODEL's searches this counts, such as `invariants` or `PROPERTY Ends`
        Search: string
        /// distinct states found so far
        Distinct: int64
        /// states generated so far, duplicates included
        Generated: int64
        /// the depth that is being explored
        Depth: int
        /// states waiting to be explored
        Waiting: int64
    }

/// Runs taken at random.
type Walks =
    {
        /// how many
        Count: int64
        /// what is chosen in a walk follows from this and the number of the walk
        Seed: int64
        /// the steps of a walk at most
        Depth: int
        /// when to stop, if fewer than `Count` have been taken by then
        Time: System.TimeSpan option
        /// whether all moves are equally likely, without feedback: stored gates rely on those walks
        IsUniform: bool
        /// how many walks to keep, if none has a violation
        Keep: int
    }

/// So many walks of the usual scheduler.
let walksOf (count: int64) (seed: int64) (depth: int) : Walks =
    {
        Count = count
        Seed = seed
        Depth = depth
        Time = None
        IsUniform = false
        Keep = 0
    }

/// In what order states are visited, and which.
[<RequireQualifiedAccess>]
type Manner =
    /// all, level by level: the run to a violation is a shortest one
    | BreadthFirst
    /// all that runs of so many steps at most reach; the state found last is gone on from first
    | DepthFirst of most: int option
    /// those on random walks: never a reason to say that something holds
    | Simulation of Walks

/// How to check.
type Options =
    {
        /// the reductions switched on; `Plan.allReductions` by default
        Reductions: Set<Reduction>
        /// give up (Undecided) when this many distinct states have been found
        MaxStates: int64 option
        /// with one worker, cancel a search once it has tried this many matches and lies
        MaxEffort: int64
        /// what each memoised successor of a safety search counts towards `MaxEffort`, which then also bounds its memory
        SuccessorEffort: int64
        /// of `Budgets.Verify`
        Amounts: Budgets.Amounts
        /// stop a breadth-first safety search at this depth
        MaxDepth: int
        Manner: Manner
        /// the number of a simulation's first walk
        FirstWalk: int64
        /// explore everything even after a violation (then counts are comparable with `TLC -continue`); the first violation is reported
        ContinueAfterViolation: bool
        /// look only for false invariants, failed ASSERTs and evaluation errors: no temporal property is searched, and no advice is given
        SafetyOnly: bool
        /// take random walks beside a search that gets large, unless it counts all states
        WalksBeside: bool
        /// how many distinct states make a search large: the first walks come then, the next when there are four times as many
        WalksAfter: int64
        /// the successors of one state that are made before any is looked at; where there are more, they are looked at as they are made
        AtOnce: int
        /// how many threads search at most; what is found does not depend on it
        Workers: int
        /// the bytes that a search may take; beyond them the states waiting go to a file, and in the end the verdict is Undecided
        Memory: int64 option
        /// where the search is kept, so that it can be gone on with
        Checkpoint: string option
        /// how often it is kept, beside when it ends undecided
        CheckpointEvery: System.TimeSpan
        /// the checkpoint to go on from
        Resume: string option
        /// tells this program from others to checkpoints: its text, or a hash of it
        Program: string
        /// called now and then, on the checking thread
        Progress: (Progress -> unit) option
        /// when cancelled, the verdict is Undecided with what was established
        Cancel: CancellationToken
    }

/// The options for a search whose progress has another name.
let internal renamed (rename: string -> string) (options: Options) : Options =
    { options with
        Progress =
            options.Progress
            |> Option.map (fun report p -> report { p with Search = rename p.Search })
    }

/// Whether a search that has done this much reports its progress. The first reports come early, since a search of few states may be slow.
let internal isProgressDue (count: int64) : bool =
    count &&& (count - 1L) = 0L || count &&& 4095L = 0L

/// Reports the progress of a search that has no depth. `waiting` is negative if it has no queue.
let internal reportProgress (options: Options) (model: string, search: string) (states: int64, waiting: int64) : unit =
    for report in Option.toList options.Progress do
        report
            {
                Model = model
                Search = search
                Distinct = states
                Generated = states
                Depth = 0
                Waiting = waiting
            }

/// All reductions, no limits.
let defaults =
    {
        Reductions = allReductions
        MaxStates = None
        MaxEffort = System.Int64.MaxValue
        SuccessorEffort = 0L
        Amounts = Map.empty
        MaxDepth = System.Int32.MaxValue
        Manner = Manner.BreadthFirst
        FirstWalk = 0L
        ContinueAfterViolation = false
        SafetyOnly = false
        WalksBeside = false
        WalksAfter = 50_000L
        AtOnce = 100_000
        Workers = 1
        Memory = None
        Checkpoint = None
        CheckpointEvery = System.TimeSpan.FromMinutes 1.0
        Resume = None
        Program = ""
        Progress = None
        Cancel = CancellationToken.None
    }

/// What was found wrong.
[<RequireQualifiedAccess>]
type ViolationKind =
    /// a state in which an invariant is false
    | Invariant
    /// an ASSERT that fails
    | Assertion
    /// an expression that has no value (CHOOSE of none, a map read outside its domain, ...)
    | Evaluation
    /// a fair run of which a temporal property is false
    | Temporal

/// A violation with the shortest run that leads to it.
type Violation =
    {
        Kind: ViolationKind
        /// the invariant's name; for the other kinds the transition in which it happened, or the invariant being evaluated
        Property: string
        /// the false conjunct (the failing expression), as source text
        Conjunct: string
        /// where it stands
        Span: Span
        /// what is wrong, as a sentence: "Agreement is false", "the map has no key r1"
        Message: string
        /// the kind of evaluation error; None for the other violations
        Cause: Mommie.Core.Model.ErrorKind option
        /// the values that make it false: quantified names first, then the parts that the conjunct compares
        Values: NamedValue list
        /// every step but for an evaluation error or failed ASSERT inside a firing: then the last step is that firing
        Trace: Trace
    }

/// What is known of a MODEL. "Holds" is said of a finite MODEL that was exhausted, never more.
[<RequireQualifiedAccess>]
type Verdict =
    | Holds
    | Violated
    /// why nothing is established beyond the counts
    | Undecided of reason: string

/// How often a transition fired in the explored part (counting each step once); 0 deserves a remark.
type Coverage =
    {
        Role: string
        Transition: string
        Span: Span
        Fired: int64
    }

/// What random walks came to.
type Walked =
    {
        /// the walks that were made: all that were asked for, or those up to a violation
        Made: int64
        /// walks that ended where no step changes the state
        Ended: int64
        /// walks that ended because their draws found no step, although there may be one
        Undrawn: int64
        /// walks that ended where every step that changes the state leads out of BOUND
        Left: int64
        /// walks that ended because they were as long as allowed
        CutShort: int64
        /// walks that began in a state of an earlier one, and ended after a few steps
        Brief: int64
        /// whether there may be more distinct states than were counted
        Uncounted: bool
        /// the steps of the violating walk as it was found; what is told is made from it by leaving out steps
        Found: int option
        /// by temporal property, the fair runs of which it was evaluated
        Judged: Map<string, int64>
        /// as `Branches.watch` notes them
        Outcomes: Set<string>
        /// the runs that were kept
        Kept: Trace list
    }

/// A branch that random walks reached but never took.
type Untaken =
    {
        /// `Role.Transition`
        Body: string
        /// such as "the branch for TRUE"
        Branch: string
        Span: Span
    }

/// What of a property did not come up.
[<RequireQualifiedAccess>]
type UnmetKind =
    /// the left side of `=>` or LEADSTO was never true
    | Condition
    /// the left side of a `=>` outside ALWAYS and EVENTUALLY was false in every initial state
    | InitialCondition
    /// the left side of `=>` is a temporal formula, and false of every fair run
    | TemporalCondition
    /// what a FORALL ranges over was always empty
    | Members
    /// no step changed what a claim about steps reads
    | Change
    /// no call of a LINEARIZABLE began after another's answer
    | Succession
    /// no call of one operation of a LINEARIZABLE was answered
    | Answer
    /// LIES admits no record of the type `Text`; `Property` is "LIES"
    | Lies
    /// the same, because a field's type has no values in the MODEL
    | NoValues of fieldType: string

    /// Whether it is about the fault model, not about a property.
    member this.IsOfLies: bool =
        match this with
        | Lies
        | NoValues _ -> true
        | _ -> false

/// Something that a property asks about, and that came up in no state.
type Unmet =
    {
        Property: string
        Kind: UnmetKind
        Text: string
        Span: Span
        /// the part of the property that it makes vacuous, itself included
        Scope: Span
    }

/// What would let an instance that has fired do something else.
[<RequireQualifiedAccess>]
type SpentCause =
    /// another record of the type
    | Record of string
    /// the same record of another issuer
    | Issuer of string
    /// another state of the node
    | State
    /// nothing new: the instance was disabled, and is enabled again
    | Reenabled

/// A transition of which an instance fired, and would do something else if it fired again.
type Spent =
    {
        Role: string
        Transition: string
        Span: Span
        Cause: SpentCause
    }

/// A part of the state, and how many distinct values it took at one principal.
type Component =
    {
        /// `variable`, `calls`, `firings`, `known`, `history`, `promises`, `published`, `retired` or `results`
        Kind: string
        Name: string
        Values: int64
    }

/// A MODEL item that should shrink the search.
type Suggestion =
    {
        Line: string
        /// whether it takes the place of the MODEL's items of the same kind and name
        Replaces: bool
    }

/// What made a search that stopped early large, and what would shrink it.
type Explosion =
    {
        Largest: Component list
        Suggestions: Suggestion list
    }

/// The result of checking one MODEL.
type ModelResult =
    {
        Name: string
        Verdict: Verdict
        /// how states were visited
        Manner: Manner
        /// what the walks came to, where the MODEL was simulated
        Walked: Walked option
        /// the names of the invariants that were checked, in the order of their declarations
        Checked: string list
        DistinctStates: int64
        /// duplicates included; of a simulation, the states that the walks passed through
        GeneratedStates: int64
        /// the states of the liveness search that violated a property, or left it undecided
        LivenessStates: int64 option
        /// the length of the longest run explored (0: only initial states); of breadth-first search, of the longest shortest run
        Depth: int
        /// the reductions that were on, by name
        Reductions: string list
        /// what was restricted, as sentences; includes BOUND when it cut
        Bounds: string list
        /// those of `Bounds` that a short report leaves out
        Remarks: string list
        /// those of the restrictions that a line of the MODEL widens
        Limits: Mommie.Core.Semantics.Restrictions.Limit list
        /// of a simulation, the steps taken
        Coverage: Coverage list
        /// of a simulation without a violation
        Untaken: Untaken list
        Violation: Violation option
        /// whether a random walk beside the search found the violation: its run need not be a shortest one
        ByWalk: bool
        /// where the MODEL holds: what its properties ask about and never comes up
        Unmet: Unmet list
        /// transitions that fire once where more may have been meant
        Spent: Spent list
        /// where the MODEL holds: integers without which no lie gets to some place (MOM4034)
        LackedIntegers: int64 list
        LeftOut: Budgets.Shortfall list
        /// present if the search for invariants stopped early without a violation
        Explosion: Explosion option
        /// the chance that two different states were taken for one (64-bit fingerprints): distinct * generated / 2^64 at most
        CollisionProbability: float
        Diagnostics: Diagnostic list
    }

/// Ends what is being listed for one state, some time after the search was cancelled: a state that is finished can be gone on from.
let internal interrupt (cancel: CancellationToken) : CancellationToken =
    let late = new CancellationTokenSource()
    cancel.Register(fun () -> late.CancelAfter 400) |> ignore
    late.Token
