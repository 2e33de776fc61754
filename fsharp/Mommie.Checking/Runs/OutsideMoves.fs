/// What the world outside may do to the nodes of a real run: call their INPUTs, and restart them (docs/driving.md).
module Mommie.Checking.Runs.OutsideMoves

open System.Collections.Generic
open System.Text.Json.Nodes
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World

/// Below this many levels of an argument, collections are empty and options are NIL, so that recursive types end.
let private deepest: int = 4

let private mostMembers: int = 3

[<Sealed>]
type Outside internal (started: Start.Started, model: Model) =
    let world: World = started.World
    let program: Program = world.Program

    let members (role: string) : string list =
        model.Principals |> List.filter (fst >> (=) role) |> List.collect snd

    let limits: (string list * int64) list =
        [
            for limit in Restarts.limits program Mommie.Core.Syntax.Tree.FaultKind.Restart ->
                members limit.Role, Start.atMost started limit.Most
        ]

    let objectOf (fields: (string * (JsonNode | null)) list) : JsonNode =
        JsonObject [ for name, value in fields -> KeyValuePair(name, value) ]

    /// A value as a plain log writes it. `below n` draws a number from 0 to n - 1.
    let rec draw (below: int -> int) (depth: int) (t: Type) : JsonNode | null =
        let inner: Type -> (JsonNode | null) = draw below (depth + 1)

        let name (names: string list) : JsonNode | null =
            JsonValue.Create(
                if names.IsEmpty then
                    $"v{below mostMembers}"
                else
                    names[below names.Length]
            )

        let some (element: Type) : (JsonNode | null) list =
            List.init (if depth >= deepest then 0 else below (mostMembers + 1)) (fun _ -> inner element)

        let distinct (element: Type) : (JsonNode | null) list =
            some element |> List.distinctBy (Option.ofObj >> Option.map _.ToJsonString())

        let array (items: (JsonNode | null) list) : JsonNode | null = JsonArray(Array.ofList items)

        match t with
        | TBool -> JsonValue.Create((below 2 = 1))
        | TInt ->
            JsonValue.Create(
                if world.Ints.Length = 0 then
                    0L
                else
                    world.Ints[below world.Ints.Length].Number
            )
        | TString -> name [ for s in world.Strings -> s.Text ]
        | TPrincipal -> name [ for p in world.Principals -> p.Text ]
        | TRole role -> name (members role)
        | TEnum enum -> name (program.FindEnum enum).Members
        | TSum(_, cases) ->
            match cases[below cases.Length] with
            | case when case.Payload.IsEmpty -> JsonValue.Create case.Label
            | case ->
                objectOf
                    [
                        case.Label, objectOf [ for field, held in case.Payload -> field, inner held ]
                    ]
        | TOpaque opaque -> name (model.Carriers |> List.filter (fst >> (=) opaque) |> List.collect snd)
        | TRecord record
        | TPart(record, _) -> objectOf [ for f in (program.FindRecord record).Fields -> f.Name, inner f.Type ]
        | TSet element -> array (distinct element)
        | TSeq element -> array (some element)
        | TMap(key, value) -> array [ for k in distinct key -> array [ k; inner value ] ]
        | TTuple items -> array (List.map inner items)
        | TOption _ when depth >= deepest || below 2 = 0 -> null
        | TOption(TOption _ as nested) -> array [ inner nested ]
        | TOption element -> inner element
        | TDigest hashed -> objectOf [ "of", inner hashed ]
        | TBottom -> null

    /// Each principal that runs a NODE, with that NODE. Logs address the first of a principal's NODEs.
    member val Nodes: (string * Node) list =
        [ for i in world.Instances -> i.Principal.Text, i.Plan.Node ]
        |> List.distinctBy fst

    /// Whether the MODEL lets a LINK lose messages.
    member val LinksLose: bool = (RealRuns.linkFaults started model).Loses

    member val LinksDuplicate: bool = (RealRuns.linkFaults started model).Duplicates

    /// Whether FAULTS lets the principal restart after these have.
    member _.MayRestart(principal: string, restarted: string seq) : bool =
        let after = Set.add principal (set restarted)

        program.Restarts
        |> List.exists (fun clause -> clause.Kind.IsRestart && List.contains principal (members clause.Role))
        && limits
           |> List.forall (fun (among, most) -> int64 (List.filter after.Contains among).Length <= most)

    /// Random arguments for a call, by name. Integers and the values of TYPEs are those of the MODEL.
    member _.Arguments(input: Port, below: int -> int) : JsonNode =
        objectOf [ for p in input.Parameters -> p.Name, draw below 0 p.Type ]

let start (program: Program) (model: Model) : Result<Outside, Diagnostic list> =
    try
        RealRuns.start (fun _ -> None) program { model with Check = [] } true
        |> Result.map (fun started -> Outside(started, model))
    with
    | TooLarge(message, _) -> Error [ Diagnostic.error "MOM4011" program.Heading message ]
    | NoValue(span, message, _) -> Error [ Diagnostic.error "MOM4003" span message ]
