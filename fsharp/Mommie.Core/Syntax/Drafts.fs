/// Texts while they are written: what can be read of them whatever is wrong, for editors.
module Mommie.Core.Syntax.Drafts

open System
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Core.Syntax.Parsing

/// What a part of a text is, as far as its letters tell.
[<RequireQualifiedAccess>]
type WordKind =
    | Keyword
    | Name
    | Number
    | Text
    /// a section header of a deployment
    | Header
    /// the address of a principal, its `@` included
    | Address
    | Sign

/// A word or a sign and its place. `Start` and `End` are offsets into the text, `End` exclusive; lines and columns count from 1.
[<Struct>]
type Word =
    {
        Kind: WordKind
        Start: int
        End: int
        Line: int
        Column: int
    }

/// A comment and the lines that it stands on.
[<Struct>]
type Remark =
    {
        Line: int
        Column: int
        EndLine: int
        Length: int
        /// the characters on its last line
        LastLength: int
        OwnLine: bool
    }

/// A text with errors as far as it was read. What failed is left out.
type Draft<'tree> =
    {
        Tree: 'tree option
        Words: Word[]
        Remarks: Remark[]
        /// where reading failed, as an offset into the text, and what could have stood there, as messages name it
        Expected: (int * string list) list
    }

let private kindOf (t: Tokens.Token) =
    if Tokens.isKeyword t.Kind then
        WordKind.Keyword
    elif t.Kind = Tokens.Identifier then
        WordKind.Name
    elif t.Kind = Tokens.Integer then
        WordKind.Number
    elif t.Kind = Tokens.Text then
        WordKind.Text
    elif t.Kind = Tokens.Header || t.Kind = Tokens.BadHeader then
        WordKind.Header
    elif t.Kind = Tokens.Address then
        WordKind.Address
    else
        WordKind.Sign

let private draft language grammar file (text: string) : Draft<'tree> =
    Patterns.install ()

    Run.onDeepStack (fun () ->
        let source = Run.scan language file text (Reading.Report())
        let tree, expected = Run.readable grammar source

        {
            Tree = tree
            Words =
                source.Tokens
                |> Array.map (fun t ->
                    {
                        Kind = kindOf t
                        Start = t.Start
                        End = t.End
                        Line = t.Line
                        Column = t.Column
                    })
            Remarks =
                source.Comments
                |> Array.map (fun c ->
                    {
                        Line = c.Line
                        Column = c.Column
                        EndLine = c.EndLine
                        Length = c.Text.Length
                        LastLength = c.Text.Length - (c.Text.LastIndexOfAny [| '\n'; '\r' |] + 1)
                        OwnLine = c.OwnLine
                    })
            Expected =
                expected
                |> List.map (fun struct (i, labels) ->
                    (if i < source.Tokens.Length then
                         source.Tokens[i].Start
                     else
                         text.Length),
                    labels)
        })

/// What can be read of a program.
let program (file: string) (text: string) : Draft<Program> =
    draft Lexer.Language.Program Declarations.program file text

/// What can be read of a deployment.
let deployment (file: string) (text: string) : Draft<Deployment> =
    draft Lexer.Language.Deployment Deployments.deployment file text

/// The reserved words.
let keywords: string[] = Tokens.keywords

/// Words of a program that are not reserved: they are keywords wherever they do not name something.
let contextualWords: Set<string> =
    set Spelling.contextualBuiltins.Keys + ContextualWords.ofPrograms

/// Whether a text could be a name of a program.
let isName (text: string) =
    text <> ""
    && text <> "_"
    && (Char.IsAsciiLetter text[0] || text[0] = '_')
    && text |> Seq.forall (fun c -> Char.IsAsciiLetterOrDigit c || c = '_' || c = '\'')
    && Tokens.wordKind text = Tokens.Identifier
