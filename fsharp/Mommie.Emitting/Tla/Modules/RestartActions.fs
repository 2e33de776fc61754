/// Restarts as TLA+ actions, as `Semantics.Restarting` defines them.
module internal Mommie.Core.Tla.RestartActions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Expressions

let private nodes (e: Emission) : Plan.NodePlan list =
    e.Plan.Nodes |> List.filter _.MayRestart

/// The name of the action.
let nameOf (e: Emission) (kind: FaultKind) : string =
    Allocation.named e $"{kind} action" (string kind)

/// The kinds of restart that have an action.
let kinds (e: Emission) : FaultKind list =
    if (nodes e).IsEmpty then
        []
    else
        e.Program.Restarts |> List.map _.Kind |> List.distinct

/// The principals that run a NODE which may restart.
let candidates (e: Emission) : Expr =
    nodes e |> List.map (fun n -> roleSet e n.Node.Role) |> List.reduce union

/// The node's variables, by name, with their values after the step.
let private resets (e: Emission) (kind: FaultKind) (self: Expr) (node: Plan.NodePlan) : (string * Expr) list =
    let role = node.Node.Role

    let scope =
        { outside e with
            Role = Some role
            Self = self
        }

    let initial =
        [
            for v in node.Node.Variables |> List.filter (Restarts.resets kind) -> v.Name, expr scope v.Initial
        ]

    let restarted =
        { scope with
            Assigned = Map initial
            Called = true
        }

    let global' (variable: string) : string =
        e.Names.Global(Key.variable role variable, variable)

    [
        for variable, value in initial do
            global' variable, value
        for v in node.Node.Variables |> List.filter Learnable.isStore do
            global' v.Name, union (At(Name(global' v.Name), self)) (expr restarted v.Initial)
        if node.Started then
            stateName e ("started " + role), Bool false
        if node.History then
            stateName e ("history " + role), Tuple []
        for input in List.filter (isWaitedFor e) node.Inputs do
            stateName e $"waiting {role}.{input}", Tuple []
        for t in node.Transitions |> List.filter _.Memory.IsKept do
            stateName e $"fired {role}.{t.Transition.Name}", Set []
        for record in node.Tracked do
            stateName e (Effects.knownName role record), Set []
        for site in Promises.sites e |> List.filter (fun site -> site.Role = role) do
            stateName e site.Key, Set []
    ]

/// The variables that say what is promised, with their values after the step.
let private promises (e: Emission) (self: Expr) : (string * Expr) list =
    let those (condition: Expr -> Expr) (items: Expr) : Expr =
        let item = e.Names.Fresh "item"
        Filter(bound item items, condition (Name item))

    let isOwn (statement: Expr) : Expr = equal (Field(statement, "by")) self

    let ofOthers (key: string) : Expr =
        Name(stateName e key)
        |> those (fun entry -> negate (equal (Field(entry, "at")) self))

    [
        for record in Retires.records e do
            let stm = e.Names.Fresh "stm"

            let ended =
                Image(Retires.entry self (Name stm), [ bound stm (those isOwn (published e record).Value) ])

            stateName e (Retires.key record), union (ofOthers (Retires.key record)) ended
        for key in Retires.shelvedRecords e |> List.map Retires.shelvedKey do
            stateName e key, ofOthers key
        for name in Cited.all e |> List.collect _.Keys |> List.map (stateName e) do
            name, Cited.whereCarrier e (isOwn >> negate) (Name name)
    ]

/// The variables that count the step, each with its condition and its value after the step.
let private counters (e: Emission) (kind: FaultKind) (self: Expr) : (Expr * (string * Expr)) list =
    let tally (bounded: FaultKind) (key: string) : Expr * (string * Expr) =
        let after = union (Name(stateName e key)) (Set [ self ])

        conj
            [
                for limit in Restarts.limits e.Program kind do
                    if limit.Counts = bounded then
                        let count = Apply("Cardinality", [ Infix("\\cap", after, roleSet e limit.Role) ])
                        Infix("<=", count, expr (outside e) limit.Most)
            ],
        (stateName e key, after)

    let restarts = stateName e (Counters.key RunBudget.Restarts)

    [
        Counters.allows e RunBudget.Restarts, (restarts, Infix("+", Name restarts, Int 1L))
        if Restarts.isBounded e.Program FaultKind.Restart then
            tally FaultKind.Restart "restarted"
        if kind.IsAmnesia && Restarts.isBounded e.Program kind then
            tally kind "amnesic"
    ]

/// The action of one of `kinds`. It determines the variables `all`.
let action (e: Emission) (all: string list) (kind: FaultKind) : Definition =
    let name = nameOf e kind
    e.Names.StartDefinition()
    let selfName = e.Names.Fresh "self"
    let self = Name selfName

    let atNode (node: Plan.NodePlan) (value: Expr) (otherwise: Expr) : Expr =
        if (nodes e).Length = 1 then
            value
        else
            If(isIn self (roleSet e node.Node.Role), value, otherwise)

    let conditions, counted = List.unzip (counters e kind self)

    let changes =
        [
            yield! counted
            for node in nodes e do
                for variable, value in resets e kind self node do
                    variable, atNode node (Except(Name variable, [ PathAt self, value ])) (Name variable)
            yield! promises e self
        ]

    let queues = Channels.afterRestart e self

    let covered =
        [
            for clause in e.Program.Restarts do
                if clause.Kind = kind then
                    roleSet e clause.Role
        ]

    let body =
        [
            isIn self (List.reduce union covered)
            yield! Effects.running e self
            for node in nodes e |> List.filter _.Started do
                atNode node (at (stateName e ("started " + node.Node.Role)) self) (Bool true)
            yield! conditions
            for variable, value in changes do
                equal (Prime(Name variable)) value
            for variable, values in queues do
                isIn (Prime(Name variable)) values
            Prefix("UNCHANGED", Tuple(all |> List.except (List.map fst (changes @ queues)) |> List.map Name))
        ]

    { define name [ selfName ] (conj body) with
        Comments =
            [
                $"""A node restarts, and {(if kind.IsAmnesia then "loses" else "keeps")} its STABLE variables."""
            ]
    }
