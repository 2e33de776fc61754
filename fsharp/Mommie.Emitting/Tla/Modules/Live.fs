/// The machine of a temporal property in TLA+: the steps that the reduced machine does not have, and fairness.
///
/// Weak fairness of docs/internals/semantics.md asks of each instance that is owed for ever that it is done again and again. Firing an instance that is owed changes the state, so
/// that in a fair run no set of instances, not empty, is for ever exactly what a transition owes while it takes no step. This is what is said here, for each transition of each
/// node: it needs no list of all instances. It asks less than the definition, so that a property that TLC finds to hold holds of all fair runs; a run that TLC finds is held
/// against the definition (`Tlc`).
module Mommie.Core.Tla.Live

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Universes
open Mommie.Core.Tla.Effects
open Mommie.Core.Tla.Triggers

/// A step of every node of a role, or what is owed of one.
type Step =
    {
        Role: string
        Definition: Definition
        /// what it owes: the definition of a set, or of a condition where `Once`
        Owed: Definition option
        /// it can be done so often and no more: it must not be owed for ever
        Once: bool
    }

let private unchanged (all: string list) (changed: string list) =
    match all |> List.filter (fun v -> not (List.contains v changed)) with
    | [] -> []
    | [ one ] -> [ Prefix("UNCHANGED", Name one) ]
    | many -> [ Prefix("UNCHANGED", Tuple(List.map Name many)) ]

/// `IF alive THEN owed ELSE nothing`: variables of a Byzantine are not there.
let private owedWhere (conditions: Expr list) owed nothing =
    match conditions with
    | [] -> owed
    | _ -> If(conj conditions, owed, nothing)

let private owedName (e: Emission) (step: string) =
    e.Names.Global("owed " + step, "Owed_" + step)

/// The due instances of a transition, as a definition that `heading` names and describes. None where nobody has to fire it.
/// `held`: what a node is taken to hold of a type with arrival steps.
let private due
    (e: Emission)
    (node: Plan.NodePlan)
    (plan: Plan.TransitionPlan)
    (idle: Definition option)
    (held: Expr -> string -> Expr)
    (heading: string -> string * string)
    : Definition option =
    let t = plan.Transition
    let role = node.Node.Role
    let live = e.Plan.Live.Value

    let mustEnd =
        match t.Delay with
        | Some d -> t.Passes.IsSome || List.contains d.Duration live.Property.Fair
        | None -> true

    let mustTake =
        match t.On with
        | Some(input, _) -> isWaitedFor e input
        | None -> true

    if not (mustEnd && mustTake) || live.Retire.NeverDue.Contains(role, t.Name) then
        None
    else
        e.Names.StartDefinition()
        let selfName = e.Names.Fresh "self"
        let self = Name selfName
        let place = place e node self (held self)
        let early, late = conditions e t

        let clauses, _ =
            matched place plan (fun p ->
                (if Links.isLinked e.Program p.Record then
                     Available
                 elif node.Explicit.Contains p.Record then
                     Holding(Sure.unshelved e node p.Record self place.Held[p.Record])
                 else
                     Holding(Sure.sure e role p.Record self)),
                false)

        // Only the message of an issuer that is still running is due.
        let isPromised =
            [
                for p, _ in Option.toList (Links.takenBy e.Program t) do
                    yield! running e (expr place (Links.issuerOf p)) |> List.map Guard
            ]

        let call, waits =
            match t.On with
            | Some(input, binders) -> waitingCall e role self input binders, [ callWaits e role self input ]
            | None -> [], []

        let hasEffect =
            Option.toList idle
            |> List.map (fun d -> Guard(negate (Apply(d.Name, [ self; instance place t ]))))

        let instances =
            setOfClauses
                (instance place t)
                (call
                 @ clauses
                 @ isPromised
                 @ notFired e role self plan
                 @ guards place t late
                 @ hasEffect)

        let name, comment = heading (e.Names.Global(Key.transition role t.Name, t.Name))

        Some(
            { define
                  name
                  [ selfName ]
                  (owedWhere (mayFire e node t self @ waits @ (early |> List.map (expr place))) instances (Set [])) with
                Comments = [ comment ]
            }
        )

let private known (e: Emission) (node: Plan.NodePlan) (self: Expr) (record: string) : Expr =
    at (stateName e (knownName node.Node.Role record)) self

