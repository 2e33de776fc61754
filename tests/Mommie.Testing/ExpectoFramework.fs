namespace Mommie.Testing

open System
open System.IO.Enumeration
open System.Text.RegularExpressions
open System.Threading.Tasks
open Expecto
open Expecto.Impl
open Microsoft.Testing.Platform.Builder
open Microsoft.Testing.Platform.Capabilities.TestFramework
open Microsoft.Testing.Platform.CommandLine
open Microsoft.Testing.Platform.Extensions
open Microsoft.Testing.Platform.Extensions.CommandLine
open Microsoft.Testing.Platform.Extensions.Messages
open Microsoft.Testing.Platform.Extensions.TestFramework
open Microsoft.Testing.Platform.Requests
open Microsoft.Testing.Platform.Services
open Mommie.Seeding

/// The options that select tests, as xunit names them. They match a dotted name or a trait; `*` matches anything.
type private FilterOptions() =
    static member Including: string list = [ "filter-method"; "filter-display-name" ]
    static member Excluding: string = "filter-not-display-name"
    static member WithTrait: string = "filter-trait"
    static member WithoutTrait: string = "filter-not-trait"

    interface IExtension with
        member _.Uid = "Mommie.Expecto.Filter"
        member _.Version = "1"
        member _.DisplayName = "Expecto filter"
        member _.Description = "Selects tests by name"
        member _.IsEnabledAsync() = Task.FromResult true

    interface ICommandLineOptionsProvider with
        member _.GetCommandLineOptions() =
            let option (name: string) (effect: string) : CommandLineOption =
                let description = $"{effect} the tests that match one of the patterns."

                CommandLineOption(name, description, ArgumentArity.OneOrMore, false)

            [|
                for name in FilterOptions.Including do
                    option name "Runs"
                option FilterOptions.Excluding "Omits"
                option FilterOptions.WithTrait "Runs"
                option FilterOptions.WithoutTrait "Omits"
            |]

        member _.ValidateOptionArgumentsAsync(_, _) = ValidationResult.ValidTask
        member _.ValidateCommandLineOptionsAsync _ = ValidationResult.ValidTask

