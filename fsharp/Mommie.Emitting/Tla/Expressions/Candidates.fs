/// The records that a pattern has to try for an issuer. A Byzantine issuer's are built field by field instead of being listed (ADR 0010).
///
/// Every record built is a lie, and every lie that matches is built, up to fields that nothing reads. The caller still applies the whole
/// pattern. Conditions prune in their order of evaluation, so no evaluation error is hidden.
module internal Mommie.Core.Tla.Candidates

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Universes
open Mommie.Core.Tla.LieConditions

type private MExpr = Mommie.Core.Model.Tree.Expr

/// What the caller knows and wants of the records, by field index.
type Request =
    {
        /// fields that must have a value, in addition to the pattern's equalities
        Agreed: Map<int, Expr>
        /// the fields that the match exposes
        Exposed: Set<int>
    }

/// A field of the record under construction.
type private Slot =
    {
        Index: int
        /// the bound name that holds its value
        Name: string
        Type: Type
        Universe: Expr
        /// the operator for its LIES conditions
        Admits: string option
        /// whether those admit every subset of a set that they admit
        IsDownwardClosed: bool
    }

/// A record of at most this many scalars is cheap to list, which reads better.
let private mostListedScalars = 5

/// Whether the type has too many values to list.
let private isLarge (program: Program) (record: string) : bool =
    let many = mostListedScalars + 1

    let rec scalars (around: string list) (t: Type) : int =
        match t with
        | TSet _
        | TSeq _
        | TMap _ -> many
        | TRecord r
        | TPart(r, _) when List.contains r around -> many
        | TRecord r
        | TPart(r, _) -> program.FieldsOf r |> List.sumBy (fun f -> scalars (r :: around) f.Type)
        | TDigest inner
        | TOption inner -> scalars around inner
        | TTuple items -> List.sumBy (scalars around) items
        | TSum(_, cases) -> cases |> List.map (_.Types >> List.sumBy (scalars around)) |> List.fold max 1
        | _ -> 1

    scalars [] (TRecord record) > mostListedScalars

let private call (name: string) (arguments: string list) : Expr =
    if arguments.IsEmpty then
        Name name
    else
        Apply(name, List.map Name arguments)

let private anyOne (e: Emission) (set: Expr) : Expr =
    Apply(e.Demand("any one", "AnyOne"), [ set ])

/// A set of one value of the type, found without listing collections; empty if the type has no value. `path`: the record types around it.
let rec private simplest (e: Emission) (path: string list) (t: Type) : Expr =
    match t with
    | TSet _ -> Set [ Set [] ]
    | TSeq _
    | TOption _
    | TMap _ -> Set [ Tuple [] ]
    | TDigest _ -> Set [ DigestTerms.junk ]
    | TTuple items -> Cross(List.map (simplest e path) items)
    | TSum _ -> anyOne e (Tagged.over (simplest e path) t)
    | TRecord r when
        not (List.contains r path || e.Restricted.Contains r)
        && (published e r).IsNone
        && not (e.Program.FindRecord r).Fields.IsEmpty
        ->
        RecordSet [ for f in e.Program.FieldsOf r -> field f.Name, simplest e (r :: path) f.Type ]
    | _ -> anyOne e (ofType e Liars path t)

let private admission (slot: Slot) : Expr list =
    [
        for operator in Option.toList slot.Admits -> Apply(operator, [ Name slot.Name ])
    ]

/// The members of the set that LIES admits in the field and that satisfy the conditions.
let private admitted (slot: Slot) (set: Expr) (conditions: Expr list) : Expr =
    simplerFilter (Filter(bound slot.Name set, conj (admission slot @ conditions)))

/// One admitted value, which represents all where nothing reads the field.
let private witness (e: Emission) (record: string) (slot: Slot) : Expr =
    let simple = simplest e [ record ] slot.Type

    match slot.Admits with
    | None -> simple
    | Some _ when simple = anyOne e slot.Universe -> anyOne e (admitted slot slot.Universe [])
    | Some _ ->
        If(Exists([ bound slot.Name simple ], conj (admission slot)), simple, anyOne e (admitted slot slot.Universe []))

