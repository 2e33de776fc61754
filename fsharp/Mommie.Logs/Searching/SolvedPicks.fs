/// Solves a transition's FOR names from what the log sends or states, so that a search need not try each of their values.
///
/// A solution only selects among the members of the FOR's set, so each firing that it leaves is one of the program.
module internal Mommie.Checking.Logs.SolvedPicks

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Checking.Logs.Events

/// Which values of FOR names a search tries.
[<RequireQualifiedAccess>]
type Picks =
    | All
    /// those that the log shows. The search may miss every run of a valid log, so no refusal may rest on it.
    | Likely
    /// all but those whose firings no log can need: see `lossless`
    | Needed

/// Where the log shows the value of an expression of the body.
[<RequireQualifiedAccess>]
type private Witness =
    | Sent of record: string
    | Logged of variable: string

let private integer (op: BinaryOp) (a: Expr) (b: Expr) : Expr = Build.make TInt (Binary(op, a, b))

/// An expression for `name`, if `e` has the value of `result`. It may read the names for which `isKnown` holds.
let rec private solve (isKnown: Expr -> bool) (name: string) (e: Expr) (result: Expr) : Expr option =
    let go: Expr -> Expr -> Expr option = solve isKnown name

    let inParts (parts: Expr list) (partOf: int -> ExprNode) : Expr option =
        List.indexed parts
        |> List.tryPick (fun (i, part) -> go part (Build.make part.Type (partOf i)))

    match e.Node with
    | Local own when own = name -> Some result
    | MakeRecord(_, fields) -> inParts fields (fun i -> Field(result, "", i))
    | Tuple items -> inParts items (fun i -> TupleItem(result, i + 1))
    | Binary(BinaryOp.Add, a, b) when isKnown b -> go a (integer BinaryOp.Subtract result b)
    | Binary(BinaryOp.Add, a, b) when isKnown a -> go b (integer BinaryOp.Subtract result a)
    | Binary(BinaryOp.Subtract, a, b) when isKnown b -> go a (integer BinaryOp.Add result b)
    | Binary(BinaryOp.Subtract, a, b) when isKnown a -> go b (integer BinaryOp.Subtract a result)
    | BuiltinCall(Builtin.Slice, [ _; first; last ]) ->
        let length = Build.make TInt (BuiltinCall(Builtin.Len, [ result ]))

        if isKnown first then
            go last (integer BinaryOp.Add first length)
        elif isKnown last then
            go first (integer BinaryOp.Subtract last length)
        else
            None
    | _ -> None

/// A node need not log such a statement.
let private isOnlyToMe (p: Publish) : bool =
    match p.Verifiers.Node with
    | SetLiteral [ { Node = Me } ] -> true
    | _ -> false

/// The expressions that a log may show, with the body's locals replaced by their values. A PUBLISH counts only if every firing has it,
/// since a firing without it needs no send.
let rec private shown (isCertain: bool) (locals: Map<string, Expr>) (body: Statement list) : (Witness * Expr) list =
    let expanded: Expr -> Expr =
        Rewrite.expr (
            Rewrite.replacing (fun e ->
                match e.Node with
                | Local name -> locals.TryFind name
                | _ -> None)
        )

    match body with
    | [] -> []
    | s :: rest ->
        let others () : (Witness * Expr) list = shown isCertain locals rest

        match s.Node with
        | LocalValue(b, e) -> shown isCertain (locals.Add(b.Name, expanded e)) rest
        | PublishStatement p when isCertain && not (isOnlyToMe p) ->
            (Witness.Sent p.RecordType, expanded p.Record) :: others ()
        | Assign(name, e) -> others () @ [ Witness.Logged name, expanded e ]
        | If(_, whenTrue, whenFalse) -> others () @ shown false locals whenTrue @ shown false locals whenFalse
        | _ -> others ()

/// `x IN source`, without building a range.
let rec private isMember (x: Expr) (source: Expr) : Expr =
    match source.Node with
    | Binary(BinaryOp.Range, low, high) ->
        Build.test BinaryOp.And (Build.test BinaryOp.LessEqual low x) (Build.test BinaryOp.LessEqual x high)
    | IfThenElse(c, a, b) -> Build.make TBool (IfThenElse(c, isMember x a, isMember x b))
    | _ -> Build.test BinaryOp.In x source

/// The name that holds the set of a witness's values, or NIL if the log has none. No program can spell it.
let private holder (witness: Witness) : string =
    match witness with
    | Witness.Sent record -> $"sent'{record}"
    | Witness.Logged variable -> $"logged'{variable}"

