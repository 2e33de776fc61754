/// The constructs of the typed tree, and the positions in which they type-check.
///
/// The `of...` functions match the tree exhaustively, and the generator matches their results exhaustively. A new case
/// of the tree therefore does not compile until it is generated.
module Mommie.Testing.Random.Constructs

open Microsoft.FSharp.Reflection
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// A form of expression.
[<RequireQualifiedAccess>]
type Form =
    | IntLiteral
    | StringLiteral
    | BoolLiteral
    | Nil
    | EnumMember
    | Me
    | Issuer
    | NoOne
    | Anyone
    | RoleSet
    | Constant
    | PrincipalAtom
    | OpaqueAtom
    | Local
    | Variable
    | NodeVariable
    | Function
    | NodeFunction
    | Pure
    | Reads
    | Record
    | Builtin of Builtin
    | Unary of UnaryOp
    | Binary of BinaryOp
    | Quantified of Quantifier
    | Choose
    | Let
    | IfThenElse
    | Always
    | Eventually
    | Field
    | TupleItem
    | MapAt
    | SeqAt
    | With
    | Tuple
    | SetLiteral
    | SetComprehension
    | SeqLiteral
    | MapLiteral
    | MapComprehension
    | Known
    | Published
    | FromKnown
    | FromPublished

/// A form of issuer slot.
[<RequireQualifiedAccess>]
type IssuerForm =
    | Any
    | Principal
    | OneOf
    | AtLeast
    | BoundAtLeast
    | Exactly
    | All
    | Weighted
    | BoundWeighted

/// A form of auditor slot.
[<RequireQualifiedAccess>]
type AuditorForm =
    | NoOne
    | Set
    | Anyone

/// A form of field constraint.
[<RequireQualifiedAccess>]
type FieldForm =
    | Equals
    | Univalent
    | Multivalent
    | BindMap
    | SameMap

/// A form of statement.
[<RequireQualifiedAccess>]
type StatementForm =
    | Local
    | LocalExtern
    | CallExtern
    | Assign
    | AssignAt
    | If
    | Match
    | ForEach
    | Publish
    | Emit
    | Assert
    | Retire
    /// also one that GOSSIP stands for
    | Relay

/// A construct of the language.
[<RequireQualifiedAccess>]
type Construct =
    | Expression of Form
    | Issuer of IssuerForm
    | Auditor of AuditorForm
    | Field of FieldForm
    | Statement of StatementForm
    /// a pattern over `(A | B)`
    | SeveralTypes

/// A group of constructs that need declarations of their own. Only the seeds from `Programs.firstFeatured` on use any.
[<RequireQualifiedAccess>]
type Feature =
    | Digests
    /// CLOSURE, SORT, TAIL, MINUS on maps and the order on principals
    | Traversals
    | Weights
    | Unions
    /// RELAY and GOSSIP
    | Relays
    /// ENUM cases with fields, and MATCH
    | Sums
    /// comparisons of tuples, GREATEST and LEAST
    | Orders

    /// Whether only the seeds from `Programs.firstAlgebraic` on have it.
    member this.IsAlgebraic: bool = this.IsSums || this.IsOrders

/// The feature that a construct needs.
let featureOf (construct: Construct) : Feature option =
    match construct with
    | Construct.Expression(Form.Builtin Builtin.Digest | Form.Binary BinaryOp.Extends) -> Some Feature.Digests
    | Construct.Expression(Form.Builtin(Builtin.Closure | Builtin.Sort | Builtin.Parts | Builtin.Tail | Builtin.Position)) ->
        Some Feature.Traversals
    | Construct.Expression(Form.Builtin Builtin.Weight)
    | Construct.Issuer(IssuerForm.Weighted | IssuerForm.BoundWeighted) -> Some Feature.Weights
    | Construct.SeveralTypes -> Some Feature.Unions
    | Construct.Statement StatementForm.Relay -> Some Feature.Relays
    | Construct.Expression(Form.Builtin(Builtin.MakeCase _ | Builtin.IsCase _ | Builtin.CaseField _))
    | Construct.Statement StatementForm.Match -> Some Feature.Sums
    | Construct.Expression(Form.Builtin(Builtin.Compare _ | Builtin.Choice _)) -> Some Feature.Orders
    | _ -> None

/// A place for constructs. Positions nest: an expression may be in the WHERE of a pattern, in a RETIRE, in a PROCEDURE.
[<RequireQualifiedAccess>]
type Position =
    | InitialValue
    | Trigger
    | For
    | Where
    | Unless
    | Init
    | Body
    | Procedure
    | Branch
    | Loop
    | Assignment
    | Condition
    | LoopSource
    | ExternArgument
    | Publish
    | Until
    | Citing
    | Retire
    | Emit
    | Assert
    | Function
    | NodeFunction
    | Invariant
    | Temporal
    | NodeBound
    | GlobalBound
    | Lies
    | ExternDefinition
    | Assume
    | Known
    | Published
    | IssuerSlot
    | QuorumSize
    | AuditorSlot
    | FieldConstraint
    | WholeRecord
    | PatternWhere

