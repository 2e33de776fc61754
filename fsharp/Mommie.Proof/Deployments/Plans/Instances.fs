/// Concrete clusters in which every ASSUME of the program is true: how many members the roles have, and what the constants are
/// that a deployment leaves open. An attack is one only if it can happen in such a cluster.
module internal Mommie.Proof.Instances

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Proof.Deployment
open Mommie.Proof.RoleSizes

/// How many values of one case are tried for a constant of an ENUM with fields.
[<Literal>]
let private MostOfACase: int = 64

/// So many members belong to all of these SUBSET roles at once.
type Overlap = { Between: string list; Shared: int }

/// A cluster.
type Instance =
    {
        /// by role type name, those of roles below it included; whoever the deployment names comes first
        Members: (string * string list) list
        /// the constants that the deployment leaves open, with their values here
        Chosen: (string * Expr) list
        Started: Start.Started
        /// None: SUBSET roles of which neither contains the other are disjoint
        Overlap: Overlap option
        /// whether the roles that no ASSUME counts have as few members as possible
        IsMinimal: bool
    }

/// How many clusters are looked for.
let most = 100

/// How many of them have the same numbers, and differ in who a constant is.
let mostAlike = 3

/// How many combinations are tried for them.
let mostTried = 2_000

/// The largest value that is tried for an integer that nothing fixes.
let largest = 8L

let private mostShared: int = 4
let private mostOverlaps: int = 32

/// What is chosen, in this order.
type private Open =
    | OpenConstant of Constant
    | SizeOf of Role

/// The sets of some principals that are tried for a constant: none, the first ones, all.
let private prefixes (t: Type) (members: string list) : Expr list =
    [
        for n in members.Length .. -1 .. 0 ->
            members
            |> List.truncate n
            |> List.map (fun p -> Build.make TPrincipal (PrincipalAtom p))
            |> SetLiteral
            |> Build.make t
    ]

/// The totals that are tried for weights if no equation fixes theirs.
let private totals: int64 list =
    [ 1L .. 16L ] @ [ for bits in 5..62 -> 1L <<< bits ]

/// The maps that are tried for weights with this total: even shares, and the first member outweighing others of 1, or of 0.
let private sharings (t: Type) (members: string list) (total: int64) : Expr list =
    let n = int64 members.Length

    let dominated (others: int64) : int64 list =
        [
            for k in 0L .. n - 1L -> if k = 0L then total - others * (n - 1L) else others
        ]

    [
        [ for k in 0L .. n - 1L -> total / n + (if k < total % n then 1L else 0L) ]
        dominated 1L
        dominated 0L
    ]
    |> List.filter (List.forall (fun weight -> weight >= 0L))
    |> List.distinct
    |> List.map (fun weights ->
        List.map2 (fun p weight -> Build.make TPrincipal (PrincipalAtom p), Build.integer weight) members weights
        |> MapLiteral
        |> Build.make t)

