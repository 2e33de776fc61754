namespace Mommie.Api.Editing

open System.Collections.Generic
open System.Threading
open Mommie.Api
open Mommie.Core.Syntax
open Mommie.Core.Text
open Mommie.Core.Typing

/// What is found out about a program, once for all its files.
[<Sealed>]
type internal Analysis(source: SourceText, reading: SourceText -> Reading.Read) =
    let read = lazy reading source
    let references = lazy Reading.references read.Value
    let names = lazy Array.append references.Value (Reading.links read.Value)
    let documented = lazy Analysis.Documentation read.Value

    /// What stands before the declaration of a name.
    static member Documentation(read: Reading.Read) : References.Reference -> string =
        let table = Dictionary<References.Place, string>()

        read.Tree
        |> Option.iter (fun tree ->
            for at, doc in Outline.documentation tree do
                table.TryAdd(References.place at, String.concat "\n" doc) |> ignore)

        fun (r: References.Reference) ->
            match table.TryGetValue(References.place r.Declared) with
            | true, doc -> doc
            | _ -> ""

    member _.Source: SourceText = source
    member _.Read: Reading.Read = read.Value
    member _.References: References.Reference[] = references.Value

    /// The references, then the names after OVERRIDE and EXCEPT.
    member _.Names: References.Reference[] = names.Value

    member _.Documented(r: References.Reference) : string = documented.Value r

    /// What would be wrong with the changed texts.
    member _.Check(changed: SourceText) : Diagnostic list = (reading changed).Diagnostics

