using Mommie.Replication.Epochs;
using Mommie.Replication.Network;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>
/// Serves a host's TLS connections. Of those that have not authenticated, only so many are open, and their requests are small:
/// a further one ends the oldest.
/// </summary>
internal sealed class HostServer(ReplicaHost host, HostLimits limits) : IDisposable
{
    private const int MaxStrangers = 256;

    private readonly CancellationTokenSource closing = new();
    private readonly LinkedList<IDisposable> strangers = [];
    private readonly CallerAccounts accounts = new(limits);

    /// <summary>Called once the host has its port.</summary>
    public void Open()
    {
        LocalHosts.Add(host.Address, Connect, closing.Token);
        Simulated.Process?.Own(this);
    }

    public void Accept(IDisposable connection)
    {
        LinkedListNode<IDisposable> place;
        lock (strangers)
        {
            if (strangers.Count >= MaxStrangers)
            {
                strangers.First!.Value.Dispose();
                strangers.RemoveFirst();
            }

            place = strangers.AddLast(connection);
        }

        _ = Tasks.Run(() => ServeAsync(place));
    }

    public void Dispose() => closing.Cancel();

    private LocalConnection? Connect(Epoch epoch, Member member)
    {
        if (host.Name != member.Name || host.Replicas.FirstOrDefault(r => r.Epoch.Id == epoch.Id) is not { } replica)
        {
            return null;
        }

        var ended = CancellationTokenSource.CreateLinkedTokenSource(closing.Token, replica.Stopping);
        return new(new(host, replica, _ => true), member.TlsPin ?? "", ended);
    }

    private void Leave(LinkedListNode<IDisposable> place)
    {
        lock (strangers)
        {
            place.List?.Remove(place);
        }
    }

    private async Task ServeAsync(LinkedListNode<IDisposable> place)
    {
        using var connection = place.Value;
        try
        {
            var (stream, replica) = await HandshakeAsync(FrameStream.StreamOf(connection)).NoContext();
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(
                closing.Token,
                replica?.Stopping ?? default
            );
            using var frames = new FrameStream(stream);
            try
            {
                await new ServedConnection(frames, accounts, () => Leave(place), ended.Token)
                    .RunAsync(host, replica)
                    .NoContext();
            }
            finally
            {
                await Tasks.CancelAsync(ended).NoContext();
            }
        }
        catch (Exception e) when (FrameStream.IsLoss(e))
        {
            // The other end reconnects.
        }
        finally
        {
            Leave(place);
        }
    }

    private async Task<(Stream, EpochReplica?)> HandshakeAsync(Stream stream)
    {
        using var deadline = new Deadline(limits.HandshakeTime, closing.Token);
        EpochReplica? replica = null;
        MemberKeys Select(string serverName)
        {
            replica = host.Replicas.FirstOrDefault(r => r.Epoch.Tag == serverName);
            return replica?.Keys ?? host.StandbyKeys();
        }

        return (await Tls.Current.AcceptAsync(stream, Select, deadline.Token).NoContext(), replica);
    }
}
