using Mommie.Replication.Directories;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Clients;

/// <summary>Sends untyped calls to a service, each with its timeout, and stores the chain as it grows.</summary>
internal sealed class ServiceConnection : IAsyncDisposable
{
    // The rest allows for clocks that differ a little.
    private const long DeadlineMargin = ServiceClock.MaxReadLag + 50;

    // The limit of a timer.
    private static readonly TimeSpan LongestTimeout = TimeSpan.FromDays(49);

    private readonly HostLimits limits;
    private readonly TimeSpan timeout;
    private readonly CancellationTokenSource disposing = new();
    private readonly Task following;
    private Task? disposed;

    /// <exception cref="SettingException">The directory is damaged.</exception>
    public ServiceConnection(CallerDirectory caller, ReplicationOptions options)
    {
        (timeout, limits) = (Checked(options.Timeout), options.Limits);
        if (ServiceDirectory.TryRead(caller.Location) is { } first)
        {
            PlanLimits.TryApply(first.Plan, options.Limits, out limits, out _);
        }

        Sessions = new(caller, options.Replica, limits);
        following = Tasks.Run(FollowAsync);
    }

    public SessionClient Sessions { get; }

    /// <summary>Has a call executed, and returns the payload of its answer.</summary>
    public async Task<ReadOnlyMemory<byte>> CallAsync(Call call, CancellationToken cancellation) =>
        (await SendAsync(call, cancellation).NoContext()).PayloadOrThrow();

    /// <summary>Has a call executed, and returns its answer.</summary>
    public Task<Answer> SendAsync(Call call, CancellationToken cancellation) =>
        SendAsync(call, Clock.Milliseconds, cancellation);

    /// <summary>As the other overload, for a call whose timeout began at an earlier <see cref="Clock.Milliseconds"/>.</summary>
    public Task<Answer> SendAsync(Call call, long start, CancellationToken cancellation)
    {
        CheckSize(call);
        return SendInSessionAsync(call, start, cancellation);
    }

    /// <summary>Has a query answered outside the log. If the status is <see cref="AnswerStatus.Outdated"/>, it has to be sent as a command.</summary>
    public Task<Answer> QueryAsync(Call query, CancellationToken cancellation)
    {
        CheckSize(query);
        return Sessions.Queries.SubmitAsync(query, timeout, cancellation);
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
            var answer = await Sessions.Batcher.SubmitAsync(call, left, cancellation).NoContext();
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
                        $"the service does not accept the credential in {Sessions.Directory.Location}: the operator has to add it with `mommie reconfigure --add`"
                    );
                case not AnswerStatus.Late:
                    return answer;
            }
        }

        throw CallBatcher.TimedOut(timeout);
    }

    private async Task FollowAsync()
    {
        for (var stored = 0; ; )
        {
            var (moved, chain) = (Sessions.Moved.Next, Sessions.Chain);
            if (chain.Links.Count > stored)
            {
                Sessions.Directory.Remember(chain);
                stored = chain.Links.Count;
            }

            if (disposing.IsCancellationRequested)
            {
                return;
            }

            await Signal.WaitAsync(moved, Timeout.InfiniteTimeSpan, disposing.Token);
        }
    }

    private async Task StopAsync()
    {
        await Tasks.CancelAsync(disposing).NoContext();
        await following.NoContext();
        Sessions.Dispose();
    }
}
