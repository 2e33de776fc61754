/// Keywords that were typed in lower case: a text that cannot be read is read again with them in capitals, one after the other, as long
/// as reading gets further. All of them are told at once.
module internal Mommie.Core.Syntax.Parsing.Capitals

open System
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Parsing.Tokens

/// How many characters are read again at most, over all attempts.
let private mostRead = 4_000_000

let private isMeant (word: string) =
    let upper = word.ToUpperInvariant()

    upper <> word
    && (isKeyword (wordKind upper) || ContextualWords.all.Contains upper)

let private isBefore (a: Span) (b: Span) =
    struct (a.StartLine, a.StartColumn) < struct (b.StartLine, b.StartColumn)

/// The text with such keywords in capitals, and the places of those words; `scan` finds its tokens, and `errors` what is wrong
/// with a text, in order.
let restore (scan: string -> Token[]) (errors: string -> Diagnostic list) (text: string) (found: Diagnostic list) =
    let rec go (text: string) (found: Diagnostic list) (changed: (Token * string) list) (left: int) =
        match found |> List.tryFind Diagnostic.isError with
        | None -> text, found, changed
        | Some _ when left < text.Length -> text, found, changed
        | Some first ->
            let tokens = scan text

            let at =
                tokens
                |> Array.tryFindIndex (fun t ->
                    t.Line > first.Span.StartLine
                    || t.Line = first.Span.StartLine && t.Column >= first.Span.StartColumn)
                |> Option.defaultValue tokens.Length

            // The word at which reading stopped, or one that it took for a name just before.
            let attempt =
                seq {
                    at
                    at - 1
                    at - 2
                }
                |> Seq.filter (fun k -> k >= 0 && k < tokens.Length && tokens[k].Kind = Identifier)
                |> Seq.tryPick (fun k ->
                    let t = tokens[k]
                    let word = text.Substring(t.Start, t.End - t.Start)

                    if isMeant word then
                        let next =
                            text.Remove(t.Start, word.Length).Insert(t.Start, word.ToUpperInvariant())

                        let now = errors next

                        match now |> List.tryFind Diagnostic.isError with
                        | Some still when not (isBefore first.Span still.Span) -> None
                        | _ -> Some(next, now, (t, word))
                    else
                        None)

            match attempt with
            | Some(next, now, word) -> go next now (word :: changed) (left - 3 * text.Length)
            | None -> text, found, changed

    go text found [] mostRead

/// One error about all of these words.
let told (file: string) (restored: string) (changed: (Token * string) list) : Diagnostic =
    let changed = changed |> List.sortBy (fun (t, _) -> t.Start)
    let first, word = List.head changed
    let last, _ = List.last changed

    let span: Span =
        {
            File = file
            StartLine = first.Line
            StartColumn = first.Column
            EndLine = first.Line
            EndColumn = first.Column + first.End - first.Start
        }

    let whole =
        { span with
            EndLine = last.Line
            EndColumn = last.Column + last.End - last.Start
        }

    let others =
        match changed |> List.map snd |> List.distinct with
        | [ _ ] -> ""
        | words ->
            "; so are "
            + (words.Tail
               |> List.truncate 8
               |> List.map (fun w -> "`" + w + "`")
               |> String.concat ", ")

    Diagnostic.error
        "MOM1021"
        span
        $"expected `{word.ToUpperInvariant()}`, found `{word}`: keywords are written in upper case{others}"
    |> Diagnostic.withMend "Write keywords in capitals."
    |> Diagnostic.withFix "write keywords in capitals" whole (restored.Substring(first.Start, last.End - first.Start))
