using System.Buffers;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Connections.Security;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Xunit;

namespace Mommie.Hosting.Tests.Connections;

/// <summary>Seeded corruption of all that a node parses from the network.</summary>
public sealed class WireFuzzTests : IDisposable
{
    private const int InputsPerSeed = 500;

    private readonly string keys = Directory.CreateTempSubdirectory("mommie-hosting-").FullName;

    public void Dispose() => Directory.Delete(keys, recursive: true);

    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public void Segments_yield_a_prefix_of_what_was_sent_however_they_are_split() =>
        Seeded.Each(1, seed => CorruptSegments(new(seed)));

    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public async Task A_handshake_is_refused_or_names_the_authenticated_peer()
    {
        await using var cluster = new Cluster(replicas: 1);
        await Seeded.EachAsync(1, seed => CorruptHandshakesAsync(cluster, new(seed)));
    }

    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public Task Frames_of_a_Byzantine_peer_deliver_only_what_was_sealed() =>
        Seeded.EachAsync(1, seed => CorruptFramesAsync(Path.Combine(keys, $"{seed}"), new(seed)));

    private static void CorruptSegments(Random random)
    {
        for (var i = 0; i < InputsPerSeed; i++)
        {
            var sent = new byte[i % 50 == 0 ? 40_000 : random.Next(2, 300)];
            random.NextBytes(sent);
            using var sender = new SegmentMac([1]);
            var wire = new ArrayBufferWriter<byte>();
            var cut = random.Next(sent.Length);
            sender.Seal(sent.AsSpan(..cut), wire);
            sender.Seal(sent.AsSpan(cut..), wire);

            Assert.Equal(sent, Receive(wire.WrittenSpan.ToArray(), random));
            Assert.True(
                sent.AsSpan().StartsWith(Receive(Corruption.Apply(wire.WrittenSpan.ToArray(), random), random)),
                $"input {i}"
            );
        }
    }

    private static async Task CorruptHandshakesAsync(Cluster cluster, Random random)
    {
        var (client, replica) = (cluster.Clients[0], cluster.Replicas[0]);
        using var exchange = new KeyExchange();
        var accepted = 0;
        for (var i = 0; i < InputsPerSeed; i++)
        {
            // Over TLS no proof follows, so the offer is parsed too. Without it, no made-up proof may pass.
            var (isConnecting, overTls) = (i % 2 == 0, i % 4 < 2);
            var (self, other) = isConnecting ? (client, replica) : (replica, client);
            byte[] valid =
            [
                .. Stranger.Message(1, new Identity(cluster.Plan, other).Hello(self.Name).ToBytes()),
                .. Stranger.Message(4, new Offer(1000, exchange.Share, new byte[32]).ToBytes()),
                .. Stranger.Message(2, new byte[32]),
            ];
            using var stream = new Playback(Corruption.Apply(valid, random));
            var handshake = new Handshake(new(cluster.Plan, self), new PairNotary(self), new(), new(), stream, default);
            try
            {
                Principal? secured = overTls ? other : null;
                var peer = await (
                    isConnecting ? handshake.ConnectAsync(other, secured) : handshake.AcceptAsync(secured)
                );
                Assert.Equal((true, other), (overTls, peer.Principal));
                accepted++;
            }
            catch (Exception e) when (e is HandshakeException or EndOfStreamException)
            {
                Assert.DoesNotContain(e.Message, char.IsControl);
            }
        }

        Assert.InRange(accepted, Seeds.AreFixed ? 1 : 0, InputsPerSeed / 2);
        Assert.Throws<HandshakeException>(() => exchange.Derive(new byte[32], [], isConnecting: true));
    }

