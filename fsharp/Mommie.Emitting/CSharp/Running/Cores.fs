/// A NODE as a class that runs: its variables, what it holds, and its transitions.
module Mommie.Core.CSharp.Running.Cores

open System.Collections.Generic
open Mommie.Core.Text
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
open Mommie.Core.CSharp.Running.CoreLayout

let private matchClass
    (cx: Context)
    (n: Node)
    (store: Store)
    (env: Env)
    (rules: Growth.Deadness.Rules)
    (isByHand: bool)
    (t: Transition)
    : CsDeclaration =
    let body, methods =
        if isByHand then
            let fire, methods = HandWritten.firing cx n t
            Collection.guarded cx n rules t fire, methods
        else
            List.collect (Statements.statement env (Bodies.ghosts n)) t.Body, []

    let declaration =
        Matches.declaration cx store n t (cx.MatchType(n.Role, t.Name)) (stateOf cx n t) body

    { declaration with
        Members = declaration.Members @ methods
    }

/// The code that creates matches: on each arrival, and at startup for transitions that wait for nothing.
let private triggers (cx: Context) (n: Node) (store: Store) (here: Env) : Arrival list * CsStatement list =
    let arrivals = Dictionary<string, List<CsStatement>>()
    let arrivalOrder = List<string * CsType * string>()

    let starters =
        n.Transitions
        |> List.collect (fun t ->
            let elements = ofTransition t

            let consider args =
                let created = New(Named(cx.MatchType(n.Role, t.Name), []), Word "this" :: args)
                Do(Invoke(Word "Consider", [], created :: args))

            for e in elements do
                let source, holder =
                    match e.Clause with
                    | Called(input, _) -> store.Calls input, "call"
                    | Said p -> store.Table p.Record, cx.Fresh("said", 0)
                    | Agreed p -> store.Groups(here, p), cx.Fresh("agreed", 0)

                let statements =
                    Joins.arrival cx here store n elements e holder (fun holderOf ->
                        consider (elements |> List.map holderOf))

                if not (arrivals.ContainsKey source) then
                    arrivals[source] <- List()
                    arrivalOrder.Add(source, store.TypeOf(here, e), holder)

                arrivals[source].Add(Comment(t.Name + " (" + cx.Place t.Span + ")"))
                arrivals[source].AddRange statements

            if List.isEmpty elements then [ consider [] ] else [])

    let handlers: Arrival list =
        [
            for source, typ, holder in arrivalOrder do
                {
                    Collection = source
                    ItemType = typ
                    ItemName = holder
                    Handling = List.ofSeq arrivals[source]
                }
        ]

    handlers, starters

/// The classes of a node that runs: its core, and one for the matches of each transition. Where `isByHand` says so, the body of a
/// transition is hand-written, with the assertions around it.
let internal declarations
    (cx: Context)
    (n: Node)
    (isByHand: Transition -> bool)
    (rules: Growth.Deadness.Rules)
    : CsDeclaration list =
    // The runtime lets DEADLINEs pass. As timers, their transitions would fire late.
    let n =
        { n with
            Transitions = n.Transitions |> List.filter _.Passes.IsNone
        }

    // Names are allocated on first use, so the order of these steps decides which of two colliding names is changed.
    // The program's own names come first and keep their spelling.
    for v in Bodies.variables n do
        cx.VariableName(n.Role, v.Name) |> ignore

    for o in n.Outputs do
        cx.OutputName(n.Role, o.Name) |> ignore

    let store = Store(cx, n)
    let here = environment cx n.Role "this"
    let env = environment cx n.Role "node"
    let core = cx.CoreType n.Role
    let byHand = n.Transitions |> List.filter isByHand

    let matches =
        n.Transitions
        |> List.map (fun t -> matchClass cx n store env rules (isByHand t) t)

    let arrivals, starters = triggers cx n store here
    let layout = layoutOf cx n store arrivals

    let constructor =
        CoreMembers.constructorBody cx n layout
        @ Viewing.declarations cx n
        @ Collection.declarations cx n rules
        @ Snapshots.declarations cx n layout (not byHand.IsEmpty)
        @ UntilSites.declarations cx n
        @ (if byHand.IsEmpty then [] else [ HandWritten.declaration ])

    let applicationState = CoreMembers.applicationState cx n

    let init =
        n.Init
        |> Option.defaultValue []
        |> List.collect (Statements.statement here (Bodies.ghosts n))

    let members: CsMember list =
        CoreMembers.construction cx n constructor
        @ CoreMembers.storage cx n layout byHand
        @ UntilSites.members cx n
        @ List.map (CoreMembers.output cx n) n.Outputs
        @ [
            CoreMembers.variableValues cx n
            applicationState
            CoreMembers.example cx n
            CoreMembers.tableOf cx n layout
        ]
        @ CoreMembers.filters cx n layout
        @ CoreMembers.startup cx n here (init @ starters)
        @ CoreMembers.rollback cx n
        @ List.map (CoreMembers.arrivalHandler cx n) arrivals

    {
        Doc = doc cx n.Doc ("NODE " + n.Role + " as it runs") n.Span
        Head =
            "public sealed class "
            + core
            + " : "
            + cx.Runtime "NodeCore"
            + ", "
            + cx.NodeType n.Role
        Members = members
    }
    :: matches
    @ (if List.isEmpty byHand then
           []
       else
           [ Nodes.recorderDeclaration cx n; Bodies.initDeclaration cx n ]
           @ List.map (Bodies.transitionDeclaration cx n) byHand)
