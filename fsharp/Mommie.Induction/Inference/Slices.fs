/// The variables and records that a formula reads. A lemma about no others speaks directly to it.
module internal Mommie.Induction.Slices

open Mommie.Induction.Symbols
open Mommie.Induction.Terms

/// By name.
type Slice = Set<string>

/// A map's keys go with its values, and a statement's verifiers with the statement.
let ofSymbols (symbols: Symbol list) : Slice =
    Set
        [
            for symbol in symbols |> List.filter _.IsState do
                match symbol.Meaning with
                | Meaning.Variable(role, name)
                | Meaning.Keys(role, name) -> $"{role}.{name}"
                | Meaning.Published record
                | Meaning.Addressed record -> record
                | _ -> symbol.Name
        ]

let sliceOf (formula: Term) : Slice = ofSymbols (symbolsOf formula)
