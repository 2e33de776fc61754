/// A MODEL made finite: principals, constants, node instances, and where each component of a state stands.
module Mommie.Core.Semantics.World

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan

/// An expression that has no value: where, and why. Thrown inside the semantics only; every public operation of the
/// semantics hands it out as a value.
exception NoValue of span: Span * message: string * kind: ErrorKind

/// A universe that is too large to list: which, and how large. Handed out as a value, like `NoValue`. `record` is the type
/// of the statements if the universe is the sets of them that a node could receive.
exception TooLarge of message: string * record: string option

/// What is listed is not wanted any more: somebody interrupted it. What was evaluated on the way is in no state to be gone on with.
exception Interrupted

/// An evaluation stopped at a witness, and would have failed had `Plan.Permuted` values been in another order.
exception OrderMatters

/// Ends the evaluation of an expression that has no value.
let noValue (kind: ErrorKind) (span: Span) (message: string) : 'a = raise (NoValue(span, message, kind))

/// One node: a principal that runs a NODE, with the places of its components in the state array.
/// A component that is absent has place -1.
type Instance =
    {
        Principal: Value
        Plan: NodePlan
        /// the place of its first variable; the variables stand in the order of the declarations
        Base: int
        Started: int
        History: int
        /// the calls of EXTERNs that it has made, as `term`s, whatever RESTORES did to its history since
        Answered: int
        /// by input, in the order of `Plan.Inputs`
        Calls: int[]
        /// what it has promised UNTIL something, in the machine for a temporal property: a set of
        /// (PUBLISH, record type, verifiers, auditors, record, captured values)
        Promises: int
        /// by input: the queue of calls that arrived (reduction *deliver* off; for a temporal property the first call waiting, of FAIR inputs)
        Queues: int[]
        /// by transition
        Fired: int[]
        /// by tracked record type, in the order of `Plan.Tracked`
        Known: int[]
        /// the statements it has retired, as (record type, issuer, record); not part of the state that is counted
        Retired: int
        /// the citations it has sent of types in `Recitable` (see `SentCitations`); not counted either
        Sent: int
    }

/// A state: its components by place; null where the principal is Byzantine.
type State = Value[]

/// Places of the components that belong to nobody.
module Place =
    /// the set of Byzantine principals
    let byz = 0
    /// TRUE under the adversarial interpretation of EXTERNs
    let adversarial = 1
    /// the set of principals that may crash
    let mayCrash = 2
    /// the set of principals that have crashed
    let crashed = 3
    /// the answers chosen so far
    let oracle = 4
    /// the first record type's published statements, when it has any
    let first = 5

/// The places of the citations of one record type by another (see `Citations`).
type CitationPlaces =
    {
        /// the type that cites
        Carrier: string
        /// the type that is cited
        Record: string
        Cited: int
        /// the places of `attached` and `spent`, if a receiver may retire the type; a coarse machine leaves them empty
        History: (int * int) option
    }

    /// The places that are in use.
    member this.All: int list =
        match this.History with
        | Some(attached, spent) -> [ this.Cited; attached; spent ]
        | None -> [ this.Cited ]

/// The component that counts how much of a per-run budget has been spent.
[<Struct>]
type Counter =
    {
        /// its place; -1 if absent
        At: int
        Most: int64
    }

    member this.IsPresent: bool = this.At >= 0

/// The places of the components that enforce the per-run budgets.
type CounterPlaces =
    {
        /// the counters that are present
        Budgets: Map<Mommie.Core.Syntax.Tree.RunBudget, Counter>
        /// the principals that have restarted, if a RESTART clause has an AT MOST; otherwise -1
        Restarted: int
        /// those that have lost their STABLE variables, if an AMNESIA clause has one
        Amnesic: int
    }

    /// The counter of a budget, which may be absent.
    member this.Of(budget: Mommie.Core.Syntax.Tree.RunBudget) : Counter =
        match this.Budgets.TryGetValue budget with
        | true, counter -> counter
        | _ -> { At = -1; Most = 0L }

    /// The components that are present, by name, in the order of their places.
    member this.Named: (string * int) list =
        [
            for KeyValue(budget, counter) in this.Budgets do
                (Mommie.Core.Syntax.RunBudgets.row budget).Counter, counter.At
            "restarted", this.Restarted
            "amnesic", this.Amnesic
        ]
        |> List.filter (fun (_, place) -> place >= 0)
        |> List.sortBy snd

