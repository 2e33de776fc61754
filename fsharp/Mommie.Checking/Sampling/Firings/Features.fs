/// What the firings of a body can show.
module internal Mommie.Checking.Firings.Features

open System
open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Checking.Branches

/// A way to count the statements that a CITING pattern sends.
[<RequireQualifiedAccess>]
type Tally =
    | Statements
    | Issuers
    | Records
    /// those beyond the first of each issuer
    | Repeated
    /// those that the trigger did not use
    | Unused
    | Own
    | Lies

/// An unusual input of a firing. A place is a path through the variables, bindings, statements and constants that it reads.
[<RequireQualifiedAccess>]
type Extreme =
    /// an integer that does not fit 32 bits, and whether it does not fit a double either
    | Large of place: int list * isInexact: bool
    /// a principal that a map of weights omits; the empty place stands for any member of the role
    | Weightless of weights: string * place: int list

/// Something that a firing shows. A body's expressions are numbered in the order of `expressions`.
[<RequireQualifiedAccess>]
type Feature =
    /// the `abstraction` of an expression's value
    | Value of expression: int * abstraction: int64
    /// the difference between the integers that an expression compares or combines, from -2 to 2
    | Margin of expression: int * difference: int64
    /// whether a variable, by its index, changes
    | Change of variable: int * changes: bool
    /// the `shape` of each map that the trigger binds
    | Maps of (int * bool) list list
    /// the set of branches taken, hashed
    | Path of uint64
    /// the `magnitude` of an integer that is not small
    | Magnitude of expression: int * magnitude: int
    /// a difference of at most 1 between large integers
    | Close of expression: int * difference: int64 * magnitude: int
    /// an integer that no double has
    | Inexact of expression: int
    /// different integers that are equal as doubles, and whether the first is greater
    | Blurred of expression: int * isGreater: bool
    /// of a division: the remainder as 0, 1, -1 for the greatest or 2 for another, and the quotient from -1 to 2
    | Division of expression: int * remainder: int64 * quotient: int64
    /// a scalar in the variables and bindings, by its place. It tells firings apart in which a constant turns off the code that reads it.
    | Input of place: int list * abstraction: int64 * magnitude: int
    /// what the CITING pattern at a line and column sends
    | Cited of file: string * line: int * column: int * tally: Tally * count: int
    /// an unusual input together with something that the body did
    | Extreme of input: Extreme * outcome: Feature

/// Where narrower types end: a digit, a byte, 16, 31 and 32 bits, and the integers of a double.
let private limits: int64[] =
    [| 9L; 255L; 65_535L; (1L <<< 31) - 1L; (1L <<< 32) - 1L; 1L <<< 53 |]

/// How many of the `limits` the number exceeds, with its sign.
let magnitude (number: int64) : int =
    let mutable exceeded = 0

    while exceeded < limits.Length
          && (number > limits[exceeded] || number < -limits[exceeded]) do
        exceeded <- exceeded + 1

    sign number * exceeded

/// Tells apart the values at which code tends to go wrong: truth values, small integers and sizes, NIL, members of an ENUM.
let abstraction (value: Value) : int64 =
    match value.Kind with
    | Kind.Bool
    | Kind.Enum -> value.Number
    | Kind.Int -> Math.Clamp(value.Number, -2L, 3L)
    | Kind.Map -> int64 (min 3 (value.Items.Length / 2))
    | Kind.Set
    | Kind.Seq
    | Kind.Some -> int64 (min 3 value.Items.Length)
    | _ -> 0L

/// The `Input` features of values, and of their fields.
let rec inputs (place: int list) (values: Value seq) : Feature list =
    [
        for index, value in Seq.indexed values do
            match value.Kind with
            | Kind.Record
            | Kind.Part
            | Kind.Tuple -> yield! inputs (index :: place) value.Items
            | Kind.Enum ->
                Feature.Input(index :: place, abstraction value, 0)
                yield! inputs (int value.Number :: index :: place) value.Items
            | Kind.Principal -> Feature.Input(index :: place, value.Number, 0)
            | Kind.Int -> Feature.Input(index :: place, abstraction value, magnitude value.Number)
            | _ -> Feature.Input(index :: place, abstraction value, 0)
    ]

/// The first values of a map, each by its rank among them and by whether it is NIL or negative. Code that picks from a quorum's
/// values depends on their order.
let shape (map: Value) : (int * bool) list =
    let values = pairs map |> Seq.map snd |> Seq.truncate 3 |> List.ofSeq
    let ranked = (set values).Items

    [
        for value in values ->
            Array.IndexOf(ranked, value), value.Kind = Kind.Nil || value.Kind = Kind.Int && value.Number < 0L
    ]

/// The expressions of a lowered body that stand for those of the body as written, each with the number of its original.
///
/// Lowering inserts ghost code and expands expressions, so positions differ. It keeps spans and types, and an expansion's outermost
/// expression comes first. Assignments to added variables are skipped, since they may repeat an expression ahead of its original.
let counterparts (node: Node) (written: Statement list) (lowered: Statement list) : (Expr * int) list =
    let key (e: Expr) : string * int list * Types.Type =
        e.Span.File, [ e.Span.StartLine; e.Span.StartColumn; e.Span.EndLine; e.Span.EndColumn ], e.Type

    let isWritten (s: Statement) : bool =
        match s.Node with
        | Assign(name, _) -> node.Variables |> List.exists (fun v -> v.Name = name)
        | _ -> true

    let unmatched =
        dict
            [
                for place, originals in Array.indexed (expressions written) |> Array.groupBy (snd >> key) ->
                    place, Queue<int>(Array.map fst originals)
            ]

    [
        for e in Walk.statements lowered |> Seq.filter isWritten |> Seq.collect evaluatedBy do
            match unmatched.TryGetValue(key e) with
            | true, numbers when numbers.Count > 0 -> e, numbers.Dequeue()
            | _ -> ()
    ]

/// The expressions of the FUNCTIONs that some of these call, directly or not. Both lists include subexpressions.
let rec called (functions: Function list) (callers: Expr list) : Expr list =
    let isCalled (f: Function) : bool =
        callers
        |> List.exists (fun e ->
            match e.Node with
            | CallFunction(name, _)
            | CallNodeFunction(_, name, _) -> name = f.Name
            | _ -> false)

    match List.partition isCalled functions with
    | [], _ -> []
    | reached, rest ->
        let inner = reached |> List.collect (_.Body >> Walk.all >> List.ofSeq)
        inner @ called rest inner

/// The features of the firing that is under way.
[<Sealed>]
type Shown() =
    /// Those of the body's own expressions and effects, of which each new one earns a test.
    member val Basic: HashSet<Feature> = HashSet<Feature>()

    /// Those of FUNCTIONs, large values and citations. They are many, so few firings are picked to cover them.
    member val Detailed: HashSet<Feature> = HashSet<Feature>()

    member this.Clear() : unit =
        this.Basic.Clear()
        this.Detailed.Clear()
