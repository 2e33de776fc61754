/// The sections of a map that build the fields of an event from a line.
module internal Mommie.Checking.Logs.Rules

open System.Text.Json
open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.MapFile
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas
open Mommie.Checking.Logs.Dialect

module S = Mommie.Core.Syntax.Tree

/// Keys, each with the JSON of its value.
type Pairs = (string * string) list

/// A section, or one key of a [state].
[<NoEquality; NoComparison>]
type Rule =
    {
        /// the field of an event that it builds
        Field: string
        /// of a key of a [state]
        Variable: string option
        /// what [unchecked] calls it: its section, any variable, and its WHERE, none of which changes when a line is added
        Title: string
        At: Span
        Applies: Subject -> bool
        /// False for a [state] without WHERE, if the line has none of that section's fields. A default would claim a value there.
        Concerns: Subject -> bool
        /// of such a key: the missing field for which it does not apply
        Lacks: Subject -> Step list option
        /// the objects for that field; the subject's `Me` is known
        Build: Subject -> Pairs list
        /// the fields whose values go into those objects
        Reads: Subject -> Step list list
        /// the fields that decide whether it applies
        Names: Step list list
        Marks: Marks.Needs
    }

/// The role whose NODE runs at a principal.
let nodeAt (world: World) (me: string) : Node option =
    world.Instances
    |> Array.tryFind (fun i -> i.Principal.Text = me)
    |> Option.map _.Plan.Node

let private titleOf (section: Section) (variable: string option) : string =
    [
        section.Name
        yield! Option.toList variable
        for entry in Option.toList (section.TryFind "WHERE") do
            "where"
            yield! entry.Text.Split([| ' '; '\t'; '\r'; '\n' |], System.StringSplitOptions.RemoveEmptyEntries)
    ]
    |> String.concat " "