/// The queue of a link from one principal to another (see `Queues`).
type LinkQueue =
    {
        Link: Link
        From: Value
        To: Value
        /// whether it holds the messages of every issuer (reduction *bags*); `From` is then `To`
        IsBag: bool
        /// its place
        Contents: int
    }

/// Everything about a MODEL that does not change along a run.
type World =
    {
        Plan: Plan
        Program: Program
        Model: Model
        /// all principals, in the order of the MODEL
        Principals: Value[]
        /// by role type name
        Roles: Map<string, Value>
        ByName: Dictionary<string, Value>
        /// by opaque type that the MODEL binds
        Carriers: Map<string, Value[]>
        /// by enum
        Enums: Map<string, Value[]>
        Records: Dictionary<string, Record>
        /// by name; filled while the MODEL is resolved, since constants may use others
        Constants: Dictionary<string, Value>
        /// filled from the trace of a real run
        Hashes: Hashes.Hashes
        /// the integers of liars and inputs
        Ints: Value[]
        /// the strings of the program
        Strings: Value[]
        /// how many members sequences have at most, in what liars, inputs and EXTERNs say
        Longest: int
        /// how many records of one type stand inside another of that type at most, in what they say
        Deepest: int
        /// ends what is being listed, by `Interrupted`
        mutable Interrupt: System.Threading.CancellationToken
        /// how many more lies and matches may be tried before the same happens
        mutable Left: int64
        /// what each successor that a search memoises takes from `Left`
        mutable SuccessorEffort: int64
        /// how many FOREACH iterations have been repeated in other orders; random walks count them as work
        mutable Reordered: int64
        Instances: Instance[]
        /// by record type: the place of its published statements
        PublishedAt: Dictionary<string, int>
        /// by record type, in the machine for a temporal property: the place of its component `retired` (see `Retiring`)
        RetiredAt: Dictionary<string, int>
        /// the same for its component `shelved`
        ShelvedAt: Dictionary<string, int>
        /// the same for its component `lost` (see `Losing`)
        LostAt: Dictionary<string, int>
        /// in the machine for a temporal property: the citations that are state
        CitedAt: CitationPlaces list
        /// the place of the count of timeouts that expired early (see `Timeouts`), or -1
        EarlyAt: int
        Counters: CounterPlaces
        /// the place of the position in the scripts of a resolved START (see `Openings`), or -1
        StageAt: int
        /// by opaque or digest type, as `Types.show` writes it: the places of the variables that record what Byzantine nodes have learned
        /// (see `Learning`)
        ReturnedAt: Map<string, int list>
        /// the places of the shared ghosts: a proof's, and those that order deadlines
        SharedAt: Map<string, int>
        LinkQueues: LinkQueue[]
        /// the number of components of a state that count; behind them stand the statements retired, where the program has RETIRE
        Counted: int
        /// the number of all components
        Size: int
        /// the record types of the RETIRE check
        Retires: Set<string>
        /// those of which a citation may bring back a statement that a trigger uses
        Recitable: Set<string>
    }

/// Whether the principal is Byzantine in the state.
let isByzantine (s: State) (p: Value) = contains s[Place.byz] p

/// Whether the run has yet to finish the scenario of its START.
let isInOpening (world: World) (s: State) : bool =
    world.StageAt >= 0 && s[world.StageAt].Number > 0L

/// Takes the places of the citations that are state.
let private placeCitations (take: unit -> int) (live: Liveness) : CitationPlaces list =
    [
        for carrier, record in live.Cite.Pairs do
            let history =
                if live.Cite.Revocable.Contains record then
                    Some(take (), take ())
                else
                    None

            {
                Carrier = carrier
                Record = record
                Cited = take ()
                History = if live.Coarse then None else history
            }
    ]

