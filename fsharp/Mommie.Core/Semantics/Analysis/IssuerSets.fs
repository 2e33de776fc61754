/// Quorum patterns that use the issuer set that they bind, as in `[q R >= 2, ME, _] Join {{ group == q; }}`.
///
/// The set exists only once the issuers are counted. A trigger defers such equalities (see `Order`). In KNOWN, PUBLISHED
/// and UNLESS they become conditions after the pattern, which is the same since the fields are univalent.
module Mommie.Core.Semantics.IssuerSets

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build

let private issuerSet (p: Pattern) : Binder option =
    match p.Issuer with
    | AtLeast(binder, _, _) -> binder
    | ExactlyMany(binder, _, _) -> Some binder
    | AnyIssuer
    | ThePrincipal _
    | OneOf _
    | AllOf _ -> None

let private mentions (p: Pattern) (e: Expr) : bool =
    issuerSet p |> Option.exists (fun q -> (Walk.localNames e).Contains q.Name)

/// Whether the slots or fields of a quorum pattern use the issuer set that it binds.
let isUsedIn (p: Pattern) : bool =
    Walk.patternExprs p |> List.exists (mentions p)

/// The pattern without the equalities that need its issuer set, followed by those as conditions.
let private split (program: Program) (rebuild: Pattern -> Qualifier) (p: Pattern) : Qualifier list =
    let declared = program.FieldsOf p.Record

    let agreed =
        List.zip declared p.Fields
        |> List.filter (fun (_, f) -> f.IsEquals || f.IsUnivalent)

    let binder: Binder =
        p.Binder
        |> Option.defaultValue
            {
                Name = (issuerSet p).Value.Name + "'record"
                Type =
                    if agreed.Length = declared.Length then
                        TRecord p.Record
                    else
                        TPart(p.Record, agreed |> List.map (fun (field, _) -> field.Name))
                Span = p.Span
            }

    let record = at p.Span binder.Type (Local binder.Name)

    let isLate (f: FieldConstraint) : bool =
        List.exists (mentions p) (Walk.fieldExprs f)

    let late, early = List.partition (mentions p) p.Is

    let equal (left: Expr) (right: Expr) : Qualifier =
        Condition(at right.Span TBool (Binary(BinaryOp.Equal, left, right)))

    [
        rebuild
            { p with
                Binder = Some binder
                Fields = p.Fields |> List.map (fun f -> if isLate f then Univalent else f)
                Is = early
            }
        for index, (field, f) in List.indexed agreed do
            for value in Walk.fieldExprs f do
                if isLate f then
                    equal (at p.Span field.Type (Field(record, field.Name, index))) value
        yield! List.map (equal record) late
    ]

let private edit (program: Program) : Editing.Edit =
    let qualifier (q: Qualifier) : Qualifier list =
        match q with
        | FromKnown p when isUsedIn p -> split program FromKnown p
        | FromPublished p when isUsedIn p -> split program FromPublished p
        | FromKnown _
        | FromPublished _
        | Generate _
        | Condition _ -> [ q ]

    let compareMatches (op: BinaryOp) (span: Span) (q: Qualifier) : Expr =
        let matches = SetComprehension(at span TBool (BoolLiteral true), qualifier q)
        at span TBool (Binary(op, at span (TSet TBool) matches, at span (TSet TBool) (SetLiteral [])))

    let expr (e: Expr) : Expr =
        match e.Node with
        | Known p when isUsedIn p -> compareMatches BinaryOp.NotEqual e.Span (FromKnown p)
        | Published p when isUsedIn p -> compareMatches BinaryOp.NotEqual e.Span (FromPublished p)
        | SetComprehension(item, qs) -> at e.Span e.Type (SetComprehension(item, List.collect qualifier qs))
        | MapComprehension(key, item, qs) -> at e.Span e.Type (MapComprehension(key, item, List.collect qualifier qs))
        | _ -> e

    let transition (t: Transition) : Transition list =
        match t.Unless with
        | Some p when isUsedIn p ->
            let absent = compareMatches BinaryOp.Equal p.Span (FromKnown p)

            let conjoin (last: Expr) (first: Expr) : Expr =
                at first.Span TBool (Binary(BinaryOp.And, first, last))

            [
                { t with
                    Unless = None
                    Where = Some(Option.fold conjoin absent t.Where)
                }
            ]
        | _ -> [ t ]

    { Editing.keep with
        Expr = expr
        Transition = transition
    }

let private patternsIn (program: Program) (model: Model) : Pattern list =
    let found = ResizeArray<Pattern>()

    Walk.program
        { Walk.nothing with
            Pattern = found.Add
        }
        program

    Walk.model
        { Walk.nothing with
            Pattern = found.Add
        }
        model

    List.ofSeq found

/// Whether `inProgram` or `inModel` has anything to rewrite in a check of the MODEL.
let isNeeded (program: Program) (model: Model) : bool =
    List.exists isUsedIn (patternsIn program model)

/// The program in which no KNOWN, PUBLISHED or UNLESS has an equality that needs its own issuer set.
let inProgram (program: Program) : Program = Editing.program (edit program) program

/// The same for a MODEL.
let inModel (program: Program) (model: Model) : Model = Editing.model (edit program) model

/// Whether the auditor slot uses the pattern's own issuer set.
let isUsedInAuditors (p: Pattern) : bool =
    List.exists (mentions p) (Walk.auditorExprs p.Auditor)

/// The error for a pattern that uses its issuer set where that cannot be deferred.
let neededEarly (code: string) (p: Pattern) : Diagnostic =
    Diagnostic.error code p.Span $"this pattern needs its issuer set {(issuerSet p).Value.Name} before it is chosen"
    |> Diagnostic.withMend "Bind the set in a trigger, and test it with a separate KNOWN in WHERE."

/// The same for a property that need not be one of the program's.
let inProperty (program: Program) (p: Property) : Property =
    { p with
        Formula = Editing.expr (edit program) p.Formula
    }

/// Errors for the uses that remain: in an auditor slot and, for a temporal property, in an UNTIL.
let problems (isLive: bool) (program: Program) (model: Model) : Diagnostic list =
    let untils =
        [
            for s in List.collect Walk.nodeStatements program.Nodes do
                match s.Node with
                | PublishStatement { Until = Some p } when isLive && isUsedIn p -> p
                | _ -> ()
        ]

    let selectors =
        [
            for s in List.collect Walk.nodeStatements program.Nodes do
                match s.Node with
                | PublishStatement p -> yield! Option.toList p.Until @ Walk.citedPatterns p
                | Retire p -> yield p
                | _ -> ()
        ]

    let hasOwnAuditors (p: Pattern) : bool =
        isUsedInAuditors p
        && not (selectors |> List.exists (fun other -> obj.ReferenceEquals(other, p)))

    untils @ List.filter hasOwnAuditors (patternsIn program model)
    |> List.map (neededEarly "MOM4001")
