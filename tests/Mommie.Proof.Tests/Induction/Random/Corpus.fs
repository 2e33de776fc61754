/// The random programs on which the prover is compared with the model checker.
module Mommie.Proof.Tests.Induction.Corpus

open System
open Mommie.Testing
open Mommie.Proof.Tests.Induction.Choices
open Mommie.Testing.Choices

/// A program of `Generator`, which varies slots, citations and EXTERNs, with more invariants over its variables.
let private withPatterns (seed: int) : string =
    let random = Random seed
    let text = Generator.generate seed

    let facts =
        [
            "r.p"
            "r.n > 0"
            "r.n >= 2"
            "0 IN r.s"
            "1 IN r.s"
            "r.s != {}"
            "r == P"
            "PUBLISHED [r, _, _] X"
            "PUBLISHED [r, _, _] X(1)"
            "PUBLISHED [r, _, _] Y(TRUE)"
            "PUBLISHED [_, _, _] X"
            "PUBLISHED [_, _, R] Y"
            "PUBLISHED [P, _, _] X(r.n)"
            if text.Contains("SET<V> vs", StringComparison.Ordinal) then
                "r.vs != {}"
                "EXISTS a IN r.vs, b IN r.vs : a != b"
        ]

    let implication () =
        let pair = several random 2 facts
        let sign = pick random [ ""; ""; "!" ]
        $"FORALL r IN HONEST(R) : ({pair[0]}) => {sign}({pair[1]})"

    text + invariants (List.init 3 (fun _ -> implication ()))

/// The program of a seed.
let generate (seed: int) : string =
    match seed % 10 with
    | 0 when seed % 20 = 0 -> LateFailures.thirdRound seed
    | 0 -> LateFailures.sevenNodes seed
    | 1
    | 4
    | 7 -> VotingPrograms.generate seed
    | 2
    | 6 -> withPatterns seed
    | 9 when seed % 40 = 29 -> ServiceGenerator.generate seed
    | _ -> DataPrograms.generate seed
