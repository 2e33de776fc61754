/// How many rounds of instantiation it took to invent each term of a query. The search limits that number.
module internal Mommie.Induction.Generations

open System.Collections.Generic
open Mommie.Induction.Terms

/// How often a term applies a function from principals to principals in a row.
let rec private links (term: Term) : int =
    term.Arguments
    |> Array.fold
        (fun most argument ->
            if argument.Sort.IsPrincipal then
                max most (1 + links argument)
            else
                most)
        0

[<Sealed>]
type Generations() =
    let known = Dictionary<Term, int>()

    /// When each numeral first occurred. Only matching counts a numeral as young.
    let numerals = Dictionary<Term, int>()

    /// The generation of the terms that are met from now on.
    member val Current: int = 0 with get, set

    /// A term that only names a part of what exists already is as old as its arguments.
    member this.Meet(term: Term) : unit =
        known[term] <-
            match term.Op with
            | Op.Apply symbol when symbol.Meaning.IsAuxiliary -> this.Current
            // Each principal brings variables, which may name further principals. So does a constant map such as `next[next[p]]`.
            | Op.Apply _ when term.Sort.IsPrincipal && (term.ReadsState || links term >= 2) -> this.Current
            | Op.Select _ when term.Sort.IsPrincipal && term.ReadsState -> this.Current
            // The record that a digest names holds further digests.
            | Op.Select(constructor, _) when constructor.Sort.IsDigest -> this.Current
            | Op.Add
            | Op.Choice _ -> this.Current
            | Op.Number _ ->
                numerals[term] <- this.Current
                0
            | _ -> this.Of term

    /// The generation of a term, which need not have been asserted.
    member this.Of(term: Term) : int =
        match known.TryGetValue term with
        | true, generation -> generation
        | _ ->
            term.Arguments
            |> Array.fold (fun highest argument -> max highest (this.Of argument)) 0

    /// The same for a solution of `k + c = t`, which is as young as `t`. Otherwise a recurrence would unroll without end.
    member this.OfSolution(term: Term) : int =
        let offsets =
            if term.Op.IsAdd || term.Op.IsNumber then
                [ 0L; 1L; -1L; 2L; -2L ]
            else
                []

        let nearest =
            offsets
            |> List.map (fun offset -> Formulas.plus offset term)
            |> List.tryFind known.ContainsKey
            |> Option.defaultValue term

        numerals.GetValueOrDefault(nearest, this.Of nearest)
