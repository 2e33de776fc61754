/// What the rules leave of a line. It is judged as in a plain log, so no map makes that check weaker.
module internal Mommie.Checking.Logs.PlainParts

open System.Text.Json
open Mommie.Core.Model.Tree
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas

/// The fields that these rules have used up: those that their values read, and the scalars by which they select the line. A variable is
/// not checked by being tested.
let consumed (variables: Set<string>) (applying: Rules.Rule list) (line: Subject) : Step list list =
    let selects (steps: Step list) : bool =
        match List.tryLast steps, find line steps |> Option.map (Envelopes.unquoted >> _.ValueKind) with
        | Some(Step.Key name), _ when variables.Contains name -> false
        | _, Some(JsonValueKind.Object | JsonValueKind.Array) -> false
        | _ -> not steps.IsEmpty

    applying
    |> List.collect (fun rule -> rule.Reads line @ List.filter selects rule.Names)

/// Whether the value of one of these rules reads the field, or a part of it.
let isReadBy (rules: Rules.Rule list) (line: Subject) (steps: Step list) : bool =
    rules |> List.exists (fun rule -> List.exists (overlap steps) (rule.Reads line))

type Remainder =
    {
        /// the fields of an event
        Plain: Messages.Pairs
        /// the other fields, by their paths
        Other: Messages.Pairs
        /// the application's own values in fields that an event has too, under names that none has
        Homonyms: Messages.Pairs
    }

/// Its members raise `UntranslatableException` and `MalformedException`. `start` is the place in the map for an error without a rule.
[<Sealed>]
type Finder(program: Program, start: Mommie.Core.Text.Span) =
    let namesAt (names: Node -> string list) : Set<string> = set (List.collect names program.Nodes)
    let records: Set<string> = set [ for r in program.Records -> r.Name ]
    let inputs: Set<string> = namesAt (_.Inputs >> List.map _.Name)
    let variables: Set<string> = namesAt (Observables.typesOf >> List.map fst)

    let transitions: Set<string> =
        (namesAt (_.Transitions >> List.map _.Name)).Add "INIT"

    /// By field of an event: the key with which its objects name a part of the program, and those names.
    let naming: Map<string, string * Set<string>> =
        Map
            [
                "received", ("record", records)
                "sent", ("record", records)
                "called", ("name", inputs)
                "dropped", ("name", inputs)
                "outputs", ("name", namesAt (_.Outputs >> List.map _.Name))
                "answers", ("call", set [ for e in program.Externs -> e.Name ])
            ]

    let isOneOf (names: Set<string>) (e: JsonElement) : bool =
        isKind JsonValueKind.String e && names.Contains(text e)

    let unchecked (path: string) : 'a =
        untranslatable start $"no rule that applies reads the field '{path}', so it would go unchecked"

    /// A misspelt name is kept too, so that the reader refuses it.
    let resembles (names: Set<string>) (name: string) : bool =
        names.Contains name
        || (Mommie.Core.Typing.Suggest.nearest (List.ofSeq names) name).IsSome

    /// A field in the application's own form is its rule's to read.
    let isPlainItems (applying: Rules.Rule list) (line: Subject) (field: string) (e: JsonElement) : bool =
        let key, names = naming[field]
        let all = oneOrMany id e |> Array.filter (isKind JsonValueKind.Object)
        let own = applying |> List.filter (fun rule -> rule.Field = field)

        match all |> Array.exists (Envelopes.fieldOf key >> Option.exists (isOneOf names)), own with
        | true, [] -> true
        | true, rule :: _ ->
            untranslatable
                rule.At
                $"its field '{field}' is already that of an event, and is checked as it is; leave this line out of the rule, and use [nodes] and [types] for its values"
        | false, _ when all.Length > 0 && not (isReadBy own line [ Step.Key field ]) -> unchecked field
        | false, _ -> false

    /// A variable stays, unless its own rule reads it. If any rule reads from `state`, its other keys are the application's.
    let isPlainVariable (applying: Rules.Rule list) (built: Messages.Pairs) (line: Subject) (name: string) : bool =
        let own = applying |> List.filter (fun rule -> rule.Variable = Some name)

        if not (List.exists (fst >> (=) name) built) then
            variables.Contains name
            || not (isReadBy applying line [ Step.Key "state" ]) && resembles variables name
        elif isReadBy own line [ Step.Key "state"; Step.Key name ] then
            false
        else
            unchecked $"state.{name}"

    /// The variables and FUNCTIONs that a `state` may name at some node.
    member _.Variables: Set<string> = variables

    /// What these rules leave of a line's object. `built` is the state that they give, and `used` has the fields that [log] reads.
    member _.Remainder
        (applying: Rules.Rule list, built: Messages.Pairs, used: Step list list, line: Subject, whole: JsonElement)
        : Remainder =
        let isNamed =
            Envelopes.fieldOf "transition" whole
            |> Option.exists (fun e ->
                isOneOf transitions e
                || isKind JsonValueKind.String e
                   && not (isReadBy applying line [ Step.Key "transition" ])
                   && resembles transitions (text e))

        let plain (field: string) (e: JsonElement) : (string * Step list list) option =
            let isPlain =
                match field with
                | "restart" -> isKind JsonValueKind.True e
                | "transition"
                | "bindings" -> isNamed
                | _ -> naming.ContainsKey field && isPlainItems applying line field e

            if field = "state" && isKind JsonValueKind.Object e then
                match
                    [
                        for p in e.EnumerateObject() do
                            if isPlainVariable applying built line p.Name then
                                p.Name, p.Value.GetRawText()
                    ]
                with
                | [] -> None
                | kept -> Some(PlainJson.object kept, [ for name, _ in kept -> [ Step.Key field; Step.Key name ] ])
            elif isPlain then
                Some(e.GetRawText(), [ [ Step.Key field ] ])
            else
                None

        let kept =
            [
                for field in OtherLines.eventFields do
                    match Envelopes.fieldOf field whole |> Option.bind (Envelopes.unquoted >> plain field) with
                    | Some(json, paths) -> (field, json), paths
                    | None -> ()
            ]

        let homonyms, other =
            unreadParts (used @ consumed variables applying line @ List.collect snd kept) whole
            |> List.partition (fun (steps, _) -> List.contains (describe [ steps.Head ]) OtherLines.eventFields)

        // Nothing compares these values, so bytes that are not UTF-8 do no harm in them.
        let named (start: string) (steps: Step list, e: JsonElement) : string * string =
            let harmless (s: string) : string = s.Replace('\uFFFD', '?')
            harmless (start + describe steps), harmless (e.GetRawText())

        {
            Plain = List.map fst kept
            Other = List.map (named "") other
            Homonyms = List.map (named "it.") homonyms
        }
