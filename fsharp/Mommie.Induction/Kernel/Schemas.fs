module internal Mommie.Induction.Schemas

open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Values

[<Sealed>]
type Valid(formula: Term, proposed: Term list) =
    member _.Formula: Term = formula
    member _.Proposed: Term list = proposed

type Bounds =
    {
        Inside: Term list
        Outside: Term list
        Universe: Term option
    }

let private nothing: Valid = Valid(yes, [])

/// A free variable in a proposal could be captured by a binder of the schema.
let private isGround (sort: Sort) (term: Term) : bool = term.Sort = sort && term.Free.IsEmpty

let instance (existential: Term) (values: (Var * Term) list) : Valid =
    match existential.Op with
    | Op.Exists vars when
        existential.Free.IsEmpty
        && values |> List.forall (fun (var, value) -> isGround var.Sort value)
        ->
        Valid(
            implies (exists vars (substitute values existential.Arguments[0])) existential,
            existential :: List.map snd values
        )
    | _ -> nothing

let rec private hasCollection (program: Program) (sort: Sort) : bool =
    match sort with
    | Sort.Set _
    | Sort.Seq _
    | Sort.Map _ -> true
    // A recursive record contains itself in an OPTION or a collection, and no ENUM contains itself, so this ends.
    | Sort.Enum _
    | Sort.Record _
    | Sort.Tuple _ ->
        Vocabulary.constructorsOf program sort
        |> List.collect _.Fields
        |> List.exists (snd >> hasCollection program)
    | _ -> false

let sameContents (program: Program) (a: Term) (b: Term) : Term option =
    if not (hasCollection program a.Sort && isGround a.Sort b && isGround b.Sort a) then
        None
    elif a.Sort.IsRecord || a.Sort.IsTuple then
        Some(conj (List.map2 equal (Vocabulary.components program a) (Vocabulary.components program b)))
    elif a.Sort.IsEnum then
        let agreeIn (case: Constructor) : Term =
            conj (
                isBuiltBy case a
                :: isBuiltBy case b
                :: List.map2 equal (fieldsBy case a) (fieldsBy case b)
            )

        Some(disj (List.map agreeIn (Vocabulary.constructorsOf program a.Sort)))
    else
        Some(sameValue (unfold (Scalar a)) (unfold (Scalar b)))

// The elements of a collection's sort are the language's finite collections, which have no identity besides their contents.
let extensionality (program: Program) (a: Term) (b: Term) : Valid =
    match sameContents program a b with
    | Some same -> Valid(implies same (equal a b), [ a; b ])
    | None -> nothing

// Let k sets A lie in a set U, and let no member of all A be outside all sets B. Then each principal adds at least 0 to
//
//     (k - 1) |U| + sum |B| - sum |A|
//
// since it is outside U and every A, or misses some A, or is in some B. So the sum is at least what any distinct principals add. If the
// bounds on the sizes make it less, there is such a member after all. Without any A there is no U, and nobody adds less than 0.
//
// The sizes may be weights, if all are by the same map. A principal then adds that many times its own weight, which is not negative.
// One that weighs nothing adds 0 wherever it is, so the member weighs something.
let private inequality (measure: Measure) (bounds: Bounds) (named: Term list) : Term =
    let sum (terms: Term list) : Term = List.fold add (number 0L) terms

    // Each quorum with its coefficient, and whether it holds.
    let sets: (int64 * Term * bool) list =
        [
            for quorum in bounds.Inside -> -1L, quorum, true
            for quorum in bounds.Outside -> 1L, quorum, false
            for quorum in Option.toList bounds.Universe -> int64 (bounds.Inside.Length - 1), quorum, false
        ]

    let slack =
        sum
            [
                for factor, quorum, holds in sets -> scale factor (plus (if holds then 0L else -1L) quorum.Arguments[1])
            ]

    let taken =
        sum
            [
                for principal in named do
                    for factor, quorum, _ in sets ->
                        ite (isCounted quorum principal) (scale factor (Measures.share measure principal)) (number 0L)
            ]

    let isWitness (principal: Term) : Term =
        conj
            [
                yield truth (not bounds.Inside.IsEmpty)
                for quorum in bounds.Inside -> isCounted quorum principal
                for quorum in bounds.Outside -> neg (isCounted quorum principal)
                yield less (number 0L) (Measures.share measure principal)
            ]

    let premises = [ for _, quorum, holds in sets -> equal quorum (truth holds) ]
    implies (conj (distinct named :: less slack taken :: premises)) (isInhabited (lambda "w" Sort.Principal isWitness))

