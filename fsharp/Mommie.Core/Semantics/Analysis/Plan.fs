/// What the state of a MODEL consists of, decided before the first state is made.
///
/// docs/internals/semantics.md fixes the state space that the reference semantics, the embedded checker and the emitted TLA+ share. Every
/// "present when" of that page is decided here, once; the three read this and decide nothing of it again.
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
    ]

/// All reductions: the default.
let allReductions = reductionNames |> List.map fst |> Set.ofList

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
let stateReductions =
    Set.difference allReductions (Set.ofList [ Placements; Symmetry; Lazy; Dead ])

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
        Reductions: Set<Reduction>
        /// the program without what *sinks* leaves out
        Program: Program
        /// what *sinks* left out of the program as written
        LeftOut: Sinks.LeftOut
        Model: Model
        /// the universe of String: the literals of the program as written, in order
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
        /// the component `byz` is present: some BYZANTINE clause
        Byzantine: bool
        /// the components `mayCrash` and `crashed` are present: some CRASH clause, and a checked invariant or BOUND reads CORRECT or
        /// *crash* is switched off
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
        /// triggers that cannot be matched in any order, and the like
        Problems: Diagnostic list
    }

/// The plan of the node of a role type.
let nodeOf (plan: Plan) role =
    plan.Nodes |> List.find (fun n -> n.Node.Role = role)

/// The digest types whose junk a lie can pass to a PURE EXTERN that needs a chosen result for it. An interpreted one is total.
let junkArguments (plan: Plan) (e: Extern) : Type list =
    if plan.Answers[e.Name].IsChoice then
        let held =
            e.Parameters |> List.collect (_.Type >> Restrictions.typesIn plan.Program)

        SeenDigests.inLies plan.Program |> List.filter (fun t -> List.contains t held)
    else
        []

/// Whether DUPLICATES lets an instance of the transition fire again. Without `fired`, that is impossible or changes nothing.
let mayDuplicate (plan: Plan) (t: TransitionPlan) : bool =
    Restarts.allowsDuplicates plan.Model
    && t.Memory.IsKept
    && not t.Transition.When.IsEmpty

/// Whether the machine has loss steps. To an invariant, a loss is just a delay.
let hasLosses (plan: Plan) : bool =
    plan.Live.IsSome && Restarts.allowsLosses plan.Model

/// Whether the state has counters that several nodes change. The reductions that need independent nodes are then off.
let sharesCounters (plan: Plan) : bool =
    not plan.Program.Restarts.IsEmpty
    || Restarts.allowsDuplicates plan.Model
    || plan.Model.Opening.IsSome

let private calls (n: Node) =
    Walk.nodeStatements n
    |> List.choose (fun s ->
        match s.Node with
        | LocalExtern(_, f, _)
        | CallExtern(f, _) -> Some f
        | _ -> None)
    |> Set.ofList

let private expressionCalls (e: Expr) : Set<string> = Reads.externs (Reads.through [] [ e ])

let private externsOf (n: Node) : Set<string> =
    Set.unionMany (calls n :: List.map expressionCalls (Walk.nodeExprs n))

/// The expressions of a statement's patterns that the machine evaluates. Only a temporal property depends on UNTIL and CITING.
let private patternExprs (isLive: bool) (s: Statement) : Expr list =
    match s.Node with
    | PublishStatement p when isLive -> Walk.selectorExprs s @ List.collect Walk.patternExprs (Option.toList p.Until)
    | Retire p -> Walk.patternExprs p
    | _ -> []

