using System.Net.Security;
using System.Net.Sockets;
using Mommie.Replication.Epochs;
using Mommie.Replication.Network;
using Mommie.Runtime.Hosting;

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
    private readonly LinkedList<Socket> strangers = [];

    /// <summary>Called once the host has its port.</summary>
    public void Open() => LocalHosts.Add(host.Address, Connect, closing.Token);

    public void Accept(Socket socket)
    {
        LinkedListNode<Socket> place;
        lock (strangers)
        {
            if (strangers.Count >= MaxStrangers)
            {
                strangers.First!.Value.Dispose();
                strangers.RemoveFirst();
            }

            place = strangers.AddLast(socket);
        }

        _ = Task.Run(() => ServeAsync(place));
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

    private void Leave(LinkedListNode<Socket> place)
    {
        lock (strangers)
        {
            place.List?.Remove(place);
        }
    }

    private async Task ServeAsync(LinkedListNode<Socket> place)
    {
        using var socket = place.Value;
        try
        {
            FrameStream.Configure(socket);
            using var stream = new SslStream(new NetworkStream(socket));
            var replica = await HandshakeAsync(stream).ConfigureAwait(false);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(
                closing.Token,
                replica?.Stopping ?? default
            );
            using var frames = new FrameStream(stream);
            try
            {
                await ReadAsync(frames, new(host, replica, () => Leave(place)), ended.Token).ConfigureAwait(false);
            }
            finally
            {
                await ended.CancelAsync().ConfigureAwait(false);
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

    private async Task<EpochReplica?> HandshakeAsync(SslStream stream)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(closing.Token);
        deadline.CancelAfter(limits.HandshakeTime);
        EpochReplica? replica = null;
        await stream
            .AuthenticateAsServerAsync(
                (_, hello, _, _) =>
                {
                    replica = host.Replicas.FirstOrDefault(r => r.Epoch?.Tag == hello.ServerName);
                    var keys = replica?.Keys ?? host.StandbyKeys();
                    return new(
                        new SslServerAuthenticationOptions
                        {
                            ServerCertificateContext = keys.Server,
                            AllowTlsResume = false,
                        }
                    );
                },
                null,
                deadline.Token
            )
            .ConfigureAwait(false);
        return replica;
    }

    private static async Task ReadAsync(FrameStream frames, HostSession session, CancellationToken ended)
    {
        var open = new List<Task>();
        while (true)
        {
            var frame = await frames
                .ReadAsync(() => session.RequestBytes ?? StrangerBytes, ended)
                .ConfigureAwait(false);
            open.RemoveAll(task => task.IsCompleted);
            open.Add(AnswerAsync(frames, session, frame, ended));
            if (open.Count >= (session.RequestBytes is null ? MaxStrangerRequests : MaxOpenRequests))
            {
                await Task.WhenAny(open).WaitAsync(ended).ConfigureAwait(false);
            }
        }
    }

    private static async Task AnswerAsync(FrameStream frames, HostSession session, Frame frame, CancellationToken ended)
    {
        try
        {
            var answer = await session.AnswerAsync((Request)frame.Code, frame.Payload, ended).ConfigureAwait(false);
            await frames.WriteAsync(frame.Id, (byte)answer.Status, answer.Payload, ended).ConfigureAwait(false);
        }
        catch (Exception e) when (FrameStream.IsLoss(e))
        {
            frames.Dispose();
        }
    }
}
