/// The records and the peers of messages: the sections [records], [sent] and [received] of a map.
module internal Mommie.Checking.Logs.Messages

open System.Text.Json
open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Semantics.Value
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.MapFile
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas
open Mommie.Checking.Logs.Dialect

module S = Mommie.Core.Syntax.Tree

/// Keys, each with the JSON of its value.
type Pairs = (string * string) list

/// Strings and numbers as they are written, and principals by name. The flag says that the word is a principal's name already.
let private words (dialect: Dialect) (e: S.Expr) : Subject -> (string * bool) list =
    let rec ofValue (v: Value) : (string * bool) list =
        match v.Kind with
        | Kind.Set
        | Kind.Seq -> List.collect ofValue (List.ofArray v.Items)
        | Kind.Int -> [ dialect.Json v, false ]
        | Kind.String
        | Kind.Enum
        | Kind.Atom when v.Items.Length = 0 -> [ v.Text, false ]
        | Kind.Principal -> [ v.Text, true ]
        | _ -> untranslatable e.Span $"expected a string or a number, found {abbreviated 60 (dialect.Json v)}"

    let formula = dialect.Formula(None, e)

    match pathOf dialect.Language.IsField e with
    | None -> formula.Evaluate >> ofValue
    | Some steps ->
        fun subject ->
            blaming e.Span (fun () ->
                match find subject steps with
                | Some found -> [ for w in oneOrMany word (Envelopes.unquoted found) -> w, false ]
                | None -> malformed $"the field '{describe steps}' is missing")

let private principals (dialect: Dialect) (e: S.Expr) : Subject -> string list =
    words dialect e
    >> List.map (fun (name, isKnown) ->
        if isKnown then
            name
        else
            blaming e.Span (fun () -> dialect.Principal name))

let private single (span: Span) (found: 'a list) : 'a =
    match found with
    | [ only ] -> only
    | _ -> untranslatable span $"expected one value, found {found.Length}"

/// The one principal that an entry names.
let principal (dialect: Dialect) (entry: Entry) : Subject -> string =
    principals dialect (parse entry) >> single entry.Span

/// The branches of an IF and the members of a tuple are typed separately, since they may be different RECORDs.
let rec private records (dialect: Dialect) (e: S.Expr) : Subject -> Pairs list =
    match e.Node with
    | S.Nil -> fun _ -> []
    | S.IfThenElse(test, a, b) ->
        let holds, whenTrue, whenFalse =
            dialect.Formula(Some TBool, test), records dialect a, records dialect b

        fun subject ->
            (if isTrue (holds.Evaluate subject) then
                 whenTrue
             else
                 whenFalse)
                subject
    | S.Tuple items ->
        let all = List.map (records dialect) items
        fun subject -> all |> List.collect (fun each -> each subject)
    | _ ->
        let formula = dialect.Formula(None, e)
        let notRecord = "expected a RECORD, as in Vote(term), or NIL"

        if
            formula.Result |> Option.exists (_.IsTRecord >> not)
            || (pathOf dialect.Language.IsField e).IsSome
        then
            invalid e.Span notRecord

        fun subject ->
            match formula.Evaluate subject with
            | v when v.Kind = Kind.Record -> [ [ "record", PlainJson.quoted v.Text; "value", dialect.Json v ] ]
            | _ -> untranslatable e.Span notRecord

/// The section [records]. Its constructor raises `UnusableException`.
[<Sealed>]
type RecordTable(dialect: Dialect, sections: Section list) =
    let table: Section = joined "records" sections

    let byKind: Map<string, Subject -> Pairs list> =
        Map
            [
                for entry in table.Entries do
                    if entry.Key <> "BY" then
                        entry.Key, records dialect (parse entry)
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

    let kindOf: Subject -> string = words dialect by >> single by.Span >> fst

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

    member _.IsEmpty: bool = byKind.IsEmpty

    /// The records of a message.
    member _.Records(subject: Subject) : Pairs list =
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

    /// The fields of a line that its kind of message reads, after those of `own`.
    member _.Reads(own: Step list list) : Subject -> Step list list =
        let valuesOf: S.Expr -> Step list list = valuesIn dialect.Language.IsField

        let kinds =
            Map
                [
                    for entry in table.Entries -> entry.Key, own @ valuesOf by @ valuesOf (parse entry)
                ]

        fun line ->
            if (variant (Seq.head line.Layers)).IsSome then
                [ [] ]
            else
                defaultArg (kinds.TryFind(kindOf line)) own

/// The items of a [sent] or a [received], in which `peer` is the key for the other end.
let statements (dialect: Dialect) (table: RecordTable) (section: Section) (peer: string) : Subject -> Pairs list =
    allowKeys [ "WHERE"; peer; "message"; "record" ] section
    let named = parse (required peer section)
    let peers = principals dialect named

    let build =
        match section.TryFind "record" with
        | Some entry -> records dialect (parse entry)
        | None when table.IsEmpty ->
            invalid section.Heading $"[{section.Name}] needs the key 'record', or the map a section [records]"
        | None -> table.Records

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
