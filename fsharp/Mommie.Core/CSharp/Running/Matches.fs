/// The class of a transition's matches: which conditions they wait for, what they choose, and what firing does.
module Mommie.Core.CSharp.Running.Matches

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions
open Mommie.Core.CSharp.Records
open Mommie.Core.CSharp.Running.Elements
open Mommie.Core.CSharp.Running.Reads
open Mommie.Core.CSharp.Running.MatchSteps

/// The values that make an instance, and their type.
let instance (cx: Context) (t: Transition) : CsType * CsExpr =
    let binders = instanceBinders t |> List.distinctBy _.Name
    let values = binders |> List.map (fun b -> cx.Type b.Type, Word(cx.Local b.Name))

    // Each call is an instance of its own.
    let values =
        match t.On with
        | Some _ -> (Named(cx.Runtime "PendingCall", []), Word "call") :: values
        | None -> values

    match values with
    | [] -> Named("bool", []), Word "true"
    | [ one ] -> one
    | several -> TupleOf(List.map fst several), TupleValue(List.map snd several)

/// The match class under translation.
type private MatchClass =
    {
        Context: Context
        Store: Store
        Owner: Node
        Transition: Transition
        Env: Env
        /// the value that identifies an instance
        Instance: CsExpr
        /// whether the instance is known before any choice is made
        IsGiven: bool
    }

/// What waits for what is read: the variables' changes, the statements of record types, the issuers of groups.
let private changes (cx: Context) (n: Node) (reads: Reads) (groups: string list) : CsExpr list =
    let node = Word "node"

    (n.Variables
     |> List.filter (fun v -> not v.Ghost && reads.Variables.Contains v.Name)
     |> List.map (fun v -> Member(node, cx.ChangesName(n.Role, v.Name))))
    @ (cx.Program.Records
       |> List.filter (fun r -> reads.Records.Contains r.Name)
       |> List.map (fun r -> Member(Member(node, cx.TableName(n.Role, r.Name)), "Changes")))
    @ (groups |> List.distinct |> List.map (fun g -> Member(Word g, "NewIssuers")))

/// The map of Ints from whose entry for `key` a bound is computed, if it reads nothing else that changes.
let rec private boundingMap (n: Node) (key: Binder) (bound: Expr) : Expr option =
    let isFixed (e: Expr) : bool = Reads.isConstant (ofExprs n [ e ])

    let entryOf (map: Expr) (at: Expr) : Expr option =
        match map.Node, map.Type with
        | Variable _, TMap(_, TInt) when at.Node = Local key.Name -> Some map
        | _ -> None

    match bound.Node with
    | MapAt(map, at) -> entryOf map at
    | BuiltinCall(Builtin.Get, [ map; at; fallback ]) when isFixed fallback -> entryOf map at
    | Binary(_, left, right) when isFixed right -> boundingMap n key left
    | Binary(_, left, right) when isFixed left -> boundingMap n key right
    | _ -> None

/// Suspends the match until a bound passes its number.
let private waitForBound (m: MatchClass) (b: Bound) : CsStatement =
    let cx, store, n, env = m.Context, m.Store, m.Owner, m.Env

    let keyed holder =
        b.Keys |> List.mapi (fun i key -> key, holder i)

    let key, keyType =
        match b.Keys with
        | [] -> Word "true", Named("bool", [])
        | [ one ] -> Word(cx.Local one.Name), cx.Type one.Type
        | several ->
            TupleValue(several |> List.map (fun k -> Word(cx.Local k.Name))),
            TupleOf(several |> List.map (fun k -> cx.Type k.Type))

    // The bound as the node computes it, where the match is not at hand.
    let here =
        environment cx n.Role "this"
        |> bindAll (
            keyed (fun i ->
                if b.Keys.Length = 1 then
                    Word "each"
                else
                    Member(Word "each", "Item" + string (i + 1)))
        )

    let sign, isLargestFirst =
        match b.Operator with
        | BinaryOp.Less -> "<", false
        | BinaryOp.LessEqual -> "<=", false
        | BinaryOp.Greater -> ">", true
        | _ -> ">=", true

    let map: CsExpr option =
        List.tryExactlyOne b.Keys
        |> Option.bind (fun key -> boundingMap n key b.Moving)
        |> Option.filter (fun map -> cx.Type map.Type = cx.Type(TMap(b.Keys.Head.Type, TInt)))
        |> Option.map (fun map -> translate here map.Type map)

    let name =
        store.Threshold(
            keyType,
            translate here TInt b.Moving,
            map,
            sign,
            isLargestFirst,
            changes cx n (ofExprs n [ b.Moving ]) []
        )

    Do(call (Member(Word "node", name)) "Add" [ Word "this"; key; translate env TInt b.Own ])