/// One version of a program's texts while they are written, and what an editor asks about one of its files. Lines and columns count
/// from 1. What is costly is found when it is first asked for; it recurses deeply where the text does.
[<Sealed>]
type ProgramDraft private (analysis: Analysis, file: SourceText) =

    let source = analysis.Source
    let entrances = lazy Parsed.entrances source file

    // A proof file imports nothing, and shows at its top what it makes wrong in its program.
    let entrance (other: string) : SourceSpan option =
        entrances.Value.TryFind other
        |> Option.orElse (
            if file.Path = source.Path then
                Some(Load.wholeFile file.Path)
            else
                None
        )
        |> Option.map Convert.span

    let shown (found: Diagnostic list) : IReadOnlyList<Mommie.Api.Diagnostic> =
        Convert.diagnostics found
        |> Seq.choose (Relocating.into file.Path entrance)
        |> Array.ofSeq
        :> IReadOnlyList<Mommie.Api.Diagnostic>

    let hasOwnFix (d: Diagnostic) : bool =
        d.Span.File = file.Path
        && d.Fix |> Option.exists (fun fix -> fix.Span.File = file.Path)

    /// The source holds what it imports. A path that ends in `.proof` is that of a proof file, which has only diagnostics of syntax,
    /// folds and colours. A MODULE gets no diagnostics of names and types.
    new(source: SourceText) =
        let isProof =
            source.Path.EndsWith(".proof", System.StringComparison.OrdinalIgnoreCase)

        ProgramDraft(Analysis(source, (if isProof then Reading.proof None else Reading.read)), source)

    /// The same program, asked about another of its files.
    member _.In(imported: SourceText) : ProgramDraft = ProgramDraft(analysis, imported)

    /// This program's proof file, with the diagnostics of names and types too.
    member _.Proof(proof: SourceText) : ProgramDraft =
        ProgramDraft(Analysis(proof, (fun text -> Reading.proof (Some analysis.Read) text)), proof)

    /// The changes that this program's proof file needs, if `edits` rename something in the program or its family.
    member _.RenameInProof(proof: SourceText, edits: IReadOnlyList<TextFix>) : Renaming =
        let places: HashSet<References.Place> =
            HashSet [ for e in edits -> struct (e.Span.File, e.Span.StartLine, e.Span.StartColumn) ]

        match
            analysis.Names
            |> Array.tryFind (fun r -> places.Contains(References.place r.At))
        with
        | Some old -> ProofRenames.follow analysis.Read proof old.Name (Array.ofSeq edits)
        | None -> { Edits = [||]; Refusal = null }

    /// The program after changes of its texts.
    member _.With(edits: IReadOnlyList<TextFix>) : ProgramDraft =
        ProgramDraft(Texts.changeFiles source edits)

    /// The whole program.
    member _.Source: SourceText = source

    /// What is wrong with the file; the fixes were not tried yet. An error in a file that it imports stands at the IMPORT.
    member _.Diagnostics: IReadOnlyList<Mommie.Api.Diagnostic> =
        shown analysis.Read.Diagnostics

    /// A diagnostic of the program as this file shows it; null if it does not.
    member _.Show(d: Mommie.Api.Diagnostic) : Mommie.Api.Diagnostic | null =
        Relocating.into file.Path entrance d |> Option.toObj

    /// Whether some diagnostic has a fix that could turn out to be none.
    member _.HasFixes: bool = List.exists hasOwnFix analysis.Read.Diagnostics

    /// The diagnostics with the fixes that were tried and hold. Each one is tried on the whole text: `cancel` ends it between two.
    member _.Tried(cancel: CancellationToken) : IReadOnlyList<Mommie.Api.Diagnostic> =
        let check (changed: SourceText) : Diagnostic list =
            cancel.ThrowIfCancellationRequested()
            analysis.Check changed

        analysis.Read.Diagnostics
        |> List.map (fun d -> if hasOwnFix d then d else { d with Fix = None })
        |> Load.tried check source
        |> shown

    /// The typed program, where nothing is wrong.
    member internal _.Typed =
        if analysis.Read.Diagnostics |> List.exists Diagnostic.isError then
            None
        else
            analysis.Read.Typed

    member internal _.Analysis: Analysis = analysis

    /// The MODELs that the file imports, each with the path of its IMPORT as its `NameSpan`.
    member _.ImportedModels: IReadOnlyList<Symbol> =
        [
            if not entrances.Value.IsEmpty then
                for symbol in List.collect Outline.program (Option.toList analysis.Read.Tree) do
                    match entrances.Value.TryFind symbol.Span.File with
                    | Some at when symbol.Kind = NameKind.Model ->
                        { symbol with
                            NameSpan = Convert.span at
                        }
                    | _ -> ()
        ]
        |> Convert.list id

    /// The declarations, NODEs with their members.
    member _.Outline: IReadOnlyList<Symbol> =
        Parsed.tree file
        |> Option.map Outline.program
        |> Option.defaultValue []
        |> Convert.list id

    /// What can be folded.
    member _.Folds: IReadOnlyList<Fold> =
        let draft = Parsed.draft file
        Folds.all file.Text draft.Words draft.Remarks []

    /// Every word with a colour.
    member _.Colours: IReadOnlyList<ColouredWord> =
        let draft = Parsed.draft file
        let own = analysis.Names |> Array.filter (fun r -> r.At.File = file.Path)
        Colours.words file.Text draft.Words draft.Remarks own

    /// What the name at a place stands for; null where no name is.
    member _.Hover(line: int, column: int) : Hover | null =
        let read = analysis.Read
        let jumps = Jumps.at read file line column
        let elsewhere = jumps |> List.map _.Remark |> List.distinct

        match References.at analysis.References file.Path line column, read.Symbols with
        | (r :: _ as all), Some symbols ->
            let told =
                all
                |> List.choose (fun r ->
                    r.Meaning
                    |> Option.map (fun m -> analysis.Documented r, Meanings.tell symbols r.Name m))

            let kinds =
                match r.Kind, told with
                | _, _ :: _ -> told |> List.map (fun (_, (_, text, _)) -> text)
                | NameKind.Model, _ when
                    read.Typed |> Option.exists (_.Scenarios >> List.exists (_.Title >> (=) r.Name))
                    ->
                    [ $"SCENARIO {r.Name}" ]
                | NameKind.Model, _ -> [ $"MODEL {r.Name}" ]
                | NameKind.Transition, _ -> [ $"TRANSITION {r.Name}" ]
                | _ -> [ $"PROGRAM {r.Name}" ]

            let remarks =
                told
                |> List.collect (fun (doc, (_, _, remark)) -> [ doc; remark ])
                |> List.filter (fun s -> s <> "")
                |> List.distinct

            let doc = if told.IsEmpty then analysis.Documented r else ""

            let matches =
                match read.Typed, r.Meaning with
                | Some program, Some(Symbols.OfProgram(Symbols.RecordName _)) ->
                    Matching.patternAt program r.Name file.Path line r.At.StartColumn
                    |> Option.map (Matching.tell program)
                    |> Option.defaultValue []
                | _ -> []

            let code = String.concat "\n" (List.distinct kinds)

            {
                Span = Convert.span r.At
                Text =
                    [
                        $"```mommie\n{code}\n```"
                        if doc <> "" then
                            doc
                        yield! remarks @ elsewhere
                        if not matches.IsEmpty then
                            String.concat "\n" matches
                    ]
                    |> String.concat "\n\n"
            }
        | _ when not jumps.IsEmpty ->
            {
                Span = Convert.span jumps.Head.From
                Text = String.concat "\n\n" elsewhere
            }
        | _ -> null

    /// Where what the name at a place stands for is introduced; several places where it stands for several things. An OVERRIDE leads
    /// to what it replaces, and the path of an IMPORT to its file.
    member _.Definitions(line: int, column: int) : IReadOnlyList<SourceSpan> =
        let all = analysis.References

        let declaration (r: References.Reference) : Span =
            all
            |> Array.tryFind (fun o -> References.place o.At = References.place r.Declared)
            |> Option.map _.At
            |> Option.defaultValue r.Declared

        match Jumps.at analysis.Read file line column with
        | [] -> References.at all file.Path line column |> List.map declaration
        | jumps -> jumps |> List.map _.To
        |> List.map Convert.span
        |> List.distinct
        |> Convert.list id

    /// Every place in this file where the same thing is named.
    member _.Occurrences(line: int, column: int) : IReadOnlyList<SourceSpan> =
        [
            for r in References.same analysis.Names (References.at analysis.Names file.Path line column) do
                if r.At.File = file.Path then
                    r.At
        ]
        |> Convert.list Convert.span

    /// The name at a place that could be changed; null where none is.
    member _.NameAt(line: int, column: int) : SourceSpan | null =
        match References.at analysis.Names file.Path line column with
        | r :: _ -> Convert.span r.At
        | [] -> null

    /// What could be written at a place.
    member _.Complete(line: int, column: int) : Completions =
        Completing.complete source file (fun read -> Analysis.Documentation read) line column
