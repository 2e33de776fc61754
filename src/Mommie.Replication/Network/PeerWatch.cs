using System.Collections.Concurrent;
using System.Security.Cryptography;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>Keeps the latest status of some hosts by long polling, and fetches the links that they have and this side lacks.</summary>
/// <param name="number">The number of this side's latest epoch.</param>
/// <param name="extend">Takes links, which it must verify.</param>
/// <param name="changed">Called after a status has changed.</param>
internal sealed class PeerWatch(Func<int> number, Action<IReadOnlyList<ChainLink>> extend, Action changed) : IDisposable
{
    private const int MaxFacts = 16;

    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(250);

    private readonly Dictionary<string, CancellationTokenSource> watches = [];
    private readonly ConcurrentDictionary<string, HostStatus> statuses = new();
    private readonly ConcurrentDictionary<string, HostStatus> failed = new();

    /// <summary>The facts of all watched hosts that answer. Nothing about them has been verified.</summary>
    public IEnumerable<Certificate> Facts =>
        statuses.ToArray().OrderBy(host => host.Key, StringComparer.Ordinal).SelectMany(host => host.Value.Facts);

    /// <summary>Reads a status from an untrusted host.</summary>
    public static HostStatus Read(Answer answer)
    {
        var status = ServiceJson.Read<HostStatus>(answer.Payload.Span);
        return status with { Facts = [.. status.Facts.Where(fact => fact?.Votes.Count == 1).Take(MaxFacts)] };
    }

    /// <summary>Null if the host does not answer.</summary>
    public HostStatus? StatusOf(string address) => statuses.GetValueOrDefault(address);

    /// <summary>The last status in which the host had given up an epoch, even if it has crashed since. Otherwise its present one.</summary>
    public HostStatus? LastStatusOf(string address) => failed.GetValueOrDefault(address) ?? StatusOf(address);

    /// <summary>Replaces the watched hosts. One thread at a time may call it.</summary>
    public void Track(IReadOnlyCollection<string> addresses)
    {
        foreach (var address in watches.Keys.Except(addresses).ToList())
        {
            watches.Remove(address, out var watch);
            watch!.Cancel();
            watch.Dispose();
        }

        foreach (var address in addresses.Except(watches.Keys).ToList())
        {
            var stop = (watches[address] = new()).Token;
            _ = Tasks.Run(() => WatchAsync(address, stop));
        }
    }

    public void Dispose() => Track([]);

    private async Task WatchAsync(string address, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                using var connection = await HostConnection.OpenAsync(address, FrontDoor.Standby, stop).NoContext();
                await PollAsync(connection, address, stop).NoContext();
            }
            catch (Exception e) when (FrameStream.IsLoss(e))
            {
                statuses.TryRemove(address, out _);
                await Signal.PauseAsync(RetryPause, stop).NoContext();
            }
        }
    }

    private async Task PollAsync(HostConnection connection, string address, CancellationToken stop)
    {
        for (var known = Array.Empty<byte>(); ; )
        {
            // Also bounds the work that a Byzantine host can cause.
            var pace = Clock.DelayAsync(TimeSpan.FromMilliseconds(2), stop);
            var answer = await connection.AskAsync(Request.Watch, known, stop).NoContext();
            known = SHA256.HashData(answer.Payload.Span);
            var status = statuses[address] = Read(answer);
            if (status.Hitches?.Any(hitch => hitch?.IsFinal == true) == true)
            {
                failed[address] = status;
            }

            changed();
            if (status.Number > number())
            {
                await connection.FollowAsync(number, extend, stop).NoContext();
            }

            await pace.NoContext();
        }
    }
}
