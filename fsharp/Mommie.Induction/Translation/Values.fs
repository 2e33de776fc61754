/// The translation of a value: a term, or a collection described by formulas.
module internal Mommie.Induction.Values

open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary

/// A function of one argument.
type Lambda =
    {
        Parameter: Var
        Body: Term
    }

    member this.At(argument: Term) : Term =
        substitute [ (this.Parameter, argument) ] this.Body

let lambda (name: string) (sort: Sort) (body: Term -> Term) : Lambda =
    let parameter = Var(name, sort)

    {
        Parameter = parameter
        Body = body (variable parameter)
    }

/// The collections are always finite.
type Value =
    /// of any sort, including a stored collection
    | Scalar of Term
    | Members of Lambda
    | Entries of keys: Lambda * values: Lambda
    | Elements of length: Term * items: Lambda

let sortOfValue (value: Value) : Sort =
    match value with
    | Scalar term -> term.Sort
    | Members members -> Sort.Set members.Parameter.Sort
    | Entries(keys, values) -> Sort.Map(keys.Parameter.Sort, values.Body.Sort)
    | Elements(_, items) -> Sort.Seq items.Body.Sort

let sizeOfValue (value: Value) : int =
    match value with
    | Scalar term -> term.Size
    | Members members -> members.Body.Size
    | Entries(keys, values) -> max keys.Body.Size values.Body.Size
    | Elements(count, items) -> max count.Size items.Body.Size

/// Applies a substitution to the terms of a value.
let mapTerms (change: Term -> Term) (value: Value) : Value =
    let inside (mapping: Lambda) : Lambda =
        { mapping with
            Body = change mapping.Body
        }

    match value with
    | Scalar term -> Scalar(change term)
    | Members members -> Members(inside members)
    | Entries(keys, values) -> Entries(inside keys, inside values)
    | Elements(count, items) -> Elements(change count, inside items)

/// Describes a stored collection by formulas.
let unfold (value: Value) : Value =
    match value, sortOfValue value with
    | Scalar stored, Sort.Set item -> Members(lambda "x" item (contains stored))
    | Scalar stored, Sort.Map(key, _) -> Entries(lambda "k" key (contains stored), lambda "k" key (lookup stored))
    | Scalar stored, Sort.Seq _ -> Elements(length stored, lambda "k" Sort.Int (lookup stored))
    | _ -> value

/// The members of a set, the keys of a map or the indices of a sequence.
let domainOf (value: Value) : Lambda =
    match unfold value with
    | Members keys
    | Entries(keys, _) -> keys
    | Elements(count, _) -> lambda "k" Sort.Int (within (number 0L) count)
    | Scalar _ -> lambda "x" Sort.Bottom (fun _ -> no)

/// The term of a value that evaluation never produces.
let undefined (sort: Sort) : Term = specified (Var("undefined", sort)) yes

/// The values of a map or the elements of a sequence.
let valuesOf (value: Value) : Lambda =
    match unfold value with
    | Entries(_, values)
    | Elements(_, values) -> values
    | _ -> lambda "k" Sort.Bottom (fun _ -> undefined Sort.Bottom)

let lengthOf (value: Value) : Term =
    match unfold value with
    | Elements(count, _) -> count
    | _ -> number 0L

let everyMember (members: Lambda) (holds: Term -> Term) : Term =
    let var = renamed members.Parameter
    forall [ var ] (implies (members.At(variable var)) (holds (variable var)))

let isInhabited (members: Lambda) : Term =
    exists [ members.Parameter ] members.Body

/// Equality of values of one sort. Stored collections are compared as terms, and others by their contents.
let sameValue (a: Value) (b: Value) : Term =
    let sameDomain () : Term =
        conj
            [
                everyMember (domainOf a) (domainOf b).At
                everyMember (domainOf b) (domainOf a).At
            ]

    let sameValues () : Term =
        everyMember (domainOf a) (fun key -> equal ((valuesOf a).At key) ((valuesOf b).At key))

    match a, b, sortOfValue a with
    | Scalar x, Scalar y, _ -> equal x y
    | _, _, Sort.Set _ -> sameDomain ()
    | _, _, Sort.Map _ -> conj [ sameDomain (); sameValues () ]
    | _ -> conj [ equal (lengthOf a) (lengthOf b); sameValues () ]

/// A collection becomes the stored collection with the same contents.
let termOf (value: Value) : Term =
    match value with
    | Scalar term -> term
    | _ ->
        let stored = Var("s", sortOfValue value)
        specified stored (sameValue (Scalar(variable stored)) value)

/// The sort to which both can be coerced.
let rec joinSorts (a: Sort) (b: Sort) : Sort =
    match a, b with
    | Sort.Bottom, other -> other
    | Sort.Option x, Sort.Option y -> Sort.Option(joinSorts x y)
    | Sort.Set x, Sort.Set y -> Sort.Set(joinSorts x y)
    | Sort.Seq x, Sort.Seq y -> Sort.Seq(joinSorts x y)
    | Sort.Map(key, x), Sort.Map(other, y) -> Sort.Map(joinSorts key other, joinSorts x y)
    | Sort.Tuple xs, Sort.Tuple ys -> Sort.Tuple(List.map2 joinSorts xs ys)
    | _ -> a

