/// The colours of words: what the letters tell, and what names mean.
module internal Mommie.Api.Editing.Colours

open System.Collections.Generic
open Mommie.Core.Syntax.Drafts
open Mommie.Core.Typing.Symbols

let private ofMeaning (meaning: Meaning) =
    match meaning with
    | OfProgram g ->
        match g with
        | RoleType _
        | OpaqueTypeName
        | EnumType _
        | RecordName _ -> WordColour.Type
        | EnumMemberName _ -> WordColour.EnumMember
        | RoleSetName _
        | ConstantName _
        | DurationName -> WordColour.Constant
        | SharedGhost _ -> WordColour.Variable
        | ExternName _
        | DefinitionName _
        | FunctionName _ -> WordColour.Function
    | OfNode(_, (VariableName _ | DeadlineName)) -> WordColour.Variable
    | OfNode _ -> WordColour.Function
    | OfModel _ -> WordColour.Constant
    | OfScope _ -> WordColour.Parameter
    | OfRecord _ -> WordColour.Field
    | OfProperty -> WordColour.Function

let private ofWord kind : WordColour option =
    match kind with
    | WordKind.Keyword
    | WordKind.Header -> Some WordColour.Keyword
    | WordKind.Number -> Some WordColour.Number
    | WordKind.Text
    | WordKind.Address -> Some WordColour.Text
    | WordKind.Name
    | WordKind.Sign -> None

/// Every coloured word in the order of the text. `references` are those of this text alone.
let words (text: string) (words: Word[]) (remarks: Remark[]) (references: References.Reference[]) : ColouredWord[] =
    let lengths = Texts.lengths text
    let meanings = Dictionary<struct (int * int), struct (WordColour * bool)>()

    for r in references do
        let colour =
            match r.Meaning with
            | Some m -> ofMeaning m
            | None -> WordColour.Function

        meanings.TryAdd(
            struct (r.At.StartLine, r.At.StartColumn),
            struct (colour, References.place r.At = References.place r.Declared)
        )
        |> ignore

    let all = ResizeArray<ColouredWord>()

    for w in words do
        match ofWord w.Kind with
        | Some colour ->
            all.Add
                {
                    Line = w.Line
                    Column = w.Column
                    Length = w.End - w.Start
                    Colour = colour
                    Introduces = false
                }
        | None when w.Kind = WordKind.Name ->
            match meanings.TryGetValue(struct (w.Line, w.Column)) with
            | true, struct (colour, introduces) ->
                all.Add
                    {
                        Line = w.Line
                        Column = w.Column
                        Length = w.End - w.Start
                        Colour = colour
                        Introduces = introduces
                    }
            | _ when contextualWords.Contains text[w.Start .. w.End - 1] ->
                all.Add
                    {
                        Line = w.Line
                        Column = w.Column
                        Length = w.End - w.Start
                        Colour = WordColour.Keyword
                        Introduces = false
                    }
            | _ -> ()
        | None -> ()

    // No coloured word runs over the end of a line, since not every editor understands that.
    for r in remarks do
        for line in r.Line .. r.EndLine do
            let column = if line = r.Line then r.Column else 1

            let length =
                if r.Line = r.EndLine then r.Length
                elif line < r.EndLine then lengths line - column + 1
                else r.LastLength

            if length > 0 then
                all.Add
                    {
                        Line = line
                        Column = column
                        Length = length
                        Colour = WordColour.Comment
                        Introduces = false
                    }

    all.Sort(fun (a: ColouredWord) (b: ColouredWord) ->
        match compare a.Line b.Line with
        | 0 -> compare a.Column b.Column
        | order -> order)

    all.ToArray()
