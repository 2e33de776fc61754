/// Evidence for an auditor that a Byzantine issuer names, although no PUBLISH does. An auditor accepts a statement only with
/// the evidence for all the others, and INTAKE tests only the receiver itself. So a correct node that cites such a statement
/// could block its own carrier: its receiver waits for an attestation or a group MAC that no obligation covers.
module internal Mommie.Proof.NamedAuditors

open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.Obligation
open Mommie.Proof.Attacks
open Mommie.Proof.Ways

let private named: Term = "o"
let private verifier: Term = "w"

/// That a principal's evidence is of the same kind as a line's, so that the line has obligations if the principal is intended.
let private shares (ctx: Context) (site: Site) (line: Line, u: Use) (p: Term) : Formula =
    let own = ctx.Deployment.NonRepudiation |> List.filter (fst >> concerns ctx site)

    let isSame (other: Line, uses: Use list) : bool =
        other.Ordinal = line.Ordinal
        || (u.Mechanism.Evidence.IsToken |> not && List.exists (sameMechanism u) uses)

    if line.Kind = LineKind.NonRepudiation then
        disj
            [
                for other, _ in List.filter isSame own -> isFirst [] other claimed.Issuer p claimed.Type
            ]
    else
        isUncovered (List.map fst own) claimed.Issuer p claimed.Type

let private undecided (ctx: Context) (site: Site) (line: Line, u: Use) (isUsed: Formula) : Obligation =
    let claim =
        $"a correct node can cite {site.Record} whichever auditors a Byzantine issuer names"

    let isForNamedAlone =
        conj
            [
                corrupt claimed.Issuer
                neg (Same(named, claimed.Issuer))
                neg (Same(verifier, claimed.Issuer))
                isUsed
                ForAll([ "p", Principal ], Implies(isAuditor ctx site "p", neg (shares ctx site (line, u) "p")))
            ]

    let parts =
        [
            sitePart ctx site
            issuersFor ctx site Code.AuditTransfer
            auditorPart ctx site "a"
            constant named Principal
            constant verifier Principal
            under applies isForNamedAlone
            negated True
        ]

    {
        Id = identify ctx Code.AuditTransfer site (Some line) $"{u.Text} for a named auditor"
        Code = Code.AuditTransfer
        Site = site
        Line = Some line
        Place = Some u.Span
        About = u.Text
        Claim = claim
        Script = script ctx false [ $"AUDIT-TRANSFER: {claim}"; line.Text ] parts []
        Applies = Under applies.Symbol
        Unsupported =
            Some(
                $"not yet supported: {u.Text} as the evidence for an auditor that only a Byzantine issuer would name. "
                + $"Give all auditors of {site.Record} the same line, `{setName ctx.Program site.Role} -> *`, under [Non-repudiation]"
            )
        Explain = fun _ -> { Steps = []; Mend = None }
    }

/// An undecided AUDIT-TRANSFER for each such line. Everybody can verify a signature, and nobody waits for a pairwise MAC.
let obligations (ctx: Context) (site: Site) : Obligation list =
    let mayLie =
        lyingRoles ctx
        |> List.exists (fun role -> root ctx.Program role = root ctx.Program site.Role)

    [
        if
            mayLie
            && not (isEmpty site.Auditors)
            && not (Sites.citing ctx.Program site.Record).IsEmpty
        then
            for line, uses, isUsed in Authenticity.evidenceLines ctx site claimed.Issuer named verifier claimed.Type do
                for u in uses do
                    if
                        Trust.isTransferable u.Mechanism
                        && Trust.keying u.Mechanism <> Some Trust.Keying.Signature
                    then
                        undecided ctx site (line, u) isUsed
    ]
