/// Which roles send which records to which others, and whose auditors the program never uses.
module Mommie.Proof.Optimizing.Flows

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Proof
open Mommie.Proof.Sites

/// The statements of one PUBLISH to one role. Roles are top-level ones, by the name of their set.
type Flow =
    {
        Site: Site
        Issuer: string
        Verifier: string
    }

/// The set of the top-level role that a role is part of.
let setOf (program: Program) (role: string) : string =
    let top = Cluster.root program role
    (program.FindRole top).Set

/// The sets of all top-level roles.
let roleSets (program: Program) : string list =
    program.Roles |> List.filter _.Parent.IsNone |> List.map _.Set

/// The role of a principal, or of a set of them.
let roleOfType (t: Type) : string option =
    match t with
    | TRole role
    | TSet(TRole role) -> Some role
    | _ -> None

/// The role sets that a slot may have members of, the issuer aside; None if it may hold anybody.
let private reach (program: Program) (site: Site) (slot: SetShape) : Set<string> option =
    let ofSymbol (symbol: string) : Set<string> option =
        let ofConstant =
            program.Constants
            |> List.tryFind (fun c -> constantSymbol c.Name = symbol)
            |> Option.bind (fun c -> roleOfType c.Type)

        site.Symbols
        |> List.tryFind (fun s -> s.Symbol = symbol)
        |> Option.bind _.Role
        |> Option.orElse ofConstant
        |> Option.map (setOf program >> Set.singleton)

    let rec visit (shape: SetShape) : Set<string> option =
        match shape with
        | NoPrincipal -> Some Set.empty
        | EveryPrincipal -> None
        | RoleMembers role -> Some(Set.singleton (setOf program role))
        | Single symbol when symbol = issuerSymbol -> Some Set.empty
        | Single symbol
        | Unknown symbol -> ofSymbol symbol
        | UnionOf(a, b) -> Option.map2 Set.union (visit a) (visit b)
        | DifferenceOf(a, _) -> visit a
        | IntersectionOf(a, b) ->
            match visit a, visit b with
            | Some x, Some y -> Some(Set.intersect x y)
            | x, y -> Option.orElse y x

    visit slot

let private verifiers (program: Program) (site: Site) : string list =
    match reach program site site.Verifiers with
    | Some sets -> roleSets program |> List.filter sets.Contains
    | None -> roleSets program

/// Every flow that the program may have, in source order.
let ofProgram (program: Program) : Flow list =
    [
        for site in Sites.ofProgram program do
            for verifier in verifiers program site do
                {
                    Site = site
                    Issuer = setOf program site.Role
                    Verifier = verifier
                }
    ]

/// Whether somebody besides the issuer may audit a site's statements.
let isAudited (program: Program) (site: Site) : bool =
    reach program site site.Auditors <> Some Set.empty

/// A remark on each PUBLISH with auditors that no CITING shows its statements to.
let unusedAuditors (program: Program) : Diagnostic list =
    let sites = Sites.ofProgram program

    let remark (site: Site) (message: string) (instead: string) : Diagnostic =
        Diagnostic.info "MOM3141" site.Span message
        |> Diagnostic.withMend
            $"Unless they audit outside the program, {instead}, here and in the patterns that match {site.Record}."

    let check (site: Site) : Diagnostic option =
        let citing =
            sites |> List.filter (_.Citing >> List.exists (fun c -> c.Record = site.Record))

        let shownTo = citing |> List.collect (verifiers program) |> Set.ofList

        match citing, reach program site site.Auditors with
        | [], _ ->
            Some(
                remark
                    site
                    $"no CITING uses {site.Record}, yet the deployment must create evidence for its auditors"
                    "write NOONE in the auditor slot"
            )
        | _, Some auditors when not (auditors.IsSubsetOf shownTo) ->
            let unused = auditors - shownTo |> String.concat ", "

            Some(
                remark
                    site
                    $"no CITING shows {site.Record} to {unused}, yet the deployment must create evidence for them as auditors"
                    $"remove {unused} from the auditors"
            )
        | _ -> None

    sites
    |> List.filter (fun site -> isAudited program site && (recordOf program site).Origin.IsDeclared)
    |> List.distinctBy (fun site -> site.Span.File, site.Span.StartLine, site.Span.StartColumn)
    |> List.choose check
