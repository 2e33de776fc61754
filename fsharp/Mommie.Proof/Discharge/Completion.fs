/// Whether a claim that fails for some principals fails in a cluster that can exist: one in which every ASSUME is true, with the
/// principals there are. Who they are in it is what an attack tells.
module internal Mommie.Proof.Completion

open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts
open Mommie.Proof.Instances

module Syntax = Mommie.Core.Syntax.Tree
module Types = Mommie.Core.Model.Types

/// The clusters in which the refuted obligations of a deployment are tried.
type Clusters =
    {
        Context: Context
        Instances: Lazy<Instance list>
    }

/// The prefix of the question who a constant is.
[<Literal>]
let WhoIs = "is "

/// The question in which cluster it is.
[<Literal>]
let WhichCluster = "cluster"

/// How many members of a role are told apart besides those that an obligation speaks of. No claim is about so many at once.
let private unnamed = 5

let private inRole (r: string) (p: Term) = Atom(roleSymbol r, [ p ])

let private isAboutPrincipals (s: Script) = List.contains Principal s.Sorts

let private declared (s: Script) =
    s.Functions |> List.map _.Symbol |> Set.ofList

/// Declares principals, and says that they are different from each other and from those known already.
let private introduce (ctx: Context) (s: Script) (names: string list) =
    let known = declared s

    let others =
        ctx.Deployment.Atoms
        |> List.map _.Name
        |> List.filter (fun n -> known.Contains(atomSymbol n) && not (List.contains n names))

    let functions: Function list =
        names
        |> List.filter (fun n -> not (known.Contains(atomSymbol n)))
        |> List.map (fun n ->
            {
                Symbol = atomSymbol n
                Arguments = []
                Result = Principal
            })

    let all = names @ others |> List.map atomSymbol
    functions, (if List.length all > 1 then Distinct all else True)

let private only (role: string) (members: Term list) =
    ForAll([ "p", Principal ], Implies(inRole role "p", members |> List.map (fun m -> Same("p", m)) |> disj))

let private add (guard: Guard) functions (formulas: Formula list) dimensions (s: Script) : Script =
    { s with
        Functions = s.Functions @ functions
        Guards = s.Guards @ [ guard ]
        Assertions = s.Assertions @ [ guard.Symbol, conj formulas ]
        Dimensions = dimensions @ s.Dimensions
    }

/// The most members of a role that are told apart to say that there are no others.
let private mostClosed = 64

/// The obligation with what is known of roles that have few members; None where it is about none of them.
let private narrowed (ctx: Context) (s: Script) : Script option =
    let few =
        ctx.Program.Roles
        |> List.choose (fun r ->
            ctx.Unnamed
            |> Map.tryFind r.Name
            |> Option.map (fun others -> r, Assumptions.named ctx.Program ctx.Deployment.Atoms r.Name, others))
        |> List.filter (fun (_, members, others) -> members.Length + others <= mostClosed)

    if few.IsEmpty || not (isAboutPrincipals s) then
        None
    else
        (s, few)
        ||> List.fold (fun s (r, members, others) ->
            let names = members |> List.map _.Name
            let functions, distinct = introduce ctx s names

            // Whether they are others, and members at all, is left open: there may be fewer.
            let unnamed =
                [ for k in 1..others -> symbol ("unnamed." + r.Name + "." + string k) ]

            let guard: Guard =
                {
                    Symbol = symbol ("members." + r.Name)
                    Kind = ConfigurationLine
                    Text =
                        (match others with
                         | 0 -> $"{names.Length} members of {r.Set}, all named"
                         | _ -> $"at most {names.Length + others} members of {r.Set}, {names.Length} of them named")
                        + (if names.IsEmpty then
                               ""
                           else
                               ": " + String.concat ", " names)
                    Place = members |> List.tryHead |> Option.map _.Span
                }

            let own =
                members
                |> List.map (fun a -> inRole (a.Role |> Option.defaultValue r.Name) (atomSymbol a.Name))

            let constant name : Function =
                {
                    Symbol = name
                    Arguments = []
                    Result = Principal
                }

            let all = List.map atomSymbol names @ unnamed

            let heavy =
                names
                |> List.collect (tooHeavy ctx.Program (numberIn ctx) ((declared s).Contains "may-stop"))

            add guard (functions @ List.map constant unnamed) (distinct :: only r.Name all :: own @ heavy) [] s)
        |> Some

