using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Mommie.Runtime.Hosting.Connections.Security;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Modules.Tokens;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>Who is at the other end of a connection, as it has proved.</summary>
/// <param name="Principal">Its name.</param>
/// <param name="Incarnation">Which of its starts.</param>
/// <param name="Channel">Whether an authenticated channel says who speaks.</param>
/// <param name="Session">What the handshake has agreed; null on a simulated link.</param>
internal sealed record Peer(Principal Principal, Guid Incarnation, bool Channel, Session? Session = null)
{
    /// <summary>
    /// Whether the node may forward other principals' messages to it. A channel would authenticate one that names the node
    /// itself as its issuer, and the host can find the issuer only in the built-in notary's format.
    /// </summary>
    public bool AllowsForwarding { get; init; } = true;
}

/// <summary>The other end cannot be talked to, for a reason.</summary>
internal sealed class HandshakeException(string reason) : Exception(reason);

/// <summary>
/// Both ends say hello; then the connecting end proves who it is, and after it the accepting one, which so works for
/// nobody unknown. Over TLS their certificates have proved it. A reason to refuse is sent to the other end before the
/// connection is closed. Each end sends an <see cref="Offer"/> before its proof, which then covers it.
/// </summary>
internal sealed class Handshake(
    Identity identity,
    INotary notary,
    HostLimits limits,
    RollbackGuard guard,
    Stream stream,
    CancellationToken deadline
)
{
    private const int LargestMessage = 8192;

    private enum Message : byte
    {
        Hello = 1,
        Proof = 2,
        Refusal = 3,
        Offer = 4,
    }

    /// <summary>The connecting end.</summary>
    /// <param name="receiver">To whom it connects.</param>
    /// <param name="secured">Who the certificate of the other end belongs to; null without TLS.</param>
    /// <exception cref="HandshakeException">There is a reason not to talk.</exception>
    public async Task<Peer> ConnectAsync(Principal receiver, Principal? secured)
    {
        var mine = identity.Hello(receiver.Name);
        var own = mine.ToBytes();
        await WriteAsync(Message.Hello, own);
        var bytes = await ReadAsync(Message.Hello);
        var other = await ExamineAsync(mine, bytes, secured);
        using var exchange = new KeyExchange();
        var offer = await OfferAsync(exchange, receiver);
        own = [.. own, .. offer.ToBytes()];
        if (secured is null)
        {
            await ProveAsync(Hello.Challenge(own, bytes, toAccepting: true), receiver);
        }

        var answer = await ReadAsync(Message.Offer);
        var transcript = Hello.Challenge(own, [.. bytes, .. answer], toAccepting: false);
        if (secured is null)
        {
            await RecogniseAsync(transcript, receiver);
        }

        var peer = PeerOf(receiver, other, isChannel: secured is not null);
        return Agree(peer, exchange, offer, answer, transcript, isConnecting: true);
    }

    /// <summary>The accepting end.</summary>
    /// <param name="secured">Who the certificate of the other end belongs to; null without TLS.</param>
    /// <exception cref="HandshakeException">There is a reason not to talk.</exception>
    public async Task<Peer> AcceptAsync(Principal? secured)
    {
        var bytes = await ReadAsync(Message.Hello);
        var other = await ExamineAsync(identity.Hello(null), bytes, secured);
        var sender = new Principal(other.Sender);
        var own = identity.Hello(sender.Name).ToBytes();
        await WriteAsync(Message.Hello, own);
        var received = await ReadAsync(Message.Offer);
        bytes = [.. bytes, .. received];
        if (secured is null)
        {
            await RecogniseAsync(Hello.Challenge(bytes, own, toAccepting: true), sender);
        }

        using var exchange = new KeyExchange();
        var offer = await OfferAsync(exchange, sender);
        var transcript = Hello.Challenge(bytes, [.. own, .. offer.ToBytes()], toAccepting: false);
        if (secured is null)
        {
            await ProveAsync(transcript, sender);
        }

        var peer = PeerOf(sender, other, isChannel: secured is not null);
        return Agree(peer, exchange, offer, received, transcript, isConnecting: false);
    }

    private static Peer Agree(
        Peer peer,
        KeyExchange exchange,
        Offer own,
        byte[] received,
        byte[] transcript,
        bool isConnecting
    )
    {
        var other = Offer.Read(received);
        var keys = peer.Channel ? null : exchange.Derive(other.Share, transcript, isConnecting);
        return peer with { Session = new(own, other, keys) };
    }

    // A decorator may change the format, so even one around the built-in notary counts as custom.
    private Peer PeerOf(Principal principal, Hello hello, bool isChannel) =>
        new(principal, hello.Incarnation, isChannel) { AllowsForwarding = !isChannel || notary is Notary };

    private async Task<Offer> OfferAsync(KeyExchange exchange, Principal peer)
    {
        var offer = new Offer(identity.MessageBytes(peer, limits), exchange.Share, guard.Of(peer));
        await WriteAsync(Message.Offer, offer.ToBytes());
        return offer;
    }

    private async Task<Hello> ExamineAsync(Hello mine, byte[] bytes, Principal? secured)
    {
        var other = Hello.Read(bytes, out var reason);
        if (other is null)
        {
            throw await RefuseAsync(reason);
        }

        var sender = new Principal(other.Sender);
        var difference = mine.Difference(other)
            ?? (
                mine.Receiver.Length > 0 && mine.Receiver != other.Sender
                    ? $"the node at this address is not {mine.Receiver}"
                    : null
            )
            ?? identity.Objection(sender, secured);
        return difference is null ? other : throw await RefuseAsync(difference);
    }

    private async Task ProveAsync(byte[] challenge, Principal receiver)
    {
        var proof = new ArrayBufferWriter<byte>();
        notary.Identify(challenge, receiver, proof);
        await WriteAsync(Message.Proof, proof.WrittenMemory);
    }

    private async Task RecogniseAsync(byte[] challenge, Principal sender)
    {
        var proof = await ReadAsync(Message.Proof);
        if (!notary.Recognise(challenge, sender, proof))
        {
            throw await RefuseAsync(
                proof.Length == 0
                    ? HandshakeKeys.Describe(sender, identity.Me)
                    : $"the peer failed to authenticate as {sender}"
            );
        }
    }

    private async Task<HandshakeException> RefuseAsync(string reason)
    {
        try
        {
            await WriteAsync(Message.Refusal, Encoding.UTF8.GetBytes(reason));
        }
        catch (Exception e) when (e is IOException or OperationCanceledException or ObjectDisposedException)
        {
            // The reason is logged here; the other end has gone without it.
        }

        return new(Readable(Encoding.UTF8.GetBytes(reason)));
    }

    private async Task WriteAsync(Message kind, ReadOnlyMemory<byte> content)
    {
        var message = new byte[content.Length + 3];
        BinaryPrimitives.WriteUInt16LittleEndian(message, checked((ushort)(content.Length + 1)));
        message[2] = (byte)kind;
        content.CopyTo(message.AsMemory(3));
        await stream.WriteAsync(message, deadline);
    }

    private async Task<byte[]> ReadAsync(Message expected)
    {
        var header = new byte[3];
        await stream.FillAsync(header, deadline);
        var length = BinaryPrimitives.ReadUInt16LittleEndian(header) - 1;
        var kind = (Message)header[2];
        var largest = kind == Message.Proof ? PlanCheck.LargestProof : LargestMessage;
        if (length < 0 || length > largest || (kind != expected && kind != Message.Refusal))
        {
            throw new HandshakeException("the peer does not follow MOMMIE's handshake protocol");
        }

        var content = new byte[length];
        await stream.FillAsync(content, deadline);
        return kind == expected ? content : throw new HandshakeException("refused: " + Readable(content));
    }

    // What others write into the log is short and of one line.
    private static string Readable(ReadOnlySpan<byte> bytes)
    {
        var text = Encoding.UTF8.GetString(bytes[..Math.Min(bytes.Length, 200)]);
        return string.Concat(text.Select(c => char.IsControl(c) ? '?' : c));
    }
}