let private nodePlan
    live
    (retire: RetirePlan.RetirePlan)
    (cite: CitePlan.CitePlan)
    (reductions: Set<Reduction>)
    isDefined
    (model: Model)
    (program: Program)
    (kinds: Map<string, ExternKind>)
    node
    =
    let ofInit, ofTransitions = Polarity.ofNode node

    let looks =
        ofInit
        @ List.collect snd ofTransitions
        @ (if live then
               Polarity.ofUntil node @ CitePlan.looks program retire cite node
           else
               [])

    let inOrder (names: Set<string>) =
        program.Records |> List.map _.Name |> List.filter names.Contains

    // In the machine for a temporal property nothing is taken in by a firing but what it uses.
    let deliver = reductions.Contains Deliver && not live

    let recordsOf condition =
        looks
        |> List.filter condition
        |> List.map (fun (l: Polarity.Look) -> l.Pattern.Record)
        |> Set.ofList

    let tracked = recordsOf (fun l -> not deliver || l.Sense <> Polarity.Sense.Positive)

    let explicitly =
        if not (reductions.Contains Deliver) then
            tracked
        elif live then
            recordsOf (fun l -> not l.IsTrigger || retire.Recurring.Contains l.Pattern.Record)
        else
            Set.empty

    let intake (own: Polarity.Look list) =
        if deliver then
            own
            |> List.filter (fun l ->
                tracked.Contains l.Pattern.Record
                && not l.IsTrigger
                && l.Sense <> Polarity.Sense.NegatedGuard)
            |> List.map (fun l -> l.Pattern.Record)
            |> Set.ofList
        else
            Set.empty

    let forms record =
        looks
        |> List.filter (fun l -> l.Pattern.Record = record)
        |> List.map (fun l ->
            {
                Mine = (l.Pattern.Verifier = VerifierMe)
                Auditors =
                    match l.Pattern.Auditor with
                    | AllAuditors e when not (Reads.isClosed e) -> UniversallyAuditable
                    | other -> other
            })
        |> List.distinct

    let plans =
        ofTransitions
        |> List.map (fun (t, own) ->
            let steps, unordered = Order.ofTransition t

            {
                Transition = t
                Memory =
                    if reductions.Contains Refraction || t.On.IsSome || isPeriodic t then
                        match Refraction.memory isDefined program node t with
                        // Firing again changes nothing, but it would be enabled for ever, or match a step of a scenario.
                        | Refraction.Memory.Idempotent when live || Openings.mayFire model node.Role t.Name ->
                            Refraction.Memory.Kept
                        | memory -> memory
                    else
                        Refraction.Memory.Kept
                Steps = steps
                Intake = intake own
            },
            unordered)

    let reacting =
        node.Transitions |> List.choose (fun t -> t.On |> Option.map fst) |> Set.ofList

    let problems =
        plans
        |> List.collect (fun (t, unordered) ->
            unordered
            |> List.truncate 1
            |> List.map (fun span ->
                Diagnostic.error
                    "MOM4001"
                    span
                    (sprintf
                        "the conjuncts of transition %s cannot be matched in any order: each needs a name that another binds in its slots"
                        t.Transition.Name)
                |> Diagnostic.withMend "Move one of the conditions on these names into WHERE."))

    {
        Node = node
        MayRestart = Restarts.mayRestart program node.Role
        Started = node.Init.IsSome
        History =
            calls node
            |> Set.exists (fun f ->
                not (isDefined f)
                && (match Map.tryFind f kinds with
                    | Some(ExternKind.Stateful | ExternKind.Restores) -> true
                    | Some(ExternKind.Pure | ExternKind.Reads)
                    | None -> false))
        Answered = Set.empty
        Inputs =
            node.Inputs
            |> List.map (fun (p: Port) -> p.Name)
            |> List.filter reacting.Contains
        Tracked = inOrder tracked
        Explicit = explicitly
        Drops = tracked |> Set.filter (fun r -> retire.Dropping.Contains(node.Role, r))
        Shelves = tracked |> Set.filter (fun r -> retire.Shelving.Contains(node.Role, r))
        LieForms = tracked |> Set.toList |> List.map (fun r -> r, forms r) |> Map.ofList
        InitIntake = intake ofInit
        EarlyArrivals =
            explicitly
            |> Set.filter (fun r -> ofInit |> List.exists (fun l -> l.Pattern.Record = r))
        Transitions = List.map fst plans
    },
    looks |> List.map (fun l -> l.Pattern.Record) |> Set.ofList,
    problems

let private liveness
    (program: Program)
    (retire: RetirePlan.RetirePlan)
    (cite: CitePlan.CitePlan)
    (property: Property)
    : Liveness =
    let statements = program.Nodes |> List.collect Walk.nodeStatements

    {
        Property = property
        Until =
            statements
            |> List.choose (fun s ->
                match s.Node with
                | PublishStatement p when p.Until.IsSome -> Some p.RecordType
                | _ -> None)
            |> Set.ofList
        Retire = retire
        Cite = cite
        Coarse = false
        Unheeded = cite.Unheeded @ retire.Unheeded
    }

/// Records of which the bits for sets of fields do not suffice.
let private tooWide (program: Program) byzantine (looked: string list) =
    let quorums =
        program.Nodes
        |> List.collect (fun n ->
            let ofInit, ofTransitions = Polarity.ofNode n
            ofInit @ List.collect snd ofTransitions)
        |> List.filter (fun l ->
            match l.Pattern.Issuer with
            | OneOf _
            | ThePrincipal _ -> false
            | _ -> true)
        |> List.map _.Pattern.Record

    program.Records
    |> List.filter (fun r ->
        r.Fields.Length > Walk.maxFields
        && List.contains r.Name looked
        && (byzantine || List.contains r.Name quorums))
    |> List.map (fun r ->
        Diagnostic.error
            "MOM4015"
            r.Span
            $"{r.Name} has {r.Fields.Length} fields, and the checker takes {Walk.maxFields} at most if Byzantine nodes forge the record or a quorum matches it"
        |> Diagnostic.withMend $"Put some of the fields into a RECORD of their own, and that into {r.Name}.")

