/// A quantifier stops at its first witness, so whether it fails can depend on the order of its set. TLC orders strings and record fields by their
/// first occurrence in the module. Sort keys make it follow `Value.Order` instead.
module internal Mommie.Core.Tla.Ordering

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope

type private MExpr = Mommie.Core.Model.Tree.Expr

/// Whether TLC may order values of the type differently.
let rec private needsKey (t: Type) : bool =
    match t with
    | TString
    | TEnum _
    | TSum _
    | TRecord _
    | TPart _
    | TDigest _
    | TMap _ -> true
    | TSet item
    | TSeq item
    | TOption item -> needsKey item
    | TTuple items -> List.exists needsKey items
    | TBool
    | TInt
    | TPrincipal
    | TRole _
    | TOpaque _
    | TBottom -> false

/// Every string that a run can hold: those of the program, and those of its MODELs.
let private strings (plan: Plan.Plan) : string list =
    let inModels =
        Walk.visited (fun visitor -> List.iter (Walk.model visitor) plan.Program.Models)
        |> List.choose (fun e ->
            match e.Node with
            | StringLiteral text -> Some text
            | _ -> None)

    Set.toList (set plan.Strings + set inModels)

/// The position of a string among these, as a set of at most one number.
let private rank (em: Emission) (texts: string list) (value: Expr) : Expr =
    let i = em.Names.Fresh "nth"

    Filter(
        bound i (Infix("..", Int 1L, Int(int64 texts.Length))),
        equal (At(Tuple(List.map String texts), Name i)) value
    )

/// The sort key of a value. A record nested in one of its own type, one of those `around` it, is its own key.
let rec private key (em: Emission) (around: string list) (t: Type) (value: Expr) : Expr =
    let each (set: Expr) (make: Expr -> Expr) : Expr =
        let x = em.Names.Fresh "part"
        Image(make (Name x), [ bound x set ])

    let entries (keys: Type) (values: Type) : Expr =
        each (Prefix("DOMAIN", value)) (fun k -> Tuple [ key em around keys k; key em around values (At(value, k)) ])

    let fields (record: string) (isPresent: string -> bool) : Expr =
        Tuple
            [
                for f in em.Program.FieldsOf record do
                    if isPresent f.Name then
                        key em (record :: around) f.Type (Field(value, Names.field f.Name))
            ]

    match t with
    | TString -> rank em (strings em.Plan) value
    | TEnum name -> rank em (em.Program.FindEnum name).Members value
    | TSum(_, cases) ->
        let ofCase (case: Case) : Expr =
            let field (i: int) (own: Type) : Expr =
                key em around own (Tagged.read t case.Label i value)

            Tuple [ Int(int64 (Cases.place t case.Label)); Tuple(List.mapi field case.Types) ]

        let earlier = List.take (cases.Length - 1) cases

        (earlier, ofCase (List.last cases))
        ||> List.foldBack (fun case rest -> If(Tagged.isCase case.Label value, ofCase case, rest))
    | TRecord record when not (List.contains record around) -> fields record (fun _ -> true)
    | TPart(record, present) -> fields record (fun name -> List.contains name present)
    | TDigest named ->
        If(
            equal value DigestTerms.junk,
            Tuple [ Int 1L; Int 0L ],
            Tuple [ Int 0L; key em around named (DigestTerms.named value) ]
        )
    | TMap(keys, values) -> entries keys values
    | TSet item when needsKey item -> each value (key em around item)
    | TSeq item
    | TOption item when needsKey item -> entries TInt item
    | TTuple items when needsKey t ->
        Tuple(
            items
            |> List.mapi (fun i item -> key em around item (At(value, Int(int64 i + 1L))))
        )
    | TRecord _
    | TSet _
    | TSeq _
    | TOption _
    | TTuple _
    | TBool
    | TInt
    | TPrincipal
    | TRole _
    | TOpaque _
    | TBottom -> value

/// Whether a quantifier needs sort keys. It does not while a lie is built, since the whole pattern is matched again afterwards.
let matters (s: Scope) (generators: Generator list) (body: MExpr) : bool =
    generators |> List.exists (fun g -> needsKey g.Binder.Type)
    && not (s.Locals |> Map.exists (fun _ value -> value.IsRecord))
    && body :: (List.tail generators |> List.map _.Source)
       |> List.exists (Evaluated.mayFailOnData s.Emission.Program)

/// Binds the name to the members of the set, in the order of the reference semantics.
let bind (s: Scope) (b: Binder) (set: Expr) : Clause list =
    let em = s.Emission
    let name = Sources.bindName s b

    if needsKey b.Type then
        let keyed = em.Names.Fresh "keyed"

        [
            Bind(keyed, Image(Tuple [ key em [] b.Type (Name name); Name name ], [ bound name set ]))
            Define(name, At(Name keyed, Int 2L))
        ]
    else
        [ Bind(name, set) ]
