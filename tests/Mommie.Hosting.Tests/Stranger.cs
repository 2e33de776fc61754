using System.Buffers;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Connections.Security;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Hosting.Tests;

/// <summary>A connection to a node on loopback that a test has in its own hands.</summary>
internal sealed class Stranger : IDisposable
{
    private readonly Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private SegmentMac? mac;

    private Stranger() { }

    public NetworkStream Stream { get; private set; } = null!;

    public static async Task<Stranger> ConnectAsync(int port, CancellationToken cancellation)
    {
        var stranger = new Stranger();
        await stranger.socket.ConnectAsync(new IPEndPoint(IPAddress.Loopback, port), cancellation);
        stranger.Stream = new(stranger.socket);
        return stranger;
    }

    /// <summary>The largest message that it offers to accept.</summary>
    public int MessageBytes { get; set; } = 1 << 20;

    public Guid Nonce { get; set; } = Hello.NewNonce();

    /// <summary>Says the hello of a principal, and proves that it is it with the keys of another.</summary>
    public async Task GreetAsync(
        Plan plan,
        Principal name,
        Principal keysOf,
        Principal receiver,
        CancellationToken cancellation
    )
    {
        var hello = (new Identity(plan, name).Hello(receiver.Name) with { Nonce = Nonce }).ToBytes();
        await Stream.WriteAsync((byte[])[.. "MOMMIE\0p"u8, .. Message(1, hello)], cancellation);
        var answer = await ReadAsync(1, cancellation);
        using var exchange = new KeyExchange();
        var offer = new Offer(MessageBytes, exchange.Share, []).ToBytes();
        var (notary, proof) = (new PairNotary(keysOf), new ArrayBufferWriter<byte>());
        notary.Identify(Hello.Challenge([.. hello, .. offer], answer, toAccepting: true), receiver, proof);
        await Stream.WriteAsync((byte[])[.. Message(4, offer), .. Message(2, proof.WrittenSpan)], cancellation);
        var theirs = await ReadAsync(4, cancellation);
        var transcript = Hello.Challenge([.. hello, .. offer], [.. answer, .. theirs], toAccepting: false);
        var theirProof = await ReadAsync(2, cancellation);
        Xunit.Assert.True(notary.Recognise(transcript, receiver, theirProof));
        mac = new(exchange.Derive(Offer.Read(theirs).Share, transcript, isConnecting: true).Send);
    }

    /// <summary>Sends frames after the handshake, in authenticated segments.</summary>
    public ValueTask SendAsync(ReadOnlyMemory<byte> frames, CancellationToken cancellation)
    {
        var segments = new ArrayBufferWriter<byte>();
        mac!.Seal(frames.Span, segments);
        return Stream.WriteAsync(segments.WrittenMemory, cancellation);
    }

    /// <summary>A message of the handshake.</summary>
    public static byte[] Message(byte kind, ReadOnlySpan<byte> content) =>
        [.. BitConverter.GetBytes((ushort)(content.Length + 1)), kind, .. content];

    private async Task<byte[]> ReadAsync(byte kind, CancellationToken cancellation)
    {
        var header = new byte[3];
        await Stream.ReadExactlyAsync(header, cancellation);
        var content = new byte[BitConverter.ToUInt16(header) - 1];
        await Stream.ReadExactlyAsync(content, cancellation);
        return header[2] == kind
            ? content
            : throw new HandshakeException("refused: " + Encoding.UTF8.GetString(content));
    }

    public void Dispose()
    {
        mac?.Dispose();
        socket.Dispose();
    }
}
