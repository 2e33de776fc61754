/// Validates one node's log, event by event.
///
/// It follows a single candidate, whose triggers see only the latest statements, so a valid log takes linear time. If that candidate cannot
/// explain an event, wider searches start further back. Only a complete search from the node's first event can refuse the log.
module internal Mommie.Checking.Logs.NodeSearch

open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Checking.Logs.Events
open Mommie.Checking.Logs.Candidates
open Mommie.Checking.Logs.SolvedPicks
open Mommie.Checking.Logs.NodeMachine
open Mommie.Checking.Logs.EventSearch

/// How far a complete search has come.
[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Sweep =
    | Reached of Candidate list
    | Exhausted
    | GaveUp

/// A complete search may try this many candidates for each event, besides its limit.
let private allowance: int = 200

/// The most events of a concurrent log between a firing that only publishes and its first send (docs/implementations.md).
let private longestDelay: int = 1_000

/// A complete search from a node's first event, which can be continued. `notesOf` takes an event's ordinal.
[<Sealed>]
type Sweeper
    (
        machine: NodeMachine,
        twins: Twins,
        commutes: bool,
        limit: int,
        events: Event seq,
        notesOf: int -> Notes,
        start: Candidate,
        progress: int -> unit
    ) =
    let cursor: IEnumerator<Event> = events.GetEnumerator()
    let mutable explained: int = 0
    let mutable budget: int64 = int64 limit
    let mutable state: Sweep = Sweep.Reached [ start ]

    let step (candidates: Candidate list) : Sweep =
        cursor.MoveNext() |> ignore
        budget <- budget + int64 allowance
        let effort = int (min budget (int64 (max limit (10 * allowance))))

        let settings =
            {
                Window = Holdings.everything
                Lookahead = longestDelay
                Deviates = true
                Twins = twins
                Commutes = commutes
                Picks = if commutes then Picks.Needed else Picks.All
                Effort = effort
                Patience = effort
            }

        let outcome = explain machine settings cursor.Current (notesOf explained) candidates
        budget <- budget - int64 outcome.Tried
        explained <- explained + 1
        progress explained

        if not outcome.IsComplete then Sweep.GaveUp
        elif outcome.Explaining.IsEmpty then Sweep.Exhausted
        else Sweep.Reached outcome.Explaining

    /// Goes on until this many events are explained.
    member this.Through(count: int) : Sweep =
        match state with
        | Sweep.Reached candidates when explained < count ->
            state <- step candidates
            this.Through count
        | _ -> state

    /// Changes the candidates, if they explain exactly this many events.
    member _.Change(count: int, change: Candidate list -> Candidate list) : unit =
        match state with
        | Sweep.Reached candidates when explained = count -> state <- Sweep.Reached(change candidates)
        | _ -> ()

/// An event that no candidate was found to explain.
[<NoEquality; NoComparison>]
type Stuck =
    {
        Nearest: Position
        /// why there may be an explanation all the same
        Doubt: string option
    }

/// How many events each of the wider searches goes back, and how many candidates it tries for each once that is explained.
let private retries: (int * int) list = [ 2, 100; 16, 100; 256, 30 ]

/// The most candidates that those searches carry from one event to the next.
let private beamWidth: int = 32

/// `progress` takes the number of events that a complete search has explained.
[<Sealed>]
type NodeSearch(machine: NodeMachine, events: Event seq, start: Candidate, limit: int, progress: int -> unit) =
    let notes = List<Notes>()
    let recent = LinkedList<Event * Candidate list>()
    let mutable candidates: Candidate list = [ start ]
    let mutable hasGivenUp: bool = false

    let narrow: Settings =
        {
            Window = 4 + 2 * machine.Shared.Started.World.Principals.Length
            Lookahead = 16
            Deviates = true
            Twins = Twins.Dropped
            Commutes = true
            Picks = Picks.Likely
            Effort = 200
            Patience = 0
        }

    let conforming: Settings =
        { narrow with
            Deviates = false
            Effort = 50
        }

    let wide: Settings =
        { narrow with
            Window = 256 + narrow.Window
            Picks = Picks.Needed
            Effort = 2_000
        }

    let sweeper (twins: Twins) (commutes: bool) : Sweeper =
        Sweeper(machine, twins, commutes, limit, events, (fun ordinal -> notes[ordinal]), start, progress)

    let merged, exact = lazy (sweeper Twins.Merged true), lazy (sweeper Twins.Kept true)

    let assigned: Map<int, string list> =
        let isReal (name: string) : bool =
            machine.Instance.Plan.Node.Variables
            |> List.exists (fun v -> v.Name = name && not v.Ghost)

        Map
            [
                for move in machine.Moves ->
                    move, Set.toList (Walk.assignedIn (machine.BodyOf move)) |> List.filter isReal
            ]

    /// Guesses that the node has handled the event's inputs, where the log would not show it. Otherwise such firings would pile up, until some
    /// later event needed hundreds of them in the right order.
    let rec prompted (event: Event) (left: int) (c: Candidate) : Candidate =
        let found: Candidate option ref = ref None

        let take (attempt: Attempt) : bool =
            found.Value <-
                Result.toOption attempt.Result
                |> Option.filter (fun next ->
                    attempt.IsPrompt
                    && not next.IsCut
                    && next.DeviationCount = c.DeviationCount
                    && machine.Key next <> machine.Key c
                    && (gaps machine event notes[event.Ordinal] next).IsEmpty)

            found.Value.IsSome

        // A message that changes no variable has to leave its queue all the same.
        let wouldShow (move: int) : bool =
            if (machine.TransitionOf move).Recurrence.IsPerMessage then
                event.Segment.NamesTransition
            else
                List.forall event.Segment.Logged.ContainsKey assigned[move]

        let fires (move: int) : bool =
            machine.Awaits(move, event.Entry.Inputs)
            && not (wouldShow move)
            && machine.Fire(event.Ordinal, event.Segment, c, move, [], take, Picks.Likely)

        // A concurrent log does not say that the handler has run yet.
        if
            left > 0
            && event.Entry.Named.IsNone
            && event.Segment.Overlap.IsNone
            && Array.exists fires machine.Moves
        then
            prompted event (left - 1) found.Value.Value
        else
            c

    /// Explains the latest events again.
    let again (back: int) (settings: Settings) : Candidate list option =
        let events = recent |> Seq.skip (max 0 (recent.Count - back - 1)) |> List.ofSeq

        let step (before: Candidate list) (event: Event, _) : Candidate list =
            if before.IsEmpty then
                []
            else
                (explain machine settings event notes[event.Ordinal] before).Explaining
                |> List.truncate beamWidth

        Some(List.fold step (snd events.Head) events)
        |> Option.filter (List.isEmpty >> not)

    /// Keeps more than one candidate.
    let retry (back: int, patience: int) : Candidate list option =
        again
            back
            { wide with
                Window = 4 * narrow.Window
                Lookahead = back + narrow.Lookahead
                Twins = Twins.Kept
                Patience = patience
            }

    /// In a concurrent log, the usual cause is a send that comes later than the search has looked ahead.
    let withLateSends (event: Event) : Candidate list option =
        [ 64; 256; longestDelay ]
        |> List.filter (fun _ -> event.Segment.Overlap.IsSome && event.Entry.Sends.Length > 0)
        |> List.tryPick (fun back ->
            again
                back
                { wide with
                    Window = 4 * narrow.Window
                    Lookahead = back + narrow.Lookahead
                    Picks = Picks.Likely
                })

    let completely (count: int) : Result<Candidate list, string option> =
        let gaveUp () : Result<Candidate list, string option> =
            hasGivenUp <- true
            Error(Some $"the search for other runs stopped at its limit, --max-states {limit}")

        match merged.Value.Through count with
        | Sweep.Exhausted -> Error machine.Doubt
        | Sweep.GaveUp -> gaveUp ()
        | Sweep.Reached _ ->
            match exact.Value.Through count with
            | Sweep.Exhausted -> Error machine.Doubt
            | Sweep.GaveUp -> gaveUp ()
            | Sweep.Reached found -> Ok found

    /// Where the search comes closest if nothing is guessed since the latest input. A guess would hide why its transition does not fit.
    let unprompted (event: Event) (otherwise: Position) : Position =
        let segment =
            recent
            |> Seq.filter (fun (e, _) -> obj.ReferenceEquals(e.Segment, event.Segment))
            |> List.ofSeq

        let step
            (before: Candidate list, nearest: (Event * Position) option)
            (e: Event, _)
            : Candidate list * (Event * Position) option =
            match before with
            | [] -> [], nearest
            | _ ->
                let outcome = explain machine wide e notes[e.Ordinal] before

                List.truncate 1 outcome.Explaining,
                Some(
                    e,
                    { outcome.Nearest with
                        Firings =
                            outcome.Nearest.Firings
                            @ List.collect (fun (_, p) -> p.Firings) (Option.toList nearest)
                    }
                )

        match List.fold step (snd segment.Head, None) segment with
        | [], Some(failed, nearest) when failed.Ordinal = event.Ordinal -> nearest
        | _ -> otherwise

    let unlogged (c: Candidate) : string option =
        Array.sub c.State machine.Instance.Base machine.Instance.Plan.Node.Variables.Length
        |> Array.tryPick Mommie.Checking.Runs.RunClaims.freeTerm
        |> Option.map (fun name -> $"a variable holds a result of {name} that the logs lack; add it to 'answers'")

    let search (event: Event) (noted: Notes) : Result<Candidate list, Stuck> =
        let likeliest (found: Candidate list) : Result<Candidate list, Stuck> =
            Ok [ prompted event (4 * event.Entry.Inputs.Length) found.Head ]

        let likely =
            if machine.HasAllowances then
                [ conforming; narrow ]
            else
                [ narrow ]
            |> List.tryPick (fun settings ->
                Some (explain machine settings event noted candidates).Explaining
                |> Option.filter (List.isEmpty >> not))

        match likely with
        | Some found -> likeliest found
        | None ->
            match explain machine wide event noted candidates with
            | { Explaining = _ :: _ as found } -> likeliest found
            | outcome ->
                match withLateSends event |> Option.orElseWith (fun () -> List.tryPick retry retries) with
                | Some found -> Ok found
                | None ->
                    completely (event.Ordinal + 1)
                    |> Result.mapError (fun doubt ->
                        machine.Lacked <- None
                        let nearest = unprompted event outcome.Nearest

                        {
                            Nearest = nearest
                            Doubt =
                                doubt
                                |> Option.orElse machine.Lacked
                                |> Option.orElse (unlogged nearest.Candidate)
                        })

    member _.Machine: NodeMachine = machine

    /// The most candidates that a complete search tries for one event.
    member _.Limit: int = limit

    /// Whether an event is unexplained because a complete search has reached that limit.
    member _.HasGivenUp: bool = hasGivenUp

    /// A run that explains the events so far.
    member _.Found: Candidate = candidates.Head

    /// A new complete search over the events so far. `commutes` is as in `Settings`.
    member _.Sweeper(commutes: bool) : Sweeper = sweeper Twins.Merged commutes

    /// Explains the node's next event, and returns the statements that each send may transmit. `isOpen` says whether the program leaves a
    /// choice of them. If so, every later candidate must have them too.
    member _.Explain(event: Event, delivered: Value[], isOpen: Send -> bool) : Result<Value[], Stuck> =
        let sends = event.Entry.Sends

        let noted =
            {
                Delivered = delivered
                Pins = Array.create sends.Length emptySet
            }

        notes.Add noted
        recent.AddLast((event, candidates)) |> ignore

        if
            recent.Count >
                (if event.Segment.Overlap.IsSome then
                     longestDelay
                 else
                     fst (List.last retries))
                + 1
        then
            recent.RemoveFirst()

        search event noted
        |> Result.map (fun found ->
            let statements = Array.map (statementsFor found.Head) sends

            sends
            |> Array.iteri (fun i send ->
                if isOpen send then
                    noted.Pins[i] <- statements[i])

            let agrees (c: Candidate) : bool = (gaps machine event noted c).IsEmpty
            candidates <- found.Head :: List.filter agrees found.Tail

            // A complete search that has explained this event did so before it was pinned.
            if exact.IsValueCreated then
                exact.Value.Change(event.Ordinal + 1, List.filter agrees)

            statements)
