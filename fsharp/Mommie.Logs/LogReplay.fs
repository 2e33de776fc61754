/// Validates the plain logs of an implementation against a program (docs/implementations.md, docs/adr/0084-plain-logs.md).
module Mommie.Checking.Logs.LogReplay

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.Merging

[<NoEquality; NoComparison>]
type Options =
    {
        /// the MODEL of logs whose headers name none
        Model: string option
        ChecksInvariants: bool
        /// the names of the known deviations
        Allowed: string list
        /// the most candidates that a complete search tries for one event
        MaxStates: int
        Amounts: Budgets.Amounts
        /// how many of the run's last steps the report has
        StepsShown: int
        /// takes what is being done, how much of it is, and of how much
        Progress: string -> int -> int -> unit
        /// takes how many events are known to be valid, of how many, and the next one's line
        OnValid: int -> int -> Span -> unit
    }

[<NoEquality; NoComparison>]
type Report =
    {
        Model: string
        Events: int
        /// the nodes whose logs were checked
        Logged: string list
        /// the honest nodes without a log
        Trusted: string list
        /// the fields of events that mean nothing to `replay`
        Ignored: string list
        /// the number of the application's own lines
        Skipped: int
        /// whether a run explains all events
        IsValid: bool
        Unexercised: string list
        /// the INVARIANTs that hold along that run
        Holding: string list
        Deviations: Allowances.Deviation list
        LeftOut: Budgets.Shortfall list
        /// the claims that are not fully checked
        Gaps: RunGaps.Gap list
        Diagnostics: Diagnostic list
        /// the run up to a refusal or a violation, and how many of its first steps are left out
        Run: (Trace.Recording * int) option
    }

/// The warning for a trace that proves nothing about the nodes.
let checksNothing (span: Span) (reason: string) : Diagnostic =
    Diagnostic.warning "MOM4107" span $"{reason}, so nothing was checked"
    |> Diagnostic.withMend "Check that the nodes ran with logging on, and flushed their logs."

/// What the page of a run shows as its headline and cause.
let asViolation (d: Diagnostic) : Trace.Violated =
    {
        Kind = "replay"
        Property = $"line {d.Span.StartLine} of {d.Span.File}"
        Conjunct = ""
        Message = String.concat "; " (d.Message :: List.map (fun (r: Related) -> r.Message) d.Related)
        Span = d.Related |> List.tryHead |> Option.fold (fun _ r -> r.Span) Span.none
        Values = []
    }

/// Correct code is refused too if the oldest parts of a log are gone, or if their names suggest the wrong order.
let private withParts (index: Index) (d: Diagnostic) : Diagnostic =
    match index.Rotated |> List.sortBy (List.contains d.Span.File >> not) with
    | [] -> d
    | parts :: _ ->
        let names = [ for path in parts -> string (System.IO.Path.GetFileName path) ]

        let shown =
            if names.Length > 4 then
                [ names[0]; names[1]; "..."; List.last names ]
            else
                names

        d
        |> Diagnostic.withRelated
            { Span.none with File = parts.Head }
            $"""this log's parts were read in the order {String.concat ", " shown}; check that order, and that no older part is gone, since a log must begin at the node's start"""

