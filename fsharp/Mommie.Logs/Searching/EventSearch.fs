/// Searches for the firings that explain one event of a node.
///
/// The search is lazy. It stops at each candidate that agrees with the event, because any further firing can be left to a later event of
/// the segment. It can be left to a later segment too, unless an input in between is a barrier, or the firing needs one of this segment's
/// sends or READS results. Only those are tried before an input. So the candidates that a complete search returns stand for every run
/// that explains the log so far.
module internal Mommie.Checking.Logs.EventSearch

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Checking.Logs.Events
open Mommie.Checking.Logs.Candidates
open Mommie.Checking.Logs.NodeMachine

/// What becomes of two candidates that differ only in their fired instances and unsent statements.
[<RequireQualifiedAccess>]
type Twins =
    /// The second is dropped. What the search finds is a run, but it may miss some.
    | Dropped
    | Kept
    /// They become one that has fired only what both have, and may send what either has not. It can do all that either can, so the search misses no run, but what it finds may
    /// not be one.
    | Merged

type Settings =
    {
        Window: int
        /// in a concurrent log: how many events later a statement may be sent, if a firing does nothing but publish it
        Lookahead: int
        /// whether firings may use the known deviations
        Deviates: bool
        Twins: Twins
        /// whether one order stands for all in which firings only publish. Then no log is lost, but some of its runs are.
        Commutes: bool
        Picks: SolvedPicks.Picks
        /// the most candidates to try
        Effort: int
        /// the same, once the event is explained
        Patience: int
    }

/// What is settled about an event when it is first explained, because other nodes depend on it.
type Notes =
    {
        /// by input: the statement that a receipt delivers, or NIL
        Delivered: Value[]
        /// by send: the statements that its receivers may get, if the program leaves a choice
        Pins: Value[]
    }

/// Something in an event that a candidate does not agree with.
[<RequireQualifiedAccess>]
type Gap =
    | Send of Send
    | Output of name: string * arguments: Value
    | State of Observables.Observable * logged: Value

/// A candidate within an event.
[<NoEquality; NoComparison>]
type Position =
    {
        /// how many of the event's inputs it has taken; one more than all if its named transition has fired too
        Phase: int
        Candidate: Candidate
        /// the firings within this event, latest first
        Firings: Firing list
        /// whether the latest of those has published nothing that needs a send
        EndsSilently: bool
    }

[<NoEquality; NoComparison>]
type Outcome =
    {
        /// those that explain the event, the likeliest first
        Explaining: Candidate list
        IsComplete: bool
        Tried: int
        /// where the search came closest
        Nearest: Position
    }

let gaps (machine: NodeMachine) (event: Event) (notes: Notes) (c: Candidate) : Gap list =
    [
        for i in 0 .. event.Entry.Sends.Length - 1 do
            let send = event.Entry.Sends[i]

            match send.Departure with
            | Some ticket ->
                if c.PostedOn ticket.Channel <= ticket.Index then
                    Gap.Send send
            | None ->
                let statements = statementsFor c send

                if statements.Items.Length = 0 then
                    Gap.Send send
                elif not (subset notes.Pins[i] statements) then
                    machine.Doubt <-
                        Some
                            $"the program may publish {send.Sent.Text} with different verifiers or auditors; log its 'auditors'"

                    Gap.Send send
        for KeyValue(name, count) in event.Emitted do
            for i in c.EmittedOf name .. count - 1 do
                Gap.Output(name, event.Segment.Emissions[name][i])
        for observable, logged in event.Entry.State do
            if not (observable.Is(c.State, logged)) then
                Gap.State(observable, logged)
    ]

/// In the order of the search, one gap weighs as much as this many firings.
let private gapWeight: int = 8

/// In a concurrent log, so many receipts may wait for so many events before they count against an UNLESS or for a KNOWN. Without a limit,
/// the node could always claim that it has not handled the statement yet.
let private mostDeferred, longestDeferral = 3, 20

