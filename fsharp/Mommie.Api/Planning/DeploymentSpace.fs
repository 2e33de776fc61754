namespace Mommie.Api

open System
open System.Collections.Generic
open System.Threading
open Mommie.Core
open Mommie.Core.Syntax
open Mommie.Core.Text
open Mommie.Proof
open Mommie.Proof.Optimizing

/// One way to decide an open choice.
type OpenCandidate =
    {
        /// What follows the colon; null for no line.
        Value: string | null
        /// Whether the value is a mechanism that creates tokens.
        HasToken: bool
        IsSignature: bool
        /// What the line does, in a few words.
        Purpose: string
    }

/// A `?` of a deployment, or a line that it does not have.
type OpenChoice =
    {
        /// As its header names it.
        Section: string
        /// What precedes the colon.
        Subject: string
        /// The records that it affects; empty if it must be decided whatever is sent.
        Records: IReadOnlyList<string>
        Candidates: IReadOnlyList<OpenCandidate>
    }

/// What the prover says of one way to decide all choices.
type SpaceTrial =
    {
        /// Null unless it is proved and nodes can run it.
        Plan: ResolvedPlan | null
        /// Why it must not be chosen, even if it has a plan; null if it may be.
        Obstacle: string | null
    }

/// The deployments that keep every line of a file and decide what it leaves open. A *pick* is the index of a candidate.
[<Sealed>]
type DeploymentSpace internal (o: OpenDeployment, choices: Choices.Choice list, start: int list) =

    let judge (picks: int seq) : DeploymentTree.Deployment * Results.DeploymentResult =
        let tree =
            OpenDeployment.draft o choices picks (fun _ -> "") |> OpenDeployment.parse o

        tree, OpenDeployment.judge o tree

    let warningsOf (result: Results.DeploymentResult) : Diagnostic list =
        result.Diagnostics
        |> List.filter (fun d -> d.Severity = Mommie.Core.Text.Severity.Warning)

    let tolerated =
        lazy (judge start |> snd |> warningsOf |> List.countBy _.Code |> Map.ofList)

    let evidence = UntilEvidence o

    let newWarning (tree: DeploymentTree.Deployment) (result: Results.DeploymentResult) : string option =
        warningsOf result
        |> List.groupBy _.Code
        |> List.tryFind (fun (code, all) -> all.Length > (tolerated.Value.TryFind code |> Option.defaultValue 0))
        |> Option.map (fun (code, all) ->
            let warning = List.last all
            $"{code}: {defaultArg warning.Brief warning.Message}")
        |> Option.orElseWith (fun () ->
            if evidence.Justifies tree then
                None
            else
                Some "MOM3031: no PROPERTY was shown to hold with a second call")

    let obstacleOf (result: Results.DeploymentResult) : string =
        match
            result.Obligations
            |> List.tryFind (fun each -> each.Verdict <> Discharge.Proved)
        with
        | Some each -> $"{each.Code} of {each.Record} is {Results.verdictText each.Verdict}"
        | None ->
            result.Diagnostics
            |> List.tryFind Diagnostic.isError
            |> Option.fold (fun _ d -> d.Message) "nothing is proved"

    member val Choices: IReadOnlyList<OpenChoice> =
        choices
        |> Convert.list (fun choice ->
            {
                Section = DeploymentTree.sectionName choice.Section
                Subject = choice.Subject
                Records = Convert.strings choice.Records
                Candidates =
                    choice.Candidates
                    |> Convert.list (fun c ->
                        {
                            Value = Option.toObj c.Value
                            HasToken = c.Token <> Choices.NoToken
                            IsSignature = c.Token = Choices.Signature
                            Purpose = c.Purpose
                        })
            })

    /// A pick for each choice, such that the deployment is proved and can run.
    member val Start: IReadOnlyList<int> = Convert.list id start

    /// Proves and plans the deployment with these picks. Not thread-safe.
    member _.Try(picks: IReadOnlyList<int>) : SpaceTrial =
        let tree, result = judge picks

        if result.Verdict <> Results.DeploymentVerdict.Proved then
            {
                Plan = null
                Obstacle = obstacleOf result
            }
        else
            match OpenDeployment.plan o tree with
            | Ok plan ->
                {
                    Plan = plan
                    Obstacle = newWarning tree result |> Option.toObj
                }
            | Error problems ->
                {
                    Plan = null
                    Obstacle = problems.Head.Message
                }

    /// The formatted file with these picks, and each choice's reason as a comment on its line.
    member _.Write(picks: IReadOnlyList<int>, reasons: IReadOnlyList<string>) : string =
        match
            OpenDeployment.draft o choices picks (fun index -> reasons[index])
            |> Format.formatDeployment o.Source.Path
        with
        | Ok text -> text
        | Error _ -> invalidOp $"a draft of {o.Source.Path} cannot be formatted"

    interface IDisposable with
        member _.Dispose() : unit = (o.Prover :> IDisposable).Dispose()

