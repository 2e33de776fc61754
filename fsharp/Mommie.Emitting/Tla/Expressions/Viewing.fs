/// The statements that a pattern reads, whether it has one type or several. For `(A | B)` the records are the images of those of A and B.
module internal Mommie.Core.Tla.Viewing

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources

type private MExpr = Mommie.Core.Model.Tree.Expr

/// The statements of a pattern's types. `expr` translates expressions. `shown` gives the records of a type that a source shows, for an
/// issuer or anyone; `uses` the statements of a type that a match of an issuer and a record may use.
[<Sealed>]
type Types
    (
        expr: Scope -> MExpr -> Expr,
        s: Scope,
        m: Matching,
        p: Pattern,
        shown: Source -> string -> Expr option -> Expr,
        uses: string -> Expr -> Expr -> Expr
    ) =
    let em = s.Emission
    let view = em.Program.FindRecord p.Record

    let kind: string =
        view.Fields |> List.tryLast |> Option.fold (fun _ f -> field f.Name) ""

    let originals: (Original * Matching) list =
        [
            for i, original in List.indexed p.Originals do
                let source, track = List.tryItem i m.Ways |> Option.defaultValue (m.Source, m.Track)
                original, { plainly source with Track = track }
        ]

    let shared (original: Original) (record: Expr) : Expr list =
        original.ViewedAt
        |> List.mapi (fun i _ -> Field(record, field view.Fields[i].Name))

    let seen (original: Original) (record: Expr) : Expr =
        makeRecord em.Program p.Record (shared original record @ [ expr s original.ViewedKind ])

    let isOf (original: Original) (x: Expr) : Expr =
        equal (Field(x, kind)) (expr s original.ViewedKind)

    let images (records: Original -> Matching -> Expr) : Expr =
        originals
        |> List.map (fun (original, way) ->
            let name = em.Names.Fresh "rec"
            Image(seen original (Name name), [ bound name (records original way) ]))
        |> List.reduce union

    /// The records of one type that have to be tried. Lies are built for the equalities that can be evaluated without the view.
    let tried (agreed: Map<int, Expr>) (issuer: Expr) (original: Original) (way: Matching) : Expr =
        let isEarly (index: int) (e: MExpr) : bool =
            not (m.LaterFields.Contains index)
            && p.Binder |> Option.forall (fun b -> not ((Walk.localNames e).Contains b.Name))

        let wanted (at: int) : FieldConstraint =
            match List.tryFindIndex ((=) at) original.ViewedAt with
            | Some i when p.Fields[i].IsEquals && List.forall (isEarly i) (Walk.fieldExprs p.Fields[i]) -> p.Fields[i]
            | _ -> Univalent

        let alone: Pattern =
            { p with
                Issuer = AnyIssuer
                Auditor = NoAuditor
                Record = original.Viewed
                Originals = []
                Binder = None
                Fields = List.init original.ViewedWidth wanted
                Is = []
                Where = []
            }

        let request: Candidates.Request =
            {
                Agreed = Map [ for KeyValue(i, value) in agreed -> original.ViewedAt[i], value ]
                Exposed = Set.ofList original.ViewedAt
            }

        Candidates.candidates expr s way alone request issuer (shown way.Source original.Viewed (Some issuer))

    /// The uses of a view's record, as pairs of it and a set: of one statement, or none if its type is not tracked.
    let pairs (issuer: Expr) (x: Expr) (original: Original, way: Matching) : Expr =
        let own =
            if way.Track then
                let name, stm = em.Names.Fresh "rec", em.Names.Fresh "stm"
                let records = tried (Map(List.indexed (shared original x))) issuer original way
                let agreeing = Filter(bound name records, equal (seen original (Name name)) x)
                let each = em.Names.Fresh "rec"

                let statements =
                    Prefix("UNION", Image(uses original.Viewed issuer (Name each), [ bound each agreeing ]))

                Image(Tuple [ x; Set [ Name stm ] ], [ bound stm statements ])
            else
                Set [ Tuple [ x; Set [] ] ]

        If(isOf original x, own, Set [])

    /// The records that `show` gives for each source and type, as the pattern sees them.
    member _.Seen(show: Source -> string -> Expr) : Expr =
        if originals.IsEmpty then
            show m.Source p.Record
        else
            images (fun original way -> show way.Source original.Viewed)

    /// The records of an issuer that have to be tried.
    member _.Tried(request: Candidates.Request, issuer: Expr) : Expr =
        if originals.IsEmpty then
            Candidates.candidates expr s m p request issuer (shown m.Source p.Record (Some issuer))
        else
            images (tried request.Agreed issuer)

    /// The ways to use an issuer's record. For one type, each is a statement.
    member _.Uses(issuer: Expr, x: Expr) : Expr =
        if originals.IsEmpty then
            uses p.Record issuer x
        else
            originals |> List.map (pairs issuer x) |> List.reduce union

    /// The record of one of `Uses`.
    member _.RecordOf(used: Expr) : Expr =
        if originals.IsEmpty then
            Field(used, "rec")
        else
            At(used, Int 1L)

    /// The statements in a set of `Uses`, by tracked record type.
    member this.StatementsOf(used: Expr) : (string * Expr) list =
        [
            if originals.IsEmpty then
                p.Record, used

            for original, way in originals do
                if way.Track then
                    let one, pair = em.Names.Fresh "one", em.Names.Fresh "pair"
                    let own = Filter(bound one used, isOf original (this.RecordOf(Name one)))
                    original.Viewed, Prefix("UNION", Image(At(Name pair, Int 2L), [ bound pair own ]))
        ]
