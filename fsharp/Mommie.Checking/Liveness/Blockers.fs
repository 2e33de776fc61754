/// The transitions on which a property's progress depends at the end of a fair run.
///
/// The search starts at those that would change what the property awaits. From each that is disabled, it goes on to those that could
/// remove its obstacle: the publishers of the statement that it lacks, or the writers of the variables in its false condition.
module internal Mommie.Checking.Liveness.Blockers

open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Runs
open Mommie.Checking.Runs.Obstacles

/// A transition at a node, both by index.
type Site = int * int

/// What a transition does at the end of the run.
[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Status =
    | Disabled of Obstacle
    /// it could fire, and fairness does not make it
    | Optional
    | Crashed
    /// it keeps firing, or has nothing left to do
    | Working

[<NoEquality; NoComparison>]
type Blocker =
    {
        Site: Site
        /// how many transitions lie between it and the property
        Distance: int
        Status: Status
    }

/// The parts of a formula that have to become true, or all of it if it has no such part.
let private awaited (formula: Expr) : Expr list =
    let parts =
        [
            for e in Walk.all formula do
                match e.Node with
                | Eventually goal
                | LeadsTo(_, goal) -> goal
                | _ -> ()
        ]

    if parts.IsEmpty then [ formula ] else parts

let private publishes (record: string) (body: Statement list) : bool =
    body
    |> List.exists (fun s ->
        match s.Node with
        | PublishStatement p -> p.RecordType = record
        | _ -> false)

let private cites (record: string) (body: Statement list) : bool =
    Walk.publishesIn body
    |> List.collect Walk.citedPatterns
    |> List.exists (Views.matches record)

/// The bodies of the honest nodes' transitions, without what the constants switch off. That includes a transition which waits for a
/// record type that only such code publishes.
let private switchedOn (started: Started) (state: State) : Map<Site, Statement list> =
    let world = started.World
    let hasLies = state[Place.byz].Items.Length > 0

    let honest =
        Array.indexed world.Instances
        |> Array.filter (fun (_, node) -> not (isByzantine state node.Principal))

    let inits =
        [
            for _, node in honest do
                yield! Switches.statements started node (defaultArg node.Plan.Node.Init [])
        ]

    let rec prune (bodies: Map<Site, Statement list>) : Map<Site, Statement list> =
        let isOff (record: string) : bool =
            not (hasLies || publishes record inits || Seq.exists (publishes record) bodies.Values)
            && world.Program.Nodes
               |> List.exists (Walk.bodies >> List.exists (Walk.publishesType record))

        let kept =
            bodies
            |> Map.filter (fun (i, k) _ ->
                world.Instances[i].Plan.Transitions[k].Transition.When
                |> List.forall (Views.typesOf >> List.forall isOff >> not))

        if kept.Count = bodies.Count then kept else prune kept

    prune (
        Map
            [
                for i, node in honest do
                    for k, t in List.indexed node.Plan.Transitions do
                        if not (Switches.isOff started node t.Transition) then
                            (i, k), Switches.statements started node t.Transition.Body
            ]
    )

/// What depends on what, in one state.
[<Sealed>]
type Dependencies(started: Started, state: State) =
    let world = started.World
    let bodies: Map<Site, Statement list> = switchedOn started state

    let sites (isWanted: Instance -> Transition -> Statement list -> bool) : Site list =
        [
            for KeyValue((i, k), body) in bodies do
                if isWanted world.Instances[i] world.Instances[i].Plan.Transitions[k].Transition body then
                    i, k
        ]

    /// To assign a literal that the variable already holds changes nothing.
    let changes (node: Instance) (variable: string) (body: Statement list) : bool =
        let holds (e: Expr) : bool =
            node.Plan.Node.Variables
            |> List.tryFindIndex (fun v -> v.Name = variable)
            |> Option.map (fun offset -> state[node.Base + offset])
            |> Option.exists (fun now -> not (isAbsent now) && Show.expr world.Program e = Show.value world.Program now)

        body
        |> List.exists (fun s ->
            match s.Node with
            | Assign(v, e) -> v = variable && not (holds e)
            | AssignAt(v, _, _) -> v = variable
            | _ -> false)

    let publishers (isIssuer: Value -> bool) (record: string) : Site list =
        sites (fun node _ body -> isIssuer node.Principal && publishes record body)

    let anyIssuer (_: Value) : bool = true

    /// The transitions that can change a source. `me` is the node that reads it, if one does.
    let writers (me: Instance option) (source: Reads.Source) : Site list =
        match source with
        | Reads.Source.Variable name ->
            sites (fun node _ body ->
                me |> Option.exists (fun reader -> Value.Same(reader.Principal, node.Principal))
                && changes node name body)
        | Reads.Source.NodeVariable(role, name) ->
            sites (fun node _ body -> node.Plan.Node.Role = role && changes node name body)
        | Reads.Source.Known record
        | Reads.Source.Published record -> publishers anyIssuer record
        | Reads.Source.History _
        | Reads.Source.Pure _
        | Reads.Source.Honest
        | Reads.Source.Correct -> []

    /// The transitions that could let this one make progress.
    let helpers ((i, k): Site) (status: Status) : Site list =
        let me = world.Instances[i]
        let t = me.Plan.Transitions[k].Transition

        let ofExprs (exprs: Expr list) : Site list =
            Reads.atNode me.Plan.Node exprs
            |> List.ofSeq
            |> List.collect (writers (Some me))

        let ofPattern (isIssuer: Value -> bool) (p: Pattern) : Site list =
            List.collect (publishers isIssuer) (Views.typesOf p)

        let ofPatterns () : Site list =
            List.collect (ofPattern anyIssuer) t.When

        match status with
        // A citation would promise it the statements that it may use.
        | Status.Optional ->
            List.collect Views.typesOf t.When
            |> List.collect (fun record -> sites (fun _ _ body -> cites record body))
        | Status.Crashed -> []
        | Status.Disabled {
                              Need = Need.Statements(p, Some lacking)
                          } ->
            ofPattern (fun issuer -> lacking |> List.exists (fun other -> Value.Same(other, issuer))) p
        | Status.Disabled { Need = Need.Statements(p, None) } -> ofPattern anyIssuer p @ ofExprs (Walk.patternExprs p)
        | Status.Disabled { Need = Need.Removal record } ->
            sites (fun node taker _ ->
                Value.Same(node.Principal, me.Principal)
                && List.exists (Views.matches record) taker.When)
        // Another statement may satisfy a condition that reads the trigger's names.
        | Status.Disabled { Need = Need.Condition e } ->
            ofExprs [ e ] @ (if (Walk.localNames e).IsEmpty then [] else ofPatterns ())
        | Status.Disabled { Need = Need.Unknown }
        | Status.Working -> ofPatterns () @ ofExprs (Walk.triggerExprs t)

    /// Whether the constants leave the transition on.
    member _.IsOn(site: Site) : bool = bodies.ContainsKey site

    /// The blockers of a formula, the nearest first. `named` are the principals that the violation is about: the other nodes of their
    /// roles are not at fault, unless one of these waits for them.
    member _.Blockers(formula: Expr, named: string list, statusOf: Site -> Status) : Blocker list =
        let isConcerned ((i, _): Site) : bool =
            let isNamed (node: Instance) : bool = List.contains node.Principal.Text named
            let role = world.Instances[i].Plan.Node.Role

            isNamed world.Instances[i]
            || not (
                world.Instances
                |> Array.exists (fun node -> node.Plan.Node.Role = role && isNamed node)
            )

        let first, others =
            Reads.inProgram world.Program (awaited formula)
            |> List.ofSeq
            |> List.collect (writers None)
            |> List.partition isConcerned

        let seen = HashSet<Site>()

        let rec from (distance: int) (level: Site list) : Blocker list =
            match List.filter seen.Add level with
            | [] -> []
            | fresh ->
                let found =
                    [
                        for site in fresh ->
                            {
                                Site = site
                                Distance = distance
                                Status = statusOf site
                            }
                    ]

                found
                @ from (distance + 1) (found |> List.collect (fun b -> helpers b.Site b.Status))

        from 0 (if first.IsEmpty then others else first)
