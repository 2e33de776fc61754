/// A run as people read it: digests have short names, derived records are hidden, and it ends with the state that the claim reads.
///
/// This only presents. Trace files, JSON and `replay` use the run as it is.
module Mommie.Checking.Runs.Narration

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue
open Mommie.Core.Semantics.Trace

/// A step whose values are `Datum.Text`.
type NarratedStep =
    {
        Step: Step
        /// the statements behind its KNOWNs
        Known: Statement list
        /// each change as a name and a description
        Changes: (string * string) list
        /// the digests that first occur here, each with its content
        Digests: (string * string) list
    }

/// A part of a variable's last value that the cause of the violation names.
type Mark =
    {
        Node: string
        Variable: string
        Part: string
    }

/// A call of a LINEARIZABLE, from the step that makes it to the one that ends it.
type NarratedCall =
    {
        Caller: string
        Call: string
        /// the answer, or why there is none
        Outcome: string
        First: int
        /// None while it may still take effect
        Last: int option
        /// whether no order explains its answer
        IsUnexplained: bool
    }

type Narrative =
    {
        Headline: string
        /// labelled lines
        Cause: (string * string) list
        /// the whole formula of an invariant; empty for other claims
        Formula: string
        /// the MODEL's constants, as it states them
        Constants: string list
        Start: Start
        /// the start comes first, as a step whose changes are the initial values
        Steps: NarratedStep list
        Cycle: int option
        /// the record types that occur, with the names of their fields
        Records: string list
        /// the variables that the claim reads
        Reads: string list
        /// their last values, and the statements and outputs that it reads
        State: (string * string) list
        Marks: Mark list
        /// the history, if the claim is a LINEARIZABLE
        Calls: NarratedCall list
    }

let private children (d: Datum) : Datum list =
    match d with
    | Datum.Record(_, fields)
    | Datum.Part(_, fields) -> List.map snd fields
    | Datum.Tuple items
    | Datum.Seq items
    | Datum.Set items -> items
    | Datum.Map pairs -> pairs |> List.collect (fun (key, value) -> [ key; value ])
    | Datum.Some inner -> [ inner ]
    | Datum.Answer(_, after, arguments) -> Option.toList after @ arguments
    | Datum.Calls calls -> List.collect snd calls
    | Datum.Held statements -> statements |> List.map _.Record
    | Datum.Bool _
    | Datum.Int _
    | Datum.String _
    | Datum.Name _
    | Datum.Anyone
    | Datum.Nil
    | Datum.Text _ -> []

/// Prints values, and remembers the digests and record types that it has met.
[<Sealed>]
type private Printer(namesFields: bool, views: Map<string, string list>) =
    let digests = Dictionary<string, string>()
    let undefined = List<string * string>()
    let records = List<string>()

    let nameOf (content: string) : string =
        if digests.TryAdd(content, $"#{digests.Count + 1}") then
            undefined.Add((digests[content], content))

        digests[content]

    let rec print (d: Datum) : string =
        let text (inner: Datum) : Datum = Datum.Text(print inner)
        let all: Datum list -> Datum list = List.map text

        match d with
        | Datum.Answer("DIGEST", None, [ content ]) when not (children content).IsEmpty ->
            nameOf $"DIGEST({print content})"
        // The record of a pattern over several types is derived. Its last field says which of them it stands for.
        | Datum.Record(name, fields) when views.ContainsKey name ->
            let kind = show (snd (List.last fields))

            let named =
                views[name]
                |> List.filter (fun one -> kind.StartsWith("is_" + one, System.StringComparison.Ordinal))

            print (Datum.Part((if named.IsEmpty then name else List.max named), List.take (fields.Length - 1) fields))
        | Datum.Part(name, fields) when views.ContainsKey name ->
            print (Datum.Part($"""({String.concat " | " views[name]})""", fields))
        | Datum.Record(name, fields) ->
            let signature = $"""{name}({fields |> List.map fst |> String.concat ", "})"""

            if not (fields.IsEmpty || records.Contains signature) then
                records.Add signature

            let field (label: string, value: Datum) : string =
                if namesFields then
                    $"{label}: {print value}"
                else
                    print value

            $"""{name}({fields |> List.map field |> String.concat ", "})"""
        | Datum.Part(name, fields) -> show (Datum.Part(name, [ for label, value in fields -> label, text value ]))
        | Datum.Tuple items -> show (Datum.Tuple(all items))
        | Datum.Seq items -> show (Datum.Seq(all items))
        | Datum.Set items -> show (Datum.Set(all items))
        | Datum.Map pairs -> show (Datum.Map [ for key, value in pairs -> text key, text value ])
        | Datum.Some inner -> show (Datum.Some(text inner))
        | Datum.Answer(f, Some(Datum.Calls calls), arguments) ->
            show (Datum.Answer(f, Some(Datum.Calls [ for g, given in calls -> g, all given ]), all arguments))
        | Datum.Answer(f, after, arguments) -> show (Datum.Answer(f, after, all arguments))
        | Datum.Calls calls -> show (Datum.Calls [ for g, given in calls -> g, all given ])
        | Datum.Held statements -> show (Datum.Held [ for h in statements -> { h with Record = text h.Record } ])
        | Datum.Bool _
        | Datum.Int _
        | Datum.String _
        | Datum.Name _
        | Datum.Anyone
        | Datum.Nil
        | Datum.Text _ -> show d

    member _.Print(d: Datum) : string = print d
    member _.Text(d: Datum) : Datum = Datum.Text(print d)
    member _.Records: string list = List.ofSeq records

    /// The digests that were named since the last call, inner ones first.
    member _.TakeDefinitions() : (string * string) list =
        let taken = List.ofSeq undefined
        undefined.Clear()
        taken

