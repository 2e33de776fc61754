using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Hosting;
using Mommie.Replication.Messages;
using Mommie.Replication.Protocols;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Clients;

/// <summary>Runs some of the protocol's clients in this process, and sends untyped calls through them.</summary>
internal sealed class ServiceConnection : IAsyncDisposable
{
    private const int MaxBatchBytes = 256 << 10;

    // For the headers of the batch, and of the protocol's call that carries it.
    private const int OverheadBytes = 256;

    // The limit of a timer.
    private static readonly TimeSpan LongestTimeout = TimeSpan.FromDays(49);

    private readonly ServiceProtocol protocol;
    private readonly ClientGateway gateway;
    private readonly CallBatcher batcher;
    private readonly ILogger logger;
    private readonly TimeSpan timeout;
    private readonly int maxCallBytes;
    private volatile bool isDisposed;

    /// <exception cref="SettingException">A client's directory is missing, damaged or in use.</exception>
    public ServiceConnection(
        ServiceDirectory keys,
        IReadOnlyList<string> names,
        ReplicationOptions options,
        ILogger logger
    )
    {
        (protocol, this.logger, timeout) = (keys.Protocol, logger, Checked(options.Timeout));
        (Clients, ReplicaCount) = (names, keys.Replicas.Count);
        (gateway, var limits) = OpenGateway(keys, options);
        maxCallBytes = limits.CallBytes - OverheadBytes;
        batcher = new(
            [.. names.Select(name => (Lane)(op => SubmitAsync(new(name), op)))],
            Math.Min(MaxBatchBytes, maxCallBytes)
        );
        Started = gateway.StartAsync();
    }

    public IReadOnlyList<string> Clients { get; }

    public int ReplicaCount { get; }

    /// <summary>Completes when the clients have recovered their logs.</summary>
    public Task Started { get; }

    /// <inheritdoc cref="ClientGateway.Completion"/>
    public Task Completion => gateway.Completion;

    /// <summary>Has a call executed, and returns the payload of its answer.</summary>
    public async Task<ReadOnlyMemory<byte>> CallAsync(Call call, CancellationToken cancellation) =>
        (await SendAsync(call, cancellation).ConfigureAwait(false)).PayloadOrThrow();

    /// <summary>Has a call executed, and returns its answer.</summary>
    public Task<Answer> SendAsync(Call call, CancellationToken cancellation)
    {
        if (call.Payload.Length > maxCallBytes)
        {
            throw new CallRefusedException(
                $"the command takes {call.Payload.Length} bytes, and the limit is {maxCallBytes}: split it into smaller ones"
            );
        }

        return batcher.SubmitAsync(call, timeout, cancellation);
    }

    public async Task<int> ConnectedReplicasAsync() =>
        (await gateway.StatusAsync(new(Clients[0])).ConfigureAwait(false)).Connected.Count;

    public ValueTask DisposeAsync()
    {
        isDisposed = true;
        return gateway.DisposeAsync();
    }

    private static TimeSpan Checked(TimeSpan timeout) =>
        timeout > LongestTimeout || timeout == Timeout.InfiniteTimeSpan ? Timeout.InfiniteTimeSpan
        : timeout >= TimeSpan.Zero ? timeout
        : throw new SettingException($"ReplicationOptions.Timeout is negative: {timeout}");

    // The limits are those in effect: the plan may override the options.
    private (ClientGateway Gateway, HostLimits Limits) OpenGateway(ServiceDirectory keys, ReplicationOptions options)
    {
        var setups = new List<NodeSetup>();
        try
        {
            foreach (var name in Clients)
            {
                var application = protocol.Application(null, new DivergenceDetector(name, logger));
                var setup = keys.Open(name, application, options);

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
            await Started.ConfigureAwait(false);
            ObjectDisposedException.ThrowIf(isDisposed, this);
            var done = await gateway.CallAsync(client, protocol.Submit(op)).ConfigureAwait(false);
            var (answered, result) = protocol.Done(done);
            return answered.Equals(op)
                ? result
                : throw new NodeStoppedException($"{client} got another batch's answer");
        }
        catch (Exception e) when (!isDisposed)
        {
            ReplicationLog.ClientStopped(logger, client.Name, e);
            throw;
        }
    }
}