[<Sealed>]
type private Validation
    (program: Program, index: Index, options: Options, allowed: Allowances.Allowance list, prepared: LogStart.Prepared)
    =
    let world: World = prepared.Started.World
    let total: int = prepared.Logs.Values |> Seq.sumBy _.Count

    let logged: string list =
        [ for node in prepared.Logs.Keys -> world.Instances[node].Principal.Text ]

    let merger: Merger =
        let shared: NodeMachine.Surroundings =
            {
                Started = prepared.Started
                Answered = prepared.Answered
                AtStart = prepared.AtStart
                IsConcurrent = index.Header.IsConcurrent
                Allowed = allowed
                KeepsRuns = options.ChecksInvariants || options.StepsShown > 0
            }

        Merger(prepared, shared, options.MaxStates, fun count doing -> options.Progress doing count total)

    let isUnknown (node: Instance) : bool =
        not (
            List.contains node.Principal.Text logged
            || isByzantine prepared.Initial node.Principal
        )

    let explained (partial: (int * Candidates.Candidate) list) : FoundRun.Explained seq =
        [ for search in merger.Searches -> search.Machine.Index, search.Found ]
        @ partial
        |> List.map (fun (node, found) -> node, found.Run)
        |> Map.ofList
        |> FoundRun.merged (Seq.append merger.Order (List.map fst partial))

    /// The line of the last among this many events of the merged order.
    let placeOf (count: int) : Span =
        if count = 0 then
            spanOf index.First
        else
            let node = merger.Order[count - 1]
            spanOf prepared.Logs[node].[(merger.Order |> Seq.take count |> Seq.filter ((=) node) |> Seq.length) - 1]

    let claims () : ((Property * RunClaims.Verdict<LogClaims.Place>) * Budgets.Shortfall list) list =
        let judge (claim: RunClaims.Claim) : (Property * RunClaims.Verdict<LogClaims.Place>) * Budgets.Shortfall list =
            let logs: LogClaims.Validated =
                {
                    World = world
                    Started = prepared.Started
                    Start = prepared.Initial
                    Searches =
                        Map
                            [
                                for s in merger.Searches -> s.Machine.Index, (s, prepared.Logs[s.Machine.Index].Count)
                            ]
                    Events = explained []
                    Clocks = Cuts.clocks world.Instances.Length merger.Order merger.Causes
                    Describe = placeOf >> fun span -> $"line {span.StartLine} of {span.File}"
                    Progress = fun count -> options.Progress $"checking {claim.Property.Name}" count total
                    Amounts = options.Amounts
                }

            let free =
                merger.Searches
                |> List.tryPick (_.Machine.FreeExterns >> Seq.tryHead)
                |> Option.map (fun name -> $"it may depend on the results of the EXTERN {name}, which the logs lack")

            match
                claim.Obstacle(prepared.Initial, isUnknown)
                |> Option.orElse prepared.Doubt
                |> Option.orElse free
            with
            | Some reason -> (claim.Property, RunClaims.Verdict.Unchecked reason), []
            | None ->
                try
                    let verdict, leftOut = LogClaims.judge logs claim
                    (claim.Property, RunClaims.trusting merger.Trusted verdict), leftOut
                // The report keeps the verdicts of the earlier claims, one of which may be a violation.
                with :? System.OperationCanceledException ->
                    (claim.Property, RunClaims.Verdict.Unchecked "its check was interrupted"), []

        [
            yield! List.map judge (RunClaims.claimsOf program prepared.Started)
            if options.ChecksInvariants then
                for verdict in RunClaims.ofMonitors program -> verdict, []
        ]

    let unvalidated () : Budgets.Shortfall list =
        let count = int64 (total - merger.Order.Count)

        [
            if merger.Searches |> List.exists _.HasGivenUp then
                Budgets.outOfStates (int64 options.MaxStates) count $"""the last {Budgets.counted count "event"}"""
        ]

    /// `violated` is given the number of steps that are left out.
    let recording (events: FoundRun.Explained seq) (violated: int -> Trace.Violated option) : Trace.Recording * int =
        let trace, omitted =
            FoundRun.trace world prepared.Initial logged options.StepsShown events

        let data = Data.ofValue world.Program

        let answers: Trace.Answer list =
            [
                for struct (name, given, result) in prepared.Lasting ->
                    {
                        Extern = name
                        Arguments = List.map data (List.ofArray given)
                        Value = data result
                    }
            ]

        let run: Trace.Recording =
            {
                Program = program.Name
                File = program.Heading.File
                Hash = ""
                Model = world.Model.Name
                ModelChanges = ""
                Open = true
                Nodes = logged
                Reductions = []
                Principals = world.Model.Principals
                Violated = violated omitted
                Trace =
                    { trace with
                        Start = { trace.Start with Answers = answers }
                    }
            }

        run, omitted

    let shown
        (stop: Stop option)
        (verdicts: (Property * RunClaims.Verdict<LogClaims.Place>) list)
        : Trace.Recording * int =
        let violations =
            [
                for verdict in verdicts do
                    match snd verdict with
                    | RunClaims.Verdict.Violated(place, v) ->
                        place,
                        v,
                        (RunClaims.diagnostic (fun (place: LogClaims.Place) -> placeOf place.Last) verdict).Value
                    | _ -> ()
            ]

        match stop, List.sortBy (fun (place: LogClaims.Place, _, _) -> place.Last) violations with
        | Some s, _ -> recording (explained (Option.toList s.Partial)) (fun _ -> Some(asViolation s.Diagnostic))
        // The usual headline counts the steps, so it needs them all.
        | None, (place, v, d) :: _ ->
            recording (explained [] |> Seq.filter (fun e -> e.Ordinal < place.Counts[e.Node])) (fun omitted ->
                Some(if omitted = 0 then v else asViolation d))
        | None, [] -> recording (explained []) (fun _ -> None)

    member _.Report() : Report =
        let stop =
            merger.Run(fun line -> options.OnValid merger.Order.Count total (spanOf line))

        if stop.IsNone then
            options.OnValid total total Span.none

        let isValid = stop.IsNone && merger.HasChecked
        let judged = if isValid then claims () else []
        let verdicts = List.map fst judged

        let deviations =
            Allowances.report program allowed (fun name ->
                merger.Searches
                |> List.sumBy (fun s -> defaultArg (s.Found.Deviations.TryFind name) 0))

        let withDeviations (d: Diagnostic) : Diagnostic =
            match deviations |> List.filter (fun known -> known.Count > 0) |> List.map _.Name with
            | _ :: _ as names when Diagnostic.isError d ->
                d
                |> Diagnostic.withMend
                    $"""The nodes followed the program except in {String.concat "; " names}, so suspect that first."""
            | _ -> d

        {
            Model = world.Model.Name
            Events = total
            Logged = logged
            Trusted =
                [
                    for node in world.Instances do
                        if isUnknown node then
                            node.Principal.Text
                ]
                @ merger.Trusted
                |> List.distinct
            Ignored = index.Ignored
            Skipped = index.Skipped
            IsValid = isValid
            Unexercised =
                RunClaims.unexercised
                    program
                    [
                        for s in merger.Searches -> s.Machine.Instance.Plan.Node.Role, s.Found.Exercised
                    ]
            Holding =
                [
                    for claim, verdict in verdicts do
                        if verdict.IsHolds then
                            claim.Name
                ]
            Deviations = deviations
            LeftOut = if isValid then List.collect snd judged else unvalidated ()
            Gaps =
                [
                    for verdict, leftOut in judged do
                        yield! Option.toList (RunGaps.ofClaim leftOut verdict)
                    if isValid && index.Header.IsConcurrent then
                        yield! Unobserved.gaps program (merger.Searches |> List.map _.Machine)
                ]
            Diagnostics =
                [
                    yield! index.Warnings
                    yield! stop |> Option.map (_.Diagnostic >> withParts index) |> Option.toList
                    if total = 0 && index.Skipped > 0 then
                        checksNothing
                            (spanOf index.First)
                            $"""the logs have {Budgets.counted (int64 index.Skipped) "line"} of the application, but no event"""
                        |> Diagnostic.withMend
                            "If the events are in another form, or inside an envelope, describe that with --map."
                    elif stop.IsNone && not isValid then
                        checksNothing (spanOf index.First) "no event has a send, an output, a state or a transition"
                    yield!
                        List.choose (RunClaims.diagnostic (fun (place: LogClaims.Place) -> placeOf place.Last)) verdicts
                        |> List.map withDeviations
                ]
            Run =
                if options.StepsShown > 0 then
                    Some(shown stop verdicts)
                else
                    None
        }

