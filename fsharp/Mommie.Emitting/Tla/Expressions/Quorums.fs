/// Patterns with AT LEAST and EXACTLY.
module Mommie.Core.Tla.Quorums

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources

type private MExpr = Mommie.Core.Model.Tree.Expr
type private MRecord = Mommie.Core.Model.Tree.Record

/// How a pattern reads the record of one issuer.
type RecordReader =
    {
        Declaration: MRecord
        /// whether the slots read the record, which is then bound before they are checked
        RecordFirst: bool
        IsMultivalent: bool
        /// whether the pattern fixes the whole record
        IsGiven: bool
        /// the records that an issuer, or anyone, shows
        Show: Expr option -> Expr
        ShowAnything: unit -> Expr
        /// the candidate records of an issuer that matches alone
        Tried: Expr -> Expr
        /// the candidate records of an issuer, given the values of some fields and the fields that the match exposes, by index
        Agreeing: (int * Expr) list -> int list -> Expr -> Expr
        /// binds the record: as the pattern gives it, or to one of the candidates
        Take: (unit -> Expr) -> Clause list * Expr
        /// the conditions on a record of any issuer
        Equalities: Expr -> Expr list
        /// the conditions on a record and its issuer
        ByIssuer: Expr -> Expr -> Expr list
        /// the ways in which a match may use an issuer's record
        UsedOne: Expr -> Expr -> Expr
        /// the record of one such use
        RecordOfUse: Expr -> Expr
        /// the statements in a set of such uses, by record type
        StatementsOf: Expr -> (string * Expr) list
    }

