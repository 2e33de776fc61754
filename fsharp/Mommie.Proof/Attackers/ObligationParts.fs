/// The pieces that obligations are put together from.
module Mommie.Proof.ObligationParts

open Mommie.Core.Model.Types
open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.Obligation

/// Nothing.
let noPart: Part =
    {
        Functions = []
        Guards = []
        Assertions = []
        Causes = []
    }

/// Parts one after the other.
let join (parts: Part list) : Part =
    {
        Functions = parts |> List.collect _.Functions
        Guards = parts |> List.collect _.Guards
        Assertions = parts |> List.collect _.Assertions
        Causes = parts |> List.collect _.Causes
    }

/// One guarded assertion.
let under (g: Guard) (f: Formula) : Part =
    { noPart with
        Guards = [ g ]
        Assertions = [ g.Symbol, f ]
    }

/// A constant.
let constant symbol sort : Part =
    { noPart with
        Functions =
            [
                {
                    Symbol = symbol
                    Arguments = []
                    Result = sort
                }
            ]
    }

/// The negated claim.
let negated (f: Formula) : Part =
    under
        {
            Symbol = "negated-claim"
            Kind = Negation
            Text = "the negated claim"
            Place = None
        }
        f

/// The guard that says which lines match.
let applies = fact "applies" "the lines are the first of their sections to match"

/// The payload of the claim: what the receiver takes the issuer to have published.
let claimed: Payload =
    {
        Issuer = issuerSymbol
        Verifiers = "V"
        Auditors = "A"
        Type = "t"
        Content = "content"
    }

/// Who issues at a site, of which type, and what the slots' symbols are known to be.
let sitePart (ctx: Context) (site: Site) : Part =
    let guard =
        fact
            "site"
            (site.Record
             + " is published by members of "
             + setName ctx.Program site.Role
             + " (transition "
             + site.Transition
             + ")")

    let slot (s: SlotSymbol) =
        let declared: Function =
            {
                Symbol = s.Symbol
                Arguments = (if s.IsPredicate then [ Principal ] else [])
                Result = (if s.IsPredicate then "Bool" else Principal)
            }

        let known =
            match s.Role with
            | None when s.IsOfRoles && admitsPrincipals ctx ->
                if s.IsPredicate then
                    ForAll([ "p", Principal ], Implies(Atom(s.Symbol, [ "p" ]), isMember ctx "p"))
                else
                    isMember ctx s.Symbol
            | None -> True
            | Some r when s.IsPredicate ->
                ForAll([ "p", Principal ], Implies(Atom(s.Symbol, [ "p" ]), Atom(roleSymbol r, [ "p" ])))
            | Some r -> Atom(roleSymbol r, [ s.Symbol ])

        { noPart with
            Functions = [ declared ]
            Assertions = (if known = True then [] else [ guard.Symbol, known ])
        }

    join
        [
            constant claimed.Issuer Principal
            constant claimed.Verifiers Group
            constant claimed.Auditors Group
            constant claimed.Type RecordType
            constant claimed.Content Content
            under
                guard
                (conj
                    [
                        Atom(roleSymbol site.Role, [ claimed.Issuer ])
                        Same(claimed.Type, typeSymbol site.Record)
                    ])
            join (site.Symbols |> List.map slot)
        ]

/// Of whom a condition can be true that only an evaluation decides: of the named ones, where all members of the role are named.
let private decided (ctx: Context) (role: string) (p: Term) (e: Mommie.Core.Model.Tree.Expr) : Formula option =
    let worth = ctx.Deployment.Evaluator.Worth ctx.Closed

    match worth None e with
    | Worth.Truth b -> Some(if b then True else False)
    | _ when not (Set.contains role ctx.Closed) -> None
    | _ ->
        let members = Assumptions.named ctx.Program ctx.Deployment.Atoms role
        let answers = members |> List.map (fun a -> a, worth (Some a.Name) e)

        if
            answers
            |> List.forall (fun (_, w) ->
                match w with
                | Worth.Truth _ -> true
                | _ -> false)
        then
            answers
            |> List.filter (fun (_, w) -> w = Worth.Truth true)
            |> List.map (fun (a, _) -> Same(p, atomSymbol a.Name))
            |> disj
            |> Some
        else
            None

