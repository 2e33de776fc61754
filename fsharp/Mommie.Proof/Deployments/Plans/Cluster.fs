/// Who is there when a deployment runs: the principals that it names, and as many more as the program's ASSUMEs need.
module Mommie.Proof.Cluster

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Typing
open Mommie.Proof.Deployment
open Mommie.Proof.Scope

/// Who is there, and what constants are worth.
type Cluster =
    {
        /// by role type name, in the order of the declarations; each in the order of ORDER
        Members: (string * string list) list
        /// principals of no role
        Trusted: string list
        /// by name, as the language writes them
        Constants: (string * string) list
    }

/// How many combinations of sizes are tried for roles that ASSUMEs relate to each other.
let mostTried = 20_000

/// The largest number of principals that are added to those named or asked for.
let mostAdded = 1_000

/// The most principals that a plan can number.
let mostPrincipals: int = 65_534

let rec internal root (program: Program) role =
    match program.TryFindRole role with
    | Some { Parent = Some p } -> root program p
    | _ -> role

/// The roots of the roles of which an expression speaks, through FUNCTIONs too.
let private rootsOf (program: Program) (e: Expr) : Set<string> =
    Constants.needs program e |> snd |> Set.map (root program)

/// ASSUMEs that speak of the same roles, and those roles' roots. Roles of which none speaks are alone.
let private groups (program: Program) : (Set<string> * Expr list) list =
    let conditions = program.Assumptions |> List.collect Walk.conjuncts

    let alone =
        program.Roles
        |> List.filter _.Parent.IsNone
        |> List.map (fun r -> Set.singleton r.Name, [])

    (alone, conditions)
    ||> List.fold (fun groups e ->
        let roots = rootsOf program e

        let touched, others =
            groups |> List.partition (fun (g, _) -> not (Set.intersect g roots).IsEmpty)

        others
        @ [
            Set.unionMany (roots :: List.map fst touched), List.collect snd touched @ [ e ]
        ])

/// Makes up names: `r1`, `r2`, ... for the role R, without those that are taken.
type internal Names(program: Program, deployment: Deployment) =
    let taken =
        HashSet<string>(
            Seq.concat
                [
                    Typing.globalNames program :> string seq
                    program.Nodes |> Seq.collect _.Variables |> Seq.map _.Name
                    deployment.Atoms |> Seq.map _.Name
                    deployment.Values |> Seq.collect snd
                ]
        )

    let made = Dictionary<string, List<string>>()
    let numbers = Dictionary<string, int>()

    /// The first `count` names of a role; a longer list begins with the shorter one.
    member _.Of(role: Role, count: int) : string list =
        let known =
            match made.TryGetValue role.Name with
            | true, names -> names
            | _ ->
                let names = List<string>()
                made[role.Name] <- names
                names

        let letter = role.Set.Substring(0, 1).ToLowerInvariant()

        while known.Count < count do
            let next =
                match numbers.TryGetValue letter with
                | true, n -> n + 1
                | _ -> 1

            numbers[letter] <- next
            let name = letter + string next

            if taken.Add name then
                known.Add name

        known |> Seq.truncate count |> List.ofSeq

/// The members of each role when so many are added to each.
let internal members (program: Program) (deployment: Deployment) (names: Names) (added: Map<string, int>) =
    Given.members program deployment.Atoms (fun r -> names.Of(r, Map.tryFind r.Name added |> Option.defaultValue 0))

/// All ways to add `total` to so many roles, the first role's share largest first.
let rec private shares (roles: string list) (total: int) : (string * int) list seq =
    match roles with
    | [] -> if total = 0 then Seq.singleton [] else Seq.empty
    | [ r ] -> Seq.singleton [ r, total ]
    | r :: others ->
        seq {
            for n in total .. -1 .. 0 do
                for rest in shares others (total - n) -> (r, n) :: rest
        }

let internal given (deployment: Deployment) members : Given.Given =
    {
        Members = members
        Trusted = deployment.Atoms |> List.filter _.Role.IsNone |> List.map _.Name
        Values = deployment.Values
        Constants = deployment.Bindings |> List.map (fun b -> b.Constant, b.Expression)
    }

/// That there are no sizes for the roles at which the conditions hold.
let private notFound (program: Program) (sizes: Map<string, int>) (roles: string list) (conditions: Expr list) =
    let all = program.Roles |> List.filter (fun r -> List.contains r.Name roles)

    let asked =
        all
        |> List.choose (fun r -> Map.tryFind r.Name sizes |> Option.map (fun n -> r.Set + "=" + string n))

    let assumed =
        conditions
        |> List.map (fun e -> "`" + Show.expr program e + "`")
        |> String.concat " and "

    let span =
        (List.map (fun (e: Expr) -> e.Span) conditions
         @ List.map (fun (r: Role) -> r.Span) all)
        |> List.head

    match all with
    | [] ->
        Diagnostic.error
            "MOM6003"
            span
            ("the program assumes "
             + assumed
             + ", but the deployment's constants make that false")
        |> Diagnostic.withMend "Fix [Constants]."
    | _ ->
        let where =
            if asked.IsEmpty then
                ""
            else
                " with " + String.concat ", " asked

        let what =
            if assumed = "" then
                ""
            else
                " and for which " + assumed + " holds"

        Diagnostic.error
            "MOM6003"
            span
            ("cannot find sizes for "
             + quoted (List.map _.Set all)
             + where
             + " that include every principal the deployment names"
             + what)
        |> Diagnostic.withMend (
            "Give the sizes, as in --members "
            + (all |> List.map (fun r -> r.Set + "=4") |> String.concat ",")
            + ", or fix [Constants]."
        )

