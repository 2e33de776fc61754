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

    /// The program's files, with their paths below the deepest directory that has them all.
    static member private Sources(source: SourceText) : (string * string) list =
        let paths =
            [
                for file in source.Files ->
                    System.IO.Path.GetFullPath(if file.Path = "" then "-" else file.Path).Split('/', '\\')
            ]

        let isShared (depth: int) : bool =
            paths
            |> List.forall (fun path -> depth < path.Length - 1 && path[depth] = paths.Head[depth])

        let root = Seq.initInfinite id |> Seq.find (isShared >> not)

        [
            for path, file in Seq.zip paths source.Files ->
                String.concat "/" path[root..]
                |> (fun name -> if name.StartsWith '-' then "_" + name else name),
                file.Text
        ]

    /// Emits the assertions and the monitor for one program; a null namespace is the program's name.
    static member Emit(source: SourceText, space: string | null) : EmitReport =
        let emit (options: CSharp.Emit.Options) (program: Model.Tree.Program) =
            let judged: CSharp.Monitor.Judged =
                {
                    Sources = AssertionEmitter.Sources source
                    Deviations = Mommie.Checking.Logs.Allowances.names program
                    Observables = Mommie.Checking.Logs.Observables.typesOf
                }

            CSharp.Emit.asserts options program
            |> Result.map (fun files -> files @ [ CSharp.Monitor.file options judged (List.map fst files) program ], [])

        AssertionEmitter.Report(source, space, emit)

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
