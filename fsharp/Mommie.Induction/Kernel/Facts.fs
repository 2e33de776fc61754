/// Gives closed formulas to a quantifier-free solver. Each binder becomes a symbol, constrained by valid instances only.
module internal Mommie.Induction.Grounding

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Proof.Ground
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas

type private Node = Mommie.Proof.Ground.Node

let private innerSorts (program: Program) (sort: Sort) : Sort list =
    match sort with
    | Sort.Set item -> [ item ]
    | Sort.Seq item -> [ item ]
    | Sort.Map(key, item) -> [ key; item ]
    | _ -> Vocabulary.constructorsOf program sort |> List.collect _.Fields |> List.map snd

/// The sorts of the terms, and those inside them.
let sortsOf (program: Program) (terms: Term list) : Sort list =
    let rec close (known: Set<Sort>) (sort: Sort) : Set<Sort> =
        if known.Contains sort then
            known
        else
            List.fold close (known.Add sort) (innerSorts program sort)

    terms
    |> List.collect subterms
    |> List.collect (fun term -> term.Sort :: List.map (fun (var: Var) -> var.Sort) (boundBy term.Op))
    |> List.fold close (Set [ Sort.Principal ])
    |> Set.toList

let signatureOf (program: Program) (sorts: Sort list) : Signature =
    let declaration (constructor: Constructor) : string * (string * string) list =
        constructorName constructor,
        constructor.Fields
        |> List.mapi (fun k (_, sort) -> selectorName constructor k, sortName sort)

    let uninterpreted, datatypes =
        sorts
        |> List.except [ Sort.Bool; Sort.Int ]
        |> List.partition (Vocabulary.constructorsOf program >> List.isEmpty)

    {
        Sorts = List.map sortName uninterpreted
        Datatypes =
            [
                for sort in datatypes ->
                    {
                        Name = sortName sort
                        Constructors = List.map declaration (Vocabulary.constructorsOf program sort)
                    }
            ]
    }

/// A constant that occurs in no program.
let auxiliary (name: string) (sort: Sort) : Term =
    apply (Symbol(Meaning.Auxiliary $"{name}.{sortName sort}", [], sort, [])) []

/// The outermost closed terms inside a binder that are not formulas.
let rec closedParts (term: Term) : Term list =
    [
        for argument in term.Arguments do
            if argument.Free.IsEmpty && not argument.Sort.IsBool then
                yield argument
            else
                yield! closedParts argument
    ]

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

/// What is known about a ground term.
[<Sealed>]
type Entry(node: Node, generation: int, shape: (Term * Term list) option) =
    member _.Node: Node = node
    /// how many rounds of instantiation it took to invent the values in this term
    member _.Generation: int = generation
    /// of a quorum or a choice
    member _.Shape: (Term * Term list) option = shape
    /// asserted together with the term
    member val Facts: Term = yes with get, set
    /// the body of an existential formula at its Skolem constants
    member val Witnessed: Term option = None with get, set

