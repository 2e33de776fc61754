/// Patterns as clauses.
module Mommie.Core.Tla.Patterns

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Evaluated
open Mommie.Core.Tla.Quorums

type private MExpr = Mommie.Core.Model.Tree.Expr

/// Whether an expression mentions ISSUER.
let private mentionsIssuer (e: MExpr) =
    Walk.exists (fun e -> e.Node = Issuer) e

/// Whether an expression of the pattern reads the statement that is being matched.
let private isPerStatement (p: Pattern) (e: MExpr) : bool =
    let names = Walk.localNames e

    mentionsIssuer e
    || patternBinders p |> List.exists (fun b -> names.Contains b.Name)

// What is asked that depends on no record and no issuer: the program evaluates it whether or not there is a record.
let private asked (m: Matching) (p: Pattern) : MExpr list =
    let ofOwn = isPerStatement p
    let slots = Walk.issuerExprs p.Issuer

    // A quorum's slots are evaluated together.
    let together =
        match p.Issuer with
        | AtLeast _
        | ExactlyMany _ -> slots @ Walk.auditorExprs p.Auditor
        | AnyIssuer
        | ThePrincipal _
        | OneOf _
        | AllOf _ -> slots

    (if List.exists ofOwn together then [] else slots)
    @ Walk.verifierExprs p.Verifier
    @ (Walk.auditorExprs p.Auditor
       @ (p.Fields
          |> List.indexed
          |> List.choose (fun (i, f) ->
              match f with
              | Equals e when not (m.LaterFields.Contains i) -> Some e
              | Equals _
              | Univalent
              | Multivalent
              | MultivalentBind _
              | MultivalentSame _ -> None))
       @ (p.Is
          |> List.indexed
          |> List.choose (fun (i, e) -> if m.LaterWhole.Contains i then None else Some e))
       |> List.filter (ofOwn >> not))

