/// The parts of a transition that a quorum may decide. Programs spell quorums in many ways, so this follows the data: a condition is one
/// if it can depend on more than one receipt. To take too much for a quorum only asks the log for a further variable.
module internal Mommie.Checking.Logs.Quorums

open Mommie.Core
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

let hasThreshold (p: Pattern) : bool =
    p.Issuer.IsAtLeast || p.Issuer.IsExactlyMany || p.Issuer.IsAllOf

let rec private hasPrincipals (t: Type) : bool =
    match t with
    | TRole _
    | TPrincipal -> true
    | TSet item
    | TSeq item -> hasPrincipals item
    | TMap(key, item) -> hasPrincipals key || hasPrincipals item
    | TTuple items -> List.exists hasPrincipals items
    | _ -> false

/// The variables in which a node adds up its receipts: those that a WHEN updates from their old value. A log of entries is none.
let private tallies (node: Node) : Variable list =
    let updates (v: Variable) (t: Transition) : bool =
        let statements = Walk.statements t.Body |> List.ofSeq

        let reads (s: Statement) : bool =
            match s.Node with
            | AssignAt(name, _, _) -> name = v.Name
            | Assign(name, _) when name <> v.Name -> false
            | Assign(_, e)
            | LocalValue(_, e) -> (Reads.variables (Reads.atNode node [ e ])).Contains v.Name
            | _ -> false

        not t.When.IsEmpty && (Walk.assignedIn t.Body).Contains v.Name && List.exists reads statements

    node.Variables
    |> List.filter (fun v -> (not v.Type.IsTSeq || hasPrincipals v.Type) && List.exists (updates v) node.Transitions)

/// The tallies that record who has answered. They are a quorum's bookkeeping, and not what it decides.
let voters (node: Node) : Set<string> =
    set
        [
            for v in tallies node do
                if hasPrincipals v.Type && (v.Type.IsTSet || v.Type.IsTMap || v.Type.IsTSeq) then
                    v.Name
        ]

/// The blocks of a transition that depend on a quorum. Where it is not clear what that decides, each statement is such a block.
let blocks (node: Node) (t: Transition) : Statement list list =
    let added = set [ for v in tallies node -> v.Name ]

    let readsAny (among: Set<string>) (e: Expr) : bool =
        let reads = Reads.atNode node [ e ]
        not (Reads.known reads).IsEmpty || Set.exists among.Contains (Reads.variables reads)

    let counts: Expr -> bool = readsAny added

    let rec inside (body: Statement list) : Statement list list =
        [
            for i, s in List.indexed body do
                match s.Node with
                | If(condition, whenTrue, whenFalse) when counts condition -> yield! [ whenTrue; whenFalse ]
                | If(_, whenTrue, whenFalse) -> yield! inside whenTrue @ inside whenFalse
                | ForEach(_, source, inner) when counts source -> inner
                | ForEach(_, _, inner) -> yield! inside inner
                | LocalValue(_, e) when counts e -> yield! List.map List.singleton (List.skip i body)
                | Assign(name, e)
                | AssignAt(name, _, e) when readsAny (added.Remove name) e -> [ s ]
                | _ -> ()
        ]

    if
        t.When.Length > 1
        || List.exists hasThreshold t.When
        || List.exists counts (Walk.triggerExprs t)
    then
        [ t.Body ]
    else
        inside t.Body

/// For each Bool or ENUM variable that a quorum decides, directly or through the guard of a further transition: the values, as text, that
/// the program plainly gives it without one. Any other, such as the role of a leader, may need the quorum.
let freeValues (program: Program) (node: Node) : Map<string, Set<string>> =
    let direct = node.Transitions |> List.collect (blocks node) |> List.concat

    let flags =
        node.Variables |> List.filter (fun v -> v.Type.IsTBool || v.Type.IsTEnum)

    let decided = Set.intersect (Walk.assignedIn direct) (set [ for v in flags -> v.Name ])

    Map
        [
            for v in flags do
                let follows (t: Transition) : bool =
                    Reads.variables (Reads.atNode node (Walk.triggerExprs t))
                    |> Set.exists (decided.Remove v.Name).Contains

                let under = direct @ (node.Transitions |> List.filter follows |> List.collect _.Body)

                if (Walk.assignedIn under).Contains v.Name then
                    v.Name,
                    set
                        [
                            Semantics.Show.expr program v.Initial
                            for s in Seq.except (Walk.statements under) (Walk.nodeStatements node) do
                                match s.Node with
                                | Assign(name, e) when name = v.Name -> Semantics.Show.expr program e
                                | _ -> ()
                        ]
        ]
