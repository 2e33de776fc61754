namespace Mommie.Api.Editing

open System.Collections.Generic
open System.Threading
open Mommie.Api
open Mommie.Core.Syntax
open Mommie.Core.Text
open Mommie.Core.Typing

/// One version of a deployment's text while it is written, and what an editor asks about it. `program` is the one it is for; null
/// where that is not known, and then names are not looked up.
[<Sealed>]
type DeploymentDraft(source: SourceText, program: ProgramDraft | null) =

    let program = Option.ofObj program
    let typed = program |> Option.bind _.Typed

    static let diagnose (typed: Mommie.Core.Model.Tree.Program option) (source: SourceText) =
        let tree, syntax = Parser.parseDeployment source.Path source.Text

        match tree, typed with
        | Some tree, Some program ->
            let _, problems = Mommie.Proof.Proof.resolve program (source.Path, tree)
            syntax @ problems
        | _ -> syntax

    let found = diagnose typed source
    let draft = lazy Drafts.deployment source.Path source.Text

    let references =
        match program with
        | Some p -> p.Analysis.References
        | None -> [||]

    let meaning line column =
        let at = Texts.offset (Texts.lines source.Text) source.Text line column
        DeploymentWords.meaning draft.Value.Tree references draft.Value.Words source.Text at

    let spanOf (w: Drafts.Word) : SourceSpan =
        {
            File = source.Path
            StartLine = w.Line
            StartColumn = w.Column
            EndLine = w.Line
            EndColumn = w.Column + w.End - w.Start
        }

    /// The deployment after changes of its text, for another version of its program.
    member _.With(edits: IReadOnlyList<TextFix>, program: ProgramDraft) : DeploymentDraft =
        DeploymentDraft((source.WithText(Texts.change source.Text edits)), program)

    /// The text that this is about.
    member _.Source = source

    /// What is wrong with the text; the fixes were not tried yet.
    member _.Diagnostics: IReadOnlyList<Mommie.Api.Diagnostic> = Convert.diagnostics found

    /// Whether some diagnostic has a fix that could turn out to be none.
    member _.HasFixes = found |> List.exists _.Fix.IsSome

    /// The diagnostics with the fixes that were tried and hold. Each one is tried on the whole text: `cancel` ends it between two.
    member _.Tried(cancel: CancellationToken) : IReadOnlyList<Mommie.Api.Diagnostic> =
        let check text =
            cancel.ThrowIfCancellationRequested()
            diagnose typed (source.WithText text)

        Mending.tried check source.Text found |> Convert.diagnostics

    /// Whether it can be proved: neither it nor its program has errors.
    member _.IsSound = typed.IsSome && not (List.exists Diagnostic.isError found)

    /// Mechanisms and sections with their entries.
    member _.Outline: IReadOnlyList<Symbol> =
        draft.Value.Tree
        |> Option.map Outline.deployment
        |> Option.defaultValue []
        |> Convert.list id

    /// What can be folded.
    member _.Folds: IReadOnlyList<Fold> =
        let sections =
            draft.Value.Tree
            |> Option.map _.Sections
            |> Option.defaultValue []
            |> List.map (fun s -> s.Span.StartLine, s.Span.EndLine)

        Folds.all source.Text draft.Value.Words draft.Value.Remarks sections

    /// Every word with a colour.
    member _.Colours: IReadOnlyList<ColouredWord> =
        let words = draft.Value.Words

        let references =
            words
            |> Array.choose (fun w ->
                match DeploymentWords.meaning draft.Value.Tree references words source.Text w.Start with
                | Some(word, DeploymentWords.OfProgram r) when word.Start = w.Start ->
                    let at: Span =
                        {
                            File = source.Path
                            StartLine = w.Line
                            StartColumn = w.Column
                            EndLine = w.Line
                            EndColumn = w.Column + w.End - w.Start
                        }

                    Some { r with References.At = at }
                | _ -> None)

        Colours.words source.Text words draft.Value.Remarks references

    /// What the name at a place stands for; null where no name is.
    member _.Hover(line: int, column: int) : Hover | null =
        match meaning line column, program with
        | Some(word, DeploymentWords.Own s), _ ->
            {
                Span = spanOf word
                Text = $"```mommie\n{s.Name} : {s.Detail}\n```"
            }
        | Some(word, DeploymentWords.OfProgram r), Some program ->
            match program.In(nonNull (program.Source.FileNamed r.At.File)).Hover(r.At.StartLine, r.At.StartColumn) with
            | null -> null
            | hover -> { hover with Span = spanOf word }
        | _ -> null

    /// Where what the name at a place stands for is introduced, here or in the program; null where no name is.
    member _.Definition(line: int, column: int) : SourceSpan | null =
        match meaning line column with
        | Some(_, DeploymentWords.Own s) -> s.NameSpan
        | Some(_, DeploymentWords.OfProgram r) -> Convert.span r.At
        | None -> null

    /// Every place of this text that names what is declared at one of these places of the program.
    member _.NamesOf(inProgram: IEnumerable<SourceSpan>) : IReadOnlyList<SourceSpan> =
        let wanted = HashSet inProgram

        draft.Value.Words
        |> Array.filter (fun w -> w.Kind = Drafts.WordKind.Name)
        |> Array.choose (fun w ->
            match DeploymentWords.meaning draft.Value.Tree references draft.Value.Words source.Text w.Start with
            | Some(_, DeploymentWords.OfProgram r) when wanted.Contains(Convert.span r.At) -> Some(spanOf w)
            | _ -> None)
        :> IReadOnlyList<SourceSpan>

    /// What could be written at a place.
    member _.Complete(line: int, column: int) : Completions =
        let at = Texts.offset (Texts.lines source.Text) source.Text line column
        let first, last = Completing.word source.Text at

        {
            Span =
                {
                    File = source.Path
                    StartLine = line
                    StartColumn = column - (at - first)
                    EndLine = line
                    EndColumn = column + (last - at)
                }
            Items =
                DeploymentCompleting.complete typed draft.Value.Tree source.Text line column
                |> Convert.list id
        }