/// The obligation with the SUBSET roles that its named principals are not in; None if there are none. Plans put a principal
/// only in its declared role and those above it (`Given.members`), and a constant of another role cannot name it (MOM3008).
let private asDeclared (ctx: Context) (s: Script) : Script option =
    let program, known = ctx.Program, declared s

    let exclude (s: Script) (atom: Atom, own: string) : Script =
        let isExcluded (r: Role) : bool =
            root program r.Name = root program own && not (Given.isBelow program own r.Name)

        let guard: Guard =
            {
                Symbol = symbol ("members.declared." + atom.Name)
                Kind = ConfigurationLine
                Text = $"{atom.Name} : {own}, and in no other SUBSET role"
                Place = Some atom.Span
            }

        match List.filter isExcluded program.Roles with
        | [] -> s
        | roles -> add guard [] [ for r in roles -> neg (inRole r.Name (atomSymbol atom.Name)) ] [] s

    ctx.Deployment.Atoms
    |> List.filter (fun a -> known.Contains(atomSymbol a.Name))
    |> List.choose (fun a -> a.Role |> Option.map (fun own -> a, own))
    |> List.fold exclude s
    |> Some
    |> Option.filter (fun exact -> exact.Guards.Length > s.Guards.Length)

/// The obligation with more and more of what is known about the members of roles. A proof uses the first that suffices.
let narrowings (ctx: Context) (s: Script) : Script list =
    let few = narrowed ctx s
    List.choose id [ few; asDeclared ctx (defaultArg few s) ]

/// Those of a role that an obligation has to tell apart in a cluster.
let private told (s: Script) (names: string list) =
    let known = declared s

    let spoken, others = names |> List.partition (fun n -> known.Contains(atomSymbol n))

    let kept = Set.ofList (spoken @ List.truncate unnamed others)
    names |> List.filter kept.Contains

// The constants of which an attack may have to say who they are.
let private asked (ctx: Context) (s: Script) : Term list =
    let principals =
        Set.ofList (ctx.Deployment.Atoms |> List.map (fun a -> atomSymbol a.Name))

    s.Functions
    |> List.filter (fun f ->
        f.Result = Principal
        && f.Arguments.IsEmpty
        && not (principals.Contains f.Symbol)
        && f.Symbol <> Outsider
        && not (f.Symbol.StartsWith "sent-to."))
    |> List.map _.Symbol

let private valueOf (e: Expr) : string option =
    match e.Node with
    | PrincipalAtom p -> Some p
    | _ -> None

/// The truth of a fixed condition for an issuer in a cluster; None if it needs a constant that has no value there.
let private truthIn (ctx: Context) (i: Instance) (issuer: string) (e: Expr) : bool option =
    let constants = fst (Constants.needs ctx.Program e)

    if constants |> Set.forall i.Started.World.Constants.ContainsKey then
        match Given.worth i.Started (Some issuer) e with
        | Worth.Truth holds -> Some holds
        | Worth.Undefined _ -> Some false
        | Worth.Open
        | Worth.Integer _
        | Worth.Other -> None
    else
        None

/// The members for whom the site's PUBLISH can run in a cluster.
let private issuersIn (ctx: Context) (site: Site) (i: Instance) : string list =
    i.Members
    |> List.filter (fst >> (=) site.Role)
    |> List.collect snd
    |> List.filter (fun p -> site.Conditions |> List.forall (truthIn ctx i p >> (<>) (Some false)))

/// The members whose statement an attack on an obligation can be about. Evidence for a self-verified statement matters only
/// if its issuer can also cite it.
let private issuersOf (ctx: Context) (o: Obligation) (i: Instance) : string list =
    let issuers = issuersIn ctx o.Site i

    if o.Site.IsSelfVerified && o.Code = Code.AuditTransfer then
        let citers =
            Sites.citing ctx.Program o.Site.Record
            |> List.collect (fun site -> issuersIn ctx site i)

        issuers |> List.filter (fun p -> List.contains p citers)
    else
        issuers

