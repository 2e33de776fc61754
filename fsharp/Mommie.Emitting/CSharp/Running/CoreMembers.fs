/// The members of a node's core class.
module internal Mommie.Core.CSharp.Running.CoreMembers

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions
open Mommie.Core.CSharp.Records
open Mommie.Core.CSharp.Running.Elements
open Mommie.Core.CSharp.Running.CoreLayout

/// Whether the node lets its application do something: one that never does has no state to compare.
let private callsApplication (n: Node) =
    Walk.nodeStatements n
    |> List.exists (fun s ->
        match s.Node with
        | LocalExtern _
        | CallExtern _ -> true
        | _ -> false)

/// How a variable is compared without cost: only where nothing is gone through.
let private isSmall t =
    match t with
    | TBool
    | TInt
    | TEnum _ -> true
    | _ -> false

let private isDeadline (cx: Context) (n: Node) (v: Variable) : bool =
    (Deadlines.tryFind cx.Program n.Role v.Name).IsSome

/// The name and type of what owns the value of a SET or MAP variable, or of a DEADLINE.
let private owner (cx: Context) (n: Node) (v: Variable) : (string * CsType) option =
    match v.Type with
    | _ when isDeadline cx n v ->
        Some(Named("global::Mommie.Runtime.Nodes.Deadlines.DeadlineVariable", [ cx.Type v.Type ]))
    | TSet item -> Some(Named("SetVariable", [ cx.Type item ]))
    | TMap(key, value) -> Some(Named("MapVariable", [ cx.Type key; cx.Type value ]))
    | _ -> None
    |> Option.map (fun typ -> cx.OwnerName(n.Role, v.Name), typ)

let private hasExterns (cx: Context) : bool = not (List.isEmpty cx.Program.Externs)

let private table (cx: Context) (r: Record) : string =
    "StatementTable<" + cx.TypeName r.Name + ">"

/// Whether a value of the type may contain a SET or a MAP.
let private hasUnordered (cx: Context) (t: Type) : bool =
    Digests.held (Digests.fieldsIn cx.Program) [ t ]
    |> List.exists (fun inner -> inner.IsTSet || inner.IsTMap)

/// What a DEADLINE's owner is told: its name and line, its state once passed, and the state and passing step of each DURATION.
let private deadlineArguments (cx: Context) (v: Variable) (deadline: Deadline) : CsExpr list =
    let state (name: string) : CsExpr =
        translate (environment cx deadline.Owner "this") v.Type (Deadlines.state cx.Program.Clock.States.Value name)

    let passing (duration: string) : Transition =
        (cx.Program.FindNode deadline.Owner).Transitions
        |> List.find (fun t ->
            t.Passes = Some v.Name
            && t.Delay |> Option.exists (fun d -> d.Duration = duration))

    [
        Word(Names.quote v.Name)
        Word(string v.Span.StartLine)
        state cx.Program.Clock.States.Value.Members.Head
        CollectionOf
            [
                for duration, running in deadline.Settings do
                    let step = (passing duration).Name
                    One(TupleValue [ state running; Word(Names.quote duration); Word(Names.quote step) ])
            ]
    ]

let private makeOwner (cx: Context) (n: Node) (v: Variable) : CsStatement option =
    owner cx n v
    |> Option.map (fun (name, _) ->
        let changes = cx.ChangesName(n.Role, v.Name)

        match Deadlines.tryFind cx.Program n.Role v.Name with
        | Some deadline ->
            Assign(Word name, Invoke(Word "new", [], Word "this" :: Word changes :: deadlineArguments cx v deadline))
        | None -> Assign(Word name, Word $"new(this, {changes})"))

/// The record types that a NODE may cite or relay. A pattern over several types stands for each of them, and what a receiver
/// derives from a cited statement is charged like that statement.
let citedTypes (cx: Context) (n: Node) : string list =
    let membersOf (r: Record) : string list =
        match r.Origin with
        | Origin.Union members
        | Origin.Companion members -> members
        | Origin.Declared
        | Origin.Carrier _ -> []

    let cited =
        Walk.publishesOf n
        |> List.collect Walk.citedPatterns
        |> List.collect (fun pattern -> pattern.Record :: membersOf (cx.Record pattern.Record))
        |> Set.ofList

    cx.Program.Records
    |> List.filter (fun r -> r.Name :: membersOf r |> List.exists cited.Contains)
    |> List.map _.Name

