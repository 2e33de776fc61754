/// The answers for features: that the manual shows them, and that they decide what a check does.
module Mommie.Core.Tests.FeatureTests

open System.IO
open System.Text.RegularExpressions
open Expecto
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Features
open Mommie.Core.Semantics.Stances
open Mommie.Testing

let private reductions: Respondent list =
    List.map (fst >> Plan.respondent) Plan.reductionNames
    @ [ SearchReductions.coarse ]

let private row (cells: string list) : string = "| " + String.concat " | " cells + " |"

let private table (headings: string list) (rows: string list list) : string list =
    row headings
    :: "|" + String.replicate headings.Length "---|"
    :: List.map row rows
    @ [ "" ]

let private verdictAndReason (stance: Stance) : string * string =
    match stance with
    | Supported because -> "yes", because
    | Off because -> "**off**", because
    | Refused because -> "**refused**", because

let private heading (respondent: Respondent) : string =
    Regex.Replace(respondent.Name, "^the (reduction )?", "")

let private matrix (respondents: Respondent list) : string list =
    table
        ("Feature" :: List.map heading respondents)
        [
            for feature in all ->
                name feature
                :: [ for r in respondents -> fst (verdictAndReason (r.On feature)) ]
        ]

let private reasons (respondent: Respondent) : string list =
    [ $"### {heading respondent}"; "" ]
    @ table
        [ "With"; "Answer"; "Because" ]
        [
            for stance, features in List.groupBy respondent.On all do
                let verdict, because = verdictAndReason stance
                [ String.concat ", " (List.map name features); verdict; because ]
        ]

let private generatedPart () : string =
    [ ""; "## Features"; "" ]
    @ table [ "Feature"; "Used if" ] [ for feature in all -> [ name feature; snd (describe feature) ] ]
    @ [ "## Reductions"; "" ]
    @ matrix reductions
    @ List.collect reasons reductions
    @ [ "## Back ends"; "" ]
    @ matrix BackEnds.all
    @ List.collect reasons BackEnds.all
    |> String.concat "\n"

let private source (node: string) (faults: string) (model: string) : string =
    $"""PROGRAM T
ROLE Peer P;
FAULTS {{ {faults} }}
RECORD Ping {{ Int n; }}
NODE Peer IN P {{
  VAR Int seen <- 0;
  INIT @@{{ PUBLISH [ME, P, NOONE] Ping(1); @@}}
  TRANSITION Hear WHEN [p P == 1, ME, _] Ping m {{{{ }}}} {node} @@{{ seen <- m.n; @@}}
}}
INVARIANT Small : FORALL p IN HONEST(P) : p.seen <= 1
MODEL two {{ P = {{a, b}}; {model} }}
"""

let private typed (text: string) : Tree.Program * Program =
    match Parser.parseProgram "T.mommie" text with
    | Some written, _ ->
        match Mommie.Core.Typing.Typing.check written with
        | Some program, _ -> written, program
        | None, errors -> failtest $"%A{List.map Cases.line errors}"
    | None, errors -> failtest $"%A{List.map Cases.line errors}"

let private planOf (program: Program) : Plan.Plan =
    Plans.safety Plan.allReductions program program.Models.Head

let private notPermitted (plan: Plan.Plan) : string list =
    [
        for reduction, name in Plan.reductionNames do
            if not (plan.Reductions.Contains reduction && Plan.permits plan reduction) then
                name
    ]

/// A program whose proof file assigns the condition to a ghost.
let private withGhost (condition: string) : Program =
    let written, program = typed (source "" "P CRASH AT MOST 1;" "")

    let proof, _ =
        Parser.parseProof
            "T.proof"
            ("PROOF OF T GHOST VAR Bool last <- TRUE; NODE Peer { AFTER Hear @@{ last <- "
             + condition
             + "; @@} }")

    match Mommie.Core.Typing.ProofFiles.check written program (Expect.wantSome proof "the proof file parses") with
    | Some combined, _ -> combined
    | None, errors -> failtest $"%A{List.map Cases.line errors}"

