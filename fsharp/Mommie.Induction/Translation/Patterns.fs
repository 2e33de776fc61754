/// Patterns, as formulas over the published statements.
module internal Mommie.Induction.Patterns

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context

/// The statements that a pattern ranges over.
[<RequireQualifiedAccess>]
type Source =
    /// what honest issuers have published, and every record from a Byzantine issuer
    | Available
    | Published
    /// any statement at all: an UNTIL is tested against those that arrive later, of which the present state says nothing
    | Future

/// The variables of one match.
type Match =
    {
        Pattern: Pattern
        /// the single issuer, or any member of the quorum
        Issuer: Var
        /// one per field; those of multivalent fields are bound per issuer
        Fields: Var list
        /// the set of issuers, if the pattern binds it or a map
        Quorum: Var option
        /// the maps `*m`, by field
        Maps: Map<int, Var>
    }

/// What a match must satisfy.
type Conditions =
    {
        /// on the univalent fields
        Equalities: Term
        Statements: Term
        /// follows from the other two, and mentions neither the set of issuers nor the maps
        Summary: Term
        /// the size of its quorum is at least 1; otherwise every record matches
        IsFinite: Term
    }

let private isUnivalent (field: FieldConstraint) : bool = field.IsEquals || field.IsUnivalent

let private isQuorum (pattern: Pattern) : bool =
    pattern.Issuer.IsAtLeast
    || pattern.Issuer.IsExactlyMany
    || pattern.Issuer.IsAllOf

let private fieldsWhere (condition: FieldConstraint -> bool) (m: Match) : Var list =
    List.zip m.Pattern.Fields m.Fields
    |> List.filter (fst >> condition)
    |> List.map snd

let private quorumBinder (pattern: Pattern) : Binder option =
    match pattern.Issuer with
    | IssuerSlot.AtLeast(binder, _, _) -> binder
    | ExactlyMany(binder, _, _) -> Some binder
    | _ -> None

let declare (program: Program) (pattern: Pattern) : Match =
    let maps =
        [
            for index, field in List.indexed pattern.Fields do
                match field with
                | MultivalentBind binder -> index, Var(binder.Name, sortOf program binder.Type)
                | _ -> ()
        ]

    {
        Pattern = pattern
        Issuer = Var("i", Sort.Principal)
        Fields =
            [
                for field in program.FieldsOf pattern.Record -> Var(field.Name, sortOf program field.Type)
            ]
        Quorum =
            if (quorumBinder pattern).IsSome || not maps.IsEmpty then
                Some(Var("q", Sort.Set Sort.Principal))
            else
                None
        Maps = Map.ofList maps
    }

/// The variables that identify a match.
let variablesOf (m: Match) : Var list =
    [
        if not (isQuorum m.Pattern) then
            m.Issuer
        yield! fieldsWhere isUnivalent m
        yield! Option.toList m.Quorum
        yield! Map.values m.Maps
    ]

let private assemble (program: Program) (sort: Sort) (fields: Var list) : Term =
    construct (List.head (constructorsOf program sort)) (List.map variable fields)

let private issuersOf (quorum: Var) : Lambda =
    lambda "i" Sort.Principal (contains (variable quorum))

/// The names that the pattern binds. `valueAt` gives a map's value for an issuer, from the quorum and the stored map.
let private namesOf (valueAt: Term -> Term -> Term -> Term) (program: Program) (m: Match) : (string * Value) list =
    [
        match m.Pattern.Issuer with
        | OneOf(binder, _) -> binder.Name, Scalar(variable m.Issuer)
        | _ -> ()

        for binder in Option.toList m.Pattern.Binder do
            binder.Name, Scalar(assemble program (sortOf program binder.Type) (fieldsWhere isUnivalent m))

        for quorum in Option.toList m.Quorum do
            for binder in Option.toList (quorumBinder m.Pattern) do
                binder.Name, Members(issuersOf quorum)

            for map in Map.values m.Maps do
                map.Name,
                Entries(issuersOf quorum, lambda "i" Sort.Principal (valueAt (variable quorum) (variable map)))
    ]

