namespace Mommie.Api

open System.Collections.Generic
open System.Threading
open Mommie.Core
open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Scenarios

/// The answer to one request of an exploration.
type ExplorationReply =
    {
        Lines: IReadOnlyList<string>
        /// Steps to show before the lines.
        Steps: IReadOnlyList<StoryStep>
        /// Not empty if the request was refused.
        Diagnostics: IReadOnlyList<Mommie.Api.Diagnostic>
    }

/// A run of a MODEL that is extended one step at a time.
[<Sealed>]
type Exploration
    private
    (
        written: Syntax.Tree.Program,
        program: Program,
        model: Model,
        changes: string,
        crashes: bool,
        stepper: Stepper.Stepper,
        hash: string,
        opened: Trace.Recording option
    ) =
    /// The trace that the run was opened from, until the run changes.
    let mutable recorded: Trace.Recording option = opened

    static let reply
        (lines: string list)
        (steps: StoryStep seq)
        (problems: Mommie.Core.Text.Diagnostic list)
        : ExplorationReply =
        {
            Lines = Convert.strings lines
            Steps = Seq.toArray steps
            Diagnostics = Convert.diagnostics problems
        }

    static let refusal (message: string) (fix: string) : Mommie.Core.Text.Diagnostic =
        Diagnostic.error "MOM4031" Span.none message |> Diagnostic.withMend fix

    static let guarded
        (work: unit -> Result<'a, Mommie.Core.Text.Diagnostic list>)
        : Result<'a, Mommie.Core.Text.Diagnostic list> =
        try
            work ()
        with
        | World.NoValue(span, message, _) -> Error [ Diagnostic.error "MOM4003" span message ]
        | World.TooLarge(message, _) -> Error [ Diagnostic.error "MOM4011" Span.none message ]

    static let answer
        (work: unit -> Result<string list * StoryStep seq, Mommie.Core.Text.Diagnostic list>)
        : ExplorationReply =
        match guarded work with
        | Ok(lines, steps) -> reply lines steps []
        | Error problems -> reply [] [] problems

    static let choose
        (what: string)
        (nameOf: 'a -> string)
        (all: 'a list)
        (name: string)
        : Result<'a, Mommie.Core.Text.Diagnostic list> =
        match all |> List.filter (fun item -> name = "" || nameOf item = name) with
        | [ one ] -> Ok one
        | _ when all.IsEmpty -> Error [ refusal $"the program has no {what}" "Declare one." ]
        | _ ->
            let problem =
                if name = "" then
                    $"the program has more than one {what}"
                else
                    $"the program has no {what} {name}"

            Error
                [
                    refusal problem $"""Name one of {all |> List.map nameOf |> String.concat ", "}."""
                ]

    /// The MODEL to explore, and the run to begin with.
    static let origin
        (program: Program)
        (model: string, scenario: string, trace: Trace.Recording option)
        (cancel: CancellationToken)
        =
        let named (otherwise: string) =
            choose "MODEL" (fun (m: Model) -> m.Name) program.Models (if model = "" then otherwise else model)

        let matched
            (within: Model)
            (s: Scenario)
            : Result<Model * Trace.Trace option, Mommie.Core.Text.Diagnostic list> =
            match Resolving.test { Result.defaults with Cancel = cancel } program within s with
            // A scenario without a match is explored from its longest prefix.
            | { Run = Some run } -> Ok(within, Some run.Trace)
            | failed -> Error(Option.toList failed.Problem)

        match trace with
        | Some run -> named run.Model |> Result.map (fun m -> m, Some(RunViews.shownPart run))
        | None when scenario <> "" ->
            choose "SCENARIO" _.Title program.Scenarios scenario
            |> Result.bind (fun s ->
                named s.RunsIn
                |> Result.bind (fun m ->
                    match m.Opening with
                    | _ when m.Name = s.RunsIn -> matched m s
                    | Some opening when opening.Scenario.Title = s.Title -> matched m opening.Scenario
                    | _ ->
                        Error
                            [
                                refusal
                                    $"SCENARIO {s.Title} runs in MODEL {s.RunsIn}, not in {m.Name}"
                                    "Leave out --model."
                            ]))
        | None ->
            named ""
            |> Result.bind (fun m -> m.Opening |> Option.fold (fun _ o -> matched m o.Scenario) (Ok(m, None)))

    /// Gives a program without errors to a function that makes the exploration.
    static let load
        (loaded: Load.Loaded)
        (make: Syntax.Tree.Program -> Program -> Result<Exploration, Mommie.Core.Text.Diagnostic list>)
        : struct ((Exploration | null) * IReadOnlyList<Mommie.Api.Diagnostic>) =
        match loaded.Written, loaded.Program with
        | Some written, Some program ->
            match guarded (fun () -> make written program) with
            | Ok exploration -> struct (exploration, [||])
            | Error problems -> struct (null, Convert.diagnostics problems)
        | _ -> struct (null, Convert.diagnostics loaded.Diagnostics)

    /// A recorded verdict, with its cause and its lines, is true only of the text that it was found in.
    let shownRecording () : Trace.Recording option =
        recorded |> Option.filter (fun r -> r.Hash = hash)

    /// The steps that `View` has. Unlike the stepper's, those of a trace include arrivals, calls, and a last step that fails.
    let shownSteps () : Trace.Step list =
        (shownRecording () |> Option.fold (fun _ -> RunViews.shownPart) stepper.Trace).Steps

    let numbered (choices: (int * Stepper.Choice) list) : string list =
        [
            for index, choice in choices ->
                $"{index + 1, 3}  {ScenarioText.label choice.Step}  {EnabledStep(choice).Line}".TrimEnd()
        ]

    let run () : StoryStep seq =
        (Convert.story (Some program, false) (model.Name, Convert.nothingViolated, stepper.Trace)).Steps

    let take (choice: Stepper.Choice) : Result<unit, Mommie.Core.Text.Diagnostic list> =
        stepper.Take choice
        |> Result.map (fun () -> recorded <- None)
        |> Result.mapError (fun why ->
            [
                refusal $"{ScenarioText.label choice.Step} fails: {why}" "Take another step."
            ])

    /// The condition of the claim with this name, or else the text as an expression.
    let typedOf (text: string) : Result<Expr, Mommie.Core.Text.Diagnostic list> =
        let name = text.Trim()

        match
            program.Properties |> List.tryFind (_.Name >> (=) name),
            program.Reachables |> List.tryFind (_.Name >> (=) name)
        with
        | Some claim, _ when
            claim.IsInvariant
            && claim.Monitor.IsNone
            && not (Model.StepClaims.isAboutSteps claim)
            ->
            Ok claim.Formula
        | Some _, _ ->
            Error
                [
                    refusal $"{name} is not a claim about a single state" "Evaluate a part of it."
                ]
        | None, Some claim -> Ok claim.Condition
        | None, None ->
            match Syntax.Parser.parseExpression "expression" text with
            | Some e, _ -> Typing.Check.inModel written model e
            | None, problems -> Error problems

    let valueAfter (steps: int) (text: string) : Result<TraceValue.Datum, Mommie.Core.Text.Diagnostic list> =
        typedOf text
        |> Result.bind (fun typed ->
            if (Model.Outputs.unrecorded [ typed ] (Semantics.Lowering.observingAll program)).IsEmpty then
                Ok(stepper.Evaluate(typed, steps))
            else
                Error
                    [
                        refusal
                            "no claim of the program reads this OUTPUT, so the run does not keep it"
                            "The steps of the run show each EMIT."
                    ])

    /// Opens an exploration, or says why not. An empty name, or a null trace, is one that was not given.
    static member Open
        (source: SourceText, model: string, scenario: string, trace: SourceText | null, cancel: CancellationToken)
        : struct ((Exploration | null) * IReadOnlyList<Mommie.Api.Diagnostic>) =
        let header (name: string) : string =
            Option.ofObj trace
            |> Option.fold (fun _ text -> TraceFile.headerText name text.Text) ""

        let changes =
            if model = "" || model = header "model" then
                header "set"
            else
                ""

        let opened
            (written: Syntax.Tree.Program, program: Program, recording: Trace.Recording option)
            (chosen: Model, run: Trace.Trace option)
            : Result<Exploration, Mommie.Core.Text.Diagnostic list> =
            let own = recording |> Option.filter (fun r -> r.Model = chosen.Name)
            let crashes = run |> Option.exists (_.Steps >> List.exists _.Kind.IsCrash)

            Stepper.Stepper.Of(Semantics.Lowering.observingAll program, chosen, crashes)
            |> Result.bind (fun stepper ->
                if Option.forall stepper.Follow run then
                    Ok(
                        Exploration(
                            written,
                            program,
                            chosen,
                            changes,
                            crashes,
                            stepper,
                            TraceFile.hash source.WholeText,
                            own
                        )
                    )
                else
                    Error
                        [
                            refusal
                                $"MODEL {chosen.Name} has no such run"
                                "`mommie replay` names the first invalid step."
                        ])

        load (ModelChanges.loadRecorded source (header "model", changes)) (fun written program ->
            Option.ofObj trace
            |> Option.fold (fun _ text -> TraceFile.read text.Path text.Text |> Result.map Some) (Ok None)
            |> Result.bind (fun recording ->
                origin program (model, scenario, recording) cancel
                |> Result.bind (opened (written, program, recording))))

    /// Why `verify` would not pass the program's SCENARIO of this name; empty if it would.
    static member CheckScenario
        (source: SourceText, title: string, cancel: CancellationToken)
        : IReadOnlyList<Mommie.Api.Diagnostic> =
        let loaded = Load.withoutFixes source

        let test (program: Program) (scenario: Scenario) : Result<unit, Mommie.Core.Text.Diagnostic list> =
            choose "MODEL" (fun (m: Model) -> m.Name) program.Models scenario.RunsIn
            |> Result.bind (fun within ->
                match (Resolving.test { Result.defaults with Cancel = cancel } program within scenario).Problem with
                | Some problem -> Error [ problem ]
                | None -> Ok())

        let outcome =
            match loaded.Program with
            | Some program ->
                guarded (fun () -> choose "SCENARIO" _.Title program.Scenarios title |> Result.bind (test program))
            | None -> Error(List.filter Diagnostic.isError loaded.Diagnostics)

        match outcome with
        | Ok() -> [||]
        | Error problems -> Convert.diagnostics problems

    /// A new exploration of this MODEL in an edited program, with as much of this run as still fits. This one does not change.
    member _.Reopen(source: SourceText) : struct ((Exploration | null) * IReadOnlyList<Mommie.Api.Diagnostic>) =
        load (ModelChanges.loadRecorded source (model.Name, changes)) (fun rewritten edited ->
            choose "MODEL" (fun (m: Model) -> m.Name) edited.Models model.Name
            |> Result.bind (fun chosen ->
                Stepper.Stepper.Of(Semantics.Lowering.observingAll edited, chosen, crashes)
                |> Result.map (fun fresh ->
                    let newHash = TraceFile.hash source.WholeText

                    // A trace that is shown must be followed to its end, which `Refit` does not promise.
                    match recorded with
                    | Some r when r.Hash = newHash && fresh.Follow(RunViews.shownPart r) -> ()
                    | _ -> fresh.Refit stepper.Trace

                    Exploration(rewritten, edited, chosen, changes, crashes, fresh, newHash, recorded))))

    /// An exploration with the same run, which changes independently.
    member _.Copy() : Exploration =
        Exploration(written, program, model, changes, crashes, stepper.Copy(), hash, recorded)

    /// The name of the MODEL.
    member _.Model: string = model.Name

    /// The labels of the steps taken, such as `r1.Timeout`.
    member _.Taken: IReadOnlyList<string> =
        Convert.list ScenarioText.label stepper.Trace.Steps

    /// The number of steps in `View`, without the start.
    member _.Length: int = (shownSteps ()).Length

    /// Whether the run comes from a trace of another text, whose verdict `View` can neither show nor find again.
    member _.HasOutdatedVerdict: bool =
        recorded
        |> Option.exists (fun r -> r.Hash <> hash && r.Violated |> Option.exists (fun v -> v.Kind <> "invariant"))

    /// The trace that was opened, exactly as its own page shows it, until the run changes. From then on it is a run of the named
    /// file, with its first violation of an invariant.
    member _.View(file: string) : RunView =
        let own () : Trace.Recording * Trace.Step list =
            let run = stepper.Trace
            let violation = guarded (fun () -> Ok stepper.Violation) |> Result.defaultValue None

            let deciding, later =
                List.splitAt (violation |> Option.fold (fun _ -> fst) run.Steps.Length) run.Steps

            {
                Program = program.Name
                File = file
                Hash = hash
                Model = model.Name
                ModelChanges = changes
                Open = false
                Nodes = []
                Reductions = []
                Principals = model.Principals
                Violated = Option.map snd violation
                Trace = { run with Steps = deciding }
            },
            later

        let run = shownRecording () |> Option.map (fun r -> r, []) |> Option.defaultWith own

        RunViews.make (Some program) file run stepper.Queues

    /// Undoes the steps after the one with this number in `View`. False if it is not an earlier step.
    member _.GoBackTo(step: int) : bool =
        let steps = shownSteps ()

        let isDone =
            0 <= step
            && step < steps.Length
            && stepper.Undo(stepper.Taken.Length - Stepper.countTaken (List.take step steps))

        if isDone then
            recorded <- None

        isDone

    /// The invariants that the state violates, and whether it is outside BOUND.
    member _.Remarks() : ExplorationReply =
        answer (fun () -> Ok(stepper.Remarks, []))

    /// The enabled steps, from at most `most` outcomes in each group, or why they cannot be listed. A larger limit only adds to the end
    /// of a group.
    member _.Groups(most: int) : struct (IReadOnlyList<StepGroup> * IReadOnlyList<Mommie.Api.Diagnostic>) =
        let convert (group: Stepper.Group) : StepGroup =
            {
                Label = ScenarioText.label group.Members.Head.Step
                Steps = Convert.list EnabledStep group.Members
                IsCut = group.IsCut
            }

        match guarded (fun () -> Ok(stepper.Groups most)) with
        | Ok groups -> struct (Convert.list convert groups, [||])
        | Error problems -> struct ([||], Convert.diagnostics problems)

    /// The labels of the transitions that have no enabled step.
    member _.Disabled() : ExplorationReply =
        answer (fun () -> Ok(List.map fst stepper.Disabled, []))

    /// Takes a step that `Groups` has listed for the present state.
    member _.Take(step: EnabledStep) : ExplorationReply =
        answer (fun () -> take step.Choice |> Result.map (fun () -> [], Seq.empty))

    /// The enabled steps, numbered from 1.
    member _.List() : ExplorationReply =
        answer (fun () ->
            match stepper.Choices with
            | [] -> Ok([ "no step is enabled" ], [])
            | choices -> Ok(numbered (List.indexed choices), []))

    /// Takes the step with this number, or the only one with this label, such as `r1.Timeout`.
    member _.Take(which: string) : ExplorationReply =
        answer (fun () ->
            match
                List.indexed stepper.Choices
                |> List.filter (fun (i, c) -> string (i + 1) = which || ScenarioText.label c.Step = which)
            with
            | [ _, choice ] ->
                take choice
                |> Result.map (fun () -> stepper.Remarks, Seq.singleton (Seq.last (run ())))
            | [] ->
                match stepper.Disabled |> List.tryFind (fst >> (=) which) with
                | Some(_, why) ->
                    Error
                        [
                            refusal $"{which} is not enabled: {why.Value}" "Type `list` for the enabled steps."
                        ]
                | None ->
                    Error
                        [
                            refusal
                                $"'{which}' is neither a command nor a step"
                                "Type `list` for the steps, or `help`."
                        ]
            | several ->
                Error
                    [
                        refusal
                            $"{which} is enabled in {several.Length} ways"
                            $"Type `list`, and give a number from {fst several.Head + 1} to {fst (List.last several) + 1}."
                    ])

    /// Why steps are disabled: all of them, those of a node such as `r1`, or one such as `r1.Timeout`.
    member _.Why(which: string) : ExplorationReply =
        let isAsked (label: string) : bool =
            which = ""
            || label = which
            || label.StartsWith(which + ".", System.StringComparison.Ordinal)

        answer (fun () ->
            match stepper.Disabled |> List.filter (fst >> isAsked) with
            | [] when stepper.Choices |> List.exists (_.Step >> ScenarioText.label >> isAsked) ->
                Ok(
                    [
                        (if which.Contains '.' then
                             $"{which} is enabled"
                         else
                             "every transition is enabled")
                    ],
                    []
                )
            | [] ->
                Error
                    [
                        refusal $"'{which}' is neither a node nor a step" "Name one such as `r1` or `r1.Timeout`."
                    ]
            | disabled ->
                // What a constant switches off blocks nothing, so it is explained only if nothing else was asked for.
                let off = stepper.SwitchedOff

                match disabled |> List.filter (fun (label, _) -> not (List.contains label off)) with
                | [] -> disabled
                | blocked -> blocked
                |> List.map (fun (label, why) -> $"{label}: {why.Value}")
                |> fun lines -> Ok(lines, []))

    /// Undoes a number of steps, given as text.
    member _.Undo(count: string) : ExplorationReply =
        answer (fun () ->
            match System.Int32.TryParse count, stepper.Taken.Length with
            | (true, steps), _ when steps > 0 && stepper.Undo steps ->
                recorded <- None
                Ok([], [])
            | _, 0 -> Error [ refusal "there is no step to undo" "Take a step first." ]
            | _, taken -> Error [ refusal $"cannot undo '{count}' steps" $"Give a number from 1 to {taken}." ])

    /// The value of an expression, which may read `p.x` and PUBLISHED, or of a claim about a state, given by its name.
    member _.Evaluate(text: string) : ExplorationReply =
        answer (fun () ->
            valueAfter stepper.Taken.Length text
            |> Result.map (fun value -> [ TraceValue.show value ], Seq.empty))

    /// The same after the step with this number in `View`. Records have the names of their fields.
    member _.EvaluateAfter(step: int, text: string) : ExplorationReply =
        answer (fun () ->
            valueAfter (Stepper.countTaken (List.truncate step (shownSteps ()))) text
            |> Result.map (fun value -> [ TraceValue.show (FieldNames.added value) ], Seq.empty))

    /// The variables of one honest node, or of all if the name is empty.
    member _.State(node: string) : ExplorationReply =
        let lines (variables: Trace.Change list) : string list =
            [ for v in variables -> $"{v.Node}.{v.Name} = {TraceValue.show v.After}" ]

        answer (fun () ->
            let nodes = model.Principals |> List.collect snd |> List.distinct

            match stepper.Variables |> List.filter (fun v -> v.Node = node) with
            | _ when node = "" -> Ok(lines stepper.Variables @ stepper.Remarks, [])
            | _ when not (List.contains node nodes) ->
                Error
                    [
                        refusal $"MODEL {model.Name} has no node {node}" $"""Name one of {String.concat ", " nodes}."""
                    ]
            | [] when stepper.Trace.Start.Byzantine |> Option.exists (List.contains node) ->
                Ok([ $"{node} is Byzantine, so it has no state" ], [])
            | [] -> Ok([ $"{node} has no variables" ], [])
            | own -> Ok(lines own, []))

    /// The run so far.
    member _.Run() : ExplorationReply = answer (fun () -> Ok([], run ()))

    /// The run so far as a SCENARIO.
    member _.Scenario(title: string) : ExplorationReply =
        answer (fun () -> Ok(ScenarioText.print program model title stepper.Alternatives, []))

    /// Lists the initial states or, given a number, begins again at that one.
    member _.Start(which: string) : ExplorationReply =
        let describe (index: int) (start: Trace.Start) : string =
            $"""{index + 1, 3}  {Trace.chosen start
                                 |> List.map (fun (what, value) -> $"{what} = {value}")
                                 |> String.concat ", "}"""

        answer (fun () ->
            match System.Int32.TryParse which with
            | true, number when number >= 1 && number <= Seq.length stepper.Starts ->
                stepper.Begin(number - 1)
                recorded <- None
                Ok([], run ())
            | _ when which = "" ->
                Ok(
                    stepper.Starts
                    |> Seq.truncate Stepper.mostListed
                    |> Seq.mapi describe
                    |> List.ofSeq,
                    []
                )
            | _ -> Error [ refusal $"there is no initial state '{which}'" "Type `start` to list them." ])
