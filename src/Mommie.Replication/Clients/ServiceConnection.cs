using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Clients;

/// <summary>
/// Sends untyped calls to a service: in sessions, or before format 3 through the protocol's clients in this process. It follows
/// the service from one to the other.
/// </summary>
internal sealed class ServiceConnection : IAsyncDisposable
{
    // The rest allows for clocks that differ a little.
    private const long DeadlineMargin = ServiceClock.MaxReadLag + 50;

    // The limit of a timer.
    private static readonly TimeSpan LongestTimeout = TimeSpan.FromDays(49);
    private static readonly TimeSpan ProbePeriod = TimeSpan.FromSeconds(5);

    private readonly ServiceDirectory? keys;
    private readonly LaneSet? lanes;
    private readonly HostLimits limits;
    private readonly string? preferred;
    private readonly TimeSpan timeout;
    private readonly CancellationTokenSource disposing = new();
    private readonly SemaphoreSlim enrolling = new(1);
    private readonly Task following;
    private volatile SessionClient? sessions;
    private Task? disposed;

    /// <exception cref="SettingException">A directory is missing or damaged; before format 3, also if it is in use.</exception>
    private ServiceConnection(
        CallerDirectory? caller,
        Func<ServiceDirectory, IReadOnlyList<string>> lanesOf,
        ReplicationOptions options,
        ILogger logger
    )
    {
        (timeout, preferred, limits) = (Checked(options.Timeout), options.Replica, options.Limits);
        var chain = caller?.ReadChain();
        if (chain?.Head.Configuration.HasClientLanes != false)
        {
            keys = ServiceDirectory.Read(options.Keys);
            var names = lanesOf(keys);
            if (keys.HasSessions)
            {
                throw new SettingException(
                    $"{keys.DirectoryOf(names[0])} is missing {Credential.FileName} or {Chain.FileName}"
                );
            }

            lanes = new(keys, names, logger, (name, application) => keys.Open(name, application, options));
            (limits, caller) = (lanes.Limits, CallerDirectory.All(keys.DirectoryOf(names[0])).FirstOrDefault());
        }
        else if (ServiceDirectory.TryRead(caller!.Location) is { } first)
        {
            PlanLimits.TryApply(first.Plan, options.Limits, out limits, out _);
        }

        sessions = caller is null ? null : new(caller, caller.ReadChain(), lanes, preferred, limits);
        Clients = lanes?.Names ?? (options.Clients.Count > 0 ? [.. options.Clients.Distinct()] : [caller!.Name]);
        Started = lanes?.StartAsync() ?? Task.CompletedTask;
        following = Tasks.Run(FollowAsync);
    }

    public IReadOnlyList<string> Clients { get; }

    /// <summary>Null before format 3.</summary>
    public SessionClient? Sessions => sessions;

    /// <summary>The format in which to send commands first. A service with sessions may still lack it.</summary>
    public int CodecFormat => sessions is null ? keys!.CodecFormat : ServiceFormat.Latest;

    public int ReplicaCount => sessions?.Chain.Head.Members.Count ?? keys!.Replicas.Count;

    /// <summary>Completes when the protocol's clients, if there are any here, have recovered their logs.</summary>
    public Task Started { get; }

    /// <summary>Fails if those clients have had to stop.</summary>
    public Task Completion => lanes?.Completion ?? Task.CompletedTask;

    private bool UsesLanes => sessions?.UsesLanes != false;

    /// <inheritdoc cref="ServiceConnection(CallerDirectory, Func{ServiceDirectory, IReadOnlyList{string}}, ReplicationOptions, ILogger)"/>
    public static ServiceConnection OfCaller(ReplicationOptions options, ILogger logger) =>
        new(CallerDirectory.For(options), keys => keys.ClientsFor(options), options, logger);

