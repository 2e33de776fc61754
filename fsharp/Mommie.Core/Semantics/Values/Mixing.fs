/// The mixing of bits for fingerprints and random walks.
module Mommie.Core.Semantics.Mixing

/// The finaliser of MurmurHash3: every bit of the result depends on every bit of the argument.
let inline scramble (x: uint64) : uint64 =
    let a = (x ^^^ (x >>> 33)) * 0xff51afd7ed558ccdUL
    let b = (a ^^^ (a >>> 33)) * 0xc4ceb9fe1a85ec53UL
    b ^^^ (b >>> 33)