let emptyOf (sort: Sort) : Value =
    match sort with
    | Sort.Set item -> Members(lambda "x" item (fun _ -> no))
    | Sort.Map(key, item) -> Entries(lambda "k" key (fun _ -> no), lambda "k" key (fun _ -> undefined item))
    | Sort.Seq item -> Elements(number 0L, lambda "k" Sort.Int (fun _ -> undefined item))
    | other -> Scalar(undefined other)

/// The set of values of `item` for the assignments to `vars` that satisfy the condition.
let image (vars: Var list) (condition: Term) (item: Term) : Lambda =
    lambda "x" item.Sort (fun x -> exists vars (conj [ condition; equal x item ]))

/// The same for a map. If a key has several values, the map has one of them.
let graph (vars: Var list) (condition: Term) (key: Term) (item: Term) : Value =
    let valueAt (k: Term) : Term =
        let found = image vars (conj [ condition; equal k key ]) item
        choose found.Parameter found.Body

    Entries(image vars condition key, lambda "k" key.Sort valueAt)

/// Gives the `Bottom` parts of a value's sort the sorts that the target has there.
let rec coerce (target: Sort) (value: Value) : Value =
    let inner (sort: Sort) (term: Term) : Term = termOf (coerce sort (Scalar term))

    match unfold value, sortOfValue value, target with
    | _, source, _ when source = target -> value
    | _, (Sort.Bottom | Sort.Set Sort.Bottom | Sort.Seq Sort.Bottom | Sort.Map(Sort.Bottom, _)), _ -> emptyOf target
    // An intersection has the narrower type of its operands, so no such value is reached.
    | _, _, Sort.Bottom -> Scalar(undefined Sort.Bottom)
    | Scalar term, Sort.Option source, Sort.Option item ->
        let some = construct (someOf item) [ inner item (select (someOf source) 0 term) ]
        Scalar(ite (equal term (construct (nilOf source) [])) (construct (nilOf item) []) some)
    | Scalar term, Sort.Tuple sources, Sort.Tuple items ->
        Scalar(
            construct (tupleOf items) (items |> List.mapi (fun k item -> inner item (select (tupleOf sources) k term)))
        )
    | Members members, _, Sort.Set item ->
        Members(image [ members.Parameter ] members.Body (inner item (variable members.Parameter)))
    | Entries(keys, values), _, Sort.Map(key, item) ->
        let k = variable keys.Parameter
        graph [ keys.Parameter ] keys.Body (inner key k) (inner item (values.At k))
    | Elements(count, items), _, Sort.Seq item -> Elements(count, lambda "k" Sort.Int (items.At >> inner item))
    | _, source, _ -> invalidArg (nameof target) $"{sortName source} is not a subsort of {sortName target}"

/// Both values in their common sort.
let unify (a: Value) (b: Value) : Value * Value =
    let sort = joinSorts (sortOfValue a) (sortOfValue b)
    coerce sort a, coerce sort b

let private eitherBy (ite: Term -> Term -> Term -> Term) (condition: Term) (a: Value) (b: Value) : Value =
    let pointwise (first: Lambda) (second: Lambda) : Lambda =
        lambda first.Parameter.Name first.Parameter.Sort (fun x -> ite condition (first.At x) (second.At x))

    match a, b, sortOfValue a with
    | _ when obj.ReferenceEquals(a, b) -> a
    | Scalar x, Scalar y, _ -> Scalar(ite condition x y)
    | _, _, Sort.Set _ -> Members(pointwise (domainOf a) (domainOf b))
    | _, _, Sort.Map _ -> Entries(pointwise (domainOf a) (domainOf b), pointwise (valuesOf a) (valuesOf b))
    | _ -> Elements(ite condition (lengthOf a) (lengthOf b), pointwise (valuesOf a) (valuesOf b))

/// The first value if the condition holds, and otherwise the second. They have one sort.
let either: Term -> Value -> Value -> Value = eitherBy ite

/// `ite`, with what the branches share written once. An update wraps the old value, so the larger branch is taken apart.
let rec private factored (condition: Term) (a: Term) (b: Term) : Term =
    let around (split: Term -> Term list) (join: Term list -> Term) : Term option =
        match split a |> List.filter (fun part -> List.contains part (split b)) with
        | [] -> None
        | shared ->
            let rest: Term -> Term = split >> List.except shared >> join
            Some(join (shared @ [ ite condition (rest a) (rest b) ]))

    match a.Op, a.Arguments with
    | _ when a = b -> a
    | _ when a.Size < b.Size -> factored (neg condition) b a
    | _ when a.Sort.IsBool ->
        around disjuncts disj
        |> Option.orElseWith (fun () -> around conjuncts conj)
        |> Option.defaultWith (fun () -> ite condition a b)
    | Op.Ite, [| test; x; y |] when x.Size > y.Size -> ite (conj [ condition; neg test ]) y (factored condition x b)
    | Op.Ite, [| test; x; y |] -> ite (conj [ condition; test ]) x (factored condition y b)
    | _ -> ite condition a b

/// The same value as `either`, without a second copy of what a branch has left unchanged.
let merged: Term -> Value -> Value -> Value = eitherBy factored

/// The first map with the entries of the second added or replaced.
let overlay (map: Value) (written: Value) : Value =
    let keys = domainOf written

    let over (body: Term -> Term) : Lambda = lambda "k" keys.Parameter.Sort body

    Entries(
        over (fun k -> disj [ (domainOf map).At k; keys.At k ]),
        over (fun k -> ite (keys.At k) ((valuesOf written).At k) ((valuesOf map).At k))
    )