let private search
    (program: Program)
    (deployment: Deployment)
    (sizes: Map<string, int>)
    : Result<Cluster, Diagnostic list> =
    let names = Names(program, deployment)
    let membersWith = members program deployment names

    // Smallest total first.
    let searchGroup (roots: Set<string>, conditions: Expr list) : Result<Map<string, int>, Diagnostic> =
        let roles =
            program.Roles
            |> List.map _.Name
            |> List.filter (fun r -> roots.Contains(root program r))

        let named =
            membersWith Map.empty |> List.map (fun (r, ms) -> r, ms.Length) |> Map.ofList

        let fits (added: Map<string, int>) =
            roles
            |> List.forall (fun r ->
                let size =
                    named[r]
                    + (roles
                       |> List.sumBy (fun other -> if Given.isBelow program other r then added[other] else 0))

                match Map.tryFind r sizes with
                | Some wanted -> size = wanted
                | None -> size >= 1)

        // Only the roles without a given size are searched. The others take what they still lack, subsets first.
        let sized, free = roles |> List.partition sizes.ContainsKey

        let below (role: string) : string list =
            roles
            |> List.filter (fun other -> other <> role && Given.isBelow program other role)

        let completed (chosen: (string * int) list) : Map<string, int> =
            (Map.ofList chosen, sized |> List.sortBy (below >> List.length))
            ||> List.fold (fun added role ->
                added.Add(
                    role,
                    max 0 (sizes[role] - named[role] - List.sumBy (fun other -> added[other]) (below role))
                ))

        let unknown: RoleSizes.Unknown =
            {
                Names = roots
                Candidates =
                    fun _ _ ->
                        seq { 0 .. (if free.IsEmpty then 0 else mostAdded) }
                        |> Seq.collect (shares free)
                        |> Seq.truncate (mostTried * 10)
                        |> Seq.map completed
                        |> Seq.filter fits
                        |> Seq.map RoleSizes.adding
                Most = None
            }

        let tested: RoleSizes.Condition list =
            [ for e in conditions -> { Expr = e; Needs = roots } ]

        let search =
            RoleSizes.Search(program, (fun choice -> given deployment (membersWith choice.Added)), mostTried)

        match
            search.Solutions(tested, [ unknown ], RoleSizes.adding Map.empty, Set.empty)
            |> Seq.tryHead
        with
        | Some choice -> Ok choice.Added
        | None -> Error(notFound program sizes roles conditions)

    let found = groups program |> List.map searchGroup

    match
        found
        |> List.choose (fun r ->
            match r with
            | Error d -> Some d
            | Ok _ -> None)
    with
    | _ :: _ as problems -> Error problems
    | [] ->
        let added =
            (Map.empty, found)
            ||> List.fold (fun all r ->
                match r with
                | Ok added -> Map.fold (fun all role n -> Map.add role n all) all added
                | Error _ -> all)

        // Names made up while searching are not used up.
        let members = members program deployment (Names(program, deployment)) added

        match Given.start program (given deployment members) with
        | Error problems -> Error problems
        | Ok started ->
            // Each group was looked at alone; all together is what counts.
            let quorums = Quorums.empty program deployment.Bindings (Given.number started)
            let faults = FaultBounds.negative program deployment.Bindings (Given.number started)

            match Start.assumptions started @ quorums @ faults with
            | [] ->
                let place = started.World.ByName

                Ok
                    {
                        Members =
                            members
                            |> List.map (fun (r, ms) -> r, ms |> List.sortBy (fun m -> place[m].Number))
                        Trusted = (given deployment members).Trusted
                        Constants =
                            deployment.Bindings
                            |> List.map (fun b -> b.Constant, Given.text started (Given.constant started b.Constant))
                    }
            | problems -> Error problems

/// Finds who is there. `sizes` are the numbers of members that were asked for, by role type name.
let find (program: Program) (deployment: Deployment) (sizes: Map<string, int>) : Result<Cluster, Diagnostic list> =
    let named =
        deployment.Atoms
        |> List.countBy (_.Role >> Option.map (root program))
        |> Map.ofList

    let asked (top: string) : int =
        sizes
        |> Map.fold (fun most role size -> if root program role = top then max most size else most) 0

    let fewest =
        int64 (defaultArg (named.TryFind None) 0)
        + (program.Roles
           |> List.filter _.Parent.IsNone
           |> List.sumBy (fun role -> int64 (max (asked role.Name) (defaultArg (named.TryFind(Some role.Name)) 0))))

    if fewest > int64 mostPrincipals then
        Diagnostic.error
            "MOM6003"
            program.Heading
            $"the cluster would have at least {fewest:N0} principals, but the limit is {mostPrincipals:N0}"
        |> Diagnostic.withMend "Name fewer under [Principals], or give smaller sizes with --members."
        |> List.singleton
        |> Error
    else
        search program deployment sizes

/// The number that an expression of constants, role sets and FUNCTIONs is when a deployment runs; None where it is another or
/// has no value.
let number (program: Program) (deployment: Deployment) (cluster: Cluster) : Expr -> int64 option =
    match Given.start program (given deployment cluster.Members) with
    | Ok started -> Given.number started
    | Error _ -> fun _ -> None

/// Evaluates the Int expressions that depend only on constants and on these members of the roles.
let evaluator
    (program: Program)
    (deployment: Deployment.Deployment)
    (members: (string * string list) list)
    : Expr -> int64 option =
    let started =
        lazy (Given.start program (given deployment members) |> Result.toOption)

    fun e -> started.Value |> Option.bind (fun s -> Given.number s e)
