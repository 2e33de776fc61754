/// Translates the lines of a map without rules. They are plain events already, apart from how they write nodes and values.
module internal Mommie.Checking.Logs.Renaming

open System.Text.Json
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.Dialect

/// What it does not know stays as it is, so that the reader of plain logs refuses or ignores it. Raises `MalformedException`.
[<Sealed>]
type Renamer(world: World, dialect: Dialect) =
    let typed (t: Type) (e: JsonElement) : string =
        dialect.Json(dialect.Decode(false, t, e))

    let verbatim (e: JsonElement) : string = e.GetRawText()

    /// Translates an object, or each of an array's, field by field.
    let rec objects (translate: JsonElement -> string -> JsonElement -> string) (given: JsonElement) : string =
        let e = Envelopes.unquoted given

        match e.ValueKind with
        | JsonValueKind.Array -> PlainJson.array (oneOrMany (objects translate) e)
        | JsonValueKind.Object ->
            PlainJson.object
                [
                    for p in e.EnumerateObject() ->
                        p.Name, within (fun () -> "." + p.Name) (fun () -> translate e p.Name p.Value)
                ]
        | _ -> verbatim e

    let principals (e: JsonElement) : string =
        let one (name: JsonElement) : string =
            PlainJson.quoted (
                if word name = "ANYONE" then
                    "ANYONE"
                else
                    dialect.Principal(word name)
            )

        match Envelopes.unquoted e with
        | all when isKind JsonValueKind.Array all -> PlainJson.array (oneOrMany one all)
        | _ when isKind JsonValueKind.Null e -> verbatim e
        | _ -> one e

    let byName (declared: (string * Type) list) (e: JsonElement) : string =
        match Envelopes.unquoted e with
        | all when isKind JsonValueKind.Array all && all.GetArrayLength() = declared.Length ->
            PlainJson.array (Seq.map2 typed (List.map snd declared) (all.EnumerateArray()))
        | _ ->
            e
            |> objects (fun _ name v ->
                match List.tryFind (fst >> (=) name) declared with
                | Some(_, t) -> typed t v
                | None -> verbatim v)

    let signature (binders: Binder list) : (string * Type) list = [ for b in binders -> b.Name, b.Type ]

    let nameIn (key: string) (e: JsonElement) : string = defaultArg (tryField key text e) ""

    let statement (whole: JsonElement) (key: string) (e: JsonElement) : string =
        match key with
        | "from"
        | "to"
        | "auditors" -> principals e
        | "value" when
            world.Records.ContainsKey(nameIn "record" whole)
            && not (isKind JsonValueKind.Null e)
            ->
            typed (TRecord(nameIn "record" whole)) e
        | _ -> verbatim e

    let call (ports: Port list) (whole: JsonElement) (key: string) (e: JsonElement) : string =
        match ports |> List.tryFind (fun p -> p.Name = nameIn "name" whole) with
        | Some p when key = "arguments" -> byName (signature p.Parameters) e
        | _ -> verbatim e

    let answer (whole: JsonElement) (key: string) (e: JsonElement) : string =
        match key, Events.answerTypes world (nameIn "call" whole) with
        | "arguments", Some(parameters, _) -> byName (signature parameters) e
        | "value", Some(_, Some result) -> typed result e
        | _ -> verbatim e

    member _.State(node: Node, e: JsonElement) : string = byName (Observables.typesOf node) e

    /// `me` replaces the event's own `node`.
    member this.Event(me: string, e: JsonElement) : string =
        let translate (key: string) (v: JsonElement) : string =
            match key, dialect.NodeAt me with
            | ("received" | "sent"), _ -> objects statement v
            | "answers", _ -> objects answer v
            | ("called" | "dropped"), Some node -> objects (call node.Inputs) v
            | "outputs", Some node -> objects (call node.Outputs) v
            | "state", Some node -> this.State(node, v)
            | "bindings", Some node ->
                let named =
                    node.Transitions |> List.filter (fun t -> t.Name = nameIn "transition" e)

                byName (signature (List.collect Events.triggerBinders named)) v
            | _ -> verbatim v

        PlainJson.object
            [
                "node", PlainJson.quoted me
                for p in e.EnumerateObject() do
                    if p.Name <> "node" then
                        p.Name, within (fun () -> "." + p.Name) (fun () -> translate p.Name p.Value)
            ]

    member _.Header(e: JsonElement) : string =
        e
        |> objects (fun _ key v ->
            match key with
            | "node"
            | "nodes"
            | "byzantine" -> principals v
            | "answers" -> objects answer v
            | _ -> verbatim v)
