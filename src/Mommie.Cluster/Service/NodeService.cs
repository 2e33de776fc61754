using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Mommie.Api;
using Mommie.Cluster.Processes;
using Mommie.Cluster.Programs;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Tooling.Input;

namespace Mommie.Cluster.Service;

/// <summary>Runs one node until it is asked to end, has to stop, or nobody calls it any more.</summary>
/// <param name="environment">The streams and variables of the process.</param>
/// <param name="options">Which node runs, and how.</param>
/// <param name="cancel">Shuts the node down.</param>
internal sealed class NodeService(ServiceEnvironment environment, ServiceOptions options, CancellationToken cancel)
{
    private bool isReady;

    /// <summary>Runs the node.</summary>
    /// <param name="load">Loads the program, which may take seconds.</param>
    /// <returns>The exit code, and the error that stopped the node if there was one.</returns>
    /// <exception cref="InputException">The node cannot start.</exception>
    internal async Task<(ExitCode Code, Diagnostic? Failure)> RunAsync(Func<LoadedProgram> load)
    {
        try
        {
            ReadyFile.RemoveStale(options.Ready);
            // First, so that liveness probes pass while the program is compiled.
            await using var endpoints = options.Monitor is { } at
                ? await NodeEndpoints.StartAsync(at, OwnDirectory())
                : null;
            var loaded = load();
            AssemblyContext.LoadMechanisms(options.Mechanisms);
            var logger = new NodeLog(environment.Error, ServiceManager.HasJournal(environment));
            // The log is locked first, so a second process touches nothing of the first.
            await using var node = await CreateAsync(loaded, logger);
            var growth = GrowthSummary.Of(loaded.Program);
            ServiceLog.Growth(logger, node.Self, growth);
            return (await ServeAsync(node, logger) ? ExitCode.Ok : ExitCode.Refuted, null);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            return (ExitCode.Ok, null);
        }
        catch (NodeStoppedException e)
        {
            return (ExitCode.Refuted, Stopped(e));
        }
        catch (Exception e) when (!isReady && IsRefusal(e))
        {
            throw Refused(e);
        }
    }

    private string OwnDirectory() =>
        File.Exists(Path.Combine(options.Keys, KeyFiles.Plan))
            ? options.Keys
            : Path.Combine(options.Keys, options.Self);

    private async Task<bool> ServeAsync(NodeHost node, ILogger logger)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        using var socket = options.Socket is { } path ? new CallSocket(path) : null;
        var feed = options.Shell || socket is not null ? new OutputFeed(node) : null;
        await node.StartAsync().WaitAsync(over.Token);
        // After the first turn the feed holds the OUTPUTs of earlier starts.
        await node.BacklogAsync().WaitAsync(over.Token);
        await using var shell = options.Shell ? new NodeShell(node, feed!, Print, cancel) : null;
        using var manager = new ServiceManager(environment, options.Ready);
        manager.Ready();
        isReady = true;
        _ = TellConnectedAsync(node, manager);
        var serving = socket?.ServeAsync(node, feed!, logger, over.Token) ?? Task.CompletedTask;
        try
        {
            return await UntilOverAsync(node, shell);
        }
        finally
        {
            // What callers were shown is confirmed before the log is closed.
            await over.CancelAsync();
            await serving;
        }
    }

    private ValueTask Print(string text)
    {
        environment.Output.Write(text);
        environment.Output.Flush();
        return ValueTask.CompletedTask;
    }

    private async Task<bool> UntilOverAsync(NodeHost node, NodeShell? shell)
    {
        var calls = shell?.RunAsync(environment.Input) ?? Task.Delay(Timeout.Infinite, cancel).ContinueWith(_ => true);
        if (await Task.WhenAny(calls, node.Completion) == calls && !node.Completion.IsFaulted)
            return await calls;
        try
        {
            await node.Completion;
            return true;
        }
        catch (Exception e)
        {
            // Whatever the application threw.
            throw new NodeStoppedException(e.Message);
        }
    }

    private Diagnostic Stopped(Exception cause)
    {
        var message = $"{options.Self} had to stop: {cause.Message}";
        var span = SourceSpan.WholeFile("");
        return Diagnostic.Create("MOM6006", Severity.Error, span, message, null);
    }

    private async Task<NodeHost> CreateAsync(LoadedProgram loaded, ILogger logger)
    {
        var directory = new NodeHostOptions
        {
            Directory = options.Keys,
            Self = options.Self,
            AllowUnproved = options.AllowUnproved,
            Trace = options.Trace,
            LogMode = options.IsVolatile ? LogMode.None : LogMode.Group,
        };
        var setup = NodeSetup.Open(loaded.Program, directory, loaded.NewApplication());
        try
        {
            if (Objection(setup) is { } reason)
                throw new SettingException(reason);
            setup = setup with
            {
                Plan = setup.Plan with { Principals = [.. setup.Plan.Principals.Select(Place)] },
                Logger = logger,
            };
            setup = setup with { Socket = await NodeListener.OpenAsync(setup, options.Listen, cancel) };
            return new(setup);
        }
        catch
        {
            setup.Socket?.Dispose();
            setup.Release();
            throw;
        }
    }

    // What no waiting for the port would cure.
    private string? Objection(NodeSetup setup) =>
        options.Addresses.Keys.FirstOrDefault(n => setup.Plan.Principals.All(p => p.Name != n)) is { } unknown
            ? $"--address names {unknown}, but {setup.Plan.Deployment} has no such principal"
            : setup.Objection() ?? (options.IsVolatile && setup.Directory!.IsUsed ? setup.Directory.Begin() : null);

    private PlanPrincipal Place(PlanPrincipal principal) =>
        options.Addresses.TryGetValue(principal.Name, out var address)
            ? principal with
            {
                Address = address,
            }
            : principal;

    private static async Task TellConnectedAsync(NodeHost node, ServiceManager manager)
    {
        manager.Status("running, connecting to peers");
        await node.Connected.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (node.Connected.IsCompletedSuccessfully)
            manager.Status("running, has connected to all peers");
    }

    private static bool IsRefusal(Exception e) =>
        e
            is SettingException
                or LogException
                or SocketException
                or FormatException
                or IOException
                or UnauthorizedAccessException;

    private static InputException Refused(Exception e) =>
        new("MOM6006", "", $"the node cannot start: {e.Message}", null);
}
