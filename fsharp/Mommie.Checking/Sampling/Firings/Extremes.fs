/// Finds the unusual inputs of a firing, and pairs each with what the body did. A body may narrow an integer in one branch only,
/// or only when it stores it, so one firing with a large input would not be enough.
module internal Mommie.Checking.Firings.Extremes

open System
open System.Collections.Generic
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.SampledFirings
open Mommie.Checking.Branches
open Mommie.Checking.Firings.Features

/// Whether the constant gives principals a number, as a map of weights does.
let isWeights (c: Constant) : bool =
    match c.Type with
    | TMap((TRole _ | TPrincipal), TInt) -> true
    | _ -> false

/// Visits the integers and principals in a value. The members of a collection share one place.
let rec private visit (action: int list -> Value -> unit) (place: int list) (value: Value) : unit =
    let visitItems (position: int -> int) : unit =
        value.Items |> Array.iteri (fun index -> visit action (position index :: place))

    match value.Kind with
    | Kind.Int
    | Kind.Principal -> action place value
    | Kind.Record
    | Kind.Part
    | Kind.Tuple -> visitItems id
    | Kind.Enum -> visitItems (fun index -> int value.Number * 1_000 + index)
    | Kind.Map -> visitItems (fun index -> index % 2)
    | Kind.Set
    | Kind.Seq
    | Kind.Some -> visitItems (fun _ -> 0)
    | _ -> ()

let private large (place: int list) (number: int64) : Extreme option =
    if int64 Int32.MinValue <= number && number <= int64 Int32.MaxValue then
        None
    else
        Some(Extreme.Large(place, int64 (float number) <> number))

/// The members of its role that a map of weights omits.
let private omitted (instance: Instance) (weights: Constant) : Value list =
    let members =
        match weights.Type with
        | TMap(TRole role, _) -> Option.toList (instance.Roles.TryFind role)
        | _ -> List.ofSeq instance.Roles.Values

    members
    |> List.collect (_.Items >> List.ofArray)
    |> List.except (pairs instance.Constants[weights.Name] |> Seq.map fst)

/// The extremes of one body.
[<Sealed>]
type Finder(program: Program, node: Node, body: Statement list) =
    let expressions: Expr[] = expressions body

    let constants: Constant list =
        let read = Settings.namesRead program node body
        program.Constants |> List.filter (fun c -> List.contains (Constant c.Name) read)

    let isOutcome (feature: Feature) : bool =
        match feature with
        | Feature.Value(index, _) -> expressions[index].Type.IsTBool
        | _ -> feature.IsChange

    let find (instance: Instance) (inputs: Value list) : HashSet<Extreme> =
        let found = HashSet<Extreme>()

        let weightless =
            [ for c in List.filter isWeights constants -> c.Name, omitted instance c ]

        let note (place: int list) (value: Value) : unit =
            if value.Kind = Kind.Int then
                large place value.Number |> Option.iter (found.Add >> ignore)
            else
                for name, members in weightless do
                    if List.contains value members then
                        found.UnionWith [ Extreme.Weightless(name, place) ]

        inputs @ [ for c in constants -> instance.Constants[c.Name] ]
        |> List.iteri (fun index -> visit note [ index ])

        for name, members in weightless do
            if not members.IsEmpty then
                found.UnionWith [ Extreme.Weightless(name, []) ]

        found

    /// The `Extreme` features of a firing; None if its inputs are all ordinary.
    member _.Features(shown: Shown, instance: Instance, inputs: Value list) : Shown option =
        match find instance inputs with
        | found when found.Count = 0 -> None
        | found ->
            let paired = Shown()

            // The constant outcome is for a body that has no condition and no variable.
            for outcome in Feature.Path 0UL :: List.filter isOutcome (List.ofSeq shown.Basic) do
                paired.Detailed.UnionWith(found |> Seq.map (fun input -> Feature.Extreme(input, outcome)))

            Some paired