/// Suspends the match until something that it reads changes.
let private waitFor (m: MatchClass) (reads: Reads) (groups: string list) : CsStatement list =
    match changes m.Context m.Owner reads groups with
    | [] -> []
    | waits -> [ Do(Invoke(Word "WaitFor", [], waits)) ]

/// Guards one choice, so that the others are still tried if a condition is undefined for it.
let private guarded (m: MatchClass) (statements: CsStatement list) (steps: Step list) : CsStatement list =
    let cx, t = m.Context, m.Transition
    let hasDelay = t.Delay |> Option.bind _.Times |> Option.forall Totality.total

    if hasDelay && steps |> List.forall _.IsTotal then
        statements
    else
        [
            Try(
                statements,
                cx.Runtime "Exception" + " missing",
                Invoke(Word "IsMissing", [], [ Word "missing" ]),
                "This choice is not enabled; others may be."
            )
        ]

/// The search for an enabled instance. `before`: what the names chosen so far read; `isInside`: within a loop over choices.
let rec private search (m: MatchClass) (before: Reads) (isInside: bool) (steps: Step list) : CsStatement list =
    let cx = m.Context

    match steps with
    | [] -> [ If(Invoke(Word "Choose", [], [ m.Instance ]), [ Do(Word "return") ], []) ]
    | step :: rest ->
        let reads = both before step.Reads

        match step.Does with
        | Condition condition ->
            let otherwise =
                match step.Bound with
                | _ when isInside -> [ Do(Word "continue") ]
                | Some b when Reads.isConstant before -> [ waitForBound m b; Do(Word "return") ]
                | _ -> waitFor m reads step.Groups @ [ Do(Word "return") ]

            If(negate condition, otherwise, []) :: search m before isInside rest
        | Name(b, value) ->
            // With the last name the instance is known: where it has fired, no condition has to be asked.
            let isKnown = not (isInside || m.IsGiven) && List.forall isCondition rest
            let hasFired = if rest.IsEmpty then "base.IsSpent" else "IsFiredAndLive"

            [
                Assign(Word(cx.Local b.Name), value)
                if isKnown then
                    If(
                        Invoke(Word hasFired, [], [ m.Instance ]),
                        waitFor m reads step.Groups @ [ Do(Word "return") ],
                        []
                    )
                yield! search m reads isInside rest
            ]
        | Each(typ, each, source, names) ->
            [
                ForEach(
                    typ,
                    each,
                    source,
                    (names |> List.map (fun (b, value) -> Assign(Word(cx.Local b.Name), value)))
                    @ guarded m (search m reads true rest) rest
                )
            ]

/// Ends the search if the call is taken, a statement is retired or the instance has fired.
let private returnIfGone (m: MatchClass) (elements: Element list) : CsStatement list =
    let retired =
        elements
        |> List.choose (fun e ->
            match e.Clause with
            | Called _ -> Some(Member(Word e.Name, "IsTaken"))
            | Said _
            | Agreed _ -> Some(Member(Word e.Name, "IsRetired")))

    match
        retired
        @ (if m.IsGiven then
               [ Invoke(Word "IsFired", [], [ m.Instance ]) ]
           else
               [])
    with
    | [] -> []
    | conditions ->
        [
            If(conditions |> List.reduce (fun a b -> Infix("||", a, b)), [ Do(Word "return") ], [])
        ]

/// What a match waits for after its search: another instance may become enabled, and a delay ends when a condition fails.
let private finalWaits
    (m: MatchClass)
    (choices: Binder list)
    (all: Reads)
    (groups: string list)
    (ordered: Step list)
    : CsStatement list =
    let t = m.Transition

    if m.IsGiven && t.Delay.IsNone && List.isEmpty choices then
        []
    elif t.Delay.IsNone then
        waitFor m all groups
    else
        // A comparison that holds before any choice is made ends the delay when its bound passes, and at no other change.
        let first = List.takeWhile isCondition ordered
        let others = List.filter _.Bound.IsNone first @ List.skip first.Length ordered

        (first |> List.choose _.Bound |> List.map (opposite >> waitForBound m))
        @ waitFor m (others |> List.fold (fun reads s -> both reads s.Reads) nothing) groups

