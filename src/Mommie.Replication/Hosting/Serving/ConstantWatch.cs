using Microsoft.Extensions.Logging;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>Periodically compares a host's constants with its peers', and logs each one that differs, once.</summary>
/// <remarks>It only logs, so a Byzantine peer can cause no more than one false warning for each of this host's constants.</remarks>
internal sealed partial class ConstantWatch(ReplicaHost host)
{
    // The pause doubles after each round, so hosts that start together compare early.
    private const int MaxPauseSeconds = 30;

    private readonly HashSet<string> logged = [];
    private volatile byte[]? own;
    private bool hasFailed;

    /// <summary>The answer to <see cref="Request.Constants"/>. It is cached, so that a peer cannot occupy the event loop.</summary>
    public Answer Own => own is { } digests ? Answer.Ok(digests) : new(AnswerStatus.Retry, default);

    public async Task RunAsync(CancellationToken stop)
    {
        for (var pause = 1; !stop.IsCancellationRequested; pause = Math.Min(2 * pause, MaxPauseSeconds))
        {
            try
            {
                await CompareAsync(stop).NoContext();
            }
            catch (Exception e)
            {
                // A replica that is stopping or handing over is tried again in the next round.
                if (
                    e is not (InvalidDataException or OperationCanceledException)
                    && !Interlocked.Exchange(ref hasFailed, true)
                )
                {
                    LogFailure(host.Application.Logger, host.Name, e);
                }
            }

            await Signal.PauseAsync(TimeSpan.FromSeconds(pause), stop).NoContext();
        }
    }

    [LoggerMessage(
        117,
        LogLevel.Warning,
        "{Node} and {Peer} have different contents for the constant {Constant}, which is stored and sent by name. "
            + "If it is a per-process setting, mark it [StoredByName(false)], with AddedIn = the next application version. "
            + "If a new build changes it, replicas may diverge until all run that build"
    )]
    private static partial void LogDifference(ILogger logger, string node, string peer, string constant);

    [LoggerMessage(118, LogLevel.Warning, "{Node} cannot compare its constants with its peers'")]
    private static partial void LogFailure(ILogger logger, string node, Exception exception);

    private async Task CompareAsync(CancellationToken stop)
    {
        if (host.Current is not { Epoch: { } epoch, Keys: { } keys } replica)
        {
            return;
        }

        var ours = await replica.InspectAsync(machine => machine.Constants(), stop).NoContext();
        own = ServiceJson.Write(new ConstantDigests(ours));
        foreach (var peer in epoch.Configuration.Seated.Where(member => ours.Count > 0 && member.Name != host.Name))
        {
            var theirs = await AskAsync(epoch, keys, peer, stop).NoContext();
            foreach (var (name, digest) in ours)
            {
                if (theirs?.ByName.GetValueOrDefault(name) is { } other && other != digest && logged.Add(name))
                {
                    LogDifference(host.Application.Logger, host.Name, peer.Name, name);
                }
            }
        }
    }

    // Returns null if the peer is down.
    private async Task<ConstantDigests?> AskAsync(Epoch epoch, MemberKeys keys, Member peer, CancellationToken stop)
    {
        try
        {
            using var connection = await HostConnection
                .OpenAsync(host.AddressOf(epoch, peer), epoch.Tag, stop)
                .NoContext();
            var hello = Hello.OfMember(host.Name, keys, epoch, peer.Name);
            var answer = await connection
                .AskMemberAsync(peer, Request.Constants, ServiceJson.Write(hello), stop)
                .NoContext();
            return answer.Status == AnswerStatus.Ok ? ServiceJson.Read<ConstantDigests>(answer.Payload.Span) : null;
        }
        catch (Exception e) when (FrameStream.IsLoss(e) || e is FormatException)
        {
            return null;
        }
    }
}