/// What was found out about a deployment that is to be optimized.
type SpaceReport =
    {
        /// Errors if there is no space; otherwise remarks, such as unused auditors.
        Diagnostics: IReadOnlyList<Mommie.Api.Diagnostic>
        /// Null if the input has errors or no choice is proved. The caller disposes of it.
        Space: DeploymentSpace | null
        /// Without a space: whether an obligation is refuted whatever is chosen.
        IsRefuted: bool
    }

/// Finds what a deployment leaves open.
[<AbstractClass; Sealed>]
type DeploymentSpaces =

    static let report (diagnostics: Diagnostic list) (space: DeploymentSpace | null) (isRefuted: bool) : SpaceReport =
        {
            Diagnostics = Convert.diagnostics diagnostics
            Space = space
            IsRefuted = isRefuted
        }

    static let explore (o: OpenDeployment) (clients: int) (remarks: Diagnostic list) : SpaceReport =
        let tree = OpenDeployment.parse o o.Source.Text
        let overrides = o.Options.Timeouts |> Seq.map (|KeyValue|) |> Map.ofSeq
        let timeouts = Plans.timeouts o.Program tree overrides |> fst |> List.map snd

        let load: Choices.Load =
            {
                Clients = clients
                ShortestTimeout = List.sort timeouts |> List.tryHead
            }

        match Choices.all o.Program tree load |> OpenDeployment.start o tree with
        | Error strongest ->
            let verdict, reasons = OpenDeployment.explain o strongest
            report (reasons @ remarks) null (verdict = Results.DeploymentVerdict.Refuted)
        | Ok(choices, picks) ->
            let first =
                OpenDeployment.draft o choices picks (fun _ -> "") |> OpenDeployment.parse o

            match OpenDeployment.plan o first with
            | Error problems -> report (List.map (OpenDeployment.relocate o first) problems) null false
            | Ok _ -> report remarks (new DeploymentSpace(o, choices, picks)) false

    static let errorsOf
        (program: Model.Tree.Program)
        (path: string)
        (tree: DeploymentTree.Deployment)
        : Diagnostic list =
        Proof.resolve program (path, tree)
        |> snd
        |> List.filter (fun d -> Diagnostic.isError d && d.Code <> "MOM3012")

    /// The space of a deployment, with batches sized for so many clients. Bad input is a report with errors.
    static member Open
        (source: SourceText, deployment: SourceText, options: PlanOptions, clients: int, cancel: CancellationToken)
        : SpaceReport =
        let loaded = Load.program source

        match loaded.Program, loaded.Written with
        | Some program, Some written ->
            match Deployments.load program deployment with
            | None, problems -> report (loaded.Diagnostics @ problems) null false
            | Some(_, tree), _ ->
                match
                    errorsOf program deployment.Path tree, Format.formatDeployment deployment.Path deployment.Text
                with
                | [], Ok formatted ->
                    let o =
                        {
                            Program = program
                            ProgramSource = source
                            ProgramHash = Mommie.Core.Typing.Typing.programHash written
                            Source = deployment.WithText formatted
                            Original = tree
                            Options = options
                            Prover = Deployments.prover (VerifyOptions(Solver = options.Solver)) cancel
                            Cancel = cancel
                        }

                    let found = explore o clients (Flows.unusedAuditors program)

                    if isNull (box found.Space) then
                        (o.Prover :> IDisposable).Dispose()

                    found
                | [], Error problems
                | problems, _ -> report problems null false
        | _ -> report loaded.Diagnostics null false
