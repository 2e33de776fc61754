/// Evaluates terms in small random structures, by brute force. It shares no code with the prover's own evaluator.
module internal Mommie.Proof.Tests.Induction.FiniteModels

open System
open System.Collections.Generic
open Mommie.Induction.Symbols
open Mommie.Induction.Terms

/// Truth values, integers and principals are numbers. A set is a table whose values are all 0, and a sequence one from 0 on.
type private Element =
    | Scalar of int64
    | Table of Map<int64, int64>

    member this.Number: int64 =
        match this with
        | Scalar n -> n
        | Table _ -> invalidOp "a collection is not a number"

    member this.Entries: Map<int64, int64> =
        match this with
        | Table entries -> entries
        | Scalar _ -> invalidOp "a number is not a collection"

/// Quantifiers range over these integers and principals, and symbols take their values from them.
let private small: int64 list = [ 0L .. 3L ]

let private tables (values: int64 list) : Map<int64, int64> list =
    ([ Map.empty ], small)
    ||> List.fold (fun earlier key ->
        earlier
        @ [
            for table in earlier do
                for value in values -> table.Add(key, value)
        ])

/// The smallest come first, so that a choice of a closure is the least.
let private sets: Element list =
    tables [ 0L ] |> List.sortBy Map.count |> List.map Table

let private maps: Element list = List.map Table (tables [ 0L; 1L; 3L ])

let private sequences: Element list =
    tables [ 0L; 1L ]
    |> List.filter (fun t -> t.Keys |> Seq.forall (fun key -> key < t.Count))
    |> List.map Table

let private elementsOf (sort: Sort) : Element list =
    match sort with
    | Sort.Bool -> [ Scalar 0L; Scalar 1L ]
    | Sort.Set _ -> sets
    | Sort.Map _ -> maps
    | Sort.Seq _ -> sequences
    | _ -> List.map Scalar small

let private ofBool (truth: bool) : Element = Scalar(if truth then 1L else 0L)

/// Whether the closed formula holds in a structure that is drawn as it is needed.
let holds (random: Random) (formula: Term) : bool =
    let drawn = Dictionary<string * Element list, Element>()
    let closed = Dictionary<Term, Element>(HashIdentity.Reference)

    let applied (symbol: Symbol) (arguments: Element list) : Element =
        match symbol.Meaning, arguments with
        | Meaning.Least, _ -> ofBool true
        | Meaning.Contains, [ table; key ] -> ofBool (table.Entries.ContainsKey key.Number)
        | Meaning.Lookup, [ table; key ] when table.Entries.ContainsKey key.Number -> Scalar table.Entries[key.Number]
        | Meaning.Length, [ table ] -> Scalar table.Entries.Count
        | Meaning.Product, [ a; b ] -> Scalar(a.Number * b.Number)
        | (Meaning.Quotient | Meaning.Remainder), [ Scalar a; Scalar b ] when b <> 0L ->
            let rest = [ 0L .. abs b - 1L ] |> List.find (fun r -> (a - r) % b = 0L)
            Scalar(if symbol.Meaning.IsQuotient then (a - rest) / b else rest)
        | _ ->
            drawn.TryAdd((symbol.Name, arguments), List.randomChoiceWith random (elementsOf symbol.Result))
            |> ignore

            drawn[symbol.Name, arguments]

    let share (measure: Measure) (principal: Element) : int64 =
        match measure with
        | Measure.Heads -> 1L
        | Measure.Weight weights -> defaultArg ((applied weights []).Entries.TryFind principal.Number) 0L

    let rec value (scope: (Var * Element) list) (term: Term) : Element =
        if term.Free.IsEmpty && not (closed.ContainsKey term) then
            closed[term] <- compute [] term

        if term.Free.IsEmpty then
            closed[term]
        else
            compute scope term

    and compute (scope: (Var * Element) list) (term: Term) : Element =
        let operand (index: int) : int64 =
            (value scope term.Arguments[index]).Number

        let isTrue (inner: (Var * Element) list) (part: Term) : bool = value inner part = ofBool true

        let satisfying (var: Var) : Element list =
            elementsOf var.Sort
            |> List.filter (fun x -> isTrue ((var, x) :: scope) term.Arguments[0])

        let rec hasWitness (inner: (Var * Element) list) (vars: Var list) : bool =
            match vars with
            | [] -> isTrue inner term.Arguments[0]
            | var :: rest ->
                elementsOf var.Sort
                |> List.exists (fun x -> hasWitness ((var, x) :: inner) rest)

        match term.Op with
        | Op.Variable var -> scope |> List.find (fst >> (=) var) |> snd
        | Op.Number n -> Scalar n
        | Op.Truth truth -> ofBool truth
        | Op.Apply symbol -> applied symbol [ for argument in term.Arguments -> value scope argument ]
        | Op.Not -> Scalar(1L - operand 0)
        | Op.And -> ofBool (Array.forall (isTrue scope) term.Arguments)
        | Op.Or -> ofBool (Array.exists (isTrue scope) term.Arguments)
        | Op.Ite -> value scope term.Arguments[if operand 0 = 1L then 1 else 2]
        | Op.Equal -> ofBool (value scope term.Arguments[0] = value scope term.Arguments[1])
        | Op.LessOrEqual -> ofBool (operand 0 <= operand 1)
        | Op.Add -> Scalar(operand 0 + operand 1)
        | Op.Scale factor -> Scalar(factor * operand 0)
        | Op.Exists vars -> ofBool (hasWitness scope vars)
        | Op.AtLeast(var, measure) -> ofBool (List.sumBy (share measure) (satisfying var) >= operand 1)
        | Op.Choice var -> List.head (satisfying var)
        | Op.Construct _
        | Op.Select _
        | Op.Divide _
        | Op.Modulo _ -> invalidArg (nameof formula) $"{term.Op} is not evaluated"

    value [] formula = ofBool true
