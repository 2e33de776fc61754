using System.Net;
using System.Net.Sockets;
using System.Text;
using Mommie.Api;
using Mommie.Cli.Input;
using Mommie.Cli.Rendering;
using Mommie.Cli.Running.Processes;
using Mommie.Cli.Running.Programs;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Cli.Running.Service;

/// <summary>Runs one node until it is asked to end, has to stop, or nobody calls it any more.</summary>
/// <param name="session">The terminal.</param>
/// <param name="renderer">Says why the node has stopped.</param>
/// <param name="options">What the command line says.</param>
internal sealed class NodeService(Session session, IRenderer renderer, ServiceOptions options)
{
    private readonly Terminal terminal = session.Terminal;

    /// <summary>Runs the node.</summary>
    /// <param name="loaded">The program.</param>
    /// <returns>How the command ends.</returns>
    /// <exception cref="InputException">The node cannot start.</exception>
    internal async Task<ExitCode> RunAsync(LoadedProgram loaded)
    {
        AssemblyContext.LoadMechanisms(options.Mechanisms);
        using var manager = new ServiceManager(terminal, options.Ready);
        using var socket = Refusing(() => options.Socket is { } path ? new CallSocket(path) : null);
        await using var node = Refusing(() => new NodeHost(Setup(loaded, manager)));
        await using var shell = options.Shell ? new NodeShell(node, terminal.Output, terminal.Interrupted) : null;
        try
        {
            await node.StartAsync();
        }
        catch (Exception e) when (IsRefusal(e))
        {
            throw Refused(e);
        }

        _ = socket?.ServeAsync(node, terminal.Interrupted);
        manager.Ready();
        _ = TellConnectedAsync(node, manager);
        try
        {
            return await UntilOverAsync(node, shell) ? ExitCode.Ok : ExitCode.Refuted;
        }
        catch (OperationCanceledException) when (terminal.Interrupted.IsCancellationRequested)
        {
            return ExitCode.Ok;
        }
        catch (NodeStoppedException e)
        {
            return Stopped(e);
        }
    }

    private async Task<bool> UntilOverAsync(NodeHost node, NodeShell? shell)
    {
        using var lines = new StreamReader(terminal.Input, Encoding.UTF8, leaveOpen: true);
        var calls =
            shell?.RunAsync(lines) ?? Task.Delay(Timeout.Infinite, terminal.Interrupted).ContinueWith(_ => true);
        if (await Task.WhenAny(calls, node.Completion) == calls)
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

    private ExitCode Stopped(Exception cause)
    {
        var message = $"{options.Self} had to stop: {cause.Message}";
        var span = SourceSpan.WholeFile("");
        renderer.Diagnostics([Diagnostic.Create("MOM6006", Severity.Error, span, message, null)], ExitCode.Refuted);
        return ExitCode.Refuted;
    }

    private NodeSetup Setup(LoadedProgram loaded, ServiceManager manager)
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
        if (options.Addresses.Keys.FirstOrDefault(n => setup.Plan.Principals.All(p => p.Name != n)) is { } unknown)
            throw new SettingException($"--address names {unknown}, and {setup.Plan.Deployment} has no such principal");
        return setup with
        {
            Plan = setup.Plan with { Principals = [.. setup.Plan.Principals.Select(Place)] },
            Socket = options.Listen is null ? null : Bind(options.Listen),
            Logger = new NodeLog(terminal.Error, manager.HasJournal),
        };
    }

    private PlanPrincipal Place(PlanPrincipal principal) =>
        options.Addresses.TryGetValue(principal.Name, out var address)
            ? principal with
            {
                Address = address,
            }
            : principal;

    private static Socket Bind(IPEndPoint place)
    {
        var socket = new Socket(place.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            // All addresses are those of IPv4, too.
            if (place.Address.Equals(IPAddress.IPv6Any))
                socket.DualMode = true;
            socket.Bind(place);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static async Task TellConnectedAsync(NodeHost node, ServiceManager manager)
    {
        manager.Status("runs, and connects with the others");
        await node.Connected.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (node.Connected.IsCompletedSuccessfully)
            manager.Status("was connected with everybody");
    }

    private static T Refusing<T>(Func<T> make)
    {
        try
        {
            return make();
        }
        catch (Exception e) when (IsRefusal(e))
        {
            throw Refused(e);
        }
    }

    private static bool IsRefusal(Exception e) =>
        e is SettingException or LogException or SocketException or FormatException;

    private static InputException Refused(Exception e) =>
        new("MOM6006", "", $"the node does not start: {e.Message}", null);
}
