/// Proof files: what they prove, what they must not, and what is refused.
module Mommie.Proof.Tests.Induction.ProofFileTests

open System
open System.IO
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Refutation
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Proof.Tests

let private directory: string =
    Path.Combine(SpecsTests.specs, "..", "..", "tests", "cases", "proving", "written")

let private read (name: string) : string =
    File.ReadAllText(Path.Combine(directory, name))

let private isWrong (name: string) : bool =
    name.EndsWith("Wrong", StringComparison.Ordinal)

let private isViolated (program: Program) (name: string) : bool =
    program.Models
    |> List.exists (fun model ->
        match refutes program model (Checker.check Result.defaults program { model with Check = [ name ] }) with
        | Some goal -> goal.IsInvariant
        | None -> false)

/// A lemma named `...Wrong` is not proved, and the checker violates it or a loop invariant. One named `...Right` is proved.
let private caseTest (path: string) : Test =
    test (string (Path.GetFileNameWithoutExtension path)) {
        let program =
            Attempts.combined (File.ReadAllText(string (Path.ChangeExtension(path, ".mommie")))) (File.ReadAllText path)

        let names =
            Attempts.lemmasOf program
            |> List.filter (fun name -> isWrong name || name.EndsWith("Right", StringComparison.Ordinal))

        let proved = Attempts.provedIn (Attempts.check Attempts.plain program names)
        Expect.isNonEmpty names "claims"

        for name in names do
            Expect.equal (List.contains name proved) (not (isWrong name)) $"{name} is proved"

            if isWrong name then
                Expect.isTrue (isViolated program name) $"{name} is violated"
    }

let private counter: string =
    """PROGRAM Counter
ROLE Peer P;
CONST Int step;
ASSUME step >= 0;
TYPE Result;
EXTERN Result execute(Int op);
EXTERN READS Int size();
RECORD Note { }
NODE Peer IN P {
  VAR Int a <- 0;
  VAR Int b <- 0;
  INPUT copy();
  INPUT add();
  TRANSITION Copy ON copy() @@{ a <- b; @@}
  TRANSITION Add ON add() @@{ b <- b + step; a <- a + b; PUBLISH [ME, P, NOONE] Note(); @@}
}
INVARIANT Positive : FORALL p IN P : p.a >= 0
"""

let private proofOf (items: string) : string = "PROOF OF Counter\n" + items

let private refusals: (string * string * string) list =
    let code (statement: string) : string =
        proofOf ("NODE Peer { AFTER Add @@{ " + statement + " @@} }")

    [
        "another program's proof", "PROOF OF Other", "MOM2701"
        "NEXT of a READS", proofOf "LEMMA L : NEXT(NOHISTORY, size()) == NOHISTORY", "MOM2702"
        "ghost code that writes a real variable", code "a <- 0;", "MOM2703"
        "ghost code that writes the history", code "HISTORY <- NOHISTORY;", "MOM2703"
        "ghost code that publishes", code "PUBLISH [ME, P, NOONE] Note();", "MOM2703"
        "ghost code that calls an EXTERN", code "Result r <- execute(1);", "MOM2703"
        "ghost code that blocks a step", code "ASSERT a > 0;", "MOM2703"
        "an unknown site", proofOf "NODE Peer { LOOP Add.x AT j : TRUE }", "MOM2704"
        "an unknown INVARIANT", proofOf "COROLLARY Negative", "MOM2704"
        "corollaries that use each other", proofOf "COROLLARY A : FALSE USING B\nCOROLLARY B : FALSE USING A", "MOM2705"
    ]

let private bounded: string =
    proofOf
        """GHOST VAR Int total <- 0;
DEFINE isLow(n) = n >= 0;
NODE Peer { AFTER Add @@{ total <- total + step; @@} }
LEMMA Summand : FORALL p IN P : isLow(p.b)
LEMMA Total : isLow(total)
LEMMA Positive
"""

let private run (aids: Aids) (program: string) (proof: string) : Result =
    Attempts.check aids (Attempts.combined program proof) [ "Positive"; "Total" ]

