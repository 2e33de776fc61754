/// Variants of an instance whose maps of weights omit a member, or have large weights. They satisfy the program's ASSUMEs.
module internal Mommie.Checking.Firings.Weightings

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Checking

/// The weight of each principal, by its name.
type private Entries = (string * int64) list

/// At most this many Int constants grow with the weights, since the search is exponential in them.
let private maxGrowing: int = 3

let private entriesOf (weights: Value) : Entries =
    [ for principal, weight in pairs weights -> principal.Text, weight.Number ]

let private literal (weights: Constant) (entries: Entries) : Expr =
    let key =
        match weights.Type with
        | TMap(key, _) -> key
        | _ -> TPrincipal

    [
        for name, weight in entries -> Build.make key (PrincipalAtom name), Build.integer weight
    ]
    |> MapLiteral
    |> Build.make weights.Type

let private withConstants (model: Model) (changes: (string * Expr) list) : Model =
    let changed = Map changes

    { model with
        Constants =
            [
                for name, old in model.Constants -> name, defaultArg (changed.TryFind name) old
            ]
    }

/// Ways to omit the first entry. The next member takes over its weight, which keeps the total, or the weight is dropped.
let private withoutFirst (entries: Entries) : Entries list =
    match entries with
    | (_, weight) :: (next, own) :: rest -> [ (next, own + weight) :: rest; (next, own) :: rest ]
    | [ _ ] -> [ [] ]
    | [] -> []

/// Every way to add a small multiple of `step` to each of the constants.
let rec private growths (step: int64) (constants: (string * int64) list) : (string * Expr) list list =
    match constants with
    | [] -> [ [] ]
    | (name, value) :: rest ->
        [
            for others in growths step rest do
                for multiple in [ 1L; 2L; 3L; 0L ] -> (name, Build.integer (value + multiple * step)) :: others
        ]

/// The Int constants that the ASSUMEs mention, directly or in a FUNCTION, with their values.
let private assumed (program: Program) (values: Map<string, Value>) : (string * int64) list =
    let own = program.Assumptions |> List.collect (Walk.all >> List.ofSeq)
    let mentioned = own @ Features.called program.Functions own |> List.map _.Node

    [
        for c in program.Constants do
            if c.Type.IsTInt && List.contains (Constant c.Name) mentioned then
                c.Name, values[c.Name].Number
    ]

/// Candidates in which every weight of the maps has grown by a multiple of `least`. An ASSUME usually ties their total to a
/// bound, as `SUM(stake) == 3 * f + 1` does, so the bounds grow by multiples of the same step.
let private heavier
    (program: Program)
    (values: Map<string, Value>)
    (least: int64)
    (maps: Constant list)
    : (string * Expr) list seq =
    let step = least * int64 (entriesOf values[maps.Head.Name]).Length

    let grown (multiple: int64) (weights: Constant) : string * Expr =
        weights.Name,
        literal
            weights
            [
                for name, weight in entriesOf values[weights.Name] -> name, weight + multiple * least
            ]

    seq {
        for bounds in growths step (List.truncate maxGrowing (assumed program values)) do
            for multiple in [ 3L; 2L; 4L; 5L; 6L; 7L; 1L ] -> bounds @ List.map (grown multiple) maps
    }

/// The variants of the instance, each with what distinguishes it.
let ofModel (program: Program) (model: Model) : (string * Model) list =
    let values = Variations.constantsOf program model

    let maps =
        program.Constants
        |> List.filter (fun c -> Extremes.isWeights c && values.ContainsKey c.Name)

    let firstValid (candidates: (string * Expr) list seq) : Model list =
        let conflicts = Parameters.conflicts program

        candidates
        |> Seq.map (withConstants model)
        |> Seq.tryFind (fun variant -> conflicts variant = Some 0)
        |> Option.toList

    let omissions (weights: Constant) : Model list =
        [ entriesOf values[weights.Name]; List.rev (entriesOf values[weights.Name]) ]
        |> List.collect (
            withoutFirst
            >> Seq.map (fun entries -> [ weights.Name, literal weights entries ])
            >> firstValid
        )

    let enlargements (least: int64) : Model list =
        match firstValid (heavier program values least maps) with
        | [] when maps.Length > 1 ->
            maps
            |> List.collect (List.singleton >> heavier program values least >> firstValid)
        | together -> together

    [
        if not maps.IsEmpty then
            for variant in List.collect omissions maps -> "a member without a weight", variant
            for variant in List.collect enlargements Variations.largeIntegers -> "large weights", variant
    ]