type private Finder(program: Program, deployment: Deployment, overlap: Overlap option, isMinimal: bool) =
    let names = Cluster.Names(program, deployment)
    let root = Cluster.root program

    /// All roles under the roots of those that are named: their sizes depend on each other.
    let family (roles: Set<string>) =
        let roots = Set.map root roles

        program.Roles
        |> List.map _.Name
        |> List.filter (fun r -> roots.Contains(root r))
        |> Set.ofList

    let condition (e: Expr) : Condition =
        let constants, roles = Constants.needs program e

        {
            Expr = e
            Needs = constants + family roles
        }

    let conditions = Assumptions.conjuncts program |> List.map condition

    let bound = deployment.Bindings |> List.map _.Constant |> Set.ofList

    // The numbers of faults matter, too: where nobody may fail, nobody does.
    let asked =
        conditions
        @ (program.Faults |> List.collect Walk.faultExprs |> List.map condition)
        |> List.map _.Needs
        |> Set.unionMany

    let openConstants =
        program.Constants
        |> List.filter (fun c -> asked.Contains c.Name && not (bound.Contains c.Name))

    let weights = Weights.ofProgram program |> List.map _.Node

    let isPlain (c: Constant) =
        match c.Type with
        | TInt
        | TBool
        | TEnum _ -> true
        | _ -> false

    let needed = conditions |> List.map _.Needs |> Set.unionMany
    let counted = Set.intersect needed (program.Roles |> List.map _.Name |> Set.ofList)

    let rec depth (r: Role) =
        match r.Parent |> Option.bind program.TryFindRole with
        | Some p -> 1 + depth p
        | None -> 0

    // Numbers, then sizes (a role after those below it), then constants that are principals.
    let unknowns =
        (openConstants |> List.filter isPlain |> List.map OpenConstant)
        @ (program.Roles
           |> List.filter (fun r -> counted.Contains r.Name)
           |> List.sortByDescending depth
           |> List.map SizeOf)
        @ (openConstants |> List.filter (isPlain >> not) |> List.map OpenConstant)

    let membersOf (choice: Choice) =
        match overlap with
        | None -> Cluster.members program deployment names choice.Added
        | Some o ->
            // The shared members are added to the root, and from there to each role on the way down.
            let top = program.FindRole(root o.Between.Head)
            let shared = names.Of(top, o.Shared)
            let added = o.Shared + (choice.Added.TryFind top.Name |> Option.defaultValue 0)

            Cluster.members program deployment names (choice.Added.Add(top.Name, added))
            |> List.map (fun (role, members) ->
                if o.Between |> List.exists (fun r -> Given.isBelow program r role) then
                    role, List.distinct (members @ shared)
                else
                    role, members)

    let given (choice: Choice) : Given.Given =
        let given = Cluster.given deployment (membersOf choice)

        { given with
            Constants = given.Constants @ choice.Values
        }

    let search = Search(program, given, mostTried)

    // `x == e` says what x is once e is known.
    let solved (choice: Choice) (assigned: Set<string>) (isIt: Expr -> bool) : int64 option =
        let known (e: Expr) =
            if (condition e).Needs.IsSubsetOf assigned then
                match search.Start(choice, []) with
                | Ok started -> Given.number started e
                | Error _ -> None
            else
                None

        conditions
        |> List.tryPick (fun c ->
            match c.Expr.Node with
            | Binary(BinaryOp.Equal, a, b) when isIt a -> known b
            | Binary(BinaryOp.Equal, a, b) when isIt b -> known a
            | _ -> None)

    let total (choice: Choice) (role: string) =
        membersOf choice
        |> List.tryFind (fun (r, _) -> r = role)
        |> Option.map (fun (_, ms) -> List.length ms)
        |> Option.defaultValue 0

    let candidates (level: int64) (choice: Choice) (assigned: Set<string>) (u: Open) : Choice seq =
        let set (c: Constant) value =
            { choice with
                Values = choice.Values @ [ c.Name, value ]
            }

        match u with
        | OpenConstant c ->
            let members role =
                membersOf choice
                |> List.filter (fun (r, _) -> role = None || role = Some r)
                |> List.collect snd
                |> List.distinct

            let isIt (e: Expr) =
                match e.Node with
                | Constant n -> n = c.Name
                | _ -> false

            let isTotal (e: Expr) : bool =
                match e.Node with
                | BuiltinCall((Builtin.Sum | Builtin.Weight), arguments) -> isIt (List.last arguments)
                | _ -> false

            let weighings (role: string option) : Expr seq =
                solved choice assigned isTotal
                |> Option.fold (fun _ total -> [ total ]) totals
                |> Seq.collect (sharings c.Type (members role))

            let rec others (t: Type) : Expr list =
                match t with
                | TBool -> [ true; false ] |> List.map (BoolLiteral >> Build.make TBool)
                | TEnum e ->
                    program.Enums
                    |> List.filter (fun x -> x.Name = e)
                    |> List.collect _.Members
                    |> List.map (fun m -> Build.make t (EnumMember(e, m)))
                | TSum(_, cases) ->
                    let withField (field: Type) (rests: Expr list list) : Expr list list =
                        let values =
                            if field = TInt then
                                List.map Build.integer [ 0L .. level ]
                            else
                                others field

                        [
                            for value in values do
                                for rest in rests -> value :: rest
                        ]
                        |> List.truncate MostOfACase

                    [
                        for case in cases do
                            for fields in List.foldBack withField case.Types [ [] ] ->
                                Build.make t (Cases.make t case.Label fields)
                    ]
                | TRole r -> members (Some r) |> List.map (PrincipalAtom >> Build.make t)
                | TPrincipal -> members None |> List.map (PrincipalAtom >> Build.make t)
                | TSet(TRole r) -> members (Some r) |> prefixes t
                | TSet TPrincipal -> members None |> prefixes t
                | TSeq(TRole r as item) ->
                    // A schedule in which everybody has one turn.
                    [
                        members (Some r)
                        |> List.map (PrincipalAtom >> Build.make item)
                        |> SeqLiteral
                        |> Build.make t
                    ]
                | TSet(TSet(TRole r) as inner) ->
                    // One quorum of everybody, and none.
                    let everybody = members (Some r) |> prefixes inner |> List.truncate 1
                    [ everybody; [] ] |> List.map (SetLiteral >> Build.make t)
                | _ -> []

            match c.Type, solved choice assigned isIt with
            | TInt, Some n -> Seq.singleton (set c (Build.integer n))
            | TInt, None ->
                seq { 0L .. level }
                |> Seq.map (fun n ->
                    { set c (Build.integer n) with
                        Largest = max n choice.Largest
                    })
            | TMap(TRole r, _), _ when List.contains (Constant c.Name) weights -> weighings (Some r) |> Seq.map (set c)
            | TMap _, _ when List.contains (Constant c.Name) weights -> weighings None |> Seq.map (set c)
            | _ -> others c.Type |> Seq.map (set c)
        | SizeOf r ->
            let alone = total choice r.Name

            let add n =
                { choice with
                    Added = Map.add r.Name n choice.Added
                }

            let isIt (e: Expr) =
                match e.Node with
                | BuiltinCall(Builtin.Count, [ { Node = RoleSet x } ]) -> x = r.Name
                | _ -> false

            match solved choice assigned isIt with
            | Some n when n >= int64 alone && n <= int64 (alone + Cluster.mostAdded) ->
                Seq.singleton (add (int n - alone))
            | Some _ -> Seq.empty
            | None ->
                // An attack needs a few; more than a few do not stand in its way.
                let few = max 0 (4 - alone)
                Seq.append [ few .. few + 4 ] [ few - 1 .. -1 .. 0 ] |> Seq.map add

    let unknown (level: int64) (u: Open) : Unknown =
        let name, isNumber =
            match u with
            | OpenConstant c -> c.Name, isPlain c
            | SizeOf r -> r.Name, true

        {
            Names = Set.singleton name
            Candidates = fun choice assigned -> candidates level choice assigned u
            Most = if isNumber then None else Some mostAlike
        }

    /// The clusters found, the smallest numbers first.
    member _.Found: Instance list =
        // Of roles that no ASSUME counts there are some members besides those named.
        let free =
            program.Roles
            |> List.filter (fun r -> not (counted.Contains r.Name))
            |> List.map (fun r ->
                let named = Assumptions.named program deployment.Atoms r.Name
                r.Name, (if isMinimal then max 0 (1 - named.Length) else 3))
            |> Map.ofList

        let reachable =
            Set.unionMany [ bound; openConstants |> List.map _.Name |> Set.ofList ]

        if not (needed.IsSubsetOf(reachable + counted)) then
            []
        else
            let levels =
                if openConstants |> List.exists (fun c -> c.Type = TInt) then
                    [ 0L .. largest ]
                else
                    [ 0L ]

            levels
            // Clusters whose largest free number is smaller have been found at an earlier level.
            |> Seq.collect (fun level ->
                search.Solutions(conditions, List.map (unknown level) unknowns, adding free, bound)
                |> Seq.filter (fun choice -> choice.Largest = level))
            |> Seq.choose (fun choice ->
                search.Satisfying(choice, program.Assumptions)
                |> Option.map (fun started ->
                    {
                        Members = membersOf choice
                        Chosen = choice.Values
                        Started = started
                        Overlap = overlap
                        IsMinimal = isMinimal
                    }))
            |> Seq.truncate (if isMinimal then mostAlike else most)
            |> List.ofSeq