    /// <inheritdoc cref="OfCaller"/>
    public static ServiceConnection OfOperator(ReplicationOptions options, ILogger logger) =>
        CallerDirectory.OfOperator(options.Keys) is var own
        && own is null
        && CallerDirectory.All(options.Keys) is [var other, ..]
        && other.ReadChain().Head.Configuration is { HasClientLanes: false } head
            ? throw new SettingException(
                $"{options.Keys} has no operator's credential: name the directory of {string.Join(" or ", head.Operators.Select(known => known.Name))}"
            )
            : new(own, keys => [keys.Operator], options, logger);

    /// <summary>Has a call executed, and returns the payload of its answer.</summary>
    public async Task<ReadOnlyMemory<byte>> CallAsync(Call call, CancellationToken cancellation) =>
        (await SendAsync(call, cancellation).NoContext()).PayloadOrThrow();

    /// <summary>Asks in which format the service encodes commands.</summary>
    public async Task<int> AskFormatAsync(CancellationToken cancellation) =>
        await SendAsync(Call.Of(CallKind.AskFormat), cancellation).NoContext() switch
        {
            { Status: AnswerStatus.Rejected } => ServiceFormat.Legacy,
            var answer => answer.PayloadOrThrow().Span is [var format, ..] ? format : ServiceFormat.Exact,
        };

    /// <summary>Has a call executed, and returns its answer.</summary>
    public Task<Answer> SendAsync(Call call, CancellationToken cancellation) =>
        SendAsync(call, Clock.Milliseconds, cancellation);

    /// <summary>As the other overload, for a call whose timeout began at an earlier <see cref="Clock.Milliseconds"/>.</summary>
    public Task<Answer> SendAsync(Call call, long start, CancellationToken cancellation)
    {
        CheckSize(call);
        return sessions is null ? SendByLaneAsync(call, cancellation) : SendInSessionAsync(call, start, cancellation);
    }

    /// <summary>Has a query answered outside the log. If the status is <see cref="AnswerStatus.Outdated"/>, it has to be sent as a command.</summary>
    public Task<Answer> QueryAsync(Call query, CancellationToken cancellation)
    {
        CheckSize(query);
        return sessions is { UsesLanes: false } client
            ? client.Queries.SubmitAsync(query, timeout, cancellation)
            : Task.FromResult(new Answer(AnswerStatus.Outdated, default));
    }

    /// <summary>Rewords the failure of a query, which has no effect even if it was sent as a command.</summary>
    public OutcomeUnknownException UnansweredQuery(OutcomeUnknownException failure) =>
        failure switch
        {
            { InnerException: { } cause } => new(
                $"the client stopped before the query was answered: {cause.Message}",
                cause
            ),
            { HasLostSession: true } => new(
                "the query's session ended before its answer came: it is safe to ask again"
            ),
            _ => new(
                $"no answer within {timeout.TotalSeconds:0.###} s: a query changes nothing, so it is safe to ask again"
            ),
        };

    /// <summary>Registers a credential with a service that has been upgraded to format 3. Nothing happens in an older one.</summary>
    public async Task EnrolAsync(CancellationToken cancellation)
    {
        await enrolling.EnterAsync(cancellation).NoContext();
        try
        {
            var caller = new CallerDirectory(keys!.DirectoryOf(Clients[0]), Clients[0]);
            while (sessions is null)
            {
                var key = Credential.LoadOrCreate(caller.Location, caller.Name).Keys[0];
                var answer = await lanes!
                    .AskAsync(caller.Name, new(CallKind.Enrol, key.Public), timeout, cancellation)
                    .NoContext();
                if (answer.Status == AnswerStatus.Ok)
                {
                    caller.Remember(new(ServiceJson.Read<Epoch>(answer.Payload.Span), []));
                    sessions = new(caller, caller.ReadChain(), lanes, preferred, limits);
                }
                else if (answer.Status != AnswerStatus.Retry)
                {
                    return;
                }
            }
        }
        finally
        {
            enrolling.Release();
        }
    }

    public Task<int> ConnectedReplicasAsync() =>
        UsesLanes ? lanes!.ConnectedReplicasAsync() : Task.FromResult(sessions!.Connected);

