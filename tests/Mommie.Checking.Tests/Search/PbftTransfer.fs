/// The MODEL `transfer` of PBFT combines a stable checkpoint, state transfer, a view change and a Byzantine replica, and the bug of
/// PbftUncheckedSnapshot needs all four.
module Mommie.Checking.Tests.PbftTransfer

open System.IO
open Expecto
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Testing

/// Searches a MODEL of a program of specs/Pbft after replacing parts of its text.
let private search (name: string) (model: string) (changes: (string * string) list) : ModelResult =
    let replace (text: string) (old: string, replacement: string) : string =
        Expect.stringContains text old $"{name} has the text to replace"
        text.Replace(old, replacement)

    let program =
        ProgramFile.text (Path.Combine(TlaEmission.root, "specs", "Pbft", name + ".mommie"))
        |> fun text -> List.fold replace text changes
        |> Programs.typed

    Checker.check defaults program (program.Models |> List.find (fun m -> m.Name = model))

/// No replica gets number 1 by state transfer and then executes number 2, prepared in view 1.
let private noTransfer: string =
    "INVARIANT NoTransfer : FORALL r IN HONEST(R) :
  !(r.stable == 1 && DOMAIN(r.log) == { 2 } && EXISTS p IN r.prepared : p.n == 2 && p.v == 1)\n"

let private occurs () : unit =
    let result =
        search
            "Pbft"
            "transfer"
            [
                "PROPERTY Answered", noTransfer + "PROPERTY Answered"
                "CHECK Agreement, Validity, PreparedUnique, OneResult;", "CHECK NoTransfer;"
            ]

    Expect.equal (result.Violation |> Option.map _.Property) (Some "NoTransfer") "the run exists"
    let steps = result.Violation.Value.Trace.Steps

    for transition in [ "Stabilise"; "AnnounceNewView"; "EnterNewView" ] do
        Expect.exists steps (fun step -> step.Transition = transition) transition

    let lies = steps |> List.collect _.Used |> List.filter _.Lie
    Expect.isNonEmpty lies "the Byzantine replica takes part"

let private bug (changes: (string * string) list) : ModelResult =
    search "PbftUncheckedSnapshot" "one" changes

[<Tests>]
let tests: Test =
    testList
        "PBFT with state transfer"
        [
            testIn Tier.long "one run has a stable checkpoint, state transfer, a view change and lies" { occurs () }

            testIn Tier.long "an unchecked snapshot gives a client two results" {
                Expect.equal ((bug []).Violation |> Option.map _.Property) (Some "OneResult") "violated"
            }

            for missing, change in
                [
                    "a Byzantine replica", ("FAULTY = { r4 };", "FAULTY = {};")
                    "a view change", ("BOUND view <= 1;", "BOUND view <= 0;")
                    "a checkpoint", ("period = 1;\n  window = 1;", "period = 3;\n  window = 2;")
                    "state transfer at the new primary", ("IF (lastExec < lo)", "IF (FALSE)")
                    "the bug", ("Checkpoint {{ n == w.stable; d == *; }}", "Checkpoint(w.stable, w.d)")
                ] do
                testIn Tier.long $"PbftUncheckedSnapshot holds without {missing}" {
                    Expect.equal (Programs.word (bug [ change ])) "holds" "verdict"
                }
        ]
