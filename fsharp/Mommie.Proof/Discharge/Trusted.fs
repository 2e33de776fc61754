/// Whether nodes trust a line that no obligation mentions. Entries of the trust table that are sound by their description
/// have no obligations, but removing their line changes what nodes do.
module internal Mommie.Proof.Trusted

open Mommie.Proof.Smt
open Mommie.Proof.Solver
open Mommie.Proof.Deployment
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.Obligation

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

    let isPossible (site: Sites.Site) (parts: Part, condition: Formula) : bool =
        let s =
            script ctx false [] [ sitePart ctx site; issuerPart ctx site; parts; under applies condition ] []

        use session = solver.Open(body s, limit)
        session.Check(premises s) <> Unsat

    fun line ->
        sites
        |> List.exists (fun (site, others) ->
            Handshake.conditions ctx site line |> List.exists (isPossible site)
            || others.Value
               |> List.exists (fun (l, parts, condition) ->
                   l.Kind = line.Kind
                   && l.Ordinal = line.Ordinal
                   && isPossible (Sites.atIntake site) (parts, condition)))
