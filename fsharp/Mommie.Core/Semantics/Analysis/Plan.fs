/// What the state of a MODEL consists of, decided before the first state is made.
///
/// docs/internals/semantics.md fixes the state space that the reference semantics, the embedded checker and the emitted TLA+ share. Every
/// "present when" of that page is decided once, by `LayOut`; the three read this and decide nothing of it again.
module Mommie.Core.Semantics.Plan

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The reductions of docs/internals/semantics.md, by the names that `--no-reduce` takes.
type Reduction =
    /// nobody stores what it merely could have received
    | Deliver
    /// lies are available, not published
    | Lies
    /// fired instances are remembered only where it shows
    | Refraction
    /// no crash steps for properties that do not read CORRECT
    | Crash
    /// what no checked invariant depends on is not state
    | Sinks
    /// of the placements of liars only those are searched that show all that the others do
    | Placements
    /// states that an exchange of what nothing tells apart takes to each other are one
    | Symmetry
    /// firings that nothing but the end of a run, or their own node, depends on are put off
    | Lazy
    /// fired instances that can never be enabled again are forgotten
    | Dead
    /// a message whose issuer no pattern asks for is kept without it
    | Bags

/// The reductions with the names the command line uses, in the order in which summaries list them.
let reductionNames =
    [
        Deliver, "deliver"
        Lies, "lies"
        Refraction, "refraction"
        Crash, "crash"
        Sinks, "sinks"
        Placements, "placements"
        Symmetry, "symmetry"
        Lazy, "lazy"
        Dead, "dead"
        Bags, "bags"
    ]

/// All reductions: the default.
let allReductions = reductionNames |> List.map fst |> Set.ofList

/// How a reduction answers for each feature.
let respondent (reduction: Reduction) : Stances.Respondent =
    match reduction with
    | Deliver -> StateReductions.deliver
    | Lies -> StateReductions.lies
    | Refraction -> StateReductions.refraction
    | Crash -> StateReductions.crash
    | Sinks -> StateReductions.sinks
    | Placements -> SearchReductions.placements
    | Symmetry -> SearchReductions.symmetry
    | Lazy -> SearchReductions.deferral
    | Dead -> SearchReductions.dead
    | Bags -> SearchReductions.bags

/// The reductions on which this one's argument rests.
let private prerequisites (reduction: Reduction) : Reduction list =
    match reduction with
    // Both need every positive read to see all that is available.
    | Placements
    | Lazy -> [ Deliver; Lies ]
    | Deliver
    | Lies
    | Refraction
    | Crash
    | Sinks
    | Symmetry
    | Dead
    | Bags -> []

/// How the answer of an EXTERN comes about in this MODEL.
type Answer =
    /// the MODEL defines it; a call leaves no history
    | Defined of ExternDefinition
    /// READS with an opaque result: the term `<<f, history, args>>` in both interpretations
    | Reads
    /// RESTORES: sets the history, has no answer
    | Restores
    /// an opaque result type that the MODEL does not bind: the term `<<f, history, args>>` (PURE: `<<f, args>>`) under "free", a
    /// choice between two values under "adversarial"
    | Interpreted
    /// any other result type: a choice in its universe (no junk, no terms), in both interpretations
    | Choice

/// A form in which a lie is taken in by a node that may take in others than those it uses: what one of its patterns on the
/// record type asks for.
type LieForm =
    {
        /// held as an intended verifier: the pattern's verifier slot is ME
        Mine: bool
        /// the auditors asked for; an expression that needs names of its trigger is replaced by `UniversallyAuditable`
        Auditors: AuditorSlot
    }

/// The reductions that decide what the states of a placement are: those that the reference semantics and the emitted TLA+ share. The others leave
/// out states that are there; counts agree where they are off.
let stateReductions = Set.ofList [ Deliver; Lies; Refraction; Crash; Sinks ]

/// What is decided about one transition.
type TransitionPlan =
    {
        Transition: Transition
        /// whether `fired` is kept, and why not where it is not
        Memory: Refraction.Memory
        /// the trigger's conjuncts in matching order
        Steps: Order.Step list
        /// Tracked record types of which a firing may take in any set of available statements: those that the transition
        /// looks at otherwise than in a negated guard or a trigger pattern. Trigger patterns on these types then match
        /// what is held after the intake, and a firing adds nothing else of these types.
        /// (Why only here: a statement delivered earlier and first looked at, other than by a negated guard, in this
        /// firing may as well arrive in it; holding less never disables a negated guard.)
        Intake: Set<string>
    }

