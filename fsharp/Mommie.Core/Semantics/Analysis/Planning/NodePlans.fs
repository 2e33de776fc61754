/// Decides the components of one NODE's state, and how its transitions are matched.
module internal Mommie.Core.Semantics.NodePlans

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan

/// What the earlier phases of `LayOut` have decided.
type Inputs =
    {
        Program: Program
        Model: Model
        Reductions: Set<Reduction>
        Live: Liveness option
    }

    /// Whether a firing may take in statements that it does not use. In the machine for a temporal property it may not.
    member this.TakesIn: bool = this.Reductions.Contains Deliver && this.Live.IsNone

/// The record types among the names, in the order of their declarations.
let inOrder (program: Program) (names: Set<string>) : string list =
    program.Records |> List.map _.Name |> List.filter names.Contains

let private recordsOf (looks: Polarity.Look list) : Set<string> =
    set [ for look in looks -> look.Pattern.Record ]

/// The tracked types whose statements arrive by steps of their own.
let private explicit (inputs: Inputs) (looks: Polarity.Look list) (tracked: Set<string>) : Set<string> =
    match inputs.Live with
    | _ when not (inputs.Reductions.Contains Deliver) -> tracked
    | Some live ->
        looks
        |> List.filter (fun l -> not l.IsTrigger || live.Retire.Recurring.Contains l.Pattern.Record)
        |> recordsOf
        |> Set.intersect tracked
    | None -> Set.empty

let private intake (inputs: Inputs) (tracked: Set<string>) (own: Polarity.Look list) : Set<string> =
    own
    |> List.filter (fun l -> inputs.TakesIn && not l.IsTrigger && not l.Sense.IsNegatedGuard)
    |> recordsOf
    |> Set.intersect tracked

let private lieForms (looks: Polarity.Look list) (record: string) : LieForm list =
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

let private memory (inputs: Inputs) (node: Node) (t: Transition) : Refraction.Memory =
    if inputs.Reductions.Contains Refraction || t.On.IsSome || recurs t then
        match Refraction.memory (ExternPlans.isDefined inputs.Model) inputs.Program node t with
        // Firing again changes nothing, but it would be enabled for ever, match a step of a scenario, or pay for its lies again.
        | Refraction.Memory.Idempotent when
            inputs.Live.IsSome
            || Openings.mayFire inputs.Model node.Role t.Name
            || Budgets.applies inputs.Program inputs.Model RunBudget.UsedLies
            ->
            Refraction.Memory.Kept
        | found -> found
    else
        Refraction.Memory.Kept

let private hasHistory (inputs: Inputs) (node: Node) : bool =
    let called = Walk.externsOf node

    inputs.Program.Externs
    |> List.exists (fun e ->
        called.Contains e.Name
        && (e.Kind.IsStateful || e.Kind.IsRestores)
        && not (ExternPlans.isDefined inputs.Model e.Name))

/// A NODE's plan, and what the later phases need to know of it.
type Planned =
    {
        /// its `Answered` is still empty
        Plan: NodePlan
        /// the record types that its patterns read
        Looked: Set<string>
        /// the transitions whose conjuncts have no order, each with the first such conjunct
        Unordered: (Transition * Mommie.Core.Text.Span) list
    }

/// The plan of one NODE.
let make (inputs: Inputs) (node: Node) : Planned =
    let program = inputs.Program
    let retire = inputs.Live |> Option.fold (fun _ live -> live.Retire) RetirePlan.none
    let ofInit, ofTransitions = Polarity.ofNode node

    let ofPromises =
        Option.toList inputs.Live
        |> List.collect (fun live -> Polarity.ofUntil node @ CitePlan.looks program live.Retire live.Cite node)

    let looks = ofInit @ List.collect snd ofTransitions @ ofPromises

    let tracked =
        looks
        |> List.filter (fun l -> not (inputs.TakesIn && l.Sense.IsPositive || Links.isLinked program l.Pattern.Record))
        |> recordsOf

    let arriving = explicit inputs looks tracked
    let ordered = [ for t, own in ofTransitions -> t, own, Order.ofTransition t ]
    let reacting = set (node.Transitions |> List.choose (_.On >> Option.map fst))

    {
        Plan =
            {
                Node = node
                MayRestart = Restarts.mayRestart program node.Role
                Started = node.Init.IsSome
                History = hasHistory inputs node
                Answered = Set.empty
                Inputs =
                    node.Inputs
                    |> List.map (fun (p: Port) -> p.Name)
                    |> List.filter reacting.Contains
                Tracked = inOrder program tracked
                Explicit = arriving
                Drops = tracked |> Set.filter (fun r -> retire.Dropping.Contains(node.Role, r))
                Shelves = tracked |> Set.filter (fun r -> retire.Shelving.Contains(node.Role, r))
                LieForms = Map [ for record in tracked -> record, lieForms looks record ]
                InitIntake = intake inputs tracked ofInit
                EarlyArrivals = Set.intersect arriving (recordsOf ofInit)
                Transitions =
                    [
                        for t, own, (steps, _) in ordered ->
                            {
                                Transition = t
                                Memory = memory inputs node t
                                Steps = steps
                                Intake = intake inputs tracked own
                            }
                    ]
            }
        Looked = recordsOf looks
        Unordered =
            [
                for t, _, (_, unordered) in ordered do
                    for span in List.truncate 1 unordered -> t, span
            ]
    }

/// The plan with the component `answered` for these EXTERNs, if a restart or a RESTORES can shorten the node's history.
let remembering (answers: Map<string, Answer>) (nameable: Set<string>) (n: NodePlan) : NodePlan =
    if
        n.MayRestart && n.History
        || Walk.externsOf n.Node |> Set.exists (fun f -> answers[f].IsRestores)
    then
        { n with Answered = nameable }
    else
        n