/// Compiles sections, and raises `UnusableException`. What it returns raises `UntranslatableException`.
[<Sealed>]
type Compiler(language: Language, dialect: Dialect, sections: Section list) =
    let world: World = language.Started.World
    let nodes: Node list = world.Plan.Nodes |> List.map _.Node
    let json: Value -> string = PlainJson.ofValue world.Program

    /// Kleene's logic over the tests. A binder may hide a negation, so a missing field under one is an error.
    let rec condition (e: S.Expr) : Subject -> Truth =
        let either (test: S.Expr) (whenTrue: Subject -> Truth) (whenFalse: Subject -> Truth) : Subject -> Truth =
            let holds = condition test

            fun subject ->
                match holds subject with
                | Truth.True -> whenTrue subject
                | Truth.False -> whenFalse subject
                | unknown ->
                    match whenTrue subject with
                    | both when both = whenFalse subject -> both
                    | _ -> unknown

        let yes, no = (fun (_: Subject) -> Truth.True), (fun (_: Subject) -> Truth.False)

        match e.Node with
        | S.Binary(S.BinaryOp.And, a, b) -> either a (condition b) no
        | S.Binary(S.BinaryOp.Or, a, b) -> either a yes (condition b)
        | S.Binary(S.BinaryOp.Implies, a, b) -> either a (condition b) yes
        | S.IfThenElse(test, a, b) -> either test (condition a) (condition b)
        | S.Unary(S.UnaryOp.Not, a) -> either a no yes
        | S.Binary(S.BinaryOp.NotEqual, a, b) ->
            either
                { e with
                    Node = S.Binary(S.BinaryOp.Equal, a, b)
                }
                no
                yes
        | S.Let _
        | S.Quantified _ ->
            dialect.Formula(Some TBool, e).Evaluate
            >> fun v -> if isTrue v then Truth.True else Truth.False
        | _ -> dialect.Formula(Some TBool, e).Test

    /// To skip a line in doubt could drop an event, and to take it could invent one.
    let applies (where: S.Expr) : Subject -> bool =
        condition where
        >> function
            | Truth.Unknown(span, reason) -> untranslatable span reason
            | known -> known.IsTrue

    /// Strings and numbers as they are written, and principals by name. The flag says that the word is a principal's name already.
    let words (e: S.Expr) : Subject -> (string * bool) list =
        let rec ofValue (v: Value) : (string * bool) list =
            match v.Kind with
            | Kind.Set
            | Kind.Seq -> List.collect ofValue (List.ofArray v.Items)
            | Kind.Int -> [ json v, false ]
            | Kind.String
            | Kind.Enum
            | Kind.Atom -> [ v.Text, false ]
            | Kind.Principal -> [ v.Text, true ]
            | _ -> untranslatable e.Span $"expected a string or a number, found {abbreviated 60 (json v)}"

        let formula = dialect.Formula(None, e)

        match pathOf language.IsField e with
        | None -> formula.Evaluate >> ofValue
        | Some steps ->
            fun subject ->
                blaming e.Span (fun () ->
                    match find subject steps with
                    | Some found -> [ for w in oneOrMany word (Envelopes.unquoted found) -> w, false ]
                    | None -> malformed $"the field '{describe steps}' is missing")

    let principals (e: S.Expr) : Subject -> string list =
        words e
        >> List.map (fun (name, isKnown) ->
            if isKnown then
                name
            else
                blaming e.Span (fun () -> dialect.Principal name))

    let single (span: Span) (found: 'a list) : 'a =
        match found with
        | [ only ] -> only
        | _ -> untranslatable span $"expected one value, found {found.Length}"

    /// The branches of an IF and the members of a tuple are typed separately, since they may be different RECORDs.
    let rec records (e: S.Expr) : Subject -> Pairs list =
        match e.Node with
        | S.Nil -> fun _ -> []
        | S.IfThenElse(test, a, b) ->
            let holds, whenTrue, whenFalse =
                dialect.Formula(Some TBool, test), records a, records b

            fun subject ->
                (if isTrue (holds.Evaluate subject) then
                     whenTrue
                 else
                     whenFalse)
                    subject
        | S.Tuple items ->
            let all = List.map records items
            fun subject -> all |> List.collect (fun each -> each subject)
        | _ ->
            let formula = dialect.Formula(None, e)
            let notRecord = "expected a RECORD, as in Vote(term), or NIL"

            if
                formula.Result |> Option.exists (_.IsTRecord >> not)
                || (pathOf language.IsField e).IsSome
            then
                invalid e.Span notRecord

            fun subject ->
                match formula.Evaluate subject with
                | v when v.Kind = Kind.Record -> [ [ "record", PlainJson.quoted v.Text; "value", json v ] ]
                | _ -> untranslatable e.Span notRecord

    let table: Section = joined "records" sections

    let byKind: Map<string, Subject -> Pairs list> =
        Map
            [
                for entry in table.Entries do
                    if entry.Key <> "BY" then
                        entry.Key, records (parse entry)
            ]

    let by: S.Expr =
        match table.TryFind "BY" with
        | Some entry -> parse entry
        | None ->
            {
                Node =
                    S.Index(
                        {
                            Node = S.Identifier "it"
                            Span = table.Heading
                        },
                        {
                            Node = S.StringLiteral "type"
                            Span = table.Heading
                        }
                    )
                Span = table.Heading
            }

    let kindOf: Subject -> string = words by >> single by.Span >> fst

    /// serde writes a variant of an enum as an object with one key.
    let variant (message: JsonElement) : (string * JsonElement) option =
        if
            isKind JsonValueKind.Object message
            && (table.TryFind "BY").IsNone
            && message.GetPropertyCount() = 1
        then
            message.EnumerateObject()
            |> Seq.tryFind (fun p -> p.Name <> "type")
            |> Option.map (fun p -> p.Name, p.Value)
        else
            None

    let ofMessage (subject: Subject) : Pairs list =
        let kind, content =
            match variant (Seq.head subject.Layers) with
            | Some(name, inner) -> name, { subject with Layers = [ inner ] }
            | None -> kindOf subject, subject

        match byKind.TryFind kind with
        | Some build -> build content
        | None ->
            untranslatable
                table.Heading
                $"[records] has no key '{abbreviated 60 kind}'; add it, with \"NIL\" if such a message has no record"

    let valuesOf (entry: Entry) : Step list list = valuesIn language.IsField (parse entry)

    /// The fields of a line that a section's values read.
    let readsOf (section: Section) : Subject -> Step list list =
        let own =
            section.Entries
            |> List.filter (fun entry -> entry.Key <> "WHERE")
            |> List.collect (fun entry ->
                if entry.Key = "message" then
                    valuesIn (fun _ -> true) (parse entry)
                else
                    valuesOf entry)

        if
            [ "message"; "record"; "call" ]
            |> List.exists (section.TryFind >> Option.isSome)
        then
            fun _ -> own
        else
            let kinds =
                Map
                    [
                        for entry in table.Entries -> entry.Key, own @ valuesIn language.IsField by @ valuesOf entry
                    ]

            fun line ->
                if section.Name = "restart" then own
                elif (variant (Seq.head line.Layers)).IsSome then [ [] ]
                else defaultArg (kinds.TryFind(kindOf line)) own

    let statements (section: Section) (peer: string) : Subject -> Pairs list =
        allowKeys [ "WHERE"; peer; "message"; "record" ] section
        let named = parse (required peer section)
        let peers = principals named

        let build =
            match section.TryFind "record" with
            | Some entry -> records (parse entry)
            | None when byKind.IsEmpty ->
                invalid section.Heading $"[{section.Name}] needs the key 'record', or the map a section [records]"
            | None -> ofMessage

        let messages: Subject -> Subject list =
            match section.TryFind "message" with
            | None -> List.singleton
            | Some entry ->
                let steps =
                    pathOf (fun _ -> true) (parse entry)
                    |> Option.defaultWith (fun () -> invalid entry.Span "expected a field, such as rpc.body")

                fun line ->
                    blaming entry.Span (fun () ->
                        match find line steps with
                        | None -> malformed $"the field '{describe steps}' is missing"
                        | Some found when isKind JsonValueKind.Null found ->
                            malformed
                                $"the field '{describe steps}' is null; if such a line has no message, add {describe steps} != NIL to the WHERE"
                        | Some found ->
                            [
                                for message in oneOrMany Envelopes.unquoted (Envelopes.unquoted found) ->
                                    { line with Layers = [ message ] }
                            ])

        fun line ->
            [
                for message in messages line do
                    for record in build message do
                        let found =
                            peers
                                { line with
                                    Layers = Seq.append line.Layers message.Layers
                                }
                            |> List.map PlainJson.quoted

                        (peer,
                         (if peer = "to" then
                              PlainJson.array found
                          else
                              single named.Span found))
                        :: record
            ]

    /// The name and the arguments in the key `call`.
    let called (section: Section) : S.Name * S.Expr list =
        let e = parse (required "call" section)

        match e.Node with
        | S.Call(name, given) -> name, given
        | S.Identifier name -> { Text = name; Span = e.Span }, []
        | S.IfThenElse _ ->
            invalid e.Span $"expected one call; write [[{section.Name}]] for each, with the condition in its WHERE"
        | _ -> invalid e.Span "expected a name and its arguments, as in propose(command)"

    let arguments (name: S.Name) (parameters: Binder list) (given: S.Expr list) : Subject -> string =
        if given.Length <> parameters.Length then
            invalid name.Span $"""expected {name.Text}({String.concat ", " [ for p in parameters -> p.Name ]})"""

        let all =
            List.map2 (fun (p: Binder) e -> dialect.Formula(Some p.Type, e)) parameters given

        fun subject -> PlainJson.array [ for formula in all -> json (formula.Evaluate subject) ]

    /// NODEs may declare one name with different types, so a rule is compiled for each that has it.
    let byNode
        (name: S.Name)
        (kind: string)
        (declared: Node -> (string * 'a) list)
        (compile: 'a -> 'b)
        : Subject -> 'b option =
        let compiled =
            Map
                [
                    for node in nodes do
                        for own, declaration in declared node do
                            if own = name.Text then
                                node.Role, compile declaration
                ]

        if compiled.IsEmpty then
            unknownAt
                name.Span
                "the program"
                kind
                (List.collect declared nodes |> List.map fst |> List.distinct)
                name.Text

        fun subject ->
            subject.Me.Value
            |> Option.bind (nodeAt world)
            |> Option.bind (fun node -> compiled.TryFind node.Role)

    let port (section: Section) (kind: string) (ports: Node -> Port list) : Subject -> Pairs list =
        allowKeys [ "WHERE"; "call" ] section
        let name, given = called section

        let compiled =
            byNode name kind (fun node -> [ for p in ports node -> p.Name, p ]) (fun p ->
                if section.Name = "dropped" then
                    fun _ -> []
                else
                    arguments name p.Parameters given >> fun all -> [ "arguments", all ])

        fun subject ->
            match compiled subject with
            | Some rest -> [ ("name", PlainJson.quoted name.Text) :: rest subject ]
            | None -> untranslatable name.Span $"{subject.Me.Value.Value} has no {kind} {name.Text}"

    let answer (section: Section) : Subject -> Pairs list =
        allowKeys [ "WHERE"; "call"; "value" ] section
        let name, given = called section

        let declared =
            world.Program.TryFindExtern name.Text
            |> Option.defaultWith (fun () ->
                unknownAt
                    name.Span
                    "the program"
                    "EXTERN"
                    (List.map (fun (e: Extern) -> e.Name) world.Program.Externs)
                    name.Text)

        let all = arguments name declared.Parameters given

        let result =
            declared.Result
            |> Option.map (fun t -> dialect.Formula(Some t, parse (required "value" section)))

        fun subject ->
            [
                [
                    "call", PlainJson.quoted name.Text
                    "arguments", all subject
                    for formula in Option.toList result do
                        "value", json (formula.Evaluate subject)
                ]
            ]

    /// Without WHERE, a variable is logged by the lines that have the fields which its evaluation reaches.
    let variable (section: Section) (where: S.Expr option) (concerns: Subject -> bool) (entry: Entry) : Rule =
        let formulas = ResizeArray<Formula>()

        let values = valuesOf entry

        let names =
            List.collect (pathsIn language.IsField) (parse entry :: Option.toList where)

        let own =
            byNode
                {
                    Text = entry.Key
                    Span = entry.KeySpan
                }
                "variable"
                Observables.typesOf
                (fun t ->
                    formulas.Add(dialect.Formula(Some t, parse entry))
                    Seq.last formulas)

        let lacks (subject: Subject) : Step list option =
            (defaultArg (own subject) formulas[0]).Lacks subject

        {
            Field = "state"
            Variable = Some entry.Key
            Title = titleOf section (Some entry.Key)
            At = entry.KeySpan
            Applies = defaultArg (Option.map applies where) (lacks >> Option.isNone)
            Lacks = if where.IsSome then (fun _ -> None) else lacks
            Concerns = concerns
            Reads = fun subject -> if (own subject).IsSome then values else []
            Names = names
            Marks = Marks.ofRule language.IsField where names
            Build =
                fun subject ->
                    [
                        for formula in Option.toList (own subject) -> [ entry.Key, json (formula.Evaluate subject) ]
                    ]
        }

    let rulesOf (section: Section) : Rule list =
        let rule (build: Subject -> Pairs list) : Rule list =
            let where = parse (required "WHERE" section)
            let names = pathsIn language.IsField where

            [
                {
                    Field = section.Name
                    Variable = None
                    Title = titleOf section None
                    At = section.Heading
                    Applies = applies where
                    Concerns = fun _ -> true
                    Lacks = fun _ -> None
                    Build = build
                    Reads = readsOf section
                    Names = names
                    Marks = Marks.ofRule language.IsField (Some where) names
                }
            ]

        match section.Name with
        | "restart" ->
            allowKeys [ "WHERE" ] section
            rule (fun _ -> [ [] ])
        | "received" -> rule (statements section "from")
        | "sent" -> rule (statements section "to")
        | "called"
        | "dropped" -> rule (port section "INPUT" _.Inputs)
        | "outputs" -> rule (port section "OUTPUT" _.Outputs)
        | "answers" -> rule (answer section)
        | "state" ->
            let where = section.TryFind "WHERE" |> Option.map parse

            let keys = section.Entries |> List.filter (fun entry -> entry.Key <> "WHERE")

            let roots =
                keys
                |> List.collect (parse >> pathsIn language.IsField)
                |> List.map (List.truncate 1)
                |> List.distinct

            let concerns (line: Subject) : bool =
                where.IsSome
                || blaming section.Heading (fun () -> List.exists (find line >> Option.isSome) roots)

            List.map (variable section where concerns) keys
        | _ -> []

    member val Rules: Rule list = List.collect rulesOf sections

    member _.HasRecords: bool = not byKind.IsEmpty

    /// The records of a message, by [records].
    member _.Records(message: Subject) : Pairs list = ofMessage message

    /// A line in doubt is kept, since the rules or the reader of plain logs still judge it.
    member _.Filter(entry: Entry) : Subject -> bool =
        condition (parse entry) >> _.IsFalse >> not

    member _.Principal(entry: Entry) : Subject -> string =
        principals (parse entry) >> single entry.Span
