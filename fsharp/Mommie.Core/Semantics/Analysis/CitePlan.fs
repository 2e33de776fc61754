/// Which citations can change what is due in a temporal property's machine (docs/internals/semantics.md, CITING).
/// The *carrier* of a citation is the statement that cites it.
module Mommie.Core.Semantics.CitePlan

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.RetirePlan

/// How a temporal property's machine treats the CITINGs of a program.
type CitePlan =
    {
        /// (carrier type, cited type): these citations are state
        Pairs: (string * string) list
        /// the citations that the machine cannot evaluate
        Ignored: Citation list
        /// cited types that a receiver may retire
        Revocable: Set<string>
        /// (role, cited type): the node remembers whatever it uses, because an auditor may get it only from this node
        Remembered: Set<string * string>
        /// (role, cited type): it matters when statements arrive, so each does in a step of its own
        Stepwise: Set<string * string>
        /// cited types whose lies are not counted
        UncitedLies: Set<string>
        /// the guarantees that are left out, as sentences
        Unheeded: string list
    }

    /// Whether the machine evaluates a citation of one of the pairs.
    member this.Counts(citation: Citation) : bool =
        not (List.contains citation this.Ignored)

/// One citation of one PUBLISH.
type private Site =
    {
        Node: Node
        Publish: Publish
        Citation: Citation
        IsPeriodic: bool
    }

    member this.Pattern: Pattern = snd (Walk.flatten this.Citation)
    member this.Record: string = this.Pattern.Record

let private sitesOf (node: Node) : Site list =
    let init = [ for body in Option.toList node.Init -> body, false ]

    [
        for body, repeats in init @ [ for t in node.Transitions -> t.Body, recurs t ] do
            for p in Walk.publishesIn body do
                for citation in p.Citing do
                    {
                        Node = node
                        Publish = p
                        Citation = citation
                        IsPeriodic = repeats
                    }
    ]

let private publishesOf (program: Program) (record: string) : Publish list =
    List.collect Walk.publishesOf program.Nodes
    |> List.filter (fun p -> p.RecordType = record)

/// Whether every auditor of an honest statement of the type is also its verifier.
let private isAddressed (program: Program) (record: string) : bool =
    publishesOf program record
    |> List.forall (fun p -> p.Auditors.Node.IsNoOneSet || p.Auditors = p.Verifiers)

/// Whether a citation of the type can give a node something that it reads and is not permanently sure of.
let private matters (program: Program) (model: Model) (retire: RetirePlan) (record: string) : bool =
    let reads = program.Nodes |> List.collect (readsOf record)

    let mayEnd =
        program.Faults |> List.exists _.Kind.IsCrash
        || Budgets.applies program model Mommie.Core.Syntax.Tree.RunBudget.Losses
        || retire.Retires record
        || publishesOf program record |> List.exists _.Until.IsSome

    let mayBeAudited =
        reads |> List.exists _.Pattern.Verifier.IsAnyVerifier
        && (hasLies program || not (isAddressed program record))

    not reads.IsEmpty && (mayEnd || mayBeAudited)

/// Classifies the CITINGs of a program. `isChosen`: the EXTERN's results are chosen. `allExplicit`: *deliver* is off.
let make
    (program: Program)
    (model: Model)
    (retire: RetirePlan)
    (isChosen: string -> bool)
    (allExplicit: bool)
    : CitePlan =
    let obstacleOf (site: Site) : string option =
        selectorObstacle isChosen site.Node (Walk.citationExprs site.Citation) site.Pattern

    let approximated, counted =
        List.collect sitesOf program.Nodes
        |> List.filter (fun site ->
            matters program model retire site.Record
            && not (retire.Unpromised.Contains site.Record)
            && not (retire.Unpromised.Contains site.Publish.RecordType))
        |> List.partition (obstacleOf >> Option.isSome)

    let revocable =
        Set.map snd (retire.Dropping + retire.Shelving)
        |> Set.intersect (set [ for site in counted -> site.Record ])

    let forwarding = counted |> List.filter (fun site -> not (isOwn site.Pattern))

    let stepwise =
        set
            [
                // A citation that is repeated is not sent again, so holding more can also promise less.
                for site in forwarding do
                    if revocable.Contains site.Record then
                        site.Node.Role, site.Record
                for site in counted |> List.filter _.IsPeriodic do
                    for node in program.Nodes do
                        node.Role, site.Record
            ]

    // Such a lie arrives with ANYONE as its auditors, although its issuer could have made it impossible to cite.
    let holdsStrongLies (site: Site) : bool =
        let reads = readsOf site.Record site.Node

        List.exists (fun (l: Polarity.Look) -> hasOpenAuditors l.Pattern) reads
        && (allExplicit
            || stepwise.Contains(site.Node.Role, site.Record)
            || retire.Recurring.Contains site.Record
            || retire.Strict.ContainsKey site.Record
            || not (List.forall (fun (l: Polarity.Look) -> l.IsTrigger) reads))

    let uncitedLies =
        forwarding
        |> List.filter (fun site -> hasLies program && holdsStrongLies site)
        |> List.map _.Record
        |> set

    {
        Pairs = List.distinct [ for site in counted -> site.Publish.RecordType, site.Record ]
        Ignored = approximated |> List.map _.Citation
        Revocable = revocable
        Remembered =
            set
                [
                    for site in forwarding do
                        if not (isAddressed program site.Record) then
                            site.Node.Role, site.Record
                ]
        Stepwise = stepwise
        UncitedLies = uncitedLies
        Unheeded =
            List.distinct
                [
                    for site in approximated do
                        $"that a cited {site.Record} is promised (its CITING {(obstacleOf site).Value})"
                    for role, record in retire.Dropping + retire.Shelving do
                        if revocable.Contains record && Restarts.mayRestart program role then
                            $"that a restart renews the citations of a {record} that its node had retired"
                    for record in uncitedLies do
                        $"that a cited lie of type {record} is promised (an auditor slot of the type is not constant)"
                ]
    }

/// What the node's RETIREs and CITINGs add to its reads. The statements of these types arrive in steps of their own, and their lies in the
/// forms that these patterns ask for.
let looks (program: Program) (retire: RetirePlan) (cite: CitePlan) (node: Node) : Polarity.Look list =
    let patterns =
        [
            for record in program.Records |> List.map _.Name do
                yield! strictForms retire record node

                if cite.Stepwise.Contains(node.Role, record) then
                    yield! patternsOf record node
        ]

    [
        yield! Polarity.ofCitations node
        for p in patterns do
            {
                Polarity.Look.Pattern = p
                Sense = Polarity.Sense.Positive
                IsTrigger = false
            }
    ]
