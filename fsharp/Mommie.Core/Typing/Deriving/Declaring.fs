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

/// Whether the record stands for `(A | B)`.
let isUnion (ctx: Context) (record: string) : bool = typesOf ctx record <> [ record ]

/// Reports a pattern over several types in a place that does not allow one.
let refuseUnion (ctx: Context) (place: string) (p: M.Pattern) : unit =
    if isUnion ctx p.Record then
        error
            ctx
            "MOM2316"
            p.Span
            $"{place} takes one record type; several may follow WHEN, ANDWHEN, UNTIL and PUBLISHED"
            "Write one pattern for each type."
