/// The deployments of specs/: those beside a program are proved, those in refuted/ are refuted for the reason they state.
module Mommie.Proof.Tests.SpecsTests

open System
open System.IO
open Expecto
open Mommie.Core.Text
open Mommie.Proof
open Mommie.Proof.Results
open Mommie.Proof.Proof
open Mommie.Proof.Tests.Support
open Mommie.Testing

/// specs/PrimaryBackup of the clone that the tests were built from.
let specs =
    let rec up (d: DirectoryInfo | null) =
        match d with
        | null -> failwith "the repository was not found above the tests"
        | d when File.Exists(Path.Combine(d.FullName, "Mommie.sln")) ->
            Path.Combine(d.FullName, "specs", "PrimaryBackup")
        | d -> up d.Parent

    up (DirectoryInfo AppContext.BaseDirectory)

let private read (path: string) =
    let tree = deployment (File.ReadAllText path)

    match tree.Header with
    | Some(_, p) -> program (ProgramFile.text (Path.Combine(specs, p.Text + ".mommie"))), tree
    | None -> failtestf "%s names no program" path

/// The program that a deployment's header names.
let programOf (path: string) = fst (read path)

let private result (path: string) =
    let program, tree = read path
    prover.Verify(program, path, tree)

/// The deployments in a directory.
let files (directory: string) =
    Directory.GetFiles(directory, "*.deploy") |> Array.sort |> List.ofArray

/// The codes in capitals before the colon of the file's first line.
let private stated (path: string) =
    let first = File.ReadLines path |> Seq.head
    let codes = first.TrimStart('/').Split(':')[0]

    codes.Split([| " and " |], StringSplitOptions.None)
    |> Array.map _.Trim()
    |> List.ofArray

// The Byzantine programs check no PROPERTY, so their lines with UNTIL rightly get MOM3031.
let private complaints (r: DeploymentResult) =
    r.Diagnostics
    |> List.filter (fun d -> d.Severity <> Severity.Info && d.Code <> "MOM3031")
    |> List.map _.Message

[<Tests>]
let tests =
    listIn
        Tier.integration
        "specs"
        [
            for path in files specs do
                test ("proved: " + Path.GetFileName path) {
                    let r = result path
                    Expect.isEmpty (complaints r) "neither errors nor warnings"
                    Expect.equal r.Verdict DeploymentVerdict.Proved (describe r)
                    Expect.isNonEmpty r.Obligations "there is something to prove"
                }

            test "every question asks for the codes that the table gives it" {
                for path in files specs @ files (Path.Combine(specs, "refuted")) do
                    let program, tree = read path

                    match fst (resolve program (path, tree)) with
                    | None -> failtestf "%s does not resolve" path
                    | Some(d, _) ->
                        let ctx: Vocabulary.Context =
                            {
                                Program = program
                                Deployment = d
                                Named = d.Atoms
                                Unnamed = Map.empty
                                Cancel = Threading.CancellationToken.None
                            }

                        for codes, ask in questions do
                            for o in Sites.ofProgram program |> List.collect (ask ctx) do
                                Expect.contains codes o.Code $"{path}: {o.Claim}"
            }

            for path in files (Path.Combine(specs, "refuted")) do
                test ("refuted: " + Path.GetFileName path) {
                    let r = result path
                    Expect.isEmpty (complaints r) "neither errors nor warnings"
                    Expect.equal r.Verdict DeploymentVerdict.Refuted (describe r)

                    for code in stated path do
                        Expect.contains (refuted r) code (describe r)
                }
        ]
