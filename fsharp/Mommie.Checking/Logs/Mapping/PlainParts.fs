/// The parts of a line that a plain log would check. Rules add to them and cannot replace them, so no map makes that check weaker.
module internal Mommie.Checking.Logs.PlainParts

open System.Text.Json
open Mommie.Core.Model.Tree
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas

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

    /// A field in the application's own form is its rule's to read.
    let items (applying: Rules.Rule list) (field: string) (e: JsonElement) : string option =
        let key, names = naming[field]
        let all = oneOrMany id e |> Array.filter (isKind JsonValueKind.Object)

        match
            all |> Array.exists (Envelopes.fieldOf key >> Option.exists (isOneOf names)),
            applying |> List.tryFind (fun rule -> rule.Field = field)
        with
        | true, None -> Some(e.GetRawText())
        | true, Some rule ->
            untranslatable
                rule.At
                $"its field '{field}' is already that of an event, and is checked as it is; leave this line out of the rule, and use [nodes] and [types] for its values"
        | false, None when all.Length > 0 -> unchecked field
        | false, _ -> None

    /// A variable stays, unless its own rule reads it.
    let state (applying: Rules.Rule list) (built: Rules.Pairs) (line: Subject) (e: JsonElement) : string option =
        let isKept (name: string) : bool =
            let isInside (steps: Step list) : bool =
                List.forall2
                    (=)
                    (List.truncate 2 steps)
                    (List.truncate steps.Length [ Step.Key "state"; Step.Key name ])

            if not (List.exists (fst >> (=) name) built) then
                variables.Contains name
            elif applying |> List.exists (fun rule -> List.exists isInside (rule.Reads line)) then
                false
            else
                unchecked $"state.{name}"

        match
            [
                for p in e.EnumerateObject() do
                    if isKept p.Name then
                        p.Name, p.Value.GetRawText()
            ]
        with
        | [] -> None
        | kept -> Some(PlainJson.object kept)

    /// The variables and FUNCTIONs that a `state` may name at some node.
    member _.Variables: Set<string> = variables

    /// The plain fields of a line to which these rules apply. `built` is the state that they give.
    member _.Kept(applying: Rules.Rule list, built: Rules.Pairs, line: Subject) : Rules.Pairs =
        let whole = Seq.head line.Layers

        let isNamed =
            Envelopes.fieldOf "transition" whole |> Option.exists (isOneOf transitions)

        let kept (field: string) (e: JsonElement) : string option =
            match field with
            | "state" when isKind JsonValueKind.Object e -> state applying built line e
            | "restart" when isKind JsonValueKind.True e -> Some "true"
            | "transition"
            | "bindings" when isNamed -> Some(e.GetRawText())
            | _ when naming.ContainsKey field -> items applying field e
            | _ -> None

        [
            for field in OtherLines.eventFields do
                match Envelopes.fieldOf field whole |> Option.bind (Envelopes.unquoted >> kept field) with
                | Some json -> field, json
                | None -> ()
        ]