/// The names that the pattern binds.
let localsOf: Program -> Match -> (string * Value) list = namesOf (fun _ -> lookup)

/// The same for a comprehension. Outside the quorum a map may hold anything, and a set of such values would be infinite.
let boundedLocalsOf: Program -> Match -> (string * Value) list =
    namesOf (fun quorum map issuer ->
        let value = lookup map issuer
        ite (contains quorum issuer) value (undefined value.Sort))

/// The part of the issuer slot that does not count: who may be an issuer, and the type of those.
let private issuerSet (translate: Env -> Expr -> Value) (env: Env) (m: Match) : Term * Type =
    let issuer = variable m.Issuer

    match m.Pattern.Issuer with
    | AnyIssuer -> yes, TPrincipal
    | ThePrincipal who -> equal issuer (termOf (coerce Sort.Principal (translate env who))), who.Type
    | OneOf(_, set)
    | IssuerSlot.AtLeast(_, set, _)
    | ExactlyMany(_, set, _)
    | AllOf set ->
        let members = domainOf (coerce (Sort.Set Sort.Principal) (translate env set))

        conj [ memberRoles env.Program set.Type issuer; members.At issuer ],
        match set.Type with
        | TSet item -> item
        | _ -> TPrincipal

let private typedFields (program: Program) (m: Match) (vars: Var list) : Term =
    conj
        [
            for field, var in List.zip (program.FieldsOf m.Pattern.Record) m.Fields do
                if List.contains var vars then
                    Background.wellTyped program field.Type (variable var)
        ]

/// ME is in the audience of a broadcast record. A quorum ignores this, so that it is the same formula at every node.
let private isInAudience (translate: Env -> Expr -> Value) (env: Env) (pattern: Pattern) : Term =
    match audienceOf env.Program pattern.Record with
    | Some audience when pattern.Verifier.IsVerifierMe && not (isQuorum pattern) ->
        let atPublisher = topLevel env.Program (Log env.Log.NextUnknown)
        Operators.isMember (Scalar env.Me) (translate atPublisher audience)
    | _ -> yes

/// The issuer has said the fields. A node is assumed to get a statement whichever auditors it asks for.
let private said (translate: Env -> Expr -> Value) (env: Env) (source: Source) (m: Match) (issuerType: Type) : Term =
    let issuer, fields = variable m.Issuer, List.map variable m.Fields

    let published =
        env.Read (publishedSymbol env.Program m.Pattern.Record) (issuer :: fields)

    let lie = isByzantine env.Program issuerType issuer
    let relation = addressedSymbol env.Program m.Pattern.Record

    let sent =
        match m.Pattern.Verifier, relation with
        | Addressee who, Some addressed ->
            env.Read addressed (issuer :: termOf (coerce Sort.Principal (translate env who)) :: fields)
        // Nobody publishes the record.
        | Addressee who, None ->
            translate env who |> ignore
            no
        | _ -> published

    match source, m.Pattern.Verifier, relation with
    | Source.Future, _, _ -> yes
    | Source.Available, _, _ when env.Sure.IsSome -> env.Sure.Value env m.Pattern issuer fields
    | Source.Published, _, _ when m.Pattern.Auditor.IsNoAuditor -> sent
    | Source.Published, _, _ -> conj [ sent; approximate env m.Pattern.Span "the auditors in PUBLISHED" Sort.Bool ]
    | Source.Available, VerifierMe, Some addressed -> disj [ apply addressed (issuer :: env.Me :: fields); lie ]
    | Source.Available, _, _ -> conj [ disj [ published; lie ]; disj [ isInAudience translate env m.Pattern; lie ] ]

/// Each univalent field's required value, if it has one.
let private requiredValues (translate: Env -> Expr -> Value) (env: Env) (m: Match) : Value option list =
    [
        for field in m.Pattern.Fields ->
            match field with
            | Equals value -> Some(translate env value)
            | _ -> None
    ]