/// The values that a site's fixed slots have in a cluster, for each issuer among these principals.
let private slotsIn
    (ctx: Context)
    (site: Site)
    (i: Instance)
    (known: Set<string>)
    (everybody: string list)
    : Formula list =
    let make = Mommie.Core.Model.Build.make

    [
        for slot in site.Symbols |> List.filter (fun s -> known.Contains s.Symbol) do
            for e, issuer in List.allPairs (Option.toList slot.Fixed) (issuersIn ctx site i) do
                for p in (if List.contains issuer everybody then everybody else []) do
                    let op, holds =
                        if slot.IsPredicate then
                            Syntax.BinaryOp.In, Atom(slot.Symbol, [ atomSymbol p ])
                        else
                            Syntax.BinaryOp.Equal, Same(slot.Symbol, atomSymbol p)

                    let test = make Types.TBool (Binary(op, make Types.TPrincipal (PrincipalAtom p), e))

                    for truth in Option.toList (truthIn ctx i issuer test) do
                        Implies(Same(issuerSymbol, atomSymbol issuer), (if truth then holds else neg holds))
    ]

/// For each bound by weight, the first members of a cluster that are light enough to fail.
let private lightIn (ctx: Context) (i: Instance) : string list =
    [
        for f in ctx.Program.Faults |> List.filter _.ByWeight.IsSome do
            yield!
                i.Members
                |> Seq.filter (fst >> (=) f.Role)
                |> Seq.collect snd
                |> Seq.filter (fun p -> not (HeadCounts.outweighs (Given.number i.Started) p f))
                |> Seq.truncate 2
    ]

/// The obligation in one cluster, with the questions who is who in it.
let private inCluster (ctx: Context) (o: Obligation) (number: int) (i: Instance) : Script =
    let s = o.Script
    let guard = fact "this-cluster" "a cluster in which every ASSUME is true"

    let which =
        {
            Name = WhichCluster
            Choices = [ { Key = string number; Formula = True } ]
        }

    let known = declared s

    if not (isAboutPrincipals s) then
        let sizes =
            i.Members
            |> List.filter (fun (r, _) -> known.Contains(Arithmetic.countSymbol r))
            |> List.map (fun (r, members) -> Compare("=", Arithmetic.countSymbol r, string members.Length))

        let numbers =
            i.Chosen
            |> List.choose (fun (c, e) ->
                match e.Node with
                | IntLiteral n when known.Contains(constantSymbol c) ->
                    Some(Compare("=", constantSymbol c, (if n < 0L then $"(- {-n})" else string n)))
                | _ -> None)

        add guard [] (sizes @ numbers) [ which ] s
    else
        let shared =
            match i.Overlap with
            | Some overlap ->
                i.Members
                |> List.filter (fun (r, _) -> List.contains r overlap.Between)
                |> List.map (snd >> Set.ofList)
                |> Set.intersectMany
                |> Set.toList
            | None -> []

        let issuers = issuersOf ctx o i

        let everybody =
            (i.Members |> List.collect (snd >> told s))
            @ shared
            @ List.truncate 2 issuers
            @ lightIn ctx i
            |> List.distinct

        // Whoever is kept for one role stays in all of its roles.
        let members =
            i.Members
            |> List.map (fun (r, names) -> r, names |> List.filter (fun p -> List.contains p everybody))

        let functions, distinct = introduce ctx s everybody

        let roles =
            [
                for r, names in members do
                    only r (List.map atomSymbol names)

                    for p in everybody do
                        let is = inRole r (atomSymbol p)
                        if List.contains p names then is else neg is
            ]

        let constants =
            i.Chosen
            |> List.filter (fun (c, _) -> known.Contains(constantSymbol c))
            |> List.choose (fun (c, e) ->
                match valueOf e, e.Node with
                | Some p, _ when List.contains p everybody -> Some(Same(constantSymbol c, atomSymbol p))
                | _, SetLiteral items ->
                    let items = items |> List.choose valueOf

                    everybody
                    |> List.map (fun p ->
                        let is = Atom(constantSymbol c, [ atomSymbol p ])
                        if List.contains p items then is else neg is)
                    |> conj
                    |> Some
                | _ -> None)

        // With a bound of 0 nobody of a role fails.
        let failing (predicate: Term -> Formula) kinds =
            let isZero (f: Fault) : bool =
                f.AtMost
                |> Option.bind (Given.number i.Started)
                |> Option.exists (fun n -> n <= 0L)

            [
                ForAll([ "p", Principal ], Implies(predicate "p", mayFail ctx.Program isZero kinds "p"))
            ]

        let faults =
            failing corrupt [ Mommie.Core.Syntax.Tree.FaultKind.Byzantine ]
            @ (if known.Contains "may-stop" then
                   failing
                       mayStop
                       [
                           Mommie.Core.Syntax.Tree.FaultKind.Byzantine
                           Mommie.Core.Syntax.Tree.FaultKind.Crash
                       ]
               else
                   [])
            @ List.collect (tooHeavy ctx.Program (Given.number i.Started) (known.Contains "may-stop")) everybody

        let trusted =
            ctx.Deployment.Atoms
            |> List.filter (fun a -> a.Role.IsNone && known.Contains(atomSymbol a.Name))
            |> List.map _.Name

        let questions =
            asked ctx s
            |> List.map (fun t ->
                {
                    Name = WhoIs + t
                    Choices =
                        everybody @ trusted
                        |> List.map (fun p ->
                            {
                                Key = p
                                Formula = Same(t, atomSymbol p)
                            })
                })

        let slots = slotsIn ctx o.Site i known everybody

        let notIssuers =
            [
                if known.Contains issuerSymbol then
                    for p in List.except issuers everybody do
                        neg (Same(issuerSymbol, atomSymbol p))
            ]

        let s =
            add guard functions (distinct :: roles @ constants @ faults @ slots @ notIssuers) [ which ] s

        { s with
            Dimensions = s.Dimensions @ questions
        }

