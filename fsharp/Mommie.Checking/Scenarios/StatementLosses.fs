/// Losses of statements that no LINK carries, in a run that a person builds.
///
/// Such a loss ends a promise and disables nothing, so the machine for invariants has no step for it. Here it is a step that only
/// spends the budget. No verdict depends on it.
module internal Mommie.Checking.Scenarios.StatementLosses

open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Runs

type private RunBudget = Mommie.Core.Syntax.Tree.RunBudget

/// A statement on its way to one verifier.
type Delivery =
    {
        Verifier: string
        Issuer: string
        Record: string
        Value: Datum
    }

/// The deliveries that a run has completed, and those that it has lost and not renewed.
type Outcomes =
    {
        Used: Set<Delivery>
        Lost: Set<Delivery>
    }

let private deliveryTo (verifier: string) (s: Trace.Statement) : Delivery =
    {
        Verifier = verifier
        Issuer = s.Issuer
        Record = s.Record
        Value = normal s.Value
    }

let private deliveriesOf (step: Trace.Step) : Set<Delivery> =
    Set(List.map (deliveryTo step.Node) step.Used)

/// Whether the step is such a loss.
let isLoss (world: World) (step: Trace.Step) : bool =
    step.Kind.IsLoss
    && not (
        step.Used
        |> List.exists (_.Record >> Mommie.Core.Model.Links.isLinked world.Program)
    )

/// Whether the step uses a statement that its node has lost.
let usesLost (outcomes: Outcomes) (step: Trace.Step) : bool =
    not (
        outcomes.Lost.IsEmpty
        || (Set.intersect outcomes.Lost (deliveriesOf step)).IsEmpty
    )

/// The state in which the statement has never been published.
let private without (world: World) (state: State) (lost: Delivery) : State =
    let isLost (s: Value) : bool =
        (Pool.issuer s).Text = lost.Issuer
        && normal (Data.ofValue world.Program (Pool.record s)) = lost.Value

    let place = world.PublishedAt[lost.Record]
    Array.updateAt place (sortedSet (Array.filter (isLost >> not) state[place].Items)) state

/// `run` has each step with the state before it, and `retake` gives the outcomes of a step in another state.
let outcomesOf
    (world: World)
    (retake: Trace.Step -> State -> Trace.Step list)
    (run: (Trace.Step * State) list)
    : Outcomes =
    // A step lists only the statements that are new. So to see a retransmission, it is taken again without the first copy.
    let renews (step: Trace.Step, before: State) (lost: Delivery) : bool =
        step.Node = lost.Issuer
        && TraceBuilder.runsABody step.Kind
        && retake step (without world before lost)
           |> List.exists (fun again ->
               again.Bindings = step.Bindings
               && again.Published |> List.exists (deliveryTo lost.Verifier >> (=) lost))

    let after (sofar: Outcomes) (step: Trace.Step, before: State) : Outcomes =
        if isLoss world step then
            { sofar with
                Lost = sofar.Lost + deliveriesOf step
            }
        elif StepCheck.isRestart step.Kind then
            let ofOthers: Set<Delivery> -> Set<Delivery> =
                Set.filter (fun delivery -> delivery.Verifier <> step.Node)

            {
                Used = ofOthers sofar.Used
                Lost = ofOthers sofar.Lost
            }
        else
            {
                Used = sofar.Used + deliveriesOf step
                Lost = sofar.Lost - deliveriesOf step |> Set.filter (renews (step, before) >> not)
            }

    List.fold after { Used = Set.empty; Lost = Set.empty } run

/// The statements that running honest principals have addressed to another one.
let private addressedTo (world: World) (state: State) (verifier: Value) : Trace.Statement list =
    let isRunning (p: Value) : bool =
        not (isByzantine state p || contains state[Place.crashed] p)

    [
        for r in world.Program.Records do
            match world.PublishedAt.TryGetValue r.Name with
            | true, place when
                isRunning verifier
                && not (Mommie.Core.Model.Links.isLinked world.Program r.Name)
                ->
                for s in state[place].Items do
                    let issuer = Pool.issuer s

                    if
                        isRunning issuer
                        && not (Value.Same(issuer, verifier))
                        && contains (Pool.verifiers s) verifier
                    then
                        TraceBuilder.used world verifier.Text (Firing.usedOf r.Name false (Pool.asHeld verifier s))
            | _ -> ()
    ]

/// Those of them that the verifier has neither used nor lost.
let pendingAt (world: World) (state: State) (outcomes: Outcomes) (verifier: Value) : Trace.Statement list =
    addressedTo world state verifier
    |> List.distinctBy (deliveryTo verifier.Text)
    |> List.filter (fun s ->
        let delivery = deliveryTo verifier.Text s
        not (outcomes.Used.Contains delivery || outcomes.Lost.Contains delivery))

/// Whether the statements of a trace's loss have been published, or are lies, which a citation may have promised.
let isPossible (world: World) (state: State) (told: Trace.Step) : bool =
    told.Used
    |> List.forall (fun s ->
        world.PublishedAt.ContainsKey s.Record
        && (s.Lie
            || fingerprint (without world state (deliveryTo told.Node s)) <> fingerprint state))

let private countIn (steps: Trace.Step list) : int64 =
    steps |> List.sumBy (fun step -> if step.Kind.IsLoss then 1L else 0L)

/// Whether LOSSES allows another loss after these steps.
let isAllowed (world: World) (past: Trace.Step list) : bool =
    countIn past < Plan.limitOf world.Plan RunBudget.Losses

/// The step that follows `past` and loses the statements at the verifier, with the state after it.
let lose
    (world: World)
    (past: Trace.Step list, state: State)
    (verifier: string, lost: Trace.Statement list)
    : Trace.Step * State =
    let spent = countIn past
    let counter = Losing.counter world

    {
        Number = past.Length + 1
        Kind = Trace.StepKind.Loss
        Node = verifier
        Transition = ""
        Arguments = []
        Span = Mommie.Core.Text.Span.none
        Bindings = []
        Changes =
            [
                {
                    Node = ""
                    Name = (Mommie.Core.Syntax.RunBudgets.row RunBudget.Losses).Counter
                    Before = Datum.Int spent
                    After = Datum.Int(spent + 1L)
                }
            ]
        Published = []
        Used = lost
        Emitted = []
        Answers = []
        Fails = false
    },
    // The messages of links share the budget.
    (if counter.IsPresent then
         Array.updateAt counter.At (ofInt (spent + 1L)) state
     else
         state)
