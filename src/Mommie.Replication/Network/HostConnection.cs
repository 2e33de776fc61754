using System.Net.Sockets;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>A connection to a replica's host, with any number of requests in flight.</summary>
internal abstract class HostConnection(string pin) : IDisposable
{
    /// <summary>A host answers every request but a running query within this time, if only with <see cref="AnswerStatus.Retry"/>.</summary>
    public static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(4);

    private static readonly TimeSpan ConnectTime = TimeSpan.FromSeconds(5);

    /// <summary>The hash of the host's key. Unless it is the expected one, only signed answers count and nothing secret is sent.</summary>
    public string Pin => pin;

    /// <summary>Whether the host runs in this process.</summary>
    public virtual bool IsLocal => false;

    /// <summary>Completes when the connection has ended, and never fails.</summary>
    public abstract Task Closed { get; }

    /// <param name="address">Where the host listens.</param>
    /// <param name="serverName">The tag of an epoch, or <see cref="FrontDoor.Standby"/>.</param>
    /// <param name="cancellation">Ends the attempt.</param>
    public static Task<HostConnection> OpenAsync(string address, string serverName, CancellationToken cancellation) =>
        OpenAsync(address, serverName, ConnectTime, cancellation);

    /// <summary>The same, waiting as long as <paramref name="patience"/> if that is longer than usual.</summary>
    public static async Task<HostConnection> OpenAsync(
        string address,
        string serverName,
        TimeSpan patience,
        CancellationToken cancellation
    )
    {
        var limit = patience > ConnectTime ? patience : ConnectTime;
        using var deadline = new Deadline(limit, cancellation);
        Stream? stream = null;
        try
        {
            stream = await ConnectAsync(address, deadline.Token).NoContext();
            var (secured, pin) = await Tls.Current.ConnectAsync(stream, serverName, deadline.Token).NoContext();
            stream = null;
            return new TlsConnection(secured, pin);
        }
        catch (OperationCanceledException e) when (!cancellation.IsCancellationRequested)
        {
            throw new IOException($"no answer within {limit.TotalSeconds} s", e);
        }
        finally
        {
            await (stream?.DisposeAsync() ?? default).NoContext();
        }
    }

    /// <summary>Throws what <see cref="FrameStream.IsLoss"/> describes.</summary>
    public abstract Task<Answer> AskAsync(
        Request request,
        ReadOnlyMemory<byte> payload,
        CancellationToken cancellation
    );

    /// <summary>Sends a request that holds a <see cref="Hello"/>. That admits whoever shows it, so only the member itself may see it.</summary>
    public Task<Answer> AskMemberAsync(
        Member member,
        Request request,
        byte[] payload,
        CancellationToken cancellation
    ) =>
        Pin == member.TlsPin
            ? AskAsync(request, payload, cancellation)
            : throw new InvalidDataException("its host runs no replica of this epoch");

    /// <summary>Asks for the links after an epoch, until <paramref name="extend"/> takes no more of them.</summary>
    public async Task FollowAsync(
        Func<int> number,
        Action<IReadOnlyList<ChainLink>> extend,
        CancellationToken cancellation
    )
    {
        for (var before = -1; before < number(); )
        {
            before = number();
            var answer = await AskAsync(Request.Chain, Call.Of(default, before).Payload, cancellation).NoContext();
            extend(answer.Status == AnswerStatus.Ok ? ServiceJson.Read<Introduction>(answer.Payload.Span).Links : []);
        }
    }

    public abstract void Dispose();

    private static async Task<Stream> ConnectAsync(string address, CancellationToken cancellation)
    {
        if (Simulated.Process is { } process)
        {
            var stream = await process.ConnectAsync(address, cancellation).NoContext();
            stream.Write(FrontDoor.ServicePreamble);
            return stream;
        }

        var (host, port) = Transport.Split(address);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            // Options are set afterwards: a socket that has some cannot try several addresses on Unix.
            await socket.ConnectAsync(host, port, cancellation).NoContext();
            FrameStream.Configure(socket);
            await socket.SendAsync(FrontDoor.ServicePreamble, cancellation).NoContext();
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
