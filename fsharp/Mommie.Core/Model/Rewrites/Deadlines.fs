/// Deadlines, and the one fact about time: a deadline that was set no later than another, with a shorter duration, passes first
/// (docs/adr/0072-deadlines.md).
///
/// The type checker makes each DEADLINE a variable, and adds a transition that lets it pass. In that program deadlines pass in any
/// order, so it has every real run, and what an analysis finds for all its runs is true. Nodes run it, with a clock that fires those
/// transitions. Whoever needs the order calls `ordered`.
module Mommie.Core.Model.Deadlines

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The DEADLINEs of a role's NODE.
let ofRole (program: Program) (role: string) : Deadline list =
    program.Clock.Deadlines |> List.filter (fun d -> d.Owner = role)

/// The DEADLINE that a variable of the role's NODE stands for.
let tryFind (program: Program) (role: string) (variable: string) : Deadline option =
    ofRole program role |> List.tryFind (fun d -> d.DeadlineName = variable)

/// The DEADLINE that a statement of the role's NODE sets, and the DURATION.
let setBy (program: Program) (role: string) (statement: Statement) : (Deadline * string) option =
    match statement.Node with
    | Assign(variable, { Node = EnumMember(_, state) }) ->
        tryFind program role variable
        |> Option.bind (fun deadline ->
            deadline.Settings
            |> List.tryFind (snd >> (=) state)
            |> Option.map (fun (duration, _) -> deadline, duration))
    | _ -> None

/// Whether the assumptions make the first DURATION shorter than the second, directly or through others.
let isShorter (assumed: DurationOrder list) (shorter: string) (longer: string) : bool =
    let seen = System.Collections.Generic.HashSet<string>()

    let rec reaches (from: string) : bool =
        assumed
        |> List.exists (fun o -> o.Shorter = from && (o.Longer = longer || seen.Add o.Longer && reaches o.Longer))

    reaches shorter

/// A member of `Clock.States`.
let state (states: Enum) (name: string) : Expr =
    Build.make (TEnum states.Name) (EnumMember(states.Name, name))

/// `PASSED(deadline)`
let passed (states: Enum) (deadline: Expr) : Expr =
    { deadline with
        Node =
            Binary(
                BinaryOp.Equal,
                deadline,
                { state states states.Members.Head with
                    Span = deadline.Span
                }
            )
        Type = TBool
    }

/// That a deadline is in a state of `Clock.States`, as a proof file says it.
let spell (program: Program) (deadline: string) (state: string) : string =
    match
        program.Clock.Deadlines
        |> List.collect _.Settings
        |> List.tryFind (snd >> (=) state)
    with
    | Some(duration, _) -> $"RUNNING({deadline}, {duration})"
    | None when
        program.Clock.States
        |> Option.exists (fun states -> states.Members.Head = state)
        ->
        $"PASSED({deadline})"
    // No body sets a deadline to that DURATION.
    | None -> "FALSE"

/// A kind of deadline that can have to wait for another.
type Order = { Later: Deadline; Earlier: Deadline }

/// The pairs of DEADLINEs whose durations are ordered.
let orders (clock: Clock) : Order list =
    [
        for later, earlier in List.allPairs clock.Deadlines clock.Deadlines do
            if
                List.allPairs earlier.Settings later.Settings
                |> List.exists (fun ((short, _), (long, _)) -> isShorter clock.Assumed short long)
            then
                { Later = later; Earlier = earlier }
    ]

let private infix: string = " outlasts "

/// The shared ghost of an order, given the role and name of each DEADLINE. It holds `(p, q)` if p's `later` cannot pass while q's
/// `earlier` is running. No program can spell its name.
let ghostOf (later: string * string) (earlier: string * string) : Expr =
    Variable $"{fst later}.{snd later}{infix}{fst earlier}.{snd earlier}"
    |> Build.make (TSet(TTuple [ TRole(fst later); TRole(fst earlier) ]))

/// Whether the variable is such a ghost.
let isOrderGhost (variable: string) : bool = variable.Contains infix

let private ghost (order: Order) : Expr =
    ghostOf (order.Later.Owner, order.Later.DeadlineName) (order.Earlier.Owner, order.Earlier.DeadlineName)

let private nameOf (order: Order) : string =
    match (ghost order).Node with
    | Variable name -> name
    | _ -> invalidOp "an order's ghost is a variable"

/// The order whose ghost has this name.
let tryOrder (clock: Clock) (variable: string) : Order option =
    if isOrderGhost variable then
        orders clock |> List.tryFind (nameOf >> (=) variable)
    else
        None

let private truth: ExprNode -> Expr = Build.make TBool

/// The name must have a space. Ghost code shares the scope of the body around it, and would overwrite a name that the program can spell.
let private binder (name: string) (t: Type) : Binder * Expr =
    Build.named name t, Build.make t (Local name)

