namespace Mommie.Api.Editing

open System.Collections.Generic
open Mommie.Api

/// Programs that share files. A name of one file is followed through all of them, since each sees only the parts that it neither
/// overrides nor leaves out. A file must have the same name in all.
[<Sealed>]
type ProgramFamily(programs: IEnumerable<ProgramDraft>) =
    let analyses: Analysis list = [ for program in programs -> program.Analysis ]
    let names: References.Reference[] = analyses |> Seq.collect _.Names |> Array.ofSeq

    let at (place: SourceSpan) : References.Reference list =
        References.at names place.File place.StartLine place.StartColumn

    /// Every place that names the same thing as the name at the start of `place`.
    member _.ReferencesTo(place: SourceSpan, withDeclarations: bool) : IReadOnlyList<SourceSpan> =
        let declarations =
            HashSet(
                names
                |> Seq.map (fun r -> References.place r.At, References.place r.Declared)
                |> Seq.filter (fun (own, declared) -> own = declared)
                |> Seq.map fst
            )

        [
            for r in References.same names (at place) do
                if withDeclarations || not (declarations.Contains(References.place r.At)) then
                    r.At
        ]
        |> Convert.list Convert.span

    /// The changes that give that thing another name.
    member _.Rename(place: SourceSpan, name: string) : Renaming =
        Renames.rename (analyses |> List.map _.Read) names (at place) name