/// Whether a carrier cites statements of the type.
let isRelayed (cx: Context) (record: string) : bool =
    cx.Program.Nodes
    |> List.collect Walk.nodeStatements
    |> List.exists (fun s ->
        match s.Node with
        | PublishStatement p when (cx.Record p.RecordType).Origin.IsCarrier ->
            Walk.citedPatterns p |> List.exists (fun cited -> cited.Record = record)
        | _ -> false)

let private makeTable (cx: Context) (n: Node) (layout: Layout) (i: int, r: Record) : CsStatement =
    let flags =
        [
            if layout.Negated.Contains r.Name then
                "KeepsRetired = true"
            if layout.RetiredOwn.Contains r.Name then
                "RetiresOwn = true"
            if isRelayed cx r.Name then
                "IsRelayed = true"
            if r.Origin.IsCompanion then
                "IsUnion = true"

            if layout.Received.Contains r.Name then
                if not (hasUnordered cx (TRecord r.Name)) then
                    "SharesOwnRecords = true"

                if r.Origin.IsCarrier then
                    "KeepsOnlyOwn = true"

                "CanBeSaid = " + canBeSaid cx n r

            if not (layout.Queried.Contains r.Name) then
                "IsWriteOnly = true"
        ]

    Assign(
        Word(cx.TableName(n.Role, r.Name)),
        Word(
            "Hold(new "
            + table cx r
            + "(this, "
            + string i
            + ", "
            + Records.statementFormat cx r.Name
            + ")"
            + (if List.isEmpty flags then
                   ""
               else
                   " { " + String.concat ", " flags + " }")
            + ")"
        )
    )

/// Lets the matches of a transition with a single statement become dormant.
let private recreation (cx: Context) (n: Node) (t: Transition) : CsStatement option =
    match Elements.ofTransition t with
    | [ { Clause = Said p } ] ->
        let make =
            Lambda([ "each" ], New(Named(cx.MatchType(n.Role, t.Name), []), [ Word "this"; Word "each" ]))

        Some(Do(Invoke(Member(Word(stateOf cx n t), "RecreateWith"), [ cx.Type(TRecord p.Record) ], [ make ])))
    | _ -> None

/// The object initialiser of a transition's state.
let private transitionFlags (cx: Context) (n: Node) (t: Transition) : string =
    let flags =
        [
            if t.Recurrence.IsPerMessage then
                "TakesMessage = true"
            if t.Recurrence.IsRepeats then
                "Repeats = true"
            if isPeriodic t || t.Recurrence.IsRepeats then
                "IsPeriodic = true"
            elif MatchPlans.hasOneInstance t then
                "HasOneInstance = true"
            if not (QuorumPlans.choices cx n t).IsEmpty then
                "HasQuorumRules = true"
            for file in Option.toList (cx.ImportedFile t.Span) do
                "File = " + Names.quote file
        ]

    if flags.IsEmpty then
        ""
    else
        " { " + String.concat ", " flags + " }"

