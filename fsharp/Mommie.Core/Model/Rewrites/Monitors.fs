/// LINEARIZABLE as ghost code, so that the checker and the TLA+ need no rule of their own for it (docs/adr/0086-claims.md).
///
/// The monitor keeps the set of *possibilities*: an abstract state, with the results of the open calls that have taken effect. A call
/// closes the set under the open calls. An answer keeps the possibilities in which its call has that result. The calls so far are
/// linearizable exactly if one remains. A restart resets `waiting`, so the node's open calls stay pending, and are never answered.
/// An UNKNOWN does the same to one call. A REFUSED keeps the possibilities in which its call has not taken effect, and removes the call
/// (docs/adr/0096-unanswered-calls.md).
module Mommie.Core.Model.Monitors

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build

/// No program can spell a name with a colon.
let private ghostName (claim: Property) (part: string) : string = $"{claim.Name}:{part}"

/// Whether a monitor has added the variable. Traces and reports leave it out.
let isGhost (variable: string) : bool = variable.Contains ':'

/// Whether a monitor has added the statement.
let isCode (program: Program) (s: Statement) : bool =
    program.Properties
    |> List.exists (fun claim -> claim.Monitor.IsSome && Span.same claim.Formula.Span s.Span)

/// The ghost that says whether some call has been answered. Only a call reads it, so a search can tell whether any follows an answer.
let answered (claim: Property) : string = ghostName claim "answered"

let private pendingName (index: int) : string = $"pending{index + 1}"

/// The expressions that are evaluated exactly when the claim's operation of this index is answered: those that remove its call.
let answersOf (program: Program) (claim: Property) (index: int) : Expr list =
    let rec inBody (body: Statement list) : Expr list =
        [
            for s in body do
                match s.Node with
                | Assign(name, e) when name = ghostName claim (pendingName index) && e.Node.IsSetComprehension -> e
                | If(_, whenTrue, whenFalse) -> yield! inBody (whenTrue @ whenFalse)
                | ForEach(_, _, inner)
                | Annotation(GhostCode inner) -> yield! inBody inner
                | _ -> ()
        ]

    program.Nodes |> List.collect Walk.bodies |> List.collect inBody

/// The NODE's INPUT and OUTPUT of an operation.
let portsOf (program: Program) (operation: Operation) : Port * Port =
    let node = program.FindNode operation.Caller

    node.Inputs |> List.find (fun p -> p.Name = operation.Input),
    node.Outputs |> List.find (fun p -> p.Name = operation.Output)

/// The OUTPUT of an UNKNOWN or a REFUSED.
let portOf (program: Program) (dismissal: Dismissal) : Port =
    (program.FindNode dismissal.EmittedBy).Outputs
    |> List.find (fun p -> p.Name = dismissal.Port)

