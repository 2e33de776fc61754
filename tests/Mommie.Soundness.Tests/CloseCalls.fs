/// Invariants derived from the reachable states, which only just hold or only just fail.
module internal Mommie.Soundness.Tests.CloseCalls

open System.Numerics
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Model.Editing
open Mommie.Soundness.Tests.Exploration

/// The valuations that agree with `Bits` on `Mask`.
type private Cube = { Mask: int64; Bits: Valuation }

/// An invariant, and whether it holds.
type Claim = { Formula: Expr; Holds: bool }

/// The fewest steps after which the cube is reached.
let private depthOf (space: Space) (cube: Cube) : int =
    space.Reached
    |> Map.fold
        (fun least bits depth ->
            if (bits ^^^ cube.Bits) &&& cube.Mask = 0L then
                min least depth
            else
                least)
        System.Int32.MaxValue

/// Leaves out every probe without which the valuation is reached no sooner. Reductions can then omit more.
let private widen (space: Space) (count: int) (bits: Valuation) : Cube =
    let whole =
        {
            Mask = (1L <<< count) - 1L
            Bits = bits
        }

    let depth = depthOf space whole

    (whole, [ 0 .. count - 1 ])
    ||> List.fold (fun cube i ->
        let wider =
            { cube with
                Mask = cube.Mask &&& ~~~(1L <<< i)
            }

        if depthOf space wider = depth then wider else cube)

let private excluding (generators: Generator list, probes: Expr list) (cube: Cube) : Expr =
    let negate (e: Expr) : Expr = make TBool (Unary(UnaryOp.Not, e))

    let conjunction =
        [
            for i, probe in List.indexed probes do
                if (cube.Mask >>> i) &&& 1L = 1L then
                    if (cube.Bits >>> i) &&& 1L = 1L then
                        probe
                    else
                        negate probe
        ]
        |> List.fold (fun a b -> make TBool (Binary(BinaryOp.And, a, b))) (make TBool (BoolLiteral true))

    make TBool (Quantified(Quantifier.Forall, generators, negate conjunction))

/// Up to two invariants that only the longest runs violate, then one that holds but for one probe. The space must be exhausted.
let derive (program: Program) (space: Space) : Claim list =
    match probesOf program with
    | None -> []
    | Some probes ->
        let count = (snd probes).Length

        let deepest =
            space.Reached |> Map.toList |> List.sortByDescending snd |> List.map fst

        let neighbours =
            [
                for bits in List.truncate 2 deepest do
                    for i in 0 .. count - 1 do
                        if not (space.Reached.ContainsKey(bits ^^^ (1L <<< i))) then
                            widen space count (bits ^^^ (1L <<< i))
            ]
            |> List.sortByDescending (fun cube -> BitOperations.PopCount(uint64 cube.Mask))

        let claim (holds: bool) (cube: Cube) : Claim =
            {
                Formula = excluding probes cube
                Holds = holds
            }

        (deepest
         |> List.truncate 6
         |> List.map (widen space count)
         |> List.distinctBy _.Mask
         |> List.truncate 2
         |> List.map (claim false))
        @ (neighbours |> List.truncate 1 |> List.map (claim true))

/// The strongest invariant about the probes: they have only the values that were reached.
let onlyReached (program: Program) (space: Space) : Expr option =
    let invariant (generators: Generator list, probes: Expr list) : Expr =
        let row (items: Expr list) : Expr = make (TSeq TBool) (SeqLiteral items)

        let rows =
            [
                for bits in space.Reached.Keys ->
                    row (List.init probes.Length (fun i -> make TBool (BoolLiteral((bits >>> i) &&& 1L = 1L))))
            ]

        let isReached =
            Binary(BinaryOp.In, row probes, make (TSet(TSeq TBool)) (SetLiteral rows))

        make TBool (Quantified(Quantifier.Forall, generators, make TBool isReached))

    probesOf program
    |> Option.filter (fun _ -> space.Ending.IsExhausted && not space.Reached.IsEmpty)
    |> Option.map invariant

/// The program with this property alone.
let checking (property: Property) (program: Program) : Program =
    { program with
        Properties = [ property ]
        Models =
            [
                { program.Models.Head with
                    Check = [ property.Name ]
                }
            ]
    }

/// The program with the formula as its only invariant. The old properties stay unchecked, since their strings count.
let claiming (formula: Expr) (program: Program) : Program =
    let claim: Property =
        {
            Name = "Claim"
            IsInvariant = true
            Formula = formula
            Monitor = None
            Fair = []
            Timely = []
            Doc = []
            Span = formula.Span
        }

    { checking claim program with
        Properties = claim :: program.Properties
    }
