namespace Mommie.Api

open System.Collections.Generic
open Mommie.Core

/// TLA+ modules and configurations.
[<AbstractClass; Sealed>]
type TlaEmitter =

    /// Emits the MODELs named, all where none is named.
    static member Emit(source: SourceText, models: IReadOnlyList<string>) : EmitReport =
        let loaded = Load.program source

        let emitted =
            match loaded.Program with
            | None -> Error []
            | Some program ->
                match Load.unknownModels source program models with
                | [] ->
                    Mommie.Checking.Tlc.Starts.emit
                        System.Threading.CancellationToken.None
                        program
                        (List.ofSeq models)
                        source.Path
                | unknown -> Error unknown

        match emitted with
        | Ok emitted ->
            {
                Files = emitted.Files |> Convert.list (fun (name, text) -> { Name = name; Text = text })
                Diagnostics = Convert.diagnostics (loaded.Diagnostics @ emitted.Remarks)
            }
        | Error problems ->
            {
                Files = [||]
                Diagnostics = Convert.diagnostics (loaded.Diagnostics @ problems)
            }

    /// Emits every MODEL as if the program had no comments and hardly a line break, so that the text depends on its syntax tree
    /// alone. Masking line numbers afterwards would not do: they stand in strings, and their width moves line breaks.
    static member EmitCanonical(source: SourceText) : EmitReport =
        match (Load.program source).Written with
        | None -> TlaEmitter.Emit(source, [||])
        | Some program ->
            let text = Syntax.Printer.printProgram program |> Convert.withoutLayout
            TlaEmitter.Emit(SourceText(source.Path, text), [||])