/// Creates the queues, tables, indices and transitions, and attaches the arrival handlers.
let constructorBody (cx: Context) (n: Node) (layout: Layout) : CsStatement list =
    let variables = Bodies.variables n

    [ Assign(Word "Constants", Word "formats.Constants") ]
    @ (if hasExterns cx then
           [ Assign(Word "Externs", Word "externs") ]
       else
           [])
    @ (variables
       |> List.map (fun v -> Assign(Word(cx.ChangesName(n.Role, v.Name)), Word "new(this)")))
    @ List.choose (makeOwner cx n) variables
    @ (layout.Queues
       |> List.map (fun (i, name) ->
           let readers =
               i.Parameters
               |> List.map (fun b -> Formats.readerOf cx (Formats.formatOf cx "formats" Set.empty b.Type))

           Assign(Word name, Invoke(Word "Take", [], Word(Names.quote i.Name) :: readers))))
    @ List.map (makeTable cx n layout) layout.Tables
    @ (layout.Store.AllGroups
       |> List.map (fun (name, _, take, record) ->
           Assign(Word name, call (Word(cx.TableName(n.Role, record))) "GroupBy" [ take ])))
    @ (layout.Store.AllIndices
       |> List.map (fun (name, _, source, key) ->
           Assign(Word name, call (Word source) "IndexBy" [ Lambda([ "each" ], key) ])))
    @ (layout.Store.AllThresholds
       |> List.map (fun (name, _, made) -> Assign(Word name, Invoke(Word "new", [], made))))
    @ (n.Transitions
       |> List.map (fun t ->
           Assign(
               Word(stateOf cx n t),
               Word(
                   "new(this, "
                   + Names.quote t.Name
                   + ", "
                   + string t.Span.StartLine
                   + (if MatchPlans.isTimed t then ", isDelayed: true)" else ")")
                   + transitionFlags cx n t
               )
           )))
    @ List.choose (recreation cx n) n.Transitions
    @ (layout.Arrivals
       |> List.map (fun { Collection = source } ->
           let event =
               if layout.Store.AllGroups |> List.exists (fun (name, _, _, _) -> name = source) then
                   "Opened"
               elif layout.Queues |> List.exists (fun (_, name) -> name = source) then
                   "Opened"
               else
                   "Arrived"

           Assign(Member(Word source, event), Word(handler cx n source))))

/// The constructor, and the properties for the role, the constants and the application.
let construction (cx: Context) (n: Node) (constructor: CsStatement list) : CsMember list =
    let core = cx.CoreType n.Role

    [
        Method(
            simple "Makes a node that has not started.",
            "public "
            + core
            + "(\n        "
            + cx.FormatsType
            + " formats,\n        "
            + cx.Runtime "Principal"
            + " me,\n"
            + (if hasExterns cx then
                   "        " + cx.ExternsType + " externs,\n"
               else
                   "")
            + "        "
            + cx.Runtime "INodeHost"
            + " host\n    )\n        : base(me, (formats ?? throw new "
            + cx.Runtime "ArgumentNullException"
            + "(nameof(formats))).Setting, host)",
            constructor
        )
        Plain([ "<inheritdoc/>" ], "public override string Role => " + Names.quote n.Role + ";")
        Plain([ "<inheritdoc/>" ], "public " + cx.ConstantsType + " Constants { get; }")
    ]
    @ (if hasExterns cx then
           [
               Plain([ "<inheritdoc/>" ], "public " + cx.ExternsType + " Externs { get; }")
               Plain(
                   [],
                   "internal "
                   + cx.ExternsType
                   + " Application\n    {\n        get\n        {\n            HasCalled = true;\n            return Externs;\n        }\n    }"
               )
           ]
       else
           [])

let private property (cx: Context) (n: Node) (v: Variable) : CsMember =
    let name = cx.VariableName(n.Role, v.Name)
    let typ = Printer.printType (cx.Type v.Type)
    let changes = cx.ChangesName(n.Role, v.Name)

    let set =
        if isSmall v.Type then
            "            if (field != value)\n            {\n                field = value;\n                "
            + changes
            + ".Changed();\n            }\n"
        else
            "            field = value;\n            " + changes + ".Changed();\n"

    let accessors: string =
        match owner cx n v with
        | Some(owner, _) -> $"        get => {owner}.Value;\n        set => {owner}.Value = value;\n    }}"
        | None -> "        get;\n        set\n        {\n" + set + "        }\n    } = default!;"

    Plain([ "<inheritdoc/>" ], "public " + typ + " " + name + "\n    {\n" + accessors)

let private internalField (typ: string) (name: string) : CsMember =
    Plain([], "internal " + typ + " " + name + " { get; }")