let private readerOf (expr: Scope -> MExpr -> Expr) (s: Scope) (m: Matching) (p: Pattern) : RecordReader =
    let em = s.Emission
    let record = em.Program.FindRecord p.Record
    let fields = List.zip record.Fields p.Fields |> List.indexed

    let auditors =
        match p.Auditor with
        | NoAuditor -> None
        | UniversallyAuditable -> Some(Set [ Name "ANYONE" ])
        | AllAuditors e ->
            match expr s e with
            | Set [] -> None
            | set -> Some set

    let verifier =
        p.Verifier, Walk.verifierExprs p.Verifier |> List.tryHead |> Option.map (expr s)

    let uses (record: string) (issuer: Expr) (x: Expr) : Expr =
        let slot = if p.Verifier = VerifierMe then Bool true else Bool false

        Apply(
            em.Demand("uses " + record, "Uses" + record),
            [ s.Self; issuer; slot; auditors |> Option.defaultValue (Set []); x ]
        )

    let types =
        Viewing.Types(expr, s, m, p, (fun source record -> shown s source record verifier auditors), uses)

    let show issuer =
        types.Seen(fun source record -> shown s source record verifier auditors issuer)

    let agreeing (agreed: (int * Expr) list) (exposed: int list) (issuer: Expr) : Expr =
        let request: Candidates.Request =
            {
                Agreed = Map.ofList agreed
                Exposed = Set.ofList exposed
            }

        types.Tried(request, issuer)

    let binderName = p.Binder |> Option.map _.Name

    let mentionsOwn (e: MExpr) =
        match binderName with
        | Some n -> (Walk.localNames e).Contains n
        | None -> false

    /// The slots speak of the record itself: it is taken from everything that anyone shows, then the slots are checked.
    let recordFirst =
        List.exists mentionsOwn (Walk.issuerExprs p.Issuer @ Walk.auditorExprs p.Auditor)

    let showAnything () =
        types.Seen(fun source record -> shown s source record verifier (if recordFirst then None else auditors) None)

    /// The records of one issuer that have to be tried, where it matches alone.
    let tried (issuer: Expr) : Expr =
        let exposed =
            fields
            |> List.filter (fun (i, (_, f)) -> p.Binder.IsSome || f.IsMultivalentBind || m.LaterFields.Contains i)

        agreeing [] (List.map fst exposed) issuer

    let later i = m.LaterFields.Contains i

    let multivalent = fields |> List.exists (fun (_, (_, f)) -> f.MayDiffer)

    let required: ((Expr -> Expr) * MExpr) list =
        [
            for i, (d, f) in fields do
                match f with
                | Equals e when not (later i) -> (fun x -> Field(x, field d.Name)), e
                | _ -> ()
            for i, e in List.indexed p.Is do
                if not (m.LaterWhole.Contains i) then
                    id, e
        ]

    /// Some required value may be evaluated only for a statement that exists and has the other values.
    let failsPerStatement =
        required
        |> List.exists (fun (_, e) -> isPerStatement p e && mayFail em.Program e)

    let withRecord x (issuer: Expr option) =
        { s with
            Issuer = issuer
            Locals =
                match binderName with
                | Some n -> Map.add n x s.Locals
                | None -> s.Locals
        }

    /// What the pattern asks of the record x of any issuer.
    let equalities (x: Expr) : Expr list =
        required
        |> List.sortBy (fun (_, e) -> failsPerStatement && isPerStatement p e)
        |> List.map (fun (part, e) -> equal (part x) (expr (withRecord x s.Issuer) e))

    /// What it asks of the record x of this issuer.
    let byIssuer x issuer =
        (fields
         |> List.choose (fun (_, (d: Binder, f)) ->
             match f with
             | MultivalentSame e ->
                 let map = expr s e

                 Some(
                     conj
                         [
                             isIn issuer (Prefix("DOMAIN", map))
                             equal (Field(x, field d.Name)) (At(map, issuer))
                         ]
                 )
             | Equals _
             | Univalent
             | Multivalent
             | MultivalentBind _ -> None))
        @ (p.Where |> List.map (expr (withRecord x (Some issuer))))

    /// The whole record, where the pattern gives it.
    let given =
        let whole =
            p.Is
            |> List.indexed
            |> List.filter (fun (i, e) -> not (m.LaterWhole.Contains i) && not (mentionsOwn e))

        match whole with
        | _ when failsPerStatement -> None
        | (_, e) :: _ -> Some(expr s e)
        | [] ->
            let values =
                fields
                |> List.choose (fun (i, (_, f)) ->
                    match f with
                    | Equals e when not (later i) && not (mentionsOwn e) -> Some(expr s e)
                    | _ -> None)

            if values.Length = fields.Length then
                Some(makeRecord em.Program p.Record values)
            else
                None

    let name () =
        match p.Binder with
        | Some b -> bindName s b
        | None -> em.Names.Fresh "rec"

    let guards = List.map Guard

    /// The record as a name: given by the pattern, or one of `candidates`.
    let takeRecord (candidates: unit -> Expr) =
        // With equalities on fields as well as on the whole, what the whole does not say is still to be checked.
        let rest (x: Expr) (whole: Expr) : Clause list =
            if p.Is.IsEmpty then
                []
            else
                equalities x |> List.filter (fun c -> c <> equal x whole) |> guards

        match given with
        | Some e when p.Binder.IsNone && isAtomic e -> rest e e, e
        | Some e ->
            let n = name ()
            let x = Name n
            Define(n, e) :: rest x e, x
        | None ->
            let n = name ()
            let x = Name n
            [ Bind(n, candidates ()) ] @ guards (equalities x), x

    {
        Declaration = record
        RecordFirst = recordFirst
        IsMultivalent = multivalent
        IsGiven = given.IsSome
        Show = show
        ShowAnything = showAnything
        Tried = tried
        Agreeing = agreeing
        Take = takeRecord
        Equalities = equalities
        ByIssuer = byIssuer
        UsedOne = fun issuer x -> types.Uses(issuer, x)
        RecordOfUse = types.RecordOf
        StatementsOf = types.StatementsOf
    }

