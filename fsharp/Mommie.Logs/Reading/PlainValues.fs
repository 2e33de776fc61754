/// Decodes plain JSON by the program's types (docs/implementations.md, Values).
module internal Mommie.Checking.Logs.PlainValues

open System
open System.Globalization
open System.Text.Json
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World

/// What is wrong with a line, and the path of the JSON field where it is.
exception MalformedException of path: string * message: string

let malformed (message: string) : 'a = raise (MalformedException("", message))

/// Runs `read` on a field or an element, which errors then name.
let inline within ([<InlineIfLambda>] step: unit -> string) ([<InlineIfLambda>] read: unit -> 'a) : 'a =
    try
        read ()
    with MalformedException(path, message) ->
        raise (MalformedException(step () + path, message))

let abbreviated (most: int) (text: string) : string =
    if text.Length > most then text[.. most - 2] + "…" else text

let expected (what: string) (e: JsonElement) : 'a =
    malformed $"expected {what}, found {abbreviated 60 (e.GetRawText())}"

/// The error for a name that is not among the known ones.
let unknown (owner: string) (kind: string) (known: string seq) (name: string) : 'a =
    let advice =
        match Mommie.Core.Typing.Suggest.nearest known name with
        | Some meant -> $"did you mean '{meant}'?"
        | None when Seq.isEmpty known -> "it has none"
        | None -> "it has " + String.Join(", ", known)

    malformed $"{owner} has no {kind} '{abbreviated 60 name}'; {advice}"

let isKind (kind: JsonValueKind) (e: JsonElement) : bool = e.ValueKind = kind

let text (e: JsonElement) : string =
    if isKind JsonValueKind.String e then
        string (e.GetString())
    else
        expected "a string" e

/// The field, unless it is missing or null.
let tryField (name: string) (read: JsonElement -> 'a) (e: JsonElement) : 'a option =
    if not (isKind JsonValueKind.Object e) then
        expected "an object" e

    match e.TryGetProperty name with
    | true, value when not (isKind JsonValueKind.Null value) ->
        Some(within (fun () -> "." + name) (fun () -> read value))
    | _ -> None

let field (name: string) (read: JsonElement -> 'a) (e: JsonElement) : 'a =
    tryField name read e
    |> Option.defaultWith (fun () -> malformed $"the field '{name}' is missing")

let truth (e: JsonElement) : bool =
    match e.ValueKind with
    | JsonValueKind.True -> true
    | JsonValueKind.False -> false
    | _ -> expected "true or false" e

let private elements (read: int -> JsonElement -> 'a) (e: JsonElement) : 'a[] =
    let items = Array.zeroCreate (e.GetArrayLength())
    let mutable count = 0

    for item in e.EnumerateArray() do
        let i = count
        items[i] <- within (fun () -> $"[{i}]") (fun () -> read i item)
        count <- count + 1

    items

/// The elements of an array, or a single item that stands for one.
let oneOrMany (read: JsonElement -> 'a) (e: JsonElement) : 'a[] =
    if isKind JsonValueKind.Array e then
        elements (fun _ -> read) e
    else
        [| read e |]

/// The members of an object. A repeated key is refused, since readers disagree on which value counts.
let properties (read: string -> JsonElement -> 'a) (e: JsonElement) : 'a list =
    if not (isKind JsonValueKind.Object e) then
        expected "an object" e

    let seen = Collections.Generic.HashSet<string>()

    [
        for p in e.EnumerateObject() do
            let name = p.Name

            if not (seen.Add name) then
                malformed $"the key '{abbreviated 60 name}' occurs twice"

            within (fun () -> "." + abbreviated 60 name) (fun () -> read name p.Value)
    ]

let private integer (digits: string) : Value option =
    let styles =
        NumberStyles.AllowLeadingSign
        ||| NumberStyles.AllowDecimalPoint
        ||| NumberStyles.AllowExponent

    match Int64.TryParse(digits, styles, CultureInfo.InvariantCulture) with
    | true, n -> Some(ofInt n)
    | _ -> None

/// The same text for equal JSON values, whatever the order of their keys.
let rec private canonical (e: JsonElement) : string =
    let quoted (s: string) : string =
        "\"" + s.Replace("\\", "\\\\").Replace("\"", "\\\"") + "\""

    match e.ValueKind with
    | JsonValueKind.String -> quoted (text e)
    | JsonValueKind.Array -> "[" + String.Join(",", elements (fun _ -> canonical) e) + "]"
    | JsonValueKind.Object ->
        "{"
        + String.Join(",", List.sort (properties (fun k v -> quoted k + ":" + canonical v) e))
        + "}"
    | JsonValueKind.Number ->
        integer (e.GetRawText())
        |> Option.fold (fun _ n -> string n.Number) (e.GetRawText())
    | _ -> e.GetRawText()

let principal (world: World) (name: string) : Value =
    match world.ByName.TryGetValue name with
    | true, p -> p
    | _ -> unknown $"MODEL {world.Model.Name}" "principal" world.ByName.Keys name

/// The same, if it has the role that the type asks for.
let principalAs (world: World) (t: Type) (name: string) : Value =
    let p = principal world name

    match t with
    | TRole role when not (world.Roles.TryFind role |> Option.exists (fun members -> contains members p)) ->
        malformed $"{name} is not a {role}"
    | _ -> p

let private caseOf (t: Type) (label: string) : int * Binder list =
    let cases = Mommie.Core.Model.Cases.all t

    match cases |> List.tryFindIndex (fun case -> case.Label = label) with
    | Some place ->
        place,
        [
            for name, held in cases[place].Payload -> Mommie.Core.Model.Build.named name held
        ]
    | None -> unknown $"ENUM {show t}" "case" (cases |> List.map _.Label) label

/// A value that is written as a string, as every key of an object is. None if the type has no such values.
let private ofText (world: World) (t: Type) (s: string) : Value option =
    match t with
    | TString -> Some(ofString s)
    | TInt -> integer s
    | TBool -> Map.tryFind s (Map [ "true", yes; "false", no ])
    | TPrincipal
    | TRole _ -> Some(principalAs world t s)
    | TEnum name ->
        world.Enums[name]
        |> Array.tryFind (fun m -> m.Text = s)
        |> Option.orElseWith (fun () ->
            unknown $"ENUM {name}" "member" (Seq.map (fun (m: Value) -> m.Text) world.Enums[name]) s)
    | TSum _ ->
        match caseOf t s with
        | place, [] -> Some(ofCase place s [||])
        | _, first :: _ -> malformed $"the case {s} has fields; write {{\"{s}\": {{\"{first.Name}\": ...}}}}"
    | TOpaque name -> Some(TraceText.opaque world name s)
    | TDigest _ -> Some(unknownDigest ("#" + s))
    | TRecord _
    | TPart _
    | TSet _
    | TSeq _
    | TOption _
    | TMap _
    | TTuple _
    | TBottom -> None

/// How a value of the type is written, for messages.
let private form (t: Type) : string =
    match t with
    | TBool -> "true or false"
    | TInt -> "a 64-bit integer"
    | TString -> "a string"
    | TPrincipal
    | TRole _
    | TEnum _ -> $"the name of a {show t} as a string"
    | TSum _ -> $"the name of a case of {show t}, or an object whose only key is that name, or whose field 'type' is"
    | TOpaque _
    | TBottom -> $"a value of type {show t}"
    | TRecord _
    | TPart _ -> $"an object for {show t}"
    | TSet _
    | TSeq _ -> $"an array for {show t}"
    | TTuple items -> $"an array of {items.Length} elements for {show t}"
    | TOption _ -> $"null or an array of one element for {show t}"
    | TMap _ -> $"an object or an array of [key, value] pairs for {show t}"
    | TDigest _ -> $"a hash as a string, or an object with the field 'of', for {show t}"

/// Decodes the values that an implementation writes in its own way, and declines the others.
type Custom = Type -> JsonElement -> Value option

let rec valueBy (custom: Custom option) (world: World) (t: Type) (e: JsonElement) : Value =
    match custom |> Option.bind (fun decode -> decode t e) with
    | Some decoded -> decoded
    | None -> standard custom world t e

and private standard (custom: Custom option) (world: World) (t: Type) (e: JsonElement) : Value =
    let mismatch () : Value = expected (form t) e
    let value (inner: Type) (part: JsonElement) : Value = valueBy custom world inner part

    match t, e.ValueKind with
    | TOption _, JsonValueKind.Null -> nil
    | TOption(TOption _ as inner), JsonValueKind.Array when e.GetArrayLength() = 1 -> some (value inner e[0])
    | TOption(TOption _), _ -> mismatch ()
    | TOption inner, _ -> some (value inner e)
    | TBool, _ -> ofBool (truth e)
    | TInt, JsonValueKind.Number ->
        match e.TryGetInt64() with
        | true, n -> ofInt n
        | _ -> integer (e.GetRawText()) |> Option.defaultWith mismatch
    | _, JsonValueKind.String -> ofText world t (text e) |> Option.defaultWith mismatch
    | TOpaque name, _ -> TraceText.opaque world name (canonical e)
    | TRecord name, JsonValueKind.Object ->
        record name (named custom world name "field" world.Records[name].Fields (e.EnumerateObject()))
    | TSum _, JsonValueKind.Object ->
        let case (label: string) (given: JsonProperty seq) : Value =
            let place, fields = caseOf t label
            ofCase place label (named custom world label "field" fields given)

        match List.ofSeq (e.EnumerateObject()) with
        | [ only ] when isKind JsonValueKind.Object only.Value ->
            within (fun () -> "." + abbreviated 60 only.Name) (fun () -> case only.Name (only.Value.EnumerateObject()))
        | [ only ] when not (only.NameEquals "type") ->
            within (fun () -> "." + abbreviated 60 only.Name) (fun () ->
                expected "an object with the case's fields by name" only.Value)
        | all ->
            match all |> List.partition _.NameEquals("type") with
            | [ tag ], rest -> case (text tag.Value) rest
            | _ -> mismatch ()
    | TPart(name, kept), JsonValueKind.Object ->
        let fields =
            world.Records[name].Fields |> List.filter (fun f -> List.contains f.Name kept)

        TraceText.partOf
            world.Records[name]
            (Map(
                Seq.zip
                    (List.map (fun (f: Binder) -> f.Name) fields)
                    (named custom world name "field" fields (e.EnumerateObject()))
            ))
    | TSet item, JsonValueKind.Array -> set (elements (fun _ -> value item) e)
    | TSeq item, JsonValueKind.Array -> ofSeq (elements (fun _ -> value item) e)
    | TTuple items, JsonValueKind.Array when e.GetArrayLength() = items.Length ->
        tuple (elements (fun i -> value items[i]) e)
    | TMap(key, item), JsonValueKind.Object ->
        let keyOf (s: string) : Value =
            custom
            |> Option.bind (fun decode -> decode key (JsonElement.Parse $"\"{JsonEncodedText.Encode s}\""))
            |> Option.orElseWith (fun () -> ofText world key s)
            |> Option.defaultWith (fun () ->
                malformed $"this key is not a {show key}; a map can also be an array of [key, value] pairs")

        ofPairs world (properties (fun k v -> keyOf k, value item v) e)
    | TMap(key, item), JsonValueKind.Array ->
        ofPairs
            world
            [
                for pair in elements (fun _ -> value (TTuple [ key; item ])) e -> pair.Items[0], pair.Items[1]
            ]
    // Go writes an empty slice or map as null.
    | TSet _, JsonValueKind.Null -> emptySet
    | TSeq _, JsonValueKind.Null -> emptySeq
    | TMap _, JsonValueKind.Null -> emptyMap
    | TDigest hashed, JsonValueKind.Object -> world.Hashes.Digest(hashed, field "of" (value hashed) e)
    | _ -> mismatch ()

and private ofPairs (world: World) (given: (Value * Value) list) : Value =
    let result = map given

    if result.Items.Length < 2 * given.Length then
        let key, _ = given |> List.countBy fst |> List.maxBy snd
        malformed $"the map has the key {Show.value world.Program key} twice"

    result

/// The values of a record's fields or a call's parameters, from an object that names each of them once.
and private named
    (custom: Custom option)
    (world: World)
    (owner: string)
    (kind: string)
    (declared: Binder list)
    (given: JsonProperty seq)
    : Value[] =
    let values: Value[] = Array.zeroCreate declared.Length

    for p in given do
        match declared |> List.tryFindIndex (fun b -> p.NameEquals b.Name) with
        | None -> unknown owner kind (declared |> List.map _.Name) p.Name
        | Some i when not (isAbsent values[i]) -> malformed $"the key '{p.Name}' occurs twice"
        | Some i ->
            values[i] <- within (fun () -> "." + p.Name) (fun () -> valueBy custom world declared[i].Type p.Value)

    match Array.tryFindIndex isAbsent values with
    | Some i ->
        malformed $"the {kind} '{declared[i].Name}' of {owner} is missing; write it even if it is zero, false or null"
    | None -> values

let value (world: World) (t: Type) (e: JsonElement) : Value = valueBy None world t e

/// The field `name` of `e`, with a record's fields or a call's arguments. It may be left out if there are none.
let arguments
    (world: World)
    (name: string)
    (owner: string)
    (kind: string)
    (declared: Binder list)
    (e: JsonElement)
    : Value[] =
    let read (given: JsonElement) : Value[] =
        match given.ValueKind with
        | JsonValueKind.Object -> named None world owner kind declared (given.EnumerateObject())
        | JsonValueKind.Array when name = "arguments" && given.GetArrayLength() = declared.Length ->
            elements (fun i -> value world declared[i].Type) given
        | _ ->
            expected
                $"""an object with the {kind}s of {owner}({String.Join(", ", declared |> List.map _.Name)})"""
                given

    if declared.IsEmpty then
        tryField name read e |> Option.defaultValue [||]
    else
        field name read e