/// The error says why the logs or the program cannot be used.
let internal guarded (program: Program) (work: unit -> 'a) : Result<'a, Diagnostic> =
    try
        Ok(work ())
    with
    | UnusableException problem -> Error problem
    | TooLarge(message, _) -> Error(Diagnostic.error "MOM4011" program.Heading message)
    | NoValue(span, message, _) -> Error(Diagnostic.error "MOM4003" span message)

/// Refuses a node's skipped line that has only variables, and lists a variable in any other as ignored.
let private withSkippedVariables (program: Program) (index: Index) : Index =
    let variables =
        program.Nodes |> List.collect Observables.typesOf |> List.map fst |> Set.ofList

    for keys, line in index.SkippedKeys do
        if List.contains "node" keys then
            decoding line (fun () -> OtherLines.refuseFlatState variables keys)

    let skipped =
        index.SkippedKeys |> List.collect fst |> List.filter variables.Contains

    { index with
        Ignored = List.distinct (skipped @ index.Ignored)
    }

let replay (program: Program) (index: Index) (options: Options) : Result<Report, Diagnostic> =
    guarded program (fun () ->
        let index = withSkippedVariables program index
        let named = LogStart.model program options.Model index.Header (spanOf index.First)

        let model =
            if options.ChecksInvariants then
                RunClaims.checkingAll program named
            else
                { named with Check = [] }

        let allowed =
            Allowances.resolve program options.Allowed
            |> Result.defaultWith (UnusableException >> raise)

        Validation(program, index, options, allowed, LogStart.prepare (Allowances.relax allowed program) model index)
            .Report())
