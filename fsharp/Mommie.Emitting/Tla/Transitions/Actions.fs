/// Transitions and INIT as TLA+ actions.
module Mommie.Core.Tla.Actions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Runs
open Mommie.Core.Tla.Bodies
open Mommie.Core.Tla.Universes
open Mommie.Core.Tla.Effects
open Mommie.Core.Tla.Triggers

/// Sets of statements that a firing may take in first, by record type: the clauses, and what is held then.
let private intakes (e: Emission) (node: Plan.NodePlan) (self: Expr) (of': Set<string>) =
    let role = node.Node.Role

    node.Tracked
    |> List.filter of'.Contains
    |> List.map (fun record ->
        let name = e.Names.Fresh("intake" + legal record)
        let held = e.Names.Fresh("held" + legal record)
        let known = at (stateName e (knownName role record)) self

        record,
        [
            Bind(name, Prefix("SUBSET", Infix("\\", offered e role record self, known)))
            Define(held, Infix("\\cup", known, Name name))
        ],
        Name held)

/// What KNOWN reads where statements were taken in.
let private heldWith (e: Emission) (node: Plan.NodePlan) (self: Expr) intake record =
    intake
    |> List.tryPick (fun (r, _, held) -> if r = record then Some held else None)
    |> Option.defaultValue (at (stateName e (knownName node.Node.Role record)) self)

/// What the node holds before and after each intake.
let private aroundIntakes
    (e: Emission)
    (node: Plan.NodePlan)
    (self: Expr)
    (intake: (string * Clause list * Expr) list)
    : (Expr * Expr) list =
    [ for record, _, held in intake -> heldWith e node self [] record, held ]

/// Which definition of a transition is wanted.
[<RequireQualifiedAccess>]
type private Form =
    | Plain
    /// only where what is promised to the node and has not arrived would not have prevented it
    | Timely
    /// a state predicate: the given instance can fire without changing anything
    | Idle

/// The action as a predicate of the state in which it changes nothing.
let private unprimed (action: Expr) : Expr =
    action
    |> rewrite (fun part ->
        match part with
        | Prime inner -> inner
        | other -> other)

/// The name and comments of a transition's definition.
let private heading (e: Emission) (role: string) (t: Transition) (form: Form) : string * string list =
    let plain = e.Names.Global(Key.transition role t.Name, t.Name)

    match form with
    | Form.Plain -> plain, Clocks.comments e role t
    | Form.Timely ->
        e.Names.Global("timely " + role + "." + t.Name, "Timely_" + plain),
        [
            $"{plain}, if nothing that is promised and has not arrived would have prevented it."
        ]
    | Form.Idle ->
        e.Names.Global("idle " + role + "." + t.Name, "Idle_" + plain),
        [ $"Whether this instance of {plain} can fire without changing the state." ]

/// How a firing treats the message that it matches.
type private Consumption =
    {
        /// chooses whether it is a duplicate
        Clauses: Clause list
        Counted: (string * Expr) list
        Begin: Run -> Run
    }

let private consumption (place: Scope) (t: Transition) : Consumption =
    let e, budget = place.Emission, RunBudget.Duplicates

    match Mommie.Core.Model.Links.takenBy e.Program t with
    | None ->
        {
            Clauses = []
            Counted = []
            Begin = id
        }
    | Some(p, _) ->
        let issuer = expr place (Mommie.Core.Model.Links.issuerOf p)

        let isLie =
            [
                if e.Plan.Byzantine then
                    isIn issuer (byz e)
            ]

        let take = Channels.take p.Record issuer (lazy local place p.Binder.Value.Name)

        if List.contains budget (Plan.countedBudgets e.Plan) then
            let again, count = e.Names.Fresh "again", stateName e (Counters.key budget)
            let mayStay = conj (Counters.allows e budget :: List.map negate isLie)

            {
                Clauses = [ Bind(again, If(mayStay, Name "BOOLEAN", Set [ Bool false ])) ]
                Counted =
                    [
                        count, equal (Prime(Name count)) (If(Name again, Infix("+", Name count, Int 1L), Name count))
                    ]
                Begin = take (Name again :: isLie)
            }
        else
            {
                Clauses = []
                Counted = []
                Begin = take isLie
            }

/// A transition as an action of `self`.
let private action
    (e: Emission)
    (allVariables: string list)
    (node: Plan.NodePlan)
    (plan: Plan.TransitionPlan)
    (form: Form)
    : Definition =
    let t = plan.Transition
    let role = node.Node.Role
    e.Names.StartDefinition()
    let selfName = e.Names.Fresh "self"
    let self = Name selfName

    let given =
        if form = Form.Idle then
            [ e.Names.Fresh "instance" ]
        else
            []

    let knownOf record = stateName e (knownName role record)
    let intake = intakes e node self plan.Intake
    let place = place e node self (heldWith e node self intake)
    let intakeTypes = intake |> List.map (fun (r, _, _) -> r) |> Set.ofList

    // The call.
    let call, callGuard, callUpdate, callChanged =
        match t.On with
        | None -> [], [], [], []
        | Some(input, binders) when isWaitedFor e input ->
            let name = stateName e ("waiting " + role + "." + input)

            waitingCall e role self input binders,
            [ callWaits e role self input ],
            [ update name self (Tuple []) ],
            [ name ]
        | Some(input, binders) ->
            let name = stateName e ("calls " + role + "." + input)

            (binders
             |> List.map (fun b -> Bind(e.Names.Local b.Name, ofType e Inputs [] b.Type))),
            [ Infix("<", at name self, mostCalls e role input self) ],
            [ update name self (Infix("+", Name "@", Int 1L)) ],
            [ name ]

    let voices = LieCosts.voices e node plan

    let hearing (scope: Scope) : Scope =
        { scope with
            Heard = voices |> Option.map (_.Heard >> Name)
        }

    let clauses, uses =
        matched (hearing place) plan (fun p ->
            if intakeTypes.Contains p.Record || node.Explicit.Contains p.Record then
                Holding(Sure.unshelved e node p.Record self place.Held[p.Record]), false
            else
                Available,
                List.contains p.Record node.Tracked
                && (e.Plan.Live.IsNone || Sure.mayFade e role p.Record p.Verifier))

    // What is held after the firing, of the tracked types that it uses.
    let heldAfter =
        node.Tracked
        |> List.choose (fun record ->
            match uses |> List.filter (fun (r, _) -> r = record) |> List.map snd with
            | [] -> None
            | sets ->
                let name = e.Names.Fresh("held" + legal record)
                let known = at (knownOf record) self

                let value =
                    if e.Plan.Live.IsNone then
                        List.fold union known sets
                    else
                        union known (Sure.fading e role record self (List.reduce union sets))

                Some(record, name, value))

    let after =
        { place with
            Held =
                heldAfter
                |> List.fold (fun m (r, name, _) -> Map.add r (Name name) m) place.Held
        }

    // What is promised and has not arrived must not have prevented it.
    let inTime =
        { after with
            Held =
                node.Explicit
                |> Set.fold (fun m r -> Map.add r (union after.Held[r] (Sure.sure e role r self)) m) after.Held
        }

    let early, late = conditions e t

    // Refraction.
    let kept = plan.Memory = Refraction.Memory.Kept

    let firedName =
        if kept then
            stateName e ("fired " + role + "." + t.Name)
        else
            ""

    let firedUpdate =
        if kept then
            [ update firedName self (Infix("\\cup", Name "@", Set [ instance place t ])) ]
        else
            []

    let refraction, duplicates =
        match notFired e role self plan with
        | [ Guard isFirst ] when Plan.mayDuplicate e.Plan plan ->
            let budget = Mommie.Core.Syntax.Tree.RunBudget.Duplicates
            let name = stateName e (Counters.key budget)

            [ Guard(disj [ isFirst; Counters.allows e budget ]) ],
            [
                name, equal (Prime(Name name)) (If(isFirst, Name name, Infix("+", Name name, Int 1L)))
            ]
        | clauses -> clauses, []

    let trigger =
        clauses
        @ refraction
        @ (given |> List.map (fun name -> Guard(equal (instance place t) (Name name))))
        @ (heldAfter |> List.map (fun (_, name, value) -> Define(name, value)))
        @ guards (hearing after) t late
        |> LieCosts.charge
            e
            (aroundIntakes e node self intake)
            (voices
             |> Option.map (fun v -> v, LieCosts.result e t [ for _, name, _ in heldAfter -> name ]))

    let message = consumption place t
    let counted = duplicates @ message.Counted @ trigger.Counted

    let all =
        call
        @ (intake |> List.collect (fun (_, clauses, _) -> clauses))
        @ trigger.Clauses
        @ message.Clauses
        @ (if form = Form.Timely then guards inTime t late else [])
        @ (if form = Form.Idle then
               []
           else
               Staging.guards e (Deed.Fire(role, t.Name)) self)

    let held =
        (intake |> List.map (fun (r, _, held) -> r, held))
        @ (heldAfter |> List.map (fun (r, name, _) -> r, Name name))

    let run = run t.Body (message.Begin(Retires.withHeld (start t.Body after)))

    let inner =
        finish
            e
            node
            self
            held
            (callUpdate @ firedUpdate @ List.map snd counted)
            (callChanged @ (if kept then [ firedName ] else []) @ List.map fst counted)
            allVariables
            run

    let guards =
        mayFire e node t self @ callGuard @ (early |> List.map (expr place >> asValue))

    let name, comments = heading e role t form

    let whole =
        conj [ conj guards; compose all (free inner + exhausted e t clauses) inner ]

    { define name (selfName :: given) (if form = Form.Idle then unprimed whole else whole) with
        Comments = comments
        Source = Some(where e t.Span)
    }

/// A transition as an action of `self`.
let transition e allVariables node plan =
    action e allVariables node plan Form.Plain

/// A transition as an action of `self`, where what is promised to the node and has not arrived would not have prevented it.
let timely e allVariables node plan =
    action e allVariables node plan Form.Timely

/// Whether an instance of a recurring transition can fire at `self` without changing the state.
let idle (e: Emission) (node: Plan.NodePlan) (plan: Plan.TransitionPlan) : Definition = action e [] node plan Form.Idle

/// INIT of a node as an action of `self`.
let initial (e: Emission) (allVariables: string list) (node: Plan.NodePlan) (body: Statement list) : Definition =
    let role = node.Node.Role
    e.Names.StartDefinition()
    let selfName = e.Names.Fresh "self"
    let self = Name selfName
    let intake = intakes e node self node.InitIntake
    let place = place e node self (heldWith e node self intake)
    let started = stateName e ("started " + role)
    let charged = LieCosts.charge e (aroundIntakes e node self intake) None []

    let inner =
        finish
            e
            node
            self
            (intake |> List.map (fun (r, _, held) -> r, held))
            (update started self (Bool true) :: List.map snd charged.Counted)
            (started :: List.map fst charged.Counted)
            allVariables
            (run body (Retires.withHeld (start body place)))

    let name = e.Names.Global("init " + role, "Start" + legal role)

    let clauses =
        (intake |> List.collect (fun (_, clauses, _) -> clauses)) @ charged.Clauses

    { define name [ selfName ] (conj [ conj (alive e node self false); compose clauses (free inner) inner ]) with
        Source = Some(where e node.Node.Span)
    }
