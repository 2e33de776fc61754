/// The result file of one shard.
module internal Mommie.Api.Sharding.ShardFile

open System
open System.Collections.Generic
open System.Security.Cryptography
open System.Text
open System.Text.Json
open System.Text.Json.Nodes

/// A computed unit.
type Entry =
    {
        Name: string
        /// a digest of everything that the result depends on
        Inputs: string
        CpuSeconds: float
        Result: byte[]
    }

type Shard =
    {
        /// from 1
        Index: int
        Count: int
        Entries: Entry list
    }

let digest (parts: string list) : string =
    let text =
        parts |> List.map (fun part -> $"{part.Length}:{part}") |> String.concat ""

    Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes text))

let private format: string = "mommie-shard"

/// Identifies the code that computes and encodes results. Builds are deterministic.
let private build: string =
    digest
        [
            for t in
                [
                    typeof<Mommie.Core.Text.Span>
                    typeof<Mommie.Checking.Result.Options>
                    typeof<Mommie.Core.Tla.Emit.Emitted>
                    typeof<Mommie.Proof.Proof.Prover>
                    typeof<Mommie.Induction.Claims.Claim>
                    typeof<Shard>
                ] -> t.Module.ModuleVersionId.ToString()
        ]

let private checksum (shard: Shard) : string =
    digest
        [
            string shard.Index
            string shard.Count
            for entry in shard.Entries do
                yield! [ entry.Name; entry.Inputs; Convert.ToBase64String entry.Result ]
        ]

let private objectOf (fields: (string * JsonNode) list) : JsonNode =
    JsonObject
        [
            for name, value in fields -> KeyValuePair<string, JsonNode | null>(name, value)
        ]

let private text (value: string) : JsonNode = nonNull (JsonValue.Create value)

let write (shard: Shard) : string =
    let unit (entry: Entry) : JsonNode | null =
        objectOf
            [
                "name", text entry.Name
                "cpuSeconds", JsonValue.Create(Math.Round(entry.CpuSeconds, 2))
                "inputs", text entry.Inputs
                "result", text (Convert.ToBase64String entry.Result)
            ]

    let document =
        objectOf
            [
                "format", text format
                "build", text build
                "shard", JsonValue.Create shard.Index
                "of", JsonValue.Create shard.Count
                "units", JsonArray(shard.Entries |> List.map unit |> Array.ofList)
                "sha256", text (checksum shard)
            ]

    document.ToJsonString(JsonSerializerOptions(WriteIndented = true)) + "\n"

let private stringAt (parent: JsonElement) (name: string) : string =
    string (parent.GetProperty(name).GetString())

let private shardOf (root: JsonElement) : Shard =
    {
        Index = root.GetProperty("shard").GetInt32()
        Count = root.GetProperty("of").GetInt32()
        Entries =
            [
                for unit in root.GetProperty("units").EnumerateArray() ->
                    {
                        Name = stringAt unit "name"
                        Inputs = stringAt unit "inputs"
                        CpuSeconds = unit.GetProperty("cpuSeconds").GetDouble()
                        Result = unit.GetProperty("result").GetBytesFromBase64()
                    }
            ]
    }

/// The error says what is wrong with the file.
let read (content: string) : Result<Shard, string> =
    try
        use document = JsonDocument.Parse content
        let root = document.RootElement

        if stringAt root "format" <> format then
            Error "is not the result of a shard"
        elif stringAt root "build" <> build then
            Error "was written by another build of mommie"
        else
            match shardOf root with
            | shard when checksum shard = stringAt root "sha256" -> Ok shard
            | _ -> Error "is damaged: its checksum does not match"
    with
    | :? JsonException
    | :? KeyNotFoundException
    | :? FormatException
    | :? InvalidOperationException -> Error "is damaged or incomplete"
