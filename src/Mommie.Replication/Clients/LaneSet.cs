using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Protocols;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Clients;

/// <summary>Runs a host's share of the protocol's clients. Each has a write-ahead log, and one op in flight.</summary>
internal sealed class LaneSet : IAsyncDisposable
{
    // Every PBFT replica verifies a signature for each batch, so a batch costs more than a caller's envelope, and lanes start
    // to fill them sooner.
    private const int SignedLightLoad = 2;

    private readonly ServiceProtocol protocol;
    private readonly IReadOnlyList<string> names;
    private readonly ClientGateway gateway;
    private readonly ILogger logger;
    private readonly TaskCompletionSource started = new(Tasks.Asynchronous);
    private volatile bool isDisposed;
    private int turn;

    /// <param name="keys">Their service.</param>
    /// <param name="names">The clients.</param>
    /// <param name="logger">The log.</param>
    /// <param name="open">Opens a client, given its application.</param>
    /// <exception cref="SettingException">A client's directory is missing, damaged or in use.</exception>
    public LaneSet(
        ServiceDirectory keys,
        IReadOnlyList<string> names,
        ILogger logger,
        Func<string, object, NodeSetup> open
    )
    {
        (protocol, this.logger, this.names) = (keys.Protocol, logger, names);
        (gateway, var limits) = OpenGateway(open);
        Batcher = CallBatcher.Over(
            [.. names.Select(name => (Lane)(op => SubmitAsync(new(name), op)))],
            CallLimits.BatchBytes(limits),
            protocol.Family == ReplicationProtocol.Pbft ? SignedLightLoad : CallBatcher.DefaultLightLoad
        );
    }

    public CallBatcher Batcher { get; }

    public bool HasFailed => !isDisposed && (gateway.Completion.IsFaulted || Batcher.HasLostLane);

    /// <summary>Completes when the clients have recovered their logs.</summary>
    public async Task StartAsync()
    {
        try
        {
            await gateway.StartAsync().NoContext();
            started.SetResult();
        }
        catch (Exception e)
        {
            started.SetException(e);
            throw;
        }
    }

    /// <summary>Has an op ordered as it is. The lanes take turns, which spreads large ops over their quotas.</summary>
    public Task SubmitAsync(PagedValue op) =>
        SubmitAsync(new(names[(int)((uint)Interlocked.Increment(ref turn) % names.Count)]), op);

    public ValueTask DisposeAsync()
    {
        isDisposed = true;
        return gateway.DisposeAsync();
    }

    private (ClientGateway Gateway, HostLimits Limits) OpenGateway(Func<string, object, NodeSetup> open)
    {
        var setups = new List<NodeSetup>();
        try
        {
            foreach (var name in names)
            {
                var setup = open(name, protocol.Application(null, new DivergenceDetector(name, logger)));

                // Clients dial replicas and never listen. They all see the same replicas come and go, so one reports it.
                var principals = setup.Plan.Principals.Select(p => p.Name == name ? p with { Address = null } : p);
                setups.Add(
                    setup with
                    {
                        Plan = setup.Plan with { Principals = [.. principals] },
                        Logger = setups.Count == 0 ? logger : NullLogger.Instance,
                    }
                );
            }

            return (new(setups), setups[0].Limits);
        }
        catch
        {
            setups.ForEach(setup => setup.Release());
            throw;
        }
    }

    private async Task<PagedValue> SubmitAsync(Principal client, PagedValue op)
    {
        try
        {
            await started.Task.NoContext();
            ObjectDisposedException.ThrowIf(isDisposed, this);
            var done = await gateway.CallAsync(client, protocol.Submit(op)).NoContext();
            var (answered, result) = ServiceProtocol.Done(done);
            return answered.Equals(op)
                ? result
                : throw new NodeStoppedException($"{client} received the answer to a different batch of calls");
        }
        catch (Exception e) when (!isDisposed)
        {
            ReplicationLog.ClientStopped(logger, client.Name, e);
            throw;
        }
    }
}
