/// Turns sites into edits of a program's text. A mutant is the edited text, so the checker sees exactly what a user can write out.
module Mommie.Checking.Mutating.Mutants

open System
open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Typing
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree
open Mommie.Checking.Mutating.Sites

[<NoEquality; NoComparison>]
type Mutant =
    {
        /// made of its owner, its kind and the words that it changes, so that edits elsewhere keep it
        Name: string
        Kind: string
        Description: string
        Span: Span
        /// the lines that it changes, and what they become
        Before: string list
        After: string list
        /// the whole text of the file that `Span` is in, after the change
        Edited: Lazy<string>
    }

/// A file as words, so that comments and layout do not affect an edit.
[<Sealed>]
type private File(path: string, text: string) =
    let words: Drafts.Word[] = (Drafts.program path text).Words
    let places: (int * int)[] = words |> Array.map (fun w -> w.Line, w.Column)

    let firstFrom (line: int, column: int) : int =
        let found =
            Array.BinarySearch(places, (line, column), ComparisonIdentity.Structural)

        if found >= 0 then found else ~~~found

    member _.Text: string = text
    member _.Words: Drafts.Word[] = words

    member _.Spelling(index: int) : string =
        text[words[index].Start .. words[index].End - 1]

    /// The first and the last word of a span. That of `(a) + b` may begin inside the parentheses, so they are balanced.
    member this.Range(span: Span) : int * int =
        let first, last =
            firstFrom (span.StartLine, span.StartColumn), firstFrom (span.EndLine, span.EndColumn) - 1

        let depths =
            [ first..last ]
            |> List.scan
                (fun depth i ->
                    depth
                    + (match this.Spelling i with
                       | "(" -> 1
                       | ")" -> -1
                       | _ -> 0))
                0

        let unopened = -(List.min depths)
        first - unopened, last + unopened + List.last depths

    /// The first word from this one on that is spelled so.
    member this.Find(spelling: string, from: int) : int =
        seq { from .. words.Length - 1 } |> Seq.find (this.Spelling >> (=) spelling)

    /// The semicolon that ends what begins at this word. One inside a pattern's braces does not.
    member this.End(from: int) : int =
        let rec search (i: int) (depth: int) : int =
            match this.Spelling i with
            | ";" when depth = 0 -> i
            | word when words[i].Kind.IsName || word.Contains '"' -> search (i + 1) depth
            | word -> search (i + 1) (depth + word.AsSpan().Count '{' - word.AsSpan().Count '}')

        search from 0

    member this.Quote(first: int, last: int) : string =
        [
            for i in first..last ->
                (if i > first && words[i].Start > words[i - 1].End then
                     " "
                 else
                     "")
                + this.Spelling i
        ]
        |> String.concat ""

/// The replacement of a range of words.
type private Edit =
    {
        Range: int * int
        Text: string
        Label: string
        Summary: string
        /// the words that identify it within its owner
        Subject: string
    }

let private spanOf (change: Change) : Span =
    match change with
    | Change.Quorum(e, _)
    | Change.FaultBound e
    | Change.Conjunct e
    | Change.Argument e
    | Change.Comparison(_, e, _)
    | Change.Extreme(_, e)
    | Change.TieBreak(e, _)
    | Change.Issuer e -> e.Span
    | Change.Constraint span
    | Change.Stable span -> span
    | Change.Assignment s -> s.Span

let private offByOne (file: File) (e: Expr) (by: int) : string =
    let sign = if by > 0 then "+" else "-"

    match e.Node with
    | IntLiteral n -> string (n + int64 by)
    | Binary _
    | Identifier _
    | Call _
    | BuiltinCall _ -> $"{file.Quote(file.Range e.Span)} {sign} 1"
    | _ -> $"({file.Quote(file.Range e.Span)}) {sign} 1"