let private deciding: Test list =
    [
        for node, faults, model, features, off in
            [
                "", "", "", [], []
                "", "P BYZANTINE AT MOST 1;", "", [ Feature.Byzantine ], []
                "", "P CRASH AT MOST 1;", "LOSSES AT MOST 1;", [], []
                "", "P RESTART;", "RESTARTS AT MOST 0;", [], []
                "", "P RESTART;", "", [ Feature.PerRun Tree.RunBudget.Restarts ], [ "placements"; "lazy"; "bags" ]
                "",
                "",
                "DUPLICATES AT MOST 1;",
                [ Feature.PerRun Tree.RunBudget.Duplicates ],
                [ "placements"; "lazy"; "bags" ]
                "", "", "LIES AT MOST 1;", [], []
                "",
                "P BYZANTINE AT MOST 1;",
                "LIES AT MOST 1;",
                [ Feature.Byzantine; Feature.PerRun Tree.RunBudget.UsedLies ],
                [ "sinks"; "placements"; "lazy" ]
                "WHERE !KNOWN [_, ME, _] Ping(2)", "", "", [ Feature.NegativeReads ], [ "placements"; "lazy" ]
            ] do
            test $"decide the reductions with `{node}{faults}{model}`" {
                let plan = planOf (snd (typed (source node faults model)))
                Expect.equal plan.Features (set features) "the features"
                Expect.equal (notPermitted plan) off "the reductions that are off"
            }
    ]

[<Tests>]
let tests: Test =
    testList
        "features"
        [
            yield! deciding

            test "are all listed, and so are the budgets of a run" {
                let cases (values: 'a list) : unit =
                    Expect.equal
                        (values
                         |> List.map (Reflection.FSharpValue.PreComputeUnionTagReader typeof<'a> << box)
                         |> List.distinct)
                        [ 0 .. (Reflection.FSharpType.GetUnionCases typeof<'a>).Length - 1 ]
                        typeof<'a>.Name

                cases all
                cases RunBudgets.all
            }

            test "leave three reductions to ghost code" {
                let plan = planOf (withGhost "FALSE")
                Expect.equal plan.Reductions (set [ Plan.Deliver; Plan.Lies; Plan.Crash ]) "the reductions"
            }

            test "make crashes steps if ghost code reads CORRECT" {
                Expect.isTrue (planOf (withGhost "CORRECT(P) == P")).Crashes "the ghost depends on crashes"
                Expect.isFalse (planOf (withGhost "HONEST(P) == P")).Crashes "it does not"
            }

            test "that a back end refuses are errors" {
                let program = withGhost "FALSE"

                let codes (result: Result<'files, Diagnostic list>) : string list =
                    match result with
                    | Ok _ -> []
                    | Error errors -> List.map _.Code errors

                let options: Mommie.Core.CSharp.Emit.Options =
                    {
                        Namespace = "T"
                        SourceFile = "T.mommie"
                    }

                Expect.equal (codes (Mommie.Core.Tla.Emit.emit program [] "T.mommie")) [ "MOM4040" ] "TLA+"
                Expect.equal (codes (Mommie.Core.CSharp.Emit.asserts options program)) [ "MOM4040" ] "assertions"
            }

            test "are answered without a wildcard" {
                let folder =
                    Path.Combine(Cases.root, "fsharp", "Mommie.Core", "Semantics", "Features")

                let cases =
                    [
                        for file in [ "StateReductions.fs"; "SearchReductions.fs"; "BackEnds.fs" ] do
                            yield!
                                File.ReadAllLines(Path.Combine(folder, file))
                                |> Seq.filter _.TrimStart().StartsWith('|')
                    ]

                let isExplicit (line: string) : bool =
                    Regex.IsMatch(line, @"^ *\| Feature\.\w+( RunBudget\.\w+)?( ->.*)?$")

                Expect.isEmpty (List.filter (isExplicit >> not) cases) "cases that match more than one feature"
                Expect.equal cases.Length (all.Length * (reductions @ BackEnds.all).Length) "one case for each pair"
            }

            // scripts/build-site.sh appends the tables to the site's page.
            test "have tables for the site" {
                let tables = generatedPart ()
                Expect.stringContains tables "| negative reads |" "a feature's row"

                match System.Environment.GetEnvironmentVariable "MOMMIE_FEATURE_TABLES" with
                | null -> ()
                | path -> File.WriteAllText(path, tables)
            }
        ]
