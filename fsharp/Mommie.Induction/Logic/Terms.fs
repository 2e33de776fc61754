/// Terms. A formula is a term of sort Bool.
module internal Mommie.Induction.Terms

open System
open Mommie.Proof
open Mommie.Induction.Symbols

/// A variable, identified by reference. Its name is only a hint for display.
[<Sealed>]
type Var(name: string, sort: Sort) =
    member _.Name: string = name
    member _.Sort: Sort = sort

/// What the size of a set of principals is. Each is additive, and no set has a negative size.
[<RequireQualifiedAccess>]
type Measure =
    | Heads
    /// by one of `Measures.weightsOf`
    | Weight of constant: Symbol

/// The operator at the root of a term.
[<RequireQualifiedAccess>]
type Op =
    | Variable of Var
    | Number of int64
    | Truth of bool
    | Apply of Symbol
    | Construct of Constructor
    /// unspecified on another constructor's value
    | Select of Constructor * index: int
    | Not
    | And
    | Or
    | Ite
    | Equal
    | LessOrEqual
    | Add
    | Scale of factor: int64
    /// Euclidean, by a positive number
    | Divide of divisor: int64
    | Modulo of divisor: int64
    | Exists of Var list
    /// The principals that satisfy the first argument have at least the second as their size.
    | AtLeast of Var * Measure
    /// Some value that satisfies the argument. The translation builds one only if there is such a value, and `Proposals` admits no other.
    | Choice of Var

/// The variables that an operator binds.
let boundBy (op: Op) : Var list =
    match op with
    | Op.Exists vars -> vars
    | Op.AtLeast(var, _)
    | Op.Choice var -> [ var ]
    | _ -> []

let private hashOf (op: Op) : int =
    match op with
    | Op.Variable _ -> 1
    | Op.Exists vars -> 2 + vars.Length
    | Op.AtLeast _ -> -1
    | Op.Choice _ -> -2
    | Op.Apply symbol -> symbol.GetHashCode()
    | Op.Construct constructor -> constructor.Label.GetHashCode()
    | Op.Select(constructor, index) -> HashCode.Combine(constructor.Label, index)
    | other -> hash other

let private union (first: Var list) (second: Var list) : Var list =
    match first, second with
    | [], only
    | only, [] -> only
    | _ -> first @ List.filter (fun var -> not (List.contains var first)) second

/// A term. Equality ignores the names of bound variables. Build terms with `Formulas`, which simplifies them.
[<Sealed>]
type Term(op: Op, arguments: Term[], sort: Sort) =
    let hashCode =
        arguments
        |> Array.fold (fun (soFar: int) (argument: Term) -> HashCode.Combine(soFar, argument.GetHashCode())) (hashOf op)

    let free =
        match op, arguments |> Array.fold (fun vars argument -> union vars argument.Free) [] with
        | Op.Variable var, _ -> [ var ]
        | _, vars when (boundBy op).IsEmpty -> vars
        | _, vars -> List.except (boundBy op) vars

    let size =
        arguments
        |> Array.fold (fun (sum: int) (argument: Term) -> min (sum + argument.Size) (Int32.MaxValue / 2)) 1

    member _.Op: Op = op

    /// Shared subterms can make a traversal exponential. Every traversal comes here, so this is where a long one stops.
    member _.Arguments: Term[] =
        if size > 50_000 then
            Interruption.poll ()

        arguments

    /// the number of operators, with each shared subterm counted as often as it occurs; it saturates
    member _.Size: int = size
    member _.Sort: Sort = sort
    /// in order of first occurrence
    member _.Free: Var list = free

    member val ReadsState: bool =
        (match op with
         | Op.Apply symbol -> symbol.IsState
         | _ -> false)
        || arguments |> Array.exists _.ReadsState

    member val HasBinder: bool = not (boundBy op).IsEmpty || arguments |> Array.exists _.HasBinder

    /// `pairs` matches the enclosing bound variables of the two terms, innermost first.
    static member private Same(pairs: (Var * Var) list, a: Term, b: Term) : bool =
        let sameArguments (inner: (Var * Var) list) : bool =
            a.Arguments.Length = b.Arguments.Length
            && Array.forall2 (fun x y -> Term.Same(inner, x, y)) a.Arguments b.Arguments

        let sameBinders (xs: Var list) (ys: Var list) : bool =
            List.map (fun (x: Var) -> x.Sort) xs = List.map (fun (y: Var) -> y.Sort) ys
            && sameArguments (List.zip xs ys @ pairs)

        (obj.ReferenceEquals(a, b) && (pairs.IsEmpty || a.Free.IsEmpty))
        || a.GetHashCode() = b.GetHashCode()
           && match a.Op, b.Op with
              | Op.Variable x, Op.Variable y ->
                  match pairs |> List.tryFind (fun (left, right) -> left = x || right = y) with
                  | Some(left, right) -> left = x && right = y
                  | None -> x = y
              | Op.Exists xs, Op.Exists ys -> sameBinders xs ys
              | Op.AtLeast(x, first), Op.AtLeast(y, second) -> first = second && sameBinders [ x ] [ y ]
              | Op.Choice x, Op.Choice y -> sameBinders [ x ] [ y ]
              | first, second -> first = second && sameArguments pairs

    override _.GetHashCode() : int = hashCode

    override this.Equals(other: objnull) : bool =
        match other with
        | :? Term as term -> Term.Same([], this, term)
        | _ -> false

/// The term and all terms inside it, outermost first.
let subterms (term: Term) : Term list =
    let seen = Collections.Generic.HashSet<Term>(HashIdentity.Reference)
    let found = ResizeArray<Term>()

    let rec visit (inner: Term) : unit =
        if seen.Add inner then
            found.Add inner
            Array.iter visit inner.Arguments

    visit term
    List.ofSeq found

/// The symbols that a term applies.
let symbolsOf (term: Term) : Symbol list =
    subterms term
    |> List.choose (fun inner ->
        match inner.Op with
        | Op.Apply symbol -> Some symbol
        | _ -> None)
    |> List.distinct

/// Whether one of the variables is free in the term.
let mentions (vars: Var list) (term: Term) : bool =
    term.Free |> List.exists (fun var -> List.contains var vars)

/// The measure of an `AtLeast`.
let measureOf (quorum: Term) : Measure =
    match quorum.Op with
    | Op.AtLeast(_, measure) -> measure
    | _ -> invalidArg (nameof quorum) "the term is not a quorum"

/// The operands of a conjunction.
let conjuncts (formula: Term) : Term list =
    match formula.Op with
    | Op.And -> List.ofArray formula.Arguments
    | Op.Truth true -> []
    | _ -> [ formula ]

/// The operands of a disjunction.
let disjuncts (formula: Term) : Term list =
    match formula.Op with
    | Op.Or -> List.ofArray formula.Arguments
    | Op.Truth false -> []
    | _ -> [ formula ]

/// The outermost closed terms inside a binder that are not formulas.
let rec closedParts (term: Term) : Term list =
    [
        for argument in term.Arguments do
            if argument.Free.IsEmpty && not argument.Sort.IsBool then
                yield argument
            else
                yield! closedParts argument
    ]