/// A change that takes more characters than this is described by its difference, if it has a simple one.
let private longChange: int = 60

let private describe (printer: Printer) (c: Change) : string =
    let before, after = printer.Print c.Before, printer.Print c.After

    let members (d: Datum) : string list option =
        match d with
        | Datum.Set items -> Some(List.map printer.Print items)
        | Datum.Held statements -> Some [ for h in statements -> $"{printer.Print h.Record} of {show h.Issuer}" ]
        | Datum.Map pairs -> Some [ for key, value in pairs -> $"{printer.Print key}: {printer.Print value}" ]
        | _ -> None

    match members c.Before, members c.After with
    | Some was, Some now when
        c.After.IsHeld
        || (before.Length + after.Length > longChange
            && List.exists (fun item -> List.contains item now) was)
        ->
        [ "adds", List.except was now; "removes", List.except now was ]
        |> List.filter (snd >> List.isEmpty >> not)
        |> List.map (fun (verb, items) -> $"""{verb} {String.concat ", " items}""")
        |> String.concat "; "
    | _ -> $"{before} -> {after}"

let private qualified (c: Change) : string =
    if c.Node = "" then c.Name else $"{c.Node}.{c.Name}"

let private narrate (printer: Printer) (derived: Set<string>) (known: Statement list) (step: Step) : NarratedStep =
    let statements (all: Statement list) : Statement list =
        [
            for s in all do
                if not (derived.Contains s.Record) then
                    { s with Value = printer.Text s.Value }
        ]

    // A component such as `known X` holds statements of type X. That it gains what the step uses goes without saying.
    let isNews (c: Change) : bool =
        match c.Before, c.After with
        | Datum.Held was, Datum.Held now ->
            let isUsed (h: HeldStatement) : bool =
                step.Used
                |> List.exists (fun u -> u.Issuer = show h.Issuer && u.Value = h.Record)

            not (derived.Contains(Array.last (c.Name.Split ' ')))
            && not ((List.except now was).IsEmpty && List.forall isUsed (List.except was now))
        | _ -> true

    let changes = List.filter isNews step.Changes

    let isUsed (s: Statement) : bool =
        step.Used |> List.exists (fun u -> u.Issuer = s.Issuer && u.Value = s.Value)

    // A Byzantine node need not have sent its statement to anyone else.
    let received (s: Statement) : Statement =
        if s.Lie && not s.Audited && not step.Kind.IsLoss then
            { s with Verifiers = [ step.Node ] }
        else
            s

    let shown =
        { step with
            // A call has the span of its whole NODE, which explains nothing.
            Span =
                if step.Kind.IsCall || step.Kind.IsDrop then
                    Span.none
                else
                    step.Span
            Arguments = List.map printer.Text step.Arguments
            Bindings = [ for b in step.Bindings -> { b with Value = printer.Text b.Value } ]
            Used = statements (List.map received step.Used)
            Answers =
                [
                    for a in step.Answers ->
                        { a with
                            Arguments = List.map printer.Text a.Arguments
                            Value = printer.Text a.Value
                        }
                ]
            Changes =
                [
                    for c in changes |> List.filter (fun c -> not c.After.IsHeld) ->
                        { c with
                            Before = printer.Text c.Before
                            After = printer.Text c.After
                        }
                ]
            Published = statements step.Published
            Emitted =
                [
                    for e in step.Emitted ->
                        { e with
                            Arguments = List.map printer.Text e.Arguments
                        }
                ]
        }

    let witnesses =
        statements (known |> List.filter (isUsed >> not) |> List.map received)

    {
        Step = shown
        Known = witnesses
        Changes = [ for c in changes -> qualified c, describe printer c ]
        Digests = printer.TakeDefinitions()
    }