/// Ranges over the honest nodes that have the earlier deadline: the generator, the pair of ME and such a node, and its deadline.
let private others (states: Enum) (order: Order) : Generator * Expr * Expr =
    let role = order.Earlier.Owner
    let other, named = binder "other node" (TRole role)
    let everyone = Build.make (TSet(TRole role)) (RoleSet role)
    let me = Build.make (TRole order.Later.Owner) Me

    {
        Binder = other
        Source = Build.make everyone.Type (BuiltinCall(Builtin.Honest, [ everyone ]))
    },
    Build.make (TTuple [ me.Type; named.Type ]) (Tuple [ me; named ]),
    Build.make (TEnum states.Name) (NodeVariable(named, role, order.Earlier.DeadlineName))

/// The order without the pairs that have ME at this position.
let private withoutMe (order: Order) (position: int) : Expr =
    let role = TRole (if position = 1 then order.Later else order.Earlier).Owner

    let pair, named =
        binder "node pair" (TTuple [ TRole order.Later.Owner; TRole order.Earlier.Owner ])

    let isOthers =
        Build.test BinaryOp.NotEqual (Build.make role (TupleItem(named, position))) (Build.make role Me)

    SetComprehension(named, [ Generate { Binder = pair; Source = ghost order }; Condition isOthers ])
    |> Build.make (ghost order).Type

/// The pairs of ME and the nodes whose earlier deadline is running with a duration shorter than this one.
let private waitsFor (clock: Clock) (states: Enum) (order: Order) (duration: string) : Expr =
    let generator, pair, theirs = others states order

    let excluded =
        states.Members.Head
        :: [
            for other, running in order.Earlier.Settings do
                if not (isShorter clock.Assumed other duration) then
                    running
        ]

    let conditions =
        [
            for name in excluded -> Condition(truth (Binary(BinaryOp.NotEqual, theirs, state states name)))
        ]

    Build.make (ghost order).Type (SetComprehension(pair, Generate generator :: conditions))

/// What setting a deadline, or with None its passing, does to the orders. Either ends all that was known about it. Setting it loses
/// nothing that followed by transitivity: if `a` had to pass before it and it before `c`, then `a` was running when `c` was set.
let private updates (clock: Clock) (states: Enum) (deadline: Deadline) (duration: string option) : StatementNode list =
    [
        for order in orders clock do
            if order.Earlier = deadline then
                Assign(nameOf order, withoutMe order 2)

            if order.Later = deadline then
                let rest = withoutMe order 1

                match duration with
                | Some longer when
                    order.Earlier.Settings
                    |> List.exists (fun (d, _) -> isShorter clock.Assumed d longer)
                    ->
                    Assign(
                        nameOf order,
                        Build.make rest.Type (Binary(BinaryOp.Union, rest, waitsFor clock states order longer))
                    )
                | _ -> Assign(nameOf order, rest)
    ]

/// Whether every deadline that must pass before ME's has. A restart can end the earlier one without removing its pair.
let private mayPass (states: Enum) (order: Order) : Expr =
    let generator, pair, theirs = others states order
    let waits = Build.test BinaryOp.In pair (ghost order)
    truth (Quantified(Quantifier.Forall, [ generator ], truth (Binary(BinaryOp.Implies, waits, passed states theirs))))

let private orderNode (program: Program) (states: Enum) (node: Node) : Node =
    let ghostCode (at: Statement) (deadline: Deadline) (duration: string option) : Statement list =
        match updates program.Clock states deadline duration with
        | [] -> []
        | code ->
            [
                { at with
                    Node = Annotation(GhostCode [ for form in code -> { at with Node = form } ])
                }
            ]

    let statement (s: Statement) : Statement list =
        match s.Node with
        | Assign(variable, _) ->
            s
            :: [
                for deadline in Option.toList (tryFind program node.Role variable) do
                    yield! ghostCode s deadline (setBy program node.Role s |> Option.map snd)
            ]
        | _ -> [ s ]

    let transition (t: Transition) : Transition list =
        let guards =
            orders program.Clock
            |> List.filter (fun o -> o.Later.Owner = node.Role && Some o.Later.DeadlineName = t.Passes)
            |> List.map (mayPass states)

        let conjoin (own: Expr) (guard: Expr) : Expr =
            { own with
                Node = Binary(BinaryOp.And, own, guard)
            }

        [
            { t with
                Where = t.Where |> Option.map (fun own -> List.fold conjoin own guards)
            }
        ]

    Editing.node
        { Editing.keep with
            Statement = statement
            Transition = transition
        }
        node

/// The program in which deadlines pass only in an order that time allows. Ghost code keeps the order in shared ghosts, and each
/// passing transition's WHERE reads them, and other nodes' deadlines. It is the same object if it is ordered already, or has no order.
let ordered (program: Program) : Program =
    match program.Clock.States, orders program.Clock with
    | Some states, (_ :: _ as all) when program.Clock.Orders.IsEmpty ->
        let declare (order: Order) : Variable =
            {
                Name = nameOf order
                Type = (ghost order).Type
                Initial = Build.make (ghost order).Type (SetLiteral [])
                Ghost = true
                Stable = false
                Doc = []
                Span = states.Span
            }

        { program with
            Nodes = List.map (orderNode program states) program.Nodes
            Clock =
                { program.Clock with
                    Orders = List.map declare all
                }
        }
    | _ -> program
