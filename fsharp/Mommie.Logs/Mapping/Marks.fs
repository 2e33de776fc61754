/// Recognises a line that a rule nearly selects: its text has the keys and values that the rule tests, but not where the rule reads them.
/// That is an event in another encoding, such as one that is quoted, nested or pretty-printed.
module internal Mommie.Checking.Logs.Marks

open System
open System.Text.Json
open System.Text.RegularExpressions
open Mommie.Core.Syntax.Tree
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.Fields

let private colour: Regex = Regex(@"\e\[[0-9;]*[A-Za-z]")

let withoutColours (line: string) : string = colour.Replace(line, "")

/// A field that a rule needs, and the value that it compares it with, if any.
[<Sealed>]
type Mark(path: Step list, value: string option) =
    let key: string =
        match List.tryLast path with
        | Some(Step.Key name) -> name
        | _ -> ""

    let escaped: string = Regex.Escape(defaultArg value "")

    let pair: Lazy<Regex> =
        let quote = """(\\{0,15}["']|\\{1,8}u002[27])"""
        let bare = $@"{escaped}($|[\s,;}})\]\\])"

        lazy
            Regex(
                $@"(^|\W|u002[27]){Regex.Escape key}({quote}?\s*(:|=>?)\s*{quote}{escaped}{quote}|({quote}\s*:\s*|=){bare})"
            )

    let alone: Lazy<Regex> =
        let rest = if value.IsSome then $"""\s*"?{escaped}"?,?\s*$""" else ""
        lazy Regex($"""(^|\s)"{Regex.Escape key}"\s*:{rest}""")

    let spelling (e: JsonElement) : string =
        if isKind JsonValueKind.String e then
            text e
        else
            e.GetRawText()

    member _.Description: string =
        match value with
        | Some word -> $"'{abbreviated 60 word}' as '{describe path}'"
        | None -> $"the field '{describe path}'"

    /// Whether the line has it where the rule reads it.
    member _.Holds(line: Subject) : bool =
        find line path
        |> Option.exists (fun e -> value |> Option.forall ((=) (spelling e)))

    /// Whether the text has it in any form. A tab makes other columns of a prefix, unless they begin alike.
    member _.IsIn(line: Subject, written: string, prefix: string) : bool =
        match path, value with
        | [ Step.Key "prefix"; Step.Position i ], Some word ->
            let words = prefix.Split([| ' '; '\t' |], StringSplitOptions.RemoveEmptyEntries)

            i < int64 words.Length
            && words[int i] = word
            && find line path
               |> Option.forall (fun e -> not ((spelling e).StartsWith(word + " ", StringComparison.Ordinal)))
        | _, Some word -> key <> "" && written.Contains word && pair.Value.IsMatch written
        | _, None -> false

    /// Whether the text is its line of a pretty-printed object.
    member _.IsAloneIn(prefix: string) : bool =
        key <> "" && prefix.Contains key && alone.Value.IsMatch prefix

/// The marks that a condition needs. This keeps its shape, since the ways in which it can hold are exponentially many.
[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Needs =
    | One of Mark
    | All of Needs list
    | Any of Needs list

let rec private needsOf (isField: string -> bool) (e: Expr) : Needs =
    let compared (field: Expr) (literal: Expr) : Needs list =
        match pathOf isField field, literal.Node with
        | Some path, StringLiteral word -> [ Needs.One(Mark(path, Some word)) ]
        | Some path, IntLiteral number -> [ Needs.One(Mark(path, Some(string number))) ]
        | _ -> []

    match e.Node with
    | Binary(BinaryOp.And, a, b) -> Needs.All [ needsOf isField a; needsOf isField b ]
    | Binary(BinaryOp.Or, a, b) -> Needs.Any [ needsOf isField a; needsOf isField b ]
    | Binary(BinaryOp.Equal, a, b) -> Needs.All(compared a b @ compared b a)
    | Binary(BinaryOp.In, a, { Node = SetLiteral items }) -> Needs.Any(List.map (compared a >> Needs.All) items)
    | _ -> Needs.All []

/// The marks of all the ways of meeting the needs with marks that pass the test. None if there is no such way.
let rec private met (test: Mark -> bool) (needs: Needs) : Mark list option =
    match needs with
    | Needs.One mark -> if test mark then Some [ mark ] else None
    | Needs.All parts ->
        (Some [], parts)
        ||> List.fold (fun found part -> found |> Option.bind (fun marks -> met test part |> Option.map ((@) marks)))
    | Needs.Any parts ->
        match List.choose (met test) parts with
        | [] -> None
        | ways -> Some(List.concat ways)

let rec private tryFindMark (test: Mark -> bool) (needs: Needs) : Mark option =
    match needs with
    | Needs.One mark -> if test mark then Some mark else None
    | Needs.All parts
    | Needs.Any parts -> List.tryPick (tryFindMark test) parts

/// The marks of a rule. One that compares no field with a literal is known by the keys of `paths`.
let ofRule (isField: string -> bool) (where: Expr option) (paths: Step list list) : Needs =
    match Option.map (needsOf isField) where with
    | Some needs when (tryFindMark (fun _ -> true) needs).IsSome -> needs
    | _ ->
        Needs.Any
            [
                for root in List.distinct (List.map (List.truncate 1) paths) -> Needs.One(Mark(root, None))
            ]

/// Whether the line meets the needs with at least one mark, and has each where the rule reads it.
let areInPlace (needs: Needs) (line: Subject) : bool =
    met (fun mark -> mark.Holds line) needs |> Option.exists (List.isEmpty >> not)

/// A mark that the line has out of place. `written` is its whole text, and `prefix` the part before any JSON.
let misplaced (needs: Needs) (line: Subject, written: string, prefix: string) : Mark option =
    met (fun mark -> mark.IsIn(line, written, prefix) || mark.Holds line) needs
    |> Option.bind (List.tryFind (fun mark -> not (mark.Holds line)))
    |> Option.orElseWith (fun () ->
        needs
        |> tryFindMark (fun mark -> mark.IsAloneIn prefix && not (mark.Holds line)))
