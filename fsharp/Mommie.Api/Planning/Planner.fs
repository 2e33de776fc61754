namespace Mommie.Api

open System
open System.Collections.Generic
open System.Threading
open Mommie.Core
open Mommie.Core.Syntax
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Core.Text
open Mommie.Proof

/// From a program and a deployment to what nodes read.
[<AbstractClass; Sealed>]
type Planner =

    static let dictionary (pairs: (string * 'v) list) : IReadOnlyDictionary<string, 'v> =
        let all = SortedDictionary<string, 'v>(StringComparer.Ordinal)

        for name, value in pairs do
            all[name] <- value

        all

    static let mechanism isSimulated (m: Plans.PlanMechanism) : PlannedMechanism =
        let of' keys group : PlannedMechanism =
            {
                Name = m.Name
                Keys = keys
                Group = group
                Liars = 0L
                // A simulated token is what the description says; a real one is what the class makes.
                Covers =
                    if isSimulated then
                        m.Covers |> Option.map Convert.strings |> Option.toObj
                    else
                        null
                Class = if isSimulated then null else Option.toObj m.Class
            }

        match m.Keys with
        | Plans.Keys.Channel -> of' PlannedKeys.Channel null
        | Plans.Keys.Pair -> of' PlannedKeys.Pair null
        | Plans.Keys.Group members -> of' PlannedKeys.Group (Convert.strings members)
        | Plans.Keys.Issuer -> of' PlannedKeys.Issuer null
        | Plans.Keys.Verifier -> of' PlannedKeys.Verifier null
        | Plans.Keys.Attested(parties, liars) ->
            { of' PlannedKeys.Attested (Convert.strings parties) with
                Liars = liars
            }

    static let rec expression (c: Computations.Computation) : PlannedExpression =
        {
            Operation = c.Operation
            Name = Option.toObj c.Name
            Arguments = Convert.list expression c.Arguments
        }

    static let stage (stage: Plans.Stage, time) : PlannedStage =
        let of' kind holders sizes : PlannedStage =
            {
                Kind = kind
                Time = time
                Holders = holders |> List.map (fun (role, e) -> role, expression e) |> dictionary
                Sizes = dictionary sizes
            }

        match stage with
        | Plans.Stage.Relay holders -> of' "Relay" holders []
        | Plans.Stage.Quorum sizes -> of' "Quorum" [] sizes
        | Plans.Stage.Flood -> of' "Flood" [] []
        | Plans.Stage.Pull holders -> of' "Pull" holders []

    static let line isSimulated (l: Plans.PlanLine) : PlannedLine =
        {
            Record = Option.toObj l.Record
            From = Convert.strings l.From
            To = Convert.strings l.To
            Anyone = l.Anyone
            Mechanisms = Convert.list (mechanism isSimulated) l.Mechanisms
            Text = l.Text
        }

    static let trust (entry: Plans.PlanTrust) : PlannedTrust =
        {
            Purpose =
                match entry.Purpose with
                | Trust.Purpose.Handshake -> "Handshake"
                | Trust.Purpose.Evidence -> "Evidence"
                | Trust.Purpose.Echo -> "Echo"
            IsNonRepudiation = entry.IsNonRepudiation
            Line = entry.Line
            Mechanism = defaultArg entry.Mechanism -1
            Direction =
                match entry.Direction with
                | Trust.Direction.Forward -> "Forward"
                | Trust.Direction.Backward -> "Backward"
                | Trust.Direction.Anyone -> "Anyone"
        }

    static let clocks (planned: Plans.PlanClocks) : PlannedClocks =
        {
            DriftPerBillion = planned.DriftPerBillion
            Agreed = Convert.strings planned.Agreed
            OrderedPairs =
                planned.OrderedPairs
                |> Convert.list (fun (shorter, longer) -> ({ Shorter = shorter; Longer = longer }: PlannedOrder))
        }

    static let resolved
        isSimulated
        (program: Model.Tree.Program)
        hash
        (name: string, verdict: ProofVerdict)
        (plan: Plans.Plan)
        : ResolvedPlan =
        {
            Program = program.Name
            ProgramHash = hash
            Deployment = name
            Verdict = verdict
            Principals =
                plan.Principals
                |> Convert.list (fun (name, role, address) ->
                    {
                        Name = name
                        Role = Option.toObj role
                        Address = Option.toObj address
                    })
            Roles =
                plan.Roles
                |> Convert.list (fun (name, set, members) ->
                    {
                        Name = name
                        Set = set
                        Members = Convert.strings members
                    })
            Constants = dictionary plan.Constants
            Timeouts = dictionary plan.Timeouts
            Clocks = plan.Clocks |> Option.map clocks |> Option.toObj
            Channels =
                plan.Channels
                |> Convert.list (fun (kind, from, to') ->
                    {
                        Kind =
                            match kind with
                            | ChannelKind.Tls -> "TLS"
                            | ChannelKind.Vpn -> "VPN"
                        From = Convert.strings from
                        To = Convert.strings to'
                    })
            Authentication = Convert.list (line isSimulated) plan.Authentication
            NonRepudiation = Convert.list (line isSimulated) plan.NonRepudiation
            Views = Typing.Companions.hasViews program
            Trust = Convert.list trust plan.Trust
            Dissemination =
                plan.Dissemination
                |> Convert.list (fun l ->
                    {
                        Record = Option.toObj l.Record
                        From = Convert.strings l.From
                        To = Convert.strings l.To
                        Stages = Convert.list stage l.Stages
                        Until = l.Until
                    })
            Batching =
                plan.Batching
                |> Convert.list (fun l ->
                    {
                        Record = Option.toObj l.Record
                        From = Convert.strings l.From
                        To = Convert.strings l.To
                        Count = l.Count
                        Delay = Option.toNullable l.Delay
                    })
            Chunking =
                plan.Chunking
                |> Convert.list (fun t ->
                    {
                        TypeName = t.TypeName
                        TreeHash = t.TreeHash
                        IsComputed = t.IsComputed
                    })
            Digests =
                plan.Digests
                |> Convert.list (fun r ->
                    {
                        Record = r.Record
                        Field = r.Field
                        Content = Option.toObj r.Content
                        Hash = r.Hash
                    })
        }

    static let addresses (tree: Deployment) =
        tree.Sections
        |> List.collect _.Entries
        |> List.choose (fun e ->
            match e with
            | Principal(name, _, Some address, _) -> Some(name.Text, address)
            | _ -> None)
        |> Map.ofList

    /// Grows each role without a given size to the largest that a MODEL has, and to two members, as far as ASSUME allows.
    /// A claim about two members of a role cannot fail in a smaller cluster.
    static let enlarged
        (program: Model.Tree.Program)
        (deployment: Deployment.Deployment)
        (given: Map<string, int>)
        (smallest: Cluster.Cluster)
        : Cluster.Cluster =
        let sizeIn (members: (string * string list) list) (role: string) : int =
            members |> List.sumBy (fun (name, all) -> if name = role then all.Length else 0)

        let grow
            (sizes: Map<string, int>, cluster: Cluster.Cluster)
            (role: string)
            : Map<string, int> * Cluster.Cluster =
            let wanted =
                List.max (2 :: [ for model in program.Models -> sizeIn model.Principals role ])

            let keepsOthers (larger: Cluster.Cluster) : bool =
                cluster.Members
                |> List.forall (fun (other, all) -> sizeIn larger.Members other >= all.Length)

            [ wanted .. -1 .. sizeIn cluster.Members role + 1 ]
            |> List.tryPick (fun size ->
                Cluster.find program deployment (sizes.Add(role, size))
                |> Result.toOption
                |> Option.filter keepsOthers
                |> Option.map (fun larger -> sizes.Add(role, size), larger))
            |> Option.defaultValue (sizes, cluster)

        let rec depth (role: Model.Tree.Role) : int =
            role.Parent
            |> Option.bind program.TryFindRole
            |> Option.fold (fun _ parent -> depth parent + 1) 0

        // Subsets come first, since the size of their parent would limit them once it is fixed.
        program.Roles
        |> List.sortByDescending depth
        |> List.map _.Name
        |> List.filter (given.ContainsKey >> not)
        |> List.fold grow (given, smallest)
        |> snd

    /// What the deployment lacks to run, or its plan without a verdict.
    static let plan
        (source: SourceText)
        (program: Model.Tree.Program)
        (tree: Deployment)
        (options: PlanOptions)
        : Result<Plans.Plan, Diagnostic list> =
        let sets = program.Roles |> List.map _.Set

        let asked =
            Load.unknown "MOM8014" "role set" source.Path sets options.Members.Keys
            @ Load.unknown "MOM8014" "DURATION" source.Path program.Durations options.Timeouts.Keys

        match Proof.resolve program (source.Path, tree) with
        | None, problems -> Error problems
        | Some(deployment, catalogue), _ ->
            let timeouts, unset =
                options.Timeouts
                |> Seq.map (fun t -> t.Key, t.Value)
                |> Map.ofSeq
                |> Plans.timeouts program tree

            let problems =
                asked
                @ Plans.unsupported options.Simulated program catalogue deployment
                @ Plans.missing program deployment
                @ (if unset.IsEmpty then
                       Plans.missingForClocks program deployment
                   else
                       unset)

            if not problems.IsEmpty then
                Error problems
            else
                let sizes =
                    program.Roles
                    |> List.choose (fun r ->
                        match options.Members.TryGetValue r.Set with
                        | true, n -> Some(r.Name, n)
                        | _ -> None)
                    |> Map.ofList

                let known = addresses tree

                Cluster.find program deployment sizes
                |> Result.map (
                    if options.EnlargesRoles then
                        enlarged program deployment sizes
                    else
                        id
                )
                |> Result.map (fun cluster ->
                    Cluster.number program deployment cluster
                    |> Plans.plan program catalogue deployment cluster timeouts (fun p -> Map.tryFind p known))

    static let unproved (proof: DeploymentReport) : Diagnostic list =
        let wrong verdict =
            [
                Diagnostic.error "MOM6005" (Load.wholeFile proof.File) $"the deployment {proof.Name} is {verdict}"
                |> Diagnostic.withMend "`mommie verify` says why, and how to fix it; --allow-unproved continues anyway."
            ]

        match proof.Verdict with
        | ProofVerdict.Proved -> []
        | ProofVerdict.Refuted -> wrong "refuted"
        | _ -> wrong "undecided"

    /// The program that the nodes of a plan with companions run, with a warning if that is not the one that `verify` checks.
    static let accompanied (source: SourceText) : Load.Loaded =
        let loaded = Load.asReleased source

        let warnings =
            [
                for program in Option.toList loaded.Program do
                    for view in program.Records |> List.filter _.Origin.IsUnion |> List.truncate 1 do
                        Diagnostic.warning
                            "MOM3042"
                            view.Span
                            "with these keys, this pattern matches companion statements as in release 0.5.0, which no MODEL checks"
                        |> Diagnostic.withMend "When you can, start a cluster with new keys."
            ]

        { loaded with
            Program = Option.map Typing.Companions.add loaded.Program
            Diagnostics = loaded.Diagnostics @ warnings
        }

    /// The hash that tells a program from others: of its text without layout, comments, INVARIANTs, PROPERTYs and MODELs.
    /// Null where the text cannot be read.
    static member ProgramHash(source: SourceText) : string | null =
        (Load.program source).Written
        |> Option.map Mommie.Core.Typing.Typing.programHash
        |> Option.toObj

    /// The deployment with the lengths that `options` gives to the DURATIONs of CLOCK. It is what must be proved and planned.
    static member internal AsRun
        (deployment: SourceText, program: Model.Tree.Program, tree: Deployment, options: PlanOptions)
        : Deployment =
        let given = options.Timeouts |> Seq.map (|KeyValue|) |> Map.ofSeq
        Clocks.overriding program given (Load.wholeFile deployment.Path) tree

    /// The plan of a deployment that the caller has proved, `AsRun`.
    static member internal OfProved
        (deployment: SourceText, program: Model.Tree.Program, hash: string, tree: Deployment, options: PlanOptions)
        : Result<ResolvedPlan, Diagnostic list> =
        let name = IO.Path.GetFileNameWithoutExtension deployment.Path

        plan deployment program (Planner.AsRun(deployment, program, tree, options)) options
        |> Result.map (resolved options.Simulated program hash (name, ProofVerdict.Proved))

    /// Proves a deployment and makes its plan. Bad input is a report with errors, never an exception.
    static member Prepare
        (
            source: SourceText,
            deployment: SourceText,
            options: PlanOptions,
            progress: IProgress<Progress>,
            cancel: CancellationToken
        ) : PlanReport =
        let refused diagnostics proof =
            {
                Diagnostics = Convert.diagnostics diagnostics
                Deployment = proof
                Plan = null
            }

        let loaded =
            if options.Companions then
                accompanied source
            else
                Load.program source

        match loaded.Program, loaded.Written with
        | Some program, Some written ->
            match Deployments.load program deployment with
            | None, problems -> refused (loaded.Diagnostics @ problems) null
            | Some(_, tree), problems ->
                let input = loaded.Diagnostics @ problems
                let tree = Planner.AsRun(deployment, program, tree, options)

                match plan deployment program tree options with
                | Error problems -> refused (input @ problems) null
                | Ok plan ->
                    let verify = VerifyOptions(Solver = options.Solver, Advice = false)
                    use prover = Deployments.prover verify cancel

                    let proof, remarks =
                        Deployments.prove verify prover progress cancel program (deployment, tree)

                    let limits =
                        fst (Proof.resolve program (deployment.Path, tree))
                        |> Option.toList
                        |> List.collect (fun (resolved, _) -> QuorumLimits.warnings program resolved plan)

                    let all = input @ remarks @ limits
                    let verdict = if options.AllowUnproved then [] else unproved proof

                    if List.exists Diagnostic.isError all || not verdict.IsEmpty then
                        refused (all @ verdict) proof
                    else
                        {
                            Diagnostics = Convert.diagnostics all
                            Deployment = proof
                            Plan =
                                resolved
                                    options.Simulated
                                    program
                                    (Mommie.Core.Typing.Typing.programHash written)
                                    (proof.Name, proof.Verdict)
                                    plan
                        }
        | _ -> refused loaded.Diagnostics null