let private held (witness: Witness) (t: Type) : Expr =
    Build.make (TOption(TSet t)) (Local(holder witness))

let private members (witness: Witness) (t: Type) : Expr =
    Build.make (TSet t) (BuiltinCall(Builtin.Value, [ held witness t ]))

/// From a FOR name, the test for known expressions, and one of the witness's values: the name's value, and conditions on that of the witness.
type private Solver = string -> (Expr -> bool) -> Expr -> (Expr * Expr list) option

/// The same FOR, over only the members that are solutions.
let private narrowed
    (bound: Set<string>)
    (pick: Generator)
    (witness: Witness, t: Type, solver: Solver)
    : Generator option =
    let value = Build.named (pick.Binder.Name + "'value") t

    solver pick.Binder.Name (fun part -> Set.isSubset (Walk.localNames part) bound) (Build.local value)
    |> Option.map (fun (solution, conditions) ->
        let qualifiers =
            Generate
                {
                    Binder = value
                    Source = members witness t
                }
            :: List.map Condition (conditions @ [ isMember solution pick.Source ])

        let isUnknown =
            Build.test BinaryOp.Equal (held witness t) (Build.make (TOption(TSet t)) Nil)

        let solutions = Build.make pick.Source.Type (SetComprehension(solution, qualifiers))

        { pick with
            Source =
                { pick.Source with
                    Node = IfThenElse(isUnknown, pick.Source, solutions)
                }
        })

/// The transition with each FOR narrowed by the first equation that solves it, and the witnesses of those. None if there is none.
let private narrowedAll
    (plan: Plan.TransitionPlan)
    (equations: (Witness * Type * Solver) list)
    : (Transition * Witness list) option =
    let t = plan.Transition

    let step (bound: Set<string>) (s: Order.Step) : (int * (Witness * Generator)) option * Set<string> =
        match s.Conjunct with
        | Order.MatchPattern(i, _) -> None, bound + Set [ for b in patternBinders t.When[i] -> b.Name ]
        | Order.PickMember i ->
            equations
            |> List.tryPick (fun (witness, _, _ as equation) ->
                narrowed bound t.Picks[i] equation |> Option.map (fun g -> i, (witness, g))),
            bound.Add t.Picks[i].Binder.Name

    let called = Set [ for b in List.collect snd (Option.toList t.On) -> b.Name ]
    let solved = plan.Steps |> List.mapFold step called |> fst |> List.choose id |> Map

    let picks =
        t.Picks
        |> List.mapi (fun i pick -> solved.TryFind i |> Option.fold (fun _ -> snd) pick)

    if solved.IsEmpty then
        None
    else
        Some({ t with Picks = picks }, solved.Values |> Seq.map fst |> Seq.distinct |> List.ofSeq)

let private likely (leeway: Deviating.Leeway) (plan: Plan.TransitionPlan) : (Transition * Witness list) option =
    // A field in which the implementation may deviate says nothing about a FOR name.
    let reliable (witness: Witness, e: Expr) : Witness * Expr =
        match witness, e.Node with
        | Witness.Sent _, MakeRecord(record, fields) ->
            let kept (i: int) (f: Expr) : Expr =
                if leeway.IsAllowed(record, i) then Build.truth true else f

            witness,
            { e with
                Node = MakeRecord(record, List.mapi kept fields)
            }
        | _ -> witness, e

    narrowedAll
        plan
        [
            for witness, e in List.map reliable (shown true Map.empty plan.Transition.Body) ->
                witness, e.Type, fun name isKnown value -> solve isKnown name e value |> Option.map (fun x -> x, [])
        ]