/// What a solver's answers say of a refuted obligation.
let scene (instances: Instance list) (answers: Map<string, string>) : Scene =
    let names, others =
        answers |> Map.partition (fun question _ -> question.StartsWith WhoIs)

    let cluster =
        Map.tryFind WhichCluster answers
        |> Option.map (fun k -> List.item (int k) instances)

    {
        Answers = Map.remove WhichCluster others
        Names =
            names
            |> Map.toSeq
            |> Seq.map (fun (q, p) -> q.Substring WhoIs.Length, p)
            |> Map.ofSeq
        Members = cluster |> Option.map _.Members |> Option.defaultValue []
        Number = fun e -> cluster |> Option.bind (fun i -> Given.number i.Started e)
    }

/// In how many clusters an obligation about principals is tried, for each overlap of roles. One about numbers is tried in all of them.
let private mostScenes = 16

/// The scripts that ask whether a refutation can happen, one after the other: the first that can be satisfied shows how.
let scenes (clusters: Clusters) (o: Obligation) : Script seq =
    let site, s = o.Site, o.Script

    let tried (all: (int * Instance) list) =
        if isAboutPrincipals s then
            // Each choice of numbers first, and then how large the roles are.
            all
            |> List.groupBy (fun (_, i) ->
                i.Chosen
                |> List.choose (fun (_, e) ->
                    match e.Node with
                    | IntLiteral n -> Some n
                    | _ -> None))
            |> List.collect (snd >> List.indexed)
            |> List.sortBy fst
            |> List.map snd
            |> List.truncate mostScenes
        else
            all

    clusters.Instances.Value
    |> List.indexed
    |> List.filter (fun (_, i) -> site.Conditions.IsEmpty || not (issuersIn clusters.Context site i).IsEmpty)
    |> List.filter (fun (_, i) -> site.IsSelfVerified || not i.IsMinimal)
    |> List.groupBy (fun (_, i) -> i.Overlap, i.IsMinimal)
    |> Seq.collect (snd >> tried)
    |> Seq.map (fun (k, i) -> inCluster clusters.Context o k i)

/// Whether a refutation stands as it is: it is one of numbers, and they take every ASSUME into account.
let stands (clusters: Clusters) (s: Script) : bool =
    not (isAboutPrincipals s) && (Arithmetic.unsaid clusters.Context).IsEmpty

/// Why a refutation is none that could be shown.
let notShown (clusters: Clusters) : string =
    let program = clusters.Context.Program

    let assumed =
        match Arithmetic.unsaid clusters.Context with
        | [] -> Assumptions.conjuncts program
        | unsaid -> unsaid
        |> List.map (fun e -> "`ASSUME " + Mommie.Core.Semantics.Show.expr program e + "`")
        |> String.concat ", "

    "it is not proved, but no attack was found on a cluster in which "
    + (if assumed = "" then
           "the ASSUMEs hold"
       else
           assumed + " holds")
