/// Canonical labelling of a state by colour refinement and individualisation, as in graph isomorphism.
///
/// A colouring is an ordered partition of the members: a member's colour is the position at which its cell starts. Cells split in
/// place, so a colouring without ties is a permutation within the classes. Whatever is chosen here, the result is an image of the
/// state; the choices only decide whether a whole orbit gets the same one.
module internal Mommie.Checking.Reductions.CanonicalLabelling

open System.Collections.Generic
open Mommie.Checking.Reductions.Renaming

/// A permutation, and the sum of the state's image under it.
[<Struct>]
type Labelling = { Permutation: int[]; Sum: uint64 }

/// Sorts each cell by signature.
let private split (colours: int[]) (signatures: uint64[]) : int[] =
    let refined = Array.copy colours

    for m in 0 .. colours.Length - 1 do
        for other in 0 .. m - 1 do
            if colours[other] = colours[m] && signatures[other] <> signatures[m] then
                let later = if signatures[other] < signatures[m] then m else other
                refined[later] <- refined[later] + 1

    refined

/// The least colour that several members share, or -1.
let private firstTie (colours: int[]) : int =
    let mutable tie = -1

    for m in 0 .. colours.Length - 1 do
        for other in 0 .. m - 1 do
            if colours[other] = colours[m] && (tie < 0 || colours[m] < tie) then
                tie <- colours[m]

    tie

/// Puts a member before the rest of its cell.
let private individualise (colours: int[]) (chosen: int) : int[] =
    colours
    |> Array.mapi (fun m colour ->
        if colour = colours[chosen] && m <> chosen then
            colour + 1
        else
            colour)

/// The search for one state `v`, whose sum is `own`.
[<Sealed>]
type private Search(renamer: Renamer, v: int[], own: uint64) =
    // Whether swapping `first` with each later member of its cell leaves the state alone. These swaps generate every order of the cell.
    let isSymmetric (colours: int[]) (first: int) : bool =
        let swap = Array.init colours.Length id
        let mutable symmetric = true

        for m in first + 1 .. colours.Length - 1 do
            if symmetric && colours[m] = colours[first] then
                swap[first] <- m
                swap[m] <- first
                symmetric <- renamer.Sum(v, swap) = own
                swap[m] <- m

        symmetric

    // Breaks the ties in which every order gives the same image.
    let orderSymmetricCells (colours: int[]) : unit =
        for first in 0 .. colours.Length - 1 do
            let colour = colours[first]

            if
                System.Array.IndexOf(colours, colour) = first
                && System.Array.LastIndexOf(colours, colour) > first
                && isSymmetric colours first
            then
                let mutable next = colour

                for m in first .. colours.Length - 1 do
                    if colours[m] = colour then
                        colours[m] <- next
                        next <- next + 1

    let rec refine (colours: int[]) : int[] =
        if firstTie colours < 0 then
            colours
        else
            let refined = split colours (renamer.Signatures(v, colours))
            orderSymmetricCells refined

            if refined = colours then colours else refine refined

    let rec firstLeaf (colours: int[]) : uint64 =
        match firstTie colours with
        | -1 -> renamer.Sum(v, colours)
        | tie -> firstLeaf (refine (individualise colours (System.Array.IndexOf(colours, tie))))

    // Two branches with an equal leaf differ by an automorphism, so all their leaves are equal and one is skipped.
    let rec leastLeaf (colours: int[]) : Labelling =
        match firstTie colours with
        | -1 ->
            {
                Permutation = colours
                Sum = renamer.Sum(v, colours)
            }
        | tie ->
            let seen = HashSet<uint64>()

            [|
                for m in 0 .. colours.Length - 1 do
                    if colours[m] = tie then
                        let branch = refine (individualise colours m)

                        if seen.Add(firstLeaf branch) then
                            leastLeaf branch
            |]
            |> Array.minBy _.Sum

    member _.From(colours: int[]) : Labelling = leastLeaf (refine colours)

/// The labelling that gives the same image for every state of an orbit. `classes` colours the members by class, and `own` is the sum of `v`.
let canonical (renamer: Renamer) (classes: int[]) (v: int[]) (own: uint64) : Labelling =
    Search(renamer, v, own).From classes