/// What a node owes of a transition: the instances enabled with what is sure in place of what is held. None where nobody has to fire it.
/// `idle`: of a periodic transition, the predicate of the instances that are not owed because they can fire without effect.
let owed (e: Emission) (node: Plan.NodePlan) (plan: Plan.TransitionPlan) (idle: Definition option) : Definition option =
    due e node plan idle (known e node) (fun name ->
        owedName e name, $"The instances of {name} that are pending at self.")

/// What a node will owe of a transition once its promised statements have arrived.
let work (e: Emission) (node: Plan.NodePlan) (plan: Plan.TransitionPlan) : Definition option =
    let arrived (self: Expr) (record: string) : Expr =
        union (known e node self record) (Sure.sure e node.Node.Role record self)

    due e node plan None arrived (fun name ->
        e.Names.Global("work " + name, "Work_" + name),
        $"The instances of {name} that are pending at self once what is promised has arrived.")

/// Statements that arrive: a step for each record type whose statements do so in steps of their own.
let arrivals (e: Emission) (all: string list) (node: Plan.NodePlan) : Step list =
    let role = node.Node.Role

    node.Tracked
    |> List.filter node.Explicit.Contains
    |> List.map (fun record ->
        e.Names.StartDefinition()
        let selfName = e.Names.Fresh "self"
        let self = Name selfName
        let stm = e.Names.Fresh "stm"
        let known = stateName e (knownName role record)
        let name = e.Names.Global($"arrive {role} {record}", "Arrive" + legal record)

        let usable (self: Expr) : Expr =
            Sure.unshelved e node record self (at known self)

        let coming = union (offered e role record self) (Cited.offeredTo e record self)

        let unshelving =
            [
                if node.Shelves.Contains record then
                    stateName e (Retires.shelvedKey record)
            ]

        let effects =
            [
                update known self (Infix("\\cup", Name "@", Set [ Name stm ]))
                for shelved in unshelving do
                    equal (Prime(Name shelved)) (Infix("\\", Name shelved, Set [ Retires.entry self (Name stm) ]))
                yield! unchanged all (known :: unshelving)
            ]

        let arrive =
            { define
                  name
                  [ selfName ]
                  (conj (
                      (if node.EarlyArrivals.Contains record then
                           running e self
                       else
                           alive e node self true)
                      @ [ Exists([ bound stm (Infix("\\", coming, usable self)) ], conj effects) ]
                  )) with
                Comments = [ $"One {record} statement arrives." ]
            }

        e.Names.StartDefinition()
        let selfName = e.Names.Fresh "self"
        let self = Name selfName

        {
            Role = role
            Definition = arrive
            Owed =
                Some
                    { define
                          (owedName e name)
                          [ selfName ]
                          (owedWhere
                              (alive e node self true)
                              (Infix("\\", Sure.sure e role record self, usable self))
                              (Set [])) with
                        Comments = [ $"The {record} statements that are promised to self and have not arrived." ]
                    }
            Once = false
        })

/// The step in which a node loses a statement of this type. Nobody owes it.
let private loss (e: Emission) (all: string list) (node: Plan.NodePlan) (record: string) : Step =
    let role = node.Node.Role
    e.Names.StartDefinition()
    let selfName, stm = e.Names.Fresh "self", e.Names.Fresh "stm"
    let self = Name selfName
    let held = Sure.unshelved e node record self (known e node self record)
    let readers = e.Plan.Nodes |> List.filter (_.Tracked >> List.contains record)

    let name =
        "Lose" + legal record + (if readers.Length > 1 then "_" + legal role else "")

    let changes = Losses.changes e record self (Name stm)

    let effects =
        [
            negate (equal (Field(Name stm, "by")) self)
            for variable, value in changes do
                equal (Prime(Name variable)) value
            yield! unchanged all (List.map fst changes)
        ]

    let action =
        [
            yield! alive e node self true
            Counters.allows e Mommie.Core.Syntax.Tree.RunBudget.Losses
            Exists([ bound stm (Infix("\\", Sure.sure e role record self, held)) ], conj effects)
        ]

    {
        Role = role
        Definition =
            { define (e.Names.Global($"lose {role} {record}", name)) [ selfName ] (conj action) with
                Comments =
                    [
                        $"One {record} statement is no longer promised to self, though it may still arrive."
                    ]
            }
        Owed = None
        Once = false
    }

