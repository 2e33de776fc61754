/// Variants of an instance with other constants, and with inputs and lies far from 0. Their runs are runs of the program, so a
/// body may rely on its ASSUMEs and invariants.
module internal Mommie.Checking.Firings.Variations

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Checking
open Mommie.Core.Semantics.Thinning

/// The integers of inputs and lies: beyond a byte and 16 bits, around the ends of `int` and of exact doubles, and negative.
let private scales: int64 list list =
    [
        [ 1L; 23L; 300L; 70_001L ]
        [ 1L; (1L <<< 31) - 1L; 1L <<< 31; (1L <<< 32) + 1L ]
        [ 1L; 1L <<< 53; (1L <<< 53) + 1L; (1L <<< 53) + 3L ]
        [ 1L; -7L; -120L; -(1L <<< 31) - 1L ]
    ]

/// Where `int` and the exact integers of `double` end.
let largeIntegers: int64 list = [ 1L <<< 31; 1L <<< 53 ]

/// A body may compute larger intermediate values than its body spec, so the latter must stay well below 2^63.
let private maxInteger: int64 = 1L <<< 60

let private maxRange: int = 256

/// For `Compiler.Observe`: abandons a step that comes close to an overflow, or lists a long range.
let guard (e: Expr) : (Value -> unit) option =
    let check (value: Value) : unit =
        if
            value.Number > maxInteger
            || value.Number < -maxInteger
            || value.Items.Length > maxRange
        then
            raise (World.TooLarge("a value is too large for a test", None))

    match e.Node with
    | Binary(op, _, _) when op.IsRange || e.Type.IsTInt -> Some check
    | BuiltinCall(Builtin.Sum, _) -> Some check
    | _ -> None

/// Lists of integers that together have the neighbours of the first thresholds. They are short, since walks list all inputs.
let private around (thresholds: int64 list) : int64 list list =
    thresholds
    |> List.filter (fun n -> -maxInteger < n && n < maxInteger)
    |> List.distinct
    |> List.truncate 8
    |> List.chunkBySize 2
    |> List.map (fun chunk -> 1L :: List.collect (fun n -> [ n - 1L; n; n + 1L ]) chunk |> List.distinct)

/// The literals of NODEs and FUNCTIONs that the usual instances do not surround.
let private literals (program: Program) : int64 list =
    List.collect Walk.nodeExprs program.Nodes
    @ (program.Functions |> List.map _.Body)
    |> Seq.collect Walk.all
    |> Seq.choose (fun e ->
        match e.Node with
        | IntLiteral n when n > 2L -> Some n
        | Unary(UnaryOp.Negate, { Node = IntLiteral n }) when n > 1L -> Some -n
        | _ -> None)
    |> List.ofSeq

/// The values of a MODEL's constants; none if they are undefined.
let constantsOf (program: Program) (model: Model) : Map<string, Value> =
    match (ResolvedModel.planOf ResolvedModel.Check.Runs Set.empty program model).Settings with
    | Ok settings -> Map [ for c in settings.Constants -> c.Key, c.Value ]
    | Error _ -> Map.empty

let private integers (constants: Map<string, Value>) : int64 list =
    [
        for value in constants.Values do
            if value.Kind = Kind.Int then
                value.Number
    ]

/// Gives each constant in turn the first of its candidates with which the ASSUMEs still hold.
let private reassign (program: Program) (candidates: int -> Constant -> Model -> Expr seq) (model: Model) : Model =
    let conflicts = Parameters.conflicts program

    let assign (current: Model) (index: int, c: Constant) : Model =
        candidates index c current
        |> Seq.map (fun e ->
            { current with
                Constants =
                    [
                        for name, old in current.Constants -> name, (if name = c.Name then e else old)
                    ]
            })
        |> Seq.tryFind (fun changed -> conflicts changed = Some 0)
        |> Option.defaultValue current

    List.fold assign model (List.indexed program.Constants)

/// Random values of the constant's type that differ from the one that it has.
let private drawn (program: Program) (ints: int64 list) (index: int) (c: Constant) (model: Model) : Expr seq =
    let atoms: Literals.Atoms =
        {
            Program = program
            Principals = model.Principals
            Carriers = model.Carriers
            Ints = ints
        }

    let present =
        model.Constants
        |> List.filter (fst >> (=) c.Name)
        |> List.map (snd >> Show.expr program)

    Seq.init 8 (fun seed -> Literals.value atoms (Dice(int64 seed, int64 index)) c.Type)
    |> Seq.choose id
    |> Seq.filter (fun e -> not (List.contains (Show.expr program e) present))

/// Reverses ORDER if the ASSUMEs allow, so that SUBSET roles and constants name principals in other places.
let private reversed (program: Program) (model: Model) : Model =
    let variant =
        { model with
            Principals = [ for role, members in model.Principals -> role, List.rev members ]
        }

    if Parameters.conflicts program variant = Some 0 then
        variant
    else
        model

/// Changes every constant that can be changed. Integers stay within reach of a walk, and differ from each other.
let private shifted (program: Program) (model: Model) : Model =
    let candidates (index: int) (c: Constant) (current: Model) : Expr seq =
        let values = constantsOf program current

        match values.TryFind c.Name with
        | Some value when c.Type.IsTInt ->
            [ for step in [ 1L; 2L; 3L; 4L; 5L; -1L; -2L ] -> value.Number + step ]
            |> Seq.except (integers values)
            |> Seq.map Build.integer
        | _ -> drawn program [ 2L; 3L; 5L ] index c current

    reassign program candidates model

/// Puts the integers in constants just above `least`.
let private enlarged (program: Program) (least: int64) (model: Model) : Model =
    let candidates (index: int) (c: Constant) (current: Model) : Expr seq =
        if c.Type.IsTInt then
            [ Build.integer (least + 4L * int64 index) ]
        else
            drawn program [ least + 1L; least + 3L ] index c current

    reassign program candidates model

/// The variants of the instance, each with what distinguishes it.
let ofModel (program: Program) (model: Model) : (string * Model) list =
    let withInts (variant: Model) (ints: int64 list) : Model =
        { variant with
            Ints = Build.make (TSet TInt) (SetLiteral(List.map Build.integer (List.sort ints)))
        }

    let nearConstants (variant: Model) : Model list =
        match around (integers (constantsOf program variant)) with
        | [] -> [ variant ]
        | lists -> List.map (withInts variant) lists

    let changed, nearLiterals = shifted program model, around (literals program)

    [
        "ORDER reversed", reversed program model
        for variant in nearConstants changed @ List.map (withInts changed) nearLiterals do
            "other constants", variant
        for variant in nearConstants model @ List.map (withInts model) (nearLiterals @ scales) do
            "other integers", variant
        for least in largeIntegers do
            for variant in nearConstants (enlarged program least model) do
                "large constants", variant
    ]
    |> List.distinctBy snd
    |> List.filter (fun (_, variant) -> variant <> model)
