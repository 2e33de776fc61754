/// What the generators of programs for the prover share.
module Mommie.Proof.Tests.Induction.Choices

open System

/// True with a probability in percent.
let chance (random: Random) (percent: int) : bool = random.Next 100 < percent

/// Up to `count` different members, in random order.
let several (random: Random) (count: int) (items: 'a list) : 'a list =
    items |> List.randomShuffleWith random |> List.truncate count

/// The formulas as INVARIANTs J0, J1, ...
let invariants (formulas: string list) : string =
    formulas
    |> List.distinct
    |> List.mapi (fun index formula -> $"INVARIANT J{index} : {formula}\n")
    |> String.concat ""