/// The step in which a node loses the head of one of its queues. The invariants' machine has it too.
let private lostMessage (e: Emission) (all: string list) (node: Plan.NodePlan) (link: Link) : Step =
    let role, budget = node.Node.Role, Mommie.Core.Syntax.Tree.RunBudget.Losses
    e.Names.StartDefinition()

    let selfName, by, message =
        e.Names.Fresh "self", e.Names.Fresh "by", e.Names.Fresh "message"

    let self, queues, count =
        Name selfName, Channels.variable e link, stateName e (Counters.key budget)

    let effects =
        [
            equal (Prime(Name queues)) (Channels.without e link (Name by) self (lazy Name message))
            equal (Prime(Name count)) (Infix("+", Name count, Int 1L))
            yield! unchanged all [ queues; count ]
        ]

    let some =
        Exists(
            [ bound by (Infix("\\", principals e, Set [ self ])) ],
            Exists([ bound message (Channels.heads e link (Name by) self) ], conj effects)
        )

    let name =
        e.Names.Global($"lose {role} {Links.name link}", "Lose" + legal (Links.name link))

    {
        Role = role
        Definition =
            { define name [ selfName ] (conj (alive e node self true @ [ Counters.allows e budget; some ])) with
                Comments = [ "One message to self is lost." ]
            }
        Owed = None
        Once = false
    }

/// A step for each record type and each link that the node reads, if the machine has LOSSES.
let losses (e: Emission) (all: string list) (node: Plan.NodePlan) : Step list =
    [
        if Plan.hasLosses e.Plan then
            yield! List.map (loss e all node) node.Tracked
        if List.contains Mommie.Core.Syntax.Tree.RunBudget.Losses (Plan.countedBudgets e.Plan) then
            for link in Channels.links e do
                if Links.receivers e.Program link |> List.exists (fun n -> n.Role = node.Node.Role) then
                    lostMessage e all node link
    ]

/// Calls of FAIR inputs.
let calls (e: Emission) (all: string list) (node: Plan.NodePlan) : Step list =
    let role = node.Node.Role

    node.Inputs
    |> List.filter (isWaitedFor e)
    |> List.map (fun input ->
        let port = node.Node.Inputs |> List.find (fun p -> p.Name = input)
        let waiting = stateName e ("waiting " + role + "." + input)
        let made = stateName e ("calls " + role + "." + input)
        let name = e.Names.Global($"call {role} {input}", "Call_" + legal input)

        let may self =
            alive e node self true
            @ [
                equal (at waiting self) (Tuple [])
                Infix("<", at made self, mostCalls e role input self)
            ]

        e.Names.StartDefinition()
        let selfName = e.Names.Fresh "self"
        let self = Name selfName
        let arguments = port.Parameters |> List.map (fun p -> e.Names.Fresh(legal p.Name))

        let bounds =
            List.map2 (fun (p: Binder) n -> bound n (ofType e Inputs [] p.Type)) port.Parameters arguments

        let effect =
            conj (
                [
                    update made self (Infix("+", Name "@", Int 1L))
                    update waiting self (Tuple [ Tuple(List.map Name arguments) ])
                ]
                @ unchanged all [ made; waiting ]
            )

        let call =
            { define
                  name
                  [ selfName ]
                  (conj (may self @ [ (if bounds.IsEmpty then effect else Exists(bounds, effect)) ])) with
                Comments =
                    [
                        $"The environment calls {input}; the call waits until a transition takes it."
                    ]
            }

        e.Names.StartDefinition()
        let selfName = e.Names.Fresh "self"
        let self = Name selfName

        {
            Role = role
            Definition = call
            Owed =
                Some
                    { define
                          (owedName e name)
                          [ selfName ]
                          (owedWhere
                              (may self)
                              (conj (bounds |> List.map (fun b -> Infix("#", b.Set, Set []))))
                              (Bool false)) with
                        Comments = [ $"Whether {input} is to be called." ]
                    }
            Once = true
        })

/// The updates, by variable, that keep only the citations whose carrier is still promised in the next state.
let private lapses (e: Emission) (carrier: string) : (string * Expr) list =
    [
        for v in Cited.carriedBy e carrier do
            let cited = stateName e (v.Key "cited")
            let stays = Cited.whereCarrier e (Sure.promised e carrier >> Prime) (Name cited)
            cited, equal (Prime(Name cited)) stays
    ]

