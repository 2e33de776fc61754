/// The operators that go through a whole value: CLOSURE, SORT, GREATEST, LEAST, the order of tuples, WEIGHT, EXTENDS and `Builtin.Parts`.
module internal Mommie.Core.Tla.Traversals

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Operators

type private MExpr = Mommie.Core.Model.Tree.Expr

/// The body, with names for values. Each value is evaluated exactly once: TLC would evaluate an operator's argument at each use, or never.
let private given (l: Letters) (values: (string * string) list) (body: Expr) : Expr =
    let bounds = [ for name, argument in values -> bound name (Set [ Name argument ]) ]
    Choose(bound l.Y (Image(body, bounds)), Bool true)

let private size (set: Expr) : Expr = Apply("Cardinality", [ set ])

let private weight (e: Emission) (l: Letters) : Definition =
    let weighed =
        Filter(bound l.X (Name l.S), isIn (Name l.X) (Prefix("DOMAIN", Name l.M)))

    Apply(e.Demand("sum", "Sum"), [ Function([ bound l.X weighed ], at l.M (Name l.X)) ])
    |> given l [ l.S, l.A; l.M, l.B ]
    |> define l.Name [ l.A; l.B ]

let private closure (e: Emission) (l: Letters) : Definition =
    let more = e.Names.Fresh "more"
    let keys = Prefix("DOMAIN", Name l.M)

    let next =
        Prefix("UNION", Image(at l.M (Name l.X), [ bound l.X (Infix("\\cap", Name l.S, keys)) ]))

    Let(
        [ define more [] (Infix("\\cap", Infix("\\", keys, Name l.S), next)) ],
        If(equal (Name more) (Set []), Name l.S, Apply(l.Name, [ union (Name l.S) (Name more); Name l.M ]))
    )
    |> given l [ l.S, l.A; l.M, l.B ]
    |> define l.Name [ l.A; l.B ]

/// Whether one sequence of integers is lexicographically below another of the same length.
let private isBelow (e: Emission) (a: Expr) (b: Expr) : Expr =
    let first, earlier = e.Names.Fresh "i", e.Names.Fresh "j"
    let before = Infix("..", Int 1L, Infix("-", Name first, Int 1L))

    Exists(
        [ bound first (Prefix("DOMAIN", a)) ],
        conj
            [
                Infix("<", At(a, Name first), At(b, Name first))
                Forall([ bound earlier before ], equal (At(a, Name earlier)) (At(b, Name earlier)))
            ]
    )

let private sort (e: Emission) (l: Letters) : Definition =
    let other = e.Names.Fresh "other"
    let members = Prefix("DOMAIN", Name l.M)
    let keysOf (name: string) : Expr = at l.M (Name name)
    let rank = size (Filter(bound other members, isBelow e (keysOf other) (keysOf l.X)))
    let nth = Choose(bound l.X members, equal (Infix("+", rank, Int 1L)) (Name l.N))

    If(
        equal (size (Image(keysOf l.X, [ bound l.X members ]))) (size members),
        Infix("\\o", Function([ bound l.N (Infix("..", Int 1L, size members)) ], nth), Tuple []),
        Apply(
            "Assert",
            [
                Bool false
                Tuple [ String "SORT: two members have the same keys"; Name l.M ]
            ]
        )
    )
    |> given l [ l.M, l.A ]
    |> define l.Name [ l.A ]

let private precedes (e: Emission) (l: Letters) : Definition =
    isBelow e (Name l.M) (Name l.N)
    |> given l [ l.M, l.A; l.N, l.B ]
    |> define l.Name [ l.A; l.B ]

/// `word`: "greatest" or "least".
let private extreme (e: Emission) (l: Letters) (word: string) : Definition =
    let other = e.Names.Fresh "other"
    let members = Prefix("DOMAIN", Name l.M)
    let own, others = at l.M (Name l.X), at l.M (Name other)

    let isBeaten =
        if word = "greatest" then
            Lexicographic.precedes e own others
        else
            Lexicographic.precedes e others own

    let reason = $"{word.ToUpperInvariant()}: not exactly one member has the {word} key"

    Let(
        [
            define l.S [] (Filter(bound l.X members, Forall([ bound other members ], negate isBeaten)))
        ],
        If(
            equal (size (Name l.S)) (Int 1L),
            Choose(bound l.X (Name l.S), Bool true),
            Apply("Assert", [ Bool false; Tuple [ String reason; Name l.M ] ])
        )
    )
    |> given l [ l.M, l.A ]
    |> define l.Name [ l.A ]

/// The translation of what `build` makes of a record, whose value is `value`.
let private ofRecord (e: Emission) (record: string) (value: Expr) (build: MExpr -> MExpr) : Expr =
    let name = "the record"

    Build.make (TRecord record) (ExprNode.Local name)
    |> build
    |> Expressions.expr
        { outside e with
            Locals = Map [ name, value ]
        }

let private extends (e: Emission) (l: Letters) (record: string) : Definition =
    let parents =
        ofRecord e record (DigestTerms.named (Name l.A)) (Digests.parents e.Program)

    let throughParent =
        conj
            [
                negate (equal (Name l.A) DigestTerms.junk)
                Exists([ bound l.X parents ], Apply(l.Name, [ Name l.X; Name l.B ]))
            ]

    define l.Name [ l.A; l.B ] (disj [ equal (Name l.A) (Name l.B); throughParent ])

/// One level of `Builtin.Parts`: the record itself if it has the target type, and the parts of its fields.
let private parts (e: Emission) (l: Letters) (record: string) (targetName: string) : Definition =
    let fields = Digests.fieldsIn e.Program

    let target =
        Digests.held fields [ TRecord record ]
        |> List.find (fun t -> show t = targetName)

    let inField (index: int) (name: string, t: Type) : Expr =
        ofRecord e record (Name l.X) (fun whole ->
            Digests.parts fields target (Build.make t (ExprNode.Field(whole, name, index)))
            |> Option.defaultValue (Build.make (TSet target) (SetLiteral [])))

    List.mapi inField (fields record)
    |> List.fold
        union
        (Set
            [
                if target = TRecord record then
                    Name l.X
            ])
    |> define l.Name [ l.X ]

/// The definition of one of these operators, by the words of its key.
let definition (e: Emission) (l: Letters) (words: string array) : Definition option =
    match List.ofArray words with
    | [ "weight" ] ->
        weight e l
        |> commented
            [
                "The total of B[x] over the members x of A. One that B omits weighs nothing."
            ]
    | [ "closure" ] ->
        closure e l
        |> commented [ "The least superset of A that has, with each key x of B, the keys in B[x]." ]
    | [ "sort" ] ->
        sort e l
        |> commented
            [
                "The keys of A, in the lexicographic order of their values. Equal values are an error."
            ]
    | [ "precedes" ] ->
        precedes e l
        |> commented [ "A is lexicographically less than B, which has as many integers." ]
    | [ "greatest" | "least" as word ] ->
        extreme e l word
        |> commented [ $"The key of A with the {word} value. None or several is an error." ]
    | [ "extends"; record ] ->
        extends e l record
        |> commented [ $"The digest A is B, or names a {record} with a parent that extends B." ]
    | "parts" :: record :: target ->
        let name = String.concat " " target

        parts e l record name
        |> commented [ $"Each {name} in the {record} x, at any depth but not inside a digest." ]
    | _ -> None
