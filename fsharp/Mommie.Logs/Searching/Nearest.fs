/// Says what in an event is unexplained, and why the nearest transition does not explain it. It decides nothing.
module internal Mommie.Checking.Logs.Nearest

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Runs.TriggerProbe
open Mommie.Checking.Runs.StepDiagnosis
open Mommie.Checking.Logs.Events
open Mommie.Checking.Logs.Candidates
open Mommie.Checking.Logs.NodeMachine
open Mommie.Checking.Logs.EventSearch

/// What the log says that the node did, and why the program cannot.
type Diagnosis = { Claim: string; Reason: Reason }

/// How far a transition is from explaining a gap. The cases are in that order.
[<RequireQualifiedAccess>]
type private Distance =
    | SideEffect
    | Values of differing: int
    | Repeated
    | Failure
    | Branch
    | Guard
    /// the number of the trigger's patterns that are still to match
    | Patterns of unmatched: int

/// How many of an event's gaps, and of the firings that may have preceded it, are examined.
let private mostGaps, mostWithheld = 12, 8

let private isLiteral (e: Expr) : bool =
    match e.Node with
    | IntLiteral _
    | BoolLiteral _
    | StringLiteral _
    | Nil
    | EnumMember _
    | SetLiteral [] -> true
    | _ -> false

/// For each statement that is wanted, the IF conditions around it with the values that lead there.
let rec private branchesTo (isWanted: Statement -> bool) (body: Statement list) : (Expr * bool) list list =
    [
        for s in body do
            match s.Node with
            | If(condition, whenTrue, whenFalse) ->
                for value, branch in [ true, whenTrue; false, whenFalse ] do
                    for path in branchesTo isWanted branch do
                        (condition, value) :: path
            | ForEach(_, _, inner) -> yield! branchesTo isWanted inner
            | _ when isWanted s -> []
            | _ -> ()
    ]

/// A copy of the machine that writes the values of IF conditions, and of their parts, into `values`.
let private observing (machine: NodeMachine) (values: Dictionary<Expr, Value>) : NodeMachine =
    let compiler = machine.Shared.Started.Compiler
    let watched = HashSet<Expr>(HashIdentity.Reference)

    for s in Walk.nodeStatements machine.Instance.Plan.Node do
        match s.Node with
        | If(condition, _, _)
        | LocalValue({ Type = Types.TBool }, condition) -> watched.UnionWith(Walk.all condition)
        | _ -> ()

    let before = compiler.Observe

    compiler.Observe <-
        fun e ->
            if watched.Contains e then
                Some(fun v -> values[e] <- v)
            else
                None

    let copy = NodeMachine(machine.Shared, machine.Index, machine.Events)
    compiler.Observe <- before
    copy