/// The properties that hold the node's state. `byHand`: the transitions with hand-written bodies.
let storage (cx: Context) (n: Node) (layout: Layout) (byHand: Transition list) : CsMember list =
    let variables = Bodies.variables n

    List.map (property cx n) variables
    @ (variables
       |> List.map (fun v -> internalField (cx.Runtime "Waits") (cx.ChangesName(n.Role, v.Name))))
    @ (variables
       |> List.choose (owner cx n)
       |> List.map (fun (name, typ) -> internalField (Printer.printType typ) name))
    @ (layout.Queues
       |> List.map (fun (_, name) -> internalField (cx.Runtime "CallQueue") name))
    @ (layout.Tables
       |> List.map (fun (_, r) -> internalField (table cx r) (cx.TableName(n.Role, r.Name))))
    @ (layout.Store.AllGroups
       |> List.map (fun (name, part, _, record) ->
           internalField (Printer.printType (Named("GroupTable", [ cx.Type(TRecord record); part ]))) name))
    @ (layout.Store.AllIndices
       |> List.map (fun (name, typ, _, _) -> internalField typ name))
    @ (layout.Store.AllThresholds
       |> List.map (fun (name, key, _) -> internalField (Printer.printType (Named("Thresholds", [ key ]))) name))
    @ (n.Transitions
       |> List.map (fun t ->
           let typ = fst (Matches.instance cx t)
           internalField (Printer.printType (Named("Transition", [ typ ]))) (stateOf cx n t)))
    @ (byHand
       |> List.map (fun t ->
           Plain(
               simple ("The hand-written body of " + t.Name + "; it may hold what its class declares."),
               "public "
               + cx.TransitionType(n.Role, t.Name)
               + " "
               + bodyOf cx n t
               + " { get; } = new();"
           )))

/// The method that emits an OUTPUT.
let output (cx: Context) (n: Node) (o: Port) : CsMember =
    Arrow(
        [ "<inheritdoc/>" ],
        "public " + Nodes.emitHead cx n o,
        Invoke(
            Word "Emit",
            [],
            Word(Names.quote o.Name)
            :: (o.Parameters |> List.map (fun b -> Word(cx.Local b.Name)))
        )
    )

/// `Values`: the variables by name.
let variableValues (cx: Context) (n: Node) : CsMember =
    Arrow(
        [ "<inheritdoc/>" ],
        "protected override IReadOnlyList<(string Name, object Value)> Values()",
        CollectionOf(
            Bodies.variables n
            |> List.map (fun v -> One(TupleValue [ Word(Names.quote v.Name); Word(cx.VariableName(n.Role, v.Name)) ]))
        )
    )

/// `ApplicationState`: the application's state as a string, for comparing replicas.
let applicationState (cx: Context) (n: Node) : CsMember =
    let state =
        match Snapshots.readsAndRestores cx.Program with
        | _ when not (callsApplication n) -> Word "null"
        | Some(reads, _, _) ->
            Invoke(Member(Word(cx.Runtime "Show"), "Text"), [], [ call (Word "Externs") (cx.ExternName reads.Name) [] ])
        | None -> Word($"(((Externs as {cx.TracedExternsType})?.Application ?? Externs) as {cx.StandInType})?.State")

    Arrow([ "<inheritdoc/>" ], "public override string? ApplicationState()", state)

/// `Example`: a call of an input with sample arguments.
let example (cx: Context) (n: Node) : CsMember =
    Method(
        [ "<inheritdoc/>" ],
        "public override "
        + cx.Runtime "NodeCall"
        + " Example(string input, long number)",
        [
            Declare(Named("var", []), "sample", Word("new " + cx.Runtime "Sample" + "((ulong)number)"))
            Return(
                Word(
                    "input switch\n        {\n"
                    + (n.Inputs
                       |> List.map (fun i ->
                           let values =
                               i.Parameters
                               |> List.mapi (fun k b ->
                                   let sample =
                                       if k = 0 then
                                           Word "sample"
                                       else
                                           Word("sample.Part(" + string k + ")")

                                   One(StandIns.sampleOf cx (Word "Constants") Set.empty sample b.Type))

                           "            "
                           + Names.quote i.Name
                           + " => new "
                           + cx.Runtime "NodeCall"
                           + "(input, "
                           + Printer.printExpr 12 (CollectionOf values)
                           + "),\n")
                       |> String.concat "")
                    + "            _ => throw new "
                    + cx.Runtime "ArgumentException"
                    + "($\"there is no INPUT {input}\", nameof(input)),\n        }"
                )
            )
        ]
    )

