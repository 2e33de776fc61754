/// The tables, queues and arrival handlers of a node's core, and the names of their members.
module internal Mommie.Core.CSharp.Running.CoreLayout

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Running.Elements

/// The code that runs when an item is added to a table, group or call queue.
type Arrival =
    {
        Collection: string
        ItemType: CsType
        ItemName: string
        Handling: CsStatement list
    }

/// What a core stores, known once its transitions are translated.
type Layout =
    {
        Store: Store
        /// the record types that have a table, each with its index in the program
        Tables: (int * Record) list
        /// the record types that the node matches, cites or retires
        Queried: Set<string>
        /// those, and the types that its triggers match together with others
        Received: Set<string>
        /// the record types whose absence the node tests
        Negated: Set<string>
        /// the record types of which a RETIRE may match own publications that the node cannot verify
        RetiredOwn: Set<string>
        /// each input, with the name of its call queue
        Queues: (Port * string) list
        Arrivals: Arrival list
    }

/// The record types that a node asks for anywhere.
let private asked (n: Node) =
    let ofInit, ofTransitions = Polarity.ofNode n
    let looks = ofInit @ List.collect snd ofTransitions

    let cited =
        Walk.nodeStatements n
        |> List.collect (fun s ->
            match s.Node with
            | PublishStatement p -> Walk.citedPatterns p |> List.map _.Record
            | Retire p -> [ p.Record ]
            | _ -> [])

    let nested =
        List.collect Walk.selectorExprs (Walk.nodeStatements n)
        @ (n.Transitions |> List.choose (_.Delay >> Option.bind _.Times))
        |> Reads.atNode n
        |> Reads.known

    Set.ofList (List.map (fun (look: Polarity.Look) -> look.Pattern.Record) looks @ cited)
    + nested

let private published (n: Node) =
    set [ for p in Walk.publishesOf n -> p.RecordType ]

/// Whether a pattern can match a statement that the node issued, and of which it is neither verifier nor auditor.
let private mayMatchOwn (program: Program) (n: Node) (p: Pattern) : bool =
    let auditorFits =
        match p.Auditor with
        | UniversallyAuditable
        | AllAuditors { Node = Me } -> false
        | NoAuditor
        | AllAuditors _ -> true

    p.Verifier = AnyVerifier
    && Growth.Retirement.admitsOwn program n p
    && auditorFits

let private retiredOwn (program: Program) (n: Node) : Set<string> =
    Walk.retiresOf n
    |> List.filter (mayMatchOwn program n)
    |> List.map _.Record
    |> Set.ofList
    |> Set.intersect (published n)

/// The layout of a node whose transitions have been translated into `store` and `arrivals`.
let layoutOf (cx: Context) (n: Node) (store: Store) (arrivals: Arrival list) : Layout =
    let queried = asked n

    let received =
        queried + set [ for _, original in Viewing.ofTriggers cx n -> original.Viewed ]

    let stored = Set.union received (published n)

    {
        Store = store
        Tables =
            cx.Program.Records
            |> List.indexed
            |> List.filter (fun (_, r) -> stored.Contains r.Name)
        Queried = queried
        Received = received
        Negated = Growth.Retirement.negated n
        RetiredOwn = retiredOwn cx.Program n
        Queues = n.Inputs |> List.map (fun i -> i, store.Calls i.Name)
        Arrivals = arrivals
    }

/// The property that tracks a transition's instances.
let stateOf (cx: Context) (n: Node) (t: Transition) : string =
    cx.OwnName(n.Role, "transition " + t.Name, Names.pascal t.Name + "Transition")

/// The property that holds a transition's hand-written body.
let bodyOf (cx: Context) (n: Node) (t: Transition) : string =
    cx.OwnName(n.Role, "body " + t.Name, Names.pascal t.Name + "Body")

/// The method that handles arrivals in a collection.
let handler (cx: Context) (n: Node) (source: string) : string =
    cx.OwnName(n.Role, "handler " + source, "On" + source)

/// The method that filters incoming statements of a record type.
let canBeSaid (cx: Context) (n: Node) (r: Record) : string =
    cx.OwnName(n.Role, "can be said " + r.Name, "CanBeSaid" + Names.pascal r.Name)