/// What is decided about one NODE.
type NodePlan =
    {
        Node: Node
        /// some of its principals may restart
        MayRestart: bool
        /// the component `started` is present: the NODE has an INIT
        Started: bool
        /// the component `history` is present: the NODE calls a stateful EXTERN, or one that RESTORES, that the MODEL does not define
        History: bool
        /// The EXTERNs whose calls are kept in the component `answered`, for RESTORES or a restart takes them out of the history and liars go on
        /// naming what they returned. Empty: the component is absent.
        Answered: Set<string>
        /// the inputs that some transition reacts to, with the component `calls`, in source order
        Inputs: string list
        /// the record types with a component `known`, in the order of the RECORD declarations
        Tracked: string list
        /// Of the tracked record types those whose statements arrive by steps of their own, so that triggers on them read what is
        /// held: all with *deliver* off; in the machine for a temporal property those that the node looks at otherwise than in a
        /// WHEN, an ANDWHEN or an UNTIL, `RetirePlan.Recurring` and `CitePlan.looks`; none in the reduced machine.
        Explicit: Set<string>
        /// the tracked record types whose statements a RETIRE removes from `known`; only in the machine for a temporal property
        Drops: Set<string>
        /// those whose statements a RETIRE adds to `shelved` instead
        Shelves: Set<string>
        /// for each tracked record type, the forms in which a lie is taken in by an intake
        LieForms: Map<string, LieForm list>
        /// record types of which INIT may take in statements (it looks at them in its body)
        InitIntake: Set<string>
        /// the explicit record types that INIT reads: their statements may arrive before it runs
        EarlyArrivals: Set<string>
        Transitions: TransitionPlan list
    }

    /// Whether a RETIRE drops or shelves the statements of the type that the node holds.
    member this.Releases(record: string) : bool =
        this.Drops.Contains record || this.Shelves.Contains record

/// What is decided where a temporal property is checked: the machine in which promises, and what is fair, can be told.
type Liveness =
    {
        Property: Property
        /// record types that some PUBLISH of the program publishes UNTIL something: which of them are promised is state
        Until: Set<string>
        Retire: RetirePlan.RetirePlan
        Cite: CitePlan.CitePlan
        /// whether this is the abstraction of `CoarsePlan`, in which nodes forget most of what they use
        Coarse: bool
        /// what the property's counterexamples may owe to a promise that is not counted, as sentences; empty: nothing
        Unheeded: string list
    }

/// What is decided about one MODEL.
type Plan =
    {
        /// the reductions that are switched on; one that skips states is applied only if `permits` agrees
        Reductions: Set<Reduction>
        /// what the machine uses, without what *sinks* leaves out
        Features: Set<Features.Feature>
        /// the program without what *sinks* leaves out
        Program: Program
        /// what *sinks* left out of the program as written
        LeftOut: Sinks.LeftOut
        Model: Model
        /// the universe of String: the literals of the program as written and of this MODEL, in order
        Strings: string list
        /// the values of the MODEL's items, or why one has none
        Settings: Result<Settings.Settings, Diagnostic list>
        /// the limits on sequences and recursive records that this check has
        Sizes: Settings.Sizes
        /// the REACHABLE whose negation is the only invariant, if this is the plan of its search
        Goal: Reachable option
        /// The types whose values the search permutes (reduction *symmetry*). An evaluation then raises `OrderMatters` if the order of
        /// these values hides an error from it.
        Permuted: Type list
        /// the links, by name, of which the search keeps one queue for each verifier (reduction *bags*)
        Bagged: Set<string>
        /// the component `byz` is present: some BYZANTINE clause
        Byzantine: bool
        /// the components `mayCrash` and `crashed` are present: some CRASH clause, and a checked invariant, BOUND or ghost code reads
        /// CORRECT or *crash* is switched off
        Crashes: bool
        /// the component `externs` is present: some EXTERN that is called is answered `Interpreted`, and not EXTERN FREE
        Externs: bool
        /// the component `oracle` is present: some EXTERN that is called is answered by `Choice`, or `Interpreted` with `Externs`
        Oracle: bool
        /// how each EXTERN of the program is answered
        Answers: Map<string, Answer>
        /// the PURE EXTERNs whose answers are chosen before the first step (for all arguments in the input universe): those
        /// answered `Choice` (always) or `Interpreted` (under "adversarial")
        PureChoices: string list
        /// the EXTERNs that are called and whose answers are chosen from the values of their type
        Chosen: string list
        /// the record types with a component `published`: some PUBLISH of the type, in the order of the RECORD declarations
        Published: string list
        /// record types that some pattern of a NODE looks at, hence whose lies matter, in the order of the declarations
        Looked: string list
        /// unbound opaque types that occur in the records looked at, and so have junk among the lies
        Junk: string list
        Nodes: NodePlan list
        /// the temporal property whose machine this is
        Live: Liveness option
        /// the invariants that are checked, in the order of their declarations
        Invariants: Property list
        /// the temporal properties that CHECK names, in the order of their declarations
        Temporal: Property list
        /// what restricts this machine, as sentences for `BoundLines`
        Bounds: string list
        /// those of the bounds that a line of the MODEL widens, but for `Sizes`
        Limits: Restrictions.Limit list
        /// what the searches with this plan have observed about their lies
        LieLog: LieLog.Log
        /// triggers that cannot be matched in any order, and the like
        Problems: Diagnostic list
    }

