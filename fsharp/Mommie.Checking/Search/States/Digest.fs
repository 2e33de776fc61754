/// A hash of a whole value, by reflection. A field that is added to a plan then identifies checkpoints without anyone listing it.
module internal Mommie.Checking.Search.Digest

open System
open System.Collections
open System.IO
open System.Security.Cryptography
open Microsoft.FSharp.Reflection
open Mommie.Core.Text
open Mommie.Core.Semantics.Value

let private isA (definition: Type) (t: Type) : bool =
    t.IsGenericType && t.GetGenericTypeDefinition() = definition

/// How to take a value of the type apart. A search reads neither spans, which name paths, nor its log. A lazy value derives from the rest.
let private partsOf (t: Type) : obj -> (obj | null)[] =
    if
        t = typeof<Span>
        || t = typeof<Mommie.Core.Semantics.LieLog.Log>
        || isA typedefof<Lazy<_>> t
    then
        fun _ -> [||]
    elif typeof<IEnumerable>.IsAssignableFrom t then
        fun items -> Array.ofSeq (Seq.cast<obj | null>(items :?> IEnumerable))
    elif isA typedefof<Generic.KeyValuePair<_, _>> t then
        let properties = t.GetProperties()
        fun pair -> properties |> Array.map _.GetValue(pair)
    elif FSharpType.IsTuple t then
        FSharpValue.GetTupleFields
    elif FSharpType.IsRecord(t, true) then
        FSharpValue.PreComputeRecordReader(t, true)
    elif FSharpType.IsUnion(t, true) then
        let tagOf = FSharpValue.PreComputeUnionTagReader(t, true)
        let cases = FSharpType.GetUnionCases(t, true)

        let readers =
            [| for case in cases -> lazy FSharpValue.PreComputeUnionReader(case, true) |]

        fun value -> Array.append [| box cases[tagOf value].Name |] (readers[tagOf value].Value value)
    else
        invalidOp $"a checkpoint's identity cannot include a {t.Name}"

/// The SHA-256 of records, unions, tuples, collections, strings, numbers and `Value`s.
let ofValue (root: obj) : string =
    let readers = Generic.Dictionary<Type, obj -> (obj | null)[]>()
    use bytes = new MemoryStream()
    use out = new BinaryWriter(bytes)

    let rec write (value: obj | null) : unit =
        match value with
        | null -> out.Write -1
        | :? Value as v -> out.Write v.Hash
        | :? IConvertible as scalar -> out.Write(scalar.ToString Globalization.CultureInfo.InvariantCulture)
        | whole ->
            let t = whole.GetType()

            if not (readers.ContainsKey t) then
                readers[t] <- Jit.only (fun () -> partsOf t)

            let parts = readers[t] whole
            out.Write parts.Length
            Array.iter write parts

    write root
    out.Flush()
    Convert.ToHexString(SHA256.HashData(bytes.ToArray()))
