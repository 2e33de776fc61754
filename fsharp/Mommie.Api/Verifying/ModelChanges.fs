/// Applies `--set` to MODELs.
module internal Mommie.Api.ModelChanges

open System
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree

type private Problem = Mommie.Core.Text.Diagnostic

let private change
    (program: Program)
    (options: SourceText list, given: ModelItem list)
    (name: string, written: ModelItem list)
    : ChangedModel * Problem list =
    let changed = Variants.change "MOM8001" program written given
    let items = changed.Items

    // A condition that stays may undo a wider one, so the report shows it. Setting it again changes nothing.
    let shown =
        (if given |> List.exists _.IsBound then
             changed.Kept |> List.filter _.IsBound
         else
             [])
        @ changed.Given

    {
        ChangedModel.Name = name
        ChangedModel.Items = items
        ChangedModel.Options = options |> List.map _.Path
        ChangedModel.Changes = shown |> List.map Variants.lineOf |> String.concat " "
        ChangedModel.Text =
            String.concat "\n" [ $"MODEL {name} {{"; yield! List.map (Variants.lineOf >> (+) "  ") items; "}" ]
    },
    changed.Problems

/// The last semicolon of an option may be left out.
let private parse (option: SourceText) : ModelItem list option * Problem list =
    let text = option.Text.TrimEnd()
    let lines = text.Split '\n'

    let isBeyond (d: Problem) : bool =
        (d.Span.StartLine, d.Span.StartColumn) > (lines.Length, (Array.last lines).Length)

    match Parser.parseModelItems option.Path (if text.EndsWith ';' then text else text + ";") with
    // No message may refer to a semicolon that the user has not written.
    | None, problems when List.exists isBeyond problems ->
        None,
        [
            for d in snd (Parser.parseModelItems option.Path text) ->
                { d with
                    Message = d.Message.Replace("end of the file", "end of the option")
                    Mend = Some "Complete the item as in a MODEL, such as 'f = 2'."
                }
        ]
    | parsed -> parsed

/// Adds the options to an error that they may have caused elsewhere, as when FAULTY names a principal that is gone.
let blame (changed: ChangedModel list) (d: Problem) : Problem =
    let options = changed |> List.collect (fun model -> model.Options) |> List.distinct

    if Diagnostic.isError d && not (List.contains d.Span.File options) then
        (d, options)
        ||> List.fold (fun d option -> Diagnostic.withRelated (Load.wholeFile option) "this changes the MODEL" d)
    else
        d

/// The MODELs to change. Several are changed only if they are named, since an item seldom suits them all.
let private targets
    (program: Program)
    (names: string list)
    (option: SourceText)
    : (string * ModelItem list) list * Problem list =
    let models =
        program.Declarations
        |> List.choose (function
            | Model(name, items, _, _) -> Some(name.Text, items)
            | _ -> None)

    let refuse (reason: string) (fix: string) : (string * ModelItem list) list * Problem list =
        [],
        [
            Diagnostic.error "MOM8001" (Load.wholeFile option.Path) $"--set changes a MODEL, but {reason}"
            |> Diagnostic.withMend fix
        ]

    match names, models with
    | [], [] -> refuse "the program has none" "Declare a MODEL."
    | [], [ _ ] -> models, []
    | [], _ -> refuse "the program has several" $"""Choose with --model: {String.Join(", ", List.map fst models)}."""
    | _ -> models |> List.filter (fun (name, _) -> List.contains name names), []

/// Loads a program with the items of `options` in the named MODELs, or in its only one. The text that comes back has these changes.
let load (source: SourceText) (names: string list) (options: SourceText list) : SourceText * Load.Loaded =
    let original = Load.program source

    match options, original.Written with
    | first :: _, Some program when original.Program.IsSome ->
        let trees, syntax = options |> List.map parse |> List.unzip
        let models, unchosen = targets program names first
        let given = trees |> List.choose id |> List.concat

        let changed, sizes =
            models |> List.map (change program (options, given)) |> List.unzip

        let result = source.WithChanged changed

        let loaded: Load.Loaded =
            match List.concat syntax @ unchosen @ List.concat sizes with
            | problems when List.exists Diagnostic.isError problems ->
                { original with
                    Program = None
                    Diagnostics = problems
                }
            | _ -> Load.withoutFixes result

        // Only the fixes of the unchanged program have been tried, and no tool can edit an option.
        let told (d: Problem) : Problem =
            original.Diagnostics
            |> List.tryFind (fun own -> own.Code = d.Code && Span.same own.Span d.Span)
            |> Option.defaultValue (blame changed { d with Fix = None })

        result,
        { loaded with
            Diagnostics = List.map told loaded.Diagnostics
        }
    | _ -> source, original

/// Loads a program with the changes that a trace records for its MODEL.
let loadRecorded (source: SourceText) (model: string, changes: string) : Load.Loaded =
    snd (
        load
            source
            [ model ]
            [
                if changes <> "" then
                    SourceText.OfSet changes
            ]
    )