/// `*m` of a map that is bound already.
let private agreesWithMaps (translate: Env -> Expr -> Value) (env: Env) (m: Match) : Term =
    conj
        [
            for field, var in List.zip m.Pattern.Fields m.Fields do
                match field with
                | MultivalentSame map ->
                    let isPresent, value =
                        Operators.entryAt (translate env map) (Scalar(variable m.Issuer))

                    conj [ isPresent; Operators.compareEqual value (Scalar(variable var)) ]
                | _ -> ()
        ]

/// The pattern's WHERE, for one statement.
let private filters (translate: Env -> Expr -> Value) (env: Env) (m: Match) : Term =
    let whole = Scalar(assemble env.Program (Sort.Record m.Pattern.Record) m.Fields)

    let named =
        binding [ for binder in Option.toList m.Pattern.Binder -> binder.Name, whole ] env

    let next (soFar: Term) (condition: Expr) : Term =
        let inner =
            assuming
                soFar
                { named with
                    Issuer = variable m.Issuer
                }

        conj [ soFar; termOf (coerce Sort.Bool (translate inner condition)) ]

    List.fold next yes m.Pattern.Where

/// The size of a quorum. One that depends on constants alone is positive by assumption, any other by obligation.
let private quorumSize (translate: Env -> Expr -> Value) (env: Env) (size: Expr) : Term =
    let term = termOf (coerce Sort.Int (translate env size))
    let isPositive = atMost (number 1L) term

    let isConstant =
        let variesByRun (meaning: Meaning) : bool =
            meaning.IsByzantine || meaning.IsMayCrash || meaning.IsPure || meaning.IsUnknown

        let symbols = symbolsOf term

        term.Free.IsEmpty
        && not (
            term.ReadsState
            || symbols.IsEmpty
            || symbols |> List.exists (_.Meaning >> variesByRun)
        )

    let excuse = if isConstant then quorumSizesArePositive else no
    require env size.Span "a quorum size below 1" (disj [ isPositive; excuse ])
    term

/// Enough issuers satisfy `statement`, a formula over the issuer and all fields.
let private counted (measure: Measure) (m: Match) (members: Term) (statement: Term) (size: Term) : Term =
    let multivalent = fieldsWhere (isUnivalent >> not) m

    match m.Quorum with
    | None -> atLeast measure m.Issuer (conj [ members; exists multivalent statement ]) size
    | Some quorum ->
        let issuer = variable m.Issuer

        let mapped =
            [
                for KeyValue(index, map) in m.Maps -> m.Fields[index], lookup (variable map) issuer
            ]

        let each = conj [ members; exists multivalent (substitute mapped statement) ]

        let isRole (conjunct: Term) : bool =
            match conjunct.Op with
            | Op.Apply symbol -> symbol.Meaning.IsRole && conjunct.Arguments[0] = issuer
            | _ -> false

        let chosen =
            conj (List.filter isRole (conjuncts members) @ [ contains (variable quorum) issuer ])

        conj
            [
                forall [ m.Issuer ] (implies (contains (variable quorum) issuer) each)
                atLeast measure m.Issuer chosen size
                if m.Pattern.Issuer.IsExactlyMany then
                    neg (atLeast measure m.Issuer chosen (plus 1L size))
            ]

let private recordQuorum (env: Env) (m: Match) (required: Value option list) (summary: Term) : unit =
    let terms =
        [
            for field, var, value in List.zip3 m.Pattern.Fields m.Fields required ->
                match value with
                | Some(Scalar term) when term.Sort = var.Sort -> Some term
                | _ when isUnivalent field -> Some(variable var)
                | _ -> None
        ]

    let bindings =
        [
            for var, term in List.zip m.Fields terms do
                if term.IsSome then
                    var, term.Value
        ]

    env.Log.Quorums.Add
        {
            HasMap = not m.Maps.IsEmpty
            Fields = terms
            Formula = substitute bindings summary
        }

/// If a slot depends on the statement, the checker evaluates WHERE on those of every issuer before it tests the slot.
let private hasLateSlot (pattern: Pattern) : bool =
    let isOwn (e: Expr) : bool =
        match e.Node with
        | Issuer -> true
        | Local name -> pattern.Binder |> Option.exists (fun binder -> binder.Name = name)
        | _ -> false

    Walk.issuerExprs pattern.Issuer @ Walk.auditorExprs pattern.Auditor
    |> List.exists (Walk.exists isOwn)