/// A pattern that several issuers match. `expr` translates the expressions in it.
[<Sealed>]
type Quorum
    (
        expr: Scope -> MExpr -> Expr,
        s: Scope,
        m: Matching,
        p: Pattern,
        reader: RecordReader,
        binder: Binder option,
        set: MExpr,
        count: MExpr,
        exact: bool
    ) =
    let em = s.Emission
    let members = expr s set
    let size = expr s count
    let weights = Weights.ofPattern p |> Option.map (expr s)
    let fields = List.zip reader.Declaration.Fields p.Fields |> List.indexed

    let positive =
        match count.Node with
        | IntLiteral n when n > 0L -> []
        | _ -> [ Guard(Apply(em.Demand("positive", "IsPositive"), [ size ])) ]

    // A size that reads the record is tested once that is bound.
    let sized (take: Clause list) : Clause list =
        if reader.RecordFirst then
            take @ positive
        else
            positive @ take

    let measure (q: Expr) : Expr =
        match weights with
        | Some w -> Builtins.weight em q w
        | None -> Apply("Cardinality", [ q ])

    let enough (q: Expr) =
        if exact then
            equal (measure q) size
        else
            Infix(">=", measure q, size)

    /// enough, with no member to spare
    let isMinimal (q: Expr) : Expr =
        if weights.IsSome then
            let spare = em.Names.Fresh "spare"
            let without = Infix("\\", q, Set [ Name spare ])
            conj [ enough q; Forall([ bound spare q ], Infix("<", measure without, size)) ]
        else
            equal (measure q) size

    /// one quorum out of the issuers; where nothing shows how many they are, no more than are needed
    let choose (showsSize: bool) (issuers: Expr) =
        let name =
            match binder with
            | Some b -> bindName s b
            | None -> em.Names.Fresh "quorum"

        let subset = em.Names.Fresh "some"

        let asked = (if showsSize then enough else isMinimal) (Name subset)

        name, Bind(name, Filter(bound subset (Prefix("SUBSET", issuers)), asked))

    /// the members that the trigger hears
    let heard () : Expr =
        if s.Heard.IsSome && p.Originals.IsEmpty then
            let name = em.Names.Fresh "by"
            Filter(bound name members, negate (isUnheard s p.Record (Name name)).Value)
        else
            members

    // Where the liars are too few to make the quorum alone, some honest issuer is in it: only what the honest ones say needs listing.
    let everyone =
        match m.Source with
        | Available when em.Plan.Byzantine ->
            match weights with
            | _ when reader.RecordFirst -> principals em
            | Some w -> Apply(em.Demand("decisive by weight", "DecisiveByWeight"), [ heard (); size; w ])
            | None -> Apply(em.Demand("decisive", "Decisive"), [ heard (); size ])
        | _ -> if reader.RecordFirst then principals em else members

    let i = em.Names.Fresh "by"

    /// the records of the issuer `i` that have to be tried
    let tried (agreed: (int * Expr) list) (exposed: int list) : Expr = reader.Agreeing agreed exposed (Name i)

    /// Those among which the record is sought. Until it is bound, an auditor slot that reads it cannot be evaluated.
    let listed (exposed: int list) : Expr =
        let audited =
            Walk.auditorExprs p.Auditor |> List.map Walk.localNames |> Set.unionMany

        if p.Binder |> Option.exists (_.Name >> audited.Contains) then
            reader.ShowAnything()
        else
            tried [] exposed

    let ofUnivalent () : Matched =
        let take, x =
            reader.Take(fun () -> Prefix("UNION", Image(listed (List.map fst fields), [ bound i everyone ])))

        let issuers =
            Filter(bound i members, conj (isIn x (reader.Show(Some(Name i))) :: reader.ByIssuer x (Name i)))

        match binder, m.Track with
        | None, false ->
            {
                Clauses = sized take @ [ Guard(enough issuers) ]
                Record = x
                Uses = []
            }
        | _, track ->
            let q, chosen = choose binder.IsSome issuers

            if track then
                let used = em.Names.Fresh "used"
                let each = Function([ bound i (Name q) ], reader.UsedOne (Name i) x)

                {
                    Clauses =
                        sized take
                        @ [ chosen; Bind(used, Apply(em.Demand("product", "Product"), [ each ])) ]
                    Record = x
                    Uses = reader.StatementsOf(Image(At(Name used, Name i), [ bound i (Name q) ]))
                }
            else
                {
                    Clauses = sized take @ [ chosen ]
                    Record = x
                    Uses = []
                }

    let ofMultivalent () : Matched =
        let recName = em.Names.Fresh "rec"
        let r = Name recName

        let isFree (index: int) f =
            match f with
            | Univalent -> true
            | Equals e ->
                m.LaterFields.Contains index
                || p.Binder |> Option.exists (fun b -> (Walk.localNames e).Contains b.Name)
            | Multivalent
            | MultivalentBind _
            | MultivalentSame _ -> false

        let univalent =
            fields
            |> List.filter (fun (_, (_, f)) ->
                match f with
                | Univalent
                | Equals _ -> true
                | Multivalent
                | MultivalentBind _
                | MultivalentSame _ -> false)

        let free = univalent |> List.filter (fun (index, (_, f)) -> isFree index f)

        let own () =
            Filter(
                bound recName (listed (List.map fst univalent)),
                conj (reader.Equalities r @ reader.ByIssuer r (Name i))
            )
            |> simplerFilter

        let take, part =
            if free.IsEmpty then
                let values =
                    univalent
                    |> List.choose (fun (_, (d: Binder, f)) ->
                        match f with
                        | Equals e -> Some(field d.Name, expr s e)
                        | _ -> None)

                let value =
                    if values.IsEmpty then
                        emptyRecord reader.Declaration.Name
                    else
                        Record values

                match p.Binder with
                | Some b -> [ Define(bindName s b, value) ], Name(bindName s b)
                | None -> [], value
            else
                let partName =
                    match p.Binder with
                    | Some b -> bindName s b
                    | None -> em.Names.Fresh "part"

                let projection =
                    Record(univalent |> List.map (fun (_, (d, _)) -> field d.Name, Field(r, field d.Name)))

                [
                    Bind(
                        partName,
                        Image(projection, [ bound recName (Prefix("UNION", Image(own (), [ bound i everyone ]))) ])
                    )
                ],
                Name partName

        /// the records of the issuer `i` that agree with the part
        let agreeing =
            let same =
                free
                |> List.map (fun (_, (d: Binder, _)) -> equal (Field(r, field d.Name)) (Field(part, field d.Name)))

            let agreed =
                free
                |> List.map (fun (index, (d: Binder, _)) -> index, Field(part, field d.Name))

            let exposed =
                fields |> List.filter (fun (_, (_, f)) -> f.IsMultivalentBind) |> List.map fst

            Filter(bound recName (tried agreed exposed), conj (reader.Equalities r @ same @ reader.ByIssuer r (Name i)))
            |> simplerFilter

        let matches = Infix("#", agreeing, Set [])
        let issuers = Filter(bound i members, matches)

        // With no part to choose, lies would be built even though no honest issuer can complete the quorum.
        let take =
            if free.IsEmpty && Candidates.areBuilt em m p then
                take @ [ Guard(Exists([ bound i everyone ], matches)) ]
            else
                take

        let maps =
            fields
            |> List.choose (fun (_, (d: Binder, f)) ->
                match f with
                | MultivalentBind b -> Some(bindName s b, field d.Name)
                | Equals _
                | Univalent
                | Multivalent
                | MultivalentSame _ -> None)

        if binder.IsNone && maps.IsEmpty && not m.Track then
            {
                Clauses = sized take @ [ Guard(enough issuers) ]
                Record = part
                Uses = []
            }
        else
            let q, chosen = choose (binder.IsSome || not maps.IsEmpty) issuers

            let product each =
                Apply(em.Demand("product", "Product"), [ Function([ bound i (Name q) ], each) ])

            if m.Track then
                let used = em.Names.Fresh "used"
                let stm = em.Names.Fresh "stm"

                let each =
                    Prefix("UNION", Image(reader.UsedOne (Name i) r, [ bound recName agreeing ]))

                ignore stm

                {
                    Clauses =
                        sized take
                        @ [ chosen; Bind(used, product each) ]
                        @ (maps
                           |> List.map (fun (name, f) ->
                               Define(
                                   name,
                                   Function([ bound i (Name q) ], Field(reader.RecordOfUse(At(Name used, Name i)), f))
                               )))
                    Record = part
                    Uses = reader.StatementsOf(Image(At(Name used, Name i), [ bound i (Name q) ]))
                }
            else
                let clauses =
                    match maps with
                    | [] -> []
                    | [ name, f ] -> [ Bind(name, product (Image(Field(r, f), [ bound recName agreeing ]))) ]
                    | many ->
                        let records = em.Names.Fresh "said"
                        let projection = Record(many |> List.map (fun (_, f) -> f, Field(r, f)))

                        Bind(records, product (Image(projection, [ bound recName agreeing ])))
                        :: (many
                            |> List.map (fun (name, f) ->
                                Define(name, Function([ bound i (Name q) ], Field(At(Name records, Name i), f)))))

                {
                    Clauses = sized take @ [ chosen ] @ clauses
                    Record = part
                    Uses = []
                }

    member _.Match() : Matched =
        if reader.IsMultivalent then
            ofMultivalent ()
        else
            ofUnivalent ()
