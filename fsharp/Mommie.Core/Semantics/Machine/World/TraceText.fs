/// Reads the values of a trace by the program's types: tagged ones, and the text that `Show.value` and the runtime's `Show.Text` write.
module Mommie.Core.Semantics.TraceText

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.TraceValue
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World

exception private Unreadable of string

/// The value of an opaque type that has this name. It is the MODEL's, if that lists one.
let opaque (world: World) (typeName: string) (name: string) : Value =
    Map.tryFind typeName world.Carriers
    |> Option.bind (Array.tryFind (fun v -> v.Text = name))
    |> Option.defaultWith (fun () -> atom -2L name)

/// The univalent part of a record, from the values of the fields that it keeps.
let partOf (record: Record) (values: Map<string, Value>) : Value =
    let mask =
        record.Fields
        |> List.mapi (fun i f -> if values.ContainsKey f.Name then 1L <<< i else 0L)
        |> List.sum

    part record.Name mask [| for f in record.Fields -> values.TryFind f.Name |> Option.defaultValue nil |]

/// Reads one text from its beginning. Opaque values are names, or answers of EXTERNs with the calls before them.
[<Sealed>]
type private Reader(world: World, text: string) =
    let mutable at = 0

    let fail (what: string) : 'a =
        raise (Unreadable $"expected {what} at '{text.Substring at}' of '{text}'")

    let next (part: string) =
        System.String.CompareOrdinal(text, at, part, 0, part.Length) = 0

    let taken (part: string) =
        let found = next part

        if found then
            at <- at + part.Length

        found

    let need part =
        if not (taken part) then
            fail $"'{part}'"

    let word () =
        let start = at

        while at < text.Length && not (" ,:()[]{}".Contains text[at]) do
            at <- at + 1

        if at = start then
            fail "a name"

        text.Substring(start, at - start)

    // Items up to the closing bracket; the opening one is read.
    let items (close: string) (item: int -> 'a) : 'a list =
        let rec more i before =
            let all = item i :: before
            if taken ", " then more (i + 1) all else List.rev all

        if taken close then
            []
        else
            let all = more 0 []
            need close
            all

    // One item for each type.
    let each (close: string) (types: Type list) (item: Type -> Value) : Value[] =
        let read =
            items close (fun i ->
                match List.tryItem i types with
                | Some t -> item t
                | None -> fail $"'{close}'")

        if read.Length < types.Length then
            fail $"{types.Length} values"

        Array.ofList read

    // The text does not escape quotes, so a string ends at the first one that syntax can follow.
    let rec closingQuote (from: int) : int =
        match text.IndexOf('"', from) with
        | -1 -> -1
        | i when i + 1 = text.Length || ")}]".Contains text[i + 1] -> i
        | i when List.contains text[i + 1 .. i + 2] [ ", "; ": "; " }" ] -> i
        | i -> closingQuote (i + 1)

    let parameters (e: Extern) = e.Parameters |> List.map _.Type

    member _.IsAtEnd = at = text.Length

    member this.Value(t: Type) : Value =
        let parts close types = each close types this.Value

        match t with
        | TBool ->
            if taken "TRUE" then yes
            elif taken "FALSE" then no
            else fail "a Bool"
        | TInt ->
            match System.Int64.TryParse(word ()) with
            | true, i -> ofInt i
            | _ -> fail "an Int"
        | TString ->
            need "\""

            match closingQuote at with
            | -1 -> fail "the end of a string"
            | stop ->
                let s = text.Substring(at, stop - at)
                at <- stop + 1
                ofString s
        | TPrincipal
        | TRole _ ->
            match world.ByName.TryGetValue(word ()) with
            | true, p -> p
            | _ -> fail "a principal of the MODEL before"
        | TEnum e ->
            let name = word ()

            match world.Enums[e] |> Array.tryFind (fun m -> m.Text = name) with
            | Some m -> m
            | None -> fail $"a member of {e} before"
        | TSum(name, cases) ->
            let label = word ()

            match cases |> List.tryFindIndex (fun case -> case.Label = label) with
            | Some place when cases[place].Payload.IsEmpty -> ofCase place label [||]
            | Some place ->
                need "("
                ofCase place label (parts ")" cases[place].Types)
            | None -> fail $"a case of {name} before"
        | TRecord r ->
            need (r + "(")
            record r (parts ")" (world.Records[r].Fields |> List.map _.Type))
        | TPart(r, fields) -> this.Part(r, fields)
        | TOpaque o -> this.Opaque o
        | TSet x ->
            need "{"
            set (items "}" (fun _ -> this.Value x))
        | TSeq x ->
            need "SEQ{"
            ofSeq (items "}" (fun _ -> this.Value x) |> Array.ofList)
        | TMap(k, v) ->
            need "MAP{"

            items "}" (fun _ ->
                let key = this.Value k
                need ": "
                key, this.Value v)
            |> map
        | TOption x ->
            if taken "NIL" then
                nil
            else
                need "SOME("
                let v = this.Value x
                need ")"
                some v
        | TDigest named ->
            need "DIGEST("

            if taken (junkDigest.Text + ")") then
                junkDigest
            elif next "#" then
                let hash = unknownDigest (word ())
                need ")"
                hash
            else
                let v = this.Value named
                need ")"
                world.Hashes.Digest(named, v)
        | TTuple ts ->
            need "("
            tuple (parts ")" ts)
        | TBottom -> fail "nothing"

    /// `Reply { m = a }`, or `Reply(a)` with the kept fields alone.
    member private this.Part(r: string, kept: string list) : Value =
        let all = world.Records[r].Fields
        let fields = all |> List.filter (fun f -> List.contains f.Name kept)
        need r
        let named = taken " { "

        if not named then
            need "("

        let values =
            items (if named then " }" else ")") (fun i ->
                match List.tryItem i fields with
                | Some f ->
                    if named then
                        need (f.Name + " = ")

                    f.Name, this.Value f.Type
                | None -> fail "the end of the record")

        if values.Length < fields.Length then
            fail $"{fields.Length} fields"

        partOf world.Records[r] (Map.ofList values)

    member private this.Opaque(o: string) : Value =
        let name = word ()
        let externs = world.Program.Externs |> List.filter (fun e -> e.Name = name)

        match externs with
        | e :: _ when taken "(" ->
            let arguments = each ")" (parameters e) this.Value

            let history =
                if taken " after [" then
                    items "]" (fun _ -> this.Call())
                else
                    []

            term
                name
                (if e.Kind = Mommie.Core.Syntax.Tree.ExternKind.Pure then
                     None
                 else
                     Some(ofSeq (Array.ofList history)))
                arguments
        | _ -> opaque world o name

    member private this.Call() : Value =
        let name = word ()
        need "("

        match world.Program.TryFindExtern name with
        | Some e -> tuple (Array.append [| ofString name |] (each ")" (parameters e) this.Value))
        | None -> fail "a call of an EXTERN"

/// The value of a type that a text writes; the error says what was expected where.
let read (world: World) (t: Type) (text: string) : Result<Value, string> =
    try
        let reader = Reader(world, text)
        let value = reader.Value t

        if reader.IsAtEnd then
            Ok value
        else
            Error $"'{text}' has extra text after a value of type {Mommie.Core.Model.Types.show t}"
    with Unreadable message ->
        Error message

/// As `decode`, with the caller's opaque values, by type and name.
let decodeWith (opaque: string -> string -> Value) (world: World) (t: Type) (d: Datum) : Result<Value, string> =
    // A name may be any text, but nodes write the result of an EXTERN as one too.
    let isCall (name: string) : bool =
        world.Program.Externs
        |> List.exists (fun e -> name.StartsWith(e.Name + "(", System.StringComparison.Ordinal))

    let rec value (t: Type) (d: Datum) : Value =
        match t, d with
        | TString, Datum.String s -> ofString s
        | TRecord r, Datum.Record(name, given) when name = r ->
            record r [| for _, v in fields r (fun _ -> true) given -> v |]
        | TSum(_, cases), Datum.Record(label, given) when cases |> List.exists (fun case -> case.Label = label) ->
            let place = Mommie.Core.Model.Cases.place t label
            ofCase place label [| for _, v in byName label cases[place].Payload given -> v |]
        | TPart(r, kept), (Datum.Part(name, given) | Datum.Record(name, given)) when name = r ->
            partOf world.Records[r] (Map(fields r (fun f -> List.contains f kept) given))
        | TSet item, Datum.Set items -> set (List.map (value item) items)
        | TSeq item, Datum.Seq items -> ofSeq [| for x in items -> value item x |]
        | TMap(key, item), Datum.Map pairs -> map [ for k, x in pairs -> value key k, value item x ]
        | TOption item, Datum.Some x -> some (value item x)
        | TTuple types, Datum.Tuple items when types.Length = items.Length -> tuple (each types items)
        | TDigest named, Datum.Answer("DIGEST", None, [ x ]) when not x.IsText ->
            world.Hashes.Digest(named, value named x)
        | TOpaque o, Datum.Name(NameKind.Opaque, name) when not (isCall name) -> opaque o name
        | TOpaque _, Datum.Answer(name, after, arguments) ->
            let e, given = call name arguments

            let history =
                match after with
                | Some(Datum.Calls calls) -> [| for f, xs in calls -> tuple [| ofString f; yield! snd (call f xs) |] |]
                | _ -> [||]

            term name (if e.Kind.IsPure then None else Some(ofSeq history)) given
        | _ -> read world t (show d) |> Result.defaultWith (Unreadable >> raise)

    and each (types: Type list) (items: Datum list) : Value[] =
        Array.ofList (List.map2 value types items)

    and call (name: string) (arguments: Datum list) : Extern * Value[] =
        match
            world.Program.Externs
            |> List.tryFind (fun e -> e.Name = name && e.Parameters.Length = arguments.Length)
        with
        | Some e -> e, each [ for p in e.Parameters -> p.Type ] arguments
        | None -> raise (Unreadable $"the program has no EXTERN {name} with {arguments.Length} arguments")

    and fields (r: string) (isKept: string -> bool) (given: (string * Datum) list) : (string * Value) list =
        byName
            r
            [
                for f in world.Records[r].Fields do
                    if isKept f.Name then
                        f.Name, f.Type
            ]
            given

    and byName (r: string) (declared: (string * Type) list) (given: (string * Datum) list) : (string * Value) list =
        for name, _ in given do
            if declared |> List.forall (fst >> (<>) name) then
                let names = declared |> List.map fst |> String.concat ", "
                raise (Unreadable $"{r} has no field '{name}'; its fields are: {names}")

        [
            for field, t in declared do
                match given |> List.filter (fst >> (=) field) with
                | [ _, x ] -> field, value t x
                | [] -> raise (Unreadable $"a value of {r} lacks the field '{field}'")
                | _ -> raise (Unreadable $"a value of {r} has the field '{field}' twice")
        ]

    try
        Ok(value t d)
    with Unreadable message ->
        Error message

/// The value of a type that a trace gives. Fields are matched by name. Only leaves are read as text, since text has no field names.
let decode (world: World) (t: Type) (d: Datum) : Result<Value, string> = decodeWith (opaque world) world t d