/// `env` binds the pattern's names. With `filtersLate`, the checker tests the equalities after the pattern's WHERE.
let conditions
    (translate: Env -> Expr -> Value)
    (env: Env)
    (source: Source)
    (filtersLate: bool)
    (m: Match)
    : Conditions =
    let own = variablesOf m
    let perIssuer = under (List.except own (m.Issuer :: m.Fields)) env
    let members, issuerType = issuerSet translate env m
    Walk.auditorExprs m.Pattern.Auditor |> List.iter (translate env >> ignore)
    let required = requiredValues translate env m
    let whole = Scalar(assemble env.Program (Sort.Record m.Pattern.Record) m.Fields)

    let isWhole =
        conj
            [
                for value in m.Pattern.Is -> Operators.compareEqual whole (translate env value)
            ]

    let equalities =
        [
            for var, value in List.zip m.Fields required do
                match value with
                | Some wanted -> wanted, Operators.compareEqual (Scalar(variable var)) wanted
                | None -> ()
        ]

    let statement =
        said translate (under (m.Issuer :: m.Fields) env) source m issuerType

    let testedFirst =
        [
            if hasLateSlot m.Pattern then
                said translate (under (m.Issuer :: m.Fields) { env with IsQuiet = true }) source m TPrincipal
            else
                statement
            typedFields env.Program m m.Fields
            if not (hasLateSlot m.Pattern || mentions m.Fields members) then
                members
            for wanted, equality in equalities do
                if not filtersLate && not (mentions own (termOf wanted)) then
                    equality
        ]

    let filtered =
        [
            statement
            typedFields env.Program m (fieldsWhere (isUnivalent >> not) m)
            agreesWithMaps translate env m
            filters translate (assuming (conj testedFirst) perIssuer) m
        ]

    let shared, single =
        List.partition (mentions (fieldsWhere (isUnivalent >> not) m) >> not) (conjuncts isWhole)

    let typed = typedFields env.Program m (fieldsWhere isUnivalent m)

    let statements, summary, isFinite =
        match m.Pattern.Issuer with
        | IssuerSlot.AtLeast(_, _, (Threshold.Members count | Threshold.Weight(count, _)))
        | ExactlyMany(_, _, count) ->
            let size = quorumSize translate env count
            let measure = Measures.ofClause env.Program (Weights.ofPattern m.Pattern)
            let summary = counted measure { m with Quorum = None } members statement size
            recordQuorum env m required summary
            counted measure m members (conj (filtered @ single)) size, summary, atMost (number 1L) size
        | AllOf _ -> yes, yes, yes
        | _ -> conj (members :: filtered), conj [ members; statement ], yes

    {
        Equalities = conj (List.map snd equalities @ shared)
        Statements = conj [ statements; typed ]
        Summary = summary
        IsFinite = isFinite
    }

/// Whether a Byzantine node can issue a match.
let admitsLies (program: Program) (pattern: Pattern) : bool =
    match Walk.issuerExprs pattern.Issuer with
    | { Type = TSet issuer } :: _
    | { Type = issuer } :: _ -> mayBeByzantine program issuer
    | [] -> mayBeByzantine program TPrincipal

/// Whether a CITING pattern matches one statement, apart from its verifier and auditor slots.
let cites (translate: Env -> Expr -> Value) (env: Env) (pattern: Pattern) (issuer: Term) (fields: Term list) : Term =
    let m = declare env.Program pattern
    let inner = under (m.Issuer :: m.Fields) env
    let whole = Scalar(assemble env.Program (Sort.Record pattern.Record) m.Fields)

    conj
        [
            fst (issuerSet translate inner m)
            agreesWithMaps translate inner m
            filters translate inner m
            for value in pattern.Is do
                Operators.compareEqual whole (translate inner value)
            for var, required in List.zip m.Fields (requiredValues translate inner m) do
                for value in Option.toList required do
                    Operators.compareEqual (Scalar(variable var)) value
        ]
    |> substitute (List.zip (m.Issuer :: m.Fields) (issuer :: fields))
