/// Programs whose MODEL leaves SEQ or DEPTH to the checker's default, which depends on the sizes of their types.
module internal Mommie.Testing.Random.Limits

open System.Text.RegularExpressions
open Mommie.Core.Model.Types
open Mommie.Testing.Random.Scope

/// The default is 1 instead of 2 if a type would have more values than this.
let private threshold: float = 10_000.0

/// The number of values of a type from `nested`, with sequences up to this length.
let rec private size (longest: int) (t: Type) : float =
    match t with
    | TSeq item -> List.sumBy (pown (size longest item)) [ 0..longest ]
    | TSet item -> 2.0 ** size longest item
    | TOption item -> 1.0 + size longest item
    | TTuple items -> items |> List.fold (fun count item -> count * size longest item) 1.0
    | _ -> 2.0

let rec private nested (choices: Choices) (depth: int) : Type =
    let inner () : Type = nested choices (depth - 1)

    if depth = 0 then
        choices.Pick [ TBool; colour ]
    else
        choices.Weighted
            [
                4, inner >> TSeq
                1, inner >> TSet
                1, inner >> TOption
                1, fun () -> TTuple [ inner (); inner () ]
            ]
            ()

/// A type that is small with sequences of one member, and just above the threshold with two.
let rec private largeType (choices: Choices) : Type =
    let t = nested choices (3 + choices.Below 2)

    if size 1 t <= 40.0 && size 2 t > threshold && size 2 t < 4.0 * threshold then
        t
    else
        largeType choices

/// It has 16 values with DEPTH 1, and 83,521 with DEPTH 2.
let private tree: string =
    "RECORD Tree { OPTION<Tree> nw; OPTION<Tree> ne; OPTION<Tree> sw; OPTION<Tree> se; }"

/// Adds an input of a large type, on which no probe depends. It lowers the default even if it is never called.
let private withLargeInput (choices: Choices) (schema: Schema) (text: string) : string =
    let role = roleOf schema (fst (choices.Pick schema.Nodes))
    let header = $"NODE {role.Name} IN {role.Set} {{"
    let isDeep = choices.Chance 15

    let lines =
        [
            if isDeep then
                tree
            header
            "VAR Bool loaded <- FALSE;"
            $"""INPUT load({(if isDeep then "Tree" else show (largeType choices))} bulk);"""
            "TRANSITION Load ON load(bulk) @@{ loaded <- TRUE; @@}"
        ]

    text.Replace(header, String.concat "\n" lines)
    |> Disruptions.withItem (if choices.Chance 90 then "INPUT load AT MOST 0;" else "")

/// The program without its SEQ, its DEPTH or both, and often with a type that lowers their default.
let omit (choices: Choices) (schema: Schema) (text: string) : string =
    let omitted =
        choices.Weighted [ 6, @"SEQ AT MOST 1; DEPTH \d;"; 3, "SEQ AT MOST 1; "; 1, @" DEPTH \d;" ]

    Regex.Replace(text, omitted, "")
    |> if choices.Chance 50 then
           withLargeInput choices schema
       else
           id