/// `TableOf`: the table of a record type, by index.
let tableOf (cx: Context) (n: Node) (layout: Layout) : CsMember =
    Plain(
        [ "<inheritdoc/>" ],
        "protected override "
        + cx.Runtime "StatementTable"
        + "? TableOf(int recordType) =>\n        recordType switch\n        {\n"
        + (layout.Tables
           |> List.map (fun (i, r) -> "            " + string i + " => " + cx.TableName(n.Role, r.Name) + ",\n")
           |> String.concat "")
        + "            _ => null,\n        };"
    )

/// For each received record type, the filter that rejects statements which no PUBLISH can have produced.
let filters (cx: Context) (n: Node) (layout: Layout) : CsMember list =
    layout.Tables
    |> List.filter (fun (_, r) -> layout.Received.Contains r.Name)
    |> List.map (fun (_, r) ->
        Arrow(
            simple (
                "Whether a PUBLISH of "
                + r.Name
                + " can have said this to the node: nothing else is taken in."
            ),
            "private bool "
            + canBeSaid cx n r
            + "("
            + cx.Runtime "Said"
            + "<"
            + cx.TypeName r.Name
            + "> "
            + cx.Fresh("said", 0)
            + ")",
            Publishers.canBeSaid cx (Word "Me") r.Name
        ))

/// `Initialise` and `Begin`, which runs `start`.
let startup (cx: Context) (n: Node) (here: Env) (start: CsStatement list) : CsMember list =
    let initialise (v: Variable) : CsStatement list =
        [
            Statements.at here v.Span
            Assign(Word(cx.VariableName(n.Role, v.Name)), translate here v.Type v.Initial)
        ]

    [
        Method(
            [ "<inheritdoc/>" ],
            "protected override void Initialise()",
            [ Checked(List.collect initialise (Bodies.variables n)) ]
        )
        Method([ "<inheritdoc/>" ], "protected override void Begin()", [ Checked start ])
    ]

/// `Save`, `Undo` and `HasChangedStable`, and the fields that hold the variables as they were before a firing. SETs and MAPs keep a journal.
let rollback (cx: Context) (n: Node) : CsMember list =
    let variables: Variable list = Bodies.variables n

    let copied: Variable list =
        variables |> List.filter (fun v -> (owner cx n v).IsNone)

    let current (v: Variable) : CsExpr = Word(cx.VariableName(n.Role, v.Name))

    let saved (v: Variable) : string =
        cx.OwnName(n.Role, "saved " + v.Name, "saved" + Names.pascal v.Name)

    let undo (v: Variable) : CsStatement =
        match owner cx n v with
        | Some(name, _) -> Do(call (Word name) "Undo" [])
        | None -> Assign(current v, Word(saved v))

    let hasChanged (v: Variable) : CsExpr =
        match owner cx n v with
        | Some(name, _) -> Member(Word name, (if isDeadline cx n v then "HasChanged" else "WasWritten"))
        | None -> call (Word(cx.Runtime "NodeCore")) "MayDiffer" [ Word(saved v); current v ]

    let stable: Variable list = variables |> List.filter _.Stable

    [
        Method(
            [ "<inheritdoc/>" ],
            "protected override void Save()",
            [ for v in copied -> Assign(Word(saved v), current v) ]
        )
        Method([ "<inheritdoc/>" ], "protected override void Undo()", List.map undo variables)
        if Restarts.hasRestartStep cx.Program n.Role && not stable.IsEmpty then
            Arrow(
                [ "<inheritdoc/>" ],
                "protected override bool HasChangedStable()",
                stable |> List.map hasChanged |> List.reduce (fun a b -> Infix("||", a, b))
            )
        for v in copied do
            Plain([], $"private {Printer.printType (cx.Type v.Type)} {saved v} = default!;")
    ]

/// The method that handles an arrival.
let arrivalHandler (cx: Context) (n: Node) (arrival: Arrival) : CsMember =
    let name = handler cx n arrival.Collection
    Method([], $"private void {name}({Printer.printType arrival.ItemType} {arrival.ItemName})", arrival.Handling)