/// That a principal can be the issuer of a site, as far as ME and constants tell.
let mayIssue (ctx: Context) (site: Site) (p: Term) : Formula =
    site.Conditions
    |> List.map (Conditions.ofMe ctx.Program (decided ctx site.Role p) p)
    |> conj

/// Who an honest issuer of a site can only be.
let issuerPart (ctx: Context) (site: Site) : Part =
    match mayIssue ctx site claimed.Issuer with
    | True -> noPart
    | f ->
        under
            (fact
                "site-issuer"
                ("the transition "
                 + site.Transition
                 + " publishes "
                 + site.Record
                 + " only if its conditions on ME allow it"))
            f

/// The duty that limits of whom a statement is believed.
let intake (record: string) : Guard =
    assumption
        "intake"
        ("a node believes "
         + record
         + " of an issuer only if one PUBLISH can have both that issuer and this node among its verifiers or auditors (INTAKE)")

/// Of whom a statement of a site's record can be believed at all: of those who can be the issuer of some PUBLISH of it in the
/// same NODE. That is more than INTAKE leaves, so that a node is safe, too, that looks at the issuer and at the receiver apart.
let intakePart (ctx: Context) (site: Site) : Part =
    let sites =
        Sites.ofProgram ctx.Program
        |> List.filter (fun s -> s.Record = site.Record && s.Role = site.Role)

    match sites |> List.map (fun s -> mayIssue ctx s claimed.Issuer) |> disj with
    | True -> noPart
    | f -> under (intake site.Record) f

/// Who the issuer of a statement can be, as an obligation may rely on it: who keeps promises has published; of whom others are
/// made to believe something is limited by INTAKE; who holds keys is limited by neither.
let issuersFor (ctx: Context) (site: Site) (code: Code) : Part =
    match code with
    | Code.Keys
    | Code.Clock -> noPart
    | Code.Cover
    | Code.Verify
    | Code.Cite
    | Code.Handshake
    | Code.Live -> issuerPart ctx site
    | Code.Bind
    | Code.Authentic
    | Code.AuditSound
    | Code.AuditTransfer
    | Code.Reference
    | Code.Merge
    | Code.Trust -> intakePart ctx site

/// Whether somebody TRUSTED may be in a slot: by a constant, a variable, a parameter, an input or a field whose type is
/// PRINCIPAL, or by ANYONE. Role sets and their members admit none.
let admitsTrusted (ctx: Context) (site: Site) (slot: SetShape) : bool =
    let isTrusted name =
        ctx.Deployment.Atoms |> List.exists (fun a -> a.Name = name && a.Role.IsNone)

    let ofSymbol (symbol: string) =
        match site.Symbols @ site.UntilSymbols |> List.tryFind (fun s -> s.Symbol = symbol) with
        | Some s -> s.Role.IsNone && not s.IsOfRoles
        | None ->
            ctx.Program.Constants
            |> List.filter (fun c -> constantSymbol c.Name = symbol)
            |> List.exists (fun c ->
                match c.Type, ctx.Deployment.Bindings |> List.tryFind (fun b -> b.Constant = c.Name) with
                | (TRole _ | TSet(TRole _)), _ -> false
                | _, Some { Value = OnePrincipal p } -> isTrusted p
                | _, Some { Value = Principals ps } -> List.exists isTrusted ps
                | _ -> true)

    let rec admits (s: SetShape) =
        match s with
        | EveryPrincipal -> true
        | NoPrincipal
        | RoleMembers _ -> false
        | Single t -> t <> issuerSymbol && ofSymbol t
        | Unknown p -> ofSymbol p
        | UnionOf(a, b)
        | IntersectionOf(a, b) -> admits a || admits b
        | DifferenceOf(a, _) -> admits a

    admitsPrincipals ctx && admits slot

/// That a principal may be in a slot.
let private inSlot (ctx: Context) (site: Site) (slot: SetShape) (p: Term) =
    conj
        [
            memberOf slot p
            (if admitsTrusted ctx site slot then True else isMember ctx p)
            neg (Same(p, claimed.Issuer))
        ]

let private isSoleVerifier (site: Site) (p: Term) : Formula =
    conj
        [
            Same(p, claimed.Issuer)
            ForAll([ "p", Principal ], Implies(memberOf site.Verifiers "p", Same("p", claimed.Issuer)))
        ]

