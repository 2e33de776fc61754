/// Makes each DEADLINE a variable, with the transitions that let it pass (docs/adr/0072-deadlines.md).
module internal Mommie.Core.Typing.Passing

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.References

/// The variable for `DEADLINE name;`, which has passed at first.
let variable (ctx: Context) (isStable: bool) (name: string) (doc: string list) (span: Span) : Variable =
    let states = Timing.states ctx

    {
        Name = name
        Type = TEnum states.Name
        Initial =
            { Deadlines.state states states.Members.Head with
                Span = span
            }
        Ghost = false
        Stable = isStable
        Doc = doc
        Span = span
    }

let private isDeadline (ctx: Context) (v: Variable) : bool =
    ctx.Derived.DeadlineStates
    |> Option.exists (fun states -> v.Type = TEnum states.Name)

/// The DEADLINEs of a NODE.
let deadlines (ctx: Context) (node: Node) : Deadline list =
    let assigned: Lazy<Set<string * string>> =
        lazy
            Set
                [
                    for s in Walk.nodeStatements node do
                        match s.Node with
                        | Assign(name, { Node = EnumMember(_, state) }) -> name, state
                        | _ -> ()
                ]

    [
        for v in List.filter (isDeadline ctx) node.Variables ->
            {
                Owner = node.Role
                DeadlineName = v.Name
                Settings =
                    Timing.settings ctx
                    |> List.filter (fun (_, state) -> assigned.Value.Contains(v.Name, state))
            }
    ]

/// The model orders deadlines as a body sets them, and a loop over a set has no order.
let private refuseLoops (ctx: Context) (node: Node) (names: string list) : unit =
    for loop in Walk.nodeStatements node do
        match loop.Node with
        | ForEach(_, _, body) ->
            for s in Walk.statements body do
                match s.Node with
                | Assign(name, _) when List.contains name names ->
                    error
                        ctx
                        "MOM2410"
                        s.Span
                        $"the DEADLINE '{name}' is set inside a FOREACH"
                        "Set it before or after the loop. No time passes within a firing."
                | _ -> ()
        | _ -> ()

/// `name WHERE d is running EVERY duration @@{ d has passed @@}`. With one setting, any state but `passed` is that one, and saying so
/// spares proofs a lemma.
let private passing
    (ctx: Context)
    (v: Variable)
    (isOnly: bool)
    (name: string)
    (duration: string, running: string)
    : Transition =
    let states = Timing.states ctx
    let current = made v.Span v.Type (Variable v.Name)

    let condition =
        if isOnly then
            Binary(BinaryOp.NotEqual, current, v.Initial)
        else
            Binary(BinaryOp.Equal, current, Deadlines.state states running)

    {
        Name = name
        Named = true
        On = None
        When = []
        Picks = []
        Where = Some(made v.Span TBool condition)
        Unless = None
        Delay =
            Some
                {
                    Duration = duration
                    Times = None
                    IsPeriodic = true
                }
        Body =
            [
                {
                    Node = Assign(v.Name, v.Initial)
                    Span = v.Span
                }
            ]
        BodyProgram = None
        Recurrence = Recurrence.Once
        Passes = Some v.Name
        Doc = []
        Span = v.Span
    }

/// The NODE with a transition for each DEADLINE and each DURATION that it is set to.
let apply (ctx: Context) (node: Node) : Node =
    let own = deadlines ctx node

    let taken =
        System.Collections.Generic.HashSet<string>(node.Transitions |> List.map _.Name)

    let transitions =
        [
            for deadline in own do
                let v = node.Variables |> List.find (fun v -> v.Name = deadline.DeadlineName)
                let isOnly = deadline.Settings.Length = 1

                for setting in deadline.Settings do
                    let name =
                        if isOnly then
                            $"{v.Name}_passes"
                        else
                            $"{v.Name}_passes_{fst setting}"

                    passing ctx v isOnly (Declaring.numbered (taken.Add >> not) name) setting
        ]

    if own.IsEmpty then
        node
    else
        refuseLoops ctx node (own |> List.map _.DeadlineName)

        { node with
            Transitions = node.Transitions @ transitions
        }