    public ValueTask DisposeAsync() => new(disposed ??= StopAsync());

    private static TimeSpan Checked(TimeSpan timeout) =>
        timeout > LongestTimeout || timeout == Timeout.InfiniteTimeSpan ? Timeout.InfiniteTimeSpan
        : timeout >= TimeSpan.Zero ? timeout
        : throw new SettingException($"ReplicationOptions.Timeout is negative: {timeout}");

    private void CheckSize(Call call)
    {
        if (CallLimits.PayloadBytes(limits) is var most && call.Payload.Length > most)
        {
            throw new CallRefusedException(
                $"the command takes {call.Payload.Length} bytes when serialised, and the limit is {most}: split it into smaller ones"
            );
        }
    }

    private async Task<Answer> SendByLaneAsync(Call call, CancellationToken cancellation)
    {
        var plain = await lanes!.Batcher.SubmitAsync(call, timeout, cancellation).NoContext();
        if (plain.Status != AnswerStatus.Outdated || call.Kind == CallKind.Command)
        {
            return plain;
        }

        await EnrolAsync(cancellation).NoContext();
        return await SendInSessionAsync(call, Clock.Milliseconds, cancellation).NoContext();
    }

    // The deadline comes a little early, since a read may see a time that lags. A call that is late before it was made by a clock
    // behind the service's, and is sent again with a corrected deadline.
    private async Task<Answer> SendInSessionAsync(Call call, long start, CancellationToken cancellation)
    {
        var isBounded = timeout != Timeout.InfiniteTimeSpan;
        var allowed = (long)timeout.TotalMilliseconds;
        call = isBounded ? call with { Deadline = start + allowed - Math.Min(DeadlineMargin, allowed / 4) } : call;
        for (var now = Clock.Milliseconds; !isBounded || now <= call.Deadline; now = Clock.Milliseconds)
        {
            var left = isBounded ? TimeSpan.FromMilliseconds(start + allowed - now) : timeout;
            var answer = await sessions!.Batcher.SubmitAsync(call, left, cancellation).NoContext();
            switch (answer.Status)
            {
                case AnswerStatus.Expired:
                    throw new OutcomeUnknownException(
                        "the call's session has ended before its answer came: the outcome is unknown, and the command will not take effect later"
                    )
                    {
                        HasLostSession = true,
                    };
                case AnswerStatus.Denied:
                    throw new CallRefusedException(
                        $"the service does not accept the credential in {sessions.Directory.Location}: the operator has to add it with `mommie reconfigure --add`"
                    );
                case not AnswerStatus.Late:
                    return answer;
            }
        }

        throw CallBatcher.TimedOut(timeout);
    }

    // An idle client of an older service must enrol too, or the first handover would leave it behind.
    private async Task FollowAsync()
    {
        var stop = disposing.Token;
        while (sessions is null && !stop.IsCancellationRequested)
        {
            await Signal.PauseAsync(ProbePeriod, stop).NoContext();
            var probes = keys!.Addresses.Values.Select(address => HostConnection.ProbeAsync(address, stop));
            if (sessions is null && (await Task.WhenAll(probes).NoContext()).Contains(true))
            {
                await EnrolAsync(stop).NoThrow();
            }
        }

        for (var stored = 0; sessions is { } client; )
        {
            var (moved, chain) = (client.Moved.Next, client.Chain);
            if (chain.Links.Count > stored)
            {
                await CloseLanesAsync().NoContext();
                client.Directory.Remember(chain);
                stored = chain.Links.Count;
            }

            if (stop.IsCancellationRequested)
            {
                return;
            }

            await Signal.WaitAsync(moved, Timeout.InfiniteTimeSpan, stop);
        }
    }

    private Task CloseLanesAsync() => lanes?.DisposeAsync().AsTask() ?? Task.CompletedTask;

    private async Task StopAsync()
    {
        await Tasks.CancelAsync(disposing).NoContext();
        await following.NoContext();
        sessions?.Dispose();
        await CloseLanesAsync().NoContext();
    }
}