let private startOf (run: Trace) : Step =
    {
        Number = 0
        Kind = StepKind.Init
        Node = ""
        Transition = ""
        Arguments = []
        Span = Span.none
        Bindings = []
        Changes = run.Initial
        Published = []
        Used = []
        Emitted = []
        Answers = run.Start.Answers
        Fails = false
    }

/// What the claim reads. For a step that fails, that is what its failing expression reads at its node.
let private readsOf (program: Program) (v: Violated) (run: Trace) : Reads.Reads =
    let formulas =
        [
            for p in program.Properties do
                if p.Name = v.Property then
                    p.Formula
            for r in program.Reachables do
                if r.Name = v.Property then
                    r.Condition
        ]

    if run.Steps |> List.exists _.Fails then
        Set.unionMany
            [
                for node in program.Nodes do
                    List.collect Walk.triggerExprs node.Transitions
                    @ List.collect Walk.statementExprs (Walk.nodeStatements node)
                    |> List.filter (fun e ->
                        Span.same e.Span v.Span
                        || Span.isWithin v.Span e.Span
                        || Span.isWithin e.Span v.Span)
                    |> Reads.atNode node
            ]
    else
        Reads.inProgram program formulas

/// The last values of the variables that the claim reads.
let private lastValues (reads: Reads.Reads) (run: Trace) : Change list =
    let failing = run.Steps |> List.tryFind _.Fails |> Option.map _.Node

    let isRead (c: Change) : bool =
        reads
        |> Set.exists (function
            | Reads.Source.NodeVariable(_, name) -> name = c.Name
            | Reads.Source.Variable name -> name = c.Name && Some c.Node = failing
            | _ -> false)

    run.Initial @ List.collect (fun (step: Step) -> step.Changes) run.Steps
    |> List.filter isRead
    |> List.groupBy qualified
    |> List.map (snd >> List.last)

let private readEvents (printer: Printer) (reads: Reads.Reads) (run: Trace) : (string * string) list =
    let isRead (output: Call) : bool =
        reads
        |> Set.exists (function
            | Reads.Source.NodeVariable(_, name) -> name = output.Name || name = Outputs.orderOf output.Name
            | _ -> false)

    [
        for step in run.Steps do
            for s in step.Published do
                if reads.Contains(Reads.Source.Published s.Record) && not s.Lie then
                    $"{s.Issuer} has published", printer.Print s.Value

            for output in List.filter isRead step.Emitted do
                $"{step.Node} has emitted", callText output.Name (List.map printer.Text output.Arguments)
    ]
    |> List.groupBy fst
    |> List.map (fun (who, events) -> who, events |> List.map snd |> String.concat ", ")

/// The smallest compound parts that the cause names, or else the whole value if the cause names the variable.
let private marksOf (printer: Printer) (values: NamedValue list) (last: Change) : Mark list =
    let named =
        values |> List.map _.Value |> List.filter (children >> List.isEmpty >> not)

    let rec inside (d: Datum) : Datum list =
        match List.collect inside (children d) with
        | [] when List.contains d named -> [ d ]
        | found -> found

    let owners =
        [
            for v in values do
                if show v.Value = last.Node then
                    v.Name
        ]

    let isNamed =
        values
        |> List.exists (fun v ->
            last.Node :: owners
            |> List.exists (fun owner -> v.Name = $"{owner}.{last.Name}"))

    match
        (if owners.IsEmpty && not isNamed then
             []
         else
             inside last.After)
    with
    | [] when isNamed -> [ last.After ]
    | parts -> List.distinct parts
    |> List.map (fun part ->
        {
            Node = last.Node
            Variable = last.Name
            Part = printer.Print part
        })

