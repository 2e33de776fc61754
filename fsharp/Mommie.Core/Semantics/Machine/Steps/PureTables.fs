/// The tables of results that PURE EXTERNs are given before the first step. Each initial state has one.
module Mommie.Core.Semantics.PureTables

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context

/// A call, as `Evaluate.pureCall` gives it, with the results that a table may have for it. There is at least one.
type internal Entry = { Call: Value; Results: Value[] }

let private entriesOf (compiler: Evaluate.Compiler) (isAdversarial: bool) (name: string) : Entry[] =
    let world = compiler.World
    let e = world.Program.FindExtern name
    let arguments = Universe.tabulated world e

    let results: Value[] =
        match world.Plan.Answers[name], e.Result with
        | Choice, Some t -> Universe.inputs world t
        | Interpreted, Some(TOpaque o) when isAdversarial -> Universe.twoValues o
        | _ -> [||]

    [|
        if results.Length > 0 then
            for call in Array.map (Evaluate.pureCall name) arguments ->
                {
                    Call = call
                    Results = compiler.Narrowed call results
                }
    |]

let private combinations (entries: Entry[]) : float =
    entries |> Array.fold (fun ways entry -> ways * float entry.Results.Length) 1.0

/// How many tables there are, and how many entries each has, under the interpretation with the most. Raises `TooLarge`.
let size (compiler: Evaluate.Compiler) : float * int =
    let plan = compiler.World.Plan

    let entries =
        Array.concat (List.map (entriesOf compiler plan.Externs) plan.PureChoices)

    combinations entries, entries.Length

/// The entries of a table under one interpretation. Raises `TooLarge` if all tables are to be listed, and they are too many.
let internal entries (compiler: Evaluate.Compiler) (isAdversarial: bool) : Entry[] =
    let world = compiler.World

    let extend (earlier: Entry[]) (name: string) : Entry[] =
        let all = Array.append earlier (entriesOf compiler isAdversarial name)

        if world.Model.SampledTables.IsNone then
            Universe.check $"the table of results of the PURE EXTERNs up to {name}" (min (combinations all) 1e100)

        all

    List.fold extend [||] world.Plan.PureChoices

/// The output function of SplitMix64.
let private scramble (seed: uint64) : uint64 =
    let a = (seed ^^^ (seed >>> 30)) * 0xBF58476D1CE4E5B9UL
    let b = (a ^^^ (a >>> 27)) * 0x94D049BB133111EBUL
    b ^^^ (b >>> 31)

/// Which of so many results an entry has in a table of the sample. The first four tables are constant, every other one of the rest is
/// nearly constant, and the others are uniform: a violation may need many results to be equal, or a few to be particular.
let private sampled (table: int) (entry: int) (results: int) : int =
    let random: uint64 = scramble ((uint64 table <<< 32) + uint64 entry)

    if table < 4 then
        table % results
    elif table % 2 = 0 && random % 8UL <> 0UL then
        table / 2 % results
    else
        int (random / 8UL % uint64 results)

/// One table, by the choices of the context: any table, or any of the MODEL's sample.
let internal choose (ctx: Context) (entries: Entry[]) : Value =
    let pick: int -> int -> int =
        match ctx.World.Model.SampledTables with
        | Some count when entries.Length > 0 -> sampled (ctx.Choose count)
        | _ -> fun _ results -> ctx.Choose results

    (emptyMap, Array.indexed entries)
    ||> Array.fold (fun table (i, entry) -> put table entry.Call entry.Results[pick i entry.Results.Length])