/// The values of a field that satisfy a condition whose other fields are set. `any`: the values to take where the condition holds whatever the field is.
let rec private satisfying (slot: Slot) (any: Lazy<Expr>) (c: Condition) : Expr =
    let reads (c: Condition) : bool = uses slot.Name c.Whole
    let filtered = admitted slot slot.Universe [ c.Whole ]

    match c.Shape, slot.Universe with
    | Shape.Either(a, b), _ when not (reads a) -> If(a.Whole, any.Value, satisfying slot any b)
    | Shape.Both(a, b), _ when not (reads a) -> If(a.Whole, satisfying slot any b, Set [])
    | Shape.Members(set, element, body), Prefix("SUBSET", elements) when set = slot.Name ->
        // The body may be undefined for an element of no admitted set.
        let occurs =
            [
                for operator in Option.toList slot.Admits do
                    if c.MayFail && slot.IsDownwardClosed then
                        Apply(operator, [ Set [ Name element ] ])
            ]

        admitted slot (Prefix("SUBSET", Filter(bound element elements, conj (occurs @ [ body ])))) []
    | Shape.Leaf relaxed, _ ->
        match relaxed slot.Name with
        | Some weaker -> If(weaker, filtered, Set [])
        | None -> filtered
    | _ -> filtered

/// Clauses that set the `unset` fields so that the conditions hold. `exposed`: the names of the fields of which every value matters afterwards.
let rec private setting
    (witness: Slot -> Expr)
    (exposed: Set<string>)
    (unset: Slot list)
    (conditions: Condition list)
    : Clause list =
    let any (later: Condition list) (slot: Slot) : Expr =
        if
            exposed.Contains slot.Name
            || later |> List.exists (fun c -> uses slot.Name c.Whole)
        then
            admitted slot slot.Universe []
        else
            witness slot

    match conditions with
    | [] -> unset |> List.map (fun slot -> Bind(slot.Name, any [] slot))
    | c :: later ->
        match needs (unset |> List.map _.Name) c with
        | [] -> Guard c.Whole :: setting witness exposed unset later
        | first :: more ->
            let slot = unset |> List.find (fun slot -> slot.Name = first)
            let others = unset |> List.filter (fun slot -> slot.Name <> first)

            if more.IsEmpty then
                Bind(first, satisfying slot (lazy (any later slot)) c)
                :: setting witness exposed others later
            else
                Bind(first, any conditions slot) :: setting witness exposed others conditions

/// The pattern's WHERE conjuncts over the names of the fields.
let private conditionsOf
    (expr: Scope -> MExpr -> Expr)
    (s: Scope)
    (p: Pattern)
    (record: Expr)
    (issuer: Expr)
    : Condition list =
    let outer =
        Walk.patternExprs p
        |> Seq.collect Walk.localNames
        |> Seq.map (local s >> free)
        |> Set.unionMany

    let translator =
        {
            Expr = expr
            Record = record
            Outer = outer + free issuer
        }

    let inside =
        { s with
            Issuer = Some issuer
            Locals =
                (s.Locals, Option.toList p.Binder)
                ||> List.fold (fun locals b -> locals.Add(b.Name, record))
        }

    p.Where |> List.collect (translate translator inside >> conjuncts)

/// Folds the guards that follow a binding into its set.
let rec private narrowed (clauses: Clause list) : Clause list =
    match clauses with
    | Bind(name, Filter(b, first)) :: Guard next :: rest when b.Name = name ->
        narrowed (Bind(name, Filter(b, conj [ first; next ])) :: rest)
    | Bind(name, set) :: Guard next :: rest -> narrowed (Bind(name, Filter(bound name set, next)) :: rest)
    | clause :: rest -> clause :: narrowed rest
    | [] -> []

/// Gives the set of a binding a definition, whose parameters are the fields that it reads.
let private defined (e: Emission) (fields: string list) (clause: Clause) : Definition option * Clause =
    match clause with
    | Bind(name, set) when not (isAtomic set) ->
        let parameters = List.filter (free set).Contains fields
        let d = define (e.Names.Fresh("each_" + name)) parameters set
        Some d, Bind(name, call d.Name parameters)
    | _ -> None, clause

