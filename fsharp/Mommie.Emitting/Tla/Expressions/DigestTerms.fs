/// Digests as tuples. TLC compares tuples by length first, so it never compares junk with the value inside a term.
module Mommie.Core.Tla.DigestTerms

open Mommie.Core.Tla.Tree

/// The first item of a term.
[<Literal>]
let Tag: string = "DIGEST"

/// The only item of the junk digest.
[<Literal>]
let JunkTag: string = "junk digest"

/// `DIGEST(value)`
let term (value: Expr) : Expr = Tuple [ String Tag; value ]

/// The digests of a set's members. TLC tests membership in a product without listing it.
let terms (values: Expr) : Expr = Cross [ Set [ String Tag ]; values ]

/// The digest that Byzantine nodes make up.
let junk: Expr = Tuple [ String JunkTag ]

/// The value that a term names.
let named (digest: Expr) : Expr = At(digest, Int 2L)
