/// How a state is cut into groups of components, so that a state becomes a short vector of numbers.
///
/// What belongs to one principal (the components of its nodes, and what it has published) is one group: a firing changes the group of
/// its node and, rarely, one that belongs to nobody. The other groups are what is chosen before the first step, who has crashed, the
/// answers of EXTERNs, the counts of restarts and duplicates, and each queue of a link.
module internal Mommie.Checking.Encoding.Layout

open Mommie.Core.Semantics
open Mommie.Core.Semantics.Mixing
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World

/// One group: which components it consists of. Its value is an array: the components at `Places`, then for each of
/// `Layout.Published` the statements that its principal has published.
type Group =
    {
        Index: int
        /// the places of its components in a state; those that do not count (statements retired) last
        Places: int[]
        /// how many of its components count
        Counted: int
        /// whether it ends with what a principal has published
        Publishes: bool
        Slots: int
        /// what tells the hash of this group from that of another one with the same value
        Salt: uint64
    }

/// The fingerprint of a state, never 0, by the sum of its groups' shares: a step changes the sum by what it changes.
let fingerprintOf (sum: uint64) : uint64 = if sum = 0UL then 1UL else sum

/// The groups of a MODEL's state. The `idle` queues are always empty, and have none.
[<Sealed>]
type Layout(world: World, ?idle: LinkQueue[]) =
    let plan = world.Plan
    let idle: LinkQueue[] = defaultArg idle [||]

    let queues: LinkQueue[] =
        let places = Set.ofArray (Array.map _.Contents idle)

        world.LinkQueues
        |> Array.filter (fun queue -> not (places.Contains queue.Contents))

    let published = world.PublishedAt.Values |> Seq.sort |> Array.ofSeq

    let placesOf (p: Value) =
        world.Instances
        |> Array.filter (fun i -> Value.Same(i.Principal, p))
        |> Array.collect (fun i ->
            Array.concat
                [
                    Array.init i.Plan.Node.Variables.Length (fun k -> i.Base + k)
                    [| i.Started; i.History; i.Answered; i.Promises |]
                    i.Calls
                    i.Queues
                    i.Fired
                    i.Known
                    [| i.Retired; i.Sent |]
                ])
        |> Array.filter (fun place -> place >= 0)

    // Lies are published by principals without a NODE, too.
    let liesPublished = not (plan.Reductions.Contains Mommie.Core.Semantics.Plan.Lies)

    let owners =
        world.Principals
        |> Array.filter (fun p ->
            (liesPublished && published.Length > 0)
            || world.Instances |> Array.exists (fun i -> Value.Same(i.Principal, p)))

    let lies: Counter = world.Counters.Of Mommie.Core.Syntax.Tree.RunBudget.UsedLies

    let counters: int list =
        world.Counters.Named |> List.map snd |> List.except [ lies.At ]

    let shared =
        [|
            yield [| Place.byz; Place.adversarial; Place.mayCrash |]
            if plan.Crashes then
                yield [| Place.crashed |]
            if plan.Oracle then
                yield [| Place.oracle |]
            if world.StageAt >= 0 then
                yield [| world.StageAt |]
            if not world.SharedAt.IsEmpty then
                yield Array.ofSeq world.SharedAt.Values
            // These exist only in the machine for a temporal property.
            for places in [ world.RetiredAt; world.ShelvedAt; world.LostAt ] do
                for place in places.Values do
                    yield [| place |]
            for citations in world.CitedAt do
                yield Array.ofList citations.All
            if world.EarlyAt >= 0 then
                yield [| world.EarlyAt |]
            if not counters.IsEmpty then
                yield Array.ofList counters
            // A move reads this counter before it writes it. Since it is a whole group, the move's memo then covers all that it changes.
            if lies.IsPresent then
                yield [| lies.At |]
            // Each queue is a group, which steps change by `Updates`.
            for queue in queues do
                yield [| queue.Contents |]
        |]

    let groups =
        Array.append
            (shared |> Array.map (fun places -> places, false))
            (owners |> Array.map (fun p -> placesOf p, true))
        |> Array.mapi (fun i (places, publishes) ->
            let counted, rest = places |> Array.partition (fun place -> place < world.Counted)

            {
                Index = i
                Places = Array.append counted rest
                Counted = counted.Length
                Publishes = publishes
                Slots = places.Length + (if publishes then published.Length else 0)
                Salt = scramble (0x9e3779b97f4a7c15UL * uint64 (i + 1))
            })

    let groupOf = Array.create world.Size -1
    let slotOf = Array.create world.Size -1

    do
        for g in groups do
            g.Places
            |> Array.iteri (fun slot place ->
                groupOf[place] <- g.Index
                slotOf[place] <- slot)

    let publishedIndex = Array.create world.Size -1
    do published |> Array.iteri (fun i place -> publishedIndex[place] <- i)

    // By published type: the groups whose principals ever publish such statements.
    let publishers =
        published
        |> Array.map (fun place ->
            let name = (world.PublishedAt |> Seq.find (fun p -> p.Value = place)).Key

            let publishes (i: Instance) =
                Mommie.Core.Model.Walk.nodeStatements i.Plan.Node
                |> List.exists (fun s ->
                    match s.Node with
                    | Mommie.Core.Model.Tree.PublishStatement p -> p.RecordType = name
                    | _ -> false)

            groups
            |> Array.filter (fun g ->
                g.Publishes
                && (let owner = owners[g.Index - shared.Length]

                    liesPublished
                    || world.Instances
                       |> Array.exists (fun i -> Value.Same(i.Principal, owner) && publishes i))))

    let groupOfPrincipal =
        let table = Array.create world.Principals.Length -1

        owners |> Array.iteri (fun i p -> table[int p.Number] <- shared.Length + i)

        table

    let firstQueue: int = shared.Length - queues.Length

    let pairOf (issuer: Value) (verifier: Value) : int =
        int issuer.Number * world.Principals.Length + int verifier.Number

    // By queue: the groups of its link's queues, by `pairOf` their ends.
    let siblings: int[][] =
        let tables = System.Collections.Generic.Dictionary<string, int[]>()

        queues
        |> Array.mapi (fun index queue ->
            let link = queue.Link.Carries.Head

            if not (tables.ContainsKey link) then
                tables[link] <- Array.create (pown world.Principals.Length 2) -1

            tables[link][pairOf queue.From queue.To] <- firstQueue + index
            tables[link])

    // What a component that has no group must be.
    let missing (state: State) =
        Array.append [| Place.crashed; Place.oracle |] (Array.map _.Contents idle)
        |> Array.exists (fun place -> groupOf[place] < 0 && state[place].Items.Length > 0)

    member _.World = world
    member _.Groups: Group[] = groups

    /// How many numbers a state takes.
    member _.Width = groups.Length

    /// The places of published statements.
    member _.Published: int[] = published

    /// Index in `Published`, -1 for other places.
    member _.PublishedIndex(place: int) = publishedIndex[place]

    /// The group of a component, -1 for published statements and for what never changes.
    member _.GroupOf(place: int) = groupOf[place]

    /// The component's index in the value of its group.
    member _.SlotOf(place: int) = slotOf[place]

    /// The groups that ever have published statements at the place.
    member _.Publishers(place: int) : Group[] = publishers[publishedIndex[place]]

    /// The principal whose group it is.
    member _.Owner(g: Group) : Value = owners[g.Index - shared.Length]

    /// The group of a principal.
    member _.OwnerOf(principal: Value) = groupOfPrincipal[int principal.Number]

    /// The queue that the group consists of, if it is one.
    member _.Queue(g: Group) : LinkQueue option =
        Array.tryItem (g.Index - firstQueue) queues

    /// The group of the queue between two principals, on the link of the queue in `group`.
    member _.Between(group: int, issuer: Value, verifier: Value) : int =
        siblings[group - firstQueue][pairOf issuer verifier]

    /// The group that takes the place of `g` when principals are replaced by their images.
    member this.Image(g: Group, image: Value -> Value) : int =
        match this.Queue g with
        | Some queue -> this.Between(g.Index, image queue.From, image queue.To)
        | None when g.Publishes && this.OwnerOf(image (this.Owner g)) >= 0 -> this.OwnerOf(image (this.Owner g))
        | None -> g.Index

    /// The index in a group's value of what its principal has published at the place.
    member _.PublishedSlot(g: Group, place: int) = g.Places.Length + publishedIndex[place]

    /// The group that the oracle is, -1 where there is none.
    member _.Oracle = groupOf[Place.oracle]

    /// The values of the groups of a state.
    member this.Split(state: State) : Value[][] =
        if missing state then
            invalidOp "internal error: an omitted state component has a value"

        groups
        |> Array.map (fun g ->
            let value = Array.zeroCreate<Value> g.Slots
            g.Places |> Array.iteri (fun slot place -> value[slot] <- state[place])

            if g.Publishes then
                for place in published do
                    let own =
                        state[place].Items
                        |> Array.filter (fun s -> this.OwnerOf(Pool.issuer s) = g.Index)
                        |> sortedSet

                    value[this.PublishedSlot(g, place)] <- own

            value)

    /// The state that consists of the groups.
    member this.Join(values: Value[][]) : State =
        let state: State = Array.create world.Size emptySet
        state[Place.oracle] <- emptyMap

        for queue in idle do
            state[queue.Contents] <- Queues.empty queue

        groups
        |> Array.iteri (fun i g -> g.Places |> Array.iteri (fun slot place -> state[place] <- values[i].[slot]))

        for place in published do
            state[place] <-
                groups
                |> Array.filter _.Publishes
                |> Array.fold (fun all g -> union all (values.[g.Index].[this.PublishedSlot(g, place)])) emptySet

        state

    /// A group's share in the fingerprint of a state.
    member _.Hash(g: Group, value: Value[]) : uint64 = scramble (g.Salt ^^^ fingerprint value)

    /// The same of what counts only.
    member _.CountedHash(g: Group, value: Value[]) : uint64 =
        if g.Counted = g.Places.Length then
            scramble (g.Salt ^^^ fingerprint value)
        else
            let counted =
                Array.append (Array.sub value 0 g.Counted) (Array.skip g.Places.Length value)

            scramble (g.Salt ^^^ fingerprint counted)
