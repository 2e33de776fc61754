/// Carries a rename in a program over to its proof file.
module internal Mommie.Api.Editing.ProofRenames

open Mommie.Api
open Mommie.Core.Syntax
open Mommie.Core.Syntax.ProofTree
open Mommie.Core.Text
open Mommie.Core.Typing

/// A proof file, typed against its program.
[<NoEquality; NoComparison>]
type private Checked =
    {
        Written: ProofFile
        /// the names in its types, expressions and ghost code, together with the program's declarations
        Names: References.Reference[]
        Errors: Diagnostic list
    }

/// None if the program has errors, or the proof has syntax errors.
let private check (program: Reading.Read) (proof: SourceText) : Checked option =
    match fst (Parser.parseProof proof.Path proof.Text), program.Tree, program.Typed, program.Symbols with
    | Some written, Some tree, Some typed, Some symbols ->
        let listener = Symbols.Listener ""
        let diagnostics = ProofFiles.heard listener tree typed written

        Some
            {
                Written = written
                Names = References.all symbols (listener.Uses |> Seq.filter (fun u -> u.At.File = proof.Path)) tree
                Errors = List.filter Diagnostic.isError diagnostics
            }
    | _ -> None

/// The names that the typer only compares with the program's: the subject, lemmas, hints and sites. No local can shadow them.
let private labels (proof: ProofFile) : Tree.Name list =
    let ofSite (site: Site) : Tree.Name list = site.Owner :: Option.toList site.Loop

    let ofHint (hint: Hint) : Tree.Name list = hint.Used @ Option.toList hint.AtStep

    let ofAddition (addition: Addition) : Tree.Name list =
        match addition with
        | Addition.Ghost _ -> []
        | Addition.Code(_, sites, _, _, _) -> List.collect ofSite sites
        | Addition.Loop(site, _, _, hints, _, _) -> ofSite site @ List.collect ofHint hints

    let ofItem (item: Item) : Tree.Name list =
        match item with
        | Item.Ghost _
        | Item.Define _ -> []
        | Item.Node(_, additions, _, _) -> List.collect ofAddition additions
        | Item.Lemma(_, name, _, hints, _, _) -> name :: List.collect ofHint hints
        | Item.Property(name, argument, hints, _, _) ->
            name :: List.collect snd (Option.toList argument.Rank)
            @ List.collect ofHint hints

    proof.Subject :: List.collect ofItem proof.Items

let private isMarked (proof: Checked) (label: Tree.Name) : bool =
    let start = label.Span.StartLine, label.Span.StartColumn

    proof.Errors
    |> List.exists (fun e ->
        e.Span.File = label.Span.File
        && (e.Span.StartLine, e.Span.StartColumn) <= start
        && start < (e.Span.EndLine, e.Span.EndColumn))

/// The edits of `proof` that go with `edits`, which rename `old` in `program`. Refuses if the proof would break or change its meaning.
let follow (program: Reading.Read) (proof: SourceText) (old: string) (edits: TextFix[]) : Renaming =
    let name = edits[0].Text
    let file = Texts.fileName proof.Path
    let renamed = Reading.read (Texts.changeFiles program.Source edits)
    let refuse (reason: string) : Renaming = { Edits = [||]; Refusal = reason }

    let places: Set<References.Place> =
        Set [ for e in edits -> struct (e.Span.File, e.Span.StartLine, e.Span.StartColumn) ]

    let edit (at: Span) : TextFix =
        { edits[0] with Span = Convert.span at }

    // A label needs the new name exactly if it has become an error. Renaming a lemma then does that to the hints that use it.
    let rec complete (before: Checked) (own: TextFix list) : Renaming =
        match check renamed (proof.WithText(Texts.change proof.Text own)) with
        | None -> refuse $"Renaming to '{name}' would cause a syntax error in {file}."
        | Some after ->
            let stale =
                [
                    for was, now in List.zip (labels before.Written) (labels after.Written) do
                        if now.Text = old && isMarked after now && not (isMarked before was) then
                            edit was.Span
                ]

            if not stale.IsEmpty then
                complete before (own @ stale)
            elif after.Errors.Length > before.Errors.Length then
                refuse $"Renaming to '{name}' would cause an error in {file}: {after.Errors.Head.Message}."
            elif Renames.shape after.Names <> Renames.shape before.Names then
                refuse $"With the name '{name}', a name in {file} would refer to another declaration."
            else
                {
                    Edits = Array.ofList own
                    Refusal = null
                }

    match check program proof with
    | _ when name = old -> { Edits = [||]; Refusal = null }
    | Some before ->
        before.Names
        |> Seq.filter (fun r -> r.At.File = proof.Path && places.Contains(References.place r.Declared))
        |> Seq.distinctBy (fun r -> References.place r.At)
        |> Seq.map (fun r -> edit r.At)
        |> List.ofSeq
        |> complete before
    | None when proof.Text.Contains old ->
        refuse $"{file} may use '{old}', but cannot be checked. Fix the errors in it or in its program first."
    | None -> { Edits = [||]; Refusal = null }