let private cacheTests: Test list =
    let cached: Lazy<Aids> =
        lazy
            { Attempts.plain with
                Cache = (run Attempts.plain counter bounded).Cache
            }

    [
        test "unchanged obligations are skipped, unless the tool has changed" {
            let again = run cached.Value counter bounded
            Expect.all again.Obligations _.Status.IsUnchanged "unchanged"
            Expect.containsAll (Attempts.provedIn again) [ "Positive"; "Total" ] "proved"
            Expect.all (run { cached.Value with Salt = "other" } counter bounded).Obligations _.Status.IsHolds "checked"
        }

        for what, before, after, lost in
            [
                "an ASSUME", "step >= 0", "step >= -1", "Total"
                "a DEFINE", "n >= 0;", "n >= -1;", "Positive"
                "a ghost update", "total + step", "total - step", "Total"
                "a hypothesis", "isLow(p.b)", "TRUE", "Positive"
            ] do
            test $"the cache does not survive a change of {what}" {
                let result =
                    run cached.Value (counter.Replace(before, after)) (bounded.Replace(before, after))

                Expect.isFalse (List.contains lost (Attempts.provedIn result)) $"{lost} is proved"
            }
    ]

let private obligationTests: Test list =
    [
        test "every open obligation is reported, and a lemma that rests on one waits" {
            let proof = proofOf "LEMMA Positive\nCOROLLARY Total : FORALL p IN P : p.a > -1"
            let result = run Attempts.plain counter proof

            let opened =
                [
                    for o in result.Obligations do
                        if not o.Status.IsHolds then
                            o.Lemma, o.Step
                ]

            Expect.equal opened [ "Positive", "Peer.Copy"; "Positive", "Peer.Add" ] "open"

            match result.Verdicts[1] with
            | _, Verdict.Undecided failure, _ ->
                Expect.equal failure.Obstacle (Obstacle.Waiting [ "Positive" ]) "obstacle"
            | _ -> failtest "Total is proved"
        }

        test "a proof that restores a snapshot needs the application to be faithful" {
            let result =
                Attempts.check
                    Attempts.plain
                    (Attempts.combined (read "Histories.mommie") (read "Histories.proof"))
                    [ "RestoredRight" ]

            match result.Verdicts.Head with
            | _, Verdict.Proved proof, _ -> Expect.exists proof.Needs _.Text.Contains("after restoring") "needs"
            | _ -> failtest "not proved"
        }

        test "RETIRE is no part of the absence of errors" {
            let program = Support.program (read "RetiredStatement.mommie")

            Expect.equal
                (Attempts.provedIn (Attempts.check Attempts.plain program [ NoErrorsName ]))
                [ NoErrorsName ]
                "proved"

            Expect.equal
                (refutes program program.Models.Head (Checker.check Result.defaults program program.Models.Head))
                (Some Goal.Retire)
                "refuted"
        }

        for value, expected in [ "P", [ NoErrorsName ]; "q", [] ] do
            test $"a RETIRE is an error only if its pattern uses its issuer set: group == {value}" {
                let program =
                    Support.program
                        $$$"""PROGRAM Groups
                        ROLE Peer P;
                        RECORD Join { SET<Peer> group; }
                        NODE Peer IN P {
                          INPUT drop();
                          TRANSITION Drop ON drop() @@{ RETIRE [q IN P >= 1, _, NOONE] Join {{ group == {{{value}}}; }}; @@}
                        }"""

                let result = Attempts.check Attempts.plain program [ NoErrorsName ]
                Expect.equal (Attempts.provedIn result) expected "proved"
            }

        test "formatting a proof file is idempotent" {
            for path in Directory.GetFiles(directory, "*.proof") do
                let format (text: string) : string =
                    Expect.wantOk (Mommie.Core.Syntax.Format.format path text) path

                let once = format (File.ReadAllText path)
                Expect.equal (format once) once path
        }
    ]

[<Tests>]
let tests: Test =
    testList
        "proof files"
        [
            yield! Directory.GetFiles(directory, "*.proof") |> Array.sort |> Array.map caseTest
            yield! cacheTests
            yield! obligationTests

            for what, proof, code in refusals do
                test $"refuses {what}" {
                    Expect.equal
                        (Expect.wantError (Attempts.combine counter proof) what
                         |> List.map _.Code
                         |> List.distinct)
                        [ code ]
                        "codes"
                }
        ]
