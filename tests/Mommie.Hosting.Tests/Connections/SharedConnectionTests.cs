using System.Buffers.Binary;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Mommie.Hosting.Tests.Echo;
using Mommie.Hosting.Tests.Loops;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections.Sharing;
using Mommie.Runtime.Hosting.Loops;
using Xunit;

namespace Mommie.Hosting.Tests.Connections;

/// <summary>The clients of a gateway have one connection with each replica.</summary>
public sealed class SharedConnectionTests
{
    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    [Fact]
    public async Task All_clients_share_it_and_find_a_replica_that_starts_again()
    {
        await using var cluster = new Cluster(replicas: 1, clients: 20);
        await cluster.StartReplicasAsync();
        await using var gateway = cluster.Gateway();
        await gateway.StartAsync();
        await gateway.Connected.Soon();
        await AskAllAsync();
        Assert.Equal(1, Connections());

        await cluster.StopAsync(cluster.Replicas[0]);
        await cluster.StartReplicasAsync();
        await AskAllAsync();
        Assert.Equal(1, Connections());

        async Task AskAllAsync()
        {
            var calls = cluster.Clients.Select(
                async (client, i) => (await gateway.CallAsync(client, EchoProgram.AskFor(i), Ending)).Arguments[0]
            );
            Assert.Equal(
                Enumerable.Range(0, cluster.Clients.Count).Select(i => (object)(2L * i)),
                await Task.WhenAll(calls).Soon()
            );
        }

        // The system's table is not read atomically, so it may list a connection twice while others are being opened.
        int Connections() =>
            IPGlobalProperties
                .GetIPGlobalProperties()
                .GetActiveTcpConnections()
                .DistinctBy(c => (c.LocalEndPoint, c.RemoteEndPoint))
                .Count(c =>
                    c.State == TcpState.Established && c.RemoteEndPoint.Port == cluster.Ports[cluster.Replicas[0]]
                );
    }

    [Fact]
    public async Task What_strands_carry_arrives_whole_on_each()
    {
        using var loop = new EventLoop(TimeProvider.System, "strands");
        var (one, other) = await PolledStreamTests.PairAsync(loop);
        var sent = Enumerable.Range(1, 3).Select(seed => Noise(seed, 3 << 20)).ToList();
        var received = await loop.RunAsync(async () =>
            {
                var arriving = new List<Task<byte[]>>();
                var there = new Trunk(loop, other, new()) { Opened = strand => arriving.Add(ReadAsync(strand)) };
                var here = new Trunk(loop, one, new());
                _ = there.ReadAsync();
                _ = here.ReadAsync();
                await Task.WhenAll(sent.Select(bytes => here.Open().WriteAsync(bytes, Ending).AsTask()));
                return await Task.WhenAll(arriving);
            })
            .Soon();
        Assert.Equal(sent, received, (a, b) => a.AsSpan().SequenceEqual(b));

        static byte[] Noise(int seed, int length)
        {
            var bytes = new byte[length];
            new Random(seed).NextBytes(bytes);
            return bytes;
        }

        static async Task<byte[]> ReadAsync(Strand strand)
        {
            var bytes = new byte[3 << 20];
            for (var at = 0; at < bytes.Length; )
            {
                var read = await strand.ReadAsync(bytes.AsMemory(at), Ending);
                at += read > 0 ? read : throw new EndOfStreamException();
            }

            return bytes;
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("a strand that says nothing sensible")]
    public async Task Who_proves_no_name_does_not_keep_it(string said)
    {
        await using var cluster = new Cluster(replicas: 1);
        cluster.Limits = new HostLimits { HandshakeTime = TimeSpan.FromMilliseconds(300) };
        await cluster.StartReplicasAsync();
        using var stranger = await Stranger.ConnectAsync(cluster.Ports[cluster.Replicas[0]], Ending);
        await stranger.Stream.WriteAsync("MOMMIE\0m"u8.ToArray(), Ending);
        if (said.Length > 0)
        {
            await stranger.Stream.WriteAsync(Piece(1, System.Text.Encoding.ASCII.GetBytes(said)), Ending);
        }

        await EndAsync(stranger);
        Assert.Equal(2, await Cluster.AskAsync(await cluster.StartAsync(cluster.Clients[0]), 1));
    }

    [Fact]
    public async Task Pieces_of_impossible_lengths_end_it()
    {
        await using var cluster = new Cluster(replicas: 1);
        await cluster.StartReplicasAsync();
        foreach (var length in (int[])[-1, int.MaxValue, 1 << 20])
        {
            using var stranger = await Stranger.ConnectAsync(cluster.Ports[cluster.Replicas[0]], Ending);
            await stranger.Stream.WriteAsync("MOMMIE\0m"u8.ToArray(), Ending);
            var piece = Piece(1, [1]);
            BinaryPrimitives.WriteInt32LittleEndian(piece.AsSpan(4), length);
            await stranger.Stream.WriteAsync(piece, Ending);
            await EndAsync(stranger);
        }
    }

    private static byte[] Piece(int strand, byte[] content)
    {
        var piece = new byte[8 + content.Length];
        BinaryPrimitives.WriteInt32LittleEndian(piece, strand);
        BinaryPrimitives.WriteInt32LittleEndian(piece.AsSpan(4), content.Length);
        content.CopyTo(piece, 8);
        return piece;
    }

    // Reads until the other end has closed the connection.
    private static async Task EndAsync(Stranger stranger)
    {
        try
        {
            while (await stranger.Stream.ReadAsync(new byte[100], Ending).AsTask().Soon() > 0) { }
        }
        catch (IOException e) when (e.InnerException is SocketException)
        {
            // It was closed before everything was read.
        }
    }
}