/// Narrows a transition that takes no message, does nothing but publish to other nodes, and is the only one to publish its RECORD. It then fires only for
/// records that the log sends.
///
/// Any other firing changes no variable and nothing that the node holds. Its statement is not new, and then it has no effect; or it lacks a
/// send, which only a restart or the end of the log excuses. Even then, the statement matters only to a later send of it. So a run that
/// explains the log still does without that firing. Only FOR names that are fields are solved, since nothing else has just one solution.
let private lossless
    (isToOthers: Expr -> bool)
    (node: Node)
    (plan: Plan.TransitionPlan)
    : (Transition * Witness list) option =
    let isOnlySite (p: Publish) : bool =
        Walk.publishesOf node
        |> List.filter (fun other -> other.RecordType = p.RecordType)
        |> List.length
            =
            1

    match plan.Transition.On, plan.Transition.Body with
    | None,
      [ {
            Node = PublishStatement({
                                        Record = { Node = MakeRecord(_, fields) }
                                        Until = None
                                        Citing = []
                                    } as p)
        } as s ] when
        isOnlySite p
        && not plan.Transition.Recurrence.IsPerMessage
        && p.Auditors.Node.IsNoOneSet
        && isToOthers p.Verifiers
        && Reads.atNode node (Walk.statementExprs s) |> Set.forall _.IsVariable
        ->
        let witness = Witness.Sent p.RecordType

        let solver (name: string) (isKnown: Expr -> bool) (value: Expr) : (Expr * Expr list) option =
            let parts =
                fields |> List.mapi (fun i f -> f, Build.make f.Type (Field(value, "", i)))

            parts
            |> List.tryFind (fun (f, _) -> f.Node = Local name)
            |> Option.map (fun (_, solution) ->
                solution,
                [
                    for f, part in parts do
                        if isKnown f then
                            Build.test BinaryOp.Equal part f
                ])

        let isSent = Build.test BinaryOp.In p.Record (members witness p.Record.Type)

        narrowedAll plan [ witness, p.Record.Type, solver ]
        |> Option.map (fun (t, witnesses) ->
            { t with
                Where = Some(t.Where |> Option.fold (fun sent w -> Build.test BinaryOp.And w sent) isSent)
            },
            witnesses)
    | _ -> None

/// A trigger whose FORs are solved.
[<NoEquality; NoComparison>]
type Solved =
    {
        Trigger: Trigger.Trigger
        /// puts what the log shows for a segment into the trigger's frame
        Supply: Segment -> Value[] -> unit
    }

/// Solves the triggers of one node. `allSent` has the records that its log sends anywhere.
[<Sealed>]
type Solutions
    (
        started: Start.Started,
        instance: World.Instance,
        triggers: Trigger.Trigger[],
        leewayOf: int -> Deviating.Leeway,
        allSent: Value seq
    ) =
    let ofType (record: string) (sent: Value seq) : Value =
        some (set (sent |> Seq.filter (fun v -> v.Text = record)))

    /// Whether these verifiers are always the same other nodes.
    let isToOthers (verifiers: Expr) : bool =
        let scope = Evaluate.Scope(Some instance.Plan)

        let ctx =
            Context.Context(started.World, started.Liar, Me = instance.Principal, Instance = instance)

        (Walk.localNames verifiers).IsEmpty
        && (Reads.atNode instance.Plan.Node [ verifiers ]).IsEmpty
        && (let code = started.Compiler.Expr scope verifiers
            ctx.Frame <- Array.zeroCreate scope.Size

            try
                let all = code ctx
                all.Items.Length > 0 && not (contains all instance.Principal)
            with World.NoValue _ ->
                false)

    let supplier (picks: Picks) (witness: Witness) : Segment -> Value =
        match witness with
        | Witness.Logged variable ->
            fun segment -> segment.Logged.TryFind variable |> Option.fold (fun _ -> set >> some) nil
        | Witness.Sent record ->
            let anywhere = lazy ofType record allSent

            fun segment ->
                match segment.Overlap with
                | Some overlap -> ofType record overlap.Pending
                | None when picks.IsNeeded && segment.IsAbrupt -> anywhere.Value
                | None -> ofType record segment.Receivers.Keys

    let compile
        (picks: Picks)
        (narrow: Plan.TransitionPlan -> (Transition * Witness list) option)
        (trigger: Trigger.Trigger)
        : Lazy<Solved option> =
        lazy
            (narrow trigger.Plan
             |> Option.map (fun (t, witnesses) ->
                 let compiled =
                     Trigger.compile
                         started.Compiler
                         Trigger.Reading.Held
                         instance.Plan
                         trigger.Index
                         { trigger.Plan with Transition = t }

                 let slots =
                     [ for w in witnesses -> compiled.Scope.Slot(holder w), supplier picks w ]

                 {
                     Trigger = compiled
                     Supply =
                         fun segment frame ->
                             slots |> List.iter (fun (slot, valuesIn) -> frame[slot] <- valuesIn segment)
                 }))

    let forLikely: Lazy<Solved option>[] =
        triggers
        |> Array.mapi (fun move -> compile Picks.Likely (likely (leewayOf move)))

    let forNeeded: Lazy<Solved option>[] =
        Array.map (compile Picks.Needed (lossless isToOthers instance.Plan.Node)) triggers

    /// None if the transition has to try all its values.
    member _.Of(picks: Picks, move: int) : Solved option =
        match picks with
        | Picks.All -> None
        | Picks.Likely -> forLikely[move].Value
        | Picks.Needed when (leewayOf move).HasFields -> None
        | Picks.Needed -> forNeeded[move].Value
