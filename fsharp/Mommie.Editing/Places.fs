namespace Mommie.Api.Editing

open System.Collections.Generic
open Mommie.Api

/// What a name is, as far as editors tell names apart.
type NameKind =
    | Program = 0
    | Role = 1
    | RoleSet = 2
    | Constant = 3
    | OpaqueType = 4
    | Enum = 5
    | EnumMember = 6
    | Record = 7
    | Field = 8
    | Function = 9
    | Extern = 10
    | Duration = 11
    | Node = 12
    | Variable = 13
    | Input = 14
    | Output = 15
    | Procedure = 16
    | Transition = 17
    | Property = 18
    | Model = 19
    | Local = 20
    | Principal = 21
    | Value = 22
    | Keyword = 23
    | BuiltInType = 24
    | Mechanism = 25
    | Section = 26
    | Deployment = 27

/// A declared thing in the outline of a text.
type Symbol =
    {
        Name: string
        Kind: NameKind
        /// Its type, say; may be empty.
        Detail: string
        /// All of the declaration.
        Span: SourceSpan
        /// The name in it.
        NameSpan: SourceSpan
        Children: IReadOnlyList<Symbol>
    }

/// What is known of the name at a place, as Markdown.
type Hover = { Span: SourceSpan; Text: string }

/// Something that could be written at a place.
type Completion =
    {
        Name: string
        Kind: NameKind
        /// Its type or what it is, on one line; may be empty.
        Detail: string
        /// Its documentation; may be empty.
        Text: string
    }

/// What could be written at a place, and what of the text it takes the place of.
type Completions =
    {
        Span: SourceSpan
        Items: IReadOnlyList<Completion>
    }

/// What a word of a text is, for colours.
type WordColour =
    | Keyword = 0
    | Comment = 1
    | Number = 2
    | Text = 3
    | Type = 4
    | EnumMember = 5
    | Field = 6
    | Variable = 7
    | Parameter = 8
    | Function = 9
    | Constant = 10

/// A word on one line with its colour. Line and column count from 1.
[<Struct>]
type ColouredWord =
    {
        Line: int
        Column: int
        Length: int
        Colour: WordColour
        /// Whether the name is introduced here.
        Introduces: bool
    }

/// A text that becomes smaller when it is folded: its first and last line.
[<Struct>]
type Fold =
    {
        First: int
        Last: int
        IsComment: bool
    }

/// The changes that give something another name everywhere, or why it cannot have that name.
type Renaming =
    {
        Edits: IReadOnlyList<TextFix>
        /// Null where nothing speaks against it.
        Refusal: string | null
    }
