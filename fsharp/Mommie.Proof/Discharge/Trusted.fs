/// Whether nodes trust a line that no obligation mentions. Entries of the trust table that are sound by their description
/// have no obligations, but removing their line changes what nodes do.
module internal Mommie.Proof.Trusted

open Mommie.Proof.Smt
open Mommie.Proof.Solver
open Mommie.Proof.Deployment
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.ObligationParts
open Mommie.Proof.ObligationScripts

/// Whether a condition can hold for a statement that an honest issuer publishes at a site. An unknown answer counts as yes.
let isPossible
    (ctx: Context)
    (solver: ISolver)
    (limit: uint32)
    (site: Sites.Site)
    (parts: Part, condition: Formula)
    : bool =
    let s =
        script ctx false [] [ sitePart ctx site; issuerPart ctx site; parts; under applies condition ] []

    use session = solver.Open(body s, limit)
    session.Check(premises s) <> Unsat

/// The hops whose lines select the outsider of ANYONE: that of its evidence, and those on which parties attest to it.
let private toOutsider (ctx: Context) (site: Sites.Site) : Ways.Hop list =
    [
        if List.contains Outsider (auditorsOf site) then
            for line, uses, matches in Authenticity.evidenceLines ctx site claimed.Issuer Outsider "v" claimed.Type do
                for u in uses do
                    for hop in Ways.unfold ctx (Ways.outermost ctx Outsider line u matches) do
                        if
                            hop.Receiver = Outsider
                            && (hop.Depth > 0 || line.Kind = LineKind.NonRepudiation)
                        then
                            hop
    ]

/// A test of whether the outsider of ANYONE relies on a written line, or on a copy of it that a derived record inherits.
let servesOutsider (ctx: Context) (solver: ISolver) (limit: uint32) : Line -> bool =
    let hops: Lazy<(Sites.Site * Ways.Hop) list> =
        lazy
            [
                for site in Sites.ofProgram ctx.Program do
                    for hop in toOutsider ctx site -> site, hop
            ]

    let isTaken (site: Sites.Site, hop: Ways.Hop) : bool =
        let parts =
            join [ verifierPart ctx site "v"; auditorPart ctx site Outsider; hop.Parts ]

        isPossible ctx solver limit site (parts, hop.Matches)

    fun line ->
        hops.Value
        |> List.filter (fun (_, hop) -> Mommie.Core.Text.Span.same hop.Line.Span line.Span)
        |> List.exists isTaken

/// A test of whether a handshake, evidence or an echo of some site may rely on a line. An unknown answer counts as yes.
let isTrusted (ctx: Context) (solver: ISolver) (limit: uint32) : Line -> bool =
    let forStatements (site: Sites.Site) : (Line * Part * Formula) list =
        let ofRoute (route: Ways.Hop) : Line * Part * Formula =
            route.Line, join [ Bystanders.ends ctx site; Ways.partyPart route.Use ], route.Matches

        List.map ofRoute (Bystanders.routes ctx site) @ Echoes.conditions ctx site

    let sites =
        [
            for site in Sites.ofProgram ctx.Program -> site, lazy (forStatements (Sites.atIntake site))
        ]

    let isPossible: Sites.Site -> Part * Formula -> bool = isPossible ctx solver limit

    fun line ->
        sites
        |> List.exists (fun (site, others) ->
            Handshake.conditions ctx site line |> List.exists (isPossible site)
            || others.Value
               |> List.exists (fun (l, parts, condition) ->
                   l.Kind = line.Kind
                   && l.Ordinal = line.Ordinal
                   && isPossible (Sites.atIntake site) (parts, condition)))