/// What the plan's program was lowered for.
let adversary (plan: Plan) : Settings.Adversary =
    Settings.adversary (Result.defaultValue Settings.blank plan.Settings) plan.Strings.Length

/// The plan of the node of a role type.
let nodeOf (plan: Plan) role =
    plan.Nodes |> List.find (fun n -> n.Node.Role = role)

/// The digest types whose junk a lie can pass to a PURE EXTERN that needs a chosen result for it. An interpreted one is total.
let junkArguments (plan: Plan) (e: Extern) : Type list =
    if plan.Answers[e.Name].IsChoice then
        let held =
            e.Parameters |> List.collect (_.Type >> Restrictions.typesIn plan.Program)

        Learnable.digestsInLies plan.Program
        |> List.filter (fun t -> List.contains t held)
    else
        []

/// Whether the EXTERN is a predicate to which a lie can pass a learned digest, which no table of results foresees. Outside its table,
/// it is TRUE if it is TRUE anywhere in it. So a search tries both answers, and each is that of a real function.
///
/// A larger MODEL must be able to bring any argument into the table. That rules out the results of other EXTERNs.
let isExtrapolated (plan: Plan) (e: Extern) : bool =
    let isUnlisted (t: Type) : bool =
        match t with
        | Types.TOpaque name -> Learnable.hasOtherValues plan.Program plan.Model name
        | _ -> false

    e.Kind.IsPure
    && e.Result = Some Types.TBool
    && not (junkArguments plan e).IsEmpty
    && not (
        e.Parameters
        |> List.collect (_.Type >> Restrictions.typesIn plan.Program)
        |> List.exists isUnlisted
    )

/// The budgets that have a counter in the state, in its order.
let countedBudgets (plan: Plan) : RunBudget list =
    Mommie.Core.Syntax.RunBudgets.all
    |> List.filter (fun budget ->
        Budgets.applies plan.Program plan.Model budget
        && (plan.Live.IsSome || Budgets.concernsInvariants plan.Program budget))

/// The limit of a budget.
let limitOf (plan: Plan) (budget: RunBudget) : int64 =
    (Result.defaultValue Settings.blank plan.Settings).Budgets[budget]

/// Whether DUPLICATES lets an instance of the transition fire again. Without `fired`, that is impossible or changes nothing.
let mayDuplicate (plan: Plan) (t: TransitionPlan) : bool =
    List.contains RunBudget.Duplicates (countedBudgets plan)
    && t.Memory.IsKept
    && not t.Transition.When.IsEmpty

/// Whether the machine loses statements that are not messages. To an invariant, that is just a delay.
let hasLosses (plan: Plan) : bool =
    plan.Live.IsSome && List.contains RunBudget.Losses (countedBudgets plan)

/// Whether firings pay for the lies that they use.
let countsLies (plan: Plan) : bool =
    plan.Features.Contains(Features.Feature.PerRun RunBudget.UsedLies)

/// Whether the reduction supports every feature of the check, and those that it builds on are switched on.
let permits (plan: Plan) (reduction: Reduction) : bool =
    List.forall plan.Reductions.Contains (prerequisites reduction)
    && Stances.supports (respondent reduction) plan.Features.Contains

/// Why a plan with problems is not checked, in a few words.
let hinders (plan: Plan) : string =
    match plan.Problems |> List.tryFind (fun d -> d.Code = "MOM4001") with
    // A temporal property is left undecided with this reason alone.
    | Some problem when plan.Live.IsSome -> problem.Message
    | Some _ -> "the triggers cannot be matched"
    | None ->
        plan.Problems
        |> List.tryFind (fun d -> d.Code = Stances.RefusalCode)
        |> Option.fold (fun _ refusal -> refusal.Message) "a record has too many fields"