let private clausesOf (expr: Scope -> MExpr -> Expr) (s: Scope) (m: Matching) (p: Pattern) : Matched =
    let em = s.Emission
    let reader = readerOf expr s m p
    let guards = List.map Guard

    let single (issuer: Expr) : Clause list * Expr =
        if reader.RecordFirst || reader.IsGiven then
            let take, x = reader.Take reader.ShowAnything

            take
            @ [ Guard(isIn x (reader.Show(Some issuer))) ]
            @ guards (reader.ByIssuer x issuer),
            x
        else
            let take, x = reader.Take(fun () -> reader.Tried issuer)
            take @ guards (reader.ByIssuer x issuer), x

    let withUses issuer (clauses, x) =
        if m.Track then
            let stm = em.Names.Fresh "used"

            {
                Clauses = clauses @ [ Bind(stm, reader.UsedOne issuer x) ]
                Record = x
                Uses = reader.StatementsOf(Set [ Name stm ])
            }
        else
            {
                Clauses = clauses
                Record = x
                Uses = []
            }

    match p.Issuer with
    | ThePrincipal e ->
        let i = expr s e
        withUses i (single i)
    | OneOf(b, set) when not reader.RecordFirst ->
        let i = bindName s b
        let matched = withUses (Name i) (single (Name i))

        { matched with
            Clauses = Bind(i, expr s set) :: matched.Clauses
        }
    | OneOf(b, set) ->
        // The set needs the record, whose fields may need the issuer.
        let i = bindName s b
        let clauses, x = single (Name i)
        withUses (Name i) (Bind(i, principals em) :: clauses @ [ Guard(isIn (Name i) (expr s set)) ], x)
    | AllOf set ->
        // Only CITING says ALL; as a condition it would mean each of them.
        let i = em.Names.Fresh "by"
        let take, x = reader.Take reader.ShowAnything

        {
            Clauses =
                take
                @ [
                    Guard(
                        Forall(
                            [ bound i (expr s set) ],
                            conj (isIn x (reader.Show(Some(Name i))) :: reader.ByIssuer x (Name i))
                        )
                    )
                ]
            Record = x
            Uses = []
        }
    | AnyIssuer when not m.Track && not (List.exists mentionsIssuer p.Where) ->
        let ofAnyone () =
            if Candidates.areBuilt em m p then
                let i = em.Names.Fresh "by"
                Prefix("UNION", Image(reader.Tried(Name i), [ bound i (principals em) ]))
            else
                reader.ShowAnything()

        let take, x = reader.Take ofAnyone

        let checks =
            (if reader.IsGiven || reader.RecordFirst then
                 [ isIn x (reader.Show None) ]
             else
                 [])
            @ reader.ByIssuer x (Name "nobody")

        {
            Clauses = take @ guards checks
            Record = x
            Uses = []
        }
    | AnyIssuer ->
        let i = em.Names.Fresh "by"
        let matched = withUses (Name i) (single (Name i))

        { matched with
            Clauses = Bind(i, principals em) :: matched.Clauses
        }
    | AtLeast(binder, set, (Threshold.Members count | Threshold.Weight(count, _))) ->
        Quorum(expr, s, m, p, reader, binder, set, count, exact = false).Match()
    | ExactlyMany(binder, set, count) -> Quorum(expr, s, m, p, reader, Some binder, set, count, exact = true).Match()

/// A pattern: clauses that hold exactly when it matches and bind what it binds. `expr` translates the expressions in it. What it asks of no record in particular is
/// evaluated even where there is none, as the program does.
let matchPattern (expr: Scope -> MExpr -> Expr) (s: Scope) (m: Matching) (p: Pattern) : Matched =
    let matched = clausesOf expr s m p
    let following = existsClauses matched.Clauses

    let values =
        asked m p
        |> List.filter (mayFail s.Emission.Program)
        |> List.map (expr s)
        |> List.distinct

    // What another one contains is evaluated with it.
    let strict =
        values
        |> List.filter (fun v ->
            not (List.exists (fun w -> w <> v && isEvaluated s.Emission.Program [] v false w) values))
        |> List.choose (fun v -> evaluating s.Emission.Program [] v false following)

    // A lie has any auditors, so nothing in its match makes TLC evaluate a slot that depends on it.
    let auditors: Expr list =
        Walk.auditorExprs p.Auditor
        |> List.filter (fun e -> isPerStatement p e && mayFail s.Emission.Program e)
        |> List.map (expr s >> fun v -> equal v v)

    { matched with
        Clauses = List.map Guard strict @ matched.Clauses @ List.map Guard auditors
    }