/// Runs the Expecto tests of one assembly on Microsoft.Testing.Platform, so that every test project of this repository,
/// F# or C#, is started, listed and counted in one way.
type private ExpectoFramework(tests: FlatTest list, options: ICommandLineOptions) =

    /// None if the option is absent.
    let matches (texts: string list) (option: string) : bool option =
        match options.TryGetOptionArgumentList option with
        | true, NonNull patterns ->
            Seq.allPairs patterns texts
            |> Seq.exists (fun (pattern, text) -> FileSystemName.MatchesSimpleExpression(pattern, text))
            |> Some
        | _ -> None

    let isSelected (flat: FlatTest) : bool =
        let name, traits = [ Tier.nameOf flat ], Tier.traitsOf flat

        matches name FilterOptions.Excluding <> Some true
        && matches traits FilterOptions.WithoutTrait <> Some true
        && matches traits FilterOptions.WithTrait <> Some false
        && FilterOptions.Including
           |> List.forall (fun option -> matches name option <> Some false)

    /// In a campaign, the oracles run one at a time, each for its share of the time.
    let scheduled (flat: FlatTest) : Test =
        let named (code: TestCode) : Test =
            TestLabel(Tier.nameOf flat, TestCase(code, flat.state), flat.state)

        match Seeds.Campaign, flat.test with
        | NonNull campaign, Sync run ->
            let timed () : unit =
                campaign.BeginOracle()

                try
                    run ()
                finally
                    campaign.EndOracle(Tier.nameOf flat)

            testSequenced (named (Sync timed))
        | _ -> Test.Sequenced(flat.sequenced, named flat.test)

    let wanted (filter: ITestExecutionFilter) =
        let chosen =
            match filter with
            | :? TestNodeUidListFilter as filter ->
                let uids = filter.TestNodeUids |> Seq.map _.Value |> Set.ofSeq
                uids.Contains
            | _ -> fun _ -> true

        tests |> List.filter (fun flat -> chosen (Tier.nameOf flat) && isSelected flat)

    let node (name: string) (properties: IProperty list) =
        TestNode(Uid = TestNodeUid name, DisplayName = name, Properties = PropertyBag(List.toArray properties))

    // Failures are read in logs.
    let withoutColours (text: string) =
        Regex.Replace(text, "\u001b\\[[0-9;]*m", "")

    let timing (duration: TimeSpan) : IProperty =
        let now = DateTimeOffset.UtcNow
        TimingProperty(TimingInfo(now - duration, now, duration))

    interface IExtension with
        member _.Uid = "Mommie.Expecto"
        member _.Version = "1"
        member _.DisplayName = "Expecto"
        member _.Description = "Expecto on Microsoft.Testing.Platform"
        member _.IsEnabledAsync() = Task.FromResult true

    interface IDataProducer with
        member _.DataTypesProduced = [| typeof<TestNodeUpdateMessage> |]

    interface ITestFramework with
        member _.CreateTestSessionAsync _ =
            Task.FromResult(CreateTestSessionResult(IsSuccess = true))

        member _.CloseTestSessionAsync _ =
            Task.FromResult(CloseTestSessionResult(IsSuccess = true))

        member this.ExecuteRequestAsync context =
            task {
                let publish name (properties: IProperty list) =
                    context.MessageBus.PublishAsync(
                        this,
                        TestNodeUpdateMessage(context.Request.Session.SessionUid, node name properties)
                    )

                let report name properties =
                    publish name properties |> Async.AwaitTask

                match context.Request with
                | :? DiscoverTestExecutionRequest as request ->
                    for flat in wanted request.Filter do
                        do! publish (Tier.nameOf flat) [ DiscoveredTestNodeStateProperty.CachedInstance ]
                | :? RunTestExecutionRequest as request ->
                    let printer =
                        { TestPrinters.silent with
                            passed =
                                fun name duration ->
                                    report name [ PassedTestNodeStateProperty.CachedInstance; timing duration ]
                            ignored = fun name why -> report name [ SkippedTestNodeStateProperty why ]
                            failed =
                                fun name why duration ->
                                    report name [ FailedTestNodeStateProperty(withoutColours why); timing duration ]
                            exn =
                                fun name failure duration ->
                                    report name [ ErrorTestNodeStateProperty failure; timing duration ]
                        }

                    let tree = List.map scheduled (wanted request.Filter)

                    let! _ =
                        evalTestsWithCancel
                            context.CancellationToken
                            { ExpectoConfig.defaultConfig with
                                printer = printer
                            }
                            (TestList(tree, Normal))
                            false

                    ()
                | other -> failwith $"unexpected request {other.GetType()}"

                context.Complete()
            }

/// The entry point of an Expecto test project.
module Expecto =

    /// Runs every value marked `[<Tests>]` in the assembly that was started. `args` are Microsoft.Testing.Platform's.
    let run (args: string array) =
        let start tests =
            task {
                let! builder = TestApplication.CreateBuilderAsync args
                builder.CommandLine.AddProvider(Func<ICommandLineOptionsProvider>(fun () -> FilterOptions()))

                builder.RegisterTestFramework(
                    (fun _ -> TestFrameworkCapabilities()),
                    fun _ services -> ExpectoFramework(tests, services.GetCommandLineOptions())
                )
                |> ignore

                use! app = builder.BuildAsync()
                return! app.RunAsync()
            }

        match Reflection.Assembly.GetEntryAssembly() with
        | null -> failwith "no assembly was started"
        | assembly ->
            match Written.tests assembly with
            | Ok tests -> (start tests).Result
            | Result.Error why ->
                eprintfn $"{assembly.GetName().Name}: {why}"
                1
