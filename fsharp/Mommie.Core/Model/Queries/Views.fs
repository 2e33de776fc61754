/// A pattern over several types matches their statements, the *originals*, and sees each as a record of the fields that the types
/// share (docs/adr/0078-views.md).
module Mommie.Core.Model.Views

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The record types whose statements the pattern matches.
let typesOf (p: Pattern) : string list =
    if p.Originals.IsEmpty then
        [ p.Record ]
    else
        p.Originals |> List.map _.Viewed

/// Whether the pattern matches statements of the type.
let matches (record: string) (p: Pattern) : bool = List.contains record (typesOf p)

/// The pattern once for each of its types, for the analyses of how a type is read. A field that the types do not share is multivalent,
/// since a match does not tell its values apart. The binder and the expressions still have the view's type, so do not evaluate a part.
let parts (p: Pattern) : Pattern list =
    let part (original: Original) : Pattern =
        let wanted (field: int) : FieldConstraint =
            match List.tryFindIndex ((=) field) original.ViewedAt with
            | Some shared -> p.Fields[shared]
            | None -> Multivalent

        { p with
            Record = original.Viewed
            Originals = []
            Fields = List.init original.ViewedWidth wanted
        }

    if p.Originals.IsEmpty then
        [ p ]
    else
        List.map part p.Originals

/// The types of a derived record that stands for `(A | B)`; none for any other record. `fieldsOf` names the fields of a type.
let originals (fieldsOf: string -> string list) (enums: Enum seq) (record: Record) : Original list =
    match record.Origin with
    | Origin.Declared
    | Origin.Carrier _ -> []
    | Origin.Union members
    | Origin.Companion members ->
        let shared, last = List.splitAt (record.Fields.Length - 1) record.Fields
        let kinds = enums |> Seq.find (fun e -> TEnum e.Name = last.Head.Type)

        [
            for name, kind in List.zip members kinds.Members do
                let fields = fieldsOf name

                {
                    Viewed = name
                    ViewedWidth = fields.Length
                    ViewedAt = [ for f in shared -> List.findIndex ((=) f.Name) fields ]
                    ViewedKind = Build.make last.Head.Type (EnumMember(kinds.Name, kind))
                }
        ]

/// Each record that stands for `(A | B)`, once with each of its types.
let ofProgram (program: Program) : (Record * Original) list =
    let fieldsOf (name: string) : string list =
        program.FieldsOf name |> List.map _.Name

    [
        for record in program.Records do
            for original in originals fieldsOf program.Enums record -> record, original
    ]

/// What the view sees of a record of one of its types.
let seen (view: Record) (original: Original) (record: Expr) : Expr =
    let field (shared: int) (at: int) : Expr =
        match record.Node with
        | MakeRecord(_, items) -> items[at]
        | _ -> Build.at record.Span view.Fields[shared].Type (Field(record, view.Fields[shared].Name, at))

    Build.at
        record.Span
        (TRecord view.Name)
        (MakeRecord(view.Name, List.mapi field original.ViewedAt @ [ original.ViewedKind ]))

/// A record as reports write it, given the texts of its fields. A view is written as the shared fields of the type that it stands for.
let spell (program: Program) (name: string) (fields: string list) : string =
    let isMeant (view: Record, original: Original) : bool =
        view.Name = name
        && original.ViewedKind.Node = EnumMember(show original.ViewedKind.Type, List.last fields)

    match
        (if name.Contains "_or_" then
             List.tryFind isMeant (ofProgram program)
         else
             None)
    with
    | Some(view, original) ->
        let shared =
            Seq.map2 (fun (f: Binder) text -> $"{f.Name} = {text}") view.Fields (List.take (fields.Length - 1) fields)

        original.Viewed + " { " + String.concat ", " shared + " }"
    | None -> name + "(" + String.concat ", " fields + ")"
