/// The rule for lies: a Byzantine node knows every digest and EXTERN result that an honest node publishes, holds or tests for
/// (docs/adr/0077-one-rule-for-lies.md).
///
/// Each node gets a GHOST variable for each `Learnable` type, to which its bodies add these values. The machines, the reductions and the TLA+
/// treat it as an ordinary variable, except that a restart adds its initial value again. It only grows, so lies only grow along a run.
module internal Mommie.Core.Semantics.Learning

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Terms
open Mommie.Core.Semantics.Awaited

/// What a node gives away of one type, as sets of values.
[<NoEquality; NoComparison>]
type private Disclosure =
    {
        Of: Type
        /// in every state
        Standing: Expr list
        /// likewise, until the node has accepted too many lies
        Limited: Expr list
        /// in the initial state
        Initially: Expr list
        /// at the start of a transition's body
        OnFiring: Transition -> Expr list
        /// before a statement
        Before: Statement -> Expr list
    }

let private from (source: Learnable.Source) (sets: Expr list) : Expr list =
    if Learnable.disabled.Value = Some source then [] else sets

let private distinct (program: Program) (sets: Expr list) : Expr list =
    List.distinctBy (Show.expr program) sets

/// Selects the expressions that compute a value of the type.
let private computes (universes: Counts.Universes) (t: Type) : Expr -> bool =
    let externs = [ for e, _ in Learnable.unlisted universes.Of universes.In -> e.Name ]

    fun e ->
        e.Type = t
        && match e.Node with
           | BuiltinCall(Builtin.Digest, _) -> true
           | CallPure(name, _)
           | CallReads(name, _) -> List.contains name externs
           | _ -> false

let private testsOf (finder: Tested.Finder) (node: Node) : Tested.Test list =
    List.collect finder.InBody (Option.toList node.Init)
    @ List.collect finder.InTransition node.Transitions

/// Whether a test is for the digest of a received record. That record is a lie or published, so its digest is a lie already.
let private namesReceived (test: Tested.Test) : bool =
    match test.Value.Node with
    | BuiltinCall(Builtin.Digest, [ record ]) ->
        Tested.pathOf record
        |> Option.exists (fun (root, _) -> test.Unknowns[root].Among.IsNone)
    | _ -> false

/// The digests in a value, and those of the records in it. A digest holds nothing.
let private contents (program: Program) (t: Type) (value: Expr) : Expr list =
    let parts (target: Type) : Expr list =
        Option.toList (Digests.parts (Digests.fieldsIn program) target value)

    match t with
    | TDigest record ->
        let each = named "held'" record

        [
            yield! parts t
            for records in parts record ->
                setOf (Digests.digestOf (local each)) [ Generate { Binder = each; Source = records } ]
        ]
    | _ -> []

/// A set in terms of the pattern's record, restated for each type of statement that the pattern matches.
let private forEachType (program: Program) (p: Pattern) (set: Expr) : (string * Expr) list =
    let view = program.FindRecord p.Record
    let viewed = named "viewed'" (TRecord view.Name)

    let ofView =
        Rename.expr (fun name -> if name = published then viewed.Name else name) set

    let restated (original: Original) : string * Expr =
        let record = local (named published (TRecord original.Viewed))

        original.Viewed,
        { set with
            Node = Let(viewed, Views.seen view original record, ofView)
        }

    if p.Originals.IsEmpty then
        [ p.Record, set ]
    else
        List.map restated p.Originals

/// What any node's tests compute from a published record alone, such as `hash(proposal.block)`, by record type. A receiver does that
/// without taking a step, so the publisher records it.
let private onReceipt (universes: Counts.Universes) (t: Type) : (string * Expr) list =
    let readsNode: Expr -> bool =
        Walk.exists (fun e -> e.Node.IsVariable || e.Node.IsMe || e.Node.IsCallNodeFunction)

    [
        for node in universes.Of.Nodes do
            let finder = Tested.Finder(universes.Of, universes.In, node, computes universes t)

            for transition in node.Transitions do
                for test in finder.InTransition transition |> List.filter (namesReceived >> not) do
                    for p in transition.When do
                        for b in Option.toList p.Binder do
                            match values universes node (Trigger.Receives b.Name) test with
                            | Some set when (Walk.localNames set).Contains published && not (readsNode set) ->
                                yield! forEachType universes.Of p set
                            | _ -> ()
    ]

