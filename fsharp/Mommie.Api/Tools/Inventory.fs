namespace Mommie.Api

open System.Collections.Generic
open System.Security.Cryptography
open System.Text
open Mommie.Core

/// What one MODEL checks, and in which text.
type ModelInventory =
    {
        Name: string
        /// Covers everything that the MODEL's verdict depends on: the program without EXPECT lines, other MODELs and their SCENARIOs.
        Hash: string
        /// Those of `Inventory.Claims` that it checks.
        Checks: IReadOnlyList<string>
    }

module private Inventories =

    let hash (program: Syntax.Tree.Program) : string =
        Syntax.Printer.printProgram program
        |> Convert.withoutLayout
        |> Encoding.UTF8.GetBytes
        |> SHA256.HashData
        |> System.Convert.ToHexStringLower

    /// A declaration of an unknown kind is kept: a needless change of the hash costs a search, and a missing one a verdict.
    let private concerns (model: Model.Tree.Model) (declaration: Syntax.Tree.Declaration) : bool =
        match declaration with
        | Syntax.Tree.Model(name, _, _, _) -> name.Text = model.Name
        | Syntax.Tree.Scenario(name, runsIn, _, _, _) ->
            runsIn.Text = model.Name
            || model.Opening |> Option.exists (fun start -> start.Scenario.Title = name.Text)
        | Syntax.Tree.Expectation _ -> false
        | _ -> true

    /// Each claim's keyword and name, with the test of whether a MODEL checks it.
    let claims (program: Model.Tree.Program) : (string * (Model.Tree.Model -> bool)) list =
        [
            for p in program.Properties do
                let keyword = if p.IsInvariant then "INVARIANT" else "PROPERTY"
                $"{keyword} {p.Name}", (fun (model: Model.Tree.Model) -> List.contains p.Name model.Check)
            for r in program.Reachables do
                $"REACHABLE {r.Name}", (fun (model: Model.Tree.Model) -> List.contains r.Name model.Reaches)
            for s in program.Scenarios do
                $"SCENARIO {s.Title}", (fun (model: Model.Tree.Model) -> s.RunsIn = model.Name)
        ]

    let statedGaps (program: Syntax.Tree.Program) : string list =
        [
            for declaration in program.Declarations do
                match declaration with
                | Syntax.Tree.Expectation(kind, subjects, _, _) when not kind.IsViolated ->
                    for parts in subjects do
                        $"EXPECT {Syntax.Expectations.word kind} {Syntax.Expectations.subject parts};"
                | _ -> ()
        ]

    let ofModel
        (written: Syntax.Tree.Program)
        (program: Model.Tree.Program)
        (model: Model.Tree.Model)
        : ModelInventory =
        {
            Name = model.Name
            Hash =
                hash
                    { written with
                        Declarations = List.filter (concerns model) written.Declarations
                    }
            Checks =
                Convert.strings
                    [
                        for title, isCheckedBy in claims program do
                            if isCheckedBy model then
                                title
                    ]
        }

/// What a program claims, and what its MODELs check. Comments and layout change no hash.
type Inventory =
    {
        /// Covers the whole program, with its imports.
        Hash: string
        /// Each INVARIANT, PROPERTY, REACHABLE and SCENARIO, as in `INVARIANT Safe`.
        Claims: IReadOnlyList<string>
        /// The EXPECT lines of gaps, with one subject each, as in `Gap.Line`.
        StatedGaps: IReadOnlyList<string>
        Models: IReadOnlyList<ModelInventory>
    }

    /// Empty if the program has errors.
    static member Of(source: SourceText) : Inventory =
        let loaded = Load.program source

        match loaded.Written, loaded.Program with
        | Some written, Some program ->
            {
                Hash = Inventories.hash written
                Claims = Inventories.claims program |> List.map fst |> Convert.strings
                StatedGaps = Inventories.statedGaps written |> Convert.strings
                Models = program.Models |> List.map (Inventories.ofModel written program) |> List.toArray
            }
        | _ ->
            {
                Hash = ""
                Claims = [||]
                StatedGaps = [||]
                Models = [||]
            }
