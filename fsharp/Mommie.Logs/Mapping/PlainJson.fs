/// Writes values as the plain JSON that `PlainValues` reads.
module internal Mommie.Checking.Logs.PlainJson

open System.Text.Encodings.Web
open System.Text.Json
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value

let quoted (text: string) : string =
    "\""
    + JsonEncodedText.Encode(text, JavaScriptEncoder.UnsafeRelaxedJsonEscaping).Value
    + "\""

let array (items: string seq) : string = "[" + String.concat "," items + "]"

/// An object, from its keys and the JSON of their values.
let object (fields: (string * string) seq) : string =
    "{"
    + String.concat "," [ for key, json in fields -> quoted key + ":" + json ]
    + "}"

let rec ofValue (program: Program) (v: Value) : string =
    let items: string seq = v.Items |> Seq.map (ofValue program)

    match v.Kind with
    | Kind.Bool -> if isTrue v then "true" else "false"
    | Kind.Int -> v.Number.ToString System.Globalization.CultureInfo.InvariantCulture
    | Kind.Nil -> "null"
    | Kind.Some when v.Items[0].Kind <> Kind.Nil && v.Items[0].Kind <> Kind.Some -> Seq.head items
    | Kind.Some
    | Kind.Tuple
    | Kind.Seq
    | Kind.Set -> array items
    | Kind.Map -> array (items |> Seq.chunkBySize 2 |> Seq.map array)
    | Kind.Record -> object (Seq.zip (Data.fields program v.Text) items)
    | Kind.Enum when v.Items.Length > 0 -> object [ v.Text, object (Seq.zip (Data.fields program v.Text) items) ]
    | Kind.Digest when v.Items.Length > 0 -> object [ "of", Seq.head items ]
    | Kind.Digest -> quoted (v.Text.Substring 1)
    | _ -> quoted v.Text