let private placeCounters (take: unit -> int) (plan: Plan) : CounterPlaces =
    let tally (kind: Mommie.Core.Syntax.Tree.FaultKind) : int =
        if Restarts.isBounded plan.Program kind then take () else -1

    let place (places: CounterPlaces) (budget: Mommie.Core.Syntax.Tree.RunBudget) : CounterPlaces =
        let counter: Counter =
            {
                At = take ()
                Most = limitOf plan budget
            }

        let counting =
            { places with
                Budgets = places.Budgets.Add(budget, counter)
            }

        if budget.IsRestarts then
            let restarted = tally Mommie.Core.Syntax.Tree.FaultKind.Restart

            { counting with
                Restarted = restarted
                Amnesic = tally Mommie.Core.Syntax.Tree.FaultKind.Amnesia
            }
        else
            counting

    let none: CounterPlaces =
        {
            Budgets = Map.empty
            Restarted = -1
            Amnesic = -1
        }

    List.fold place none (countedBudgets plan)

let private placeQueues (take: unit -> int) (program: Program) (roles: Map<string, Value>) : LinkQueue[] =
    let members (nodes: Node list) : Value list =
        nodes
        |> List.collect (fun n -> List.ofArray (defaultArg (roles.TryFind n.Role) emptySet).Items)

    [|
        for link in program.Links do
            for issuer in members (Links.senders program link) do
                for verifier in members (Links.receivers program link) ->
                    {
                        Link = link
                        From = issuer
                        To = verifier
                        IsBag = false
                        Contents = take ()
                    }
    |]

/// Each bag takes the place of the first queue that it replaces, so its world's states are states of the world without bags too.
let private mergeQueues (bagged: Set<string>) (queues: LinkQueue[]) : LinkQueue[] =
    queues
    |> Array.map (fun queue ->
        if bagged.Contains(Links.name queue.Link) then
            { queue with
                From = queue.To
                IsBag = true
            }
        else
            queue)
    |> Array.distinctBy (fun queue -> Links.name queue.Link, queue.From.Number, queue.To.Number)

let private returnedPlaces (instances: Instance seq) : Map<string, int list> =
    [
        for node in instances do
            for k, variable in List.indexed node.Plan.Node.Variables do
                match variable.Type with
                | Mommie.Core.Model.Types.TSet item when Learnable.isStore variable ->
                    Mommie.Core.Model.Types.show item, node.Base + k
                | _ -> ()
    ]
    |> List.groupBy fst
    |> List.map (fun (opaque, places) -> opaque, List.map snd places)
    |> Map.ofList

