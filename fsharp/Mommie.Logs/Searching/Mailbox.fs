/// The messages of one node's candidates (docs/adr/0099-links-in-logs.md).
///
/// A candidate's incoming queues have what the node has received and not yet taken. Its queues to others stay empty, since each message
/// that a firing sends must be the next that the log has on its channel.
module internal Mommie.Checking.Logs.Mailbox

open Mommie.Core.Model
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.Events
open Mommie.Checking.Logs.Candidates

/// A message that a firing sends, and the log does not.
type Unposted =
    {
        Verifier: Value
        Message: Value
        /// what the log sends next on that channel, if anything
        Instead: Value option
    }

/// How the messages of a firing compare with the log.
type Posting =
    {
        Tickets: Ticket list
        Unposted: Unposted list
    }

let private withoutOne (v: Value) (all: Value list) : Value list =
    List.tryFindIndex ((=) v) all
    |> Option.fold (fun _ i -> List.removeAt i all) all

/// `events` is read only if the node sends a message to itself.
[<Sealed>]
type Mailbox(world: World, instance: Instance, events: Event seq) =
    let me: Value = instance.Principal

    let incoming: LinkQueue[] = world.LinkQueues |> Array.filter (fun q -> q.To = me)

    let outgoing: LinkQueue[] =
        world.LinkQueues |> Array.filter (fun q -> q.From = me && q.To <> me)

    let linkOf (message: Value) : string =
        Links.name (Links.tryFind world.Program message.Text).Value

    // For each link, a log has all of the node's sends to itself or none, and likewise its receipts.
    let ownSends: Lazy<Set<string>> =
        lazy
            (events
             |> Seq.collect _.Entry.Sends
             |> Seq.filter (fun send -> send.Departure.IsSome && send.To = me)
             |> Seq.map (_.Sent >> linkOf)
             |> Set.ofSeq)

    let ownReceipts: Lazy<Set<string>> =
        lazy
            (events
             |> Seq.collect _.Entry.Inputs
             |> Seq.choose (fun input ->
                 match input with
                 | Input.Receive r when r.Arrival.IsSome && r.From = me -> Some(linkOf r.Received)
                 | _ -> None)
             |> Set.ofSeq)

    /// A message to a verifier without a queue has no effect.
    let needsSend (verifier: Value) (message: Value) : bool =
        (queueOf world me verifier message).IsSome
        && (verifier <> me || ownSends.Value.Contains(linkOf message))

    let poolOf (lie: Value) : int =
        world.PublishedAt[(Pool.record lie).Text]

    let enqueue (c: Candidate) (issuer: Value) (message: Value) : Candidate =
        match queueOf world issuer me message with
        | Some q ->
            { c with
                State = Array.updateAt q.Contents (Queues.append q c.State[q.Contents] message) c.State
            }
        | None -> c

    /// The places that distinguish candidates.
    member _.Places: int[] = incoming |> Array.map _.Contents

    /// The state in which the candidate's transitions fire. The reference machine looks for lies in the pool.
    member _.StateOf(c: Candidate) : State =
        (c.State, c.Lies)
        ||> List.fold (fun state lie -> Array.updateAt (poolOf lie) (add state[poolOf lie] lie) state)

    /// Matches the messages of a firing, given as statements, with the segment's next sends.
    member _.Post(segment: Segment, c: Candidate, sent: Value list) : Posting =
        let post (so: Posting) (verifier: Value, message: Value) : Posting =
            let channel = (channelOf world me verifier message).Value
            let earlier = so.Tickets |> List.tryFind (fun t -> t.Channel = channel)

            let ticket =
                {
                    Channel = channel
                    Index = earlier |> Option.fold (fun _ t -> t.Index + 1) (c.PostedOn channel)
                }

            match segment.Messages.TryGetValue ticket with
            | true, logged when logged = message ->
                { so with
                    Tickets = ticket :: so.Tickets
                }
            | _ when not (needsSend verifier message) -> so
            | isLogged, logged ->
                let missing =
                    {
                        Verifier = verifier
                        Message = message
                        Instead = if isLogged then Some logged else None
                    }

                { so with
                    Unposted = so.Unposted @ [ missing ]
                }

        [
            for s in sent do
                for verifier in world.Principals do
                    if contains (Pool.verifiers s) verifier then
                        verifier, Pool.record s
        ]
        |> List.fold post { Tickets = []; Unposted = [] }

    /// Takes over the messages that a firing from `before` has taken and sent. The state of `after` is changed.
    member _.AfterFiring(before: Candidate, fired: Firing, after: Candidate) : Candidate =
        let taken =
            fired.Details.Used |> List.tryFind (_.Record >> Links.isLinked world.Program)

        let looping =
            [
                for s in fired.Details.Sent do
                    if
                        contains (Pool.verifiers s) me
                        && ownReceipts.Value.Contains(linkOf (Pool.record s))
                    then
                        Pool.record s
            ]

        for q in outgoing do
            after.State[q.Contents] <- Queues.empty q

        for lie in before.Lies do
            after.State[poolOf lie] <- emptySet

        // Those join their queue when the log receives them.
        for q in List.choose (queueOf world me me) looping do
            after.State[q.Contents] <-
                match taken with
                | Some u when u.Issuer = me && List.contains u.Record q.Link.Carries ->
                    Queues.remove q before.State[q.Contents] u.Value
                | _ -> before.State[q.Contents]

        let posted (ticket: Ticket) (c: Candidate) : Candidate =
            { c with
                Posted = c.Posted.SetItem(ticket.Channel, ticket.Index + 1)
                PostedHash = c.PostedHash + (tuple [| ticket.Channel; ofInt (int64 ticket.Index) |]).Hash
            }

        List.foldBack
            posted
            fired.Departures
            { after with
                Looping = before.Looping @ looping
                Lies =
                    match taken with
                    | Some u when u.Lie ->
                        withoutOne (Pool.statement u.Issuer (set [ me ]) emptySet u.Value) before.Lies
                    | _ -> before.Lies
            }

    /// The candidate after the receipt of a message. None if that is one of its own, and not the next.
    member _.Receive(c: Candidate, r: Receipt) : Candidate option =
        if r.From = me then
            c.Looping
            |> List.tryFind (fun message -> channelOf world me me message = Some r.Arrival.Value.Channel)
            |> Option.filter ((=) r.Received)
            |> Option.map (fun message ->
                { enqueue c me message with
                    Looping = withoutOne message c.Looping
                })
        elif isByzantine c.State r.From then
            Some
                { c with
                    Lies = List.sort (Pool.statement r.From (set [ me ]) emptySet r.Received :: c.Lies)
                }
        else
            Some(enqueue c r.From r.Received)
