namespace Mommie.Api

open System.Collections.Generic
open System.Threading
open Mommie.Core
open Mommie.Core.Text
open Mommie.Checking.Firings

module Budgets = Mommie.Checking.Budgets

/// C# assertions for hand-written transition bodies.
[<AbstractClass; Sealed>]
type AssertionEmitter =

    /// `emit` returns the files and its warnings.
    static member private Report
        (
            source: SourceText,
            space: string | null,
            emit:
                CSharp.Emit.Options
                    -> Model.Tree.Program
                    -> Result<
                        (string * string) list * Mommie.Core.Text.Diagnostic list,
                        Mommie.Core.Text.Diagnostic list
                        >
        ) : EmitReport =
        let loaded = Load.program source

        let emitted =
            match loaded.Program with
            | None -> Error []
            | Some program ->
                emit
                    {
                        Namespace =
                            match space with
                            | null -> CSharp.Emit.defaultNamespace program
                            | asked -> asked
                        SourceFile = source.Path
                    }
                    program

        match emitted with
        | Ok(files, warnings) ->
            {
                Files = files |> Convert.list (fun (name, text) -> { Name = name; Text = text })
                Diagnostics = Convert.diagnostics (loaded.Diagnostics @ warnings)
            }
        | Error problems ->
            {
                Files = [||]
                Diagnostics = Convert.diagnostics (loaded.Diagnostics @ problems)
            }

    /// Emits for one program; a null namespace is the program's name.
    static member Emit(source: SourceText, space: string | null) : EmitReport =
        AssertionEmitter.Report(
            source,
            space,
            fun options program -> CSharp.Emit.asserts options program |> Result.map (fun files -> files, [])
        )

    /// Emits xunit tests that run the bodies on sampled firings. Throws `OperationCanceledException` if cancelled.
    static member EmitTests(source: SourceText, space: string | null, cancel: CancellationToken) : EmitReport =
        AssertionEmitter.EmitTests(source, space, AssertionEmitter.Budgets, cancel)

    /// The budgets of `EmitTests`, with their usual amounts.
    static member Budgets: IReadOnlyDictionary<string, int64> =
        readOnlyDict [ Budgets.sampling.Name, Budgets.sampling.Usual ]

    /// The same, with an amount for each of the `Budgets`.
    static member EmitTests
        (
            source: SourceText,
            space: string | null,
            budgets: IReadOnlyDictionary<string, int64>,
            cancel: CancellationToken
        ) : EmitReport =
        let percent =
            budgets.GetValueOrDefault(Budgets.sampling.Name, Budgets.sampling.Usual)

        let tests (options: CSharp.Emit.Options) (program: Model.Tree.Program) =
            CSharp.Emit.asserts options program
            |> Result.bind (fun _ ->
                let remarks = ResizeArray()

                let leaveOut (scenario: Model.Tree.Scenario) : unit =
                    Shortfalls.remark
                        scenario.DeclaredAt
                        $"the firings after SCENARIO {scenario.Title}, of which no match was found"
                        "`mommie verify` shows whether it has one. If so, raise --budget sampling."
                    |> remarks.Add

                let bodies = Collection.collect percent leaveOut cancel program
                cancel.ThrowIfCancellationRequested()

                CSharp.Emit.tests options program bodies
                |> Result.map (fun files -> files, List.ofSeq remarks @ Collection.warnings program bodies))

        AssertionEmitter.Report(source, space, tests)
