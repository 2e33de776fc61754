/// The bytes of a unit's result. Types decide the layout and are not stored, so only the build that wrote them may read them.
module internal Mommie.Api.Sharding.ResultCodec

open System
open System.Collections
open System.Collections.Concurrent
open System.IO
open System.IO.Compression
open Microsoft.FSharp.Reflection
open Mommie.Core.Semantics.Value

[<NoEquality; NoComparison>]
type private Codec =
    {
        Write: BinaryWriter -> objnull -> unit
        Read: BinaryReader -> objnull
    }

let private scalar<'a when 'a: not null> (write: BinaryWriter -> 'a -> unit) (read: BinaryReader -> 'a) : Codec =
    {
        Write = fun out value -> write out (unbox value)
        Read = read >> box
    }

let private scalars: Generic.IDictionary<Type, Codec> =
    dict
        [
            typeof<bool>, scalar<bool> (fun out v -> out.Write v) _.ReadBoolean()
            typeof<byte>, scalar<byte> (fun out v -> out.Write v) _.ReadByte()
            typeof<int>, scalar<int> (fun out v -> out.Write v) _.ReadInt32()
            typeof<int64>, scalar<int64> (fun out v -> out.Write v) _.ReadInt64()
            typeof<uint64>, scalar<uint64> (fun out v -> out.Write v) _.ReadUInt64()
            typeof<float>, scalar<float> (fun out v -> out.Write v) _.ReadDouble()
            typeof<string>, scalar<string> (fun out v -> out.Write v) _.ReadString()
        ]

/// Encodes a value as another one.
let private via (inner: Codec) (split: objnull -> objnull) (join: objnull -> objnull) : Codec =
    {
        Write = fun out value -> inner.Write out (split value)
        Read = inner.Read >> join
    }

let private orNull (inner: Codec) : Codec =
    {
        Write =
            fun out value ->
                out.Write(not (isNull value))

                if not (isNull value) then
                    inner.Write out value
        Read = fun from -> if from.ReadBoolean() then inner.Read from else null
    }

let private product (fields: Lazy<Codec>[]) (split: objnull -> objnull[]) (join: objnull[] -> objnull) : Codec =
    {
        Write = fun out value -> Array.iter2 (fun (field: Lazy<Codec>) -> field.Value.Write out) fields (split value)
        Read = fun from -> join (fields |> Array.map _.Value.Read(from))
    }

/// Writes any sequence, and reads an array.
let private sequence (itemType: Type) (item: Lazy<Codec>) : Codec =
    {
        Write =
            fun out value ->
                let items = Array.ofSeq (Seq.cast<objnull>(unbox<IEnumerable> value))
                out.Write items.Length
                Array.iter (item.Value.Write out) items
        Read =
            fun from ->
                let items = Array.CreateInstance(itemType, from.ReadInt32())

                for i in 0 .. items.Length - 1 do
                    items.SetValue(item.Value.Read from, i)

                items
    }

let private property (name: string) (value: objnull) : objnull =
    (nonNull ((nonNull value).GetType().GetProperty name)).GetValue value

let private known = ConcurrentDictionary<Type, Lazy<Codec>>()

/// Lazy, because types are recursive, and may mention others of which no result holds a value.
let rec private codecOf (t: Type) : Lazy<Codec> =
    known.GetOrAdd(
        t,
        fun _ ->
            lazy
                (if t.IsValueType && isNull (Nullable.GetUnderlyingType t) then
                     derive t
                 else
                     orNull (derive t))
    )