/// A principal that a site can send to; the issuer, if the site is self-verified.
let verifierPart (ctx: Context) (site: Site) (v: Term) : Part =
    join
        [
            constant v Principal
            if site.IsSelfVerified then
                under (fact "verifiers" "the issuer is the only verifier") (isSoleVerifier site v)
            else
                under
                    (fact "verifiers" "only intended verifiers of the site are sent to, and accept")
                    (inSlot ctx site site.Verifiers v)
        ]

/// For whom the token was made that an auditor is shown.
let shownPart (site: Site) (w: Term) : Part =
    if site.IsSelfVerified then
        under (fact "given.shown" "the issuer is the only verifier") (isSoleVerifier site w)
    else
        under
            (fact "given.shown" "the evidence was made for an intended verifier other than the issuer")
            (conj [ memberOf site.Verifiers w; neg (Same(w, claimed.Issuer)) ])

/// That a principal is an intended verifier of a site, other than the issuer.
let isVerifier (ctx: Context) (site: Site) (v: Term) : Formula = inSlot ctx site site.Verifiers v

/// That a principal is one that a site makes an auditor, other than the issuer.
let isAuditor (ctx: Context) (site: Site) (a: Term) : Formula = inSlot ctx site site.Auditors a

/// Whether an honest issuer can name a TRUSTED party as a verifier or auditor. A party that is named checks the citations
/// of the statement. One that only attests it skips them.
let private mayNameParty (ctx: Context) (site: Site) : bool =
    let rec admits (slot: SetShape) : bool =
        match slot with
        | UnionOf(a, b) -> admits a || admits b
        | IntersectionOf(a, b) -> admits a && admits b
        | DifferenceOf(a, _) -> admits a
        | _ -> admitsTrusted ctx site slot

    admits site.Verifiers
    || (not site.Auditors.IsEveryPrincipal && admits site.Auditors)

/// That evidence has to be able to reach an auditor of a site.
///
/// A TRUSTED party runs no program. It waits for no evidence of a statement for ANYONE, whether it attests that statement or
/// gets it as a citation. But INTAKE lets a Byzantine issuer name the party in place of ANYONE. If an honest node then cites
/// that statement to the party, its own statement waits for the evidence too.
let needsEvidence (ctx: Context) (site: Site) (a: Term) : Formula =
    let mayLie =
        lyingRoles ctx
        |> List.exists (fun role -> root ctx.Program role = root ctx.Program site.Role)

    let mayBlockCiter () : bool =
        mayLie && List.exists (mayNameParty ctx) (citing ctx.Program site.Record)

    if site.Auditors.IsEveryPrincipal && admitsPrincipals ctx && not (mayBlockCiter ()) then
        isMember ctx a
    else
        True

/// A principal that a site makes an auditor, other than the issuer.
let auditorPart (ctx: Context) (site: Site) (a: Term) : Part =
    if a = Outsider then
        under
            (fact "auditors" "ANYONE is an auditor: somebody of no role, too, whom the deployment does not know")
            (neg (Same(Outsider, claimed.Issuer)))
    else
        join
            [
                constant a Principal
                under (fact "auditors" "only auditors of the site are shown evidence") (isAuditor ctx site a)
            ]

/// The auditors of a site of whom is asked whether evidence convinces them, each by its term: any of those that the site can
/// name, and for ANYONE an outsider besides.
let auditorsOf (site: Site) : Term list =
    let rec anyone (s: SetShape) =
        match s with
        | EveryPrincipal -> true
        | UnionOf(a, b) -> anyone a || anyone b
        | IntersectionOf(a, b) -> anyone a && anyone b
        | DifferenceOf(a, _) -> anyone a
        | NoPrincipal
        | RoleMembers _
        | Single _
        | Unknown _ -> false

    if isEmpty site.Auditors then []
    elif anyone site.Auditors then [ "a"; Outsider ]
    else [ "a" ]

/// That a principal is honest.
let honestPart (p: Term) : Part =
    under (fact ("honest." + p) (p + " is honest")) (neg (corrupt p))

/// A fact of the obligation.
let given name text (f: Formula) : Part = under (fact ("given." + name) text) f
