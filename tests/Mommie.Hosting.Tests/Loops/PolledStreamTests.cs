using System.Net;
using System.Net.Sockets;
using Mommie.Runtime.Hosting.Loops;
using Xunit;

namespace Mommie.Hosting.Tests.Loops;

public sealed class PolledStreamTests
{
    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    [Fact]
    public async Task What_is_sent_arrives_whole_whatever_there_is_room_for()
    {
        using var loop = new EventLoop(TimeProvider.System, "streams");
        var (one, other) = await PairAsync(loop);
        var sent = new byte[8 << 20];
        new Random(1).NextBytes(sent);
        var received = new byte[sent.Length];

        await loop.RunAsync(async () =>
            {
                var writing = one.WriteAsync(sent, Ending).AsTask();
                Assert.False(writing.IsCompleted);
                await other.ReadExactlyAsync(received, Ending);
                await writing;
                return true;
            })
            .Soon();
        Assert.Equal(sent, received);
    }

    [Fact]
    public async Task Who_disposes_of_a_stream_is_not_interrupted_by_its_reader()
    {
        using var loop = new EventLoop(TimeProvider.System, "streams");
        var (one, _) = await PairAsync(loop);
        var wasInterrupted = await loop.RunAsync(async () =>
            {
                var reading = ReadAsync(one);
                await one.DisposeAsync();
                var isOver = reading.IsCompleted;
                await Assert.ThrowsAsync<ObjectDisposedException>(() => reading);
                return isOver;
            })
            .Soon();
        Assert.False(wasInterrupted);
    }

    [Fact]
    public async Task A_reader_waits_until_something_comes_or_the_other_end_is_gone()
    {
        using var loop = new EventLoop(TimeProvider.System, "streams");
        var (one, other) = await PairAsync(loop);
        await loop.RunAsync(async () =>
            {
                var buffer = new byte[8];
                using var patience = new CancellationTokenSource(50);
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
                    one.ReadAsync(buffer, patience.Token).AsTask()
                );
                var reading = one.ReadAsync(buffer, Ending).AsTask();
                await other.WriteAsync(new byte[] { 1, 2, 3 }, Ending);
                Assert.Equal(3, await reading);
                await other.DisposeAsync();
                Assert.Equal(0, await one.ReadAsync(buffer, Ending));
                return true;
            })
            .Soon();
    }

    [Fact]
    public async Task An_end_that_comes_with_the_last_data_is_noticed()
    {
        using var loop = new EventLoop(TimeProvider.System, "streams");
        var (one, other) = await PairAsync(loop);
        await loop.RunAsync(async () =>
            {
                var reading = ReadAsync(one);
                await other.WriteAsync(new byte[] { 1, 2, 3 }, Ending);
                await other.DisposeAsync();
                Assert.Equal((3, 0), (await reading, await ReadAsync(one)));
                return true;
            })
            .Soon();
    }

    [Fact]
    public async Task Nobody_listening_is_an_error()
    {
        using var loop = new EventLoop(TimeProvider.System, "streams");
        using var unused = Cluster.Bind(0);
        await Assert
            .ThrowsAsync<SocketException>(() =>
                loop.RunAsync(() => loop.ConnectAsync(NewSocket(), unused.LocalEndPoint!, Ending))
            )
            .Soon();
    }

    private static async Task<int> ReadAsync(Stream stream) => await stream.ReadAsync(new byte[8], Ending);

    internal static async Task<(Stream One, Stream Other)> PairAsync(EventLoop loop)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return await loop.RunAsync(async () =>
            {
                var one = await loop.ConnectAsync(NewSocket(), listener.LocalEndpoint, Ending);
                return (one, loop.StreamOf(await listener.AcceptSocketAsync(Ending)));
            })
            .Soon();
    }

    private static Socket NewSocket() => new(SocketType.Stream, ProtocolType.Tcp);
}
