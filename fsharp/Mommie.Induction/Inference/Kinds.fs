/// Tells ballots from sequence numbers and clients from replicas, by what the program compares or copies.
module internal Mommie.Induction.Kinds

open System.Collections.Generic
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.TransitionSystem

/// Somewhere a value can be.
[<RequireQualifiedAccess>]
type Place =
    | Variable of Var
    | Parameter of Symbol * int
    | Result of Symbol
    | Field of Sort * int
    | CaseField of Constructor * int
    /// the values of one map `*m`
    | Entry of Var
    /// the numbers that are divided or multiplied by this one
    | Operand of Term

let private fieldOf (constructor: Constructor) (index: int) : Place =
    if constructor.Sort.IsEnum then
        Place.CaseField(constructor, index)
    else
        Place.Field(constructor.Sort, index)

/// Where the value of a term comes from.
let rec private placesOf (term: Term) : Place list =
    match term.Op with
    | Op.Variable var
    | Op.Choice var -> [ Place.Variable var ]
    | Op.Apply symbol when symbol.Meaning.IsLookup && term.Arguments[0].Op.IsVariable ->
        [ Place.Entry term.Arguments[0].Free.Head ]
    | Op.Apply symbol -> [ Place.Result symbol ]
    | Op.Select(constructor, index) -> [ fieldOf constructor index ]
    | Op.Ite -> List.collect placesOf (List.tail (List.ofArray term.Arguments))
    | Op.Add
    | Op.Scale _
    | Op.Divide _ -> List.collect placesOf (List.ofArray term.Arguments)
    | _ -> []

let rec private literalsOf (term: Term) : int64 list =
    match term.Op with
    | Op.Number value -> [ value ]
    | Op.Ite -> List.collect literalsOf (List.tail (List.ofArray term.Arguments))
    | _ -> []

/// Each argument of a term, with the place that it flows into.
let private flowsOf (term: Term) : (Place * Term) list =
    let into (place: int -> Place) : (Place * Term) list =
        [ for index, argument in Array.indexed term.Arguments -> place index, argument ]

    match term.Op with
    | Op.Apply symbol ->
        match symbol.Meaning with
        | Meaning.Byzantine
        | Meaning.MayCrash
        | Meaning.Unknown _ -> []
        | Meaning.Product
        | Meaning.Quotient
        | Meaning.Remainder -> [ (Place.Operand term.Arguments[1], term.Arguments[0]) ]
        | Meaning.Published record ->
            into (fun k ->
                if k = 0 then
                    Place.Parameter(symbol, k)
                else
                    Place.Field(Sort.Record record, k - 1))
        | Meaning.Addressed record ->
            into (fun k ->
                if k < 2 then
                    Place.Parameter(symbol, k)
                else
                    Place.Field(Sort.Record record, k - 2))
        | _ -> into (fun index -> Place.Parameter(symbol, index))
    | Op.Construct constructor -> into (fieldOf constructor)
    | _ -> []

/// Disjoint sets of places.
[<Sealed>]
type private Classes() =
    let parents = Dictionary<Place, Place>(HashIdentity.Structural)

    member this.Root(place: Place) : Place =
        match parents.TryGetValue place with
        | true, parent -> this.Root parent
        | _ -> place

    member this.Unite(places: Place list) : unit =
        for place in places do
            if this.Root place <> this.Root places.Head then
                parents[this.Root place] <- this.Root places.Head

/// The equations by which steps store integers, each with its target first.
let private assignmentsOf (system: TransitionSystem) : HashSet<Term> =
    HashSet
        [
            for symbol, update in system.Initial :: system.Steps |> List.collect _.Updates do
                let targets = List.map Formulas.variable update.Parameters

                if symbol.Result.IsInt then
                    Term(Op.Equal, [| Formulas.apply symbol targets; update.Value |], Sort.Bool)

                for term in subterms update.Value do
                    if
                        term.Op.IsEqual
                        && term.Arguments[0].Sort.IsInt
                        && List.contains term.Arguments[0] targets
                    then
                        term
        ]