/// The forms of an expression: its own, and those of its qualifiers.
let ofExpr (e: Expr) : Form list =
    let ofQualifier (q: Qualifier) : Form option =
        match q with
        | FromKnown _ -> Some Form.FromKnown
        | FromPublished _ -> Some Form.FromPublished
        | Generate _
        | Condition _ -> None

    match e.Node with
    | IntLiteral _ -> [ Form.IntLiteral ]
    | StringLiteral _ -> [ Form.StringLiteral ]
    | BoolLiteral _ -> [ Form.BoolLiteral ]
    | Nil -> [ Form.Nil ]
    | EnumMember _ -> [ Form.EnumMember ]
    | Me -> [ Form.Me ]
    | Issuer -> [ Form.Issuer ]
    | NoOneSet -> [ Form.NoOne ]
    | AnyoneSet -> [ Form.Anyone ]
    | RoleSet _ -> [ Form.RoleSet ]
    | Constant _ -> [ Form.Constant ]
    | PrincipalAtom _ -> [ Form.PrincipalAtom ]
    | OpaqueAtom _ -> [ Form.OpaqueAtom ]
    | Local _ -> [ Form.Local ]
    | Variable _ -> [ Form.Variable ]
    | NodeVariable _ -> [ Form.NodeVariable ]
    | CallFunction _ -> [ Form.Function ]
    | CallNodeFunction _ -> [ Form.NodeFunction ]
    | CallPure _ -> [ Form.Pure ]
    | CallReads _ -> [ Form.Reads ]
    | MakeRecord _ -> [ Form.Record ]
    // The case makes no difference to the form.
    | BuiltinCall(Builtin.MakeCase _, _) -> [ Form.Builtin(Builtin.MakeCase "") ]
    | BuiltinCall(Builtin.IsCase _, _) -> [ Form.Builtin(Builtin.IsCase "") ]
    | BuiltinCall(Builtin.CaseField _, _) -> [ Form.Builtin(Builtin.CaseField("", 0)) ]
    | BuiltinCall(b, _) -> [ Form.Builtin b ]
    | Unary(op, _) -> [ Form.Unary op ]
    | Binary(op, _, _) -> [ Form.Binary op ]
    | Quantified(q, _, _) -> [ Form.Quantified q ]
    | Choose _ -> [ Form.Choose ]
    | Let _ -> [ Form.Let ]
    | IfThenElse _ -> [ Form.IfThenElse ]
    | Always _ -> [ Form.Always ]
    | Eventually _ -> [ Form.Eventually ]
    | LeadsTo _ -> [ Form.Binary BinaryOp.LeadsTo ]
    | Field _ -> [ Form.Field ]
    | TupleItem _ -> [ Form.TupleItem ]
    | MapAt _ -> [ Form.MapAt ]
    | SeqAt _ -> [ Form.SeqAt ]
    | With _ -> [ Form.With ]
    | Tuple _ -> [ Form.Tuple ]
    | SetLiteral _ -> [ Form.SetLiteral ]
    | SetComprehension(_, qs) -> Form.SetComprehension :: List.choose ofQualifier qs
    | SeqLiteral _ -> [ Form.SeqLiteral ]
    | MapLiteral _ -> [ Form.MapLiteral ]
    | MapComprehension(_, _, qs) -> Form.MapComprehension :: List.choose ofQualifier qs
    | Known _ -> [ Form.Known ]
    | Published _ -> [ Form.Published ]

/// The forms of a pattern's slots and fields.
let ofPattern (originOf: string -> Origin) (p: Pattern) : Construct list =
    let issuer =
        match p.Issuer with
        | AnyIssuer -> IssuerForm.Any
        | ThePrincipal _ -> IssuerForm.Principal
        | OneOf _ -> IssuerForm.OneOf
        | AtLeast(None, _, Threshold.Members _) -> IssuerForm.AtLeast
        | AtLeast(Some _, _, Threshold.Members _) -> IssuerForm.BoundAtLeast
        | AtLeast(None, _, Threshold.Weight _) -> IssuerForm.Weighted
        | AtLeast(Some _, _, Threshold.Weight _) -> IssuerForm.BoundWeighted
        | ExactlyMany _ -> IssuerForm.Exactly
        | AllOf _ -> IssuerForm.All

    let auditor =
        match p.Auditor with
        | NoAuditor -> AuditorForm.NoOne
        | AllAuditors _ -> AuditorForm.Set
        | UniversallyAuditable -> AuditorForm.Anyone

    let field (f: FieldConstraint) : Construct =
        match f with
        | Equals _ -> Construct.Field FieldForm.Equals
        | Univalent -> Construct.Field FieldForm.Univalent
        | Multivalent -> Construct.Field FieldForm.Multivalent
        | MultivalentBind _ -> Construct.Field FieldForm.BindMap
        | MultivalentSame _ -> Construct.Field FieldForm.SameMap

    [
        Construct.Issuer issuer
        Construct.Auditor auditor
        yield! List.map field p.Fields
        if (originOf p.Record).IsUnion then
            Construct.SeveralTypes
    ]

