/// Where an editor that shows one file of a program reports what is wrong with another.
module internal Mommie.Api.Editing.Relocating

open Mommie.Api

/// The diagnostic as the file shows it, if at all. `entrance` gives the place in it that stands for another file. A warning is left
/// to its own file.
let into (file: string) (entrance: string -> SourceSpan option) (d: Diagnostic) : Diagnostic option =
    if d.Span.File = file || d.Span.File = "" then
        Some(d.WithFixes(d.Fixes |> Seq.filter (fun fix -> fix.Span.File = file) |> Array.ofSeq))
    elif d.Severity <> Severity.Error then
        None
    else
        let origin: RelatedPlace = { Span = d.Span; Message = d.Message }

        entrance d.Span.File
        |> Option.map (fun at ->
            { d with
                Span = at
                Message = $"in {Texts.fileName d.Span.File}, line {d.Span.StartLine}: {d.Message}"
                Related = Array.append [| origin |] (Array.ofSeq d.Related)
                Fixes = [||]
            })
