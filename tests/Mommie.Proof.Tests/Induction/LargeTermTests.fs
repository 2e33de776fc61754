/// The translation of a body is linear in its length, and one that is not linear can be stopped.
module Mommie.Proof.Tests.Induction.LargeTermTests

open System
open System.Threading
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Proof
open Mommie.Induction
open Mommie.Proof.Tests
open Mommie.Testing

let private program (body: string) : string =
    $$"""PROGRAM T ROLE Peer P;
NODE Peer IN P {
  VAR Int high <- 0; VAR SET<Int> seen <- {}; VAR MAP<Int, Int> last <- MAP{}; VAR SEQ<Int> log <- SEQ{};
  INPUT add(Int k);
  TRANSITION Add ON add(k) WHERE k >= 0 @@{ {{body}} @@}
}
INVARIANT Natural : FORALL p IN P : p.high >= 0 && FORALL x IN p.seen : x >= 0
INVARIANT Small : FORALL p IN P : p.high <= 99 && FORALL x IN p.seen : x <= 99
"""

let private branches (statement: string) (count: int) : string =
    String.concat " " [ for i in 1..count -> $"IF (k + {i} > high) {{ {statement} }}" ]

let private translated (typed: Program) : TransitionSystem.TransitionSystem =
    Translate.systemOf (Mommie.Core.Semantics.Lowering.forProver typed)

/// With inferred lemmas and with a proof file.
let private bothWays (body: string) : Program list =
    [
        Support.program (program body)
        Attempts.combined (program body) "PROOF OF T"
    ]

let private sizes (body: string) : int64 list =
    [
        for typed in bothWays body -> TransitionSystem.termsOf (translated typed) |> List.sumBy (_.Size >> int64)
    ]

let private counted: string list =
    [ "high <- high + k;"; "seen <- seen UNION { k };" ]

[<Tests>]
let tests: Test =
    testList
        "large terms"
        [
            for statement in counted @ [ "last[k] <- GET(last, 0, 1);"; "log <- APPEND(log, k);" ] do
                test $"consecutive IFs around {statement} are linear" {
                    for around in
                        [
                            id
                            fun (body: string) -> $"FOREACH (j IN SEQ{{ 1, 2 }}) {{ high <- j; {body} }}"
                        ] do
                        for count in [ 16; 60 ] do
                            for size in sizes (around (branches statement count)) do
                                Expect.isLessThan size (int64 (count * Context.largestValue)) "the size of the step"
                }

            for statement in counted do
                test $"naming the value of {statement} keeps its meaning" {
                    let typed = Support.program (program (branches statement 12))
                    let result = Attempts.check Attempts.plain typed [ "Natural"; "Small" ]
                    Expect.equal (Attempts.provedIn result) [ "Natural" ] "what is proved"
                }

            testIn Tier.long "so does naming a value inside a loop" {
                let text = program ("FOREACH (j IN log) { " + branches "high <- high + k;" 7 + " }")

                for bound, expected in [ ">= 0", true; "<= 0", false ] do
                    let proof =
                        $"PROOF OF T\nNODE Peer {{ LOOP Add.j AT i : high {bound} }}\nLEMMA L : FORALL p IN P : p.high {bound}"

                    let result = Attempts.check Attempts.plain (Attempts.combined text proof) [ "L" ]
                    Expect.equal (List.contains "L" (Attempts.provedIn result)) expected bound
            }

            test "a traversal of an exponential term stops" {
                let var = Terms.Var("x", Symbols.Sort.Int)

                let doubled =
                    List.fold (fun term _ -> Formulas.add term term) (Formulas.variable var) [ 1..20 ]

                Expect.throwsT<OperationCanceledException>
                    (fun () ->
                        Interruption.under (Interruption.Signal(CancellationToken true)) (fun () ->
                            Formulas.substitute [ var, Formulas.number 1L ] doubled |> ignore))
                    "the substitution"
            }
        ]
