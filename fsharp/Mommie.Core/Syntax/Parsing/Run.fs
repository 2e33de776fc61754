/// From a text to a grammar's result: lexer, brackets, parser, diagnostics.
module internal Mommie.Core.Syntax.Parsing.Run

open System
open System.Threading
open FParsec
open Mommie.Core.Text
open Mommie.Core.Syntax.Parsing.Tokens
open Mommie.Core.Syntax.Parsing.Reading
open Mommie.Core.Syntax.Parsing.Recovery

/// The result of `work`, computed on a thread with room for the deepest nesting that is allowed: a caller's own stack may be small.
let onDeepStack (work: unit -> 'a) : 'a =
    let mutable result = Unchecked.defaultof<'a>
    let mutable failure: exn option = None

    let thread =
        Thread(
            (fun () ->
                try
                    result <- work ()
                with e ->
                    failure <- Some e),
            32 * 1024 * 1024
        )

    thread.Start()
    thread.Join()

    match failure with
    | Some e -> raise (InvalidOperationException("the parser failed on its input", e))
    | None -> result

/// The tokens of `text` with their comments and brackets; lexical errors go to `report`.
let scan language file (text: string) (report: Report) : Source =
    let tokens, comments = Lexer.scan language file text report.Add
    let partner, unclosed = Brackets.pair file tokens report.Add

    {
        File = file
        Content = text
        Tokens = tokens
        Kinds = String(tokens |> Array.map _.Kind)
        Comments = comments
        Partner = partner
        Enclosing = Brackets.enclosing tokens partner
        Unclosed = unclosed
    }

/// What could be read of a text, whatever is wrong with it; where reading failed, and what could have stood there.
let readable (grammar: P<'a option>) (source: Source) : 'a option * struct (int * string list) list =
    let report = Report()
    use stream = new CharStream<State>(source.Kinds, 0, source.Kinds.Length)
    stream.UserState <- State(source, report)
    let reply = grammar stream
    (if ok reply then reply.Result else None), List.ofSeq report.Expected

let private read (grammar: P<'a option>) (source: Source) (report: Report) : 'a option * Diagnostic list =
    use stream = new CharStream<State>(source.Kinds, 0, source.Kinds.Length)
    stream.UserState <- State(source, report)
    let reply = grammar stream

    if not (ok reply) then
        reportFailure stream 0 reply.Error

    // Of what was told as a whole, the parts are not told.
    let diagnostics =
        report.Sorted
        |> List.filter (fun d -> not (stream.UserState.Whole.Exists(fun whole -> Span.isWithin whole d.Span)))

    if not (ok reply) || List.exists Diagnostic.isError diagnostics then
        None, diagnostics
    else
        reply.Result, diagnostics

/// A file with more tokens was written by no person, who could have meant something else.
let private mostMeant = 1_000_000

/// The errors where words were meant as operators (`a and b`), if any were. `lexical`: the errors of the lexer.
let private readAgain
    (grammar: P<'a option>)
    (source: Source)
    (lexical: Diagnostic list)
    (diagnostics: Diagnostic list)
    =
    let report = Report()
    List.iter report.Add lexical

    match
        if source.Tokens.Length > mostMeant then
            None
        else
            Habits.words source report.Add
    with
    | None -> diagnostics
    | Some tokens ->
        read
            grammar
            { source with
                Tokens = tokens
                Kinds = String(tokens |> Array.map _.Kind)
            }
            report
        |> snd

/// Runs `grammar` on `text`. The result is there exactly when no diagnostic is an error.
let run language (grammar: P<'a option>) (file: string) (text: string) : 'a option * Diagnostic list =
    Patterns.install ()

    let attempt text =
        let report = Report()
        let source = scan language file text report
        let lexical = report.Sorted
        let result, diagnostics = read grammar source report

        if language = Lexer.Language.Program && List.exists Diagnostic.isError diagnostics then
            None, readAgain grammar source lexical diagnostics
        else
            match LookAlikes.check (LookAlikes.stringsOf source) with
            | [] -> result, diagnostics
            | alike -> result, Diagnostic.sort (diagnostics @ alike)

    onDeepStack (fun () ->
        match attempt text with
        | Some tree, diagnostics -> Some tree, diagnostics
        | None, diagnostics ->
            let line =
                diagnostics
                |> List.tryFind Diagnostic.isError
                |> Option.map _.Span.StartLine
                |> Option.defaultValue 1

            match Wrapped.around language file text line with
            | Some wrapped -> None, [ wrapped ]
            | None ->
                let tokens text =
                    fst (Lexer.scan language file text ignore)

                match Capitals.restore tokens (attempt >> snd) text diagnostics with
                | _, _, [] -> None, diagnostics
                | restored, left, words -> None, Capitals.told file restored words :: left |> Diagnostic.sort)

/// `p` and then the end of the text, for parts of programs.
let whole (p: P<'a>) : P<'a option> =
    p
    .>> (fun s ->
        if s.IsEndOfStream then
            Reply(())
        else
            wanted "the end of the input")
    |>> Some
