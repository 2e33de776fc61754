/// The components of the state that a loop carries from one iteration to the next, as one value.
module Mommie.Core.Tla.Carried

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Runs

/// A component that a loop's body may change.
[<RequireQualifiedAccess>]
type Part =
    | Variable of name: string
    | Pool of key: string
    | Oracle of externName: string
    | History

/// The parts, each with the name of its field in the carried value.
type Parts = (Part * string) list

let private valueOf (r: Run) (part: Part) : Expr =
    let em = r.Scope.Emission

    match part with
    | Part.Variable name -> variable r.Scope name
    | Part.Pool key -> pool em r key
    | Part.Oracle name -> r.Oracles.TryFind name |> Option.defaultWith (fun () -> oracle em name)
    | Part.History -> r.Scope.History

let private withValue (r: Run) (part: Part) (value: Expr) : Run =
    match part with
    | Part.Variable name ->
        r
        |> withScope (fun s ->
            { s with
                Assigned = s.Assigned.Add(name, value)
            })
    | Part.Pool key -> { r with Pool = r.Pool.Add(key, value) }
    | Part.Oracle name ->
        { r with
            Oracles = r.Oracles.Add(name, value)
        }
    | Part.History ->
        r
        |> withScope (fun s ->
            { s with
                History = value
                Called = true
            })

let private named (em: Emission) (parts: Part list) : Parts =
    let preferred (part: Part) : string =
        match part with
        | Part.Variable name -> legal name
        | Part.Pool key -> stateName em key
        | Part.Oracle name -> stateName em ("oracle " + name)
        | Part.History -> "history"

    let rec unique (taken: Set<string>) (name: string) : string =
        if taken.Contains name then
            unique taken (name + "_")
        else
            name

    (Set.empty, parts)
    ||> List.mapFold (fun taken part ->
        let name = unique taken (field (preferred part))
        (part, name), taken.Add name)
    |> fst

/// Runs a loop's body once to find the parts that it changes. Also returns that run's items.
let probe (run: Statement list -> Run -> Run) (body: Statement list) (r: Run) : Parts * Item list =
    let after =
        run body (withScope (fun s -> { s with Called = false }) { r with Items = [] })

    // From the text: an assignment that changes nothing in the first iteration may do so in the second.
    let assigned =
        Walk.statements body
        |> Seq.choose (fun s ->
            match s.Node with
            | Assign(name, _)
            | AssignAt(name, _, _) -> Some name
            | _ -> None)
        |> Set.ofSeq

    let changed (before: Map<string, Expr>) (now: Map<string, Expr>) : string list =
        now.Keys
        |> Seq.filter (fun key -> before.TryFind key <> now.TryFind key)
        |> List.ofSeq

    // A walk does not enter a monitor's code. Each of its assignments changes the variable's expression.
    let monitored =
        changed r.Scope.Assigned after.Scope.Assigned |> List.filter Monitors.isGhost

    named
        r.Scope.Emission
        [
            yield! Seq.map Part.Variable assigned
            yield! List.map Part.Variable monitored
            yield! List.map Part.Pool (changed r.Pool after.Pool)
            yield! List.map Part.Oracle (changed r.Oracles after.Oracles)
            if after.Scope.Called then
                yield Part.History
        ],
    after.Items

/// The parts' values in a run, as one value.
let pack (parts: Parts) (r: Run) : Expr =
    match parts with
    | [] -> Tuple []
    | [ part, _ ] -> valueOf r part
    | _ -> Record(parts |> List.map (fun (part, name) -> name, valueOf r part))

/// The run in which the parts have the values of a packed value.
let unpack (parts: Parts) (whole: Expr) (r: Run) : Run =
    match parts with
    | [ part, _ ] -> withValue r part whole
    | _ ->
        parts
        |> List.fold (fun r (part, name) -> withValue r part (Field(whole, name))) r
