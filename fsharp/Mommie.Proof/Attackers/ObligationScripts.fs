/// Assembles an obligation's script and its name.
module Mommie.Proof.ObligationScripts

open System.Collections.Generic
open System.Runtime.CompilerServices
open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts

let private statements: Function list =
    let statement name : Function =
        {
            Symbol = name
            Arguments = [ Principal; Group; Group; RecordType; Content ]
            Result = "Bool"
        }

    [
        statement "published"
        statement "attested"
        {
            Symbol = "in"
            Arguments = [ Principal; Group ]
            Result = "Bool"
        }
    ]

/// The symbols of a formula, and whether it quantifies over record types.
let rec private uses (add: string -> unit) (overTypes: unit -> unit) (f: Formula) : unit =
    let again = uses add overTypes

    match f with
    | Atom(p, ts) ->
        add p
        List.iter add ts
    | Not f -> again f
    | ForAll(vs, f) ->
        if vs |> List.exists (fun (_, sort) -> sort = RecordType) then
            overTypes ()

        again f
    | And fs
    | Or fs -> List.iter again fs
    | Implies(a, b) ->
        again a
        again b
    | Same(a, b)
    | Compare(_, a, b) ->
        add a
        add b
    | Distinct ts -> List.iter add ts
    | True
    | False -> ()

let private macros =
    ConditionalWeakTable<Deployment, Dictionary<string, struct (int * Macro * string option)>>()

// The macros of all lines by their symbols, with their place among all.
let private macrosOf (d: Deployment) =
    macros.GetValue(
        d,
        fun d ->
            let known = Dictionary()

            (List.map fst d.Authentication)
            @ (List.map fst d.NonRepudiation)
            @ (List.map fst d.Channels)
            @ (List.map fst d.Dissemination)
            @ (List.map fst d.Batching)
            |> List.iteri (fun k l -> known[lineSymbol l] <- struct (k, lineMacro l, l.Record |> Option.map typeSymbol))

            known
    )

/// A formula about statements of the type that the claim is about, without the lines that name another: they match none of
/// these. `others` says of a symbol that it is such a line's.
let rec private without (others: string -> bool) (f: Formula) : Formula =
    let again = without others

    match f with
    | Atom(p, [ _; _; t ]) when t = claimed.Type && others p -> False
    | Not g ->
        match again g with
        | False -> True
        | True -> False
        | g -> Not g
    | And fs ->
        let fs = fs |> List.map again |> List.filter (fun f -> f <> True)
        if List.contains False fs then False else conj fs
    | Or fs ->
        let fs = fs |> List.map again |> List.filter (fun f -> f <> False)
        if List.contains True fs then True else disj fs
    | Implies(a, b) ->
        match again a with
        | False -> True
        | a -> Implies(a, again b)
    | Atom _
    | ForAll _
    | Same _
    | Distinct _
    | Compare _
    | True
    | False -> f

// The type that the claim is about, where the site fixes it.
let private typeOf (part: Part) =
    let rec settled f =
        match f with
        | Same(t, x) when t = claimed.Type -> Some x
        | And fs -> List.tryPick settled fs
        | _ -> None

    part.Assertions
    |> List.tryPick (fun (g, f) -> if g = "site" then settled f else None)

/// Which receivers an attack may concern, in the order in which people should be told: principals that the deployment names
/// and trusts, then members of each role.
let who (ctx: Context) (name: string) (p: Term) : Dimension =
    let roles =
        ctx.Program.Roles
        |> List.filter (fun r -> r.Parent.IsNone)
        |> List.map (fun r ->
            {
                Key = "role." + r.Name
                Formula = Atom(roleSymbol r.Name, [ p ])
            })

    let trusted =
        ctx.Deployment.Atoms
        |> List.filter (fun a -> a.Role.IsNone)
        |> List.map (fun a ->
            {
                Key = "atom." + a.Name
                Formula = Same(p, atomSymbol a.Name)
            })

    {
        Name = name
        Choices = roles @ trusted
    }

/// The script of an obligation from its parts.
let script
    (ctx: Context)
    (stopping: bool)
    (comment: string list)
    (parts: Part list)
    (dimensions: Dimension list)
    : Script =
    ctx.Cancel.ThrowIfCancellationRequested()
    let known = macrosOf ctx.Deployment
    let part = join parts

    let part =
        match typeOf part with
        | None -> part
        | Some here ->
            let others (s: string) =
                match known.TryGetValue s with
                | true, struct (_, _, Some record) -> record <> here
                | _ -> false

            { part with
                Assertions =
                    part.Assertions
                    |> List.map (fun (g, f) -> g, without others f)
                    |> List.filter (fun (_, f) -> f <> True)
            }

    let used = HashSet<string>()
    let mutable overTypes = false

    let note = uses (fun s -> used.Add s |> ignore) (fun () -> overTypes <- true)

    for _, f in part.Assertions do
        note f

    for d in dimensions do
        for c in d.Choices do
            note c.Formula

    // Only the lines that the obligation speaks of.
    let macros =
        used
        |> Seq.choose (fun s ->
            match known.TryGetValue s with
            | true, struct (k, m, _) -> Some(k, m)
            | _ -> None)
        |> List.ofSeq
        |> List.sortBy fst
        |> List.map snd

    for m in macros do
        note m.Body

    // A record type that is not named matters only as another than those that are: one for each constant that may be it.
    let others =
        if overTypes then
            System.Int32.MaxValue
        else
            part.Functions
            |> List.filter (fun f -> f.Result = RecordType && f.Arguments.IsEmpty)
            |> List.length

    let functions, guards, assertions =
        basisFor
            ctx
            stopping
            {
                Uses = used.Contains
                OtherTypes = others
            }

    {
        Comment = comment
        Logic = "UF"
        Sorts = [ Principal; Group; RecordType; Content ]
        Functions = functions @ statements @ List.distinct part.Functions
        Macros = macros
        Guards = guards @ part.Guards |> List.distinctBy _.Symbol
        Assertions = assertions @ part.Assertions
        Dimensions = dimensions
    }

/// A short stable name: it depends on the program's and the deployment's names, the site and the line's place in its section,
/// and on nothing that moves when a comment is added.
let identify (ctx: Context) (code: Code) (site: Site) (line: Line option) (about: string) =
    let where =
        match line with
        | Some l -> lineSymbol l
        | None -> ""

    codeName code
    + "-"
    + shortHash (
        String.concat
            "\n"
            [
                ctx.Program.Name
                ctx.Deployment.Name
                codeName code
                site.Role
                site.Transition
                string site.Number
                where
                about
                if site.IsSelfVerified then
                    "self-verified"
            ]
    )

/// An obligation about one use of a mechanism on a line, as yet without an attack. `aspect` distinguishes it from the use's others
/// of this code.
let ofUse
    (ctx: Context)
    (site: Site)
    (line: Line, mechanism: Use, aspect: string)
    (code: Code)
    (claim: string)
    (parts: Part list)
    : Obligation =
    {
        Id = identify ctx code site (Some line) $"{mechanism.Text} {aspect}"
        Code = code
        Site = site
        Line = Some line
        Place = Some mechanism.Span
        About = mechanism.Text
        Claim = claim
        Script =
            script
                ctx
                false
                [ $"{codeName code}: {claim}"; line.Text ]
                ([ sitePart ctx site; issuersFor ctx site code ] @ parts)
                []
        Applies = Under applies.Symbol
        Unsupported = None
        Explain = fun _ -> { Steps = []; Mend = None }
    }
