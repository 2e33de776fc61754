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
    private const int StrangerBytes = 256 << 10;
    private const int MaxOpenRequests = 64;
    private const int MaxStrangerRequests = 2;

    private readonly CancellationTokenSource closing = new();
    private readonly LinkedList<IDisposable> strangers = [];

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

    private LocalConnection? Connect(Epoch epoch, Member member) =>
        host.Name == member.Name && host.Replicas.FirstOrDefault(r => r.Epoch?.Id == epoch.Id) is { } replica
            ? new(
                new(host, replica, () => { }),
                member.TlsPin ?? "",
                CancellationTokenSource.CreateLinkedTokenSource(closing.Token, replica.Stopping)
            )
            : null;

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
                await ReadAsync(frames, new(host, replica, () => Leave(place)), ended.Token).NoContext();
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
            replica = host.Replicas.FirstOrDefault(r => r.Epoch?.Tag == serverName);
            return replica?.Keys ?? host.StandbyKeys();
        }

        return (await Tls.Current.AcceptAsync(stream, Select, deadline.Token).NoContext(), replica);
    }

    private static async Task ReadAsync(FrameStream frames, HostSession session, CancellationToken ended)
    {
        var open = new List<Task>();
        while (true)
        {
            var frame = await frames.ReadAsync(() => session.RequestBytes ?? StrangerBytes, ended).NoContext();
            open.RemoveAll(task => task.IsCompleted);
            open.Add(AnswerAsync(frames, session, frame, ended));
            if (open.Count >= (session.RequestBytes is null ? MaxStrangerRequests : MaxOpenRequests))
            {
                await Task.WhenAny(open).WaitAsync(ended).NoContext();
            }
        }
    }

    private static async Task AnswerAsync(FrameStream frames, HostSession session, Frame frame, CancellationToken ended)
    {
        try
        {
            var answer = await session.AnswerAsync((Request)frame.Code, frame.Payload, ended).NoContext();
            await frames.WriteAsync(frame.Id, (byte)answer.Status, answer.Payload, ended).NoContext();
        }
        catch (Exception e) when (FrameStream.IsLoss(e))
        {
            frames.Dispose();
        }
    }
}