and private derive (t: Type) : Codec =
    if scalars.ContainsKey t then
        scalars[t]
    elif t.IsEnum then
        let number = Enum.GetUnderlyingType t

        via scalars[number] (fun value -> Convert.ChangeType(value, number)) (fun value ->
            Enum.ToObject(t, nonNull value))
    elif t = typeof<Value> then
        let split (value: objnull) : objnull =
            let v = unbox<Value> value
            box (v.Kind, v.Number, v.Text, v.Items)

        via
            (codecOf typeof<Kind * int64 * string * Value[]>).Value
            split
            (unbox<Kind * int64 * string * Value[]> >> Value >> box)
    elif t.IsArray then
        let item = nonNull (t.GetElementType())
        sequence item (codecOf item)
    elif FSharpType.IsTuple t then
        product
            (Array.map codecOf (FSharpType.GetTupleElements t))
            (nonNull >> FSharpValue.GetTupleFields)
            (FSharpValue.PreComputeTupleConstructor t >> box)
    elif FSharpType.IsRecord(t, true) then
        product
            (FSharpType.GetRecordFields(t, true) |> Array.map (_.PropertyType >> codecOf))
            (nonNull >> FSharpValue.PreComputeRecordReader(t, true))
            (FSharpValue.PreComputeRecordConstructor(t, true) >> box)
    elif
        FSharpType.IsUnion(t, true)
        && not (t.IsGenericType && t.GetGenericTypeDefinition() = typedefof<_ list>)
    then
        union t
    elif t.IsGenericType then
        container t (t.GetGenericTypeDefinition()) t.GenericTypeArguments
    else
        invalidOp $"a unit's result cannot include a {t.Name}"

and private union (t: Type) : Codec =
    let tagOf = FSharpValue.PreComputeUnionTagReader(t, true)

    let cases =
        [|
            for case in FSharpType.GetUnionCases(t, true) ->
                product
                    (case.GetFields() |> Array.map (_.PropertyType >> codecOf))
                    (FSharpValue.PreComputeUnionReader(case, true))
                    (FSharpValue.PreComputeUnionConstructor(case, true))
        |]

    {
        Write =
            fun out value ->
                out.Write(tagOf value)
                cases[tagOf value].Write out value
        Read = fun from -> cases[from.ReadInt32()].Read from
    }

and private container (t: Type) (definition: Type) (arguments: Type[]) : Codec =
    let first = codecOf arguments[0]
    let construct (parts: objnull[]) : objnull = Activator.CreateInstance(t, parts)

    if definition = typedefof<Generic.IReadOnlyList<_>> then
        sequence arguments[0] first
    elif definition = typedefof<_ list> then
        let ofArray =
            (nonNull (t.Assembly.GetType("Microsoft.FSharp.Collections.ListModule"))).GetMethod "OfArray"

        let make = (nonNull ofArray).MakeGenericMethod arguments
        via (sequence arguments[0] first) id (fun items -> make.Invoke(null, [| items |]))
    elif definition = typedefof<Set<_>> then
        via (sequence arguments[0] first) id (Array.singleton >> construct)
    elif definition = typedefof<Map<_, _>> then
        let pair = FSharpType.MakeTupleType arguments

        let pairs (map: objnull) : objnull =
            [|
                for entry in unbox<IEnumerable> map ->
                    FSharpValue.MakeTuple([| property "Key" entry; property "Value" entry |], pair)
            |]

        via (sequence pair (codecOf pair)) pairs (Array.singleton >> construct)
    elif definition = typedefof<Generic.KeyValuePair<_, _>> then
        product
            (Array.map codecOf arguments)
            (fun entry -> [| property "Key" entry; property "Value" entry |])
            construct
    elif definition = typedefof<Nullable<_>> then
        first.Value
    elif definition = typedefof<Lazy<_>> then
        let make = nonNull (t.GetConstructor arguments)
        product [| first |] (property "Value" >> Array.singleton) (fun parts -> make.Invoke [| parts[0] |])
    else
        invalidOp $"a unit's result cannot include a {t.Name}"

/// Encodes records, unions, tuples, collections, scalars and `Value`s. A lazy value is computed.
let encode<'a> (value: 'a) : byte[] =
    use bytes = new MemoryStream()

    do
        use out =
            new BinaryWriter(new BufferedStream(new BrotliStream(bytes, CompressionLevel.Fastest)))

        (Mommie.Core.Text.Jit.only (fun () -> codecOf typeof<'a>)).Value.Write out (box value)

    bytes.ToArray()

let decode<'a> (bytes: byte[]) : 'a =
    use from =
        new BinaryReader(new BufferedStream(new BrotliStream(new MemoryStream(bytes), CompressionMode.Decompress)))

    unbox ((Mommie.Core.Text.Jit.only (fun () -> codecOf typeof<'a>)).Value.Read from)