    private static async Task CorruptFramesAsync(string directory, Random random)
    {
        await using var cluster = new Cluster(replicas: 1);
        cluster.MakeKeys(directory, "HMAC-SHA256", PlanKeys.Pair, secure: false);
        var client = cluster.SetupFrom(directory, cluster.Clients[0]);
        var executed = new HashSet<long>();
        var setup = cluster.SetupFrom(directory, cluster.Replicas[0]) with
        {
            Application = (Action<long>)(number => executed.Add(number)),
            Plan = cluster.Plan with
            {
                Dissemination = [new(null, ["c1"], ["r1"], [])],
                Digests = [new("Other", 0, "Request", "SHA-256")],
            },
        };
        using var socket = setup.Socket;
        var frames = ValidFrames(client.Notary, client.Self, setup.Self);
        using var loop = new EventLoop(TimeProvider.System, "fuzz");
        var node = new Node(setup, loop);
        await loop.InvokeAsync(() =>
            {
                node.Start();
                for (var i = 0; i < InputsPerSeed; i++)
                {
                    var link = new MemoryLink(loop, new(client.Self, Guid.Empty, false));
                    var body = i < frames.Count ? frames[i] : Corruption.Apply(frames[i % frames.Count], random);
                    byte[] frame = [.. BitConverter.GetBytes(body.Length), .. body];
                    node.Connected(link);
                    // Each valid frame arrives intact once, so that the sealed request must be executed.
                    var isDamaged = random.Next(4) == 0 && i >= frames.Count;
                    link.Arrive(isDamaged ? Corruption.Apply(frame, random) : frame, node);
                    node.Turn();
                    node.Disconnected(link);
                }

                node.Stop();
                return true;
            })
            .Soon();
        await node.Ended.Soon();
        Assert.Equal([7], executed);
        Assert.DoesNotContain(cluster.Log.Messages, m => m.Level >= LogLevel.Error);
        Directory.Delete(directory, recursive: true);
    }

    // One frame of each kind, without its length.
    private static List<byte[]> ValidFrames(INotary notary, Principal issuer, Principal verifier)
    {
        var request = EchoProgram.Statement(issuer, [verifier], EchoProgram.Request, 7);
        var (single, batch, envelopes) = (
            new ArrayBufferWriter<byte>(),
            new ArrayBufferWriter<byte>(),
            new FrameBuffer()
        );
        notary.Seal(request, [], verifier, single);
        notary.Seal([new(request, []), new(request, [])], verifier, batch);
        Envelopes.Write(envelopes, Passing.Relay, [new([0, 1], single.WrittenSpan.ToArray())]);
        return
        [
            [(byte)FrameKind.Statement, .. single.WrittenSpan],
            [(byte)FrameKind.Batch, 2, 0, .. batch.WrittenSpan],
            [
                (byte)FrameKind.Digests,
                1,
                1,
                0,
                9,
                0,
                0,
                0,
                0,
                .. SHA256.HashData(request.Record.Span),
                .. single.WrittenSpan,
            ],
            envelopes.Since(0).ToArray(),
            [(byte)FrameKind.Acknowledgement, .. new byte[17]],
            [(byte)FrameKind.Alive],
            [(byte)FrameKind.Accepted, .. new byte[34]],
            [(byte)FrameKind.Announcement, .. new byte[34]],
            [(byte)FrameKind.Question, .. new byte[34]],
            [(byte)FrameKind.Watermark, .. new byte[32]],
        ];
    }

    private static byte[] Receive(byte[] wire, Random random)
    {
        using var receiver = new SegmentMac([1]);
        var received = new List<byte>();
        var status = OperationStatus.Done;
        var input = new Reassembler(bytes =>
        {
            var rest = bytes;
            while (
                status != OperationStatus.InvalidData
                && (status = receiver.Open(ref rest, out var payload)) == OperationStatus.Done
            )
            {
                received.AddRange(payload);
            }

            return bytes.Length - rest.Length;
        });
        foreach (var piece in wire.Chunk(random.Next(1, 500)))
        {
            input.Feed(piece);
        }

        return [.. received];
    }

    private sealed class Playback(byte[] input) : MemoryStream(input)
    {
        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        ) => default;
    }

    private sealed class MemoryLink(ILoop loop, Peer peer) : Link(loop, peer, new())
    {
        public void Arrive(byte[] bytes, IFrameReceiver receiver) => Take(bytes, receiver);

        public override void Flush() => Output.Clear();

        protected override void End() { }
    }
}