/// The classes whose order matters: those that flow into a comparison or a sum, and mere copies of them. The rest is data,
/// such as a value that circulates between proposers and acceptors, even if it began as somebody's ballot.
let private orderedAmong (compared: Place list) (flows: (Place * Place) list) : HashSet<Place> =
    let ordered = HashSet compared

    let rec saturate (next: unit -> Place list) : unit =
        if not (List.filter ordered.Add (next ())).IsEmpty then
            saturate next

    saturate (fun () -> flows |> List.filter (snd >> ordered.Contains) |> List.map fst)

    saturate (fun () ->
        List.groupBy snd flows
        |> List.filter (snd >> List.forall (fst >> ordered.Contains))
        |> List.map fst)

    ordered

/// The classes of places. Safe to read from several threads.
[<Sealed>]
type Kinds(system: TransitionSystem) =
    let classes = Classes()
    let root = classes.Root
    let literals = ResizeArray<Place * int64>()
    let counters = ResizeArray<Place>()
    let compared = ResizeArray<Place>()
    let flows = ResizeArray<Place * Place>()

    let relate (places: Place list) (values: int64 list) : unit =
        literals.AddRange(List.allPairs places values)
        classes.Unite places

    let assign (targets: Place list) (value: Term) : unit =
        relate targets (literalsOf value)
        flows.AddRange(List.allPairs (placesOf value) targets)

    do
        let assignments = assignmentsOf system

        for term in List.collect subterms (termsOf system) do
            let operands = List.ofArray term.Arguments

            for place, argument in flowsOf term do
                if term.Op.IsConstruct && argument.Sort.IsInt then
                    assign [ place ] argument
                else
                    relate (place :: placesOf argument) (literalsOf argument)

            match term.Op, operands with
            | Op.Equal, [ target; value ] when assignments.Contains term -> assign (placesOf target) value
            | (Op.Equal | Op.LessOrEqual), _ ->
                relate (List.collect placesOf operands) (List.collect literalsOf operands)
            | Op.Add, [ _; offset ] when offset.Op.IsNumber -> counters.AddRange(placesOf term)
            | _ -> ()

            if term.Op.IsLessOrEqual || term.Op.IsAdd then
                compared.AddRange(List.collect placesOf operands)

    let ordered: HashSet<Place> =
        let between =
            [ for source, target in flows -> root source, root target ]
            |> List.filter (fun (source, target) -> source <> target)

        let found = orderedAmong (List.map root (List.ofSeq compared)) between

        for source, target in between do
            if found.Contains source = found.Contains target then
                classes.Unite [ source; target ]

        HashSet(Seq.map root found)

    let literalsByKind =
        literals
        |> Seq.groupBy (fst >> root)
        |> Seq.map (fun (kind, found) -> kind, found |> Seq.map snd |> Seq.distinct |> List.ofSeq)
        |> dict

    let counted = HashSet(Seq.map root counters)

    /// The kind of a term in a formula; None if it fits anywhere. A variable has the kind of its first use there.
    member _.Of(context: Term, term: Term) : Place option =
        match term.Sort, placesOf term with
        | (Sort.Int | Sort.Principal), Place.Variable _ :: _ ->
            subterms context
            |> List.collect flowsOf
            |> List.tryFind (snd >> (=) term)
            |> Option.map (fst >> root)
        | (Sort.Int | Sort.Principal), place :: _ -> Some(root place)
        | _ -> None

    /// The numbers that the program assigns to, or compares with, values of this kind.
    member _.Literals(kind: Place) : int64 list =
        match literalsByKind.TryGetValue kind with
        | true, found -> found
        | _ -> []

    /// Whether the program adds a number to values of this kind.
    member _.IsCounted(kind: Place) : bool = counted.Contains kind

    /// Whether it matters which of two values of this kind is greater.
    member _.IsOrdered(kind: Place) : bool = ordered.Contains kind
