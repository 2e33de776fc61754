/// Matches receipts with sends. This is all that connects the logs of different nodes.
module internal Mommie.Checking.Logs.Deliveries

open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.Events

/// What the PUBLISHes of a record type fix about its slots, for one issuer.
type private Slots =
    {
        HasNoAuditors: bool
        FixesAuditors: bool
        FixesVerifiers: bool
    }

let private slotsOf (sites: Publish list) : Slots =
    let fixes (slot: Publish -> Expr) : bool =
        sites
        |> List.forall (fun p -> Reads.isClosed (slot p) && slot p = slot sites.Head)

    {
        HasNoAuditors = sites |> List.forall _.Auditors.Node.IsNoOneSet
        FixesAuditors = fixes _.Auditors
        FixesVerifiers = fixes _.Verifiers
    }

/// A receipt's statement as the receiver holds it.
type Delivery =
    {
        Held: Value
        IsGuess: bool
        /// how many of its issuer's events precede it. A smaller number could allow an order that no run has, and so a false violation.
        Follows: int
    }

/// `isLogged` says whether a principal's sends are known. The statements of any other are trusted.
[<Sealed>]
type Deliveries(world: World, isLogged: Value -> bool) =
    let sent = Dictionary<struct (Value * Value), (Value * Value) list>()

    // The ordinals of first sends: of an issuer's record to anyone, and of a statement to one receiver.
    let firstSent = Dictionary<struct (Value * Value), int>()
    let firstSentTo = Dictionary<Value * Value, int>()

    let slots: Map<string, Slots> =
        world.Program.Nodes
        |> List.collect Walk.publishesOf
        |> List.groupBy _.RecordType
        |> List.map (fun (record, sites) -> record, slotsOf sites)
        |> Map.ofList

    let sendsOf (issuer: Value) (record: Value) : (Value * Value) list =
        match sent.TryGetValue(struct (issuer, record)) with
        | true, sends -> sends
        | _ -> []

    /// Whether the choice of the statement that a send transmits can matter to a receiver.
    member _.IsOpen(record: Value, auditors: Value option) : bool =
        let s = slots[record.Text]

        not (
            s.HasNoAuditors
            || auditors = Some emptySet
            || s.FixesAuditors && s.FixesVerifiers
        )

    /// `statements` are those that the send may transmit. `ordinal` is that of its event.
    member _.Add(issuer: Value, ordinal: int, send: Send, statements: Value) : unit =
        firstSent.TryAdd(struct (issuer, send.Sent), ordinal) |> ignore

        for s in statements.Items do
            firstSentTo.TryAdd((send.To, s), ordinal) |> ignore

        let added = [ for s in statements.Items -> send.To, s ]
        sent[struct (issuer, send.Sent)] <- List.distinct (added @ sendsOf issuer send.Sent)

    /// To whom the receipt's record has been sent so far.
    member _.Addressees(r: Receipt) : Value list =
        sendsOf r.From r.Received |> List.map fst |> List.distinct |> List.sort

    /// The delivery of another node's statement, if that has been sent yet. One with auditors may have been forwarded.
    member _.Resolve(node: Value, r: Receipt) : Delivery option =
        let fits (_, s: Value) : bool =
            r.Auditors |> Option.forall ((=) (Pool.auditors s))
            && r.IsAudited |> Option.forall ((<>) (contains (Pool.verifiers s) node))

        let delivery (isAddressed: bool) (receiver: Value, s: Value) : Delivery =
            let known = slots[r.Received.Text]

            // If the record determines its statement, any send shows that it is published. Otherwise that may have been another one.
            let published =
                if known.FixesAuditors && known.FixesVerifiers then
                    firstSent[struct (r.From, r.Received)]
                else
                    firstSentTo[(receiver, s)]

            {
                Held = Pool.asHeld node s
                Follows = published + 1
                IsGuess =
                    not (known.FixesAuditors || r.Auditors.IsSome)
                    || not (
                        isAddressed && contains (Pool.verifiers s) node
                        || known.FixesVerifiers
                        || r.IsAudited.IsSome
                    )
            }

        if isLogged r.From then
            let sends =
                sendsOf r.From r.Received
                |> List.filter fits
                |> List.sortBy (fun (_, s) -> not (contains (Pool.verifiers s) node))

            let mayBeForwarded (_, s: Value) : bool =
                (Pool.auditors s).Items.Length > 0 && Pool.reaches node s

            List.tryFind (fst >> (=) node) sends
            |> Option.map (delivery true)
            |> Option.orElseWith (fun () -> List.tryFind mayBeForwarded sends |> Option.map (delivery false))
        else
            let held =
                Pool.held r.From (r.IsAudited <> Some true) (defaultArg r.Auditors Pool.everyone) r.Received

            let mayHold = Pool.isMine held || Pool.covers (Pool.auditors held) (set [ node ])

            Some
                {
                    Held = held
                    IsGuess = false
                    Follows = 0
                }
            |> Option.filter (fun _ -> mayHold)
