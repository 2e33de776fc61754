/// One node's state in a run that explains its log so far.
///
/// The reference machine keeps the pool, the held statements and the fired instances in sorted arrays, which each step copies. A candidate
/// keeps what grows in persistent sets beside the machine's state, so that a step's cost does not depend on the length of the log.
module internal Mommie.Checking.Logs.Candidates

open System.Collections.Immutable
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.Events

/// A persistent set with a hash that does not depend on the order of insertion.
[<Struct; NoEquality; NoComparison>]
type HashedSet =
    {
        Members: ImmutableHashSet<Value>
        Hash: uint64
    }

    member this.Contains(v: Value) : bool = this.Members.Contains v

    member this.Add(v: Value) : HashedSet =
        let members = this.Members.Add v

        if members.Count = this.Members.Count then
            this
        else
            {
                Members = members
                Hash = this.Hash + v.Hash
            }

    /// The common members, or None if that is all of this set.
    member this.Narrowed(other: HashedSet) : HashedSet option =
        match
            (if this.Hash = other.Hash then
                 []
             else
                 this.Members |> Seq.filter (other.Contains >> not) |> List.ofSeq)
        with
        | [] -> None
        | extra ->
            Some
                {
                    Members = this.Members.Except extra
                    Hash = this.Hash - List.fold (fun sum (v: Value) -> sum + v.Hash) 0UL extra
                }

let noValues: HashedSet =
    {
        Members = ImmutableHashSet<Value>.Empty
        Hash = 0UL
    }

/// What a firing did.
[<NoEquality; NoComparison>]
type Firing =
    {
        /// None for INIT
        Transition: Transition option
        Details: Firing.Details
        /// every statement that the body published, new or not
        Statements: Value list
        /// the logged sends of messages that it explains
        Departures: Ticket list
    }

    member this.Name: string = this.Transition |> Option.fold (fun _ t -> t.Name) "INIT"

[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Cause =
    /// `held` is a received statement as the node holds it, and otherwise NIL
    | Input of input: Input * held: Value
    | Firing of Firing

    member this.IsRestart: bool =
        match this with
        | Input(input, _) -> input.IsRestart
        | Firing _ -> false

/// A step of a candidate's run.
[<NoEquality; NoComparison>]
type RunStep =
    {
        /// the ordinal of the event that it helps to explain
        Explains: int
        Cause: Cause
        /// the node's variables afterwards
        Values: Value[]
    }

[<NoEquality; NoComparison>]
type Candidate =
    {
        /// Its pool and fired instances are empty, and the other nodes stay in their initial states.
        State: State
        /// by tracked type, if that is `Storage.Windowed`: the held statements, latest first
        Inbox: Value list[]
        /// the same statements as a set
        Held: HashedSet
        /// how many of each type's latest statements `State` has
        Window: int
        /// the retired statements that `State` no longer has
        Gone: HashedSet
        Fired: HashedSet
        /// the node's statements, by record
        Published: ImmutableDictionary<Value, Value list>
        /// by `Leeway.CheckedPart`: the statements that a send may differ from in allowed fields, each with its firing
        Loose: ImmutableDictionary<Value, (Value * Firing) list>
        /// of both of those
        PublishedHash: uint64
        /// by name: how often each known deviation has occurred
        Deviations: Map<string, int>
        /// the receipts of a concurrent log that have yet to take effect, oldest first, each with its event's ordinal and its statement
        Deferred: (int * Input * Value) list
        /// how many firings of the current event only a concurrent log's state has shown
        Unshown: int
        /// by OUTPUT: how many of the current segment's it has emitted
        Emitted: Map<string, int>
        /// by channel: how many of the log's sends of messages it has explained
        Posted: ImmutableDictionary<Value, int>
        PostedHash: uint64
        /// its messages to itself whose receipts the log has yet to show, oldest first
        Looping: Value list
        /// the messages of Byzantine issuers that it has received and not taken, as sorted statements
        Lies: Value list
        /// whether the node stopped before it had logged all of its last firing
        IsCut: bool
        /// the set of statements that such firings have published, but not sent. They are not in `Published`.
        Unsent: Value
        /// what an invariant read of the node at some earlier event, or NIL
        Mark: Value
        /// the transitions that have fired
        Exercised: Set<string>
        /// latest first; empty unless the run is wanted
        Run: RunStep list
    }

    member this.StatementsOf(record: Value) : Value list =
        (match this.Published.TryGetValue record with
         | true, statements -> statements
         | _ -> [])
        @ [
            for s in this.Unsent.Items do
                if Value.Same(Pool.record s, record) then
                    s
        ]

    member this.HasPublished(statement: Value) : bool =
        List.contains statement (this.StatementsOf(Pool.record statement))

    member this.DeviationCount: int = Seq.sum this.Deviations.Values

    member this.EmittedOf(output: string) : int =
        defaultArg (this.Emitted.TryFind output) 0

    member this.PostedOn(channel: Value) : int =
        match this.Posted.TryGetValue channel with
        | true, count -> count
        | _ -> 0

let initial (instance: Instance) (state: State) : Candidate =
    {
        State = state
        Inbox = Array.create instance.Known.Length []
        Held = noValues
        Window = 0
        Gone = noValues
        Fired = noValues
        Published = ImmutableDictionary<Value, Value list>.Empty
        Loose = ImmutableDictionary<Value, (Value * Firing) list>.Empty
        PublishedHash = 0UL
        Deviations = Map.empty
        Deferred = []
        Unshown = 0
        Emitted = Map.empty
        Posted = ImmutableDictionary<Value, int>.Empty
        PostedHash = 0UL
        Looping = []
        Lies = []
        IsCut = false
        Unsent = emptySet
        Mark = nil
        Exercised = Set.empty
        Run = []
    }

/// Adds a statement that the candidate has not published yet.
let publish (c: Candidate) (statement: Value) : Candidate =
    let record = Pool.record statement

    { c with
        Published =
            c.Published.SetItem(
                record,
                statement
                :: (if c.Published.ContainsKey record then
                        c.Published[record]
                    else
                        [])
            )
        PublishedHash = c.PublishedHash + statement.Hash
    }

let deviated (c: Candidate) (name: string) : Candidate =
    { c with
        Deviations = c.Deviations.Add(name, defaultArg (c.Deviations.TryFind name) 0 + 1)
    }

/// Lets later sends differ from the statement in all but this part of its record.
let loosened (fired: Firing) (c: Candidate) (part: Value, statement: Value) : Candidate =
    let slots (s: Value) : Value =
        tuple [| part; Pool.verifiers s; Pool.auditors s |]

    let known = if c.Loose.ContainsKey part then c.Loose[part] else []

    if known |> List.exists (fun (other, _) -> slots other = slots statement) then
        c
    else
        { c with
            Loose = c.Loose.SetItem(part, (statement, fired) :: known)
            PublishedHash = c.PublishedHash + (slots statement).Hash
        }

/// Whether a send may transmit a statement with its record.
let mayCarry (send: Send) (s: Value) : bool =
    Pool.reaches send.To s && send.Audience |> Option.forall ((=) (Pool.auditors s))

/// The set of published statements that a send may transmit.
let statementsFor (c: Candidate) (send: Send) : Value =
    c.StatementsOf send.Sent |> List.filter (mayCarry send) |> set