/// The end of a promise is no firing, so it cannot choose the result of an EXTERN.
let private choosingUntils (program: Program) (chosen: Extern list) : Diagnostic list =
    [
        for node in program.Nodes do
            for until in RetireCheck.publishes node |> List.choose _.Until do
                let reads = Reads.atNode node (Walk.patternExprs until)

                for e in chosen |> List.filter (fun e -> reads.Contains(Reads.Source.History e.Name)) ->
                    Diagnostic.error
                        "MOM4001"
                        until.Span
                        $"this UNTIL calls {e.Name}, whose result the MODEL leaves open"
                    |> Diagnostic.withMend $"Read {e.Name} into a local before the PUBLISH, or define it in the MODEL."
    ]

/// The functions that the program, the checked properties and the MODEL call.
let private calledIn (isLive: bool) (program: Program) (model: Model) (properties: Property list) : Set<string> =
    let patterns =
        program.Nodes
        |> List.collect Walk.nodeStatements
        |> List.collect (patternExprs isLive)

    Set.unionMany (
        (program.Nodes |> List.map calls)
        @ (program.Nodes |> List.collect Walk.nodeExprs |> List.map expressionCalls)
        @ (patterns |> List.map expressionCalls)
        @ [ RetireCheck.pureExterns program ]
        @ (program.Functions |> List.map (fun f -> expressionCalls f.Body))
        @ (properties |> List.map (fun p -> expressionCalls p.Formula))
        @ (model.Bounds |> List.map (snd >> expressionCalls))
        @ (model.GlobalBounds @ Walk.openingExprs model |> List.map expressionCalls)
        @ (model.Lies |> List.collect _.Conditions |> List.map expressionCalls)
    )

/// What a plan takes from its resolved MODEL.
type internal Given =
    {
        Strings: string list
        Settings: Result<Settings.Settings, Diagnostic list>
        /// whether nodes record what EXTERNs return (see `Returned`)
        Records: bool
    }

