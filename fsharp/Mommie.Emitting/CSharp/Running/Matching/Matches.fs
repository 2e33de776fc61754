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
open Mommie.Core.CSharp.Running.Watched
open Mommie.Core.CSharp.Running.MatchSteps
open Mommie.Core.CSharp.Running.MatchPlans

/// An instance and its type, from the values of its names.
let private instanceOf (cx: Context) (t: Transition) (values: CsExpr list) : CsType * CsExpr =
    let binders = instanceBinders t |> List.distinctBy _.Name
    let values = List.zip (binders |> List.map (_.Type >> cx.Type)) values

    // Each call is an instance of its own.
    let values =
        match t.On with
        | Some _ -> (Named(cx.Runtime "PendingCall", []), Word "call") :: values
        | None -> values

    match values with
    | [] -> Named("bool", []), Word "true"
    | [ one ] -> one
    | several -> TupleOf(List.map fst several), TupleValue(List.map snd several)

/// The values that make an instance, and their type.
let instance (cx: Context) (t: Transition) : CsType * CsExpr =
    instanceBinders t
    |> List.distinctBy _.Name
    |> List.map (fun b -> Word(cx.Local b.Name))
    |> instanceOf cx t

/// The match class under translation.
type private MatchClass =
    {
        Context: Context
        Store: Store
        Owner: Node
        Transition: Transition
        Env: Env
        /// what the matches of the transition share
        State: CsExpr
        /// the value that identifies an instance
        Instance: CsExpr
        /// whether the instance is known before any choice is made
        IsGiven: bool
    }

/// What waits for what is read: the variables' changes, the statements of record types, the issuers of groups.
let private changes (cx: Context) (n: Node) (reads: Watched) (groups: string list) : CsExpr list =
    let node = Word "node"

    (n.Variables
     |> List.filter (fun v -> not v.Ghost && reads.Variables.Contains v.Name)
     |> List.map (fun v -> Member(node, cx.ChangesName(n.Role, v.Name))))
    @ (cx.Program.Records
       |> List.filter (fun r -> reads.Records.Contains r.Name)
       |> List.map (fun r -> Member(Member(node, cx.TableName(n.Role, r.Name)), "Changes")))
    @ (groups |> List.distinct |> List.map (fun g -> Member(Word g, "NewIssuers")))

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
        match watchedMap cx n b with
        | Some { Node = Variable name; Type = typ } -> ownerOf here name typ
        | _ -> None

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

let private suspend (m: MatchClass) (wait: Wait) : CsStatement list =
    match wait with
    | Threshold b -> [ waitForBound m b ]
    | Change(reads, groups) ->
        match changes m.Context m.Owner reads groups with
        | [] -> []
        | waits -> [ Do(Invoke(Word "WaitFor", [], waits)) ]

/// Guards one choice, so that the others are still tried if a condition is undefined for it.
let private guarded (m: MatchClass) (statements: CsStatement list) (steps: PlannedStep list) : CsStatement list =
    let cx, t = m.Context, m.Transition
    let hasDelay = t.Delay |> Option.bind _.Times |> Option.forall Totality.total

    if hasDelay && steps |> List.forall _.Step.IsTotal then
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

/// What the loop of a choice goes through, out of `all`.
let private candidates (m: MatchClass) (choice: Step) (rest: PlannedStep list) (all: CsExpr) : CsExpr =
    let cx, t = m.Context, m.Transition

    match choice.Origin with
    | Origin.Pick g when cx.Simulates ->
        let site = m.Owner.Transitions |> List.collect _.Picks |> List.findIndex ((=) g)
        call m.State "InAnyOrder" [ Word(string site); all ]
    | Origin.Pattern _ ->
        QuorumSources.narrowed m.Env m.Owner t (instanceOf cx t >> snd) (choice, rest |> List.map _.Step) all
    | _ -> all

/// The search for an enabled instance.
let rec private search (m: MatchClass) (steps: PlannedStep list) : CsStatement list =
    let cx = m.Context

    match steps with
    | [] -> [ If(Invoke(Word "Choose", [], [ m.Instance ]), [ Do(Word "return") ], []) ]
    | planned :: rest ->
        let otherwise =
            match planned.Wait with
            | Some wait -> suspend m wait @ [ Do(Word "return") ]
            | None -> [ Do(Word "continue") ]

        match planned.Step.Does with
        | Condition condition -> If(negate condition, otherwise, []) :: search m rest
        | Name(b, value) ->
            let hasFired = if rest.IsEmpty then "base.IsSpent" else "IsFiredAndLive"

            [
                Assign(Word(cx.Local b.Name), value)
                if planned.Wait.IsSome then
                    If(Invoke(Word hasFired, [], [ m.Instance ]), otherwise, [])
                yield! search m rest
            ]
        | Each(typ, each, source, names) ->
            [
                ForEach(
                    typ,
                    each,
                    candidates m planned.Step rest source,
                    (names |> List.map (fun (b, value) -> Assign(Word(cx.Local b.Name), value)))
                    @ guarded m (search m rest) rest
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
    let plan = MatchPlans.ofTransition cx n t
    let elements = plan.Elements
    let instanceType, instanceValue = instance cx t

    let m: MatchClass =
        {
            Context = cx
            Store = store
            Owner = n
            Transition = t
            Env = env
            State = Member(Word "node", state)
            Instance = instanceValue
            IsGiven = plan.IsGiven
        }

    let waits = List.collect (suspend m) plan.Afterwards
    let everything = changes cx n (both plan.Reads (ofBody n t.Body)) plan.Groups
    let bindings = bindingMembers cx elements plan.Choices

    let parameters =
        (cx.CoreType n.Role + " node")
        :: (elements
            |> List.map (fun e -> Printer.printType (store.TypeOf(env, e)) + " " + e.Name))
        |> String.concat ", "

    let delay = delayMembers cx env t

    // Deferred, because it allocates names and those of the bindings come first.
    let searchBody () : CsStatement list =
        returnIfGone m elements @ search m plan.Steps @ waits

    {
        Doc = doc cx t.Doc ("TRANSITION " + t.Name + " of NODE " + n.Role) t.Span
        Head =
            $"internal sealed class {name}({parameters})\n    : Match<{Printer.printType instanceType}>(node.{state})"
        Members = bindings @ overrides cx t everything searchBody body @ delay
    }
