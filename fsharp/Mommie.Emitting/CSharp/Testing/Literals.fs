/// Values of the semantics as C# expressions.
module internal Mommie.Core.CSharp.Testing.Literals

open System.Collections.Generic
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context

/// The name of a helper of the test class that belongs to a type, such as `NewOp`.
let helperName (prefix: string) (typeName: string) : string = prefix + typeName.TrimStart '@'

/// The value of an opaque type that has this name.
let named (cx: Context) (opaque: string) (name: CsExpr) : CsExpr =
    Invoke(Word(helperName "New" (cx.TypeName opaque)), [], [ name ])

/// What computes the digests of a RECORD or TYPE in the tests.
let digesterName (cx: Context) (named: string) : string =
    helperName "DigestsOf" (cx.TypeName named)

/// A digest of no value.
let private junk (cx: Context) (digest: Type) : CsExpr =
    New(cx.Type digest, [ Word "new byte[32]" ])

let private collection (cx: Context) (t: Type) (name: string) (arguments: Type list) (items: CsExpr list) : CsExpr =
    if items.IsEmpty then
        Member(TypeWord(cx.Type t), "Empty")
    else
        Invoke(Member(Word(cx.Runtime name), "Of"), List.map cx.Type arguments, items)

/// A set or map, whose items the layout puts in order.
let private unordered (cx: Context) (t: Type) (kind: string) (arguments: Type list) (items: CsExpr list) : CsExpr =
    if items.Length < 2 then
        collection cx t ("Value" + kind) arguments items
    else
        Layouts.call kind (List.map cx.Type arguments) items

let private enumMember (cx: Context) (enum: string) (name: string) : CsExpr =
    Member(cx.Qualified(cx.TypeName enum), cx.Members(enum).Get(name, name))

/// Some value of the type. Its opaque parts have the given name.
let rec arbitrary (cx: Context) (name: CsExpr) (t: Type) : CsExpr =
    let ofFields (fields: Binder list) : CsExpr =
        New(cx.Type t, fields |> List.map (_.Type >> arbitrary cx name))

    match t with
    | TBool -> Word "false"
    | TBottom
    | TInt -> Word "0L"
    | TString -> name
    | TPrincipal
    | TRole _ -> New(cx.Type TPrincipal, [ Word(Names.quote "nobody") ])
    | TRecord record -> ofFields (cx.Record record).Fields
    | TPart(record, kept) -> ofFields (cx.Record(record).Fields |> List.filter (fun f -> List.contains f.Name kept))
    | TEnum enum -> enumMember cx enum (cx.Program.FindEnum enum).Members.Head
    | TSum(_, cases) -> Switches.make cx t cases.Head.Label (List.map (arbitrary cx name) cases.Head.Types)
    | TOpaque opaque -> named cx opaque name
    | TDigest _ -> junk cx t
    | TOption _ -> Member(TypeWord(cx.Type t), "Nil")
    | TSet _
    | TSeq _
    | TMap _ -> Member(TypeWord(cx.Type t), "Empty")
    | TTuple parts -> TupleValue(List.map (arbitrary cx name) parts)

/// Writes the values of one file. They refer to the layout in scope.
[<Sealed>]
type Writer(cx: Context) =
    // The text of a free EXTERN result contains its whole history, so results are numbered instead.
    let results = Dictionary<Value, string>()

    let nameOf (value: Value) : string =
        if value.Kind <> Kind.Term then
            value.Text
        else
            results.TryAdd(value, $"{value.Text}#{results.Count + 1}") |> ignore
            results[value]

    /// The value as an expression of the type.
    member this.Value (t: Type) (value: Value) : CsExpr =
        let items: Value list = List.ofArray value.Items

        let ofFields (fields: (Binder * Value) list) : CsExpr =
            New(cx.Type t, [ for field, item in fields -> this.Value field.Type item ])

        match t with
        | TBool -> Word(if isTrue value then "true" else "false")
        | TBottom
        | TInt -> Word(string value.Number + "L")
        | TString -> Word(Names.quote value.Text)
        | TPrincipal
        | TRole _ -> Layouts.call "Named" [] [ Word(Names.quote value.Text) ]
        | TEnum enum -> enumMember cx enum value.Text
        | TSum(_, cases) -> Switches.make cx t value.Text (List.map2 this.Value cases[int value.Number].Types items)
        | TOpaque opaque -> named cx opaque (Word(Names.quote (nameOf value)))
        | TRecord record -> ofFields (List.zip (cx.Record record).Fields items)
        | TPart(record, kept) ->
            let isPresent (index: int, _: Binder) : bool =
                value.Kind = Kind.Record || (value.Number >>> index) &&& 1L = 1L

            let present = cx.Record(record).Fields |> List.indexed |> List.filter isPresent

            List.zip (List.map snd present) items
            |> List.filter (fun (field, _) -> List.contains field.Name kept)
            |> ofFields
        | TDigest _ when items.IsEmpty -> junk cx t
        | TDigest whole -> Invoke(Member(Word(digesterName cx (show whole)), "Of"), [], [ this.Value whole items.Head ])
        | TOption _ when items.IsEmpty -> Member(TypeWord(cx.Type t), "Nil")
        | TOption item ->
            Invoke(Member(Word(cx.Runtime "Option"), "Some"), [ cx.Type item ], [ this.Value item items.Head ])
        | TSet item -> unordered cx t "Set" [ item ] (List.map (this.Value item) items)
        | TSeq item -> collection cx t "ValueSeq" [ item ] (List.map (this.Value item) items)
        | TMap(key, item) ->
            [
                for k, v in pairs value -> TupleValue [ this.Value key k; this.Value item v ]
            ]
            |> unordered cx t "Map" [ key; item ]
        | TTuple parts -> TupleValue(List.map2 this.Value parts items)

    /// The members of a role, in their order.
    member this.Role(members: Value) : CsExpr =
        [ for p in members.Items -> this.Value TPrincipal p ]
        |> collection cx (TSet TPrincipal) "ValueSet" [ TPrincipal ]

    /// A statement that `me` holds, as a target-typed `new`.
    member this.Held (me: Value) (held: Value) : CsExpr =
        let principals = this.Value(TSet TPrincipal)
        let auditors: CsExpr = Word(cx.Runtime "Auditors")

        Invoke(
            Word "new",
            [],
            [
                this.Value TPrincipal (Pool.issuer held)
                principals (if Pool.isMine held then set [ me ] else emptySet)
                match Pool.auditors held with
                | all when contains all anyone -> Member(auditors, "Anyone")
                | none when none.Items.Length = 0 -> Member(auditors, "NoOne")
                | some -> principals some
                this.Value (TRecord (Pool.record held).Text) (Pool.record held)
            ]
        )