/// The form of a statement.
let ofStatement (originOf: string -> Origin) (s: Statement) : StatementForm =
    match s.Node with
    | LocalValue _ -> StatementForm.Local
    | LocalExtern _ -> StatementForm.LocalExtern
    | CallExtern _ -> StatementForm.CallExtern
    | Assign _ -> StatementForm.Assign
    | AssignAt _ -> StatementForm.AssignAt
    | If({
             Node = BuiltinCall(Builtin.IsCase _, _)
         },
         _,
         _) -> StatementForm.Match
    | If _ -> StatementForm.If
    | ForEach _ -> StatementForm.ForEach
    | PublishStatement p when (originOf p.RecordType).IsCarrier -> StatementForm.Relay
    | PublishStatement _ -> StatementForm.Publish
    | Emit _ -> StatementForm.Emit
    | Assert _ -> StatementForm.Assert
    | Retire _ -> StatementForm.Retire
    | Annotation _ -> invalidArg (nameof s) "only a proof file adds annotations"

let rec private valuesOf (t: System.Type) : objnull list =
    let extend (rows: objnull list list) (field: System.Reflection.PropertyInfo) : objnull list list =
        [
            for row, value in List.allPairs rows (valuesOf field.PropertyType) -> row @ [ value ]
        ]

    if t = typeof<string> then
        [ box "" ]
    elif t = typeof<int> then
        [ box 0 ]
    else
        [
            for case in FSharpType.GetUnionCases t do
                for fields in Array.fold extend [ [] ] (case.GetFields()) do
                    FSharpValue.MakeUnion(case, Array.ofList fields)
        ]

let private cachedValues: System.Collections.Concurrent.ConcurrentDictionary<System.Type, objnull list> =
    System.Collections.Concurrent.ConcurrentDictionary()

