/// Builds the collection that an `Op.Choice` specifies, by starting with the empty one and repairing what the specification misses.
///
/// Members are only ever added, so a CLOSURE gets the least set. The caller tests the result against the specification.
module internal Mommie.Soundness.Tests.Translation.Repairs

open Mommie.Core.Semantics.Value
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Soundness.Tests.Translation.Answers

/// A change to the collection.
[<RequireQualifiedAccess>]
type private Repair =
    | Include of Value
    | Resize of int64
    | Put of key: Value * Value
    | Append of Value

let private longest: int64 = 10_000L

let private applied (domains: Domains.Domains) (sort: Sort) (whole: Value) (repair: Repair) : Value =
    match repair, sort with
    | Repair.Include item, Sort.Set _ -> add whole item
    | Repair.Include key, Sort.Map(_, item) -> put whole key (domains.Unspecified item)
    | Repair.Put(key, item), Sort.Map _ when contains (domain whole) key -> put whole key item
    | Repair.Put(index, item), Sort.Seq _ when contains (domain whole) index ->
        ofSeq (Array.updateAt (int index.Number) item whole.Items)
    | Repair.Resize length, _ when length > longest -> raise (System.OverflowException())
    | Repair.Resize length, Sort.Seq item when length >= 0L ->
        ofSeq (Array.create (int length) (domains.Unspecified item))
    | Repair.Append item, Sort.Seq _ -> ofSeq (Array.append whole.Items [| item |])
    | _ -> whole

/// The repairs that bring a formula about `stored` closer to the wanted truth value.
let rec private repairs
    (evaluator: IEvaluator)
    (stored: Var)
    (wanted: bool)
    (given: Assignment)
    (formula: Term)
    : Repair list =
    let valueOf (term: Term) : Value list =
        Option.toList (tryEvaluate evaluator given term)

    let reads (meaning: Meaning) (term: Term) : bool =
        match term.Op with
        | Op.Apply symbol -> symbol.Meaning = meaning && term.Arguments[0].Op = Op.Variable stored
        | _ -> false

    // The reads of the collection that a literal equates with a value.
    let rec demands (meaning: Meaning) (truth: bool) (literal: Term) : (Term * Value) list =
        match literal.Op, literal.Arguments with
        | Op.Not, [| atom |] -> demands meaning (not truth) atom
        | Op.Equal, [| read; other |] when truth && reads meaning read -> [ for value in valueOf other -> read, value ]
        | _ when reads meaning literal -> [ (literal, ofBool truth) ]
        | _ -> []

    match formula.Op with
    | _ when not (mentions [ stored ] formula) || valueOf formula <> [ ofBool (not wanted) ] -> []
    | Op.Not -> repairs evaluator stored (not wanted) given formula.Arguments[0]
    | Op.And
    | Op.Or -> List.collect (repairs evaluator stored wanted given) (List.ofArray formula.Arguments)
    // A SORT has each member at some position.
    | Op.Exists _ when wanted ->
        conjuncts formula.Arguments[0]
        |> List.collect (demands Meaning.Lookup true)
        |> List.map (snd >> Repair.Append)
    | Op.Exists vars ->
        Narrowing.candidates evaluator given vars formula.Arguments[0]
        |> List.ofSeq
        |> List.collect (fun inner -> repairs evaluator stored false inner formula.Arguments[0])
    | _ when wanted && reads Meaning.Contains formula -> List.map Repair.Include (valueOf formula.Arguments[1])
    | _ ->
        [
            for _, length in demands Meaning.Length wanted formula -> Repair.Resize length.Number
            for read, item in demands Meaning.Lookup wanted formula do
                for key in valueOf read.Arguments[1] -> Repair.Put(key, item)
        ]

let rec private permutations (items: Value list) : Value list seq =
    seq {
        if items.IsEmpty then
            yield []

        for index, first in List.indexed items do
            for rest in permutations (List.removeAt index items) -> first :: rest
    }

/// The collections that may satisfy a choice: the repaired one, in every order if the choice is a SORT.
let candidates (evaluator: IEvaluator) (given: Assignment) (choice: Term) : Value seq =
    let domains, stored = evaluator.Interpretation.Domains, (boundBy choice.Op).Head

    let rec repaired (earlier: Value list) (whole: Value) : Value =
        if List.contains whole earlier then
            whole
        else
            repairs evaluator stored true ((stored, whole) :: given) choice.Arguments[0]
            |> List.distinct
            |> List.fold (applied domains stored.Sort) whole
            |> repaired (whole :: earlier)

    let whole = repaired [] (domains.Unspecified stored.Sort)

    if stored.Sort.IsSeq && (Mommie.Induction.Traversals.nameOf choice).IsSome then
        permutations (List.ofArray whole.Items) |> Seq.map (Array.ofList >> ofSeq)
    else
        Seq.singleton whole