/// The lies that may match. `given`: the values of the fields that are fixed.
let private built
    (expr: Scope -> MExpr -> Expr)
    (s: Scope)
    (p: Pattern)
    (given: Map<int, Expr>)
    (exposed: Set<int>)
    (issuer: Expr)
    : Expr =
    let e = s.Emission
    let restrictions = LieRestrictions.conjuncts e.Program e.Program.Models p.Record
    let prefix = p.Binder |> Option.map _.Name |> Option.defaultValue "lie"

    let slots =
        e.Program.FieldsOf p.Record
        |> List.mapi (fun i f ->
            {
                Index = i
                Name = e.Names.Fresh $"{prefix}_{f.Name}"
                Type = f.Type
                Universe = ofType e Liars [ p.Record ] f.Type
                Admits =
                    LieRestrictions.onField i restrictions
                    |> List.tryHead
                    |> Option.map (fun _ -> LieRestrictions.mayLieIn e p.Record f.Name)
                IsDownwardClosed =
                    LieRestrictions.onField i restrictions
                    |> List.forall LieRestrictions.isDownwardClosed
            })

    let record = makeRecord e.Program p.Record [ for slot in slots -> Name slot.Name ]
    let conditions = conditionsOf expr s p record issuer

    // LIES conditions that need the complete record may protect a WHERE condition from an error, so that one cannot prune.
    let joint = restrictions |> List.filter (fun c -> not c.IsSeparable)
    let pruning = conditions |> List.takeWhile (fun c -> joint.IsEmpty || not c.MayFail)

    let readLater =
        Set.ofList
            [
                for i in Seq.append exposed (joint |> List.collect _.Reads) do
                    yield slots[i].Name
                for c in List.skip pruning.Length conditions do
                    yield! free c.Whole
            ]

    let set, unset = slots |> List.partition (fun slot -> given.ContainsKey slot.Index)

    let fixing =
        set
        |> List.map (fun slot ->
            Bind(slot.Name, admitted slot (Infix("\\cap", Set [ given[slot.Index] ], slot.Universe)) []))

    let definitions, clauses =
        fixing @ setting (witness e p.Record) readLater unset pruning
        |> narrowed
        |> List.map (defined e (slots |> List.map _.Name))
        |> List.unzip

    let lies = liesAmong e p.Record (setOfClauses record clauses)

    match List.choose id definitions with
    | [] -> lies
    | some -> Let(some, lies)

/// Whether the pattern's constraints on fields can be evaluated without the record, and apart from each other.
let private isBuildable (program: Program) (p: Pattern) : bool =
    let mentionsRecord (e: MExpr) : bool =
        p.Binder |> Option.exists (fun b -> (Walk.localNames e).Contains b.Name)

    p.Is.IsEmpty
    && not (List.exists mentionsRecord (Walk.patternExprs { p with Where = [] }))
    && p.Fields
       |> List.forall (function
           | MultivalentSame map -> not (Evaluated.mayFail program map)
           | _ -> true)

/// Whether the lies that the pattern tries are built rather than listed.
let areBuilt (e: Emission) (m: Matching) (p: Pattern) : bool =
    m.Source = Available
    && e.Plan.Byzantine
    && isLarge e.Program p.Record
    && isBuildable e.Program p

/// The call of a generated operator with this body, whose parameters are the body's local names.
let private operator (e: Emission) (p: Pattern) (body: Expr) : Expr =
    let parameters =
        free body
        |> Seq.filter (fun name -> not (reserved.Contains name || e.Names.IsGlobal name))
        |> List.ofSeq

    let number =
        match e.Candidates.FindIndex(fun d -> d.Body = body) with
        | -1 -> e.Candidates.Count
        | known -> known

    let name =
        e.Demand($"candidates {number:D4}", $"Candidates{number + 1}_{legal p.Record}")

    if number = e.Candidates.Count then
        e.Candidates.Add
            { define name parameters body with
                Comments =
                    [
                        $"The {p.Record} records that this pattern has to try; a Byzantine node's are built field by field."
                    ]
                Source = Some(where e p.Span)
            }

    call name parameters

/// The records of `issuer` that the pattern has to try. `listed`: all that the issuer shows.
let candidates
    (expr: Scope -> MExpr -> Expr)
    (s: Scope)
    (m: Matching)
    (p: Pattern)
    (request: Request)
    (issuer: Expr)
    (listed: Expr)
    : Expr =
    let e = s.Emission

    if not (areBuilt e m p) then
        listed
    else
        let fields = List.indexed p.Fields

        let given =
            (request.Agreed, fields)
            ||> List.fold (fun given (i, f) ->
                match f with
                | Equals value when not (m.LaterFields.Contains i) -> given.Add(i, expr s value)
                | _ -> given)

        let exposed =
            fields
            |> List.filter (fun (i, f) -> m.Track || f.IsMultivalentSame || request.Exposed.Contains i)
            |> List.map fst
            |> Set.ofList

        if given.IsEmpty && p.Where.IsEmpty && exposed.Count = fields.Length then
            listed
        else
            let lies = built expr s p given exposed issuer

            let inventsNothing =
                disj (Infix("\\notin", issuer, byz e) :: Option.toList (isUnheard s p.Record issuer))

            operator e p (If(inventsNothing, listed, lies))
