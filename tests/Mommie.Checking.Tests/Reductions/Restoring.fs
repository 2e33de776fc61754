/// What an EXTERN has answered stays known to liars, whatever RESTORES makes its caller forget: the verdict must not depend on when a lie is delivered.
module Mommie.Checking.Tests.Restoring

open System
open System.IO
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Testing.Choices
open Mommie.Seeding

/// A server that asks, publishes and restores in a random order, and a client that hears a liar and the server: of answers, or of what READS returns.
let generate (seed: int) : string =
    let r = Random seed
    let images = r.Next 3 = 0

    let statement phase =
        pick
            r
            [
                (if images then
                     "f(); seen <- seen UNION { snap() };"
                 else
                     sprintf "V r%d <- f(); seen <- seen UNION { r%d };" phase phase)
                "load(start);"
                "PUBLISH [ME, C, NOONE] Done();"
            ]

    let phases = 2 + r.Next 2

    let server =
        [ 0 .. phases - 1 ]
        |> List.map (fun phase ->
            // Sometimes what a liar told is restored.
            let told = images && r.Next 4 = 0

            sprintf
                "  TRANSITION P%d%s WHERE n == %d @@{ n <- %d;%s %s %s @@}\n"
                phase
                (if told then
                     " WHEN [x L == 1, ME, NOONE] Projection t"
                 else
                     "")
                phase
                (phase + 1)
                (if told then " load(t.v);" else "")
                (statement phase)
                (pick r [ ""; "load(start);"; "PUBLISH [ME, C, NOONE] Done();" ]))
        |> String.concat ""

    sprintf
        """PROGRAM T
ROLE Server S;
ROLE Liar L;
ROLE Client C;
FAULTS { L BYZANTINE; }
TYPE V;
TYPE I;
EXTERN V f();
EXTERN READS I snap();
EXTERN RESTORES load(I i);
RECORD Projection { %s v; }
RECORD Done { }
NODE Server IN S {
  VAR I start <- snap();
  VAR SET<%s> seen <- {};
  VAR Int n <- 0;
%s}
NODE Client IN C {
  VAR SET<%s> got <- {};
  TRANSITION Hear WHEN [l L == 1, ME, NOONE] Projection t ANDWHEN [s S == 1, ME, NOONE] Done WHERE got == {} @@{ got <- { t.v }; @@}
}
INVARIANT T : FORALL c IN C, s IN S : %s
MODEL m { S = {s1}; L = {l1}; C = {c1};%s }
"""
        (if images then "I" else "V")
        (if images then "I" else "V")
        server
        (if images then "I" else "V")
        (pick
            r
            [
                sprintf "s.n == %d => c.got INTERSECT s.seen == {}" (1 + r.Next phases)
                "c.got INTERSECT s.seen == {}"
                "c.got == {} || s.seen != c.got"
            ])
        (pick r [ " EXTERN FREE;"; " EXTERN FREE;"; "" ])

let private verdict reductions text =
    word (
        checkWith
            { defaults with
                Reductions = reductions
                MaxStates = Some 20_000L
            }
            text
    )

let rec private subsets items =
    match items with
    | [] -> [ Set.empty ]
    | x :: rest -> subsets rest |> List.collect (fun s -> [ s; Set.add x s ])

[<Tests>]
let tests =
    listIn
        Tier.integration
        "RESTORES"
        [
            test "a liar says what was answered before, whatever is reduced" {
                let path =
                    Path.Combine(TlaEmission.root, "tests", "cases", "semantics", "Restored.mommie")

                let program = typed (File.ReadAllText path)

                for model in program.Models do
                    // One MODEL shows each reduction; the others differ in what is asked for.
                    let tried =
                        if model.Name = "answers" then
                            Plan.allReductions :: Set.empty :: List.map (snd >> without) Plan.reductionNames
                        else
                            [ Plan.allReductions; Set.empty ]

                    for reductions in tried do
                        let r =
                            Checker.check
                                { defaults with
                                    Reductions = reductions
                                }
                                program
                                model

                        Expect.equal (word r) "violated" $"{model.Name} with {reductions}"
            }

            oracleTest Campaigns.Engine Tier.long "and with any subset of the reductions" {
                let program =
                    typed (
                        File.ReadAllText(
                            Path.Combine(TlaEmission.root, "tests", "cases", "semantics", "Restored.mommie")
                        )
                    )

                let model = program.Models |> List.find (fun each -> each.Name = "answers")

                for reductions in Seeds.Sample(subsets (List.ofSeq Plan.allReductions), 16) do
                    let result =
                        Checker.check
                            { defaults with
                                Reductions = reductions
                            }
                            program
                            model

                    Expect.equal (word result) "violated" $"%A{reductions}"
                    Seeds.Judged()
            }

            oracleTest
                Campaigns.Engine
                Tier.quick
                "random programs have the same verdict with all reductions and with none" {
                let count, first = 30, 1000

                let found =
                    Draw.texts count first generate (fun seed text ->

                        match verdict Plan.allReductions text, verdict Set.empty text with
                        | reduced, whole when reduced.StartsWith "undecided" || whole.StartsWith "undecided" -> None
                        | reduced, whole ->
                            Expect.equal reduced whole $"seed {seed}:\n{text}"
                            Some whole)
                    |> List.countBy id
                    |> Map.ofList

                let number w =
                    Map.tryFind w found |> Option.defaultValue 0

                if Seeds.AreFixed then
                    Expect.isGreaterThan (number "holds") (count / 10) "some hold"
                    Expect.isGreaterThan (number "violated") (count / 10) "some are violated"
            }
        ]