let private disclosure
    (universes: Counts.Universes)
    (received: (string * Expr) list)
    (node: Node)
    (t: Type)
    : Disclosure =
    let program = universes.Of
    let isSought = computes universes t
    let finder = Tested.Finder(program, universes.In, node, isSought)

    let solved (trigger: Trigger) (tests: Tested.Test list) : Expr list =
        tests
        |> List.choose (values universes node trigger)
        |> distinct program
        |> from (
            if trigger.IsFired then
                Learnable.Source.Firings
            else
                Learnable.Source.Tests
        )

    let dependsOnTrigger (test: Tested.Test) : bool =
        (values universes node Trigger.Unused test).IsNone

    let tests = testsOf finder node |> List.filter (namesReceived >> not)

    let ofPublication (s: Statement) : Expr list =
        match s.Node with
        | PublishStatement p ->
            let name = named published p.Record.Type

            let ofReceivers =
                [
                    for record, set in received do
                        if record = p.RecordType then
                            set
                ]

            [
                for set in
                    from Learnable.Source.Published (contents program t (local name))
                    @ from Learnable.Source.Receipts (distinct program ofReceivers)
                    |> unionOf
                    |> Option.toList ->
                    { set with
                        Node = Let(name, p.Record, set)
                    }
            ]
        | _ -> []

    if t.IsTDigest then
        {
            Of = t
            Standing = []
            Limited =
                [
                    for v in node.Variables do
                        if not v.Ghost then
                            yield! from Learnable.Source.Held (contents program t (make v.Type (Variable v.Name)))
                    yield! solved Trigger.Any tests
                ]
            Initially =
                [
                    for c in program.Constants do
                        yield! from Learnable.Source.Constants (contents program t (make c.Type (Constant c.Name)))
                ]
            OnFiring = fun _ -> []
            Before = ofPublication
        }
    else
        // A result that a node really computes is never limited: unlike a digest, it cannot be invented by raising DEPTH.
        let results =
            CallResults.Builder(program, finder, isSought, finder.InExpression >> solved Trigger.Fired)

        // A trigger is evaluated in every state, and a body only when it fires.
        let standing =
            node.Transitions
            |> List.collect (fun transition -> finder.InTransition { transition with Body = [] })
            |> solved Trigger.Unused

        {
            Of = t
            Standing = standing
            Limited =
                distinct program (standing @ solved Trigger.Any tests)
                |> List.skip standing.Length
            Initially =
                node.Variables
                |> List.collect (_.Initial >> results.Evaluated)
                |> from Learnable.Source.Results
            OnFiring =
                fun transition ->
                    (finder.InTransition transition
                     |> List.filter dependsOnTrigger
                     |> solved Trigger.Fired)
                    @ from Learnable.Source.Results (List.collect (_.Source >> results.Evaluated) transition.Picks)
            Before = fun s -> from Learnable.Source.Results (results.OfStatement s) @ ofPublication s
        }

let private addTo (t: Type) (span: Span) (sets: Expr list) : Statement list =
    let name = Learnable.variableFor t

    [
        for added in Option.toList (unionOf sets) do
            {
                Node = Assign(name, make (TSet t) (Binary(BinaryOp.Union, make (TSet t) (Variable name), added)))
                Span = span
            }
    ]

let private mayChange (node: Node) (body: Statement list) (e: Expr) : bool =
    let reads = Reads.atNode node [ e ]

    not (Set.intersect (Reads.variables reads) (Walk.assignedIn body)).IsEmpty
    || Set.exists (fun (read: Reads.Source) -> read.IsHistory) reads
       && Walk.statements body
          |> Seq.exists (fun s -> s.Node.IsLocalExtern || s.Node.IsCallExtern)

/// The node with the statements and variables that record its disclosures. `limit` guards those that are limited.
let private recording
    (disclosures: Disclosure list)
    (limit: Expr list -> Expr list)
    (written: Node)
    (node: Node)
    : Node =
    let each (span: Span) (sets: Disclosure -> Expr list) : Statement list =
        disclosures |> List.collect (fun d -> addTo d.Of span (sets d))

    let closing (span: Span) (body: Statement list) : Statement list =
        let changed: Expr list -> Expr list = List.filter (mayChange written body)
        body @ each span (fun d -> changed d.Standing @ limit (changed d.Limited))

    let transition (t: Transition) : Transition list =
        let original = written.Transitions |> List.find (fun other -> other.Name = t.Name)

        [
            { t with
                Body = each t.Span (fun d -> d.OnFiring original) @ closing t.Span t.Body
            }
        ]

    let edited =
        Editing.node
            { Editing.keep with
                Statement = fun s -> each s.Span (fun d -> d.Before s) @ [ s ]
                Transition = transition
            }
            node

    let closed =
        { edited with
            Init = Option.map (closing node.Span) edited.Init
        }

    let assigned = Set.unionMany (List.map Walk.assignedIn (Walk.bodies closed))

    let stores =
        [
            for d in disclosures do
                match unionOf (d.Initially @ d.Standing @ limit d.Limited) with
                | None when not (assigned.Contains(Learnable.variableFor d.Of)) -> ()
                | initial -> ghost node (Learnable.variableFor d.Of) (defaultArg initial (empty d.Of))
        ]

    { closed with
        Variables = closed.Variables @ stores
    }

/// The program whose nodes record what Byzantine nodes learn. A node that has built on more than `MostLies` lies gives away only what it
/// publishes or gets from an EXTERN. The program is unchanged if no lie needs any of this.
let record (universes: Counts.Universes) : Program =
    let program, mostLies = universes.Of, universes.Sized.MostLies

    match Learnable.types program universes.In with
    | [] -> program
    | types ->
        let received = List.map (onReceipt universes) types

        let inNode (node: Node) : Node =
            let disclosures =
                List.map2 (fun own t -> disclosure universes own node t) received types

            match AcceptedLies.counting program types mostLies (List.collect _.Limited disclosures) node with
            | Some counting -> recording disclosures (onlyIf (AcceptedLies.isWithin mostLies)) node counting
            | None -> recording disclosures id node node

        { program with
            Nodes = List.map inNode program.Nodes
        }

/// The calls whose results a node tests for, but which a Byzantine node may lack in a MODEL of any size, each with its EXTERN.
let unsolved (universes: Counts.Universes) : (Expr * string) list =
    let program, model = universes.Of, universes.In

    let sought: (Expr -> bool) list =
        Learnable.types program model
        |> List.filter _.IsTOpaque
        |> List.map (computes universes)

    [
        for node in program.Nodes do
            let finder =
                Tested.Finder(program, universes.In, node, fun e -> sought |> List.exists (fun isSought -> isSought e))

            for test in testsOf finder node do
                match test.Value.Node with
                | CallPure(name, _)
                | CallReads(name, _) when (values universes node Trigger.Any test).IsNone -> test.Value, name
                | _ -> ()
    ]
    |> List.distinctBy (fun (call, _) -> call.Span.File, call.Span.StartLine, call.Span.StartColumn)