/// The trigger's names: properties for those that its elements bind, fields for those that are chosen.
let private bindingMembers (cx: Context) (elements: Element list) (choices: Binder list) : CsMember list =
    let given =
        elements
        |> List.collect (fun e -> names cx (Word e.Name) e)
        |> List.map (fun (b, value) ->
            Arrow([], "private " + Printer.printType (cx.Type b.Type) + " " + cx.Local b.Name, value))

    let fields =
        choices
        |> List.map (fun b ->
            Plain(
                [],
                "private "
                + Printer.printType (cx.Type b.Type)
                + " "
                + cx.Local b.Name
                + " = default!;"
            ))

    given @ fields

let private delayMembers (cx: Context) (env: Env) (t: Transition) : CsMember list =
    match t.Delay with
    | None -> []
    | Some d ->
        let length = Invoke(Word "node.Duration", [], [ Word(Names.quote d.Duration) ])

        [
            Arrow(
                [ "<inheritdoc/>" ],
                "protected override " + cx.Runtime "TimeSpan" + " Delay()",
                match d.Times with
                | Some times -> Infix("*", length, translate env TInt times)
                | None -> length
            )
        ]

/// `Reads`, `Bindings`, `Search` and `Fire`.
let private overrides
    (cx: Context)
    (t: Transition)
    (everything: CsExpr list)
    (searchBody: unit -> CsStatement list)
    (body: CsStatement list)
    : CsMember list =
    let taken =
        match t.On with
        | Some _ -> [ Do(Word "call.Take()") ]
        | None -> []

    [
        Arrow(
            [ "<inheritdoc/>" ],
            "protected override " + cx.Runtime "Waits" + "[] Reads",
            CollectionOf(everything |> List.map One)
        )
        Arrow(
            [ "<inheritdoc/>" ],
            "protected override (string Name, object Value)[] Bindings",
            CollectionOf(
                Bodies.triggerBinders t
                |> List.map (fun b -> One(TupleValue [ Word(Names.quote b.Name); Word(cx.Local b.Name) ]))
            )
        )
        Method([ "<inheritdoc/>" ], "protected override void Search()", [ Checked(searchBody ()) ])
        Method([ "<inheritdoc/>" ], "protected override void Fire()", [ Checked(taken @ body) ])
    ]

/// The class of a transition's matches.
let declaration
    (cx: Context)
    (store: Store)
    (n: Node)
    (t: Transition)
    (name: string)
    (state: string)
    (body: CsStatement list)
    : CsDeclaration =
    let env = environment cx n.Role "node"
    let elements = ofTransition t
    let steps = ofTrigger cx env n t elements

    // Ways to choose are tried one after the other; their names are fields.
    let picked = t.Picks |> List.map _.Binder
    let choices = List.collect chosen elements @ picked |> List.distinctBy _.Name
    let chosenNames = choices |> List.map _.Name |> Set.ofList
    let instanceType, instanceValue = instance cx t

    let m: MatchClass =
        {
            Context = cx
            Store = store
            Owner = n
            Transition = t
            Env = env
            Instance = instanceValue
            IsGiven = instanceBinders t |> List.forall (fun b -> not (chosenNames.Contains b.Name))
        }

    let all = steps |> List.fold (fun reads s -> both reads s.Reads) nothing

    let groups =
        elements
        |> List.choose (fun e ->
            match e.Clause with
            | Agreed _ -> Some e.Name
            | _ -> None)

    let ordered = ordered chosenNames steps
    let waits = finalWaits m choices all groups ordered
    let everything = changes cx n (both all (ofBody n t.Body)) groups
    let bindings = bindingMembers cx elements choices

    let parameters =
        (cx.CoreType n.Role + " node")
        :: (elements
            |> List.map (fun e -> Printer.printType (store.TypeOf(env, e)) + " " + e.Name))
        |> String.concat ", "

    let delay = delayMembers cx env t

    // Deferred, because it allocates names and those of the bindings come first.
    let searchBody () : CsStatement list =
        returnIfGone m elements @ search m nothing false ordered @ waits

    {
        Doc = doc cx t.Doc ("TRANSITION " + t.Name + " of NODE " + n.Role) t.Span
        Head =
            $"internal sealed class {name}({parameters})\n    : Match<{Printer.printType instanceType}>(node.{state})"
        Members = bindings @ overrides cx t everything searchBody body @ delay
    }
