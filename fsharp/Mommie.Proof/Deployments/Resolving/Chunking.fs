/// The lines of [References] that chunk a TYPE: `AppState : Chunked(SHA-256);`.
module internal Mommie.Proof.Chunking

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Proof.Deployment
open Mommie.Proof.Scope

/// The records and TYPEs that a type names itself, without those inside its records.
let rec private parts (t: Type) : Type list =
    match t with
    | TRecord r
    | TPart(r, _) -> [ TRecord r ]
    | TOpaque _ -> [ t ]
    | TSet inner
    | TSeq inner
    | TOption inner -> parts inner
    | TMap(key, value) -> parts key @ parts value
    | TTuple members -> List.collect parts members
    | TSum(_, cases) -> cases |> List.collect _.Types |> List.collect parts
    | TBool
    | TInt
    | TString
    | TPrincipal
    | TRole _
    | TEnum _
    // A digest names a value without holding it.
    | TDigest _
    | TBottom -> []

/// Whether a field of the type is at most one DIGEST. It is a hash already, and nothing is fetched for it.
let isDigest (t: Type) : bool =
    match t with
    | TDigest _
    | TOption(TDigest _) -> true
    | _ -> false

/// The records and TYPEs that values of some types can contain, at any depth.
let contained (program: Program) (types: Type list) : Type list =
    let fieldsOf (t: Type) : Type list =
        program.Records
        |> List.filter (fun r -> TRecord r.Name = t)
        |> List.collect (fun r -> r.Fields |> List.collect (fun f -> parts f.Type))

    let rec visit (seen: Type list) (rest: Type list) : Type list =
        match rest with
        | [] -> seen
        | t :: others when List.contains t seen -> visit seen others
        | t :: others -> visit (t :: seen) (fieldsOf t @ others)

    visit [] (List.collect parts types)

/// Whether a name is a known hash function; reports it otherwise.
let isHash (scope: Scope) (hash: Mommie.Core.Syntax.Tree.Name) : bool =
    let isKnown = Map.containsKey hash.Text Mechanisms.hashes

    if not isKnown then
        scope.Error(
            "MOM3016",
            hash.Span,
            $"unknown hash function `{hash.Text}`",
            $"Name one of {quoted (Map.keys Mechanisms.hashes)}."
        )

    isKnown

let private isType (scope: Scope) (program: Program) (name: Mommie.Core.Syntax.Tree.Name) : bool =
    let isKnown = List.contains name.Text program.OpaqueTypes

    if not isKnown then
        scope.Error(
            "MOM3017",
            name.Span,
            $"the program has no TYPE `{name.Text}`, and only an opaque TYPE can be chunked",
            match program.OpaqueTypes with
            | [] -> "The program declares no TYPE: remove the line."
            | types -> $"Name one of {quoted types}."
        )

    isKnown

/// Resolves one line.
let resolve
    (scope: Scope)
    (program: Program)
    (name: Mommie.Core.Syntax.Tree.Name)
    (hash: Mommie.Core.Syntax.Tree.Name)
    (span: Span)
    : ChunkedType option =
    let opaque = TOpaque name.Text

    let referencesIn (record: Record) : Reference list =
        record.Fields
        |> List.filter (fun field -> List.contains opaque (parts field.Type))
        |> List.map (fun field ->
            {
                Record = record.Name
                Field = field.Name
                Form = "Chunked"
                Hash = hash.Text
                Span = span
            })

    if isType scope program name && isHash scope hash then
        Some
            {
                TypeName = name.Text
                TreeHash = hash.Text
                IsComputed =
                    program.Externs
                    |> List.choose _.Result
                    |> contained program
                    |> List.contains opaque
                Occurrences = List.collect referencesIn program.Records
                Place = span
            }
    else
        None
