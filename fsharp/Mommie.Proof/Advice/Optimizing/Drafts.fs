/// The text of a deployment with its choices decided.
module Mommie.Proof.Optimizing.Drafts

open System.Text.RegularExpressions
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Proof
open Mommie.Proof.Optimizing.Choices

/// A decided choice, with the comment for its line.
type Decision =
    {
        Choice: Choice
        Value: string option
        Reason: string
    }

let private lineOf (decision: Decision) : string option =
    decision.Value
    |> Option.map (fun value -> $"{decision.Choice.Subject} : {value}")

let private entryOf (decision: Decision) : Span option =
    match decision.Choice.Position with
    | InPlace(entry, _)
    | Narrowed entry -> Some entry
    | Appended -> None

let private lastFirst (edits: Edits.Edit list) : Edits.Edit list =
    edits |> List.sortByDescending (fun e -> e.Span.StartLine, e.Span.StartColumn)

let private replacement (span: Span) (text: string) : Edits.Edit =
    { Title = ""; Span = span; Text = text }

let private commentPattern: Regex =
    Regex(@"//[^\n]*|/\*.*?\*/", RegexOptions.Singleline)

let private asOwnLines (text: string) : string =
    commentPattern.Matches text
    |> Seq.map (fun found -> found.Value + "\n")
    |> String.concat ""

/// The edits that decide the `?` of one entry. A comment at its end moves above it, and the reason takes its place.
let private editsOfEntry (text: string) (entry: Span, decisions: Decision list) : Edits.Edit list =
    let written, rest = Edits.cut text entry
    // A block comment that goes on in the next line stays where it is.
    let isMovable = commentPattern.Replace(rest, "").Trim() |> Seq.forall ((=) ';')
    let tail = if isMovable then rest else ""

    let start =
        { entry with
            EndLine = entry.StartLine
            EndColumn = entry.StartColumn
        }

    let whole =
        { entry with
            EndColumn = entry.EndColumn + tail.Length
        }

    let ending (reason: string) : string =
        if isMovable then $"; // {reason}" else $"; /* {reason} */"

    let holes =
        decisions
        |> List.choose (fun d ->
            match d.Choice.Position, d.Value with
            | InPlace(_, hole), Some value -> Some(replacement hole value)
            | _ -> None)

    match
        holes,
        decisions
        |> List.choose (fun d -> lineOf d |> Option.map (fun line -> line + ending d.Reason))
    with
    | [], [] ->
        let dropped =
            $"// {decisions.Head.Choice.Subject} needs no line: {decisions.Head.Reason}\n"

        [ replacement whole (asOwnLines (written + tail) + dropped) ]
    | [], lines -> [ replacement whole (asOwnLines (written + tail) + String.concat "\n" lines) ]
    | _ ->
        let after =
            { whole with
                StartLine = entry.EndLine
                StartColumn = entry.EndColumn
            }

        let reasons = decisions |> List.map _.Reason |> String.concat "; "

        replacement start (asOwnLines tail)
        :: replacement after (ending reasons)
        :: holes

let private append (file: string) (text: string) (section: SectionKind, decisions: Decision list) : string =
    let lines =
        decisions
        |> List.choose (fun d -> lineOf d |> Option.map (fun line -> $"{line}; // {d.Reason}"))

    match lines, Parser.parseDeployment file text with
    | _ :: _, (Some tree, _) ->
        Edits.apply text (Edits.insert file text tree section Edits.Last (String.concat "\n" lines))
    | _ -> text

/// A formatted text with decisions about it written in. The result needs formatting again.
let write (file: string) (text: string) (decisions: Decision list) : string =
    let filled =
        decisions
        |> List.choose (fun d -> entryOf d |> Option.map (fun entry -> entry, d))
        |> List.groupBy (fun (entry, _) -> entry.StartLine, entry.StartColumn)
        |> List.collect (fun (_, own) -> editsOfEntry text (fst own.Head, List.map snd own))
        |> lastFirst
        |> List.fold Edits.apply text

    decisions
    |> List.filter (entryOf >> Option.isNone)
    |> List.groupBy _.Choice.Section
    |> List.sortBy fst
    |> List.fold (append file) filled

/// The entry of the original file that a span of a draft lies in; None for an added line.
let origin (original: Deployment) (draft: Deployment) (span: Span) : Span option =
    let entriesOf (kind: SectionKind) : Entry list =
        original.Sections
        |> List.filter (fun s -> s.Kind = kind)
        |> List.collect _.Entries

    draft.Sections
    |> List.tryPick (fun section ->
        section.Entries
        |> List.indexed
        |> List.tryFind (fun (_, entry) -> Edits.contains (Edits.entrySpan entry) span)
        |> Option.bind (fun (index, entry) ->
            // Only narrowing shifts entries.
            if section.Kind = SectionKind.Authentication then
                entriesOf section.Kind
                |> List.tryFind (fun e -> Edits.arrowTextOf e = Edits.arrowTextOf entry)
            else
                entriesOf section.Kind |> List.tryItem index))
    |> Option.map Edits.entrySpan