/// The overlaps to try: of each two SUBSET roles under one root, then of all of them. A principal runs one NODE at most.
let private overlaps (program: Program) : Overlap list =
    let isBelow = Given.isBelow program

    let canShare (roles: string list) : bool =
        let nodes =
            program.Nodes
            |> List.filter (fun n -> roles |> List.exists (fun r -> isBelow r n.Role))

        let isChain = roles |> List.exists (fun r -> List.forall (isBelow r) roles)
        nodes.Length <= 1 && not isChain

    let groups =
        program.Roles
        |> List.filter _.Parent.IsSome
        |> List.map _.Name
        |> List.groupBy (Cluster.root program)
        |> List.collect (fun (_, roles) ->
            [
                for a, b in List.allPairs roles roles do
                    if a < b then
                        [ a; b ]
            ]
            @ [ List.sort roles ])
        |> List.distinct
        |> List.filter canShare

    [
        for shared in 1..mostShared do
            for roles in groups -> { Between = roles; Shared = shared }
    ]
    |> List.truncate mostOverlaps

/// Clusters at which every ASSUME is true, those without overlap and the smallest numbers first; none where none was found.
let find (program: Program) (deployment: Deployment) : Instance list =
    [
        for overlap in None :: List.map Some (overlaps program) do
            yield! Finder(program, deployment, overlap, false).Found

        yield! Finder(program, deployment, None, true).Found
    ]