let private callsOf (printer: Printer) (program: Program) (violated: Violated) (run: Trace) : NarratedCall list =
    let text (call: Call) : string =
        callText call.Name (List.map printer.Text call.Arguments)

    [
        for claim in program.Properties |> List.filter (fun p -> p.Name = violated.Property) do
            for monitor in Option.toList claim.Monitor do
                let history = CallHistory.ofRun program monitor run

                for interval in history.Intervals do
                    let outcome, last =
                        match interval.Ends with
                        | CallHistory.Ending.Answered(step, answer) -> text answer, Some step
                        | CallHistory.Ending.Abandoned step -> $"abandoned at step {step}", None
                        | CallHistory.Ending.Dismissed(step, means, output) when means.IsRefused ->
                            $"{text output}, no effect", Some step
                        | CallHistory.Ending.Dismissed(step, _, output) ->
                            $"{text output} at step {step}, outcome unknown", None
                        | CallHistory.Ending.Open -> "still open", None

                    {
                        Caller = interval.Caller
                        Call = text interval.Called
                        Outcome = outcome
                        First = interval.Begins
                        Last = last
                        IsUnexplained =
                            violated.Kind = "invariant"
                            && List.contains interval (CallHistory.unexplained history)
                    }
    ]

/// Narrates a run. `known`: by step number, the statements behind its KNOWNs. Without the program, nothing is hidden and no state is added.
let ofRun
    (program: Program option)
    (known: Map<int, Statement list>)
    (namesFields: bool)
    (model: string, violated: Violated, whole: Trace)
    : Narrative =
    let views =
        Map
            [
                for r in program |> Option.fold (fun _ -> _.Records) [] do
                    match r.Origin with
                    | Origin.Union members
                    | Origin.Companion members -> r.Name, members
                    | Origin.Declared
                    | Origin.Carrier _ -> ()
            ]

    let printer = Printer(namesFields, views)
    let run = Mending.relevant violated whole

    let derived =
        set
            [
                for r in program |> Option.fold (fun _ -> _.Records) [] do
                    if not r.Origin.IsDeclared then
                        r.Name
            ]

    let reads = program |> Option.fold (fun _ p -> readsOf p violated run) Set.empty

    let steps =
        [
            for step in startOf run :: run.Steps ->
                narrate printer derived (defaultArg (known.TryFind step.Number) []) step
        ]

    let last = lastValues reads run

    let cause =
        if violated.Property = "" then
            []
        else
            Mending.cause printer.Print violated run

    let state =
        [ for c in last -> $"{qualified c} =", printer.Print c.After ]
        @ readEvents printer reads run

    let calls = program |> Option.fold (fun _ p -> callsOf printer p violated run) []
    let marks = List.collect (marksOf printer violated.Values) last

    {
        Headline = Mending.headline model violated run
        Cause =
            cause
            @ [
                for name, content in printer.TakeDefinitions() -> "where", $"{name} = {content}"
            ]
        Formula =
            [
                for p in Option.toList program do
                    for claim in p.Properties do
                        if
                            claim.Name = violated.Property
                            && violated.Kind = "invariant"
                            && claim.Monitor.IsNone
                        then
                            Show.expr p claim.Formula
            ]
            |> String.concat ""
        Constants =
            [
                for p in Option.toList program do
                    for m in p.Models |> List.filter (fun m -> m.Name = model) do
                        for name, value in m.Constants -> $"{name} = {Show.expr p value}"
            ]
        Start = steps.Head.Step.Answers |> fun answers -> { run.Start with Answers = answers }
        Steps = steps
        Cycle = run.Cycle
        Records = printer.Records
        Reads = last |> List.map _.Name |> List.distinct
        State = state
        Marks = marks
        Calls = calls
    }
