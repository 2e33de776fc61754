/// Values in messages about logs: with the names of their fields, and reduced to the part that differs.
module internal Mommie.Checking.Logs.ValueText

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value

let rec private whole (program: Program) (v: Value) : string =
    let all (items: string seq) : string = String.concat ", " items
    let items: string seq = v.Items |> Seq.map (whole program)

    match v.Kind with
    | Kind.Record when not (program.FindRecord v.Text).Origin.IsDeclared -> Show.value program v
    | Kind.Enum
    | Kind.Record when v.Items.Length > 0 -> $"""{v.Text}({all (Seq.map2 (fun f x -> f + " = " + x) (Data.fields program v.Text) items)})"""
    | Kind.Tuple -> $"({all items})"
    | Kind.Seq -> "SEQ{" + all items + "}"
    | Kind.Set -> "{" + all items + "}"
    | Kind.Map -> "MAP{" + all (items |> Seq.chunkBySize 2 |> Seq.map (String.concat ": ")) + "}"
    | Kind.Some -> $"SOME({all items})"
    | Kind.Term -> $"<the unlogged result of {Show.value program v}>"
    | _ -> Show.value program v

let show (program: Program) (v: Value) : string =
    PlainValues.abbreviated 160 (whole program v)

let call (program: Program) (name: string) (arguments: Value[]) : string = name + show program (tuple arguments)

/// The smallest parts in which two values differ: each with its path, such as `.entries[2].term`, and its two values.
let rec differences (program: Program) (a: Value) (b: Value) : (string * Value * Value) list =
    let inside (steps: string seq) (left: Value seq) (right: Value seq) : (string * Value * Value) list =
        [
            for step, x, y in Seq.zip3 steps left right do
                for path, one, other in differences program x y -> step + path, one, other
        ]

    match a.Kind with
    | _ when Value.Same(a, b) -> []
    | _ when a.Kind <> b.Kind -> [ "", a, b ]
    // Long collections would be cut off before they differ.
    | Kind.Seq when a.Items.Length <> b.Items.Length && max a.Items.Length b.Items.Length > 3 ->
        let common = Seq.zip a.Items b.Items |> Seq.takeWhile Value.Same |> Seq.length
        [ $" from index {common}", ofSeq a.Items[common..], ofSeq b.Items[common..] ]
    | Kind.Set when (intersect a b).Items.Length > 3 -> [ " without the common members", minus a b, minus b a ]
    | Kind.Map when not (Value.Same(domain a, domain b)) && max a.Items.Length b.Items.Length > 6 ->
        [
            " without the common entries",
            map (Array.except (pairs b) (pairs a)),
            map (Array.except (pairs a) (pairs b))
        ]
    | _ when a.Items.Length <> b.Items.Length -> [ "", a, b ]
    | Kind.Enum when a.Text <> b.Text -> [ "", a, b ]
    | Kind.Enum
    | Kind.Record -> inside (Data.fields program a.Text |> Seq.map ((+) ".")) a.Items b.Items
    | Kind.Seq -> inside (Seq.initInfinite (fun i -> $"[{i}]")) a.Items b.Items
    | Kind.Map when Value.Same(domain a, domain b) ->
        inside
            (pairs a |> Seq.map (fun (k, _) -> $"[{show program k}]"))
            (Seq.map snd (pairs a))
            (Seq.map snd (pairs b))
    | _ -> [ "", a, b ]

/// Compares what the program computes for `name` with what the log has: `term = 2, but the log has 3`.
let contrast (program: Program) (name: string) (computed: Value) (logged: Value) : string =
    differences program computed logged
    |> List.truncate 3
    |> List.map (fun (path, a, b) ->
        $"{(name + path).TrimStart '.'} = {show program a}, but the log has {show program b}")
    |> String.concat "; "