/// The world of a plan.
let make (plan: Plan) : World =
    let settings = Result.defaultValue Settings.blank plan.Settings
    let program = plan.Program
    let model = plan.Model
    let byName = Dictionary<string, Value>()

    for _, members in model.Principals do
        for m in members do
            if not (byName.ContainsKey m) then
                byName[m] <- principal (int64 byName.Count) m

    let roles =
        model.Principals
        |> List.map (fun (role, members) -> role, set (members |> List.map (fun m -> byName[m])))
        |> Map.ofList

    let mutable next = Place.first
    let publishedAt = Dictionary<string, int>()

    let take () =
        next <- next + 1
        next - 1

    let lieSteps = not (plan.Reductions.Contains Lies)

    for r in program.Records do
        if
            List.contains r.Name plan.Published
            || (lieSteps && List.contains r.Name plan.Looked)
        then
            publishedAt[r.Name] <- take ()

    let retiredAt = Dictionary<string, int>()

    for record in plan.Published do
        if plan.Live |> Option.exists (fun live -> live.Retire.Retires record) then
            retiredAt[record] <- take ()

    let shelvedAt = Dictionary<string, int>()

    for record in plan.Nodes |> List.map _.Shelves |> Set.unionMany do
        shelvedAt[record] <- take ()

    let lostAt = Dictionary<string, int>()

    for record in plan.Published do
        if hasLosses plan && List.contains record plan.Looked then
            lostAt[record] <- take ()

    let citedAt = plan.Live |> Option.toList |> List.collect (placeCitations take)
    let earlyAt = if Timeouts.allowsEarly plan then take () else -1
    let counters = placeCounters take plan
    let stageAt = if (Openings.resolution model).IsSome then take () else -1

    let sharedAt = Map [ for ghost in Proofs.shared program -> ghost.Name, take () ]
    let linkQueues = placeQueues take program roles |> mergeQueues plan.Bagged

    let queued input =
        match plan.Live with
        | Some live -> List.contains input live.Property.Fair
        | None -> not (plan.Reductions.Contains Deliver)

    let promises (n: Node) =
        match plan.Live with
        | Some live -> Walk.publishesOf n |> List.exists (fun p -> live.Until.Contains p.RecordType)
        | None -> false

    let instances = ResizeArray<Instance>()

    for n in plan.Nodes do
        for p in (Map.tryFind n.Node.Role roles |> Option.defaultValue emptySet).Items do
            let start = next
            next <- next + n.Node.Variables.Length

            let instance =
                {
                    Principal = p
                    Plan = n
                    Base = start
                    Started = (if n.Started then take () else -1)
                    History = (if n.History then take () else -1)
                    Answered = (if n.Answered.IsEmpty then -1 else take ())
                    Calls = n.Inputs |> List.map (fun _ -> take ()) |> Array.ofList
                    Promises = (if promises n.Node then take () else -1)
                    Queues = n.Inputs |> List.map (fun i -> if queued i then take () else -1) |> Array.ofList
                    Fired =
                        n.Transitions
                        |> List.map (fun t -> if t.Memory = Refraction.Memory.Kept then take () else -1)
                        |> Array.ofList
                    Known = n.Tracked |> List.map (fun _ -> take ()) |> Array.ofList
                    Retired = -1
                    Sent = -1
                }

            instances.Add instance

    let retires, recitable =
        if plan.Live.IsNone then
            RetireCheck.retired program.Nodes, RetireCheck.recitable program.Nodes
        else
            Set.empty, Set.empty

    let counted = next

    if not retires.IsEmpty then
        for k in 0 .. instances.Count - 1 do
            let cites =
                Walk.publishesOf instances[k].Plan.Node
                |> List.exists (RetireCheck.citing recitable >> List.isEmpty >> not)

            let i =
                { instances[k] with
                    Retired = take ()
                    Sent = if cites then take () else -1
                }

            instances[k] <- i

    let records = Dictionary<string, Record>()

    for r in program.Records do
        records[r.Name] <- r

    {
        Plan = plan
        Program = program
        Model = model
        Principals = byName.Values |> Seq.sortBy _.Number |> Array.ofSeq
        Roles = roles
        ByName = byName
        Carriers =
            model.Carriers
            |> List.map (fun (t, values) -> t, values |> List.mapi (fun i v -> atom (int64 i) v) |> Array.ofList)
            |> Map.ofList
        Enums =
            program.Enums
            |> List.map (fun (e: Enum) ->
                e.Name, e.Members |> List.mapi (fun i m -> ofEnum (int64 i) m) |> Array.ofList)
            |> Map.ofList
        Records = records
        Constants = Dictionary settings.Constants
        Hashes = Hashes.Hashes()
        Ints = settings.Ints
        Strings = plan.Strings |> List.map ofString |> Array.ofList
        Longest = plan.Sizes.Longest.Most
        Deepest = plan.Sizes.Deepest.Most
        Interrupt = System.Threading.CancellationToken.None
        Left = System.Int64.MaxValue
        SuccessorEffort = 0L
        Reordered = 0L
        Instances = instances.ToArray()
        PublishedAt = publishedAt
        RetiredAt = retiredAt
        ShelvedAt = shelvedAt
        LostAt = lostAt
        CitedAt = citedAt
        EarlyAt = earlyAt
        Counters = counters
        StageAt = stageAt
        ReturnedAt = returnedPlaces instances
        SharedAt = sharedAt
        LinkQueues = linkQueues
        Counted = counted
        Size = next
        Retires = retires
        Recitable = recitable
    }

/// Raises `Interrupted` if the search has been cancelled. Unlike `goOn`, it counts no work, so it suits what is cached.
let checkInterrupt (world: World) : unit =
    if world.Interrupt.IsCancellationRequested then
        raise Interrupted

/// Goes on unless somebody interrupted it, or it was to be tried so often only.
let goOn (world: World) =
    world.Left <- world.Left - 1L

    if world.Left < 0L || world.Interrupt.IsCancellationRequested then
        raise Interrupted
