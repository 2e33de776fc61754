/// The behaviour of a program in TLA+: Init, the actions of each NODE, crashes, Next, fairness and Spec.
module internal Mommie.Core.Tla.Behaviour

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Allocation
open Mommie.Core.Tla.State
open Mommie.Core.Tla.Functions

/// Units under a heading, or nothing if there are none.
let section (title: string) (units: Unit list) : Unit list =
    if units.IsEmpty then [] else Heading [ title ] :: units

/// The steps joined: one disjunct for each, for every node of its role.
let private next (e: Emission) (steps: (string * string) list) =
    e.Names.StartDefinition()
    let self = e.Names.Fresh "self"

    let crash =
        if e.Plan.Crashes then
            let running =
                e.Plan.Nodes |> List.map (fun n -> roleSet e n.Node.Role) |> List.reduce union

            [
                Exists([ bound self running ], Apply(named e "crash action" "Crash", [ Name self ]))
            ]
        else
            []

    disj (
        (steps
         |> List.map (fun (role, name) -> Exists([ bound self (roleSet e role) ], Apply(name, [ Name self ]))))
        @ crash
        @ [
            for kind in RestartActions.kinds e ->
                Exists([ bound self (RestartActions.candidates e) ], Apply(RestartActions.nameOf e kind, [ Name self ]))
        ]
    )

/// What the machine of a temporal property adds to one NODE.
type private Lasting =
    {
        Node: Plan.NodePlan
        /// steps that the reduced machine does not have
        Steps: Live.Step list
        /// every step that somebody owes
        Owed: Live.Step list
        /// for transitions with a duration named after TIMELY or EVENTUALLY TIMELY: the name of the transition, and it where it is in time
        Timely: (Transition * (string * Definition)) list
        /// for recurring transitions that are fair: whether an instance can fire without effect
        Idle: Definition list
    }

let private isEventuallyTimely (e: Emission) (t: Transition) : bool =
    t.Delay
    |> Option.exists (fun d -> List.contains d.Duration e.Plan.Live.Value.Property.Timely)

/// One form of a transition's action.
let private firing
    (e: Emission)
    (all: string list)
    (form: Emission -> string list -> Plan.NodePlan -> Plan.TransitionPlan -> Definition)
    (n: Plan.NodePlan)
    (t: Plan.TransitionPlan)
    : Definition =
    Staging.staged e (Deed.Fire(n.Node.Role, t.Transition.Name)) (Expiry.variablesOf e all t) (fun own ->
        form e own n t)

let private lasting (e: Emission) all (n: Plan.NodePlan) (start: Definition list) (actions: Definition list) : Lasting =
    match e.Plan.Live with
    | None ->
        {
            Node = n
            Steps = Live.losses e all n
            Owed = []
            Timely = []
            Idle = []
        }
    | Some live ->
        let steps =
            Live.ends e all n
            @ Live.arrivals e all n
            @ Live.losses e all n
            @ Live.calls e all n

        let idle =
            n.Transitions
            |> List.map (fun t ->
                match t.Transition.Delay with
                // A deadline that passes always changes the state.
                | _ when t.Transition.Passes.IsSome -> None
                | Some d when not (List.contains d.Duration live.Property.Fair) -> None
                | _ when Mommie.Core.Model.Links.mayIdle e.Program t.Transition -> Some(Actions.idle e n t)
                | _ -> None)

        let fired =
            List.map3
                (fun (t: Plan.TransitionPlan) (action: Definition) (idle: Definition option) ->
                    ({
                        Role = n.Node.Role
                        Definition = action
                        Owed = Live.owed e n t idle
                        Once = false
                    }
                    : Live.Step))
                n.Transitions
                actions
                idle

        {
            Node = n
            Steps = steps
            Owed = List.map (Live.init e n) start @ fired @ steps |> List.filter _.Owed.IsSome
            Timely =
                List.zip n.Transitions actions
                |> List.filter (fun (t, _) ->
                    isEventuallyTimely e t.Transition || Timeouts.isTimely e.Plan t.Transition)
                |> List.map (fun (t, action) -> t.Transition, (action.Name, firing e all Actions.timely n t))
            Idle = List.choose id idle
        }

/// The definitions of one NODE.
type private NodeDefinitions =
    {
        Helpers: Definition list
        Start: Definition list
        Actions: Definition list
        Lasting: Lasting
    }

let private nodeDefinitions (e: Emission) (all: string list) (n: Plan.NodePlan) : NodeDefinitions =
    let functions = n.Node.Functions |> List.map (nodeFunctionDefinition e n.Node.Role)

    let start =
        [
            for body in Option.toList n.Node.Init ->
                Staging.staged e (Deed.Init n.Node.Role) all (fun own -> Actions.initial e own n body)
        ]

    let actions = n.Transitions |> List.map (firing e all Actions.transition n)

    {
        Helpers = functions
        Start = start
        Actions = actions
        Lasting = lasting e all n start actions
    }

let private nodeSection (n: NodeDefinitions) : Unit list =
    let node = n.Lasting.Node.Node

    let definitions =
        n.Helpers
        @ n.Start
        @ n.Actions
        @ List.map (snd >> snd) n.Lasting.Timely
        @ n.Lasting.Idle
        @ (n.Lasting.Steps |> List.map _.Definition)

    Heading($"NODE {node.Role}" :: node.Doc) :: List.map Unit.Define definitions

/// The role and name of each action, in the order of the disjuncts of Next.
let private stepsOf (nodes: NodeDefinitions list) : (string * string) list =
    let each (part: NodeDefinitions -> Definition list) : (string * string) list =
        nodes
        |> List.collect (fun n -> part n |> List.map (fun d -> n.Lasting.Node.Node.Role, d.Name))

    each _.Start
    @ each _.Actions
    @ (nodes
       |> List.collect _.Lasting.Steps
       |> List.map (fun s -> s.Role, s.Definition.Name))