/// Promises whose UNTIL holds: they end, and their node holds from then on what it used for that.
let ends (e: Emission) (all: string list) (node: Plan.NodePlan) : Step list =
    let role = node.Node.Role

    Promises.sites e
    |> List.filter (fun site -> site.Role = role)
    |> List.choose (fun site -> site.Publish.Until |> Option.map (fun until -> site, until))
    |> List.map (fun (site, until) ->
        e.Names.StartDefinition()
        let selfName = e.Names.Fresh "self"
        let self = Name selfName
        let p = e.Names.Fresh "promise"
        let promised = stateName e site.Key

        let place =
            Promises.captured (place e node self (fun r -> at (stateName e (knownName role r)) self)) site (Name p)

        let way (part: Pattern) : Source * bool =
            if node.Explicit.Contains part.Record then
                Holding(Sure.unshelved e node part.Record self (known e node self part.Record)), false
            else
                Available, Sure.mayFade e role part.Record part.Verifier

        let m = matchPattern place (byType way until) until
        let ended = update promised self (Infix("\\", Name "@", Set [ Name p ]))

        let remembered =
            [
                for record, statements in m.Uses do
                    let known = stateName e (knownName role record)
                    let used = Sure.fading e role record self statements
                    known, update known self (Infix("\\cup", Name "@", used))
            ]

        let lapsed = lapses e site.Publish.RecordType
        let changed = promised :: List.map fst (remembered @ lapsed)

        // The citations come last: they read the next state.
        let inner =
            conj (ended :: List.map snd remembered @ unchanged all changed @ List.map snd lapsed)

        let clauses = Bind(p, at promised self) :: m.Clauses

        {
            Role = role
            Definition =
                { define
                      (e.Names.Global("end " + site.Key, "End_" + promised))
                      [ selfName ]
                      (conj [ conj (alive e node self true); compose clauses (free inner) inner ]) with
                    Comments = [ "The UNTIL of a promise holds: it ends." ]
                    Source = Some(where e site.Publish.Span)
                }
            Owed = None
            Once = false
        })

/// INIT, as a step that is owed once.
let init (e: Emission) (node: Plan.NodePlan) (start: Definition) : Step =
    e.Names.StartDefinition()
    let selfName = e.Names.Fresh "self"

    {
        Role = node.Node.Role
        Definition = start
        Owed =
            Some
                { define
                      (owedName e start.Name)
                      [ selfName ]
                      (owedWhere (alive e node (Name selfName) false) (Bool true) (Bool false)) with
                    Comments = [ "Whether INIT is still to run." ]
                }
        Once = true
    }

/// The actions of the other transitions that can consume a message of this one. They do its duty too.
let private rivals (e: Emission) (step: Step) : string list =
    let node = e.Program.FindNode step.Role

    let action (t: Transition) : string =
        e.Names.Global(Key.transition step.Role t.Name, t.Name)

    node.Transitions
    |> List.filter (fun t -> action t = step.Definition.Name)
    |> List.collect (Links.rivals e.Program node)
    |> List.map action

/// Fairness of a step: for each node of its role, it is not for ever the same that is owed.
let fairness (e: Emission) (step: Step) : Definition option =
    step.Owed
    |> Option.map (fun owed ->
        e.Names.StartDefinition()
        let selfName = e.Names.Fresh "self"
        let self = Name selfName
        let set = Apply(owed.Name, [ self ])
        let renewals = Clocks.renewals e step.Role step.Definition.Name

        let taken =
            [
                for action in step.Definition.Name :: rivals e step -> Apply(action, [ self ])
            ]

        let formula =
            if step.Once then
                Prefix("[]", Prefix("<>", Prefix("~", set)))
            else
                Or
                    [
                        Prefix("[]", Prefix("<>", equal set (Set [])))
                        Prefix("[]", Prefix("<>", Angle(Or(taken @ [ Infix("#", Prime set, set) ]), Name "vars")))
                        // A renewal may leave the state unchanged, and no formula can say that such a step is taken. But one that is
                        // taken infinitely often is also enabled infinitely often, so every fair run satisfies this.
                        for renewal in renewals do
                            Prefix("[]", Prefix("<>", Prefix("ENABLED", Apply(renewal, [ self ]))))
                    ]

        let name =
            e.Names.Global("fair " + step.Definition.Name, "Fair_" + step.Definition.Name)

        { define name [] (Forall([ bound selfName (roleSet e step.Role) ], formula)) with
            Comments =
                [
                    if not renewals.IsEmpty then
                        "A deadline that can be set again and again need never pass."
                ]
        })