let counting (bounds: Bounds) (named: Term list) : Valid =
    let quorums = bounds.Inside @ bounds.Outside @ Option.toList bounds.Universe
    let anyone = variable (Var("p", Sort.Principal))

    let includes (outer: Term) (inner: Term) : bool =
        (conjuncts (isCounted outer anyone)
         |> List.except (conjuncts (isCounted inner anyone)))
            .IsEmpty

    if
        quorums
        |> List.forall (fun quorum -> quorum.Op.IsAtLeast && quorum.Free.IsEmpty)
        && (List.distinctBy measureOf quorums).Length = 1
        && List.forall (isGround Sort.Principal) named
        && match bounds.Universe with
           | Some universe -> not bounds.Inside.IsEmpty && List.forall (includes universe) bounds.Inside
           | None -> bounds.Inside.Length <= 1
    then
        Valid(inequality (measureOf quorums.Head) bounds named, quorums @ named)
    else
        nothing

// This fails for weights, where one principal may be enough.
let members (quorum: Term) (count: int) : Valid =
    match quorum.Op with
    | Op.AtLeast(var, Measure.Heads) when quorum.Free.IsEmpty ->
        let vars = [ for _ in 1..count -> renamed var ]
        let each = List.map variable vars
        let isLarge = conj [ quorum; atMost (number (int64 count)) quorum.Arguments[1] ]
        Valid(implies isLarge (exists vars (conj (distinct each :: List.map (isCounted quorum) each))), [ quorum ])
    | _ -> nothing

// Operands of 32 bits cannot overflow. The remainder is Euclidean, and so never negative.
let arithmetic (operation: Term) (x: int64, y: int64) : Valid =
    let gives (value: int64) : Valid =
        let operands =
            List.map2 equal (List.ofArray operation.Arguments) [ number x; number y ]

        Valid(implies (conj operands) (equal operation (number value)), [ operation ])

    let remainder () : int64 = (x % y + abs y) % y

    match operation.Op with
    | Op.Apply symbol when operation.Free.IsEmpty && x = int64 (int x) && y = int64 (int y) ->
        match symbol.Meaning with
        | Meaning.Product -> gives (x * y)
        | Meaning.Quotient when y <> 0L -> gives ((x - remainder ()) / y)
        | Meaning.Remainder when y <> 0L -> gives (remainder ())
        | _ -> nothing
    | _ -> nothing

let isClosure (set: Term) : bool =
    match set.Op with
    | Op.Choice stored -> List.contains (Vocabulary.isLeast (variable stored)) (conjuncts set.Arguments[0])
    | _ -> false

// A closure is the least set that satisfies its rules, which are the conjuncts of its specification that do not mention `isLeast`
// (`Traversals.closure`). So if its members with the property satisfy the rules, they are all its members.
let induction (closure: Term) (property: Lambda) (item: Term) : Valid =
    if
        isClosure closure
        && isGround (Sort.Set item.Sort) closure
        && isGround property.Parameter.Sort item
        && (List.except [ property.Parameter ] property.Body.Free).IsEmpty
    then
        let stored = variable (boundBy closure.Op).Head

        let narrowed (part: Term) : Term option =
            match part.Arguments with
            | [| set; x |] when set = stored && part = Vocabulary.contains set x ->
                Some(conj [ Vocabulary.contains closure x; property.At x ])
            // Rewriting a choice could falsify its specification. If one mentions the set, the formula is open, and no query takes it.
            | _ when part.Op.IsChoice || not (mentions stored.Free part) -> Some part
            | _ -> None

        let rules =
            conjuncts closure.Arguments[0]
            |> List.filter (subterms >> List.contains (Vocabulary.isLeast stored) >> not)

        Valid(
            implies (conj [ replace narrowed (conj rules); Vocabulary.contains closure item ]) (property.At item),
            [ closure; property.Body; item ]
        )
    else
        nothing