/// How many elements have to be removed from a collection and added to it. Overlapping calls may take effect in any order, and without
/// this no single one would bring the search closer to the logged sequence.
let private remoteness (c: Candidate) (gap: Gap) : int =
    match gap with
    | Gap.State(o, logged) when logged.Kind = Kind.Seq || logged.Kind = Kind.Map || logged.Kind = Kind.Set ->
        let own = o.ValueIn c.State |> Option.fold (fun _ v -> v.Items) [||]
        let mutable common = 0

        while common < min own.Length logged.Items.Length
              && Value.Same(own[common], logged.Items[common]) do
            common <- common + 1

        own.Length + logged.Items.Length - 2 * common
    | _ -> 0

[<Sealed>]
type private Search(machine: NodeMachine, settings: Settings, event: Event, notes: Notes) =
    let inputs: Input[] = event.Entry.Inputs
    let last: int = inputs.Length + (if event.Entry.Named.IsSome then 1 else 0)
    let endsSegment: bool = event.Before.Number <> event.Segment.Number
    let isConcurrent: bool = event.Segment.Overlap.IsSome
    let mayHide: bool = event.Entry.Named.IsNone || event.FollowsUnnamed

    // An entry says whether to fire from its position. Otherwise the position's input or named transition comes next.
    let queue = PriorityQueue<Position * bool, struct (int * int)>()
    let seen = Dictionary<struct (int * uint64 * uint64), Candidate>()
    let explaining = List<struct (int * uint64 * uint64)>()
    let explained = HashSet<struct (int * uint64 * uint64)>()
    let mutable tried: int = 0
    let mutable nearest: (struct (int * int) * Position) option = None

    let moves: Lazy<int[]> =
        lazy
            (machine.Moves
             |> Array.sortBy (fun move -> not (machine.Awaits(move, event.Segment.Opening))))

    let isEnough () : bool =
        tried
        >= (if explaining.Count > 0 then
                settings.Patience
            else
                settings.Effort)

    let visit (key: struct (int * uint64 * uint64)) (p: Position) : unit =
        let unmet = gaps machine event notes p.Candidate
        let missing = unmet.Length

        let cost =
            gapWeight * missing
            + (if isConcurrent then
                   2 * List.sumBy (remoteness p.Candidate) unmet
               else
                   0)
            + p.Firings.Length
            + (if p.Candidate.IsCut then 2 * gapWeight else 0)

        seen[key] <- p.Candidate
        tried <- tried + 1

        if nearest |> Option.forall (fun (best, _) -> struct (-p.Phase, cost) < best) then
            nearest <- Some(struct (-p.Phase, cost), p)

        if p.Phase < last then
            let isBarrier =
                p.Phase = inputs.Length
                || machine.IsBarrier inputs[p.Phase]
                || p.Phase = 0 && event.Before.Reads.Length > 0

            if isBarrier || not p.EndsSilently then
                queue.Enqueue((p, false), struct (cost, tried))

            if isBarrier || p.Phase = 0 && endsSegment && machine.MaySendAnew event.Before then
                queue.Enqueue((p, true), struct (cost + gapWeight, tried))
        elif missing = 0 then
            if explained.Add key then
                explaining.Add key
        elif
            event.Entry.Named.IsNone
            && not (isConcurrent && machine.HasOvershot(p.Candidate, event.Entry.State))
        then
            queue.Enqueue((p, true), struct (cost, tried))

    let arrive (p: Position) : unit =
        let key =
            struct (p.Phase,
                    machine.Key p.Candidate,
                    (if settings.Twins.IsKept then
                         p.Candidate.Fired.Hash + p.Candidate.Unsent.Hash
                     else
                         0UL))

        match seen.TryGetValue key with
        | false, _ -> visit key p
        | true, twin when settings.Twins.IsMerged ->
            match twin.Fired.Narrowed p.Candidate.Fired, union twin.Unsent p.Candidate.Unsent with
            | None, unsent when Value.Same(unsent, twin.Unsent) -> ()
            | fired, unsent ->
                visit
                    key
                    { p with
                        Candidate =
                            { twin with
                                Fired = defaultArg fired twin.Fired
                                Unsent = unsent
                            }
                        EndsSilently = false
                    }
        | _ -> ()

    /// Arrives at the position, and at the one in which known deviations explain its sends.
    let reach (p: Position) : unit =
        arrive p

        if settings.Deviates && p.Phase = last && machine.HasAllowances then
            let adopt (c: Candidate) (send: Send) : Candidate =
                if (statementsFor c send).Items.Length > 0 then
                    c
                else
                    defaultArg (machine.Adopt(event.Ordinal, c, send)) c

            arrive
                { p with
                    Candidate = Array.fold adopt p.Candidate event.Entry.Sends
                }

    let after (p: Position) (phase: int) (attempt: Attempt) (next: Candidate) : Position =
        {
            Phase = phase
            Candidate = next
            Firings = attempt.Firing :: p.Firings
            EndsSilently = attempt.Due.IsEmpty
        }

    /// The candidates after the deferred receipt at this position has taken effect.
    let resume (c: Candidate) (i: int) : Candidate list =
        let _, input, held = c.Deferred[i]

        machine.Take(
            event,
            { c with
                Deferred = List.removeAt i c.Deferred
            },
            input,
            held
        )

    let rec withoutOverdue (c: Candidate) : Candidate =
        match c.Deferred with
        | (ordinal, _, _) :: _ when ordinal + longestDeferral < event.Ordinal -> withoutOverdue (resume c 0).Head
        | _ -> c

    /// Most receipts only enable firings, so there is no need to defer them. Nor does a search that keeps one candidate try that.
    let deferring (c: Candidate) (phase: int) : Candidate list =
        match inputs[phase] with
        | Input.Receive r as input when
            isConcurrent
            && settings.Patience > 0
            && c.Deferred.Length < mostDeferred
            && notes.Delivered[phase].Kind <> Kind.Nil
            && not (machine.Holdings.Commutes r.Received.Text)
            ->
            [
                { c with
                    Deferred = c.Deferred @ [ event.Ordinal, input, notes.Delivered[phase] ]
                }
            ]
        | _ -> []

    let advance (p: Position) : unit =
        if p.Phase < inputs.Length then
            let c =
                if p.Phase = 0 && endsSegment then
                    { p.Candidate with Emitted = Map.empty }
                else
                    p.Candidate

            for next in
                machine.Take(event, c, inputs[p.Phase], notes.Delivered[p.Phase])
                @ deferring c p.Phase do
                reach
                    { p with
                        Phase = p.Phase + 1
                        Candidate = next
                        EndsSilently = false
                    }
        else
            let name, bindings = event.Entry.Named.Value

            machine.Fire(
                event.Ordinal,
                event.Segment,
                p.Candidate,
                machine.MoveNamed name,
                bindings,
                (fun attempt ->
                    attempt.Result |> Result.iter (after p last attempt >> reach)
                    isEnough ()),
                // The log needs a firing that it names, also if that has no effect.
                (if settings.Picks.IsNeeded then
                     SolvedPicks.Picks.All
                 else
                     settings.Picks)
            )
            |> ignore

    /// Whether the firing only publishes what this event sends. Then it disables nothing and must happen in some form anyway, so there is no
    /// need to try it in every order with the others. A leader that appends to each follower would otherwise cost 2^n candidates.
    let commutes (p: Position) (move: int) (attempt: Attempt) (next: Candidate) : bool =
        settings.Commutes
        && p.Phase = last
        && machine.IsRepeatable move
        && not attempt.Due.IsEmpty
        && attempt.Due
           |> List.forall (fun s ->
               event.Entry.Sends
               |> Array.exists (fun send -> send.Sent = Pool.record s && contains (Pool.verifiers s) send.To))
        && next.PublishedHash = List.fold (fun sum (s: Value) -> sum + s.Hash) p.Candidate.PublishedHash attempt.Due
        && machine.Key
            { next with
                PublishedHash = p.Candidate.PublishedHash
            }
            =
            machine.Key p.Candidate

    /// The same in a concurrent log, where the send may come later. By then the node's state may no longer allow the firing, so it comes
    /// before all that change something. A search that may miss runs also uses up an instance for it.
    let publishesEarly (p: Position) (move: int) (next: Candidate) : bool =
        settings.Commutes
        && (machine.IsRepeatable move || settings.Twins.IsDropped)
        && next.PublishedHash <> p.Candidate.PublishedHash
        && next.DeviationCount = p.Candidate.DeviationCount
        && machine.Key
            { next with
                PublishedHash = p.Candidate.PublishedHash
            }
            =
            machine.Key p.Candidate

    let upcoming: Lazy<Send[]> =
        lazy
            (event.Segment.Overlap
             |> Option.fold (fun _ overlap -> Array.ofSeq (Seq.distinct (overlap.Ahead settings.Lookahead))) [||])

    let fireUnnamed (p: Position) : unit =
        let pending =
            [
                for send in upcoming.Value do
                    if not (List.exists (mayCarry send) (p.Candidate.StatementsOf send.Sent)) then
                        send.Sent
            ]

        let current =
            if p.Phase = 0 && inputs.Length > 0 then
                event.Before
            else
                event.Segment

        let segment =
            { current with
                Overlap =
                    current.Overlap
                    |> Option.map (fun overlap -> { overlap with Pending = pending })
            }

        let key = machine.Key p.Candidate
        let found = List<Position>()
        let isExplained = ref false
        let isPublishing = ref false

        let mayPublish (move: int) : bool =
            pending |> List.exists (fun record -> machine.Publishes(move, record.Text))

        let consider (move: int) (attempt: Attempt) : bool =
            match attempt.Result with
            | Ok next when
                (if isConcurrent then
                     publishesEarly p move next
                 else
                     commutes p move attempt next)
                ->
                isPublishing.Value <- true
                found.Clear()
                found.Add(after p p.Phase attempt next)
                true
            // A firing that changes nothing only uses up its instance.
            | Ok next when machine.Key next <> key ->
                // Of equal explanations, the one that uses the latest input is the likeliest.
                found.Insert((if attempt.IsPrompt then 0 else found.Count), after p p.Phase attempt next)

                isExplained.Value <-
                    isExplained.Value
                    || settings.Patience = 0
                       && p.Phase = last
                       && not next.IsCut
                       && (attempt.IsPrompt || not (machine.Awaits(move, segment.Opening)))
                       && (gaps machine event notes next).IsEmpty

                isExplained.Value && not (mayPublish move)
            | _ -> false

        for move in moves.Value do
            if
                not isPublishing.Value
                && (not isExplained.Value || mayPublish move)
                && (mayHide || move = Init || (machine.TransitionOf move).Passes.IsSome)
            then
                machine.Fire(event.Ordinal, segment, p.Candidate, move, [], consider move, settings.Picks)
                |> ignore

        tried <- tried + 1
        Seq.iter reach found

        for next in List.collect (resume p.Candidate) [ 0 .. p.Candidate.Deferred.Length - 1 ] do
            reach { p with Candidate = next }

    member _.From(candidates: Candidate list) : Outcome =
        machine.Deviates <- settings.Deviates

        for c in candidates do
            let seen =
                machine.Holdings.Through(settings.Window, { c with Unshown = 0 })
                |> withoutOverdue

            // Not between an input and its effects, since a refusal would show that input.
            let live =
                if inputs.Length > 0 && machine.HasStarted c then
                    machine.Holdings.Collected seen
                else
                    seen

            reach
                {
                    Phase = 0
                    Candidate = live
                    Firings = []
                    EndsSilently = false
                }

        while queue.Count > 0 && not (isEnough ()) do
            match queue.Dequeue() with
            | p, true -> fireUnnamed p
            | p, false -> advance p

        machine.Deviates <- true

        {
            Explaining =
                [ for key in explaining -> seen[key] ]
                |> List.sortBy (fun c -> c.IsCut, c.DeviationCount, c.Deferred.Length)
            IsComplete = queue.Count = 0 && not (isEnough ())
            Tried = tried
            Nearest = snd nearest.Value
        }

/// Searches from one candidate or more.
let explain
    (machine: NodeMachine)
    (settings: Settings)
    (event: Event)
    (notes: Notes)
    (candidates: Candidate list)
    : Outcome =
    Search(machine, settings, event, notes).From candidates
