/// A pattern over `(X | Y)` against a program that has one record with a tag. Both texts are written here, so the comparison does not
/// depend on how the type checker rewrites the first.
module Mommie.Soundness.Tests.MergedRecordTests

open System
open Expecto
open Mommie.Testing
open Mommie.Testing.Choices
open Mommie.Soundness.Tests.Oracles
open Mommie.Seeding

/// How a program spells what concerns the types X and Y. Each has a round `r` and a Bool of its own.
type private Spelling =
    {
        Records: string
        /// from the type, the round and the Bool
        Make: string -> string -> string -> string
        /// what follows the slots in a quorum over these types, with the binder `m`
        Quorum: string list -> string
        /// the patterns that select these types, given the slots and a condition on `o`
        Select: string list -> string -> string -> string list
        /// a LIES item that restricts the round of one type
        Lies: string -> string
    }

let private separate: Spelling =
    {
        Records = "RECORD X { Int r; Bool x; } RECORD Y { Bool y; Int r; }"
        Make =
            fun t round own ->
                if t = "X" then
                    $"X({round}, {own})"
                else
                    $"Y({own}, {round})"
        Quorum =
            fun types ->
                match types with
                | [ t ] -> $"{t} m {{{{ {t.ToLowerInvariant()} == *; }}}}"
                | _ -> $"""({String.concat " | " types}) m"""
        Select = fun types slots test -> [ for t in types -> $"{slots} {t} o {{{{ WHERE {test}; }}}}" ]
        Lies = fun t -> $"LIES {t} o {{{{ WHERE o.r == 1; }}}}"
    }

let private merged: Spelling =
    let tag (types: string list) : string =
        match types with
        | [ t ] -> $"tag == Is{t};"
        | _ -> "tag == *;"

    {
        Records = "ENUM Tag { IsX, IsY } RECORD M { Int r; Tag tag; Bool own; }"
        Make = fun t round own -> $"M({round}, Is{t}, {own})"
        Quorum = fun types -> $"M m {{{{ {tag types} own == *; }}}}"
        Select = fun types slots test -> [ for t in types -> $"{slots} M o {{{{ {tag [ t ]} WHERE {test}; }}}}" ]
        Lies = fun t -> $"LIES M o {{{{ WHERE o.tag == Is{t} => o.r == 1; }}}}"
    }

/// Members of A vote. A collector in B counts the votes, may cite them back to A, and may retire old rounds.
let private program (spelling: Spelling) (seed: int) : string =
    let random = Random seed
    let both = [ "X"; "Y" ]

    let sometimes (text: string) : string = pick random [ ""; text ]

    let quorum () : string =
        pick
            random
            [
                "A >= 1"
                "A >= 2"
                "A >= 2"
                "q A >= 2"
                "A >= 2 BY stake"
                "A >= 3 BY stake"
            ]

    let vote () : string =
        let record =
            spelling.Make (pick random both) (pick random [ "0"; "0"; "1" ]) (pick random [ "TRUE"; "FALSE" ])

        $"""PUBLISH [ME, B, A] {record}{pick random [ ""; ""; " UNTIL [_, _, _] Ack" ]};"""

    let cited =
        spelling.Select (pick random [ both; both; [ "X" ] ]) "[_, _, A]" "o.r == m.r"
        |> String.concat ", "

    let retired =
        spelling.Select both "[_, _, _]" "o.r < next"
        |> List.map (fun selector -> $"RETIRE {selector};")
        |> String.concat " "

    let current = sometimes "WHERE m.r >= next"

    $$"""PROGRAM T ROLE Alpha A; ROLE Beta B; CONST Alpha FIRST; CONST MAP<Alpha, Int> stake;
FAULTS { {{pick
               random
               [
                   "A CRASH AT MOST 1;"
                   "A BYZANTINE AT MOST 1;"
                   "A BYZANTINE AT MOST 1 BY stake;"
               ]}} }
{{spelling.Records}} RECORD Ack { Int r; }
NODE Alpha IN A {
  VAR Bool heard <- FALSE;
  INIT @@{ IF (ME == FIRST) { {{vote ()}} {{sometimes (vote ())}} } ELSE { {{vote ()}} } @@}
  WHEN [{{quorum ()}}, _, A] {{spelling.Quorum both}} WHERE !heard @@{ heard <- TRUE; @@}
}
NODE Beta IN B {
  VAR Int next <- 0; VAR Bool single <- FALSE;
  WHEN [{{quorum ()}}, _, A] {{spelling.Quorum both}} WHERE m.r >= next
  @@{ PUBLISH [ME, A, NOONE] Ack(m.r) {{sometimes ("CITING " + cited)}}; next <- m.r + 1; {{sometimes retired}} @@}
  WHEN [{{quorum ()}}, _, A] {{spelling.Quorum [ pick random both ]}} {{current}} @@{ single <- TRUE; @@}
}
INVARIANT Probes : { SEQ{ a.heard, b.single, b.next == 1, b.next == 2 } | a IN HONEST(A), b IN B } != { SEQ{} }
PROPERTY Live : FORALL a IN CORRECT(A), b IN B : {{pick random [ "b.next > 0 LEADSTO a.heard"; "EVENTUALLY b.next > 0" ]}}
MODEL m { A = { a_1, a_2 }; B = { b_1 }; FIRST = a_1; stake = MAP{ a_1: 2, a_2: 1 }; {{sometimes (spelling.Lies(pick random both))}} }"""

/// The reachable probes, or None after an error; and whether the property holds, if that is decided.
let private outcomeOf (text: string) : (Exploration.Valuation list option * bool option) option =
    Subject.ofProgram (FeatureRewrites.retyped text)
    |> Option.map (fun subject ->
        Some(List.ofSeq subject.Space.Reached.Keys)
        |> Option.filter (fun _ -> subject.Space.Ending.IsExhausted),
        Liveness.answerOf subject |> Option.map _.Verdict.IsHolds)

[<Tests>]
let tests: Test =
    oracleTest Campaigns.Soundness Tier.quick "a pattern over several types equals one over a merged record" {
        let count = 12

        let compared =
            [
                for seed in Seeds.Draw count do
                    let text = program separate seed

                    match outcomeOf text, outcomeOf (program merged seed) with
                    | Some(probes, live), Some(expectedProbes, expectedLive) ->
                        Expect.equal probes expectedProbes $"the probes of seed {seed}:\n{text}"

                        if live.IsSome && expectedLive.IsSome then
                            Expect.equal live expectedLive $"the property of seed {seed}:\n{text}"

                        Seeds.Judged()
                        live
                    | _ -> ()
            ]

        if Seeds.AreFixed then
            Expect.isGreaterThan compared.Length (count / 2) "programs that were small enough"
            Expect.containsAll compared [ Some true; Some false ] "both verdicts occur"
    }