/// The assertions of one query. The names of its auxiliary symbols start with the prefix.
[<Sealed>]
type Grounder(program: Program, prefix: string, emit: Node -> unit) =
    let entries = Dictionary<Term, Entry>()

    /// When each numeral first occurred. Only matching counts a numeral as young.
    let numerals = Dictionary<Term, int>()
    let shapes = Dictionary<Term, string>()
    let mutable names = 0

    let fresh (kind: string) : string =
        names <- names + 1
        $"{kind}!{names}"

    let shapeName (kind: string) (shape: Term) : string =
        if not (shapes.ContainsKey shape) then
            shapes[shape] <- prefix + fresh kind

        shapes[shape]

    let headOf (term: Term) : Head =
        match term.Op with
        | Op.Number value -> Head.Numeral value
        | Op.Truth value -> Head.Theory(if value then "true" else "false")
        | Op.Apply symbol ->
            Head.Function(
                if symbol.Meaning.IsAuxiliary then
                    prefix + symbol.Name
                else
                    symbol.Name
            )
        | Op.Construct constructor -> Head.Datatype(constructorName constructor)
        | Op.Select(constructor, index) -> Head.Datatype(selectorName constructor index)
        | Op.Not -> Head.Theory "not"
        | Op.And -> Head.Theory "and"
        | Op.Or -> Head.Theory "or"
        | Op.Ite -> Head.Theory "ite"
        | Op.Equal -> Head.Theory "="
        | Op.LessOrEqual -> Head.Theory "<="
        | Op.Add -> Head.Theory "+"
        | Op.Scale _ -> Head.Theory "*"
        | Op.Divide _ -> Head.Theory "div"
        | Op.Modulo _ -> Head.Theory "mod"
        | Op.Exists _ -> Head.Function(prefix + fresh "exists")
        | Op.Variable var
        | Op.AtLeast(var, _)
        | Op.Choice var -> invalidArg (nameof term) $"{var.Name} is free in a ground term"

    let operandsOf (term: Term) : Term seq =
        match term.Op with
        | Op.Exists _ -> []
        | Op.Scale constant
        | Op.Divide constant
        | Op.Modulo constant -> [ term.Arguments[0]; number constant ]
        | _ -> term.Arguments

    /// The generation of the terms that are created from now on.
    member val Generation: int = 0 with get, set

    member _.TryFind(term: Term) : Entry option =
        match entries.TryGetValue term with
        | true, entry -> Some entry
        | _ -> None

    member private this.Create(term: Term) : Entry =
        let node (head: Head) (operands: Term seq) : Node =
            Node(head, [| for operand in operands -> this.EntryOf(operand).Node |], sortName term.Sort)

        match term.Op with
        | Op.AtLeast _
        | Op.Choice _ ->
            let shape, arguments = shapeOf term
            let name = shapeName (if term.Op.IsAtLeast then "quorum" else "choice") shape
            let made = node (Head.Function name) arguments
            Entry(made, this.GenerationOfNew term, Some(shape, arguments))
        | _ ->
            let made = node (headOf term) (operandsOf term)
            Entry(made, this.GenerationOfNew term, None)

    /// A term that only names a part of what exists already is as old as its arguments.
    member private this.GenerationOfNew(term: Term) : int =
        match term.Op with
        | Op.Apply symbol when symbol.Meaning.IsAuxiliary -> this.Generation
        // Each principal brings variables, which may name further principals. So does a constant map such as `next[next[p]]`.
        | Op.Apply _ when term.Sort.IsPrincipal && (term.ReadsState || links term >= 2) -> this.Generation
        // The record that a digest names holds further digests.
        | Op.Select(constructor, _) when constructor.Sort.IsDigest -> this.Generation
        | Op.Add
        | Op.Choice _ -> this.Generation
        | Op.Number _ ->
            numerals[term] <- this.Generation
            0
        | _ -> this.GenerationOf term

    member this.EntryOf(term: Term) : Entry =
        match entries.TryGetValue term with
        | true, entry -> entry
        | _ ->
            let created = this.Create term

            // The facts about an operand may have mentioned the term itself.
            if entries.TryAdd(term, created) then
                if term.Op.IsExists || term.Op.IsAtLeast then
                    closedParts term |> List.iter (this.EntryOf >> ignore)

                created.Facts <-
                    match term.Op with
                    | Op.Choice var -> substitute [ (var, term) ] term.Arguments[0]
                    | _ -> Background.factsAbout program term

                this.Assert created.Facts

            entries[term]

    /// Asserts that an existential formula has witnesses if it holds.
    member this.Skolemise(formula: Term) : unit =
        let entry = this.EntryOf formula

        if entry.Witnessed.IsNone then
            let witnesses =
                [ for var in boundBy formula.Op -> var, auxiliary (fresh "w") var.Sort ]

            let body = substitute witnesses formula.Arguments[0]
            entry.Witnessed <- Some body
            this.EntryOf body |> ignore
            this.Assert(implies formula body)

    member private this.SkolemisePositive(formula: Term) : unit =
        match formula.Op with
        | Op.And
        | Op.Or -> Array.iter this.SkolemisePositive formula.Arguments
        | Op.Exists _ -> this.Skolemise formula
        | _ -> ()

    member this.Assert(formula: Term) : unit =
        if formula <> yes then
            emit (this.EntryOf formula).Node
            this.SkolemisePositive formula

    /// The same for a solution of `k + c = t`, which is as young as `t`. Otherwise a recurrence would unroll without end.
    member this.GenerationOfSolution(term: Term) : int =
        let offsets =
            if term.Op.IsAdd || term.Op.IsNumber then
                [ 0L; 1L; -1L; 2L; -2L ]
            else
                []

        let nearest =
            offsets
            |> List.map (fun offset -> Formulas.plus offset term)
            |> List.tryFind entries.ContainsKey
            |> Option.defaultValue term

        numerals.GetValueOrDefault(nearest, this.GenerationOf nearest)

    /// The generation of a term, which need not have been asserted.
    member this.GenerationOf(term: Term) : int =
        match entries.TryGetValue term with
        | true, entry -> entry.Generation
        | _ ->
            term.Arguments
            |> Array.fold (fun highest argument -> max highest (this.GenerationOf argument)) 0