/// Every value of a union whose fields are such unions. A field that is a string is empty, and an integer is 0.
let every<'a> () : 'a list =
    cachedValues.GetOrAdd(typeof<'a>, valuesOf) |> List.map unbox<'a>

/// What the type checker allows in a position, besides constants and operators.
[<RequireQualifiedAccess>]
type Right =
    | Me
    | Variables
    /// KNOWN and the FUNCTIONs of a NODE
    | Known
    | Pure
    | Reads
    /// PUBLISHED, HONEST, CORRECT, EXTENDS and `p.x`
    | Global
    /// the names that a MODEL introduces
    | Atoms

/// The positions inside a pattern.
let patternParts: Position list =
    [
        Position.IssuerSlot
        Position.QuorumSize
        Position.AuditorSlot
        Position.FieldConstraint
        Position.WholeRecord
        Position.PatternWhere
    ]

/// The positions of statements.
let blocks: Position list =
    [
        Position.Init
        Position.Body
        Position.Procedure
        Position.Branch
        Position.Loop
    ]

/// The positions of whole patterns.
let patternPlaces: Position list =
    [
        Position.Trigger
        Position.Unless
        Position.Until
        Position.Citing
        Position.Retire
        Position.Known
        Position.Published
    ]

/// The rights of a position. Those inside a pattern inherit them from around it.
let rights (position: Position) : Set<Right> =
    let guard = set [ Right.Me; Right.Variables; Right.Known; Right.Pure ]

    match position with
    | Position.InitialValue -> set [ Right.Me; Right.Pure; Right.Reads ]
    | Position.Trigger
    | Position.For
    | Position.Where
    | Position.Unless
    | Position.NodeFunction -> guard
    | Position.Init
    | Position.Body
    | Position.Procedure
    | Position.Branch
    | Position.Loop
    | Position.Assignment
    | Position.Condition
    | Position.LoopSource
    | Position.ExternArgument
    | Position.Publish
    | Position.Until
    | Position.Citing
    | Position.Retire
    | Position.Emit
    | Position.Assert
    | Position.Known -> guard.Add Right.Reads
    | Position.Function -> set [ Right.Pure ]
    | Position.Invariant
    | Position.Temporal -> set [ Right.Pure; Right.Global ]
    | Position.NodeBound -> set [ Right.Me; Right.Variables; Right.Atoms ]
    | Position.GlobalBound -> set [ Right.Global; Right.Atoms ]
    | Position.Lies
    | Position.ExternDefinition -> set [ Right.Atoms ]
    | Position.Assume -> Set.empty
    | Position.Published -> set [ Right.Pure; Right.Global; Right.Atoms ]
    | Position.IssuerSlot
    | Position.QuorumSize
    | Position.AuditorSlot
    | Position.FieldConstraint
    | Position.WholeRecord
    | Position.PatternWhere -> set (every<Right>())

/// Whether an expression with these rights may have the form.
let permits (granted: Set<Right>) (form: Form) : bool =
    match form with
    | Form.Me -> granted.Contains Right.Me
    | Form.Variable -> granted.Contains Right.Variables
    | Form.Known
    | Form.FromKnown
    | Form.NodeFunction -> granted.Contains Right.Known
    | Form.Issuer -> granted.Contains Right.Known || granted.Contains Right.Global
    | Form.Pure -> granted.Contains Right.Pure
    | Form.Reads -> granted.Contains Right.Reads
    | Form.NodeVariable
    | Form.Published
    | Form.FromPublished
    | Form.Binary BinaryOp.Extends
    | Form.Builtin(Builtin.Honest | Builtin.Correct) -> granted.Contains Right.Global
    | Form.PrincipalAtom
    | Form.OpaqueAtom -> granted.Contains Right.Atoms
    // Only the checker's plan has it.
    | Form.Builtin(Builtin.Parts | Builtin.Universe) -> false
    // The oracles for claims about steps put these around a program's probes.
    | Form.Builtin(Builtin.Old | Builtin.Restarting) -> false
    | Form.Builtin(Builtin.Compare op) -> op.IsLess || op.IsLessEqual || op.IsGreater || op.IsGreaterEqual
    | _ -> true

/// Whether the construct type-checks in the position.
let isLegal (construct: Construct) (position: Position) : bool =
    match construct with
    | Construct.Expression(Form.Always | Form.Eventually | Form.Binary BinaryOp.LeadsTo) -> position.IsTemporal
    | Construct.Expression Form.Anyone -> position.IsPublish
    | Construct.Expression Form.NoOne -> position.IsPublish || position.IsAuditorSlot
    | Construct.Expression form -> permits (rights position) form
    | Construct.Issuer IssuerForm.All -> position.IsCiting
    // These test each statement on its own, so the type checker drops their weights.
    | Construct.Issuer(IssuerForm.Weighted | IssuerForm.BoundWeighted) when position.IsCiting || position.IsRetire ->
        false
    | Construct.SeveralTypes -> position.IsTrigger || position.IsUntil || position.IsPublished
    | Construct.Issuer _
    | Construct.Auditor _
    | Construct.Field _ -> List.contains position patternPlaces
    | Construct.Statement _ -> List.contains position blocks

/// All legal pairs of construct and position.
let pairs: (Construct * Position)[] =
    [|
        for construct in every<Construct>() do
            for position in every<Position>() do
                if isLegal construct position then
                    construct, position
    |]

/// The pairs that need no feature.
let plainPairs: (Construct * Position)[] =
    pairs |> Array.filter (fst >> featureOf >> Option.isNone)

/// Those that need sums or orders.
let algebraicPairs: (Construct * Position)[] =
    pairs |> Array.filter (fst >> featureOf >> Option.exists _.IsAlgebraic)

/// Those that need another feature.
let featuredPairs: (Construct * Position)[] =
    Array.except (Array.append plainPairs algebraicPairs) pairs

/// Whether generated programs can fail in this way. A campaign of full size must meet every kind that they can.
let isGenerated (kind: ErrorKind) : bool =
    match kind with
    | ErrorKind.Overflow
    | ErrorKind.DivisionByZero
    | ErrorKind.RangeTooLarge
    | ErrorKind.MissingKey
    | ErrorKind.DuplicateKey
    | ErrorKind.IndexOutOfRange
    | ErrorKind.ValueOfNil
    | ErrorKind.EmptyExtremum
    | ErrorKind.ChooseNotUnique
    | ErrorKind.EqualSortKeys
    | ErrorKind.NoSoleExtreme
    | ErrorKind.EmptyQuorum
    | ErrorKind.NoSuchVariable
    | ErrorKind.OutsideUniverse
    | ErrorKind.EmptyUniverse
    | ErrorKind.OrderDependence
    | ErrorKind.RetiredStatement
    | ErrorKind.Misplaced -> true
    // Only a replayed trace, or a MODEL that cannot start, has these.
    | ErrorKind.UnrecordedResult
    | ErrorKind.InvalidModel -> false
    // A MATCH reads only the fields of the case that it has found.
    | ErrorKind.OtherCase -> false