let private editOf (file: File) (change: Change) : Edit =
    let first, last = file.Range(spanOf change)

    let edit (label: string) (range: int * int) (text: string) (summary: string -> string) : Edit =
        let subject = file.Quote range

        {
            Range = range
            Text = text
            Label = label
            Summary = summary subject
            Subject = subject
        }

    match change with
    | Change.Quorum(size, by) ->
        let label, verb =
            if by < 0 then
                "smaller-quorum", "lowers"
            else
                "larger-quorum", "raises"

        // After `q R ==`, the literal 1 would bind a principal instead of a set.
        let text =
            if size.Node = IntLiteral 2L && by < 0 && file.Spelling(first - 1) = "==" then
                "2 - 1"
            else
                offByOne file size by

        edit label (first, last) text (fun e -> $"{verb} the quorum `{e}` by one")
    | Change.FaultBound most ->
        edit "more-faults" (first, last) (offByOne file most 1) (fun e -> $"raises the fault bound `{e}` by one")
    | Change.Conjunct _ -> edit "condition" (first, last) "TRUE" (fun e -> $"drops the condition `{e}`")
    | Change.Constraint _ ->
        let start =
            seq { first .. -1 .. 1 } |> Seq.find (fun i -> file.Spelling(i - 1) <> "(")

        edit "constraint" (start, file.End first) "" (fun e -> $"drops the constraint `{e}`")
    | Change.Argument _ -> edit "constraint" (first, last) "_" (fun e -> $"drops the constraint `{e}`")
    | Change.Assignment _ -> edit "assignment" (first, file.End first) "" (fun e -> $"drops the assignment `{e}`")
    | Change.Stable _ ->
        let word = file.Find("STABLE", first)
        edit "stable" (word, word + 1) (file.Spelling(word + 1)) (fun _ -> "drops STABLE")
    | Change.Issuer _ -> edit "issuer" (first, last) "_" (fun e -> $"accepts any issuer instead of `{e}`")
    | Change.TieBreak(_, rival) ->
        let text = rival |> Option.fold (fun _ e -> file.Quote(file.Range e.Span)) "0"
        edit "tie-break" (first, last) text (fun e -> $"no longer breaks ties by `{e}`")
    | Change.Extreme(extreme, _) ->
        let word = file.Find(Spelling.extremeName extreme, first)
        let other = if extreme.IsGreatest then "LEAST" else "GREATEST"
        let whole = file.Quote(first, last)

        { edit "extreme" (word, word) other (fun written -> $"has {other} for {written} in `{whole}`") with
            Subject = whole
        }
    | Change.Comparison(op, left, right) ->
        let written, other =
            match op with
            | BinaryOp.Less -> "<", "<="
            | BinaryOp.LessEqual -> "<=", "<"
            | BinaryOp.Greater -> ">", ">="
            | _ -> ">=", ">"

        let operator, whole =
            file.Find(written, last + 1), file.Quote(file.Range(Span.join left.Span right.Span))

        // Without the space, `<=-1` would become `<-1`.
        let text =
            if
                file.Spelling(operator + 1) = "-"
                && file.Words[operator + 1].Start = file.Words[operator].End
            then
                other + " "
            else
                other

        { edit "comparison" (operator, operator) text (fun _ -> $"has {other} for {written} in `{whole}`") with
            Subject = whole
        }

let private mutantOf (path: string, file: File) (name: string) (edit: Edit) : Mutant =
    let first, last = file.Words[fst edit.Range], file.Words[snd edit.Range]
    let before, after = file.Text[.. first.Start - 1], file.Text[last.End ..]
    let lineStart = before[before.LastIndexOf '\n' + 1 ..]
    let lineEnd = after[.. (after + "\n").IndexOf '\n' - 1]

    let lines (middle: string) : string list =
        [
            for line in (lineStart + middle + lineEnd).Split '\n' do
                if line.Trim() <> "" then
                    line.TrimEnd()
        ]

    {
        Name = name
        Kind = edit.Label
        Description = edit.Summary
        Span =
            {
                File = path
                StartLine = first.Line
                StartColumn = first.Column
                EndLine = last.Line
                EndColumn = last.Column + last.End - last.Start
            }
        Before = lines file.Text[first.Start .. last.End - 1]
        After = lines edit.Text
        Edited = lazy (before + edit.Text + after)
    }

let private callsIn (written: Program) : Sites.Call list =
    let listener = Symbols.Listener ""
    Check.heard listener (fun _ -> None) written |> ignore

    [
        for u in listener.Uses do
            match u.Meaning with
            | Symbols.OfProgram meaning when meaning.IsFunctionName -> { At = u.At; Declared = u.Declared }
            | Symbols.OfNode(_, meaning) when meaning.IsNodeFunctionName -> { At = u.At; Declared = u.Declared }
            | _ -> ()
    ]

/// All mutants of a program, in the order of its declarations, and the FUNCTIONs that are spared because a claim calls them. `texts` has
/// the name and text of each of its files, and `written` is its tree with the imports inserted.
let ofProgram (texts: (string * string) list) (written: Program) : Mutant list * string list =
    let files = Map [ for path, text in texts -> path, File(path, text) ]
    let seen = Dictionary<string, int>()

    let namesIn (span: Span) : Set<string> =
        let file = files[span.File]
        let first, last = file.Range span

        Set
            [
                for i in first..last do
                    if file.Words[i].Kind.IsName then
                        file.Spelling i
            ]

    let sites, spared = Sites.ofProgram namesIn (callsIn written) written

    [
        for site in sites do
            let path = (spanOf site.Change).File
            let edit = editOf files[path] site.Change
            let hash = Mommie.Core.Semantics.TraceFile.hash (edit.Subject.Replace(" ", ""))
            let name = $"{site.Owner}.{edit.Label}.{hash[..3]}"
            seen[name] <- 1 + (if seen.ContainsKey name then seen[name] else 0)
            mutantOf (path, files[path]) (if seen[name] = 1 then name else $"{name}.{seen[name]}") edit
    ],
    spared