let private crashAction (e: Emission) (all: string list) : Definition =
    e.Names.StartDefinition()
    let self = e.Names.Fresh "self"
    let crashed = stateName e "crashed"

    let promises =
        Promises.sites e |> List.map (fun site -> site.Role, stateName e site.Key)

    let citations = Cited.all e |> List.collect _.Keys |> List.map (stateName e)
    let queues = Channels.disconnected e (Name self)

    let others =
        List.except (crashed :: List.map snd promises @ citations @ List.map fst queues) all

    let uncited (variable: string) : Expr =
        let isOfOther (via: Expr) : Expr =
            negate (equal (Field(via, "by")) (Name self))

        equal (Prime(Name variable)) (Cited.whereCarrier e isOfOther (Name variable))

    // Its promises end with it: who would send again is gone.
    let forgotten =
        promises
        |> List.map (fun (role, p) ->
            let node = e.Names.Fresh "n"

            equal
                (Prime(Name p))
                (Function([ bound node (honest e role) ], If(equal (Name node) (Name self), Set [], at p (Name node)))))

    { define
          (named e "crash action" "Crash")
          [ self ]
          (conj
              [
                  isIn (Name self) (Name(stateName e "mayCrash"))
                  Infix("\\notin", Name self, Name crashed)
                  equal (Prime(Name crashed)) (Infix("\\cup", Name crashed, Set [ Name self ]))
                  conj (
                      forgotten
                      @ List.map uncited citations
                      @ [ for name, rest in queues -> equal (Prime(Name name)) rest ]
                  )
                  Prefix("UNCHANGED", Tuple(others |> List.map Name))
              ]) with
        Comments = [ "A principal stops for good." ]
    }

let private initialState (variables: StateVariable list) : Definition =
    define
        "Init"
        []
        (conj (
            variables
            |> List.map (fun v ->
                if v.ChosenFrom then
                    isIn (Name v.Name) v.Initial
                else
                    equal (Name v.Name) v.Initial)
        ))

/// The steps, with some of them replaced.
let private replacing (others: (string * Definition) list) (steps: (string * string) list) : (string * string) list =
    let instead = others |> List.map (fun (name, d) -> name, d.Name) |> Map.ofList

    steps
    |> List.map (fun (role, name) -> role, Map.tryFind name instead |> Option.defaultValue name)

/// From some point on, what is promised arrives before a duration named after EVENTUALLY TIMELY ends.
let private timelyStep
    (e: Emission)
    (steps: (string * string) list)
    (timely: (string * Definition) list)
    : Definition list =
    match timely with
    | [] -> []
    | _ ->
        [
            { define (named e "timely next" "TimelyNext") [] (next e (replacing timely steps)) with
                Comments =
                    [
                        "A step, but no end of a duration that something promised would have prevented."
                    ]
            }
        ]

/// The sections of a module from Init to Spec.
let specification (e: Emission) (variables: StateVariable list) : Unit list =
    let all = variables |> List.map _.Name
    let nodes = e.Plan.Nodes |> List.map (nodeDefinitions e all)

    let fault (kind: Mommie.Core.Syntax.Tree.FaultKind) (action: string list -> Definition) : Unit =
        Unit.Define(Staging.staged e (Deed.Fail kind) all action)

    let crash =
        [
            if e.Plan.Crashes then
                fault Mommie.Core.Syntax.Tree.FaultKind.Crash (crashAction e)
        ]

    let restarts =
        RestartActions.kinds e
        |> List.map (fun kind -> fault kind (fun own -> RestartActions.action e own kind))

    let steps = stepsOf nodes

    let timely (wanted: Transition -> bool) : (string * Definition) list =
        nodes
        |> List.collect _.Lasting.Timely
        |> List.filter (fst >> wanted)
        |> List.map snd

    let timeouts =
        timely (Timeouts.isTimely e.Plan)
        |> List.map (fun (action, unprevented) -> action, Expiry.restrict e action unprevented.Name)

    let expiry =
        if timeouts.IsEmpty then
            []
        else
            Expiry.busy e @ List.map snd timeouts

    let nextStep = define "Next" [] (next e (replacing timeouts steps))
    let owed = nodes |> List.collect _.Lasting.Owed
    let fair = owed |> List.choose (Live.fairness e)
    let timelyNext = timely (isEventuallyTimely e) |> timelyStep e steps

    let spec =
        [
            yield Name "Init"
            yield Prefix("[]", Square(Name "Next", Name "vars"))
            yield! Staging.fairness e
            for d in fair do
                yield Name d.Name
            for d in timelyNext do
                yield Prefix("<>", Prefix("[]", Square(Name d.Name, Name "vars")))
        ]

    [ Heading [ "The first state." ]; Unit.Define(initialState variables) ]
    @ section "START." (List.map Unit.Define (Staging.advance e))
    @ List.collect nodeSection nodes
    @ section "Faults." (crash @ restarts)
    @ section "TIMELY: timeouts wait until the system is idle." (List.map Unit.Define expiry)
    @ [ Heading [ "The system." ]; Unit.Define nextStep ]
    @ (timelyNext |> List.map Unit.Define)
    @ section
        "Fairness: no step stays pending for ever. The pending instances of a step are a set that changes when the step is taken."
        (List.choose (fun (step: Live.Step) -> step.Owed) owed @ fair
         |> List.map Unit.Define)
    @ [ Unit.Define(define "Spec" [] (And spec)) ]