/// The plan for the invariants (None) or for one temporal property. Only `ResolvedModel` calls this, and it sets the `Sizes`.
/// Works on any program that typing accepted; `Problems` says what checking cannot be done with.
let internal layOut
    (given: Given)
    (live: Property option)
    (reductions: Set<Reduction>)
    (written: Program)
    (model: Model)
    : Plan =
    let written = Deadlines.ordered written
    let program, model = IssuerSets.normalize written model

    // Ghost code may read and write what these reductions take to be private to a node, unread or unchanged.
    let reductions =
        if Proofs.isInstrumented program then
            reductions - Set [ Sinks; Refraction; Placements; Symmetry; Lazy; Dead ]
        else
            reductions

    let live =
        live
        |> Option.map (fun p ->
            if obj.ReferenceEquals(program, written) then
                p
            else
                IssuerSets.inProperty written p)

    let checkedProperties =
        program.Properties
        |> List.filter (fun (p: Property) -> List.contains p.Name model.Check)

    let invariants, temporal =
        match live with
        | None -> checkedProperties |> List.partition _.IsInvariant
        | Some p -> [], [ p ]

    let program =
        (if given.Records then
             Returned.record program model |> SeenDigests.record
         else
             program)
        |> Outputs.record (
            List.map (fun (p: Property) -> p.Formula) (invariants @ Option.toList live)
            @ model.GlobalBounds
            @ Walk.openingExprs model
        )
        |> Restarts.inModel model

    let definitions = model.Externs |> List.map (fun d -> d.Name, d) |> Map.ofList

    let isDefined f = definitions.ContainsKey f
    let bound = model.Carriers |> List.map fst |> Set.ofList

    let kinds =
        program.Externs |> List.map (fun (e: Extern) -> e.Name, e.Kind) |> Map.ofList

    let answer (e: Extern) =
        match Map.tryFind e.Name definitions, e.Kind, e.Result with
        | Some d, _, _ -> Defined d
        | None, ExternKind.Restores, _ -> Restores
        | None, ExternKind.Reads, Some(TOpaque _) -> Reads
        | None, _, Some(TOpaque o) when not (bound.Contains o) -> Interpreted
        | None, _, _ -> Choice

    let answers = program.Externs |> List.map (fun e -> e.Name, answer e) |> Map.ofList

    // Where nothing is checked, nothing would be left.
    let program, leftOut =
        if reductions.Contains Sinks && not invariants.IsEmpty then
            Sinks.prune program model invariants
        else
            program, Sinks.nothing

    let called = calledIn live.IsSome program model (invariants @ Option.toList live)

    let answeredBy wanted =
        program.Externs
        |> List.filter (fun (e: Extern) -> called.Contains e.Name && answers[e.Name] = wanted)

    let externs = not model.ExternFree && not (List.isEmpty (answeredBy Interpreted))
    let chosen = answeredBy Choice @ (if externs then answeredBy Interpreted else [])

    let retire, cite =
        if live.IsSome then
            let isChosen (name: string) : bool =
                answers[name].IsChoice || answers[name].IsInterpreted

            let retire = RetirePlan.make program model isChosen
            retire, CitePlan.make program model retire isChosen (not (reductions.Contains Deliver))
        else
            RetirePlan.none, CitePlan.none

    let nodes =
        program.Nodes
        |> List.map (nodePlan live.IsSome retire cite reductions isDefined model program kinds)

    let looked = nodes |> List.map (fun (_, l, _) -> l) |> Set.unionMany

    let published =
        program.Nodes
        |> List.collect Walk.nodeStatements
        |> List.choose (fun s ->
            match s.Node with
            | PublishStatement p -> Some p.RecordType
            | _ -> None)
        |> Set.ofList

    let inOrder (names: Set<string>) =
        program.Records |> List.map _.Name |> List.filter names.Contains

    let looked = inOrder looked

    let junk =
        let used = looked |> List.collect (TRecord >> Restrictions.typesIn program)

        program.OpaqueTypes
        |> List.filter (fun o -> List.contains (TOpaque o) used && not (bound.Contains o))

    let byzantine =
        program.Faults
        |> List.exists (fun (f: Mommie.Core.Model.Tree.Fault) -> f.Kind = FaultKind.Byzantine)

    // What a liar can name of a history: what the calls in it returned, and what READS returns after them.
    let nameable answer =
        program.Externs
        |> List.filter (fun e ->
            answers[e.Name] = answer
            && (match e.Result with
                | Some(TOpaque o) -> List.contains o junk
                | _ -> false))

    let remembered =
        if not byzantine then
            Set.empty
        elif not (List.isEmpty (nameable Reads)) then
            program.Externs
            |> List.filter (fun e ->
                not (isDefined e.Name)
                && (e.Kind = ExternKind.Stateful || e.Kind = ExternKind.Restores))
            |> List.map _.Name
            |> Set.ofList
        else
            nameable Interpreted
            |> List.filter (fun e -> e.Kind = ExternKind.Stateful)
            |> List.map _.Name
            |> Set.ofList

    let remembering (n: NodePlan) =
        if
            n.MayRestart && n.History
            || calls n.Node |> Set.exists (fun f -> answers[f] = Restores)
        then
            { n with Answered = remembered }
        else
            n

    let readsCorrect =
        (Reads.inProgram
            program
            (List.map (fun (p: Property) -> p.Formula) invariants
             @ model.GlobalBounds
             @ Walk.openingExprs model))
            .Contains
            Reads.Source.Correct

    {
        Reductions = reductions
        Program = program
        LeftOut = leftOut
        Model = model
        Strings = given.Strings
        Settings = given.Settings
        Sizes = Settings.small
        Goal = None
        Permuted = []
        Byzantine = byzantine
        Crashes =
            (readsCorrect || Openings.crashes model || not (reductions.Contains Crash))
            && program.Faults
               |> List.exists (fun (f: Mommie.Core.Model.Tree.Fault) -> f.Kind = FaultKind.Crash)
        Externs = externs
        Oracle = not (List.isEmpty chosen)
        Answers = answers
        PureChoices =
            program.Externs
            |> List.filter (fun e -> e.Kind = ExternKind.Pure && List.contains e chosen)
            |> List.map _.Name
        Chosen = answeredBy Choice |> List.map _.Name
        Published = inOrder published
        Looked = looked
        Junk = junk
        Nodes = nodes |> List.map (fun (n, _, _) -> remembering n)
        Live = live |> Option.map (liveness program retire cite)
        Invariants = invariants
        Temporal = temporal
        Bounds =
            Restrictions.bounds model byzantine externs junk (answeredBy Reads)
            @ Restrictions.ofTime program.Clock
            @ List.collect (externsOf >> Restrictions.ofDefinitions program model) program.Nodes
        Limits =
            Restrictions.limits
                { program with
                    Restarts = written.Restarts
                }
                model
                byzantine
                looked
                (answeredBy Choice)
        Problems =
            (nodes |> List.collect (fun (_, _, p) -> p))
            @ tooWide program byzantine looked
            @ IssuerSets.problems live.IsSome program model
            @ (if live.IsSome then choosingUntils program chosen else [])
    }

/// Why a plan with problems is not checked, in a few words.
let hinders (plan: Plan) : string =
    match plan.Problems |> List.tryFind (fun d -> d.Code = "MOM4001") with
    // A temporal property is left undecided with this reason alone.
    | Some problem when plan.Live.IsSome -> problem.Message
    | Some _ -> "the triggers cannot be matched"
    | None -> "a record has too many fields"