[<Sealed>]
type private Diagnoser(original: NodeMachine, event: Event, notes: Notes, position: Position) =
    let evaluated = Dictionary<Expr, Value>(HashIdentity.Reference)
    let machine: NodeMachine = observing original evaluated
    let world: World = machine.Shared.Started.World
    let program: Program = world.Program
    let instance: Instance = machine.Instance
    let me: string = instance.Principal.Text
    let c: Candidate = position.Candidate
    let show: Value -> string = ValueText.show program

    /// How a variable or FUNCTION differs from the log in this state.
    let contrast (o: Observables.Observable) (state: State) (logged: Value) : string =
        match o.ValueIn state with
        | Some v -> ValueText.contrast program o.Name v logged
        | None -> $"{o.Name} no value, but the log has {show logged}"

    let at (span: Span) (message: string) : Reason = { Span = span; Message = message }

    // As if more events followed, so that an unlogged send is reported.
    let segment: Segment = { event.Segment with IsAbrupt = false }

    // The latest receipt of a concurrent log says little about which transition is meant, so the logged value has to.
    let isConcurrent: bool = segment.Overlap.IsSome

    /// An output, or a stateful call with its result.
    let output (name: string) (given: Value) : string =
        if
            name = application
            && kindOf world given.Items[0].Text |> Option.exists _.IsRestores
        then
            ValueText.call program given.Items[0].Text given.Items[1].Items
        elif name = application then
            $"{ValueText.call program given.Items[0].Text given.Items[1].Items} = {show given.Items[2]}"
        else
            ValueText.call program name given.Items

    let emits (name: string) (given: Value) : string =
        (if name = application then "calls " else "emits ") + output name given

    let spanOf (move: int) : Span =
        if move = Init then
            instance.Plan.Node.Span
        else
            (machine.TransitionOf move).Span

    let nameOf (move: int) : string =
        if move = Init then
            "INIT"
        else
            (machine.TransitionOf move).Name

    let closes (gap: Gap) (s: Statement) : bool =
        match gap, s.Node with
        | Gap.Send send, PublishStatement p -> p.RecordType = send.Sent.Text
        | Gap.Output(name, _), Emit(emitted, _) -> name = emitted
        | Gap.Output(name, call), (LocalExtern(_, called, _) | CallExtern(called, _)) ->
            name = application && call.Items[0].Text = called
        | Gap.State(o, logged), Assign(name, e) when isConcurrent && o.Name = name && isLiteral e ->
            Show.expr program e = Show.value program logged
        | Gap.State(o, _), (Assign(name, _) | AssignAt(name, _, _)) -> o.Reads.Contains name
        | _ -> false

    let siteOf (gap: Gap) (move: int) : Span =
        Walk.statements (machine.BodyOf move)
        |> Seq.tryFind (closes gap)
        |> Option.fold (fun _ s -> s.Span) (spanOf move)

    let objected (move: int) (objection: Objection) : Reason =
        let until =
            segment.Next
            |> Option.fold
                (fun _ line -> $" before the next receipt, call or restart of {me}, on line {line.Number}")
                ""

        let publishing (record: Value) : Span =
            siteOf
                (Gap.Send
                    {
                        To = nil
                        Sent = record
                        Audience = None
                        Departure = None
                    })
                move

        match objection with
        | Objection.Fails failure -> at failure.Span $"it fails: {failure.Message}"
        | Objection.Unposted missing ->
            let instead =
                missing.Instead
                |> Option.fold
                    (fun _ (v: Value) -> $"where the log's next message on that link is {show v}")
                    $"which the log does not send{until}"

            at (publishing missing.Message) $"it sends {show missing.Message} to {missing.Verifier.Text}, {instead}"
        | Objection.Unsent s ->
            let record = Pool.record s

            let similar =
                segment.Receivers.Keys
                |> Seq.tryFind (fun r -> r.Text = record.Text && r <> record && (c.StatementsOf r).IsEmpty)
                |> Option.fold
                    (fun _ logged -> $"""; the nearest send differs: {ValueText.contrast program "" record logged}""")
                    ""

            at
                (publishing record)
                $"it publishes {show record} to {show (Pool.verifiers s)}, which the log does not send{until}{similar}"
        | Objection.Unlogged(name, given, logged) ->
            let instead =
                logged
                |> Option.fold
                    (fun _ (v: Value) -> $"where the log has {output name v}")
                    $"which the log does not have{until}"

            at (siteOf (Gap.Output(name, given)) move) $"it {emits name given}, {instead}"
        | Objection.Unanswered(name, given) ->
            at
                (spanOf move)
                $"it calls {ValueText.call program name given}, whose result is not in the log's 'answers'{until}"

    /// The part of a condition that has not the wanted value, with the values that it compares.
    let rec blame (e: Expr) (wanted: bool) : Reason =
        let isWrong (part: Expr) : bool =
            evaluated.ContainsKey part && isTrue evaluated[part] <> wanted

        let definition: Expr option =
            Walk.nodeStatements instance.Plan.Node
            |> Seq.tryPick (fun s ->
                match s.Node with
                | LocalValue(b, value) when e.Node = Local b.Name && isWrong value -> Some value
                | _ -> None)

        match e.Node with
        | Local _ when definition.IsSome -> blame definition.Value wanted
        | Binary(BinaryOp.And, a, b) when wanted -> blame (if isWrong a then a else b) wanted
        | Binary(BinaryOp.Or, a, b) when not wanted -> blame (if isWrong a then a else b) wanted
        | _ ->
            let rec operands (part: Expr) : Expr list =
                match part.Node with
                | Binary((BinaryOp.And | BinaryOp.Or | BinaryOp.Implies), _, _)
                | Unary(UnaryOp.Not, _) -> List.collect operands (Walk.children part)
                | Binary _
                | CallFunction _
                | CallNodeFunction _ -> Walk.children part
                | _ -> [ part ]

            let values =
                [
                    for x in operands e do
                        if evaluated.ContainsKey x && not (isLiteral x) then
                            $"{Show.expr program x} = {show evaluated[x]}"
                ]

            let shown =
                if values.IsEmpty then
                    ""
                else
                    " with " + String.concat ", " (List.distinct values)

            at e.Span $"""IF {Show.expr program e} is {if wanted then "false" else "true"}{shown}"""

    /// Why a firing has not reached a statement that closes the gap, if an IF has kept it away.
    let branch (gap: Gap) (move: int) : Reason option =
        let wrong =
            List.tryFind (fun (e: Expr, wanted: bool) -> evaluated.ContainsKey e && isTrue evaluated[e] <> wanted)

        let paths = branchesTo (closes gap) (machine.BodyOf move) |> List.map wrong

        if List.forall Option.isSome paths then
            List.tryLast paths
            |> Option.flatten
            |> Option.map (fun (e, wanted) -> blame e wanted)
        else
            None

    /// How what the firing does about the gap differs from the log. None if it closes the gap.
    let difference (gap: Gap) (attempt: Attempt) : (int * string) option =
        let closest (logged: Value) (describe: Value -> string) (computed: Value list) : (int * string) option =
            if List.contains logged computed then
                None
            elif computed.IsEmpty then
                Some(System.Int32.MaxValue, "it does not do that")
            else
                computed
                |> List.map (fun v -> (ValueText.differences program v logged).Length, describe v)
                |> List.min
                |> Some

        match gap with
        | Gap.Send send ->
            let leeway = machine.LeewayOf(machine.MoveNamed attempt.Firing.Name)

            match attempt.Firing.Statements |> List.filter (fun s -> Pool.record s = send.Sent) with
            | [] ->
                [
                    for s in attempt.Firing.Statements do
                        if (Pool.record s).Text = send.Sent.Text then
                            // A known deviation is not the reason.
                            (Pool.record s).Items
                            |> Array.mapi (fun i own ->
                                if leeway.IsAllowed(send.Sent.Text, i) then
                                    send.Sent.Items[i]
                                else
                                    own)
                            |> record send.Sent.Text
                ]
                |> closest send.Sent (fun v ->
                    $"""it publishes {v.Text} with {ValueText.contrast program "" v send.Sent}""")
            | same when
                same
                |> List.exists (fun s -> Pool.reaches send.To s && Option.forall ((=) (Pool.auditors s)) send.Audience)
                ->
                None
            | s :: _ when Pool.reaches send.To s ->
                Some(0, $"it publishes that with the auditors {show (Pool.auditors s)}")
            | s :: _ -> Some(0, $"it publishes that to {show (Pool.verifiers s)}, not to {send.To.Text}")
        | Gap.Output(name, logged) ->
            [
                for f, given, result in attempt.Firing.Details.Answers -> asOutput f given result
            ]
            @ [ for emitted, given in attempt.Firing.Details.Emitted -> emitted, tuple given ]
            |> List.filter (fst >> (=) name)
            |> List.map snd
            |> closest logged (fun v -> $"it {emits name v}")
        | Gap.State(o, logged) ->
            let message () : string =
                $"it gives {contrast o attempt.After logged}"

            match o.ValueIn attempt.After with
            | Some v -> closest logged (fun _ -> message ()) [ v ]
            | None -> Some(System.Int32.MaxValue, message ())

    let assess (gap: Gap option) (move: int) (attempt: Attempt) : Distance * Reason =
        let otherGap (next: Candidate) : Reason option =
            gaps machine event notes next
            |> List.tryPick (fun other ->
                match other with
                | Gap.State _ -> difference other attempt |> Option.map (snd >> at (siteOf other move))
                | Gap.Send _
                | Gap.Output _ -> None)

        match attempt.Result, gap |> Option.bind (fun g -> difference g attempt) with
        | Error(Objection.Fails _ as failure), _ -> Distance.Failure, objected move failure
        // The values that follow from a missing result are made up.
        | Error(Objection.Unanswered _ as missing), _ when not (gap |> Option.exists _.IsOutput) ->
            Distance.SideEffect, objected move missing
        | _, Some(count, message) ->
            match branch gap.Value move with
            | Some reason -> Distance.Branch, reason
            | None -> Distance.Values count, at (siteOf gap.Value move) message
        | Error objection, None -> Distance.SideEffect, objected move objection
        | Ok next, None ->
            Distance.SideEffect,
            defaultArg
                (otherGap next)
                (at (spanOf move) "it can do that, but then the rest of the event has no explanation")

    /// The bindings with which the transition would use the segment's latest receipt.
    let hints (t: Transition) : (string * Value) list =
        let receipts =
            [
                for input in Array.rev segment.Opening do
                    match input with
                    | Input.Receive r -> r
                    | _ -> ()
            ]

        t.When
        |> List.tryPick (fun p ->
            receipts
            |> List.tryFind (fun r -> Views.matches r.Received.Text p)
            |> Option.map (fun r -> p, r))
        |> Option.toList
        |> List.collect (fun (p, r) ->
            [
                for b in Option.toList p.Binder do
                    if b.Type.IsTRecord then
                        b.Name,
                        defaultArg
                            (Viewed.all world r.Received |> List.tryFind (fun v -> v.Text = p.Record))
                            r.Received
                match p.Issuer with
                | OneOf(b, _) -> b.Name, r.From
                | _ -> ()
            ])

    let disabled (move: int) (bindings: (string * Value) list) : Distance * Reason =
        let isUncalled (input: string, _) : bool =
            c.State[instance.Queues[List.findIndex ((=) input) instance.Plan.Inputs]].Items.Length = 0

        if move = Init then
            Distance.Patterns 0, at (spanOf move) $"{me} has run its INIT already"
        else
            match (machine.TransitionOf move).On |> Option.filter isUncalled with
            | Some(input, _) -> Distance.Patterns 1, at (spanOf move) $"no call of {input} is waiting"
            | None ->
                let reference = Step.Machine(machine.Shared.Started, Running = true)

                let reason =
                    Explainer(machine.Shared.Started, reference)
                        .Bound(machine.Index, move, machine.Expanded c, bindings)

                let patterns = (machine.TransitionOf move).When

                match patterns |> List.tryFindIndex (fun p -> Span.same p.Span reason.Span) with
                | Some i -> Distance.Patterns(patterns.Length - i), reason
                // `repeated` has found that none of those firings would close the gap.
                | None when reason.Message = hasFired (nameOf move) ->
                    Distance.Guard,
                    at reason.Span $"it has fired for what {me} has received, and none of those firings does that"
                | None -> Distance.Guard, reason

    /// The instance that would close the gap, had it not fired before.
    let repeated (gap: Gap option) (given: (string * Value) list) (move: int) : Reason option =
        let found = List<string>()

        machine.Fire(
            event.Ordinal,
            segment,
            { c with
                IsCut = false
                Fired = noValues
            },
            move,
            given,
            fun attempt ->
                if
                    (attempt.IsPrompt || not given.IsEmpty)
                    && gap |> Option.forall (fun g -> (difference g attempt).IsNone)
                then
                    found.AddRange [ for name, v in attempt.Firing.Details.Bindings -> $"{name} = {show v}" ]

                evaluated.Clear()
                found.Count > 0
        )
        |> fun isFound ->
            if isFound then
                Some(
                    at
                        (spanOf move)
                        $"""it has fired already for {String.concat ", " found}; if a node may act on a duplicate again, give the transition EVERY or a FOR name"""
                )
            else
                None

    let attempted (gap: Gap option) (given: (string * Value) list) (move: int) : Distance * Reason =
        let found = List<Distance * Reason>()
        let isAwaited = given.IsEmpty && machine.Awaits(move, segment.Opening)

        let note (attempt: Attempt) : bool =
            if attempt.IsPrompt || not isAwaited then
                found.Add(assess gap move attempt)

            evaluated.Clear()
            found.Count > 10_000

        // The values that the log shows come first, since there may be too many to try all.
        for picks in [ SolvedPicks.Picks.Likely; SolvedPicks.Picks.All ] do
            machine.Fire(event.Ordinal, segment, { c with IsCut = false }, move, given, note, picks)
            |> ignore

        // The firing may be explained already, with a statement that is never sent. Another shows how that differs.
        if isConcurrent && isAwaited && found.Count = 0 && (repeated gap given move).IsNone then
            machine.Fire(event.Ordinal, segment, { c with Fired = noValues }, move, given, note)
            |> ignore

        let distance, reason =
            match repeated gap given move with
            | _ when found.Count > 0 -> Seq.minBy fst found
            | Some reason -> Distance.Repeated, reason
            | None ->
                disabled
                    move
                    (if isAwaited then
                         hints (machine.TransitionOf move)
                     else
                         given)

        distance,
        { reason with
            Message = PlainValues.abbreviated 700 $"the nearest transition is {nameOf move}: {reason.Message}"
        }

    /// If the event's own firing has published the record to others, that says more than the values of a second firing.
    let orMisaddressed (gap: Gap) (found: Distance * Reason) : Distance * Reason =
        match gap, fst found with
        | Gap.Send send, Distance.Values _ ->
            position.Firings
            |> List.tryPick (fun f ->
                f.Statements
                |> List.tryFind (fun s -> Pool.record s = send.Sent && not (Pool.reaches send.To s))
                |> Option.map (fun s ->
                    Distance.Values 0,
                    at
                        (siteOf gap (machine.MoveNamed f.Name))
                        $"the nearest transition is {f.Name}: it publishes that to {show (Pool.verifiers s)}, not to {send.To.Text}"))
            |> Option.defaultValue found
        | _ -> found

    /// The transitions that could use the latest input come first. A concurrent log has every old receipt at hand, which says nothing.
    let idleness (move: int) : int =
        if machine.Awaits(move, segment.Opening) then
            0
        elif isConcurrent && move <> Init && not (machine.TransitionOf move).When.IsEmpty then
            2
        else
            1

    let nearest (gap: Gap) : Distance * Reason =
        let concerns (move: int) : bool =
            Walk.statements (machine.BodyOf move) |> Seq.exists (closes gap)

        let moves =
            machine.Moves
            |> Array.filter (fun move ->
                if machine.HasStarted c then
                    move <> Init && concerns move
                else
                    move = Init)

        let latest =
            position.Firings |> List.tryFind (fun f -> concerns (machine.MoveNamed f.Name))

        let restarted = segment.Opening |> Array.exists _.IsRestart

        match gap, latest, event.Entry.Named with
        | Gap.State({ Variable = Some v }, _), _, _ when restarted && latest.IsNone ->
            Distance.Guard,
            at
                v.Span
                (if v.Stable then
                     $"{v.Name} is STABLE, so a restart keeps it"
                 else
                     $"{v.Name} is not STABLE, so a restart resets it")
        | Gap.State(o, _), _, _ when restarted && latest.IsNone ->
            Distance.Guard,
            at o.Span $"{o.Name} follows from the variables, and a restart resets all but the STABLE ones"
        | Gap.State(o, logged), Some f, _ ->
            Distance.Values 1,
            at
                (siteOf gap (machine.MoveNamed f.Name))
                $"the nearest transition is {f.Name}: it gives {contrast o c.State logged}"
        | _, _, Some(name, _) when not (concerns (machine.MoveNamed name)) ->
            Distance.Guard, at (spanOf (machine.MoveNamed name)) $"{name} never does that"
        | _ when moves.Length = 0 ->
            Distance.Guard,
            at
                instance.Plan.Node.Span
                (if concerns Init then
                     $"only INIT does that, and {me} has run it; log a restart"
                 else
                     $"no transition of NODE {instance.Plan.Node.Role} does that")
        | _ ->
            moves
            |> Array.map (fun move ->
                idleness move,
                attempted
                    (if move = Init && not (concerns move) then
                         None
                     else
                         Some gap)
                    []
                    move)
            |> Array.minBy (fun (idle, (distance, _)) -> idle, distance)
            |> snd
            |> orMisaddressed gap

    let claimOf (gap: Gap) : string =
        match gap with
        | Gap.Send send -> $"{me} sends {show send.Sent} to {send.To.Text}"
        | Gap.Output(name, given) -> $"{me} {emits name given}"
        | Gap.State(o, logged) ->
            match o.ValueIn c.State with
            | Some v ->
                let path, computed, given = List.head (ValueText.differences program v logged)
                $"{me}.{o.Name}{path} is {show given} instead of {show computed}"
            | None -> $"{me}.{o.Name} is {show logged} instead of undefined"

    /// The firings that only an output which the log lacks rules out, each with the state after it.
    member _.Withheld: (State * Reason) list =
        let found = List<State * Reason>()

        let note (move: int) (attempt: Attempt) : bool =
            match attempt.Result with
            | Error(Objection.Unlogged(name, given, None)) when found.Count < mostWithheld ->
                found.Add(
                    Array.copy attempt.After,
                    at
                        (siteOf (Gap.Output(name, given)) move)
                        $"{nameOf move} has to fire first, but it {emits name given}, which the log does not have"
                )
            | _ -> ()

            found.Count >= mostWithheld

        if machine.HasStarted c then
            for move in Array.filter ((<>) Init) machine.Moves do
                machine.Fire(event.Ordinal, segment, { c with IsCut = false }, move, [], note move)
                |> ignore

        List.ofSeq found

    /// Whether one firing would close each gap, but perhaps for its side effects.
    member _.IsNearlyExplained: bool =
        position.Phase >= event.Entry.Inputs.Length
        && gaps machine event notes c
           |> List.truncate mostGaps
           |> List.forall (fun gap -> fst (nearest gap) = Distance.SideEffect)

    member _.Diagnosis: Diagnosis =
        let diagnosis (claim: string) (reason: Reason) : Diagnosis = { Claim = claim; Reason = reason }
        let inNode: string -> Reason = at instance.Plan.Node.Span

        match Array.tryItem position.Phase event.Entry.Inputs, event.Entry.Named, gaps machine event notes c with
        | Some(Input.Receive r), _, _ when r.Arrival.IsSome ->
            diagnosis $"{me} receives {show r.Received} from itself" (inNode "that is not its next message to itself")
        | Some(Input.Receive r), _, _ ->
            diagnosis $"{me} receives {show r.Received} from itself" (inNode "it has not published that to itself")
        | Some(Input.Drop name), _, _ -> diagnosis $"{me} drops a call of {name}" (inNode "no such call is waiting")
        | Some _, _, _ -> diagnosis $"{me} restarts before its INIT" (snd (attempted None [] Init))
        | None, Some _, _ when position.Phase = event.Entry.Inputs.Length && not (machine.HasStarted c) ->
            diagnosis $"{me} starts" (snd (attempted None [] Init))
        | None, Some(name, bindings), missing when position.Phase = event.Entry.Inputs.Length ->
            let move = machine.MoveNamed name

            let gap =
                missing
                |> List.tryFind (fun g -> Walk.statements (machine.BodyOf move) |> Seq.exists (closes g))

            diagnosis (gap |> Option.fold (fun _ -> claimOf) $"{me} fires {name}") (snd (attempted gap bindings move))
        | None, _, all ->
            // A send of a concurrent log comes with the state that led to it, so a wrong state is the cause.
            let missing =
                if isConcurrent && List.exists (fun (gap: Gap) -> gap.IsState) all then
                    all |> List.filter _.IsState
                else
                    all

            // A wrong field often follows from a variable that the program could not have changed, so a false condition comes first.
            let reasons =
                [
                    for gap in List.truncate mostGaps (List.distinctBy claimOf missing) -> gap, nearest gap
                ]

            // A snapshot also shows what the node has done after a short quorum, which is not the cause.
            let lacksQuorum (_: Gap, (_: Distance, reason: Reason)) : bool =
                instance.Plan.Node.Transitions
                |> List.collect _.When
                |> List.exists (fun p -> Allowances.hasThreshold p && Span.same p.Span reason.Span)

            let isFalse (_: Gap, (distance: Distance, _: Reason)) : bool =
                distance = Distance.Branch || distance = Distance.Guard

            let gap, (_, reason) =
                List.tryFind (fun found -> isConcurrent && lacksQuorum found) reasons
                |> Option.orElse (List.tryFind isFalse reasons)
                |> Option.defaultValue reasons.Head

            diagnosis (claimOf gap) reason

/// `position` is where the search came closest.
let diagnose (machine: NodeMachine) (event: Event) (delivered: Value[]) (position: Position) : Diagnosis =
    let notes =
        {
            Delivered = delivered
            Pins = Array.create event.Entry.Sends.Length emptySet
        }

    let diagnoser = Diagnoser(machine, event, notes, position)

    // Without this, a missing output would be blamed on the later transition that its firing enables.
    let explains (state: State, _: Reason) : bool =
        let after =
            { position with
                Candidate =
                    { position.Candidate with
                        State = state
                    }
            }

        Diagnoser(machine, event, notes, after).IsNearlyExplained

    let diagnosis = diagnoser.Diagnosis

    match
        List.tryFind
            explains
            (if diagnoser.IsNearlyExplained then
                 []
             else
                 diagnoser.Withheld)
    with
    | Some(_, reason) -> { diagnosis with Reason = reason }
    | None -> diagnosis