/// Splits the arguments of a call or an answer into the key, if calls have one, and the others.
let splitKey (monitor: Monitor) (port: Port) (arguments: 'a list) : 'a option * 'a list =
    match port.Parameters |> List.tryFindIndex (fun p -> Some p.Name = monitor.Key) with
    | Some index -> Some arguments[index], List.removeAt index arguments
    | None -> None, arguments

let private number (n: int) : Expr = integer (int64 n)
let private equal: Expr -> Expr -> Expr = test BinaryOp.Equal

let private union (a: Expr) (b: Expr) : Expr =
    make a.Type (Binary(BinaryOp.Union, a, b))

let private tuple (items: Expr list) : Expr =
    make (TTuple(List.map (fun (e: Expr) -> e.Type) items)) (Tuple items)

let private adding (set: Expr) (item: Expr) : Expr =
    union set (make set.Type (SetLiteral [ item ]))

/// As in a claim about an OUTPUT: the only value, a tuple of several, or TRUE for none.
let private packed (items: Expr list) : Expr =
    match items with
    | [] -> truth true
    | [ only ] -> only
    | several -> tuple several

/// `e.n`, from 1.
let private part (n: int) (e: Expr) : Expr =
    match e.Type with
    | TTuple types -> make types[n - 1] (TupleItem(e, n))
    | other -> invalidArg (nameof e) $"{show other} is not a tuple"

/// The abstract state after an operation, and its result.
let outcome (program: Program) (operation: Operation) (state: Expr) (arguments: Expr list) : Expr * Expr =
    let f = program.FindFunction operation.Specification

    let call = at operation.Span f.Result (CallFunction(f.Name, state :: arguments))

    if operation.HasResult then
        part 1 call, part 2 call
    else
        call, truth true

/// A generator over a set, and its member. The name has a space, so it hides none of the body's.
let private each (name: string) (set: Expr) : Generator * Expr =
    let t = Digests.components (fun _ -> []) set.Type |> List.head
    let binder = named $"each {name}" t
    { Binder = binder; Source = set }, local binder

let private exists (name: string) (set: Expr) (condition: Expr -> Expr) : Expr =
    let generator, item = each name set
    make TBool (Quantified(Quantifier.Exists, [ generator ], condition item))

let private filter (name: string) (set: Expr) (condition: Expr -> Expr) : Expr =
    let generator, item = each name set
    make set.Type (SetComprehension(item, [ Generate generator; Condition(condition item) ]))

/// The ghosts and the code of one claim. A call is identified by its node and its number there.
[<Sealed>]
type private Ghosts(program: Program, claim: Property, monitor: Monitor) =
    let operations: (int * Operation) list = List.indexed monitor.Operations
    let ghost (name: string) (t: Type) : Expr = make t (Variable(ghostName claim name))
    let callType (operation: Operation) : Type = TTuple [ TRole operation.Caller; TInt ]

    /// The arguments of an operation, without the key.
    let parametersOf (operation: Operation) : Binder list =
        let input = fst (portsOf program operation)
        snd (splitKey monitor input input.Parameters)

    /// The open and the abandoned calls of an operation, each followed by its arguments.
    let pending (index: int, operation: Operation) : Expr =
        ghost
            (pendingName index)
            (TSet(TTuple(callType operation :: [ for p in parametersOf operation -> p.Type ] @ [ TBool ])))

    /// The pending calls of an operation that have taken effect, with their results.
    let effectsType (operation: Operation) : Type =
        TSet(
            TTuple
                [
                    callType operation
                    (snd (outcome program operation monitor.Initial [])).Type
                ]
        )

    let possibility: Type =
        TTuple(monitor.State :: List.map effectsType monitor.Operations)

    let possible: Expr = ghost "possible" (TSet possibility)

    /// As long as the number of pending calls, which is how many rounds the closure needs at most.
    let rounds: Expr = ghost "rounds" (TSeq TBool)
    let misused: Expr = ghost "misused" TBool
    let hasAnswered: Expr = make TBool (Variable(answered claim))
    let calls: Expr = ghost "calls" TInt

    let keyType: Type =
        let input = fst (portsOf program monitor.Operations.Head)

        fst (splitKey monitor input input.Parameters)
        |> Option.fold (fun _ key -> key.Type) TBool

    /// The node's open calls: the key, the operation and the call's number.
    let waiting: Expr = ghost "waiting" (TSet(TTuple [ keyType; TInt; TInt ]))

    let nameOf (variable: Expr) : string =
        match variable.Node with
        | Variable name -> name
        | _ -> invalidArg (nameof variable) "only a variable has a name"

    let declare (variable: Expr) (initial: ExprNode) : Variable =
        {
            Name = nameOf variable
            Type = variable.Type
            Initial = make variable.Type initial
            Ghost = true
            Stable = false
            Doc = []
            Span = claim.Span
        }

    let statement (form: StatementNode) : Statement =
        {
            Node = form
            Span = claim.Formula.Span
        }

    let assign (variable: Expr) (value: Expr) : Statement =
        statement (Assign(nameOf variable, value))

    let onlyIf (condition: Expr) (body: Statement list) : Statement = statement (If(condition, body, []))

    /// A possibility with another state, and other effects of one operation.
    let changed (before: Expr) (state: Expr) (index: int, effects: Expr) : Expr =
        make
            possibility
            (Tuple(
                state
                :: [
                    for other, _ in operations -> if other = index then effects else part (other + 2) before
                ]
            ))

    /// The possibilities in which one more pending call of the operation has taken effect.
    let advanced (index: int, operation: Operation) : Expr =
        let overPossible, before = each "possibility" possible
        let overPending, call = each "call" (pending (index, operation))
        let effects = part (index + 2) before

        let arguments =
            [ for k in 1 .. (parametersOf operation).Length -> part (k + 1) call ]

        let state, result = outcome program operation (part 1 before) arguments
        let hasTakenEffect = exists "effect" effects (part 1 >> equal (part 1 call))

        SetComprehension(
            changed before state (index, adding effects (tuple [ part 1 call; result ])),
            [
                Generate overPossible
                Generate overPending
                Condition(negation hasTakenEffect)
            ]
        )
        |> make possible.Type

    let hasKey (key: Expr option) (entry: Expr) : Expr =
        equal (part 1 entry) (defaultArg key (truth true))

    /// Whether a call of this operation is the node's open one with the key.
    let isAwaited (key: Expr option) (index: int, operation: Operation) (call: Expr) : Expr =
        exists "waiting" waiting (fun entry ->
            test
                BinaryOp.And
                (hasKey key entry)
                (equal
                    (tuple [ part 2 entry; tuple [ make (TRole operation.Caller) Me; part 3 entry ] ])
                    (tuple [ number index; call ])))

    let oneRoundFewer () : Statement =
        let length = make TInt (BuiltinCall(Builtin.Len, [ rounds ]))
        assign rounds (make rounds.Type (BuiltinCall(Builtin.Slice, [ rounds; number 1; length ])))

    /// What an answer does to the open call with its key, which is one of this operation.
    let settle (key: Expr option, result: Expr) (index: int, operation: Operation) : Statement list =
        let isAnswered: Expr -> Expr = isAwaited key (index, operation)
        let overPossible, before = each "possibility" possible
        let effects = part (index + 2) before

        let fits =
            exists "effect" effects (fun effect ->
                test BinaryOp.And (isAnswered (part 1 effect)) (equal (part 2 effect) result))

        let without (set: Expr) : Expr =
            filter "other" set (part 1 >> isAnswered >> negation)

        let kept =
            SetComprehension(
                changed before (part 1 before) (index, without effects),
                [ Generate overPossible; Condition fits ]
            )

        [
            assign possible (make possible.Type kept)
            assign (pending (index, operation)) (without (pending (index, operation)))
            oneRoundFewer ()
        ]

    /// The same for a REFUSED. Effects are never undone, so the possibilities without the call's effect are exactly those of a history
    /// without the call, and they are still closed under the other pending calls.
    let withdraw (key: Expr option) (index: int, operation: Operation) : Statement list =
        let isRefused: Expr -> Expr = part 1 >> isAwaited key (index, operation)
        let own = pending (index, operation)

        [
            assign
                possible
                (filter "possibility" possible (fun before ->
                    negation (exists "effect" (part (index + 2) before) isRefused)))
            // `answersOf` would take a bare comprehension for an answer.
            assign own (make own.Type (Binary(BinaryOp.Minus, own, filter "other" own isRefused)))
            oneRoundFewer ()
        ]

    /// Ends the open call with the key, by the code for its operation. It is a misuse if that is not among the candidates.
    let ending
        (key: Expr option)
        (candidates: (int * Operation) list)
        (code: int * Operation -> Statement list)
        : Statement list =
        let isOpen (index: int) : Expr =
            exists "waiting" waiting (fun entry ->
                test BinaryOp.And (hasKey key entry) (equal (part 2 entry) (number index)))

        let ended =
            (candidates, [ assign misused (truth true) ])
            ||> List.foldBack (fun operation otherwise ->
                [ statement (If(isOpen (fst operation), code operation, otherwise)) ])

        ended @ [ assign waiting (filter "other" waiting (hasKey key >> negation)) ]

    member _.Shared: Variable list =
        let nothingYet =
            [
                for operation in monitor.Operations -> make (effectsType operation) (SetLiteral [])
            ]

        [
            declare possible (SetLiteral [ make possibility (Tuple(monitor.Initial :: nothingYet)) ])
            for operation in operations do
                declare (pending operation) (SetLiteral [])
            declare rounds (SeqLiteral [])
            declare misused (BoolLiteral false)
            declare hasAnswered (BoolLiteral false)
        ]

    /// `waiting` is not GHOST, so that a restart empties it.
    member _.OfCaller: Variable list =
        [
            declare calls (IntLiteral 0L)
            { declare waiting (SetLiteral []) with
                Ghost = false
            }
        ]

    /// It is undefined after a call or an answer that fits no open call, since the history is then ambiguous.
    member _.Formula: Expr =
        let at (e: Expr) : Expr = { e with Span = claim.Formula.Span }

        let undefined =
            at (make TBool (BuiltinCall(Builtin.Value, [ make (TOption TBool) Nil ])))

        at (
            make
                TBool
                (IfThenElse(
                    misused,
                    undefined,
                    at (test BinaryOp.NotEqual possible (make possible.Type (SetLiteral [])))
                ))
        )

    member _.OnCall(index: int, operation: Operation, given: Expr list) : Statement =
        let key, arguments = splitKey monitor (fst (portsOf program operation)) given
        let call = tuple [ make (TRole operation.Caller) Me; calls ]
        let round, _ = each "round" rounds

        [
            onlyIf hasAnswered []
            onlyIf (exists "waiting" waiting (hasKey key)) [ assign misused (truth true) ]
            assign calls (make TInt (Binary(BinaryOp.Add, calls, number 1)))
            assign waiting (adding waiting (tuple [ defaultArg key (truth true); number index; calls ]))
            assign
                (pending (index, operation))
                (adding (pending (index, operation)) (tuple (call :: arguments @ [ truth true ])))
            assign rounds (make rounds.Type (BuiltinCall(Builtin.Append, [ rounds; truth true ])))
            statement (
                ForEach(
                    round.Binder,
                    rounds,
                    [ assign possible (List.fold union possible (List.map advanced operations)) ]
                )
            )
        ]
        |> GhostCode
        |> Annotation
        |> statement

    /// Several operations may share the OUTPUT.
    member _.OnAnswer(role: string, output: Port, given: Expr list) : Statement =
        let key, results = splitKey monitor output given

        let sharing =
            operations
            |> List.filter (fun (_, o) -> o.Caller = role && o.Output = output.Name)

        ending key sharing (settle (key, packed results))
        @ [ assign hasAnswered (truth true) ]
        |> GhostCode
        |> Annotation
        |> statement

    /// After an UNKNOWN the call stays pending, and no answer can find it.
    member _.OnDismissal(dismissal: Dismissal, given: Expr list) : Statement =
        let key, _ = splitKey monitor (portOf program dismissal) given

        let code (operation: int * Operation) : Statement list =
            match dismissal.Means with
            | Unanswered.Unknown -> []
            | Unanswered.Refused -> withdraw key operation

        ending key (operations |> List.filter (fun (_, o) -> o.Caller = dismissal.EmittedBy)) code
        |> GhostCode
        |> Annotation
        |> statement

let private watched (monitor: Monitor) (ghosts: Ghosts) (node: Node) : Node =
    let own =
        List.indexed monitor.Operations
        |> List.filter (fun (_, operation) -> operation.Caller = node.Role)

    // The call comes first in the body, so that the same step may answer it.
    let calling (t: Transition) : Transition =
        let code =
            [
                for input, binders in Option.toList t.On do
                    for index, operation in own do
                        if operation.Input = input then
                            ghosts.OnCall(index, operation, [ for b in binders -> make b.Type (Local b.Name) ])
            ]

        { t with Body = code @ t.Body }

    let answering (inner: Node) (output: Port) : Node =
        match
            monitor.Dismissals
            |> List.tryFind (fun d -> d.EmittedBy = node.Role && d.Port = output.Name)
        with
        | Some dismissal -> Outputs.observe output (fun _ given -> [ ghosts.OnDismissal(dismissal, given) ]) inner
        | None when own |> List.exists (fun (_, operation) -> operation.Output = output.Name) ->
            Outputs.observe output (fun _ given -> [ ghosts.OnAnswer(node.Role, output, given) ]) inner
        | None -> inner

    if own.IsEmpty then
        node
    else
        node.Outputs
        |> List.fold
            answering
            { node with
                Transitions = List.map calling node.Transitions
                Variables = node.Variables @ ghosts.OfCaller
            }

let private withMonitor (program: Program) (claim: Property, monitor: Monitor) : Program =
    let ghosts = Ghosts(program, claim, monitor)

    let installed =
        { claim with
            Formula = ghosts.Formula
            Monitor = Some { monitor with Ghosts = ghosts.Shared }
        }

    { program with
        Nodes = List.map (watched monitor ghosts) program.Nodes
        Properties = [ for p in program.Properties -> if p.Name = claim.Name then installed else p ]
    }

/// The FUNCTIONs that only these monitors use. Like claims, they are no part of what nodes run, or of the program's hash.
let functionsOnlyOf (monitors: Monitor list) (program: Program) : Set<string> =
    let callsIn (exprs: Expr list) : Set<string> =
        set
            [
                for e in Seq.collect Walk.all exprs do
                    match e.Node with
                    | CallFunction(name, _) -> name
                    | _ -> ()
            ]

    let rec withCallees (names: Set<string>) : Set<string> =
        let more =
            names
            + callsIn
                [
                    for f in program.Functions do
                        if names.Contains f.Name then
                            f.Body
                ]

        if more.Count = names.Count then names else withCallees more

    let usedBy (some: Monitor list) : Set<string> =
        withCallees (
            set
                [
                    for m in some do
                        for o in m.Operations -> o.Specification
                ]
            + callsIn (List.map (fun (m: Monitor) -> m.Initial) some)
        )

    if monitors.IsEmpty then
        Set.empty
    else
        let own = usedBy monitors

        let others =
            program.Properties
            |> List.choose _.Monitor
            |> List.filter (fun m -> not (List.exists (LanguagePrimitives.PhysicalEquality m) monitors))

        let rest =
            { program with
                Functions = program.Functions |> List.filter (_.Name >> own.Contains >> not)
                Properties = program.Properties |> List.filter _.Monitor.IsNone
            }

        let elsewhere =
            Walk.visited (fun visitor ->
                Walk.declarations visitor rest
                List.iter (Walk.model visitor) rest.Models)

        own - usedBy others - withCallees (callsIn elsewhere)

/// The program with the monitors of the named claims. It drops every other LINEARIZABLE that has none yet, since its formula is only a
/// placeholder, which would hold.
let install (names: string list) (program: Program) : Program =
    let wanted, dropped =
        [
            for claim in program.Properties do
                for monitor in Option.toList claim.Monitor do
                    if monitor.Ghosts.IsEmpty then
                        claim, monitor
        ]
        |> List.partition (fun (claim, _) -> List.contains claim.Name names)

    let isDropped (claim: Property) : bool =
        dropped |> List.exists (fun (other, _) -> other.Name = claim.Name)

    let rest =
        if dropped.IsEmpty then
            program
        else
            { program with
                Properties = List.filter (isDropped >> not) program.Properties
            }

    List.fold withMonitor rest wanted

/// The program without its LINEARIZABLE claims and the FUNCTIONs that only they use.
let strip (program: Program) : Program =
    match program.Properties |> List.choose _.Monitor with
    | [] -> program
    | monitors ->
        let unused = functionsOnlyOf monitors program

        { program with
            Properties = program.Properties |> List.filter _.Monitor.IsNone
            Functions = program.Functions |> List.filter (_.Name >> unused.Contains >> not)
        }
