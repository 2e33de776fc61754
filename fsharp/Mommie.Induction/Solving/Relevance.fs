/// Extracts from a model only what makes the assertions true.
module internal Mommie.Induction.Relevance

open System
open System.Collections.Generic
open Mommie.Proof.Ground
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Structures
open Mommie.Induction.Facts

/// A valid formula that was asserted. It matters only while its triggers do.
type Instance =
    {
        Triggers: Term list
        Valid: Schemas.Valid
    }

    member this.Formula: Term = this.Valid.Formula

/// The relevant part of one model. It must be complete before the next assertion.
[<Sealed>]
type Model
    (
        universe: Universe,
        query: Query,
        generations: Generations.Generations,
        solver: IIncremental,
        keepsOccurrences: bool
    ) =
    let structure = Structure(fun _ _ -> ValueNone)
    let values = Dictionary<Term, int64>()
    let relevant = HashSet<Term>()
    let universals = ResizeArray<Term>()
    let unwitnessed = ResizeArray<Term>()
    let witnessed = ResizeArray<Term>()
    let quorums = ResizeArray<Term * bool * int64>()
    let atoms = ResizeArray<Term>()
    let differences = ResizeArray<Term>()
    let collections = ResizeArray<Term>()

    let rec encode (value: ModelValue) : int64 =
        match value with
        | Integer integer -> integer
        | Named("true", []) -> 1L
        | Named("false", []) -> 0L
        | Named(label, parts) -> universe.Intern(label, [| for part in parts -> encode part |])

    let entryOf (term: Term) : Entry = query.TryFind term |> Option.get

    let rec valueOf (term: Term) : int64 =
        match values.TryGetValue term with
        | true, known -> known
        | _ ->
            let value = compute term
            values[term] <- value
            value

    and holds (formula: Term) : bool = valueOf formula = 1L

    and compute (term: Term) : int64 =
        match term.Op, term.Arguments with
        | Op.Number value, _ -> value
        | Op.Truth value, _ -> ofBool value
        | Op.Not, [| operand |] -> 1L - valueOf operand
        | Op.And, operands -> ofBool (Array.forall holds operands)
        | Op.Or, operands -> ofBool (Array.exists holds operands)
        | Op.Ite, [| condition; a; b |] -> valueOf (if holds condition then a else b)
        | Op.Equal, [| a; b |] -> ofBool (valueOf a = valueOf b)
        | Op.LessOrEqual, [| a; b |] -> ofBool (valueOf a <= valueOf b)
        | Op.Construct constructor, fields -> universe.Intern(constructorName constructor, Array.map valueOf fields)
        | _ -> encode (solver.Value (entryOf term).Node)

    let record (key: obj) (arguments: Term[]) (result: int64) : unit =
        structure.Add(universe.TableOf key, Row(Array.map valueOf arguments, result, arguments))

    let addElement (term: Term) : unit =
        if not term.Sort.IsBool then
            record term.Sort [| term |] 1L

    /// A negated atom of a relation, which holds in the structure as long as nothing else needs the atom.
    let holdsByAbsence (literal: Term) : bool =
        match literal.Op, literal.Arguments with
        | Op.Not, [| atom |] ->
            match atom.Op with
            | Op.Apply symbol when not symbol.Meaning.IsUnknown ->
                structure.Find(universe.TableOf symbol, ReadOnlySpan(Array.map valueOf atom.Arguments)) < 0
            | _ -> false
        | _ -> false

    let recordMentions (quorum: Term) : unit =
        for symbol, atom in Joins.statementsIn quorum do
            let isKnown (argument: Term) : bool = (query.TryFind argument).IsSome

            let codes =
                atom.Arguments
                |> Array.map (fun argument -> if isKnown argument then valueOf argument else 0L)

            let terms =
                atom.Arguments
                |> Array.map (fun argument ->
                    if isKnown argument then
                        argument
                    else
                        Values.undefined argument.Sort)

            structure.Add(universe.TableOf(Mention symbol), Row(codes, 1L, terms))

    let rec justify (term: Term) : unit =
        if relevant.Add term then
            Mommie.Proof.Interruption.poll ()

            if term.Sort.IsSet || term.Sort.IsSeq || term.Sort.IsMap then
                collections.Add term

            match term.Op with
            | Op.And when not (holds term) -> justifyOne false term.Arguments
            | Op.Or when holds term -> justifyOne true term.Arguments
            | Op.Ite ->
                justify term.Arguments[0]
                justify term.Arguments[if holds term.Arguments[0] then 1 else 2]
            | Op.Apply symbol -> justifyApplication symbol term
            | Op.Exists _ -> justifyExists term
            | Op.AtLeast _
            | Op.Choice _ -> justifyShape term
            | Op.Equal when not (holds term) ->
                differences.Add term
                Array.iter justify term.Arguments
            | _ -> Array.iter justify term.Arguments

    /// Prefers the operand that adds least to the structure.
    and justifyOne (value: bool) (operands: Term[]) : unit =
        let price (operand: Term) : int =
            let isNegated = operand.Op.IsNot
            let atom = if isNegated then operand.Arguments[0] else operand

            if relevant.Contains atom then 0
            elif atom.HasBinder then 3
            elif atom.Op.IsApply && isNegated = value then 1
            else 2

        operands
        |> Array.sortWith (fun a b -> price a - price b)
        |> Array.find (holds >> (=) value)
        |> justify

    and justifyApplication (symbol: Symbol) (term: Term) : unit =
        Array.iter justify term.Arguments

        if keepsOccurrences && term.Arguments.Length > 0 then
            record (occurrenceOf symbol) term.Arguments 1L

        if not term.Sort.IsBool || holds term || symbol.Meaning.IsUnknown then
            record symbol term.Arguments (valueOf term)
            atoms.Add term

            if symbol.Meaning.IsPublished || symbol.Meaning.IsAddressed then
                record (Mention symbol) term.Arguments 1L

            justify (entryOf term).Facts

        if not symbol.Meaning.IsRoleSize then
            Array.iter addElement term.Arguments
            addElement term

    and justifyExists (formula: Term) : unit =
        match holds formula, (entryOf formula).Witnessed with
        | true, Some body ->
            witnessed.Add body
            justify body
        | true, None -> unwitnessed.Add formula
        | false, _ ->
            universals.Add formula
            List.iter justify (closedParts formula)

    and justifyShape (term: Term) : unit =
        let entry = entryOf term
        let shape, arguments = entry.Shape.Value
        List.iter justify arguments
        record shape (Array.ofList arguments) (valueOf term)

        if term.Op.IsChoice then
            addElement term
            justify entry.Facts
        else
            List.iter justify (closedParts term)
            quorums.Add((term, holds term, valueOf term.Arguments[1]))

            if holds term then
                recordMentions term

    member _.Structure: Structure = structure
    member _.GenerationOf(term: Term) : int = generations.Of term
    /// existential formulas that are false
    member _.Universals: IReadOnlyList<Term> = universals
    /// existential formulas that are true and have no Skolem constants yet
    member _.Unwitnessed: IReadOnlyList<Term> = unwitnessed
    /// the bodies of the other true ones, at their Skolem constants
    member _.Witnessed: Term list = List.ofSeq witnessed
    /// with their truth values and sizes
    member _.Quorums: IReadOnlyList<Term * bool * int64> = quorums
    /// equations that are false
    member _.Differences: IReadOnlyList<Term> = differences

    /// one term for each stored collection
    member _.Collections: Term list =
        collections
        |> Seq.distinctBy (fun term -> term.Sort, valueOf term)
        |> List.ofSeq

    /// of a relevant term
    member _.ValueOf(term: Term) : int64 = valueOf term
    /// the applications in the structure's tables
    member _.Applications: IReadOnlyList<Term> = atoms

    /// Adds what the roots need, and then what the instances that they trigger need.
    member _.Justify(roots: Term seq, instances: Instance seq) : unit =
        Seq.iter justify roots

        let isDue (instance: Instance) : bool =
            List.forall relevant.Contains instance.Triggers
            && not (List.exists holdsByAbsence (disjuncts instance.Formula))

        let rec settle (waiting: Instance list) : unit =
            let stillWaits (instance: Instance) : bool =
                if isDue instance then
                    justify instance.Formula
                    false
                else
                    true

            match List.filter stillWaits waiting with
            | rest when rest.Length < waiting.Length -> settle rest
            | _ -> ()

        settle (List.ofSeq instances)
