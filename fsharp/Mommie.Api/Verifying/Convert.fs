/// From the core's values to the face's: options become nulls, lists become arrays.
module internal Mommie.Api.Convert

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue
open Mommie.Checking
open Mommie.Checking.Runs

let list (convert: 'a -> 'b) (items: 'a list) : IReadOnlyList<'b> =
    items |> List.map convert |> List.toArray :> IReadOnlyList<'b>

let strings (items: string list) : IReadOnlyList<string> = list id items

let span (s: Span) : SourceSpan =
    {
        File = s.File
        StartLine = s.StartLine
        StartColumn = s.StartColumn
        EndLine = s.EndLine
        EndColumn = s.EndColumn
    }

let diagnostic (d: Mommie.Core.Text.Diagnostic) : Mommie.Api.Diagnostic =
    {
        Code = d.Code
        Severity =
            match d.Severity with
            | Mommie.Core.Text.Severity.Error -> Mommie.Api.Severity.Error
            | Mommie.Core.Text.Severity.Warning -> Mommie.Api.Severity.Warning
            | Mommie.Core.Text.Severity.Info -> Mommie.Api.Severity.Info
        Span = span d.Span
        Message = d.Message
        Mend = Option.toObj d.Mend
        Related =
            d.Related
            |> list (fun r ->
                {
                    Span = span r.Span
                    Message = r.Message
                })
        Fixes =
            Option.toList d.Fix
            |> list (fun f ->
                {
                    Title = f.Title
                    Span = span f.Span
                    Text = f.Text
                })
    }

/// In the order of their places.
let diagnostics (ds: Mommie.Core.Text.Diagnostic list) : IReadOnlyList<Mommie.Api.Diagnostic> =
    list diagnostic (Mommie.Core.Text.Diagnostic.sort ds)

let private named (v: Trace.NamedValue) : NamedValue = { Name = v.Name; Value = show v.Value }

let private answer (a: Trace.Answer) : NamedValue =
    {
        Name = Trace.callText a.Extern a.Arguments
        Value = show a.Value
    }

let private output (c: Trace.Call) : NamedValue =
    {
        Name = c.Name
        Value = c.Arguments |> List.map show |> String.concat ", "
    }

let private change (c: Trace.Change) : Change =
    {
        Node = c.Node
        Variable = c.Name
        Before = show c.Before
        After = show c.After
    }

let private set (members: string list) =
    match members with
    | [] -> "NOONE"
    | [ "ANYONE" ] -> "ANYONE"
    | members -> "{" + String.concat ", " members + "}"

/// `[r1, {r2, r3}, NOONE] Order(...)`. A lie is said to everyone.
let statement (s: Trace.Statement) : StepStatement =
    let verifiers =
        if s.Lie && s.Verifiers.IsEmpty then
            "everyone"
        else
            set s.Verifiers
    // The value is printed with its record's name where it is a record.
    let value =
        match s.Value with
        | Datum.Record(name, _) when name = s.Record -> show s.Value
        | Datum.Text text when text.StartsWith(s.Record + "(", System.StringComparison.Ordinal) -> text
        | other -> s.Record + " " + show other

    {
        Text = $"[{s.Issuer}, {verifiers}, {set s.Auditors}] {value}"
        Lie = s.Lie
        Issuer = s.Issuer
        Verifiers = strings s.Verifiers
        Auditors = strings s.Auditors
        Value = value
        Audited = s.Audited
    }

let private title (s: Trace.Step) =
    match s.Kind with
    | Trace.StepKind.Transition -> s.Transition
    | Trace.StepKind.Init -> "INIT"
    | Trace.StepKind.Deliver -> "receives"
    | Trace.StepKind.Lie -> "lies"
    | Trace.StepKind.Call -> "is called: " + Trace.called s
    | Trace.StepKind.Drop -> "withdraws the call: " + s.Transition
    | Trace.StepKind.Crash -> "crashes"
    | Trace.StepKind.Restart -> "restarts"
    | Trace.StepKind.Amnesia -> "restarts with amnesia"
    | Trace.StepKind.Loss ->
        "loses "
        + String.concat ", " [ for lost in s.Used -> $"{TraceValue.show lost.Value} from {lost.Issuer}" ]

let step (s: Trace.Step) : TraceStep =
    {
        Number = s.Number
        Node = s.Node
        Transition = title s
        Span = span s.Span
        Bindings = list named s.Bindings
        // The title names a lost statement, which must not be drawn as one that arrives.
        Used = list statement (if s.Kind.IsLoss then [] else s.Used)
        Answers = list answer s.Answers
        Changes = list change s.Changes
        Published = list statement s.Published
        Emitted = list output s.Emitted
    }

/// The run with its start as step 0.
let trace (t: Trace.Trace) : IReadOnlyList<TraceStep> =
    let start: TraceStep =
        {
            Number = 0
            Node = ""
            Transition = ""
            Span = span Span.none
            Bindings =
                Trace.chosen t.Start
                |> list (fun (n, v) -> ({ Name = n; Value = v }: NamedValue))
            Used = [||]
            Answers = [||]
            Changes = list change t.Initial
            Published = [||]
            Emitted = [||]
        }

    start :: List.map step t.Steps |> List.toArray :> IReadOnlyList<TraceStep>

/// The run as people read it. `program` is None if only its trace is at hand.
let story
    (program: Mommie.Core.Model.Tree.Program option, namesFields: bool)
    (model: string, v: Trace.Violated, t: Trace.Trace)
    : Story =
    let known =
        program
        |> Option.fold (fun _ p -> Scenarios.KnownStatements.find p model t) Map.empty

    let told = Narration.ofRun program known namesFields (model, v, t)

    let lines: (string * string) list -> IReadOnlyList<NamedValue> =
        list (fun (name, value) -> { Name = name; Value = value })

    let chosenBy (step: Trace.Step) : string list =
        [
            for node in Option.toList program |> List.collect _.Nodes do
                for transition in node.Transitions do
                    if transition.Name = step.Transition then
                        for binder in
                            Option.fold (fun _ -> snd) [] transition.On
                            @ List.map (fun (g: Mommie.Core.Model.Tree.Generator) -> g.Binder) transition.Picks do
                            binder.Name
        ]

    let steps =
        trace
            {
                Start = told.Start
                Initial = told.Steps.Head.Step.Changes
                Steps = told.Steps.Tail |> List.map _.Step
                Cycle = told.Cycle
            }

    {
        Headline = told.Headline
        Cause = lines told.Cause
        Formula = told.Formula
        Constants = strings told.Constants
        Steps =
            List.indexed told.Steps
            |> list (fun (i, s) ->
                {
                    Step =
                        if s.Step.Kind.IsCall then
                            { steps[i] with
                                Transition = $"its application calls {Trace.called s.Step}"
                            }
                        else
                            steps[i]
                    Chosen = strings (chosenBy s.Step)
                    Known = list statement s.Known
                    Changes = lines s.Changes
                    Digests = lines s.Digests
                })
        Cycle = defaultArg told.Cycle -1
        Records = strings told.Records
        Reads = strings told.Reads
        State = lines told.State
        Marks =
            told.Marks
            |> list (fun m ->
                {
                    Node = m.Node
                    Variable = m.Variable
                    Text = m.Part
                })
        Calls =
            told.Calls
            |> list (fun c ->
                {
                    Node = c.Caller
                    Call = c.Call
                    Outcome = c.Outcome
                    First = c.First
                    Last = defaultArg c.Last -1
                    IsUnexplained = c.IsUnexplained
                })
    }

/// What a run without a claim violates.
let nothingViolated: Trace.Violated =
    {
        Kind = ""
        Property = ""
        Conjunct = ""
        Message = ""
        Span = Span.none
        Values = []
    }

let private recordedViolation
    (program: Mommie.Core.Model.Tree.Program option, namesFields: bool)
    (programFile: string, model: string)
    (cause: Mommie.Core.Model.ErrorKind option)
    (v: Trace.Violated)
    (t: Trace.Trace)
    (recorded: string)
    : Violation =
    let shown = diagnostic (Mending.diagnostic model v t cause)

    {
        Code = shown.Code
        Diagnostic = shown
        Property = v.Property
        Conjunct = v.Conjunct
        Span = span v.Span
        Values = list named v.Values
        Message = v.Message
        Trace = trace t
        IsRunKnown = not (Mending.isUnknown v t)
        Cycle = Option.defaultValue -1 t.Cycle
        Recorded = recorded
        ProgramFile = programFile
        // On a stack of its own, like all work on a program.
        Story =
            lazy
                (Work.Until(
                    System.Threading.CancellationToken.None,
                    fun () -> story (program, namesFields) (model, v, t)
                ))
    }

/// The report of a trace in a file. `reading` is as for `story`.
let recording
    (reading: Mommie.Core.Model.Tree.Program option * bool)
    (file: string)
    (r: Trace.Recording)
    : TraceReport =
    let liars = r.Trace.Start.Byzantine |> Option.defaultValue [] |> Set.ofList

    // Runs of real nodes may tell nothing of their principals.
    let others =
        [
            yield! liars
            for v in r.Trace.Initial do
                v.Node
            for s in r.Trace.Steps do
                s.Node

                for c in s.Changes do
                    c.Node
        ]
        |> List.filter ((<>) "")
        |> List.sort
        |> List.map (fun name -> "", name)

    // A subset role lists principals of its parent once more.
    let lanes =
        (r.Principals
         |> List.collect (fun (role, members) -> members |> List.map (fun m -> role, m)))
        @ others
        |> List.distinctBy snd

    {
        File = file
        Diagnostics = [||]
        ProgramName = r.Program
        ProgramFile = r.File
        ProgramHash = r.Hash
        Model = r.Model
        ModelChanges = r.ModelChanges
        Lanes =
            lanes
            |> list (fun (role, name) ->
                {
                    Role = role
                    Name = name
                    Liar = liars.Contains name
                })
        Violation =
            recordedViolation
                reading
                (r.File, r.Model)
                None
                (defaultArg r.Violated nothingViolated)
                r.Trace
                (TraceFile.write r)
    }

/// The recording with the changes of its MODEL, which a replay needs.
let withChanges (source: SourceText) (r: Trace.Recording) : Trace.Recording =
    { r with
        ModelChanges = source.ChangesOf r.Model
    }

let private simulation
    (source: SourceText)
    (program: Mommie.Core.Model.Tree.Program)
    (r: Result.ModelResult)
    : Simulation | null =
    match r.Manner, r.Walked with
    | Result.Manner.Simulation asked, Some walked ->
        {
            Walks = if asked.Time.IsSome then walked.Made else asked.Count
            Made = walked.Made
            Seed = asked.Seed
            Depth = int64 asked.Depth
            Ended = walked.Ended
            Undrawn = walked.Undrawn
            OutsideBound = walked.Left
            CutShort = walked.CutShort
            Brief = walked.Brief
            Uncounted = walked.Uncounted
            Found = walked.Found |> Option.map int64 |> Option.defaultValue -1L
            Untaken =
                r.Untaken
                |> list (fun u ->
                    {
                        Transition = u.Body
                        Branch = u.Branch
                        Span = span u.Span
                    })
            Kept =
                walked.Kept
                |> list (fun run ->
                    let model = program.Models |> List.find (fun m -> m.Name = r.Name)
                    let recorded = Recording.ofRun source.Path source.WholeText program model r run
                    (recording (Some program, false) "" (withChanges source recorded)).Violation)
        }
    | _ -> null

/// How reports and manifests name something that a MODEL does not exercise.
let unmet (u: Result.Unmet) : string =
    if u.Kind.IsOfLies then
        $"LIES {u.Text}"
    else
        $"{u.Property}: {u.Text}"

/// The limits that the tool has chosen. `item` gives an unwritten bound as it was searched.
let chosenBounds (item: Restrictions.Unwritten -> string) (limits: Restrictions.Limit list) : IReadOnlyList<string> =
    limits
    |> List.choose (fun limit ->
        match limit.Chosen with
        | Restrictions.Chosen.ByUser -> None
        | Restrictions.Chosen.ForNow bound -> Some((item bound).TrimEnd ';')
        | Restrictions.Chosen.ByTool words -> Some words)
    |> List.distinct
    |> strings

let limits (all: Restrictions.Limit list) : IReadOnlyList<Limit> =
    all |> list (fun l -> { Text = l.Text; Widen = l.Widen })

/// The result of a MODEL of the program in the text.
let model
    (source: SourceText)
    (program: Mommie.Core.Model.Tree.Program)
    (seconds: float)
    (r: Result.ModelResult)
    : ModelReport =
    let declared =
        program.Models
        |> List.tryFind (fun m -> m.Name = r.Name)
        |> Option.map _.Span
        |> Option.defaultValue Span.none

    {
        Name = r.Name
        Span = span declared
        ModelChanges = source.ChangesOf r.Name
        ChangedText =
            match source.Changed r.Name with
            | Some changed -> changed.Text
            | None -> ""
        Verdict =
            match r.Verdict with
            | Result.Verdict.Holds -> ModelVerdict.Holds
            | Result.Verdict.Violated -> ModelVerdict.Violated
            | Result.Verdict.Undecided _ -> ModelVerdict.Undecided
        Checked = strings r.Checked
        Search =
            match r.Manner with
            | Result.Manner.BreadthFirst -> "breadth-first"
            | Result.Manner.DepthFirst _ -> "depth-first"
            | Result.Manner.Simulation _ -> "simulation"
        MaxDepth =
            match r.Manner with
            | Result.Manner.DepthFirst(Some most) -> int64 most
            | _ -> 0L
        FoundBy = if r.ByWalk then "walk" else "search"
        Simulation = simulation source program r
        DistinctStates = r.DistinctStates
        GeneratedStates = r.GeneratedStates
        LivenessStates = defaultArg r.LivenessStates 0L
        Depth = r.Depth
        Seconds = seconds
        Reductions = strings r.Reductions
        Restrictions = strings r.Bounds
        Remarks = strings r.Remarks
        LeftOut = Shortfalls.convert r.LeftOut
        HasByzantine = program.Faults |> List.exists _.Kind.IsByzantine
        Limits = limits r.Limits
        ChosenBounds = chosenBounds (Search.WiderBounds.item 1 []) r.Limits
        Widened = ""
        HasGap = false
        IsViolationExpected = false
        Coverage =
            r.Coverage
            |> list (fun c ->
                {
                    Transition = c.Role + "." + c.Transition
                    Span = span c.Span
                    Fired = c.Fired
                })
        Largest =
            Option.toList r.Explosion
            |> List.collect _.Largest
            |> list (fun c ->
                {
                    Kind = c.Kind
                    Name = c.Name
                    Values = c.Values
                })
        Suggestions =
            Option.toList r.Explosion
            |> List.collect _.Suggestions
            |> list (fun s -> { Line = s.Line; Replaces = s.Replaces })
        CollisionProbability = r.CollisionProbability
        Vacuous = r.Unmet |> List.map unmet |> List.distinct |> strings
        CrossCheck = null
        Reachable = [||]
        Reason =
            match r.Verdict with
            | Result.Verdict.Undecided reason -> reason
            | Result.Verdict.Holds
            | Result.Verdict.Violated -> null
        Violated =
            match r.Violation with
            | Some v ->
                let recording = Recording.violation source.Path source.WholeText program r

                recordedViolation
                    (Some program, false)
                    (source.Path, r.Name)
                    v.Cause
                    (Recording.violated v)
                    v.Trace
                    (recording
                     |> Option.map (withChanges source >> TraceFile.write)
                     |> Option.defaultValue "")
            | None -> null
    }

/// A printed program or proof file without its doc comments, which the printer puts on lines of their own.
let withoutDocComments (printed: string) : string =
    printed.Split '\n'
    |> Seq.filter (fun line -> not (line.TrimStart().StartsWith("///", System.StringComparison.Ordinal)))
    |> String.concat "\n"

/// The same with as few line breaks as keep its meaning. The grammar depends on only one: after a pattern's type, STABLE must begin
/// a line, or it is the pattern's binder. Recorded hashes have that break before every `STABLE VAR`, and before no other DEADLINE.
let withoutLayout (printed: string) : string =
    let lines =
        (withoutDocComments printed).Split '\n'
        |> Seq.map _.Trim()
        |> Seq.filter ((<>) "")

    let needsBreak (before: string) (line: string) : bool =
        line.StartsWith("STABLE VAR ", System.StringComparison.Ordinal)
        || line.StartsWith("STABLE ", System.StringComparison.Ordinal)
           && not (";{}".Contains before[before.Length - 1])

    Seq.pairwise (Seq.append [ ";" ] lines)
    |> Seq.map (fun (before, line) -> if needsBreak before line then "\n" + line else line)
    |> String.concat " "
