using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Connections.Sharing;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Observing;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>
/// Keeps a node connected with all others. Who has no address connects to all that have one; of two that have one, the
/// one that the plan names first connects.
/// </summary>
/// <remarks>Where nodes of one loop have trunks, they connect over these, but for TLS, which proves one name alone.</remarks>
internal sealed class Network(NodeSetup setup, EventLoop loop, Trunks? trunks, HostCounters counters, ILinkOwner owner)
    : INetwork
{
    private const string Blocked = "the network between them has failed";

    // A node that may RESTART acknowledges what is not on its disk, so each of its starts is a new incarnation.
    private readonly Identity identity = new(
        setup.Plan,
        setup.Self,
        setup.MayRestart(setup.Self) ? null : setup.Log?.Incarnation
    )
    {
        MayPassOn = setup.MayPassOn,
    };
    private readonly Transport transport = new(setup.Channel, loop, setup.Limits.HandshakeTime) { Route = setup.Route };
    private readonly PeerAddresses addresses = new(setup.Directory);
    private readonly LogLimiter refusals = new();
    private readonly CancellationTokenSource closing = new();
    private readonly ILogger logger = setup.Logger;
    private Listener? listener;

    /// <inheritdoc/>
    public IEnumerable<Principal> Servers =>
        setup
            .Plan.Principals.Where(p => p.Address is not null)
            .Select(p => new Principal(p.Name))
            .Where(identity.Knows);

    /// <inheritdoc/>
    public bool Authenticates(Principal other) => identity.Authenticates(other);

    /// <inheritdoc/>
    /// <exception cref="SocketException">The address is taken, or not one of this machine.</exception>
    public void Open()
    {
        var principals = setup.Plan.Principals.ToList();
        var me = principals.FindIndex(p => p.Name == setup.Self.Name);
        if (setup.Socket is not null || principals[me].Address is not null)
        {
            var acceptor = setup.Acceptor
                ?? new SocketAcceptor(
                    setup.Socket ?? Transport.Listen(principals[me].Address!),
                    setup.Limits.UnauthenticatedConnections
                );
            listener = new(loop, acceptor, setup.Limits, setup.Time);
            _ = listener.AcceptAsync(
                (accepted, greeting) => AcceptAsync(transport.StreamOf(accepted), greeting),
                e => HostLog.AcceptFailed(logger, setup.Self, e)
            );
        }

        for (var i = 0; i < principals.Count; i++)
        {
            var other = new Principal(principals[i].Name);
            if (
                principals[i].Address is { } address
                && identity.Knows(other)
                && (principals[me].Address is null || me < i)
            )
            {
                _ = ConnectAsync(other, address);
            }
        }
    }

    /// <inheritdoc/>
    public void Close()
    {
        closing.Cancel();
        listener?.Close();
    }

    private async Task AcceptAsync(Stream accepted, Greeting greeting)
    {
        try
        {
            var (stream, secured, isShared) = await transport.AcceptAsync(accepted, greeting.Deadline);
            if (isShared)
            {
                await ShareAsync(stream, greeting);
                return;
            }

            var handshake = new Handshake(identity, setup.Notary, setup.Limits, owner.Guard, stream, greeting.Deadline);
            var peer = await handshake.AcceptAsync(secured);
            greeting.Over();
            (accepted as Strand)?.Prove();
            await UseAsync(peer, stream);
        }
        catch (Exception e) when (e is HandshakeException || Connection.IsLoss(e))
        {
            counters.ConnectionsRefused++;
            if (refusals.Allows(loop.Now))
            {
                HostLog.ConnectionRefused(logger, setup.Self, e.Message, counters.ConnectionsRefused);
            }
        }
        catch (Exception e)
        {
            HostLog.Fault(logger, setup.Self, e);
        }
    }

    // Each strand is greeted like a connection of its own; the trunk itself may stay when one of them has proved whose it is.
    private async Task ShareAsync(Stream carrier, Greeting greeting)
    {
        var trunk = new Trunk(loop, carrier, setup.Limits)
        {
            Opened = strand => _ = listener!.GreetAsync(strand, each => AcceptAsync(strand, each)),
        };
        var late = greeting.Deadline.Register(() => loop.Post(_ => trunk.Close(), null));
        trunk.Proved = () =>
        {
            late.Dispose();
            greeting.Over();
        };
        await trunk.ReadAsync();
        await late.DisposeAsync();
    }

    private async Task ConnectAsync(Principal receiver, string configured)
    {
        // A handshake could complete synchronously inside Open, before the node has recovered its watermarks.
        await Task.Yield();
        var (attempt, address) = (0, configured);
        string? told = null;
        while (!closing.IsCancellationRequested)
        {
            Strand? opening = null;
            try
            {
                if (setup.Blockade?.Blocks(receiver) == true)
                {
                    throw new IOException(Blocked);
                }

                using var deadline = new CancellationTokenSource(setup.Limits.HandshakeTime, setup.Time);
                using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, closing.Token);
                var secure = identity.NeedsChannel(receiver);
                await using var connected =
                    secure || trunks is null
                        ? await transport.ConnectAsync(address, either.Token)
                        : await trunks.OpenAsync(address, transport.ConnectSharedAsync, either.Token);
                opening = connected as Strand;
                var (stream, secured) = await transport.OpenAsync(connected, receiver, secure, either.Token);
                var handshake = new Handshake(identity, setup.Notary, setup.Limits, owner.Guard, stream, either.Token);
                var peer = await handshake.ConnectAsync(receiver, secured);
                attempt = 0;
                told = null;
                await UseAsync(peer, stream);
            }
            catch (Exception e) when (e is HandshakeException || Connection.IsLoss(e))
            {
                if (e is OperationCanceledException)
                {
                    opening?.AbandonTrunk();
                }

                // Nodes start one after the other: that nobody listens yet is nothing to tell at once.
                if (!closing.IsCancellationRequested && told != e.Message && (e is HandshakeException || attempt > 3))
                {
                    told = e.Message;
                    HostLog.Unreachable(logger, setup.Self, receiver, e.Message);
                }
            }
            catch (Exception e)
            {
                HostLog.Fault(logger, setup.Self, e);
            }

            await loop.DelayAsync(Backoff.Scattered(setup.Limits, ++attempt));
            if (addresses.Of(receiver, configured) is var moved && moved != address)
            {
                address = moved;
                OperationLog.PeerMoved(logger, setup.Self, receiver, address);
            }
        }
    }

    private async Task UseAsync(Peer peer, Stream stream)
    {
        if (closing.IsCancellationRequested || setup.Blockade?.Blocks(peer.Principal) == true)
        {
            return;
        }

        if (RollbackFence.Check(setup, owner.Guard, peer.Principal, peer.Session!.Peer.Watermark) is { } rollback)
        {
            owner.Stop(rollback);
            return;
        }

        var connection = new Connection(loop, peer, stream, setup.Limits) { Guard = owner.Guard };
        Action heed = () => loop.Post(_ => Heed(connection), null);
        owner.Connected(connection);
        try
        {
            if (setup.Blockade is { } blockade)
            {
                blockade.Changed += heed;
                // Another thread may have blocked the peer since the check above.
                heed();
            }

            await connection.ReadAsync(owner);
        }
        finally
        {
            setup.Blockade?.Changed -= heed;
            connection.Close("the node has stopped using this connection");
            owner.Disconnected(connection);
        }
    }

    private void Heed(Connection connection)
    {
        if (setup.Blockade!.Blocks(connection.Peer.Principal))
        {
            connection.Close(Blocked);
        }
    }
}
