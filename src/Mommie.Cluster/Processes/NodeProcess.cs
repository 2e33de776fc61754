using System.Diagnostics;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Mommie.Cluster.Loads;
using Mommie.Cluster.Measuring;
using Mommie.Cluster.Programs;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;

namespace Mommie.Cluster.Processes;

/// <summary>
/// A process that <c>mommie run</c> starts for nodes. Orders come on standard input and messages leave on
/// standard output. It ends when its input does, which happens whenever and however the process that started it ends.
/// </summary>
internal sealed class NodeProcess : IDisposable
{
    /// <summary>The word that makes a process one of these. It is no verb: there is nothing in it for people.</summary>
    internal const string Word = "nodes-of-a-run";

    private readonly TextReader orders;
    private readonly TextWriter messages;
    private readonly Meters meters = new();
    private readonly Dictionary<string, Blockade> blockades = [];
    private ClientGateway? nodes;
    private ClosedLoop? load;
    private Func<Footprint>? footprint;

    private NodeProcess(TextReader orders, TextWriter messages) => (this.orders, this.messages) = (orders, messages);

    /// <summary>Runs nodes until standard input ends.</summary>
    /// <returns>The exit code.</returns>
    internal static int Run()
    {
        // Ctrl-C goes to every process of a terminal, and `timeout` ends a whole group; when nodes end is for the one that
        // started them to say.
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, context => context.Cancel = true);
        using var end = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context => context.Cancel = true);
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, context => context.Cancel = true);
        var utf8 = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);
        using var orders = new StreamReader(Console.OpenStandardInput(), utf8);
        using var messages = new StreamWriter(Console.OpenStandardOutput(), utf8) { AutoFlush = true, NewLine = "\n" };
        // What an application prints is no message.
        Console.SetOut(Console.Error);
        using var process = new NodeProcess(orders, messages);
        return process.Serve();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        load?.Dispose();
        meters.Dispose();
    }

    private int Serve()
    {
        while (orders.ReadLine() is { } line)
        {
            Order? order;
            try
            {
                order = JsonSerializer.Deserialize(line, MessageContext.Default.Order);
            }
            catch (JsonException)
            {
                order = null;
            }

            if (order is null)
            {
                Console.Error.WriteLine(
                    "mommie: this is an internal worker process of `mommie run`, and cannot be started by hand"
                );
                return (int)ExitCode.Input;
            }

            _ = AnswerAsync(order);
        }

        return (int)ExitCode.Ok;
    }

    private void Say(Message message)
    {
        var line = MessageContext.Line(message);
        try
        {
            lock (messages)
                messages.WriteLine(line);
        }
        catch (IOException)
        {
            // Nobody listens any more, and the orders will end, too.
        }
    }

    private async Task AnswerAsync(Order order)
    {
        // Orders are read on, whatever one of them waits for.
        await Task.Yield();
        Answer answer;
        try
        {
            answer = await CarryOutAsync(order);
        }
        catch (Exception e)
        {
            answer = new(order.Id) { Error = e.Message };
        }

        Say(answer);
    }

    private async Task<Answer> CarryOutAsync(Order order)
    {
        if (order is StartOrder start)
            return new(order.Id) { Error = await StartAsync(start) };
        if (nodes is null)
            throw new InvalidOperationException("no node has been started yet");
        switch (order)
        {
            case ConnectOrder:
                await await Task.WhenAny(nodes.Connected, nodes.Completion);
                return new(order.Id);
            case CallOrder call:
                return new(order.Id) { Error = await nodes.PostAsync(new Principal(call.Principal), call.Call) };
            case DropOrder drop:
                var dropped = await nodes.DropAsync(new Principal(drop.Principal), drop.Input);
                return new(order.Id)
                {
                    Error = dropped ? null : $"no call of {drop.Input} is pending at {drop.Principal}",
                };
            case StatusOrder status:
                var states = nodes.Clients.Select(node => StateAsync(nodes, node, status.WithTrails));
                return new(order.Id) { Nodes = await Task.WhenAll(states) };
            case CutOrder cut:
                foreach (var (principal, others) in cut.From)
                    blockades[principal].Block(others.Select(o => new Principal(o)));
                return new(order.Id);
            case CountOrder:
                return new(order.Id)
                {
                    Counts = meters.Read(),
                    CpuTime = Environment.CpuUsage.TotalTime,
                    JitTime = System.Runtime.JitInfo.GetCompilationTime(),
                };
            case FootprintOrder:
                return new(order.Id) { Footprint = footprint?.Invoke() };
            case LoadOrder when load is not null:
                load.Start();
                return new(order.Id);
            case LoadOrder asked:
                load = new ClosedLoop(nodes, asked, Say);
                await load.WarmUpAsync();
                return new(order.Id);
            case StopLoadOrder:
                load?.Stop();
                return new(order.Id);
            case MeasureOrder when load is not null:
                return new(order.Id) { Measured = await load.MeasureAsync() };
            default:
                throw new InvalidOperationException(
                    $"unexpected {order.GetType().Name} in the worker process's current state"
                );
        }
    }

    // A gateway with one node is a node.
    private async Task<string?> StartAsync(StartOrder start)
    {
        AssemblyContext.LoadMechanisms(start.Mechanisms);
        var loaded = LoadedProgram.Load(start.Program, start.HasApplication);
        var recovery = Stopwatch.StartNew();
        try
        {
            nodes = new ClientGateway([
                .. start.Principals.Select(name =>
                {
                    var options = new NodeHostOptions
                    {
                        Directory = start.Keys,
                        Self = name,
                        AllowUnproved = start.AllowUnproved,
                        LogMode = start.LogMode,
                        Trace = start.Traces is { } traces ? Path.Combine(traces, name + ".jsonl") : null,
                        Limits = start.IssuerBytes > 0 ? new() { IssuerBytes = start.IssuerBytes } : new(),
                    };
                    var setup = NodeSetup.Open(loaded.Program, options, loaded.NewApplication()) with
                    {
                        Blockade = blockades[name] = new(),
                    };
                    return start.Log ? setup with { Logger = new NodeLog() } : setup;
                }),
            ]);
            nodes.Output += Tell;
            _ = WatchAsync(nodes);
            await nodes.StartAsync();
            var (seconds, cpu) = (recovery.Elapsed.TotalSeconds, Environment.CpuUsage.TotalTime);
            footprint = () => Footprint.Measure(start.Keys, start.Principals, cpu) with { RecoverySeconds = seconds };
            return null;
        }
        catch (Exception e) when (e is SettingException or SocketException or NodeStoppedException)
        {
            return e.Message;
        }
    }

    private void Tell(Principal principal, NodeCall output)
    {
        if (load is null)
            Say(new OutputMessage(principal.Name, output.Port, [.. output.Arguments.Select(Show.Text)]));
    }

    private async Task WatchAsync(ClientGateway gateway)
    {
        try
        {
            await gateway.Completion;
        }
        catch (Exception e)
        {
            Say(new StoppedMessage(e.Message));
        }
    }

    private static async Task<NodeState> StateAsync(ClientGateway gateway, Principal node, bool withTrail) =>
        StateOf(await gateway.StatusAsync(node)) with
        {
            Trail = withTrail ? await gateway.TrailAsync(node) : null,
        };

    private static NodeState StateOf(NodeStatus status) =>
        new(
            status.Principal.Name,
            status.Role,
            status.Core.Firings,
            status.Core.Held,
            status.InFlight,
            [.. status.WaitingCalls.Select(c => c.ToString())],
            status.GivenUp.ToDictionary(g => g.Key.Name, g => g.Value),
            status.Variables.ToDictionary(v => v.Name, v => v.Value),
            status.ApplicationState
        )
        {
            LogBytes = status.LogBytes,
            RefusedForRoom = status.RefusedForRoom,
            Undone = status.Core.Undone,
            LastUndone = status.Core.LastUndone,
        };
}
