/// Checks that the statements which a node holds satisfy a WHEN, with the names that the firing has bound.
module internal Mommie.Core.CSharp.Triggers

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Patterns
open Mommie.Core.CSharp.Expressions

/// The lambda from a record to what a pattern over several types sees of it.
let projection (cx: Context) (view: Record, original: Original) : CsExpr =
    let whole = cx.Fresh("whole", 0)
    let env = environment cx "" "this" |> bind original.Viewed (Value(Word whole))
    let record = Build.make (TRecord original.Viewed) (Local original.Viewed)
    Lambda([ whole ], translate env (TRecord view.Name) (Views.seen view original record))

/// The pattern that asks for the bound record, or for the fields of the bound part.
let private ofBoundRecord (cx: Context) (p: Pattern) (b: Binder) : Pattern =
    let field (names: string list) (f: Binder) : FieldConstraint =
        match List.tryFindIndex ((=) f.Name) names with
        | Some index -> Equals(Build.make f.Type (Field(Build.local b, f.Name, index)))
        | None -> Multivalent

    let fields, whole =
        match b.Type with
        | TPart(_, names) -> List.map (field names) (cx.Record p.Record).Fields, []
        | _ -> List.map (fun _ -> Univalent) p.Fields, [ Build.local b ]

    { p with
        Issuer = AnyIssuer
        Verifier = AnyVerifier
        Auditor = NoAuditor
        Binder = None
        Fields = fields
        Is = whole
        Where = []
    }

/// The maps that the pattern binds, each with its field.
let private mapsOf (cx: Context) (p: Pattern) : (Binder * Binder) list =
    [
        for field, c in List.zip (cx.Record p.Record).Fields p.Fields do
            match c with
            | MultivalentBind map -> field, map
            | Equals _
            | Univalent
            | Multivalent
            | MultivalentSame _ -> ()
    ]

/// The sets that the bindings give for the members of a quorum: its issuer set, and the domain of each map. They must be equal.
let namedIssuers (cx: Context) (p: Pattern) : CsExpr list =
    [
        match p.Issuer with
        | AtLeast(Some b, _, _)
        | ExactlyMany(b, _, _) -> Word(cx.Local b.Name)
        | AtLeast(None, _, _)
        | AnyIssuer
        | ThePrincipal _
        | OneOf _
        | AllOf _ -> ()

        for _, map in mapsOf cx p do
            Member(Word(cx.Local map.Name), "Domain")
    ]

/// The lambda on one statement: it agrees with the bindings, and satisfies the pattern.
let private condition (env: Env) (p: Pattern) (bound: Pattern option) : CsExpr =
    let cx = env.Context
    let name = cx.Fresh("said", env.Depth)
    let said = Word name
    let issuer = Member(said, "Issuer")

    let tests (pattern: Pattern) : CsExpr list =
        conditions env said pattern |> List.map snd

    // The issuer set is an ordinary name here, so the pattern's fields may read it.
    let slot, ofIssuer =
        match p.Issuer with
        | OneOf(b, _) -> p.Issuer, [ Infix("==", issuer, Word(cx.Local b.Name)) ]
        | AtLeast(Some b, set, _)
        | ExactlyMany(b, set, _) -> AllOf set, [ call (Word(cx.Local b.Name)) "Contains" [ issuer ] ]
        | AtLeast(None, _, _)
        | AnyIssuer
        | ThePrincipal _
        | AllOf _ -> p.Issuer, []

    let ofMaps =
        [
            for field, map in mapsOf cx p do
                let values = Word(cx.Local map.Name)
                call values "ContainsKey" [ issuer ]

                Infix(
                    "==",
                    CsExpr.Index(values, issuer),
                    Member(Member(said, "Record"), cx.FieldName(p.Record, field.Name))
                )
        ]

    // The first test of a pattern is that of its verifier slot.
    let ofRecord = Option.toList bound |> List.collect (tests >> List.tail)
    Lambda([ name ], conjunction (ofIssuer @ ofRecord @ ofMaps @ tests { p with Issuer = slot }))

/// The call that checks the pattern. `text` is its clause as the program writes it.
let require (env: Env) (p: Pattern) (text: string) : CsExpr =
    let cx = env.Context
    let bound = p.Binder |> Option.map (ofBoundRecord cx p)

    let seeing (check: CsExpr) (original: Original) : CsExpr =
        Invoke(
            Member(check, "Seeing"),
            [ cx.Type(TRecord original.Viewed) ],
            [ projection cx (cx.Record p.Record, original) ]
        )

    // A generated node has a table for the view itself.
    let check =
        (if cx.Runs then [] else p.Originals)
        |> List.fold seeing (Statements.patternCheck env (defaultArg bound p))

    let quorum (size: Expr) : CsExpr list =
        [
            snd (partOf env p)
            Lambda([], translate env TInt size)
            namedIssuers cx p |> List.tryHead |> Option.defaultValue (Word "null")
            weightsOf env p |> Option.defaultValue (Word "null")
        ]

    let keepsRetired =
        not cx.Runs
        && Set.contains p.Record (Mommie.Core.Semantics.Growth.Retirement.negated (cx.Program.FindNode env.Role))

    let check, more =
        match p.Issuer with
        | AtLeast(_, _, (Threshold.Members size | Threshold.Weight(size, _)))
        | ExactlyMany(_, _, size) ->
            (if keepsRetired then
                 call check "CountingRetired" []
             else
                 check),
            quorum size
        | AnyIssuer
        | ThePrincipal _
        | OneOf _
        | AllOf _ -> check, []

    call check "Require" (Word(Names.quote text) :: condition env p bound :: more)
