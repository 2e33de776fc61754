/// Declares the records that stand for `(A | B)` and carry relays (docs/adr/0068-derived-records.md).
module internal Mommie.Core.Typing.Declaring

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Symbols

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// The name, or the first of `name_2`, `name_3`, ... that is not taken.
let numbered (isTaken: string -> bool) (name: string) : string =
    Seq.initInfinite (fun i -> if i = 0 then name else $"{name}_{i + 1}")
    |> Seq.find (isTaken >> not)

/// A global name that neither the program nor an earlier derivation uses.
let fresh (ctx: Context) (name: string) : string =
    name
    |> numbered (fun candidate ->
        ctx.Symbols.Globals.ContainsKey candidate
        || ctx.Symbols.Nodes |> List.exists _.Names.ContainsKey(candidate)
        || (ctx.Derived.TryFind candidate).IsSome
        || ctx.Derived.Enums
           |> Seq.exists (fun e -> e.Name = candidate || List.contains candidate e.Members))

/// Adds a record with a fresh name.
let record (ctx: Context) (name: string) (origin: M.Origin) (fields: Signature) (span: Span) : M.Record =
    let declared: M.Record =
        {
            Name = fresh ctx name
            Fields = [ for field, t in fields -> { Name = field; Type = t; Span = span } ]
            Origin = origin
            Doc = []
            Span = span
        }

    ctx.Derived.Records.Add declared
    declared

/// The record for a pattern over these types. It has the fields on which they all agree in name and type, in the order of the type whose
/// name sorts first, so `(A | B)` and `(B | A)` are the same.
let union (ctx: Context) (types: (string * Signature) list) (span: Span) : M.Record =
    let sorted =
        types |> List.sortWith (fun (a, _) (b, _) -> System.String.CompareOrdinal(a, b))

    let names = List.map fst sorted

    let declare () : M.Record =
        let shared =
            snd sorted.Head
            |> List.filter (fun field -> sorted |> List.forall (snd >> List.contains field))

        let name = String.concat "_or_" names

        let kinds: M.Enum =
            {
                Name = fresh ctx (name + "_kind")
                Members = [ for one in names -> fresh ctx ("is_" + one) ]
                Cases = []
                Doc = []
                Span = span
            }

        ctx.Derived.Enums.Add kinds
        let kind = numbered (fun f -> List.exists (fst >> (=) f) shared) "kind"
        record ctx name (M.Origin.Union names) (shared @ [ kind, TEnum kinds.Name ]) span

    ctx.Derived.Records
    |> Seq.tryFind (fun r -> r.Origin = M.Origin.Union names)
    |> Option.defaultWith declare

/// The types that a pattern over this record matches.
let typesOf (ctx: Context) (record: string) : string list =
    match ctx.Derived.TryFind record with
    | Some { Origin = M.Origin.Union members } -> members
    | _ -> [ record ]

/// The same with their shared fields, if the record stands for `(A | B)`.
let originals (ctx: Context) (record: string) : M.Original list =
    let fieldsOf (name: string) : string list =
        match ctx.Symbols.Globals.TryFind name with
        | Some(RecordName fields, _) -> List.map fst fields
        | _ -> []

    Option.toList (ctx.Derived.TryFind record)
    |> List.collect (Mommie.Core.Model.Views.originals fieldsOf ctx.Derived.Enums)

/// The code of the diagnostic of `checkPositions`.
[<Literal>]
let AmbiguousPositions: string = "MOM2317"

/// Reports a positional pattern over types that declare their shared fields in different orders. It is a warning here, because plans
/// and traces of release 0.5.0 still need such a program. `Check.refusePositions` makes it an error everywhere else.
let checkPositions (ctx: Context) (union: M.Record) (span: Span) : unit =
    let isReordered (original: M.Original) : bool =
        original.ViewedAt <> List.sort original.ViewedAt

    for other in originals ctx union.Name |> List.filter isReordered |> List.truncate 1 do
        warning
            ctx
            AmbiguousPositions
            span
            $"{(typesOf ctx union.Name).Head} and {other.Viewed} order their shared fields differently, so a position means a different field in each"
            ("Name the fields instead, as in {{ " + union.Fields.Head.Name + " == ...; }}.")

/// Whether the record stands for `(A | B)`.
let isUnion (ctx: Context) (record: string) : bool = typesOf ctx record <> [ record ]

/// Reports a pattern over several types in a place that does not allow one.
let refuseUnion (ctx: Context) (place: string) (p: M.Pattern) : unit =
    if isUnion ctx p.Record then
        error
            ctx
            "MOM2316"
            p.Span
            $"{place} takes one record type; several may follow WHEN, ANDWHEN, UNTIL, CITING, RELAY and PUBLISHED"
            "Write one pattern for each type."
